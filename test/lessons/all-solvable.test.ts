/** Solves each lesson, exam task and exercise once, because `.ci/run` gives the whole proof only to a sample. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { loadTasks } from '../../src/lessons/exam/library.ts';
import { examGrader } from '../../src/lessons/exam/verify.ts';
import type { WrittenLesson } from '../../src/lessons/format/lesson/lesson.ts';
import { standaloneTask } from '../../src/lessons/format/lesson/tasks.ts';
import type { Start, Work } from '../../src/lessons/format/task/task.ts';
import { exerciseFiles, readExercise } from '../../src/lessons/skills/exercise-yaml.ts';
import { proveExercise } from '../../src/lessons/skills/prove.ts';
import type { Arrival, Grader } from '../../src/lessons/verify/grader.ts';
import { type CheckResult, result, runScripts, typeScript } from '../../src/lessons/verify/proving.ts';
import { inCopiesOf } from '../../src/lessons/verify/trial.ts';
import { tutorGrader } from '../../src/lessons/verify/tutor-grader.ts';
import { runTrial } from '../../src/lessons/verify/verify.ts';
import { lessons } from './all-lessons.ts';

const failures = (checks: readonly CheckResult[]) => checks.filter(({ ok }) => !ok);

/** The task is open at its start, and its first solution passes. */
function solveAtStart(
  from: Start,
  task: Work,
  type: Arrival['type'],
  graderOf: (task: Work, arrival: Arrival) => Grader | Promise<Grader>,
): Promise<CheckResult[]> {
  return inCopiesOf(from, nodeFiles, async (start, copyOf) => {
    const grader = await graderOf(task, { start, copy: async () => copyOf(start), type });
    const atStart = await grader.problemAtStart();
    const copy = copyOf(start);
    const { problem } = await grader.gradeSolution(copy, await type(copy, task.solutions[0] ?? []));
    return [
      result(grader.names.start, atStart === undefined, atStart),
      result('solution 1', problem === undefined, problem),
    ];
  });
}

/** As in `verify`, the steps run only if the task cannot be solved without them. */
async function solveLesson(lesson: WrittenLesson): Promise<readonly CheckResult[]> {
  const task = standaloneTask(lesson);
  const alone = task && (await solveAtStart(lesson, task, runScripts, tutorGrader));
  if (alone?.every(({ ok }) => ok)) return alone;
  const steps = lesson.steps.map((step) => ({ ...step, decoys: [] }));
  return runTrial({ lesson: { ...lesson, steps, decoys: [] }, seed: lesson.world.seed, withTexts: false }, nodeFiles);
}

for (const lesson of lessons) test(lesson.id, async () => expect(failures(await solveLesson(lesson))).toEqual([]));

for (const { id, draw } of loadTasks(nodeFiles))
  test(id, async () => {
    const task = draw(1);
    expect(failures(await solveAtStart(task, task, typeScript, examGrader))).toEqual([]);
  });

for (const file of exerciseFiles(nodeFiles))
  test(file.id, async () => {
    // It throws if the exercise is solved at its start, or if its solution fails.
    const { world } = await proveExercise(readExercise(file, 1, [])!, nodeFiles);
    expect(world.crashes).toEqual([]);
  });
