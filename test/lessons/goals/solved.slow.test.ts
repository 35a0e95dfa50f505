/** A solved lesson is reported as solved, whatever page is open, until the repair is undone. */
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test, vi } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { Lesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import type { PredicateResult } from '../../../src/lessons/format/task/predicate-result.ts';
import * as goals from '../../../src/lessons/goals/goals.ts';
import type { LessonPlay } from '../../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { enter, type Prepared, prepare } from '../../../src/lessons/start/prepare.ts';
import { stepAfterRepair, viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { VARIATION } from '../../support/sweep.ts';

const second = 1_000_000;
let lesson: Lesson;
let start: Prepared;

beforeAll(async () => {
  const { lessons } = loadLessons(nodeFiles, [
    fileURLToPath(new URL('../../../lessons-content/proxy', import.meta.url)),
  ]);
  // Its goal sends a request, so it is not checked all the time.
  lesson = lessons.find(({ id }) => id === 'service-selector')!;
  start = await prepare(lesson);
});

/** Starts at the step that asks for the repair. */
function atTheTask(): LessonPlay {
  const run = createRun(lesson, enter(start.world.fork()));
  while (lesson.steps[run.state.stepIndex]?.goals.length === 0) run.next();
  return run;
}

async function live(run: LessonPlay, seconds: number): Promise<void> {
  for (let passed = 0; passed < seconds; passed++) {
    run.prepared.world.advance(second);
    await run.observe();
  }
}

async function type(run: LessonPlay, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) await run.prepared.shell.run(line, () => {}, new AbortController().signal);
}

const goalStates = (run: LessonPlay) => viewOf(run, run.state.stepIndex, 'en').goals.map(({ state }) => state);

test('a goal still being confirmed on the last page completes the lesson automatically', async () => {
  const run = atTheTask();
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 3);
  expect(goalStates(run)).toEqual(['holding']);
  run.next();
  expect([run.state.stepIndex, run.isFinished(), goalStates(run)]).toEqual([
    lesson.steps.length - 1,
    false,
    ['holding'],
  ]);
  await live(run, 12);
  expect([run.isFinished(), goalStates(run)]).toEqual([true, []]);
});

test('a repair after opening the last page counts', VARIATION, async () => {
  const run = atTheTask();
  run.next();
  await live(run, 2);
  expect(goalStates(run)).toEqual(['open']);
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  expect(run.isFinished()).toBe(true);
});

test('a solved lesson stays solved when the cluster breaks again, but its goal is not shown as met', async () => {
  const run = atTheTask();
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  expect([run.isStepDone(), goalStates(run)]).toEqual([true, ['met']]);
  await type(run, 'kubectl scale deployment web --replicas=0');
  await live(run, 5);
  expect([run.isSolved(), goalStates(run)]).toEqual([true, ['open']]);
  run.next();
  expect(run.isFinished()).toBe(true);
});

test('undoing the repair opens the goal at once, and it can be met again', async () => {
  const run = atTheTask();
  const { world } = run.prepared;
  const [atUs, inputs] = [world.now, world.inputs.length];
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  world.rewind(atUs, inputs);
  expect([run.isSolved(), run.isStepDone(), goalStates(run)]).toEqual([false, false, ['open']]);
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  expect([run.isSolved(), goalStates(run)]).toEqual([true, ['met']]);
});

test("the shell's rewind opens the goal too, even if more time has passed since", VARIATION, async () => {
  const run = atTheTask();
  await live(run, 10);
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  await type(run, 'rewind 20s; sleep 60');
  expect([run.isSolved(), goalStates(run)]).toEqual([false, ['open']]);
});

test('a repair at the first step is noticed', async () => {
  const run = createRun(lesson, enter(start.world.fork()));
  await live(run, 2);
  expect(stepAfterRepair(run)).toBeUndefined();
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  expect(stepAfterRepair(run)).toBe(lesson.steps.findIndex(({ id }) => id === 'fix') + 1);
  while (viewOf(run, 0, 'en').kind !== 'do') run.next();
  expect(stepAfterRepair(run)).toBeUndefined();
});

test.each([
  ['before the task', () => createRun(lesson, enter(start.world.fork())), 0],
  ['at the task', atTheTask, 6],
])('an idle lesson keeps its state and rarely copies the cluster %s', async (_, begin, copies) => {
  const run = begin();
  await live(run, 1);
  const { state } = run;
  const fork = vi.spyOn(run.prepared.world, 'fork');
  await live(run, 60);
  expect(run.state).toBe(state);
  expect(fork).toHaveBeenCalledTimes(copies);
});

test('no hints are offered once the task is done', VARIATION, async () => {
  const run = atTheTask();
  run.hint();
  expect(viewOf(run, run.state.stepIndex, 'en').hints).toHaveLength(1);
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  expect(viewOf(run, run.state.stepIndex, 'en')).toMatchObject({ hints: [], canHint: false });
});

test('a slow check from before the repair does not reopen a solved goal', async () => {
  const run = atTheTask();
  const [goal] = Object.values(lesson.goals);
  const failure = await goals.check(run.prepared.world, goal!.predicate);
  let answer = () => {};
  const slow = new Promise<PredicateResult>((resolve) => {
    answer = () => resolve(failure);
  });
  const check = vi.spyOn(goals, 'check').mockReturnValueOnce(slow);
  const early = run.observe();
  check.mockRestore();
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  answer();
  await early;
  expect([failure.met, run.isSolved(), goalStates(run)]).toEqual([false, true, ['met']]);
});
