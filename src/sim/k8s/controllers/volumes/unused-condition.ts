/**
 * The condition `Unused` of a bound claim, which tells since when no pod has referred to it.
 * Models pkg/controller/volume/pvcprotection updateUnusedCondition.
 */
import { formatTime } from '../../../lib/time/time.ts';
import { claimConditions } from '../../api/claim-conditions.ts';
import { claimNameOf, foreignClaim } from '../../api/pods/pod-claims.ts';
import { hasEnded } from '../../api/pods/pod-phase.ts';
import type { PersistentVolumeClaim, Pod } from '../../api/types.ts';
import type { View, Write } from '../controller.ts';
import { objectPath } from '../resources.ts';

const USED = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' };
const UNUSED = { status: 'True', reason: 'NoPodsUsingPVC', message: 'No pods are currently referencing this PVC' };

/** Undefined if the claim's condition is right, or if it gets none. */
export function unusedConditionUpdate(claim: PersistentVolumeClaim, view: View): Write | undefined {
  const { name, namespace = '', deletionTimestamp } = claim.metadata;
  if (deletionTimestamp !== undefined || claim.status?.phase !== 'Bound') return undefined;
  const isUsed = view.byIndex('pods', 'byClaim', `${namespace}/${name}`).some((pod) => refersTo(pod, claim));
  const before = claimConditions(claim);
  const known = before.find(({ type }) => type === 'Unused');
  if (known !== undefined && (known.status === 'True') !== isUsed) return undefined;
  const times = { lastProbeTime: null, lastTransitionTime: formatTime(view.nowMs) };
  const next = { type: 'Unused', ...(isUsed ? USED : UNUSED), ...times };
  const conditions = known === undefined ? [...before, next] : before.map((each) => (each === known ? next : each));
  const path = `${objectPath('persistentvolumeclaims', claim)}/status`;
  const body = { ...claim, status: { ...claim.status, conditions } };
  return { request: { method: 'PUT', path, body }, tolerate: [404] };
}

/** Unlike for the finalizer, a pod counts before it is scheduled, and no longer once it has stopped for good. */
function refersTo(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if (hasEnded(pod) || (pod.metadata.deletionTimestamp !== undefined && !hasRunningContainer(pod))) return false;
  return (pod.spec.volumes ?? []).some(
    (volume) =>
      claimNameOf(pod, volume) === claim.metadata.name &&
      (volume['ephemeral'] === undefined || foreignClaim(pod, claim) === undefined),
  );
}

function hasRunningContainer({ status }: Pod): boolean {
  return [status?.initContainerStatuses, status?.containerStatuses, status?.ephemeralContainerStatuses].some((list) =>
    list?.some(({ state }) => state?.terminated === undefined && state?.waiting === undefined),
  );
}
