/** The arrangement by node in large print. */
import { expect, test } from 'vitest';
import type { Hop } from '../../../../src/sim/cluster/observe/hops.ts';
import type { TrafficView } from '../../../../src/ui/cluster/time/traffic-view.ts';
import { drawByNode } from '../../../../src/ui/ink/scene/by-node/draw-by-node.ts';
import type { SceneRoom } from '../../../../src/ui/ink/scene/parts/room.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { broken, good, type Thing, warning } from '../../../../src/ui/pictures/facts/thing.ts';
import { withBeat } from '../../../../src/ui/pictures/scene/by-node/stage.ts';
import type { ByNodeScene } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { link } from '../../pictures/scene/samples.ts';
import { expectGolden } from '../golden.ts';
import { largeCluster, rollout, staleRule, web, website } from './by-node-samples.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const coloured = createTheme({ hasColour: true, isAscii: false });
const quiet: TrafficView = { flying: [], progress: 1, arrived: [], busy: new Set() };

const textOf = (scene: ByNodeScene, width: number, height: number, rest: Partial<SceneRoom> = {}) =>
  drawByNode(scene, { width, height, theme, isLarge: true, ...rest })
    .map(({ text }) => text)
    .join('\n');

test('a node with many pods counts them, and keeps those in trouble', () => {
  expectGolden('stage-large-cluster', `${textOf(largeCluster(), 116, 20)}\n`);
});

test.each([
  [broken('node-1 – cp-2: cut'), '✗'],
  [warning('node-1 – cp-2: slow'), '▲'],
])('the fault %j is named, and marked on its link', (state, sign) => {
  const scene = website();
  const text = textOf({ ...scene, links: [link('network', scene.nodes[0]!, scene.plane.apiServer, state)] }, 116, 20);
  expect(text).toContain(`${sign} ${state.word}`);
  expect(text).toMatch(new RegExp(`╰─+ ${sign} ─+╯`));
});

test('with fewer rows it folds, and the fault stays in sight', () => {
  const folded = [15, 9, 6, 3].map((height) => textOf(staleRule(), 78, height));
  for (const text of folded) expect(text).toContain('old rules');
  expectGolden('stage-folded', `${folded.join('\n\n')}\n`);
});

test("only a pod asks the cluster's DNS, and the laptop does not", () => {
  const scene = staleRule();
  const visitors = scene.visitors.map((visitor) => ({ ...visitor, key: 'laptop', name: 'laptop' }));
  expect(textOf(scene, 78, 15)).toContain('by name');
  expect(textOf({ ...scene, visitors }, 78, 15)).toMatch(/DNS +laptop/);
});

test('a request that was lost is drawn along its wire, up to the pod that is gone', () => {
  expect(textOf(staleRule(), 78, 15, { traffic: quiet })).toMatch(/┻━+▸.*\n.* ✗ /);
});

test.each([true, false])('a message moves along the lines from its sender to its receiver (large: %s)', (isLarge) => {
  const hop: Hop = { from: 'cp-1/kube-scheduler', to: 'cp-1/kube-apiserver', act: 'bind', object: 'Pod web' };
  const columns = [0.2, 0.5, 0.8].map((progress) => {
    const lines = textOf(website(), 116, 20, { isLarge, traffic: { ...quiet, flying: [hop], progress } }).split('\n');
    return lines.find((line) => line.includes('kubectl'))?.indexOf('▸') ?? -1;
  });
  expect(columns[0]).toBeGreaterThan(0);
  expect(columns).toEqual([...new Set(columns)].sort((a, b) => a - b));
});

test.each([true, false])('a request straight to a pod is not drawn through the Service (large: %s)', (isLarge) => {
  const scene = website();
  const [visitor, pod, service] = [scene.visitors[0]!, scene.nodes[0]!.pods.listed[0]!, scene.entrances[0]![0]!];
  const calling = (callee: Thing): string => {
    const links = [...scene.links, link('traffic', visitor, callee)];
    const trips = [{ key: '1', way: [...new Set([visitor.key, callee.key, pod.key])], isAnswered: true }];
    return textOf({ ...scene, links, trips }, 78, 16, { isLarge, traffic: quiet });
  };
  expect(calling(service)).toMatch(/▸[ (]+Service web[\s\S]*━/);
  expect(calling(pod)).toContain('▸ j424v');
  expect(calling(pod)).not.toMatch(/▸[ (]+Service web|━/);
});

test('only the subject and the trouble are solid', () => {
  const beat = { index: 0, count: 1, sentence: '', actors: ['node-2/kubelet'], targets: ['pod/default/j424v'] };
  const text = textOf({ ...withBeat(staleRule(), beat), visitors: [] }, 78, 14, { theme: coloured });
  const solid = [...text.matchAll(/\x1b\[(?:\d+;)*7(?:;\d+)*m([^\x1b]*)/g)].map(([, words]) => words?.trim());
  expect(solid.filter(Boolean)).toEqual([
    'web ✗ old rules on node-1',
    '✗',
    '✗ 10.244.5.2',
    '● web-…j424v',
    '● kubelet',
  ]);
});

test('old and new pods differ in sign and hue, and so do their answers', () => {
  expect(textOf(rollout(), 78, 16)).toMatch(/■■◆■◆ 5 ok.*■ 1\.0 +◆ 2\.0/s);
  expect(textOf(rollout(), 78, 7)).toMatch(/● j424v ■ +● mh4f4 ◆/);
  const text = textOf(rollout(), 78, 16, { theme: coloured });
  const colourOf = (name: string) => new RegExp(`\\x1b\\[([\\d;]+)m *● ${name}`).exec(text)?.[1];
  expect(colourOf('j424v')).toMatch(/^1;7;/);
  expect(colourOf('mh4f4')).not.toBe(colourOf('j424v'));
});

test('a solid pod does not touch the solid kubelet below it', () => {
  const lines = textOf(website(), 78, 16).split('\n');
  expect(lines[lines.findIndex((line) => line.includes('kubelet')) - 1]).toMatch(/▀{9}/);
});

test('a pod that outlives its kubelet says so', () => {
  const scene = website([[web('j424v', 'ready', { ...good('still running'), isUnreported: true })], [web('5zsm4')]]);
  for (const isLarge of [true, false])
    expect(textOf(scene, 78, 16, { isLarge }).match(/still running|Running/g)).toEqual(['still running']);
});

test('a deleted pod is a trouble only while a rule leads to it', () => {
  const scene = website([[web('j424v', 'gone')]]);
  expect(textOf(scene, 78, 16)).toContain('✗ web-…j424v');
  expect(textOf({ ...scene, links: [] }, 78, 16)).toContain('◌ web-…j424v');
});

test('a heartbeat lights no line', () => {
  const scene = website();
  const busy = new Set(['node-1/kubelet>cp-1/kube-apiserver']);
  expect(textOf(scene, 116, 20, { traffic: { ...quiet, busy } })).toBe(textOf(scene, 116, 20));
  const arrived = [
    { from: 'node-1/kubelet', to: 'cp-1/kube-apiserver', act: 'report', object: 'Pod web', atUs: 1 },
  ] as const;
  expect(textOf(scene, 116, 20, { traffic: { ...quiet, busy, arrived } })).toContain('━');
});

test('a stage drawn after another one is identical to one drawn first, including colours', () => {
  const drawn = (scene: ByNodeScene, own = coloured) => textOf(scene, 116, 20, { theme: own });
  const first = drawn(website());
  expect(drawn(rollout())).not.toBe(first);
  expect(drawn(website(), theme)).not.toContain('\x1b');
  expect(drawn(website())).toBe(first);
});

test('the cross of a wire does not cover the name of a node', () => {
  const gone = ['trznt', 'kxksl', 'zvt6g'].map((name) => web(name, 'gone'));
  const text = textOf(website([gone, [web('5zsm4')], []]), 78, 15);
  expect([text.includes('node-1'), text.match(/ ✗ /g)?.length]).toEqual([true, 3]);
});
