import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createNodePlatform } from '../../../../../src/host/nodejs/platform.ts';
import { headOf } from '../../../../../src/lessons/format/lesson/lesson.ts';
import { incidentId } from '../../../../../src/lessons/incidents/plan.ts';
import type { Language } from '../../../../../src/sim/lib/language.ts';
import { farewellLines } from '../../../../../src/ui/tutor/app/farewell/farewell.ts';
import { listLessons } from '../../../../../src/ui/tutor/modes/course/summaries.ts';
import { overviewOf } from '../../../../../src/ui/tutor/modes/practice/overview.ts';
import { ProgressStore } from '../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';
import { skills } from '../../../../lessons/skills/scripted-learner.ts';

const { files } = createNodePlatform({});
const heads = lessons.map(headOf);
const at = '2025-03-03T12:00:00.000Z';
const solved = { done: true, finishedAt: at };

function sitDown(directory = mkdtempSync(join(tmpdir(), 'k8sd-farewell-'))) {
  const store = new ProgressStore(files, directory);
  const before = store.progress;
  const leave = (language: Language = 'en', time = at) => {
    store.save();
    const { progress: after, ownIds } = store;
    const overview = overviewOf(after, skills, Date.parse(time));
    return farewellLines(
      { language, before, after, ownIds, overview, lessons: listLessons(heads, after, language) },
      'k8sd',
    );
  };
  return { directory, leave, store };
}

test('without any progress, the farewell names the first lesson and the return command', () => {
  expect(sitDown().leave()).toEqual(['Next:         Nobody home', 'To come back: k8sd']);
});

test('the farewell counts what was done, and names the lesson, the project and the practice that wait', () => {
  const { leave, store } = sitDown();
  const stage = heads.find(({ id }) => id === 'my-cafe')!.stages![0]!;
  for (const id of ['first-look', 'first-deployment', incidentId({ seed: 1, level: 1 })])
    store.changeLesson(id, solved);
  store.changeLesson('my-cafe', { passed: [stage.id] });
  store.changeLesson('first-pod', { step: 2 });
  store.record([
    { id: 'one', kind: 'drill', skills: [], at, outcome: 'hint' },
    { id: 'two', kind: 'drill', skills: [], at, outcome: 'skipped' },
  ]);
  expect(leave()).toEqual([
    'Done:         2 lessons, 1 stage, 1 exercise, 1 incident',
    'Next:         Your first pod, step 3',
    'Project:      My café, stage 2',
    expect.stringMatching(/^Practice: +\d+ exercises? tomorrow$/),
    'To come back: k8sd',
  ]);
  expect(leave('es', '2025-03-05T12:00:00Z').join()).toMatch(/2 lecciones, 1 etapa.*ejercicios? hoy/);
});

test('the results of an earlier sitting and of a second tutor are not counted', () => {
  const other = sitDown();
  other.store.changeLesson('first-look', solved);
  const { leave, store } = sitDown(other.directory);
  store.changeLesson('first-look', { step: 1 });
  other.store.changeLesson('first-pod', solved);
  expect(leave().join()).not.toContain('Done');
});

test('the farewell names the incident that the learner has left open', () => {
  const { leave, store } = sitDown();
  store.changeLesson(incidentId({ seed: 7, level: 2 }), { step: 1 });
  expect(leave()[0]).toBe('On call:      Incident 7, still open');
});

test('a lesson that is solved again counts, an unfinished one does not, and an exam counts the tasks that were solved', () => {
  const earlier = sitDown();
  for (const id of ['first-look', 'first-pod']) earlier.store.changeLesson(id, solved);
  earlier.store.changeLesson('my-cafe', { passed: ['one'] });
  const drill = { id: 'drill', kind: 'drill', skills: [], at, outcome: 'hint' } as const;
  earlier.store.record([drill]);
  const { leave, store } = sitDown(earlier.directory);
  const later = '2025-03-03T13:00:00.000Z';
  store.changeLesson('first-look', { finishedAt: later });
  store.changeLesson('first-pod', { step: 1 });
  store.changeLesson('my-cafe', { ...solved, passed: ['one', 'two', 'three'] });
  store.record([
    { ...drill, at: later },
    { ...drill, id: 'right', kind: 'exam', outcome: 'unaided' },
    { ...drill, id: 'wrong', kind: 'exam', outcome: 'wrong' },
  ]);
  expect(leave()[0]).toBe('Done:         1 lesson, 2 stages, 1 exercise, 1 exam task');
});

test("the farewell names an unfinished exam and today's exercises, and a project that is next only once", () => {
  const progress = { version: 1, lessons: { 'my-scheduler': { step: 1, done: false, unaided: [] } } } as const;
  const overview = { today: [{}, {}] };
  const sitting = { language: 'en', before: progress, after: progress, ownIds: new Set(), overview };
  const lessons = listLessons(heads, progress, 'en');
  expect(farewellLines({ ...sitting, lessons, exam: { certificate: 'CKA', leftMs: 61_000 } } as never, 'k8sd')).toEqual(
    [
      'Exam:         CKA, 2 min left',
      'Next:         My scheduler, stage 1',
      'Practice:     2 exercises today',
      'To come back: k8sd',
    ],
  );
});
