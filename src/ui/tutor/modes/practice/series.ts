/** A series of exercises: which exercise comes next, and the pages before and after them. */

import type { Attempt } from '../../../../lessons/skills/attempt.ts';
import type { PlannedExercise } from '../../../../lessons/skills/day.ts';
import type { OnPreview } from '../../../../lessons/texts/preview.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { TextPageView } from '../course/text-page.ts';
import type { ExerciseMode } from '../lesson/mode.ts';

export interface Page extends Pick<TextPageView, 'choices' | 'following' | 'title'> {
  /** Markdown. */
  readonly paragraphs: readonly string[];
}

export type PageIn = (language: Language) => Page;

/** `done` has the results of this series so far, and `unproved` the ids of the exercises to pass over. */
export interface Series {
  readonly mode: ExerciseMode;
  readonly opening?: PageIn;
  /** Whether the end of an exercise leads to the lesson that explains it. */
  readonly leadsToLessons: boolean;
  /** @returns undefined when the series is over */
  next(done: readonly Attempt[], unproved: ReadonlySet<string>): PlannedExercise | undefined;
  count(done: readonly Attempt[], unproved: ReadonlySet<string>): number;
  /** @returns how the result counted, Markdown */
  counted(result: Attempt, language: Language): string;
  /** Called after each exercise, to save the conclusions from the results. */
  keep?(done: readonly Attempt[]): void;
  lastPage(done: readonly Attempt[]): PageIn;
}

export interface SeriesRequest {
  /** The learner comes from an exercise or page of this series. Otherwise it continues from the saved results, or is planned anew. */
  readonly isContinued: boolean;
  readonly language: Language;
  /** @returns a cluster for the prompt below a page that comes before any exercise */
  cluster(): ClusterProvider;
  /** Called with what can be read of an exercise that is not prepared yet. */
  readonly onPreview?: OnPreview;
}
