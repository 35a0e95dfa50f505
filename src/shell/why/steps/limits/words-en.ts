import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { LimitsKinds } from './kinds.ts';

export const limitsEnglish = {
  limitMet: ({ place, sentence }) => `Simulator limit (${place}): ${sentence}`,
  settingsNotSimulated: ({ component, settings, isFatal }) =>
    `not simulated: ${settings} of ${component}, ${isFatal ? 'which does not start with it' : 'accepted without any effect'}.`,
  moreLimits: ({ count }) => `Other limits of the simulator that were met: ${count}.`,
} satisfies Sentences<LimitsKinds>;
