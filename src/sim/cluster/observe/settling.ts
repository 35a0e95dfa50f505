/** Whether the pods are still on their way after a change. */
import { wallMs } from '../../kernel/hosts.ts';
import type { KernelState } from '../../kernel/state.ts';
import { isRecord } from '../../lib/is-record.ts';
import { parseTime } from '../../lib/time/time.ts';
import { isTrue, objectsOf } from './objects.ts';

/** A pod that is not ready at this age is stuck, or slow on purpose. */
const START_MS = 15_000;

/** True while a new pod is starting, or a deleted one is within its grace period. */
export function arePodsSettling(state: KernelState): boolean {
  const nowMs = wallMs(state, 'laptop');
  return objectsOf(state, 'pods').some((pod) => {
    const { creationTimestamp, deletionTimestamp } = pod.metadata;
    if (deletionTimestamp !== undefined) return nowMs <= (parseTime(deletionTimestamp) ?? 0) + 1_000;
    const isDone = isRecord(pod.status) && pod.status['phase'] === 'Succeeded';
    return !isDone && !isTrue(pod, 'Ready') && nowMs < (parseTime(creationTimestamp) ?? 0) + START_MS;
  });
}
