/** Scrolling in the trace. The visible rows stay in place while new ones are added below. */

import type { TraceRow } from '../../../sim/cluster/observe/trace.ts';
import type { ClusterProvider } from './cluster-provider.ts';

/** Number of rows that can be scrolled back. */
const reach = 2_000;

/** The first visible row: an offset from the first row of a moment. */
export interface TraceTop {
  readonly atUs: number;
  readonly skip: number;
}

type Traced = Pick<ClusterProvider, 'trace'>;

/**
 * @param top  undefined to follow the newest rows
 * @returns the visible rows and the number of rows below
 */
export function traceInSight(
  cluster: Traced,
  top: TraceTop | undefined,
  height: number,
): { rows: readonly TraceRow[]; below: number } {
  if (!top) return { rows: cluster.trace(height), below: 0 };
  const rows = cluster.trace(reach);
  const start = startOf(rows, top);
  return { rows: rows.slice(start, start + height), below: Math.max(0, rows.length - start - height) };
}

/** @returns the first visible row after scrolling by `rows`; undefined at the end, to follow new rows */
export function moveTrace(
  cluster: Traced,
  top: TraceTop | undefined,
  height: number,
  by: number,
): TraceTop | undefined {
  const rows = cluster.trace(reach);
  const last = Math.max(0, rows.length - height);
  const start = Math.max(0, (top ? startOf(rows, top) : last) + by);
  return start < last ? topAt(rows, start) : undefined;
}

/** @returns the learner's last request that changed something, if any */
export function lastChange(cluster: Traced): TraceTop | undefined {
  const rows = cluster.trace(reach);
  const start = rows.findLastIndex(({ kind, what }) => kind === 'input' && /^(POST|PUT|PATCH|DELETE) /.test(what));
  return start < 0 ? undefined : topAt(rows, start);
}

function startOf(rows: readonly TraceRow[], { atUs, skip }: TraceTop): number {
  const first = rows.findIndex((row) => row.atUs >= atUs);
  return first < 0 ? rows.length : Math.min(rows.length, first + skip);
}

function topAt(rows: readonly TraceRow[], start: number): TraceTop {
  const atUs = rows[start]?.atUs ?? 0;
  return { atUs, skip: start - rows.findIndex((row) => row.atUs === atUs) };
}
