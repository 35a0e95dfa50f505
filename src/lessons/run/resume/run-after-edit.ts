/** Finds the place of a saved run in its lesson, which has been edited since. */
import type { Lesson } from '../../format/lesson/lesson.ts';
import { releasedStepIds, stepIdsOf } from '../../format/lesson/step-after-edit.ts';
import { hasGoals, lastTask, taskFor } from '../../format/lesson/tasks.ts';
import { MET_GOAL } from '../../goals/goal-state.ts';
import { AT_START, adaptedTo, type SavedRun, unsolved } from '../run-state.ts';

export interface RunAfterEdit {
  readonly run: SavedRun;
  /** Index of the step at which a new cluster would take over. */
  readonly openStep: number;
  /** The step at which the learner left is gone. */
  readonly isMoved: boolean;
  /** A step that the learner has done comes later now, so their cluster is ahead of it. */
  readonly isAhead: boolean;
}

/** New tasks before the learner's place count as done, and not as skipped. The last task is never given away. */
export function runAfterEdit(lesson: Lesson, saved: SavedRun): RunAfterEdit {
  const [before, stepIds] = [saved.stepIds ?? releasedStepIds(lesson), stepIdsOf(lesson)];
  const state = adaptedTo({ ...AT_START, ...saved.state }, before, lesson);
  const hadWork = unsolved(Object.keys(saved.state.goals), saved.state).length > 0;
  const hasWork = hadWork && unsolved(Object.keys(lastTask(lesson).goals), state).length > 0;
  const farthest = hasWork ? Math.min(state.farthest, lesson.steps.findLastIndex(hasGoals)) : state.farthest;
  const passed = lesson.steps.slice(0, farthest).flatMap(({ goals }) => goals);
  const added = passed.filter((goal) => !Object.hasOwn(saved.state.goals, goal));
  return {
    run: {
      ...saved,
      stepIds,
      done: undefined,
      state: {
        ...state,
        stepIndex: Math.min(state.stepIndex, farthest),
        farthest,
        solved: [...state.solved, ...added],
        goals: { ...state.goals, ...Object.fromEntries(added.map((goal) => [goal, MET_GOAL])) },
      },
    },
    openStep: openStepOf(lesson, farthest, [...state.solved, ...added]),
    isMoved: before !== undefined && !stepIds.includes(before[saved.state.stepIndex] ?? ''),
    isAhead: before?.slice(0, saved.state.farthest).some((id) => stepIds.indexOf(id) > farthest) === true,
  };
}

/** One solution does the whole of a task, so an open task of several steps begins again at its first. */
function openStepOf(lesson: Lesson, index: number, solved: readonly string[]): number {
  const isOpen = (goal: string) => !solved.includes(goal);
  const [task, goals = []] = [taskFor(lesson, index), lesson.steps[index]?.goals];
  if (goals.length === 0) return index;
  return Object.keys(task.goals).some(isOpen) ? task.step : Math.min(index + 1, lesson.steps.length - 1);
}
