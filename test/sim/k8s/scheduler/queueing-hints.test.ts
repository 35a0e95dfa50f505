/** Which changes of the cluster make the scheduler retry a pod that a plugin has rejected. */
import { describe, expect, it } from 'vitest';
import type { KubeObject, Node, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { resolveConfiguration } from '../../../../src/sim/k8s/scheduler/configuration.ts';
import {
  type ClusterEvent,
  nodeChanges,
  podChanges,
  type StorageKind,
} from '../../../../src/sim/k8s/scheduler/queue/cluster-events.ts';
import { moveAll } from '../../../../src/sim/k8s/scheduler/queue/scheduling-queue.ts';
import {
  claim,
  DRIVER,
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
  ZONE,
} from './plugin-objects.ts';
import { smallQueue } from './small-queue.ts';

/** The object before and after the change; `null` where it does not exist. */
type Case = readonly [
  verdict: 'retries' | 'ignores',
  title: string,
  before: KubeObject | null,
  after: KubeObject | null,
];

const isPod = (one: KubeObject | null): one is Pod => one?.kind === 'Pod';
const isNode = (one: KubeObject | null): one is Node => one?.kind === 'Node';

function eventsOf(old: KubeObject | null, now: KubeObject | null): ClusterEvent[] {
  const [before, after] = [old ?? undefined, now ?? undefined];
  const kind = (before ?? after)?.kind;
  if (isPod(old) && isPod(now)) return podChanges(old, now);
  if (isNode(old) && isNode(now)) return nodeChanges(old, now);
  return [{ kind: kind as StorageKind, action: before ? (after ? 'Update' : 'Delete') : 'Add', before, after }];
}

function describeHints(
  plugin: string,
  waiting: Pod,
  cases: readonly Case[],
  settings: Parameters<typeof smallQueue>[0] = {},
) {
  describe(`after ${plugin} has held back the pod ${waiting.metadata.name}, the scheduler`, () => {
    it.each(cases)('%s: %s', (verdict, _title, before, after) => {
      const { queue, at, add, fail } = smallQueue(settings);
      add(waiting);
      fail(0, [plugin]);
      const isRetried = eventsOf(before, after).some((event) => moveAll(queue, at(5), event));
      expect(isRetried ? 'retries' : 'ignores').toBe(verdict);
    });
  });
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PLAIN = node('a');
const WEB = pod('web');
const TOLERANT = { tolerations: [{ operator: 'Exists' }] };
const tainted = (key: string, labels = {}) => node('a', { labels, spec: { taints: [{ key, effect: 'NoSchedule' }] } });
const zoned = (zone: string, labels = {}) => node('a', { labels: { [ZONE]: zone, ...labels } });
const nominated = (waiting: Pod) => ({ ...waiting, status: { nominatedNodeName: 'a' } });
const labelled = (one: Pod, app: string) => ({ ...one, metadata: { ...one.metadata, labels: { app } } });

const GATED = pod('web', { schedulingGates: [{ name: 'quota' }, { name: 'review' }] });
// biome-ignore format: one line for each case
describeHints('SchedulingGates', GATED, [
  ['retries', 'its last gate is removed', GATED, WEB],
  ['ignores', 'one of two gates is removed', GATED, pod('web', { schedulingGates: [{ name: 'quota' }] })],
  ['ignores', 'another pod loses its gates', pod('db', GATED.spec), pod('db')],
  ['ignores', 'a node is added', null, PLAIN],
]);

const CORDONED = node('a', { spec: { unschedulable: true } });
// biome-ignore format: one line for each case
describeHints('NodeUnschedulable', WEB, [
  ['retries', 'a node is added', null, PLAIN],
  ['ignores', 'a cordoned node is added', null, CORDONED],
  ['retries', 'a node is uncordoned', CORDONED, PLAIN],
  ['ignores', 'a node is cordoned', PLAIN, CORDONED],
  ['ignores', 'a schedulable node loses a taint', tainted('hot'), PLAIN],
  ['retries', 'the pod begins to tolerate a cordon', WEB, pod('web', TOLERANT)],
  ['ignores', 'the pod tolerates something else', WEB, pod('web', { tolerations: [{ key: 'hot' }] })],
  ['ignores', 'another pod tolerates a cordon', pod('db'), pod('db', TOLERANT)],
]);

// biome-ignore format: one line for each case
describeHints('TaintToleration', WEB, [
  ['retries', 'a node without taints is added', null, PLAIN],
  ['ignores', 'a tainted node is added', null, tainted('hot')],
  ['retries', 'a node loses its taint', tainted('hot'), PLAIN],
  ['ignores', 'one taint replaces another', tainted('hot'), tainted('old')],
  ['ignores', 'a node without taints is uncordoned', CORDONED, PLAIN],
  ['retries', 'the pod gets a toleration', WEB, pod('web', TOLERANT)],
  ['ignores', 'another pod gets a toleration', pod('db'), pod('db', TOLERANT)],
]);

const EASTERN = pod('eastern', { nodeSelector: { [ZONE]: 'east' } });
// biome-ignore format: one line for each case
describeHints('NodeAffinity', EASTERN, [
  ['retries', 'a matching node is added', null, zoned('east')],
  ['ignores', 'another node is added', null, zoned('west')],
  ['retries', 'a node begins to match', zoned('west'), zoned('east')],
  ['ignores', 'a node that matched already gets a label', zoned('east'), zoned('east', { rack: '1' })],
]);

const addedAffinity = { [REQUIRED]: { nodeSelectorTerms: [nodeTerm('rack', 'Exists')] } };
const racked = resolveConfiguration({
  profiles: [{ pluginConfig: [{ name: 'NodeAffinity', args: { addedAffinity } }] }],
});
if (!racked.ok) throw new Error(racked.error);
// biome-ignore format: one line for each case
describeHints('NodeAffinity', EASTERN, [
  ['retries', "a new node matches the profile's addedAffinity too", null, zoned('east', { rack: '1' })],
  ['ignores', "a new node does not match the profile's addedAffinity", null, zoned('east')],
], { configuration: racked.configuration });

const listening = (...ports: number[]) => ({
  containers: [{ name: 'main', ports: ports.map((hostPort) => ({ containerPort: 1, hostPort })) }],
});
// biome-ignore format: one line for each case
describeHints('NodePorts', pod('web', listening(80, 443)), [
  ['retries', 'a pod with one of its ports is deleted', podOn('a', 'db', listening(80)), null],
  ['retries', 'a nominated pod with that port is deleted', nominated(pod('db', listening(80))), null],
  ['ignores', 'a pending pod with that port is deleted', pod('db', listening(80)), null],
  ['ignores', 'a pod with another port is deleted', podOn('a', 'db', listening(81)), null],
  ['ignores', 'a pod without ports is deleted', podOn('a', 'db'), null],
  ['retries', 'a node is added', null, PLAIN],
]);

const RESOURCES = ['cpu', 'memory', 'ephemeral-storage', 'shop.test/camera'];
for (const resource of RESOURCES) {
  const nothing = Object.fromEntries(RESOURCES.map((name) => [name, '0']));
  const others = (amount: string) =>
    Object.fromEntries(RESOURCES.map((name) => [name, name === resource ? '2' : amount]));
  const offering = (amount: string, more = {}) => node('a', { allocatable: { [resource]: amount, ...more } });
  const using = (amount: string) => requesting({ [resource]: amount });
  const name = `needs-${resource}`;
  const waiting = pod(name, requesting({ ...nothing, [resource]: '2' }));
  // biome-ignore format: one line for each case
  describeHints('NodeResourcesFit', waiting, [
    ['retries', 'a node that is just large enough is added', null, offering('2')],
    ['ignores', 'a node that is too small is added', null, offering('1')],
    ['retries', 'a node grows', offering('2'), offering('3')],
    ['ignores', 'a node shrinks', offering('3'), offering('2')],
    ['retries', 'a node allows more pods', offering('2'), offering('2', { pods: '111' })],
    ['ignores', 'a node grows in what the pod does not request', offering('2', others('1')), offering('2', others('3'))],
    ['retries', 'a running pod requests less', podOn('a', 'db', using('2')), podOn('a', 'db', using('1'))],
    ['ignores', 'a running pod requests less of something else', podOn('a', 'db', requesting(others('3'))), podOn('a', 'db', requesting(others('1')))],
    ['ignores', 'another pending pod requests less', pod('db', using('2')), pod('db', using('1'))],
    ['retries', 'the pod itself requests less', waiting, pod(name, using('1'))],
  ]);
}

// biome-ignore format: one line for each case
describeHints('NodeResourcesFit', WEB, [
  ['retries', 'a running pod is deleted', podOn('a', 'db'), null],
  ['retries', 'a nominated pod is deleted', nominated(pod('db')), null],
  ['ignores', 'a pending pod is deleted', pod('db'), null],
  ['ignores', 'a pod is added', null, podOn('a', 'db')],
]);

const DB = podOn('a', 'db');
const MAIL = podOn('a', 'mail');
const NEAR = pod('near', { affinity: { podAffinity: { [REQUIRED]: [podTerm('db', ZONE)] } } });
// biome-ignore format: one line for each case
describeHints('InterPodAffinity', NEAR, [
  ['retries', 'a matching pod is placed', null, DB],
  ['retries', 'a matching pod is nominated', null, nominated(pod('db'))],
  ['ignores', 'a matching pod is still pending', null, pod('db')],
  ['ignores', 'another pod is placed', null, MAIL],
  ['retries', 'a running pod begins to match', MAIL, labelled(MAIL, 'db')],
  ['ignores', 'a pending pod begins to match', pod('mail'), labelled(pod('mail'), 'db')],
  ['ignores', 'a running pod stops matching', DB, labelled(DB, 'mail')],
  ['ignores', 'a pod matches neither before nor after', MAIL, labelled(MAIL, 'cache')],
  ['ignores', 'a matching pod gets another label', DB, podOn('a', 'db', {}, { labels: { app: 'db', tier: '1' } })],
  ['ignores', 'a matching pod is deleted', DB, null],
  ['retries', 'its own labels change', NEAR, labelled(NEAR, 'shop')],
  ['retries', 'a node with the topology key is added', null, zoned('east')],
  ['ignores', 'a node without the key is added', null, PLAIN],
  ['retries', 'a node moves to another zone', zoned('east'), zoned('west')],
  ['ignores', 'a node loses the key', zoned('east'), PLAIN],
  ['ignores', 'a node gets another label', zoned('east'), zoned('east', { rack: '1' })],
]);

const avoiding = (app: string) => ({ affinity: { podAntiAffinity: { [REQUIRED]: [podTerm(app, ZONE)] } } });
// biome-ignore format: one line for each case
describeHints('InterPodAffinity', pod('apart', avoiding('db')), [
  ['retries', 'a pod that it avoids is deleted', DB, null],
  ['ignores', 'such a pod is deleted while pending', pod('db'), null],
  ['retries', 'a pod that avoids it is deleted', podOn('a', 'mail', avoiding('apart')), null],
  ['ignores', 'another pod is deleted', MAIL, null],
  ['ignores', 'a pod that it avoids is placed', null, DB],
  ['retries', 'a running pod stops matching', DB, labelled(DB, 'mail')],
  ['ignores', 'a running pod begins to match', MAIL, labelled(MAIL, 'db')],
  ['ignores', 'a matching pod gets another label', DB, podOn('a', 'db', {}, { labels: { app: 'db', tier: '1' } })],
  ['retries', 'any node is added', null, PLAIN],
  ['retries', 'a node loses the topology key', zoned('east'), PLAIN],
  ['retries', 'a node moves to another zone', zoned('east'), zoned('west')],
  ['ignores', 'a node gets the key', PLAIN, zoned('east')],
  ['ignores', 'a node gets another label', zoned('east'), zoned('east', { rack: '1' })],
]);

/** Spreads `db` over zones, and `cache` over racks. */
const spreading = (fields = {}) => ({
  topologySpreadConstraints: [{ ...podTerm('db', ZONE), ...fields }, podTerm('cache', 'rack')].map((term) => ({
    ...term,
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
  })),
});
const SPREAD = pod('spread', spreading());
const RACK = { rack: '1' };
// biome-ignore format: one line for each case
describeHints('PodTopologySpread', SPREAD, [
  ['retries', 'a pod of one constraint is placed', null, DB],
  ['retries', 'such a pod is nominated', null, nominated(pod('db'))],
  ['retries', 'such a pod is deleted', DB, null],
  ['ignores', 'such a pod is still pending', null, pod('db')],
  ['ignores', 'such a pod is deleted while pending', pod('db'), null],
  ['ignores', 'such a pod is placed in another namespace', null, podOn('a', 'db', {}, { namespace: 'other' })],
  ['ignores', 'another pod is placed', null, MAIL],
  ['retries', 'a pod begins to match', MAIL, labelled(MAIL, 'db')],
  ['retries', 'the pod itself begins to match', SPREAD, labelled(SPREAD, 'db')],
  ['ignores', 'a matching pod gets another label', DB, podOn('a', 'db', {}, { labels: { app: 'db', tier: '1' } })],
  ['ignores', 'the pod gets a toleration, while taints are ignored', SPREAD, pod('spread', { ...spreading(), ...TOLERANT })],
  ['retries', 'a node with all topology keys is added', null, zoned('east', RACK)],
  ['retries', 'such a node is deleted', zoned('east', RACK), null],
  ['ignores', 'a node with only one key is added', null, zoned('east')],
  ['ignores', 'a node with only one key is deleted', zoned('east'), null],
  ['retries', 'a node gets the missing key', zoned('east'), zoned('east', RACK)],
  ['retries', 'a node loses a key', zoned('east', RACK), zoned('east')],
  ['retries', 'a node moves to another zone', zoned('east', RACK), zoned('west', RACK)],
  ['ignores', 'a node with only one key moves', zoned('east'), zoned('west')],
  ['retries', 'the taints of a node change', zoned('east', RACK), tainted('hot', { [ZONE]: 'east', ...RACK })],
  ['ignores', 'a node gets another label', zoned('east', RACK), zoned('east', { ...RACK, old: 'yes' })],
]);

const HONORING = pod('honoring', spreading({ nodeTaintsPolicy: 'Honor' }));
// biome-ignore format: one line for each case
describeHints('PodTopologySpread', HONORING, [
  ['retries', 'it gets a toleration', HONORING, pod('honoring', { ...HONORING.spec, ...TOLERANT })],
  ['ignores', 'it gets a label that no constraint selects', HONORING, labelled(HONORING, 'shop')],
  ['ignores', 'another pod gets a toleration', MAIL, podOn('a', 'mail', TOLERANT)],
]);

const SCRATCH = { name: 'tmp', emptyDir: {} };
const disk = (pdName: string) => ({ volumes: [SCRATCH, { name: 'disk', gcePersistentDisk: { pdName } }] });
const claiming = (...names: string[]) => ({ volumes: [SCRATCH, ...mounting(...names).volumes] });
const WITH_DATA = pod('with-data', claiming('data'));
for (const plugin of ['VolumeRestrictions', 'NodeVolumeLimits', 'VolumeBinding', 'VolumeZone'])
  describeHints(plugin, WITH_DATA, [
    ['retries', 'its claim is created', null, claim('data')],
    ['ignores', 'another claim is created', null, claim('logs')],
    ['ignores', 'its claim is created in another namespace', null, claim('data', {}, { namespace: 'other' })],
  ]);

// biome-ignore format: one line for each case
describeHints('VolumeRestrictions', pod('web', { volumes: [...disk('orders').volumes, ...mounting('data').volumes] }), [
  ['retries', 'a pod with the same disk is deleted', podOn('a', 'db', disk('orders')), null],
  ['ignores', 'a pod with another disk is deleted', podOn('a', 'db', disk('logs')), null],
  ['retries', 'a pod with the same claim is deleted', podOn('a', 'db', claiming('data')), null],
  ['ignores', 'a pod with another claim is deleted', podOn('a', 'db', claiming('logs')), null],
  ['ignores', 'a pod of another namespace is deleted', podOn('a', 'db', claiming('data'), { namespace: 'other' }), null],
]);

const limited = (count: number) =>
  object('CSINode', 'a', { spec: { drivers: [{ name: DRIVER, allocatable: { count } }] } });
const ATTACHMENT = object('VolumeAttachment', 'logs');
// biome-ignore format: one line for each case
describeHints('NodeVolumeLimits', WITH_DATA, [
  ['retries', 'a limit is raised', limited(1), limited(2)],
  ['ignores', 'a limit stays', limited(1), limited(1)],
  ['ignores', 'a limit is lowered', limited(2), limited(1)],
  ['retries', 'a pod with a claim is deleted', podOn('a', 'db', claiming('logs')), null],
  ['retries', 'a nominated pod with a claim is deleted', nominated(pod('db', claiming('logs'))), null],
  ['retries', 'a pod with a cloud disk is deleted', podOn('a', 'db', disk('logs')), null],
  ['ignores', 'a pending pod with a claim is deleted', pod('db', claiming('logs')), null],
  ['ignores', 'a pod with only an emptyDir is deleted', podOn('a', 'db', claiming()), null],
  ['retries', 'a volume is detached', ATTACHMENT, null],
]);
describeHints('NodeVolumeLimits', pod('with-disk', disk('logs')), [
  ['retries', 'a volume is detached', ATTACHMENT, null],
]);
describeHints('NodeVolumeLimits', pod('diskless', claiming()), [['ignores', 'a volume is detached', ATTACHMENT, null]]);

const migrating = (plugins: string) =>
  object('CSINode', 'a', {}, { annotations: { 'storage.alpha.kubernetes.io/migrated-plugins': plugins } });
const driver = (storageCapacity: boolean, name = DRIVER) => object('CSIDriver', name, { spec: { storageCapacity } });
const free = (capacity?: string, maximumVolumeSize?: string) =>
  object('CSIStorageCapacity', 'a', { capacity, maximumVolumeSize });
// biome-ignore format: one line for each case
describeHints('VolumeBinding', pod('inline', { volumes: [SCRATCH, { name: 'inline', csi: { driver: DRIVER } }] }), [
  ['retries', 'a StorageClass is created', null, storageClass()],
  ['retries', 'its allowed topologies change', storageClass(), storageClass({ allowedTopologies: [{ matchLabelExpressions: [{ key: ZONE, values: ['east'] }] }] })],
  ['ignores', 'something else in it changes', storageClass(), storageClass({ allowVolumeExpansion: true })],
  ['retries', 'a CSINode is created', null, limited(1)],
  ['retries', 'its migrated plugins change', migrating('a'), migrating('a,b')],
  ['ignores', 'something else in a CSINode changes', limited(1), limited(2)],
  ['retries', 'its driver stops tracking capacity', driver(true), driver(false)],
  ['ignores', 'its driver goes on tracking capacity', driver(true), driver(true)],
  ['ignores', 'its driver never tracked capacity', driver(false), driver(false)],
  ['ignores', 'another driver stops tracking capacity', driver(true, 'other.test'), driver(false, 'other.test')],
  ['retries', 'a capacity is published', null, free()],
  ['retries', 'the capacity becomes known', free(), free('1Gi')],
  ['retries', 'the capacity grows', free('1Gi'), free('2Gi')],
  ['ignores', 'the capacity stays', free('1Gi'), free('1Gi')],
  ['ignores', 'the capacity stays unknown', free(), free()],
  ['ignores', 'the capacity grows, but not the largest volume', free('2Gi', '1Gi'), free('3Gi', '1Gi')],
]);

const volumeIn = (zone: string, labels = {}) => volume('data', {}, { labels: { [ZONE]: zone, ...labels } });
// biome-ignore format: one line for each case
describeHints('VolumeZone', WITH_DATA, [
  ['retries', 'a class that waits for the first consumer is created', null, storageClass()],
  ['ignores', 'a class that binds at once is created', null, storageClass({ volumeBindingMode: 'Immediate' })],
  ['retries', 'a volume is created', null, volume('data')],
  ['retries', 'a volume moves to another zone', volumeIn('east'), volumeIn('west')],
  ['ignores', 'a volume gets another label', volumeIn('east'), volumeIn('east', RACK)],
]);
