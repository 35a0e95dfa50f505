/**
 * One scheduling cycle: decides where a pod goes, or why it fits nowhere. Its states are the extension points of the scheduling framework.
 * It only reads the cache, and runs from its first state to its last in one step, so the cache cannot change meanwhile.
 * @source pkg/scheduler/schedule_one.go
 */
import { chartOf, NO_TIMERS, start } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { listNodes } from './cache/cluster-cache.ts';
import type { NodeInfo, PodInfo } from './cache/node-info.ts';
import type { Profile } from './configuration.ts';
import { activeFilters, failedCycle, filterNode, type PreFilterOutcome, runPreFilter } from './filtering.ts';
import { fitErrorMessage } from './fit-error.ts';
import type { Cycle } from './framework.ts';
import { type ProfilePlugins, pluginsOf } from './profile-plugins.ts';
import { type Scores, scoreNodes } from './scoring.ts';
import { isRejection, type Status, unresolvable } from './status.ts';

export interface Decision {
  /** The chosen node; '' = none. */
  readonly node: string;
  /** The configured Filter plugins in order, and those whose PreFilter returned Skip. */
  readonly filters: readonly string[];
  readonly skipped: ReadonlySet<string>;
  /** Why nodes were rejected: the status of the first Filter plugin that failed. */
  readonly statuses: ReadonlyMap<string, Status>;
  readonly feasible: readonly string[];
  /** Undefined when fewer than two nodes were feasible. */
  readonly scores: Scores | undefined;
  /** Message of the FailedScheduling event; '' when a node was found. */
  readonly message: string;
  /** `SchedulerError` for errors other than the lack of a feasible node. */
  readonly reason: '' | 'Unschedulable' | 'SchedulerError';
  /** New nominatedNodeName; '' clears it, undefined keeps it. */
  readonly nominatedNode: string | undefined;
  readonly victims: readonly PodInfo[];
  /** Plugins that rejected the pod; their events may requeue it. */
  readonly rejectors: ReadonlySet<string>;
  /** PreFilter states, such as the volumes VolumeBinding plans for each node. */
  readonly states: ReadonlyMap<string, unknown>;
  /** Number of nodes filtered. */
  readonly processed: number;
}

export interface NodeSearch {
  /** Index of the first node to filter. */
  readonly startIndex: number;
  /** Stop after finding this many feasible nodes. */
  readonly enough: number;
  /** Score a single feasible node too, which the real scheduler skips. */
  readonly scoreAlways?: boolean;
}

interface CycleContext {
  readonly profile: Profile;
  readonly plugins: ProfilePlugins;
  readonly cycle: Cycle;
  readonly pod: PodInfo;
  readonly search: NodeSearch;
  nodes: readonly NodeInfo[];
  preparation: PreFilterOutcome;
  feasible: readonly NodeInfo[];
  /** Status of all nodes without one in `decision.statuses`. */
  absent: Status | undefined;
  /** A plugin has failed, which is different from rejecting a node. */
  error: Status | undefined;
  /** Each state fills in its part. */
  readonly decision: { -readonly [Field in keyof Decision]: Decision[Field] };
}

type Args = { readonly context: CycleContext };

export const schedulingCycleMachine = setup({
  types: {} as { context: CycleContext },
  actions: { takeSnapshot, preFilter, filter, postFilter, score, selectHost, reportError },
  guards: {
    hasNoNodes: ({ context }) => context.nodes.length === 0,
    hasPluginFailed: ({ context }) => context.error !== undefined,
    isPodRejected: ({ context }) => context.preparation.rejection !== undefined,
    isNoNodeFeasible: ({ context }) => context.feasible.length === 0,
    needsScores: ({ context }) => context.feasible.length > 1 || context.search.scoreAlways === true,
  },
}).createMachine({
  id: 'scheduling-cycle',
  description: 'Chooses a node for one pod by running the plugins of its profile.',
  context: givenByKernel,
  initial: 'Snapshot',
  states: {
    Snapshot: {
      description: 'Lists the nodes of the cache, alternating between zones.',
      entry: 'takeSnapshot',
      always: [{ guard: 'hasNoNodes', target: 'Unschedulable' }, { target: 'PreFilter' }],
    },
    PreFilter: {
      description: 'Lets each plugin prepare for the pod, restrict the candidate nodes, or reject the pod.',
      entry: 'preFilter',
      always: [{ guard: 'isPodRejected', target: 'PostFilter' }, { target: 'Filter' }],
    },
    Filter: {
      description: 'Runs the Filter plugins on one node after another, until enough nodes are feasible.',
      entry: 'filter',
      always: [
        { guard: 'hasPluginFailed', target: 'Error' },
        { guard: 'isNoNodeFeasible', target: 'PostFilter' },
        { guard: 'needsScores', target: 'Score' },
        { target: 'Scheduled' },
      ],
    },
    Score: {
      description: 'Gives each feasible node the weighted sum of the scores of all Score plugins.',
      entry: 'score',
      always: 'Scheduled',
    },
    Scheduled: {
      description: 'Selects the node with the highest score, at random if several have it.',
      entry: 'selectHost',
    },
    PostFilter: {
      description: 'Looks for a node on which the pod would fit after preempting pods of lower priority.',
      entry: 'postFilter',
      always: 'Unschedulable',
    },
    Unschedulable: { description: 'No node can run the pod now; the decision says why, and names any victims.' },
    Error: { description: 'A plugin has failed, so the pod must be tried again.', entry: 'reportError' },
  },
});

const UNPREPARED: PreFilterOutcome = {
  states: new Map(),
  skipped: new Set(),
  nodeNames: undefined,
  narrowedBy: [],
  rejection: undefined,
};

/** Runs one scheduling cycle. */
export function schedulePod(profile: Profile, cycle: Cycle, pod: PodInfo, search: NodeSearch): Decision {
  const plugins = pluginsOf(profile);
  const context: CycleContext = {
    profile,
    plugins,
    cycle,
    pod,
    search,
    nodes: [],
    preparation: UNPREPARED,
    feasible: [],
    absent: undefined,
    error: undefined,
    decision: {
      node: '',
      filters: plugins.filter.map(({ name }) => name),
      skipped: new Set(),
      statuses: new Map(),
      feasible: [],
      scores: undefined,
      message: 'no nodes available to schedule pods',
      reason: 'Unschedulable',
      nominatedNode: '',
      victims: [],
      rejectors: new Set(),
      states: new Map(),
      processed: 0,
    },
  };
  start(chartOf(schedulingCycleMachine), { state: '' }, context, NO_TIMERS);
  return context.decision;
}

const MIN_FEASIBLE = 100;
const MIN_PERCENTAGE = 5;

/** Feasible nodes after which the search stops: all below 100 nodes, then a decreasing percentage of at least 5 %. */
export function numFeasibleNodesToFind(nodeCount: number, percentage: number): number {
  if (nodeCount < MIN_FEASIBLE) return nodeCount;
  const share = percentage === 0 ? Math.max(MIN_PERCENTAGE, 50 - Math.trunc(nodeCount / 125)) : percentage;
  return Math.max(MIN_FEASIBLE, Math.trunc((nodeCount * share) / 100));
}

function takeSnapshot({ context }: Args): void {
  context.nodes = listNodes(context.cycle.cluster);
}

function preFilter({ context }: Args): void {
  const { plugins, cycle, pod, decision } = context;
  context.preparation = runPreFilter(plugins, cycle, pod);
  const { rejection, states, skipped, narrowedBy } = context.preparation;
  decision.states = states;
  decision.skipped = skipped;
  if (rejection !== undefined) {
    context.absent = rejection;
    decision.rejectors = new Set([rejection.plugin, ...narrowedBy].filter((name) => name !== ''));
  }
}

/** Tries the pod's nominated node first, and the others only if it is not feasible. */
function filter({ context }: Args): void {
  const { plugins, cycle, pod, search, preparation, decision } = context;
  const { nodeNames, narrowedBy } = preparation;
  const statuses = new Map<string, Status>();
  const rejectors = new Set<string>(narrowedBy);
  const filters = activeFilters(plugins, preparation);
  const findFeasible = (nodes: readonly NodeInfo[], first: number, enough: number) => {
    const feasible: NodeInfo[] = [];
    context.error = undefined;
    for (let i = 0; i < nodes.length && feasible.length < enough; i++) {
      const node = nodes[(first + i) % nodes.length];
      if (node === undefined) continue;
      const status = filterNode(plugins, cycle, pod, node, preparation, filters);
      if (status === undefined) feasible.push(node);
      else if (status.code === 'Error') {
        context.error = status;
        return [];
      } else {
        statuses.set(node.name, status);
        rejectors.add(status.plugin);
      }
    }
    return feasible;
  };

  const nominated = cycle.cluster.nodes.get(pod.pod.status?.nominatedNodeName ?? '');
  if (nominated !== undefined) context.feasible = findFeasible([nominated], 0, 1);
  if (context.feasible.length === 0) {
    const wanted = plugins.score.length === 0 ? Math.min(1, search.enough) : search.enough;
    const enough = search.scoreAlways ? Number.MAX_SAFE_INTEGER : wanted;
    if (nodeNames === undefined) context.feasible = findFeasible(context.nodes, search.startIndex, enough);
    else {
      const candidates = context.nodes.filter(({ name }) => nodeNames.has(name));
      context.absent = unresolvable(`node(s) didn't satisfy plugin(s) [${[...narrowedBy].sort().join(' ')}]`);
      context.feasible = findFeasible(candidates, 0, enough);
    }
  }
  decision.statuses = statuses;
  decision.rejectors = rejectors;
  decision.feasible = context.feasible.map(({ name }) => name);
  decision.processed = context.feasible.length + statuses.size;
}

function score({ context: { plugins, profile, cycle, pod, feasible, decision } }: Args): void {
  decision.scores = scoreNodes(plugins, profile, cycle, pod, feasible, decision.states);
}

function selectHost({ context: { cycle, decision } }: Args): void {
  const best = decision.scores?.best ?? decision.feasible;
  decision.node = best[best.length > 1 ? cycle.random(best.length) : 0] ?? '';
  decision.message = '';
  decision.reason = '';
  decision.nominatedNode = undefined;
}

/** Runs the PostFilter plugins and builds the error message. */
function postFilter({ context: { plugins, cycle, pod, preparation, absent, decision } }: Args): void {
  const { statuses } = decision;
  const failed = failedCycle(plugins, cycle, pod, preparation, (node) => statuses.get(node) ?? absent);
  let reasons: readonly string[] = [];
  if (plugins.postFilter.length > 0) decision.nominatedNode = undefined;
  for (const plugin of plugins.postFilter) {
    const result = plugin.postFilter?.(failed);
    if (result === undefined) continue;
    if (result.nominatedNode !== undefined) decision.nominatedNode = result.nominatedNode;
    if (result.status === undefined) decision.victims = result.victims;
    if (result.status === undefined || !isRejection(result.status)) {
      reasons = result.status?.reasons ?? [result.message ?? ''];
      break;
    }
    reasons = [...reasons, ...result.status.reasons];
  }
  decision.message = fitErrorMessage({
    nodeCount: cycle.cluster.nodes.size,
    statuses,
    absent,
    preFilterMessage: preparation.rejection?.reasons.join(', '),
    postFilterMessage: reasons.join(', '),
  });
}

function reportError({ context: { error, decision } }: Args): void {
  decision.message = error?.reasons.join(', ') ?? '';
  decision.reason = 'SchedulerError';
}
