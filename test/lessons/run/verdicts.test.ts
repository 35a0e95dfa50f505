/** On which page an answer gets which verdict, in a world of plain data. */
import { expect, test } from 'vitest';
import type { Question } from '../../../src/lessons/format/lesson/lesson.ts';
import { answeredQuestionsOf, isDecided, verdictsAt } from '../../../src/lessons/run/verdicts.ts';
import { fakeLesson, fakeRun } from '../fake-lesson.ts';

const lessonAsking = (ask: Partial<Question>) =>
  fakeLesson([
    { id: 'guess', ask },
    { id: 'try', commands: ['curl web', 'slowly'] },
    { id: 'read' },
    { id: 'fix', goals: ['a'] },
    { id: 'more' },
    { id: 'end' },
  ]);
const PREDICTION = { observeAt: 'try', shownBy: ['200'] };
const HYPOTHESIS = { evidence: ['200'] };
const ALSO = { ...PREDICTION, also: [{ answer: 'no', evidence: ['404'] }] };
const TESTED = { observeAt: 'fix', testedBy: [{ kind: 'run', text: 'curl' } as const] };

/** @param script  words: an option, the output of curl, `repair`, or the id of a step to go to */
async function played(ask: Partial<Question>, script: string) {
  const { run, type, create, goTo } = fakeRun(lessonAsking(ask));
  for (const word of script.split(' ')) {
    if (word === 'yes' || word === 'no') run.answer(word);
    else if (/^\d+$/.test(word)) await type('curl web', { prints: word });
    else if (word === 'repair') await create('a');
    else goTo(word);
  }
  return run;
}

test.each<[Partial<Question>, string, string]>([
  [PREDICTION, 'end', ''],
  [PREDICTION, 'yes try', ''],
  [PREDICTION, 'yes 200', ''],
  [PREDICTION, 'yes try 200', 'try: right 200'],
  [PREDICTION, 'no try 200 repair end', 'try: wrong 200, end: wrong 200'],
  [PREDICTION, 'yes 200 no read', 'try: wrong 200'],
  [PREDICTION, 'no end', 'read: wrong untried, end: wrong untried'],
  [PREDICTION, '200 yes read', 'read: right untried'],
  [PREDICTION, 'yes try 503 read', 'read: right overtaken'],
  [PREDICTION, 'yes repair read', 'read: right overtaken'],
  [ALSO, '404 no try 200', 'try: right 404'],
  [ALSO, 'no try 200', 'try: wrong 200'],
  [{ observeAt: 'try' }, 'yes try 503', 'try: right'],
  [{ observeAt: 'try' }, 'yes read', 'read: right untried'],
  [{ observeAt: 'read' }, 'yes read', 'read: right'],
  [{ observeAt: 'end' }, 'no end', 'end: wrong'],
  [{ observeAt: 'end', shownBy: ['200'] }, 'yes end', 'end: right untried'],
  [{ observeAt: 'end', shownBy: ['200'] }, 'yes 200 end', 'end: right 200'],
  [{ observeAt: 'fix' }, 'yes end', 'end: right untried'],
  [TESTED, 'yes fix 200 repair', 'fix: right'],
  [TESTED, 'yes fix repair', 'fix: right untried'],
  [HYPOTHESIS, '200 no repair end', 'end: wrong 200'],
  [{ ...HYPOTHESIS, observeAt: 'try' }, 'yes try 200', 'try: right 200'],
  [{ ...HYPOTHESIS, observeAt: 'try' }, 'yes read', 'read: right'],
])('the question %j after "%s"', async (ask, script, expected) => {
  const run = await played(ask, script);
  const pages = run.lesson.steps
    .slice(0, run.state.farthest + 1)
    .flatMap(({ id }, index) =>
      verdictsAt(run, index).map(({ isRight, seen, unmarked = seen }) =>
        `${id}: ${isRight ? 'right' : 'wrong'} ${unmarked}`.trim(),
      ),
    );
  expect(pages.join(', ')).toBe(expected);
});

test.each([
  ['200 yes', true],
  ['200 no', true],
  ['yes 503', false],
])('a hypothesis after "%s" is decided: %s', async (script, expected) => {
  expect(isDecided(await played(HYPOTHESIS, script), 'guess')).toBe(expected);
});

test.each<[Partial<Question>, string]>([
  [{}, 'guess'],
  [{ observeAt: 'more' }, 'more'],
  [HYPOTHESIS, 'guess'],
  [{ ...HYPOTHESIS, observeAt: 'try' }, 'try'],
  [{ ...HYPOTHESIS, observeAt: 'read' }, 'guess'],
])('a talk answers %j at the step %s', (ask, step) => {
  const lesson = lessonAsking(ask);
  expect(answeredQuestionsOf(lesson)).toEqual(lesson.steps.map(({ id }) => (id === step ? [0] : [])));
});

test.each([
  [['a'], [{ id: 'end' }]],
  [[], []],
])('a hypothesis does not wait for commands at the repair or the end: %j', (goals, more) => {
  const ask = { ...HYPOTHESIS, observeAt: 'try' };
  const steps = [{ id: 'guess', ask }, { id: 'try', goals, commands: ['ls'] }, ...more];
  expect(answeredQuestionsOf(fakeLesson(steps))[0]).toEqual([0]);
});
