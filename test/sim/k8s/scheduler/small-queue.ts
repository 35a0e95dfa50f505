/** A scheduling queue with the plugins of the default profile, and a clock that the test sets. */
import type { Pod } from '../../../../src/sim/k8s/api/types.ts';
import { newClusterCache } from '../../../../src/sim/k8s/scheduler/cache/cluster-cache.ts';
import { type PodInfo, podInfoOf } from '../../../../src/sim/k8s/scheduler/cache/node-info.ts';
import { defaultConfiguration } from '../../../../src/sim/k8s/scheduler/configuration.ts';
import { pluginsOf } from '../../../../src/sim/k8s/scheduler/profile-plugins.ts';
import type { ClusterEvent } from '../../../../src/sim/k8s/scheduler/queue/cluster-events.ts';
import {
  addPod,
  addUnschedulable,
  newSchedulingQueue,
  type QueueContext,
  takePod,
} from '../../../../src/sim/k8s/scheduler/queue/scheduling-queue.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';

const DEFAULTS = defaultConfiguration();

export function smallQueue({ maxBackoffSeconds = 10, configuration = DEFAULTS } = {}) {
  const queue = newSchedulingQueue(SECOND, maxBackoffSeconds * SECOND, 300 * SECOND);
  const plugins = pluginsOf(configuration.profiles[0]!);
  const cycle = { cluster: newClusterCache(), gates: configuration.gates, now: '', random: () => 0 };
  const gateOf = (pod: PodInfo) => plugins.preEnqueue.find((plugin) => plugin.preEnqueue?.(pod))?.name ?? '';
  const at = (seconds: number): QueueContext => ({ nowUs: seconds * SECOND, cycle, pluginsFor: () => plugins, gateOf });
  return {
    queue,
    at,
    add: (pod: Pod, seconds = 0) => addPod(queue, at(seconds), podInfoOf(pod)),
    /** Takes the next pod and lets its attempt fail. Without rejecting plugins, the attempt ends in an error. */
    fail(seconds: number, rejectors: readonly string[], meanwhile: readonly ClusterEvent[] = []) {
      const pod = takePod(queue);
      if (pod !== undefined) addUnschedulable(queue, at(seconds), pod, rejectors, meanwhile);
    },
  };
}
