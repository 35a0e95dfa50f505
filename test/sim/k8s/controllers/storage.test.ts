import { describe, expect, it } from 'vitest';
import type { Node, PersistentVolume, PersistentVolumeClaim } from '../../../../src/sim/k8s/api/types.ts';
import { createCluster, type TestCluster } from './cluster.ts';

function volume(name: string, storage: string, spec: object = {}): object {
  const common = { capacity: { storage }, accessModes: ['ReadWriteOnce'], hostPath: { path: `/data/${name}` } };
  return { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name }, spec: { ...common, ...spec } };
}
function claim(name: string, storage: string, spec: object = {}): object {
  const common = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } };
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec: { ...common, ...spec } };
}
function storageClass(name: string, more: object): object {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner: 'example.com/disk',
    ...more,
  };
}
const CSI = { driver: 'disk.example.com', volumeHandle: 'one' };
const claimed = (c: TestCluster, name: string) => c.get<PersistentVolumeClaim>(`persistentvolumeclaim/${name}`);
const volumed = (c: TestCluster, name: string) => c.get<PersistentVolume>(`persistentvolume/${name}`);

describe('a claim', () => {
  it('is bound to the smallest suitable volume, which is Released when the claim is deleted', () => {
    const c = createCluster();
    c.create(volume('large', '10Gi'));
    c.create(volume('small', '2Gi'));
    c.create(volume('tiny', '500Mi'));
    c.run(1);
    expect(volumed(c, 'large')?.status?.phase).toBe('Available');
    c.create(claim('data', '1Gi', { storageClassName: '' }));
    c.until(() => claimed(c, 'data')?.status?.phase === 'Bound');
    expect(claimed(c, 'data')).toMatchObject({
      metadata: {
        annotations: { 'pv.kubernetes.io/bind-completed': 'yes', 'pv.kubernetes.io/bound-by-controller': 'yes' },
      },
      spec: { volumeName: 'small' },
      status: { accessModes: ['ReadWriteOnce'], capacity: { storage: '2Gi' } },
    });
    expect(volumed(c, 'small')).toMatchObject({
      spec: { claimRef: { name: 'data', namespace: 'default' } },
      status: { phase: 'Bound' },
    });
    expect(c.writesIn(60)).toEqual([]);
    c.delete('persistentvolumeclaim/data');
    c.until(() => claimed(c, 'data') === undefined && volumed(c, 'small')?.status?.phase === 'Released');
    expect(c.writesIn(60)).toEqual([]);
  });

  it('reports why it is Pending: no class, no pod yet, no provisioner, or an unknown class', () => {
    const c = createCluster();
    c.create(storageClass('slow', {}));
    c.create(storageClass('local', { volumeBindingMode: 'WaitForFirstConsumer' }));
    c.create(claim('none', '1Gi'));
    c.create(claim('waiting', '1Gi', { storageClassName: 'local' }));
    c.create(claim('external', '1Gi', { storageClassName: 'slow' }));
    c.create(claim('lost', '1Gi', { storageClassName: 'gone' }));
    c.run(2);
    const first = (name: string) => c.events(`persistentvolumeclaim/${name}`)[0];
    expect(first('none')).toMatch(
      /^Normal FailedBinding no persistent volumes available for this claim and no storage class is set/,
    );
    expect(first('waiting')).toMatch(
      /^Normal WaitForFirstConsumer waiting for first consumer to be created before binding/,
    );
    expect(first('external')).toMatch(
      /^Normal ExternalProvisioning Waiting for a volume to be created either by the external provisioner 'example.com\/disk' or manually/,
    );
    expect(first('lost')).toMatch(/^Warning ProvisioningFailed storageclass.storage.k8s.io "gone" not found/);
    expect(claimed(c, 'waiting')?.status?.phase).toBe('Pending');
    c.create(volume('late', '1Gi'));
    c.until(() => claimed(c, 'none')?.status?.phase === 'Bound');
  });

  it('is Lost when its volume is deleted', () => {
    const c = createCluster();
    c.create(volume('one', '1Gi'));
    c.create(claim('data', '1Gi', { storageClassName: '' }));
    c.until(() => claimed(c, 'data')?.status?.phase === 'Bound');
    c.delete('persistentvolume/one');
    c.patch('persistentvolume/one', { metadata: { finalizers: null } });
    c.until(() => claimed(c, 'data')?.status?.phase === 'Lost');
    expect(c.events('persistentvolumeclaim/data').at(-1)).toMatch(
      /^Warning ClaimLost Bound claim has lost its PersistentVolume/,
    );
  });

  it('with WaitForFirstConsumer is bound to the volume the scheduler chose', () => {
    const c = createCluster();
    c.create(
      storageClass('local', { provisioner: 'kubernetes.io/no-provisioner', volumeBindingMode: 'WaitForFirstConsumer' }),
    );
    const nodeSelectorTerms = [
      { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-2'] }] },
    ];
    c.create(volume('disk', '1Gi', { storageClassName: 'local', nodeAffinity: { required: { nodeSelectorTerms } } }));
    c.create(claim('data', '1Gi', { storageClassName: 'local' }));
    c.run(2);
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    c.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'db' },
      spec: { volumes, containers: [{ name: 'main', image: 'db:1' }] },
    });
    c.until(() => claimed(c, 'data')?.status?.phase === 'Bound', 30);
    c.until(() => c.pods()[0]?.status?.phase === 'Running', 30);
    expect(c.pods()[0]?.spec.nodeName).toBe('node-2');
  });
});

describe('the binder', () => {
  const MANY = { accessModes: ['ReadWriteOnce', 'ReadWriteMany'] };
  const RESERVED = { claimRef: { namespace: 'default', name: 'data' } };

  it.each([
    ['fewer access modes to a smaller size', MANY, {}],
    ['a free volume to a reserved one without the access mode', { ...RESERVED, accessModes: ['ReadOnlyMany'] }, {}],
    ['a reserved volume to a smaller one', {}, RESERVED],
    ['a volume without an attributes class', { hostPath: undefined, csi: CSI, volumeAttributesClassName: 'gold' }, {}],
  ])('prefers %s', (_what, small, large) => {
    const c = createCluster();
    c.create(volume('small', '1Gi', small));
    c.create(volume('large', '9Gi', large));
    c.run(1);
    c.create(claim('data', '1Gi'));
    c.run(2);
    expect(claimed(c, 'data')?.spec.volumeName).toBe('large');
  });

  it('reports the attributes class of a bound claim, and one that does not match', () => {
    const c = createCluster();
    const gold = { volumeAttributesClassName: 'gold' };
    c.create(volume('disk', '1Gi', { hostPath: undefined, csi: CSI, ...gold }));
    c.create(claim('plain', '1Gi', { volumeName: 'disk' }));
    c.run(1);
    c.create(claim('data', '1Gi', gold));
    c.run(2);
    expect(c.events('persistentvolumeclaim/plain').join()).toContain('volumeAttributesClassName does not match');
    expect(claimed(c, 'data')?.status).toMatchObject({ currentVolumeAttributesClassName: 'gold' });
  });

  it('gives a waiting claim a class that becomes the default by the beta annotation', () => {
    const c = createCluster();
    c.create(claim('data', '1Gi'));
    const annotations = { 'storageclass.beta.kubernetes.io/is-default-class': 'true' };
    c.create(storageClass('late', { metadata: { name: 'late', annotations } }));
    c.run(2);
    expect(claimed(c, 'data')?.spec.storageClassName).toBe('late');
  });

  it.each([
    ['kubernetes.io/aws-ebs', "by the external provisioner 'ebs.csi.aws.com'"],
    ['kubernetes.io/glusterfs', 'ProvisioningFailed no volume plugin matched name: kubernetes.io/glusterfs'],
    ['kubernetes.io/nfs', 'ProvisioningFailed no provisionable volume plugin matched'],
  ])('knows the built-in provisioner %s', (provisioner, message) => {
    const c = createCluster();
    c.create(storageClass('old', { provisioner }));
    c.create(claim('data', '1Gi', { storageClassName: 'old' }));
    c.run(2);
    expect(c.events('persistentvolumeclaim/data').join()).toContain(message);
  });

  it.each([
    ['Delete', { hostPath: { path: '/tmp/disk' } }, undefined],
    ['Delete', {}, 'Failed host_path deleter only supports /tmp/.+ but received provided /data/disk'],
    ['Delete', { hostPath: undefined, csi: CSI }, 'Released '],
    ['Recycle', {}, 'Failed not simulated: the reclaim policy Recycle'],
    ['Recycle', { hostPath: undefined, csi: CSI }, 'Failed No recycler plugin found for the volume!'],
  ])('applies the policy %s to %j', (persistentVolumeReclaimPolicy, source, outcome) => {
    const c = createCluster();
    c.create(volume('disk', '1Gi', { persistentVolumeReclaimPolicy, ...source }));
    c.create(claim('data', '1Gi'));
    c.until(() => claimed(c, 'data')?.status?.phase === 'Bound');
    c.delete('persistentvolumeclaim/data');
    c.run(3);
    const status = volumed(c, 'disk')?.status;
    expect(status && `${status.phase} ${status['message'] ?? ''}`).toBe(outcome);
  });

  it('names the pod that the claim of an ephemeral volume waits for', () => {
    const c = createCluster();
    c.create(storageClass('late', { volumeBindingMode: 'WaitForFirstConsumer' }));
    const spec = {
      storageClassName: 'late',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    };
    const volumes = [{ name: 'v', ephemeral: { volumeClaimTemplate: { spec } } }];
    const pod = { schedulerName: 'absent', volumes, containers: [{ name: 'main', image: 'db:1' }] };
    c.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db' }, spec: pod });
    c.run(2);
    expect(c.events('persistentvolumeclaim/db-v').join()).toContain('waiting for pod db to be scheduled');
  });

  it('releases a provisioned volume whose claim got another one', () => {
    const c = createCluster();
    c.create(volume('first', '1Gi'));
    c.create(claim('data', '1Gi'));
    c.until(() => claimed(c, 'data')?.status?.phase === 'Bound');
    const spec = { claimRef: volumed(c, 'first')?.spec.claimRef, persistentVolumeReclaimPolicy: 'Delete' };
    const annotations = { 'pv.kubernetes.io/provisioned-by': 'example.com/disk' };
    c.create({ ...volume('second', '1Gi', spec), metadata: { name: 'second', annotations } });
    c.run(2);
    expect(volumed(c, 'second')?.status?.phase).toBe('Released');
  });
});

describe('a CSI volume', () => {
  const podWith = (source: object) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { nodeName: 'node-1', containers: [{ name: 'c', image: 'nginx' }], volumes: [{ name: 'v', ...source }] },
  });
  const withClaim = () => {
    const c = createCluster();
    c.create(volume('one', '1Gi', { hostPath: undefined, csi: CSI }));
    c.create(claim('web-v', '1Gi', { storageClassName: '' }));
    c.until(() => claimed(c, 'web-v')?.status?.phase === 'Bound');
    return c;
  };

  it('is reported after two minutes without an attacher', () => {
    const c = withClaim();
    c.create(podWith({ persistentVolumeClaim: { claimName: 'web-v' } }));
    c.run(125);
    expect(c.events('pod/web')).toContain(
      'Warning FailedAttachVolume AttachVolume.Attach failed for volume "one" : timed out waiting for external-attacher of disk.example.com CSI driver to attach volume one',
    );
  });

  it('is listed in the status of its own node only, and detached when the node reports it as unmounted', () => {
    const c = withClaim();
    const attached = (node: string) => c.get<Node>(`node/${node}`)?.status?.volumesAttached?.map(({ name }) => name);
    const name = 'kubernetes.io/csi/disk.example.com^one';
    c.create(podWith({ persistentVolumeClaim: { claimName: 'web-v' } }));
    c.run(1);
    const attachment = `volumeattachment/${c.list('volumeattachments', '')[0]?.metadata.name}`;
    c.patch(attachment, { status: { attached: true } }, 'status');
    c.patch('node/node-1', { status: { volumesInUse: [name] } }, 'status');
    c.delete('pod/web', { gracePeriodSeconds: 0 });
    c.run(1);
    expect([attached('node-1'), attached('node-2')]).toEqual([[name], undefined]);
    c.patch('node/node-1', { status: { volumesInUse: null } }, 'status');
    c.run(1);
    expect(c.get(attachment)).toBeUndefined();
  });

  it('is not attached for an ephemeral volume whose pod does not own the claim', () => {
    const c = withClaim();
    c.create(podWith({ ephemeral: { volumeClaimTemplate: { spec: claimed(c, 'web-v')?.spec } } }));
    c.run(5);
    expect(c.events('pod/web').join()).toContain('(pod is not owner)');
    expect(c.ask('GET', '/apis/storage.k8s.io/v1/volumeattachments').body).toMatchObject({ items: [] });
  });
});

it('says which unscheduled pod a claim waits for', () => {
  const c = createCluster();
  c.create(storageClass('late', { volumeBindingMode: 'WaitForFirstConsumer' }));
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }];
  const spec = { schedulerName: 'none', containers: [{ name: 'c', image: 'nginx' }], volumes };
  c.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec });
  c.create(claim('data', '1Gi', { storageClassName: 'late' }));
  c.run(1);
  expect(c.events('persistentvolumeclaim/data').join()).toContain(
    'WaitForPodScheduled waiting for pod web to be scheduled',
  );
});
