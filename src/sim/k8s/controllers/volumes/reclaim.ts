/** Applies the reclaim policy to a volume whose claim is gone. Models reclaimVolume in pkg/controller/volume/persistentvolume/pv_controller.go. */

import { text } from '../../../lib/fields.ts';
import { formatTime } from '../../../lib/time/time.ts';
import type { PersistentVolume } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { NOTHING_TO_DO, type ReconcileResult, type View, type Write } from '../controller.ts';
import { objectPath } from '../resources.ts';

export function volumePhase(volume: PersistentVolume, wanted: string, message?: string): Write {
  const status = { phase: wanted, ...(message === undefined ? {} : { message }) };
  const body = { ...volume, status };
  const path = `${objectPath('persistentvolumes', volume)}/status`;
  return { request: { method: 'PUT', path, body }, tolerate: [404] };
}

export function isProvisioned({ metadata }: PersistentVolume): boolean {
  return metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined;
}

export function reclaim(volume: PersistentVolume, view: View): ReconcileResult {
  const { spec, status } = volume;
  if (status?.phase !== 'Released' && status?.phase !== 'Failed') return { writes: [volumePhase(volume, 'Released')] };
  if (spec.persistentVolumeReclaimPolicy === 'Delete') return deleteVolume(volume, view);
  if (spec.persistentVolumeReclaimPolicy !== 'Recycle') return NOTHING_TO_DO;
  const hasRecycler = spec['hostPath'] !== undefined || spec['nfs'] !== undefined;
  const message = hasRecycler
    ? 'not simulated: the reclaim policy Recycle'
    : 'No recycler plugin found for the volume!';
  return failed(volume, 'VolumeFailedRecycle', message);
}

/** Provisioners and CSI drivers delete their own volumes. */
function deleteVolume(volume: PersistentVolume, view: View): ReconcileResult {
  const { metadata, spec, status } = volume;
  if (isProvisioned(volume) || spec['csi'] !== undefined) return NOTHING_TO_DO;
  const hostPath = text(spec, 'hostPath', 'path');
  // The controller manager removes the directory in its own container, so the files stay on the nodes.
  if (/\/tmp\/./.test(hostPath)) {
    if (metadata.deletionTimestamp !== undefined) return NOTHING_TO_DO;
    return {
      writes: [{ request: { method: 'DELETE', path: objectPath('persistentvolumes', volume) }, tolerate: [404] }],
    };
  }
  if (status?.phase !== 'Failed')
    view.log(`"Deletion of volume failed" volumeName="${metadata.name}" at="${formatTime(view.nowMs)}"`);
  const message =
    hostPath === ''
      ? `error getting deleter volume plugin for volume "${metadata.name}": no deletable volume plugin matched`
      : `host_path deleter only supports /tmp/.+ but received provided ${hostPath}`;
  return failed(volume, 'VolumeFailedDelete', message);
}

function failed(volume: PersistentVolume, reason: string, message: string): ReconcileResult {
  if (volume.status?.phase === 'Failed') return NOTHING_TO_DO;
  const about = referenceTo(volume);
  return { writes: [volumePhase(volume, 'Failed', message)], events: [{ about, type: 'Warning', reason, message }] };
}
