/** A series of exercises: which one comes next, and what is said before and after them. */
import type { Attempt } from '../../../lessons/skills/attempt.ts';
import type { PlannedExercise } from '../../../lessons/skills/day.ts';
import type { Language } from '../text/language.ts';
import type { PageIn } from './page-run.ts';

/** `done` has the results of this series so far, and `unproved` the ids of the exercises to pass over. */
export interface Series {
  readonly opening?: PageIn;
  /** Whether the end of an exercise leads to the lesson that explains it. */
  readonly leadsToLessons: boolean;
  /** @returns undefined when the series is over */
  next(done: readonly Attempt[], unproved: ReadonlySet<string>): PlannedExercise | undefined;
  count(done: readonly Attempt[], unproved: ReadonlySet<string>): number;
  /** @returns how the result counted, Markdown */
  counted(result: Attempt, language: Language): string;
  /** Saves what follows from the results, after each of them. */
  keep?(done: readonly Attempt[]): void;
  lastPage(done: readonly Attempt[]): PageIn;
}
