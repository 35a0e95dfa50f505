/**
 * Sets up a pod's volumes as directories below /var/lib/kubelet/pods, and resolves the mounts of its containers.
 * @source pkg/volume, pkg/kubelet/volumemanager
 */

import type { Io } from '../../../kernel/io.ts';
import { text } from '../../../lib/fields.ts';
import { isWithin, normalPath, parentOf } from '../../../lib/paths.ts';
import { claimNameOf } from '../../api/pods/pod-claims.ts';
import { sizeLimitBytes } from '../../api/pods/pod-resources.ts';
import { memoryBytes } from '../../api/quantity.ts';
import type { Pod, Volume } from '../../api/types.ts';
import { copyTree } from '../../client/copy-tree.ts';
import type { EnvironmentView } from '../containers/environment.ts';
import type { KubeletMemory } from '../memory.ts';
import { podCgroupLimits } from '../pods/pod-cgroup.ts';
import { type PodWorker, podInForce } from '../pods/worker.ts';
import { DATA, writeAtomically } from './atomic-writer.ts';
import { hostFileKind, makeDirectory, setUpHostPath, withoutEndSlash } from './host-path.ts';
import {
  boundVolume,
  claimProblem,
  isUsed,
  type MountProblem,
  mountCheck,
  mountOptionsOf,
  persistentVolumeOf,
  unsimulatedOptions,
} from './mount-checks.ts';
import { TRUST_BUNDLES } from './trust-bundles.ts';
import { applyFsGroup, fsGroupOf, giveToGroup } from './volume-ownership.ts';
import { fieldsOf, payloadOf, projectedSources } from './volume-payload.ts';

export interface VolumeProblem extends MountProblem {
  /** Name of the volume; for a claim, the name of its PersistentVolume. */
  readonly volume: string;
}

export function podDirectory(uid: string): string {
  return `/var/lib/kubelet/pods/${uid}`;
}

/** API objects to read before the volumes can be set up: `configmap/x`, `secret/y`, `persistentvolumeclaim/z`, `token/VOLUME/INDEX`, and those of certificates. */
export function volumeObjects(pod: Pod): string[] {
  const names = new Set<string>();
  for (const volume of pod.spec.volumes ?? []) {
    const claim = claimNameOf(pod, volume);
    if (claim !== undefined) names.add(`persistentvolumeclaim/${claim}`);
    for (const [index, source] of (projectedSources(volume) ?? []).entries()) {
      const [configMap, secret] = [fieldsOf(source['configMap']), fieldsOf(source['secret'])];
      if (configMap['name'] !== undefined) names.add(`configmap/${String(configMap['name'])}`);
      if (secret['name'] !== undefined) names.add(`secret/${String(secret['name'])}`);
      if (source['serviceAccountToken'] !== undefined) names.add(`token/${volume.name}/${index}`);
      if (source['clusterTrustBundle'] !== undefined) names.add(TRUST_BUNDLES);
      if (source['podCertificate'] !== undefined) names.add(`podcertificate/${volume.name}/${index}`);
    }
  }
  return [...names];
}

/** The pod's image pull secrets, as `secret/x`. */
export function pullSecrets({ spec }: Pod): string[] {
  return (spec.imagePullSecrets ?? []).flatMap(({ name }) => (name ? `secret/${name}` : []));
}

/** Objects whose changes must reach the files of a running pod. */
export function refreshedObjects(pod: Pod): string[] {
  return volumeObjects(pod).filter(
    (name) =>
      (name === TRUST_BUNDLES || /^(configmap|secret|podcertificate)\//.test(name)) &&
      name !== 'configmap/kube-root-ca.crt',
  );
}

/** The token request behind `token/VOLUME/INDEX`. */
export function tokenSource(
  pod: Pod,
  name: string,
): { readonly audience: string | undefined; readonly expirationSeconds: number } {
  const [, volumeName, index] = name.split('/');
  const volume = pod.spec.volumes?.find((candidate) => candidate.name === volumeName);
  const source = fieldsOf(volume?.projected?.sources?.[Number(index)]?.['serviceAccountToken']);
  return {
    audience: typeof source['audience'] === 'string' ? source['audience'] : undefined,
    expirationSeconds: Number(source['expirationSeconds'] ?? 3_600),
  };
}

/** Sets up or updates all volumes. @returns the volumes that failed; one that no container uses does not hold up the pod */
export function setUpVolumes(me: KubeletMemory, io: Io, worker: PodWorker, view: EnvironmentView): VolumeProblem[] {
  return (worker.pod.spec.volumes ?? []).flatMap((given) => {
    const bound = persistentVolumeOf(worker, given);
    // An unused volume must not change the node's own directories.
    if ((given.hostPath ?? bound) !== undefined && !isUsed(worker.pod, given)) return [];
    const problem = mountCheck(me, worker, bound) ?? setUpGiven(io, worker, given, view);
    const ignored = problem === undefined ? unsimulatedOptions(bound) : [];
    if (ignored.length > 0)
      io.meetLimit(`not simulated: the mount options ${ignored.join(', ')} of ${bound?.metadata.name}`);
    if (problem === undefined || !isUsed(worker.pod, given)) return [];
    return { volume: boundName(worker, given) ?? given.name, ...problem };
  });
}

function setUpGiven(io: Io, worker: PodWorker, given: Volume, view: EnvironmentView): MountProblem | undefined {
  const volume = claimed(worker, given);
  if (typeof volume === 'string') return { operation: 'MountVolume.SetUp', error: volume };
  const missing = localPathProblem(io, volume);
  if (missing !== undefined) return { operation: 'MountVolume.NewMounter initialization', error: missing };
  const error = setUp(io, worker, volume, view);
  return error === undefined ? undefined : { operation: 'MountVolume.SetUp', error };
}

/** The PersistentVolume behind a claim. */
function boundName(worker: PodWorker, volume: Volume): string | undefined {
  const claim = worker.objects.get(`persistentvolumeclaim/${claimNameOf(worker.pod, volume)}`);
  return boundVolume(claim)?.replace(/^.*\//, '');
}

/** Groups that the pod's processes get from an annotation of its PersistentVolumes. */
export function volumeGroups(worker: PodWorker): number[] {
  return (worker.pod.spec.volumes ?? []).flatMap((volume) => {
    const bound = worker.objects.get(`persistentvolume/${boundName(worker, volume)}`);
    const group = typeof bound === 'object' ? bound.metadata.annotations?.['pv.beta.kubernetes.io/gid'] : undefined;
    return /^\d+$/.test(group ?? '') ? Number(group) : [];
  });
}

/** The path of a local volume must exist on the node. @source pkg/volume/local/local.go getGlobalLocalPath */
function localPathProblem(io: Io, volume: Volume): string | undefined {
  const { path } = fieldsOf(volume['local']);
  if (typeof path !== 'string') return undefined;
  const kind = hostFileKind(io, withoutEndSlash(path));
  if (kind === undefined) return `path "${path}" does not exist`;
  if (kind === 'block device') return 'not simulated: block devices as local volumes';
  return kind === 'directory' ? undefined : 'only directory and block device are supported';
}

/** Replaces a claim by the volume bound to it. @returns the volume, or an error message */
export function claimed(worker: PodWorker, volume: Volume): Volume | string {
  if (claimNameOf(worker.pod, volume) === undefined) return volume;
  const problem = claimProblem(worker, volume);
  if (problem !== undefined) return problem;
  const { hostPath, local, csi, nfs, volumeMode } = fieldsOf(persistentVolumeOf(worker, volume)?.spec);
  if (volumeMode === 'Block') return 'not simulated: volumes of mode Block';
  if (hostPath !== undefined) return { name: volume.name, hostPath: hostPath as NonNullable<Volume['hostPath']> };
  if (local !== undefined) return { name: volume.name, local };
  const persistentVolume = boundName(worker, volume);
  if (csi !== undefined) return { name: volume.name, csi, persistentVolume };
  if (nfs !== undefined) return { name: volume.name, nfs, persistentVolume };
  return 'not simulated: persistent volumes other than csi, hostPath, local and nfs';
}

function setUp(io: Io, worker: PodWorker, volume: Volume, view: EnvironmentView): string | undefined {
  if (volume.hostPath !== undefined) return setUpHostPath(io, volume.hostPath);
  // The runtime mounts image volumes when it creates the container; remote ones are mounted already.
  if (volume['image'] !== undefined || volume['csi'] !== undefined || volume['nfs'] !== undefined) return undefined;
  const { pod } = worker;
  const directory = volumeDirectory(pod, volume);
  const group = fsGroupOf(pod);
  if (volume['local'] !== undefined) {
    if (!io.isDirectory(directory)) makeDirectory(io, directory, 0o755);
    if (!worker.mounted && !isClaimedReadOnly(pod, volume.name)) applyFsGroup(io, pod, directory);
    return undefined;
  }
  const sources = projectedSources(volume);
  if (sources === undefined && volume.emptyDir === undefined && Object.keys(volume).length > 1)
    return `not simulated: volumes of type ${Object.keys(volume).find((key) => key !== 'name')}`;
  const medium = text(volume, 'emptyDir', 'medium');
  if (medium.startsWith('HugePages')) return 'not simulated: huge pages';
  if (medium !== '' && medium !== 'Memory') return `unknown storage medium "${medium}"`;
  const payload = sources && payloadOf(worker, volume, sources, view);
  if (typeof payload === 'string') return payload;
  const isNew = io.readNode(directory) === undefined;
  if (isNew) {
    makeDirectory(io, directory, isInMemory(volume) ? 0o1777 : 0o777);
    // The other plugins wrap an emptyDir, which notes that it is ready.
    const name = sources === undefined ? volume.name : `wrapped_${volume.name}`;
    io.writeFile(`${podDirectory(worker.uid)}/plugins/kubernetes.io~empty-dir/${name}/ready`, '');
  }
  if (volume.emptyDir?.['medium'] === 'Memory' && io.tmpfsOf(directory) === undefined)
    io.mountTmpfs(directory, tmpfsRoom(podInForce(worker), volume, view));
  if (payload === undefined) {
    if (isNew && group !== undefined) giveToGroup(io, directory, group, false);
    return undefined;
  }
  return writeAtomically(io, directory, payload, () => {
    if (group !== undefined) giveToGroup(io, directory, group, true);
  });
}

/**
 * Capacity of a volume in memory: the smallest of its size limit, the pod's memory limit and the node's allocatable memory. @source pkg/volume/emptydir/empty_dir.go
 * calculateEmptyDirMemorySize
 */
function tmpfsRoom(pod: Pod, volume: Volume, { allocatable }: EnvironmentView): number {
  const limits = [memoryBytes(allocatable['memory']), podCgroupLimits(pod).memoryLimitBytes, sizeLimitBytes(volume)];
  return Math.min(...limits.filter((bytes) => bytes > 0));
}

export function isClaimedReadOnly({ spec }: Pod, name: string): boolean {
  return spec.volumes?.find((volume) => volume.name === name)?.persistentVolumeClaim?.readOnly === true;
}

/** Secrets, tokens and fields of the pod are never written to disk. */
function isInMemory(volume: Volume): boolean {
  return volume.configMap === undefined && (volume.emptyDir === undefined || volume.emptyDir['medium'] === 'Memory');
}

export function volumeDirectory(pod: Pod, volume: Volume): string {
  const path = volume.hostPath?.path ?? fieldsOf(volume['local'])['path'];
  if (typeof path === 'string') return withoutEndSlash(path);
  const kind = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
  const plugin = PLUGINS[kind] ?? kind.toLowerCase();
  const directory = `${podDirectory(pod.metadata.uid ?? '')}/volumes/kubernetes.io~${plugin}`;
  const name = String(volume['persistentVolume'] ?? volume.name);
  return kind === 'csi' ? `${directory}/${name}/mount` : `${directory}/${name}`;
}

/** Names of volume plugins that differ from their field in the pod spec. */
const PLUGINS: Readonly<Record<string, string>> = { emptyDir: 'empty-dir', downwardAPI: 'downward-api' };

/** Whether a volume contains the pod's labels or annotations, which may change while it runs. */
export function showsMetadata(pod: Pod): boolean {
  return showsField(pod, /"metadata\.(labels|annotations)/);
}

export function showsResources(pod: Pod): boolean {
  return showsField(pod, /"resourceFieldRef"/);
}

function showsField({ spec }: Pod, field: RegExp): boolean {
  return (spec.volumes ?? []).some((volume) =>
    (projectedSources(volume) ?? []).some(({ downwardAPI }) =>
      field.test(downwardAPI === undefined ? '' : JSON.stringify(downwardAPI)),
    ),
  );
}

export function removePodFiles(io: Io, uid: string): void {
  io.removeTree(podDirectory(uid));
  io.dropDisk(podDirectory(uid));
}

/** Bytes written to a volume. */
export function volumeBytes(io: Io, { pod }: PodWorker, volume: Volume): number {
  const files = io.listFiles(volumeDirectory(pod, volume));
  return files.reduce((sum, path) => sum + io.fileSize(path), 0);
}

/** Whether a symbolic link on the way to a subPath leads out of its volume, to the node's files. */
export function leavesVolume(io: Io, worker: PodWorker, name: string, subPath: string): boolean {
  const directory = mountSource(io, worker, name, '', '')?.hostPath ?? '';
  let path = directory;
  for (const part of subPath.split('/')) {
    path = `${path}/${part}`;
    for (let links = 0, node = io.readNode(path); node?.kind === 'link'; node = io.readNode(path)) {
      path = normalPath(node.target.startsWith('/') ? node.target : `${parentOf(path)}/${node.target}`);
      if (!isWithin(path, directory) || ++links > MAX_LINKS) return true;
    }
  }
  return false;
}

const MAX_LINKS = 40;

export interface MountSource {
  readonly hostPath: string;
  /** True for volumes with data from the API, read-only claims and the mount option `ro`, whatever the mount says. */
  readonly isReadOnly: boolean;
}

/**
 * Resolves a mount of a container; undefined if its volume does not exist.
 * @param place  `CONTAINER/INDEX` of the mount
 */
export function mountSource(
  io: Io,
  worker: PodWorker,
  name: string,
  subPath: string,
  place: string,
): MountSource | undefined {
  const given = worker.pod.spec.volumes?.find((volume) => volume.name === name);
  const volume = given && claimed(worker, given);
  if (given === undefined || typeof volume !== 'object') return undefined;
  const directory = volumeDirectory(worker.pod, volume);
  const isReadOnly =
    projectedSources(volume) !== undefined ||
    isClaimedReadOnly(worker.pod, name) ||
    mountOptionsOf(persistentVolumeOf(worker, given)).includes('ro');
  if (subPath === '') return { hostPath: directory, isReadOnly };
  // Resolve the `..data` symlink now, so that a subPath mount keeps the files from the container's creation.
  const data = io.readNode(`${directory}/${DATA}`)?.target;
  const source = data === undefined ? `${directory}/${subPath}` : `${directory}/${data}/${subPath}`;
  if (io.readFile(source) === undefined && !io.isDirectory(source)) {
    const { mode = 0o755, gid = 0 } = io.readNode(directory) ?? {};
    makeDirectory(io, source, mode);
    if (gid !== 0) giveToGroup(io, source, gid, false);
  }
  if (data === undefined) return { hostPath: source, isReadOnly };
  const target = `${podDirectory(worker.uid)}/volume-subpaths/${name}/${place}`;
  // A mounted subPath survives when the kubelet removes it from the volume.
  copyTree(io, source, target);
  return { hostPath: target, isReadOnly };
}
