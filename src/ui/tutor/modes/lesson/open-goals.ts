/** The goals that need attention. Every screen shows the finding of the first one only. */
import type { LessonModel } from './step.ts';
import type { GoalView } from './view/task-view.ts';

/**
 * A goal that is met, or that has been true from the start, needs no attention.
 * One whose long check is under way comes first, and one that time alone will meet comes last.
 */
export function openGoals({ lesson }: LessonModel): GoalView[] {
  const needsWork = ({ comesInSeconds, state }: GoalView) => state === 'open' && comesInSeconds === undefined;
  const open = (lesson?.goals ?? []).filter(({ state }) => state === 'open' || state === 'holding');
  const checked = open.filter(({ checkedPercent }) => checkedPercent !== undefined);
  return [...new Set([...checked, ...open.filter(needsWork), ...open])];
}
