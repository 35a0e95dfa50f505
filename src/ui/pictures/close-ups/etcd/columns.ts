/** Divides the end of the log into columns. No index is skipped: the entries between two notable ones share a column. */
import type { Caption, EntryState, EtcdCloseUp, Member } from './data.ts';

export interface Column {
  readonly from: number;
  readonly to: number;
  /** `412` for one entry; for a run `⋯`, or `…431` if it is the last. */
  readonly label: string;
  readonly isRun: boolean;
}

export const marksInRun = 3;

/** The committed part of the log, with as many notable entries as fit. */
export function committedColumns(
  { entries, committed }: EtcdCloseUp,
  fits: (columns: readonly Column[]) => boolean,
): Column[] {
  let chosen: number[] = [];
  for (const { index, isFiller } of entries) {
    const isDetached = isFiller && (chosen[0] ?? committed + 1) !== index + 1;
    if (index > committed || isDetached || chosen.includes(index)) continue;
    const more = [...chosen, index].sort((a, b) => a - b);
    if (fits(columnsAround(more, committed))) chosen = more;
  }
  return chosen.length > 0 ? columnsAround(chosen, committed) : run(1, committed, true);
}

/** @returns one column for all entries that wait for a majority, if there are any */
export function waitingColumn({ members, committed }: EtcdCloseUp): Column | undefined {
  const last = Math.max(...members.map(({ log }) => log.last));
  return last === committed + 1 ? single(last) : run(committed + 1, last, true)[0];
}

/** One mark for each entry; of a longer run, for the first, the last, and one between them. */
export function marksOf({ log }: Member, { from, to }: Column): EntryState[] {
  const middle = log.last > from && log.last < to ? log.last : from + 1;
  return [...new Set([from, Math.min(middle, to), to])].map((index) => {
    if (index > log.last) return 'absent';
    if (index > log.agreed) return 'conflict';
    return index > log.committed ? 'written' : 'committed';
  });
}

/** The writes to name, the most important first. */
export function captionsOf({ held, entries }: EtcdCloseUp): Caption[] {
  return [...(held ? [held] : []), ...entries.filter(({ isFiller }) => !isFiller)];
}

function columnsAround(indexes: readonly number[], end: number): Column[] {
  return indexes.flatMap((index, at) => {
    const next = indexes[at + 1];
    return [single(index), ...run(index + 1, next === undefined ? end : next - 1, next === undefined)];
  });
}

function single(index: number): Column {
  return { from: index, to: index, label: `${index}`, isRun: false };
}

function run(from: number, to: number, isLast: boolean): Column[] {
  return from > to ? [] : [{ from, to, label: isLast ? `…${to}` : '⋯', isRun: true }];
}
