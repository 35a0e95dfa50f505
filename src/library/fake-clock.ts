/** One interface to the fake timers of Vitest, Jest and node:test. */

import { isObject } from '../sim/kubectl/fields.ts';
import type { FakeTimers } from './api.ts';

export interface FakeClock {
  /** Sets the date without firing timers. */
  setDate(epochMs: number): void;
  /** Fires the timers that become due. @returns false if there was no timer at all */
  advance(ms: number): Promise<boolean>;
}

export function fakeClockOf(timers: FakeTimers): FakeClock {
  if (!isObject(timers) || !('advanceTimersByTimeAsync' in timers || 'tick' in timers))
    throw new Error('createCluster: timers must be vi, jest (29.5 or newer) or mock.timers of node:test.');
  if ('tick' in timers) {
    return {
      setDate: (epochMs) => timers.setTime(epochMs),
      async advance(ms) {
        timers.tick(ms);
        return true;
      },
    };
  }
  // A test may go back to real timers while its cluster is still open.
  const isEnabled = () => timers.isFakeTimers?.() !== false;
  if (!isEnabled()) throw new Error('createCluster: the timers are not fake; call vi.useFakeTimers() first.');
  return {
    setDate: (epochMs) => isEnabled() && timers.setSystemTime(epochMs),
    async advance(ms) {
      if (!isEnabled()) return false;
      const hasTimers = timers.getTimerCount() > 0;
      await timers.advanceTimersByTimeAsync(ms);
      return hasTimers;
    },
  };
}
