/** The last scheduling decisions, for display: why each node was rejected, and the scores each plugin gave the others. Limited in number and size. */

import type { Us } from '../../lib/units.ts';
import type { ClusterCache } from './cache/cluster-cache.ts';
import { type Loads, loadsOf } from './node-loads.ts';
import type { QueuedPod } from './queue/scheduling-queue.ts';
import type { Decision } from './scheduling-cycle.machine.ts';
import type { Scores } from './scoring.ts';

export interface DecisionRecord {
  readonly atUs: Us;
  /** `namespace/name` */
  readonly pod: string;
  readonly attempt: number;
  /** The chosen node; '' = none. */
  readonly node: string;
  /** Filter plugins in order. A node that is neither rejected nor feasible was not checked. */
  readonly filters: readonly string[];
  /** Filter plugins whose PreFilter returned Skip for this pod. */
  readonly skipped: readonly string[];
  /** Node → the plugin that rejected it and its reasons; all plugins before it accepted the node. */
  readonly rejected: ReadonlyMap<string, { readonly plugin: string; readonly reasons: readonly string[] }>;
  readonly feasible: readonly string[];
  /** Scores of the feasible nodes, in their order; undefined with fewer than two. */
  readonly scores: Scores | undefined;
  readonly message: string;
  readonly nominatedNode: string;
  /** `namespace/name` */
  readonly victims: readonly string[];
  /** Sessions of earlier releases have neither this nor `loads`. */
  readonly uid?: string;
  /** Of the feasible nodes, and then of the rejected ones. */
  readonly loads?: Loads;
}

const MAX_DECISIONS = 32;
const MAX_NODES = 128;

export function recordDecision(
  records: DecisionRecord[],
  atUs: Us,
  pod: QueuedPod,
  decision: Decision,
  cluster: ClusterCache,
): void {
  const rejected = new Map<string, { plugin: string; reasons: readonly string[] }>();
  for (const [node, { plugin, reasons }] of decision.statuses) {
    if (rejected.size === MAX_NODES) break;
    rejected.set(node, { plugin, reasons });
  }
  records.push(
    Object.freeze({
      atUs,
      pod: pod.info.name,
      attempt: pod.attempts,
      node: decision.node,
      filters: decision.filters,
      skipped: [...decision.skipped],
      rejected,
      feasible: decision.feasible,
      scores: decision.scores,
      message: decision.message,
      nominatedNode: decision.nominatedNode ?? '',
      victims: decision.victims.map(({ name }) => name),
      uid: pod.key,
      loads: loadsOf(cluster, pod.info, [...decision.feasible, ...rejected.keys()], rejected.values()),
    }),
  );
  if (records.length > MAX_DECISIONS) records.shift();
}
