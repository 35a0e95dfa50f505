/** Finds terms in the glossary. */

import { holds, rank } from '../../words/matching.ts';
import { type GlossaryWords, glossaryWords } from './glossary-words.ts';

interface Term {
  readonly name: string;
  readonly about: string;
}

/** @returns the glossary's entries with this in their English or Spanish name, best first */
export function findTerms(glossary: GlossaryWords, query: string): readonly Term[] {
  const terms = Object.entries(glossary.explanations)
    .map(([term, about]) => ({
      name: glossary.nameOf(term),
      about,
      names: `${term} ${glossaryWords.es.nameOf(term)}`,
    }))
    .filter(({ names }) => holds(names, query.replace(/(?<=...)s$/, '')))
    .sort((a, b) => a.name.length - b.name.length);
  return [...new Set([...rank(terms, query, ({ name }) => name), ...terms])];
}
