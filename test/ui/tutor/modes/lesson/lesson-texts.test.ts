/** The texts around a lesson: its preview, its arrival, its questions and terms, and its end. */
import { expect, test } from 'vitest';
import type { Attempt } from '../../../../../src/lessons/skills/attempt.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { markdownOf } from '../../../../../src/ui/tutor/app/views/next-action.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { aboutArrival } from '../../../../../src/ui/tutor/modes/lesson/open/arrival.ts';
import { findTerm, termsToExplain } from '../../../../../src/ui/tutor/modes/lesson/step-markdown.ts';
import { describeEnd, describeRoute } from '../../../../../src/ui/tutor/modes/lesson/view/lesson-end.ts';
import { openingStep, previewOfLesson } from '../../../../../src/ui/tutor/modes/lesson/view/lesson-preview.ts';
import { commandsRunAt, soloVersionOf } from '../../../../../src/ui/tutor/modes/lesson/view/own-demo.ts';
import { splitQuestion } from '../../../../../src/ui/tutor/modes/lesson/view/sentences.ts';
import { lessonIdIn } from '../../../../../src/ui/tutor/prompt/learn-command.ts';
import { question, runAt, tinyLesson } from '../../../../lessons/tiny-lesson.ts';
import { solved } from './summaries.ts';

const text = textFor('en');
const leftAt = (stepId: string, more = {}) => ({ step: 0, stepId, done: false, unaided: [], ...more });

test.each([
  ['ask', 'Look.', { position: { index: 0, count: 3 }, isTask: false, options: 2 }],
  ['task', 'Step task.', { position: { index: 1, count: 3 }, isTask: true, options: 0 }],
  ['end', 'Summary.', { isTask: false }],
])('the preview of a lesson that was left at %s says %j', (stepId, en, step) => {
  const lesson = tinyLesson(
    [{ id: 'ask', text: 'Look.\n\nWhy?', ask: question() }, { id: 'task', goals: ['a'] }, { id: 'end' }],
    {},
    { before: { task: 'In a talk.' } },
  );
  expect(previewOfLesson(lesson, { version: 1, lessons: { tiny: leftAt(stepId) } })).toMatchObject({
    text: { en },
    step,
  });
});

test.each([
  ['intro', [], 0, 'Step intro.'],
  ['two', [], 1, 'Story.'],
  ['intro', ['one'], 2, 'Step two.'],
  ['one', ['one', 'two'], 3, 'Summary.'],
])('a project that was left at %s with %j passed opens at step %i', (stepId, passed, index, en) => {
  const steps = ['intro', 'one', 'two', 'end'].map((id) => ({ id }));
  const lesson = tinyLesson(steps, { project: { stages: steps.slice(1, 3) } }, { before: { one: 'Story.' } });
  const known = leftAt(stepId, { passed });
  expect(openingStep(lesson, known)).toBe(index);
  expect(previewOfLesson(lesson, { version: 1, lessons: { tiny: known } })).toMatchObject({
    text: { en },
    step: { isTask: index > 0 },
  });
});

const { arrival } = text.lesson;
const warning = (message: string) => ({ line: 3, message: { en: message } });
const keptAside = { file: 'old.json', problem: 'damaged' };

test.each([
  ['new', { hasOldCluster: true }, ''],
  ['back', {}, arrival.back],
  ['back', { hasOldCluster: true }, `${arrival.back} ${arrival.changed('restart')}`],
  ['back', { lost: ['a job'] }, `${arrival.partly} ${text.save.notCarriedOver(['a job'])}`],
  ['lost', { keptAside }, expect.stringMatching(/^This is a fresh cluster\. .*old\.json/)],
  ['new', { demo: { file: 'a/talk.md', warnings: [] } }, ''],
  ['new', { demo: { file: 'a/talk.md', warnings: [{ ...warning('a'), isNote: true }] } }, ''],
  ['new', { demo: { file: 'a/talk.md', warnings: [warning('odd; mend it')] } }, 'talk.md:3: odd. See verify a/talk.md'],
  [
    'back',
    { demo: { file: 'talk.md', warnings: [warning('a'), warning('b')] } },
    `${arrival.back}\ntalk.md:3: a. For 1 more, see verify talk.md`,
  ],
])('on arrival (%s) with %j, the learner is told %j', (how, arrivalNotes, told) => {
  expect(aboutArrival({ arrival: how, arrivalNotes: { lost: [], ...arrivalNotes } } as never, 'en')).toEqual(told);
});

test('a demo for one player begins with its summary, and gets a closing step', () => {
  const lesson = tinyLesson([{ id: 'one' }]);
  const { steps, texts } = soloVersionOf({ ...lesson, demo: {} as never });
  expect(steps.map(({ id }) => texts.en.steps[id])).toEqual([
    'Summary.\n\nStep one.',
    expect.stringContaining('End of the demo'),
  ]);
  expect(soloVersionOf(lesson)).toBe(lesson);
});

test.each([
  [['ls'], []],
  [
    ['ls', 'ls', 'pwd'],
    [0, 1],
  ],
  [
    ['ls', 'ls', 'ls'],
    [0, 2],
  ],
])('a command that a demo repeats has run only if it was typed that often: %j', (typed, ran) => {
  const lesson = tinyLesson([
    { id: 'one', commands: ['ls'] },
    { id: 'two', commands: ['ls', 'pwd', 'ls'] },
  ]);
  expect(commandsRunAt(runAt(lesson, { stepIndex: 1 }), typed)).toEqual(ran);
});

const long = `A${'a'.repeat(103)}.`;

test.each([
  ['One.\n\nTwo. Why?\n\n', ['One.', 'Two. Why?']],
  [`${long} Why?`, ['', `${long} Why?`]],
  [`${long} Who? Why? Choose.`, [`${long} Who?`, 'Why? Choose.']],
  [`Why? ${long} Choose.`, ['', `Why? ${long} Choose.`]],
  [`${long} One. Choose \`a. b\` now.`, [`${long} One.`, 'Choose `a. b` now.']],
  ['One.\n\n### Why?', ['One.', 'Why?']],
  ['One.\n\n### Two', ['One.\n\n### Two', '']],
  ['One.\n\n- why?', ['One.\n\n- why?', '']],
])('the question of %j is taken off', (markdown, parts) => {
  expect(splitQuestion(markdown)).toEqual(parts);
});

test('the text of a step comes without its question, and a page of text as it is', () => {
  const page = { text: 'One.\n\nWhy?' };
  const models = [{ lesson: { ...page, question: {} } }, { lesson: page }, { textPage: page }, {}];
  expect(models.map((model) => markdownOf(model as never))).toEqual(['One.', page.text, page.text, '']);
});

test('a new term needs an explanation if plain prose mentions it, and the mode explains terms', () => {
  const lesson = { text: 'A pod, a **node** and `etcd`.', newTerms: ['pod', 'node', 'etcd'] };
  const terms = [POLICIES.lesson, POLICIES.exercise].map((policy) =>
    termsToExplain({ lesson, policy, state: { language: 'en' } } as never),
  );
  expect(terms).toEqual([['pod'], []]);
});

test.each([
  ['two Static\npods run', 'static pod', { start: 4, end: 15 }],
  ['a static file', 'static pod', undefined],
  ['pod-network', 'pod', undefined],
])('in %j the term %j is at %j', (prose, term, place) => {
  expect(findTerm(prose, term)).toEqual(place);
});

test.each([
  ['learn first-pod', 'first-pod'],
  ['npx k8s-descompuesto learn etcd', 'etcd'],
  ['learn etcd now', undefined],
])('`%s` opens the lesson %s', (line, id) => {
  expect(lessonIdIn(line)).toBe(id);
});

const standing = (id: string, dueInDays?: number, promisedBy: string[] = []) => ({
  skill: { id, title: { en: id } },
  dueInDays,
  promisedBy,
});
const standings = [
  standing('a', 1),
  standing('b', 1, ['tiny']),
  standing('c', 3),
  standing('untaught'),
  { skill: { id: 'read', docs: 'https://a.test/1/' } },
];
const ending = (attempt: object, lesson: object = {}) => {
  const played = { id: 'tiny', kind: 'lesson', skills: [], outcome: 'unaided', ...attempt } as unknown as Attempt;
  return describeEnd({ steps: [], ...lesson }, played, standings as never, 'en');
};

test.each([
  [{}, ''],
  [{ fix: 'typed' }, 'You solved the task yourself, unaided.'],
  [{ fix: 'typed', hints: ['a', 'b'] }, 'You solved the task yourself, with 2 hints.'],
  [{ fix: 'typed', outcome: 'hint' }, 'You solved the task yourself.'],
  [{ fix: 'typed', outcome: 'hint', hints: ['remark 1', 'remark 2'] }, 'You solved the task yourself, unaided.'],
  [{ fix: 'typed', outcome: 'hint', hints: ['remark 1', 'answer 2'] }, 'You solved the task yourself, with a hint.'],
  [{ fix: 'typed', isCauseNamed: true }, 'You solved the task yourself, after `why`.'],
  [{ fix: 'offered' }, 'The lesson gave you the commands.'],
  [{ fix: 'typed', kind: 'incident' }, ''],
  [{ skills: ['untaught'] }, ''],
  [{ skills: ['a', 'b'] }, '“b” comes back as a short exercise tomorrow.'],
  [{ skills: ['a', 'c'] }, '“a” and 1 more come back in your daily practice.'],
])('the end of a lesson says of the attempt %j: %s', (attempt, sentence) => {
  expect(ending(attempt)).toBe(sentence && `**This time.** ${sentence}`);
});

test("the end leads to the documentation of the lesson's main skill", () => {
  expect(ending({ fix: 'offered', skills: ['read', 'untaught'] })).toBe(
    '**This time.** The lesson gave you the commands. Docs: https://a.test/1/',
  );
  expect([ending({ skills: ['read'] }), ending({ skills: ['untaught', 'read'] })]).toEqual([
    'Docs: https://a.test/1/',
    '',
  ]);
});

test('the end counts no skipped question, no unmarked one and no prediction', () => {
  const guess = { id: 'guess', ask: { evidence: [] } };
  const steps = [{}, guess, ...[...'abcd'].map((id) => ({ id, ask: { evidence: ['0/0'] } }))];
  const answers = { a: { isRight: true }, b: { isRight: false }, c: {}, guess: { isRight: false } };
  expect(ending({ answers }, { steps: [guess] })).toBe('');
  expect(ending({ answers }, { steps })).toBe('**This time.** Right diagnoses: 1\u00a0of\u00a02.');
});

test('the way through the chapter has a sign for each lesson, and a sentence for screen readers', () => {
  const own = [solved('tiny', { track: 'mine' }), solved('later', { track: 'mine', standing: 'new' })];
  expect(describeRoute(own, 'tiny', 'en')).toBe('```strip mine 1 of 2.\nmine  ●○  1 of 2\n```');
  expect(describeRoute(own, 'unlisted', 'en')).toBe('');
});
