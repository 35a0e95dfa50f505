/** The words that the page adds to a scene. */
import type { Bilingual } from '../../../sim/lib/language.ts';
import { sceneWordsIn } from '../../pictures/scene/spoken-words.ts';

const english = {
  ...sceneWordsIn.en,
  replay: {
    left: 'Previous step of the replay',
    right: 'Next step of the replay',
    slider: 'Step of the replay',
    place: (hop: number, count: number) => `${hop} of ${count}`,
  },
  oneThen: (first: string, second: string) => `${first}, then ${second}`,
};

const spanish: typeof english = {
  ...sceneWordsIn.es,
  replay: {
    left: 'Paso anterior de la repetición',
    right: 'Paso siguiente de la repetición',
    slider: 'Paso de la repetición',
    place: (hop, count) => `${hop} de ${count}`,
  },
  oneThen: (first, second) => `${first}, luego ${second}`,
};

export const pageSceneWords: Bilingual<typeof english> = { en: english, es: spanish };
