/** The lists and searches say what each lesson teaches. */

import { expect, onTestFinished, test } from 'vitest';
import { inCourse } from '../../../../src/lessons/format/lesson/course.ts';
import { openFake } from '../open-fake.ts';
import { openTutor } from '../open-tutor.ts';

test.each(['en', 'es'] as const)(
  'a list shows subjects beside titles, and marks that it goes on (%s)',
  async (language) => {
    const app = await openTutor(1, language);
    onTestFinished(app.close);
    app.resize(120, 24);
    app.press('tab', 'enter');
    const rows = app.screen().split('\n');
    for (const { subject, title } of inCourse(app.tutor.model().allLessons).slice(0, 5))
      expect(rows.find((row) => row.includes(title))).toContain(subject);
    expect(rows[0]).toMatch(/^[^↑]*↓ \d+/);
    app.press('end');
    expect(app.screen().split('\n')[0]).toMatch(/↑ \d+[^↓]*$/);
  },
);

test.each(['/', ':'])('the search %s finds a term of the glossary, and Enter explains it', (key) => {
  const app = openFake();
  app.type(`${key}taint`);
  expect(app.screen()).toMatch(/▸ +taint .*glossary/);
  app.press('enter');
  expect(app.screen()).toMatch(/─ Glossary ─[\s\S]*taint +A mark on a node/);
});

test.each(['/', ':'])('the search %s finds a lesson by its subject', async (key) => {
  const app = await openTutor(1);
  onTestFinished(app.close);
  const { subject, title } = app.tutor.model().allLessons.find(({ id }) => id === 'service-selector')!;
  app.type(key + subject);
  expect(app.screen()).toContain(title);
});
