/** The words that every medium adds to the arrangement by node. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const en = {
  controlPlane: 'control plane',
  lacksPods: (count: number) => (count === 1 ? '1 pod missing' : `${count} pods missing`),
  without: (name: string) => `no ${name}`,
  silent: 'silence',
};

const es: typeof en = {
  controlPlane: 'control plane',
  lacksPods: (count) => (count === 1 ? 'falta 1 pod' : `faltan ${count} pods`),
  without: (name) => `sin ${name}`,
  silent: 'silencio',
};

export const byNodeWords: Bilingual<typeof en> = { en, es };
