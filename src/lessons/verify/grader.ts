/** The inputs of a task's proof: the cluster in which the learner arrives, and the rules by which fixes are graded. */
import type { World } from '../../sim/cluster/world.ts';
import type { Fix } from '../format/task/task.ts';
import type { Prepared } from '../start/prepare.ts';

/** The cluster in which a learner arrives at a task. */
export interface Arrival {
  /** The proof only copies this world. */
  readonly start: World;
  /** Where the first solution runs, if later steps build on it; otherwise it runs in a copy. */
  readonly first?: Prepared;
  copy(): Promise<Prepared>;
  /** Runs a fix. @returns its errors, for reports; '' if no command failed */
  type(prepared: Prepared, fix: Fix): Promise<string>;
}

export interface GradedSolution {
  readonly areGoalsMet: boolean;
  /** Why it does not pass; undefined if it does. */
  readonly problem: string | undefined;
}

/** The tutor watches the goals as time passes, an exam grades the final state, and an incident has its judge. */
export interface Grader {
  /** The names of the checks, which `verify --json` prints. `passes` follows "solution 1", and `fails` follows "decoy 1". */
  readonly names: { readonly start: string; readonly idle: string; readonly passes: string; readonly fails: string };
  /** @returns why the task is not open at its start; undefined if it is */
  problemAtStart(): Promise<string | undefined>;
  /** The same after some time in which nobody does anything. */
  problemWhenIdle(): Promise<string | undefined>;
  /** @param errors  from typing the solution */
  gradeSolution(prepared: Prepared, errors: string): Promise<GradedSolution>;
  acceptsDecoy(decoy: Fix): Promise<boolean>;
  /** Grades a fix that the general checks have derived, see `GeneralTrial`. */
  objection(world: World, typed: Fix, isRight: boolean): Promise<string | undefined>;
  /** The learner never sees a remark on a short cut, as in an exam. */
  readonly hidesRemarks?: boolean | undefined;
  /** Absent if a repair need not survive a restart. @param solved  it is only copied */
  readonly problemAfterRestart?: ((solved: World) => Promise<string | undefined>) | undefined;
}

/** @returns a copy of the start in which this fix has run */
export async function afterFix(arrival: Arrival, fix: Fix): Promise<Prepared> {
  const prepared = await arrival.copy();
  // This copy is never rewound, so it needs no keyframes.
  prepared.world.stopKeyframes();
  await arrival.type(prepared, fix);
  return prepared;
}
