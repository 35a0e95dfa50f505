/** The words that the terminal adds to the parts of a scene. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const en = {
  picks: 'picks',
  wants: 'wants',
  empty: 'empty',
  noPods: 'no pods',
  more: (count: number) => `+${count} more`,
  switchOff: 'stop',
  switchOn: 'start',
};

const es: typeof en = {
  picks: 'elige',
  wants: 'quiere',
  empty: 'vacío',
  noPods: 'sin pods',
  more: (count) => `+${count} más`,
  switchOff: 'parar',
  switchOn: 'iniciar',
};

export const partWordsIn: Bilingual<typeof en> = { en, es };
