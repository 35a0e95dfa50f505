/** The answer of `why` as the screens show it. */

/** A line of the explanation from a symptom to its root cause. */
export interface WhyLineView {
  /** 0 for the symptom; its cause is below, one level deeper. */
  readonly depth: number;
  readonly text: string;
  /** Time of the action, if it was one. */
  readonly atUs: number | undefined;
  readonly isRoot: boolean;
  /** The real command that shows it. */
  readonly command?: string;
  /** Set for a step of a request. */
  readonly hop?: { readonly isOk: boolean };
}

export interface WhyAnswer {
  /** Of its subject; '' for the whole cluster. */
  readonly name: string;
  /** Reading them does the work. Undefined stands between two pieces of it, where the reader may pause or stop. */
  readonly lines: Iterable<WhyLineView | undefined>;
}
