/** The learner's place at a step, and the work that is left there. The guards of the lesson's machine and the views ask the same questions. */

import type { NextPart } from '../../../../lessons/run/line-work.ts';
import { hasRemark } from '../../../../lessons/run/step-remarks.ts';
import { commandsEqualTo } from '../../../../lessons/texts/same-command.ts';
import { isSlowly } from '../../../../lessons/texts/slowly.ts';
import type { ClusterFacts } from '../../../cluster/cluster-facts.ts';
import type { CommonModel, CommonState } from '../../core/common-state.ts';
import { wayTo } from '../../prompt/shell/place.ts';
import type { TerminalState } from '../../prompt/shell/shell-pane.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import type { Onward, TextPageView } from '../course/text-page.ts';
import type { LessonView } from './view/step-view.ts';

/** The learner's place within a step. */
export interface Reading {
  /** For each page, how many of the step's commands stand on it and before it. */
  readonly pages: readonly number[];
  readonly page: number;
  /** Indexes of the step's commands that have run. */
  readonly ran: readonly number[];
  /** Index of the command that Enter put into the prompt. */
  readonly offered: number | undefined;
}

/** The context of the lesson's machine. */
export interface AtStep {
  readonly lesson: LessonView | undefined;
  readonly reading: Reading;
}

export const NO_LESSON: AtStep = { lesson: undefined, reading: { pages: [0], page: 0, ran: [], offered: undefined } };

/** The states of the lesson's machine that say what Enter does. */
export type StepState =
  | 'command'
  | 'experiment'
  | 'finished'
  | 'question'
  | 'read'
  | 'reading'
  | 'repairedEarly'
  | 'skippedTask'
  | 'slowly'
  | 'solved'
  | 'task'
  | 'waiting';

/** The fields of the view model that the lesson's views and commands read. */
export interface LessonModel extends CommonModel {
  readonly state: CommonState & AtStep;
  /** Set in a lesson that is not being presented. */
  readonly step: StepState | undefined;
  readonly lesson: LessonView | undefined;
  /** All lessons, unfiltered, in the order of the tracks. */
  readonly allLessons: readonly LessonSummary[];
  /** The page of text before or after exercises. */
  readonly textPage?: TextPageView | undefined;
  /** The lesson or series that Enter opens at the end of the lesson, the stage or the page. */
  readonly following?: Onward | undefined;
  /** The shell of the lesson, the sandbox or the exam's task. */
  readonly terminal?: TerminalState | undefined;
}

export function isOtherStep(a: LessonView | undefined, b: LessonView | undefined): boolean {
  return a?.id !== b?.id || a?.stepIndex !== b?.stepIndex;
}

/** A text that was only broken into other pages is the same. */
export function isOtherText(before: AtStep, now: AtStep): boolean {
  const isTurned = before.reading.page !== now.reading.page && before.reading.pages.join() === now.reading.pages.join();
  const hasTurnedEnd = (['endPage', 'showsMore'] as const).some((key) => before.lesson?.[key] !== now.lesson?.[key]);
  return isTurned || isOtherStep(before.lesson, now.lesson) || hasTurnedEnd;
}

export function isLastPage({ reading }: AtStep): boolean {
  return reading.page >= reading.pages.length - 1;
}

/** @returns the index of the first command up to this page that has not run; undefined if there is none */
export function dueCommand(state: AtStep): number | undefined {
  if (state.lesson?.holdsCommands) return undefined;
  const { page, pages, ran } = state.reading;
  const commands = state.lesson?.commands ?? [];
  const [first, end] = [pages[page - 1] ?? 0, isLastPage(state) ? commands.length : (pages[page] ?? 0)];
  // The commands of a solution stand on no page.
  const from = state.lesson?.solution.length ? 0 : first;
  const index = commands.findIndex((_, at) => at >= from && at < end && !ran.includes(at));
  return index < 0 ? undefined : index;
}

/** @returns undefined unless the due command has a `sleep` that is still to pass */
export function duePart(state: AtStep): NextPart | undefined {
  return state.lesson?.nextParts?.[dueCommand(state) ?? -1];
}

/**
 * @param cluster  without it, lines that are equal only in this cluster differ
 * @returns        the index of the step's command that this line equals, if any. The run finds the other ways to do a command, when the line has ended
 */
export function commandRunBy({ lesson, reading }: AtStep, line: string, cluster?: ClusterFacts): number | undefined {
  const commands = lesson?.commands ?? [];
  const equal = cluster?.commandsEqualTo(line, commands) ?? commandsEqualTo(line, commands);
  const index = commands.findIndex((each, at) => !reading.ran.includes(at) && equal.includes(each));
  return index < 0 ? undefined : index;
}

export function isUnanswered(lesson: LessonView | undefined): boolean {
  return lesson?.question?.isOpen === true && lesson.question.chosen === undefined;
}

/** Whether a goal of this page is not met yet. */
export function hasOpenTask(lesson: LessonView | undefined): boolean {
  if (lesson?.kind === 'do') return !lesson.isStepDone;
  return lesson?.kind === 'debrief' && !lesson.isFinished;
}

/** Whether the open goals will be met without further action. */
export function needsOnlyTime(lesson: LessonView | undefined): boolean {
  if (!lesson || !hasOpenTask(lesson) || hasRemark(lesson, 'shortCut')) return false;
  const coming = lesson.goals.filter(
    ({ comesInSeconds, state }) => state === 'holding' || comesInSeconds !== undefined,
  );
  return coming.length > 0 && lesson.goals.every((goal) => goal.state !== 'open' || coming.includes(goal));
}

/** @returns the command that Enter offers: the step's next command or the way to its machine, or a first command in an unused sandbox */
export function commandOnOffer({ cluster, lesson, screen, state, terminal }: LessonModel): string | undefined {
  if (screen === 'lesson') {
    const index = dueCommand(state) ?? -1;
    const progress = lesson?.progress?.[index];
    const command = duePart(state)?.line ?? (progress?.kind === 'begun' ? progress.rest : lesson?.commands[index]);
    if (command === undefined || command === 'exit' || isSlowly(command) || !terminal || !cluster.facts) return command;
    return wayTo(lesson?.hosts?.[index], terminal.place) ?? command;
  }
  const isFirst = screen === 'sandbox' && terminal?.lastOutput === undefined;
  return isFirst ? (cluster.shell().firstCommand ?? 'kubectl get nodes') : undefined;
}
