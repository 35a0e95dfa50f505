/**
 * `kubectl port-forward`: the kubelet connects from inside the pod's network namespace, so Services and the node's firewall rules do not apply.
 * @source pkg/kubelet/server/server.go getPortForward; containerd internal/cri/server/sandbox_portforward_linux.go
 */

import type { ConnectedEvent, ReplyEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { HttpResponse } from '../api/http.ts';
import { FAILED_HANDSHAKE, type Forwarded } from '../client/forwarded.ts';
import type { KubeletMemory, ServedCall } from './memory.ts';
import type { PodWorker } from './pods/worker.ts';
import { finish } from './server-streams.ts';

export interface ForwardTag {
  readonly for: 'forward';
  /** ID of the call that is being served. */
  readonly served: number;
  readonly port: number;
  readonly sandbox: string;
}

const UNCHECKED = Object.freeze({ insecureSkipVerify: true });

export function forward(me: KubeletMemory, io: Io, id: number, served: ServedCall, pod: PodWorker): void {
  const { port, request, tls = UNCHECKED, sandbox = pod.sandboxId } = served.request.body as Forwarded;
  const tag: ForwardTag = { for: 'forward', served: id, port, sandbox };
  if (sandbox !== pod.sandboxId) {
    finish(me, io, served, failure(tag, `failed to find sandbox "${sandbox}" in store: not found`));
    return;
  }
  const isOnHost = pod.pod.spec.hostNetwork === true;
  io.request(`${isOnHost ? '127.0.0.1' : pod.ip}:${port}`, request, {
    tag,
    tls: tls ?? undefined,
    timeoutMs: 0,
    entersPod: !isOnHost,
    stopsAfter: request === undefined ? 'connect' : undefined,
  });
}

/** Handles the reply of the program in the pod. */
export function handleForwardReply(
  me: KubeletMemory,
  io: Io,
  tag: ForwardTag,
  event: ReplyEvent | ConnectedEvent,
): void {
  const served = me.served.get(tag.served);
  if (served === undefined) return;
  if (event.ok) finish(me, io, served, { status: 200, body: event.type === 'REPLY' ? event.body : '' });
  else if (/tls: |x509: |HTTPS server/.test(event.error))
    finish(me, io, served, { status: FAILED_HANDSHAKE, body: event.error });
  else {
    const reason = (event.error ?? '').replace(/^.*: connect: /, 'connect: ');
    const place = `localhost:${tag.port} inside namespace of sandbox "${tag.sandbox}"`;
    const why = `failed to execute portforward in network namespace: failed to connect to ${place}, IPv4: dial tcp4 127.0.0.1:${tag.port}: ${reason}`;
    finish(me, io, served, failure(tag, why));
  }
}

function failure({ port, sandbox }: ForwardTag, why: string): HttpResponse {
  return { status: 500, body: `error forwarding port ${port} to pod ${sandbox}, uid : ${why}` };
}
