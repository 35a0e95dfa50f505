import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { LimitsKinds } from './kinds.ts';

export const limitsSpanish = {
  limitMet: ({ place, sentence }) => `Límite del simulador (${place}): ${sentence}`,
  settingsNotSimulated: ({ component, settings, isFatal }) =>
    `not simulated: ${settings} de ${component}; ${isFatal ? 'con eso no arranca' : 'se acepta, pero no tiene efecto'}.`,
  moreLimits: ({ count }) => `Otros límites del simulador que se alcanzaron: ${count}.`,
} satisfies Sentences<LimitsKinds>;
