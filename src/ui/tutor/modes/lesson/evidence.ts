/** Finds the output that an open question asks about. */
import { isLastPage, type LessonModel } from './step.ts';

/** A question asks about all commands of its step. @returns the index in the scrollback at which their output begins */
export function evidenceAt({ lesson, state, terminal }: LessonModel): number | undefined {
  return lesson?.question?.isOpen && isLastPage(state) ? terminal?.scrollback.stepAt : undefined;
}
