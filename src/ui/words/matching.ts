/** Text search that ignores case, accents and word order. A typed n also matches ñ, but a typed ñ matches only ñ. */
import { plainLetters } from '../../lessons/texts/plain-letters.ts';

/** @returns whether `text` contains every word of `query` */
export function holds(text: string, query: string): boolean {
  const letters = lettersOfText(text);
  return wordsOf(query).every((word) => letters(word).includes(word));
}

/** @returns whether `text` contains `query` as a phrase */
export function holdsPhrase(text: string, query: string): boolean {
  const phrase = wordsOf(query).join(' ');
  return lettersOfText(text)(phrase).includes(phrase);
}

/**
 * Returns the matching items, best first; equal matches keep their order.
 * @param lettersOf  the text of an item to search; matches at its start rank higher
 */
export function rank<Thing>(items: readonly Thing[], query: string, lettersOf: (item: Thing) => string): Thing[] {
  const words = wordsOf(query);
  if (words.length === 0) return [...items];
  const ranked: { readonly thing: Thing; readonly score: number }[] = [];
  for (const item of items) {
    const letters = lettersOfText(lettersOf(item));
    let sum = 0;
    for (const word of words) {
      const score = scoreOf(letters(word), word);
      if (score === 0) {
        sum = 0;
        break;
      }
      sum += score;
    }
    if (sum > 0) ranked.push({ thing: item, score: sum });
  }
  return ranked.sort((a, b) => b.score - a.score).map(({ thing: item }) => item);
}

/** 4: at the start of the text; 3: at the start of a word; 2: inside a word; 1: initials of words; 0: no match. */
function scoreOf(text: string, word: string): number {
  const at = text.indexOf(word);
  if (at === 0) return 4;
  if (at > 0) return text.includes(` ${word}`) || text.includes(`-${word}`) || text.includes(`/${word}`) ? 3 : 2;
  const initials = text
    .split(/[\s/:.-]+/)
    .map((part) => part.charAt(0))
    .join('');
  return word.length > 1 && initials.includes(word) ? 1 : 0;
}

function wordsOf(query: string): string[] {
  return plainLetters(query)
    .split(' ')
    .filter((word) => word !== '');
}

/** @returns the text to compare with a word; ñ becomes n unless the word contains ñ */
function lettersOfText(text: string): (word: string) => string {
  const letters = plainLetters(text);
  const withoutTildes = letters.replaceAll('ñ', 'n');
  return (word) => (word.includes('ñ') ? letters : withoutTildes);
}
