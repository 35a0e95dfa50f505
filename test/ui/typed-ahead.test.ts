/** Text typed while a lesson is being opened waits for its shell. */
import { expect, test } from 'vitest';
import type { LessonRun } from '../../src/tutor/view.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { createTutor } from '../../src/ui/tutor.ts';
import { memoryPlatform } from '../memory-platform.ts';
import { fakeLessonProvider, fakeProvider } from './fake-cluster.ts';

/** The first screen while a lesson is being opened, which takes until `finish` is called. */
function opening(lessonId = 'next') {
  const lessons = fakeLessonProvider();
  let finish = () => {};
  const begun = new Promise<void>((resolve) => {
    finish = resolve;
  });
  let quits = 0;
  const tutor = createTutor({
    platform: memoryPlatform(),
    theme: createTheme({ hasColour: false, isAscii: false }),
    language: 'en',
    lessons: {
      ...lessons,
      start: async (id): Promise<LessonRun | undefined> => {
        await begun;
        return lessons.start(id);
      },
    },
    openCluster: fakeProvider,
    progressPath: '',
    message: '',
    lessonId,
    onQuit: () => quits++,
    onBug: (error) => {
      throw error;
    },
  });
  const reader = createKeyReader();
  return {
    type: (bytes: string) => tutor.input([...reader.push(bytes), ...reader.flush()]),
    state: () => tutor.scene().state,
    quits: () => quits,
    async finish() {
      finish();
      await new Promise((resolve) => setImmediate(resolve));
    },
  };
}

test.each(['kubectl logs web', 'ls', 'cat quota.yaml', 'o'])(
  '%j reaches the shell and changes nothing before',
  async (line) => {
    const tutor = opening();
    const before = { ...tutor.state() };
    tutor.type(line);
    expect(tutor.state()).toEqual(before);
    await tutor.finish();
    expect(tutor.state()).toMatchObject({ screen: 'lesson', focus: 'shell', language: 'en', overlay: undefined });
    expect(tutor.state().terminal.editor.line).toBe(line);
  },
);

test('keys that edit the text wait with it; alone, they are ignored', async () => {
  const tutor = opening();
  tutor.type('\r\x1b[B ');
  await tutor.finish();
  expect(tutor.state()).toMatchObject({ screen: 'lesson', focus: 'lesson' });

  const other = opening();
  other.type('lsx\x7f');
  await other.finish();
  expect(other.state().terminal.editor.line).toBe('ls');
});

test.each([['qq'], ['\x03\x03'], ['\x11'], ['ls\x03\x03'], ['ls', '\x1b', 'q', 'q']])('%j still quits', (...keys) => {
  const tutor = opening();
  for (const key of keys) tutor.type(key);
  expect(tutor.quits()).toBe(1);
});

test('text for a lesson that cannot be opened does nothing on the first screen', async () => {
  const tutor = opening('no-such-lesson');
  tutor.type('lo');
  await tutor.finish();
  expect(tutor.state()).toMatchObject({ screen: 'home', language: 'en', overlay: undefined });
});
