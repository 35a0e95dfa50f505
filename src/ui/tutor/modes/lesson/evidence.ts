/** Finds the output that an open question asks about. */
import { isLastPage, type LessonModel } from './step.ts';

interface Evidence {
  /** Index of its first line in the scrollback. It goes on to the end. */
  readonly from: number;
  /** False if an earlier step has printed it. */
  readonly isOfStep: boolean;
}

/** A question asks about the commands of its step. If the step has none, it asks about those of the last step that ran some. */
export function evidenceOf({ lesson, state, terminal }: LessonModel): Evidence | undefined {
  const { stepOutput } = terminal?.scrollback ?? {};
  if (!stepOutput || !lesson?.question?.isOpen || !isLastPage(state)) return undefined;
  const isOfStep = stepOutput.stepIndex === lesson.stepIndex;
  return isOfStep || lesson.commands.length === 0 ? { from: stepOutput.from, isOfStep } : undefined;
}
