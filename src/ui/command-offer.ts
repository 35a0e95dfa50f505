/** Which command of a step to offer next: in text order, each once, whether it was inserted or typed by hand. */
import type { Editor } from '../tutor/shell/editor.ts';

export interface CommandOffer {
  /** Number of commands already offered. */
  readonly count: number;
  /** Length of the shell history at that time: later entries may be commands of the step, typed by hand. */
  readonly historyLength: number;
}

/** The initial state for a new step or a newly shown solution. */
export function offerFromStart({ history }: Editor): CommandOffer {
  return { count: 0, historyLength: history.length };
}

/** @returns the index of the next command; `commands.length` when none is left */
export function nextOffered(commands: readonly string[], offer: CommandOffer, { history }: Editor): number {
  let next = offer.count;
  for (const line of history.slice(offer.historyLength)) if (line === commands[next]) next++;
  return Math.min(next, commands.length);
}
