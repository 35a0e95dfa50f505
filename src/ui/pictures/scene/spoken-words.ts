/** The words that the media add to a scene. kubectl's own words, such as `Ready` and `Pending`, are the same in both languages. */
import type { Bilingual } from '../../../sim/lib/language.ts';

const en = {
  was: (cause: string) => (cause.includes(': ') ? `was “${cause}”` : `was: ${cause}`),
  picks: 'picks',
  noPods: 'no pods',
  more: (count: number) => `+${count} more`,
  visitors: 'visitors',
  problem: 'Problem',
  cause: 'Cause',
  mended: 'Fixed',
  before: (cause: string) => `before your change: ${cause}`,
  wait: 'wait: your change needs time to work',
};

const es: typeof en = {
  was: (cause) => (cause.includes(': ') ? `antes «${cause}»` : `antes: ${cause}`),
  picks: 'elige',
  noPods: 'sin pods',
  more: (count) => `+${count} más`,
  visitors: 'visitas',
  problem: 'Problema',
  cause: 'Causa',
  mended: 'Arreglado',
  before: (cause) => `antes de tu cambio: ${cause}`,
  wait: 'espera: tu cambio tarda en hacer efecto',
};

export const sceneWordsIn: Bilingual<typeof en> = { en, es };
