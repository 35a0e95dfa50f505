/** The words that a drawing adds to its scene. */
import { type Bilingual, counted } from '../../../../sim/lib/language.ts';

const english = {
  picks: 'picks',
  revision: (number: number) => `revision ${number}`,
  answered: (count: number) => `${count} answered`,
  slow: (count: number) => `${count} slow`,
  lost: (count: number) => `${count} lost`,
  was: (cause: string) => `was: ${cause}`,
  more: (count: number) => `+${count} more`,
};

const spanish: typeof english = {
  picks: 'elige',
  revision: (number) => `revisión ${number}`,
  answered: (count) => counted(count, 'respondida'),
  slow: (count) => counted(count, 'lenta'),
  lost: (count) => counted(count, 'perdida'),
  was: (cause) => `antes: ${cause}`,
  more: (count) => `+${count} más`,
};

export const drawingWords: Bilingual<typeof english> = { en: english, es: spanish };
