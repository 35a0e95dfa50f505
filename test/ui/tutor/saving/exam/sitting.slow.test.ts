/** Saving a practice exam with real tasks, without a screen. Each `tutor()` is a new process on the same files; the one before it was killed. */

import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../../src/host/nodejs/files.ts';
import { curricula } from '../../../../../src/lessons/exam/certificates.ts';
import { openExamLibrary } from '../../../../../src/lessons/exam/library.ts';
import { gradeAll } from '../../../../../src/lessons/exam/sitting.ts';
import { tasksFromText, tasksToText } from '../../../../../src/lessons/exam/stored-tasks.ts';
import { templateOfLesson } from '../../../../../src/lessons/exam/task.ts';
import { attemptsIn } from '../../../../../src/lessons/skills/attempt.ts';
import { beginSaved, openSaved } from '../../../../../src/ui/tutor/saving/exam/sitting-saver.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';
import { computer, type } from '../exam-computer.ts';

const whole = openExamLibrary(nodeFiles, { heads: [], lessonOf: () => undefined });
const library = {
  ...whole,
  templates: whole.templates.filter(({ id }) => ['exam-role', 'exam-create-deployment'].includes(id)),
};
const withoutTasks = { ...whole, templates: [] };
const plan = { certificate: 'CKA', tasks: 2, seed: 1 } as const;

test('every task is the same after it was stored, also one whose goals are functions', () => {
  const templates = [...whole.templates, ...lessons.flatMap((lesson) => templateOfLesson(lesson) ?? [])];
  const chosen = templates.map(({ draw }) => ({ task: draw(1), domain: curricula.CKA[0]!, seed: 1, weight: 1 }));
  expect.addEqualityTesters([(a, b) => (typeof a === 'function' ? String(a) === String(b) : undefined)]);
  expect(tasksFromText(tasksToText(chosen), nodeFiles)).toEqual(chosen);
});

test('after a kill the clusters open one by one, get the same grades, and count once', async () => {
  const { inSitting, path, tutor, written } = computer();
  const first = beginSaved(tutor(), library, plan);
  await type(first, 0, first.sitting.tasks[0]!.task.solutions[0]!.join('\n'));
  written.length = 0;
  await type(first, 1, 'echo here > a; ssh cp-1 "echo there > b"');
  expect(written.filter((name) => name.endsWith('.json'))).toEqual(['cluster-2.json', 'sitting.json']);
  const grades = await gradeAll(first.sitting);
  expect(grades.map((grade) => grade?.credit)).toEqual([1, 0]);

  const second = openSaved(tutor(), withoutTasks)!;
  expect(await type(second, 1, 'cat a; ssh cp-1 cat b; history')).toMatch(/^here\nthere\n.*echo here/);
  expect(second.sitting.tasks[0]?.cluster).toBeUndefined();
  const grading = second.grade();
  const handedIn = nodeFiles.read(path('sitting.json')) ?? '';
  expect(await grading).toEqual(grades);

  // As after a kill between recording the attempts and saving the grades.
  nodeFiles.save(path('sitting.json'), handedIn);
  nodeFiles.save(inSitting('cluster-2.json'), '{"format"');
  const store = tutor();
  const third = openSaved(store, withoutTasks)!;
  expect(third.isHandedIn).toBe(true);
  expect(await third.grade()).toEqual(grades);
  expect(store.notices).toMatchObject([{ task: 2, aside: { file: 'cluster-2.json.damaged-1' } }]);
  expect(attemptsIn(store.progress.progress)).toHaveLength(2);
  expect(store.saved.scores).toMatchObject([{ tasks: 2, interruptions: 1 }]);

  written.length = 0;
  const last = openSaved(tutor(), withoutTasks)!;
  expect(await last.grade()).toEqual(grades);
  expect([written, last.sitting.tasks[0]?.cluster]).toEqual([[], undefined]);
});
