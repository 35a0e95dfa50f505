/**
 * Volumes that the kubelet mounts by requests to others: those of CSI drivers, and NFS shares. What is mounted is noted on disk, so that another kubelet can
 * unmount it.
 * @source pkg/volume/csi/csi_util.go, pkg/volume/csi/csi_attacher.go
 */

import type { Io } from '../../../kernel/io.ts';
import { sha256Hex } from '../../../lib/certificates/certificate.ts';
import { claimNameOf } from '../../api/pods/pod-claims.ts';
import type { CsiSource } from '../../api/protocols/csi.ts';
import type { KubeObject, PersistentVolume, PersistentVolumeClaim, Volume } from '../../api/types.ts';
import type { PodWorker } from '../pods/worker.ts';
import { isUsed } from './mount-checks.ts';
import { claimed, volumeDirectory } from './volumes.ts';

interface NfsSource {
  readonly server: string;
  readonly path: string;
  readonly readOnly?: boolean;
}

export interface RemoteVolume {
  readonly name: string;
  /** The PersistentVolume, or the volume's name in the pod. */
  readonly label: string;
  readonly directory: string;
  readonly csi?: CsiSource;
  readonly nfs?: NfsSource;
  readonly volume?: PersistentVolume;
  readonly claim?: PersistentVolumeClaim;
}

export const STAGING = '/var/lib/kubelet/plugins/kubernetes.io/csi';
export const NOTE = 'vol_data.json';

export function remoteVolumes(worker: PodWorker): RemoteVolume[] {
  return (worker.pod.spec.volumes ?? []).flatMap((given) => {
    const volume = claimed(worker, given);
    const remote = typeof volume === 'string' ? undefined : remoteVolume(worker, given, volume);
    return remote !== undefined && isUsed(worker.pod, given) ? remote : [];
  });

  function remoteVolume({ pod, objects }: PodWorker, given: Volume, volume: Volume): RemoteVolume | undefined {
    const [source, nfs] = [volume['csi'] as CsiSource | undefined, volume['nfs'] as NfsSource | undefined];
    if (source === undefined && nfs === undefined) return undefined;
    const claim = objects.get(`persistentvolumeclaim/${claimNameOf(pod, given)}`);
    const bound = objects.get(`persistentvolume/${volume['persistentVolume']}`);
    const handle = source?.volumeHandle ?? `csi-${sha256Hex(`${pod.metadata.uid}${given.name}`)}`;
    return {
      name: given.name,
      label: (volume['persistentVolume'] as string | undefined) ?? given.name,
      directory: volumeDirectory(pod, volume),
      ...(source !== undefined && { csi: { ...source, volumeHandle: handle } }),
      ...(nfs !== undefined && { nfs }),
      ...(isObject(claim) && { claim: claim as PersistentVolumeClaim }),
      ...(isObject(bound) && { volume: bound as PersistentVolume }),
    };
  }
}

function isObject(value: KubeObject | string | undefined): value is KubeObject {
  return typeof value === 'object';
}

/** Name of an attachable volume in the status of its node. */
export function uniqueName({ driver, volumeHandle }: CsiSource): string {
  return `kubernetes.io/csi/${driver}^${volumeHandle}`;
}

/** Where a volume is mounted for all pods of the node. */
export function stagingOf({ driver, volumeHandle }: CsiSource): string {
  return `${STAGING}/${driver}/${sha256Hex(volumeHandle)}/globalmount`;
}

interface VolumeData {
  readonly driverName: string;
  readonly volumeHandle: string;
}

export function writeNote(io: Io, directory: string, { driver, volumeHandle }: CsiSource, label: string): void {
  io.writeFile(`${directory}/${NOTE}`, JSON.stringify({ driverName: driver, specVolID: label, volumeHandle }));
}

export function readNote(io: Io, path: string): VolumeData {
  return JSON.parse(io.readFile(path) ?? '{}') as VolumeData;
}
