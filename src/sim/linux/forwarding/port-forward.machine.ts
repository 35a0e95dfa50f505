/**
 * `kubectl port-forward`, after it has found its pod: listens on local ports and forwards each connection to the pod through the API server and
 * the kubelet. Its output is kept in memory until the shell prints it.
 * @source staging/src/k8s.io/client-go/tools/portforward/portforward.go
 */

import type { HttpRequest, HttpResponse } from '../../k8s/api/http.ts';
import { FAILED_HANDSHAKE } from '../../k8s/client/forwarded.ts';
import { klogLine } from '../../k8s/client/klog.ts';
import type { ReplyEvent, SystemEvent } from '../../kernel/events.ts';
import type { Address, CallId, ClientTls, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { text } from '../../lib/fields.ts';
import { exitIfInContainer, listenAnywhere, listenOn, say, type TerminalProgram } from './local-listener.ts';

export interface ForwardedPort {
  /** 0 = any free port. */
  readonly local: number;
  readonly remote: number;
}

export interface ForwardConfig {
  readonly server: Address;
  readonly tls?: ClientTls | undefined;
  /** The request without its body; its path ends in `/portforward`. */
  readonly request: HttpRequest;
  readonly addresses: readonly string[];
  readonly ports: readonly ForwardedPort[];
  readonly isLogged?: boolean;
}

interface PortForward extends TerminalProgram {
  readonly config: ForwardConfig;
  /** Local port → pod port. */
  readonly open: Map<number, number>;
  /** The local client's call → our call to the pod. */
  readonly connections: Map<CallId, CallId>;
  /** The kubelet's answer to the upgrade, which names the sandbox of the pod. */
  upgrade?: unknown;
}

/** The request without a tag keeps the connection to the pod open. */
type PortForwardEvent = SystemEvent<ConnectionTag | undefined, unknown, HttpResponse | undefined>;
type Args<Type extends PortForwardEvent['type']> = ActionArgs<PortForward, PortForwardEvent, Type>;
type Ctx = Context<PortForward, Io>;

interface ConnectionTag {
  readonly connection: CallId;
  readonly local: number;
}

function requestPod({ me: { config }, io }: Ctx, body: unknown, tag?: ConnectionTag): CallId {
  const { server, tls, request } = config;
  return io.request(server, { ...request, body }, { tls, tag, timeoutMs: 0 });
}

function listen({ me, io }: Ctx): void {
  const { addresses, ports } = me.config;
  // IPv6 is not simulated: ::1 follows 127.0.0.1.
  const own = addresses.filter((address) => !address.includes(':'));
  for (const { local, remote } of ports) {
    const port = local === 0 ? listenAnywhere(io, own) : local;
    if (local !== 0 && !listenOn(io, port, own)) {
      const errors = addresses.map((address) => {
        const [protocol, place] = address.includes(':') ? ['tcp6', `[${address}]`] : ['tcp4', address];
        return `unable to create listener: Error listen ${protocol} ${place}:${port}: bind: address already in use`;
      });
      const why = `Listeners failed to create with the following errors: [${errors.join(' ')}]`;
      say(me, io, `Unable to listen on port ${port}: ${why}`, true);
      continue;
    }
    me.open.set(port, remote);
    for (const address of addresses)
      say(me, io, `Forwarding from ${address.includes(':') ? `[${address}]` : address}:${port} -> ${remote}`);
  }
  if (me.open.size > 0) return;
  const wanted = ports.map(({ local, remote }) => `{${local} ${remote}}`).join(' ');
  me.problem = `unable to listen on any of the requested ports: [${wanted}]`;
}

function keepUpgrade({ context, event }: Args<'STREAM'>): void {
  context.me.upgrade = event.item;
}

function forwardConnection({ context, event }: Args<'REQUEST'>): void {
  const { me, io } = context;
  const { port: local, call: connection } = event;
  say(me, io, `Handling connection for ${local}`);
  const tls = event.clientTls === undefined ? null : { serverName: 'localhost', ...event.clientTls };
  const body = { port: me.open.get(local), request: event.body, tls, sandbox: text(me.upgrade, 'body'), isOpen: true };
  me.connections.set(connection, requestPod(context, body, { connection, local }));
}

function relayReply({ context: { me, io }, event }: Args<'REPLY'>): void {
  const { tag, body: response } = event;
  if (tag === undefined) {
    me.problem = me.open.size > 0 ? 'lost connection to pod' : `error upgrading connection: ${reasonOf(event)}`;
    return;
  }
  const { connection, local } = tag;
  if (!me.connections.delete(connection)) return;
  if (response?.status === 200) {
    io.reply(connection, response.body);
    return;
  }
  if (response?.status === FAILED_HANDSHAKE) {
    io.cancel(connection, text(response, 'body'));
    return;
  }
  io.cancel(connection);
  const why = `an error occurred forwarding ${local} -> ${me.open.get(local)}: ${reasonOf(event)}`;
  say(me, io, klogLine(io, 'E', 'portforward.go:522', `"Unhandled Error" err=${JSON.stringify(why)}`), true);
  me.problem = 'lost connection to pod';
}

function reasonOf(event: ReplyEvent<unknown, HttpResponse | undefined>): string {
  if (!event.ok) return event.error;
  const body = event.body?.body;
  const message = typeof body === 'object' && body !== null && 'message' in body ? body.message : body;
  return `unable to upgrade connection: ${String(message)}`;
}

function closeConnection({ context: { me, io }, event }: Args<'CANCELLED'>): void {
  const call = me.connections.get(event.call);
  me.connections.delete(event.call);
  if (call !== undefined) io.cancel(call);
}

export const portForwardMachine = setup({
  types: {} as { context: Ctx; events: PortForwardEvent },
  guards: { hasFailed: ({ context: { me } }) => me.problem !== undefined },
  actions: {
    open: ({ context }) => void requestPod(context, { opens: true, stays: true }),
    listen: ({ context }) => listen(context),
    close: ({ context: { me, io } }) => {
      for (const port of me.open.keys()) io.unlisten(port);
      for (const [connection, call] of me.connections) {
        io.cancel(connection);
        io.cancel(call);
      }
      me.connections.clear();
      exitIfInContainer(me, io);
    },
  },
}).createMachine({
  id: 'kubectl port-forward',
  description: 'Forwards connections on local ports to a pod, through the API server and the kubelet.',
  context: givenByKernel,
  initial: 'opening',
  states: {
    opening: {
      description: 'Asks the API server to upgrade the connection to the pod.',
      entry: 'open',
      always: { guard: 'hasFailed', target: 'over' },
      on: { STREAM: { target: 'forwarding', actions: keepUpgrade }, REPLY: { actions: relayReply } },
    },
    forwarding: {
      description: 'Listens on the local ports, and forwards each connection.',
      entry: 'listen',
      always: { guard: 'hasFailed', target: 'over' },
      on: {
        REQUEST: { actions: forwardConnection },
        REPLY: { actions: relayReply },
        CANCELLED: { actions: closeConnection },
      },
    },
    over: {
      description: 'Has closed its ports after an error, and stays until the shell has printed its output.',
      entry: 'close',
    },
  },
});

export const portForwardProgram: Program = {
  name: 'kubectl port-forward',
  omitsTls: true,
  passesTls: true,
  machine: portForwardMachine,
  init: ({ config }): PortForward => ({
    config: config as ForwardConfig,
    said: [],
    open: new Map(),
    connections: new Map(),
    problem: undefined,
  }),
};
