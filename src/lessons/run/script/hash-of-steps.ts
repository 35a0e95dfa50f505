import { hashText } from '../../../sim/kernel/hash.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { followedCommandsAt } from './demonstration.ts';

/** Changes with the ids, the commands and the goals of the steps, but not with their wording. Saved lessons contain it. */
export function hashOfSteps(lesson: Lesson): string {
  const steps = lesson.steps.map(({ id, goals }, index) => [id, goals, followedCommandsAt(lesson, index)]);
  return hashText(JSON.stringify(steps)).toString(16);
}
