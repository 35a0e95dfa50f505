/** The state of a lesson in progress, as plain data: steps, predictions, goals, hints. */

import type { Lesson } from '../format/lesson/lesson.ts';
import { stepAfterEdit, stepIdsOf } from '../format/lesson/step-after-edit.ts';
import { type Assignment, assignmentAt, goalsUpTo, hasGoals, lastTask } from '../format/lesson/tasks.ts';
import type { SavedEvidence } from '../goals/evidence.ts';
import { type GoalState, unseen } from '../goals/goal-state.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { KeptActivity } from './activity.ts';
import type { KeptMoments } from './moments/moment-watch.ts';
import type { ClusterMoment } from './rewinds.ts';
import type { Inventory } from './short-cuts/inventory.ts';

export interface RunState {
  readonly stepIndex: number;
  /** Index of the furthest step opened. */
  readonly farthest: number;
  /** Step id → chosen option. */
  readonly answers: Readonly<Record<string, string>>;
  /** Keys of the hints shown, oldest first. */
  readonly hints: readonly string[];
  /** Key of a hint → `stepId` of the task for which it was last given. Absent in older files. */
  readonly hintTasks?: Readonly<Record<string, string>>;
  /** A solution has been shown. */
  readonly isSolutionShown: boolean;
  /** The `stepId` of each task whose solution has been shown. Absent in older files. */
  readonly solutionsShown?: readonly string[];
  /** Keys of hints shown without being requested. */
  readonly remarks: readonly string[];
  /** A static pod was deleted in the API, but its containers still run. */
  readonly isMirrorDeleted: boolean;
  /** Keys of the remarks on a weak fix, once the lesson is solved. */
  readonly weak: readonly string[];
  /** Ids of the predictions whose outcome cannot be seen any more, because the learner repaired the cluster first. */
  readonly overtaken: readonly string[];
  /** The cause that `why` named before the lesson was solved. */
  readonly cause: string | undefined;
  readonly goals: Readonly<Record<string, GoalState>>;
  /** Goals that were met together with all others of their step. A rewind to before that moment opens them again, and so does a change that breaks them before their step is left. */
  readonly solved: readonly string[];
  /** The forbidden shortcut that was taken. */
  readonly shortCut: LocalizedText | undefined;
  /** Remarks on the general short cuts by which the current task was solved. Absent in older files. */
  readonly shortCutRemarks?: readonly LocalizedText[];
}

export interface KeptTimeline {
  /** When the farthest step began, or the task to which it belongs. */
  readonly start: ClusterMoment;
  /** By the id of a step, when the learner left it. `back` shows that moment. */
  readonly ends: Readonly<Record<string, ClusterMoment>>;
}

/** A piece of a step's commands that is done, and when it ended. */
export interface DonePiece extends ClusterMoment {
  readonly step: number;
  readonly isOfSolution: boolean;
  /** Its index among the pieces of the step. */
  readonly piece: number;
}

/** Data for resuming a lesson later, without its cluster. */
export interface SavedRun {
  readonly state: RunState;
  /** Ids of the lesson's steps, to find the place again after the lesson was edited. Without them, a built-in lesson had the steps of 0.1.0. */
  readonly stepIds?: readonly string[];
  /** Commands the learner has run. */
  readonly typed: readonly string[];
  /** Absent in older files. */
  readonly activity?: KeptActivity;
  /** The cluster at the start of the current task. Absent in older files. */
  readonly inventory?: Inventory;
  /** The learner's changes, from which the scene tells what fixed a fault. Values of Secrets are only hashes. Absent in older files. */
  readonly moments?: KeptMoments;
  /** Absent in older files, and if the cluster has lost its past. */
  readonly timeline?: KeptTimeline | undefined;
  /** Absent in older files, and after an edit of the lesson. */
  readonly done?: readonly DonePiece[] | undefined;
  /** Saved lessons contain this name. */
  readonly witness: SavedEvidence;
  /** An incident, packed, because no file describes it; see incidents/play.ts. */
  readonly incident?: string;
  /** The proof of that incident had not ended when it was saved. */
  readonly isUnproved?: true;
}

export const AT_START: RunState = {
  stepIndex: 0,
  farthest: 0,
  answers: {},
  hints: [],
  isSolutionShown: false,
  remarks: [],
  isMirrorDeleted: false,
  weak: [],
  overtaken: [],
  cause: undefined,
  solved: [],
  shortCut: undefined,
  goals: {},
};

/**
 * Adapts the state to a lesson that may have been edited since. Hints that are gone stay in it, because they were help.
 * @param before  ids of the steps that the state refers to
 */
export function adaptedTo(state: RunState, before: readonly string[] | undefined, lesson: Lesson): RunState {
  const ids = stepIdsOf(lesson);
  const stepIndex = stepAfterEdit(state.stepIndex, before, ids);
  const answers = Object.entries(state.answers).flatMap(([id, option]) => {
    const was = before?.indexOf(id) ?? -1;
    const step = lesson.steps[was < 0 ? ids.indexOf(id) : stepAfterEdit(was, before, ids)];
    const isSameQuestion = step !== undefined && (step.id === id || before?.includes(step.id) === false);
    return isSameQuestion && step.ask?.options.includes(option) ? [[step.id, option]] : [];
  });
  return {
    ...state,
    stepIndex,
    farthest: Math.max(stepIndex, stepAfterEdit(state.farthest, before, ids)),
    answers: Object.fromEntries(answers),
    goals: Object.fromEntries(Object.keys(lesson.goals).map((id) => [id, state.goals[id] ?? unseen])),
    solved: state.solved.filter((id) => Object.hasOwn(lesson.goals, id)),
  };
}

export function unsolved(goals: readonly string[], { solved }: RunState): readonly string[] {
  return goals.filter((goal) => !solved.includes(goal));
}

/** True if the task or lesson has goals, and all of them were met. */
export function isAchieved({ goals }: Pick<Lesson, 'goals'>, state: RunState): boolean {
  return Object.keys(goals).length > 0 && unsolved(Object.keys(goals), state).length === 0;
}

/** @returns the task of the open step, or else the last task that was skipped */
export function focusOf(lesson: Lesson, state: RunState): Assignment {
  const { stepIndex } = state;
  const skipped = lesson.steps.slice(0, stepIndex).findLastIndex(({ goals }) => unsolved(goals, state).length > 0);
  return assignmentAt(lesson, hasGoals(lesson.steps[stepIndex]!) || skipped < 0 ? stepIndex : skipped);
}

/** @returns the goals that are checked. A solved task is over once its step is left, except for the last task */
export function watchedGoals(lesson: Lesson, { farthest, solved }: RunState): readonly string[] {
  const lasting = [...Object.keys(lastTask(lesson).goals), ...(lesson.steps[farthest]?.goals ?? [])];
  return goalsUpTo(lesson, farthest).filter((id) => lasting.includes(id) || !solved.includes(id));
}

/** Groups of goals that must be met together: those of each step, and those that no step lists. */
export function goalGroupsOf({ goals, steps }: Lesson): readonly (readonly string[])[] {
  const named = steps.map((step) => step.goals);
  return [...named, Object.keys(goals).filter((goal) => !named.some((each) => each.includes(goal)))];
}

/** True if all goals of a group are met but not recorded as solved, as when they were met before their step. */
export function isUnrecorded(lesson: Lesson, { goals, solved, shortCut }: RunState): boolean {
  const isDone = (group: readonly string[]) =>
    group.every((id) => goals[id]?.met) && group.some((id) => !solved.includes(id));
  return shortCut === undefined && goalGroupsOf(lesson).some(isDone);
}
