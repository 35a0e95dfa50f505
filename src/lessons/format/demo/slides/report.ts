/** Names what is left out of a deck, with its line. */
import type { Warn } from '../pieces.ts';
import { inBoth, type SlideWords } from './words.ts';

type Sentence = (words: SlideWords) => string;

export interface Report {
  warning(line: number, sentence: Sentence): void;
  note(line: number, sentence: Sentence): void;
  /** The author has hidden something from the audience. */
  hidden(line: number, sentence: Sentence): void;
  /** A deck may have hundreds of pauses, so only the first of each spelling is named. */
  pause(line: number, spelling: string): void;
}

export function reportTo(warn: Warn): Report {
  const named = new Set<string>();
  const note = (line: number, sentence: Sentence) => warn(line, inBoth(sentence), 'note');
  return {
    warning: (line, sentence) => warn(line, inBoth(sentence)),
    note,
    hidden: note,
    pause(line, spelling) {
      if (!named.has(spelling)) note(line, (words) => words.atOnce(spelling));
      named.add(spelling);
    },
  };
}
