/** Handles the result of a lifecycle hook: the container continues, is stopped, or is killed because the hook failed. */
import type { ReplyEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import { goClientError, PLAIN_RESPONSE } from '../../../lib/network/tls-errors.ts';
import type { KubeletMemory } from '../memory.ts';
import { sendToContainer } from '../pods/run-pod-chart.ts';
import { POST_START_ERROR, specifiedGrace, specOf } from '../pods/worker.ts';
import { recordContainerEvent, recordPodEvent } from '../record.ts';
import { logSyncError } from './container-actions.ts';
import type { ContainerContext } from './container-context.ts';
import { type HookId, type HookTag, requestHook } from './hooks.ts';
import { absolutePath, localRedirect, MAX_REQUESTS, type PodResponse } from './http-get.ts';
import { withRefusal } from './refusals.ts';
import { stopInTurn } from './termination.ts';

/** Any response is a success, whatever its status. @source pkg/kubelet/lifecycle/handlers.go runHTTPHandler */
export function handleHookReply(
  me: KubeletMemory,
  io: Io,
  tag: HookTag,
  event: ReplyEvent<unknown, PodResponse>,
): void {
  const { hook, request, redirects } = tag;
  const pod = me.pods.get(hook.uid);
  const container = pod?.containers.find(({ name }) => name === hook.container);
  if (pod === undefined || container === undefined) return;
  const context = { me, io, pod, container };
  const { scheme = 'HTTP', host = '', port, path } = request;
  const error = event.error && goClientError(event.error);
  if (error === PLAIN_RESPONSE) {
    const httpHeaders = request.httpHeaders?.filter(({ name }) => name.toLowerCase() !== 'authorization');
    requestHook(context, { ...tag, request: { ...request, scheme: 'HTTP', httpHeaders }, isFallback: true });
    return;
  }
  if (error) {
    hookDone(me, io, hook, `Get "${scheme.toLowerCase()}://${host}:${port}${absolutePath(path)}": ${error}`);
    return;
  }
  const to = event.body && localRedirect(event.body, request, host);
  if (to === undefined) {
    const message = `request to HTTPS lifecycle hook ${host}:${port} got HTTP response, retry with HTTP succeeded`;
    if (tag.isFallback) recordPodEvent(me, io, pod, 'Warning', 'LifecycleHTTPFallback', message);
    hookDone(me, io, hook);
  } else if (redirects + 1 < MAX_REQUESTS) requestHook(context, { ...tag, request: to, redirects: redirects + 1 });
  else hookDone(me, io, hook, `Get "${to.path}": stopped after ${MAX_REQUESTS} redirects`);
}

/** @param error  why the hook failed; undefined if it succeeded */
export function hookDone(me: KubeletMemory, io: Io, { uid, container: name, detail }: HookId, error?: string): void {
  const pod = me.pods.get(uid);
  const container = pod?.containers.find((candidate) => candidate.name === name);
  if (pod === undefined || container === undefined) return;
  const context = { me, io, pod, container };
  const [kind, argument] = detail.split('/');
  if (kind === 'preStop') {
    if (error !== undefined) recordFailure(context, 'PreStopHook', error);
    // The hook may have outlived its container.
    if (Number(argument) === container.termination?.deadline) stopInTurn(context);
  } else if (container.state !== 'PostStartHook' || argument !== container.createdId) return;
  else if (error === undefined) sendToContainer(me, io, pod, container, { type: 'HOOK_DONE' });
  else postStartFailed(context, error);
}

/** The real event leaves out the hook's output, which may contain secrets. */
function recordFailure({ me, io, pod, container }: ContainerContext, hook: string, error: string): void {
  const [output = ''] = error.split(', message: ');
  recordContainerEvent(me, io, pod, container, 'Warning', `Failed${hook}`, withRefusal(`${hook} failed`, output));
}

function postStartFailed(context: ContainerContext, error: string): void {
  const { me, io, pod, container } = context;
  const hook = specOf(context).lifecycle?.postStart;
  const [title, what] =
    hook?.exec !== undefined
      ? ['Exec', `[${(hook.exec.command ?? []).join(' ')}]`]
      : hook?.httpGet !== undefined
        ? ['HTTP', hook.httpGet.path]
        : ['Sleep', hook?.sleep?.seconds];
  const { name, namespace } = pod.pod.metadata;
  const message = `${title} lifecycle hook (${what}) for Container "${container.name}" in Pod "${name}_${namespace}(${pod.uid})" failed - error: ${error}`;
  container.waiting = { reason: POST_START_ERROR, message };
  recordFailure(context, 'PostStartHook', error);
  logSyncError(io, pod, container, POST_START_ERROR, message);
  const graceSeconds = specifiedGrace(pod);
  sendToContainer(me, io, pod, container, { type: 'KILL', message: 'FailedPostStartHook', graceSeconds });
}
