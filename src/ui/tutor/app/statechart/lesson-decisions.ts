/** What the words of a lesson do at the current step: turn pages, answer, get help. */
import { hasRemark } from '../../../../lessons/run/step-remarks.ts';
import type { CommandId } from '../../../words/command-id.ts';
import { shownAs } from '../../core/tutor-words.ts';
import { dueCommand, hasOpenTask, isLastPage, isUnanswered, needsOnlyTime } from '../../modes/lesson/step.ts';
import type { LessonView } from '../../modes/lesson/step-view.ts';
import { type Decision, effect, type Outcome, type Situation, say } from './outcome.ts';

const turnPage = (page: number): Outcome => ({ type: 'page.turned', page });

/** @returns a decision that does nothing outside a lesson */
function inLesson(decision: (lesson: LessonView, now: Situation) => Outcome[]): Decision {
  return (now) => (now.screen === 'lesson' && now.state.lesson ? decision(now.state.lesson, now) : []);
}

export type LessonCommand =
  | 'answer'
  | 'back'
  | 'goal'
  | 'hint'
  | 'more'
  | 'next'
  | 'restart'
  | 'skip'
  | 'solution'
  | 'study'
  | 'takeCommand';

export const lessonDecisions: Readonly<Record<LessonCommand, Decision>> = {
  next: (now) => (now.state.exam.phase === 'working' ? [effect('examNext')] : inLesson(next)(now)),
  back: (now) => (now.state.exam.phase === 'working' ? [effect('examPrevious')] : inLesson(back)(now)),
  takeCommand: ({ screen, state }) =>
    screen === 'lesson' && dueCommand(state) !== undefined
      ? [{ type: 'command.offered' }, effect('takeCommand')]
      : [effect('takeCommand')],
  answer: inLesson(({ question }, now) => {
    const option = question?.options[Number(now.how) - 1];
    const { chooseFrom, noQuestion } = now.text.lesson;
    if (!question?.isOpen) return [say(now, noQuestion)];
    // The question is on the last page, so show it before accepting an answer.
    if (!isLastPage(now.state)) return [turnPage(now.state.reading.pages.length - 1)];
    return [option ? effect('chooseOption', option.id) : say(now, chooseFrom(question.options.length))];
  }),
  hint: inLesson(({ canHint, hintInSeconds, isSolved, needsHelp = !isSolved, wording }, now) => {
    const { hintPause, lastHint, noHintNeeded, wayBack } = now.text.lesson;
    if (canHint) return [effect('showHint')];
    if (!needsHelp) return [say(now, noHintNeeded)];
    if (hintInSeconds !== undefined) return [say(now, hintPause(hintInSeconds), 'tellPause')];
    return [say(now, wording?.lastHint ?? (now.policy.suggestsUndo ? `${lastHint} ${wayBack}` : lastHint))];
  }),
  solution: inLesson(({ allGoals, isSolved, kind, needsHelp = !isSolved, solution, wording }, now) => {
    const { learning, lesson } = now.text;
    if (now.policy.grading === 'onTry') return [effect('compareWithSolution')];
    if (wording?.noSolution && allGoals.length === 0 && !needsHelp) return [say(now, wording.noSolution)];
    if (solution.length > 0) return [effect('printSolution')];
    if (!needsHelp && kind !== 'do') return [say(now, isSolved ? learning.otherWay : lesson.noGoal)];
    return !needsHelp || now.isConfirmed || now.policy.isAfterExam
      ? [effect('showSolution')]
      : ask('solution', learning.ask.solution(now.how), now);
  }),
  skip: inLesson((lesson, now) =>
    now.policy.canSkip && lesson.kind !== 'debrief' ? [effect('skipExercise')] : next(lesson, now, 'skip'),
  ),
  study: inLesson(({ explainedBy }, now) => [
    explainedBy ? effect('openLesson', explainedBy) : say(now, now.text.lesson.nothingToStudy),
  ]),
  goal: inLesson(() => [effect('printGoals')]),
  more: inLesson(({ hasMore }, now) =>
    hasMore ? [turnPage(0), effect('showMore')] : [say(now, now.text.lesson.noMore)],
  ),
  restart: inLesson((_lesson, now) => restart(now)),
};

/** A page of text has no task, so most words only say that. */
export const textPageDecisions: Readonly<Partial<Record<CommandId, Decision>>> = {
  next: leavePage,
  skip: leavePage,
  back: (now) => [
    now.state.reading.page > 0 ? turnPage(now.state.reading.page - 1) : say(now, now.text.lesson.firstStep),
  ],
  takeCommand: (now) => [say(now, now.text.lesson.noCommand)],
  answer: (now) => [isLastPage(now.state) ? effect('takeChoice', now.how) : turnPage(now.state.reading.page + 1)],
  hint: (now) => [say(now, now.text.lesson.noHintNeeded)],
  solution: (now) => [say(now, now.text.lesson.noGoal)],
  goal: () => [effect('printGoals')],
  study: (now) => [say(now, now.text.lesson.nothingToStudy)],
  more: (now) => [say(now, now.text.lesson.noMore)],
  restart,
};

function leavePage({ state }: Situation): Outcome[] {
  return [isLastPage(state) ? effect('nextLesson') : turnPage(state.reading.page + 1)];
}

function restart(now: Situation): Outcome[] {
  const { learning, review } = now.text;
  const usual = now.policy.isAfterExam ? review.askRestart : learning.ask.restart;
  const question = now.state.lesson?.wording?.askRestart ?? usual;
  return now.isConfirmed || now.state.lesson?.offersRestart
    ? [{ type: 'restart.confirmed' }]
    : ask('restart', question(now.how), now);
}

function next(lesson: LessonView, now: Situation, command: CommandId = 'next'): Outcome[] {
  if (!isLastPage(now.state)) return [turnPage(now.state.reading.page + 1)];
  if (now.policy.isAfterExam) return [effect('endReview')];
  if (lesson.isFinished) return [effect(command === 'skip' ? 'skipToLesson' : 'nextLesson')];
  if (lesson.kind === 'debrief') return [say(now, now.text.lesson.lastStep)];
  const question = skipQuestion(lesson, now);
  return question === '' || now.isConfirmed ? [effect('nextStep')] : ask(command, question, now);
}

function back({ showsMore, stepIndex }: LessonView, now: Situation): Outcome[] {
  const { page } = now.state.reading;
  if (page > 0) return [turnPage(page - 1)];
  if (now.policy.isAfterExam) return [effect('endReview')];
  if (showsMore) return [effect('showLess')];
  return [stepIndex > 0 ? effect('previousStep') : say(now, now.text.lesson.firstStep)];
}

/** Asks to give the same command again before something is lost. */
export function ask(command: CommandId, question: string, now: Situation): Outcome[] {
  return [{ type: 'confirmation.asked', command }, say(now, question)];
}

/** @returns the question to ask before skipping something on this step; empty when nothing is skipped */
function skipQuestion(lesson: LessonView, { how, text }: Situation): string {
  const [questions, shown] = [text.learning.ask, shownAs(how)];
  // The screen has offered to go on in a cluster that differs.
  if (hasRemark(lesson, 'difference')) return '';
  if (lesson.missing.length > 0) return questions.skipCommands(lesson.missing.join(', '), shown);
  if (isUnanswered(lesson)) return questions.skipQuestion(shown);
  // A goal that is on its way is also checked on the next step.
  return hasOpenTask(lesson) && !needsOnlyTime(lesson) ? questions.skipTask(shown) : '';
}
