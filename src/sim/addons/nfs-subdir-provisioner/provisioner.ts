/**
 * nfs-subdir-external-provisioner: gives each claim a directory in the NFS share that is mounted in its own pod.
 *
 * `csi/provision-controller.ts` decides when; this file only creates, archives and removes the directories.
 * @source kubernetes-sigs/nfs-subdir-external-provisioner:cmd/nfs-subdir-external-provisioner/provisioner.go
 */
import type { PersistentVolume, PersistentVolumeClaim, StorageClass, StringMap } from '../../k8s/api/types.ts';
import { inClusterNamespace } from '../../k8s/client/api-client.ts';
import { copyTree } from '../../k8s/client/copy-tree.ts';
import { klog } from '../../k8s/client/klog.ts';
import { type Answered, api, atOnce, type Steps, StepsFailed, sleep } from '../../k8s/client/steps.ts';
import type { Io } from '../../kernel/io.ts';
import { baseName } from '../../lib/paths.ts';
import { type NewVolume, type Provisioner, provisionController } from '../csi/provision-controller.ts';
import { sidecarProgram } from '../csi/sidecar.ts';

const MOUNT_PATH = '/persistentvolumes';
/** A server with `root_squash` maps root to this user. */
const NOBODY = 65_534;

export const nfsSubdirProgram = sidecarProgram({
  name: 'nfs-subdir-external-provisioner',
  flags: {},
  connect: provisionerName,
  ...provisionController({ create, remove }),
});

function* provisionerName(env: StringMap, io: Io): Steps<string> {
  const missing = ['NFS_SERVER', 'NFS_PATH'].find((name) => !env[name]);
  if (missing !== undefined) throw new StepsFailed(`${missing} not set`);
  const name = env['PROVISIONER_NAME'];
  if (!name) throw new StepsFailed('environment variable PROVISIONER_NAME is not set! Please set it.');
  if (!/^(0|f|false)$/i.test(env['ENABLE_LEADER_ELECTION'] ?? '')) yield* waitForLock(name.replaceAll('/', '-'), io);
  return name;
}

/** The real one elects a leader through an Endpoints object, so it does nothing while it may not read that. */
function* waitForLock(name: string, io: Io): Steps<void> {
  const namespace = yield* atOnce(() => inClusterNamespace(io) ?? 'default');
  for (;;) {
    const reply = yield* api({ method: 'GET', path: `/api/v1/namespaces/${namespace}/endpoints/${name}` });
    if (reply.ok || reply.status === 404) return;
    const text = `error retrieving resource lock ${namespace}/${name}: ${reply.error}`;
    yield* atOnce(() => klog(io, 'E', 'leaderelection.go:320', text));
    yield* sleep(4_000);
  }
}

function* create(
  claim: PersistentVolumeClaim,
  { parameters }: StorageClass,
  name: string,
  { env, withFiles }: Provisioner,
): Steps<Answered<NewVolume>> {
  if (claim.spec.selector !== undefined) return { ok: false, error: 'claim Selector is not supported' };
  const { metadata } = claim;
  const directory =
    fillPathPattern(parameters?.['pathPattern'] ?? '', claim) || `${metadata.namespace}-${metadata.name}-${name}`;
  const error = yield* withFiles((io) => makeDirectory(io, directory));
  if (error !== undefined) return { ok: false, error: `unable to create directory to provision new pv: ${error}` };
  const nfs = { server: env['NFS_SERVER'] ?? '', path: `${shareOf(env)}/${directory}` };
  return {
    ok: true,
    body: { spec: { capacity: { storage: claim.spec.resources?.requests?.['storage'] ?? '0' }, nfs } },
  };
}

const shareOf = (env: StringMap) => (env['NFS_PATH'] ?? '').replace(/\/+$/, '');

/** Replaces the placeholders for a claim's name, namespace, labels and annotations. */
function fillPathPattern(pattern: string, { metadata }: PersistentVolumeClaim): string {
  const { name, namespace = '', labels, annotations } = metadata;
  const own: StringMap = { name, namespace };
  return pattern.replace(
    /\$\{\.PVC\.(?:(labels|annotations)\.)?(.*?)\}/g,
    (_, map: string | undefined, key: string) => {
      const values = map === undefined ? own : map === 'labels' ? labels : annotations;
      return values?.[key] ?? '';
    },
  );
}

/** Like `mkdir -p`. Everybody may write to the directory, because the user of the pod is unknown. @returns an error as text */
function makeDirectory(io: Io, directory: string): string | undefined {
  const user = io.squashesRoot(MOUNT_PATH) ? NOBODY : 0;
  let path = MOUNT_PATH;
  for (const name of directory.split('/').filter((part) => part !== '')) {
    const { uid = 0, mode = 0o755 } = io.readNode(path) ?? {};
    path += `/${name}`;
    if (io.isDirectory(path)) continue;
    const mayWrite = user === 0 || uid === user || (mode & 0o002) !== 0;
    const node = { kind: 'directory', mode: 0o777, uid: user, gid: user, target: '', modifiedMs: io.wallMs() } as const;
    const error = mayWrite ? io.writeNode(path, node) : 'permission denied';
    if (error !== undefined) return `mkdir ${path}: ${error}`;
  }
  return undefined;
}

/** Keeps the files under another name, unless the storage class says otherwise. */
function* remove({ spec }: PersistentVolume, work: Provisioner): Steps<Answered<unknown>> {
  const nfs = spec['nfs'] as { readonly path: string } | undefined;
  const path = MOUNT_PATH + (nfs?.path ?? '').slice(shareOf(work.env).length);
  const done = { ok: true, body: undefined } as const;
  if (path === MOUNT_PATH || !(yield* work.withFiles((io) => io.isDirectory(path)))) return done;
  const storageClass = yield* work.get<StorageClass>('classes', spec.storageClassName ?? '');
  if (storageClass === undefined)
    return { ok: false, error: `storageclasses.storage.k8s.io "${spec.storageClassName}" not found` };
  const { onDelete, archiveOnDelete = 'true' } = storageClass.parameters ?? {};
  if (onDelete === 'retain') return done;
  yield* work.withFiles((io) => {
    if (onDelete !== 'delete' && !/^(0|f|false)$/i.test(archiveOnDelete))
      copyTree(io, path, `${MOUNT_PATH}/archived-${baseName(path)}`);
    io.removeTree(path);
  });
  return done;
}
