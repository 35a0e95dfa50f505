/** The record of a solved lesson. `skills/` schedules the reviews. */

export interface Success {
  readonly done: boolean;
  /** Seeds with which it was solved unaided. */
  readonly unaided: readonly number[];
  /** Plays in a row that were solved unaided. */
  readonly streak?: number | undefined;
  /** RFC 3339. */
  readonly finishedAt?: string | undefined;
}

/** Updates the record after another success. */
export function afterSuccess(before: Success | undefined, seed: number, isUnaided: boolean, at: string): Success {
  const { unaided = [], streak = unaided.length } = before ?? {};
  return {
    done: true,
    unaided: isUnaided && !unaided.includes(seed) ? [...unaided, seed] : unaided,
    streak: isUnaided ? streak + 1 : 0,
    finishedAt: at,
  };
}
