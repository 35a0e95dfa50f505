/**
 * `etcd grpc-proxy start`: a gRPC proxy that combines many clients into one. It serves serializable reads from a cache, and watches of the
 * same keys share one watch of the server. etcd sees only the proxy as its client.
 * @source etcd:server/etcdmain/grpc_proxy.go, etcd:server/proxy/grpcproxy
 */
import type { CancelledEvent, EventOf, ReplyEvent, RequestEvent, StreamEvent } from '../../../kernel/events.ts';
import type { CallId, Io } from '../../../kernel/io.ts';
import type { Program } from '../../../kernel/kernel.ts';
import { plainServer } from '../../../kernel/statechart.ts';
import { type FlagTable, flagList, flagText, parseFlags } from '../../../lib/flags/flag-table.ts';
import type {
  EtcdEvent,
  EtcdRequest,
  EtcdResult,
  RangeRequest,
  WatchRequest,
  WatchResponse,
} from '../../api/protocols/etcd.ts';
import { clientTls, serverTls } from '../peers.ts';
import { zap } from '../server-memory.ts';
import { addressOfUrl, portOfUrl, type TlsFiles } from '../start/flags.ts';

interface Watcher {
  readonly call: CallId;
  readonly request: WatchRequest;
}

/** One watch of the server, shared by several clients. */
interface Broadcast {
  readonly key: string;
  readonly upstream: CallId;
  created: WatchResponse | undefined;
  watchers: Watcher[];
}

interface GrpcProxy {
  readonly args: readonly string[];
  endpoints: readonly string[];
  next: number;
  tls: TlsFiles;
  advertised: string;
  /** Forwarded requests: the call to etcd → the client's call. */
  readonly passed: Map<CallId, { readonly call: CallId; readonly request: EtcdRequest }>;
  /** Cached reads, oldest first. */
  readonly cache: Map<string, { readonly request: RangeRequest; readonly answer: unknown }>;
  readonly broadcasts: Map<CallId, Broadcast>;
}

type ProxyEvent =
  | RequestEvent<EtcdRequest>
  | CancelledEvent
  | StreamEvent<undefined, WatchResponse>
  | ReplyEvent<undefined, EtcdResult>;

const MAX_CACHED = 2_048;
const FLAGS: FlagTable = {
  'listen-addr': { type: 'string', default: '127.0.0.1:23790' },
  endpoints: { type: 'strings', default: '127.0.0.1:2379' },
  'advertise-client-url': { type: 'string', default: '127.0.0.1:23790' },
  cert: { type: 'string', default: '' },
  key: { type: 'string', default: '' },
  cacert: { type: 'string', default: '' },
  'cert-file': { type: 'string', default: '' },
  'key-file': { type: 'string', default: '' },
  'trusted-ca-file': { type: 'string', default: '' },
};
/** The real proxy's other flags. */
const OTHER_FLAGS =
  `discovery-srv discovery-srv-name insecure-discovery metrics-addr endpoints-auto-sync-interval resolver-prefix resolver-ttl
  dial-keepalive-time dial-keepalive-timeout permit-without-stream grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout
  namespace enable-pprof data-dir max-send-bytes max-recv-bytes max-concurrent-streams debug insecure-skip-tls-verify listen-cipher-suites
  auto-tls client-crl-file self-signed-cert-validity tls-min-version tls-max-version experimental-serializable-ordering
  experimental-leasing-prefix experimental-enable-grpc-logging`.split(/\s+/);

export const grpcProxyMachine = plainServer<GrpcProxy, ProxyEvent>({
  id: 'etcdGrpcProxy',
  description: 'Passes requests on to etcd, caches serializable reads, and merges watches of the same keys.',
  state: 'serving',
  start: ({ context: { me, io } }) => start(me, io),
  on: {
    REQUEST: ({ context: { me, io }, event }) => serve(me, io, event.call, event.body),
    STREAM: ({ context: { me, io }, event }) => relay(me, io, event),
    REPLY: ({ context: { me, io }, event }) => answered(me, io, event),
    CANCELLED: ({ context: { me, io }, event }) => hangUp(me, io, event.call),
  },
});

function start(me: GrpcProxy, io: Io): void {
  const [, subcommand, ...rest] = me.args;
  const lacking = OTHER_FLAGS.find((name) => rest.some((word) => word.split('=')[0] === `--${name}`));
  if (lacking !== undefined) {
    io.log(`not simulated: etcd grpc-proxy --${lacking}`);
    io.exit(64);
    return;
  }
  const parsed = parseFlags(FLAGS, rest);
  if (subcommand !== 'start' || !parsed.ok) {
    io.log(parsed.ok ? 'grpc-proxy related command\n\nUsage:\n  etcd grpc-proxy [command]' : `Error: ${parsed.error}`);
    io.exit(subcommand === undefined ? 0 : 1);
    return;
  }
  const text = (name: string) => flagText(parsed.flags, name);
  const listen = text('listen-addr');
  me.endpoints = flagList(parsed.flags, 'endpoints').map(addressOfUrl);
  me.tls = { certFile: text('cert'), keyFile: text('key'), trustedCaFile: text('cacert'), clientCertAuth: false };
  me.advertised = text('advertise-client-url');
  const files = { certFile: text('cert-file'), keyFile: text('key-file'), trustedCaFile: text('trusted-ca-file') };
  const scheme = files.certFile === '' ? 'http' : 'https';
  const tls = serverTls(io, `${scheme}://${listen}`, { ...files, clientCertAuth: files.trustedCaFile !== '' });
  const ip = listen.replace(/:\d+$/, '');
  const problem =
    tls !== undefined && 'error' in tls
      ? tls.error
      : io.listen(portOfUrl(listen), { ip: ip === '' ? undefined : ip, tls })
        ? undefined
        : `listen tcp ${listen}: bind: address already in use`;
  if (problem === undefined) {
    zap(io, 'info', 'etcdmain/grpc_proxy.go:286', 'started gRPC proxy', { address: listen });
    return;
  }
  io.log(problem);
  io.exit(1);
}

function serve(me: GrpcProxy, io: Io, call: CallId, request: EtcdRequest): void {
  switch (request.method) {
    case 'Range': {
      const known = request.serializable === true ? me.cache.get(cacheKey(request)) : undefined;
      if (known !== undefined) io.reply(call, known.answer);
      else pass(me, io, call, request);
      return;
    }
    case 'Watch':
      watch(me, io, { call, request });
      return;
    case 'MemberList': {
      const header = { clusterId: '0', memberId: '0', revision: 0, raftTerm: 0 };
      const own = { id: '0', name: io.hostname, peerUrls: [], clientUrls: [me.advertised], isLearner: false };
      if (me.advertised === '') pass(me, io, call, request);
      else io.reply(call, { ok: true, body: { header, members: [own] } });
      return;
    }
    default:
      invalidateWritten(me, request);
      pass(me, io, call, request);
  }
}

function pass(me: GrpcProxy, io: Io, call: CallId, request: EtcdRequest): void {
  me.passed.set(ask(me, io, request), { call, request });
}

function ask(me: GrpcProxy, io: Io, request: EtcdRequest): CallId {
  const address = me.endpoints[me.next % Math.max(1, me.endpoints.length)] ?? '';
  return io.request(address, request, { timeoutMs: 0, tls: clientTls(io, me.tls) });
}

/** Joins an existing watch of the same range. A watch with a start revision in the past gets its own. */
function watch(me: GrpcProxy, io: Io, watcher: Watcher): void {
  const { key, rangeEnd = '', startRevision = 0 } = watcher.request;
  const name = JSON.stringify([key, rangeEnd, startRevision]);
  const shared = startRevision > 0 ? undefined : [...me.broadcasts.values()].find((one) => one.key === name);
  if (shared !== undefined) {
    shared.watchers.push(watcher);
    if (shared.created !== undefined) io.push(watcher.call, itemFor(watcher, shared.created));
    return;
  }
  const { requireLeader } = watcher.request;
  const request: WatchRequest = {
    method: 'Watch',
    key,
    ...(rangeEnd === '' ? {} : { rangeEnd }),
    startRevision,
    progressNotify: true,
    prevKv: true,
    ...(requireLeader === undefined ? {} : { requireLeader }),
  };
  const upstream = ask(me, io, request);
  me.broadcasts.set(upstream, { key: name, upstream, created: undefined, watchers: [watcher] });
}

function relay(me: GrpcProxy, io: Io, event: EventOf<ProxyEvent, 'STREAM'>): void {
  const broadcast = me.broadcasts.get(event.call);
  if (broadcast === undefined) {
    const waiting = me.passed.get(event.call);
    if (waiting !== undefined) io.push(waiting.call, event.item);
    return;
  }
  const response = event.item;
  if (response.created) broadcast.created = response;
  for (const watcher of broadcast.watchers) {
    const item = itemFor(watcher, response);
    const isBookmark = response.events.length === 0 && !response.created && !response.canceled;
    const isEmpty = response.events.length > 0 && item.events.length === 0;
    if (!isEmpty && (!isBookmark || watcher.request.progressNotify === true)) io.push(watcher.call, item);
  }
}

/** Applies one client's filters to a response of the shared watch. */
function itemFor({ request }: Watcher, response: WatchResponse): WatchResponse {
  const { filters = [], prevKv, watchId = 0 } = request;
  const events = response.events
    .filter(({ type }) => !filters.includes(type === 'PUT' ? 'NOPUT' : 'NODELETE'))
    .map((event): EtcdEvent => (prevKv === true ? event : { type: event.type, kv: event.kv }));
  return { ...response, watchId, events };
}

function answered(me: GrpcProxy, io: Io, event: EventOf<ProxyEvent, 'REPLY'>): void {
  const ours = event.call;
  if (!event.ok) me.next++;
  const end = (call: CallId) => (event.ok ? io.reply(call, event.body) : io.cancel(call, event.error));
  const broadcast = me.broadcasts.get(ours);
  if (broadcast !== undefined) {
    me.broadcasts.delete(ours);
    for (const { call } of broadcast.watchers) end(call);
    return;
  }
  const waiting = me.passed.get(ours);
  if (waiting === undefined) return;
  me.passed.delete(ours);
  const { request } = waiting;
  if (request.method === 'Range' && event.ok && event.body.ok) {
    me.cache.set(cacheKey(request), { request, answer: event.body });
    if (me.cache.size > MAX_CACHED) me.cache.delete(me.cache.keys().next().value!);
  }
  end(waiting.call);
}

function hangUp(me: GrpcProxy, io: Io, call: CallId): void {
  for (const [ours, waiting] of me.passed) {
    if (waiting.call !== call) continue;
    io.cancel(ours);
    me.passed.delete(ours);
  }
  for (const broadcast of me.broadcasts.values()) {
    broadcast.watchers = broadcast.watchers.filter((watcher) => watcher.call !== call);
    if (broadcast.watchers.length > 0) continue;
    io.cancel(broadcast.upstream);
    me.broadcasts.delete(broadcast.upstream);
  }
}

function cacheKey({ serializable: _, ...request }: RangeRequest): string {
  return JSON.stringify(request);
}

/** Removes the written keys from the cache. Writes that bypass the proxy are not seen, so cached reads may be stale. */
function invalidateWritten(me: GrpcProxy, request: EtcdRequest): void {
  if (request.method === 'Put') invalidate(me, request.key, undefined);
  else if (request.method === 'DeleteRange') invalidate(me, request.key, request.rangeEnd);
  else if (request.method === 'Compact') me.cache.clear();
  else if (request.method === 'Txn') {
    for (const { key, rangeEnd } of request.compare) invalidate(me, key, rangeEnd);
    for (const op of [...request.success, ...request.failure]) if (op.method !== 'Range') invalidateWritten(me, op);
  }
}

function invalidate({ cache }: GrpcProxy, key: string, end: string | undefined): void {
  const last = end === '\0' ? '\uffff' : end;
  for (const [name, { request }] of cache) {
    const requestEnd = request.rangeEnd === '\0' ? '\uffff' : request.rangeEnd;
    const isBefore = requestEnd === undefined ? request.key < key : requestEnd <= key;
    const isAfter = last === undefined ? request.key > key : request.key >= last;
    if (!isBefore && !isAfter) cache.delete(name);
  }
}

export const grpcProxyProgram: Program = {
  name: 'etcd grpc-proxy',
  machine: grpcProxyMachine,
  init: ({ args }): GrpcProxy => ({
    args,
    endpoints: [],
    next: 0,
    tls: { certFile: '', keyFile: '', trustedCaFile: '', clientCertAuth: false },
    advertised: '',
    passed: new Map(),
    cache: new Map(),
    broadcasts: new Map(),
  }),
};
