/** Text typed while a lesson is being opened waits for its shell. */
import { expect, test } from 'vitest';
import type { LessonRun } from '../../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import { fakeLessonProvider } from '../fake-cluster.ts';
import { openFake } from '../open-fake.ts';

/** The first screen while a lesson is being opened, which takes until `finish` is called. */
function opening(lessonId = 'next') {
  const lessons = fakeLessonProvider();
  let finish = () => {};
  const begun = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const start = async (id: string): Promise<LessonRun | undefined> => {
    await begun;
    return lessons.start(id);
  };
  const app = openFake({ lessons: { ...lessons, start }, lessonId });
  return {
    ...app,
    finish() {
      finish();
      return app.settled();
    },
    line: () => app.tutor.shell?.terminal.editor.line,
    place() {
      const { overlay, screen, state, window } = app.tutor.model();
      return { screen, above: overlay ?? window ?? state.find.asking, language: state.language };
    },
  };
}

test.each(['kubectl logs web', 'ls', 'cat quota.yaml', 'o'])(
  '%j reaches the shell and changes nothing before',
  async (line) => {
    const app = opening();
    const before = app.place();
    app.type(line);
    expect(app.place()).toEqual(before);
    await app.finish();
    expect(app.place()).toEqual({ screen: 'lesson', language: 'en', above: undefined });
    expect(app.line()).toBe(line);
  },
);

test('keys that edit the text wait with it; alone, they are ignored', async () => {
  const app = opening();
  app.type('\r\x1b[B ');
  await app.finish();
  expect([app.place().screen, app.line()]).toEqual(['lesson', '']);

  const other = opening();
  other.type('lsx\x7f');
  await other.finish();
  expect(other.line()).toBe('ls');
});

test.each([['qq'], ['\x03\x03'], ['\x11'], ['ls\x03\x03'], ['ls', '\x1b', 'q', 'q']])('%j still quits', (...keys) => {
  const app = opening();
  for (const key of keys) app.type(key);
  expect(app.quits()).toBe(1);
});

test('text for a lesson that cannot be opened does nothing on the first screen', async () => {
  const app = opening('no-such-lesson');
  app.type('lo');
  await app.finish();
  expect(app.place()).toEqual({ screen: 'welcome', language: 'en', above: undefined });
});
