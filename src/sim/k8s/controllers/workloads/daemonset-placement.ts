/** Which nodes should run a daemon pod. Models pkg/controller/daemon (NodeShouldRunDaemonPod) and its util. */
import { semanticEqual } from '../../api/equal.ts';
import { matchesRequiredNodeAffinity } from '../../api/pods/node-selector.ts';
import { tolerates } from '../../api/pods/tolerations.ts';
import type { Affinity, DaemonSet, Node, Pod, Toleration } from '../../api/types.ts';

export interface Placement {
  /** A pod should be created on this node. */
  readonly shouldRun: boolean;
  /** An existing pod may keep running on this node. */
  readonly mayStay: boolean;
}

const NOWHERE: Placement = Object.freeze({ shouldRun: false, mayStay: false });

export function placementOn(set: DaemonSet, node: Node, tolerations = daemonTolerations(set)): Placement {
  const { spec } = set.spec.template;
  if ((spec.nodeName ?? '') !== '' && spec.nodeName !== node.metadata.name) return NOWHERE;
  if (!matchesRequiredNodeAffinity(spec, node)) return NOWHERE;
  const untolerated = (node.spec?.taints ?? []).filter((taint) => !tolerations.some((one) => tolerates(one, taint)));
  return {
    shouldRun: !untolerated.some(({ effect }) => effect === 'NoSchedule' || effect === 'NoExecute'),
    mayStay: !untolerated.some(({ effect }) => effect === 'NoExecute'),
  };
}

/** Tolerations that every daemon pod gets, which replace those with a time limit. @source pkg/controller/daemon/util/daemonset_util.go */
export function daemonTolerations(set: DaemonSet): Toleration[] {
  const tolerations = [...(set.spec.template.spec.tolerations ?? [])];
  const always = (name: string, effect: string) => {
    const added: Toleration = { key: `node.kubernetes.io/${name}`, operator: 'Exists', effect };
    const at = tolerations.findIndex(
      (other) => other.key === added.key && other.operator === 'Exists' && other.effect === effect,
    );
    tolerations[at < 0 ? tolerations.length : at] = added;
  };
  always('not-ready', 'NoExecute');
  always('unreachable', 'NoExecute');
  always('disk-pressure', 'NoSchedule');
  always('memory-pressure', 'NoSchedule');
  always('pid-pressure', 'NoSchedule');
  always('unschedulable', 'NoSchedule');
  if (set.spec.template.spec.hostNetwork === true) always('network-unavailable', 'NoSchedule');
  return tolerations;
}

/** Pins a pod to a node, replacing its required node affinity. */
export function pinnedTo(affinity: Affinity | undefined, node: string): Affinity {
  const nodeSelectorTerms = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }];
  const requiredDuringSchedulingIgnoredDuringExecution = { nodeSelectorTerms };
  return { ...affinity, nodeAffinity: { ...affinity?.nodeAffinity, requiredDuringSchedulingIgnoredDuringExecution } };
}

/** The node a daemon pod is bound to or, before scheduling, pinned to by affinity; '' when neither. */
export function targetNode(pod: Pod): string {
  if ((pod.spec.nodeName ?? '') !== '') return pod.spec.nodeName ?? '';
  const required = pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  for (const { matchFields } of required?.nodeSelectorTerms ?? [])
    for (const { key, operator, values } of matchFields ?? [])
      if (key === 'metadata.name' && operator === 'In' && values?.length === 1) return values[0] ?? '';
  return '';
}

/** True if the node change cannot affect where daemon pods run. */
export function sameForDaemons(old: Node, node: Node): boolean {
  return (
    semanticEqual(old.metadata.labels, node.metadata.labels) &&
    semanticEqual(
      old.spec?.taints?.map(({ key, value, effect }) => ({ key, value, effect })),
      node.spec?.taints?.map(({ key, value, effect }) => ({ key, value, effect })),
    )
  );
}
