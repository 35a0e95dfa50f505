import type { NoEvidence, Statement } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface BeliefsKinds {
  oldCache: { subject: Ref; difference: Statement };
  runsUnknown: { object: Ref };
  stillSees: { object: Ref };
  doesNotSee: { object: Ref };
  seesOtherVersion: { object: Ref };
  awaitsRevision: { remembered: number; stored: number };
  oldSettings: { subject: Ref; source: Ref };
  oldFile: { subject: Ref; path: string; source: Ref | undefined };
  oldAddress: { used: string; written: string };
  usesExpired: NoEvidence;
  restartCures: { subject: Ref; others: number; seconds: number };
  restartFails: { subject: Ref; seconds: number };
  alsoStale: { others: readonly Ref[] };
  toRestart: { subject: Ref };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends BeliefsKinds {}
}
