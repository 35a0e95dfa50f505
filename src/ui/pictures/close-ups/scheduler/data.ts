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
  /** Those that gave points. The one that has decided is the last, and those that gave all nodes the same come first. */
  readonly plugins: readonly { readonly name: string; readonly about: string; readonly differs: boolean }[];
  /** All pods without a node, the pod in focus first. */
  readonly queue: Some<PodBlock>;
  /** One CPU, one Gi or one pod, in the units of a `Load`. */
  readonly unit: number;
  readonly labels: Readonly<Record<'legend' | 'queue' | 'points' | 'same' | 'earlier' | 'various' | 'wants', string>>;
  /** The part that acts in a step of a replay. The parts after it are not drawn yet. */
  readonly step?: Step;
}

export type Step = { readonly at: 'queue' | 'score' | 'choice' } | { readonly at: 'filter'; readonly order: number };

interface ScheduledPod extends PodTile {
  readonly name: string;
  /** `web-…-jw7zc` */
  readonly shortName: string;
  readonly isBound: boolean;
  /** `requests 1.5 CPU` */
  readonly asks: string;
  /** `1.5 CPU` */
  readonly amount: string;
  /** In the units of a `Load`. */
  readonly request: number;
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

export interface NodeFacts extends NodeNow {
  readonly name: string;
  /** `1.5 CPU free`, `kept for urgent`: what the filter saw, if it found too little room. Otherwise empty. */
  readonly free: string;
  /** The node has changed since its verdict, which the scheduler might not repeat. */
  readonly hasChanged: boolean;
  /** In the order of `plugins`. */
  readonly scores: readonly number[];
  /** Undefined unless several nodes fit. */
  readonly total: number | undefined;
}

/** The node at present, whatever the scheduler has decided earlier. */
export interface NodeNow {
  readonly load: Load;
  /** From the bottom up. Their amounts add up to the load. */
  readonly blocks: readonly PodBlock[];
  /** Pods of the workload in focus that request nothing, and so have no block. */
  readonly weightless: Some<PodTile>;
  /** Why the node gets no ordinary pod. It is `broken` if the node is dead. */
  readonly mark: Statement | undefined;
}

/** What the pods of a node request of one resource. CPU is in millicores, and everything else in whole units. */
export interface Load {
  readonly requested: number;
  readonly allocatable: number;
  /** `4.5/6 CPU` */
  readonly text: string;
}

/** A pod, as large as its request. */
export interface PodBlock {
  /** The id of the pod's tile; empty if the block sums up several pods. */
  readonly id: string;
  /** The name of its workload, or else its own. */
  readonly label: string;
  readonly amount: number;
  /** It belongs to the workload of the pod in focus. */
  readonly isOwn: boolean;
  readonly isLeaving: boolean;
}

/** The node that the pod has, or is meant to get. */
export interface Choice extends Statement {
  readonly node: string;
  readonly isBound: boolean;
  readonly because: string;
}
