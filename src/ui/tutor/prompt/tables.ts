/** Recognises the tables in the shell's output. */
import { cells, columnsOf } from '../../words/line.ts';

/** A last column with at least this many words counts as a sentence, such as the message of an Event. */
const sentenceWords = 3;

/** Whether a line would be hard to read if it were wrapped. */
export function isTableRow(plain: string): boolean {
  return isFramedRow(plain) || (columnsOf(plain).length > 2 && startOfSentence(plain) === 0);
}

/** As database clients print them. */
export function isFramedRow(plain: string): boolean {
  return /^\s*[+|]/.test(plain);
}

export function isSentence(cell: string): boolean {
  return cell.split(' ').length >= sentenceWords;
}

/** The marks before the causes and the hops in an answer of `why`. */
const treeMark = /^ *(?:└─|[✓✗→]) /;

/** @returns the start of the text behind the mark of a tree, or of the last column if it is a sentence, otherwise 0 */
export function startOfSentence(plain: string): number {
  const mark = treeMark.exec(plain)?.[0];
  if (mark !== undefined) return mark.length;
  const columns = columnsOf(plain);
  const last = columns.at(-1) ?? '';
  return columns.length > 1 && isSentence(last) ? cells(plain.slice(0, plain.lastIndexOf(last))) : 0;
}
