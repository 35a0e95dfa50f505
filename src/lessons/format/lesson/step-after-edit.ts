/** Finds a learner's or presenter's step again after steps were added, removed or renamed. */
import releasedSteps from '../../../shell/released/lesson-steps.json' with { type: 'json' };
import type { Lesson } from './lesson.ts';
import { hasGoals } from './tasks.ts';

export function stepIdsOf({ steps }: Lesson): readonly string[] {
  return steps.map(({ id }) => id);
}

/** The releases saved only the number of a step. @returns the ids of the steps that a built-in lesson had then */
export function releasedStepIds({ id }: Lesson): readonly string[] | undefined {
  return Object.entries(releasedSteps)
    .find(([lesson]) => lesson === id)?.[1]
    .split(' ');
}

/** @returns the index of the step at which saved progress continues */
export function savedStep(
  lesson: Lesson,
  { step, stepId }: { readonly step: number; readonly stepId?: string | undefined },
): number {
  const ids = stepIdsOf(lesson);
  if (stepId === undefined) return stepAfterEdit(step, releasedStepIds(lesson), ids);
  if (ids.includes(stepId)) return ids.indexOf(stepId);
  // In a lesson that has lost steps, the same number may lie behind the task.
  const task = lesson.steps.findLastIndex(hasGoals);
  return stepAfterEdit(task < 0 ? step : Math.min(step, task), undefined, ids);
}

/**
 * If the step was removed, the learner continues at the step after its predecessor.
 * @param before  ids of the steps when `index` was valid; undefined if they are not known
 * @returns an index into `after`
 */
export function stepAfterEdit(index: number, before: readonly string[] | undefined, after: readonly string[]): number {
  const last = after.length - 1;
  if (before === undefined) return Math.min(index, last);
  const same = after.indexOf(before[index] ?? '');
  if (same >= 0) return same;
  const known = before.slice(0, index).findLastIndex((id) => after.includes(id));
  const from = after.indexOf(before[known] ?? '') + 1;
  // The edit may have moved the previous step behind the steps that were still to come.
  const coming = after.indexOf(before.slice(index).find((id) => after.includes(id)) ?? '');
  if (coming >= 0 && coming < from) return coming;
  // Steps that were renamed together keep their order.
  const nextKnown = after.findIndex((id, at) => at >= from && before.includes(id));
  return Math.min(from + (index - known - 1), nextKnown < 0 ? last : Math.max(from, nextKnown - 1), last);
}
