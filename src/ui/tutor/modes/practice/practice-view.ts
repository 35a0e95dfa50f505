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

/** The lesson or series that Enter opens at the end, and the words that offer it. */
export interface Following {
  readonly id: string;
  readonly title: string;
}

/** A page of text before or after the exercises, or at the end of a chapter. */
export interface TextPageView {
  readonly series: string;
  readonly title: string;
  /** Markdown. */
  readonly text: string;
  /** The ways to go on, if there are several. A digit opens one. */
  readonly choices?: { readonly question: string; readonly options: readonly Following[] } | undefined;
  /** Without it, Enter leads to the list of lessons. */
  readonly following?: Following | undefined;
}
