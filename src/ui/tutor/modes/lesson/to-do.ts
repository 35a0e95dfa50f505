/** What the learner is to do now, in words. The terminal pins it above the prompt, and the web page makes buttons of it. */

import { planOfId } from '../../../../lessons/incidents/plan.ts';
import { neutralise } from '../../../words/line.ts';
import { promptWords } from '../../prompt/words.ts';
import { chapterOfEnd } from '../course/chapter-end.ts';
import type { Onward } from '../course/text-page.ts';
import { commandOnOffer, duePart, isUnanswered, type LessonModel } from './step.ts';
import type { LessonView, Position } from './view/step-view.ts';
import type { GoalView, QuestionView } from './view/task-view.ts';
import { learningWords } from './words/learning-words.ts';
import { lessonEndWords } from './words/lesson-end-words.ts';
import { lessonWords } from './words/lesson-words.ts';
import { reviewWords } from './words/review-words.ts';

export type ToDo =
  | { readonly kind: 'command'; readonly line: string }
  /** What Enter does, and in a replay also what Esc does. */
  | { readonly kind: 'enter'; readonly label: string; readonly onEsc?: string }
  /** Enter does nothing. */
  | { readonly kind: 'advice'; readonly markdown: string };

export const onEnter = (label: string): ToDo => ({ kind: 'enter', label });
const advice = (markdown: string): ToDo => ({ kind: 'advice', markdown });

export function toDoOf(model: LessonModel): ToDo | undefined {
  const { following, lesson, state, step } = model;
  const words = promptWords[state.language];
  // This holds also when the goals are met while the command stands in the prompt.
  if (isCommandInPrompt(model)) return onEnter(words.runIt);
  const ofMode = adviceOfMode(model);
  if (ofMode !== undefined) return advice(ofMode);
  switch (step) {
    case 'command':
      return watchOf(model) ?? { kind: 'command', line: commandOnOffer(model) ?? '' };
    case 'reading':
      return onEnter(words.readOn(state.reading.page + 1, state.reading.pages.length));
    case 'question':
      return advice(words.answer(lesson?.question?.options.length ?? 0));
    case 'task':
      return advice(words.yourTurn);
    case 'solved':
      return onEnter(following ? words.nextLesson(following.title) : words.step.solved);
    case 'finished':
      return onEnter(lesson?.wording?.atEnd ?? labelAtEnd(model));
    case 'read':
      if (lesson?.endPage === 'cause') return onEnter(lessonEndWords[state.language].toEnding);
      return onEnter(lesson?.question?.isOpen && !isUnanswered(lesson) ? words.goOnOrChange : words.step.read);
    default:
      return step && onEnter(words.step[step]);
  }
}

function watchOf({ lesson, state }: LessonModel): ToDo | undefined {
  const [words, { length } = {}] = [promptWords[state.language], duePart(state)];
  if (lesson?.isWatching) return onEnter(words.step.waiting);
  return length && onEnter(length.waitFor ? words.watch : words.watchFor(length.seconds));
}

/** @returns Markdown; undefined where the row says the same as in any lesson */
export function adviceOfMode({ lesson, step }: LessonModel): string | undefined {
  const { advice, yourTurn } = lesson?.wording ?? {};
  return step === 'slowly' ? undefined : (advice ?? (step === 'task' ? yourTurn : undefined));
}

function labelAtEnd({ allLessons, following, policy, state: { language } }: LessonModel): string {
  if (policy.isAfterExam) return reviewWords[language].toResult;
  if (!following) return promptWords[language].toList;
  if (following.declinedBy || planOfId(following.id) || chapterOfEnd(following.id)) return following.title;
  const isProject = allLessons.some(({ id, stages }) => id === following.id && stages !== undefined);
  return (isProject ? lessonWords[language].nextProject : promptWords[language].nextLesson)(following.title);
}

/** @returns the word that declines the turn of the route that Enter takes now */
export function decliningWordOf({ following, step }: LessonModel): Onward['declinedBy'] {
  return step === 'finished' || step === 'solved' ? following?.declinedBy : undefined;
}

export function isCommandInPrompt({ state, terminal }: LessonModel): boolean {
  return state.reading.offered !== undefined && terminal?.editor.line !== '';
}

export function positionOf({ lesson, state }: LessonModel): Position | undefined {
  if (!lesson || lesson.mode.policy.isAfterExam) return undefined;
  const { stepCount: count, stepIndex: index, wording } = lesson;
  return wording?.position ?? { index, count, label: lessonWords[state.language].step(index + 1, count) };
}

/** @returns the announcement of success, if there is one */
export function successOf({ lesson, policy, state, step }: LessonModel): string | undefined {
  const words = lessonWords[state.language];
  const { isFinished, isSolved, result, wording = {} } = lesson ?? {};
  // The end of an exercise says itself how it counted.
  if (wording.hidesSuccess || step === 'experiment' || (isFinished && policy.canSkip)) return undefined;
  if (isFinished && wording.complete) return `✓ ${wording.complete}`;
  if (isFinished && policy.isAfterExam) return `✓ ${words.solved}`;
  if (isFinished && isSolved) return `✓ ${result ? words.incidentClosed : words.complete}`;
  if (step !== 'solved' && step !== 'repairedEarly') return undefined;
  return `✓ ${wording.goalMet ?? (isSolved ? words.solved : words.goalMet)}`;
}

export function statusOf({ comesInSeconds, detail, reason, state }: GoalView, model: LessonModel): string {
  const { now, progress } = lessonWords[model.state.language];
  if (state === 'holding') return `${now} ${progress.holding(detail)}`;
  if (state !== 'open') return '';
  if (comesInSeconds !== undefined) return `${now} ${progress.comes(comesInSeconds)}`;
  // The finding may be secret, and a reason stands above the prompt. The goal has its second line all the same.
  if (reason) return `${now} ${progress.open}`;
  return `${now} ${neutralise(detail) || (model.lesson?.isSecret ? progress.secret : progress.open)}`;
}

/** @returns why the learner's fix does not count, Markdown */
export function obstaclesOf({ goals, remarks }: LessonView, model: LessonModel): string[] {
  const reasons = new Set(goals.flatMap(({ reason }) => reason ?? []));
  for (const { kind, markdown } of remarks) {
    if (kind === 'shortCut') reasons.add(`${markdown} ${shortCutAdvice(model)}`);
    if (kind === 'setback') reasons.add(markdown);
  }
  return [...reasons];
}

/** `undo` does not reach back into an exam. */
export function shortCutAdvice({ policy, state: { language } }: LessonModel): string {
  return policy.isAfterExam ? reviewWords[language].takeBack : lessonWords[language].shortCut;
}

/** @returns the question for a step whose text does not end in one */
export function usualQuestion({ seen }: QuestionView, { state }: LessonModel): string {
  return learningWords[state.language][seen === undefined ? 'expect' : 'suspect'];
}
