import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Hop } from '../../../../src/sim/cluster/observe/hops.ts';
import type { ClusterView } from '../../../../src/ui/cluster/parts-view.ts';
import type { TrafficView } from '../../../../src/ui/cluster/time/traffic-view.ts';
import { type DrawOptions, drawPanorama } from '../../../../src/ui/ink/panorama/draw-panorama.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import { withBeat } from '../../../../src/ui/pictures/panorama/lighting.ts';
import { panoramaOfView } from '../../../../src/ui/pictures/panorama/machines.ts';
import {
  broken,
  good,
  type Panorama,
  type PodTile,
  unrevealed,
} from '../../../../src/ui/pictures/panorama/panorama.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { expectGolden } from '../golden.ts';
import { bigCluster } from './big-cluster.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const quiet: TrafficView = { flying: [], progress: 1, arrived: [], busy: new Set() };

const tile = (name: string, node: string): PodTile => ({
  key: name,
  name: name.slice(-5),
  group: 'web',
  node,
  lifecycle: 'ready',
  isLit: true,
  ...good('Ready'),
});
const whole = (view: ClusterView) =>
  panoramaOfView(
    view,
    'en',
    view.pods.map(({ name, node }) => tile(name, node)),
  );
const textOf = (panorama: Panorama, width: number, height: number, rest: Partial<DrawOptions> = {}) =>
  drawPanorama(panorama, { width, height, theme, ...rest }).join('\n');

/** A Service whose third rule leads to a pod that is gone. */
function staleRule(name = 'web'): Panorama {
  const gone: PodTile = { ...tile('gone', 'node-3'), name: '10.244.5.2', lifecycle: 'gone', ...broken('gone') };
  const pods = [tile('j424v', 'node-1'), tile('5zsm4', 'node-2'), gone];
  const wires = pods.map(({ health, key }) => ({ to: key, health }));
  return {
    ...panoramaOfView({ ...bigCluster(3, 0), links: [] }, 'en', pods),
    requests: { name: 'client', seconds: ['answered', 'answered', 'failed', 'answered'], count: 4 },
    visitor: { key: 'client', name: 'client', isLit: true, ...unrevealed },
    service: { key: 'service', name, isLit: true, ...broken('old rules on node-1'), wires },
    dns: { key: 'dns', name: 'DNS', isLit: true, ...good('running') },
    trips: [{ key: '1', to: 'gone', isAnswered: false }],
  };
}

test('of a hundred nodes, three have a box and the others share one, with a few dozen pods', () => {
  const panorama = whole(bigCluster(100, 3_000));
  expect(panorama.nodes.map(({ pods }) => pods.length)).toEqual([24, 24, 24, 24]);
  expectGolden('panorama-large-cluster', `${textOf(panorama, 116, 20)}\n`);
});

test('the faults of links are named', () => {
  const view = bigCluster(3, 12);
  const link = { from: 'node-1', to: 'cp-2', isCut: false, extraMs: 0, loss: 0 };
  expect(textOf(whole({ ...view, links: [{ ...link, isCut: true }] }), 116, 20)).toContain('✗ node-1 – cp-2: cut');
  expect(textOf(whole({ ...view, links: [{ ...link, extraMs: 200 }] }), 116, 20)).toContain('▲ node-1 – cp-2: slow');
});

test('with fewer rows it folds, and the fault stays in sight', () => {
  const folded = [15, 9, 6, 3].map((height) => textOf(staleRule(), 78, height));
  for (const text of folded) expect(text).toContain('old rules');
  expectGolden('panorama-folded', `${folded.join('\n\n')}\n`);
});

test('a request that was lost is drawn along its wire, up to the pod that is gone', () => {
  expect(textOf(staleRule(), 78, 15, { traffic: quiet })).toMatch(/┻━+▸.*\n.* ✗ /);
});

test('a message moves along the lines from its sender to its receiver', () => {
  const hop: Hop = { from: 'cp-1/kube-scheduler', to: 'cp-1/kube-apiserver', act: 'bind', object: 'Pod web' };
  const panorama = whole(bigCluster(3, 3));
  const columns = [0.2, 0.5, 0.8].map((progress) => {
    const lines = textOf(panorama, 116, 20, { traffic: { ...quiet, flying: [hop], progress } }).split('\n');
    return lines.find((line) => line.includes('kubectl'))?.indexOf('▸') ?? -1;
  });
  expect(columns[0]).toBeGreaterThan(0);
  expect(columns).toEqual([...new Set(columns)].sort((a, b) => a - b));
});

test('only the subject and the trouble are solid', () => {
  const coloured = createTheme({ hasColour: true, isAscii: false });
  const beat = { index: 0, count: 1, sentence: '', actors: ['node-2/kubelet'], targets: ['j424v'] };
  const text = textOf({ ...withBeat(staleRule(), beat), requests: undefined }, 78, 14, { theme: coloured });
  const solid = [...text.matchAll(/\x1b\[(?:\d+;)*7(?:;\d+)*m([^\x1b]*)/g)].map(([, words]) => words?.trim());
  expect(solid.filter(Boolean)).toEqual(['web ✗ old rules on node-1', '✗', '10.244.5.2', '● j424v', '● kubelet']);
});

test('a heartbeat lights no line', () => {
  const panorama = whole(bigCluster(3, 3));
  const busy = new Set(['node-1/kubelet>cp-1/kube-apiserver']);
  expect(textOf(panorama, 116, 20, { traffic: { ...quiet, busy } })).toBe(textOf(panorama, 116, 20));
  const arrived = [
    { from: 'node-1/kubelet', to: 'cp-1/kube-apiserver', act: 'report', object: 'Pod web', atUs: 1 },
  ] as const;
  expect(textOf(panorama, 116, 20, { traffic: { ...quiet, busy, arrived } })).toContain('━');
});

test('a panorama drawn after another one is identical to one drawn first, including colours', () => {
  const coloured = createTheme({ hasColour: true, isAscii: false });
  const drawn = (pods: number, own = coloured) => textOf(whole(bigCluster(3, pods)), 116, 20, { theme: own });
  const first = drawn(5);
  expect(drawn(6)).not.toBe(first);
  expect(drawn(5, theme)).not.toContain('\x1b');
  expect(drawn(5)).toBe(first);
});

test('at any size and with any name it keeps to its pane, and has an ASCII form', () => {
  const sizes = [fc.integer({ min: 20, max: 200 }), fc.integer({ min: 0, max: 40 })] as const;
  const check = (width: number, height: number, name: string) => {
    for (const panorama of [staleRule(name), whole(bigCluster(6, 50))]) {
      const lines = drawPanorama(panorama, { width, height, theme, traffic: quiet });
      expect(lines.length).toBeLessThanOrEqual(height);
      for (const line of lines) expect(cells(line)).toBeLessThanOrEqual(width);
      expect(lines.join('')).not.toMatch(/[\x00-\x1f]/);
    }
  };
  fc.assert(fc.property(...sizes, fc.string({ unit: 'binary' }), check), { seed: 1, numRuns: 60 });
  expect(asciiLine(textOf(staleRule(), 78, 12, { traffic: quiet }))).not.toContain('?');
});
