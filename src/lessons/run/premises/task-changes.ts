/** Finds out whether the work of a step needs to end one of its premises, by playing its commands and solutions in copies of the cluster. */
import type { World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { hasGoals, taskFor } from '../../format/lesson/tasks.ts';
import { enter } from '../../start/prepare.ts';
import { letPass, unseenCopyOf } from '../../start/unseen.ts';
import { awaitedAt, missingOf } from '../script/awaited.ts';
import { afterText, opensEditor, shellMovesUpTo, textCommandsAt } from '../script/demonstration.ts';
import { typeLine } from '../script/type-line.ts';
import { falsePremise } from './check-premises.ts';

const SECONDS_BETWEEN_CHECKS = 2;
const LONGEST_WAIT_SECONDS = 120;
/** A premise that reads a log or a status may turn false a little after the goals are met. */
const SECONDS_AFTER_GOALS = 6;

/**
 * @param start  the cluster before the learner began the step's work
 * @returns      true unless each solution meets the goals and keeps the premise true all the way
 */
export async function mayEndPremise(start: World, lesson: Lesson, index: number, name: string): Promise<boolean> {
  const scripts = hasGoals(lesson.steps[index]!)
    ? taskFor(lesson, index).solutions.map((solution) => afterText(lesson, index, solution, 'en'))
    : [textCommandsAt(lesson, index, 'en')];
  for (const script of scripts)
    if (!(await keepsPremise(unseenCopyOf(start), lesson, index, name, script))) return true;
  return scripts.length === 0;
}

async function keepsPremise(copy: World, lesson: Lesson, index: number, name: string, script: readonly string[]) {
  const prepared = enter(copy);
  const holds = async () => (await falsePremise(copy, lesson, [name])) === undefined;
  const lines = [...shellMovesUpTo(lesson, index), ...script];
  for (const line of lines.filter((each) => !opensEditor(each))) {
    await typeLine(prepared, line);
    if (!(await holds())) return false;
  }
  for (
    let waited = 0;
    (await missingOf(copy, awaitedAt(lesson, index))) !== undefined;
    waited += SECONDS_BETWEEN_CHECKS
  ) {
    await letPass(copy, SECONDS_BETWEEN_CHECKS);
    if (waited >= LONGEST_WAIT_SECONDS || !(await holds())) return false;
  }
  await letPass(copy, SECONDS_AFTER_GOALS);
  return holds();
}
