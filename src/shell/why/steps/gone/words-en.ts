import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { GoneKinds, Sender } from './kinds.ts';

export const goneEnglish: Sentences<GoneKinds> = {
  gone: ({ subject, namespace }) => `${subject} no longer exists${inNamespace(namespace)}.`,
  deletedBy: ({ subject, sender, isEviction }) => `${who(sender)} ${isEviction ? 'evicted' : 'deleted'} ${subject}`,
  deletedByOwner: ({ subject, owner }) => `${owner} deleted its ${subject}`,
  scaledAway: ({ subject, owner }) => `${owner} scaled down and deleted ${subject}`,
  deletedWith: ({ subject, sender, whole }) => `${who(sender)} deleted ${subject} with ${whole}`,
  ownerless: ({ subject, owner, namespace }) =>
    `the garbage collector deleted ${subject}: it found no owner ${owner} with that uid${inNamespace(namespace)}`,
  ttlExpired: ({ subject }) => `the TTL controller deleted ${subject}: its ttlSecondsAfterFinished had passed`,
  taintEvicted: ({ subject, node }) =>
    `the taint eviction controller deleted ${subject}: ${node} had a NoExecute taint`,
  preempted: ({ subject, error }) =>
    `the scheduler deleted ${subject} for a pod of higher priority${error && `: ${error}`}`,
  deletionEnded: ({ sender, finalizers }) =>
    `${who(sender)} ${finalizers === '' ? 'completed the deletion' : `removed the finalizer ${finalizers}, which completed the deletion`}`,
  deleterUnknown: ({ subject }) => `The deletion of ${subject} is not on record.`,
  lastEvent: ({ reason, error }) => `Last event: ${reason}: ${error}`,
};

const CONTROLLERS = new Map([
  ['generic-garbage-collector', 'the garbage collector'],
  ['apiserver', 'the API server'],
]);

function who(sender: Sender): string {
  if (sender.is === 'controller') return CONTROLLERS.get(sender.controller) ?? `the ${sender.controller}`;
  if (sender.is === 'kubelet') return `the kubelet of ${sender.node}`;
  return `the user ${sender.user}${sender.client === '' ? '' : ` (${sender.client})`}`;
}

function inNamespace(namespace: string): string {
  return namespace === '' ? '' : ` in the namespace ${namespace}`;
}
