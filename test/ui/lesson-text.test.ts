/** The lesson pane always shows what to do next, even on a small screen. */
import { describe, expect, test } from 'vitest';
import { textFor } from '../../src/tutor/text/language.ts';
import type { LessonView } from '../../src/tutor/view.ts';
import type { Place } from '../../src/ui/input/keymap.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { composeLessonText } from '../../src/ui/parts/lesson-text.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { createTutor } from '../../src/ui/tutor.ts';
import { memoryPlatform } from '../memory-platform.ts';
import { fakeLesson, fakeLessonProvider, fakeProvider, fakeQuestion } from './fake-cluster.ts';
import { frameOf } from './render.tsx';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const paragraphs = Array.from({ length: 30 }, (_, index) => `Paragraph ${index}.`).join('\n\n');
const debrief: LessonView = { ...fakeLesson, kind: 'debrief', text: paragraphs, goals: [], hints: [], changeLog: [] };

/** Opens the tutor in a lesson defined by the test. */
async function open(view: LessonView) {
  const lessons = fakeLessonProvider();
  const app = createTutor({
    platform: memoryPlatform(),
    theme,
    language: 'en',
    lessons: {
      ...lessons,
      async start(id) {
        const run = await lessons.start(id);
        return run && { ...run, cluster: run.cluster, view: () => view };
      },
    },
    openCluster: fakeProvider,
    progressPath: '',
    message: '',
    lessonId: 'next',
    onQuit: () => {},
    onBug: (error) => {
      throw error;
    },
  });
  app.resize(80, 24);
  await new Promise((resolve) => setImmediate(resolve));
  const reader = createKeyReader();
  return {
    screen: () => frameOf(app.scene()).join('\n'),
    async type(bytes: string) {
      for (const inputs of [reader.push(bytes), reader.flush()]) if (inputs.length > 0) app.input(inputs);
      await new Promise((resolve) => setImmediate(resolve));
    },
  };
}

test('a long debrief always shows what to do next', () => {
  for (const language of ['en', 'es'] as const) {
    const text = textFor(language);
    const finished = { ...debrief, isFinished: true };
    for (const scroll of [0, 10, Number.MAX_SAFE_INTEGER]) {
      const { lines } = composeLessonText(finished, scroll, 40, 12, theme, text);
      expect(lines.length).toBe(12);
      expect(lines.join(' ').replace(/\s+/g, ' ')).toContain(text.lesson.finished('Esc q'));
    }
    expect(composeLessonText(finished, 0, 40, 12, theme, text).lines.join(' ')).toContain(text.lesson.readOn('↓'));
  }
});

test('the text names the keys that work for a reader, in the shell and for a presenter', () => {
  const stage = { pane: 'lesson', votes: {}, answer: undefined, cover: undefined, next: '␣ to go on.' } as const;
  const says = (place: Place) =>
    composeLessonText(
      fakeLesson,
      0,
      60,
      40,
      theme,
      textFor('en'),
      place,
      place === 'presented' ? stage : undefined,
    ).lines.join('\n');
  expect(says('reading')).toContain('Type your command. F5 for a hint');
  expect(says('lesson')).toContain('⏎ to type in the shell. h for a hint');
  expect(says('shell')).toContain('F5 for a hint');
  expect(says('presented')).toContain('␣ to go on');
  expect(says('presented')).not.toContain('for a hint');
});

test('scrolling up from the end of a text moves by one line', async () => {
  const app = await open(debrief);
  await app.type('\x1b[15~');
  expect(app.screen()).toContain('Paragraph 29.');
  await app.type('\x1b[A');
  await app.type('\x1b[A');
  expect(app.screen()).not.toContain('Paragraph 29.');
});

describe('F7 offers the commands of a step', () => {
  const f7 = '\x1b[18~';
  const line = (screen: string) => /laptop:~\$ (.*?) *│\s*$/m.exec(screen.slice(screen.lastIndexOf('laptop:~$')))?.[1];

  test('in order, each once, and says when there are no more', async () => {
    const app = await open({ ...fakeLesson, commands: ['get', 'delete', 'get'] });
    const given: (string | undefined)[] = [];
    for (let press = 0; press < 4; press++) {
      await app.type(f7);
      given.push(line(app.screen()));
      await app.type('\r');
    }
    expect(given).toEqual(['get', 'delete', 'get', '']);
    await app.type(f7);
    expect(app.screen()).toContain('That was the last command of this step.');
  });

  test('except those already typed by hand', async () => {
    const app = await open({ ...fakeLesson, commands: ['first', 'second'] });
    await app.type('first\r');
    await app.type(f7);
    expect(line(app.screen())).toBe('second');
  });

  test('even if they were typed at an earlier step', async () => {
    const app = await open({ ...fakeLesson, kind: 'read', goals: [], commands: ['first', 'second'] });
    await app.type('first\r');
    await app.type('\x1b[17~');
    await app.type(f7);
    expect(line(app.screen())).toBe('first');
  });
});

test('a command longer than a row is wrapped, not cut', () => {
  const command = 'kubectl patch service web -p \'{"spec":{"selector":{"app":"web"}}}\' --namespace default';
  const lesson = { ...debrief, kind: 'read' as const, text: `Type:\n\n\`\`\`sh\n$ ${command}\n\`\`\`` };
  const { lines } = composeLessonText(lesson, 0, 40, 20, theme, textFor('en'));
  expect(lines.every((line) => line.length <= 40)).toBe(true);
  expect(lines.join('').replace(/\s+/g, '')).toContain(command.replaceAll(' ', ''));
});

test('a long chosen answer is marked on an aligned row below', () => {
  const options = [{ id: 'a', text: 'It depends on what stands between them all' }];
  const question = { options, chosen: 'a', answer: undefined, explanation: '', isOpen: false, seen: undefined };
  const { lines } = composeLessonText({ ...debrief, text: '', question }, 0, 48, 20, theme, textFor('en'));
  const remark = lines.findIndex((line) => line.includes('(your answer)'));
  expect(lines[remark]).toMatch(/^ {5}\(your answer\)/);
});

test('after the last step, the footer begins with the way back', async () => {
  const tutor = await open({ ...debrief, isFinished: true });
  expect(tutor.screen().split('\n').at(-1)).toMatch(/^ Esc /);
  await tutor.type('\x1b');
  expect(tutor.screen().split('\n').at(-1)).toMatch(/^ q /);
});

test('a long title does not touch the clock', async () => {
  const tutor = await open({ ...fakeLesson, title: 'What happens when you press Enter' });
  expect(tutor.screen().split('\n')[0]).toMatch(/Enter .* {2}[▸■]/);
});

test('the verdict on an earlier answer does not stand between a question and its options', () => {
  const verdicts = [{ isPrediction: true, chosen: 'It waits', answer: 'It waits', isRight: true, seen: '' }];
  const view: LessonView = { ...fakeQuestion, text: 'What is missing?', verdicts };
  const { lines } = composeLessonText(view, 0, 60, 40, theme, textFor('en'));
  expect(lines.slice(0, 4)).toEqual(['You expected: It waits', '✓ That is what happened.', '', 'What is missing?']);
  expect(lines[5]).toMatch(/^ +1 /);
});

test('the pane shows a new hint or reply from its start, even above long explanations', () => {
  const newTerms = ['namespace', 'pod', 'node'];
  const shown = (view: LessonView, part: 'help' | 'reply') =>
    composeLessonText({ ...view, text: paragraphs, newTerms }, part, 40, 6, theme, textFor('en')).lines.join('\n');
  expect(shown({ ...fakeLesson, hints: ['Older.', `Newest.\n\n${paragraphs}`] }, 'help')).toMatch(/^.*\nNewest\./);
  const question = fakeQuestion.question && { ...fakeQuestion.question, chosen: 'dns', answer: 'dns' };
  expect(shown({ ...fakeQuestion, question }, 'reply')).toContain('That is what happened.');
});
