/**
 * kube-rbac-proxy: a proxy for a server without authentication. It forwards a request if the API server authorizes it.
 * @source brancz/kube-rbac-proxy:cmd/kube-rbac-proxy/app/kube-rbac-proxy.go, pkg/filters/auth.go
 */
import type { AppRequest, AppResponse } from '../../k8s/api/http.ts';
import { type ApiClient, apiClientEvent, createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { klog } from '../../k8s/client/klog.ts';
import { askAccess, reviewEvent } from '../../k8s/client/metrics-access.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { type FlagTable, flagList, flagTable, flagText, parseFlags } from '../../lib/flags/flag-table.ts';
import { selfSigned } from '../shared/self-signed.ts';

interface RbacProxy {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** `127.0.0.1:8080` */
  upstream: string;
  /** Paths that anybody may read. */
  open: readonly string[];
  client: ApiClient | undefined;
  /** Requests whose clients are being checked. */
  readonly asked: Map<CallId, AppRequest>;
}

type Args = { context: Context<RbacProxy, Io>; event: KernelEvent };

interface Tag {
  readonly proxied: CallId;
}

const table: FlagTable = flagTable({
  string:
    'secure-listen-address insecure-listen-address upstream upstream-ca-file upstream-client-cert-file upstream-client-key-file config-file tls-cert-file tls-private-key-file tls-min-version tls-reload-interval client-ca-file auth-header-user-field-name auth-header-groups-field-name auth-header-groups-field-separator oidc-issuer oidc-clientID oidc-groups-claim oidc-username-claim kubeconfig',
  strings: 'ignore-paths allow-paths tls-cipher-suites auth-token-audiences',
  bool: 'auth-header-fields-enabled http2-disable logtostderr upstream-force-h2c',
  int: 'proxy-endpoints-port=0 v=0 http2-max-concurrent-streams http2-max-size',
});

const machine = setup({
  types: {} as { context: Args['context']; events: KernelEvent },
  actions: { start, work, stop: ({ context: { io } }) => io.exit(0) },
}).createMachine({
  id: 'kube-rbac-proxy',
  context: givenByKernel,
  initial: 'Serving',
  states: { Serving: { entry: 'start', on: { SIGTERM: { actions: 'stop' }, '*': { actions: 'work' } } } },
});

export const kubeRbacProxyProgram: Program = {
  name: 'kube-rbac-proxy',
  cpu: { idleMillis: 1, eventUs: 200 },
  machine,
  init: ({ args, env }): RbacProxy => ({
    args,
    env,
    upstream: '',
    open: [],
    client: undefined,
    asked: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  const read = parseFlags(table, me.args);
  const address = read.ok ? flagText(read.flags, 'secure-listen-address') : '';
  const found = inClusterConfig(io, me.env, 'kube-rbac-proxy');
  if (!read.ok || !found.ok) {
    io.log(`Error: ${read.ok ? (found.ok ? '' : `failed to load kubeconfig: ${found.error}`) : read.error}`);
    io.exit(1);
    return;
  }
  me.upstream = flagText(read.flags, 'upstream').replace(/^https?:\/\/|\/.*$/g, '');
  me.open = flagList(read.flags, 'ignore-paths');
  me.client = createApiClient(found.config);
  const [host = '', port = ''] = [address.replace(/:\d+$|[[\]]/g, ''), address.split(':').at(-1)];
  if (address === '') return;
  klog(io, 'I', 'kube-rbac-proxy.go:272', 'Generating self signed cert as no cert is provided');
  const pair = selfSigned(io, { subject: { cn: io.hostname }, sans: [io.hostname], years: 1 });
  const tls = { ...pair, clientAuth: 'request' as const };
  const ip = /^[\d.]+$/.test(host) ? { ip: host } : {};
  if (io.listen(Number(port), { tls, ...ip })) {
    klog(io, 'I', 'kube-rbac-proxy.go:363', `Listening securely on ${address}`);
    return;
  }
  klog(
    io,
    'E',
    'run.go:72',
    `"command failed" err="failed to run groups: listen tcp ${address}: bind: address already in use"`,
  );
  io.exit(1);
}

function work({ context: { me, io }, event }: Args): void {
  const { client } = me;
  if (client === undefined || apiClientEvent(client, io, event)) return;
  if (event.type === 'REQUEST') {
    const [call, request] = [event['call'] as CallId, event['body'] as AppRequest];
    if (typeof request.path !== 'string') io.cancel(call, 'malformed HTTP request');
    else {
      me.asked.set(call, request);
      if (me.open.includes(request.path)) forward(me, io, call);
      else askAccess(client, io, call, request);
    }
  } else if (reviewEvent(client, io, event, (call) => forward(me, io, call))) {
    for (const call of me.asked.keys()) if (!io.isOpen(call)) me.asked.delete(call);
  } else if (event.type === 'REPLY') answered(io, event);
}

function forward({ upstream, asked }: RbacProxy, io: Io, call: CallId): void {
  const request = asked.get(call);
  asked.delete(call);
  const tag: Tag = { proxied: call };
  if (request !== undefined) io.request(upstream, request, { tag, timeoutMs: 30_000 });
}

function answered(io: Io, event: KernelEvent): void {
  const { proxied } = event['tag'] as Tag;
  if (event['ok'] === true) io.reply(proxied, event['body'] as AppResponse);
  else {
    io.log(`http: proxy error: ${String(event['error'])}`);
    io.reply(proxied, { status: 502, body: '' });
  }
}
