/** The words that the media add to a scene. kubectl's own words, such as `Ready` and `Pending`, are the same in both languages. */
import { type Bilingual, counted } from '../../../sim/lib/language.ts';

const en = {
  picks: 'picks',
  noPods: 'no pods',
  more: (count: number) => `+${count} more`,
  visitors: 'visitors',
  answered: (count: number) => `${count} answered`,
  lost: (count: number) => `${count} lost`,
  problem: 'Problem',
  cause: 'Cause',
  mended: 'Fixed',
  before: (cause: string) => `before your change: ${cause}`,
  wait: 'wait: your change needs time to work',
};

const es: typeof en = {
  picks: 'elige',
  noPods: 'sin pods',
  more: (count) => `+${count} más`,
  visitors: 'visitas',
  answered: (count) => counted(count, 'respondida'),
  lost: (count) => counted(count, 'perdida'),
  problem: 'Problema',
  cause: 'Causa',
  mended: 'Arreglado',
  before: (cause) => `antes de tu cambio: ${cause}`,
  wait: 'espera: tu cambio tarda en hacer efecto',
};

export const sceneWordsIn: Bilingual<typeof en> = { en, es };
