import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { BeliefsKinds } from './kinds.ts';

export const beliefsEnglish: Sentences<BeliefsKinds> = {
  oldCache: ({ subject, difference }) => `${subject} has a stale cache: ${difference}.`,
  runsUnknown: ({ object }) => `it still runs ${object}, which is not in etcd`,
  stillSees: ({ object }) => `it still sees ${object}, which is not in etcd`,
  doesNotSee: ({ object }) => `it does not see ${object}`,
  seesOtherVersion: ({ object }) => `its ${object} differs from the one in etcd`,
  awaitsRevision: ({ remembered, stored }) => `it is at revision ${remembered}, but etcd only at ${stored}`,
  oldSettings: ({ subject, source }) =>
    `${subject} still has the old values of ${source}. Variables and subPath files are read only when a container starts.`,
  oldFile: ({ subject, path, source }) =>
    `${subject} was not restarted after ${path}${source ? ` (${source})` : ''} changed.`,
  oldAddress: ({ used, written }) => `It still uses ${used}; the file now names ${written}.`,
  usesExpired: 'It still uses an expired certificate; the file now has a valid one.',
  restartCures: ({ subject, others, seconds }) =>
    `Tried in a copy: restarting ${subject}${others > 0 ? ` and ${others} more` : ''} fixes it within ${seconds} s.`,
  restartFails: ({ subject, seconds }) =>
    `Tried in a copy: ${seconds} s after restarting ${subject}, there is still a fault.`,
  alsoStale: ({ others }) => `These have stale caches too: ${others.join(', ')}.`,
  toRestart: ({ subject }) => `To restart ${subject}:`,
};
