/** The scheduler's cache follows every change of nodes and pods, and a scheduling cycle searches it as far as needed. */
import { describe, expect, it } from 'vitest';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import {
  type ClusterCache,
  listNodes,
  nominate,
  putNode,
  putPod,
  removeNode,
  removePod,
  unnominate,
} from '../../../../src/sim/k8s/scheduler/cache/cluster-cache.ts';
import { podInfoOf } from '../../../../src/sim/k8s/scheduler/cache/node-info.ts';
import { putObject, removeObject } from '../../../../src/sim/k8s/scheduler/cache/object-cache.ts';
import {
  defaultConfiguration,
  type ProfileConfiguration,
  resolveConfiguration,
} from '../../../../src/sim/k8s/scheduler/configuration.ts';
import { explain, snapshotOf } from '../../../../src/sim/k8s/scheduler/explain.ts';
import { schedulePod } from '../../../../src/sim/k8s/scheduler/scheduling-cycle.machine.ts';
import {
  claim,
  HOST,
  mounting,
  node,
  object,
  pod,
  podOn,
  podTerm,
  requesting,
  storageClass,
  ZONE,
} from './plugin-objects.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const DEFAULTS = defaultConfiguration();
const put = (cache: ClusterCache, one: Pod) => putPod(cache, podInfoOf(one), one.spec.nodeName ?? '');
const order = (cache: ClusterCache) => listNodes(cache).map(({ name }) => name);
const inZone = (name: string, zone: string) => node(name, { labels: { [ZONE]: zone } });

describe('the cache', () => {
  const DEMANDING = {
    containers: [
      {
        name: 'main',
        ports: [
          { containerPort: 1, hostPort: 80 },
          { containerPort: 2, hostPort: 53, hostIP: '10.0.0.1', protocol: 'UDP' },
        ],
      },
    ],
    affinity: { podAntiAffinity: { [REQUIRED]: [podTerm('web', HOST)] } },
    ...mounting('data'),
  };

  it.each(['a', 'b', 'unknown'])('keeps nothing of a pod that was on the node %s', (name) => {
    const others = [node('a'), node('b'), podOn('a', 'db-1', { affinity: DEMANDING.affinity, ...mounting('data') })];
    const cache = snapshotOf([
      ...others,
      podOn(name, 'db-2', DEMANDING),
      podOn(name, 'mail', {}, { namespace: 'other' }),
    ]);
    for (const key of ['db-2', 'mail', 'never']) removePod(cache, key);
    expect(cache).toEqual(snapshotOf(others));
  });

  it('takes an empty namespace for none', () => {
    const { objects } = snapshotOf([object('StorageClass', 'disks', {}, { namespace: '' })]);
    expect([...objects.StorageClass.keys()]).toEqual(['disks']);
  });

  it('frees only the host ports of the pod that leaves', () => {
    const listening = (hostPort: number) => ({
      containers: [{ name: 'main', ports: [{ containerPort: 1, hostPort }] }],
    });
    const cache = snapshotOf([node('a'), podOn('a', 'db', listening(80)), podOn('a', 'mail', listening(25))]);
    removePod(cache, 'db');
    expect([80, 25].map((port) => explain(pod('web', listening(port)), cache, DEFAULTS).node)).toEqual(['a', '']);
  });

  const DB = podOn('a', 'db', requesting({}));
  const holding = (requests: Record<string, string>): Pod => {
    const main = { name: 'main', ready: true, restartCount: 0, image: 'shop', imageID: '', resources: { requests } };
    return { ...DB, status: { containerStatuses: [main] } };
  };
  it.each([
    ['its phase', { ...DB, status: { phase: 'Running' } }],
    ['its node', podOn('b', 'db')],
    ['its volumes', podOn('a', 'db', mounting('data'))],
    ['its labels', { ...DB, metadata: { ...DB.metadata, labels: { app: 'mail' } } }],
    ['its deletion', { ...DB, metadata: { ...DB.metadata, deletionTimestamp: '2026-01-01T08:00:00Z' } }],
    ...['cpu', 'memory', 'ephemeral-storage', 'hugepages-2Mi'].map((name): [string, Pod] => [
      `the ${name} that it holds`,
      holding({ [name]: '1' }),
    ]),
  ])('follows a pod through a change of %s, and back', (_title, changed) => {
    const nodes = [node('a'), node('b')];
    const summary = (cache: ClusterCache) => ({
      nodes: [...cache.nodes.values()].map(({ requested, pods, claims }) => ({
        ...requested,
        scalars: requested.scalars.get('hugepages-2Mi') ?? 0,
        pods,
        claims,
      })),
      families: [...(cache.families.get('default') ?? [])].map(([key, { byNode, terminatingByNode }]) => [
        key,
        byNode,
        terminatingByNode,
      ]),
    });
    const cache = snapshotOf([...nodes, DB]);
    for (const version of [changed, DB]) {
      put(cache, version);
      expect(summary(cache)).toEqual(summary(snapshotOf([...nodes, version])));
    }
  });

  it('keeps the pods of a node that is deleted and comes back', () => {
    const cache = snapshotOf([node('a'), node('b'), podOn('a', 'db', requesting({ cpu: '1' }))]);
    for (const name of ['a', 'b', 'never']) removeNode(cache, name);
    expect([order(cache), [...cache.missingNodes.keys()], cache.zones.size]).toEqual([[], ['a'], 0]);
    put(cache, podOn('a', 'mail', requesting({ cpu: '2' })));
    removePod(cache, 'db');
    putNode(cache, node('a'));
    expect(['6', '7'].map((cpu) => explain(pod('web', requesting({ cpu })), cache, DEFAULTS).node)).toEqual(['a', '']);
  });

  it('reorders its nodes only when a zone or region changes', () => {
    const cache = snapshotOf([inZone('a', 'east'), inZone('b', 'east'), inZone('c', 'west'), node('d'), node('e')]);
    putNode(cache, inZone('a', 'east'));
    expect(order(cache)).toEqual(['a', 'c', 'd', 'b', 'e']);
    putNode(cache, inZone('a', 'west'));
    putNode(cache, node('e', { labels: { 'topology.kubernetes.io/region': 'coast' } }));
    expect(order(cache)).toEqual(['b', 'c', 'd', 'e', 'a']);
  });

  it('knows which nodes have an image', () => {
    const having = (name: string, ...names: string[]) => node(name, { status: { images: [{ names, sizeBytes: 5 }] } });
    const cache = snapshotOf([having('a', 'shop:1', 'old:1'), having('b', 'shop:1'), having('c', 'shop:1')]);
    putNode(cache, having('a', 'new:1'));
    removeNode(cache, 'c');
    expect([...cache.images].map(([name, { nodes }]) => [name, ...nodes])).toEqual([
      ['shop:1', 'b'],
      ['new:1', 'a'],
    ]);
  });

  it('nominates a pod for one node at a time', () => {
    const cache = snapshotOf([]);
    for (const [name, target] of [
      ['web', 'a'],
      ['db', 'a'],
      ['mail', 'a'],
      ['web', 'b'],
      ['cache', 'c'],
    ] as const)
      nominate(cache, podInfoOf(pod(name)), target);
    unnominate(cache, 'cache');
    expect([...cache.nominated].map(([name, pods]) => [name, ...pods.keys()])).toEqual([
      ['a', 'db', 'mail'],
      ['b', 'web'],
    ]);
  });

  it('finds Services by namespace and attachments by node, until they are deleted', () => {
    const service = (name: string) => object('Service', name, { spec: {} }, { namespace: 'shop' });
    const attachment = (name: string, nodeName: string) => object('VolumeAttachment', name, { spec: { nodeName } });
    const { objects } = snapshotOf([
      service('web'),
      service('db'),
      service('mail'),
      ...['data', 'logs', 'old', 'new'].map((name) => attachment(name, 'a')),
    ]);
    for (const key of ['shop/db', 'shop/never']) removeObject(objects, 'Service', key);
    removeObject(objects, 'VolumeAttachment', 'old');
    putObject(objects, 'VolumeAttachment', attachment('logs', 'b'));
    expect([...(objects.servicesByNamespace.get('shop')?.keys() ?? [])]).toEqual(['web', 'mail']);
    expect([...objects.attachmentsByNode].map(([name, names]) => [name, ...names])).toEqual([
      ['a', 'data', 'new'],
      ['b', 'logs'],
    ]);
  });

  it.each([
    ['Running', ''],
    ['Succeeded', 'a'],
    ['Failed', 'a'],
  ])('counts a pod on its node only until it has ended: %s', (phase, expected) => {
    const objects = [node('a', { allocatable: { pods: '1' } }), { ...podOn('a', 'db'), status: { phase } }];
    expect(explain(pod('web'), snapshotOf(objects), DEFAULTS).node).toBe(expected);
  });
});

describe('a scheduling cycle', () => {
  const NODES = [node('a'), node('b', { spec: { unschedulable: true } }), node('c'), node('d')];
  function decide(
    incoming: Pod,
    objects: readonly KubeObject[],
    { startIndex = 0, enough = 9, draw = 0 } = {},
    plugins: ProfileConfiguration['plugins'] = {},
  ) {
    const result = resolveConfiguration({ profiles: [{ plugins }] });
    if (!result.ok) throw new Error(result.error);
    const { profiles, gates } = result.configuration;
    const cycle = { cluster: snapshotOf(objects), gates, now: '2026-01-01T09:00:00Z', random: () => draw };
    return schedulePod(profiles[0]!, cycle, podInfoOf(incoming), { startIndex, enough });
  }
  const NONE = { disabled: [{ name: '*' }] };

  it.each([
    [0, 2, ['a', 'c'], 3],
    [3, 2, ['d', 'a'], 2],
    [1, 9, ['c', 'd', 'a'], 4],
  ])('starts at node %i, and stops at %i feasible nodes', (startIndex, enough, feasible, processed) => {
    expect(decide(pod('web'), NODES, { startIndex, enough })).toMatchObject({ feasible, processed });
  });

  it('draws one of the best nodes', () => {
    const objects = [...NODES, podOn('a', 'db', requesting({ cpu: '4' }))];
    expect([0, 1].map((draw) => decide(pod('web'), objects, { draw }).node)).toEqual(['c', 'd']);
  });

  it('does not score a single feasible node, and looks for only one without score plugins', () => {
    expect(decide(pod('web'), NODES.slice(0, 2))).toMatchObject({ node: 'a', scores: undefined });
    expect(decide(pod('web'), NODES, {}, { score: NONE })).toMatchObject({ feasible: ['a'], processed: 1 });
  });

  it('skips the filters that have nothing to check for the pod', () => {
    const { filters, skipped } = decide(pod('web', { volumes: [{ name: 'tmp', emptyDir: {} }] }), NODES);
    expect(filters.filter((name) => !skipped.has(name))).toEqual([
      'NodeName',
      'NodeUnschedulable',
      'TaintToleration',
      'NodeResourcesFit',
    ]);
  });

  it('remembers the plugins that rejected the pod', () => {
    expect([...decide(pod('web', requesting({ cpu: '9' })), NODES).rejectors]).toEqual([
      'NodeResourcesFit',
      'NodeUnschedulable',
    ]);
    expect([...decide(pod('web', mounting('data')), NODES).rejectors]).toEqual(['VolumeRestrictions']);
  });

  it('ends with an error, and without preemption, if a filter fails', () => {
    const broken = podOn('a', 'db', { volumes: [{ name: 'tmp', ephemeral: {} }] });
    const limits = object('CSINode', 'a', { spec: { drivers: [{ name: 'other.test', allocatable: { count: 1 } }] } });
    expect(
      decide(pod('web', mounting('data')), [...NODES, limits, broken, claim('db-tmp'), claim('data'), storageClass()]),
    ).toMatchObject({
      node: '',
      reason: 'SchedulerError',
      message:
        'running "NodeVolumeLimits" filter plugin: PVC default/db-tmp was not created for pod default/db (pod is not owner)',
    });
  });

  it('lists the reasons in alphabetical order, and nothing more without PostFilter plugins', () => {
    expect(decide(pod('web', requesting({ cpu: '9' })), NODES, {}, { postFilter: NONE })).toMatchObject({
      message: '0/4 nodes are available: 1 node(s) were unschedulable, 3 Insufficient cpu.',
      nominatedNode: '',
    });
  });

  it('leaves the nomination of a pod that may not preempt', () => {
    expect(
      decide(pod('web', { ...requesting({ cpu: '9' }), preemptionPolicy: 'Never' }), NODES).nominatedNode,
    ).toBeUndefined();
  });
});

it('explains a pod without a schedulerName with the first profile', () => {
  const result = resolveConfiguration({ profiles: [{ schedulerName: 'packer' }] });
  expect(result.ok && explain(pod('web'), snapshotOf([node('a')]), result.configuration).node).toBe('a');
});
