/** Restarting, revealing the solution, skipping and quitting need a confirmation. */
import { beforeEach, expect, test } from 'vitest';
import { textFor } from '../../src/tutor/text/language.ts';
import type { LessonView } from '../../src/tutor/view.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { createTutor } from '../../src/ui/tutor.ts';
import { memoryPlatform } from '../memory-platform.ts';
import { fakeLesson, fakeLessonProvider, fakeProvider, fakeQuestion } from './fake-cluster.ts';
import { frameOf } from './render.tsx';

/** Calls to the lesson, and `quit`. */
let done: string[] = [];
beforeEach(() => {
  done = [];
});

/** Opens the tutor at this page of a lesson, or at the list. */
async function open(view: LessonView | undefined) {
  const lessons = fakeLessonProvider();
  const app = createTutor({
    platform: memoryPlatform(),
    theme: createTheme({ hasColour: false, isAscii: false, isPlain: true }),
    language: 'en',
    lessons: {
      ...lessons,
      async start(id) {
        const run = await lessons.start(id);
        const restart = async () => void done.push('restart');
        const note = (what: string) => () => void done.push(what);
        return run && view && { ...run, view: () => view, next: note('next'), peek: note('peek'), restart };
      },
    },
    openCluster: fakeProvider,
    progressPath: '',
    message: '',
    lessonId: view && 'next',
    onQuit: () => done.push('quit'),
    onBug: (error) => {
      throw error;
    },
  });
  app.resize(100, 30);
  await new Promise((resolve) => setImmediate(resolve));
  const reader = createKeyReader();
  return {
    lastRow: () => frameOf(app.scene()).at(-1) ?? '',
    screen: () => frameOf(app.scene()).join('\n'),
    resize: app.resize,
    type(bytes: string) {
      for (const byte of bytes) app.input([...reader.push(byte), ...reader.flush()]);
    },
  };
}

const { ask } = textFor('en').learning;
/** After Esc, letters are shortcuts. */
const esc = '\x1b';

test.each([
  ['r', 'restart', ask.restart('r')],
  ['p', 'peek', ask.peek('p')],
  ['n', 'next', ask.skipTask('n')],
])('%s asks for confirmation and acts when pressed again', async (key, what, question) => {
  const app = await open(fakeLesson);
  app.type(esc);
  app.type(key);
  expect([done, app.screen().replace(/\s+/g, ' ')]).toEqual([[], expect.stringContaining(question.slice(0, 60))]);
  // Any other key means no.
  app.type(`j${key}`);
  expect(done).toEqual([]);
  app.type(key);
  expect(done).toEqual([what]);
});

test('skipping an unanswered question needs a confirmation', async () => {
  const app = await open(fakeQuestion);
  app.type(esc);
  app.type('n');
  expect([done, app.lastRow()]).toEqual([[], expect.stringContaining('You have not answered yet')]);
  app.type('n');
  expect(done).toEqual(['next']);
});

test('continuing from a task that is done, or only has to hold for a while, needs no confirmation', async () => {
  const holding = { text: 'It answers.', state: 'holding', detail: '6 s' } as const;
  const app = await open({ ...fakeLesson, goals: [holding] });
  app.type(esc);
  app.type('n');
  expect(done).toEqual(['next']);
});

test('q returns from the reviews to the list, and quits only when pressed again', async () => {
  const app = await open(undefined);
  app.type('v');
  expect(app.screen()).toContain('Review');
  app.type('q');
  expect([done, app.screen()]).toEqual([[], expect.stringContaining('Lessons')]);
  app.type('q');
  expect([done, app.lastRow()]).toEqual([[], expect.stringContaining('Press again to quit')]);
  app.type('q');
  expect(done).toEqual(['quit']);
});

test('in a terminal that is too small, the first q does not quit', async () => {
  const app = await open(undefined);
  app.resize(30, 8);
  app.type('q');
  expect([done, app.screen()]).toEqual([[], expect.stringContaining('again')]);
  app.type('q');
  expect(done).toEqual(['quit']);
});
