/** Classifies the changes that queue a key. */
import { integer } from '../../../../lib/fields.ts';
import { semanticEqual } from '../../../api/equal.ts';
import { hasEnded } from '../../../api/pods/pod-phase.ts';
import type { Pod } from '../../../api/types.ts';
import type { ResourceChange } from '../../controller.ts';
import { controllerOf, isActive } from '../../workloads/pods.ts';
import type { Trigger } from './round.ts';

export function triggerType(change: ResourceChange): Trigger['type'] {
  const { type, object, old } = change;
  if (type === 'deleted') return 'deleted';
  if (old === undefined) return 'added';
  const [before, after] = [old.metadata, object.metadata];
  if (before.deletionTimestamp !== after.deletionTimestamp) return 'deleted';
  const owner = controllerOf(object)?.uid;
  if (owner !== controllerOf(old)?.uid) return owner === undefined ? 'released' : 'adopted';
  if (before.generation !== after.generation)
    return integer(old, 'spec', 'replicas') === integer(object, 'spec', 'replicas') ? 'edited' : 'scaled';
  // A binding also copies the node's topology labels to the pod.
  if (change.resource === 'pods' && change.old?.spec.nodeName !== change.object.spec.nodeName) return 'status';
  if (!semanticEqual(before.labels, after.labels)) return 'relabelled';
  if (change.resource === 'nodes' && !semanticEqual(change.old?.spec, change.object.spec)) return 'edited';
  if (change.resource !== 'pods' || !change.old || hasEnded(change.old) || !hasEnded(change.object)) return 'status';
  return after.deletionTimestamp ? 'deleted' : 'ended';
}

/** @returns -1, 0 or 1 */
export function podsGainedBy({ type, object, old }: ResourceChange<'pods'>, ownerUid: string): number {
  const count = (pod: Pod | undefined) =>
    Number(pod !== undefined && isActive(pod) && controllerOf(pod)?.uid === ownerUid);
  return (type === 'deleted' ? 0 : count(object)) - count(old);
}
