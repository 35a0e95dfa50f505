/** Which container the kernel kills first when its node runs out of memory. @source pkg/kubelet/qos/policy.go */
import { podQosClass, podRequests } from '../../api/pods/pod-resources.ts';
import { memoryBytes } from '../../api/quantity.ts';
import type { Container, Pod } from '../../api/types.ts';

const GUARANTEED = -997;
const BEST_EFFORT = 1_000;

/** @returns -997 … 1000. The more of the node's memory a Burstable container requests, the lower its value */
export function oomScoreAdjust(pod: Pod, container: Container, nodeMemoryBytes: number): number {
  const { spec } = pod;
  const qos = podQosClass(pod);
  if (qos === 'Guaranteed' || spec.priorityClassName === 'system-node-critical') return GUARANTEED;
  if (qos === 'BestEffort') return BEST_EFFORT;
  const requested = ({ resources }: Container) => memoryBytes(resources?.requests?.['memory']);
  // A sidecar is not killed before the containers that it serves.
  const isSidecar =
    container.restartPolicy === 'Always' && !spec.containers.some(({ name }) => name === container.name);
  const bytes = Math.max(requested(container), isSidecar ? Math.min(...spec.containers.map(requested)) : 0);
  const score = 1_000 - Math.floor((1_000 * (bytes + unclaimedShare(pod))) / nodeMemoryBytes);
  return Math.min(Math.max(score, 1_000 + GUARANTEED), BEST_EFFORT - 1);
}

/** What a pod requests beyond its containers is divided equally among them. */
function unclaimedShare({ spec }: Pod): number {
  const own = memoryBytes(spec.resources?.requests?.['memory']);
  if (own === 0) return 0;
  const { containers, initContainers = [] } = spec;
  const claimed = podRequests({ containers, initContainers })['memory'] ?? 0;
  return Math.floor((own - claimed) / (containers.length + initContainers.length));
}
