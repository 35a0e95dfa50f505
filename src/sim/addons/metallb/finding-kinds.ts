import type { NoEvidence } from '../../diagnosis/finding.ts';
import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface MetallbKinds {
  nobodyBalances: { subject: Ref };
  noPoolAddress: { subject: Ref; error: string };
  noPool: NoEvidence;
  notAnnounced: { subject: Ref; ip: string };
  otherSubnet: { ip: string };
  notAdvertised: NoEvidence;
  noAnnouncer: NoEvidence;
  noSpeaker: NoEvidence;
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends MetallbKinds {}
}
