/** Restarting, revealing the solution, skipping and quitting need a confirmation. */
import { expect, test } from 'vitest';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';

test.each([
  ['restart', 'restart', 'This throws your cluster away'],
  ['solution', 'peek', 'does not count as unaided'],
  ['next', 'next', 'The task is still open'],
])('%s asks for confirmation and acts when typed again', async (word, call, question) => {
  const app = await openStep(fakeLesson);
  await app.run(word);
  expect([app.calls, app.screen()]).toEqual([[], expect.stringContaining(question)]);
  // Any other command means no.
  await app.run('ls');
  await app.run(word);
  expect(app.calls).toEqual([]);
  await app.run(word);
  expect(app.calls).toEqual([call]);
});

test('one word does not confirm another', async () => {
  const app = await openStep(fakeLesson);
  for (const word of ['restart', 'solution', 'next', 'restart']) await app.run(word);
  expect(app.calls).toEqual([]);
});

test('skipping an unanswered question needs a confirmation, which names the key that was pressed', async () => {
  const app = await openStep(fakeQuestion);
  app.press('f6');
  expect([app.calls, app.screen()]).toEqual([[], expect.stringMatching(/You have not answered yet.* F6 again/)]);
  app.press('f6');
  expect(app.calls).toEqual(['next']);
});

test('continuing from a task that is done, or only has to hold for a while, needs no confirmation', async () => {
  const app = await openStep({ ...fakeLesson, goals: [{ text: 'It answers.', state: 'holding', detail: '6 s' }] });
  await app.run('next');
  app.change({ goals: [{ text: 'It answers.', state: 'met', detail: '' }], isStepDone: true });
  await app.run('next');
  expect(app.calls).toEqual(['next', 'next']);
});

test('q returns from the skills to the list and to the first screen, and quits only when pressed again', () => {
  const app = openFake();
  app.type('j\rh');
  expect(app.screen()).toContain('─ By area');
  app.type('q');
  expect(app.screen()).toContain('· Course');
  app.type('qq');
  expect([app.quits(), app.screen()]).toEqual([0, expect.stringContaining('q again quits')]);
  app.type('q');
  expect(app.quits()).toBe(1);
});

test('at the prompt, the first Ctrl-D does not quit, and Ctrl-C says how to', async () => {
  const app = await openStep(fakeLesson);
  app.press('ctrl+c', 'ctrl+c');
  expect(app.screen()).toContain('To leave the tutor, type quit.');
  app.press('ctrl+d');
  expect([app.quits(), app.screen()]).toEqual([0, expect.stringContaining('Ctrl-D again quits')]);
  app.press('ctrl+d');
  expect(app.quits()).toBe(1);
});

test('in a terminal that is too small, the first q does not quit', () => {
  const app = openFake();
  app.resize(30, 8);
  app.type('q');
  expect([app.quits(), app.screen()]).toEqual([0, expect.stringContaining('again')]);
  app.type('q');
  expect(app.quits()).toBe(1);
});
