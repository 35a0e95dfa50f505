/** What a cluster's views may reveal. */

/** Limits what the cluster views may say during a lesson. */
export interface TaskView {
  /** The learner has not named a suspect yet, so show only what any dashboard would. */
  readonly isSecret: boolean;
  /** A goal is not met: do not say that all is well, even if all components are healthy. */
  readonly isOpen: boolean;
}
