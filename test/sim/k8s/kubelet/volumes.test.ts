import { describe, expect, it } from 'vitest';
import { at } from '../../../../src/sim/lib/fields.ts';
import { boundPair, CLAIMED, podWith } from './claims.ts';
import { failure } from './fake-api.ts';
import { containerOf, GI, gaps, LoneKubelet, MI, objectOf, podOf } from './lone-kubelet.ts';

const local = { path: '/disk' };
const hostPath = { path: '/disk' };
const settings = objectOf('ConfigMap', 'settings', { data: { a: 'one', b: 'two' } });
const configMap = { name: 'settings' };

const prepared = () => new LoneKubelet({ files: { '/disk/file': 'kept' } }).put(settings);
const mountOf = (node: LoneKubelet) =>
  node.container().config.mounts.find(({ containerPath }) => containerPath === '/data')!;
const fileOf = (node: LoneKubelet, name: string) => node.read(`${mountOf(node).hostPath}/${name}`);

/** `mode uid:gid` of a file in the volume; of projected files, that of the link's target. */
function accessOf(node: LoneKubelet, name = ''): string {
  const { hostPath: directory } = mountOf(node);
  const data = name === '' ? undefined : node.act((io) => io.readNode(`${directory}/..data`))?.target;
  const path = [directory, data, name].filter(Boolean).join('/');
  const { mode = 0o644, uid = 0, gid = 0 } = node.act((io) => io.readNode(path)) ?? {};
  return `${mode.toString(8)} ${uid}:${gid}`;
}

function expectHeldUp(node: LoneKubelet, error: string): void {
  expect(node.run(1).running()).toEqual([]);
  expect([...node.events('FailedMount'), ...node.logged('failed to process volumes')][0]).toContain(error);
}

it.each([
  ['kube-root-ca.crt', [0, 0, 1, 2]],
  ['other', [1, 2, 3, 4]],
])('after each attempt to mount the missing ConfigMap %s, the log has %j errors', (name, errors) => {
  const node = new LoneKubelet().put(podWith({ configMap: { name } }));
  // The attempts are 0.5, 1 and 2 seconds apart.
  const counts = [0.3, 0.5, 1, 2].map((seconds) => node.run(seconds).logged(`configmap "${name}" not found`).length);
  expect(counts).toEqual(errors);
});

describe('a pod waits', () => {
  // biome-ignore format: one line for each case
  it.each([
    [{ emptyDir: { medium: 'Tape' } }, 'unknown storage medium "Tape"'],
    [{ emptyDir: { medium: 'HugePages-2Mi' } }, 'not simulated: huge pages'],
    [{ iscsi: {} }, 'not simulated: volumes of type iscsi'],
    [{ projected: { sources: [{}, { clusterTrustBundle: { name: 'none' } }] } }, 'clustertrustbundle.certificates.k8s.io "none" not found'],
    [{ hostPath: { path: '/none', type: 'Directory' } }, '/none is not a directory'],
    [{ hostPath: { path: '/disk', type: 'File' } }, '/disk is not a file'],
    [{ hostPath: { path: '/none/file', type: 'FileOrCreate' } }, 'open /none/file: no such file or directory'],
    [{ secret: { secretName: 'none' } }, 'secret "none" not found'],
    [{ configMap: { ...configMap, items: [{ key: 'c', path: 'c' }] } }, 'references non-existent config key: c'],
    [CLAIMED, 'failed to fetch PVC from API server: persistentvolumeclaims "claim" not found'],
  ])('for the volume %j', (volume, error) => expectHeldUp(prepared().put(podWith(volume)), error));

  const elsewhere = { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator: 'Exists' }] }] } };
  // biome-ignore format: one line for each case
  it.each([
    [{ local, nodeAffinity: elsewhere }, 'NodeAffinity check failed for volume "pv" : no matching NodeSelectorTerms'],
    [{ local: { path: '/none' } }, 'NewMounter initialization failed for volume "pv" : path "/none" does not exist'],
    [{ local: { path: '/disk/file' } }, 'only directory and block device are supported'],
    [{ hostPath, mountOptions: ['ro'] }, 'mount options are not supported for this volume type'],
    [{ local, mountOptions: ['noexec'] }, 'not simulated: the mount option noexec'],
    [{ local, volumeMode: 'Block' }, 'volume data has volumeMode Block, but is specified in volumeMounts'],
    [{ iscsi: {} }, 'not simulated: persistent volumes other than'],
  ])('for the PersistentVolume %j', (spec, error) => expectHeldUp(prepared().put(...boundPair(spec), podWith(CLAIMED)), error));

  const deletionTimestamp = '2026-01-01T00:00:00Z';
  it.each([
    [{ status: { phase: 'Pending' } }, 'PVC is not bound'],
    [{ spec: { volumeName: 'gone' } }, 'failed to fetch PV gone from API server: persistentvolumes "gone" not found'],
    [{ metadata: { deletionTimestamp } }, 'PVC is being deleted'],
  ])('for a claim with %j', (patch, error) => {
    const node = prepared()
      .put(...boundPair({ local }))
      .patch('persistentvolumeclaims/claim', patch);
    expectHeldUp(node.put(podWith(CLAIMED)), error);
  });

  it('for an ephemeral volume whose claim belongs to somebody else', () => {
    const [volume, claim] = boundPair({ local });
    const foreign = { ...claim!, metadata: { ...claim!.metadata, name: 'web-data' } };
    expectHeldUp(prepared().put(volume!, foreign, podWith({ ephemeral: {} })), 'was not created for pod');
  });

  it.each([
    ['reset' as const, 'failed to sync configmap cache: timed out'],
    [failure(403, 'no relationship'), 'no relationship'],
  ])('for an optional ConfigMap that it cannot read: %j', (answer, error) => {
    const node = prepared();
    node.api.answers.set('GET configmaps/settings', () => answer);
    expectHeldUp(node.put(podWith({ configMap: { ...configMap, optional: true } })).run(12), error);
  });

  it('neither for unused volumes nor for a deleted claim that is still protected', () => {
    const node = prepared().put(...boundPair({ local }));
    node.patch('persistentvolumeclaims/claim', {
      metadata: { deletionTimestamp, finalizers: ['kubernetes.io/pvc-protection'] },
    });
    const volumes = [
      { name: 'a', iscsi: {} },
      { name: 'b', persistentVolumeClaim: { claimName: 'none' } },
      { name: 'c', csi: { driver: 'none' } },
    ];
    node.put(
      podWith(CLAIMED),
      podOf('unused', {}, { volumes }),
      podWith({ image: { reference: 'app:1' } }, {}, 'image'),
    );
    expect([node.run(1).running().sort(), node.warnings()]).toEqual([['image', 'unused', 'web'], []]);
  });

  it.each([
    [{ local, accessModes: ['ReadWriteOncePod'] }, ['web']],
    [{ local }, ['web', 'second']],
    [{ hostPath, accessModes: ['ReadWriteOncePod'] }, ['web', 'second']],
  ])('until the other user of %j has finished, only if the kubelet can know of it', (spec, running) => {
    const node = prepared()
      .put(...boundPair(spec), podWith(CLAIMED, { restartPolicy: 'Never' }))
      .run(1);
    expect(
      node
        .put(podWith(CLAIMED, {}, 'second'))
        .run(1)
        .running(),
    ).toEqual(running);
    expect(node.exit('web', 0).run(5).running()).toEqual(['second']);
  });
});

describe('a mounted volume', () => {
  const token = { projected: { sources: [{ serviceAccountToken: { path: 'a' } }] } };
  const fsGroup = 7;

  // biome-ignore format: one line for each case
  it.each([
    [{ emptyDir: {} }, {}, '', '777 0:0'],
    [{ emptyDir: { medium: 'Memory' } }, {}, '', '1777 0:0'],
    [{ emptyDir: {} }, { fsGroup }, '', '2777 0:7'],
    [{ configMap }, {}, '', '777 0:0'],
    [{ configMap: { ...configMap, defaultMode: 0o400 } }, { fsGroup }, 'a', '440 0:7'],
    [{ configMap: { ...configMap, items: [{ key: 'b', path: 'a', mode: 0o500 }] } }, {}, 'a', '500 0:0'],
    [token, {}, 'a', '644 0:0'],
    [token, { runAsUser: 5 }, 'a', '600 5:0'],
    [token, { fsGroup }, 'a', '640 0:7'],
    [CLAIMED, { fsGroup }, 'file', '664 0:7'],
    [{ persistentVolumeClaim: { claimName: 'claim', readOnly: true } }, { fsGroup }, 'file', '644 0:0'],
    [{ hostPath }, { fsGroup }, 'file', '644 0:0'],
  ])('%j in a pod with %j gives "%s" the access %s', (volume, securityContext, name, access) => {
    const node = prepared().put(...boundPair({ local }), podWith(volume, { securityContext }));
    expect(accessOf(node.run(1), name)).toBe(access);
  });

  it.each([
    ['OnRootMismatch', 0o2770, 7, '644 0:0'],
    ['OnRootMismatch', 0o770, 7, '664 0:7'],
    ['OnRootMismatch', 0o2770, 8, '664 0:7'],
    ['Always', 0o2770, 7, '664 0:7'],
  ])(
    'with the policy %s and a root with mode %i and group %i has files with %s',
    (fsGroupChangePolicy, mode, gid, access) => {
      const node = prepared().put(...boundPair({ local }));
      node.act((io) => io.writeNode('/disk', { kind: 'directory', mode, uid: 0, gid, target: '', modifiedMs: 0 }));
      node.put(podWith(CLAIMED, { securityContext: { fsGroup, fsGroupChangePolicy } }));
      expect(accessOf(node.run(1), 'file')).toBe(access);
    },
  );

  it('keeps a token readable for all if the containers have different users', () => {
    const initContainers = [containerOf('init', { command: ['exit', '0'], securityContext: { runAsUser: 6 } })];
    const node = prepared().put(podWith(token, { initContainers, securityContext: { runAsUser: 5 } }));
    expect(accessOf(node.run(3), 'a')).toBe('644 0:0');
  });

  it.each([
    [{}, {}, false],
    [{ mountOptions: ['ro'] }, {}, true],
    [{}, { 'volume.beta.kubernetes.io/mount-options': 'sync,ro' }, true],
  ])('of a PersistentVolume with %j and %j is read-only: %s', (spec, annotations, readOnly) => {
    const node = prepared().put(...boundPair({ local, ...spec }, { annotations }), podWith(CLAIMED));
    expect(mountOf(node.run(1))).toMatchObject({ hostPath: '/disk', readOnly });
  });

  it.each([
    [{ sizeLimit: '1Mi' }, MI],
    [{}, 4 * GI - 100 * MI],
  ])('in memory with %j has room for %i bytes', (limit, sizeBytes) => {
    const node = prepared()
      .put(podWith({ emptyDir: { medium: 'Memory', ...limit } }))
      .run(1);
    expect(node.act((io) => io.diskSpace(mountOf(node).hostPath)).sizeBytes).toBe(sizeBytes);
  });

  it('follows its ConfigMap, except with a subPath, and keeps its files while the API server is away', () => {
    const node = prepared()
      .put(podWith({ configMap }), podWith({ configMap }, {}, 'part', { subPath: 'a' }))
      .run(1);
    const part = node.container('part').config.mounts.find(({ containerPath }) => containerPath === '/data')!;
    const files = () => [fileOf(node, 'a'), fileOf(node, 'b'), node.read(part.hostPath)];
    node.patch('configmaps/settings', { data: { a: 'new', b: null } }).run(58);
    expect(files()).toEqual(['one', 'two', 'one']);
    node.run(33);
    expect(files()).toEqual(['new', undefined, 'one']);
    node.api.answers.set('GET configmaps/settings', () => 'reset');
    expect(fileOf(node.run(90), 'a')).toBe('new');
  });

  it.each([
    ['dir', '/disk/dir', ['web']],
    ['link', 'dir', ['web']],
    ['link', '../etc', []],
    ['link', '/etc', []],
    ['link', 'link', []],
  ])('with the subPath %s and a link to %s runs %j', (subPath, target, running) => {
    const node = prepared();
    node.act((io) => io.writeNode('/disk/link', { kind: 'link', mode: 0o777, uid: 0, gid: 0, target, modifiedMs: 0 }));
    expect(
      node
        .put(podWith({ hostPath }, {}, 'web', { subPath }))
        .run(1)
        .running(),
    ).toEqual(running);
  });

  it('gets a new token after 80 % of its life, and tries again a minute after a failure', () => {
    const TOKEN = 'POST serviceaccounts/robot/token';
    const sources = [{ serviceAccountToken: { path: 'a', audience: 'vault', expirationSeconds: 100 } }];
    const node = prepared()
      .put(podWith({ projected: { sources } }, { serviceAccountName: 'robot' }))
      .run(1);
    const first = fileOf(node, 'a');
    node.api.answers.set(TOKEN, () => failure(500));
    expect(fileOf(node.run(91), 'a')).toBe(first);
    node.api.answers.clear();
    expect(fileOf(node.run(70), 'a')).not.toBe(first);
    expect(gaps(node.requests(TOKEN)).map((seconds) => Math.floor(seconds / 10))).toEqual([8, 6]);
    expect(at(node.requests(TOKEN)[0]?.body, 'spec')).toMatchObject({ audiences: ['vault'], expirationSeconds: 100 });
  });

  it("shares the namespace's root CA with the pods of the next minute", () => {
    const name = 'kube-root-ca.crt';
    const node = prepared().put(objectOf('ConfigMap', name, { data: { a: 'ca' } }));
    const reads = [0, 58, 2].map((seconds, index) => {
      node
        .run(seconds)
        .put(podWith({ configMap: { name } }, {}, `pod${index}`))
        .run(1);
      return node.requests(`GET configmaps/${name}`).length;
    });
    expect([reads, node.running().length]).toEqual([[1, 1, 2], 3]);
  });
});
