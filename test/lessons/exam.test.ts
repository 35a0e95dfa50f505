import { expect, test } from 'vitest';
import { composeExam, grade, unmetGoals } from '../../src/lessons/exam.ts';
import { prepare } from '../../src/lessons/prepare.ts';
import { lessons } from './all-lessons.ts';

test('an exam follows the weights of the domains, without a lesson twice', () => {
  const tasks = composeExam(lessons, 'CKA', 10, 7);
  expect(new Set(tasks.map(({ lesson }) => lesson.id)).size).toBe(10);
  const of = (name: string) => tasks.filter(({ domain }) => domain.name.startsWith(name)).length;
  expect(of('Troubleshooting')).toBe(3);
  expect(of('Services')).toBe(2);
  const ids = (seed: number) => composeExam(lessons, 'CKA', 10, seed).map(({ lesson }) => lesson.id);
  expect(ids(7)).toEqual(ids(7));
  expect(ids(7)).not.toEqual(ids(8));
});

test('an exam has no more tasks than there are lessons', () => {
  expect(composeExam(lessons.slice(0, 2), 'CKA', 40, 1).length).toBeLessThanOrEqual(2);
});

test('a task is graded by its goals, after the last change took effect', async () => {
  const lesson = lessons.find(({ id }) => id === 'behind-the-first')!;
  const { shell, world } = await prepare(lesson);
  const atStart = await unmetGoals(world, lesson);
  expect(atStart).toEqual(['reachable', 'names']);
  expect(await grade(world, lesson, atStart)).toEqual({ credit: 0, unmet: atStart, isShortCut: false });
  const [dns = '', port = ''] = lesson.solutions[0]!;
  await shell.runScript(dns);
  expect(await grade(world, lesson, atStart)).toMatchObject({ credit: 0.5, unmet: ['reachable'] });
  await shell.runScript(port);
  expect(await grade(world, lesson, atStart)).toMatchObject({ credit: 1, unmet: [] });
  await shell.runScript('kubectl delete service web');
  expect(await grade(world, lesson, atStart)).toMatchObject({ credit: 0, isShortCut: true });
});
