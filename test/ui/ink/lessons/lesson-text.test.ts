/** The lesson screen always shows what to do next, even on a small terminal. */
import { describe, expect, test } from 'vitest';
import type { LessonView } from '../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { openStep } from '../open-fake.ts';
import type { OpenTutor } from '../open-tutor.ts';

const paragraphs = Array.from({ length: 30 }, (_, index) => `Paragraph ${index}.`);
const long = paragraphs.join('\n\n');
const reading: LessonView = { ...fakeLesson, kind: 'read', goals: [], hints: [], changeLog: [], commands: [] };

const pinned = (app: OpenTutor) => app.screen().split('─\n').at(-1);
const typed = (app: OpenTutor) => app.tutor.shell?.terminal.editor.line;

test.each(['en', 'es'] as const)(
  'Enter leads through all of a long debrief to the next lesson (%s)',
  async (language) => {
    const app = await openStep({ ...reading, kind: 'debrief', text: long, isFinished: true }, { language });
    app.resize(60, 16);
    const seen: string[] = [];
    for (const _page of app.tutor.state.reading.pages) {
      if (seen.length > 0) app.press('enter');
      seen.push(...(app.screen().match(/Paragraph \d+\./g) ?? []));
      expect(pinned(app)).toMatch(/^ Enter ▸ /m);
    }
    expect(seen).toEqual(paragraphs);
    expect(pinned(app)).toContain('Losing the leader');
  },
);

test('back and next turn the pages before they change the step', async () => {
  const app = await openStep({ ...reading, text: long });
  await app.run('next');
  expect(app.screen()).not.toContain('Paragraph 0.');
  await app.run('back');
  expect([app.calls, app.screen()]).toEqual([[], expect.stringContaining('Paragraph 0.')]);
  await app.run('back');
  expect(app.calls).toEqual(['back']);
});

test('a question and its options stay in view after any output', async () => {
  const app = await openStep(fakeQuestion);
  app.resize(60, 16);
  for (let command = 0; command < 12; command++) await app.run(`echo ${command}`);
  expect(app.screen()).toMatch(/What do you expect to be wrong\?\n +1 .*\n +2 .*\n +3 +kube-proxy has stopped/);
});

describe.each(['enter', 'f7'])('%s offers the commands of a step', (key) => {
  test('in order, and each once', async () => {
    const app = await openStep({ ...fakeLesson, commands: ['get', 'delete', 'get'] });
    const given: (string | undefined)[] = [];
    for (let press = 0; press < 4; press++) {
      app.press(key);
      given.push(typed(app));
      await app.run('');
    }
    expect([given, app.calls]).toEqual([['get', 'delete', 'get', ''], []]);
    app.press('f7');
    expect(app.screen()).toContain('This page has no further command.');
  });

  test('except those already typed by hand', async () => {
    const app = await openStep({ ...fakeLesson, commands: ['first', 'second'] });
    await app.run('first');
    app.press(key);
    expect(typed(app)).toBe('second');
  });

  test('even if they were typed at an earlier step', async () => {
    const app = await openStep({ ...reading, commands: ['first', 'second'] });
    await app.run('first');
    app.change({ stepIndex: 3 });
    app.press(key);
    expect(typed(app)).toBe('first');
  });
});

test('a command longer than a row is wrapped, not cut, in the text and above the prompt', async () => {
  const command = 'kubectl patch service web -p \'{"spec":{"selector":{"app":"web"}}}\' --namespace default';
  const app = await openStep({ ...reading, text: `Type:\n\n\`\`\`sh\n$ ${command}\n\`\`\``, commands: [command] });
  app.resize(40, 24);
  expect(app.screen().replace(/\s+/g, '').split(command.replaceAll(' ', ''))).toHaveLength(3);
});

test('a long title does not touch the number of the step', async () => {
  const app = await openStep({
    ...fakeLesson,
    title: 'What happens when you press Enter, and long after that, and later',
  });
  expect(app.screen().split('\n')[0]).toMatch(/Enter.*… +10× · 3\/4 · help/);
});

test('the verdict on an earlier answer does not stand between a question and its options', async () => {
  const verdicts = [{ isPrediction: true, chosen: 'It waits', answer: 'It waits', isRight: true, seen: '' }];
  const app = await openStep({ ...fakeQuestion, text: 'What is missing?', verdicts });
  expect(app.screen()).toMatch(/What is missing\?\n +1 [^✓]*──[^✓]*✓ As you expected: It waits/);
});

test('a new hint or reply comes into view, also if the output was scrolled', async () => {
  const app = await openStep(fakeQuestion);
  for (let command = 0; command < 20; command++) await app.run(`echo ${command}`);
  app.input([{ kind: 'wheel', rows: -9 }]);
  app.change({ hints: ['Newest.'] });
  expect(app.screen()).toContain('Hint: Newest.');
  app.input([{ kind: 'wheel', rows: -9 }]);
  app.change({ question: { ...fakeQuestion.question!, chosen: 'dns', answer: 'dns', isOpen: false } });
  expect(app.screen()).toContain('✓ As you expected');
});

test('a solved lesson is announced on any step, and the goals are in view on a small terminal', async () => {
  const goal = { text: 'Three pods of `web` are Ready.', detail: '' };
  const app = await openStep({ ...fakeLesson, text: 'Fix it.', goals: [{ ...goal, state: 'open' }], commands: [] });
  app.resize(60, 16);
  expect(app.screen()).toContain('○ Goal: Three pods of web are Ready');
  app.change({ goals: [{ ...goal, state: 'met' }], isStepDone: true, isSolved: true });
  expect(app.screen()).toMatch(/✓ Solved +Enter ▸ next step/);
  app.change({ ...reading, stepIndex: 0, isSolved: true, stepAfterRepair: 3 });
  expect(app.screen()).toContain('✓ Solved');
});
