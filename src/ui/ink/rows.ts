/** Painted rows of the screen, with what a click on them does. */
import type { Action } from '../tutor/app/views/action.ts';
import { cells } from '../words/line.ts';

export interface Row {
  readonly text: string;
  /** `to` is the first cell after the spot. */
  readonly spots?: readonly { readonly from: number; readonly to: number; readonly click: Action }[] | undefined;
}

/** @param click  for the whole of each row */
export function rowsFrom(lines: readonly string[], click?: Action): Row[] {
  return lines.map((text) => ({ text, spots: click && [{ from: 0, to: cells(text), click }] }));
}

export function button(text: string, click: Action): Row {
  return { text, spots: [{ from: 0, to: cells(text), click }] };
}

/** Joins pieces into one row. */
export function joined(...pieces: readonly (Row | string)[]): Row {
  let text = '';
  const spots: NonNullable<Row['spots']>[number][] = [];
  for (const piece of pieces) {
    const shift = cells(text);
    if (typeof piece !== 'string')
      for (const { from, to, click } of piece.spots ?? []) spots.push({ from: from + shift, to: to + shift, click });
    text += typeof piece === 'string' ? piece : piece.text;
  }
  return { text, spots };
}

/** @returns exactly `height` rows */
export function toHeight(rows: readonly Row[], height: number): Row[] {
  return Array.from({ length: Math.max(0, height) }, (_, row) => rows[row] ?? { text: '' });
}

export function clickAt(row: Row | undefined, column: number): Action | undefined {
  return row?.spots?.find(({ from, to }) => column >= from && column < to)?.click;
}
