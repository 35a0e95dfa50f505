/**
 * Decides which nodes are not needed, and why the others are. Pure.
 * @source autoscaler:cluster-autoscaler/core/scaledown/{eligibility,planner}, simulator/{cluster.go,drainability}
 */
import { matchesSelector, selectorOf } from '../../k8s/api/selector.ts';
import type { Node, Pod, PodDisruptionBudget } from '../../k8s/api/types.ts';
import type { ClusterCache } from '../../k8s/scheduler/cache/cluster-cache.ts';
import { removePod } from '../../k8s/scheduler/cache/cluster-cache.ts';
import type { NodeInfo } from '../../k8s/scheduler/cache/node-info.ts';
import { flagBool, flagText, type ParsedFlags } from '../../lib/flags/flag-table.ts';
import type { VerboseLog } from './scale-up.ts';
import { schedule } from './simulation.ts';

const SAFE_TO_EVICT = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const SCALE_DOWN_DISABLED = 'cluster-autoscaler.kubernetes.io/scale-down-disabled';

export interface Unneeded {
  readonly node: Node;
  /** Pods that must move to other nodes. */
  readonly pods: readonly Pod[];
}

/**
 * @param candidates  names of the nodes that may go
 * @param cluster  is changed: pods of unneeded nodes move to others
 */
export function unneededNodes(
  cluster: ClusterCache,
  candidates: readonly string[],
  budgets: readonly PodDisruptionBudget[],
  flags: ParsedFlags,
  logAt: VerboseLog,
): Unneeded[] {
  const gone = new Set<string>();
  return candidates.flatMap((name): Unneeded[] => {
    const info = cluster.nodes.get(name);
    if (info === undefined || isUsed(info, flags, logAt)) return [];
    logAt(2, 'cluster.go:155', `Simulating node ${name} removal`);
    const pods = podsToMove(info, budgets, flags);
    if (typeof pods === 'string') {
      logAt(2, 'cluster.go:159', `node ${name} cannot be removed: ${pods}`);
      return [];
    }
    const others = [...cluster.nodes.keys()].filter((other) => other !== name && !gone.has(other));
    const moved = pods.filter((pod) => {
      const nodeless = { ...pod, spec: { ...pod.spec, nodeName: undefined } };
      removePod(cluster, pod.metadata.uid ?? '');
      return schedule(cluster, nodeless, others);
    });
    if (moved.length < pods.length) {
      const why = `can reschedule only ${moved.length} out of ${pods.length} pods`;
      logAt(2, 'cluster.go:175', `node ${name} is not suitable for removal: ${why}`);
      return [];
    }
    logAt(2, 'cluster.go:178', `node ${name} may be removed`);
    gone.add(name);
    return [{ node: info.node, pods }];
  });
}

function isUsed({ name, node, requested, allocatable }: NodeInfo, flags: ParsedFlags, logAt: VerboseLog): boolean {
  if (node.metadata.annotations?.[SCALE_DOWN_DISABLED] === 'true') {
    logAt(1, 'eligibility.go:107', `Skipping ${name} from delete consideration - the node is marked as no scale down`);
    return true;
  }
  const [cpu, memory] = [requested.milliCpu / allocatable.milliCpu, requested.memory / allocatable.memory];
  const [resource, share] = cpu > memory ? ['cpu', cpu] : ['memory', memory];
  const percent = `${Number((share * 100).toPrecision(6))}%`;
  const isAboveThreshold = share >= Number(flagText(flags, 'scale-down-utilization-threshold'));
  if (isAboveThreshold) {
    const why = `${resource} requested (${percent} of allocatable) is above the scale-down utilization threshold`;
    logAt(4, 'eligibility.go:163', `Node ${name} unremovable: ${why}`);
  } else logAt(4, 'eligibility.go:167', `Node ${name} - ${resource} requested is ${percent} of allocatable`);
  return isAboveThreshold;
}

/** @returns the pods that must move to other nodes, or which one keeps the node */
function podsToMove(
  { pods }: NodeInfo,
  budgets: readonly PodDisruptionBudget[],
  flags: ParsedFlags,
): readonly Pod[] | string {
  const moving: Pod[] = [];
  for (const { pod } of pods.values()) {
    const { annotations = {}, namespace, name, ownerReferences, labels } = pod.metadata;
    const owner = ownerReferences?.find(({ controller }) => controller === true);
    if (annotations?.['kubernetes.io/config.mirror'] !== undefined || owner?.kind === 'DaemonSet') continue;
    const guards = budgets.filter(
      ({ metadata, spec }) =>
        metadata.namespace === namespace && matchesSelector(selectorOf(spec.selector), labels ?? undefined),
    );
    if (annotations?.[SAFE_TO_EVICT] !== 'true') {
      if (owner === undefined) return `${namespace}/${name} is not replicated`;
      if (namespace === 'kube-system' && guards.length === 0 && flagBool(flags, 'skip-nodes-with-system-pods'))
        return `non-daemonset, non-mirrored, non-pdb-assigned kube-system pod present: ${name}`;
      const isLocal = pod.spec.volumes?.some((volume) => 'emptyDir' in volume || 'hostPath' in volume) === true;
      if (isLocal && flagBool(flags, 'skip-nodes-with-local-storage')) return `pod with local storage present: ${name}`;
      if (annotations?.[SAFE_TO_EVICT] === 'false') return `pod annotated as not safe to evict present: ${name}`;
    }
    if (guards.some(({ status }) => (status?.disruptionsAllowed ?? 0) < 1))
      return `not enough pod disruption budget to move ${namespace}/${name}`;
    moving.push(pod);
  }
  return moving;
}
