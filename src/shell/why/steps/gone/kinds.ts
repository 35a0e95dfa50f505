import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** Who has sent a request: a controller by its ServiceAccount, a kubelet by its node, or else a user with its pod or program. */
export type Sender =
  | { readonly is: 'controller'; readonly controller: string }
  | { readonly is: 'kubelet'; readonly node: string }
  | { readonly is: 'user'; readonly user: string; readonly client: string };

/** The kinds of finding of this folder, each with its evidence. */
export interface GoneKinds {
  gone: { subject: Ref; namespace: string };
  deletedBy: { subject: Ref; sender: Sender; isEviction: boolean };
  deletedByOwner: { subject: Ref; owner: Ref };
  scaledAway: { subject: Ref; owner: Ref };
  deletedWith: { subject: Ref; sender: Sender; whole: Ref };
  /** The garbage collector has found no owner, and none is known to have been deleted. */
  ownerless: { subject: Ref; owner: Ref; namespace: string };
  ttlExpired: { subject: Ref };
  taintEvicted: { subject: Ref; node: string };
  /** `error` is the scheduler's event, while that exists. */
  preempted: { subject: Ref; error: string };
  deletionEnded: { sender: Sender; finalizers: string };
  deleterUnknown: { subject: Ref };
  lastEvent: { subject: Ref; reason: string; error: string };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends GoneKinds {}
}
