/** What a follower's lesson and cluster know of the speaker. */

/** The moment of the speaker's cluster that the room sees. */
export interface SpeakerMoment {
  readonly atUs: number;
  /** Number of inputs before it. */
  readonly inputs: number;
  /** Number of events before it. The time is not enough, because a cluster can stop between two events of the same microsecond. */
  readonly steps: number;
  readonly isPaused: boolean;
}

export interface Leader {
  /** @returns undefined while the follower's cluster runs on its own. `inputs` are all logged inputs, as JSON */
  cluster(): { readonly moment: SpeakerMoment; readonly inputs: readonly string[] } | undefined;
  /** @returns the step at which the follower's lesson belongs; undefined if the speaker is not presenting this lesson */
  step(): number | undefined;
  /** The follower has changed the cluster. */
  onOwnChange(): void;
}
