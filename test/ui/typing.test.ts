/** Text typed at a visible prompt always goes to the shell, never to shortcuts. */
import { describe, expect, test } from 'vitest';
import type { Language } from '../../src/tutor/text/language.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { createTutor } from '../../src/ui/tutor.ts';
import { memoryPlatform } from '../memory-platform.ts';
import { fakeLesson, fakeLessonProvider, fakeProvider, fakeQuestion } from './fake-cluster.ts';
import { frameOf } from './render.tsx';

const esc = '\x1b';
const right = '\x1b[C';
const f6 = '\x1b[17~';

const steps = {
  'a task': fakeLesson,
  'a text': { ...fakeLesson, kind: 'read' as const, goals: [] },
  'a question': fakeQuestion,
  'the last page': { ...fakeLesson, kind: 'debrief' as const, goals: [], isFinished: true },
};

/** A lesson that records the actions of its keys. */
async function open(view = fakeLesson, [width, height] = [80, 24], language: Language = 'en') {
  const lessons = fakeLessonProvider();
  const done: string[] = [];
  const noting =
    (name: string) =>
    (option = '') =>
      void done.push(`${name} ${option}`.trim());
  const app = createTutor({
    platform: memoryPlatform(),
    theme: createTheme({ hasColour: false, isAscii: false, isPlain: true }),
    language,
    lessons: {
      ...lessons,
      async start(id) {
        const run = await lessons.start(id);
        const deeds = Object.fromEntries(
          ['answer', 'back', 'hint', 'next', 'peek', 'restart'].map((name) => [name, noting(name)]),
        );
        return run && { ...run, ...deeds, cluster: run.cluster, view: () => view };
      },
    },
    openCluster: fakeProvider,
    progressPath: '',
    message: '',
    lessonId: 'next',
    onQuit: () => done.push('quit'),
    onBug: (error) => {
      throw error;
    },
  });
  app.resize(width, height);
  await new Promise((resolve) => setImmediate(resolve));
  const reader = createKeyReader();
  return {
    done,
    screen: () => frameOf(app.scene()).join('\n'),
    async press(bytes: string) {
      for (const inputs of [reader.push(bytes), reader.flush()]) if (inputs.length > 0) app.input(inputs);
      await new Promise((resolve) => setImmediate(resolve));
    },
  };
}

describe.each(Object.entries(steps))('at %s', (_name, view) => {
  test.each([
    [80, 24],
    [120, 40],
    [60, 16],
  ])('a typed command reaches the shell completely, at %i×%i', async (...size) => {
    for (const language of ['en', 'es'] as const)
      for (const command of ['kubectl get nodes', 'grep -r web .', 'ssh cp-1', 'ls']) {
        const tutor = await open(view, size, language);
        await tutor.press(command);
        expect(tutor.screen()).toContain(`laptop:~$ ${command}`);
        expect(tutor.done).toEqual([]);
      }
  });

  test('pasted text goes to the shell, even after Esc', async () => {
    const tutor = await open(view);
    await tutor.press(esc);
    await tutor.press(`${esc}[200~kubectl get nodes${esc}[201~`);
    expect(tutor.screen()).toContain('laptop:~$ kubectl get nodes');
  });

  test('after Esc, letters are shortcuts, and no prompt is shown', async () => {
    const tutor = await open(view, [120, 40]);
    expect(tutor.screen()).toContain('laptop:~$');
    await tutor.press(esc);
    expect(tutor.screen()).not.toContain('laptop:~$');
    expect(tutor.screen()).toContain('⏎ to type here');
    await tutor.press('h');
    expect(tutor.done).toEqual(['hint']);
    await tutor.press('\r');
    await tutor.press('ls');
    expect(tutor.screen()).toContain('laptop:~$ ls');
  });
});

test('Esc and a letter that arrive together are two keys, unless there is such an Alt shortcut', async () => {
  const tutor = await open(fakeLesson);
  await tutor.press('kubectl get pods');
  await tutor.press(`${esc}b`);
  await tutor.press('my');
  expect(tutor.screen()).toContain('kubectl get mypods');
  await tutor.press(`${esc}h`);
  expect(tutor.done).toEqual(['hint']);
});

test('a digit answers a question, unless a command has been started', async () => {
  const tutor = await open(fakeQuestion);
  await tutor.press('2');
  expect(tutor.done).toEqual([`answer ${fakeQuestion.question?.options[1]?.id}`]);
  await tutor.press('sleep 2');
  expect(tutor.screen()).toContain('laptop:~$ sleep 2');
  expect(tutor.screen()).toContain('Esc 1–');
  await tutor.press(esc);
  await tutor.press('1');
  expect(tutor.done).toHaveLength(2);
});

test('at a new step, letters go to the shell again', async () => {
  for (const keys of [[right], [f6], ['l', f6], [esc, 'n'], [esc, right], ['l', esc, 'n']]) {
    const tutor = await open(steps['a text']);
    for (const key of keys) await tutor.press(key);
    expect(tutor.done).toEqual(['next']);
    await tutor.press('s');
    expect(tutor.screen()).toMatch(/laptop:~\$ l?s /);
  }
});
