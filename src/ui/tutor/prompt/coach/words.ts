/** The coach's sentences: its remarks and explanations, and its corrections of a line. */
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { correctionsEnglish } from './correction-words-en.ts';
import { correctionsSpanish } from './correction-words-es.ts';
import { coachEnglish } from './words-en.ts';
import { coachSpanish } from './words-es.ts';

export const coachWords: Bilingual<typeof coachEnglish> = { en: coachEnglish, es: coachSpanish };

export const corrections: Bilingual<typeof correctionsEnglish> = { en: correctionsEnglish, es: correctionsSpanish };
