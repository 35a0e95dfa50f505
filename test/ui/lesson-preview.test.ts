/** The frame that the web page shows while a linked lesson is being opened. */
import { expect, test } from 'vitest';
import { lessonAssets } from '../../src/lessons/build-output.ts';
import { loadLesson } from '../../src/lessons/load.ts';
import { nodeFiles } from '../../src/node/files.ts';
import { withoutColours } from '../../src/tutor/line.ts';
import { progressPath } from '../../src/tutor/saving/progress-file.ts';
import { lessonPreview } from '../../src/ui/lesson-preview.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { memoryFiles } from '../memory-platform.ts';
import { fakeLesson, fakeScene } from './fake-cluster.ts';
import { frameOf } from './render.tsx';

const lesson = loadLesson(nodeFiles, 'lessons-content/tour/01-first-look', [])!;
const assets = lessonAssets([lesson]);
const theme = createTheme({ hasColour: false, isAscii: false });

function preview(id: string, width: number, height: number, progress?: object): string[] {
  const files = { ...memoryFiles(), asset: (name: string) => assets[name] };
  if (progress) files.save(progressPath('/state'), JSON.stringify({ version: 1, lessons: { [id]: progress } }));
  return lessonPreview(id, { files, directory: '/state', theme, language: 'en' }, width, height).map(withoutColours);
}

/** The first rows inside the leftmost pane. */
const textIn = (frame: readonly string[]) =>
  frame.flatMap((line) => /^│.*?│/.exec(withoutColours(line)) ?? []).slice(0, 5);

test.each([
  [46, 40],
  [80, 24],
  [120, 40],
  [200, 50],
])('at %i×%i, the first step has the same lines as in the open lesson', (width, height) => {
  const text = lesson.texts.en.steps[lesson.steps[0]!.id]!;
  const open = frameOf(
    fakeScene({ screen: 'lesson', focus: 'lesson', width, height }, { lesson: { ...fakeLesson, text } }),
  );
  const lines = preview('first-look', width, height);
  expect(lines).toHaveLength(height);
  expect(textIn(lines)).toHaveLength(5);
  expect(textIn(lines)).toEqual(textIn(open));
  expect(lines.join('\n')).toContain('A fresh cluster is coming up');
});

test('a lesson that continues at a later step shows only its title', () => {
  const lines = preview('first-look', 80, 24, { step: 2, done: false, unaided: [] });
  expect(lines[0]).toContain('Nobody home');
  expect(textIn(lines).join('')).toMatch(/^[│ ]+$/);
});

test('an unknown lesson shows nothing', () => {
  expect(preview('first-lok', 80, 24)).toEqual([]);
});
