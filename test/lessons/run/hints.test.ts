/** Hints in a real broken cluster. */
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { Lesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import type { LessonPlay } from '../../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { enter, type Prepared, prepare } from '../../../src/lessons/start/prepare.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';

let lesson: Lesson;
let start: Prepared;
let nowMs = 0;

beforeAll(async () => {
  const { lessons } = loadLessons(nodeFiles, [
    fileURLToPath(new URL('../../../lessons-content/controllers', import.meta.url)),
  ]);
  lesson = lessons.find(({ id }) => id === 'frozen-manager')!;
  start = await prepare(lesson);
}, 120_000);

const begin = () => createRun(lesson, enter(start.world.fork()), () => nowMs);
const type = (run: LessonPlay, line: string) => run.prepared.shell.run(line, () => {}, new AbortController().signal);

test('hints come one by one and never show the solution, with a pause that ends when the learner runs a command', async () => {
  const run = begin();
  expect(run.hint()).toBe(true);
  expect(run.hint()).toBe(false);
  nowMs += 20_000;
  expect(run.hint()).toBe(true);
  await type(run, 'kubectl get pods');
  expect(run.hint()).toBe(true);
  expect(run.state.hints).toEqual(['where', 'who', 'command']);
  nowMs += 20_000;
  expect(run.hint()).toBe(false);
  expect(run.state.isSolutionShown).toBe(false);
  expect(run.hintInMs()).toBe(Number.POSITIVE_INFINITY);
});

test('a saved lesson opens with the hints that earlier releases made of findings', () => {
  const kept = begin().keep();
  const finding = { say: 'finding three 0', goal: 'three', finding: { en: 'Old.', es: 'Viejo.' } };
  const state = { ...kept.state, hints: [finding.say], findingHints: [finding] };
  const run = createRun(lesson, enter(start.world.fork()), () => nowMs, { ...kept, state });
  expect(viewOf(run, 0, 'en')).toMatchObject({ hints: [], canHint: true });
});

test('a hint that matches the state of the cluster comes first', async () => {
  const run = begin();
  await type(run, 'ssh cp-1 systemctl start kubelet');
  run.hint();
  expect(run.state.hints).toEqual(['patience']);
});

test('showing the solution counts as help', () => {
  const run = begin();
  expect(run.state.isSolutionShown).toBe(false);
  run.peek();
  expect(run.state.isSolutionShown).toBe(true);
});
