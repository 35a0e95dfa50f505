/**
 * Mounts the remote volumes of a pod: waits until they are attached to the node, then calls their drivers.
 * @source pkg/volume/csi/csi_attacher.go MountDevice, pkg/volume/csi/csi_mounter.go SetUpAt, pkg/volume/nfs/nfs.go, pkg/kubelet/volumemanager
 */

import type { Io } from '../../../kernel/io.ts';
import { text } from '../../../lib/fields.ts';
import { parentOf } from '../../../lib/paths.ts';
import type { CsiSource } from '../../api/protocols/csi.ts';
import { klog } from '../../client/klog.ts';
import { findShare, mountFailed } from '../../client/nfs.ts';
import { api, atOnce, csi, runTask, type Steps, sleep } from '../../client/steps.ts';
import type { KubeletMemory } from '../memory.ts';
import type { PodEvent, PodWorker } from '../pods/worker.ts';
import { logSkippedPod, recordPodEvent } from '../record.ts';
import { setTimer } from '../timers.ts';
import { mountCheck } from './mount-checks.ts';
import { grow } from './remote-growth.ts';
import { type RemoteVolume, remoteVolumes, stagingOf, uniqueName, writeNote } from './remote-volumes.ts';
import { applyFsGroup } from './volume-ownership.ts';
import { isClaimedReadOnly } from './volumes.ts';

/** @source pkg/kubelet/volumemanager/volume_manager.go podAttachAndMountTimeout */
const PATIENCE_MS = 123_000;
const FIRST_RETRY_MS = 500;
const TIMED_OUT = 'failed to process volumes=[]: context deadline exceeded';

/** Mounts the pod's remote volumes. @returns the event for the pod's statechart; undefined while mounting is in progress */
export function mountRemoteVolumes(me: KubeletMemory, io: Io, worker: PodWorker): PodEvent | undefined {
  if (remoteVolumes(worker).length === 0) return { type: 'VOLUMES_READY' };
  const { uid } = worker;
  const steps = () => mountAll(me, io, worker);
  const done = runTask(me.volumeTasks, `mount/${uid}`, steps, io, me.client);
  if (done === undefined) return undefined;
  const error = done.ok ? done.value : done.error;
  if (error === undefined) return { type: 'VOLUMES_READY' };
  worker.mountFailures++;
  // A timeout gets no event, which would hide the one that tells its cause. @source pkg/kubelet/kubelet.go SyncPod
  if (error.endsWith(TIMED_OUT)) logSkippedPod(io, worker, error);
  else {
    recordPodEvent(me, io, worker, 'Warning', 'FailedMount', error);
    klog(
      io,
      'E',
      'nestedpendingoperations.go:348',
      `Operation for volume of pod "${worker.key}" failed. Error: ${error}`,
    );
  }
  return { type: 'VOLUMES_FAILED' };
}

/** @returns the message of the Event about the first volume that failed */
function* mountAll(me: KubeletMemory, io: Io, worker: PodWorker): Steps<string | undefined> {
  // `setUpVolumes` reports the volumes that fail the check.
  const volumes = yield* atOnce(() =>
    remoteVolumes(worker).filter(
      ({ directory, volume }) => !io.mounts().has(directory) && mountCheck(me, worker, volume) === undefined,
    ),
  );
  for (const volume of volumes) {
    const error = yield* volume.csi === undefined ? mountNfs(io, volume) : mountCsi(me, io, worker, volume, volume.csi);
    if (error !== undefined) return error;
  }
  return undefined;
}

function setUpFailed({ label }: RemoteVolume, error: string): string {
  return `MountVolume.SetUp failed for volume "${label}" : ${error}`;
}

function* mountNfs(io: Io, volume: RemoteVolume): Steps<string | undefined> {
  const { directory, nfs } = volume;
  if (nfs === undefined) return undefined;
  const found = yield* findShare(nfs.server, nfs.path, directory);
  if (!found.ok) return setUpFailed(volume, mountFailed(found.error, `${nfs.server}:${nfs.path}`, directory));
  // The kubelet ignores `nfs.readOnly` of a PersistentVolume: only the pod's use of the claim counts.
  const isReadOnly = nfs.readOnly === true && volume.volume === undefined;
  yield* atOnce(() => io.mount(directory, { ...found.body, ...(isReadOnly && { readOnly: true }) }));
  return undefined;
}

function* mountCsi(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  volume: RemoteVolume,
  source: CsiSource,
): Steps<string | undefined> {
  const { pod } = worker;
  const isPersistent = volume.volume !== undefined;
  const { driver, volumeHandle: volumeId, volumeAttributes: attributes = {} } = source;
  // The kubelet ignores `csi.readOnly` of a PersistentVolume too. @source pkg/volume/csi/csi_plugin.go NewMounter
  const readOnly = isPersistent ? isClaimedReadOnly(pod, volume.name) : source.readOnly === true;
  const described = yield* driverSpec(driver);
  if (isPersistent && described?.attachRequired !== false && !(yield* waitForAttachment(me, io, source)))
    return `unmounted volumes=[${volume.name}], unattached volumes=[${volume.name}], ${TIMED_OUT}`;
  const socket = yield* atOnce(() => me.csiDrivers.get(driver)?.endpoint);
  const device = (error: string) => `MountVolume.MountDevice failed for volume "${volume.label}" : ${error}`;
  if (socket === undefined) {
    const why = `driver name ${driver} not found in the list of registered CSI drivers`;
    return isPersistent
      ? device(`kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ${why}`)
      : setUpFailed(volume, `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: ${why}`);
  }
  const able = yield* csi(socket, 'NodeGetCapabilities', {});
  if (!able.ok) return device(able.error);
  const stagingPath = isPersistent && able.body.stages ? stagingOf(source) : '';
  if (stagingPath !== '') {
    yield* atOnce(() => writeNote(io, parentOf(stagingPath), source, volume.label));
    const staged = yield* csi(socket, 'NodeStageVolume', { volumeId, stagingPath, attributes });
    if (!staged.ok) return device(staged.error);
  }
  const unsupported = lifecycleProblem(driver, described, isPersistent ? 'Persistent' : 'Ephemeral');
  if (unsupported !== undefined)
    return setUpFailed(
      volume,
      `kubernetes.io/csi: mounter.SetupAt failed to check volume lifecycle mode: ${unsupported}`,
    );
  const { directory: targetPath } = volume;
  yield* atOnce(() => writeNote(io, parentOf(targetPath), source, volume.label));
  const given = isPersistent ? attributes : { ...attributes, 'csi.storage.k8s.io/ephemeral': 'true' };
  const published = yield* csi(socket, 'NodePublishVolume', {
    volumeId,
    stagingPath,
    targetPath,
    readOnly,
    attributes: { ...given, 'csi.storage.k8s.io/pod.namespace': pod.metadata.namespace ?? '' },
  });
  if (!published.ok) return setUpFailed(volume, published.error);
  if (!readOnly && supportsFsGroup(described, volume)) yield* atOnce(() => applyFsGroup(io, pod, targetPath));
  if (able.body.expands) yield* grow(me, io, worker, volume, socket);
  return undefined;
}

interface DriverSpec {
  readonly attachRequired?: boolean;
  readonly fsGroupPolicy?: string;
  readonly volumeLifecycleModes?: readonly string[];
}

/** @returns undefined for a driver without a CSIDriver object */
function* driverSpec(driver: string): Steps<DriverSpec | undefined> {
  const found = yield* api<{ spec?: DriverSpec }>({
    method: 'GET',
    path: `/apis/storage.k8s.io/v1/csidrivers/${driver}`,
  });
  return found.ok ? found.body.spec : undefined;
}

function lifecycleProblem(driver: string, spec: DriverSpec | undefined, mode: string): string | undefined {
  const modes = spec?.volumeLifecycleModes ?? ['Persistent'];
  if (modes.includes(mode)) return undefined;
  const why = spec === undefined ? 'no CSIDriver object' : `only supports ["${modes.join('" "')}"]`;
  return `volume mode "${mode}" not supported by driver ${driver} (${why})`;
}

/** By default, only volumes that name their file system and belong to one node get the pod's `fsGroup`. */
function supportsFsGroup(spec: DriverSpec | undefined, { csi: source, volume }: RemoteVolume): boolean {
  const policy = spec?.fsGroupPolicy;
  if (policy === 'File' || policy === 'None') return policy === 'File';
  const modes = volume?.spec.accessModes ?? ['ReadWriteOnce'];
  return text(source, 'fsType') !== '' && modes.some((mode) => mode.startsWith('ReadWriteOnce'));
}

/** The controller manager reports attached volumes in the node's status, after the kubelet has reported that they are in use. */
function* waitForAttachment(me: KubeletMemory, io: Io, source: CsiSource): Steps<boolean> {
  const name = uniqueName(source);
  yield* atOnce(() => {
    me.volumesInUse.add(name);
    setTimer(io, 'volumes-in-use', 0, { type: 'VOLUMES_IN_USE' });
  });
  for (let [waitedMs, delayMs] = [0, FIRST_RETRY_MS]; ; waitedMs += delayMs, delayMs *= 2) {
    const isAttached = () => {
      const { volumesInUse = [], volumesAttached = [] } = me.node?.status ?? {};
      return volumesInUse.includes(name) && volumesAttached.some((volume) => volume.name === name);
    };
    if (yield* atOnce(isAttached)) return true;
    if (waitedMs >= PATIENCE_MS) return false;
    yield* sleep(Math.min(delayMs, PATIENCE_MS - waitedMs));
  }
}
