/**
 * Filtering (formerly *predicates*): finds the nodes that can run the pod, and why the others cannot.
 * @source pkg/scheduler/framework/runtime/framework.go RunPreFilterPlugins, RunFilterPluginsWithNominatedPods
 */

import { addPodToNode, cloneNodeInfo, type NodeInfo, type PodInfo, removePodFromNode } from './cache/node-info.ts';
import type { Cycle, DryRun, FailedCycle, Plugin } from './framework.ts';
import type { ProfilePlugins } from './profile-plugins.ts';
import { type Status, withPlugin } from './status.ts';

/** Result of the PreFilter plugins for one pod. */
export interface PreFilterOutcome {
  /** Plugin → its PreFilter state. */
  readonly states: ReadonlyMap<string, unknown>;
  /** Plugins whose PreFilter returned Skip: their Filter does not run. */
  readonly skipped: ReadonlySet<string>;
  /** The only nodes to filter; undefined = all. */
  readonly nodeNames: ReadonlySet<string> | undefined;
  /** Plugins that restricted `nodeNames`. */
  readonly narrowedBy: readonly string[];
  /** Set when a PreFilter plugin rejected the pod. */
  readonly rejection: Status | undefined;
}

export function runPreFilter(plugins: ProfilePlugins, cycle: Cycle, pod: PodInfo): PreFilterOutcome {
  const states = new Map<string, unknown>();
  const skipped = new Set<string>();
  const narrowedBy: string[] = [];
  let nodeNames: ReadonlySet<string> | undefined;
  let rejection: Status | undefined;
  const done = (status: Status | undefined): PreFilterOutcome => ({
    states,
    skipped,
    nodeNames,
    narrowedBy,
    rejection: status,
  });
  const missing = plugins.filter.filter(
    (plugin) => plugin.preFilter !== undefined && !plugins.preFilter.includes(plugin),
  );
  for (const plugin of [...plugins.preFilter, ...missing]) {
    const result = plugin.preFilter?.(cycle, pod);
    if (result === undefined) continue;
    if (result.kind === 'skip') {
      skipped.add(plugin.name);
    } else if (result.kind === 'rejected') {
      const status = withPlugin(plugin.name, result.status);
      if (status.code === 'UnschedulableAndUnresolvable') return done(status);
      rejection = status;
    } else {
      states.set(plugin.name, result.state);
      if (result.nodeNames === undefined) continue;
      const own = result.nodeNames;
      narrowedBy.push(plugin.name);
      nodeNames = nodeNames === undefined ? own : new Set([...nodeNames].filter((name) => own.has(name)));
    }
  }
  return done(rejection);
}

/** A Filter plugin to run, with its PreFilter state. */
interface ActiveFilter {
  readonly plugin: Plugin;
  readonly state: unknown;
}

/** The Filter plugins to run for every node. */
export function activeFilters(plugins: ProfilePlugins, { states, skipped }: States): readonly ActiveFilter[] {
  const filters: ActiveFilter[] = [];
  for (const plugin of plugins.filter)
    if (plugin.filter !== undefined && !skipped.has(plugin.name))
      filters.push({ plugin, state: states.get(plugin.name) });
  return filters;
}

type States = Pick<PreFilterOutcome, 'states' | 'skipped'>;

/**
 * Runs the Filter plugins until one rejects the node. Pods nominated for the node with equal or higher priority count as if they ran there.
 * @param filters  the plugins to run; the same for all nodes, so callers compute it once
 */
export function filterNode(
  plugins: ProfilePlugins,
  cycle: Cycle,
  pod: PodInfo,
  node: NodeInfo,
  { states, skipped }: States,
  filters: readonly ActiveFilter[] = activeFilters(plugins, { states, skipped }),
): Status | undefined {
  const nominatedPods = cycle.cluster.nominated.size === 0 ? undefined : cycle.cluster.nominated.get(node.name);
  if (nominatedPods !== undefined) {
    const rivals = [...nominatedPods.values()].filter(
      (other) => other.priority >= pod.priority && other.key !== pod.key,
    );
    if (rivals.length > 0) {
      const trial = copyForDryRun(plugins, cycle, pod, node, { states, skipped });
      for (const rival of rivals) trial.add(rival);
      const status = runFilters(activeFilters(plugins, { states: trial.states, skipped }), cycle, pod, trial.node);
      if (status !== undefined) return status;
    }
  }
  return runFilters(filters, cycle, pod, node);
}

/** The input of PostFilter plugins: a cycle that found no feasible node. */
export function failedCycle(
  plugins: ProfilePlugins,
  cycle: Cycle,
  pod: PodInfo,
  preparation: Pick<PreFilterOutcome, 'states' | 'skipped'>,
  statusOf: (node: string) => Status | undefined,
): FailedCycle {
  const { skipped, states } = preparation;
  const hasPrepared = (plugin: string) => skipped.has(plugin) || states.has(plugin);
  const dryRun = (node: NodeInfo): DryRun => {
    const trial = copyForDryRun(plugins, cycle, pod, node, preparation);
    return { ...trial, filter: () => filterNode(plugins, cycle, pod, trial.node, { states: trial.states, skipped }) };
  };
  return { cycle, pod, statusOf, hasPrepared, dryRun };
}

function runFilters(filters: readonly ActiveFilter[], cycle: Cycle, pod: PodInfo, node: NodeInfo): Status | undefined {
  for (const { plugin, state } of filters) {
    const status = plugin.filter?.(cycle, pod, node, state);
    if (status === undefined) continue;
    if (status.code !== 'Error') return withPlugin(plugin.name, status);
    const reason = `running "${plugin.name}" filter plugin: ${status.reasons.join(', ')}`;
    return { code: 'Error', reasons: [reason], plugin: plugin.name };
  }
  return undefined;
}

function copyForDryRun(
  plugins: ProfilePlugins,
  cycle: Cycle,
  pod: PodInfo,
  node: NodeInfo,
  { states, skipped }: Pick<PreFilterOutcome, 'states' | 'skipped'>,
) {
  const own = cloneNodeInfo(node);
  const ownStates = new Map<string, unknown>();
  const followers: Plugin[] = [];
  for (const [name, state] of states) {
    const plugin = plugins.byName.get(name);
    if (plugin?.addPod !== undefined && !skipped.has(name)) followers.push(plugin);
    ownStates.set(name, plugin?.cloneState === undefined ? state : plugin.cloneState(state));
  }
  return {
    node: own,
    states: ownStates,
    add(other: PodInfo) {
      addPodToNode(own, other);
      for (const plugin of followers) plugin.addPod?.(cycle, pod, ownStates.get(plugin.name), other, own);
    },
    remove(other: PodInfo) {
      removePodFromNode(own, other.key);
      for (const plugin of followers) plugin.removePod?.(cycle, pod, ownStates.get(plugin.name), other, own);
    },
  };
}
