import { expect, test } from 'vitest';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { clockCell, examTaskItems, firstStepHeader, headerOf } from '../../../../../src/ui/tutor/app/views/header.ts';
import { fakeLesson, fakeModel, fakeProvider } from '../../../ink/fake-cluster.ts';
import { inMode } from '../../modes/lesson/in-mode.ts';

const text = textFor('en');
const clockWith = (more: object) => ({ atUs: 42_100_000, isPaused: false, speed: 1, earliestUs: 0, ...more });
const textsOf = (items: readonly { text: string }[]) => items.map((item) => item.text);
const [title, subject, step] = [fakeLesson.title, fakeLesson.subject, text.lesson.step(3, 4)];

test.each([
  [{}, {}, [title, subject, step]],
  [{ subject: '', ...inMode('review') }, {}, [title]],
  [{}, { speed: 10 }, [title, subject, '10×', step]],
  [{}, { isPaused: true }, [title, subject, '■ paused', step]],
  [{ holdsClock: true }, { isPaused: true }, [title, subject, `■ ${text.clock.held}`, step]],
])('the header of the lesson %j with the clock %j', (lesson, clock, expected) => {
  const cluster = { ...fakeProvider(), clock: () => clockWith(clock) };
  const model = fakeModel({}, { screen: 'lesson', lesson: { ...fakeLesson, ...lesson }, cluster, exam: {} as never });
  expect(textsOf(headerOf(model).items)).toEqual(expected);
});

test('the step has a short form, a page of text has only its title, and a static page is at the first step', () => {
  expect(headerOf(fakeModel({}, { lesson: fakeLesson })).items.at(-1)).toMatchObject({ short: '3/4' });
  expect(textsOf(headerOf(fakeModel({}, { textPage: { series: '', title: 'Done', text: '' } })).items)).toEqual([
    'Done',
  ]);
  expect(firstStepHeader('Title', 'Subject', 4, text)).toMatchObject({
    items: [{}, {}, { text: text.lesson.step(1, 4) }],
    progress: { index: 0 },
  });
});

test.each([
  [{}, '▸ 0:00:42 1×'],
  [{ speed: 0.5 }, `▸ 0:00:42.1 ${text.clock.speed(0.5)}`],
  [{ isPaused: true }, '■ 0:00:42.1 paused'],
  [{ isPaused: true, isLent: true }, '▸ 0:00:42.1 for your command'],
  [{ isSeeking: true }, `❯ 0:00:42 ${text.time.seeking}`],
])('the clock %j reads %s', (clock, reading) => {
  expect(textsOf(clockCell(clockWith(clock), text)).join(' ')).toBe(reading);
});

test.each([
  [300_000, 5, true],
  [300_001, 6, false],
])('with %i ms left, an exam has %i minutes, and is urgent: %s', (leftMs, minutes, isUrgent) => {
  expect(examTaskItems([{ isFlagged: false }], 0, leftMs, text)).toMatchObject([
    { text: 'Task 1 of 1' },
    { rounded: text.exam.left(minutes), isUrgent },
  ]);
});

test.each([
  ['shop', text.exam.context(1, 'shop')],
  [undefined, text.exam.preparing],
])("an exam's header has its task, the context %s and a chip for each task", (context, expected) => {
  const exam = { tasks: [{ isFlagged: true }, { isBegun: true }], contextOf: () => context, leftMs: () => 0 } as never;
  const chip = (number: number, state: 'flagged' | 'open') => ({
    ...{ number, state, label: `${text.exam.taskNumber(number)}: ${text.exam.state[state]}` },
    ...{ isCurrent: number === 1, action: { index: number - 1 } },
  });
  expect(headerOf(fakeModel({}, { screen: 'exam', exam }))).toMatchObject({
    items: [{ text: `Task 1 of 2 · ${text.exam.state.flagged}` }, { role: 'countdown' }, { text: expected }],
    taskBar: { chips: [chip(1, 'flagged'), chip(2, 'open')] },
  });
});
