/** Lessons whose steps build on each other, in a pack with one language and a chapter of its own. */
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { handoutPage } from '../../../src/host/cli/commands/handout.ts';
import { exportLessons } from '../../../src/host/cli/export/export.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { loadLibrary } from '../../../src/lessons/format/load/library.ts';
import { readLessonYaml } from '../../../src/lessons/format/schema/lesson-yaml.ts';
import { realLessonOf } from '../../../src/lessons/run/real/real-lesson.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import * as typing from '../../../src/lessons/run/script/type-line.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import * as proving from '../../../src/lessons/verify/proving.ts';
import type { SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { taskOf, viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { VARIATION } from '../../support/sweep.ts';
import { verifyLesson } from '../verify/verify-lesson.ts';

vi.setConfig({ testTimeout: 120_000 });

const { lessons, complaints } = loadLibrary(nodeFiles, [fileURLToPath(new URL('packs', import.meta.url))]);
const [moved, sequence] = lessons.slice(-2) as [WrittenLesson, WrittenLesson];
const failures = async (lesson: WrittenLesson) =>
  (await verifyLesson(lesson)).checks.filter(({ ok }) => !ok).map(({ name }) => name);

async function open() {
  const run = createRun(sequence, await prepare(sequence));
  const { world, shell } = run.prepared;
  const type = async (line: string) => {
    await shell.run(line, () => {}, new AbortController().signal);
    for (let second = 0; second < 20; second++) {
      world.advance(1_000_000);
      await run.observe();
    }
  };
  return { run, type, view: () => viewOf(run, run.state.farthest, 'en') };
}

test('one language is enough, and a chapter of a pack follows the built-in ones', () => {
  expect(complaints).toEqual([]);
  expect([moved, sequence].map(({ id, isFromPack, track }) => [id, track, isFromPack])).toEqual([
    ['moved', 'Mi curso', true],
    ['seq', 'Mi curso', true],
  ]);
  expect([sequence.texts.en.title, moved.texts.es.title, moved.changeLog[0]?.es]).toEqual([
    'Secuencia',
    'Moved',
    'Nothing has changed',
  ]);
});

test('a task counts once it is reached, has its own help, and stays solved when a later step breaks it', async () => {
  const { run, type, view } = await open();
  expect(view().canHint).toBe(false);
  run.next();
  run.hint();
  run.peek();
  expect(view()).toMatchObject({
    hints: ['pista uno'],
    solution: ['kubectl create deployment web --image=nginx:1.29'],
  });
  await type(view().solution[0]!);
  expect(run.state.solved).toEqual(['made']);
  run.next();
  run.next();
  await type('kubectl scale deployment web --replicas=0');
  expect(view()).toMatchObject({ goals: [], hints: [], solution: [] });
  run.next();
  await type('true');
  expect(view()).toMatchObject({ isStepDone: false, hints: [], solution: [] });
  expect(taskOf(run, run.state.farthest).isSecret).toBe(true);
  run.hint();
  expect(view().hints).toEqual(['pista dos']);
  await type('kubectl scale deployment web --replicas=1');
  run.back();
  expect(view()).toMatchObject({ commands: ['kubectl scale deployment web --replicas=0'], ranBefore: [0] });
  expect([run.state.solved, run.isSolved(), taskOf(run, run.state.farthest).isSecret]).toEqual([
    ['made', 'again'],
    true,
    false,
  ]);
});

test('a task that was skipped stays in sight, with its hints', async () => {
  const { run, view } = await open();
  run.next();
  run.next();
  run.hint();
  expect(view()).toMatchObject({ goals: [{ text: 'Hecho.' }], hints: ['pista uno'] });
});

test('verify proves each task after the earlier steps', async () => {
  expect(await failures(sequence)).toEqual([]);
  const { en } = sequence.texts;
  const unbroken = { ...en, steps: { ...en.steps, break: '```sh\n$ echo scaled\n```' } };
  expect(await failures({ ...sequence, texts: { en: unbroken, es: unbroken } })).toContain(
    'step fix: broken at the start',
  );
});

test('verify plays the steps once, for the tasks, the commands and the questions', async () => {
  const lines = vi.spyOn(typing, 'typeLine');
  const scripts = vi.spyOn(proving, 'typeLines');
  const { checks } = await verifyLesson(sequence);
  expect(checks.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['command in the text runs', 'how guess went can be seen']),
  );
  // The proofs of the tasks call `typeLines`, and the checks of the texts type nothing besides.
  expect(lines).toHaveBeenCalledTimes(scripts.mock.calls.flatMap(([, script]) => script).length);
  for (const spy of [lines, scripts]) spy.mockRestore();
});

test('verify plays the steps again for a language with other commands', VARIATION, async () => {
  const { es } = sequence.texts;
  const other = { ...es, steps: { ...es.steps, break: '```sh\n$ no-such-program\n```' } };
  expect(await failures({ ...sequence, texts: { en: es, es: other } })).toEqual([
    'command in the text runs',
    'how guess went can be seen',
  ]);
});

test('verify runs the earlier steps of any lesson whose solution needs them', VARIATION, async () => {
  expect(await failures(moved)).toEqual([]);
  expect(await failures({ ...moved, solutions: [['true']] })).toEqual(['solution 1 passes']);
});

test('a sequence needs a solution for each task, and each goal in one step', () => {
  const found: SchemaError[] = [];
  const steps = '[{ id: a, goals: [g], solution: [ls] }, { id: b, goals: [g] }, { id: c, solution: [ls] }]';
  const yaml = `id: x\ntrack: x\nlevel: 1\nminutes: 5\nmode: learn\nsteps: ${steps}\ngoals: { g: { exists: pod/a } }`;
  readLessonYaml('lesson.yaml', yaml, found);
  expect(found.map(({ field, message }) => `${field}: ${message}`)).toEqual([
    'steps[1]: needs a solution, because another step has one',
    'steps[2]: has a solution or decoys, so it needs goals',
    'goals.g: must belong to exactly one step, because steps have solutions',
  ]);
});

test('a sequence does not run on a real cluster, because nothing checks the solutions of its steps', () => {
  expect(realLessonOf(sequence, 'mine')).toBe('sequence');
});

test('printed forms have every solution, a command with the folder of the pack, and a link to the page', async () => {
  const site = 'https://example.org/tutor/';
  const { text, isSolved } = await exportLessons([sequence], 'es', 'html', site);
  expect(isSolved).toBe(true);
  for (const page of [text, handoutPage([sequence], 'es', site)]) {
    expect(page).toContain(`learn seq --lessons ${sequence.folder} --lang es`);
    expect(page).toContain(`<a href="${site}#lesson=seq&#38;lang=es">`);
    expect(page).toMatch(/kubectl create deployment web[\s\S]*--replicas=1/);
  }
});
