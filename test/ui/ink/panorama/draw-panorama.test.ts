import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bigCluster, withOneChange } from '../../../../src/host/dev/bench/fake-cluster.ts';
import type { Hop } from '../../../../src/sim/cluster/observe/hops.ts';
import { type DrawOptions, drawPanorama } from '../../../../src/ui/ink/panorama/draw-panorama.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import type { ClusterView } from '../../../../src/ui/tutor/cluster/parts-view.ts';
import type { TrafficView } from '../../../../src/ui/tutor/cluster/traffic-view.ts';
import { cells } from '../../../../src/ui/tutor/line.ts';
import { composePicture } from '../../../../src/ui/tutor/panorama/compose.ts';
import type { Panorama } from '../../../../src/ui/tutor/panorama/panorama.ts';
import { emptySubject, podKey } from '../../../../src/ui/tutor/panorama/subject.ts';
import { card } from '../../../../src/ui/tutor/panorama/subjects/context.ts';
import { expectGolden } from '../golden.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const quiet: TrafficView = { flying: [], progress: 1, arrived: [], busy: new Set() };

const whole = (view: ClusterView, language: 'en' | 'es' = 'en') =>
  composePicture(view, emptySubject(), { language, isWhole: true });
const textOf = (picture: Panorama, width: number, height: number, rest: Partial<DrawOptions> = {}) =>
  drawPanorama(picture, { width, height, theme, ...rest }).lines.join('\n');

/** A Service whose third rule leads to a pod that is gone. */
function staleRule(name = 'web'): Panorama {
  const view = bigCluster(3, 2);
  const subject = emptySubject();
  for (const pod of view.pods) subject.pods.set(podKey(pod), {});
  subject.strays.push({
    key: 'gone',
    node: 'node-3',
    name: '10.244.3.2',
    lifecycle: 'gone',
    health: 'broken',
    word: 'gone',
  });
  const wires = [
    ...view.pods.map((pod) => ({ to: podKey(pod), health: 'good' as const })),
    { to: 'gone', health: 'broken' as const },
  ];
  subject.chains.push([
    card('visitor', '', 'client', { health: 'broken', word: 'fails', link: 'broken' }),
    card('pill', 'Service', name, { wires, id: 'service/default/web' }),
  ]);
  subject.requests = { name: 'client', answered: [true, true, false, true], count: 4, caption: '' };
  subject.trips = [{ key: '1', from: undefined, via: undefined, to: 'gone', isAnswered: false }];
  return composePicture({ ...view, links: [] }, subject, { language: 'en', isWhole: false });
}

describe('a hundred nodes and three thousand pods', () => {
  const picture = whole(bigCluster(100, 3_000));

  test.each([
    [196, 54],
    [116, 34],
    [76, 19],
    [56, 11],
  ])('at %i×%i the nodes in trouble have boxes, and the others one sign', (width, height) => {
    expectGolden(`map-big-${width}x${height}`, `${textOf(picture, width, height)}\n`);
  });

  test('every node can be selected with the arrow keys', () => {
    const ids = new Set(drawPanorama(picture, { width: 116, height: 34, theme }).items.map(({ id }) => id));
    for (let number = 1; number <= 100; number++) expect(ids).toContain(`node/node-${number}`);
  });

  test('the picture holds a few dozen pods, so drawing it does not cost more in a larger cluster', () => {
    expect(picture.nodes.flatMap(({ pods }) => pods).length).toBeLessThanOrEqual(72);
  });
});

test('with three control planes, it shows the leaders and the faults of links', () => {
  const view = bigCluster(3, 12);
  for (const language of ['en', 'es'] as const)
    expectGolden(`map-three-${language}`, `${textOf(whole(view, language), 116, 34)}\n`);
  const cut = { ...view, links: [{ from: 'cp-1', to: 'cp-2', isCut: true, extraMs: 0, loss: 0 }] };
  expect(textOf(whole(cut), 116, 34)).toContain('cut: cp-2');
  const slow = { ...view, links: [{ from: 'node-1', to: 'cp-2', isCut: false, extraMs: 200, loss: 0.3 }] };
  expect(textOf(whole(slow), 196, 34)).toContain('+200 ms: cp-2');
});

test('with fewer rows it folds, and the fault stays in sight', () => {
  const folded = [12, 9, 6, 3].map((height) => textOf(staleRule(), 78, height));
  for (const text of folded) expect(text).toContain('gone');
  expectGolden('picture-folded', `${folded.join('\n\n')}\n`);
});

test('a request that was lost is drawn along its wire, up to the pod that is gone', () => {
  expect(textOf(staleRule(), 78, 9, { traffic: quiet })).toMatch(/gone ◂━*┛/);
});

test('a message moves along the lines from its sender to its receiver', () => {
  const hop: Hop = { from: 'cp-1/kube-scheduler', to: 'cp-1/kube-apiserver', act: 'bind', object: 'Pod web' };
  const picture = whole(bigCluster(3, 3));
  const columns = [0.2, 0.5, 0.8].map((progress) => {
    const lines = textOf(picture, 116, 34, { traffic: { ...quiet, flying: [hop], progress } }).split('\n');
    return lines.find((line) => line.includes('scheduler'))?.indexOf('▸') ?? -1;
  });
  expect(columns[0]).toBeGreaterThan(0);
  expect(columns).toEqual([...new Set(columns)].sort((a, b) => a - b));
});

test('a heartbeat lights no line', () => {
  const picture = whole(bigCluster(3, 3));
  const busy = new Set(['node-1/kubelet>cp-1/kube-apiserver']);
  expect(textOf(picture, 116, 34, { traffic: { ...quiet, busy } })).toBe(textOf(picture, 116, 34));
  const arrived = [
    { from: 'node-1/kubelet', to: 'cp-1/kube-apiserver', act: 'report', object: 'Pod web', atUs: 1 },
  ] as const;
  expect(textOf(picture, 116, 34, { traffic: { ...quiet, busy, arrived } })).toContain('━');
});

test('a picture drawn after another one is identical to one drawn first, including colours', () => {
  const coloured = createTheme({ hasColour: true, isAscii: false });
  const view = bigCluster(3, 50);
  const marked = (id: string, own = coloured) => textOf(whole(view), 116, 34, { marked: id, theme: own });
  const first = marked('node/node-1');
  expect(marked('node/node-2')).not.toBe(first);
  expect(marked('node/node-1', theme)).not.toContain('\x1b');
  expect(marked('node/node-1')).toBe(first);
  expect(textOf(whole(withOneChange(view)), 116, 34)).not.toBe(textOf(whole(view), 116, 34));
});

test('at any size and with any name it keeps to its pane, and has an ASCII form', () => {
  const sizes = [fc.integer({ min: 20, max: 200 }), fc.integer({ min: 0, max: 40 })] as const;
  const check = (width: number, height: number, name: string) => {
    for (const picture of [staleRule(name), whole(bigCluster(6, 50))]) {
      const { lines, items } = drawPanorama(picture, { width, height, theme, traffic: quiet });
      expect(lines.length).toBeLessThanOrEqual(height);
      for (const line of lines) expect(cells(line)).toBeLessThanOrEqual(width);
      expect(lines.join('')).not.toMatch(/[\x00-\x1f]/);
      for (const { y } of items) expect(y).toBeLessThan(lines.length);
    }
  };
  fc.assert(fc.property(...sizes, fc.string({ unit: 'binary' }), check), { seed: 1, numRuns: 60 });
  expect(asciiLine(textOf(staleRule(), 78, 12, { traffic: quiet }))).not.toContain('?');
});
