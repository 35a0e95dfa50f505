/** Decides when a lesson's goals are checked. Times are virtual. */
import { SECOND } from '../../sim/lib/units.ts';
import type { GoalState } from './goal-state.ts';

/** Checks that send requests run every second for this long after a change. */
const busyUs = 30 * SECOND;
/** Afterwards they run at this interval, so that an idle lesson costs little. */
const idleUs = 10 * SECOND;

export class CheckSchedule {
  #checkedAtUs = Number.NEGATIVE_INFINITY;
  /** The time of the last change that a check has seen. */
  #changedAtUs = Number.NEGATIVE_INFINITY;
  /** The time of the last check that sent requests; undefined makes the next check send them. */
  #requestedAtUs: number | undefined;
  /** Numbers of the last check that began and of the last check that was applied. Checks overlap while they wait for replies. */
  #begun = 0;
  #applied = 0;

  /** Goals are checked once a second, and after each change. */
  isDue(nowUs: number, changedAtUs: number): boolean {
    return nowUs - this.#checkedAtUs >= SECOND || changedAtUs !== this.#changedAtUs;
  }

  /** @returns the number of this check */
  begin(nowUs: number, changedAtUs: number): number {
    this.#checkedAtUs = nowUs;
    this.#changedAtUs = changedAtUs;
    return ++this.#begun;
  }

  isOutdated(check: number): boolean {
    return this.#applied > check;
  }

  apply(check: number): void {
    this.#applied = check;
  }

  /** Discards the results of the checks that are still running. */
  discardRunning(): void {
    this.#applied = ++this.#begun;
  }

  /** Makes the next check due at once. */
  makeDue(): void {
    this.#checkedAtUs = Number.NEGATIVE_INFINITY;
  }

  /** Makes a complete check due at once. */
  checkAgain(): void {
    this.makeDue();
    this.requestAgain();
  }

  /** Makes the next check a complete one. */
  requestAgain(): void {
    this.#requestedAtUs = undefined;
  }

  requested(nowUs: number): void {
    this.#requestedAtUs = nowUs;
  }

  /** Whether it is time for the checks that send requests, which cost a copy of the cluster. */
  mayRequest(nowUs: number, { changedAtUs, goals, isGraded, isSolved }: Grading): boolean {
    if (this.#requestedAtUs === undefined) return true;
    if (!isGraded) return false;
    if (nowUs - changedAtUs < busyUs || changedAtUs >= this.#requestedAtUs) return true;
    const isDue = ({ since, met, expectedAt }: GoalState) =>
      since === undefined ? (expectedAt ?? Number.POSITIVE_INFINITY) <= nowUs + SECOND : !met;
    const isAllMet = isSolved && goals.every(({ met }) => met);
    return goals.some(isDue) || (!isAllMet && nowUs - this.#requestedAtUs >= idleUs);
  }
}

interface Grading {
  readonly changedAtUs: number;
  readonly goals: readonly GoalState[];
  readonly isGraded: boolean;
  readonly isSolved: boolean;
}
