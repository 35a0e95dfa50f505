/** What the words of a lesson do at the current step: turn pages, answer, get help. */
import type { CommandId } from '../../../words/command-id.ts';
import { ask, type CommonOutcome, effect, type GivenCommand, say } from '../../core/outcomes.ts';
import type { LessonEvent } from './lesson.machine.ts';
import { learningWords } from './words/learning-words.ts';
import { lessonWords } from './words/lesson-words.ts';
import { reviewWords } from './words/review-words.ts';

interface Situation extends GivenCommand {
  readonly state: LessonModel['state'];
}

type Outcome = CommonOutcome | LessonEvent;
type Decision = (now: Situation) => Outcome[];

import { shownAs } from '../../core/tutor-words.ts';
import { dueCommand, hasOpenTask, isLastPage, isUnanswered, type LessonModel, needsOnlyTime } from './step.ts';
import type { LessonView } from './view/step-view.ts';

const turnPage = (page: number): Outcome => ({ type: 'page.turned', page });
const wordsOf = ({ state }: Situation) => lessonWords[state.language];

/** @returns a decision that does nothing outside a lesson */
function inLesson(decision: (lesson: LessonView, now: Situation) => Outcome[]): Decision {
  return (now) => (now.screen === 'lesson' && now.state.lesson ? decision(now.state.lesson, now) : []);
}

export const lessonDecisions = {
  next: inLesson(next),
  back: inLesson(back),
  takeCommand: ({ screen, state }): Outcome[] =>
    screen === 'lesson' && dueCommand(state) !== undefined
      ? [{ type: 'command.offered' }, effect('takeCommand')]
      : [effect('takeCommand')],
  answer: inLesson(({ question }, now) => {
    const option = question?.options[Number(now.how) - 1];
    const { chooseFrom, noQuestion } = wordsOf(now);
    if (!question?.isOpen) return [say(now, noQuestion)];
    // The question is on the last page, so show it before accepting an answer.
    if (!isLastPage(now.state)) return [turnPage(now.state.reading.pages.length - 1)];
    return [option ? effect('chooseOption', option.id) : say(now, chooseFrom(question.options.length))];
  }),
  hint: inLesson(({ canHint, hintInSeconds, isSolved, needsHelp = !isSolved, wording }, now) => {
    const { hintPause, lastHint, noHintNeeded, wayBack } = wordsOf(now);
    if (canHint) return [effect('showHint')];
    if (!needsHelp) return [say(now, noHintNeeded)];
    if (hintInSeconds !== undefined) return [say(now, hintPause(hintInSeconds), 'tellPause')];
    return [say(now, wording?.lastHint ?? (now.policy.suggestsUndo ? `${lastHint} ${wayBack}` : lastHint))];
  }),
  solution: inLesson(({ allGoals, isSolved, kind, needsHelp = !isSolved, solution, wording }, now) => {
    const learning = learningWords[now.state.language];
    if (now.policy.grading === 'onTry') return [effect('compareWithSolution')];
    if (wording?.noSolution && allGoals.length === 0 && !needsHelp) return [say(now, wording.noSolution)];
    if (solution.length > 0) return [effect('printSolution')];
    if (!needsHelp && kind !== 'do') return [say(now, isSolved ? learning.otherWay : wordsOf(now).noGoal)];
    return !needsHelp || now.isConfirmed || now.policy.isAfterExam
      ? [effect('showSolution')]
      : ask('solution', learning.ask.solution(now.how), now);
  }),
  skip: inLesson((lesson, now) =>
    now.policy.canSkip && lesson.kind !== 'debrief' ? [effect('skipExercise')] : next(lesson, now, 'skip'),
  ),
  study: inLesson(({ explainedBy }, now) => [
    explainedBy ? effect('openLesson', explainedBy) : say(now, wordsOf(now).nothingToStudy),
  ]),
  goal: inLesson(() => [effect('printGoals')]),
  more: inLesson(({ hasMore }, now) => (hasMore ? [turnPage(0), effect('showMore')] : [say(now, wordsOf(now).noMore)])),
  restart: inLesson((_lesson, now) => restart(now)),
} satisfies Partial<Record<CommandId, Decision>>;

/** A page of text has no task, so most words only say that. */
export const textPageDecisions: Readonly<Partial<Record<CommandId, Decision>>> = {
  next: leavePage,
  skip: leavePage,
  back: (now) => [now.state.reading.page > 0 ? turnPage(now.state.reading.page - 1) : say(now, wordsOf(now).firstStep)],
  takeCommand: (now) => [say(now, wordsOf(now).noCommand)],
  answer: (now) => [isLastPage(now.state) ? effect('takeChoice', now.how) : turnPage(now.state.reading.page + 1)],
  hint: (now) => [say(now, wordsOf(now).noHintNeeded)],
  solution: (now) => [say(now, wordsOf(now).noGoal)],
  goal: () => [effect('printGoals')],
  study: (now) => [say(now, wordsOf(now).nothingToStudy)],
  more: (now) => [say(now, wordsOf(now).noMore)],
  restart,
};

function leavePage({ state }: Situation): Outcome[] {
  return [isLastPage(state) ? effect('nextLesson') : turnPage(state.reading.page + 1)];
}

function restart(now: Situation): Outcome[] {
  const { language } = now.state;
  const usual = now.policy.isAfterExam ? reviewWords[language].askRestart : learningWords[language].ask.restart;
  const question = now.state.lesson?.wording?.askRestart ?? usual;
  return now.isConfirmed || now.state.lesson?.offersRestart
    ? [{ type: 'restart.confirmed' }]
    : ask('restart', question(now.how), now);
}

function next(lesson: LessonView, now: Situation, command: CommandId = 'next'): Outcome[] {
  if (lesson.isRepairedInExperiment) return [effect('keepRepair')];
  if (!isLastPage(now.state)) return [turnPage(now.state.reading.page + 1)];
  if (now.policy.isAfterExam) return [effect('endReview')];
  if (lesson.endPage === 'cause' && command === 'next') return [effect('nextStep')];
  if (lesson.isFinished) return [effect(command === 'skip' ? 'skipToLesson' : 'nextLesson')];
  if (lesson.kind === 'debrief') return [say(now, wordsOf(now).lastStep)];
  const question = skipQuestion(lesson, now);
  return question === '' || now.isConfirmed ? [effect('nextStep')] : ask(command, question, now);
}

function back({ showsMore, stepIndex }: LessonView, now: Situation): Outcome[] {
  const { page } = now.state.reading;
  if (page > 0) return [turnPage(page - 1)];
  if (now.policy.isAfterExam) return [effect('endReview')];
  if (showsMore) return [effect('showLess')];
  return [stepIndex > 0 ? effect('previousStep') : say(now, wordsOf(now).firstStep)];
}

/** @returns the question to ask before skipping something on this step; empty when nothing is skipped */
function skipQuestion(lesson: LessonView, { how, state }: Situation): string {
  const [questions, shown] = [learningWords[state.language].ask, shownAs(how)];
  if (isUnanswered(lesson)) return questions.skipQuestion(shown);
  // A goal that is on its way is also checked on the next step.
  return hasOpenTask(lesson) && !needsOnlyTime(lesson) ? questions.skipTask(shown) : '';
}
