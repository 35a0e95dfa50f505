/** The finer rules of the volume plugins; plugins.test.ts has their main ones. */
import { describe, expect, it } from 'vitest';
import { defaultConfiguration } from '../../../../src/sim/k8s/scheduler/configuration.ts';
import { explain, snapshotOf } from '../../../../src/sim/k8s/scheduler/explain.ts';
import {
  boundClaim,
  claim,
  DRIVER,
  HOST,
  mounting,
  node,
  object,
  pod,
  podOn,
  storageClass,
  volume,
  volumeOn,
  ZONE,
} from './plugin-objects.ts';
import { singlePlugin } from './single-plugin.ts';

const WITH_DATA = pod('web', mounting('data'));
const SCRATCH = { name: 'scratch', emptyDir: {} };
const EPHEMERAL = pod('web', { volumes: [{ name: 'tmp', ephemeral: {} }] });
const OWNED = { ownerReferences: [{ controller: true, uid: 'web' }] };
const NOT_OWNER = 'PVC default/web-tmp was not created for pod default/web (pod is not owner)';
const unresolvable = (reason: string) => `UnschedulableAndUnresolvable: ${reason}`;
const size = (storage: string) => ({ capacity: { storage } });
const asking = (storage: string) => ({ resources: { requests: { storage } } });

describe('VolumeBinding', () => {
  const { filter, score } = singlePlugin('VolumeBinding');
  const NO_VOLUME = unresolvable("node(s) didn't find available persistent volumes to bind");
  const NO_SPACE = unresolvable('node(s) did not have enough free storage');
  const UNBOUND = unresolvable('pod has unbound immediate PersistentVolumeClaims');
  const MANUAL = storageClass({ provisioner: 'kubernetes.io/no-provisioner' });
  const TRACKING = object('CSIDriver', DRIVER, { spec: { storageCapacity: true } });
  const RESERVED = { claimRef: { namespace: 'default', name: 'data' } };
  const free = (fields: object) =>
    object('CSIStorageCapacity', 'free', { storageClassName: 'disks', nodeTopology: {}, ...fields });
  const selected = (name: string) => claim('data', {}, { annotations: { 'volume.kubernetes.io/selected-node': name } });
  const allowing = (...terms: object[][]) =>
    storageClass({ allowedTopologies: terms.map((matchLabelExpressions) => ({ matchLabelExpressions })) });
  const host = (name: string) => ({ key: HOST, values: [name] });
  const fast = { selector: { matchLabels: { speed: 'fast' } } };

  // biome-ignore format: one line for each case
  it.each([
    ['accepts a bound claim', [{ ...boundClaim('data'), status: { phase: 'Bound' } }, volume('data')], 'fits'],
    ['waits until the binding of a claim is complete', [claim('data', { volumeName: 'data' }), volume('data'), storageClass()], UNBOUND],
    ['waits for a claim without a class', [claim('data', { storageClassName: '' }), storageClass()], UNBOUND],
    ['does not bind a volume that is not available', [MANUAL, claim('data'), { ...volume('old'), status: { phase: 'Released' } }], NO_VOLUME],
    ['binds a volume that is reserved for the claim in any phase', [MANUAL, claim('data'), { ...volume('own', RESERVED), status: { phase: 'Bound' } }], 'fits'],
    ['takes no other volume if the reserved one is elsewhere', [MANUAL, claim('data'), volume('free'), volumeOn('b', 'own', RESERVED)], NO_VOLUME],
    ["binds a volume that matches the claim's selector", [MANUAL, claim('data', fast), volume('ssd', {}, { labels: { speed: 'fast' } })], 'fits'],
    ['does not bind one that does not match it', [MANUAL, claim('data', fast), volume('hdd')], NO_VOLUME],
    ['accepts the node that the claim has selected', [storageClass(), selected('a')], 'fits'],
    ['rejects the other nodes', [storageClass(), selected('b')], NO_VOLUME],
    ['provisions if one allowed topology matches', [claim('data'), allowing([host('b')], [host('a')])], 'fits'],
    ['needs all labels of an allowed topology', [claim('data'), allowing([host('a'), { key: ZONE, values: ['east'] }])], NO_VOLUME],
    ['matches no node with an empty topology', [claim('data'), allowing([])], NO_VOLUME],
    ['ignores the capacity of a driver that does not track it', [claim('data'), storageClass(), object('CSIDriver', DRIVER, { spec: {} })], 'fits'],
    ['needs no capacity for a claim without a size', [claim('data', { resources: {} }), storageClass(), TRACKING], 'fits'],
    ['uses capacity with an empty topology on every node', [claim('data'), storageClass(), TRACKING, free({ capacity: '6Gi' })], 'fits'],
    ['does not use capacity without a topology', [claim('data'), storageClass(), TRACKING, free({ capacity: '6Gi', nodeTopology: undefined })], NO_SPACE],
    ['does not use the capacity of another class', [claim('data'), storageClass(), TRACKING, free({ capacity: '6Gi', storageClassName: 'tapes' })], NO_SPACE],
    ['does not use an unknown capacity', [claim('data'), storageClass(), TRACKING, free({})], NO_SPACE],
    ['respects the maximum size of a volume', [claim('data'), storageClass(), TRACKING, free({ capacity: '9Gi', maximumVolumeSize: '5Gi' })], NO_SPACE],
  ])('%s', (_title, objects, expected) => {
    expect(filter(WITH_DATA, [node('a'), ...objects])).toEqual([expected]);
  });

  it('uses the claim of an ephemeral volume only if the pod owns it', () => {
    expect(filter(EPHEMERAL, [node('a'), storageClass(), claim('web-tmp', {}, OWNED)])).toEqual(['fits']);
    expect(filter(EPHEMERAL, [node('a'), storageClass(), claim('web-tmp')])).toEqual([unresolvable(NOT_OWNER)]);
  });

  const BOTH = pod('web', { volumes: [SCRATCH, ...mounting('data', 'logs').volumes] });
  it('serves the smaller claim first, even if the larger one then finds nothing', () => {
    const claims = [claim('data'), claim('logs', { ...asking('1Gi'), ...fast })];
    const volumes = [volume('ssd', {}, { labels: { speed: 'fast' } }), volume('hdd', size('9Gi'))];
    expect(filter(BOTH, [node('a'), MANUAL, ...claims, ...volumes])).toEqual(['fits']);
    expect(filter(BOTH, [node('a'), MANUAL, claim('data', fast), claim('logs', asking('1Gi')), ...volumes])).toEqual([
      NO_VOLUME,
    ]);
  });

  // The score is the share that stays free.
  // biome-ignore format: one line for each case
  it.each([
    ['the volumes of one class together', [volume('small'), volume('large', size('18Gi')), volume('huge', size('99Gi'))], 50],
    ['only existing volumes, if it finds some', [volume('only', size('8Gi')), TRACKING, free({ capacity: '99Gi' })], 25],
    ['all new volumes against the same capacity', [TRACKING, free({ capacity: '48Gi' })], 75],
    ['claims that exceed the capacity together as full', [TRACKING, free({ capacity: '6Gi' })], 0],
    ['nothing if the capacity is not tracked', [], 0],
  ])('scores %s', (_title, others, expected) => {
    const objects = [node('a'), storageClass(), claim('data'), claim('logs'), ...others];
    expect(score(BOTH, objects, { gates: { StorageCapacityScoring: true } })).toEqual([expected]);
  });

  it('does not score a pod without claims', () => {
    expect(score(pod('web'), [node('a')], { gates: { StorageCapacityScoring: true } })).toEqual([undefined]);
  });
});

describe('NodeVolumeLimits', () => {
  const { filter } = singlePlugin('NodeVolumeLimits');
  const FULL = 'Unschedulable: node(s) exceed max volume count';
  const EBS = 'ebs.csi.aws.com';
  const limits = (counts: Readonly<Record<string, number | undefined>>) => [
    node('a'),
    object('CSINode', 'a', {
      spec: { drivers: Object.entries(counts).map(([name, count]) => ({ name, allocatable: { count } })) },
    }),
  ];
  const DATA = [boundClaim('data'), volume('data')];
  const ebs = (volumeID: string) => ({ awsElasticBlockStore: { volumeID } });
  const inline = (source: object) => ({ volumes: [SCRATCH, { name: 'disk', ...source }] });
  const attached = (name: string, nodeName = 'a') =>
    object('VolumeAttachment', name, { spec: { attacher: DRIVER, nodeName, source: { persistentVolumeName: name } } });
  const LOGS = [boundClaim('logs'), volume('logs')];
  const VSPHERE = { 'csi.vsphere.vmware.com': 0 };

  // biome-ignore format: one line for each case
  it.each([
    ['has no limit for a driver without a count', WITH_DATA, [...limits({ [DRIVER]: undefined, [EBS]: 0 }), ...DATA], 'fits'],
    ['counts an attachment and its running pod once', WITH_DATA, [...limits({ [DRIVER]: 2 }), ...DATA, ...LOGS, attached('logs'), podOn('a', 'db', mounting('logs'))], 'fits'],
    ['adds up the volumes of all pods', WITH_DATA, [...limits({ [DRIVER]: 2 }), ...DATA, ...LOGS, claim('new'), storageClass(), podOn('a', 'db', mounting('logs', 'new'))], FULL],
    ['adds up pods and old attachments', WITH_DATA, [...limits({ [DRIVER]: 2 }), ...DATA, ...LOGS, volume('old'), attached('old'), podOn('a', 'db', mounting('logs'))], FULL],
    ['ignores attachments of other nodes and of unknown volumes', WITH_DATA, [...limits({ [DRIVER]: 1 }), ...DATA, ...LOGS, attached('logs', 'b'), attached('gone')], 'fits'],
    ['ignores a missing claim of a running pod', WITH_DATA, [...limits({ [DRIVER]: 1 }), ...DATA, podOn('a', 'db', mounting('gone'))], 'fits'],
    ['ignores a claim without a class', WITH_DATA, [...limits({ [DRIVER]: 0 }), claim('data', { storageClassName: '' }), storageClass()], 'fits'],
    ['ignores a volume that is not attached', WITH_DATA, [...limits({ [DRIVER]: 0 }), boundClaim('data'), volume('data', { csi: undefined, nfs: {} })], 'fits'],
    ['counts an inline cloud disk for its CSI driver', pod('web', inline(ebs('vol-1'))), limits({ [EBS]: 0 }), FULL],
    ['counts a cloud disk behind a claim', WITH_DATA, [...limits({ [EBS]: 0 }), boundClaim('data'), volume('data', { csi: undefined, ...ebs('vol-1') })], FULL],
    ['counts a claim of a cloud provisioner', WITH_DATA, [...limits({ [EBS]: 0 }), claim('data'), storageClass({ provisioner: 'kubernetes.io/aws-ebs' })], FULL],
    ['ignores an inline disk whose plugin has not migrated', pod('web', inline({ vsphereVolume: { volumePath: 'a' } })), limits(VSPHERE), 'fits'],
    ['ignores such a disk behind a claim', WITH_DATA, [...limits(VSPHERE), boundClaim('data'), volume('data', { csi: undefined, vsphereVolume: { volumePath: 'a' } })], 'fits'],
    ['ignores a claim of such a provisioner', WITH_DATA, [...limits(VSPHERE), claim('data'), storageClass({ provisioner: 'kubernetes.io/vsphere-volume' })], 'fits'],
    ['counts an ephemeral volume', EPHEMERAL, [...limits({ [DRIVER]: 0 }), claim('web-tmp', {}, OWNED), storageClass()], FULL],
    ['fails on a claim that the pod does not own', EPHEMERAL, [node('a'), claim('web-tmp')], `Error: running "NodeVolumeLimits" filter plugin: ${NOT_OWNER}`],
    ['fails on such a claim of a running pod', pod('db', mounting('data')), [...limits({ [DRIVER]: 9 }), ...DATA, claim('web-tmp'), podOn('a', 'web', EPHEMERAL.spec)], `Error: running "NodeVolumeLimits" filter plugin: ${NOT_OWNER}`],
  ])('%s', (_title, incoming, objects, expected) => {
    expect(filter(incoming, objects)).toEqual([expected]);
  });

  it.each([
    [true, true, [EBS], `Unschedulable: ${DRIVER} CSI driver is not installed on the node`],
    [true, true, [EBS, DRIVER], 'fits'],
    [true, false, [EBS], 'fits'],
    [false, true, [EBS], 'fits'],
  ])(
    'with VolumeLimitScaling %s and preventPodSchedulingIfMissing %s, checks a node with %j',
    (isOn, prevents, names, expected) => {
      const driver = object('CSIDriver', DRIVER, { spec: { preventPodSchedulingIfMissing: prevents } });
      const objects = [...limits(Object.fromEntries(names.map((name) => [name, 9]))), ...DATA, driver];
      expect(filter(WITH_DATA, objects, { gates: { VolumeLimitScaling: isOn } })).toEqual([expected]);
    },
  );
});

describe('VolumeRestrictions', () => {
  const { filter } = singlePlugin('VolumeRestrictions');
  const CONFLICT = 'Unschedulable: node(s) had no available disk';
  const rbd = (fields: object) => ({ rbd: { monitors: ['one', 'two'], image: 'orders', ...fields } });
  it.each([
    [rbd({ monitors: ['two', 'three'], pool: 'rbd' }), CONFLICT],
    [rbd({ readOnly: true }), CONFLICT],
    [rbd({ monitors: ['three'] }), 'fits'],
    [rbd({ pool: 'other' }), 'fits'],
    [{ iscsi: { iqn: 'orders' } }, 'fits'],
  ])('compares the monitors, pool and image of a writable Ceph disk with %j', (other, expected) => {
    const using = (source: object) => ({ volumes: [SCRATCH, { name: 'disk', ...source }] });
    expect(filter(pod('web', using(rbd({}))), [node('a'), podOn('a', 'db', using(other))])).toEqual([expected]);
  });

  it('rejects a pod whose claim is missing', () => {
    expect(filter(WITH_DATA, [node('a')])).toEqual([unresolvable('persistentvolumeclaim "data" not found')]);
  });

  it('preempts the user of a ReadWriteOncePod claim, and not the users of other volumes', () => {
    const objects = [
      node('a'),
      boundClaim('data', { accessModes: ['ReadWriteOncePod'] }),
      volume('data'),
      podOn('a', 'mail', { volumes: [SCRATCH, ...mounting('logs').volumes] }),
      podOn('a', 'db', mounting('data')),
    ];
    const urgent = pod('web', { priority: 1, ...mounting('data') });
    expect(explain(urgent, snapshotOf(objects), defaultConfiguration()).victims).toEqual(['default/db']);
  });
});

describe('VolumeZone', () => {
  const { filter } = singlePlugin('VolumeZone');
  const inZone = (zone: string) => [boundClaim('data'), volume('data', {}, { labels: { [ZONE]: zone } })];
  it.each([
    ['ignores a claim that waits for its first consumer', [claim('data'), storageClass()], 'fits'],
    [
      'rejects a claim of a missing class',
      [claim('data')],
      unresolvable('storageclass.storage.k8s.io "disks" not found'),
    ],
    ['rejects a volume of other zones', inZone('north__west'), unresolvable('node(s) had no available volume zone')],
    ['ignores a label with an empty zone', inZone('west__'), 'fits'],
  ])('%s', (_title, objects, expected) => {
    const web = pod('web', { volumes: [SCRATCH, ...mounting('data').volumes] });
    expect(filter(web, [node('a', { labels: { [ZONE]: 'east' } }), ...objects])).toEqual([expected]);
  });
});
