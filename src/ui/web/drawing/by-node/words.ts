/** The words that the drawing by node adds to its scene. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  controlPlane: 'control plane',
  missing: (count: number) => (count === 1 ? '1 pod missing' : `${count} pods missing`),
  without: (name: string) => `no ${name}`,
  silent: 'silence',
};

const spanish: typeof english = {
  controlPlane: 'control plane',
  missing: (count) => (count === 1 ? 'falta 1 pod' : `faltan ${count} pods`),
  without: (name) => `sin ${name}`,
  silent: 'silencio',
};

export const byNodeWords: Bilingual<typeof english> = { en: english, es: spanish };
