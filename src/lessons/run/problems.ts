/** The problems of a lesson, with their state as its goals tell it. */

import type { Lesson } from '../format/lesson/lesson.ts';
import { type LessonTask, tasksOf } from '../format/lesson/tasks.ts';
import type { GoalState } from '../goals/goal-state.ts';
import type { Problem } from './moments/moment.ts';
import { spelledOut } from './moments/target.ts';
import { isAchieved, type RunState } from './run-state.ts';

/** @returns the problems of the tasks that the learner has reached */
export function problemsOf(lesson: Lesson, state: RunState): Problem[] {
  return tasksOf(lesson).flatMap((task) => (task.openFrom <= state.farthest ? problemsOfTask(task, state) : []));
}

function problemsOfTask(task: LessonTask, state: RunState): Problem[] {
  const { marks, step } = task;
  const all = Object.keys(task.goals);
  const isSolved = isAchieved(task, state);
  const ofGoals = (ids: readonly string[], mayBeMet: boolean) => {
    const goals = ids.flatMap((id) => state.goals[id] ?? []);
    const isFading = goals.every(({ since, expectedAt }) => since !== undefined || expectedAt !== undefined);
    const isRefused = state.shortCut !== undefined;
    const isMet = mayBeMet && !isRefused && goals.every(isMetByLearner);
    const now = isSolved ? 'solved' : isMet ? 'met' : isFading ? 'fading' : 'present';
    const isPartlyMet = goals.some(isMetByLearner);
    return { task: step, wanted: JSON.stringify(task.goals), state: now, isPartlyMet, isRefused } as const;
  };
  if (marks.length > 0)
    return marks.map(({ at, goal, en, es }, index) => ({
      ...ofGoals(goal === undefined ? all : [goal], goal !== undefined),
      key: `${step} ${index}`,
      at: spelledOut(at),
      words: { en, es },
    }));
  const open = all.filter((id) => state.goals[id]?.wasOpen);
  return (open.length > 0 ? open : all).map((id) => ({
    ...ofGoals([id], false),
    key: `${step} goal ${id}`,
    at: undefined,
    words: undefined,
  }));
}

function isMetByLearner({ met, wasOpen }: GoalState): boolean {
  return met && wasOpen;
}
