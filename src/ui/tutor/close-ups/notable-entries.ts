import type { LogEntry } from './close-up.ts';

/**
 * Chooses the entries to name: the newest, then those that are not routine, because routine ones would soon push all others out.
 * @returns their positions, newest first
 */
export function notableEntries(entries: readonly LogEntry[], most: number): number[] {
  const isDull = (at: number) => Number(entries[at]?.isRoutine === true && at < entries.length - 1);
  return [...entries.keys()]
    .sort((a, b) => isDull(a) - isDull(b) || b - a)
    .slice(0, most)
    .sort((a, b) => b - a);
}
