import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { composeExam } from '../../../../src/lessons/exam/composition.ts';
import { loadTasks } from '../../../../src/lessons/exam/library.ts';
import { taskTrialsOf } from '../../../../src/lessons/exam/verify.ts';
import { afterSuccess, type Success } from '../../../../src/lessons/format/lesson/review.ts';
import { PROVED_SEEDS, seedOf } from '../../../../src/lessons/format/lesson/seeds.ts';
import { trialsOf } from '../../../../src/lessons/verify/verify.ts';
import { lessons } from '../../all-lessons.ts';

const lesson = lessons.find(({ world }) => world.seed >= 10)!;
const proved = trialsOf(lesson, PROVED_SEEDS).map(({ seed }) => seed);

test('replays go round the seeds that verify proves', () => {
  let known: Success | undefined;
  const seeds = [...proved, ...proved].map(() => {
    const seed = seedOf(lesson, known);
    known = afterSuccess(known, seed, true, '2026-12-01T10:00:00.000Z');
    return seed;
  });
  expect(seeds).toEqual([...proved, ...proved]);
});

test('progress with more seeds, as 1.0.0 saved it, continues with a proved one', () => {
  const unaided = [0, 1, 2, 3, 4].map((index) => lesson.world.seed + index);
  expect(proved).toContain(seedOf(lesson, { done: true, unaided, streak: 5 }));
});

test('an exam has only tasks that verify proves', () => {
  const templates = loadTasks(nodeFiles);
  const chosen = composeExam(templates, 'CKA', 16, 483_920);
  for (const { task, seed } of chosen)
    expect(taskTrialsOf(templates.find(({ id }) => id === task.id)!, PROVED_SEEDS)).toContainEqual(
      expect.objectContaining({ task, seed }),
    );
  expect(new Set(chosen.map(({ seed }) => seed)).size).toBe(PROVED_SEEDS);
});

test.each([
  [2, true, [1, 2], 2],
  [1, true, [1], 2],
  [2, false, [1], 0],
])(
  'a success with the seed %d, unaided: %s, gives the seeds %j and the streak %d',
  (seed, isUnaided, unaided, streak) => {
    expect(afterSuccess({ done: true, unaided: [1] }, seed, isUnaided, 'now')).toEqual({
      done: true,
      unaided,
      streak,
      finishedAt: 'now',
    });
  },
);
