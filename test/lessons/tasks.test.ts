/** How a lesson is divided into tasks. */
import { expect, test } from 'vitest';
import { assignmentAt, goalsUpTo, solutionAt, standaloneTask, tasksOf } from '../../src/lessons/tasks.ts';
import { lessons } from './all-lessons.ts';

const named = (id: string) => lessons.find((lesson) => lesson.id === id)!;

test('an ordinary lesson is one task that is open on every step, even if two steps have goals', () => {
  const lesson = named('etcd-by-hand');
  const { goals, hints, solutions } = lesson;
  expect(tasksOf(lesson)).toMatchObject([{ goals, hints, step: 3, leadIn: [0, 1, 2], openFrom: 0, openTo: 8 }]);
  expect(lesson.steps.map((_, step) => assignmentAt(lesson, step))).toEqual(Array(9).fill(standaloneTask(lesson)));
  expect(goalsUpTo(lesson, 0)).toEqual(Object.keys(goals));
  expect([solutionAt(lesson, 3), solutionAt(lesson, 5)]).toEqual([solutions[0], undefined]);
});

test('if steps have solutions, each step with goals is a task that opens there', () => {
  const lesson = named('first-pod');
  expect(tasksOf(lesson)).toMatchObject([
    { stepId: lesson.steps[2]?.id, step: 2, leadIn: [0, 1], openFrom: 2, openTo: 2 },
    { stepId: lesson.steps[6]?.id, step: 6, leadIn: [3, 4, 5], openFrom: 6, openTo: 6 },
  ]);
  expect([goalsUpTo(lesson, 1), goalsUpTo(lesson, 5)]).toEqual([[], lesson.steps[2]?.goals]);
  expect(assignmentAt(lesson, 3)).toEqual({ goals: {}, solutions: [], stepId: lesson.steps[3]?.id });
  expect(standaloneTask(lesson)).toBeUndefined();
});
