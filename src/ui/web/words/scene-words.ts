/** The words that the page adds to a scene. */
import { type Bilingual, counted } from '../../../sim/lib/language.ts';
import { sceneWordsIn } from '../../pictures/scene/spoken-words.ts';

const english = {
  ...sceneWordsIn.en,
  slow: (count: number) => `${count} slow`,
  latest: (counts: string) => `lately: ${counts}`,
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
  slow: (count) => counted(count, 'lenta'),
  latest: (counts) => `últimas: ${counts}`,
  replay: {
    left: 'Paso anterior de la repetición',
    right: 'Paso siguiente de la repetición',
    slider: 'Paso de la repetición',
    place: (hop, count) => `${hop} de ${count}`,
  },
  oneThen: (first, second) => `${first}, luego ${second}`,
};

export const pageSceneWords: Bilingual<typeof english> = { en: english, es: spanish };
