/** A page that needs an object from a skipped page says so, and how to create it. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';

const { lessons } = loadLessons(nodeFiles, [fileURLToPath(new URL('../../../lessons-content/tour', import.meta.url))]);

test('press-enter can be solved after skipping the earlier pages', async () => {
  const lesson = lessons.find(({ id }) => id === 'press-enter')!;
  const run = createRun(lesson, await prepare(lesson));
  const view = () => viewOf(run, 0, 'es');
  const type = (line: string) => run.prepared.shell.run(line, () => {}, new AbortController().signal);
  expect([view().missing, view().text]).toEqual([['deployment/web'], expect.not.stringContaining('Se crea')]);
  while (view().kind !== 'do') run.next();
  expect(view().text).toMatch(/^Esta página necesita `deployment\/web`, que no existe\./);
  const [made = ''] = view().commands;
  expect(made).toBe('kubectl apply -f web.yaml');
  await type(made);
  expect(view().text).not.toContain('no existe');
  await type('kubectl uncordon node-1');
  for (let passed = 0; passed < 20; passed++) {
    run.prepared.world.advance(1_000_000);
    await run.observe();
  }
  expect(run.isSolved()).toBe(true);
}, 60_000);

test('first-rollout reports the skipped rollout that later pages need', async () => {
  const lesson = lessons.find(({ id }) => id === 'first-rollout')!;
  const run = createRun(lesson, await prepare(lesson));
  const view = () => viewOf(run, 0, 'en');
  while (lesson.steps[run.state.stepIndex]?.id !== 'apply') run.next();
  expect(view().missing).toEqual(['deployment/web revision 2']);
  run.next();
  expect(view().text).toMatch(/^This page needs `deployment\/web revision 2`, which does not exist\./);
  expect(view().commands[0]).toBe('kubectl apply -f new.yaml');
  await run.prepared.shell.run('kubectl apply -f new.yaml; sleep 1', () => {}, new AbortController().signal);
  expect(view().text).toMatch(/^The new pod does not become Ready/);
}, 60_000);
