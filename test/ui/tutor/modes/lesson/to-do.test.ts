import { expect, test } from 'vitest';
import { laptopPlace } from '../../../../../src/shell/laptop/terminals/place.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { nextActionOf } from '../../../../../src/ui/tutor/app/views/next-action.ts';
import type { ViewModel } from '../../../../../src/ui/tutor/app/views/view-model.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { NO_LESSON } from '../../../../../src/ui/tutor/modes/lesson/step.ts';
import {
  obstaclesOf,
  positionOf,
  statusOf,
  successOf,
  usualQuestion,
} from '../../../../../src/ui/tutor/modes/lesson/to-do.ts';
import type { LessonView } from '../../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { OpenExercise } from '../../../../../src/ui/tutor/modes/practice/exercise-view.ts';
import { fakeLesson, fakeModel, fakeProvider, fakeQuestion } from '../../../ink/fake-cluster.ts';
import { inMode, inProject } from './in-mode.ts';
import { remarked } from './remarks.ts';
import { project } from './summaries.ts';

const text = textFor('en');
const words = text.prompt;
const enter = (label: string, more = {}) => ({ kind: 'enter', label, ...more });
const advice = (markdown: string) => ({ kind: 'advice', markdown });
const typing = (line: string) => ({ terminal: { place: laptopPlace, editor: { line } } });
const reading = (more: object) => ({ reading: { ...NO_LESSON.reading, ...more } });
const following = (id: string, more = {}) => ({ following: { id, title: 'Next', ...more } });
function exercise(mode: 'exercise' | 'placement' = 'exercise', result?: object) {
  const step = { ...fakeLesson, ...inMode('exercise', POLICIES[mode]), kind: result ? 'debrief' : 'do' } as const;
  const frame = { place: { mode, index: 1, count: 3 }, end: () => following('practice') };
  const lesson = { steps: [], texts: { en: { options: {} } } };
  const view = new OpenExercise({} as never, frame as never).viewOf(step, 'en', { lesson, result } as never);
  return { mode: view.mode, wording: view.wording };
}

function modelOf({ lesson, state, ...more }: { lesson?: object; state?: object; [field: string]: unknown }): ViewModel {
  return fakeModel(state, { screen: 'lesson', lesson: { ...fakeLesson, ...lesson }, ...typing(''), ...more } as never);
}

const sleeping = () => ({ nextParts: [{ line: 'sleep 30', length: { seconds: 30, waitFor: undefined } }] });

test.each<[string, Parameters<typeof modelOf>[0], object | undefined]>([
  ['no step', {}, undefined],
  ['a command', { step: 'command' }, { kind: 'command', line: fakeLesson.commands[0] }],
  ['an offered command', { step: 'solved', state: reading({ offered: 0 }), ...typing('ls') }, enter(words.runIt)],
  [
    'an offered command that was erased',
    { step: 'waiting', state: reading({ offered: 0 }) },
    enter(words.step.waiting),
  ],
  ['a typed line', { step: 'experiment', ...typing('ls') }, enter(words.step.experiment)],
  ['a first page', { step: 'reading', state: reading({ pages: [0, 0] }) }, enter(words.readOn(1, 2))],
  ['a question', { step: 'question', lesson: fakeQuestion }, advice(words.answer(3))],
  ['a task', { step: 'task' }, advice(words.yourTurn)],
  ['an exercise', { step: 'task', lesson: exercise() }, advice(text.practice.yourTurn)],
  ['the placement', { step: 'task', lesson: exercise('placement') }, advice(text.practice.placement.yourTurn)],
  ['a stage', { step: 'task', lesson: inProject({ isBeforeTry: true }) }, advice(text.project.tryFirst)],
  ['a solved task', { step: 'solved' }, enter(words.step.solved)],
  ['a solved stage', { step: 'solved', ...following('lesson') }, enter(words.nextLesson('Next'))],
  ['a step that is read', { step: 'read' }, enter(words.step.read)],
  ['a skipped question', { step: 'read', lesson: fakeQuestion }, enter(words.step.read)],
  ['a hypothesis', { step: 'read', lesson: { question: { isOpen: true, chosen: 'dns' } } }, enter(words.goOnOrChange)],
  ['a sleep', { step: 'command', lesson: sleeping() }, enter('watch what happens in the next 30 s')],
  ['a watch', { step: 'command', lesson: { ...sleeping(), isWatching: true } }, enter(words.step.waiting)],
  ['the page about the cause', { step: 'read', lesson: { endPage: 'cause' } }, enter('see what you have learned')],
  ['the last lesson', { step: 'finished' }, enter(words.toList)],
  ['a lesson', { step: 'finished', ...following('first-look') }, enter(words.nextLesson('Next'))],
  [
    'a lesson before a project',
    { step: 'finished', allLessons: [project('mine'), project('a')], ...following('mine') },
    enter(text.lesson.nextProject('Next')),
  ],
  ['a lesson before a stage', { step: 'finished', ...following('mine', { declinedBy: 'skip' }) }, enter('Next')],
  ["a chapter's last lesson", { step: 'finished', ...following('chapter:etcd') }, enter('Next')],
  ['an incident', { step: 'finished', ...following('incident-1-1') }, enter('Next')],
  [
    'a finished exercise',
    { step: 'finished', lesson: exercise('exercise', {}), ...following('practice') },
    enter('Next'),
  ],
  ['a review', { step: 'finished', lesson: inMode('review') }, enter(text.review.toResult)],
  ['a replay', { state: { isSlowly: true } }, enter(words.step.slowly, { onEsc: words.skipReplay })],
  [
    'a line during a replay',
    { state: { isSlowly: true }, ...typing('ls') },
    enter(words.runIt, { onEsc: words.skipReplay }),
  ],
  [
    'the last hop',
    { cluster: { ...fakeProvider(), slowly: { isBeforeOutcome: true, isAtLastHop: true } } },
    enter(words.endReplay, { onEsc: words.skipReplay }),
  ],
  ['a new sandbox', { screen: 'sandbox' }, { kind: 'command', line: 'kubectl get nodes' }],
  [
    'a used sandbox',
    { screen: 'sandbox', step: 'task', terminal: { ...typing('').terminal, lastOutput: '' } },
    undefined,
  ],
  ["an exam's short task", { screen: 'exam', step: 'task', exam: { openTask: {} } }, undefined],
  [
    "an exam's long task",
    { screen: 'exam', exam: { openTask: {} }, state: reading({ pages: [0, 0] }) },
    enter(words.otherPage(1, 2)),
  ],
  ['a long page of text', { screen: 'textPage', state: reading({ pages: [0, 0] }) }, enter(words.readOn(1, 2))],
  ['a page of text', { screen: 'textPage', ...following('practice') }, enter('Next')],
  ['a last page of text', { screen: 'textPage' }, enter(words.toList)],
  [
    'a command that waits',
    { step: 'task', terminal: { isBusy: true, isWaiting: true } },
    expect.objectContaining({ kind: 'wayOut' }),
  ],
])('the next action at %s', (_, model, action) => {
  expect(nextActionOf(modelOf(model))).toEqual(action);
});

const finished = { isFinished: true, isSolved: true };

test.each<[string | undefined, object, string | undefined]>([
  ['task', {}, undefined],
  ['solved', {}, text.lesson.goalMet],
  ['repairedEarly', { isSolved: true }, text.lesson.solved],
  ['read', { isSolved: true }, undefined],
  ['finished', finished, text.lesson.complete],
  ['finished', { isFinished: true }, undefined],
  ['finished', { ...finished, result: 'Shared.' }, text.lesson.incidentClosed],
  ['finished', { ...finished, ...inMode('review') }, text.lesson.solved],
  ['task', inMode('review'), undefined],
  ['finished', { ...finished, ...exercise() }, undefined],
  ['solved', { isSolved: true, ...exercise() }, text.lesson.solved],
  ['task', inProject(), undefined],
  ['solved', inProject(), text.project.stagePassed],
  ['finished', { ...finished, ...inProject() }, text.project.complete],
  ['solved', inProject({ hasFailed: true }), undefined],
  ['solved', inProject({ isLooking: true }), undefined],
  ['solved', inProject({ trying: { stage: '', doing: '' } }), undefined],
])('the success in the state %s with %j is %s', (step, lesson, success) => {
  expect(successOf(modelOf({ step, lesson }))).toBe(success && `✓ ${success}`);
});

test.each([
  [{}, { index: 2, count: 4, label: text.lesson.step(3, 4) }],
  [exercise(), { index: 1, count: 3, label: '2 of 3' }],
  [inMode('review'), undefined],
])('the position of %j is %j', (lesson, position) => {
  expect(positionOf(modelOf({ lesson }))).toEqual(position);
});

test.each([
  [{ state: 'holding', detail: '2 s' }, 'Now: The goal holds, and has to hold for another 2 s.'],
  [{ state: 'met' }, ''],
  [{ comesInSeconds: 3 }, 'Now: The goal should be met in 3 s.'],
  [{}, `${text.lesson.now} found`],
  [{ detail: '' }, 'Now: The goal is not met yet.'],
  [{ reason: 'Weak.' }, 'Now: The goal is not met yet.'],
] as const)('the status of the goal %j is %j', (goal, status) => {
  expect(statusOf({ text: '', state: 'open', detail: 'found', ...goal }, modelOf({}))).toBe(status);
});

test('a goal whose finding is secret leaves the search to the learner', () => {
  const model = { ...modelOf({}), lesson: { ...fakeLesson, isSecret: true } };
  expect(statusOf({ text: '', state: 'open', detail: '' }, model)).toBe(
    'Now: Something is still wrong, and it is for you to find.',
  );
});

test.each([
  [{}, []],
  [{ goals: [{ reason: 'Weak.' }, {}, { reason: 'Weak.' }], ...remarked('setback', 'Lost.') }, ['Weak.', 'Lost.']],
  [remarked('shortCut', 'No.'), [`No. ${text.lesson.shortCut}`]],
  [{ ...remarked('shortCut', 'No.'), ...inMode('review') }, [`No. ${text.review.takeBack}`]],
])('the obstacles of %j are %j', (lesson, obstacles) => {
  expect(obstaclesOf({ ...fakeLesson, ...lesson } as LessonView, modelOf({ lesson }))).toEqual(obstacles);
});

test('a step without a question of its own asks for an expectation or a suspect', () => {
  const asked = [undefined, ''].map((seen) => usualQuestion({ ...fakeQuestion.question!, seen }, modelOf({})));
  expect(asked).toEqual([text.learning.expect, text.learning.suspect]);
});
