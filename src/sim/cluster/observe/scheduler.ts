/** The scheduler's decisions, with the result of every filter and score for every node: those that it has made, and those that it would make. */

import type { KubeObject, Pod } from '../../k8s/api/types.ts';
import { defaultConfiguration, resolveConfiguration } from '../../k8s/scheduler/configuration.ts';
import { parseConfiguration } from '../../k8s/scheduler/configuration-file.ts';
import type { DecisionRecord } from '../../k8s/scheduler/decision-record.ts';
import { type Explanation, explain, snapshotOf } from '../../k8s/scheduler/explain.ts';
import { lackingResources } from '../../k8s/scheduler/node-loads.ts';
import type { NodeResourcesFitArgs } from '../../k8s/scheduler/plugins/node-resources-fit.ts';
import type { KernelState } from '../../kernel/state.ts';
import { type ProcessOf, processesRunning } from './processes.ts';

export type { DecisionRecord, Explanation };
export { lackingResources };

export interface DecisionsView {
  readonly kind: 'decisions';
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
  readonly nodes: readonly NodeRating[];
  /** Message of the pod's Event; empty if it was scheduled. */
  readonly message: string;
  readonly nominatedNode: string;
  readonly victims: readonly string[];
}

export interface NodeRating {
  readonly name: string;
  /** Number of filters passed before the first rejection. */
  readonly passed: number;
  /** The rejection; undefined if all filters passed. */
  readonly refusal: { readonly plugin: string; readonly reasons: readonly string[] } | undefined;
  /** Weighted scores in the order of `scorers`; empty if only one node was left. */
  readonly scores: readonly number[];
  readonly total: number | undefined;
}

/** The last decisions of each scheduler, oldest first. */
export function decisionsOf(state: KernelState, host?: string): DecisionRecord[] {
  return processesRunning(state, 'kube-scheduler')
    .filter((process) => host === undefined || process.host === host)
    .flatMap(({ memory }) => memory.decisions);
}

/**
 * @param host  machine of the scheduler; undefined for all, as only one leads at a time
 * @param pod   `namespace/name`; undefined for all pods
 */
export function decisionsViewOf(state: KernelState, host?: string, pod?: string): DecisionsView {
  const records = decisionsOf(state, host);
  const wanted = records.filter((record) => pod === undefined || record.pod === pod);
  return { kind: 'decisions', decisions: wanted.sort((a, b) => b.atUs - a.atUs).map(viewOf) };
}

/** @returns how NodeResourcesFit scores in this profile; undefined if the scheduler has no such profile */
export function strategyOf({ memory }: ProcessOf<'kube-scheduler'>, schedulerName: string): string | undefined {
  const profile = memory.settings?.configuration.profiles.find((each) => each.schedulerName === schedulerName);
  const args: NodeResourcesFitArgs = profile?.args['NodeResourcesFit'] ?? {};
  return profile && (args.scoringStrategy?.type ?? 'LeastAllocated');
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
  const feasible = record.feasible.map((name, i) => ({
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
  feasible.sort((a, b) => Number(b.name === node) - Number(a.name === node) || (b.total ?? 0) - (a.total ?? 0));
  const scorers = scores?.plugins ?? [];
  return {
    atUs,
    pod,
    attempt,
    node,
    filters,
    scorers,
    nodes: [...feasible, ...refused],
    message,
    nominatedNode,
    victims,
  };
}

/** Explains where a pod would be scheduled among these objects. */
export type Scheduling = (pod: Pod, objects: readonly KubeObject[]) => Explanation;

/**
 * A scheduler outside of any cluster.
 * @param configuration  the text of a KubeSchedulerConfiguration
 */
export function createScheduling(
  configuration: string | undefined,
): { readonly ok: true; readonly explain: Scheduling } | { readonly ok: false; readonly error: string } {
  const parsed = configuration === undefined ? undefined : parseConfiguration(configuration);
  if (parsed?.ok === false) return parsed;
  const resolved = parsed && resolveConfiguration(parsed.value);
  if (resolved?.ok === false) return resolved;
  const settings = resolved?.configuration ?? defaultConfiguration();
  return { ok: true, explain: (pod, objects) => explain(pod, snapshotOf(objects), settings) };
}
