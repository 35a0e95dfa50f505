import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import { shorten } from '../../words/shorten.ts';
import type { TrialsKinds } from './kinds.ts';

export const trialsSpanish: Sentences<TrialsKinds> = {
  cures: ({ edit, result, seconds }) => `Probado en una copia: ${edit}, ${result} tras ${seconds} s.`,
  editWithout: ({ field }) => `sin ${field}`,
  editSets: ({ field, value }) => `${field}: ${shorten(value)}`,
  editWith: ({ setting }) => `con ${setting}`,
  editInstead: ({ edit, old }) => `${edit} en lugar de ${shorten(old)}`,
  editBoth: ({ one, other }) => `${one} y ${other}`,
  editIn: ({ edit, object }) => `${edit} en ${object}`,
  editRestart: ({ subject }) => `con un reinicio de ${subject}`,
  editNewRun: 'con una nueva ejecución y sin cambios',
  curedReady: ({ subject }) => `${subject} está listo`,
  curedComplete: ({ subject }) => `${subject} termina bien`,
  curedWorks: ({ subject }) => `${subject} funciona`,
  curedRequest: 'la petición funciona',
  curedFault: 'el fallo desaparece',
  mustBeReplaced: ({ subject }) =>
    `Hay que crear ${subject} de nuevo: edita su manifiesto y ejecuta “kubectl replace --force -f ARCHIVO”.`,
  noCure: ({ count }) =>
    count === 1
      ? 'Se probó 1 cambio pequeño en una copia; no ayudó.'
      : `Se probaron ${count} cambios pequeños en copias; ninguno ayudó.`,
};
