/**
 * CoreDNS: watches Services, EndpointSlices and namespaces, resolves their names, and forwards other queries. Models coredns v1.14 with the
 * plugins of kubeadm's Corefile.
 *
 * A query goes to the server block with the longest matching zone, and there through `rewrite`, `hosts`, `kubernetes` and `forward`. Before its caches
 * are synced it never says that a Service does not exist. An invalid Corefile stops it at the start, but not at a reload.
 */

import type { EndpointSlice, KubeObject, Service } from '../../k8s/api/types.ts';
import { type ApiClient, createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { type Caches, defineInformers, indexed } from '../../k8s/client/informer.ts';
import { imageTagOf } from '../../k8s/client/settings/program-version.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { ReplyEvent, RequestEvent, SystemEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { splitHostPort } from '../../lib/address.ts';
import { isRecord } from '../../lib/is-record.ts';
import { type DnsAnswer, type DnsQuestion, type DnsRecord, isDnsAnswer, isDnsQuestion } from '../../lib/network/dns.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { SECOND } from '../../lib/units.ts';
import { KUBERNETES_VERSION, releaseOf } from '../../lib/versions/releases.ts';
import { NOT_FOUND } from '../shared/http.ts';
import { type ContextArgs, clientEvent, exitCleanly } from '../shared/program.ts';
import { type DnsView, SERVER_FAILURE } from './answer.ts';
import {
  blockFor,
  type CorefileResult,
  notSimulated,
  type PluginConfig,
  parseCorefile,
  plainName,
  type ServerBlock,
  upstreamsOf,
} from './corefile.ts';
import { countAnswer, countQuestion, createDnsCounts, type DnsCounts, dnsMetrics } from './metrics.ts';
import { ignoredSettings, setupProblem } from './plugin-setup.ts';
import { completed, type Progress, resolve } from './resolve.ts';

type Watched = { namespaces: KubeObject; services: Service; endpointslices: EndpointSlice };

const informers = defineInformers<Watched>(
  {
    namespaces: { path: '/api/v1/namespaces' },
    services: { path: '/api/v1/services', indexes: { ip: clusterIps } },
    endpointslices: {
      path: '/apis/discovery.k8s.io/v1/endpointslices',
      indexes: {
        service: serviceOf,
        ip: addressesOf,
      },
    },
  },
  (io, error) => io.log(`[ERROR] plugin/kubernetes: Failed to watch: ${error}`),
);

export interface CoreDns {
  /** That of its image, without the `v`. */
  readonly version: string;
  readonly conf: string;
  readonly env: Readonly<Record<string, string>>;
  blocks: readonly ServerBlock[];
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  /** Forwarded queries, by the tag of our call, with the upstreams left to try. */
  readonly forwarded: Map<number, Query & { readonly left: string[] }>;
  nextForward: number;
  /** Name queried by the `loop` plugin to detect a forwarding loop. */
  probe: string;
  lameDuck: boolean;
  readonly counts: DnsCounts;
}

interface Query extends Progress {
  readonly call: CallId;
  /** What the client has sent, and to which port. Queries in sessions of older versions lack it. */
  readonly origin?: { readonly question: DnsQuestion; readonly ip: string; readonly port: number } | undefined;
}

/** The key in `forwarded`; -1 for the query of the `loop` plugin. */
type Tag = { readonly forward: number };

type Ctx = Context<CoreDns, Io>;
type CoreDnsEvent =
  | SystemEvent<Tag, unknown, DnsAnswer>
  | { readonly type: typeof RELOAD }
  | { readonly type: typeof TERMINATE };
type Args = ContextArgs<CoreDns>;

/** The plugins that serve HTTP, with their default ports. */
const HTTP_PORTS = { health: 8080, ready: 8181, prometheus: 9153 } as const;
const NOT_SIMULATED = 64;
/** Maximum wait for the API server before it serves anyway. */
const STARTUP_MS = 5_000;
const UPSTREAM_TIMEOUT_MS = 2_000;
const RELOAD = 'RELOAD';
const RELOAD_US = 30 * SECOND;
const TERMINATE = 'TERMINATE';

/** Event handlers of all states with a `*`. */
const ALWAYS = {
  SIGTERM: { actions: 'enterLameDuck' },
  [TERMINATE]: { actions: 'exitCleanly' },
  FILE_CHANGED: { actions: 'corefileChanged' },
  [RELOAD]: { actions: 'reload' },
} as const;

const corednsMachine = setup({
  types: {} as { context: Ctx; events: CoreDnsEvent },
  actions: {
    start,
    warnUnsynced: ({ context: { io } }) =>
      io.log('[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API'),
    serve,
    work,
    enterLameDuck: ({ context: { me, io } }) => {
      me.lameDuck = true;
      io.log('[INFO] SIGTERM: Shutting down servers then terminating');
      const seconds = Number(/lameduck (\d+)s/.exec(optionsText(me, 'health'))?.[1] ?? 0);
      if (seconds > 0) io.log(`[INFO] plugin/health: Going into lameduck mode for ${seconds}s`);
      io.setTimer(TERMINATE, seconds * SECOND, { type: TERMINATE });
    },
    exitCleanly,
    corefileChanged: ({ context: { me, io } }) => {
      if (plugin(me, 'reload') !== undefined) io.setTimer(RELOAD, RELOAD_US, { type: RELOAD });
    },
    reload,
  },
  guards: {
    hasCorefile: ({ context: { me } }) => me.blocks.length > 0,
    apiSynced: ({ context: { me } }) => me.client === undefined || informers.synced(me.caches),
  },
}).createMachine({
  id: 'coredns',
  description: 'Resolves the names of Services and pods, and forwards other queries.',
  context: givenByKernel,
  initial: 'starting',
  states: {
    starting: {
      description: 'Reads the Corefile and opens the health ports.',
      entry: 'start',
      always: { guard: 'hasCorefile', target: 'waitingForKubernetes' },
    },
    waitingForKubernetes: {
      description: 'Waits up to five seconds for its caches of Services, EndpointSlices and namespaces.',
      always: { guard: 'apiSynced', target: 'serving' },
      after: { [STARTUP_MS]: { target: 'serving', actions: 'warnUnsynced' } },
      on: { ...ALWAYS, '*': { actions: 'work' } },
    },
    serving: {
      description: 'Answers DNS queries, and reloads the Corefile when it changes.',
      entry: 'serve',
      on: { ...ALWAYS, '*': { actions: 'work' } },
    },
  },
});

export const corednsProgram: Program = {
  name: 'coredns',
  cpu: { idleMillis: 1, eventUs: 300 },
  machine: corednsMachine,
  saving: { version: 1, holdsData: false },
  init: ({ args, env, config }): CoreDns => {
    const at = args.indexOf('-conf');
    return {
      version: /\d+\.\d+\.\d+/.exec(imageTagOf(config))?.[0] ?? releaseOf(KUBERNETES_VERSION).coredns.slice(1),
      conf: at < 0 ? 'Corefile' : (args[at + 1] ?? ''),
      env,
      blocks: [],
      client: undefined,
      caches: informers.create(),
      forwarded: new Map(),
      nextForward: 0,
      probe: '',
      lameDuck: false,
      counts: createDnsCounts(),
    };
  },
};

function start({ context: { me, io } }: Args): void {
  const text = io.readFile(me.conf);
  if (text === undefined) {
    io.log(`open ${me.conf}: no such file or directory`);
    io.exit(1);
    return;
  }
  const parsed = readCorefile(io, text, me.conf);
  const unknown = parsed.ok ? notSimulated(parsed.blocks) : undefined;
  if (!parsed.ok || unknown !== undefined) {
    io.log(parsed.ok ? `not simulated: CoreDNS plugin ${unknown}` : parsed.error);
    io.exit(parsed.ok ? NOT_SIMULATED : 1);
    return;
  }
  me.blocks = Object.freeze(parsed.blocks);
  io.watchFiles(me.conf);
  reportUnsimulated(io, 'coredns', ignoredSettings(me.blocks));
  listenForHttp(me, io, ['health', 'ready']);
  watchCluster(me, io);
}

function watchCluster(me: CoreDns, io: Io): void {
  if (plugin(me, 'kubernetes') === undefined || me.client !== undefined) return;
  const config = inClusterConfig(io, me.env, 'coredns');
  if (!config.ok) {
    io.log(`plugin/kubernetes: ${config.error}`);
    io.exit(1);
    return;
  }
  me.client = createApiClient(config.config);
  informers.start(me.caches, me.client, io);
  io.log('[INFO] plugin/kubernetes: waiting for Kubernetes API before starting server');
}

/** Parses the Corefile and checks the configuration of every plugin. */
function readCorefile(io: Io, text: string, path: string): CorefileResult {
  const parsed = parseCorefile(text, path);
  const problem = parsed.ok ? setupProblem(parsed.blocks, path, io.readFile) : undefined;
  return problem === undefined ? parsed : { ok: false, error: problem };
}

function serve({ context: { me, io } }: Args): void {
  listenForQueries(me, io);
  for (const { zones, port } of me.blocks) for (const zone of zones) io.log(`${zone}.:${port}`);
  io.log(`CoreDNS-${me.version}`);
  io.log('linux/amd64, go1.26.1, ');
  const upstream = plugin(me, 'loop') === undefined ? undefined : upstreamsOf(plugin(me, 'forward'), io.readFile)[0];
  if (upstream === undefined) return;
  me.probe = `${Math.floor(io.random() * 1e19)}.${Math.floor(io.random() * 1e19)}`;
  const question: DnsQuestion = { name: me.probe, type: 'HINFO' };
  io.request(upstream, question, {
    tag: { forward: -1 } satisfies Tag,
    timeoutMs: UPSTREAM_TIMEOUT_MS,
    protocol: 'udp',
  });
}

/** Applies a changed Corefile if it is valid. */
function reload({ context: { me, io } }: Args): void {
  const parsed = readCorefile(io, io.readFile(me.conf) ?? '', me.conf);
  const unknown = parsed.ok ? notSimulated(parsed.blocks) : undefined;
  if (!parsed.ok || unknown !== undefined) {
    io.log(`[ERROR] Restart failed: ${parsed.ok ? `not simulated: CoreDNS plugin ${unknown}` : parsed.error}`);
    return;
  }
  const before = portsOf(me);
  me.blocks = Object.freeze(parsed.blocks);
  io.endLimits();
  reportUnsimulated(io, 'coredns', ignoredSettings(me.blocks));
  for (const port of before) if (!portsOf(me).includes(port)) io.unlisten(port);
  listenForHttp(me, io, ['health', 'ready']);
  listenForQueries(me, io);
  io.log('[INFO] Reloading complete');
  watchCluster(me, io);
}

function listenForQueries(me: CoreDns, io: Io): void {
  for (const { port } of me.blocks) io.listen(port, { protocol: 'both' });
  listenForHttp(me, io, ['prometheus']);
}

function listenForHttp(me: CoreDns, io: Io, names: readonly (keyof typeof HTTP_PORTS)[]): void {
  for (const port of names.flatMap((name) => httpPort(me, name) ?? [])) io.listen(port);
}

/** Undefined if the Corefile lacks the plugin. */
function httpPort(me: CoreDns, name: keyof typeof HTTP_PORTS): number | undefined {
  const config = plugin(me, name);
  return config && (splitHostPort(config.args[0] ?? '').port ?? HTTP_PORTS[name]);
}

function portsOf(me: CoreDns): number[] {
  const http = [httpPort(me, 'health'), httpPort(me, 'ready'), httpPort(me, 'prometheus')];
  return [...me.blocks.map(({ port }) => port), ...http.filter((port) => port !== undefined)];
}

function work({ context, event }: ActionArgs<CoreDns, CoreDnsEvent>): void {
  if (clientEvent(informers, context, event)) return;
  if (event.type === 'REQUEST') onRequest(context.me, context.io, event);
  else if (event.type === 'REPLY') onUpstreamReply(context.me, context.io, event);
}

function onRequest(me: CoreDns, io: Io, event: RequestEvent): void {
  const { call } = event;
  switch (event.port) {
    case httpPort(me, 'health'):
      io.reply(call, http(event.body, '/health', 'OK'));
      return;
    case httpPort(me, 'ready'): {
      const ready = !me.lameDuck && (me.client === undefined || informers.synced(me.caches));
      if (!ready && !me.lameDuck) io.log('[INFO] plugin/ready: Plugins not ready: "kubernetes"');
      const answer = http(event.body, '/ready', ready ? 'OK' : 'kubernetes');
      io.reply(call, ready ? answer : { ...answer, status: 503 });
      return;
    }
    case httpPort(me, 'prometheus'):
      io.reply(call, http(event.body, '/metrics', dnsMetrics(me.counts, me.version)));
      return;
    default:
      onQuery(me, io, event);
  }
}

function onQuery(me: CoreDns, io: Io, event: RequestEvent): void {
  const { call, body: query } = event;
  if (!isDnsQuestion(query)) {
    io.cancel(call, 'EOF');
    return;
  }
  const question: DnsQuestion = { name: plainName(query.name), type: query.type };
  if (me.probe !== '' && question.name === me.probe) {
    const client = `${event.fromIp}:${32_768 + Math.floor(io.random() * 28_232)}`;
    io.log(
      `[FATAL] plugin/loop: Loop (${client} -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO ${me.probe}."`,
    );
    io.exit(1);
    return;
  }
  countQuestion(me.counts, question.type);
  const blocks = me.blocks.filter(({ port }) => port === event.port);
  const sources = { blocks, view: viewOf(me), isSynced: informers.synced(me.caches), readFile: io.readFile };
  const { answer, upstreams, ...progress } = resolve(sources, { question });
  const pending = { ...progress, call, origin: { question, ip: event.fromIp, port: event.port } };
  if (answer !== undefined) reply(me, io, pending, answer);
  else if (upstreams.length === 0) fail(me, io, pending, 'no next plugin found');
  else {
    const id = me.nextForward++;
    me.forwarded.set(id, { ...pending, left: [...upstreams] });
    tryNextUpstream(me, io, id);
  }
}

function tryNextUpstream(me: CoreDns, io: Io, id: number): void {
  const waiting = me.forwarded.get(id);
  const upstream = waiting?.left.shift();
  if (waiting === undefined || upstream === undefined) return;
  io.request(upstream, waiting.question, {
    tag: { forward: id } satisfies Tag,
    timeoutMs: UPSTREAM_TIMEOUT_MS,
    protocol: 'udp',
  });
}

function onUpstreamReply(me: CoreDns, io: Io, event: ReplyEvent<Tag, DnsAnswer>): void {
  const id = event.tag.forward;
  const waiting = me.forwarded.get(id);
  if (waiting === undefined) return;
  if (!event.ok && waiting.left.length > 0) {
    tryNextUpstream(me, io, id);
    return;
  }
  me.forwarded.delete(id);
  if (event.ok && isDnsAnswer(event.body)) reply(me, io, waiting, event.body);
  else fail(me, io, waiting, event.ok ? 'dns: bad rdata' : event.error);
}

function fail(me: CoreDns, io: Io, query: Query, error: string): void {
  const { name, type } = query.question;
  if (hasPlugin(me, query, 'errors')) io.log(`[ERROR] plugin/errors: 2 ${name}. ${type}: ${error}`);
  reply(me, io, query, SERVER_FAILURE);
}

function reply(me: CoreDns, io: Io, query: Query, last: DnsAnswer): void {
  const answer = completed(query, last);
  countAnswer(me.counts, answer.code);
  if (hasPlugin(me, query, 'log')) io.log(logLine(query, answer));
  if (io.isOpen(query.call)) io.reply(query.call, hasPlugin(me, query, 'loadbalance') ? shuffled(io, answer) : answer);
}

/** Whether the server block that has received the query has the plugin. */
function hasPlugin({ blocks }: CoreDns, { origin, question }: Query, name: string): boolean {
  const served = blocks.filter(({ port }) => port === (origin?.port ?? port));
  return blockFor(served, (origin?.question ?? question).name)?.plugins.has(name) === true;
}

/** `loadbalance`: shuffles the addresses, which follow the aliases. */
function shuffled(io: Io, answer: DnsAnswer): DnsAnswer {
  const isAddress = ({ type }: DnsRecord) => type === 'A' || type === 'AAAA';
  const addresses = answer.answers.filter(isAddress);
  for (let i = addresses.length - 1; i > 0; i--) {
    const j = Math.floor(io.random() * (i + 1));
    [addresses[i], addresses[j]] = [addresses[j]!, addresses[i]!];
  }
  return { ...answer, answers: [...answer.answers.filter((record) => !isAddress(record)), ...addresses] };
}

function logLine({ origin, question }: Query, { code, authoritative }: DnsAnswer): string {
  const { name, type } = origin?.question ?? question;
  const flags = authoritative ? 'qr,aa,rd' : 'qr,rd,ra';
  return `[INFO] ${origin?.ip ?? ''}:0 - 1 "${type} IN ${name}. udp ${name.length + 18} false 512" ${code} ${flags} ${2 * name.length + 30} 0.000100000s`;
}

function http(body: unknown, path: string, text: string): AppResponse {
  return isRecord(body) && String(body['path']).split('?')[0] === path ? { status: 200, body: text } : NOT_FOUND;
}

function plugin(me: CoreDns, name: string): PluginConfig | undefined {
  for (const { plugins } of me.blocks) if (plugins.has(name)) return plugins.get(name);
  return undefined;
}

function optionsText(me: CoreDns, name: string): string {
  return (plugin(me, name)?.options ?? []).map((words) => words.join(' ')).join('\n');
}

export function viewOf({ caches }: CoreDns): DnsView {
  return {
    namespaceExists: (name) => caches.namespaces.objects.has(name),
    service: (key) => caches.services.objects.get(key),
    slices: (service) => indexed(caches.endpointslices, 'service', service),
    serviceWithIp: (ip) => indexed(caches.services, 'ip', ip)[0],
    slicesWithIp: (ip) => indexed(caches.endpointslices, 'ip', ip),
  };
}

function clusterIps({ spec }: Service): readonly string[] {
  return spec.clusterIP === undefined || spec.clusterIP === 'None' || spec.clusterIP === ''
    ? []
    : (spec.clusterIPs ?? [spec.clusterIP]);
}

function serviceOf({ metadata }: EndpointSlice): readonly string[] {
  const name = metadata.labels?.['kubernetes.io/service-name'];
  return name === undefined ? [] : [`${metadata.namespace}/${name}`];
}

function addressesOf({ endpoints }: EndpointSlice): readonly string[] {
  return (endpoints ?? []).flatMap(({ addresses }) => addresses);
}
