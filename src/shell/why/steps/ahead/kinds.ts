import type { Finding, NoEvidence } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The state in which work in progress ends. */
export type Goal = 'finished' | 'ready' | 'gone';

/** The kinds of finding of this folder, each with its evidence. */
export interface AheadKinds {
  unfinished: { subject: Ref; goal: Goal; seconds: number };
  takesLong: { subject: Ref | undefined; goal: Goal; seconds: number };
  startsToRun: { subject: Ref; seconds: number };
  recovers: { subject: Ref | undefined; seconds: number };
  passes: { seconds: number };
  rolloutStuck: { seconds: number };
  stoppedEarly: { steps: readonly Finding[] };
  lookStopped: { seconds: number };
  originsStopped: NoEvidence;
  trialsStopped: NoEvidence;
  provesItself: { subject: Ref; seconds: number };
  flaps: { subject: Ref; error: string };
  inNamespaceCalled: { namespace: string; sentence: string };
  foreseen: { seconds: number; sentence: string };
  podStarts: { subject: Ref; status: string };
  podStops: { subject: Ref; seconds: number };
  searchStopped: NoEvidence;
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends AheadKinds {}
}
