import type { Frame, PodTile, Some, Statement } from '../frame.ts';

export interface SchedulerCloseUp extends Frame {
  readonly of: 'scheduler';
  /** Why the scheduler does not work. */
  readonly trouble: Statement | undefined;
  readonly pod: ScheduledPod | undefined;
  /** Stands above the verdicts: their titles, or what has become of the pod. */
  readonly status: Statement;
  /** Takes the place of the verdicts if there are none. */
  readonly explanation: string;
  /** How old the verdicts are; empty while they are new. */
  readonly age: string;
  /** Nodes with the same verdict: those without one, the refused ones in the order of the filters, and those that fit. */
  readonly groups: readonly NodeGroup[];
  readonly choice: Choice | undefined;
  /** Those that gave points. The one that has decided is the last. */
  readonly plugins: readonly { readonly name: string; readonly about: string }[];
  readonly queue: Some<PodTile>;
  readonly labels: Readonly<Record<'requested' | 'own' | 'free' | 'queue' | 'various', string>>;
  /** The part that acts in a step of a replay. The parts after it are not drawn yet. */
  readonly step?: Step;
}

export type Step = { readonly at: 'queue' | 'score' | 'choice' } | { readonly at: 'filter'; readonly order: number };

interface ScheduledPod extends PodTile {
  readonly name: string;
  /** `web-…-jw7zc` */
  readonly shortName: string;
  /** The name of its workload. */
  readonly owner: string;
  /** `requests 1.5 CPU` */
  readonly asks: string;
  /** `1.5 CPU` */
  readonly amount: string;
}

export interface NodeGroup {
  readonly verdict: Verdict | undefined;
  /** The best or the emptiest first. */
  readonly nodes: Some<NodeFacts>;
}

export interface Verdict {
  readonly fits: boolean;
  /** The number of filters that the nodes have passed. */
  readonly order: number;
  readonly plugin: string;
  /** In the scheduler's own words. */
  readonly reasons: readonly string[];
  /** The longest wording first. */
  readonly why: readonly string[];
}

export interface NodeFacts {
  readonly name: string;
  readonly load: Load | undefined;
  /** The other pods of the same workload that are on the node now. */
  readonly replicas: Some<PodTile>;
  /** In the order of `plugins`. */
  readonly scores: readonly number[];
  /** Undefined unless several nodes fit. */
  readonly total: number | undefined;
}

/** Beside a verdict, these are the numbers that the scheduler judged by. */
export interface Load {
  /** By the other pods. */
  readonly requested: number;
  readonly own: number;
  readonly allocatable: number;
  /** `3+1.5 of 4` */
  readonly text: string;
  /** The node's requests now, if other pods have come or gone since. The longest wording first. */
  readonly now: readonly string[];
}

/** The node that the pod has, or is meant to get. */
export interface Choice extends Statement {
  readonly node: string;
  readonly isBound: boolean;
  readonly because: string;
}
