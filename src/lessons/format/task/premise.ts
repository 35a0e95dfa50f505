/** A premise is what the text of a step assumes about the cluster. */
import type { Predicate } from './goal.ts';

export interface Premise {
  readonly holds: readonly Predicate[];
  /** None of these may hold. */
  readonly not: readonly Predicate[];
}
