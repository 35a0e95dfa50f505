/** What the screen of a lesson shows in addition while it belongs to a series of exercises. */

export interface PracticeView {
  /** The id of the series; see `ids.ts`. */
  readonly series: string;
  /** The exercise's place in the series, from 0. Absent on the pages before and after the exercises. */
  readonly place?: { readonly index: number; readonly count: number };
  /** The exercise has not reached its last step. */
  readonly canSkip: boolean;
  /** On the last step of an exercise: the id of the lesson that explains it. */
  readonly explainedBy?: string | undefined;
  /** What Enter opens at the end, with the words for that. Without it, Enter leads to the list of lessons. */
  readonly following?: { readonly id: string; readonly title: string } | undefined;
}
