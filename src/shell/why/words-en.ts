import type { Sentences } from '../../sim/diagnosis/finding.ts';
import type { GeneralKinds } from './kinds.ts';
import { whyEnglish } from './print/words-en.ts';
import { describeRetired } from './then-and-now.ts';

function lastWords(error: string, hasRun: boolean): string {
  if (error === '') return '';
  return hasRun ? `; last log line: ${error}` : `: ${error}`;
}

export const generalEnglish: Sentences<GeneralKinds> = {
  well: ({ subject }) => `No fault found in ${subject}.`,
  examined: 'No fault found. Examined:',
  examinedStatus: 'components, machines, certificates; workloads, Services, routes and volumes',
  examinedControlPlanes: 'flags, keys, files and versions of the control planes, compared',
  examinedPackets: 'test packets between machines, pods and Services',
  examinedRequests: 'test requests to the API, and recent errors in logs',
  tooLarge: 'This cluster is too large for test requests and for reading all logs.',
  hasLogged: ({ subject, error }) => `${subject} recently logged an error: ${error}`,
  goalsUnmet: 'The cluster has no fault, but it is not as the task asks.',
  goalUnmet: ({ goal }) => `Not met: ${goal}`,
  goalFound: ({ found }) => found,
  retired: ({ entry }) => describeRetired(entry, whyEnglish),
  noOrigin: 'No further cause was found.',
  unknown: ({ name }) => `There is no ${name}: no component, machine or object has that name.`,
  containerEnds: ({ subject, how, error, hasRun }) =>
    `${subject}: its container keeps exiting (${how})${lastWords(error, hasRun)}`,
  skipsRuns: ({ subject, job }) =>
    `${subject} skips its runs: job/${job} is still active, and its concurrencyPolicy is Forbid.`,
  replacesRuns: ({ subject, job }) =>
    `${subject} deleted job/${job} before it had finished. The next run was due, and its concurrencyPolicy is Replace.`,
  releaseStuck: ({ subject, revision, status }) =>
    `Revision ${revision} of the Helm release ${subject} is ${status}. “helm rollback” returns to an earlier one.`,
  usesRetired: ({ subject }) => `${subject} relies on something that no longer works.`,
  says: ({ subject, error }) => `${subject} says: ${error}`,
  suspended: ({ subject }) => `${subject} is suspended: it starts no pods.`,
  jobFails: ({ subject, failed }) =>
    `${subject} is not done${failed === 0 ? '' : `: ${failed} of its pods have failed`}.`,
  scalingUndone: ({ subject, target, replicas }) =>
    `Each “kubectl apply” of ${target} undoes the work of ${subject}: its manifest says replicas: ${replicas}.`,
  oldManifest: ({ path }) => `${path} cannot be applied to this cluster.`,
  noMetricsApi: 'Nothing in this cluster serves the metrics API. metrics-server does.',
  nobodyToAsk: ({ subject }) => `The state of ${subject} is unknown: no API server answers.`,
  containerEnded: ({ subject, how, error, hasRun }) =>
    `${subject}: its container has ended (${how})${lastWords(error, hasRun)}`,
  jobGaveUp: ({ subject, error }) => `${subject} has failed and starts no more pods: ${error}`,
  jobsRefused: ({ subject, error }) => `${subject} cannot create its Jobs: ${error}`,
  noJobs: ({ subject }) => `No controller starts the Jobs of ${subject}.`,
  lastJobFails: ({ subject }) => `The latest run of ${subject} has not succeeded.`,
  failedBeforeChange: ({ subject, job }) =>
    `${subject} has a new template since ${job} failed. Wait for the next run, or start one now.`,
  oldJob: ({ subject }) => `${subject} has an earlier template, and a Job never gets the new one. Delete the Job.`,
  blocksRuns: ({ subject }) => `While ${subject} is active, it blocks the next runs (concurrencyPolicy: Forbid).`,
  notAvailable: ({ subject, error }) => `${subject} is not available: ${error}`,
  noBinary: ({ subject, path }) =>
    `systemd cannot start ${subject}: its ExecStart names ${path}, which does not exist.`,
  notExecutable: ({ subject, path }) => `systemd cannot start ${subject}: ${path} is not executable.`,
  keepsSaying: ({ subject, error }) => `${subject} runs, but keeps logging: ${error}`,
};
