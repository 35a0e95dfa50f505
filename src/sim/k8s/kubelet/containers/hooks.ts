/**
 * Lifecycle hooks (postStart, preStop) of a container: a command, an HTTP request or a pause.
 * @source pkg/kubelet/lifecycle/handlers.go, pkg/kubelet/kuberuntime/kuberuntime_container.go
 */

import { SECOND } from '../../../lib/units.ts';
import type { Container } from '../../api/types.ts';
import { instanceId, specOf } from '../pods/worker.ts';
import { criRequest, description } from '../runtime.ts';
import { setTimer } from '../timers.ts';
import type { ContainerContext } from './container-context.ts';
import { containerPort, type HttpGetAction, httpGetRequest, httpGetTls } from './http-get.ts';

type Hook = NonNullable<NonNullable<Container['lifecycle']>['postStart']>;

/** Identifies the hook and the container instance in the reply. */
export interface HookId {
  readonly uid: string;
  readonly container: string;
  /** `postStart/INSTANCE`, or `preStop/DEADLINE` with the deadline in microseconds. */
  readonly detail: string;
}

/** Tag of an HTTP hook's request. */
export interface HookTag {
  readonly for: 'hook';
  readonly hook: HookId;
  /** With its host and the number of its port. */
  readonly request: HttpGetAction;
  readonly timeoutMs: number;
  readonly redirects: number;
  /** It repeats an HTTPS request without TLS. */
  readonly isFallback?: true;
}

/** The kubelet reports the container as running only after the hook has succeeded. */
export function runPostStart(context: ContainerContext): void {
  const hook = specOf(context).lifecycle?.postStart;
  if (hook !== undefined) run(context, hook, `postStart/${context.container.createdId}`, 0);
}

/** @param seconds  the container's grace period, which includes the hook */
export function runPreStop(context: ContainerContext, hook: Hook, seconds: number): void {
  run(context, hook, `preStop/${context.io.now + seconds * SECOND}`, seconds * 1_000);
}

/** @param timeoutMs  0: no timeout */
function run(context: ContainerContext, hook: Hook, detail: string, timeoutMs: number): void {
  const { me, io, pod, container } = context;
  const id: HookId = { uid: pod.uid, container: container.name, detail };
  const end = (delayUs: number, error?: string) =>
    setTimer(io, `hook/${pod.uid}/${container.name}`, delayUs, { type: 'HOOK_DONE', hook: id, error });
  if (hook.sleep !== undefined) {
    const pauseUs = hook.sleep.seconds * SECOND;
    end(timeoutMs === 0 ? pauseUs : Math.min(pauseUs, timeoutMs * 1_000));
  } else if (hook.exec?.command !== undefined) {
    const request = { method: 'ExecSync', id: instanceId(container), command: hook.exec.command } as const;
    criRequest<'ExecSync'>(io, request, id, timeoutMs);
  } else if (hook.httpGet !== undefined) {
    const port = containerPort(specOf(context), hook.httpGet.port);
    const ip = pod.pod.spec.hostNetwork === true ? (me.config?.nodeIp ?? me.ip) : pod.ip;
    const request = { ...hook.httpGet, host: hook.httpGet.host || ip, port };
    if (typeof port === 'string') end(0, port);
    else requestHook(context, { for: 'hook', hook: id, request, timeoutMs, redirects: 0 });
  } else end(0, 'invalid handler');
}

export function requestHook({ io, container }: ContainerContext, tag: HookTag): void {
  const { request, timeoutMs } = tag;
  const address = `${request.host}:${request.port}`;
  const options = { tag, timeoutMs, tls: httpGetTls(request, container) };
  io.request(address, httpGetRequest(request, address, 'lifecycle'), options);
}

/** Error of a hook from its command's result; undefined if it succeeded. */
export function commandError(
  command: readonly string[],
  result:
    | { readonly ok: true; readonly exitCode: number; readonly stdout: string; readonly stderr: string }
    | { readonly ok: false; readonly error: string },
): string | undefined {
  if (!result.ok) return `${description(result.error)}, message: ""`;
  if (result.exitCode === 0) return undefined;
  const { exitCode, stdout, stderr } = result;
  return `command '${command.join(' ')}' exited with ${exitCode}: ${stderr}, message: ${JSON.stringify(stdout + stderr)}`;
}
