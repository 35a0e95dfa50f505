/** The health of parts, nodes and pods, and the words about a view of the cluster. */

import { expect, test } from 'vitest';
import { clusterRemark, isPart } from '../../../src/ui/cluster/cluster-map.ts';
import { nodeHealth, partView, podHealth } from '../../../src/ui/cluster/cluster-view.ts';
import { describeChanges, describeCluster } from '../../../src/ui/cluster/describe/describe-cluster.ts';
import { describePart } from '../../../src/ui/cluster/describe/describe-state.ts';
import { describeRow } from '../../../src/ui/cluster/describe/describe-trace.ts';
import { linkTroubles } from '../../../src/ui/cluster/describe/link-faults.ts';
import { spokenWords } from '../../../src/ui/cluster/describe/spoken-words.ts';
import { stateWords } from '../../../src/ui/cluster/describe/state-words.ts';
import type { ClusterView } from '../../../src/ui/cluster/parts-view.ts';
import { withStandIns } from '../../../src/ui/cluster/stand-ins.ts';
import { DrawingMemo } from '../../../src/ui/pictures/drawing-memo.ts';
import { watched } from '../../../src/ui/pictures/watched.ts';

test.each([
  [{ state: 'leader' }, false, true, 'off off'],
  [undefined, true, true, 'broken down'],
  [undefined, true, false, 'off not yet'],
  [{ state: 'leader', paused: true }, true, true, 'warning frozen'],
  [{ state: '' }, true, true, 'working starting'],
  [{ state: 'candidate' }, true, true, 'working candidate'],
  [{ state: 'leader' }, true, true, 'good leader'],
])('the process %j, with power (%s) and after the boot (%s), is `%s`', (process, isPowered, hasBooted, expected) => {
  const view = partView('n1', 'etcd', process as never, isPowered, hasBooted);
  expect(`${view.health} ${describePart(view, 'en')}`).toBe(expected);
});

const nodeThatIs = (status: string, unschedulable = false) => ({
  spec: { unschedulable },
  status: {
    conditions: [
      { type: 'DiskPressure', status: 'False' },
      { type: 'Ready', status },
    ],
  },
});
test.each([
  ['off', 'off', nodeThatIs('True'), false],
  ['working', 'unregistered', undefined, true],
  ['working', 'NotReady', {}, true],
  ['good', 'Ready', nodeThatIs('True'), true],
  ['warning', 'Ready,SchedulingDisabled', nodeThatIs('True', true), true],
  ['broken', 'NotReady,SchedulingDisabled', nodeThatIs('Unknown', true), true],
])('a node is %s if it is %s', (health, state, node, isPowered) => {
  expect(nodeHealth(node as never, isPowered)).toEqual({ health, state });
});

test.each([
  ['Running', true, 'good'],
  ['Running', false, 'working'],
  ['Completed', false, 'off'],
  ['Succeeded', false, 'off'],
  ['Init:0/1', false, 'working'],
  ['Init:Error', false, 'broken'],
  ['Unknown', false, 'warning'],
])('a pod that is %s (ready: %s) is %s', (status, isReady, health) => {
  expect(podHealth(status, isReady)).toBe(health);
});

test.each([
  ['kube-system', 'etcd-n1', 'n1', true],
  ['kube-system', 'kube-proxy-abcde', 'n1', true],
  ['kube-system', 'kube-proxy-abcde', '', false],
  ['kube-system', 'coredns-abcde', 'n1', false],
  ['default', 'etcd-n1', 'n1', false],
])('the pod %s/%s on “%s” is a part: %s', (namespace, name, node, expected) => {
  expect(isPart({ namespace, name, node })).toBe(expected);
});

const part = (name: string, health = 'good', state = 'running', host = 'n1') => ({
  id: `${host}/${name}`,
  name,
  host,
  health,
  state,
});
const node = (health = 'good', ...parts: object[]) => ({
  name: 'n1',
  health,
  state: 'Ready',
  parts: [part('kubelet'), ...parts],
});
const pod = (health: string, state = 'Pending', name = 'a') => ({
  namespace: 'ns',
  name,
  node: 'n1',
  health,
  state,
  ready: '',
});
const viewOf = (more: object) => ({ nodes: [node()], pods: [], services: 0, ...more }) as never as ClusterView;
const refusing = part('kube-apiserver', 'broken', 'refuses');

// biome-ignore format: one line for each case
test.each([
  [{ nodes: [node('good', part('etcd')), { health: 'good', parts: [part('haproxy')] }] }, '1 node · 0 pods · all well'],
  [{ pods: [pod('working', 'Terminating'), pod('off'), { ...pod('broken', 'Error', 'etcd-n1'), namespace: 'kube-system' }] }, '1 node · 2 pods · all well'],
  [{ pods: [pod('working')] }, '1 node · 1 pod · 1 pod not ready'],
  [{ pods: [pod('working'), pod('warning'), pod('broken')] }, '1 node · 3 pods · 3 not well'],
  [{ nodes: [node('off'), node('broken'), node('working', part('etcd', 'warning'))] }, '3 nodes · 0 pods · 3 not well'],
  [{ nodes: [node('good', refusing, part('kube-apiserver'))] }, '1 node · 0 pods · 1 not well'],
  [{ nodes: [node('good', refusing)] }, `1 node · 0 pods · ${stateWords.en.refuses}`],
  [{ task: { isOpen: true } }, '1 node · 0 pods'],
  [{ nodes: [node('broken')], task: { isOpen: true, isSecret: true } }, '1 node · 0 pods'],
])('the remark counts what is not well (%#)', (more, remark) => {
  expect(clusterRemark(viewOf(more), 'en')).toBe(remark);
});

// biome-ignore format: one line for each case
test.each([
  [{ pods: [pod('off'), pod('unrevealed')], nodes: [node('good', part('etcd', 'working'))] }, false, [spokenWords.en.allWell]],
  [{ task: { isOpen: true } }, false, []],
  [{ nodes: [node('warning')], pods: [pod('working')] }, false, ['Node n1 is Ready.', 'Pod ns/a on n1: Pending.']],
  [{ nodes: [node('warning', part('etcd', 'broken', 'down'))] }, false, ['Node n1 is Ready.', 'n1/etcd is down.']],
  [{ nodes: [node('good', part('etcd', 'unrevealed'))], pods: [pod('good')] }, true, ['Node n1 is Ready.', 'n1/kubelet is running.', 'Pod ns/a on n1: Pending.']],
])('a screen reader hears what is not well, or on request everything that is revealed (%#)', (more, isWhole, sentences) => {
  expect(describeCluster(viewOf(more), 'en', isWhole).slice(1)).toEqual(sentences);
});

test('a screen reader hears of a part only when it breaks, and of up to eight changes', () => {
  const withEtcd = (health: string, state: string) => viewOf({ nodes: [node('good', part('etcd', health, state))] });
  const before = withEtcd('good', 'leader');
  expect(describeChanges(before, withEtcd('working', 'candidate'), 'en')).toEqual([]);
  expect(describeChanges(before, withEtcd('broken', 'down'), 'en')).toEqual(['n1/etcd: now down.']);
  const pods = [...'abcdefgh'].map((name) => pod('good', 'Pending', name));
  expect(describeChanges(viewOf({}), viewOf({ pods }), 'en').at(-1)).toBe('New: ns/h, Pending.');
});

const link = (pair: string, more: object) => ({
  from: pair[0],
  to: pair[1],
  isCut: false,
  extraMs: 0,
  loss: 0,
  ...more,
});
const cut = (pair: string) => link(pair, { isCut: true, extraMs: 5, loss: 1 });
test.each([
  [3, [cut('bc')], []],
  [3, [cut('ab'), cut('ca')], ['cut off']],
  [4, [cut('ab'), cut('ca')], ['cut: b c']],
  [2, [cut('ab')], ['cut: b']],
  [3, [link('ab', { loss: 0.25 }), link('ca', { extraMs: 99.6 })], ['+100 ms: c', '25 % lost: b']],
])('among %i machines, the faults of the links of `a` are named (%#)', (count, links, troubles) => {
  expect(linkTroubles(viewOf({ nodes: Array(count).fill(node()), links }), 'a', 'en')).toEqual(troubles);
});

// biome-ignore format: one line for each case
test.each([
  ['kube-scheduler', 'laptop', part('kube-scheduler', 'broken', 'down'), true],
  ['kube-scheduler', 'laptop', part('kube-scheduler', 'off', 'notStarted'), true],
  ['kube-scheduler', 'laptop', part('kube-scheduler'), false],
  ['kube-scheduler', 'laptop', part('etcd', 'broken', 'down'), false],
  ['kube-scheduler', 'laptop', part('kube-controller-manager'), false],
  ['kubelet', 'n1', part('kubelet', 'broken', 'down'), true],
  ['kubelet', 'n2', part('kubelet', 'broken', 'down'), false],
  ['job-controller', 'laptop', part('kube-controller-manager'), true],
  ['job-controller', 'laptop', part('kube-controller-manager', 'broken', 'down'), false],
  ['job-controller', 'laptop', part('etcd'), false],
])('a program for %s on %s stands in only for what is out (%#)', (replaces, host, real, standsIn) => {
  const standIn = { replaces, host };
  const view = viewOf({ nodes: [{ parts: [real] }] });
  const [shown] = withStandIns(view, [standIn as never]).nodes[0]!.parts;
  expect(shown).toEqual(standsIn ? { ...real, health: 'good', state: 'running', isLeader: false, standIn } : real);
  expect(withStandIns(view)).toBe(view);
});

test.each([
  ['you', 'kube-apiserver@n1', 'input', ['you', '→ apiserver@n1', 'hello']],
  ['kube-controller-manager', '', 'note', ['controllers', '', 'hello']],
  ['etcd', 'etcd', 'fault', ['etcd', '', '✗ hello']],
] as const)('a row of the trace from %s to “%s” has short names', (from, to, kind, expected) => {
  const { message, receiver, sender } = describeRow({ atUs: 0, from, to, kind, what: 'hello' }, 'en');
  expect([sender, receiver, message.text]).toEqual(expected);
});

test('a drawing is made again in the second after a watched value has changed, and stays the same object while it looks the same', () => {
  const memo = new DrawingMemo<string[]>();
  const world = { kernel: { trace: { notableCount: 0 } }, now: 0, inputCount: 0 };
  let [value, makings] = ['a', 0];
  const read = (now: number, newValue: string) => {
    [world.now, value] = [now, newValue];
    return memo.read(world as never, [], () => {
      makings++;
      return [watched(world as never, () => value).toLowerCase()];
    });
  };
  const first = read(0, 'a');
  expect([read(1_000_000, 'a'), read(1_999_999, 'b'), makings]).toEqual([first, first, 1]);
  expect(read(2_000_000, 'A')).toBe(first);
  expect([read(3_000_000, 'b'), makings]).toEqual([['b'], 3]);
});
