/**
 * kube-rbac-proxy: a proxy for a server without authentication. It forwards a request if the API server authorizes it.
 *
 * No request reaches the upstream before a TokenReview and a SubjectAccessReview have allowed it, unless its path is in `--ignore-paths`.
 * @source brancz/kube-rbac-proxy:cmd/kube-rbac-proxy/app/kube-rbac-proxy.go, pkg/filters/auth.go
 */

import { tokenOf } from '../../k8s/api/http.ts';
import { type ApiClient, createApiClient, handleApiClientEvent, inClusterConfig } from '../../k8s/client/api-client.ts';
import { klog } from '../../k8s/client/klog.ts';
import { askAccess, reviewEvent } from '../../k8s/client/metrics-access.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { ReplyEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { flagList, flagTable, flagText, parseFlags } from '../../lib/flags/flag-table.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { type ContextArgs, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { selfSigned } from '../shared/self-signed.ts';

interface RbacProxy {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** `127.0.0.1:8080` */
  upstream: string;
  /** Paths that anybody may read. */
  ignoredPaths: readonly string[];
  client: ApiClient | undefined;
  /** Requests whose clients are being checked. */
  readonly pending: Map<CallId, AppRequest>;
}

type ProxyEvent = HttpEvent<Tag>;
type Args = ContextArgs<RbacProxy>;

interface Tag {
  readonly proxied: CallId;
}

const FLAGS = flagTable({
  string:
    'secure-listen-address insecure-listen-address upstream upstream-ca-file upstream-client-cert-file upstream-client-key-file config-file tls-cert-file tls-private-key-file tls-min-version tls-reload-interval client-ca-file auth-header-user-field-name auth-header-groups-field-name auth-header-groups-field-separator oidc-issuer oidc-clientID oidc-groups-claim oidc-username-claim kubeconfig',
  strings: 'ignore-paths allow-paths tls-cipher-suites auth-token-audiences',
  bool: 'auth-header-fields-enabled http2-disable logtostderr upstream-force-h2c',
  int: 'proxy-endpoints-port=0 v=0 http2-max-concurrent-streams http2-max-size',
});

/** Flags that would change who gets in, or where. */
const NOT_SIMULATED =
  /^(allow-paths|auth-header-fields-enabled|auth-token-audiences|client-ca-file|config-file|insecure-listen-address|kubeconfig|oidc-issuer|tls-cert-file)$/;

const machine = plainServer<RbacProxy, ProxyEvent>({
  id: 'kube-rbac-proxy',
  description: 'Forwards the requests that the API server authorizes.',
  state: 'Serving',
  start,
  on: { SIGTERM: exitCleanly, '*': work },
});

export const kubeRbacProxyProgram: Program = {
  name: 'kube-rbac-proxy',
  cpu: { idleMillis: 1, eventUs: 200 },
  machine,
  init: ({ args, env }): RbacProxy => ({
    args,
    env,
    upstream: '',
    ignoredPaths: [],
    client: undefined,
    pending: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  const read = parseFlags(FLAGS, me.args);
  const address = read.ok ? flagText(read.flags, 'secure-listen-address') : '';
  const found = inClusterConfig(io, me.env, 'kube-rbac-proxy');
  if (!read.ok || !found.ok) {
    io.log(`Error: ${read.ok ? (found.ok ? '' : `failed to load kubeconfig: ${found.error}`) : read.error}`);
    io.exit(1);
    return;
  }
  const ignored = [...read.flags.set].filter((name) => NOT_SIMULATED.test(name)).map((name) => `--${name}`);
  reportUnsimulated(io, 'kube-rbac-proxy', ignored);
  me.upstream = flagText(read.flags, 'upstream').replace(/^https?:\/\/|\/.*$/g, '');
  me.ignoredPaths = flagList(read.flags, 'ignore-paths');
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

function work({ context: { me, io }, event }: ActionArgs<RbacProxy, ProxyEvent>): void {
  const { client } = me;
  if (client === undefined || handleApiClientEvent(client, io, event)) return;
  if (event.type === 'REQUEST') {
    const { call, body: request } = event;
    if (typeof request.path !== 'string') io.cancel(call, 'malformed HTTP request');
    else if (me.ignoredPaths.includes(request.path)) {
      me.pending.set(call, request);
      forward(me, io, call);
    } else if (tokenOf(request) === undefined) deny(io, call, undefined);
    else if (request.method !== 'GET')
      io.reply(call, { status: 501, body: `not simulated: ${request.method} through kube-rbac-proxy\n` });
    else {
      me.pending.set(call, request);
      askAccess(client, io, call, request);
    }
  } else if (reviewEvent(client, io, event, (call) => forward(me, io, call), deny)) {
    for (const call of me.pending.keys()) if (!io.isOpen(call)) me.pending.delete(call);
  } else if (event.type === 'REPLY') onUpstreamReply(io, event);
}

function deny(io: Io, call: CallId, user: string | undefined): void {
  if (user === undefined) io.reply(call, { status: 401, body: 'Unauthorized\n' });
  else io.reply(call, { status: 403, body: `Forbidden (user=${user}, verb=get, resource=, subresource=)\n` });
}

function forward({ upstream, pending }: RbacProxy, io: Io, call: CallId): void {
  const request = pending.get(call);
  pending.delete(call);
  const tag: Tag = { proxied: call };
  if (request !== undefined) io.request(upstream, request, { tag, timeoutMs: 30_000 });
}

function onUpstreamReply(io: Io, event: ReplyEvent<Tag, AppResponse>): void {
  const { proxied } = event.tag;
  if (event.ok) io.reply(proxied, event.body);
  else {
    io.log(`http: proxy error: ${event.error}`);
    io.reply(proxied, { status: 502, body: '' });
  }
}
