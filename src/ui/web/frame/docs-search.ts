/** Searches the docs. The site has their text in one file, by section. */
import { plainLetters } from '../../../lessons/texts/plain-letters.ts';

export interface DocsSection {
  /** From the site's root, with its anchor. */
  readonly address: string;
  readonly page: string;
  /** Empty for the text before a page's first heading. */
  readonly heading: string;
  readonly text: string;
  /** Whose readers find it: a page without a translation is for both. */
  readonly languages: readonly string[];
}

export interface DocsMatch {
  readonly section: DocsSection;
  /** The text before the first match, the match, and the text after it. */
  readonly excerpt: readonly [string, string, string];
}

const maxMatches = 20;
const lettersBefore = 60;
const lettersAfter = 140;

/** @returns a function that finds the sections with every word of a query, best first. It ignores case and accents */
export function createDocsSearch(sections: readonly DocsSection[], language: string): (query: string) => DocsMatch[] {
  const prepared = sections
    .filter(({ languages }) => languages.includes(language))
    .map((section) => ({
      section,
      page: folded(section.page),
      heading: folded(section.heading || section.page),
      text: folded(section.text),
    }));
  return (query) => {
    const words = folded(query).split(/\s+/).filter(Boolean);
    const phrase = words.join(' ');
    const scored = prepared.flatMap(({ heading, page, section, text }) => {
      const scores = words.map(
        (word) => (heading.includes(word) ? 10 : 0) + (page.includes(word) ? 3 : 0) + Math.min(5, countIn(text, word)),
      );
      if (words.length === 0 || scores.includes(0)) return [];
      const hit = [phrase, ...words].find((each) => text.includes(each)) ?? '';
      const score = scores.reduce((sum, each) => sum + each, hit === phrase ? 5 : 0);
      return [{ section, score, excerpt: excerptOf(section.text, text.indexOf(hit), hit.length) }];
    });
    return scored.sort((a, b) => b.score - a.score).slice(0, maxMatches);
  };
}

/** Keeps each letter at its place, so that a match can be marked in the original. */
function folded(text: string): string {
  return text.replace(/[A-Z\u00c0-\u00ff]/g, (letter) => plainLetters(letter).charAt(0));
}

function countIn(text: string, word: string): number {
  return text.split(word, 6).length - 1;
}

function excerptOf(text: string, at: number, length: number): DocsMatch['excerpt'] {
  const [start, end] = [Math.max(0, at - lettersBefore), at + length + lettersAfter];
  const [before, after] = [text.slice(start, at), text.slice(at + length, end)];
  return [
    start > 0 ? before.replace(/^\S*/, '…') : before,
    text.slice(at, at + length),
    end < text.length ? after.replace(/\S*$/, '…') : after,
  ];
}
