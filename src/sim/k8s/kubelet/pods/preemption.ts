/** Chooses the pods that the kubelet ends to make room for a critical pod. @source pkg/kubelet/preemption/preemption.go */
import { podQosClass, podRequests, type QosClass } from '../../api/pods/pod-resources.ts';
import { type PodWorker, podInForce } from './worker.ts';

/** What is missing, by resource. */
type Needs = ReadonlyMap<string, number>;

/** A pod of a better QoS class is taken only for what all pods of the worse classes cannot free. @returns the victims, or an error */
export function chooseVictims(candidates: readonly PodWorker[], needs: Needs): readonly PodWorker[] | string {
  const unmet = [...without(needs, candidates)].map(([resource, amount]) => `(res: ${resource}, q: ${amount}), `);
  if (unmet.length > 0) return `no set of running pods found to reclaim resources: [${unmet.join('')}]`;
  const ofClass = (qos: QosClass) => candidates.filter(({ pod }) => podQosClass(pod) === qos);
  const [bestEffort, burstable] = [ofClass('BestEffort'), ofClass('Burstable')];
  const last = closest(ofClass('Guaranteed'), without(needs, [...bestEffort, ...burstable]));
  const second = closest(burstable, without(needs, [...bestEffort, ...last]));
  return [...closest(bestEffort, without(needs, [...second, ...last])), ...second, ...last];
}

/** Takes the pod that leaves the least missing, the smaller of two that leave the same, until nothing is missing. */
function closest(pods: readonly PodWorker[], needs: Needs): PodWorker[] {
  if (needs.size === 0) return [];
  const distance = (pod: PodWorker) => {
    let sum = 0;
    for (const [resource, amount] of needs) {
      const share = Math.max(0, amount - requestOf(pod, resource)) / amount;
      sum += share * share;
    }
    return sum;
  };
  const [best, ...rest] = [...pods].sort(
    (a, b) =>
      distance(a) - distance(b) ||
      requestOf(a, 'memory') - requestOf(b, 'memory') ||
      requestOf(a, 'cpu') - requestOf(b, 'cpu'),
  );
  return best === undefined ? [] : [best, ...closest(rest, without(needs, [best]))];
}

function without(needs: Needs, pods: readonly PodWorker[]): Needs {
  const left = new Map<string, number>();
  for (const [resource, amount] of needs) {
    const missing = pods.reduce((rest, pod) => rest - requestOf(pod, resource), amount);
    if (missing > 0) left.set(resource, missing);
  }
  return left;
}

function requestOf(worker: PodWorker, resource: string): number {
  return resource === 'pods' ? 1 : (podRequests(podInForce(worker).spec)[resource] ?? 0);
}
