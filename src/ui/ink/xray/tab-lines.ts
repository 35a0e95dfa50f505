/** The drawn lines of an X-ray tab with their links, and scrolling through them. */
import type { TabPosition } from '../../pictures/xray/position.ts';
import { fold } from './fold.ts';

export interface TabLines {
  /** Header that stays visible while scrolling, if there is space. */
  readonly head?: readonly string[];
  readonly lines: readonly string[];
  /** Lines of a table are cut at the edge to keep its columns; all others are wrapped. */
  readonly isTable?: boolean;
  /** Ids that Enter opens, by row of `lines`. */
  readonly links?: ReadonlyMap<number, string>;
  /** The row to scroll to initially; `end` follows new lines. */
  readonly start?: number | 'end';
}

/** Wraps lines longer than `width`; a link stays on the first row of its line. */
export function foldLines(tab: TabLines, width: number): TabLines {
  const { isTable, lines, links, start } = tab;
  if (isTable) return tab;
  const folded: string[] = [];
  const moved = new Map<number, string>();
  let first = 0;
  for (const [row, line] of lines.entries()) {
    const link = links?.get(row);
    if (link !== undefined) moved.set(folded.length, link);
    if (row === start) first = folded.length;
    folded.push(...fold(line, width));
  }
  return { ...tab, lines: folded, links: moved, start: start === 'end' ? 'end' : first };
}

/** Keeps only the rows that match `isWanted`, with their links. */
export function filterLines({ lines, links, ...rest }: TabLines, isWanted: (line: string) => boolean): TabLines {
  const rows = [...lines.keys()].filter((row) => isWanted((lines[row] ?? '').replace(/\x1b\[[0-9;]*m/g, '')));
  const kept = rows.flatMap((row, at): [number, string][] => {
    const link = links?.get(row);
    return link === undefined ? [] : [[at, link]];
  });
  return { ...rest, lines: rows.map((row) => lines[row] ?? ''), links: new Map(kept) };
}

/** The visible part of the lines. */
interface Window {
  readonly top: number;
  /** The selected link, always visible; undefined until the user selects one. */
  readonly marked: number | undefined;
}

/** @returns the visible part and the selected link, adjusted to the current lines */
export function windowOf({ lines, links, start }: TabLines, place: TabPosition, height: number): Window {
  const last = Math.max(0, lines.length - height);
  const wanted = place.top ?? (start === 'end' ? last : firstFor(start ?? 0, height));
  const top = Math.max(0, Math.min(wanted, last));
  const inSight = [...(links?.keys() ?? [])].filter((row) => row >= top && row < top + height);
  return { top, marked: inSight.find((row) => row === place.marked) };
}

/** @returns the first row to show so that `row` is visible with some lines below it */
function firstFor(row: number, height: number): number {
  return row < height * 0.7 ? 0 : row - Math.floor(height / 4);
}

/** Scrolls. A step of one row goes to the next link instead if that is visible, as in text browsers. */
export function moveBy(tab: TabLines, place: TabPosition, height: number, step: number): TabPosition {
  const { top, marked } = windowOf(tab, place, height);
  if (Math.abs(step) !== 1) return { top: scrollTo(tab, top + step, height), marked };
  const next = (first: number) => {
    const rows = [...(tab.links?.keys() ?? [])].filter((row) => row >= first && row < first + height);
    return step === 1
      ? rows.find((row) => row > (marked ?? first - 1))
      : rows.findLast((row) => row < (marked ?? first + height));
  };
  const near = next(top);
  if (near !== undefined) return { top: place.top, marked: near };
  const scrolled = scrollTo(tab, top + step, height);
  return { top: scrolled, marked: next(scrolled ?? top + step) ?? marked };
}

/** @returns the scroll position; undefined at the end of a followed tab, to follow new lines again */
function scrollTo({ lines, start }: TabLines, top: number, height: number): number | undefined {
  const last = Math.max(0, lines.length - height);
  return start === 'end' && top >= last ? undefined : Math.max(0, Math.min(top, last));
}
