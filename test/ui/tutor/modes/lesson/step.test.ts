/** What is left to do at a step, and what lies between two views of it. */

import { expect, test } from 'vitest';
import { newsBetween, readingAfter } from '../../../../../src/ui/tutor/modes/lesson/lesson-news.ts';
import {
  type AtStep,
  commandOnOffer,
  commandRunBy,
  dueCommand,
  isOtherText,
  NO_LESSON,
  needsOnlyTime,
} from '../../../../../src/ui/tutor/modes/lesson/step.ts';
import type { LessonView } from '../../../../../src/ui/tutor/modes/lesson/view/step-view.ts';
import { placeAt } from '../../../../support/shell-place.ts';
import { fakeLesson, fakeProvider } from '../../../ink/fake-cluster.ts';
import { inProject } from './in-mode.ts';
import { remarked } from './remarks.ts';

const commands = ['kubectl get pods', 'ls', 'kubectl get pods'];
const view = (more: object = {}) => ({ ...fakeLesson, commands, ...more }) as LessonView;
const at = (lesson: object = {}, reading: object = {}): AtStep => ({
  lesson: view(lesson),
  reading: { ...NO_LESSON.reading, ...reading },
});
const [open, holding, coming, met] = [
  { state: 'open' },
  { state: 'holding' },
  { state: 'open', comesInSeconds: 3 },
  { state: 'met' },
];
const solution = { solution: ['fix'] };
const asking = (chosen?: string) => ({ question: { isOpen: true, chosen } });

test.each<[object, object, number | undefined]>([
  [{}, {}, 0],
  [{}, { ran: [0, 2] }, 1],
  [{}, { ran: [0, 1, 2] }, undefined],
  [{}, { pages: [1, 2, 2], ran: [0] }, undefined],
  [{}, { pages: [1, 2, 2], page: 1 }, 1],
  [{}, { pages: [1, 2, 2], page: 2 }, 2],
  [solution, { pages: [1, 2, 2], page: 2 }, 0],
  [inProject({ faultyLine: {}, stageId: 'one' }), {}, undefined],
  [inProject({ faultyLine: {} }), {}, 0],
  [inProject({ stageId: 'one' }), {}, 0],
])('the due command of %j at %j is %s', (lesson, reading, index) => {
  expect(dueCommand(at(lesson, reading))).toBe(index);
});

test.each<[string, object, number | undefined]>([
  ['k get po', {}, 0],
  ['kubectl get pods', { ran: [0] }, 2],
  ['kubectl get nodes', {}, undefined],
  [' kubectl  get nodes', { offered: 2 }, undefined],
  ['kubectl delete pods', { offered: 0 }, undefined],
])('the line %j at %j runs the command %s', (line, reading, index) => {
  expect(commandRunBy(at({}, reading), line)).toBe(index);
});

test.each<[object, boolean]>([
  [{ goals: [holding, met] }, true],
  [{ goals: [coming] }, true],
  [{ goals: [holding, open] }, false],
  [{ goals: [met] }, false],
  [{ goals: [holding], ...remarked('shortCut', 'No.') }, false],
  [{ goals: [holding], isStepDone: true }, false],
  [{ goals: [holding], kind: 'read' }, false],
  [{ goals: [holding], kind: 'debrief' }, true],
  [{ goals: [holding], kind: 'debrief', isFinished: true }, false],
])('whether %j needs only time is %s', (lesson, expected) => {
  expect(needsOnlyTime(view(lesson))).toBe(expected);
});

test.each<[object, object, boolean]>([
  [{}, {}, false],
  [{}, { page: 1 }, true],
  [{}, { page: 1, pages: [0, 0] }, false],
  [{ stepIndex: 0 }, {}, true],
  [{ id: 'other' }, {}, true],
  [{ showsMore: true }, {}, true],
])('whether %j at %j is another text is %s', (lesson, reading, expected) => {
  expect(isOtherText(at(), at(lesson, reading))).toBe(expected);
});

test.each([
  ['ls', 'node-1', 'laptop', 'ssh node-1'],
  ['ls', 'node-1', 'node-1', 'ls'],
  ['ls', 'laptop', 'node-1', 'exit'],
  ['exit', 'node-1', 'laptop', 'exit'],
  ['slowly', 'node-1', 'laptop', 'slowly'],
])('Enter offers for `%s` on %s, in a shell on %s, `%s`', (command, host, place, line) => {
  const state = at({ commands: [command], hosts: [host] });
  const cluster = { ...fakeProvider(), facts: { machines: () => ['node-1'] } } as never;
  expect(
    commandOnOffer({
      screen: 'lesson',
      state,
      lesson: state.lesson,
      cluster,
      terminal: { place: placeAt(`root@${place}:~$ `) },
    } as never),
  ).toBe(line);
});

test.each<[object, object, string[]]>([
  [{}, remarked('aside', 'Note.'), []],
  [{}, { stepIndex: 3 }, ['step.opened']],
  [asking(), asking('a'), ['answer.chosen']],
  [asking(), asking(), []],
  [asking('a'), asking(), ['step.rewritten']],
  [{}, { goals: [holding] }, ['goals.expected']],
  [{}, { isStepDone: true }, ['goals.met']],
  [{ isStepDone: true }, {}, ['goals.reopened']],
  [{}, { isFinished: true }, ['lesson.finished']],
  [{}, solution, ['solution.shown']],
  [solution, {}, ['step.rewritten']],
  [{ kind: 'read' }, { kind: 'predict' }, ['step.rewritten']],
  [{}, { commands: ['ls'] }, ['step.rewritten']],
  [{ commands: ['slowly'] }, { commands: ['despacio'] }, []],
  [{}, { ranBefore: [0] }, []],
  [inProject(), { ...inProject(), ranBefore: [0] }, ['step.rewritten']],
  [inProject(), inProject({ faultyLine: { file: 'a' } }), ['step.rewritten']],
  [{}, remarked('experiment', 'Other.'), ['experiment.changed']],
  [remarked('experiment', 'Other.'), remarked('experiment', 'Other.'), []],
  [
    remarked('experiment', 'Other.'),
    { ...remarked('experiment', 'Other.'), isStepDone: true },
    ['goals.met', 'experiment.changed'],
  ],
  [{}, { stepAfterRepair: 3 }, ['lesson.repaired']],
  [{ stepAfterRepair: 3 }, { stepAfterRepair: 3 }, []],
  [{ stepAfterRepair: 3 }, {}, ['step.rewritten']],
])('between %j and %j lies %j', (before, now, news) => {
  expect(newsBetween(at(before), { lesson: view(now), pages: [0] })).toEqual(news);
});

test('a lesson opens, gets other pages, and closes once', () => {
  const closed = { lesson: undefined, pages: [0] };
  expect([
    newsBetween(NO_LESSON, { lesson: view(), pages: [0] }),
    newsBetween(at(), { lesson: view(), pages: [0, 1] }),
    newsBetween(at(), closed),
    newsBetween(NO_LESSON, closed),
  ]).toEqual([['step.opened'], ['step.rewritten'], ['lesson.closed'], []]);
});

test.each<[string, object, object, object, object]>([
  ['stays on its page', {}, {}, {}, { page: 0, ran: [1], offered: 2 }],
  [
    'begins anew at another step',
    {},
    { page: 1 },
    { stepIndex: 3, ranBefore: [0] },
    { page: 0, ran: [0], offered: undefined },
  ],
  ['goes to the solution', {}, {}, solution, { page: 2 }],
  ['goes to the goals that were just met', {}, {}, { isStepDone: true }, { page: 2 }],
  ['stays if they were met before', { isStepDone: true }, {}, { isStepDone: true }, { page: 0 }],
  ['stays if the step is no task', {}, {}, { kind: 'read', ...solution }, { page: 0 }],
  ['stays on the last page of a task', {}, { page: 1 }, {}, { page: 2 }],
  ['stays on the last page of a question', {}, { page: 1 }, { kind: 'predict' }, { page: 2 }],
  ['keeps the number of its page in a text', {}, { page: 1 }, { kind: 'read' }, { page: 1 }],
  ['keeps that number in another text', {}, { page: 1 }, { text: 'Other.' }, { page: 1 }],
  ['ends at the last page', {}, { page: 5 }, { kind: 'read' }, { page: 2 }],
  ['forgets what has run if the commands are others', {}, {}, { commands: ['pwd'] }, { ran: [] }],
  [
    'follows the drafts of a project',
    { ranBefore: [0] },
    { ran: [0, 1] },
    { ...inProject(), ranBefore: [2] },
    { ran: [1, 2] },
  ],
])('reading %s', (_, before, reading, now, expected) => {
  const state = at(before, { pages: [0, 0], ran: [1], offered: 2, ...reading });
  expect(readingAfter(state, { lesson: view(now), pages: [0, 0, 0] })).toMatchObject(expected);
});
