/** The words that a drawing adds to its scene. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { pageSceneWords } from '../../words/scene-words.ts';

const english = {
  ...pageSceneWords.en,
  revision: (number: number) => `revision ${number}`,
};

const spanish: typeof english = {
  ...pageSceneWords.es,
  revision: (number) => `revisión ${number}`,
};

export const drawingWords: Bilingual<typeof english> = { en: english, es: spanish };
