/**
 * PVC and PV protection: a claim being deleted stays while a pod uses it, a volume while it is bound. Admission adds the finalizer; these
 * controllers restore it if it is missing, and remove it in the end. That of claims also keeps their condition `Unused`.
 * Models pkg/controller/volume/pvcprotection and pvprotection.
 */
import { claimNameOf, claimNamesOf, foreignClaim } from '../../api/pods/pod-claims.ts';
import type { KubeObject, Pod } from '../../api/types.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View } from '../controller.ts';
import { objectPath, type ResourceName } from '../resources.ts';
import { unusedConditionUpdate } from './unused-condition.ts';

const CLAIM_FINALIZER = 'kubernetes.io/pvc-protection';
const VOLUME_FINALIZER = 'kubernetes.io/pv-protection';

export const claimProtectionController = defineController({
  name: 'persistentvolumeclaim-protection-controller',
  account: 'pvc-protection-controller',
  watches: ['persistentvolumeclaims', 'pods'],
  workers: 1,
  keysOf(change, view) {
    const needsWork = (key: string, mayBeFreed: boolean) => {
      const claim = view.get('persistentvolumeclaims', key);
      if (claim === undefined) return false;
      return (mayBeFreed && isDue(claim, CLAIM_FINALIZER)) || unusedConditionUpdate(claim, view) !== undefined;
    };
    if (change.resource === 'persistentvolumeclaims') return needsWork(change.key, true) ? [change.key] : [];
    const pod = change.object;
    return claimNamesOf(pod)
      .map((name) => `${pod.metadata.namespace}/${name}`)
      .filter((key) => needsWork(key, change.type === 'deleted' || isShutDown(pod)));
  },
  reconcile(key, view) {
    const claim = view.get('persistentvolumeclaims', key);
    if (claim === undefined) return NOTHING_TO_DO;
    if (isDue(claim, CLAIM_FINALIZER))
      return protect('persistentvolumeclaims', claim, CLAIM_FINALIZER, isUsed(claim, view));
    const update = unusedConditionUpdate(claim, view);
    return update === undefined ? NOTHING_TO_DO : { writes: [update] };
  },
});

export const volumeProtectionController = defineController({
  name: 'persistentvolume-protection-controller',
  account: 'pv-protection-controller',
  watches: ['persistentvolumes'],
  workers: 1,
  keysOf: (change) => (isDue(change.object, VOLUME_FINALIZER) ? [change.key] : []),
  reconcile(key, view) {
    const volume = view.get('persistentvolumes', key);
    if (volume === undefined) return NOTHING_TO_DO;
    return protect('persistentvolumes', volume, VOLUME_FINALIZER, volume.status?.phase === 'Bound');
  },
});

/** True if the finalizer holds up a deletion, or is missing before one. */
function isDue(object: KubeObject, finalizer: string): boolean {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  return (deletionTimestamp !== undefined) === finalizers.includes(finalizer);
}

/** True if a scheduled pod has the claim as a volume. A finished pod counts too, until it is deleted. */
function isUsed(claim: KubeObject, view: View): boolean {
  const { name, namespace = '' } = claim.metadata;
  return view.byIndex('pods', 'byClaim', `${namespace}/${name}`).some((pod) => {
    if ((pod.spec.nodeName ?? '') === '') return false;
    const holdsEphemeral = foreignClaim(pod, claim) === undefined && !isShutDown(pod);
    return pod.spec.volumes?.some(
      (volume) => claimNameOf(pod, volume) === name && (volume['ephemeral'] === undefined || holdsEphemeral),
    );
  });
}

/** Only finalizers keep the pod. It may be waiting for its ephemeral claims to be deleted, so it must not hold them. */
function isShutDown({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0;
}

function protect(resource: ResourceName, object: KubeObject, finalizer: string, isInUse: boolean): ReconcileResult {
  const leaving = object.metadata.deletionTimestamp !== undefined;
  if (!isDue(object, finalizer) || (leaving && isInUse)) return NOTHING_TO_DO;
  const others = (object.metadata.finalizers ?? []).filter((name) => name !== finalizer);
  const finalizers = leaving ? others : [...others, finalizer];
  const body = { ...object, metadata: { ...object.metadata, finalizers } };
  return { writes: [{ request: { method: 'PUT', path: objectPath(resource, object), body }, tolerate: [404] }] };
}
