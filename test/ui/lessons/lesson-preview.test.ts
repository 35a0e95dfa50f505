/** The frame that the web page shows while a linked lesson is being opened. */
import { expect, test } from 'vitest';
import { loadLesson } from '../../../src/lessons/load.ts';
import { lessonAssets } from '../../../src/lessons/start/build-output.ts';
import { nodeFiles } from '../../../src/node/files.ts';
import { withoutColours } from '../../../src/tutor/line.ts';
import { progressPath } from '../../../src/tutor/saving/progress-file.ts';
import { lessonPreview } from '../../../src/ui/lesson-preview.ts';
import { createTheme } from '../../../src/ui/theme.ts';
import { memoryFiles } from '../../memory-platform.ts';
import { fakeLesson } from '../fake-cluster.ts';
import { openStep } from '../open-fake.ts';

const lesson = loadLesson(nodeFiles, 'lessons-content/tour/01-first-look', [])!;
const assets = lessonAssets([lesson]);
const theme = createTheme({ hasColour: false, isAscii: false });

function preview(id: string, width: number, height: number, progress?: object): string[] {
  const files = { ...memoryFiles(), asset: (name: string) => assets[name] };
  if (progress) files.save(progressPath('/state'), JSON.stringify({ version: 1, lessons: { [id]: progress } }));
  return lessonPreview(id, { files, directory: '/state', theme, language: 'en' }, width, height).map(withoutColours);
}

test.each([
  [46, 40],
  [80, 24],
  [120, 40],
  [200, 50],
])('at %i×%i, the first step has the same lines as in the open lesson', async (width, height) => {
  const text = lesson.texts.en.steps[lesson.steps[0]!.id]!;
  const tutor = await openStep({ ...fakeLesson, kind: 'read', goals: [], text });
  tutor.resize(width, height);
  const open = tutor.screen().split('\n');
  const lines = preview('first-look', width, height);
  expect(lines).toHaveLength(height);
  const rows = lines.slice(1, 5).map((line) => line.trimEnd());
  expect(rows.join(' ')).toContain('broken on purpose');
  expect(rows.map((row, index) => open[index + 1]?.slice(0, row.length))).toEqual(rows);
  expect(lines.join('\n')).toContain('Preparing the cluster');
});

test('a lesson that continues at a later step shows only its title', () => {
  const lines = preview('first-look', 80, 24, { step: 2, done: false, unaided: [] });
  expect(lines[0]).toContain('Nobody home');
  expect(lines.slice(1, -1).join('').trim()).toBe('');
});

test('an unknown lesson shows nothing', () => {
  expect(preview('first-lok', 80, 24)).toEqual([]);
});
