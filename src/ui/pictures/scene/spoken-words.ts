/** The words that the media add to a scene. kubectl's own words, such as `Ready` and `Pending`, are the same in both languages. */
import type { Bilingual } from '../../../sim/lib/language.ts';

const en = {
  was: (cause: string) => (cause.includes(': ') ? `was “${cause}”` : `was: ${cause}`),
  visitors: 'visitors',
  problem: 'Problem',
  cause: 'Cause',
  mended: 'Fixed',
  path: 'Path',
  leadsTo: ', then ',
  missing: 'missing',
  noPods: 'no pods',
  requestEnds: (name: string) => `the request does not reach ${name}`,
  requestsFail: 'some requests fail',
  requestsSlow: 'some answers are slow',
  requestsAnswered: 'Requests are answered',
};

const es: typeof en = {
  was: (cause) => (cause.includes(': ') ? `antes «${cause}»` : `antes: ${cause}`),
  visitors: 'visitas',
  problem: 'Problema',
  cause: 'Causa',
  mended: 'Arreglado',
  path: 'Camino',
  leadsTo: ', luego ',
  missing: 'falta',
  noPods: 'sin pods',
  requestEnds: (name) => `la petición no llega a ${name}`,
  requestsFail: 'algunas peticiones fallan',
  requestsSlow: 'algunas respuestas son lentas',
  requestsAnswered: 'Las peticiones reciben respuesta',
};

export type SpokenWords = typeof en;

export const sceneWordsIn: Bilingual<SpokenWords> = { en, es };
