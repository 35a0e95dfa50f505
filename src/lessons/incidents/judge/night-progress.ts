/** Estimates how much of a night is done, from simulated time. The share also rises in a step that takes longer than usual. */

export class NightProgress {
  readonly #laterSteps: number[];
  #passedSeconds = 0;
  #leftInStepSeconds = 0;

  /** @param usualSeconds  of each step */
  constructor(usualSeconds: readonly number[]) {
    this.#laterSteps = [...usualSeconds];
  }

  beginStep(): void {
    this.#leftInStepSeconds = this.#laterSteps.shift() ?? 0;
  }

  /** @returns the share that is done after these further seconds. It stays below 1, because the step may go on */
  advance(seconds: number): number {
    this.#passedSeconds += seconds;
    this.#leftInStepSeconds = Math.max(1, this.#leftInStepSeconds - seconds);
    const leftSeconds = this.#laterSteps.reduce((sum, each) => sum + each, this.#leftInStepSeconds);
    return this.#passedSeconds / (this.#passedSeconds + leftSeconds);
  }
}
