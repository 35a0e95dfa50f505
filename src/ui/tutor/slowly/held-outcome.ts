/** Keeps the outcome of a command out of the lesson's view until the step's replay has shown it. */
import type { LessonView } from '../view.ts';

/** @returns the view, with the goals, verdicts and remarks that it had before the command */
export function withOutcomeOf(before: LessonView, view: LessonView): LessonView {
  const { goals, isFinished, isSolved, isStepDone, remarks, setback, shortCut, stepAfterRepair, verdicts } = before;
  return { ...view, goals, isFinished, isSolved, isStepDone, remarks, setback, shortCut, stepAfterRepair, verdicts };
}
