import type { Finding, NoEvidence } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface WorkloadsKinds {
  podUnscheduled: { subject: Ref; error: string };
  volumesNotReady: { subject: Ref };
  podUnseen: { subject: Ref };
  otherScheduler: { subject: Ref; scheduler: string };
  podOnLostNode: { subject: Ref; node: string };
  waitsForEnd: { subject: Ref; node: string };
  outOfService: { node: string };
  needsItsNode: { node: string };
  nobodyReplaces: NoEvidence;
  staysTerminating: { node: string };
  /** Without `seconds`, for ever. */
  toleratesLoss: { taint: string; seconds: number | undefined };
  alsoLackPods: { workloads: readonly Ref[]; more: number };
  isGoing: { subject: Ref; finalizers: string };
  podGoing: { subject: Ref; finalizers: string };
  podWaits: { subject: Ref; reason: string; error: string };
  capabilityDropped: { container: string; capability: string };
  readOnlyRoot: { container: string };
  noWorkers: { subject: Ref; error: string };
  profileRefuses: { container: string; profile: string };
  runtimeMissing: { subject: Ref; handler: string };
  profileMissing: { subject: Ref; profile: string; others: string };
  probeKills: { subject: Ref; error: string };
  podNotReady: { subject: Ref; error: string };
  noServiceAccountToken: { subject: Ref };
  awaitsProbe: { container: string; probe: string; seconds: number };
  pulls: { subject: Ref; image: string };
  pullWaits: { subject: Ref; image: string };
  outranks: { subject: Ref; priority: number };
  requestsMost: { subject: Ref; pods: number; percent: number; resource: string };
  containerLogged: { container: string; error: string };
  schedulerIdle: { subject: Ref; scheduler: string };
  portTaken: { subject: Ref; port: string; node: string };
  waitsForSuccessor: { subject: Ref; port: string };
  volumeTies: { subject: Ref; places: string };
  volumeWithoutNode: { subject: Ref; places: string };
  alsoFound: { oddity: Finding };
  waitsInCircle: { subject: Ref; steps: readonly Ref[] };
  onlyReadyPods: { subject: Ref };
  createsInOrder: { subject: Ref; pod: Ref };
  alsoSelects: { subject: Ref; selector: string; other: Ref };
  repels: { subject: Ref; selector: string; node: string };
  severalBudgets: { subject: Ref; budgets: readonly Ref[] };
  unpublished: { subject: Ref; pod: Ref };
  oneMoreFails: { subject: Ref };
  flood: { count: number; status: string; areReplaced: boolean };
  floodLeft: { subject: Ref; count: number; status: string };
  namesNode: { subject: Ref; node: string };
  bypassesScheduler: { subject: Ref };
  wantsPods: { subject: Ref; wanted: number; ready: number };
  isRenewed: { subject: Ref; wanted: number; renewed: number };
  isPaused: { subject: Ref };
  wantsNone: { subject: Ref };
  notActedUpon: { subject: Ref };
  podsRefused: { subject: Ref; error: string };
  selectsNobody: { subject: Ref; selector: string };
  noReadyPods: { subject: Ref };
  staleEndpoints: { subject: Ref };
  addressAsName: { subject: Ref };
  stillRuns: { subject: Ref; done: string; running: string };
  noSelector: { subject: Ref };
  initRuns: { subject: Ref; container: string; error: string };
  gated: { subject: Ref; condition: string };
  fitsNoNode: { subject: Ref };
  notReplaced: { subject: Ref };
  noPodNames: { subject: Ref; service: string };
  noEviction: { subject: Ref; needed: number; healthy: number };
  notDrained: { subject: Ref; pod: Ref };
  configIgnored: { subject: Ref; error: string };
  deadEndpoints: { subject: Ref; addresses: string };
  closedDomain: { subject: Ref; key: string };
  skipsRuns: { subject: Ref; job: string };
  replacesRuns: { subject: Ref; job: string };
  releaseStuck: { subject: Ref; revision: string; status: string };
  suspended: { subject: Ref };
  jobFails: { subject: Ref; failed: number };
  scalingUndone: { subject: Ref; target: Ref; replicas: string };
  noMetricsApi: NoEvidence;
  jobGaveUp: { subject: Ref; error: string };
  jobsRefused: { subject: Ref; error: string };
  noJobs: { subject: Ref };
  lastJobFails: { subject: Ref };
  failedBeforeChange: { subject: Ref; job: Ref };
  oldJob: { subject: Ref };
  blocksRuns: { subject: Ref };
  notAvailable: { subject: Ref; error: string };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends WorkloadsKinds {}
}
