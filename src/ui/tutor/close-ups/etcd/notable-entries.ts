import type { LogEntry } from './data.ts';

/**
 * Chooses the entries to name: the changes, and in the room that they leave one line for all routine entries.
 * @returns their positions, newest first
 */
export function notableEntries(entries: readonly LogEntry[], most: number): number[] {
  const changes = [...entries.keys()].filter((at) => !entries[at]?.isRoutine);
  const routine = entries.findLastIndex(({ isRoutine }) => isRoutine);
  const hasRoutine = routine >= 0 && (most > 2 || changes.length < most);
  return [...changes.reverse().slice(0, most - Number(hasRoutine)), ...(hasRoutine ? [routine] : [])].sort(
    (a, b) => b - a,
  );
}
