/**
 * A round is a reconcile that writes more than a status. It lasts milliseconds, so the manager keeps the latest rounds of the workload
 * controllers and of the garbage collector for observers. No controller reads them.
 */
import type { Us } from '../../../../lib/units.ts';

export interface Rounds {
  /** `controller|key` → why the key is queued, until it is reconciled. */
  readonly triggers: Map<string, Trigger>;
  /** `controller|key` → its latest round, oldest first. */
  readonly latest: Map<string, Round>;
  count: number;
}

export interface Round {
  /** Counts from 1. A retry keeps the number of the round that failed. */
  readonly number: number;
  readonly atUs: Us;
  readonly controller: string;
  readonly key: string;
  /** Of the object that the key names. */
  readonly kind: string;
  readonly name: string;
  /** That object and its owners, upwards: `replicaset/default/web-5df`, `deployment/default/web`. */
  readonly lineage: readonly string[];
  /** Undefined if a timer queued the key. */
  readonly trigger: Trigger | undefined;
  /** The other keys that were queued or being reconciled. */
  readonly otherKeys: number;
  readonly finding: Finding;
  readonly action: Action;
  /** The writes of the action that succeeded, and the name of the last one's object. */
  written: number;
  writtenName: string;
  isOver: boolean;
  /** Why the action was not completed. `status` 0: no response. */
  failure: { readonly status: number; readonly message: string } | undefined;
}

/** The change in a cache that queued a key. */
export interface Trigger {
  readonly type:
    | 'listed'
    | 'added'
    | 'deleted'
    | 'scaled'
    | 'edited'
    | 'relabelled'
    | 'released'
    | 'adopted'
    | 'ended'
    | 'status';
  readonly kind: string;
  readonly name: string;
  /** By how much all changes since the key's last reconcile have changed the number of its pods. */
  readonly podsGained: number;
}

export type Finding =
  /** `found`: those of the active pods that it owns that still match its selector. */
  | { readonly of: 'pods'; readonly wanted: number; readonly found: number; readonly owned: number }
  /** A Deployment finds the `replicas` of its current ReplicaSet, and of the old ones. */
  | { readonly of: 'replicas'; readonly wanted: number; readonly found: number; readonly old: number }
  | { readonly of: 'deletedOwner' | 'orphanPolicy' };

/** The first writes of a round that are alike. */
export interface Action {
  readonly verb: 'create' | 'delete' | 'adopt' | 'release' | 'scale';
  readonly kind: string;
  readonly count: number;
  /** For `scale`. */
  readonly replicas?: { readonly from: number; readonly to: number };
}
