/** The drawn tasks of an exam as JSON, so that a sitting opens in a version whose tasks or packs differ. */
import type { Files } from '../../platform/files.ts';
import type { ChosenTask } from './composition.ts';
import { repairGoals } from './repairs/goals.ts';
import { withWeakFixesAsChecks } from './repairs/lesson-rules.ts';
import type { ExamTask } from './task.ts';

export function tasksToText(tasks: readonly ChosenTask[]): string {
  return JSON.stringify(tasks.map(({ domain, seed, task, weight }) => ({ domain, seed, task, weight })));
}

/** @param checked  a text of `tasksToText`, whose hash the caller has checked */
export function tasksFromText(checked: string, files: Files): ChosenTask[] {
  const tasks: readonly ChosenTask[] = JSON.parse(checked);
  return tasks.map((chosen) => ({ ...chosen, task: withJudgedGoals(chosen.task, files) }));
}

function withJudgedGoals(task: ExamTask, files: Files): ExamTask {
  const { goalsFrom: from } = task;
  if (from === undefined) return task;
  if (from.kind === 'incident') return { ...task, goals: repairGoals(from.draft, files) };
  return { ...task, ...withWeakFixesAsChecks(from.work, from.texts) };
}
