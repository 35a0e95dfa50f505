/** The names of a talk's parts. */

import { expect, test } from 'vitest';
import { OPENERS } from '../../../../src/lessons/format/lesson/course.ts';
import { plainStep } from '../../../../src/lessons/format/lesson/lesson.ts';
import { shortVersionOf } from '../../../../src/lessons/format/lesson/short-version.ts';
import { readLessonText } from '../../../../src/lessons/format/schema/lesson-text.ts';
import { LANGUAGES } from '../../../../src/sim/lib/language.ts';
import type { SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';
import { partTitles, scriptOf } from '../../../../src/ui/tutor/modes/talk/script/beats.ts';
import { lessons } from '../../all-lessons.ts';

const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id)!;

test.each(OPENERS)('each part of the demo %s has a short name', (id) => {
  for (const language of LANGUAGES) {
    const titles = partTitles(scriptOf(lessonOf(id), language), language);
    expect(titles).toEqual(Object.values(lessonOf(id).texts[language].parts ?? {}));
    expect(titles.filter((title) => title.length > 45)).toEqual([]);
  }
});

test('a part of a short version keeps its name without its first step', () => {
  const short = shortVersionOf({ ...lessonOf('etcd'), short: { minutes: 3, steps: ['write', 'elect', 'debrief'] } })!;
  expect(partTitles(scriptOf(short, 'en'), 'en')).toEqual([
    'One log, three copies',
    'An election',
    'A network partition',
  ]);
});

test('a name for a step that begins no part is refused', () => {
  const complaints: SchemaError[] = [];
  const steps = ['look', 'think', 'fix'].map((id) => plainStep(id));
  const data = { goals: {}, hints: [], steps, presenter: { notes: false, checkpoints: ['fix'] } };
  readLessonText('en.md', '# Talk\n## look\nA\n## think\nB\n## fix\nC\n## part think\nWhy', data, complaints);
  expect(complaints).toMatchObject([{ line: 8, message: 'begins no part; steps that do: look, fix' }]);
});
