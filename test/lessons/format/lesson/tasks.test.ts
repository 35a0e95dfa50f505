/** How a lesson is divided into tasks. */
import { expect, test } from 'vitest';
import {
  assignmentAt,
  goalsUpTo,
  isSymptomAlone,
  solutionAt,
  standaloneTask,
  tasksOf,
} from '../../../../src/lessons/format/lesson/tasks.ts';
import { lessons } from '../../all-lessons.ts';
import { fakeLesson } from '../../fake-lesson.ts';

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

test('what names a goal belongs to its task, and all else to the last task', () => {
  const [own, general] = [{ goal: 'a', goals: ['a', 'x'], keepsOpen: 'a' }, {}].map((link, index) => ({
    ...{ say: String(index), at: 'etcd', en: '', es: '', when: [], run: [], unasked: false },
    ...link,
  }));
  const both = [own!, general!];
  const forbid = [{ kind: 'deleted', target: 'pod/a' } as const];
  const lesson = fakeLesson(
    [
      { id: 'one', goals: ['a'], solution: ['first'], decoys: [['wrong']] },
      { id: 'two', goals: ['b'], solution: ['second'] },
    ],
    { solutions: [['other']], decoys: [['late']], forbid, hints: both, weak: both, marks: both },
  );
  expect(tasksOf(lesson)).toMatchObject([
    { solutions: [['first']], decoys: [['wrong']], forbid: [], hints: [own], weak: [own], marks: [own] },
    {
      solutions: [['second'], ['other']],
      decoys: [['late']],
      forbid,
      hints: [general],
      weak: [general],
      marks: [general],
    },
  ]);
});

test.each([
  ['symptom', undefined, [true, true, true, true, true]],
  ['incident', undefined, [true, true, true, true, true]],
  ['incident', {}, [false, true, true, true, false]],
  ['fix', undefined, [false, true, true, true, false]],
] as const)('in the mode %s with the question %j, these steps give only the symptom: %j', (mode, ask, expected) => {
  const steps = [
    { id: 'other' },
    { id: 'change', picture: ['etcd'] },
    { id: 'look' },
    { id: 'fix', goals: ['a'], symptomOnly: true },
    { id: 'end', ...(ask && { ask }) },
  ];
  expect(steps.map((_, index) => isSymptomAlone(fakeLesson(steps, { mode }), index))).toEqual(expected);
});
