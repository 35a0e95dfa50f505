/** Reads the scheduler's last decisions, with the result of every filter and score for every node. */

import type { DecisionRecord } from '../../k8s/scheduler/decision-record.ts';
import type { Scheduler } from '../../k8s/scheduler/memory.ts';
import type { KernelState } from '../../kernel/state.ts';

export interface DecisionsTab {
  readonly tab: 'decisions';
  /** Newest first. */
  readonly decisions: readonly DecisionView[];
}

export interface DecisionView {
  readonly atUs: number;
  /** `namespace/name` */
  readonly pod: string;
  readonly attempt: number;
  /** Empty if the pod was not scheduled. */
  readonly node: string;
  /** Filters that were not skipped for this pod, in order of execution. */
  readonly filters: readonly string[];
  readonly scorers: readonly string[];
  /** Best first, then the rejected ones. */
  readonly nodes: readonly NodeVerdict[];
  /** Message of the pod's Event; empty if it was scheduled. */
  readonly message: string;
  readonly nominatedNode: string;
  readonly victims: readonly string[];
}

export interface NodeVerdict {
  readonly name: string;
  /** Number of filters passed before the first rejection. */
  readonly passed: number;
  /** The rejection; undefined if all filters passed. */
  readonly refusal: { readonly plugin: string; readonly reasons: readonly string[] } | undefined;
  /** Weighted scores in the order of `scorers`; empty if only one node was left. */
  readonly scores: readonly number[];
  readonly total: number | undefined;
}

/**
 * @param host  machine of the scheduler; undefined for all, as only one leads at a time
 * @param pod   `namespace/name`; undefined for all pods
 */
export function decisionsTabOf(state: KernelState, host?: string, pod?: string): DecisionsTab {
  const records: DecisionRecord[] = [];
  for (const process of state.processes.values()) {
    if (process.program !== 'kube-scheduler' || (host !== undefined && process.host !== host)) continue;
    records.push(...(process.memory as Scheduler).decisions);
  }
  const wanted = records.filter((record) => pod === undefined || record.pod === pod);
  return { tab: 'decisions', decisions: wanted.sort((a, b) => b.atUs - a.atUs).map(viewOf) };
}

/** Cached views; records are immutable. */
const views = new WeakMap<DecisionRecord, DecisionView>();

function viewOf(record: DecisionRecord): DecisionView {
  let view = views.get(record);
  if (!view) {
    view = readRecord(record);
    views.set(record, view);
  }
  return view;
}

function readRecord(record: DecisionRecord): DecisionView {
  const { atUs, pod, attempt, node, scores, message, nominatedNode, victims } = record;
  const filters = record.filters.filter((plugin) => !record.skipped.includes(plugin));
  const taken = record.feasible.map((name, i) => ({
    name,
    passed: filters.length,
    refusal: undefined,
    scores: scores?.columns.map((column) => column[i] ?? 0) ?? [],
    total: scores?.totals[i],
  }));
  const refused = [...record.rejected].map(([name, refusal]) => ({
    name,
    passed: Math.max(0, filters.indexOf(refusal.plugin)),
    refusal,
    scores: [],
    total: undefined,
  }));
  taken.sort((a, b) => Number(b.name === node) - Number(a.name === node) || (b.total ?? 0) - (a.total ?? 0));
  const scorers = scores?.plugins ?? [];
  return { atUs, pod, attempt, node, filters, scorers, nodes: [...taken, ...refused], message, nominatedNode, victims };
}
