/**
 * Stops a container within one grace period: the preStop hook runs, a sidecar waits for its turn, and the runtime sends SIGTERM and later SIGKILL.
 * @source pkg/kubelet/kuberuntime/kuberuntime_container.go killContainer, kuberuntime_termination_order.go
 */

import { SECOND, type Us } from '../../../lib/units.ts';
import { type ContainerEvent, instanceId, isAlive, specOf } from '../pods/worker.ts';
import { recordContainerEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import { setTimer } from '../timers.ts';
import type { ContainerContext } from './container-context.ts';
import { runPreStop } from './hooks.ts';

/** A container gets this long after SIGTERM, even if its grace period is over. */
const MIN_GRACE_SECONDS = 2;
const RETRY_US = 10 * SECOND;

export function killContainer(context: ContainerContext, event: ContainerEvent): void {
  if (event.type !== 'KILL') return;
  const { me, io, pod, container } = context;
  const { message, graceSeconds } = event;
  recordContainerEvent(me, io, pod, container, 'Normal', 'Killing', message || `Stopping container ${container.name}`);
  container.termination = { step: 'preStop', deadline: io.now + graceSeconds * SECOND };
  const hook = specOf(context).lifecycle?.preStop;
  if (hook !== undefined && graceSeconds > 0) runPreStop(context, hook, graceSeconds);
  else stopInTurn(context);
}

/** Has the runtime stop the container with the rest of its grace period, unless it is a sidecar that others still need. */
export function stopInTurn(context: ContainerContext): void {
  const { io, pod, container } = context;
  const { termination } = container;
  if (termination === undefined) return;
  const restUs = termination.deadline - io.now;
  if (restUs > 0 && isNeeded(context)) {
    termination.step = 'turn';
    stopLater(context, restUs);
    return;
  }
  termination.step = 'signal';
  io.clearTimer(`hook/${pod.uid}/${container.name}`);
  const timeoutSeconds = Math.max(MIN_GRACE_SECONDS, Math.ceil(restUs / SECOND));
  const request = { method: 'StopContainer', id: instanceId(container), timeoutSeconds } as const;
  criRequest<'StopContainer'>(io, request, { uid: pod.uid, container: container.name }, (timeoutSeconds + 120) * 1_000);
}

/** @param delayUs  by default, until the next sync of the pod */
export function stopLater({ io, pod, container }: ContainerContext, delayUs: Us = RETRY_US): void {
  const hook = { uid: pod.uid, container: container.name, detail: `preStop/${container.termination?.deadline}` };
  setTimer(io, `hook/${pod.uid}/${container.name}`, delayUs, { type: 'HOOK_DONE', hook });
}

/** When a pod terminates, a sidecar outlives the main containers and the sidecars after it. */
export function isNeeded({ pod, container }: ContainerContext): boolean {
  if (pod.state !== 'Terminating' || container.kind !== 'sidecar') return false;
  const later = pod.containers.slice(pod.containers.indexOf(container) + 1);
  return later.some((other) => (other.kind === 'main' || other.kind === 'sidecar') && isAlive(other));
}
