/**
 * What the kubelet checks before it mounts a PersistentVolume. The scheduler avoids most of these problems, but a pod with a `nodeName` does not pass it.
 * @source pkg/volume/util/operationexecutor/operation_generator.go GenerateMountVolumeFunc
 */

import { text, texts } from '../../../lib/fields.ts';
import { matchesTermsByLabels } from '../../api/pods/node-selector.ts';
import { claimNameOf } from '../../api/pods/pod-claims.ts';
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

export function persistentVolumeOf({ pod, objects }: VolumeUser, volume: Volume): PersistentVolume | undefined {
  const key = boundVolume(objects.get(`persistentvolumeclaim/${claimNameOf(pod, volume)}`));
  const found = key === undefined ? undefined : objects.get(key);
  return isPersistentVolume(found) ? found : undefined;
}

function isPersistentVolume(object: KubeObject | string | undefined): object is PersistentVolume {
  return typeof object === 'object' && object.kind === 'PersistentVolume';
}

export function mountOptionsOf(volume: PersistentVolume | undefined): readonly string[] {
  const annotated = volume?.metadata.annotations?.['volume.beta.kubernetes.io/mount-options'];
  return annotated?.split(',') ?? texts(volume, 'spec', 'mountOptions');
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
