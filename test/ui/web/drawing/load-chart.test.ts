/** An autoscaler's chart in the page and in sentences, on a plain scene. */
import { expect, test } from 'vitest';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { drawByOwner } from '../../../../src/ui/web/drawing/by-owner/draw-by-owner.ts';
import { byOwner, detail, group, owner, pod, thing, tier } from '../../pictures/scene/samples.ts';

const row = (name: string, value: string, last: readonly number[], summary = '') =>
  detail('load', name, value, {
    bars: { heights: [...Array.from({ length: 12 }, () => 0), ...last], isExcess: name === 'target', summary },
  });
const scaler = thing('other', 'HorizontalPodAutoscaler', 'menu', [
  row('target', '50%', [0, 1, 0]),
  row('cpu', '46%', [0.1, 1, 0.9], 'up to 200% in the last 8 minutes'),
  row('pods', '2', [0.25, 0.5, 0.5]),
  detail('load', '', '', { word: '1 to 4 pods' }),
]);
const menu = owner('Deployment', 'menu', [pod('aaaaa', 'ready'), pod('bbbbb', 'ready')]);
const scene = byOwner([group([tier({ owners: [menu], chains: [[scaler]] })])], { askedDetails: ['load'] });

test.each([
  ['laptop', { width: 858, height: 541 }],
  ['phone', { width: 362, height: 233 }],
])('on a %s, the bars above the target stand on those below it', (_, room) => {
  const { chips = [] } = drawByOwner(scene, room).shapes.find(({ key }) => key === scaler.key) ?? {};
  const [excess, line, ...others] = chips.filter(({ kind }) => kind === 'level');
  expect(others.map(({ height }) => height)).toEqual([2, 20, 18, 5, 10, 10]);
  expect([excess?.x, (excess?.y ?? 0) + 20, (line?.y ?? 0) + 1]).toEqual([others[1]?.x, line?.y, others[1]?.y]);
});

test('a screen reader hears the highest load beside the present one', () => {
  expect(describeScene(scene).join('\n')).toContain('target 50%; cpu 46%, up to 200% in the last 8 minutes; pods 2');
});
