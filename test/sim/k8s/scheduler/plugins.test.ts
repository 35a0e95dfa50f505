/**
 * Tests each role of each scheduler plugin, without outside cases or real programs. The expected values are derived from the source of
 * Kubernetes v1.36.2 (pkg/scheduler/framework/plugins); comments show the arithmetic.
 */
import { describe, expect, it } from 'vitest';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { defaultConfiguration } from '../../../../src/sim/k8s/scheduler/configuration.ts';
import { explain, snapshotOf } from '../../../../src/sim/k8s/scheduler/explain.ts';
import { compareQueued } from '../../../../src/sim/k8s/scheduler/plugins/priority-sort.ts';
import { type ExtensionPoint, PLUGINS } from '../../../../src/sim/k8s/scheduler/registry.ts';
import {
  boundClaim,
  claim,
  DRIVER,
  HOST,
  mounting,
  node,
  nodeTerm,
  object,
  pod,
  podOn,
  podTerm,
  requesting,
  storageClass,
  volume,
  volumeOn,
  ZONE,
} from './plugin-objects.ts';
import { singlePlugin } from './single-plugin.ts';
import { ControlPlane } from './small-api-server.ts';

const tested = new Map<string, readonly ExtensionPoint[]>();

/** Groups the tests of a plugin at one extension point. Vitest fails a group without tests. */
function describePlugin(
  name: string,
  point: ExtensionPoint,
  tests: (plugin: ReturnType<typeof singlePlugin>) => void,
): void {
  tested.set(name, [...(tested.get(name) ?? []), point]);
  describe(`${name} (${point})`, () => tests(singlePlugin(name)));
}

it('every plugin of the registry has tests for each of its roles', () => {
  const roles: readonly ExtensionPoint[] = ['queueSort', 'filter', 'postFilter', 'score', 'bind'];
  for (const { name, points } of PLUGINS.values()) {
    expect(tested.get(name), `add describePlugin('${name}', …) to this file`).toBeDefined();
    for (const point of points.filter((each) => roles.includes(each)))
      expect(tested.get(name), `add describePlugin('${name}', '${point}', …) to this file`).toContain(point);
  }
});

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const EARLIER = '2026-01-01T08:00:00Z';
const NODES = [node('a'), node('b'), node('c')];
/** Two nodes in the east, one in the west, and one without a zone. */
const ZONED_NODES = [
  node('a', { labels: { [ZONE]: 'east' } }),
  node('b', { labels: { [ZONE]: 'east' } }),
  node('c', { labels: { [ZONE]: 'west' } }),
  node('d'),
];
const unschedulable = (reason: string) => `Unschedulable: ${reason}`;
const unresolvable = (reason: string) => `UnschedulableAndUnresolvable: ${reason}`;
const schedule = (incoming: Pod, objects: readonly KubeObject[]) =>
  explain(incoming, snapshotOf(objects), defaultConfiguration());

describePlugin('SchedulingGates', 'preEnqueue', () => {
  it('holds a pod until it has no gates', () => {
    const gated = pod('web', { schedulingGates: [{ name: 'quota' }, { name: 'review' }] });
    expect(schedule(gated, NODES)).toMatchObject({ node: '', message: 'waiting for scheduling gates: [quota review]' });
    expect(schedule(pod('web', { schedulingGates: [] }), [node('a')]).node).toBe('a');
  });
});

describePlugin('PrioritySort', 'queueSort', () => {
  it('orders by priority, then by waiting time', () => {
    const queue = [
      { priority: 0, queuedAtUs: 3 },
      { priority: -4, queuedAtUs: 1 },
      { priority: 7, queuedAtUs: 4 },
      { priority: 0, queuedAtUs: 2 },
    ];
    expect(queue.sort(compareQueued).map(({ queuedAtUs }) => queuedAtUs)).toEqual([4, 2, 3, 1]);
  });
});

describePlugin('DefaultBinder', 'bind', () => {
  it('binds the pod to the chosen node', () => {
    const plane = new ControlPlane();
    plane.create(...NODES, pod('web', { schedulerName: 'default-scheduler', nodeSelector: { [HOST]: 'b' } }));
    plane.advance(1);
    expect(plane.pod('web').spec.nodeName).toBe('b');
  });
});

describePlugin('NodeUnschedulable', 'filter', ({ filter }) => {
  it('rejects a cordoned node, unless the pod tolerates that', () => {
    const nodes = [node('a'), node('b', { spec: { unschedulable: true } })];
    const tolerations = [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }];
    expect(filter(pod('web'), nodes)).toEqual(['fits', unresolvable('node(s) were unschedulable')]);
    expect(filter(pod('web', { tolerations }), nodes)).toEqual(['fits', 'fits']);
  });
});

describePlugin('NodeName', 'filter', ({ filter }) => {
  it('accepts only the node that the pod names, if it names one', () => {
    const other = unresolvable("node(s) didn't match the requested node name");
    expect(filter(podOn('b', 'web'), NODES)).toEqual([other, 'fits', other]);
    expect(filter(pod('web'), NODES)).toEqual(['fits', 'fits', 'fits']);
  });
});

const tainted = (name: string, effect: string, ...keys: string[]) =>
  node(name, { spec: { taints: keys.map((key) => ({ key, value: '5', effect })) } });

describePlugin('TaintToleration', 'filter', ({ filter }) => {
  const nodes = [
    tainted('a', 'NoSchedule', 'tier'),
    tainted('b', 'NoExecute', 'tier'),
    tainted('c', 'PreferNoSchedule', 'tier'),
  ];
  const taint = unresolvable('node(s) had untolerated taint(s)');
  it.each([
    [{ key: 'tier', value: '6' }, [taint, taint, 'fits']],
    [{ key: 'tier', value: '5', effect: 'NoExecute' }, [taint, 'fits', 'fits']],
    [{ operator: 'Exists' }, ['fits', 'fits', 'fits']],
  ])('applies the toleration %j', (toleration, expected) => {
    expect(filter(pod('web', { tolerations: [toleration] }), nodes)).toEqual(expected);
  });

  it('compares numbers only with the feature gate', () => {
    const web = pod('web', { tolerations: [{ key: 'tier', operator: 'Gt', value: '4' }] });
    expect(filter(web, nodes)[0]).toBe(taint);
    expect(filter(web, nodes, { gates: { TaintTolerationComparisonOperators: true } })[0]).toBe('fits');
  });
});

describePlugin('TaintToleration', 'score', ({ score }) => {
  it('prefers nodes with fewer untolerated PreferNoSchedule taints', () => {
    const nodes = [
      node('a'),
      tainted('b', 'PreferNoSchedule', 'old'),
      tainted('c', 'PreferNoSchedule', 'old', 'hot', 'slow'),
    ];
    // b: 100 − ⌊100 × 1/3⌋.
    expect(score(pod('web'), nodes)).toEqual([100, 67, 0]);
    expect(score(pod('web', { tolerations: [{ key: 'old', operator: 'Exists' }] }), nodes)).toEqual([100, 100, 0]);
  });
});

const RACKS = [node('a', { labels: { rack: '2' } }), node('b', { labels: { rack: '11' } }), node('c')];

describePlugin('NodeAffinity', 'filter', ({ filter }) => {
  const mismatch = unresolvable("node(s) didn't match Pod's node affinity/selector");
  const anyOf = (...nodeSelectorTerms: object[]) => ({ [REQUIRED]: { nodeSelectorTerms } });
  it.each([
    ['In', ['2', '3'], ['fits', mismatch, mismatch]],
    ['NotIn', ['2'], [mismatch, 'fits', 'fits']],
    ['Exists', [], ['fits', 'fits', mismatch]],
    ['DoesNotExist', [], [mismatch, mismatch, 'fits']],
    ['Gt', ['2'], [mismatch, 'fits', mismatch]],
    ['Lt', ['11'], ['fits', mismatch, mismatch]],
  ])('applies the operator %s', (operator, values, expected) => {
    const nodeAffinity = anyOf(nodeTerm('rack', operator, ...values));
    expect(filter(pod('web', { affinity: { nodeAffinity } }), RACKS)).toEqual(expected);
  });

  it('requires the nodeSelector and one of the terms', () => {
    const nodeAffinity = anyOf(nodeTerm(HOST, 'In', 'c'), nodeTerm(HOST, 'In', 'b'));
    const web = pod('web', { nodeSelector: { [ZONE]: 'east' }, affinity: { nodeAffinity } });
    expect(filter(web, ZONED_NODES)).toEqual([mismatch, 'fits', mismatch, mismatch]);
  });

  it("checks the profile's addedAffinity first", () => {
    const args = { addedAffinity: anyOf(nodeTerm('rack', 'Exists')) };
    const enforced = unresolvable("node(s) didn't match scheduler-enforced node affinity");
    expect(filter(pod('web', { nodeSelector: { rack: '2' } }), RACKS, { args })).toEqual(['fits', mismatch, enforced]);
  });
});

describePlugin('NodeAffinity', 'score', ({ score }) => {
  it('adds the weights of the matching terms of the pod and the profile', () => {
    const nodeAffinity = { [PREFERRED]: [{ weight: 20, preference: nodeTerm('rack', 'Exists') }] };
    const addedAffinity = { [PREFERRED]: [{ weight: 50, preference: nodeTerm('rack', 'In', '11') }] };
    // 20, 70 and 0, of 70.
    expect(score(pod('web', { affinity: { nodeAffinity } }), RACKS, { args: { addedAffinity } })).toEqual([28, 100, 0]);
  });
});

const listening = (port: object = {}) => ({
  containers: [{ name: 'main', ports: [{ containerPort: 25, hostPort: 2525, ...port }] }],
});

describePlugin('NodePorts', 'filter', ({ filter }) => {
  const taken = unschedulable("node(s) didn't have free ports for the requested pod ports");
  const objects = [
    ...NODES,
    podOn('a', 'mail-1', listening()),
    podOn('b', 'mail-2', listening({ hostIP: '10.0.0.2' })),
  ];
  it.each([
    [{}, [taken, taken, 'fits']],
    [{ hostIP: '10.0.0.2' }, [taken, taken, 'fits']],
    [{ hostIP: '10.0.0.3' }, [taken, 'fits', 'fits']],
    [{ protocol: 'UDP' }, ['fits', 'fits', 'fits']],
    [{ hostPort: 2526 }, ['fits', 'fits', 'fits']],
  ])('compares port, protocol and address: %j', (port, expected) => {
    expect(filter(pod('web', listening(port)), objects)).toEqual(expected);
  });
});

describePlugin('NodeResourcesFit', 'filter', ({ filter }) => {
  it.each(['cpu', 'memory', 'ephemeral-storage', 'shop.test/camera'])(
    'distinguishes a busy node from one with too little %s',
    (resource) => {
      const nodes = Object.entries({ a: '3', b: '3', c: '2' }).map(([name, amount]) =>
        node(name, { allocatable: { [resource]: amount } }),
      );
      const objects = [...nodes, podOn('b', 'db', requesting({ [resource]: '1' }))];
      const reason = `Insufficient ${resource}`;
      expect(filter(pod('web', requesting({ [resource]: '3' })), objects)).toEqual([
        'fits',
        unschedulable(reason),
        unresolvable(reason),
      ]);
    },
  );

  it('counts pods without requests', () => {
    expect(filter(pod('web'), [node('a', { allocatable: { pods: '1' } }), podOn('a', 'db')])).toEqual([
      unschedulable('Too many pods'),
    ]);
  });

  const init = { name: 'init', resources: { requests: { cpu: '3' } } };
  it.each([
    ['a larger init container', 3, { initContainers: [init] }],
    ['a sidecar', 5, { initContainers: [{ ...init, restartPolicy: 'Always' }] }],
    ['overhead', 3, { overhead: { cpu: '1' } }],
    ['pod-level requests', 6, { resources: { requests: { cpu: '6' } } }],
  ])('a container of 2 CPUs with %s needs %i', (_title, cpus, spec) => {
    const nodes = [
      node('a', { allocatable: { cpu: `${cpus}` } }),
      node('b', { allocatable: { cpu: `${cpus * 1000 - 1}m` } }),
    ];
    expect(filter(pod('web', { ...requesting({ cpu: '2' }), ...spec }), nodes)).toEqual([
      'fits',
      unresolvable('Insufficient cpu'),
    ]);
  });

  it.each([{ ignoredResources: ['shop.test/camera'] }, { ignoredResourceGroups: ['shop.test'] }])(
    'applies %j',
    (args) => {
      const web = pod('web', requesting({ 'shop.test/camera': '1', 'lab.test/laser': '1' }));
      expect(filter(web, [node('a')], { args })).toEqual([unresolvable('Insufficient lab.test/laser')]);
    },
  );
});

describePlugin('NodeResourcesFit', 'score', ({ score }) => {
  // With the pod, a uses 25 % of its CPU and 12.5 % of its memory, and b 75 % and 25 %.
  const web = pod('web', requesting({ cpu: '2', memory: '2Gi' }));
  const objects = [node('a'), node('b'), podOn('b', 'db', requesting({ cpu: '4', memory: '2Gi' }))];
  const resources = [
    { name: 'cpu', weight: 3 },
    { name: 'memory', weight: 1 },
  ];
  const shape = [
    { utilization: 0, score: 0 },
    { utilization: 50, score: 10 },
    { utilization: 100, score: 6 },
  ];
  it.each([
    // ⌊(3 × 75 + 87) / 4⌋ and ⌊(3 × 25 + 75) / 4⌋.
    [{ type: 'LeastAllocated' }, [78, 37]],
    // ⌊(3 × 25 + 12) / 4⌋ and ⌊(3 × 75 + 25) / 4⌋.
    [{ type: 'MostAllocated' }, [21, 62]],
    // (3 × 50 + 24) / 4 and (3 × 80 + 50) / 4, rounded.
    [{ type: 'RequestedToCapacityRatio', requestedToCapacityRatio: { shape } }, [44, 73]],
  ])('weighs the resources with %j', (strategy, expected) => {
    expect(score(web, objects, { args: { scoringStrategy: { ...strategy, resources } } })).toEqual(expected);
  });

  it('assumes 100m and 200Mi for a container without requests', () => {
    // (80 + 50) / 2.
    expect(score(pod('web'), [node('a', { allocatable: { cpu: '500m', memory: '400Mi' } })])).toEqual([65]);
  });
});

describePlugin('NodeResourcesBalancedAllocation', 'score', ({ score }) => {
  it('scores how the pod changes the balance', () => {
    const others = [
      podOn('b', 'db-1', requesting({ memory: '4Gi' })),
      podOn('c', 'db-2', requesting({ memory: '8Gi' })),
    ];
    // 50 + ⌊(50 + after − before) / 2⌋, with the balances 100 → 75, 87 → 87 and 75 → 100.
    expect(score(pod('web', requesting({ cpu: '4' })), [...NODES, ...others])).toEqual([62, 75, 87]);
  });

  it('uses the standard deviation for three resources', () => {
    const camera = { 'shop.test/camera': '1' };
    const resources = ['cpu', 'memory', 'shop.test/camera'].map((name) => ({ name, weight: 1 }));
    const web = pod('web', requesting({ cpu: '2', memory: '4Gi', ...camera }));
    // The shares ¼, ¼ and 1 deviate by 0.354, so the balance goes from 100 to 64.
    expect(score(web, [node('a', { allocatable: camera })], { args: { resources } })).toEqual([57]);
  });

  it('skips a pod without requests', () => {
    expect(score(pod('web'), [node('a')])).toEqual([undefined]);
  });
});

describePlugin('ImageLocality', 'score', ({ score }) => {
  // Half of the nodes have the image, so half of its size counts: 100 × (size / 2 − 23) / (1000 × containers − 23).
  it.each([
    [40, {}, 0],
    [1200, {}, 59],
    [2600, {}, 100],
    [1200, { initContainers: [{ name: 'init', image: 'other' }] }, 29],
    [600, { volumes: [{ name: 'data', image: { reference: 'shop' } }] }, 29],
  ])('an image of %i MiB in a pod with %j scores %i', (mebibytes, spec, expected) => {
    const images = [{ names: ['shop:latest'], sizeBytes: mebibytes * 2 ** 20 }];
    expect(score(pod('web', spec), [node('a', { status: { images } }), node('b')])).toEqual([expected, 0]);
  });
});

const spreading = (fields: object = {}) => ({
  topologySpreadConstraints: [{ ...podTerm('web', ZONE), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...fields }],
});
/** Two pods in the east and one in the west. */
const SPREAD = [...ZONED_NODES, podOn('a', 'web-1'), podOn('a', 'web-2'), podOn('c', 'web-3')];

describePlugin('PodTopologySpread', 'filter', ({ filter }) => {
  const skewed = unschedulable("node(s) didn't match pod topology spread constraints");
  const unlabelled = unresolvable("node(s) didn't match pod topology spread constraints (missing required label)");
  it.each([
    [{ maxSkew: 1 }, [skewed, skewed, 'fits', unlabelled]],
    [{ maxSkew: 2 }, ['fits', 'fits', 'fits', unlabelled]],
    [{ minDomains: 3 }, [skewed, skewed, skewed, unlabelled]],
  ])('applies %j', (fields, expected) => {
    expect(filter(pod('web', spreading(fields)), SPREAD)).toEqual(expected);
  });

  it.each([{ namespace: 'other' }, { deletionTimestamp: EARLIER }])('does not count a pod with %j', (metadata) => {
    expect(filter(pod('web', spreading()), [...SPREAD, podOn('c', 'web-4', {}, metadata)])[0]).toBe(skewed);
  });

  it('leaves out zones that the pod does not select, unless nodeAffinityPolicy is Ignore', () => {
    const web = (fields: object) => pod('web', { ...spreading(fields), nodeSelector: { [ZONE]: 'east' } });
    expect(filter(web({}), SPREAD)[0]).toBe('fits');
    expect(filter(web({ nodeAffinityPolicy: 'Ignore' }), SPREAD)[0]).toBe(skewed);
  });

  it('counts tainted zones, unless nodeTaintsPolicy is Honor', () => {
    const north = node('e', { labels: { [ZONE]: 'north' }, spec: { taints: [{ key: 'hot', effect: 'NoSchedule' }] } });
    expect(filter(pod('web', spreading()), [...SPREAD, north])[2]).toBe(skewed);
    expect(filter(pod('web', spreading({ nodeTaintsPolicy: 'Honor' })), [...SPREAD, north])[2]).toBe('fits');
  });
});

describePlugin('PodTopologySpread', 'score', ({ score }) => {
  // A zone has round(pods × ln 4 + maxSkew − 1) points, and the score 100 × (most + fewest − points) / most.
  it.each([
    [1, 33],
    [3, 60],
  ])('with maxSkew %i, the fuller zone scores %i', (maxSkew, east) => {
    expect(score(pod('web', spreading({ maxSkew, whenUnsatisfiable: 'ScheduleAnyway' })), SPREAD)).toEqual([
      east,
      east,
      100,
      0,
    ]);
  });

  it('spreads the pods of a Service by default', () => {
    const service = object('Service', 'web', { spec: { selector: { app: 'web' } } }, { namespace: 'default' });
    // The default maxSkew for hosts is 3: round(ln 5 + 2) = 4 points, against 2.
    expect(score(pod('web'), [...NODES, podOn('a', 'web-1'), service])).toEqual([50, 100, 100]);
  });
});

const near = (term: object) => ({ affinity: { podAffinity: { [REQUIRED]: [term] } } });
const awayFrom = (term: object) => ({ affinity: { podAntiAffinity: { [REQUIRED]: [term] } } });

describePlugin('InterPodAffinity', 'filter', ({ filter }) => {
  const far = unresolvable("node(s) didn't match pod affinity rules");
  it.each([
    [{}, ['fits', 'fits', far, far]],
    [{ namespaces: ['other'] }, [far, far, 'fits', far]],
    [{ namespaceSelector: { matchLabels: { team: 'data' } } }, [far, far, 'fits', far]],
    [{ namespaceSelector: {} }, ['fits', 'fits', 'fits', far]],
  ])('requires the zone of a matching pod, in the namespaces %j', (fields, expected) => {
    const objects = [
      ...ZONED_NODES,
      object('Namespace', 'other', {}, { labels: { team: 'data' } }),
      podOn('a', 'db-1'),
      podOn('c', 'db-2', {}, { namespace: 'other' }),
    ];
    expect(filter(pod('web', near({ ...podTerm('db', ZONE), ...fields })), objects)).toEqual(expected);
  });

  it('allows any zone for the first pod that matches its own affinity', () => {
    expect(filter(pod('web', near(podTerm('web', ZONE))), ZONED_NODES)).toEqual(['fits', 'fits', 'fits', far]);
  });

  it('applies the anti-affinity of the pod and of existing pods', () => {
    const own = unschedulable("node(s) didn't match pod anti-affinity rules");
    const existing = unschedulable("node(s) didn't satisfy existing pods anti-affinity rules");
    const objects = [...ZONED_NODES, podOn('a', 'db'), podOn('c', 'mail', awayFrom(podTerm('web', ZONE)))];
    expect(filter(pod('web', awayFrom(podTerm('db', ZONE))), objects)).toEqual([own, own, existing, 'fits']);
  });
});

describePlugin('InterPodAffinity', 'score', ({ score }) => {
  const preferring = (app: string, weight: number) => ({
    [PREFERRED]: [{ weight, podAffinityTerm: podTerm(app, HOST) }],
  });
  it('adds or subtracts the weight for each matching pod', () => {
    const affinity = { podAffinity: preferring('db', 15), podAntiAffinity: preferring('mail', 10) };
    // 30, −10 and 0.
    expect(
      score(pod('web', { affinity }), [...NODES, podOn('a', 'db-1'), podOn('a', 'db-2'), podOn('b', 'mail')]),
    ).toEqual([100, 0, 25]);
  });

  it.each([
    [{}, [12, 100, 0]],
    [{ hardPodAffinityWeight: 16 }, [100, 50, 0]],
    [{ ignorePreferredTermsOfExistingPods: true }, [undefined, undefined, undefined]],
  ])('weighs the terms of existing pods with %j', (args, expected) => {
    const others = [
      podOn('a', 'db', near(podTerm('web', HOST))),
      podOn('b', 'mail', { affinity: { podAffinity: preferring('web', 8) } }),
    ];
    expect(score(pod('web'), [...NODES, ...others], { args })).toEqual(expected);
  });
});

const WITH_DATA = pod('web', mounting('data'));
const EXCLUSIVE_DATA = boundClaim('data', { accessModes: ['ReadWriteOncePod'] });

describePlugin('VolumeRestrictions', 'filter', ({ filter }) => {
  const conflict = unschedulable('node(s) had no available disk');
  it.each([
    ['gcePersistentDisk', 'pdName', {}, 'fits'],
    ['iscsi', 'iqn', {}, 'fits'],
    ['rbd', 'image', { monitors: ['ceph'], pool: 'shop' }, 'fits'],
    ['awsElasticBlockStore', 'volumeID', {}, conflict],
  ])('rejects a node on which the same %s is in use', (type, idField, fields, twoReaders) => {
    const disk = (id: string, readOnly: boolean) => ({
      volumes: [{ name: 'disk', [type]: { ...fields, [idField]: id, readOnly } }],
    });
    const others = [
      podOn('a', 'writer', disk('orders', false)),
      podOn('b', 'reader', disk('orders', true)),
      podOn('c', 'other', disk('logs', false)),
    ];
    expect(filter(pod('web', disk('orders', true)), [...NODES, ...others])).toEqual([conflict, twoReaders, 'fits']);
  });

  it('rejects all nodes while another pod uses a ReadWriteOncePod claim', () => {
    const used = unschedulable(
      'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
    );
    const user = podOn('a', 'db', mounting('data'));
    expect(filter(WITH_DATA, [...NODES, EXCLUSIVE_DATA, user])).toEqual([used, used, used]);
    expect(filter(WITH_DATA, [node('a'), EXCLUSIVE_DATA])).toEqual(['fits']);
    expect(filter(WITH_DATA, [node('a'), boundClaim('data'), user])).toEqual(['fits']);
  });
});

describePlugin('NodeVolumeLimits', 'filter', ({ filter }) => {
  const full = unschedulable('node(s) exceed max volume count');
  const objects = [
    node('a'),
    object('CSINode', 'a', { spec: { drivers: [{ name: DRIVER, allocatable: { count: 1 } }] } }),
    ...['data', 'logs'].flatMap((name) => [boundClaim(name), volume(name)]),
  ];
  const attachment = { spec: { attacher: DRIVER, nodeName: 'a', source: { persistentVolumeName: 'logs' } } };
  const foreign = volume('cache', { csi: { driver: 'other.test', volumeHandle: 'cache' } });
  it.each([
    ['accepts a volume up to the limit', [], 'fits'],
    ["counts other pods' volumes", [podOn('a', 'db', mounting('logs'))], full],
    ['counts a shared volume once', [podOn('a', 'db', mounting('data'))], 'fits'],
    ['counts a volume that is still attached', [object('VolumeAttachment', 'logs', attachment)], full],
    [
      'counts an unbound claim by its provisioner',
      [podOn('a', 'db', mounting('new')), claim('new'), storageClass()],
      full,
    ],
    ['counts each driver separately', [podOn('a', 'db', mounting('cache')), boundClaim('cache'), foreign], 'fits'],
  ])('%s', (_title, others, expected) => {
    expect(filter(WITH_DATA, [...objects, ...others])).toEqual([expected]);
  });

  it('has no limit on a node without a CSINode', () => {
    expect(filter(pod('web', mounting('data', 'logs')), [...objects, node('b')])).toEqual([full, 'fits']);
  });
});

/** A driver that reports the free storage of each node. */
const freeStorage = (byNode: Readonly<Record<string, string>>) => [
  object('CSIDriver', DRIVER, { spec: { storageCapacity: true } }),
  ...Object.entries(byNode).map(([name, capacity]) =>
    object('CSIStorageCapacity', name, {
      storageClassName: 'disks',
      capacity,
      nodeTopology: { matchLabels: { [HOST]: name } },
    }),
  ),
];

describePlugin('VolumeBinding', 'filter', ({ filter }) => {
  const noVolume = unresolvable("node(s) didn't find available persistent volumes to bind");
  const manual = storageClass({ provisioner: 'kubernetes.io/no-provisioner' });
  it.each([
    ['persistentvolumeclaim "data" not found', []],
    ['persistentvolumeclaim "data" is being deleted', [claim('data', {}, { deletionTimestamp: EARLIER })]],
    [
      'persistentvolumeclaim "data" bound to non-existent persistentvolume "data"',
      [{ ...boundClaim('data'), status: { phase: 'Lost' } }],
    ],
    [
      'pod has unbound immediate PersistentVolumeClaims',
      [claim('data'), storageClass({ volumeBindingMode: 'Immediate' })],
    ],
    ['node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)', [boundClaim('data')]],
  ])('reports: %s', (reason, objects) => {
    expect(filter(WITH_DATA, [node('a'), ...objects])).toEqual([unresolvable(reason)]);
  });

  it('waits for the claim of an ephemeral volume', () => {
    expect(filter(pod('web', { volumes: [{ name: 'tmp', ephemeral: {} }] }), [node('a')])).toEqual([
      unresolvable('waiting for ephemeral volume controller to create the persistentvolumeclaim "web-tmp"'),
    ]);
  });

  it('follows the node affinity of a bound volume', () => {
    const far = unresolvable("node(s) didn't match PersistentVolume's node affinity");
    expect(filter(WITH_DATA, [...NODES, boundClaim('data'), volumeOn('b', 'data')])).toEqual([far, 'fits', far]);
  });

  it.each([
    { capacity: { storage: '5Gi' } },
    { accessModes: ['ReadOnlyMany'] },
    { volumeMode: 'Block' },
    { storageClassName: 'tapes' },
    { claimRef: { namespace: 'default', name: 'logs' } },
  ])('does not bind a volume with %j', (spec) => {
    const volumes = [volumeOn('a', 'right'), volumeOn('b', 'wrong', spec)];
    expect(filter(WITH_DATA, [...NODES, manual, claim('data'), ...volumes])).toEqual(['fits', noVolume, noVolume]);
  });

  it('does not give one volume to two claims', () => {
    const objects = [node('a'), manual, claim('data'), claim('logs'), volume('only')];
    expect(filter(pod('web', mounting('data', 'logs')), objects)).toEqual([noVolume]);
  });

  it('provisions only in allowed topologies with enough free storage', () => {
    const eastern = storageClass({ allowedTopologies: [{ matchLabelExpressions: [{ key: ZONE, values: ['east'] }] }] });
    const objects = [...ZONED_NODES, eastern, claim('data'), ...freeStorage({ a: '6Gi', b: '5Gi', c: '6Gi' })];
    expect(filter(WITH_DATA, objects)).toEqual([
      'fits',
      unresolvable('node(s) did not have enough free storage'),
      noVolume,
      noVolume,
    ]);
  });
});

describePlugin('VolumeBinding', 'score', ({ score }) => {
  const gates = { StorageCapacityScoring: false };
  const objects = [node('a'), node('b'), storageClass(), claim('data')];
  it('prefers more free storage, only with the feature gate', () => {
    // The claim takes 60 % and 15 %.
    const all = [...objects, ...freeStorage({ a: '10Gi', b: '40Gi' })];
    expect(score(WITH_DATA, all)).toEqual([40, 85]);
    expect(score(WITH_DATA, all, { gates })).toEqual([undefined, undefined]);
  });

  it('applies the shape to the smallest matching volume', () => {
    const shape = [
      { utilization: 0, score: 0 },
      { utilization: 100, score: 10 },
    ];
    const volumes = [
      volume('large', { capacity: { storage: '30Gi' } }),
      volumeOn('a', 'small', { capacity: { storage: '8Gi' } }),
    ];
    expect(score(WITH_DATA, [...objects, ...volumes], { args: { shape } })).toEqual([75, 20]);
  });
});

describePlugin('VolumeZone', 'filter', ({ filter }) => {
  const far = unresolvable('node(s) had no available volume zone');
  it.each([
    [{ [ZONE]: 'east' }, ['fits', 'fits', far, 'fits']],
    [{ [ZONE]: 'north__west' }, [far, far, 'fits', 'fits']],
    [{ 'failure-domain.beta.kubernetes.io/zone': 'west' }, [far, far, 'fits', 'fits']],
    [{ 'topology.kubernetes.io/region': 'coast' }, [far, far, far, 'fits']],
  ])('compares the volume labels %j with nodes that have a topology', (labels, expected) => {
    expect(filter(WITH_DATA, [...ZONED_NODES, boundClaim('data'), volume('data', {}, { labels })])).toEqual(expected);
  });
});

describePlugin('NodeDeclaredFeatures', 'filter', ({ filter }) => {
  it('rejects a node that lacks a feature which the pod needs', () => {
    const nodes = [node('a', { status: { declaredFeatures: ['RestartAllContainersOnContainerExits'] } }), node('b')];
    const containers = [{ name: 'main', restartPolicyRules: [{ action: 'RestartAllContainers' }] }];
    expect(filter(pod('web', { containers }), nodes)).toEqual([
      'fits',
      unresolvable("node(s) didn't match Pod's required features"),
    ]);
    expect(filter(pod('web'), nodes)).toEqual(['fits', 'fits']);
  });
});

describePlugin('DynamicResources', 'filter', ({ filter }) => {
  it('refuses a pod with claims, unlike the real plugin', () => {
    const web = pod('web', { resourceClaims: [{ name: 'eye', resourceClaimName: 'eye' }] });
    expect(filter(web, [node('a')])[0]).toMatch(/^UnschedulableAndUnresolvable: not simulated: allocation of devices/);
    expect(filter(pod('web'), [node('a')])).toEqual(['fits']);
  });
});

describePlugin('DynamicResources', 'postFilter', () => {
  it('has nothing to deallocate for a pod without claims', () => {
    expect(schedule(pod('web', requesting({ cpu: '9' })), NODES).message).toContain(
      '3 Insufficient cpu. no new claims to deallocate, preemption:',
    );
  });
});

describePlugin('DefaultPreemption', 'postFilter', () => {
  const urgent = (cpu: string, spec: object = {}) => pod('web', { priority: 50, ...requesting({ cpu }), ...spec });
  /** Takes 2 of the node's 8 CPUs. */
  const running = (nodeName: string, name: string, priority: number, startTime = EARLIER) => ({
    ...podOn(nodeName, name, { priority, ...requesting({ cpu: '2' }) }),
    status: { startTime },
  });
  const budget = (disruptionsAllowed: number) =>
    object(
      'PodDisruptionBudget',
      'db',
      { spec: { selector: { matchLabels: { app: 'db' } } }, status: { disruptionsAllowed } },
      { namespace: 'default' },
    );
  const refusal = (incoming: Pod, ...pods: KubeObject[]) =>
    schedule(incoming, [node('a'), ...pods]).message.split('preemption: ')[1];

  it('evicts only the least important pods, and spares those that a budget protects', () => {
    const objects = [node('a'), running('a', 'mail', 2), running('a', 'db', 1), running('a', 'cache', 3)];
    expect(schedule(urgent('6'), objects).victims).toEqual(['default/mail', 'default/db']);
    expect(schedule(urgent('4'), [...objects, budget(1)]).victims).toEqual(['default/db']);
    expect(schedule(urgent('4'), [...objects, budget(0)]).victims).toEqual(['default/mail']);
  });

  it.each([
    ['the fewest budget violations', [running('a', 'db', 1), running('b', 'mail', 9), budget(0)]],
    ['the lowest top priority', [running('a', 'db', 9), running('b', 'mail-1', 8), running('b', 'mail-2', 8)]],
    [
      'the lowest sum of priorities',
      [running('a', 'db-1', 9), running('a', 'db-2', 2), running('b', 'mail-1', 9), running('b', 'mail-2', 1)],
    ],
    ['the fewest victims', [running('a', 'db-1', 9), running('a', 'db-2', -(2 ** 31)), running('b', 'mail', 9)]],
    ['the latest start', [running('a', 'db', 9), running('b', 'mail', 9, '2026-01-01T08:30:00Z')]],
  ])('nominates the node with %s', (_title, objects) => {
    expect(schedule(urgent('8'), [node('a'), node('b'), ...objects]).nominatedNode).toBe('b');
  });

  it.each([
    ['a host port', listening(), listening()],
    ['a ReadWriteOncePod claim', mounting('data'), mounting('data')],
    ["the pod's anti-affinity", awayFrom(podTerm('web', HOST)), {}],
    ["the victim's anti-affinity", {}, awayFrom(podTerm('web', HOST))],
    ['a spread constraint', spreading({ topologyKey: HOST, minDomains: 2 }), {}],
  ])('evicts only the pod that conflicts because of %s', (_title, spec, victimSpec) => {
    const objects = [node('a'), podOn('a', 'web-1', victimSpec), podOn('a', 'mail'), EXCLUSIVE_DATA, volume('data')];
    expect(schedule(urgent('1', spec), objects)).toMatchObject({ nominatedNode: 'a', victims: ['default/web-1'] });
  });

  it('says why it does not preempt', () => {
    const peer = running('a', 'db', 50);
    const lower = running('a', 'mail', 1);
    expect(refusal(urgent('8'), peer)).toBe('0/1 nodes are available: 1 No preemption victims found for incoming pod.');
    expect(refusal(urgent('8'), peer, lower)).toBe('0/1 nodes are available: 1 Insufficient cpu.');
    expect(refusal(urgent('9'), lower)).toBe('0/1 nodes are available: 1 Preemption is not helpful for scheduling.');
    expect(refusal(urgent('8', { preemptionPolicy: 'Never' }), lower)).toBe(
      'not eligible due to preemptionPolicy=Never.',
    );
  });

  it('waits for a victim that is still terminating', () => {
    const conditions = [{ type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler' }];
    const victim = {
      ...podOn('a', 'db', requesting({ cpu: '2' }), { deletionTimestamp: EARLIER }),
      status: { conditions },
    };
    expect(refusal({ ...urgent('8'), status: { nominatedNodeName: 'a' } }, victim)).toBe(
      'not eligible due to a terminating pod on the nominated node.',
    );
  });
});
