/** The steps that the built-in lessons had in release 1.4.0, for its links and saved lessons. Load it on demand. */
import formerSteps from '../../../shell/released/lesson-steps-1.4.0.json' with { type: 'json' };
import type { Lesson } from './lesson.ts';
import { releasedStepIds, stepAfterEdit, stepIdsOf } from './step-after-edit.ts';

/** @returns the ids of the steps, and their `hashOfSteps`; undefined for a later lesson or one of a pack */
export function formerStepsOf({ id, isFromPack }: Lesson) {
  const line = Object.entries(formerSteps).find(([lesson]) => lesson === id)?.[1];
  const [hash, ...ids] = line?.split(' ') ?? [];
  return hash === undefined || isFromPack ? undefined : { hash, ids };
}

/**
 * @param step  from a link: the id of a step that is gone, or a number beyond the last step
 * @returns     the index of the step that has taken its place; undefined if no release had such a step
 */
export function stepInPlaceOf(lesson: Lesson, step: string): number | undefined {
  for (const before of [formerStepsOf(lesson)?.ids ?? [], releasedStepIds(lesson) ?? []]) {
    const index = /^\d+$/.test(step) ? Number(step) - 1 : before.indexOf(step);
    if (before[index] !== undefined) return stepAfterEdit(index, before, stepIdsOf(lesson));
  }
  return undefined;
}
