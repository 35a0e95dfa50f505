/** The lists and searches say what each lesson teaches. */
import { expect, onTestFinished, test } from 'vitest';
import { openFake } from '../open-fake.ts';
import { openTutor } from '../open-tutor.ts';

test.each(['en', 'es'] as const)(
  'a list shows subjects beside titles, and marks that it goes on (%s)',
  async (language) => {
    const tutor = await openTutor(1, language);
    onTestFinished(tutor.close);
    tutor.resize(100, 24);
    tutor.type('j');
    const { arrangements } = tutor.session.text().learning;
    tutor.click(arrangements.tracks);
    tutor.press('home');
    const rows = tutor.screen().split('\n');
    for (const { subject, title } of tutor.session.scene().lessons.slice(0, 5))
      expect(rows.find((row) => row.includes(title))).toContain(subject.slice(0, 30));
    expect(rows[1]).toMatch(/^[^↑]*↓ \d+/);
    tutor.press('end');
    expect(tutor.screen().split('\n')[1]).toMatch(/↑ \d+[^↓]*$/);
  },
);

test.each(['/', ':'])('the search %s finds a term of the glossary, and Enter explains it', (key) => {
  const tutor = openFake();
  tutor.type(`${key}taint`);
  expect(tutor.screen()).toMatch(/▸ +taint .*glossary/);
  tutor.press('enter');
  expect(tutor.screen()).toMatch(/─ Glossary ─[\s\S]*taint +A mark on a node/);
});

test.each(['/', ':'])('the search %s finds a lesson by its subject', async (key) => {
  const tutor = await openTutor(1);
  onTestFinished(tutor.close);
  const { subject, title } = tutor.session.scene().allLessons.find(({ id }) => id === 'service-selector')!;
  tutor.type(key + subject);
  expect(tutor.screen()).toContain(title);
});
