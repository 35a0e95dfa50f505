import type { NoEvidence } from '../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../sim/diagnosis/refs.ts';
import type { Retired } from '../retired/then-and-now.ts';

/** The kinds of finding that no single folder owns, each with its evidence. */
export interface GeneralKinds {
  well: { subject: Ref };
  examined: NoEvidence;
  examinedStatus: NoEvidence;
  examinedControlPlanes: NoEvidence;
  examinedPackets: NoEvidence;
  examinedRequests: NoEvidence;
  tooLarge: NoEvidence;
  hasLogged: { subject: Ref; error: string };
  retired: { entry: Retired };
  goalsUnmet: NoEvidence;
  goalUnmet: { goal: string };
  goalFound: { found: string };
  noOrigin: NoEvidence;
  unknown: { name: string };
  containerEnds: { subject: Ref; how: string; error: string; hasRun: boolean };
  usesRetired: { subject: Ref };
  says: { subject: Ref; error: string };
  oldManifest: { path: string };
  nobodyToAsk: { subject: Ref };
  containerEnded: { subject: Ref; how: string; error: string; hasRun: boolean };
  noBinary: { subject: Ref; path: string };
  notExecutable: { subject: Ref; path: string };
  keepsSaying: { subject: Ref; error: string };
}

declare module '../../../sim/diagnosis/finding.ts' {
  interface Kinds extends GeneralKinds {}
}
