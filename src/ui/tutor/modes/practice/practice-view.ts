/** The data that the screens show of a series of exercises. */

/** The names of the policies under which an exercise is played. */
export type ExerciseMode = 'exercise' | 'placement';

/** An exercise's place in its series. */
export interface SeriesPlace {
  /** The id of the series; see `ids.ts`. */
  readonly series: string;
  readonly mode: ExerciseMode;
  /** From 0. */
  readonly index: number;
  readonly count: number;
}
