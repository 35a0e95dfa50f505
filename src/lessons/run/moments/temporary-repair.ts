/** Finds a repair that the learner has taken back after it had done its work, such as a webhook that was switched off until its pod ran. */
import { type Candidate, isAt, isReadAtStart } from './choose-repair.ts';
import { differencesOf } from './differences.ts';
import type { Edit } from './edit.ts';
import type { Problem } from './moment.ts';

/**
 * A change of an object acts at once, so a restart somewhere else has not removed a cause in that object.
 * @param edits   those from before the cause went, oldest first
 * @param chosen  the best of the edits that are still in place
 */
export function temporaryRepair(
  problem: Problem,
  edits: readonly Edit[],
  chosen: Candidate | undefined,
): Candidate | undefined {
  if (chosen && (chosen.isThere || chosen.edit.kind !== 'restart')) return undefined;
  const there = edits.filter((edit) => edit.kind === 'object' && isAt(problem, edit) && !isReadAtStart(edit));
  const last = there.at(-1);
  const first = there.find(({ id }) => id === last?.id);
  if (!first || !last || first.before !== last.after) return undefined;
  // The last state before the return is the one that has worked.
  const edit = { ...last, before: last.after, after: last.before };
  return { edit, differences: differencesOf(edit), isThere: true, isNamed: false, isTemporary: true };
}
