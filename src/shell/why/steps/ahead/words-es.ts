import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { AheadKinds } from './kinds.ts';

const about = (seconds: number) => (seconds === 1 ? 'un segundo' : `unos ${seconds} s`);
const NOT_YET = { finished: 'aún no ha terminado', ready: 'aún no está listo', gone: 'aún no ha desaparecido' };

export const aheadSpanish: Sentences<AheadKinds> = {
  unfinished: ({ subject, goal, seconds }) => `${subject} ${NOT_YET[goal]}; tardará ${about(seconds)}.`,
  takesLong: ({ subject, goal, seconds }) => `${subject ?? 'Esto'} ${NOT_YET[goal]}; tardará más de ${seconds} s.`,
  startsToRun: ({ subject, seconds }) => `${subject} aún no ha terminado; sus pods se ejecutarán en ${about(seconds)}.`,
  recovers: ({ subject, seconds }) => `${subject ?? 'Esto'} no necesita nada más: se recuperará en ${about(seconds)}.`,
  passes: ({ seconds }) => `Esto se resolverá solo en ${about(seconds)}.`,
  rolloutStuck: ({ seconds }) => `El rollout está atascado: no terminó en una copia que avanzó ${seconds} s.`,
  stoppedEarly: ({ steps }) => `Búsqueda acortada para ahorrar tiempo: ${steps.join('; ')}.`,
  lookStopped: ({ seconds }) => `la copia solo avanzó ${seconds} s`,
  originsStopped: 'quedan cambios sin comprobar',
  trialsStopped: 'quedan posibles arreglos sin probar',
  provesItself: ({ subject, seconds }) => `Un pod de ${subject} solo cuenta tras ${seconds} s listo (minReadySeconds).`,
  flaps: ({ subject, error }) => `${subject} está listo ahora, pero no siempre: ${error}`,
  inNamespaceCalled: ({ namespace, sentence }) => `En el namespace ${namespace}: ${sentence}`,
  foreseen: ({ seconds, sentence }) => `En ${about(seconds)}: ${sentence}`,
  podStarts: ({ subject, status }) => `${subject} está arrancando (${status}).`,
  podStops: ({ subject, seconds }) => `${subject} se está borrando, con un periodo de gracia de ${seconds} s.`,
  searchStopped: 'Esto puede ocultar otras averías. Arréglalo y vuelve a preguntar.',
};
