/** Whether the shell's output belongs to the step on the screen. */

import type { ViewModel } from './view-model.ts';

/** A command has run, or the tutor has said something, since the step opened. */
export function hasNewOutput({ terminal }: ViewModel): boolean {
  return (
    terminal !== undefined && (terminal.isBusy || terminal.scrollback.lines.length - 1 > terminal.scrollback.stepAt)
  );
}

/** The learner has chosen an option, and a later step shows whether it is right. */
export function isBetPlaced({ lesson, step }: ViewModel): boolean {
  return step === 'read' && lesson?.question?.chosen !== undefined && lesson.question.answer === undefined;
}

/** The ending is a page of its own, without the output of earlier steps. Scrolling up or searching brings that back. */
export function hidesOldOutput({ lesson, state, terminal }: ViewModel): boolean {
  if (lesson?.kind !== 'debrief' || !terminal || terminal.isBusy) return false;
  const { lines, offset, stepAt } = terminal.scrollback;
  const isSought = state.isZoomed || Boolean(state.find.filters.shell) || offset > 0;
  return !isSought && lines.slice(stepAt).every((line) => typeof line !== 'string' || line === '');
}
