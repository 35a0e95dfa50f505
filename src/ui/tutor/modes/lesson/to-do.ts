/** What the learner is to do now, in words. The terminal pins it above the prompt, and the web page makes buttons of it. */
import { planOfId } from '../../../../lessons/incidents/plan.ts';
import { neutralise } from '../../../words/line.ts';
import type { ViewModel } from '../../app/views/view-model.ts';
import { chapterOfEnd } from '../course/chapter-end.ts';
import { projectAdviceOf } from '../project/to-do.ts';
import { commandOnOffer, isLastPage, isUnanswered } from './step.ts';
import type { LessonView } from './step-view.ts';
import type { GoalView, QuestionView } from './task-view.ts';
import { type WayOut, wayOutOf } from './way-out.ts';

export type NextAction =
  | { readonly kind: 'command'; readonly line: string }
  /** What Enter does, and in a replay also what Esc does. */
  | { readonly kind: 'enter'; readonly label: string; readonly onEsc?: string }
  /** Enter does nothing. */
  | { readonly kind: 'advice'; readonly markdown: string }
  | WayOut;

export function nextActionOf(model: ViewModel): NextAction | undefined {
  const { following, lesson, policy, screen, state, step, text } = model;
  const words = text.prompt;
  const { page, pages } = state.reading;
  const onEnter = (label: string): NextAction => ({ kind: 'enter', label });
  const advice = (markdown: string): NextAction => ({ kind: 'advice', markdown });
  const line = commandOnOffer(model);
  const wayOut = wayOutOf(model);
  if (wayOut) return wayOut;
  if (state.isSlowly || model.cluster.slowly?.heldScene) return inReplay(model);
  if (screen === 'sandbox') return line === undefined ? undefined : { kind: 'command', line };
  if (model.exam?.openTask)
    return pages.length > 1 ? onEnter(words.otherPage(state.exam.top + 1, pages.length)) : undefined;
  const readOn = onEnter(words.readOn(page + 1, pages.length));
  if (screen === 'textPage') return isLastPage(state) ? onEnter(following?.title ?? words.toList) : readOn;
  // This holds also when the goals are met while the command stands in the prompt.
  if (isCommandInPrompt(model)) return onEnter(words.runIt);
  const inProject = projectAdviceOf(model);
  if (inProject !== undefined) return advice(inProject);
  switch (step) {
    case 'command':
      return { kind: 'command', line: line ?? '' };
    case 'reading':
      return readOn;
    case 'question':
      return advice(words.answer(lesson?.question?.options.length ?? 0));
    case 'task':
      if (!policy.offersHelp) return advice(text.practice.placement.yourTurn);
      return advice(policy.canSkip ? text.practice.yourTurn : words.yourTurn);
    case 'solved':
      return onEnter(following ? words.nextLesson(following.title) : words.step.solved);
    case 'finished':
      return onEnter(labelAtEnd(model));
    case 'read':
      return onEnter(lesson?.question?.isOpen && !isUnanswered(lesson) ? words.goOnOrChange : words.step.read);
    default:
      return step && onEnter(words.step[step]);
  }
}

/** The prompt stays usable, and a line in it takes Enter. */
function inReplay({ cluster, terminal, text: { prompt } }: ViewModel): NextAction {
  const hop = cluster.slowly?.isAtLastHop ? prompt.endReplay : prompt.step.slowly;
  return { kind: 'enter', label: terminal?.editor.line ? prompt.runIt : hop, onEsc: prompt.skipReplay };
}

function labelAtEnd({ allLessons, following, lesson, policy, text }: ViewModel): string {
  if (policy.isAfterExam) return text.review.toResult;
  if (!following) return text.prompt.toList;
  if (lesson?.following || following.declinedBy || planOfId(following.id) || chapterOfEnd(following.id))
    return following.title;
  const isProject = allLessons.some(({ id, stages }) => id === following.id && stages !== undefined);
  return (isProject ? text.project.nextProject : text.prompt.nextLesson)(following.title);
}

export function isCommandInPrompt({ state, terminal }: ViewModel): boolean {
  return state.reading.offered !== undefined && terminal?.editor.line !== '';
}

/** @returns the place that the header shows: of the step in its lesson, or of the exercise in its series */
export function positionOf({ lesson, text }: ViewModel): { index: number; count: number; label: string } | undefined {
  if (!lesson || lesson.mode.policy.isAfterExam) return undefined;
  const { index, count } = lesson.place ?? { index: lesson.stepIndex, count: lesson.stepCount };
  return { index, count, label: (lesson.place ? text.practice.place : text.lesson.step)(index + 1, count) };
}

/** @returns the announcement of success, if there is one */
export function successOf({ lesson, policy, step, text }: ViewModel): string | undefined {
  // The end of an exercise says itself how it counted.
  if (lesson?.isFinished && policy.canSkip) return undefined;
  if (lesson?.project) {
    const { hasFailed, isLooking, trying } = lesson.project;
    if (hasFailed || isLooking || trying || (step !== 'solved' && !lesson.isFinished)) return undefined;
    return `✓ ${lesson.isFinished ? text.project.complete : text.project.stagePassed}`;
  }
  if (lesson?.isFinished && policy.isAfterExam) return `✓ ${text.lesson.solved}`;
  if (lesson?.isFinished && lesson.isSolved) return `✓ ${lesson.result ? text.incident.solved : text.lesson.complete}`;
  if (step !== 'solved' && step !== 'repairedEarly') return undefined;
  return `✓ ${lesson?.isSolved ? text.lesson.solved : text.lesson.goalMet}`;
}

export function statusOf({ comesInSeconds, detail, reason, state }: GoalView, { text: { lesson } }: ViewModel): string {
  if (state === 'holding') return `${lesson.goal.holding}: ${detail}`;
  if (state !== 'open') return '';
  if (comesInSeconds !== undefined) return lesson.comes(comesInSeconds);
  return detail === '' || reason ? '' : `${lesson.now} ${neutralise(detail)}`;
}

/** @returns why the learner's fix does not count, Markdown */
export function obstaclesOf({ goals, remarks }: LessonView, model: ViewModel): string[] {
  const reasons = new Set(goals.flatMap(({ reason }) => reason ?? []));
  for (const { kind, markdown } of remarks) {
    if (kind === 'shortCut') reasons.add(`${markdown} ${shortCutAdvice(model)}`);
    if (kind === 'setback') reasons.add(markdown);
  }
  return [...reasons];
}

/** `undo` does not reach back into an exam. */
export function shortCutAdvice({ policy, text }: ViewModel): string {
  return policy.isAfterExam ? text.review.takeBack : text.lesson.shortCut;
}

/** @returns the question for a step whose text does not end in one */
export function usualQuestion({ seen }: QuestionView, { text: { learning } }: ViewModel): string {
  return seen === undefined ? learning.expect : learning.suspect;
}
