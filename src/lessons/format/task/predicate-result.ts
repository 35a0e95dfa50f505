/** What the check of a predicate returns. A lack is the sentence that says what an unmet goal still misses. */
import type { LocalizedText } from '../../texts/localized-text.ts';

export interface LackTexts {
  /** The symptom. It names no field, file or value that the learner has to find. */
  readonly detail: LocalizedText;
  /** The actual state, such as a field and its value; absent if the symptom says it all. */
  readonly found?: LocalizedText | undefined;
  /** The actual and the expected state, for a task that dictates the value; absent if `found` says it all. */
  readonly compared?: LocalizedText | undefined;
  /** For the review of a graded task, so it may give the answer or the cause away; absent if `compared` says it all. */
  readonly explained?: LocalizedText | undefined;
}

/** An HTTP status, or how else the request of a goal has ended. */
export type RequestOutcome = number | 'noAnswer' | 'refused' | 'unknownName' | 'wrongPage';

/** The judge of an incident is still trying the repair, or has refused it. */
export type RepairStatus = 'trying' | 'refused';

/** The texts are only for showing. Code decides by the other fields. */
export interface Lack extends LackTexts {
  /** How the goal's request has ended. Saved goals have it from 1.3.0 on, so its values keep their names. */
  readonly outcome?: RequestOutcome | undefined;
  /** Only in an incident. Saved goals have it from 1.3.0 on, so its values keep their names. */
  readonly repair?: RepairStatus | undefined;
}

export interface PredicateResult extends Lack {
  readonly met: boolean;
}
