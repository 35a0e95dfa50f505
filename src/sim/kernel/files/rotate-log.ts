/** Bounds a container's log or a unit's journal. A real kubelet and journald rotate by size, and keep far more. */

import type { Us } from '../../lib/units.ts';
import type { LogLine } from '../state.ts';

const LOG_LINES = 2_000;
/** Lines are removed in batches, because removing from the front moves all others. */
const BATCH = 500;
/** Lines of this age stay, so that a burst reaches the followers of the log, which are notified after a millisecond. */
const UNREAD_US = 10_000;
const MAX_BURST_LINES = 200_000;

export function rotateLog(lines: LogLine[], now: Us): void {
  const excess = lines.length - LOG_LINES;
  if (excess <= BATCH) return;
  if (lines.length > MAX_BURST_LINES * 1.25) {
    lines.splice(0, lines.length - MAX_BURST_LINES);
    return;
  }
  const isRead = (index: number) => now - lines[index]!.at > UNREAD_US;
  if (!isRead(BATCH)) return;
  let count = BATCH;
  while (count < excess && isRead(count)) count++;
  lines.splice(0, count);
}
