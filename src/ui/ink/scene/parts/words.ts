/** The words that the terminal adds to the parts of a scene. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import type { Lifecycle } from '../../../pictures/facts/thing.ts';

type ShortStates = Readonly<Partial<Record<Lifecycle, string>>>;

const shortStates: Bilingual<ShortStates> = {
  en: { starting: 'starting', leaving: 'ending' },
  es: { starting: 'arranca', leaving: 'termina' },
};

const en = {
  /** For a column that is too narrow for kubectl's word. */
  shortStates: shortStates.en,
  picks: 'picks',
  wants: 'wants',
  noPods: 'no pods',
  more: (count: number) => `+${count} more`,
  switchOff: 'stop',
  switchOn: 'start',
};

const es: typeof en = {
  shortStates: shortStates.es,
  picks: 'elige',
  wants: 'pide',
  noPods: 'sin pods',
  more: (count) => `+${count} más`,
  switchOff: 'parar',
  switchOn: 'iniciar',
};

export const partWordsIn: Bilingual<typeof en> = { en, es };
