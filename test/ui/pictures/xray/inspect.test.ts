/** Which tabs the X-ray has for a part or an object, and which copy of a program it opens. */
import { expect, test } from 'vitest';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { copyThatMatters } from '../../../../src/ui/pictures/xray/copy-that-matters.ts';
import { inspect } from '../../../../src/ui/pictures/xray/inspect.ts';
import type { TabId, TabView } from '../../../../src/ui/pictures/xray/inspection.ts';
import { nodeTabOf } from '../../../../src/ui/pictures/xray/node.ts';
import { webCluster } from '../../cluster/web-cluster.ts';

type Cluster = ReturnType<typeof webCluster>;
const tabOf = <Tab extends TabId>({ world }: Cluster, id: string, tab: Tab, isSecret = false) =>
  inspect(world, id, tab, isSecret)?.view as Extract<TabView, { kind: Tab }>;

const healthy = webCluster();
const [pod] = healthy.pods();
const podId = `pod/default/${pod?.metadata.name}`;
const broken = webCluster();
await broken.type('ssh node-1 systemctl stop kubelet; fault inject power node-2; kubectl delete service web');
await broken.type('kubectl taint node node-3 a=b:NoSchedule c:NoSchedule');
await broken.type(`kubectl run lost --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`, 1);

const OBJECT = 'yaml owners history fields events';
// biome-ignore format: one line for each case
test.each([
  ['cp-1/etcd', healthy, 'good leader: closeUp machine raft config log'],
  ['cp-1/kube-apiserver', healthy, 'good ready: closeUp machine queue caches watchers config log'],
  ['cp-1/kube-scheduler', healthy, 'good idle: closeUp machine decisions queue caches config log'],
  ['node-1/kube-proxy', healthy, 'good idle: closeUp machine iptables caches config log'],
  ['node-1/kubelet', healthy, 'good running: closeUp machine node caches config log'],
  ['node-1/kubelet', broken, 'broken down: closeUp machine node log config'],
  ['node-2/kube-proxy', broken, 'off off: closeUp machine log config'],
  ['node-1/kube-scheduler', healthy, 'broken down: closeUp machine log config'],
  ['node-1/haproxy', healthy, 'broken down: log config machine'],
  ['node-1/nothing', healthy, 'broken down: log config'],
  ['node/node-1', healthy, `good Ready: node iptables closeUp ${OBJECT}`],
  ['node/node-2', broken, `off powered off: node closeUp ${OBJECT}`],
  [podId, healthy, `good Running: closeUp machine decisions log ${OBJECT}`],
  ['pod/default/lost', broken, `working Pending: closeUp decisions ${OBJECT}`],
  ['deployment/default/web', healthy, `good 2/2: closeUp ${OBJECT}`],
  ['namespace/default', healthy, `good Namespace: ${OBJECT}`],
  ['service/default/web', broken, 'off deleted: yaml history events'],
])('a subject has its tabs (%#)', (id, { cluster }, expected) => {
  const { health, state, tabs } = cluster.inspect(id)!;
  expect(`${health} ${state}: ${tabs.join(' ')}`).toBe(expected);
});

test('while the task is secret, a stopped part opens on its log, and a chart has only the copy that was asked for', () => {
  expect(inspect(broken.world, 'node-1/kubelet', undefined, true)?.tabs).toEqual(['node', 'log', 'config', 'machine']);
  const hosts = (isSecret: boolean) =>
    tabOf(healthy, 'node-1/kube-proxy', 'machine', isSecret).charts[0]?.tokens?.map(({ host }) => host);
  expect([hosts(true), hosts(false)?.sort()]).toEqual([['node-1'], ['cp-1', 'node-1', 'node-2', 'node-3']]);
});

test('a program shows the charts that run inside it first, if they have instances', () => {
  const charts = (id: string) =>
    tabOf(healthy, id, 'machine').charts.map(({ current, machine }) => `${machine} ${current}`);
  expect(charts(`${pod?.spec.nodeName}/kubelet`)).toEqual(['pod ', 'container ', 'kubelet running']);
  expect(charts('laptop/kubelet')).toEqual(['kubelet ']);
  expect(healthy.cluster.xray('cp-1/etcd')).toMatchObject({
    machine: 'etcd',
    current: 'leader',
    part: { id: 'cp-1/etcd' },
  });
  expect(broken.cluster.xray('node-1/kubelet')).toBeUndefined();
});

test('the memory has its single values first, and a summary of each collection', () => {
  const copy = webCluster();
  const memory = {
    args: ['--v'],
    list: [1, {}, 3, 4, 5],
    map: new Map([...'abcde'].map((key) => [key, 1])),
    set: new Set('abcde'),
    nested: { a: {}, b: null, c: '', d: [], e: [], f: [] },
    config: { port: 80, empty: '', unset: undefined, inner: {} },
    unset: undefined,
    nothing: null,
    long: 'x'.repeat(200),
  };
  Object.assign(copy.world.kernel.state.processes.get('node-1/containerd')!, { memory });
  expect(tabOf(copy, 'node-1/containerd', 'machine').memory.map(({ key, value }) => `${key} ${value}`)).toEqual([
    ...['config.port 80', 'nothing null', `long ${'x'.repeat(120)}`],
    ...['list [5] 1 … 3 4', 'map (5) a b c d', 'set (5) a b c d', 'nested { a, b: null, c: , d, e }'],
  ]);
});

test("a service's log comes from the journal, and only a stopped one is searched for retired flags", () => {
  const [running, stopped] = [healthy, broken].map((each) => tabOf(each, 'node-1/kubelet', 'log'));
  expect([running?.command, running?.retired, stopped?.retired]).toEqual(['journalctl -u kubelet', undefined, []]);
  expect(running?.lines[0]?.text).toMatch(/^Jan \d\d [\d:]+ node-1 \w+/);
  expect(tabOf(healthy, 'cp-1/etcd', 'log').command).toBe('crictl logs etcd');
});

test("a node's tab adds up the requests of its own pods", () => {
  const { conditions, leaseRenewedUs, pods, resources } = tabOf(healthy, 'node/cp-1', 'node');
  const millicores = pods.reduce((sum, { cpu }) => sum + Number.parseInt(cpu, 10), 0);
  const [cpu, , count] = resources;
  expect([cpu?.requested, cpu?.share]).toEqual([`${millicores}m`, millicores / 1_000 / Number(cpu?.allocatable)]);
  expect(count).toEqual({ name: 'pods', requested: `${pods.length}`, allocatable: '110', share: pods.length / 110 });
  const etcd = {
    id: 'pod/kube-system/etcd-cp-1',
    health: 'good',
    state: 'Running',
    ready: '1/1',
    restarts: 0,
    cpu: '100m',
    memory: '100Mi',
  };
  expect([pods.find(({ id }) => id === etcd.id), pods.some(({ id }) => id === podId)]).toEqual([etcd, false]);
  expect(
    conditions.filter(({ forUs = -1, isGood }) => !isGood || forUs < 20 * SECOND || forUs > healthy.startUs),
  ).toEqual([]);
  expect(conditions.map(({ type }) => type)).toContain('Ready');
  expect(leaseRenewedUs).toSatisfy((us: number) => us >= 0 && us < 11 * SECOND);
  expect(tabOf(broken, 'node/node-3', 'node').taints.toSorted()).toEqual(['a=b:NoSchedule', 'c:NoSchedule']);
  expect(tabOf(broken, 'node/node-2', 'node').leaseRenewedUs).not.toBe(
    tabOf(broken, 'node/cp-1', 'node').leaseRenewedUs,
  );
});

test('a node that has reported little has no times and no shares', () => {
  const node = { metadata: { name: 'new' }, status: { conditions: [{ type: 'Ready', status: 'False' }] } };
  const { conditions, leaseRenewedUs, resources } = nodeTabOf(healthy.world.kernel.state, node as never);
  expect(conditions).toEqual([{ type: 'Ready', status: 'False', isGood: false, reason: '', message: '' }]);
  expect([leaseRenewedUs, ...resources.map(({ share }) => share)]).toEqual([undefined, 0, 0, 0, 0]);
});

test('the list of subjects has parts and objects, or those of one kind', () => {
  const { cluster } = healthy;
  expect(cluster.subjects('node/cp-1')).toEqual(['node/cp-1', 'node/node-1', 'node/node-2', 'node/node-3']);
  expect(cluster.subjects('cp-1/etcd')).toHaveLength(7 + 3 * 3);
  expect(cluster.subjects()).toEqual(expect.arrayContaining(['cp-1/etcd', podId]));
  expect(cluster.subjects().filter((id) => /^(event|lease)\//.test(id))).toEqual([]);
});

// biome-ignore format: one line for each case
test.each([
  ['the one in trouble', [{}, { isLeader: true }, { health: 'warning' }], false, 'c'],
  ['the broken one', [{ health: 'working' }, { health: 'broken' }, {}], false, 'b'],
  ['the leader', [{}, { isLeader: true }, {}], false, 'b'],
  ['the first, if nothing else counts', [{}, {}], false, 'a'],
  ['the first, while the task is secret', [{}, { health: 'broken' }], true, 'a'],
  ['none, if there is none', [], false, undefined],
])('of the copies of a program, the X-ray opens %s', (_, copies, isSecret, id) => {
  const parts = copies.map((copy, index) => ({ id: 'abc'[index], host: 'abc'[index], name: 'etcd', ...copy }));
  const view = { nodes: [{ parts: [{ id: 'other', name: 'kubelet' }, ...parts] }], task: { isSecret } };
  expect(copyThatMatters('etcd', view as never, healthy.world.kernel.state)).toBe(id);
});

test('it opens the kubelet of the pod that matters, and the kube-proxy that has just passed a request on', async () => {
  const { cluster, type } = webCluster();
  const run = (name: string, node: string, flags: string) =>
    type(`kubectl run ${name} ${flags} --overrides='{"spec":{"nodeName":"${node}"}}'`, 2);
  await run('slow', 'node-3', '--image=redis');
  expect(cluster.inspect('kubelet')?.id).toBe('node-3/kubelet');
  await run('bad', 'node-2', '--image=no-such-image');
  await run('new', 'node-1', '--image=redis');
  await type("ssh node-3 curl $(kubectl get service web -o 'jsonpath={.spec.clusterIP}')");
  expect(['kubelet', 'kube-proxy'].map((name) => cluster.inspect(name)?.id)).toEqual([
    'node-2/kubelet',
    'node-3/kube-proxy',
  ]);
});
