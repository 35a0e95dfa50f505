/**
 * The event trace: executed rows with their causes, state changes and notes. An idle cluster repeats the same hundred events every second,
 * so of the older rows only those that changed a state or left a note are kept, and the rows that caused them.
 */

import type { Note } from './note.ts';
import type { QueueRow } from './queue.ts';

export interface TraceRow {
  readonly row: QueueRow;
  /** State of the receiving process before and after. */
  readonly before: string;
  readonly after: string;
  /** What the machine recorded with `io.note` in this step. */
  readonly notes: readonly Note[];
}

export interface Trace {
  /** Approximate number of rows to keep. */
  readonly capacity: number;
  /** Oldest first. */
  readonly rows: TraceRow[];
  /** Number of rows, from the oldest, that have been filtered already. */
  filtered: number;
  /** Grows with each row for which `isNotable` is true. */
  notableCount: number;
  /**
   * For each row not yet filtered: seq, cause, and 1 if `isNotable` is true for it. Kept apart because rows are scattered in memory.
   * Allocated at full length: an array that grew again after each filtering would leave a large one to garbage collection each time.
   */
  readonly links: Float64Array;
  readonly isNotable: (row: TraceRow) => boolean;
}

export const NO_NOTES: readonly Note[] = Object.freeze([]);

/** The newest rows are all kept. */
const WHOLE_ROWS = 4_000;
/** Fewer in a snapshot, because there are many snapshots and each keeps its rows in memory. */
const WHOLE_ROWS_ASIDE = 1_000;
/** Number of causes kept behind an interesting row. */
const MAX_CHAIN_LENGTH = 60;
/** Numbers per row in `links`. */
const LINK = 3;
/** Length of `links`; the trace is filtered when it is full. */
const MAX_LINKS = 2 * WHOLE_ROWS * LINK;

/** @param tells  whether a row is interesting enough to keep */
export function createTrace(
  capacity: number,
  isNotable: Trace['isNotable'] = ({ before, after, notes }) => notes.length > 0 || before !== after,
): Trace {
  return { capacity, rows: [], filtered: 0, notableCount: 0, links: new Float64Array(MAX_LINKS), isNotable };
}

/** A trace with these rows, as `record` has left them. */
export function restoreTrace({ capacity, rows, filtered, isNotable }: Omit<Trace, 'links' | 'notableCount'>): Trace {
  const trace = { ...createTrace(capacity, isNotable), rows: rows.slice(0, filtered), filtered };
  for (const row of rows.slice(filtered)) record(trace, row);
  return trace;
}

export function record(trace: Trace, traced: TraceRow): void {
  const { rows, filtered, links } = trace;
  const link = (rows.length - filtered) * LINK;
  rows.push(traced);
  links[link] = traced.row.seq;
  links[link + 1] = traced.row.cause;
  links[link + 2] = trace.isNotable(traced) ? 1 : 0;
  trace.notableCount += links[link + 2]!;
  if (link + LINK === MAX_LINKS) filterOldRows(trace, WHOLE_ROWS);
}

/** @param whole  number of newest rows to keep unfiltered */
function filterOldRows(trace: Trace, whole: number): void {
  const { capacity, rows, filtered, links } = trace;
  const end = Math.max(filtered, rows.length - whole);
  /** seq of a row that caused an interesting one → number of further causes to keep behind it. */
  const causes = new Map<number, number>();
  const kept: number[] = [];
  for (let i = rows.length - 1; i >= filtered; i--) {
    const link = (i - filtered) * LINK;
    const reach = links[link + 2] === 1 ? MAX_CHAIN_LENGTH : causes.get(links[link]!);
    if (reach === undefined) continue;
    if (i < end) kept.push(i);
    const cause = links[link + 1]!;
    if (reach > 0 && reach > (causes.get(cause) ?? 0)) causes.set(cause, reach - 1);
  }
  let to = filtered;
  for (let i = kept.length - 1; i >= 0; i--) rows[to++] = rows[kept[i]!]!;
  trace.filtered = to;
  for (let i = end; i < rows.length; i++) rows[to++] = rows[i]!;
  rows.length = to;
  links.copyWithin(0, (end - filtered) * LINK);
  const excess = Math.min(rows.length - capacity, trace.filtered);
  // Removing from the front moves all rows, so it waits until there is enough to remove.
  if (excess < capacity / 8) return;
  rows.splice(0, excess);
  trace.filtered -= excess;
}

export function copyTrace({ capacity, rows, filtered, notableCount, links, isNotable }: Trace): Trace {
  const all = new Float64Array(MAX_LINKS);
  all.set(links);
  return { capacity, rows: rows.slice(), filtered, notableCount, links: all, isNotable };
}

/** A smaller copy, for snapshots of the world. */
export function snapshotTrace(trace: Trace): Trace {
  const copy = copyTrace(trace);
  filterOldRows(copy, WHOLE_ROWS_ASIDE);
  return { ...copy, links: copy.links.slice(0, WHOLE_ROWS_ASIDE * LINK) };
}

/** The trace with only the newest `count` of its filtered rows. It shares data with the original, so neither may record any more. */
export function shortenTrace(trace: Trace, count: number): Trace {
  const { rows, filtered } = trace;
  return filtered <= count ? trace : { ...trace, rows: rows.slice(filtered - count), filtered: count };
}

/** Rows from newest to oldest, lazily. */
export function* newestFirst({ rows }: Trace): Generator<TraceRow> {
  for (let i = rows.length - 1; i >= 0; i--) yield rows[i]!;
}

/** Whether a row was executed after another one, which may no longer be in the trace. */
export function isAfter({ row }: TraceRow, other: TraceRow | undefined): boolean {
  return other === undefined || row.at > other.row.at || (row.at === other.row.at && row.seq > other.row.seq);
}

/** The time since which the trace is complete. */
export function completeSince({ rows, filtered }: Trace): number {
  return filtered === 0 ? 0 : rows[filtered]!.row.at;
}
