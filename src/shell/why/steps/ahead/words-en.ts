import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { AheadKinds } from './kinds.ts';

export const aheadEnglish: Sentences<AheadKinds> = {
  unfinished: ({ subject, goal, seconds }) => `${subject} is not ${goal} yet; it will be in about ${seconds} s.`,
  takesLong: ({ subject, goal, seconds }) =>
    `${subject ?? 'This'} is not ${goal} yet; it will take more than ${seconds} s.`,
  startsToRun: ({ subject, seconds }) => `${subject} is not finished yet; its pods will run in about ${seconds} s.`,
  recovers: ({ subject, seconds }) => `${subject ?? 'This'} needs nothing more: it will recover in about ${seconds} s.`,
  passes: ({ seconds }) => `This will pass by itself in about ${seconds} s.`,
  rolloutStuck: ({ seconds }) => `The rollout is stuck: it did not finish in a copy that ran ${seconds} s ahead.`,
  stoppedEarly: ({ steps }) => `Stopped early to save time: ${steps.join('; ')}.`,
  lookStopped: ({ seconds }) => `looked only ${seconds} s ahead`,
  originsStopped: 'not all past changes were tested',
  trialsStopped: 'not all possible fixes were tried',
  provesItself: ({ subject, seconds }) =>
    `A pod of ${subject} counts only after ${seconds} s of being ready (minReadySeconds).`,
  flaps: ({ subject, error }) => `${subject} is ready now, but not all the time: ${error}`,
  inNamespaceCalled: ({ namespace, sentence }) => `In namespace ${namespace}: ${sentence}`,
  foreseen: ({ seconds, sentence }) => `In about ${seconds} s: ${sentence}`,
  podStarts: ({ subject, status }) => `${subject} is starting (${status}).`,
  podStops: ({ subject, seconds }) => `${subject} is being deleted, with a grace period of ${seconds} s.`,
  searchStopped: 'This can hide other faults. Fix it, then ask again.',
};
