/** What the coach knows about a line that has run, and what it answers. */
import type { Language } from '../../../../sim/lib/language.ts';
import type { Policy } from '../../core/policy.ts';
import type { Advice } from './advice.ts';
import type { Evidence } from './evidence.ts';
import type { Course } from './how-to/course.ts';

export interface Situation extends Evidence {
  readonly policy: Policy;
  readonly language: Language;
  /** `hint` has something to say. */
  readonly hasHints: boolean;
  /** The options of the open question, in the order shown. */
  readonly options: readonly string[];
  readonly course?: Course;
}

/** The meaning of an error or a state. */
export interface Explanation extends Advice {
  /** That of a state is saved in the learner's progress, because it is explained only once. */
  readonly id: string;
}
