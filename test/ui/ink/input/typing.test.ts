/** There is one mode: text typed at a visible prompt always goes to the shell, never to short cuts. */
import { describe, expect, test } from 'vitest';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { openStep } from '../open-fake.ts';

const esc = '\x1b';

const steps = {
  'a task': fakeLesson,
  'a text': { ...fakeLesson, kind: 'read', goals: [], commands: [] },
  'a question': fakeQuestion,
  'the last page': { ...fakeLesson, kind: 'debrief', goals: [], isFinished: true },
} satisfies Record<string, LessonView>;

describe.each(Object.entries(steps))('at %s', (_name, view) => {
  test.each([
    [80, 24],
    [120, 40],
    [60, 16],
  ])('a typed command reaches the shell completely, at %i×%i', async (width, height) => {
    for (const language of ['en', 'es'] as const) {
      const app = await openStep(view, { language });
      app.resize(width, height);
      for (const command of ['kubectl get nodes', 'grep -r web .', 'ssh cp-1', 'ls', '2to3 ?']) {
        app.type(`\x15${command}`);
        expect(app.screen()).toContain(`laptop:~$ ${command}`);
      }
      expect([app.calls, app.quits()]).toEqual([[], 0]);
    }
  });

  test('Esc changes nothing: letters and pasted text still go to the shell', async () => {
    const app = await openStep(view);
    for (const bytes of [esc, 'qh', esc, `${esc}[200~ get nodes${esc}[201~`]) app.type(bytes);
    expect([app.calls, app.screen()]).toEqual([[], expect.stringContaining('laptop:~$ qh get nodes')]);
  });
});

test('Esc and a letter that arrive together are two keys, unless there is such an Alt short cut', async () => {
  const app = await openStep(fakeLesson);
  app.type(`kubectl get pods${esc}bmy`);
  expect(app.screen()).toContain('kubectl get mypods');
  app.type(`\x05\x15map\r${esc}k`);
  expect(app.screen()).toContain('laptop:~$ k ');
});

test('a digit and Enter answer a question; a digit in a command does not', async () => {
  const app = await openStep(fakeQuestion);
  app.type('2');
  expect(app.calls).toEqual([]);
  app.type('\r');
  await app.run('sleep 2');
  await app.run(' 1 ');
  expect(app.calls).toEqual(['answer selector', 'answer dns']);
  // Answers are not recalled by ↑.
  app.press('up');
  expect(app.screen()).toMatch(/laptop:~\$ sleep 2 *$/);
});

test('a digit that answers nothing gets one sentence', async () => {
  const app = await openStep(fakeQuestion);
  await app.run('0');
  await app.run('4');
  expect(app.screen().match(/The options are 1 to 3\./g)).toHaveLength(1);
  app.change({ question: undefined });
  await app.run('1');
  expect([app.calls, app.screen()]).toEqual([[], expect.stringContaining('No question is open.')]);
});

test('a half-typed command stays in the prompt at a new step', async () => {
  const app = await openStep(steps['a text']);
  app.press('l', 'f6');
  app.change({ stepIndex: 3 });
  app.press('s');
  expect([app.calls, app.screen()]).toEqual([['next'], expect.stringContaining('laptop:~$ ls ')]);
});
