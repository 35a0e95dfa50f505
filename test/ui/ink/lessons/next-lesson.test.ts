/** Which lesson the first screen selects. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { headOf } from '../../../../src/lessons/format/lesson/lesson.ts';
import { loadLessons } from '../../../../src/lessons/format/load/load.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { createLessonProvider } from '../../../../src/ui/tutor/modes/workspaces/create-lesson-provider.ts';
import type { Progress } from '../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { ProgressStore } from '../../../../src/ui/tutor/saving/progress/progress-store.ts';

test('the first screen selects the most recent lesson, not the first', async () => {
  const { lessons } = loadLessons(nodeFiles, [
    fileURLToPath(new URL('../../../../lessons-content/tour', import.meta.url)),
  ]);
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-'));
  const progressPath = join(folder, 'progress.json');
  const started = { step: 1, done: false, unaided: [] };
  const heard: string[] = [];
  const open = (progress?: Progress) => {
    if (progress) writeFileSync(progressPath, JSON.stringify(progress));
    return createLessonProvider({
      files: nodeFiles,
      heads: lessons.map(headOf),
      lessonOf: (id) => lessons.find((lesson) => lesson.id === id),
      store: new ProgressStore(nodeFiles, folder),
      progressPath,
      speed: 1,
      begin: async (lesson) => {
        const prepared = await prepare(lesson);
        setTimeout(() => heard.push('a key'), 0);
        return createRun(lesson, prepared);
      },
      openShell: (_gateway, { shell }) => shell,
      now: () => '2026-01-01T00:00:00Z',
    });
  };
  const next = (provider: ReturnType<typeof open>) => provider.list('en').find(({ isNext }) => isNext)?.id;
  const provider = open({ version: 1, lessons: { 'press-enter': started, 'first-look': started } });
  expect(next(provider)).toBe('first-look');
  await provider.start('press-enter');
  // Keys typed meanwhile do not go to the lesson. It begins twice, because it is first played up to its step.
  expect(heard).toEqual(['a key', 'a key']);
  expect(next(provider)).toBe('press-enter');
  expect(next(open())).toBe('press-enter');
  // Terms are explained until the learner has solved a lesson that uses them.
  const newTerms = async (lessons: Progress['lessons']) => {
    return (await open({ version: 1, lessons }).start('first-look'))?.view('en').newTerms;
  };
  expect(await newTerms({})).toContain('kubectl');
  expect(await newTerms({ 'first-look': { ...started, done: true } })).toEqual([]);
}, 60_000);
