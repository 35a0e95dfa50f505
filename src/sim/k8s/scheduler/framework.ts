/**
 * The scheduling framework: the extension points at which plugins take part in scheduling a pod.
 * PreEnqueue → (queue) → PreFilter → Filter → [PostFilter when no node is feasible] → PreScore → Score → NormalizeScore → bind.
 * Filter plugins were formerly called *predicates*, Score plugins *priorities*.
 * @source staging/src/k8s.io/kube-scheduler/framework/interface.go, pkg/scheduler/framework/runtime/framework.go
 */
import type { ClusterCache } from './cache/cluster-cache.ts';
import type { NodeInfo, PodInfo } from './cache/node-info.ts';
import type { ClusterEvent, QueueingHint } from './queue/cluster-events.ts';
import type { Status } from './status.ts';

/** Feature gates of kube-scheduler that have an effect here. */
export interface FeatureGates {
  readonly TaintTolerationComparisonOperators: boolean;
  readonly StorageCapacityScoring: boolean;
  readonly VolumeLimitScaling: boolean;
  readonly DynamicResourceAllocation: boolean;
}

/** What a plugin can read during one scheduling cycle. */
export interface Cycle {
  readonly cluster: ClusterCache;
  readonly gates: FeatureGates;
  /** Current time, RFC 3339 in whole seconds. */
  readonly now: string;
  /** A random integer in [0, below). */
  random(below: number): number;
}

export type PreFilterResult<Filtering> =
  /** The plugin does not apply to this pod: its Filter does not run. */
  | { readonly kind: 'skip' }
  | { readonly kind: 'rejected'; readonly status: Status }
  /** `nodeNames`: only these nodes are filtered. */
  | { readonly kind: 'go'; readonly state: Filtering; readonly nodeNames?: ReadonlySet<string> };

export type PreScoreResult<Scoring> = { readonly kind: 'skip' } | { readonly kind: 'go'; readonly state: Scoring };

export interface PostFilterResult {
  /** New nominated node; '' clears it, undefined keeps it. */
  readonly nominatedNode?: string;
  readonly victims: readonly PodInfo[];
  /** Undefined: success, the plugin found victims to preempt. */
  readonly status?: Status;
  /** What a successful plugin adds to the pod's `FailedScheduling` event. */
  readonly message?: string;
}

/** The failed cycle, as PostFilter plugins see it. */
export interface FailedCycle {
  readonly cycle: Cycle;
  readonly pod: PodInfo;
  readonly statusOf: (node: string) => Status | undefined;
  /** True if the plugin's PreFilter ran before one rejected the pod. */
  hasPrepared(plugin: string): boolean;
  /** A copy of a node and its Filter states, to try out removing pods. */
  dryRun(node: NodeInfo): DryRun;
}

export interface DryRun {
  readonly node: NodeInfo;
  add(pod: PodInfo): void;
  remove(pod: PodInfo): void;
  filter(): Status | undefined;
}

/**
 * A scheduler plugin: pure functions of their arguments. `Filtering` and `Scoring` are the states that PreFilter and PreScore compute once
 * for all nodes.
 */
export interface Plugin<Filtering = unknown, Scoring = unknown> {
  readonly name: string;
  preEnqueue?(pod: PodInfo): Status | undefined;
  preFilter?(cycle: Cycle, pod: PodInfo): PreFilterResult<Filtering>;
  filter?(cycle: Cycle, pod: PodInfo, node: NodeInfo, state: Filtering): Status | undefined;
  /** Updates the state when a dry run adds a pod to a node or removes it. */
  addPod?(cycle: Cycle, pod: PodInfo, state: Filtering, other: PodInfo, node: NodeInfo): void;
  removePod?(cycle: Cycle, pod: PodInfo, state: Filtering, other: PodInfo, node: NodeInfo): void;
  cloneState?(state: Filtering): Filtering;
  postFilter?(failed: FailedCycle): PostFilterResult;
  preScore?(cycle: Cycle, pod: PodInfo, nodes: readonly NodeInfo[], filtering: Filtering): PreScoreResult<Scoring>;
  score?(cycle: Cycle, pod: PodInfo, node: NodeInfo, state: Scoring): number;
  /** Normalizes the raw scores to 0…100, in place, in the order of `nodes`. */
  normalize?(cycle: Cycle, pod: PodInfo, state: Scoring, nodes: readonly NodeInfo[], scores: number[]): void;
  /** Events that may make a pod schedulable after this plugin rejected it. */
  readonly events?: readonly EventWithHint[];
}

export interface EventWithHint {
  readonly kind: ClusterEvent['kind'];
  readonly actions: readonly ClusterEvent['action'][];
  /** Without a hint, every such event requeues the pod. */
  hint?(cycle: Cycle, pod: PodInfo, event: ClusterEvent): QueueingHint;
}

export const MAX_NODE_SCORE = 100;

/** Score × 100 / highest score; `reverse` inverts the result. @source plugins/helper/normalize_score.go */
export function normalizeByHighest(scores: number[], reverse: boolean): void {
  let highest = 0;
  for (const score of scores) if (score > highest) highest = score;
  for (let i = 0; i < scores.length; i++) {
    const share = highest === 0 ? 0 : Math.trunc((MAX_NODE_SCORE * (scores[i] ?? 0)) / highest);
    scores[i] = reverse ? MAX_NODE_SCORE - share : share;
  }
}
