/** What the statechart decides for a command, in each situation. */

import { describe, expect, test } from 'vitest';
import { decide } from '../../../../../src/ui/tutor/app/statechart/decide.ts';
import type { Situation } from '../../../../../src/ui/tutor/app/statechart/outcome.ts';
import { createState } from '../../../../../src/ui/tutor/app/statechart/state.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { say } from '../../../../../src/ui/tutor/core/outcomes.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import type { CommandId } from '../../../../../src/ui/words/command-id.ts';
import { fakeLesson, fakeQuestion } from '../../../ink/fake-cluster.ts';
import { inProject, inSeries } from '../../modes/lesson/in-mode.ts';
import { remarked } from '../../modes/lesson/remarks.ts';

const en = textFor('en');

interface Given extends Partial<Omit<Situation, 'state'>> {
  readonly lesson?: object;
  /** Of the step's three pages; by default the last. */
  readonly page?: number;
  readonly state?: object;
}

/** By default, an open task. Without notes, a message comes unchanged. */
function situationOf({ lesson, page = 2, policy = POLICIES.lesson, state, ...rest }: Given): Situation {
  const reading = { pages: [0, 0, 1], page, ran: [], offered: undefined };
  return {
    screen: 'lesson',
    policy: { ...policy, hasNotes: false },
    overlay: undefined,
    window: undefined,
    isImprovising: false,
    isConfirmed: false,
    how: 'it',
    text: en,
    state: { ...createState('en'), lesson: { ...fakeLesson, ...lesson }, reading, ...state },
    ...rest,
  };
}

const effect = (name: string, argument = '') => ({ type: 'effect', effect: name, how: '', argument });
const passedOn = (name: string) => ({ type: 'effect', effect: name, how: 'it', argument: 'etcd' });
const said = (message: string) => ({ type: 'message.shown', message });
const asked = (command: string, question: string) => [{ type: 'confirmation.asked', command }, said(question)];
const turned = (page: number) => ({ type: 'page.turned', page });

function table(rows: readonly (readonly [CommandId, string, Given, object | object[]])[]): void {
  test.each(rows)('`%s` %s', (command, _, given, expected) => {
    expect(decide(command, 'etcd', situationOf(given))).toEqual([expected].flat());
  });
}

const { ask } = en.learning;
const { exercise, project, review } = POLICIES;
const inExam = { screen: 'exam', state: { exam: { phase: 'working' } } } as const;
const solved = { isSolved: true, isStepDone: true };
const noHint = { canHint: false, hintInSeconds: undefined };

// biome-ignore format: one line for each case
describe('in a lesson,', () => table([
  ['next', 'turns the page', { page: 1 }, turned(2)],
  ['next', 'goes on after a solved task', { lesson: solved }, effect('nextStep')],
  ['next', 'asks before it skips a task', {}, asked('next', ask.skipTask('it'))],
  ['next', 'skips the task when it is repeated', { isConfirmed: true }, effect('nextStep')],
  ['next', 'does not ask if the goal needs only time', { lesson: { goals: [{ state: 'holding' }] } }, effect('nextStep')],
  ['next', 'does not ask in a cluster that differs', { lesson: remarked('difference', 'other') }, effect('nextStep')],
  ['next', 'asks before it skips commands', { how: 'f9', lesson: { missing: ['a', 'b'] } }, asked('next', ask.skipCommands('a, b', 'F9'))],
  ['next', 'asks before it skips a question', { lesson: fakeQuestion }, asked('next', ask.skipQuestion('it'))],
  ['next', 'stays at the end of an unfinished lesson', { lesson: { kind: 'debrief' } }, said(en.lesson.lastStep)],
  ['next', 'leaves a finished lesson', { lesson: { isFinished: true } }, effect('nextLesson')],
  ['next', 'ends a review', { policy: review }, effect('endReview')],
  ['skip', 'asks as `next` does', {}, asked('skip', ask.skipTask('it'))],
  ['skip', 'leaves a finished lesson', { lesson: { isFinished: true } }, effect('skipToLesson')],
  ['skip', 'gives an exercise up', { policy: exercise }, effect('skipExercise')],
  ['skip', 'goes on after an exercise', { policy: exercise, lesson: { kind: 'debrief', isFinished: true } }, effect('skipToLesson')],
  ['back', 'turns the page', { page: 1, policy: review }, turned(0)],
  ['back', 'goes to the step before', { page: 0, lesson: { stepIndex: 1 } }, effect('previousStep')],
  ['back', 'stays at the first step', { page: 0, lesson: { stepIndex: 0 } }, said(en.lesson.firstStep)],
  ['back', 'closes the longer text', { page: 0, lesson: { showsMore: true } }, effect('showLess')],
  ['back', 'ends a review', { page: 0, policy: review }, effect('endReview')],
  ['takeCommand', 'offers the command that is due', {}, [{ type: 'command.offered' }, effect('takeCommand')]],
  ['takeCommand', 'offers none before its page', { page: 0 }, effect('takeCommand')],
  ['answer', 'chooses the option', { how: '2', lesson: fakeQuestion }, effect('chooseOption', 'selector')],
  ['answer', 'names the options that exist', { how: '4', lesson: fakeQuestion }, said(en.lesson.chooseFrom(3))],
  ['answer', 'shows the question first', { how: '2', page: 0, lesson: fakeQuestion }, turned(2)],
  ['answer', 'needs a question', { how: '2' }, said(en.lesson.noQuestion)],
  ['hint', 'shows a hint', {}, effect('showHint')],
  ['hint', 'is not needed after the task', { lesson: { ...noHint, ...solved } }, said(en.lesson.noHintNeeded)],
  ['hint', 'says when the next comes', { lesson: { canHint: false, hintInSeconds: 7 } }, said(en.lesson.hintPause(7))],
  ['hint', 'ends with the way back', { lesson: noHint }, said(`${en.lesson.lastHint} ${en.lesson.wayBack}`)],
  ['hint', 'names no way back in an incident', { policy: POLICIES.incident, lesson: noHint }, said(en.lesson.lastHint)],
  ['hint', 'names no way back in an exercise', { policy: exercise, lesson: noHint }, said(en.lesson.lastHint)],
  ['hint', 'has other last words in a project', { policy: project, lesson: { ...noHint, ...inProject() } }, said(en.project.lastHint)],
  ['hint', 'knows that a project runs a command', { policy: project, lesson: { ...noHint, ...inProject({ runsCommand: true }) } }, said(en.project.lastHintForCommand)],
  ['solution', 'asks first', {}, asked('solution', ask.solution('it'))],
  ['solution', 'is shown when it is repeated', { isConfirmed: true }, effect('showSolution')],
  ['solution', 'is shown at once in a review', { policy: review }, effect('showSolution')],
  ['solution', 'is shown at once for a solved task', { lesson: solved }, effect('showSolution')],
  ['solution', 'is shown at once for a solved exercise', { policy: exercise, lesson: solved }, effect('showSolution')],
  ['solution', 'is printed again', { lesson: { solution: ['ls'] } }, effect('printSolution')],
  ['solution', 'is not offered after the task', { lesson: { ...solved, kind: 'debrief' } }, said(en.learning.otherWay)],
  ['solution', 'asks after a skipped task', { lesson: { kind: 'debrief' } }, asked('solution', ask.solution('it'))],
  ['solution', 'needs a goal', { lesson: { kind: 'predict', allGoals: [], needsHelp: false } }, said(en.lesson.noGoal)],
  ['solution', 'is not needed for a settled question', { policy: exercise, lesson: { ...solved, allGoals: [], wording: { noSolution: en.practice.settled } } }, said(en.practice.settled)],
  ['solution', 'asks at an open question', { policy: exercise, lesson: { allGoals: [] } }, asked('solution', ask.solution('it'))],
  ['solution', "is compared with a project's files", { policy: project }, effect('compareWithSolution')],
  ['study', 'opens the lesson that explains it', { lesson: { explainedBy: 'dns' } }, effect('openLesson', 'dns')],
  ['study', 'needs such a lesson', {}, said(en.lesson.nothingToStudy)],
  ['goal', 'prints the goals', {}, effect('printGoals')],
  ['more', 'shows the longer text from its start', { lesson: { hasMore: true } }, [turned(0), effect('showMore')]],
  ['more', 'needs a longer text', {}, said(en.lesson.noMore)],
  ['restart', 'asks first', {}, asked('restart', ask.restart('it'))],
  ['restart', 'asks in a review', { policy: review }, asked('restart', en.review.askRestart('it'))],
  ['restart', 'asks in a project', { policy: project, lesson: inProject() }, asked('restart', en.project.askRestart('it'))],
  ['restart', 'is done when it is repeated', { isConfirmed: true }, { type: 'restart.confirmed' }],
  ['restart', 'is done at once if the tutor has offered it', { lesson: { offersRestart: true } }, { type: 'restart.confirmed' }],
  ['xray', 'is left to the tutor', {}, passedOn('xray')],
  ['xray', 'asks first if it counts as help', { lesson: inSeries({ areViewsHelp: true }) }, asked('xray', en.practice.viewIsHelp)],
  ['xray', 'is noted as help', { isConfirmed: true, lesson: inSeries({ areViewsHelp: true }) }, [effect('noteView'), passedOn('xray')]],
  ['goal', 'is never help', { lesson: inSeries({ areViewsHelp: true }) }, effect('printGoals')],
  ['next', 'is left to a view that has taken it over', { state: { viewCommands: ['next'] } }, passedOn('next')],
]));

// biome-ignore format: one line for each case
describe('outside a lesson,', () => table([
  ['next', "goes to the exam's next task", inExam, effect('examNext')],
  ['back', "goes to the exam's previous task", inExam, effect('examPrevious')],
  ['hint', 'does nothing', { screen: 'sandbox' }, []],
  ['hint', 'does nothing while the lesson loads', { state: { lesson: undefined } }, []],
  ['takeCommand', "offers no step's command", { screen: 'sandbox' }, effect('takeCommand')],
  ['xray', 'is no help', { screen: 'sandbox', lesson: inSeries({ areViewsHelp: true }) }, passedOn('xray')],
]));

const screen = 'textPage';
// biome-ignore format: one line for each case
describe('on a page of text,', () => table([
  ['next', 'turns the page', { screen, page: 1 }, turned(2)],
  ['skip', 'leaves the last page', { screen }, effect('nextLesson')],
  ['back', 'turns the page', { screen, page: 1 }, turned(0)],
  ['back', 'stays on the first page', { screen, page: 0 }, said(en.lesson.firstStep)],
  ['answer', 'takes a choice', { screen, how: '2' }, effect('takeChoice', '2')],
  ['answer', 'turns to the choices first', { screen, page: 1 }, turned(2)],
  ['takeCommand', 'has no command', { screen }, said(en.lesson.noCommand)],
  ['hint', 'is not needed', { screen }, said(en.lesson.noHintNeeded)],
  ['solution', 'has no goal', { screen }, said(en.lesson.noGoal)],
  ['goal', 'prints the goals', { screen }, effect('printGoals')],
  ['study', 'has no lesson', { screen }, said(en.lesson.nothingToStudy)],
  ['more', 'has no longer text', { screen }, said(en.lesson.noMore)],
]));

const unzoomed = { type: 'zoom.changed', isZoomed: false };
const [mapOpened, closed] = [{ type: 'overlay.opened', overlay: 'map' }, { type: 'overlay.closed' }];
const linked = { xray: { opened: ['cp-1/etcd'] } };
// biome-ignore format: one line for each case
describe('among the views,', () => table([
  ['map', 'opens', {}, [unzoomed, mapOpened]],
  ['map', 'closes again', { overlay: 'map' }, [unzoomed, closed]],
  ['map', 'replaces the X-ray', { state: { overlays: ['xray'] } }, [{ type: 'overlays.closed' }, unzoomed, mapOpened]],
  ['map', "chooses the sandbox's scene", { screen: 'sandbox' }, [unzoomed, mapOpened, effect('chooseScene')]],
  ['timeline', 'opens', {}, { type: 'overlay.opened', overlay: 'timeline' }],
  ['compare', 'toggles', {}, { type: 'comparison.toggled' }],
  ['help', 'opens', {}, { type: 'window.opened', window: 'help' }],
  ['help', 'closes again', { window: 'help' }, { type: 'window.closed' }],
  ['fullHelp', 'expands the short help', { window: 'help' }, { type: 'help.expanded' }],
  ['fullHelp', 'needs the short help', {}, []],
  ['close', 'closes a window first', { window: 'help', overlay: 'xray' }, { type: 'window.closed' }],
  ['close', 'leaves a link of the X-ray', { overlay: 'xray', state: linked }, { type: 'link.left' }],
  ['close', 'closes the X-ray', { overlay: 'xray' }, closed],
  ['close', 'closes another overlay', { overlay: 'timeline', state: linked }, closed],
  ['menuBack', 'goes up', { state: { menu: { path: ['a', 'b', 'c'] } } }, { type: 'menu.navigated', path: ['a', 'b'] }],
  ['menuBack', 'closes the menu at its top', { state: { menu: { path: [] } } }, closed],
  ['language', 'changes to Spanish', {}, { type: 'language.chosen', language: 'es' }],
  ['language', 'changes to English', { state: { language: 'es' } }, { type: 'language.chosen', language: 'en' }],
  ['large', 'toggles', {}, { type: 'printSize.chosen', isLarge: true }],
  ['zoom', 'toggles', {}, { type: 'zoom.changed', isZoomed: true }],
  ['mouse', 'switches off', { state: { hasMouse: true } }, [{ type: 'mouse.switched', hasMouse: false }, said(en.prompt.mouseOff)]],
  ['mouse', 'switches on', { state: { hasMouse: false } }, [{ type: 'mouse.switched', hasMouse: true }, said(en.prompt.mouseOn)]],
]));

test('a message becomes a note at the prompt, and is escaped outside of backticks', () => {
  const atPrompt = { ...situationOf({}), policy: POLICIES.lesson };
  expect(say(atPrompt, 'a*b `c*d` e_f')).toEqual(effect('tell', 'a\\*b `c*d` e\\_f'));
  expect(say({ ...atPrompt, window: 'help' }, 'a*b')).toEqual(said('a*b'));
});
