/** The notes of the arrangement by owner. */

import type { Bilingual, Language } from '../../../../sim/lib/language.ts';
import { sceneWordsIn } from '../spoken-words.ts';

const listed = (language: Language, names: readonly string[], more: number) =>
  `${names.join(', ')}${more > 0 ? ` ${sceneWordsIn[language].more(more)}` : ''}`;

const english = {
  notCreated: (count: number) => `${count} not created`,
  refused: (count: number) => `Pod Security refuses ${count === 1 ? '1 pod' : `${count} pods`}`,
  upToDate: (count: number) => `${count} up to date`,
  noPower: (machines: readonly string[], more: number) => `${listed('en', machines, more)}: no power`,
  noApplication: 'No application runs in this cluster yet',
  inNamespace: (thing: string, namespace: string) => `${thing} in ${namespace}`,
  leftOut: (names: readonly string[], more: number) => `also: ${listed('en', names, more)}`,
};

const spanish: typeof english = {
  notCreated: (count) => `${count} sin crear`,
  refused: (count) => `Pod Security rechaza ${count === 1 ? '1 pod' : `${count} pods`}`,
  upToDate: (count) => (count === 1 ? '1 actualizado' : `${count} actualizados`),
  noPower: (machines, more) => `${listed('es', machines, more)}: sin corriente`,
  noApplication: 'Aún no hay ninguna aplicación en este clúster',
  inNamespace: (thing, namespace) => `${thing} en ${namespace}`,
  leftOut: (names, more) => `además: ${listed('es', names, more)}`,
};

export const byOwnerWords: Bilingual<typeof english> = { en: english, es: spanish };
