/** Enlarges the file systems of CSI volumes that have grown, when they are mounted and while pods use them. @source pkg/volume/util/operationexecutor/node_expander.go */

import type { Io } from '../../../kernel/io.ts';
import { conditionsBesideResizing } from '../../api/claim-conditions.ts';
import { csiSourceOf } from '../../api/protocols/csi.ts';
import { quantityValue } from '../../api/quantity.ts';
import type { ResourceList } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { api, atOnce, csi, runTask, type Steps } from '../../client/steps.ts';
import type { KubeletMemory } from '../memory.ts';
import type { PodWorker } from '../pods/worker.ts';
import { record, recordPodEvent } from '../record.ts';
import { type RemoteVolume, remoteVolumes, stagingOf } from './remote-volumes.ts';

/** Enlarges the file system after the volume itself has grown. */
export function* grow(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  { volume, claim, label }: RemoteVolume,
  socket: string,
): Steps<void> {
  const source = csiSourceOf(volume);
  const storage = volume?.spec.capacity?.['storage'];
  const known = (claim?.status?.['capacity'] as ResourceList | undefined)?.['storage'];
  if (source === undefined || claim === undefined || storage === undefined || known === undefined) return;
  const sizeBytes = quantityValue(storage);
  if (sizeBytes <= quantityValue(known)) return;
  const { volumeHandle: volumeId } = source;
  const grown = yield* csi(socket, 'NodeExpandVolume', { volumeId, path: stagingOf(source), sizeBytes });
  const failed = (why: string) => `NodeExpandVolume.NodeExpandVolume failed for volume "${label}" : ${why}`;
  const message = grown.ok
    ? `MountVolume.NodeExpandVolume succeeded for volume "${label}" ${io.host}`
    : failed(grown.error);
  const [type, reason] = grown.ok
    ? (['Normal', 'FileSystemResizeSuccessful'] as const)
    : (['Warning', 'VolumeResizeFailed'] as const);
  yield* atOnce(() => recordPodEvent(me, io, worker, type, reason, message));
  if (!grown.ok) return;
  yield* atOnce(() => record(me, io, referenceTo(claim), type, reason, message));
  const { namespace, name } = claim.metadata;
  yield* api({
    method: 'PATCH',
    path: `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}/status`,
    body: { status: { capacity: { storage }, conditions: conditionsBesideResizing(claim) } },
    contentType: 'application/merge-patch+json',
  });
}

/** Claims of CSI volumes, which may grow while the pod runs. */
export function growingClaims(worker: PodWorker): string[] {
  return remoteVolumes(worker).flatMap(({ csi: source, claim }) =>
    source === undefined || claim === undefined ? [] : [`persistentvolumeclaim/${claim.metadata.name}`],
  );
}

export function growVolumes(me: KubeletMemory, io: Io, worker: PodWorker): void {
  runTask(me.volumeTasks, `grow/${worker.uid}`, () => growAll(me, io, worker), io, me.client);
}

function* growAll(me: KubeletMemory, io: Io, worker: PodWorker): Steps<void> {
  const volumes = yield* atOnce(() => remoteVolumes(worker));
  for (const volume of volumes) {
    const socket = yield* atOnce(() => me.csiDrivers.get(volume.csi?.driver ?? '')?.endpoint);
    if (socket !== undefined) yield* grow(me, io, worker, volume, socket);
  }
}
