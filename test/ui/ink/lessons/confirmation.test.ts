/** Restarting, revealing the solution, skipping and quitting need a confirmation. */
import { expect, test } from 'vitest';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';

test.each([
  ['restart', 'restart', 'This throws your cluster away'],
  ['solution', 'peek', 'does not count as unaided'],
  ['next', 'next', 'The task is still open'],
])('%s asks for confirmation and acts when typed again', async (word, call, question) => {
  const tutor = await openStep(fakeLesson);
  await tutor.run(word);
  expect([tutor.calls, tutor.screen()]).toEqual([[], expect.stringContaining(question)]);
  // Any other command means no.
  await tutor.run('ls');
  await tutor.run(word);
  expect(tutor.calls).toEqual([]);
  await tutor.run(word);
  expect(tutor.calls).toEqual([call]);
});

test('one word does not confirm another', async () => {
  const tutor = await openStep(fakeLesson);
  for (const word of ['restart', 'solution', 'next', 'restart']) await tutor.run(word);
  expect(tutor.calls).toEqual([]);
});

test('skipping an unanswered question needs a confirmation, which names the key that was pressed', async () => {
  const tutor = await openStep(fakeQuestion);
  tutor.press('f6');
  expect([tutor.calls, tutor.screen()]).toEqual([[], expect.stringMatching(/You have not answered yet.* F6 again/)]);
  tutor.press('f6');
  expect(tutor.calls).toEqual(['next']);
});

test('continuing from a task that is done, or only has to hold for a while, needs no confirmation', async () => {
  const tutor = await openStep({ ...fakeLesson, goals: [{ text: 'It answers.', state: 'holding', detail: '6 s' }] });
  await tutor.run('next');
  tutor.change({ goals: [{ text: 'It answers.', state: 'met', detail: '' }], isStepDone: true });
  await tutor.run('next');
  expect(tutor.calls).toEqual(['next', 'next']);
});

test('q returns from the skills to the list and to the first screen, and quits only when pressed again', () => {
  const tutor = openFake();
  tutor.type('jh');
  expect(tutor.screen()).toContain('─ By area');
  tutor.type('q');
  expect(tutor.screen()).toContain('─ Lessons');
  tutor.type('qq');
  expect([tutor.quits(), tutor.screen()]).toEqual([0, expect.stringContaining('q again quits')]);
  tutor.type('q');
  expect(tutor.quits()).toBe(1);
});

test('at the prompt, the first Ctrl-D does not quit, and Ctrl-C says how to', async () => {
  const tutor = await openStep(fakeLesson);
  tutor.press('ctrl+c', 'ctrl+c');
  expect(tutor.screen()).toContain('To leave the tutor, type quit.');
  tutor.press('ctrl+d');
  expect([tutor.quits(), tutor.screen()]).toEqual([0, expect.stringContaining('Ctrl-D again quits')]);
  tutor.press('ctrl+d');
  expect(tutor.quits()).toBe(1);
});

test('in a terminal that is too small, the first q does not quit', () => {
  const tutor = openFake();
  tutor.resize(30, 8);
  tutor.type('q');
  expect([tutor.quits(), tutor.screen()]).toEqual([0, expect.stringContaining('again')]);
  tutor.type('q');
  expect(tutor.quits()).toBe(1);
});
