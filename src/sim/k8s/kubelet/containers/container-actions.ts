/** Actions of the container statechart: pull images, create, start and kill containers, count restarts. */

import type { Io } from '../../../kernel/io.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { formatGoDuration } from '../../../lib/time/time.ts';
import { environmentView, fetchObjects } from '../objects.ts';
import { type ContainerEvent, type ContainerWorker, POST_START_ERROR, type PodWorker, specOf } from '../pods/worker.ts';
import { logSkippedPod, recordContainerEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import { containerConfig, writeHostsFile } from './container-config.ts';
import type { ContainerContext } from './container-context.ts';
import { environmentObjects } from './environment.ts';
import { ensureImages } from './images.ts';
import { beginProbes, endProbes, exitNoticedAt, isStillProbed, requestSync } from './probe-timers.ts';
import { beginSync, recordWaiting, retryDelayMs } from './retries.ts';

const FIRST_BACK_OFF_MS = 10_000;
/** A start that fails in these ways leaves an instance that has exited, and its reason is reported beside that exit. */
const FAILED_STARTS: ReadonlySet<string | undefined> = new Set([POST_START_ERROR, 'RunContainerError']);

export const SERVICES_NOT_READ: ContainerEvent = {
  type: 'CREATE_FAILED',
  reason: 'CreateContainerConfigError',
  message: 'services have not yet been read at least once, cannot construct envvars',
};

export function requestImage(context: ContainerContext): void {
  ensureImages(context, specOf(context));
}

/** Sets the reason for waiting. A repeated reason is recorded as an event again. */
export function setWaiting(context: ContainerContext, event: ContainerEvent): void {
  if (!('reason' in event)) return;
  const { me, io, pod, container } = context;
  recordWaiting(context, { reason: event.reason, message: event.message });
  const isImage = event.type === 'IMAGE_FAILED';
  recordContainerEvent(me, io, pod, container, 'Warning', 'Failed', `Error: ${isImage ? event.reason : event.message}`);
  if (event.reason !== 'ImagePullBackOff') logSyncError(io, pod, container, event.reason, event.message);
}

export function logSyncError(io: Io, pod: PodWorker, { name }: ContainerWorker, reason: string, message: string): void {
  logSkippedPod(io, pod, `failed to "StartContainer" for "${name}" with ${reason}: ${goQuote(message)}`);
}

/** Reads the ConfigMaps and Secrets of the environment again before each start. */
export function fetchEnvironment(context: ContainerContext): void {
  const names = environmentObjects(specOf(context));
  if (names.length === 0) context.container.next.push({ type: 'OBJECTS_READY' });
  else fetchObjects(context.me, context.io, context.pod, names, context.container.name);
}

export function createContainer(context: ContainerContext): void {
  const { me, io, pod, container } = context;
  const spec = specOf(context);
  container.attempt = nextAttempt(container);
  container.createdId = '';
  if (!pod.isStatic && me.client !== undefined && !me.informers.services.synced) {
    // `servicesListed` resumes the replacement of an adopted container, or `reportUnreadServices` fails it.
    if (container.current?.sandboxId === pod.sandboxId && container.waiting?.reason !== 'CreateContainerConfigError')
      return;
    container.next.push(SERVICES_NOT_READ);
    return;
  }
  const result = containerConfig(io, pod, container, spec, environmentView(me, pod));
  if (!result.ok) {
    container.next.push({ type: 'CREATE_FAILED', reason: 'CreateContainerConfigError', message: result.error });
    return;
  }
  if (me.config !== undefined) writeHostsFile(io, pod, me.config);
  const request = { method: 'CreateContainer', sandboxId: pod.sandboxId, config: result.config } as const;
  criRequest<'CreateContainer'>(io, request, { uid: pod.uid, container: container.name });
}

/** The last relist may lack the instance that the kubelet created last, or have one whose creation was never confirmed. */
function nextAttempt({ attempt, createdId, current }: ContainerWorker): number {
  return Math.max(createdId === '' ? attempt : attempt + 1, (current?.config.attempt ?? -1) + 1);
}

export function startContainer({ io, pod, container }: ContainerContext): void {
  criRequest<'StartContainer'>(
    io,
    { method: 'StartContainer', id: container.createdId },
    { uid: pod.uid, container: container.name },
  );
}

/** The container runs, as far as the kubelet knows. */
export function recordRunning(context: ContainerContext): void {
  const { me, io, pod, container } = context;
  container.waiting = undefined;
  if (container.current?.state !== 'CONTAINER_RUNNING') return;
  beginSync(context);
  container.replaced = false;
  beginProbes(me, io, pod, container);
}

export function adopt({ pod, container }: ContainerContext): void {
  const before = [...(pod.pod.status?.containerStatuses ?? []), ...(pod.pod.status?.initContainerStatuses ?? [])].find(
    ({ name }) => name === container.name,
  );
  container.attempt = container.current?.config.attempt ?? -1;
  container.createdId = container.current?.id ?? '';
  // After a restart of the kubelet, a container keeps its readiness until its first probe.
  container.ready = (before?.ready ?? container.ready) && container.current?.state === 'CONTAINER_RUNNING';
  container.started = before === undefined ? container.started : before.started === true;
}

export function stopProbes({ io, pod, container }: ContainerContext): void {
  endProbes(io, pod, container);
}

/** The readiness probe goes on while a container stops, because servers drain by failing it. */
export function stopKillingProbes({ io, pod, container }: ContainerContext): void {
  endProbes(io, pod, container, ['startup', 'liveness']);
}

export function recordExit(context: ContainerContext): void {
  const { io, pod, container } = context;
  if (!FAILED_STARTS.has(container.waiting?.reason)) container.waiting = undefined;
  beginSync(context);
  // The sync that kills a container also tries to start it again, and the exit causes the next sync.
  container.earlySyncAt = container.replaced ? io.now : exitNoticedAt(io, container);
  if (isStillProbed(pod)) stopKillingProbes(context);
  else stopProbes(context);
  // After a back-off, only the restart policy decides.
  if (container.termination === undefined || isInBackOff(context)) container.replaced = false;
  container.termination = undefined;
  container.ready = false;
  container.started = false;
  requestSync(io, pod);
  const ended = container.current;
  if (ended !== undefined) {
    const how = `${ended.reason} (exit code ${ended.exitCode})`;
    io.note({ kind: 'containerEnded', container: container.name, pod: pod.key, how });
  }
}

/** Whether the restart back-off, counted from the container's exit, is still running. */
export function isInBackOff({ me, io, container }: ContainerContext): boolean {
  return remainingMs(container, io.wallMs(), capMs(me)) > 0;
}

/** Doubles the back-off for the restart after this one. */
export function raiseBackOff({ me, io, container }: ContainerContext): void {
  const cap = capMs(me);
  const finishedMs = lastExitMs(container);
  if (finishedMs === undefined) return;
  const isFresh = container.backOffMs === 0 || finishedMs - container.backOffAtMs > 2 * cap;
  container.backOffMs = isFresh ? Math.min(FIRST_BACK_OFF_MS, cap) : Math.min(container.backOffMs * 2, cap);
  container.backOffAtMs = io.wallMs();
}

export function reportBackOff(context: ContainerContext): void {
  const { me, io, pod, container } = context;
  const { namespace, name } = pod.pod.metadata;
  const who = `${name}_${namespace}(${pod.uid})`;
  const message = `back-off ${formatGoDuration(container.backOffMs * 1_000)} restarting failed container=${container.name} pod=${who}`;
  recordWaiting(context, { reason: 'CrashLoopBackOff', message });
  recordContainerEvent(
    me,
    io,
    pod,
    container,
    'Warning',
    'BackOff',
    `Back-off restarting failed container ${container.name} in pod ${who}`,
  );
  logSyncError(io, pod, container, 'CrashLoopBackOff', message);
}

export function backOffDelayMs(context: ContainerContext): number {
  const { me, io, container } = context;
  return retryDelayMs(context, remainingMs(container, io.wallMs(), capMs(me)));
}

/**
 * The exit from which the back-off counts. The kubelet kills and replaces a container in one sync, which knows only the exit before.
 * So a failing liveness probe restarts a container several times before CrashLoopBackOff. @source pkg/kubelet/kuberuntime/kuberuntime_manager.go doBackOff
 */
function lastExitMs({ replaced, current, previous }: ContainerWorker): number | undefined {
  return replaced ? previous?.finishedAtMs : (current?.finishedAtMs ?? 0);
}

function remainingMs(container: ContainerWorker, nowMs: number, cap: number): number {
  const { backOffMs, backOffAtMs } = container;
  const finishedMs = lastExitMs(container) ?? 0;
  if (backOffMs === 0 || finishedMs - backOffAtMs > 2 * cap) return 0;
  return finishedMs + backOffMs - nowMs;
}

function capMs(me: ContainerContext['me']): number {
  return me.config?.maxContainerRestartMs ?? 300_000;
}
