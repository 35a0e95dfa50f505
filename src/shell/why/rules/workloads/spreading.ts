/** Explains a pod that a topology spread constraint keeps Pending. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { matchesRequiredNodeAffinity } from '../../../../sim/k8s/api/pods/node-selector.ts';
import { firstUntoleratedTaint } from '../../../../sim/k8s/api/pods/tolerations.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { type Finding, type Investigation, remark } from '../../core/finding.ts';

/** A domain whose nodes are all tainted still counts, and stays the emptiest for ever. @param message  of the scheduler */
export function whyTaintedDomain(context: Investigation, { spec }: Pod, message: string): Finding | undefined {
  if (!/topology spread constraints(?! \(missing)/.test(message)) return undefined;
  const nodes = objectsOf(context.state, 'nodes') as Node[];
  const isClosed = (node: Node) => firstUntoleratedTaint(node, spec.tolerations, false) !== undefined;
  for (const {
    topologyKey,
    whenUnsatisfiable,
    nodeTaintsPolicy,
    nodeAffinityPolicy,
  } of spec.topologySpreadConstraints ?? []) {
    if (whenUnsatisfiable !== 'DoNotSchedule' || nodeTaintsPolicy === 'Honor') continue;
    const domainOf = ({ metadata }: Node) => metadata.labels?.[topologyKey];
    const counted = nodes.filter(
      (node) =>
        domainOf(node) !== undefined && (nodeAffinityPolicy === 'Ignore' || matchesRequiredNodeAffinity(spec, node)),
    );
    const closed = counted.find((node) => counted.every((each) => domainOf(each) !== domainOf(node) || isClosed(each)));
    if (closed !== undefined)
      return remark({ kind: 'closedDomain', subject: machineRef(closed.metadata.name), key: topologyKey });
  }
  return undefined;
}
