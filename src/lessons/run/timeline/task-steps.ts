/** Divides the steps of a lesson into those that show something, and those on which the learner is free because they belong to a task. */
import type { Lesson } from '../../format/lesson/lesson.ts';
import { hasGoals, type LessonTask, lastTask, taskFor } from '../../format/lesson/tasks.ts';
import { isAchieved, type RunState } from '../run-state.ts';

/** @returns the task that this step belongs to; undefined if the step shows something */
export function taskAt(lesson: Lesson, state: RunState, index: number): LessonTask | undefined {
  const task = taskFor(lesson, index);
  if (task.step < 0) return undefined;
  if (index < task.step) return lesson.mode === 'symptom' || lesson.mode === 'incident' ? task : undefined;
  // The last task is never solved for the learner, so it stays open on the steps after it.
  return index <= lastStepOf(lesson, task) || !isAchieved(lastTask(lesson), state) ? task : undefined;
}

/** A task that is the whole lesson may have its goals on several steps. */
export function lastStepOf(lesson: Lesson, task: LessonTask): number {
  return task.needsEarlierSteps ? task.step : lesson.steps.findLastIndex(hasGoals);
}
