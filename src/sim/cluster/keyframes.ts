/** Copies of a world's past, from which a rewind runs only the rest again, and the rules for which of them are kept. */

import type { KernelState } from '../kernel/state.ts';
import { shortenTrace, type Trace } from '../kernel/trace.ts';
import { MINUTE, type Us } from '../lib/units.ts';

export interface Keyframe {
  readonly state: KernelState;
  /** Number of copied objects. */
  readonly size: number;
  /** Number of inputs before it. */
  readonly inputs: number;
  readonly trace: Trace;
  /** The history starts here. */
  readonly isBeginning?: boolean;
}

/** Maximum number of keyframes, and of copied objects in all of them; large clusters keep fewer. */
const MAX_KEYFRAMES = 40;
const MAX_KEYFRAME_OBJECTS = 2_000_000;
/**
 * Keyframes that are close in time share their logs, etcd's history and the trace. Those that are hours apart share nothing and take about
 * 30 MB each, half of it for the trace. So only a few are kept besides the first, with a short trace.
 */
const OLD_US = 60 * MINUTE;
const MAX_OLD_KEYFRAMES = 3;
const OLD_TRACE_ROWS = 2_000;

/** Whether a keyframe is later than the moment with this time and number of inputs. */
export function isAfter({ state, inputs }: Keyframe, time: Us, count: number): boolean {
  return state.now > time || inputs > count;
}

/** Drops keyframes until they are within the limits. Keeps the first and the last. */
export function thinKeyframes(keyframes: Keyframe[]): void {
  const { size, state } = keyframes.at(-1)!;
  const most = Math.min(MAX_KEYFRAMES, Math.max(4, MAX_KEYFRAME_OBJECTS / size));
  let old = keyframes.findLastIndex((keyframe) => state.now - keyframe.state.now > OLD_US);
  for (; old > MAX_OLD_KEYFRAMES; old--) dropKeyframe(keyframes, old);
  for (const [index, keyframe] of keyframes.slice(0, old + 1).entries())
    keyframes[index] = { ...keyframe, trace: shortenTrace(keyframe.trace, OLD_TRACE_ROWS) };
  while (keyframes.length > most) dropKeyframe(keyframes, keyframes.length - 2);
}

/**
 * Drops the keyframe whose removal leaves the smallest gap relative to its age, so that recent moments are close to a keyframe and old ones
 * further away.
 * @param last  index of the newest one that may be dropped
 */
function dropKeyframe(keyframes: Keyframe[], last: number): void {
  const { now } = keyframes.at(-1)!.state;
  let least = 1;
  let smallest = Number.POSITIVE_INFINITY;
  for (let i = 1; i <= last; i++) {
    const [before, after] = [keyframes[i - 1]!.state.now, keyframes[i + 1]!.state.now];
    const gap = (after - before) / (now - before);
    if (gap >= smallest) continue;
    smallest = gap;
    least = i;
  }
  keyframes.splice(least, 1);
}
