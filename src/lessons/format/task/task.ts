/** A task: a cluster to start in, and work to do there. Lessons, exercises, exam tasks and incidents all set one. */
import type { Fault } from '../../../sim/cluster/world.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { Forbidden, Goal, Hint, WeakFix } from './goal.ts';
import type { Rulings } from './rulings.ts';

/** The values of its placeholders are drawn already, see values.ts. */
export interface Task extends Start, Work {
  /** Ids of the skills that it trains. */
  readonly skills: readonly string[];
  /** The namespace to work in, if the task has one of its own. */
  readonly namespace?: string | undefined;
}

/** Commands, as a learner types them. */
export type Fix = readonly string[];

/** The goals that the learner has to meet, with their hints and the fixes that prove them. */
export interface Work {
  readonly goals: Readonly<Record<string, Goal>>;
  /** The learner is shown the first solution. */
  readonly solutions: readonly Fix[];
  readonly hints?: readonly Hint[] | undefined;
  /** Wrong fixes, which must not pass. */
  readonly decoys?: readonly Fix[] | undefined;
  readonly weak?: readonly WeakFix[] | undefined;
  readonly forbid?: readonly Forbidden[] | undefined;
  readonly shortCuts?: Rulings | undefined;
}

/** The cluster in which a task begins. `start/set-up.ts` builds it. */
export interface Start {
  readonly id: string;
  readonly world: TaskWorld;
  /** Many tasks begin in the same `world`, so it is built once or read from a snapshot, and then copied. */
  readonly isWorldShared?: boolean;
  /** The changes are made in `world`, in this order. */
  readonly changes?: readonly Change[];
  /** The learner gives etcdctl its certificates, as on a real node. The commands of lessons and of most exercises rely on `ETCDCTL_*`. */
  readonly lacksEtcdctlSettings?: boolean;
}

/** The part of a start that a snapshot can hold. Saved lessons contain the hash of its JSON, so its fields keep their names and their order. */
export interface TaskWorld {
  readonly cluster: string;
  /** Id of the lesson whose world this one includes. */
  readonly after?: string | undefined;
  readonly seed: number;
  /** Wall-clock time when the manifests are applied, see `texts/backstory-clock.ts`. */
  readonly clock?: string | undefined;
  /** Contents of the manifest files, in order. */
  readonly manifests: readonly { readonly name: string; readonly text: string }[];
  /** Files on the learner's laptop: name → text. */
  readonly files: Readonly<Record<string, string>>;
  /** Virtual seconds to wait before the timeline starts, and again after its last entry. */
  readonly settleSeconds: number;
  /** The backstory: `world.breaks` in `lesson.yaml`. */
  readonly timeline: readonly TimelineEntry[];
}

export interface TimelineEntry {
  /** Seconds after the manifests have settled. */
  readonly atSeconds: number;
  /** Wall-clock time of the entry; the machines are suspended until then. */
  readonly clock?: string | undefined;
  readonly fault?: Fault | undefined;
  /** Alternative to `fault`: a command, run on the laptop. It may fail. */
  readonly run?: string | undefined;
}

/** A script on the laptop that must succeed. */
export interface Change {
  readonly script: string;
  /** The line that the change log shows for this change. */
  readonly log?: LocalizedText | undefined;
  /** How long the machines are suspended before the script runs. */
  readonly minutesBefore?: number;
  /** How long the cluster runs after the script. */
  readonly waitSeconds?: number;
}

/** A cluster as it boots. */
export function emptyWorld(cluster: string, seed: number): TaskWorld {
  return { cluster, seed, manifests: [], files: {}, settleSeconds: 0, timeline: [] };
}

export function withClusterSeed<T extends Start>(task: T, seed: number): T {
  return { ...task, world: { ...task.world, seed } };
}
