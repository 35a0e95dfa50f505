/**
 * When the kubelet tries a failed container again, and when the pod's status says why it waits.
 * A sync of the pod first reports the status and then starts containers, so the reason for a failure is reported only by the next sync.
 * That is why a container that crashes shows `Error` during its first back-offs, and why `ErrImagePull` lags one step behind the events.
 * @source pkg/kubelet/pod_workers.go completeWork, pkg/kubelet/reason_cache.go
 */

import { MILLISECOND } from '../../../lib/units.ts';
import type { WaitingReason } from '../pods/worker.ts';
import type { ContainerContext } from './container-context.ts';
import { SYNC_FREQUENCY_US, SYNC_GAP_US } from './probe-timers.ts';

/** Remembers why the container has not started. If the next sync is due already, that sync reports it. */
export function recordWaiting({ io, container }: ContainerContext, waiting: WaitingReason): void {
  container.waiting = waiting;
  if (container.earlySyncAt !== undefined && container.earlySyncAt <= io.now) container.reportedWaiting = waiting;
}

/** A sync begins, and reports the reason that the sync before has left. */
export function beginSync({ container }: ContainerContext): void {
  container.reportedWaiting = container.waiting;
  container.earlySyncAt = undefined;
}

/** The start of a sandbox causes another sync, which finds the failures of the first containers in it. */
export function expectSandboxSync({ io, pod, container }: ContainerContext): void {
  if (!pod.containers.some(({ current }) => current?.sandboxId === pod.sandboxId)) container.earlySyncAt = io.now;
}

/**
 * The time until the next sync: the wait, at most a minute, plus up to 50 % jitter, unless something else causes a sync earlier.
 * @param waitMs  the rest of a crash back-off; after any other failure, the kubelet waits ten seconds
 */
export function retryDelayMs({ io, container }: ContainerContext, waitMs = 10_000): number {
  const delayMs = Math.min(Math.max(0, waitMs), SYNC_FREQUENCY_US / MILLISECOND) * (1 + io.random() / 2);
  if (container.earlySyncAt === undefined) return delayMs;
  return Math.min(delayMs, Math.max(SYNC_GAP_US, container.earlySyncAt - io.now) / MILLISECOND);
}
