/** The lines that the pager shows: one file or pipe of `less` or `more`, or the scrollback. */
import type { PagerCall } from '../../../../sim/lib/linux/paged-output.ts';
import { neutralise } from '../../../words/line.ts';

/** Nothing slows down a command that writes to the pager, so the pager takes only this much. */
const lineLimit = 50_000;
const characterLimit = 8_000_000;
/** A longer line continues as another line. */
const lengthLimit = 10_000;

export interface PagedText {
  /** Undefined for the scrollback. */
  readonly call: PagerCall | undefined;
  readonly name: string;
  /** Without control characters, except for colours. */
  readonly lines: string[];
  /** The last line as it has arrived so far. It is also in `lines`, unless it is empty. */
  unfinished: string;
  characters: number;
  /** `growing`: the command may add more. `cut`: it has reached a limit. */
  input: 'complete' | 'cut' | 'growing';
}

export function createPagedText(call: PagerCall | undefined, name: string, lines?: string[]): PagedText {
  const input = lines ? 'complete' : 'growing';
  return { call, name: neutralise(name), lines: lines ?? [], unfinished: '', characters: 0, input };
}

export function addText(text: PagedText, added: string): void {
  if (text.input !== 'growing' || added === '') return;
  const { lines } = text;
  const keepsColours = /[Rr]/.test(text.call?.options ?? '') || text.call?.program === 'more';
  const taken = added.slice(0, characterLimit - text.characters);
  const pieces = (text.unfinished + taken).split(/\r?\n/, lineLimit + 2).flatMap(inLimitedLengths);
  if (text.unfinished !== '') lines.pop();
  text.unfinished = pieces.at(-1) ?? '';
  if (text.unfinished === '') pieces.pop();
  text.characters += taken.length;
  if (taken.length < added.length || lines.length + pieces.length > lineLimit) text.input = 'cut';
  for (const piece of pieces.slice(0, lineLimit - lines.length)) lines.push(neutralise(piece, keepsColours));
}

export function endInput(text: PagedText): void {
  if (text.input === 'growing') text.input = 'complete';
}

/** @returns the number of lines that will not change any more */
export function finishedLines({ input, lines, unfinished }: PagedText): number {
  return lines.length - Number(input === 'growing' && unfinished !== '');
}

function inLimitedLengths(line: string): string[] {
  if (line.length <= lengthLimit) return [line];
  return Array.from({ length: Math.ceil(line.length / lengthLimit) }, (_, index) =>
    line.slice(index * lengthLimit, (index + 1) * lengthLimit),
  );
}
