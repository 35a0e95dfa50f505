/** A lesson or an incident in progress, as the tutor sees it. */

import type { World } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { Lesson, Question } from '../format/lesson/lesson.ts';
import type { Assignment } from '../format/lesson/tasks.ts';
import type { HintCondition } from '../format/task/goal.ts';
import type { Prepared } from '../start/prepare.ts';
import type { AdviceKind } from './advice-keys.ts';
import type { CommandProgress, NextPart, Wait } from './line-work.ts';
import type { Moment } from './moments/moment.ts';
import type { OwnCause } from './own-cause.ts';
import type { RunState, SavedRun } from './run-state.ts';
import type { Timeline } from './timeline/timeline.ts';
import type { Watchers } from './watchers.ts';

/** The lesson goes on in a cluster that its script has made. */
export interface Continuation {
  /** The script has done the work that the learner skipped, or has replaced their work on a task. */
  readonly after: 'skipping' | 'solution';
  /** The paths of the copies that keep the learner's texts. */
  readonly copies: readonly string[];
}

export interface LessonPlay {
  readonly lesson: Lesson;
  /** Its world is the lesson's own cluster. Its shell and its gateway work on the cluster that is shown. */
  readonly prepared: Prepared;
  readonly timeline: Timeline;
  readonly state: RunState;
  /** The run tells them of steps and rewinds. Whoever shows it adds the commands, the ticks and further watchers. */
  readonly watchers: Watchers;
  /** Present if the learner had worked in the cluster before this run. Gives the cluster in which the task began. */
  readonly copyOfStart?: () => Promise<World>;
  /** The task of this step, or else the last task that was skipped. */
  focus(): Assignment;
  /** True if the solution of the task in focus has been shown. */
  isSolutionShown(): boolean;
  /** Ends an experiment, and makes the cluster that the next step speaks of, so call it before `next`. @returns undefined if the present one is that cluster */
  prepareNext(): Promise<Continuation | undefined> | undefined;
  /** Goes to the next step, which is always allowed. */
  next(): void;
  back(): void;
  /** Goes to the last page with an experiment that meets the lesson's goals. */
  keepRepair(): void;
  answer(option: string): void;
  /** Shows the next hint for the current situation; false if it is too early or none is left. */
  hint(): boolean;
  /** Examines the cluster to make the next hint, so call it before `hint`. @returns undefined if there is nothing to examine */
  prepareHint(): Promise<void> | undefined;
  /** The learner's own command that keeps a goal open, if `prepareHint` has found one since the last change. */
  ownCause(): OwnCause | undefined;
  /** Keys of the hints shown so far that are about something still broken. */
  currentHints(): readonly string[];
  /** Real time until the next hint, ms; infinite if none is left. The pause between hints ends when the learner runs a command. */
  hintInMs(): number;
  /** Shows a solution immediately. */
  peek(): void;
  /** True if the learner changed the cluster in another way than with the commands that the steps and the picture offer. */
  isFixTyped(): boolean;
  /** The evidence for this question's answer that the learner's shell has printed; else the cause that `why` named. */
  seen(question: Question): string | undefined;
  /** The line with one of these texts that the learner's shell has printed. */
  saw(texts: readonly string[]): string | undefined;
  /** The line that shows the outcome, printed after the prediction. */
  shown(question: Question): string | undefined;
  /** True if the learner has done this command, in whatever way, and it has finished. */
  hasRun(line: string): boolean;
  /** True if the learner has done a part of the open step's commands. */
  hasBegunStep(): boolean;
  /** @param index  of a command in the open step's text, or in its solution once that is shown. @returns undefined if it has not run, or has run as it is written */
  progressOf(index: number): CommandProgress | undefined;
  /** @param index  as for `progressOf`. @returns undefined if no `sleep` of that command is due */
  nextPartOf(index: number): NextPart | undefined;
  /** Call it before the time of the `sleep` that is next in this command begins to pass. */
  beginWait(index: number): Wait | undefined;
  /** True if all these conditions hold now. The commands of all tasks count. */
  holds(conditions: readonly HintCondition[]): boolean;
  /** True if the learner has changed more than the steps before the task told them to. */
  hasOwnChange(): boolean;
  /** Runs the changes of a speaker. They are not the learner's, and at an open task they count as a solution that was shown. */
  demonstrate(change: () => void): void;
  /** Records a remark that has supplied a part of a command as a hint. The lesson's own hints stay as they are. */
  noteAdvice(kind: AdviceKind): void;
  /** Call before the shell runs a line that the tutor has written for the learner, which then proves no skill. */
  noteOffer(line: string): void;
  /** Records that `why` named this cause, which counts as help. */
  nameCause(cause: string): void;
  /** Replaces the lesson after the author changed it, keeping step and cluster. */
  rewrite(next: Lesson): void;
  /** Checks the goals, at most once per virtual second or change. Returns true if something changed. */
  observe(): Promise<boolean>;
  /**
   * Predicts when the open goals will be met without further action.
   * @param isWanted  false once the result is outdated. The prediction waits for its answer
   */
  lookAhead(isWanted: () => boolean | Promise<boolean>): Promise<void>;
  /** The causes and the repairs of the tasks reached so far. It is the same object until one of them changes. */
  moments(): readonly Moment[];
  /** The lesson's state without the cluster, as plain data. */
  keep(): SavedRun;
  isStepDone(): boolean;
  /** True if the lesson has goals and all of them were met. */
  isSolved(): boolean;
  /** True on the last page with no open goal. */
  isFinished(): boolean;
  /** Only in an incident: the links to its causes that the learner has seen; once it is solved, the result to share. */
  linksFound?(): readonly number[];
  resultLine?(language: Language): string | undefined;
}
