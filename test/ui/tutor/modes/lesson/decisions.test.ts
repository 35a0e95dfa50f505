/** What each word of a lesson leads to, in each situation. */

import { describe, expect, test } from 'vitest';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { lessonDecisions, textPageDecisions } from '../../../../../src/ui/tutor/modes/lesson/decisions.ts';
import { fakeQuestion } from '../../../ink/fake-cluster.ts';
import { asked, effect, type Given, said, situationOf } from '../../given-command.ts';
import { text as en } from '../../stub-tutor.ts';
import { inProject } from './in-mode.ts';

type Row = readonly [keyof typeof lessonDecisions, string, Given, object | object[]];

function table(decisions: typeof textPageDecisions, rows: readonly Row[]): void {
  test.each(rows)('`%s` %s', (command, _, given, expected) => {
    expect(decisions[command]?.(situationOf(given))).toEqual([expected].flat());
  });
}

const turned = (page: number) => ({ type: 'page.turned', page });
const { ask } = en.learning;
const { exercise, project, review } = POLICIES;
const solved = { isSolved: true, isStepDone: true };
const noHint = { canHint: false, hintInSeconds: undefined };

// biome-ignore format: one line for each case
describe('in a lesson,', () => table(lessonDecisions, [
  ['next', 'turns the page', { page: 1 }, turned(2)],
  ['next', 'goes on after a solved task', { lesson: solved }, effect('nextStep')],
  ['next', 'asks before it skips a task', {}, asked('next', ask.skipTask('it'))],
  ['next', 'skips the task when it is repeated', { isConfirmed: true }, effect('nextStep')],
  ['next', 'does not ask if the goal needs only time', { lesson: { goals: [{ state: 'holding' }] } }, effect('nextStep')],
  ['next', 'keeps an experiment that meets the goals', { lesson: { isRepairedInExperiment: true } }, effect('keepRepair')],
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
  ['next', 'leads from the cause to the ending', { lesson: { isFinished: true, endPage: 'cause' } }, effect('nextStep')],
  ['more', 'shows the longer text from its start', { lesson: { hasMore: true } }, [turned(0), effect('showMore')]],
  ['more', 'needs a longer text', {}, said(en.lesson.noMore)],
  ['restart', 'asks first', {}, asked('restart', ask.restart('it'))],
  ['restart', 'asks in a review', { policy: review }, asked('restart', en.review.askRestart('it'))],
  ['restart', 'asks in a project', { policy: project, lesson: inProject() }, asked('restart', en.project.askRestart('it'))],
  ['restart', 'is done when it is repeated', { isConfirmed: true }, { type: 'restart.confirmed' }],
  ['restart', 'is done at once if the tutor has offered it', { lesson: { offersRestart: true } }, { type: 'restart.confirmed' }],
]));

// biome-ignore format: one line for each case
describe('outside a lesson,', () => table(lessonDecisions, [
  ['hint', 'does nothing', { screen: 'sandbox' }, []],
  ['hint', 'does nothing while the lesson loads', { state: { lesson: undefined } }, []],
  ['takeCommand', "offers no step's command", { screen: 'sandbox' }, effect('takeCommand')],
]));

const screen = 'textPage';
// biome-ignore format: one line for each case
describe('on a page of text,', () => table(textPageDecisions, [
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
