/**
 * What the kubelet checks before it mounts a PersistentVolume. The scheduler avoids most of these problems, but a pod with a `nodeName` does not pass it.
 * @source pkg/volume/util/operationexecutor/operation_generator.go GenerateMountVolumeFunc
 */

import { objects, text, texts } from '../../../lib/fields.ts';
import { matchesTermsByLabels } from '../../api/pods/node-selector.ts';
import { claimNameOf, foreignClaim } from '../../api/pods/pod-claims.ts';
import type { KubeObject, Node, PersistentVolume, Pod, Volume } from '../../api/types.ts';

/** What the checks read of a pod worker. */
interface VolumeUser {
  readonly pod: Pod;
  readonly objects: ReadonlyMap<string, KubeObject | string>;
  readonly mounted: boolean;
}

/** What they read of the kubelet's memory. */
interface NodeView {
  readonly node: Node | undefined;
  readonly pods: ReadonlyMap<string, VolumeUser>;
}

export interface MountProblem {
  /** The step that failed. */
  readonly operation: `MountVolume.${'NodeAffinity check' | 'NewMounter initialization' | 'MountOptionSupport check' | 'SetUp'}`;
  readonly error: string;
}

/** Key of the PersistentVolume that is bound to a claim. */
export function boundVolume(claim: KubeObject | string | undefined): string | undefined {
  if (typeof claim !== 'object' || text(claim, 'status', 'phase') !== 'Bound') return undefined;
  return `persistentvolume/${text(claim, 'spec', 'volumeName')}`;
}

export function persistentVolumeOf(worker: VolumeUser, volume: Volume): PersistentVolume | undefined {
  const key = boundVolume(worker.objects.get(`persistentvolumeclaim/${claimNameOf(worker.pod, volume)}`));
  const found = key === undefined ? undefined : worker.objects.get(key);
  return isPersistentVolume(found) ? found : undefined;
}

function isPersistentVolume(object: KubeObject | string | undefined): object is PersistentVolume {
  return typeof object === 'object' && object.kind === 'PersistentVolume';
}

/**
 * Why the claim of a volume cannot be used; undefined also for volumes without a claim.
 * @source pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go createVolumeSpec
 */
export function claimProblem(worker: VolumeUser, volume: Volume): string | undefined {
  const { pod } = worker;
  const name = claimNameOf(pod, volume);
  if (name === undefined) return undefined;
  const failed = (why: string) => `error processing PVC ${pod.metadata.namespace}/${name}: ${why}`;
  const claim = worker.objects.get(`persistentvolumeclaim/${name}`);
  if (typeof claim === 'string') return failed(`failed to fetch PVC from API server: ${claim}`);
  const key = boundVolume(claim);
  if (claim === undefined || key === undefined) return failed('PVC is not bound');
  const bound = worker.objects.get(key);
  if (typeof bound === 'string')
    return failed(`failed to fetch PV ${text(claim, 'spec', 'volumeName')} from API server: ${bound}`);
  if (worker.mounted) return undefined;
  const { deletionTimestamp, finalizers = [] } = claim.metadata;
  if (deletionTimestamp !== undefined && !finalizers.includes('kubernetes.io/pvc-protection'))
    return failed('PVC is being deleted');
  const foreign = volume['ephemeral'] === undefined ? undefined : foreignClaim(pod, claim);
  if (foreign !== undefined) return foreign;
  const mode = text(bound, 'spec', 'volumeMode') || 'Filesystem';
  const wrongField = mode === 'Block' ? 'volumeMounts' : 'volumeDevices';
  if (!isNamedIn(pod, wrongField, volume)) return undefined;
  return `volume ${volume.name} has volumeMode ${mode}, but is specified in ${wrongField}`;
}

/** @source pkg/volume/util/util.go GetPodVolumeNames */
export function isUsed(pod: Pod, volume: Volume): boolean {
  return isNamedIn(pod, 'volumeMounts', volume) || isNamedIn(pod, 'volumeDevices', volume);
}

function isNamedIn({ spec }: Pod, field: 'volumeMounts' | 'volumeDevices', { name }: Volume): boolean {
  const containers = [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])];
  return containers.some((container) => objects(container, field).some((use) => use['name'] === name));
}

/** The error about all claims that cannot be used. @source pkg/kubelet/volumemanager/volume_manager.go WaitForAttachAndMount */
export function claimsProblem(worker: VolumeUser): string | undefined {
  const { pod } = worker;
  const failing = (pod.spec.volumes ?? []).filter(
    (volume) => claimProblem(worker, volume) !== undefined && isUsed(pod, volume),
  );
  if (failing.length === 0) return undefined;
  const names = failing.map(({ name }) => name).sort();
  const lists = `unmounted volumes=[${names.join(' ')}], unattached volumes=[], failed to process volumes=[${names.join(' ')}]`;
  const errors = new Set(failing.map((volume) => claimProblem(worker, volume)));
  return `${lists}: ${[...errors].sort().join('; ')}`;
}

export function mountOptionsOf(volume: PersistentVolume | undefined): readonly string[] {
  const annotated = volume?.metadata.annotations?.['volume.beta.kubernetes.io/mount-options'];
  return annotated?.split(',') ?? texts(volume, 'spec', 'mountOptions');
}

/** `ro` works, `noexec` is refused, and the others only tune caches, timeouts and the protocol. */
const KNOWN_OPTION =
  /^(r[ow]|noexec|defaults|hard|soft|(no)?(intr|lock|ac|resvport|atime|diratime|relatime|discard)|nodev|nosuid|a?sync|_netdev|debug|(proto=)?tcp|(nfs)?vers=(3|4(\.[012])?)|(timeo|retrans|[rw]size|actimeo|nconnect)=\d+)$/;

export function unsimulatedOptions(volume: PersistentVolume | undefined): string[] {
  const options = mountOptionsOf(volume).flatMap((list) => list.split(','));
  return options.filter((option) => !KNOWN_OPTION.test(option.trim()));
}

export function mountCheck(
  me: NodeView,
  worker: VolumeUser,
  volume: PersistentVolume | undefined,
): MountProblem | undefined {
  if (volume === undefined || worker.mounted) return undefined;
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms;
  if (terms !== undefined && me.node !== undefined && !matchesTermsByLabels(terms, me.node.metadata.labels))
    return { operation: 'MountVolume.NodeAffinity check', error: 'no matching NodeSelectorTerms' };
  const options = mountOptionsOf(volume);
  if (options.length > 0 && volume.spec['hostPath'] !== undefined)
    return {
      operation: 'MountVolume.MountOptionSupport check',
      error: 'mount options are not supported for this volume type',
    };
  if (options.includes('noexec'))
    return { operation: 'MountVolume.SetUp', error: 'not simulated: the mount option noexec' };
  if (!isTaken(me, volume)) return undefined;
  const error = 'volume uses the ReadWriteOncePod access mode and is already in use by another pod';
  return { operation: 'MountVolume.SetUp', error };
}

/** The kubelet tracks hostPath and nfs volumes per pod, so it does not notice a second user of those. */
function isTaken(me: NodeView, { metadata, spec }: PersistentVolume): boolean {
  if (spec.accessModes?.[0] !== 'ReadWriteOncePod' || (spec['csi'] ?? spec['local']) === undefined) return false;
  return [...me.pods.values()].some((other) => {
    const phase = other.pod.status?.phase;
    if (!other.mounted || phase === 'Succeeded' || phase === 'Failed') return false;
    return other.pod.spec.volumes?.some((volume) => persistentVolumeOf(other, volume)?.metadata.name === metadata.name);
  });
}
