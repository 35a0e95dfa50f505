/** Long work yields to the event loop regularly, so that the screen is drawn and Ctrl-C is noticed. */
import { nextTurn } from '../../../platform/next-turn.ts';

/** Call it often. @returns a promise to wait for when it is time to yield */
export type TakeTurn = () => Promise<void> | undefined;

export function createTurns(longestMs: number): TakeTurn {
  let turnedAt = performance.now();
  return () => {
    if (performance.now() - turnedAt < longestMs) return undefined;
    return nextTurn().then(() => {
      turnedAt = performance.now();
    });
  };
}
