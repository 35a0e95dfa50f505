/** Keeps the outcome of a command out of the lesson's view until the step's replay has shown it. */
import { hasRemark } from '../../../../../lessons/run/step-remarks.ts';
import type { LessonView } from './step-view.ts';

/** @returns the view, with the goals, verdicts and remarks that it had before the command */
export function withOutcomeOf(before: LessonView, view: LessonView): LessonView {
  // The text must be marked while the replay shows another cluster.
  if (hasRemark(view, 'experiment')) return view;
  // What a goal found before the command is out of date.
  const goals = before.goals.map((goal) => (goal.state === 'open' ? { ...goal, detail: '', reason: undefined } : goal));
  const { isFinished, isSolved, isStepDone, stepAfterRepair } = before;
  const { remarks, verdicts } = before;
  const progress = { goals, isFinished, isSolved, isStepDone, stepAfterRepair };
  return { ...view, ...progress, remarks, verdicts };
}
