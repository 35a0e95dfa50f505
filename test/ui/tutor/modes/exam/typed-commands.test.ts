/** The command `exam`, and the sentences about an exam. */

import { expect, test } from 'vitest';
import { laptopPlace } from '../../../../../src/shell/laptop/terminals/place.ts';
import { withExamCommand } from '../../../../../src/ui/tutor/modes/exam/exam-shell.ts';
import {
  describeExamNotice,
  describeSitting,
  reviewTexts,
  taskMarkdown,
} from '../../../../../src/ui/tutor/modes/exam/sentences.ts';
import { examWordOf } from '../../../../../src/ui/tutor/modes/exam/typed-commands.ts';
import { examWords } from '../../../../../src/ui/tutor/modes/exam/words.ts';
import { reviewWords } from '../../../../../src/ui/tutor/modes/lesson/words/review-words.ts';
import { examTask } from '../../../../lessons/exam/small-exam.ts';

const words = examWords.en;

test.each([
  ['exit 1', true, 'end'],
  ['exit', false, undefined],
  ['next', true, 'next'],
  ['back', false, 'back'],
  ['hint', true, undefined],
  [' exam  flag ', true, 'flag'],
  ['exam', true, ''],
  ['example', true, undefined],
])('the line "%s" (in the first shell: %s) is the word %j of the exam', (line, isOutermost, word) => {
  expect(examWordOf(line, isOutermost)).toBe(word);
});

/** Types the lines in the second of three tasks. @returns what was printed, run, sent and saved */
async function effectsOf(lines: readonly string[], shellFields: object = {}, hasExam = true): Promise<unknown[]> {
  const effects: unknown[] = [];
  const tasks = [{ isBegun: true, isFlagged: true }, { isBegun: true }, {}];
  const shell = { place: () => laptopPlace, run: async (line: string) => effects.push(`runs ${line}`), ...shellFields };
  const state = { language: 'en', exam: { page: 1 } };
  const tutor = {
    state,
    model: () => ({ exam: hasExam ? { tasks } : undefined, state }),
    send: effects.push.bind(effects),
  };
  const { run } = withExamCommand(shell as never, tutor as never, () => effects.push('saves'));
  for (const line of lines) await run(line, (output) => effects.push(output.trimEnd()), new AbortController().signal);
  return effects;
}

const turned = (page: number) => ({ type: 'exam.turned', page });
const warning = (how: string) => `Not begun: 1. Flagged: 1. ${how} again ends the exam.`;

test.each<[string[], unknown[]]>([
  [['ls'], ['runs ls', 'saves']],
  [['exam'], ['   1  flagged', '▸  2  begun', '   3  not begun']],
  [
    ['next', 'back', 'exam 3', 'exam 1'],
    [turned(2), turned(0), turned(2), turned(0)],
  ],
  [
    ['exam 4', 'exam 0'],
    [words.noTask(3), words.noTask(3)],
  ],
  [
    ['exam flag', 'exam task'],
    [{ type: 'exam.flagged' }, { type: 'zoom.changed', isZoomed: false }],
  ],
  [
    ['exam end', 'exam end'],
    [warning('exam end'), { type: 'exam.handedIn' }],
  ],
  [
    ['exit', 'ls', 'logout'],
    [warning('exit'), 'runs ls', 'saves', warning('logout')],
  ],
])('the effects of the lines %j', async (lines, effects) => {
  expect(await effectsOf(lines)).toEqual(effects);
});

test('exit belongs to a nested shell and to an unfinished line, and the words do nothing after the exam', async () => {
  for (const place of [{ ...laptopPlace, isNested: true }, { kind: 'unfinished' }])
    expect(await effectsOf(['exit'], { place: () => place })).toEqual(['runs exit', 'saves']);
  expect(await effectsOf(['next'], {}, false)).toEqual([]);
});

test('a task tells its place, its goals and the recent changes, and its review leaves the goals out', () => {
  const task = examTask('maps');
  const changed = {
    ...task,
    namespace: 'shop',
    texts: { ...task.texts, en: { ...task.texts.en, changes: ['renamed'] } },
  };
  const head = (place: string) => `**Weight 7 %** · on host \`laptop\`${place}  \nSomething is missing.`;
  expect(taskMarkdown({ task: changed, weight: 7 }, 'en')).toBe(
    `${head(' · in namespace `shop`')}\n\n- Make one.\n\n**Recent changes:** renamed`,
  );
  expect(reviewTexts({ task, weight: 7 } as never, 2)('en')).toEqual({
    title: reviewWords.en.title(2),
    subject: 'Title of maps',
    text: head(''),
  });
});

test.each([
  [undefined, 'You have an unfinished exam: CKA, 1 task, 2 min left.'],
  [0, 'Your last exam: CKA, 1 task, 0 %.'],
])('the sentence about a saved sitting with the score %s', (percent, sentence) => {
  expect(describeSitting({ certificate: 'CKA', leftMs: 61_000, tasks: [{}], percent } as never, words)).toContain(
    sentence,
  );
});

test.each([
  [undefined, 'Your last exam cannot be opened.'],
  [2, 'Task 2 starts again'],
])('the notice of a damaged file of task %s', (task, sentence) => {
  const aside = { problem: 'damaged', file: 'a.json' };
  expect(describeExamNotice({ kind: 'unopened', task, aside } as never, 'en')).toContain(sentence);
});
