/** Notices when a script does far more in a short time than any sensible one. It counts in the cluster's time, so the verdict is the same on any machine. */
import { SECOND } from '../../../sim/lib/units.ts';
import type { Effort } from '../gateway/background.ts';

/** `output` counts characters, and `request` is for a program whose commands we cannot see. */
export type Excess = Effort | 'output' | 'request';

export const ALLOWANCE_SECONDS = 10;
export const ALLOWED: Readonly<Record<Excess, number>> = {
  command: 400,
  wait: 1_500,
  computing: 4,
  output: 200_000,
  request: 1_000,
};

export class Allowance {
  readonly #used = new Map<Excess, number>();
  #sinceUs = 0;

  /** @returns false if that was too much */
  take(what: Excess, amount: number, nowUs: number): boolean {
    if (Math.abs(nowUs - this.#sinceUs) >= ALLOWANCE_SECONDS * SECOND) {
      this.#sinceUs = nowUs;
      this.#used.clear();
    }
    const used = (this.#used.get(what) ?? 0) + amount;
    this.#used.set(what, used);
    return used <= ALLOWED[what];
  }
}
