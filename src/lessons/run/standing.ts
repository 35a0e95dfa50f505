/** How the learner's cluster stood towards what each step expects. It is part of a run's state. */

export type Difference =
  | { readonly kind: 'premise'; readonly name: string }
  /** The step's task was solved before the learner had acted in the step. */
  | { readonly kind: 'ahead' };

export interface Standing {
  /** It stays after the learner has gone on, because a bet that was decided in another cluster gets no mark. */
  readonly difference?: Difference | undefined;
  /** The learner has begun the step's work, which may make its premise false. */
  readonly isBegun?: boolean | undefined;
  /** The difference came after the step had shown the outcome of a bet, which keeps its mark. */
  readonly isLate?: boolean | undefined;
}

/** By the id of the step. */
export type Standings = Readonly<Record<string, Standing>>;

interface RunWithStandings {
  readonly lesson: { readonly steps: readonly { readonly id: string }[] };
  readonly state: { readonly standings?: Standings | undefined };
}

/** @param index  of a step */
export function standingAt({ lesson, state }: RunWithStandings, index: number): Standing {
  return state.standings?.[lesson.steps[index]?.id ?? ''] ?? {};
}
