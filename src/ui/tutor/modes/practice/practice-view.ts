/** The data that the screens show of a series of exercises. */

import type { Following } from '../course/text-page.ts';
import type { ExerciseMode, Mode } from '../lesson/mode.ts';

/** An exercise's place in its series. */
export interface SeriesPlace {
  /** The id of the series; see `ids.ts`. */
  readonly series: string;
  readonly mode: ExerciseMode;
  /** From 0. */
  readonly index: number;
  readonly count: number;
}

export interface SeriesMode extends Mode {
  readonly kind: 'exercise';
  readonly place: SeriesPlace;
  /** The exercise has no result yet, so opening a view such as the X-ray would count as help. */
  readonly areViewsHelp: boolean;
  /** On the last step: the next exercise or page. */
  readonly following?: Following;
}

const isInSeries = (mode: Mode): mode is SeriesMode => mode.kind === 'exercise';

/** @returns undefined for a lesson in any other mode */
export function seriesModeOf(lesson: { readonly mode: Mode } | undefined): SeriesMode | undefined {
  return lesson && isInSeries(lesson.mode) ? lesson.mode : undefined;
}
