/** The clusters between which a lesson's timeline switches, and the screen that shows one of them. */
import type { World } from '../../../sim/cluster/world.ts';
import type { ClusterMoment } from '../rewinds.ts';

export interface TypedAt extends ClusterMoment {
  readonly line: string;
}

/** What `undo` and `slowly` need beside a cluster. A screen may add fields of its own. */
export interface Past {
  readonly commands: readonly TypedAt[];
}

/** A cluster that stands still until it is shown. */
export interface Branch {
  readonly world: World;
  readonly past: Past;
}

/** The learner's last experiment, which `undo` brings back. */
export interface KeptExperiment extends Branch {
  /** The time of the last change in the lesson's cluster when the experiment was left. `undo` takes back later changes first. */
  readonly afterUs: number;
}

/** Holds the cluster that the learner sees and types into. */
export interface Stage {
  past(): Past;
  /**
   * Continues in this branch, whose past may reach beyond its cluster.
   * @param typedSince  the texts that the learner has written after this many inputs come along
   * @returns           the paths of the copies that were made of them
   */
  show(branch: Branch, typedSince?: number): readonly string[];
}

export function momentOf({ inputCount, now }: World): ClusterMoment {
  return { atUs: now, inputs: inputCount };
}

/** @returns the number of inputs up to which both worlds have the same history */
export function sharedInputs(one: World, other: World): number {
  const first = Math.max(one.forgotten?.count ?? 0, other.forgotten?.count ?? 0);
  const [own, others] = [one.inputsSince(first), other.inputsSince(first)];
  const index = own.findIndex(({ at, step }, each) => others[each]?.at !== at || others[each].step !== step);
  return first + (index < 0 ? own.length : index);
}
