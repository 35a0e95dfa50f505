/** Makes a user's texts short and safe enough for a row of a thing. */
import type { World } from '../../../../sim/cluster/world.ts';
import { cells, neutraliseLine, splitAt } from '../../../words/line.ts';
import { withoutSecret } from '../secrets.ts';
import { type Detail, mask } from '../thing.ts';
import type { ObjectWords } from './words.ts';

const longestCells = 32;
const mostRows = 6;

/** The beginning of a text, on one line. It ends with `…` if the text goes on. */
export function excerptOf(text: string): string {
  const start = text.slice(0, 20 * longestCells).trim();
  const [first = ''] = start.split(/\r?\n/, 1);
  const line = neutraliseLine(first);
  return first === start && cells(line) <= longestCells ? line : `${splitAt(line, longestCells - 1)[0]}…`;
}

/** For a value that a user has written. @returns the mask if its beginning has the value of a Secret */
export function publicExcerptOf(world: World, text: string): string {
  const start = text.slice(0, 20 * longestCells);
  return withoutSecret(world, start) === start ? excerptOf(start) : mask;
}

/** A long path loses its directories. */
export function endOfPath(path: string): string {
  return excerptOf(cells(path) <= longestCells ? path : path.replace(/^.*\//s, '…/'));
}

/** The first line of a whole file says nothing about it. */
export function shortValueOf(world: World, text: string, words: ObjectWords): string {
  const count = text.trim().split('\n').length;
  return count > 1 ? words.lines(count) : publicExcerptOf(world, text);
}

/** The first rows, and a count of the others. */
export function firstRows(rows: readonly Detail[], words: ObjectWords): Detail[] {
  const [{ kind } = { kind: 'remark' as const }] = rows;
  if (rows.length <= mostRows) return [...rows];
  return [...rows.slice(0, mostRows - 1), { kind, name: '', value: '', word: words.more(rows.length - mostRows + 1) }];
}
