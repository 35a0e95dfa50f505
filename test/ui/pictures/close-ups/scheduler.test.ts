import { expect, test } from 'vitest';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { closeUpInScene } from '../../../../src/ui/ink/close-ups/in-scene/close-up-in-scene.ts';
import { gaugeOf, stackOf } from '../../../../src/ui/ink/close-ups/scheduler/parts.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import type { SchedulerCloseUp } from '../../../../src/ui/pictures/close-ups/scheduler/data.ts';
import { amountOf } from '../../../../src/ui/pictures/close-ups/scheduler/loads.ts';
import { schedulerMechanism } from '../../../../src/ui/pictures/close-ups/scheduler/mechanism.ts';
import { listOf, rowsOf, scaleOf, summandsOf } from '../../../../src/ui/pictures/close-ups/scheduler/rows.ts';
import { schedulerCloseUp } from '../../../../src/ui/pictures/close-ups/scheduler/scheduler.ts';
import { isReady, objectOf, ownedBy, type Parts, podOf, timeAt } from '../../../support/plain-objects.ts';
import { cases, outline, outlines } from './cases.ts';
import { bornAt, changeOf, eventFor, has, plainCluster, together } from './plain-cluster.ts';

const SCHEDULER = 'cp-1/kube-scheduler';
const node = (name: string, { metadata = {}, spec = {}, status }: Parts = {}) =>
  objectOf('Node', name, {
    metadata,
    spec,
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '9' }, ...isReady(), ...status },
  });
const asks = (requests: object) => ({ containers: [{ name: 'app', resources: { requests } }] });
const pod = (name: string, nodeName?: string, { spec, ...rest }: Parts = {}) =>
  podOf(name, nodeName, { spec: { ...asks({ cpu: '1' }), ...spec }, ...rest });
const replica = (name: string, nodeName?: string, { metadata, ...rest }: Parts = {}) =>
  pod(name, nodeName, {
    metadata: { ...ownedBy('ReplicaSet', 'web-1'), labels: { 'pod-template-hash': '1' }, ...metadata },
    ...rest,
  });
const scheduled = (fields: object) => ({
  status: { conditions: [{ type: 'Ready' }, { type: 'PodScheduled', ...fields }] },
});
const leaving = { metadata: { deletionTimestamp: timeAt(130) } };
const tainted = { plugin: 'TaintToleration', reasons: ['untolerated taint'] };
const taint = { spec: { taints: [{ effect: 'NoSchedule' }] } };
const cordon = { spec: { unschedulable: true } };
const full = { plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu'] };
const refuses = (refusals: object) => ({ node: '', feasible: [], rejected: new Map(Object.entries(refusals)) });
const nowhere = refuses({ 'cp-1': tainted, 'node-1': full, 'node-2': full });
const scored = (totals: number[], columns: object) => ({
  feasible: ['node-1', 'node-2'],
  rejected: new Map([['cp-1', tainted]]),
  scores: { totals, plugins: Object.keys(columns), columns: Object.values(columns) },
});
const byPoints = scored([150, 170], {
  NodeResourcesFit: [40, 70],
  ImageLocality: [10, 0],
  VolumeBinding: [0, 0],
  TaintToleration: [100, 100],
});

/** A control plane and two workers with 4 CPU each, and a scheduler. */
function threeNodes() {
  const cluster = plainCluster();
  cluster.put(
    node('cp-1', { metadata: { labels: { 'node-role.kubernetes.io/control-plane': '' } } }),
    node('node-1'),
    node('node-2'),
  );
  const memory = {
    ...{
      client: {},
      decisions: [] as object[],
      bindings: new Map(),
      assumed: new Set<string>(),
      counts: { attempts: 0 },
    },
    caches: { pods: { state: 'watching' } },
    settings: { configuration: { profiles: [{ schedulerName: 'default-scheduler', args: {} }] } },
  };
  cluster.run(SCHEDULER, memory);
  return { ...cluster, memory };
}

type Cluster = ReturnType<typeof threeNodes>;
type Arrange = (cluster: Cluster) => unknown;

function arranged(...steps: Arrange[]): Cluster {
  const cluster = threeNodes();
  for (const step of steps) step(cluster);
  return cluster;
}

const runs =
  (memory: object, fields: object = {}, id = SCHEDULER): Arrange =>
  (cluster) =>
    cluster.run(id, { ...cluster.memory, ...memory }, fields);
const stops: Arrange = ({ state }) => state.processes.delete(SCHEDULER);
const assumes =
  (name: string): Arrange =>
  ({ memory }) =>
    memory.assumed.add(name);
/** Unless the fields say otherwise, only node-2 passes the filters. */
const decides =
  (name: string, fields: object = {}): Arrange =>
  ({ memory }) => {
    const filters = ['TaintToleration', 'NodeAffinity', 'NodeResourcesFit', 'InterPodAffinity'];
    const rejected = new Map([
      ['cp-1', tainted],
      ['node-1', full],
    ]);
    const rest = {
      atUs: 99 * SECOND + memory.counts.attempts++,
      attempt: 1,
      message: '',
      nominatedNode: '',
      victims: [],
    };
    memory.decisions.push({
      uid: name,
      pod: `default/${name}`,
      node: 'node-2',
      feasible: ['node-2'],
      filters,
      rejected,
      ...rest,
      ...fields,
    });
  };
const waits = has(pod('a'));
const isBound = has(pod('a'), pod('a', 'node-2'));
const pictureOf = ({ subject }: Cluster, ...entries: string[]) => schedulerMechanism.pictureOf(subject(...entries))!;
const preempts = { ...nowhere, nominatedNode: 'node-1', victims: ['default/x', 'default/y', 'default/z'] };

cases(
  'a pod',
  (steps: Arrange[]) => {
    const { headline, status, explanation, choice, notes, trouble } = pictureOf(arranged(...steps));
    return outlines(headline, status, explanation, choice, notes, trouble);
  },
  [
    ['is missing', [], ['good: No pod waits for a node', 'off: no pod waits']],
    [
      'is queued, with its last report',
      [has(pod('a', undefined, scheduled({ message: '0/3 nodes. More' })))],
      ['working: a waits for the scheduler’s decision', 'working: Pending: waits for a decision', 'Earlier: 0/3 nodes'],
    ],
    [
      'waits for a scheduler',
      [waits, stops],
      ['broken: a waits: no scheduler is at work', 'broken: Pending: no active scheduler', 'broken: stopped'],
    ],
    [
      'is gated, whatever the scheduler does',
      [has(pod('a', undefined, { spec: { schedulingGates: [{ name: 'x' }, { name: 'y' }] } })), stops],
      [
        'warning: a is held by a scheduling gate',
        'warning: Pending: held by a gate',
        'schedulingGates: x, y',
        'broken: stopped',
      ],
    ],
    [
      'names another scheduler',
      [has(pod('a', undefined, { spec: { schedulerName: 'mine' } })), runs({}, { paused: true })],
      [
        'warning: a waits for another scheduler',
        'warning: Pending: for another scheduler',
        'schedulerName: mine',
        'broken: frozen',
      ],
    ],
    [
      'fits nowhere',
      [waits, decides('a'), decides('a', { ...nowhere, message: 'unused' })],
      ['broken: a fits on none of 3 nodes', 'broken: Pending: no node fits'],
    ],
    [
      'is refused before the filters',
      [waits, decides('a', { ...refuses({}), message: 'no claim. More' })],
      ['broken: a fits on none of 3 nodes', 'broken: Pending: no node fits', 'no claim'],
    ],
    [
      'preempts',
      [waits, decides('a', preempts)],
      [
        'warning: a waits for pods to leave node-1',
        'warning: Pending: preempts other pods',
        'warning: nominated · evicts x +2 · node-1',
        'warning: Room is being made on node-1: default/x, default/y +1 must go.',
      ],
    ],
    [
      'is still nominated',
      [has(pod('a', undefined, { status: { nominatedNodeName: 'node-1' } })), decides('a', nowhere)],
      [
        'warning: a waits for pods to leave node-1',
        'warning: Pending: preempts other pods',
        'warning: nominated · node-1',
        'warning: Room is being made on node-1.',
      ],
    ],
    [
      'is chosen',
      [waits, decides('a'), runs({ current: { pod: { key: 'a' } } })],
      ['working: a is being bound to node-2', 'off: filter and score', 'working: chosen · the only one left · node-2'],
    ],
    [
      'waits for its volumes',
      [waits, decides('a'), ({ memory }) => memory.bindings.set('a', { state: 'PreBind' })],
      [
        'working: a waits for its volumes on node-2',
        'working: Pending: waits for a volume',
        'working: chosen · the only one left · node-2',
      ],
    ],
    [
      'has the latest decision of all copies',
      [
        waits,
        runs({ decisions: [] }, {}, 'cp-2/kube-scheduler'),
        decides('a', nowhere),
        ({ state, memory }) =>
          Object.assign(state.processes.get('cp-2/kube-scheduler')!.memory as object, {
            decisions: [{ ...memory.decisions[0], ...preempts, atUs: 0 }],
          }),
      ],
      ['broken: a fits on none of 3 nodes', 'broken: Pending: no node fits'],
    ],
    [
      'does not repeat the report of a refusal',
      [has(pod('a', undefined, scheduled({ reason: 'Unschedulable', message: '0/3' }))), decides('a', nowhere)],
      ['broken: a fits on none of 3 nodes', 'broken: Pending: no node fits'],
    ],
    [
      'has lost its binding',
      [waits, decides('a')],
      [
        'broken: a could not be bound to node-2',
        'broken: Pending: the binding failed',
        'broken: chosen · the only one left · node-2',
      ],
    ],
    [
      'reports an error of its binding',
      [
        has(pod('a', undefined, scheduled({ reason: 'SchedulerError', message: 'denied' }))),
        decides('a'),
        assumes('a'),
      ],
      [
        'broken: a could not be bound to node-2',
        'broken: Pending: the binding failed',
        'broken: chosen · the only one left · node-2',
        'broken: denied',
      ],
    ],
    [
      'wins by points',
      [isBound, decides('a', byPoints)],
      [
        'good: a is bound to node-2',
        'off: last decision',
        'good: bound · more room · isBound · node-2',
        'off: NodeResourcesFit decides: 30 points more than node-1.',
      ],
    ],
    [
      'wins a tie',
      [isBound, decides('a', scored([9, 9], { ImageLocality: [9, 9] }))],
      ['good: a is bound to node-2', 'off: last decision', 'good: bound · tie, random · isBound · node-2'],
    ],
    [
      'gets its nominated node',
      [isBound, decides('a', { ...preempts, nominatedNode: 'node-2' }), decides('a', { rejected: new Map() })],
      ['good: a is bound to node-2', 'off: last decision', 'good: bound · by preemption · isBound · node-2'],
    ],
    [
      "does not take another pod's nomination",
      [isBound, decides('b', { ...preempts, nominatedNode: 'node-2' }), decides('a', { rejected: new Map() })],
      ['good: a is bound to node-2', 'off: last decision', 'good: bound · the only one left · isBound · node-2'],
    ],
    [
      'names its node itself',
      [has(pod('a', 'node-1')), decides('a')],
      ['good: a is bound to node-1', 'off: nodeName skips the scheduler', 'good: bound · isBound · node-1'],
    ],
    [
      'was bound by somebody else',
      [isBound, stops],
      [
        'broken: New pods must wait: no scheduler is at work',
        'off: no decision on record',
        'good: bound · isBound · node-2',
        'broken: stopped',
      ],
    ],
    [
      'was scheduled earlier',
      [isBound, has(objectOf('Event', 'e', { involvedObject: { uid: 'a' }, reason: 'Scheduled' }))],
      ['good: a is bound to node-2', 'off: scheduled earlier', 'good: bound · isBound · node-2'],
    ],
  ],
);

cases(
  'a decision without a UID',
  (fields: object) => pictureOf(arranged(waits, decides('a', { ...nowhere, uid: undefined, ...fields }))).status.text,
  [
    ['counts from the creation of the pod', { atUs: 10 * SECOND }, 'Pending: no node fits'],
    ['belongs to an earlier pod of that name', { atUs: 9 * SECOND }, 'Pending: waits for a decision'],
    ['belongs to another pod', { pod: 'default/b' }, 'Pending: waits for a decision'],
  ],
);

const standby = { election: { leading: false } };
const blind = { caches: { pods: { state: 'waiting', lastError: 'refused' } } };

cases('the scheduler', (steps: Arrange[]) => outline(pictureOf(arranged(...steps)).trouble), [
  ['that has exited is stopped', [runs({}, { exitCode: 0 })], 'broken: stopped'],
  ['that releases its Lease is stopped', [runs({}, { timers: new Map([['release', 1]]) })], 'broken: stopped'],
  [
    'of another cluster does not count',
    [stops, runs({}, {}, 'cp-2/kube-scheduler'), ({ host }) => Object.assign(host('cp-2'), { cluster: 'west' })],
    'broken: stopped',
  ],
  [
    'that leads and is frozen is not replaced by a copy',
    [runs({}, { paused: true }), runs(standby, {}, 'cp-2/kube-scheduler')],
    'broken: frozen',
  ],
  ['lacks its Lease', [runs(standby)], 'warning: no Lease'],
  ['cannot read the API', [runs(blind)], 'broken: no API'],
  ['works while one copy can read the API', [runs(blind, {}, 'cp-2/kube-scheduler')], ''],
  ['works after an old error', [runs({ caches: { pods: { state: 'watching', lastError: 'refused' } } })], ''],
]);

test.each([
  [9, ''],
  [10, '10 s ago'],
  [59, '50 s ago'],
  [60, '1 min ago'],
  [3_599, '59 min ago'],
  [3_600, '1 h ago'],
])('a decision of %i seconds has the age "%s"', (seconds, age) => {
  expect(pictureOf(arranged(waits, decides('a', { atUs: (100 - seconds) * SECOND }))).age).toBe(age);
});

test.each([
  [100, 101, 1],
  [100, 100, 0],
  [99, 101, 0],
])('with %i feasible nodes of %i, %i notes say that it had found enough', (feasible, nodes, notes) => {
  const names = Array.from({ length: nodes - 3 }, (_, at) => `n${at}`);
  const decision = { feasible: ['node-2', 'node-1', 'cp-1', ...names].slice(0, feasible), rejected: new Map() };
  expect(
    pictureOf(arranged(has(...names.map((name) => node(name))), isBound, decides('a', decision))).notes,
  ).toHaveLength(notes);
});

const system = (metadata: object = {}) => bornAt(50, { namespace: 'kube-system', ...metadata });

cases(
  'the pod in focus',
  ([pods, ...entries]: [KubeObject[], ...string[]]) => pictureOf(arranged(has(...pods)), ...entries).pod?.name,
  [
    ['is the newest', [[pod('a', 'node-1', bornAt(20)), pod('b')]], 'a'],
    [
      'is the one that was bound last',
      [
        [
          pod('a', 'node-1', scheduled({ lastTransitionTime: timeAt(30) })),
          pod('b', undefined, { ...bornAt(20), ...scheduled({ lastTransitionTime: timeAt(40) }) }),
        ],
      ],
      'a',
    ],
    ['is the last created of one second', [[pod('a'), pod('c'), pod('b')]], 'b'],
    [
      'has the highest priority of one second',
      [[pod('a'), pod('b', undefined, { spec: { priority: 1 } }), pod('c')]],
      'b',
    ],
    ['preempts', [[pod('a', undefined, { status: { nominatedNodeName: 'node-1' } }), pod('b')]], 'a'],
    ['is a replica that waits', [[replica('a'), pod('other'), replica('b', 'node-1', bornAt(20))]], 'a'],
    [
      'is no replica of another workload',
      [[pod('a', undefined, { metadata: ownedBy('Job', 'once') }), replica('b', 'node-1')]],
      'b',
    ],
    [
      'is no namesake in another namespace',
      [[replica('a', undefined, { metadata: { namespace: 'shop' } }), replica('b', 'node-1')]],
      'b',
    ],
    [
      'is neither leaving, nor static, nor of the system',
      [
        [
          pod('a', 'node-1'),
          pod('b', 'node-1', leaving),
          pod('c', 'cp-1', bornAt(20, { annotations: { 'kubernetes.io/config.mirror': '' } })),
          pod('d', 'cp-1', system()),
        ],
      ],
      'a',
    ],
    ["is the system's if that waits", [[pod('a', 'node-1'), pod('d', undefined, system())]], 'd'],
    [
      "is no DaemonSet's in an empty cluster",
      [[pod('dns', 'cp-1', system()), pod('proxy', 'cp-1', system(ownedBy('DaemonSet', 'proxy')))]],
      'dns',
    ],
    [
      'is among the named ones',
      [[pod('a', 'node-1'), pod('b', undefined, bornAt(60)), pod('d', 'cp-1', system())], 'pod/a', 'pod/kube-system/d'],
      'd',
    ],
    [
      'is none for a named workload without pods',
      [[pod('a'), objectOf('Deployment', 'web')], 'pod/gone', 'deployment/web'],
      undefined,
    ],
    ['is any if the entries name nothing that exists', [[pod('a')], 'deployment/web'], 'a'],
  ],
);

const loads = { resource: 'cpu', own: 1_500, allocatable: [4_000, 4_000, 4_000], requested: [0, 4_500, 3_000] };
const noLabel = { plugin: 'NodeAffinity', reasons: ['no match'] };

cases(
  'the groups',
  (steps: Arrange[]) =>
    pictureOf(arranged(...steps)).groups.map(({ verdict, nodes }) =>
      outline([
        verdict && `${verdict.order} ${verdict.fits ? 'fits' : verdict.why.join(' / ')}`,
        ...nodes.items.map(({ name, free, scores, total, mark }) =>
          [name, free, scores.join('+'), total, mark?.text].filter(Boolean).join(' '),
        ),
        nodes.more,
      ]),
    ),
  [
    ['put the control plane last without a decision', [], ['node-1 | node-2 | cp-1']],
    ['put the named node first', [has(pod('a', 'node-9'))], ['node-9 deleted | node-1 | node-2 | cp-1']],
    [
      'follow the filters, with the emptiest node first',
      [has(node('node-3')), waits, decides('a', { ...nowhere, loads })],
      [
        'node-3',
        '0 untolerated taint | cp-1',
        '2 Insufficient cpu / Insufficient cpu / no room | node-2 1 CPU free | node-1 0 CPU free',
      ],
    ],
    [
      'rank the nodes by their points',
      [waits, decides('a', { ...byPoints, node: '' })],
      ['0 untolerated taint | cp-1', '4 fits | node-2 100+70+0 170 | node-1 100+40+10 150'],
    ],
    [
      'name a missing label',
      [
        has(
          node('node-1', { metadata: { labels: { disk: 'ssd' } } }),
          pod('a', undefined, { spec: { nodeSelector: { disk: 'ssd', zone: 'a' } } }),
        ),
        decides(
          'a',
          refuses({
            'node-1': noLabel,
            'node-2': { plugin: 'InterPodAffinity', reasons: ['other', 'anti-affinity rules'] },
            'cp-1': { plugin: 'Own', reasons: [] },
          }),
        ),
      ],
      ['-1 Own | cp-1', '1 lacks label zone=a / labels do not match | node-1', '3 anti-affinity with a pod | node-2'],
    ],
    [
      'name no label if the nodes lack different ones',
      [
        has(
          node('node-1', { metadata: { labels: { disk: 'ssd' } } }),
          pod('a', undefined, { spec: { nodeSelector: { disk: 'ssd', zone: 'a' } } }),
        ),
        decides('a', refuses({ 'node-1': noLabel, 'node-2': noLabel })),
      ],
      ['cp-1', '1 labels do not match | node-1 | node-2'],
    ],
    [
      'mark what keeps pods away',
      [
        ({ host }) => Object.assign(host('cp-1'), { powered: false }),
        has(
          node('node-1', { status: isReady('Unknown') }),
          node('node-2', { spec: { unschedulable: true } }),
          node('node-10', { spec: { taints: [{ effect: 'PreferNoSchedule' }] } }),
          node('node-3', { spec: { taints: [{ effect: 'PreferNoSchedule' }, { effect: 'NoSchedule' }] } }),
        ),
      ],
      ['node-1 NotReady | node-2 cordoned | node-3 taint | node-10 | cp-1 no power'],
    ],
  ],
);

const blocksOf = ({ groups }: SchedulerCloseUp) => {
  const { load, blocks, weightless } = groups[0]!.nodes.items.find(({ name }) => name === 'node-1')!;
  return outlines(
    load.text,
    blocks.map(({ label, amount, isOwn, isLeaving }) => outline({ label, amount, isOwn, isLeaving })),
    weightless.items.map(({ label }) => label),
  );
};

cases(
  'the blocks of a node',
  ([entry, ...pods]: [string, ...Pod[]]) => blocksOf(pictureOf(arranged(has(...pods)), entry)),
  [
    [
      'sum up the system, and put the pod in focus on top of its second',
      [
        'pod/a',
        replica('a', 'node-1'),
        pod('b', 'node-1', leaving),
        pod('c', 'node-1', bornAt(20)),
        pod('dns', 'node-1', system()),
        pod('done', 'node-1', { status: { phase: 'Succeeded' } }),
        pod('far', 'node-2'),
      ],
      [
        '4/4 CPU',
        'amount 1000 · system',
        'amount 1000 · isLeaving · b',
        'amount 1000 · isOwn · web',
        'amount 1000 · c',
      ],
    ],
    [
      'show a pod of the system that is in focus',
      ['pod/kube-system/dns', pod('dns', 'node-1', system())],
      ['1/4 CPU', 'amount 1000 · isOwn · dns'],
    ],
    [
      'list replicas without a request apart',
      ['pod/a', replica('a', 'node-1', { spec: asks({}) }), pod('b', 'node-1', { spec: asks({}) })],
      ['0/4 CPU', 'a'],
    ],
    [
      'show memory if the pod asks for no CPU',
      ['pod/a', pod('a', 'node-1', { spec: asks({ memory: '512Mi' }) }), pod('b', 'node-1')],
      ['0.5/8 Gi', 'amount 536870912 · isOwn · a'],
    ],
    [
      'show CPU if it asks for both',
      ['pod/a', pod('a', 'node-1', { spec: asks({ cpu: '250m', memory: '1Gi' }) })],
      ['0.25/4 CPU', 'amount 250 · isOwn · a'],
    ],
  ],
);

test('the oldest of more than ten pods share a block, and count as pods if that is what the filter lacked', () => {
  const pods = Array.from({ length: 12 }, (_, at) => pod(`p${at}`, 'node-1', bornAt(at - 12)));
  const decision = {
    ...refuses({ 'node-1': full, 'node-2': full, 'cp-1': full }),
    loads: { ...loads, resource: 'pods', own: 1 },
  };
  expect(blocksOf(pictureOf(arranged(has(...pods), waits, decides('a', decision)))).slice(0, 3)).toEqual([
    '12/9 pods',
    'amount 2 · +2',
    'amount 1 · p2',
  ]);
});

test.each([
  ['pods', 1, '1 pod'],
  ['cpu', 1, '0.001 CPU'],
  ['memory', 2 ** 20, '0.001 Gi'],
  ['example.com/gpu', 2, '2 gpu'],
])('%s: %d is %s', (resource, value, text) => {
  expect(amountOf(resource, value)).toBe(text);
});

test('the queue begins with the pod in focus, and the picture is spoken', () => {
  const others = has(
    ...['b', 'c', 'd', 'z'].map((name) => pod(name)),
    pod('gone', undefined, leaving),
    pod('failed', undefined, { status: { phase: 'Failed' } }),
  );
  const { queue, spoken } = pictureOf(arranged(waits, others, decides('z', { ...nowhere, loads })), 'pod/z');
  expect([listOf({ ...queue, items: queue.items.map(({ label }) => label) }, 9), ...spoken]).toEqual([
    'z, a, b, c +1',
    'cp-1: 0/4 CPU requested.',
    'node-1: 0/4 CPU requested.',
    'node-2: 0/4 CPU requested.',
    '5 Pending.',
    'z requests 1.5 CPU.',
    'cp-1: filtered out (untolerated taint), but the node has changed since.',
    'node-1: filtered out (Insufficient cpu), 0 CPU free, but the node has changed since.',
    'node-2: filtered out (Insufficient cpu), 1 CPU free, but the node has changed since.',
  ]);
  expect(pictureOf(arranged(has(node('cp-1', taint)), isBound, decides('a', byPoints))).spoken).toEqual([
    'cp-1: taint, 0/4 CPU requested.',
    'node-1: 0/4 CPU requested.',
    'node-2: 1/4 CPU requested.',
    'last decision.',
    'a requests 1 CPU.',
    'cp-1: filtered out (untolerated taint).',
    'node-1: passes the filters, 150 points.',
    'node-2: passes the filters, 170 points, bound, more room.',
  ]);
});

test('the X-ray of a pod has no link to it, and that of a copy says who works', () => {
  const { state } = arranged(waits, runs(standby, {}, 'cp-2/kube-scheduler'));
  const views = [{ pod: pod('a') }, { host: 'cp-1' }, { host: 'cp-2' }].map((subject) =>
    schedulerCloseUp(state, subject, 'en'),
  );
  expect(views.map(({ links, notes }) => outline([links, notes]))).toEqual([
    '',
    'pod/default/a · Pod a',
    'pod/default/a · Pod a | off: The copy on cp-2 stands by. This is the work of the one on cp-1.',
  ]);
});

const turnsOff =
  (name: string): Arrange =>
  ({ host }) =>
    Object.assign(host(name), { powered: false });
/** cp-1 has a taint, node-1 was cordoned, and node-2 was empty. */
const afterCordon = together<Cluster>(
  has(node('cp-1', taint), node('node-1', cordon)),
  isBound,
  decides('a', {
    rejected: new Map(Object.entries({ 'cp-1': tainted, 'node-1': { plugin: 'NodeUnschedulable', reasons: [] } })),
    loads: { ...loads, own: 1_000, requested: [0, 0, 0] },
  }),
);
const older = (nodeName: string) => pod('b', nodeName, bornAt(5));

cases(
  'the verdicts that are out of date',
  (steps: Arrange[]) =>
    rowsOf(pictureOf(arranged(afterCordon, ...steps), 'pod/a'), 5).flatMap((row) =>
      row.isOutdated ? row.names.items : [],
    ),
  [
    ['are none after the binding', [], []],
    ['include a cordon that was lifted', [has(node('node-1'))], ['node-1']],
    ['include a taint that was removed', [has(node('cp-1'))], ['cp-1']],
    ['include a winner that is cordoned', [has(node('node-2', cordon))], ['node-2']],
    ['include a winner without power', [turnsOff('node-2')], ['node-2']],
    ['include a winner that has got another pod', [has(older('node-2'))], ['node-2']],
    ['do not include a refusal that the load cannot change', [has(older('node-1'))], []],
  ],
);

test('room that is kept for a nominated pod is not called taken', () => {
  const urgent = pod('urgent', undefined, { spec: { priority: 9 }, status: { nominatedNodeName: 'node-1' } });
  const decision = { ...refuses({ 'node-1': full }), loads: { ...loads, requested: [1_000] } };
  const { state } = arranged(has(urgent), waits, decides('a', decision));
  const [facts] = schedulerCloseUp(state, { pod: pod('a') }, 'en').groups.at(-1)!.nodes.items;
  expect([facts?.load.text, facts?.free, facts?.hasChanged]).toEqual(['0/4 CPU', 'kept for urgent', false]);
});

cases('with a dead node, the headline', (steps: Arrange[]) => outline(pictureOf(arranged(...steps)).headline), [
  [
    'names it in place of the last decision',
    [isBound, decides('a', byPoints), turnsOff('node-2')],
    'broken: node-2: no power. The scheduler moves no pod',
  ],
  [
    'stays with a pod that waits',
    [waits, decides('a', nowhere), turnsOff('node-2')],
    'broken: a fits on none of 3 nodes',
  ],
]);

test('pods that wait take the headline from a pod that is bound', () => {
  const { headline } = pictureOf(arranged(isBound, decides('a'), has(pod('b'), pod('c'))), 'pod/a');
  expect(outline(headline)).toBe('warning: 2 pods wait for a node');
});

test.each([
  [1_000, 4, 23, '5 5 5 5'],
  [1_000, 4, 9, '2 2 2 2'],
  [500, 3, 23, '3 3 3'],
  [1_300, 3, 8, '2 2 2'],
])('pods of %im are equal blocks: %i on a node of at most %i cells', (cpu, count, cells, lengths) => {
  const pods = Array.from({ length: count }, (_, at) => pod(`p${at}`, 'node-1', { spec: asks({ cpu: `${cpu}m` }) }));
  const picture = pictureOf(arranged(has(...pods)));
  const rows = rowsOf(picture, 5);
  const { blocks } = stackOf(rows[1]!, gaugeOf(picture, rows, cells), cells);
  expect(blocks.map(({ length }) => length).join(' ')).toBe(lengths);
});

test('in the terminal, the refusal of the node that got furthest comes first', () => {
  const picture = pictureOf(arranged(waits, decides('a', nowhere)), 'pod/a');
  const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
  const text = closeUpInScene(picture, { width: 78, height: 7 }, theme).join('\n');
  expect(text.match(/^\w+(?=: (Insufficient|untolerated))/gm)?.[0]).toBe('NodeResourcesFit');
});

test('the deciding plugin comes first, and the points that all nodes got complete the sum', () => {
  const picture = pictureOf(arranged(isBound, decides('a', byPoints)));
  expect(
    summandsOf(picture, rowsOf(picture, 5)).map(({ about, points, best }) => [about, ...points.values(), best]),
  ).toEqual([
    ['more room', 40, 70, 70],
    ['has the image', 10, 0, 10],
    ['same for all', 100, 100, undefined],
  ]);
  expect([summandsOf(picture, rowsOf(picture, 5).slice(0, 1)), scaleOf(rowsOf(picture, 5)), scaleOf([])]).toEqual([
    [],
    4_000,
    1,
  ]);
});

/** @param names  one letter for each node. `f` has no room, and the scheduler has seen that */
const group = (order: number | undefined, plugin: string, names: string, more = 0) => ({
  verdict: order === undefined ? undefined : { fits: plugin === '', order, plugin, why: [plugin || 'fits'] },
  nodes: {
    more,
    items: [...names].map((name) => ({
      name,
      free: name === 'f' ? '0' : '',
      total: plugin ? undefined : 9,
      load: { requested: 'fg'.includes(name) ? 4 : 3, allocatable: 4 },
    })),
  },
});
const three = [group(0, 'Taint', 'ab'), group(2, 'NodeResourcesFit', 'fg'), group(4, '', 'zyx')];
const few = [group(0, 'Taint', 'a'), group(2, 'NodeResourcesFit', 'f'), group(4, '', 'zy')];

cases(
  'the rows',
  ([groups, most, fields]: [object[], number, object?]) => {
    const picture = { groups, choice: { node: 'z' }, labels: { various: 'various' }, ...fields };
    return rowsOf(picture as never, most)
      .map(({ names, verdict, total, choice, lit, trial }) =>
        [
          listOf(names).replaceAll(', ', ''),
          verdict?.why[0]?.replace('NodeResourcesFit', 'full'),
          total,
          choice && 'chosen',
          lit && 'lit',
          trial && `tried ${trial.fits ? 'inside' : 'on top'}`,
        ]
          .filter(Boolean)
          .join(' '),
      )
      .join(', ');
  },
  [
    [
      'are one for each node if there is room',
      [three, 7],
      'a Taint, b Taint, f full, g full, x fits 9, y fits 9, z fits 9 chosen',
    ],
    ['go first to the nodes with numbers', [three, 6], 'ab Taint, f full, g full, x fits 9, y fits 9, z fits 9 chosen'],
    ['go first to the nodes that fit', [three, 5], 'ab Taint, fg full, x fits 9, y fits 9, z fits 9 chosen'],
    ['keep the chosen node apart', [three, 4], 'ab Taint, fg full, xy fits 9, z fits 9 chosen'],
    [
      'go to the nodes without room before others',
      [[group(0, 'NodeResourcesFit', 'fg'), group(1, 'Taint', 'ab')], 3],
      'ab Taint, f full, g full',
    ],
    ['give nodes that fit as many as are left', [[group(4, '', 'abcd')], 3], 'a fits 9, b fits 9, cd fits 9'],
    [
      'show joined refusals after the last of their filters',
      [[group(0, 'Taint', 'a'), group(1, 'Ports', 'c'), group(4, '', 'z')], 2, { step: { at: 'filter', order: 1 } }],
      'ac various lit, z',
    ],
    [
      'try no pod on a row of several nodes',
      [three, 4, { pod: { isBound: false, request: 1 } }],
      'ab Taint, fg full, xy fits 9, z fits 9 chosen tried inside',
    ],
    [
      'join the refusals',
      [[group(0, 'Taint', 'a', 2), group(1, 'Ports', 'c', 1), group(4, '', 'zy')], 3],
      'y fits 9, z fits 9 chosen, ac +3 various',
    ],
    [
      'keep the chosen node to the last, and the unexamined ones least',
      [[group(undefined, '', 'u'), group(0, 'Taint', 'a'), group(2, 'NodeResourcesFit', 'z')], 2],
      'a Taint, z full chosen',
    ],
    [
      'give a group without numbers all rows or one',
      [[group(0, 'Taint', 'abc'), group(4, '', 'z')], 3],
      'abc Taint, z fits 9 chosen',
    ],
    [
      'do not split a group that has further nodes, and list it last',
      [[group(0, 'Taint', 'abcd', 1), group(4, '', 'z')], 9],
      'z fits 9 chosen, abc +2 Taint',
    ],
    ['split the only group', [[group(undefined, '', 'abcd')], 3], 'a 9, b 9, cd 9'],
    [
      'try a waiting pod where its request explains the verdict',
      [three, 7, { pod: { isBound: false, request: 1 } }],
      'a Taint, b Taint, f full tried on top, g full, x fits 9 tried inside, y fits 9 tried inside, z fits 9 chosen tried inside',
    ],
    [
      'try no pod that is bound',
      [few, 7, { pod: { isBound: true, request: 1 } }],
      'a Taint, f full, y fits 9, z fits 9 chosen',
    ],
    [
      'hide the verdicts in the queue',
      [few, 7, { step: { at: 'queue' }, pod: { isBound: false, request: 1 } }],
      'a, f, y, z',
    ],
    ['light the filter that acts', [few, 7, { step: { at: 'filter', order: 2 } }], 'a Taint, f full lit, y, z'],
    ['light the scores', [few, 7, { step: { at: 'score' } }], 'a Taint, f full, y fits 9 lit, z fits 9 lit'],
    ['light the choice', [few, 7, { step: { at: 'choice' } }], 'a Taint, f full, y fits 9, z fits 9 chosen lit'],
  ],
);

test("the controls delete the workload's top pod on each node", () => {
  const cluster = arranged(
    has(
      objectOf('Deployment', 'web'),
      objectOf('ReplicaSet', 'web-1', { metadata: ownedBy('Deployment', 'web') }),
      replica('a', 'node-1'),
      replica('b', 'node-1', bornAt(20)),
      replica('c', 'node-1', bornAt(30, leaving.metadata)),
      pod('other', 'node-1', bornAt(35)),
      replica('d', 'node-2', { ...bornAt(40), spec: asks({}) }),
    ),
  );
  expect(schedulerMechanism.controlsOf!(cluster.subject(), pictureOf(cluster)).map(({ name }) => name)).toEqual([
    'web',
    'cp-1',
    'node-1',
    'node-2',
    'b',
    'd',
  ]);
});

const arrives = (...names: string[]) => has(...names.map((name) => pod(name)));
const chooses = (...names: string[]) =>
  together(...names.flatMap((name) => [decides(name, { rejected: new Map() }), assumes(name)]));
const binds = (...names: string[]) => has(...names.map((name) => pod(name, 'node-2')));

cases(
  'the replay',
  ([before, moments, direct]: [Arrange[], Arrange[], object?]) => {
    const cluster = arranged(...before);
    const narrator = schedulerMechanism.narrate(cluster.subject(), changeOf({ direct }));
    const stills = moments.flatMap((moment) => {
      moment(cluster);
      return narrator.after(undefined);
    });
    const lines = [...stills, ...narrator.end!()].map(({ sentence, picture: { move, queue } }) =>
      outline([sentence, move, queue.items.map(({ label }) => label).join('')]),
    );
    return [...lines, `waits ${narrator.patienceUs() / SECOND} s`];
  },
  [
    [
      'has no steps for old and static pods',
      [
        [has(pod('old', 'node-1', leaving))],
        [has(pod('etcd', 'cp-1', { metadata: { annotations: { 'kubernetes.io/config.mirror': '' } } }))],
        {},
      ],
      ['waits 2 s'],
    ],
    [
      'tells a decision by points',
      [[], [waits, together(decides('a', byPoints), assumes('a')), binds('a'), binds('a')]],
      [
        'a has no node, so it enters the queue. | api=API server → queue: a | a',
        'A filter drops cp-1: the pod does not tolerate a taint. | queue ✗ node/cp-1: a | a',
        '2 nodes pass every filter. Several rules give each of them points. | scheduler → node/node-2, node/node-1: points | a',
        'node-2 wins by 20 points: more room (NodeResourcesFit). | scheduler → node/node-2: wins | a',
        'The binding writes node-2 into the pod. The scheduler is done. | queue → node/node-2: a',
        'waits 6 s',
      ],
    ],
    [
      'tells a filter once for all its reasons',
      [
        [],
        [together(waits, decides('a', refuses({ 'node-1': full, 'node-2': { ...full, reasons: ['Too many pods'] } })))],
      ],
      [
        'a has no node, so it enters the queue. | api=API server → queue: a | a',
        'A filter drops 2 nodes: no room. Requests count, not real use. | queue ✗ node/node-1, node/node-2: a | a',
        'No node is left. The pod stays Pending until something changes. | scheduler → queue: a | a',
        'waits 6 s',
      ],
    ],
    [
      'tells a preemption',
      [
        [has(pod('x', 'node-1', leaving))],
        [together(waits, decides('a', { ...preempts, rejected: new Map([['node-1', full]]) }))],
      ],
      [
        'a has no node, so it enters the queue. | api=API server → queue: a | a',
        'A filter drops node-1: no room. Requests count, not real use. | queue ✗ node/node-1: a | a',
        'No node fits, so pods of lower priority must leave node-1. | scheduler → node/node-1: delete pod | a',
        'waits 35 s',
      ],
    ],
    [
      'tells a refusal before the filters',
      [[], [together(waits, decides('a', refuses({})))]],
      [
        'a has no node, so it enters the queue. | api=API server → queue: a | a',
        'The pod is refused before any node is examined. It stays Pending. | scheduler → queue: a | a',
        'waits 6 s',
      ],
    ],
    [
      'tells a retry in vain at the end',
      [
        [waits, decides('a', nowhere)],
        [() => {}, decides('a', { ...refuses({ 'cp-1': tainted }), attempt: 2 })],
      ],
      [
        'After a change, a gets another try. | api=API server → queue: a | a',
        'A filter drops cp-1: the pod does not tolerate a taint. | queue ✗ node/cp-1: a | a',
        'No node is left. The pod stays Pending until something changes. | scheduler → queue: a | a',
        'waits 2 s',
      ],
    ],
    [
      'tells a failed binding without its decision',
      [[waits, chooses('a')], [({ memory }) => memory.assumed.clear()]],
      ['The binding to node-2 fails, so the pod returns to the queue. | queue ✗ node/node-2: a | a', 'waits 6 s'],
    ],
    [
      'tells a pod that names its node',
      [[], [binds('a')]],
      ['The pod already names node-2, so no filter and no score runs. | api=API server → node/node-2: a', 'waits 6 s'],
    ],
    [
      'tells a gate',
      [[], [has(pod('a', undefined, { spec: { schedulingGates: [{ name: 'x' }] } }))]],
      [
        'The scheduler examines no node until the pod’s gates are removed. | api=API server → queue: a | a',
        'waits 6 s',
      ],
    ],
    [
      'says that a new pod is still queued',
      [[], [waits]],
      ['a waits for the scheduler’s decision. | api=API server → queue: a | a', 'waits 2 s'],
    ],
    ['says nothing about an old pod in the queue', [[waits], [() => {}]], ['waits 2 s']],
    [
      'tells a stop, but not the pods that waited before',
      [[waits], [stops], {}],
      [
        'The scheduler stops. Bound pods stay, and new ones will wait. | api=API server ✗ scheduler: watch | a',
        'waits 35 s',
      ],
    ],
    [
      'tells one of the pods that nobody attends to',
      [[stops], [arrives('a', 'b', 'c')]],
      [
        'a waits: no scheduler is at work. | api=API server ✗ scheduler: a | abc',
        'In all, 3 pods stay Pending. | scheduler → queue: 3 Pending | cab',
        'waits 6 s',
      ],
    ],
    [
      'tells a start before the first decision',
      [[stops, waits], [together(runs({}), chooses('a'))], {}],
      [
        'A scheduler is at work again. It only takes pods without a node. | api=API server → scheduler: watch | a',
        'a has no node, so it enters the queue. | api=API server → queue: a | a',
        'Only node-2 passes every filter, so no score is needed. | scheduler → node/node-2: wins | a',
        'waits 6 s',
      ],
    ],
    [
      'tells further pods briefly, in the order of their decisions',
      [[], [arrives(...'abcde'), chooses(...'edcba'), binds(...'abcd'), binds('e')]],
      [
        'e has no node, so it enters the queue. | api=API server → queue: e | eabc',
        'Only node-2 passes every filter, so no score is needed. | scheduler → node/node-2: wins | eabc',
        'The binding writes node-2 into the pod. The scheduler is done. | queue → node/node-2: e | abcd',
        'Next, d goes to node-2: the only one left. | queue → node/node-2: d | abc',
        'Next, c goes to node-2: the only one left. | queue → node/node-2: c | ab',
        'Next, b goes to node-2: the only one left. | queue → node/node-2: b | a',
        'Each pod is placed on its own: 5 bound, 0 Pending. | scheduler → api=API server: 5 bound',
        'waits 6 s',
      ],
    ],
    [
      'sums up two pods if the one in focus was not told last',
      [[], [arrives('a', 'b'), chooses('b', 'a'), binds('a', 'b')]],
      [
        'b has no node, so it enters the queue. | api=API server → queue: b | ba',
        'Only node-2 passes every filter, so no score is needed. | scheduler → node/node-2: wins | ba',
        'The binding writes node-2 into the pod. The scheduler is done. | queue → node/node-2: b | a',
        'Next, a goes to node-2: the only one left. | queue → node/node-2: a',
        'Each pod is placed on its own: 2 bound, 0 Pending. | scheduler → api=API server: 2 bound',
        'waits 6 s',
      ],
    ],
    [
      'does not tell a further pod before its binding',
      [[], [arrives('a', 'b'), decides('a', refuses({})), chooses('b')]],
      [
        'a has no node, so it enters the queue. | api=API server → queue: a | ab',
        'The pod is refused before any node is examined. It stays Pending. | scheduler → queue: a | ab',
        'waits 6 s',
      ],
    ],
    [
      'needs no sum if each pod was told',
      [[], [arrives('a', 'b'), chooses('a'), binds('a'), decides('b', nowhere)]],
      [
        'a has no node, so it enters the queue. | api=API server → queue: a | ab',
        'Only node-2 passes every filter, so no score is needed. | scheduler → node/node-2: wins | ab',
        'The binding writes node-2 into the pod. The scheduler is done. | queue → node/node-2: a | b',
        'b fits on none of 3 nodes. | scheduler → queue: b | b',
        'waits 6 s',
      ],
    ],
  ],
);

test('beyond twelve pods, the replay only counts', () => {
  const names = [...'abcdefghijklmn'];
  const cluster = arranged(arrives('old'), decides('old', nowhere));
  const narrator = schedulerMechanism.narrate(cluster.subject(), changeOf());
  together(arrives(...names), chooses(...names), binds(...names), decides('old', preempts))(cluster);
  narrator.after(undefined);
  expect(narrator.end!().map(({ sentence }) => sentence)).toEqual([
    'Each pod is placed on its own: 14 bound, 0 Pending.',
  ]);
});

test('the replay looks again after a write, after an attempt, and every 50 ms', () => {
  const cluster = threeNodes();
  const narrator = schedulerMechanism.narrate(cluster.subject(), changeOf());
  const stepsAfter = (step: Arrange) => {
    step(cluster);
    return narrator.after(eventFor(SCHEDULER)).length;
  };
  const passes =
    (us: number): Arrange =>
    ({ state }) =>
      Object.assign(state, { now: state.now + us });
  const freezes: Arrange = ({ state }) => Object.assign(state.processes.get(SCHEDULER)!, { paused: true });
  expect([waits, chooses('a'), binds('a'), freezes, passes(49_999), passes(1)].map(stepsAfter)).toEqual([
    0, 2, 1, 0, 0, 1,
  ]);
});

test('in a replay, a pod is drawn on its node only once its binding is told', () => {
  const cluster = threeNodes();
  const narrator = schedulerMechanism.narrate(cluster.subject(), changeOf());
  together(arrives('a', 'b'), chooses('a', 'b'), binds('a', 'b'))(cluster);
  const blocks = narrator
    .after(undefined)
    .map(({ picture }) => picture.groups.flatMap(({ nodes }) => nodes.items.flatMap((each) => each.blocks)).length);
  expect(blocks).toEqual([0, 0, 1, 2]);
});

test('a node that loses power is marked at once', () => {
  const cluster = arranged(isBound, decides('a', byPoints));
  const marks = () =>
    pictureOf(cluster).groups.flatMap(({ nodes }) => nodes.items.flatMap(({ mark }) => mark?.text ?? []));
  expect(marks()).toEqual([]);
  cluster.host('node-1').powered = false;
  expect(marks()).toEqual(['no power']);
});
