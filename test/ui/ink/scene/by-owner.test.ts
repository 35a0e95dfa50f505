/** A plan in the low room of a small window. */
import { expect, test } from 'vitest';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import type { ByOwnerScene } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { byOwner, group, link, owner, pod, thing, tier, visitor } from '../../pictures/scene/samples.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });

function rowsOf(scene: ByOwnerScene, held = { form: 0 }, height = 7): string[] {
  return drawScene(scene, { width: 78, height, theme, held }).map(({ text }) => text.trimEnd());
}

const workload = owner('Deployment', 'booking', [pod('a'), pod('b')]);
const sources = [thing('setting', 'ConfigMap', 'booking'), thing('setting', 'Secret', 'booking')];
const shop = group([tier({ services: [thing('service', 'Service', 'booking')], owners: [workload], sources })], {
  frame: thing('namespace', 'Namespace', 'shop'),
  visitors: [visitor([])],
  entrance: [thing('route', 'Ingress', 'booking')],
});
const plan = byOwner([shop], { links: sources.map((source) => link('use', source, workload)) });

test('settings below the pods are named in words, and do not point at each other', () => {
  expect(rowsOf(plan)).toContain('pod settings: │ ConfigMap booking │ │ Secret booking │');
});

test('a stray without room is named in a note, and the subject keeps its form', () => {
  const stray = thing('setting', 'ConfigMap', 'the-settings-of-booking', [], {
    key: 'configmap/default/the-settings-of-booking',
  });
  const scene = { ...plan, groups: [shop, group([tier({ sources: [stray] })])], strays: [stray.key] };
  const held = { form: 0 };
  expect(rowsOf(scene, held)).toEqual([...rowsOf(plan), 'also: ConfigMap the-settings-of-booking in default']);
  expect(rowsOf(plan, held)).toEqual(rowsOf(plan));
  expect(rowsOf(scene, { form: 0 }, 20).join('\n')).not.toContain('also:');
});
