/**
 * The event trace: executed rows with their causes, state changes and notes. An idle cluster repeats the same hundred events every second,
 * so of the older rows only those that changed a state or left a note are kept, and the rows that caused them.
 */
import type { QueueRow } from './queue.ts';

export interface TraceRow {
  readonly row: QueueRow;
  /** State of the receiving process before and after. */
  readonly before: string;
  readonly after: string;
  /** Texts that the machine recorded with `io.note` in this step. */
  readonly notes: readonly string[];
}

export interface Trace {
  /** Approximate number of rows to keep. */
  readonly capacity: number;
  /** Oldest first. */
  readonly rows: TraceRow[];
  /** Number of rows, from the oldest, that have been filtered already. */
  sifted: number;
  /** Grows with each row for which `tells` is true. */
  told: number;
  /**
   * For each row not yet filtered: seq, cause, and 1 if `tells` is true for it. Kept apart because rows are scattered in memory.
   * Allocated at full length: an array that grew again after each filtering would leave a large one to garbage collection each time.
   */
  readonly links: Float64Array;
  readonly tells: (row: TraceRow) => boolean;
}

export const NO_NOTES: readonly string[] = Object.freeze([]);

/** The newest rows are all kept. */
const WHOLE_ROWS = 4_000;
/** Fewer in a snapshot, because there are many snapshots and each keeps its rows in memory. */
const WHOLE_ROWS_ASIDE = 1_000;
/** Number of causes kept behind an interesting row. */
const LONGEST_CHAIN = 60;
/** Numbers per row in `links`. */
const LINK = 3;
/** Length of `links`; the trace is filtered when it is full. */
const MOST_LINKS = 2 * WHOLE_ROWS * LINK;

/** @param tells  whether a row is interesting enough to keep */
export function createTrace(
  capacity: number,
  tells: Trace['tells'] = ({ before, after, notes }) => notes.length > 0 || before !== after,
): Trace {
  return { capacity, rows: [], sifted: 0, told: 0, links: new Float64Array(MOST_LINKS), tells };
}

/** A trace with these rows, as `record` has left them. */
export function restoreTrace({ capacity, rows, sifted, tells }: Omit<Trace, 'links' | 'told'>): Trace {
  const trace = { ...createTrace(capacity, tells), rows: rows.slice(0, sifted), sifted };
  for (const row of rows.slice(sifted)) record(trace, row);
  return trace;
}

export function record(trace: Trace, traced: TraceRow): void {
  const { rows, sifted, links } = trace;
  const link = (rows.length - sifted) * LINK;
  rows.push(traced);
  links[link] = traced.row.seq;
  links[link + 1] = traced.row.cause;
  links[link + 2] = trace.tells(traced) ? 1 : 0;
  trace.told += links[link + 2]!;
  if (link + LINK === MOST_LINKS) filterOldRows(trace, WHOLE_ROWS);
}

/** @param whole  number of newest rows to keep unfiltered */
function filterOldRows(trace: Trace, whole: number): void {
  const { capacity, rows, sifted, links } = trace;
  const end = Math.max(sifted, rows.length - whole);
  /** seq of a row that caused an interesting one → number of further causes to keep behind it. */
  const causes = new Map<number, number>();
  const kept: number[] = [];
  for (let i = rows.length - 1; i >= sifted; i--) {
    const link = (i - sifted) * LINK;
    const reach = links[link + 2] === 1 ? LONGEST_CHAIN : causes.get(links[link]!);
    if (reach === undefined) continue;
    if (i < end) kept.push(i);
    const cause = links[link + 1]!;
    if (reach > 0 && reach > (causes.get(cause) ?? 0)) causes.set(cause, reach - 1);
  }
  let to = sifted;
  for (let i = kept.length - 1; i >= 0; i--) rows[to++] = rows[kept[i]!]!;
  trace.sifted = to;
  for (let i = end; i < rows.length; i++) rows[to++] = rows[i]!;
  rows.length = to;
  links.copyWithin(0, (end - sifted) * LINK);
  const excess = Math.min(rows.length - capacity, trace.sifted);
  // Removing from the front moves all rows, so it waits until there is enough to remove.
  if (excess < capacity / 8) return;
  rows.splice(0, excess);
  trace.sifted -= excess;
}

export function copyTrace({ capacity, rows, sifted, told, links, tells }: Trace): Trace {
  const all = new Float64Array(MOST_LINKS);
  all.set(links);
  return { capacity, rows: rows.slice(), sifted, told, links: all, tells };
}

/** A smaller copy, for snapshots of the world. */
export function snapshotTrace(trace: Trace): Trace {
  const copy = copyTrace(trace);
  filterOldRows(copy, WHOLE_ROWS_ASIDE);
  return { ...copy, links: copy.links.slice(0, WHOLE_ROWS_ASIDE * LINK) };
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
export function completeSince({ rows, sifted }: Trace): number {
  return sifted === 0 ? 0 : rows[sifted]!.row.at;
}
