/**
 * What external provisioners have in common: they create a PersistentVolume for each claim of their storage classes, and delete it when it is released.
 * @source sig-storage-lib-external-provisioner:controller/controller.go
 */

import { csiSourceOf } from '../../k8s/api/protocols/csi.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass, StringMap } from '../../k8s/api/types.ts';
import { referenceTo } from '../../k8s/client/event-recorder.ts';
import { defineInformers, keyOf } from '../../k8s/client/informer.ts';
import { type Answered, api, type Steps, StepsFailed } from '../../k8s/client/steps.ts';
import type { Sidecar, SidecarContext } from './sidecar.ts';

type Cache = 'claims' | 'volumes' | 'classes';
export type Provisioner = SidecarContext<Cache>;

/** The parts of a PersistentVolume that depend on the kind of storage. */
export interface NewVolume {
  readonly annotations?: StringMap;
  readonly finalizers?: readonly string[];
  readonly spec: PersistentVolume['spec'];
}

/** Creates and removes the storage behind a PersistentVolume. */
export interface Storage {
  create(
    claim: PersistentVolumeClaim,
    storageClass: StorageClass,
    name: string,
    work: Provisioner,
  ): Steps<Answered<NewVolume>>;
  remove(volume: PersistentVolume, work: Provisioner): Steps<Answered<unknown>>;
}

const VOLUME = '(volume)';
const PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
const BETA_PROVISIONER = 'volume.beta.kubernetes.io/storage-provisioner';
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
export const FINALIZER = 'external-provisioner.volume.kubernetes.io/finalizer';

export function provisionController(storage: Storage): Omit<Sidecar<Cache>, 'name' | 'flags'> {
  return {
    informers: defineInformers({
      claims: { path: '/api/v1/persistentvolumeclaims' },
      volumes: { path: '/api/v1/persistentvolumes' },
      classes: { path: '/apis/storage.k8s.io/v1/storageclasses' },
    }),
    lease: (driver) => driver,
    eventSource: (driver, identity) => `${driver}_${identity}`,
    keysOf(cache, { key, type }, work) {
      if (type === 'deleted') return [];
      if (cache === 'classes') return work.list('claims').map(keyOf);
      return [cache === 'claims' ? key : VOLUME + key];
    },
    sync: (key, work) =>
      key.startsWith(VOLUME) ? remove(key.slice(VOLUME.length), storage, work) : provision(key, storage, work),
  };
}

function* provision(key: string, storage: Storage, work: Provisioner): Steps<void> {
  const claim = yield* work.get<PersistentVolumeClaim>('claims', key);
  if (claim === undefined || !isOurs(claim, work.driver)) return;
  const className = claim.spec.storageClassName ?? '';
  const storageClass = yield* work.get<StorageClass>('classes', className);
  if (storageClass === undefined) throw new StepsFailed(`storageClass "${className}" not found`);
  const node = claim.metadata.annotations?.[SELECTED_NODE];
  if (storageClass.volumeBindingMode === 'WaitForFirstConsumer' && node === undefined) return;
  const name = `pvc-${claim.metadata.uid}`;
  if ((yield* work.get('volumes', name)) !== undefined) return;
  const what = `External provisioner is provisioning volume for claim ${JSON.stringify(key)}`;
  yield* work.record(claim, 'Normal', 'Provisioning', what);
  const made = yield* storage.create(claim, storageClass, name, work);
  if (!made.ok) {
    const text = `failed to provision volume with StorageClass "${className}": ${made.error}`;
    yield* work.record(claim, 'Warning', 'ProvisioningFailed', text);
    throw new StepsFailed(text);
  }
  const { annotations, finalizers, spec } = made.body;
  const { reclaimPolicy, mountOptions } = storageClass;
  const body: PersistentVolume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name,
      annotations: { [PROVISIONED_BY]: work.driver, ...annotations },
      ...(finalizers && { finalizers }),
    },
    spec: {
      accessModes: claim.spec.accessModes,
      claimRef: referenceTo(claim),
      ...spec,
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: className,
      volumeMode: claim.spec.volumeMode,
      ...(mountOptions !== undefined && { mountOptions }),
    },
  };
  const saved = yield* api({ method: 'POST', path: '/api/v1/persistentvolumes', body });
  if (!saved.ok && saved.status !== 409) throw new StepsFailed(saved.error);
  yield* work.record(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${name}`);
}

function isOurs({ metadata, spec }: PersistentVolumeClaim, driver: string): boolean {
  const wanted = metadata.annotations?.[PROVISIONER] ?? metadata.annotations?.[BETA_PROVISIONER];
  return (spec.volumeName ?? '') === '' && metadata.deletionTimestamp === undefined && wanted === driver;
}

/** Deletes the volume behind a released PersistentVolume, then the object. */
function* remove(name: string, storage: Storage, work: Provisioner): Steps<void> {
  const volume = yield* work.get<PersistentVolume>('volumes', name);
  // A volume that was created by hand belongs to the driver that it names.
  const owner = volume?.metadata.annotations?.[PROVISIONED_BY] ?? csiSourceOf(volume)?.driver;
  if (volume === undefined || owner !== work.driver) return;
  const isReleased = volume.status?.phase === 'Released' && volume.spec.persistentVolumeReclaimPolicy === 'Delete';
  const isDeleted = volume.metadata.deletionTimestamp !== undefined;
  const path = `/api/v1/persistentvolumes/${name}`;
  if (isReleased) {
    const deleted = yield* storage.remove(volume, work);
    if (!deleted.ok) {
      yield* work.record(volume, 'Warning', 'VolumeFailedDelete', deleted.error);
      throw new StepsFailed(deleted.error);
    }
    if (!isDeleted) yield* api({ method: 'DELETE', path });
  }
  const isHeld = volume.metadata.finalizers?.includes(FINALIZER) === true;
  if (isHeld && (isReleased || isDeleted) && volume.status?.phase !== 'Bound') yield* release(path);
}

function* release(path: string): Steps<void> {
  const now = yield* api<PersistentVolume>({ method: 'GET', path });
  if (!now.ok) return;
  const volume = now.body;
  const finalizers = (volume.metadata.finalizers ?? []).filter((name) => name !== FINALIZER);
  // The provisioner's published role allows patch, but not update.
  const body = { metadata: { finalizers, resourceVersion: volume.metadata.resourceVersion } };
  const saved = yield* api({ method: 'PATCH', path, body, contentType: 'application/merge-patch+json' });
  if (!saved.ok && saved.status !== 404) throw new StepsFailed(saved.error);
}
