/** Whether the shell's output belongs to the step on the screen. */

import { latestOutputOf } from '../../prompt/shell/folding.ts';
import type { ViewModel } from './view-model.ts';

/** A verdict that comes with the step is new too, but beside a question it would seem to be about that question. */
export function hasNewOutput(model: ViewModel): boolean {
  const { lesson, state, step, terminal } = model;
  if (!terminal) return false;
  const { isBusy, scrollback } = terminal;
  if (isBusy || latestOutputOf(scrollback, state.textTurn).some((line) => line !== '')) return true;
  const endsWithNote = typeof scrollback.lines.findLast((line) => line !== '') === 'object';
  if (!lesson || !endsWithNote || step === 'question' || isBetPlaced(model)) return false;
  // The debrief also lists the verdicts of earlier steps.
  const { kind, stepIndex, verdicts } = lesson;
  return verdicts.some(({ shownAt = stepIndex }) => kind !== 'debrief' || shownAt >= stepIndex);
}

/** The learner has chosen an option, and a later step shows whether it is right. */
export function isBetPlaced({ lesson, step }: ViewModel): boolean {
  return step === 'read' && lesson?.question?.chosen !== undefined && lesson.question.answer === undefined;
}

/** The output of earlier steps would compete with the last step's one message. Scrolling up or searching brings it back. */
export function hidesOldOutput(model: ViewModel): boolean {
  const { lesson, state, terminal } = model;
  const isSought = state.isZoomed || Boolean(state.find.filters.shell) || (terminal?.scrollback.offset ?? 0) > 0;
  return lesson?.hasOneMessage === true && !isSought && !hasNewOutput(model);
}
