/** The words around the glossary, and its explanations. */

import { glossaryEnglish } from '../../../lessons/texts/glossary-words-en.ts';
import { glossarySpanish, spanishNames } from '../../../lessons/texts/glossary-words-es.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  title: 'Glossary',
  onThisPage: 'On this page',
  others: 'All words',
  underlined: (example: string) => `An underlined word is new: click it, or type \`${example}\`.`,
  unknown: (term: string) => `The glossary has no ${term}. \`word\` alone lists all terms.`,
  explanations: glossaryEnglish as Readonly<Record<string, string>>,
  /** Some terms have a word of their own in Spanish. */
  nameOf: (term: string) => term,
};

export type GlossaryWords = typeof english;

const spanish: GlossaryWords = {
  title: 'Glosario',
  onThisPage: 'En esta página',
  others: 'Todas las palabras',
  underlined: (example) => `Lo subrayado es nuevo: haz clic, o escribe \`${example}\`.`,
  unknown: (term) => `El glosario no tiene ${term}. Con \`palabra\` ves todos los términos.`,
  explanations: glossarySpanish,
  nameOf: (term) => spanishNames[term] ?? term,
};

export const glossaryWords: Bilingual<GlossaryWords> = { en: english, es: spanish };
