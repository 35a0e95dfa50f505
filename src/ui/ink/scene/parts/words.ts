/** The words that the terminal adds to the parts of a scene. */

import type { Bilingual } from '../../../../sim/lib/language.ts';
import type { Lifecycle } from '../../../pictures/facts/thing.ts';
import { sceneWordsIn } from '../../../pictures/scene/spoken-words.ts';

type ShortStates = Readonly<Partial<Record<Lifecycle, string>>>;

const shortStates: Bilingual<ShortStates> = {
  en: { starting: 'starting' },
  es: { starting: 'iniciando', unready: 'no listo' },
};

const en = {
  ...sceneWordsIn.en,
  /** For a state whose own word is too long for a seat. */
  shortStates: shortStates.en,
  /** In the place of the name of a pod that does not exist yet. */
  missing: 'missing',
  also: 'also:',
  podSettings: 'pod settings:',
  settingsOf: (workload: string) => `settings of ${workload}:`,
};

const es: typeof en = {
  ...sceneWordsIn.es,
  shortStates: shortStates.es,
  missing: 'falta',
  also: 'además:',
  podSettings: 'ajustes de los pods:',
  settingsOf: (workload) => `ajustes de ${workload}:`,
};

export const partWordsIn: Bilingual<typeof en> = { en, es };
