import type { LocalizedText } from '../../texts/localized-text.ts';
import { capital } from '../words-en.ts';

export const english = {
  serviceFirst: 'It is tried once service is back.',
  trying: 'Trying the night in a copy of the cluster…',
  tried: (percent: number) => `Trying the night in a copy… ${percent} %`,
  after: (time: string, event: LocalizedText, result: LocalizedText) => `At ${time} ${event.en}. ${result.en}`,
  later: (time: string, result: LocalizedText) => `By ${time} it had gone wrong by itself. ${result.en}`,
  wentHome: 'you left, and it went wrong again',
  released: 'the next release began',
  podsReplaced: 'every pod was replaced',
  rebooted: (machine: string) => `${machine} rebooted`,
  dayBegan: 'the team came in',
  releaseRefused: 'It was refused.',
  hangs: (name: string) => `It hangs at ${name}.`,
  lacksPods: (name: string) => `Some pods of ${name} did not come back.`,
  podEnded: (name: string) => `The pod ${name} has stopped or restarted.`,
  lacksOldRows: (page: LocalizedText) => `${capital(page.en)} lacks some of the old entries.`,
  lacksNewRow: (page: LocalizedText) => `${capital(page.en)} lacks an entry that a visitor has saved.`,
  outOfService: (node: string) => `The node ${node} is out of service.`,
  notReady: (name: string) => `${name} is not Ready.`,
  noNewPod: 'A new pod does not start.',
};

export type NightWords = typeof english;
