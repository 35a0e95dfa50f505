import { expect, test } from 'vitest';
import { fitSolution } from '../../../../src/lessons/run/setbacks/fit-solution.ts';
import { type OpenTask, tryFix } from '../../../../src/lessons/run/setbacks/try-fix.ts';
import { inventoryOf } from '../../../../src/lessons/run/short-cuts/inventory.ts';
import { runIn } from '../../../../src/lessons/start/unseen.ts';
import { bareWorld, fileExists, goalOf } from '../../tiny-lesson.ts';

const inventory = inventoryOf(bareWorld().kernel.state);
const taskOf = (more: Partial<OpenTask> = {}): OpenTask => ({
  ...{ goals: { done: goalOf(fileExists('d/done')) }, solutions: [], shellMoves: [], inventory },
  ...more,
});

test('a trial types each line in a copy, also after one has failed, and notes which have changed something', async () => {
  const world = bareWorld();
  const { inputCount } = world;
  const result = await tryFix(
    world,
    taskOf({ shellMoves: ['D=d'] }),
    ['false', 'slowly', 'mkdir $D', 'touch d/done'],
    9,
  );
  expect(result).toMatchObject({ isSolved: true, unmet: undefined, waitedSeconds: 1 });
  expect(result.typed).toMatchObject([
    { line: 'false', exitCode: 1, isChanging: false },
    { line: 'mkdir $D', exitCode: 0, isChanging: true },
    { line: 'touch d/done', exitCode: 0, isChanging: true },
  ]);
  expect(world.inputCount).toBe(inputCount);
});

test.each([
  [7, 7],
  [8, 15],
  [40, 61],
])(
  'with a patience of %i s, a trial gives up after %i s, in pauses that double up to 30 s',
  async (patience, waitedSeconds) => {
    expect(await tryFix(bareWorld(), taskOf(), [], patience)).toMatchObject({
      isSolved: false,
      unmet: 'done',
      waitedSeconds,
    });
  },
);

test('a fix that takes a forbidden short cut solves nothing', async () => {
  const task = taskOf({ goals: {}, forbid: [{ kind: 'deleted', target: 'deployment/web' }] });
  expect(await tryFix(bareWorld(), task, [], 1)).toMatchObject({ isSolved: false, unmet: undefined });
});

test.each<[string, { whole: string[]; done?: string[]; skipped?: string[]; before?: string }, string[] | undefined]>([
  ['stays whole, with its looks', { whole: ['ls', 'mkdir d', 'touch d/done'] }, ['ls', 'mkdir d', 'touch d/done']],
  [
    'loses the lines that the learner has run',
    { whole: ['mkdir -p d', 'touch d/done'], done: ['mkdir -p d'], before: 'mkdir d' },
    ['touch d/done'],
  ],
  [
    'keeps a move of the shell that the learner has run',
    { whole: ['cd d', 'touch ~/d/done'], done: ['cd d'], before: 'mkdir d' },
    ['cd d', 'touch ~/d/done'],
  ],
  [
    'repeats a line whose work is gone',
    { whole: ['mkdir d', 'touch d/done'], done: ['mkdir d'] },
    ['mkdir d', 'touch d/done'],
  ],
  ['loses a line that fails', { whole: ['mkdir d', 'touch d/done'], before: 'mkdir d' }, ['touch d/done']],
  [
    'keeps a line that fails and does a part of the work',
    { whole: ['mkdir d no/e', 'touch d/done'] },
    ['mkdir d no/e', 'touch d/done'],
  ],
  [
    'gains only the skipped commands that it needs',
    { whole: ['touch d/done'], skipped: ['ls', 'pwd', 'date', 'cd', 'touch demo', 'mkdir d'] },
    ['cd', 'mkdir d', 'touch d/done'],
  ],
  ['is undefined if it fails', { whole: ['touch d/done'], skipped: ['ls'] }, undefined],
])('the fitted solution %s', async (_, { whole, done = [], skipped = [], before = 'true' }, lines) => {
  const world = bareWorld();
  await runIn(world, before);
  expect(await fitSolution(world, taskOf({ solutions: [whole] }), { done, skipped, patienceSeconds: 1 })).toEqual(
    lines,
  );
});
