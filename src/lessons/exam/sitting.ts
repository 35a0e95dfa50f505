/** A practice exam that is under way: its clock, its tasks and their clusters. The plain shell and the tutor's screen both use it. */

import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import type { ShellOptions } from '../../shell/laptop/shell.ts';
import { type Inventory, inventoryOf } from '../short-cuts/inventory.ts';
import { enter, type Prepared } from '../start/prepare.ts';
import { setUp } from '../start/set-up.ts';
import { type ChosenTask, composeExam } from './composition.ts';
import { type Grade, grade, unmetGoals } from './grade.ts';
import type { ExamLibrary } from './library.ts';
import { type ExamPlan, minutesOf } from './plan.ts';

export interface SittingTask extends ChosenTask {
  /** The learner wants to come back to this task. */
  isFlagged: boolean;
  isBegun: boolean;
  /** Starts its cluster on the first call. */
  open(): Promise<Prepared>;
  /** @returns undefined if the task was never opened */
  grade(): Promise<Grade | undefined>;
}

export interface Sitting {
  readonly certificate: ExamPlan['certificate'];
  readonly seed: number;
  readonly minutes: number;
  readonly tasks: readonly SittingTask[];
  readonly heads: ExamLibrary['heads'];
  /** Real time that is left; 0 when it is up. */
  leftMs(): number;
}

/** @param nowMs  the real clock, in epoch milliseconds */
export function beginSitting(
  { templates, heads, files }: ExamLibrary,
  plan: ExamPlan,
  nowMs: () => number,
  shellOptions: ShellOptions = {},
): Sitting {
  const { certificate, seed = nowMs() % 1_000_000 } = plan;
  const minutes = minutesOf(plan);
  const endsAtMs = nowMs() + minutes * 60_000;
  return {
    certificate,
    seed,
    minutes,
    tasks: composeExam(templates, certificate, plan.tasks, seed).map((task) => sittingTask(task, shellOptions, files)),
    heads,
    leftMs: () => Math.max(0, endsAtMs - nowMs()),
  };
}

function sittingTask(chosen: ChosenTask, shellOptions: ShellOptions, files?: Files): SittingTask {
  const { task } = chosen;
  let opening: Promise<Prepared> | undefined;
  let unmetAtStart: readonly string[] = [];
  let before: Inventory | undefined;
  const start = async () => {
    const { world } = await setUp(task, task.isWorldShared ? files : undefined);
    const prepared = enter(world, shellOptions);
    // The learner cannot rewind into the set-up.
    prepared.shell.forgetHistory();
    unmetAtStart = await unmetGoals(prepared.world, task);
    before = inventoryOf(prepared.world.kernel.state);
    return prepared;
  };
  const sat: SittingTask = {
    ...chosen,
    isFlagged: false,
    isBegun: false,
    open() {
      sat.isBegun = true;
      opening ??= start();
      return opening;
    },
    async grade() {
      // A task that could not be set up has reported that, and must not cost the result of the others.
      const prepared = await opening?.catch((error) =>
        error instanceof InputError ? undefined : Promise.reject(error),
      );
      return prepared && grade(prepared.world, task, unmetAtStart, { before });
    },
  };
  return sat;
}

/** Grades one task after the other. */
export async function gradeAll({ tasks }: Sitting): Promise<(Grade | undefined)[]> {
  const grades: (Grade | undefined)[] = [];
  for (const task of tasks) grades.push(await task.grade());
  return grades;
}
