/** Spaces the automatic saves of a cluster, so that they are not noticeable. */

/** In the long run, saving takes at most 1/20 of the time. */
const savingShare = 20;
/** Saves may get this far ahead of their share, so that each of a few quick commands is saved at once. */
const advanceMs = 1_000;

/** Interval for saving changes made outside the tutor's shell, such as by the user's own kubectl. */
export const saveEveryMs = 30_000;
/** Interval for trying again after a save has failed. */
export const saveAgainMs = 3_000;

export class SavePace {
  #savedAtMs = 0;
  /** When the saves so far are within their share again. */
  #evenAtMs = 0;

  get sinceSaveMs(): number {
    return performance.now() - this.#savedAtMs;
  }

  get allowsSave(): boolean {
    return performance.now() + advanceMs * savingShare > this.#evenAtMs;
  }

  measure<Result>(save: () => Result): Result {
    const startMs = performance.now();
    const result = save();
    this.#savedAtMs = performance.now();
    this.#evenAtMs = Math.max(startMs, this.#evenAtMs) + (this.#savedAtMs - startMs) * savingShare;
    return result;
  }
}
