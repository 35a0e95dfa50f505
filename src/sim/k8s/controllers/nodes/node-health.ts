/**
 * Node heartbeats: renewals of the node's Lease and updates of its status, timed by the controller manager's clock.
 * Models pkg/controller/nodelifecycle/node_lifecycle_controller.go tryUpdateNodeHealth and MarkPodsNotReady.
 */
import { durationMs, formatTime, parseTime } from '../../../lib/time/time.ts';
import type { Condition, Node, Pod } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import type { View, Write } from '../controller.ts';
import { objectPath } from '../resources.ts';

export interface Heartbeat {
  /** Time of the last heartbeat, by our own monotonic clock. */
  probeMs: number;
  renewTime: string;
  heartbeatTime: string;
  hasReady: boolean;
}

const WATCHED = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

export function readyOf(node: Node): Condition | undefined {
  return node.status?.conditions?.find(({ type }) => type === 'Ready');
}

/** Records new heartbeats. @returns whether the last one is older than the grace period */
export function isSilent(heartbeats: Map<string, Heartbeat>, node: Node, view: View): boolean {
  const { name, creationTimestamp } = node.metadata;
  const lease = view.get('leases', `kube-node-lease/${name}`);
  const renewTime = lease?.spec?.renewTime ?? '';
  const ready = readyOf(node);
  const heartbeatTime = ready?.lastHeartbeatTime ?? '';
  const hasReady = ready !== undefined;
  let heartbeat = heartbeats.get(name);
  if (heartbeat === undefined) {
    const ageMs = hasReady ? 0 : view.nowMs - (parseTime(creationTimestamp) ?? view.nowMs);
    heartbeat = { probeMs: view.monotonicMs - ageMs, renewTime, heartbeatTime, hasReady };
    heartbeats.set(name, heartbeat);
    if (renewTime !== '') heartbeat.probeMs = view.monotonicMs;
  } else {
    const heard =
      heartbeat.hasReady !== hasReady ||
      heartbeat.heartbeatTime !== heartbeatTime ||
      (renewTime !== '' && renewTime > heartbeat.renewTime);
    if (heard) heartbeat.probeMs = view.monotonicMs;
    heartbeat.renewTime = renewTime;
    heartbeat.heartbeatTime = heartbeatTime;
    heartbeat.hasReady = hasReady;
  }
  const graceMs = durationMs(view.flag(hasReady ? 'node-monitor-grace-period' : 'node-startup-grace-period')) ?? 0;
  return view.monotonicMs - heartbeat.probeMs > graceMs;
}

/** Sets the conditions of a silent node to Unknown. */
export function markUnknown(node: Node, view: View): Write {
  const now = formatTime(view.nowMs);
  const conditions = [...(node.status?.conditions ?? [])];
  const before = readyOf(node);
  for (const type of WATCHED) {
    const at = conditions.findIndex((condition) => condition.type === type);
    const known = conditions[at];
    if (known?.status === 'Unknown') continue;
    const newCondition: Condition = {
      type,
      status: 'Unknown',
      reason: known === undefined ? 'NodeStatusNeverUpdated' : 'NodeStatusUnknown',
      message: known === undefined ? 'Kubelet never posted node status.' : 'Kubelet stopped posting node status.',
      lastHeartbeatTime: known?.lastHeartbeatTime ?? node.metadata.creationTimestamp,
      lastTransitionTime: now,
    };
    if (known === undefined) conditions.push(newCondition);
    else conditions[at] = newCondition;
  }
  const body = { ...node, status: { ...node.status, conditions } };
  const message = `Node ${node.metadata.name} status is now: NodeNotReady`;
  return {
    request: { method: 'PUT', path: `${objectPath('nodes', node)}/status`, body },
    tolerate: [404],
    ...(before?.status === 'True'
      ? { event: { about: referenceTo(node), type: 'Normal', reason: 'NodeNotReady', message } }
      : {}),
  };
}

/** Marks the pods of an unreachable node not ready, so that Services stop sending traffic to them. */
export function markNotReady(pods: readonly Pod[], view: View): Write[] {
  const now = formatTime(view.nowMs);
  const writes: Write[] = [];
  for (const pod of pods) {
    const ready = pod.status?.conditions?.find(({ type }) => type === 'Ready');
    if (ready === undefined || ready.status === 'False') continue;
    const newCondition: Condition = { ...ready, status: 'False', lastTransitionTime: now };
    const conditions = pod.status?.conditions?.map((condition) => (condition === ready ? newCondition : condition));
    const body = { ...pod, status: { ...pod.status, conditions } };
    writes.push({
      request: { method: 'PUT', path: `${objectPath('pods', pod)}/status`, body },
      tolerate: [404],
      continueOnError: true,
      event: { about: referenceTo(pod), type: 'Warning', reason: 'NodeNotReady', message: 'Node is not ready' },
    });
  }
  return writes;
}
