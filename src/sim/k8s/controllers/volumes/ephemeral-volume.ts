/**
 * Creates a claim for each ephemeral volume of a pod. The pod owns it, so the garbage collector deletes it with the pod.
 * Models pkg/controller/volume/ephemeral.
 */

import { claimNameOf, foreignClaim } from '../../api/pods/pod-claims.ts';
import type { ObjectMeta, Pod, Volume } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { defineController, type EventSpec, NOTHING_TO_DO, type Write } from '../controller.ts';
import { collectionPath } from '../resources.ts';
import { controllerOf, ownerReference } from '../workloads/pods.ts';

interface EphemeralSource {
  readonly volumeClaimTemplate?: { readonly metadata?: Partial<ObjectMeta>; readonly spec: object };
}

export const ephemeralVolumeController = defineController({
  name: 'ephemeral-volume-controller',
  account: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  watches: ['pods', 'persistentvolumeclaims'],
  startsOn: ({ resource, object }) => resource === 'pods' && ephemeralVolumes(object).length > 0,
  workers: 5,
  keysOf({ resource, key, object, type }, view) {
    if (resource === 'pods') return type === 'added' && ephemeralVolumes(object).length > 0 ? [key] : [];
    if (type !== 'deleted') return [];
    // A pod whose claim was deleted gets a new one.
    const { namespace, name } = object.metadata;
    const owner = `${namespace}/${controllerOf(object)?.name}`;
    const pod = view.get('pods', owner);
    return pod?.spec.volumes?.some((volume) => claimNameOf(pod, volume) === name) ? [owner] : [];
  },
  reconcile(key, view) {
    const pod = view.get('pods', key);
    if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return NOTHING_TO_DO;
    const { namespace } = pod.metadata;
    const writes: Write[] = [];
    for (const volume of ephemeralVolumes(pod)) {
      const name = claimNameOf(pod, volume);
      const failure = (error: string): EventSpec => ({
        about: referenceTo(pod),
        type: 'Warning',
        reason: 'FailedBinding',
        message: `ephemeral volume ${volume.name}: ${error}`,
      });
      const existing = view.get('persistentvolumeclaims', `${namespace}/${name}`);
      if (existing !== undefined) {
        const error = foreignClaim(pod, existing);
        if (error === undefined) continue;
        return { writes, events: [failure(error)], requeueAfterMs: RETRY_MS };
      }
      const { metadata: { labels, annotations } = {}, spec } =
        (volume['ephemeral'] as EphemeralSource).volumeClaimTemplate ?? {};
      const metadata = { name, labels, annotations, ownerReferences: [ownerReference(pod)] };
      const body = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec };
      writes.push({
        request: { method: 'POST', path: collectionPath('persistentvolumeclaims', namespace), body },
        failureEvent: failure(`create PVC ${name}: {error}`),
      });
    }
    return { writes };
  },
});

/** Until the claim of an earlier pod with the same name is gone. */
const RETRY_MS = 5_000;

function ephemeralVolumes(pod: Pod): readonly Volume[] {
  return pod.spec.volumes?.filter((volume) => volume['ephemeral'] !== undefined) ?? [];
}
