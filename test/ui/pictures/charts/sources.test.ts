/** The instances that stand on a chart, and the controls of a chart and of a cluster's scene. */
import { expect, test } from 'vitest';
import { parseEntry } from '../../../../src/lessons/run/picture-entry.ts';
import { processOf } from '../../../../src/sim/cluster/observe/processes.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { chartMechanism } from '../../../../src/ui/pictures/charts/mechanism.ts';
import { sourceOf } from '../../../../src/ui/pictures/charts/sources.ts';
import type { PictureControl } from '../../../../src/ui/pictures/controls/control.ts';
import { switchOf } from '../../../../src/ui/pictures/controls/switches.ts';
import { controlsOf } from '../../../../src/ui/pictures/scene/controls-of.ts';
import { webCluster } from '../../cluster/web-cluster.ts';

const healthy = webCluster();
const changed = webCluster();
const containers = '[{"name":"one","image":"nginx"},{"name":"two","image":"NO"}]';
await changed.type(
  `kubectl run pair --image=nginx --overrides='{"spec":{"nodeName":"node-3","containers":${containers}}}'`,
);
await changed.type(`kubectl run lost --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`);
await changed.type('kubectl create deployment without-replicas --image=nginx --replicas=0', 6);
const broken = { world: changed.world.fork() };
for (const fault of [
  { kind: 'power', host: 'node-2' },
  { kind: 'pause', process: processOf(broken.world.kernel.state, 'node-1/kube-proxy')!.id },
  { kind: 'pause', process: 'cp-1/kube-controller-manager' },
] as const)
  broken.world.inject({ type: 'fault', fault, heal: false });
broken.world.inject({ type: 'unit', host: 'node-3', verb: 'stop', unit: 'kubelet' });
broken.world.advance(SECOND);

/** Generated parts of names become `*`. */
const general = (text: string) => text.replace(/-(…-?\w+|\w{6,10}-\w{5})\b/g, '-*');

// biome-ignore format: one line for each case
test.each<[string, string[], { world: World }, string[]]>([
  ['pod', [], changed, ['pair running PodInitializing Running', 'web-* running PodInitializing Running', 'web-* running PodInitializing Running']],
  ['pod', ['deployment/web', 'pod/lost'], changed, ['web-* running PodInitializing Running', 'web-* running PodInitializing Running']],
  ['pod', ['pod/pair', 'node/node-1'], changed, []],
  ['pod', ['pod/pair'], broken, ['pair stopped']],
  ['container', ['pod/pair'], broken, ['pair/one stopped', 'pair/two stopped']],
  ['container', ['deployment/web'], healthy, ['web-* running Starting Running', 'web-* running Starting Running']],
  ['reconcile', [], changed, ['deploy/web running done', 'deploy/without-rep… running done', 'rs/web-* running done']],
  ['reconcile', ['chart/reconcile', 'deployment/web'], broken, ['deploy/web frozen done', 'rs/web-* frozen done']],
])('the chart `%s` with the entries %j has its instances (%#)', (name, entries, { world }, expected) => {
  const tokens = sourceOf(world, name, entries.map(parseEntry))!.tokens();
  expect(tokens.map((token) => general([token.name, token.condition, ...token.path].join(' '))).sort()).toEqual(expected);
});

test("a container that is still on its way comes first, and a machine without the user's pods shows the others", () => {
  const names = (name: string, entry: string) =>
    sourceOf(changed.world, name, [parseEntry(entry)])!
      .tokens()
      .map((token) => token.name);
  expect(names('container', 'pod/pair')).toEqual(['pair/two', 'pair/one']);
  expect(names('pod', 'node/cp-1')).toContain('etcd-cp-1');
});

test.each([
  ['kubelet', ['cp-1 running', 'node-1 running', 'node-2 off', 'node-3 stopped']],
  ['kube-proxy', ['cp-1 running', 'node-1 frozen', 'node-2 off', 'node-3 running']],
  ['etcd', ['cp-1 running']],
])('the chart of %s also has the copies that do not run', (name, expected) => {
  const tokens = sourceOf(broken.world, name, [])!.tokens();
  expect(tokens.map((token) => `${token.name} ${token.condition}`).sort()).toEqual(expected);
  const times = tokens.flatMap(({ movedAt }) => movedAt ?? []);
  expect(times).toEqual(times.toSorted((a, b) => b - a));
});

test('a copy has its recent states, and in a pod the name of that pod', () => {
  const tokensOf = (name: string) => sourceOf(healthy.world, name, [])?.tokens();
  expect(tokensOf('kube-controller-manager')).toMatchObject([{ path: ['starting', 'standby', 'syncing', 'running'] }]);
  expect(tokensOf('etcd')).toMatchObject([{ name: 'cp-1', ballot: { voters: 1 } }]);
  expect(tokensOf('coredns')?.map(({ name }) => general(name))).toEqual(['coredns-*', 'coredns-*']);
  expect(tokensOf('nothing')).toBeUndefined();
});

const subjectOf = (world: World, ...entries: string[]) =>
  ({ world, entries: entries.map(parseEntry), language: 'en', focus: undefined }) as const;
const places = (controls: readonly PictureControl[] = []) => controls.map(({ at }) => general(at));
const web = ['deployment/default/web', 'pod/default/web-*'];

test.each([
  ['pod', [...web, web[1]]],
  ['kubelet', ['cp-1/kubelet', 'node-1/kubelet', 'node-2/kubelet']],
  ['nothing', []],
])('the chart `%s` has its controls', (name, expected) => {
  const subject = subjectOf(healthy.world, `chart/${name}`, 'deployment/web');
  expect(places(controlsOf(subject, { kind: 'chart' } as never))).toEqual(expected);
  expect(chartMechanism(name).pictureOf(subject) !== undefined).toBe(name !== 'nothing');
});

test('a scene has a control on each of its workloads, pods, machines and components', () => {
  const kindsOf = (isSwitched: boolean) =>
    new Set(healthy.cluster.controls('en', isSwitched).map(({ at }) => general(at).replace(/^node-\d/, 'node-*')));
  const ofWeb = ['deployment/default/web', 'pod/default/web-*'];
  const components = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'].map(
    (name) => `cp-1/${name}`,
  );
  expect(kindsOf(true)).toEqual(new Set(ofWeb));
  expect(kindsOf(false)).toEqual(
    new Set([...ofWeb, 'node-*', 'node-*/kubelet', 'node-*/kube-proxy', 'cp-1', ...components]),
  );
  expect(controlsOf(subjectOf(healthy.world), { kind: 'empty' } as never)).toEqual([]);
});

broken.world.inject({ type: 'write-file', host: 'node-1', path: '/root/etcd.yaml', content: '' });
test.each([
  ['node-1', true, 'fault inject power node-1'],
  ['node-2', false, 'fault heal power node-2'],
  ['node-1/kubelet', true, 'ssh node-1 systemctl stop kubelet'],
  ['node-3/kubelet', false, 'ssh node-3 systemctl start kubelet'],
  ['node-3/kube-proxy', true, 'ssh node-3 pkill -STOP kube-proxy'],
  ['node-1/kube-proxy', false, 'ssh node-1 pkill -CONT kube-proxy'],
  ['cp-1/etcd', true, 'ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root/'],
  ['node-1/etcd', false, 'ssh node-1 mv /root/etcd.yaml /etc/kubernetes/manifests/'],
])('the switch of %s is on (%s), and runs `%s`', (id, isOn, line) => {
  expect(switchOf(broken.world.kernel.state, id, 'en')).toMatchObject([{ at: id, isOn, line }]);
});

test.each(['node-9', 'node-2/kubelet', 'laptop/kube-proxy', 'node-3/etcd'])('%s has no switch', (id) => {
  expect(switchOf(broken.world.kernel.state, id, 'en')).toEqual([]);
});
