/** The notes of the arrangement by owner. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const listed = (names: readonly string[], more: number) => `${names.join(', ')}${more > 0 ? ` +${more}` : ''}`;

const english = {
  notCreated: (count: number) => `${count} not created`,
  refused: (count: number) => `Pod Security refuses ${count === 1 ? '1 pod' : `${count} pods`}`,
  upToDate: (count: number) => `${count} up to date`,
  noPower: (machines: readonly string[], more: number) => `${listed(machines, more)}: no power`,
  noApplication: 'No application runs in this cluster yet',
  leftOut: (names: readonly string[], more: number) => `also: ${listed(names, more)}`,
};

const spanish: typeof english = {
  notCreated: (count) => `${count} sin crear`,
  refused: (count) => `Pod Security rechaza ${count === 1 ? '1 pod' : `${count} pods`}`,
  upToDate: (count) => (count === 1 ? '1 actualizado' : `${count} actualizados`),
  noPower: (machines, more) => `${listed(machines, more)}: sin corriente`,
  noApplication: 'Aún no hay ninguna aplicación en este clúster',
  leftOut: (names, more) => `además: ${listed(names, more)}`,
};

export const byOwnerWords: Bilingual<typeof english> = { en: english, es: spanish };
