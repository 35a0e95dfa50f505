import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import { shorten } from '../../words/shorten.ts';
import type { TrialsKinds } from './kinds.ts';

export const trialsEnglish: Sentences<TrialsKinds> = {
  cures: ({ edit, result, seconds }) => `Tried in a copy: ${edit}, ${result} after ${seconds} s.`,
  editWithout: ({ field }) => `without ${field}`,
  editSets: ({ field, value }) => `${field}: ${shorten(value)}`,
  editWith: ({ setting }) => `with ${setting}`,
  editInstead: ({ edit, old }) => `${edit} instead of ${shorten(old)}`,
  editBoth: ({ one, other }) => `${one} and ${other}`,
  editIn: ({ edit, object }) => `${edit} in ${object}`,
  editRestart: ({ subject }) => `with a restart of ${subject}`,
  editNewRun: 'with a new run and no edit',
  curedReady: ({ subject }) => `${subject} is ready`,
  curedComplete: ({ subject }) => `${subject} completes`,
  curedWorks: ({ subject }) => `${subject} works`,
  curedRequest: 'the request works',
  curedFault: 'the fault is gone',
  mustBeReplaced: ({ subject }) =>
    `${subject} must be created again: edit its manifest, then run “kubectl replace --force -f FILE”.`,
  noCure: ({ count }) =>
    count === 1
      ? 'Tried 1 small edit in a copy; it did not help.'
      : `Tried ${count} small edits in copies; none helped.`,
};
