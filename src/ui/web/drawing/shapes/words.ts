/** The words that a drawing adds to its scene. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { pageSceneWords } from '../../words/scene-words.ts';

const english = {
  ...pageSceneWords.en,
  picks: 'picks',
  revision: (number: number) => `revision ${number}`,
  more: (count: number) => `+${count} more`,
};

const spanish: typeof english = {
  ...pageSceneWords.es,
  picks: 'elige',
  revision: (number) => `revisión ${number}`,
  more: (count) => `+${count} más`,
};

export const drawingWords: Bilingual<typeof english> = { en: english, es: spanish };
