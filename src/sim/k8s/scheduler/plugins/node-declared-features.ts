/**
 * NodeDeclaredFeatures: rejects nodes whose kubelet does not declare a feature that the pod needs.
 * @source pkg/scheduler/framework/plugins/nodedeclaredfeatures/nodedeclaredfeatures.go
 */
import { featuresToRun, missingFeatures } from '../../api/pods/declared-features.ts';
import type { Plugin } from '../framework.ts';
import { unresolvable } from '../status.ts';

export const nodeDeclaredFeatures: Plugin<readonly string[]> = {
  name: 'NodeDeclaredFeatures',
  preFilter(_cycle, { pod }) {
    const needed = featuresToRun(pod.spec);
    return needed.length === 0 ? { kind: 'skip' } : { kind: 'go', state: needed };
  },
  filter: (_cycle, _pod, { node }, needed) =>
    missingFeatures(needed, node).length > 0 ? unresolvable("node(s) didn't match Pod's required features") : undefined,
  events: [{ kind: 'Node', actions: ['Add', 'UpdateNodeDeclaredFeature'] }],
};
