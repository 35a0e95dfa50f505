/** What the coach knows about a line that has run, and what it answers. */
import type { Policy } from '../policy.ts';
import type { Language } from '../text/language.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import type { Place } from './place.ts';
import { coachEnglish } from './words-en.ts';
import { coachSpanish } from './words-es.ts';

export interface Situation {
  readonly line: string;
  /** Without colours. */
  readonly output: string;
  readonly hasFailed: boolean;
  /** Where the line was typed. */
  readonly place: Place;
  readonly policy: Policy;
  readonly language: Language;
  readonly cluster: ClusterFacts;
  /** The learner is to find a cause, so no remark may say which objects exist, or where. */
  readonly isSecret: boolean;
  /** `hint` has something to say. */
  readonly hasHints: boolean;
  /** The options of the open question, in the order shown. */
  readonly options: readonly string[];
}

/** Something that is explained only once. */
export interface Explanation {
  /** Saved in the learner's progress. */
  readonly id: string;
  readonly markdown: string;
}

export const coachWords: Readonly<Record<Language, typeof coachEnglish>> = { en: coachEnglish, es: coachSpanish };
