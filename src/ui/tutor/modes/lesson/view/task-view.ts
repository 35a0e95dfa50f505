/** Types of a lesson's questions, goals and verdicts on screen. */

export interface GoalView {
  readonly text: string;
  /** `kept`: it has been true from the start and must stay true. */
  readonly state: 'holding' | 'kept' | 'met' | 'open';
  /** The state that is found instead of the goal, or how long the goal must still hold; may be empty. */
  readonly detail: string;
  /** Why the learner's fix leaves the sentence false, Markdown. Only for an open goal. */
  readonly reason?: string | undefined;
  /** Seconds until it will be met without further action, if that is predicted. */
  readonly comesInSeconds?: number;
  /** Set during a long check, whose progress `detail` then tells. */
  readonly checkedPercent?: number;
}

export interface QuestionView {
  /** In the order to show. `place`: the option's index in `lesson.yaml`, which is the same for every seed. */
  readonly options: readonly { readonly id: string; readonly text: string; readonly place?: number }[];
  readonly chosen: string | undefined;
  /** The right answer; undefined until it may be shown. */
  readonly answer: string | undefined;
  /** Why the chosen option is wrong, if the lesson says so. */
  readonly reply?: string | undefined;
  /** The question can be answered now: for the first time, or again while no output has decided a hypothesis. */
  readonly isOpen: boolean;
  /** For a hypothesis, the output line that supports the answer, empty if there is none yet. Undefined for a prediction. */
  readonly seen: string | undefined;
}

/** Whether an answer at an earlier step was right. */
export interface VerdictView {
  /** Index of the question's step. */
  readonly step?: number;
  /** Index of the step that shows the outcome. Undefined if the learner has not seen it there. */
  readonly shownAt?: number;
  /** True for a prediction with an experiment, false for a hypothesis or a question for thought. */
  readonly isPrediction: boolean;
  readonly chosen: string;
  readonly answer: string;
  readonly isRight: boolean;
  /** Why the chosen option is wrong, if the lesson says so. */
  readonly reply?: string | undefined;
  /** The output line that shows it; may be empty. */
  readonly seen: string;
  /** The question, Markdown, if the learner has read other steps since. */
  readonly question?: string | undefined;
  /** Why a prediction gets no mark. The answer is then what happens in the lesson's script. */
  readonly unmarked?: 'overtaken' | 'untried' | undefined;
}
