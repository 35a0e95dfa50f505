/** Runs a copy of the world in pieces of a few milliseconds. */

import { PIECE_STEPS, type World } from '../../../sim/cluster/world.ts';

/** Like `copy.runUntil`: up to a time, or until `isDone` holds after an event. */
export function* runInPieces(copy: World, timeUs: number, isDone = () => false): Generator<undefined, void> {
  const { state } = copy.kernel;
  for (;;) {
    let isPaused = false;
    const end = state.steps + PIECE_STEPS;
    copy.runUntil(timeUs, () => {
      if (isDone()) return true;
      isPaused = state.steps >= end;
      return isPaused;
    });
    yield;
    if (!isPaused) return;
  }
}
