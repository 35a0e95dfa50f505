import type { NoEvidence } from '../../sim/diagnosis/finding.ts';
import type { Ref } from '../../sim/diagnosis/refs.ts';
import type { Retired } from './then-and-now.ts';

/** The kinds of finding of this folder, each with its evidence. */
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
  skipsRuns: { subject: Ref; job: string };
  replacesRuns: { subject: Ref; job: string };
  releaseStuck: { subject: Ref; revision: string; status: string };
  usesRetired: { subject: Ref };
  says: { subject: Ref; error: string };
  suspended: { subject: Ref };
  jobFails: { subject: Ref; failed: number };
  scalingUndone: { subject: Ref; target: Ref; replicas: string };
  oldManifest: { path: string };
  noMetricsApi: NoEvidence;
  nobodyToAsk: { subject: Ref };
  containerEnded: { subject: Ref; how: string; error: string; hasRun: boolean };
  jobGaveUp: { subject: Ref; error: string };
  jobsRefused: { subject: Ref; error: string };
  noJobs: { subject: Ref };
  lastJobFails: { subject: Ref };
  failedBeforeChange: { subject: Ref; job: Ref };
  oldJob: { subject: Ref };
  blocksRuns: { subject: Ref };
  notAvailable: { subject: Ref; error: string };
  noBinary: { subject: Ref; path: string };
  notExecutable: { subject: Ref; path: string };
  keepsSaying: { subject: Ref; error: string };
}

declare module '../../sim/diagnosis/finding.ts' {
  interface Kinds extends GeneralKinds {}
}
