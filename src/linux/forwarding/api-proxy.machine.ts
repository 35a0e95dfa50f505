/**
 * `kubectl proxy`: listens on a local port and forwards requests to the API server with the credentials of the user who started it.
 * @source staging/src/k8s.io/kubectl/pkg/proxy/proxy_server.go
 */

import type { HttpRequest } from '../../k8s/api/http.ts';
import { klogLine } from '../../k8s/client/klog.ts';
import type { Address, CallId, ClientTls, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { matchesGoRegex } from '../../lib/regex/go-regex.ts';
import { giveUp, listenAnywhere, listenOn, say, type TerminalProgram } from './local-listener.ts';

export interface ProxyConfig {
  readonly server: Address;
  readonly tls?: ClientTls | undefined;
  /** Credentials added to each request. */
  readonly as: Pick<HttpRequest, 'token' | 'impersonate'>;
  readonly address: string;
  /** 0 = any free port. */
  readonly port: number;
  /** Path prefix of the API on this port: `/`, `/k8s/`. */
  readonly prefix: string;
  /** Regular expressions; absent: all requests are allowed. */
  readonly filter?: Readonly<
    Record<'acceptPaths' | 'rejectPaths' | 'acceptHosts' | 'rejectMethods', readonly string[]>
  >;
  readonly isLogged?: boolean;
}

interface ApiProxy extends TerminalProgram {
  readonly config: ProxyConfig;
  /** The client's call → our call to the API server. */
  readonly calls: Map<CallId, CallId>;
}

type Ctx = Context<ApiProxy, Io>;

function listen({ me, io }: Ctx): void {
  const { address, port: wanted } = me.config;
  const port = wanted === 0 ? listenAnywhere(io, [address]) : wanted;
  if (wanted !== 0 && !listenOn(io, port, [address]))
    me.problem = `listen tcp ${address}:${port}: bind: address already in use`;
  else say(me, io, `Starting to serve on ${address}:${port}`);
}

function passOn({ me, io }: Ctx, event: KernelEvent): void {
  const { server, tls, as, prefix, filter } = me.config;
  const call = event['call'] as CallId;
  const request = event['body'] as HttpRequest;
  const host = event['fromIp'] === '127.0.0.1' ? 'localhost' : me.config.address;
  const matches = (text: string, patterns: readonly string[]) => patterns.some((each) => matchesGoRegex(each, text));
  const isRefused =
    filter !== undefined &&
    (matches(request.path, filter.rejectPaths) ||
      matches(request.method, filter.rejectMethods) ||
      !matches(request.path, filter.acceptPaths) ||
      !matches(host, filter.acceptHosts));
  if (!request.path.startsWith(prefix)) io.reply(call, { status: 404, body: '404 page not found\n' });
  else if (isRefused) io.reply(call, { status: 403, body: 'Forbidden\n' });
  else {
    const path = prefix.startsWith('/api') ? request.path : request.path.slice(prefix.length - 1);
    me.calls.set(call, io.request(server, { ...request, ...as, path }, { tls, tag: call, timeoutMs: 0 }));
  }
}

function answered({ me, io }: Ctx, event: KernelEvent): void {
  const call = event['tag'] as CallId;
  me.calls.delete(call);
  if (event['ok'] === true) {
    io.reply(call, event['body']);
    return;
  }
  const error = String(event['error']);
  const text = klogLine(io, 'E', 'proxy_server.go:147', `Error while proxying request: ${error}`);
  say(me, io, text, true);
  io.reply(call, { status: 500, body: `${error}\n` });
}

export const apiProxyMachine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  guards: { isOver: ({ context: { me } }) => me.problem !== undefined },
  actions: {
    listen: ({ context }) => listen(context),
    passOn: ({ context, event }) => passOn(context, event),
    passBack: ({ context: { io }, event }) => io.push(event['tag'] as CallId, event['item']),
    answered: ({ context, event }) => answered(context, event),
    hungUp: ({ context: { me, io }, event }) => {
      const call = me.calls.get(event['call'] as CallId);
      me.calls.delete(event['call'] as CallId);
      if (call !== undefined) io.cancel(call);
    },
  },
}).createMachine({
  id: 'kubectl proxy',
  context: givenByKernel,
  initial: 'serving',
  states: {
    serving: {
      entry: 'listen',
      always: { guard: 'isOver', target: 'over' },
      on: {
        REQUEST: { actions: 'passOn' },
        STREAM: { actions: 'passBack' },
        REPLY: { actions: 'answered' },
        CANCELLED: { actions: 'hungUp' },
      },
    },
    /** Stays until the shell has printed its output; in a container it exits. */
    over: { entry: ({ context: { me, io } }) => giveUp(me, io) },
  },
});

export const apiProxyProgram: Program = {
  name: 'kubectl proxy',
  machine: apiProxyMachine,
  init: ({ config }): ApiProxy => ({ config: config as ProxyConfig, calls: new Map(), said: [], problem: undefined }),
};
