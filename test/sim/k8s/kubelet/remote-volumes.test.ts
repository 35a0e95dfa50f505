import { describe, expect, it } from 'vitest';
import type { CsiRequest } from '../../../../src/sim/k8s/api/protocols/csi.ts';
import { NFS_PORT, type NfsRequest } from '../../../../src/sim/k8s/client/nfs.ts';
import { at } from '../../../../src/sim/lib/fields.ts';
import { boundPair, CLAIMED, podWith } from './claims.ts';
import { failure } from './fake-api.ts';
import { POD_IP } from './fake-runtime.ts';
import { GI, gaps, LoneKubelet, objectOf, podOf } from './lone-kubelet.ts';

const SOCKET = '/var/lib/kubelet/plugins_registry/disk.sock';
const csi = { driver: 'disk', volumeHandle: 'h1' };
const UNIQUE_NAME = 'kubernetes.io/csi/disk^h1';
const TARGET = '/var/lib/kubelet/pods/web/volumes/kubernetes.io~csi/pv/mount';
const UNATTACHED = { attachRequired: false };

/** A node with the CSI driver `disk`. */
class StorageNode extends LoneKubelet {
  readonly csiCalls: (CsiRequest & { readonly second: number })[] = [];
  readonly failing = new Set<string>();
  readonly results: Record<string, object> = {
    GetInfo: { name: 'disk', endpoint: SOCKET },
    NodeGetInfo: { nodeId: 'id' },
    NodeGetCapabilities: { stages: true, expands: true },
  };

  /** @param driver  the spec of its CSIDriver, if it has one */
  constructor(driver?: object, volume: object = {}) {
    super();
    this.listen(0, (request: CsiRequest) => {
      this.csiCalls.push({ ...request, second: this.now });
      if (this.failing.has(request.method)) return { error: { code: 'Internal', message: 'broken' } };
      return { result: this.results[request.method] ?? {} };
    });
    this.put(...boundPair({ csi, ...volume }));
    if (driver !== undefined) this.put(objectOf('CSIDriver', 'disk', { spec: driver }));
  }

  plugIn(): this {
    this.act((io) => io.listenAt(SOCKET));
    return this.run(0.3);
  }

  use(volume: object = CLAIMED, spec: object = {}, name = 'web'): this {
    return this.put(podWith(volume, spec, name)).run(1);
  }

  asked(method: string) {
    return this.csiCalls.filter((request) => request.method === method);
  }

  /** The calls about volumes, as `Stage Publish`. */
  steps(): string {
    return this.csiCalls.flatMap(({ method }) => /^Node(\w+)Volume$/.exec(method)?.[1] ?? []).join(' ');
  }
}

describe('a CSI driver', () => {
  const drivers = (node: LoneKubelet) => at(node.api.objects.get('csinodes/node'), 'spec', 'drivers');

  it('is listed in the CSINode, beside others, while its socket exists', () => {
    const node = new StorageNode().put(
      objectOf('CSINode', 'node', { spec: { drivers: [{ name: 'other' }, { name: 'disk' }] } }),
    );
    node.patch('nodes/node', { metadata: { annotations: { 'csi.volume.kubernetes.io/nodeid': '{"other":"o"}' } } });
    node.results['NodeGetInfo'] = { nodeId: 'id', maxVolumes: 3, topology: { zone: 'a' } };
    const entry = { name: 'disk', nodeID: 'id', topologyKeys: ['zone'], allocatable: { count: 3 } };
    expect(drivers(node.plugIn())).toEqual([{ name: 'other' }, entry]);
    const annotations = { 'csi.volume.kubernetes.io/nodeid': '{"other":"o","disk":"id"}' };
    expect(node.node.metadata).toMatchObject({ labels: { zone: 'a' }, annotations });
    node.act((io) => io.removeFile(SOCKET));
    expect(drivers(node.run(1))).toEqual([{ name: 'other' }]);
  });

  it.each(['GetInfo', 'NodeGetInfo', 'POST csinodes'])('is asked again with a growing delay while %s fails', (step) => {
    const node = new StorageNode();
    node.failing.add(step);
    node.api.answers.set(step, () => failure(500));
    expect(gaps(node.plugIn().run(2).asked('GetInfo'))).toEqual([0.5, 1]);
    node.failing.clear();
    node.api.answers.clear();
    expect(drivers(node.run(2))).toEqual([{ name: 'disk', nodeID: 'id', topologyKeys: null }]);
    expect(node.api.objects.get('csinodes/node')?.metadata.ownerReferences).toMatchObject([
      { uid: node.node.metadata.uid },
    ]);
    const reports = node.asked('NotifyRegistrationStatus').map((request) => at(request, 'arguments', 'error') === '');
    expect(reports).toEqual(step === 'GetInfo' ? [true] : [false, false, false, true]);
  });
});

describe('a CSI volume', () => {
  it('is reported as in use, mounted once it is attached, and released with its last pod', () => {
    const node = new StorageNode().plugIn().use().use(CLAIMED, {}, 'second');
    expect([node.node.status?.volumesInUse, node.steps(), node.running()]).toEqual([[UNIQUE_NAME], '', []]);
    expect(
      node
        .patch('nodes/node', { status: { volumesAttached: [{ name: 'other' }] } })
        .run(2)
        .steps(),
    ).toBe('');
    node.patch('nodes/node', { status: { volumesAttached: [{ name: UNIQUE_NAME }] } }).run(6);
    expect([node.steps(), node.running().sort()]).toEqual([
      expect.stringMatching(/^Stage Publish .*Publish$/),
      ['second', 'web'],
    ]);
    expect(node.asked('NodePublishVolume').map((request) => request.arguments)).toContainEqual({
      volumeId: 'h1',
      stagingPath: expect.stringMatching(/globalmount$/),
      targetPath: TARGET,
      readOnly: false,
      attributes: { 'csi.storage.k8s.io/pod.namespace': 'default' },
    });
    node.csiCalls.length = 0;
    expect([node.terminate().run(3).steps(), node.node.status?.volumesInUse]).toEqual(['Unpublish', [UNIQUE_NAME]]);
    node.restart(() => node.remove('pods/second')).run(3);
    expect([node.steps(), node.node.status?.volumesInUse ?? []]).toEqual(['Unpublish Unpublish Unstage', []]);
  });

  it('that is never attached times out without an event, and is released when no pod waits for it', () => {
    const node = new StorageNode().plugIn().use();
    expect([120, 5].map((seconds) => node.run(seconds).logged('unattached volumes=[data]').length)).toEqual([0, 1]);
    expect(node.warnings()).toEqual([]);
    expect(node.use(CLAIMED, {}, 'second').terminate().run(3).node.status?.volumesInUse).toEqual([UNIQUE_NAME]);
    expect(node.terminate(30, 'second').run(3).node.status?.volumesInUse ?? []).toEqual([]);
  });

  it('is not staged if the driver does not stage', () => {
    const node = new StorageNode(UNATTACHED);
    node.results['NodeGetCapabilities'] = { stages: false };
    expect(node.plugIn().use().terminate().run(3).steps()).toBe('Publish Unpublish');
  });

  it.each([
    ['NodeGetCapabilities', 'MountDevice', 'broken'],
    ['NodeStageVolume', 'MountDevice', 'broken'],
    ['NodePublishVolume', 'SetUp', 'broken'],
    ['GetInfo', 'MountDevice', 'not found in the list of registered CSI drivers'],
  ])('holds up its pod while %s fails', (method, operation, why) => {
    const node = new StorageNode(UNATTACHED);
    node.failing.add(method);
    expect(node.plugIn().use().events('FailedMount')[0]).toMatch(
      new RegExp(`^MountVolume.${operation} failed for volume "pv" : .*${why}$`),
    );
    expect(node.running()).toEqual([]);
    node.failing.clear();
    expect(node.run(5).running()).toEqual(['web']);
  });

  it('keeps its pod Terminating until it is unmounted', () => {
    const node = new StorageNode(UNATTACHED).plugIn().use();
    node.failing.add('NodeUnpublishVolume');
    expect(gaps(node.terminate().run(6).asked('NodeUnpublishVolume'))).toEqual([0.5, 1, 2]);
    expect([node.has('pods/web'), node.logged('desc = broken').length]).toEqual([true, 4]);
    node.failing.clear();
    expect(node.run(6).has('pods/web')).toBe(false);
  });

  it.each([
    [undefined, ['(no CSIDriver object)']],
    [{}, ['(only supports ["Persistent"])']],
    [{ volumeLifecycleModes: ['Ephemeral'] }, []],
  ])('in the pod itself needs the lifecycle mode Ephemeral: %j', (driver, errors) => {
    const node = new StorageNode(driver).plugIn().use({ csi: { driver: 'disk', readOnly: true } });
    expect(node.events('FailedMount').slice(0, 1)).toEqual(errors.map((error) => expect.stringContaining(error)));
    const attributes = { 'csi.storage.k8s.io/ephemeral': 'true' };
    const call = {
      arguments: { volumeId: expect.stringMatching(/^csi-\w{64}$/), stagingPath: '', readOnly: true, attributes },
    };
    expect(node.asked('NodePublishVolume')).toMatchObject(errors.length === 0 ? [call] : []);
  });

  const typed = { csi: { ...csi, fsType: 'ext4', readOnly: true } };
  it.each([
    [undefined, typed, false, 7],
    [undefined, {}, false, 0],
    [undefined, { ...typed, accessModes: ['ReadWriteMany'] }, false, 0],
    ['None', typed, false, 0],
    ['File', {}, false, 7],
    ['File', {}, true, 0],
  ])('with the fsGroupPolicy %s, %j and readOnly %s has the group %i', (fsGroupPolicy, volume, readOnly, gid) => {
    const node = new StorageNode({ ...UNATTACHED, fsGroupPolicy }, volume).plugIn();
    node.write(`${TARGET}/file`, '');
    node.use({ persistentVolumeClaim: { claimName: 'claim', readOnly } }, { securityContext: { fsGroup: 7 } });
    expect(node.act((io) => io.readNode(`${TARGET}/file`))?.gid ?? 0).toBe(gid);
    expect(node.asked('NodePublishVolume')).toMatchObject([{ arguments: { readOnly } }]);
  });

  describe('that has grown', () => {
    const grow = (node: StorageNode) => node.patch('persistentvolumes/pv', { spec: { capacity: { storage: '2Gi' } } });
    const size = (node: StorageNode) =>
      at(node.api.objects.get('persistentvolumeclaims/claim'), 'status', 'capacity', 'storage');

    it.each([
      [true, '2Gi'],
      [false, '1Gi'],
    ])('is enlarged when it is mounted, if the driver can: %s', (expands, expected) => {
      const node = grow(new StorageNode(UNATTACHED));
      node.results['NodeGetCapabilities'] = { expands };
      expect(size(node.plugIn().use())).toBe(expected);
    });

    it('is enlarged while its pod runs, and its claim says so only after a success', () => {
      const node = grow(new StorageNode(UNATTACHED).plugIn().use());
      node.failing.add('NodeExpandVolume');
      expect([size(node.run(90)), node.warnings()]).toEqual([
        '1Gi',
        [expect.stringMatching(/^VolumeResizeFailed: .*broken$/)],
      ]);
      node.failing.clear();
      expect(size(node.run(90))).toBe('2Gi');
      expect(node.asked('NodeExpandVolume')).toMatchObject(Array(2).fill({ arguments: { sizeBytes: 2 * GI } }));
      expect(node.events('FileSystemResizeSuccessful')).toEqual(
        Array(2).fill(expect.stringContaining('succeeded for volume "pv"')),
      );
    });
  });
});

describe('an NFS share', () => {
  const nfs = { server: POD_IP, path: '/share', readOnly: true };
  const mounts = (node: LoneKubelet) =>
    node.act((io) => [...io.mounts().values()].map(({ readOnly }) => readOnly === true));
  const served = (volume: object) => {
    const node = new LoneKubelet().put(...boundPair({ nfs }));
    node.listen(NFS_PORT, ({ export: path }: NfsRequest) =>
      path === '/share' ? { host: 'pods', path } : { refusal: 'access denied by server' },
    );
    return node.put(podWith(volume)).run(1);
  };

  it('is mounted as soon as the share before it, so that a pod with two starts without a retry', () => {
    const node = new LoneKubelet();
    node.listen(NFS_PORT, ({ export: path }: NfsRequest) => ({ host: 'pods', path }));
    const volumeMounts = ['a', 'b'].map((name) => ({ name, mountPath: `/${name}` }));
    const volumes = ['a', 'b'].map((name) => ({ name, nfs }));
    node.put(podOf('web', { volumeMounts }, { volumes })).run(1);
    expect([mounts(node), node.running()]).toEqual([[true, true], ['web']]);
  });

  it.each([
    [{ nfs }, true],
    [{ nfs: { ...nfs, readOnly: false } }, false],
    [CLAIMED, false],
  ])('%j is mounted for the life of its pod; read-only: %s', (volume, isReadOnly) => {
    const node = served(volume);
    expect([mounts(node), node.running()]).toEqual([[isReadOnly], ['web']]);
    expect(
      mounts(
        node
          .put(podWith(volume, {}, 'second'))
          .terminate()
          .run(3),
      ),
    ).toEqual([isReadOnly]);
    expect(mounts(node.remove('pods/second').run(5))).toEqual([]);
  });

  it('that the server refuses holds up the pod', () => {
    const node = served({ nfs: { ...nfs, path: '/other' } });
    expect([node.events('FailedMount')[0], node.running()]).toEqual([
      expect.stringContaining('access denied by server'),
      [],
    ]);
  });
});
