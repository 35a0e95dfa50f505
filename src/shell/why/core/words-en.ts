import type { Sentences } from '../../../sim/diagnosis/finding.ts';
import { describeRetired } from '../retired/then-and-now.ts';
import { whyEnglish } from '../words/words-en.ts';
import type { GeneralKinds } from './kinds.ts';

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
  usesRetired: ({ subject }) => `${subject} relies on something that no longer works.`,
  says: ({ subject, error }) => `${subject} says: ${error}`,
  oldManifest: ({ path }) => `${path} cannot be applied to this cluster.`,
  nobodyToAsk: ({ subject }) => `The state of ${subject} is unknown: no API server answers.`,
  containerEnded: ({ subject, how, error, hasRun }) =>
    `${subject}: its container has ended (${how})${lastWords(error, hasRun)}`,
  noBinary: ({ subject, path }) =>
    `systemd cannot start ${subject}: its ExecStart names ${path}, which does not exist.`,
  notExecutable: ({ subject, path }) => `systemd cannot start ${subject}: ${path} is not executable.`,
  keepsSaying: ({ subject, error }) => `${subject} runs, but keeps logging: ${error}`,
};
