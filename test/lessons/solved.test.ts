/** A solved lesson is reported as solved, whatever page is open and whatever happens to the cluster later. */
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test, vi } from 'vitest';
import * as goals from '../../src/lessons/goals.ts';
import type { Lesson } from '../../src/lessons/lesson.ts';
import { loadLessons } from '../../src/lessons/load.ts';
import { enter, type Prepared, prepare } from '../../src/lessons/prepare.ts';
import { createRun, type Run } from '../../src/lessons/run.ts';
import { nodeFiles } from '../../src/node/files.ts';
import { viewOf } from '../../src/tutor/lessons/lesson-view.ts';

const second = 1_000_000;
let lesson: Lesson;
let start: Prepared;

beforeAll(async () => {
  const { lessons } = loadLessons(nodeFiles, [fileURLToPath(new URL('../../lessons-content/proxy', import.meta.url))]);
  // Its goal sends a request, so it is not checked all the time.
  lesson = lessons.find(({ id }) => id === 'service-selector')!;
  start = await prepare(lesson);
}, 120_000);

/** Starts at the step that asks for the repair. */
function atTheTask(): Run {
  const run = createRun(lesson, enter(start.world.fork()));
  while (lesson.steps[run.state.stepIndex]?.goals.length === 0) run.next();
  return run;
}

async function live(run: Run, seconds: number): Promise<void> {
  for (let passed = 0; passed < seconds; passed++) {
    run.prepared.world.advance(second);
    await run.observe();
  }
}

async function type(run: Run, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) await run.prepared.shell.run(line, () => {}, new AbortController().signal);
}

const goalStates = (run: Run) => viewOf(run, run.state.stepIndex, 'en').goals.map(({ state }) => state);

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

test('a repair after opening the last page counts', async () => {
  const run = atTheTask();
  run.next();
  await live(run, 2);
  expect(goalStates(run)).toEqual(['open']);
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  expect(run.isFinished()).toBe(true);
});

test('a solved lesson stays solved when the cluster breaks again or is rewound', async () => {
  const run = atTheTask();
  const broken = run.prepared.world.now;
  await type(run, ...(lesson.solutions[0] ?? []));
  await live(run, 15);
  expect([run.isStepDone(), goalStates(run)]).toEqual([true, ['met']]);
  await type(run, 'kubectl delete service web');
  await live(run, 5);
  run.prepared.world.rewind(broken);
  await live(run, 3);
  expect(goalStates(run)).toEqual(['open']);
  run.next();
  expect(run.isFinished()).toBe(true);
});

test('no hints are offered once the task is done', async () => {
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
  const slow = new Promise<goals.Finding>((resolve) => {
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
