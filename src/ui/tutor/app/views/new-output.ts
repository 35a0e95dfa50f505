/** Whether the shell's output belongs to the step on the screen. */

import type { ViewModel } from './view-model.ts';

/** The ending is a page of its own, without the output of earlier steps. Scrolling up or searching brings that back. */
export function hidesOldOutput({ lesson, state, terminal }: ViewModel): boolean {
  if (lesson?.kind !== 'debrief' || !terminal || terminal.isBusy) return false;
  const { lines, offset, stepAt } = terminal.scrollback;
  const isSought = state.isZoomed || Boolean(state.find.filters.shell) || offset > 0;
  return !isSought && lines.slice(stepAt).every((line) => typeof line !== 'string' || line === '');
}
