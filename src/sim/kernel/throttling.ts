/**
 * What the bandwidth control of Linux counts for a cgroup with a CPU limit: the periods in which it ran, and those in which it used up its quota.
 * @source kernel:Documentation/scheduler/sched-bwc.rst
 */

import { MILLISECOND, type Us } from '../lib/units.ts';

export const CPU_PERIOD_US = 100 * MILLISECOND;

export interface Throttling {
  readonly periods: number;
  readonly throttledPeriods: number;
  /** How long its tasks have waited for the next period, added up over the cores. */
  readonly throttledUs: number;
}

export interface ThrottlingCounter {
  periods: number;
  throttledPeriods: number;
  throttledUs: number;
  /** Number of the last period that has been counted. */
  lastPeriod: number;
}

export function newCounter(): ThrottlingCounter {
  return { periods: 0, throttledPeriods: 0, throttledUs: 0, lastPeriod: -1 };
}

/** Counts the periods of a time in which a process runs, each only once. */
export function countRunning(counter: ThrottlingCounter, from: Us, to: Us): void {
  const last = Math.floor(to / CPU_PERIOD_US);
  if (last <= counter.lastPeriod) return;
  counter.periods += last - Math.max(counter.lastPeriod, Math.floor(from / CPU_PERIOD_US) - 1);
  counter.lastPeriod = last;
}

/** Counts the periods that end while a process runs at its limit. @param deniedCores  how many more it would use without the limit */
export function countThrottled(counter: ThrottlingCounter, from: Us, to: Us, deniedCores: number): void {
  if (deniedCores <= 0) return;
  const periods = Math.floor(to / CPU_PERIOD_US) - Math.floor(from / CPU_PERIOD_US);
  counter.throttledPeriods += periods;
  counter.throttledUs += periods * CPU_PERIOD_US * deniedCores;
}

export function addThrottling(counter: ThrottlingCounter, more: Throttling): void {
  counter.periods += more.periods;
  counter.throttledPeriods += more.throttledPeriods;
  counter.throttledUs += more.throttledUs;
}
