/** The words in which `why` prints its answer. */
import type { Bilingual } from '../../../sim/lib/language.ts';
import { whyEnglish } from './words-en.ts';
import { whySpanish } from './words-es.ts';

export const whyWords: Bilingual<typeof whyEnglish> = { en: whyEnglish, es: whySpanish };
