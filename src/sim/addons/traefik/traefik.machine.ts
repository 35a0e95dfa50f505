/**
 * Traefik: serves Ingresses, IngressRoutes and the Gateway API. Models traefik/traefik v3.
 *
 * After a change in the caches, `configure` derives all routers again from the three providers and sorts them by priority. A request takes the first
 * router that matches, and is answered from the routers alone. Everything that its response needs travels in the tag of the forwarded request.
 */

import type { Ingress, KubeObject, StringMap } from '../../k8s/api/types.ts';
import { type ApiClient, apiRequest, createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { type Caches, defineInformers } from '../../k8s/client/informer.ts';
import { reportLimit } from '../../k8s/client/object-limit.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { ReplyEvent, RequestEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { parseCertificates } from '../../lib/certificates/certificate.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { formatTime } from '../../lib/time/time.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { lowerCaseHeaders } from '../shared/http.ts';
import { givenAddresses, serviceAddresses, statusUpdates } from '../shared/ingress-status.ts';
import { type ContextArgs, clientEvent, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { countedStatus } from '../shared/request-metrics.ts';
import { selfSigned } from '../shared/self-signed.ts';
import { serviceOfSlice } from '../shared/service-endpoints.ts';
import { stickTo, stuckTo } from '../shared/sticky-cookie.ts';
import { type KeyPair, keyPairOf } from '../shared/tls-secret.ts';
import { refusal } from '../shared/unsimulated.ts';
import { GATEWAY_GROUP } from './gateway-api.ts';
import { type GatewayObjects, gatewayRouters } from './gateway-routers.ts';
import { type IngressObjects, ingressRouters, isOwnIngress } from './ingress-routers.ts';
import { countPassage, newCounts, type Passage, type TraefikCounts, traefikMetrics } from './metrics.ts';
import {
  acceptsCompression,
  applyMiddlewares,
  type Bucket,
  type Middleware,
  type MiddlewareContext,
  responseHeaders,
  unsimulatedResponse,
} from './middlewares.ts';
import { type EntryPoint, type Options, type PublishedAddress, readOptions } from './options.ts';
import { ownResources, ownRoutes, type RouteObjects, routeRouters } from './route-routers.ts';
import {
  type Backend,
  changedHeaders,
  chooseBackend,
  type Filter,
  filterRequest,
  type Router,
  routerFor,
  ruleText,
  sortRouters,
} from './routers.ts';
import { statusUpdate } from './statuses.ts';
import { noticeOf, unsimulatedAnnotations, unsimulatedFields } from './unsimulated.ts';

export interface Traefik {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  options: Options | undefined;
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  routers: readonly Router[];
  /** Router → credits of its backends, for weighted round-robin. */
  readonly credits: Map<string, number[]>;
  /** Backend → number of requests so far, for round-robin over its pods. */
  readonly requests: Map<string, number>;
  ownCertificate: KeyPair;
  /** Host names with a certificate of their own, to notice changes. */
  certificates: string;
  /** Lines about routes and Middlewares that do not work, to log only new ones. */
  problems: readonly string[];
  /** For rate limits. */
  readonly buckets: Map<string, Bucket>;
  readonly counts: TraefikCounts;
}

interface Forwarded {
  readonly forwarded: CallId;
  /** Of the router and of its backend. */
  readonly filters: readonly Filter[];
  readonly middlewares: readonly Middleware[];
  /** The value of `Set-Cookie` for a new sticky session, or ''. */
  readonly cookie: string;
  readonly isTls: boolean;
  /** The header of a request from another site's page. */
  readonly origin: string | undefined;
  /** Absent in sessions that an earlier version has saved. */
  readonly passage?: Passage;
  readonly mayCompress?: boolean;
}

type Ctx = Context<Traefik, Io>;
type TraefikEvent = HttpEvent<Forwarded | 'status'> | { readonly type: 'CONFIGURE' };
type Args = ContextArgs<Traefik>;

type Watched = IngressObjects & GatewayObjects & RouteObjects;

const informers = defineInformers<Watched>({
  services: { path: '/api/v1/services' },
  slices: { path: '/apis/discovery.k8s.io/v1/endpointslices', indexes: { byService: serviceOfSlice } },
  secrets: { path: '/api/v1/secrets' },
  ingresses: { path: '/apis/networking.k8s.io/v1/ingresses' },
  classes: { path: '/apis/networking.k8s.io/v1/ingressclasses' },
  namespaces: { path: '/api/v1/namespaces' },
  gatewayClasses: { path: `/apis/${GATEWAY_GROUP}/v1/gatewayclasses` },
  gateways: { path: `/apis/${GATEWAY_GROUP}/v1/gateways` },
  routes: { path: `/apis/${GATEWAY_GROUP}/v1/httproutes` },
  grants: { path: `/apis/${GATEWAY_GROUP}/v1beta1/referencegrants` },
  ingressRoutes: { path: '/apis/traefik.io/v1alpha1/ingressroutes' },
  middlewares: { path: '/apis/traefik.io/v1alpha1/middlewares' },
  traefikServices: { path: '/apis/traefik.io/v1alpha1/traefikservices' },
});

/** Collections of each provider. */
const INGRESS = ['services', 'slices', 'secrets', 'ingresses', 'classes'] as const;
const GATEWAY = [
  'services',
  'slices',
  'secrets',
  'namespaces',
  'gatewayClasses',
  'gateways',
  'routes',
  'grants',
] as const;

/** Traefik's own resources. Without them, it still serves the others. */
const OWN = ['ingressRoutes', 'middlewares', 'traefikServices'] as const;

/** `providers.providersThrottleDuration` is two seconds, but the first change counts at once. */
const THROTTLE_US = 100 * MILLISECOND;
const TEXT = { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' };

const traefikMachine = setup({
  types: {} as { context: Ctx; events: TraefikEvent },
  actions: { start, work, configure, exitCleanly },
  guards: {
    synced: ({ context: { me } }) => wantedOf(me.options).every((name) => me.caches[name].synced || isOwn(name)),
  },
}).createMachine({
  id: 'traefik',
  description: 'Routes HTTP requests to pods as Ingresses, IngressRoutes and HTTPRoutes specify.',
  context: givenByKernel,
  initial: 'Starting',
  on: { SIGTERM: { actions: 'exitCleanly' }, '*': { actions: 'work' } },
  states: {
    Starting: {
      description: 'Opens its entry points and waits for the caches of its providers.',
      entry: 'start',
      always: { guard: 'synced', target: 'Serving' },
    },
    Serving: {
      description: 'Forwards requests, and derives its routers again after each change.',
      entry: 'configure',
      on: { CONFIGURE: { actions: 'configure' } },
    },
  },
});

export const traefikProgram: Program = {
  name: 'traefik',
  cpu: { idleMillis: 1, eventUs: 300 },
  machine: traefikMachine,
  saving: { version: 1, holdsData: false },
  init: ({ args, env }): Traefik => ({
    args,
    env,
    options: undefined,
    client: undefined,
    caches: informers.create(),
    routers: [],
    credits: new Map(),
    requests: new Map(),
    ownCertificate: { certificate: '', key: '' },
    certificates: '',
    problems: [],
    buckets: new Map(),
    counts: newCounts(),
  }),
};

function wantedOf(options: Options | undefined): readonly (keyof Watched)[] {
  if (options === undefined) return INGRESS;
  return [
    ...new Set([
      ...(options.servesIngresses ? INGRESS : []),
      ...(options.servesGateways ? GATEWAY : []),
      ...(options.servesRoutes ? (['services', 'slices', 'secrets', ...OWN] as const) : []),
    ]),
  ];
}

const isOwn = (name: string): boolean => OWN.some((each) => each === name);

function log(io: Io, line: string): void {
  io.log(`${formatTime(io.wallMs())} ${line}`);
}

function start({ context: { me, io } }: Args): void {
  if (me.args.includes('version')) {
    io.log('Version:      3.7.11\nCodename:     langres\nOS/Arch:      linux/amd64');
    io.exit(0);
    return;
  }
  const read = readOptions(
    me.args,
    io.readFile('/etc/traefik/traefik.yml') ?? io.readFile('/etc/traefik/traefik.yaml'),
  );
  if (!read.ok) {
    io.log(
      JSON.stringify({ level: 'error', error: read.error, time: formatTime(io.wallMs()), message: 'Command error' }),
    );
    io.exit(1);
    return;
  }
  const { options } = read;
  me.options = options;
  reportUnsimulated(io, 'traefik', options.notSimulated);
  me.ownCertificate = ownCertificate(io);
  const taken = options.entryPoints.find(({ port }) => !listen(me, io, port, {}));
  if (taken !== undefined) {
    log(
      io,
      `ERR Command error error="error while building entryPoint ${taken.name}: error opening listener: listen tcp :${taken.port}: bind: address already in use"`,
    );
    io.exit(1);
    return;
  }
  if (options.apiPort !== undefined) io.listen(options.apiPort);
  if (wantedOf(options).length === 0) return;
  const found = inClusterConfig(io, me.env, 'traefik');
  if (!found.ok) {
    log(io, `ERR Provider error, retrying error="${found.error}" providerName=kubernetes`);
    return;
  }
  me.client = createApiClient(found.config, 5, 10);
  informers.start(me.caches, me.client, io, wantedOf(options));
}

function ownCertificate(io: Io): KeyPair {
  return selfSigned(io, { subject: { cn: 'TRAEFIK DEFAULT CERT' }, sans: ['traefik.default'], years: 10 });
}

/** Every entry point serves clients with and without TLS. */
function listen({ ownCertificate }: Traefik, io: Io, port: number, byName: Readonly<Record<string, KeyPair>>): boolean {
  return io.listen(port, { tls: { ...ownCertificate, clientAuth: 'none', acceptsPlain: true, byName } });
}

/** Derives all routers again, and writes the status of the objects behind them. */
function configure({ context: { me, io } }: Args): void {
  const { options, client, caches } = me;
  if (options === undefined || client === undefined) return;
  const ingresses = [...caches.ingresses.objects.values()].filter((ingress) =>
    isOwnIngress(ingress, caches.classes.objects, options),
  );
  const problems = new Set<string>();
  const fail = (line: string) => problems.add(line);
  const own = ownResources(caches, options, fail);
  const fromRoutes = options.servesRoutes ? routeRouters(caches, options, own, fail) : [];
  const warnings = new Set<string>();
  const fromIngresses = ingressRouters(caches, ingresses, options, own, (message) => warnings.add(message));
  for (const warning of warnings) log(io, warning);
  const addresses = published(me, options.gatewayAddress).map(({ ip, hostname }) =>
    ip === undefined ? { type: 'Hostname', value: hostname } : { type: 'IPAddress', value: ip },
  );
  const fromGateways = gatewayRouters({ caches, own, fail }, options.entryPoints, addresses);
  for (const line of problems) if (!me.problems.includes(line)) log(io, line);
  me.problems = [...problems];
  me.routers = sortRouters([...fromRoutes, ...fromIngresses, ...fromGateways.routers]);
  reportFields(me, io, options, ingresses);
  const updates = fromGateways.statuses.flatMap((status) => statusUpdate(status, io.wallMs()) ?? []);
  const isPublished = Object.values(options.ingressAddress).some((text) => text !== '');
  if (isPublished) updates.push(...statusUpdates(ingresses, published(me, options.ingressAddress)));
  for (const update of updates) apiRequest(client, io, update, 'status');
  serveCertificates(me, io, options, ingresses, fromGateways.certificates);
}

/** Gives a notice for each field and annotation that is not simulated. */
function reportFields({ caches, routers }: Traefik, io: Io, options: Options, ingresses: readonly Ingress[]): void {
  const all = (name: keyof Watched): readonly KubeObject[] => [...caches[name].objects.values()];
  const served = new Set(routers.map(({ source }) => source));
  const routes = [...caches.routes.objects].flatMap(([key, route]) => (served.has(`httproute/${key}`) ? [route] : []));
  for (const object of [...ownRoutes(caches, options), ...routes, ...all('middlewares'), ...all('traefikServices')])
    for (const path of unsimulatedFields(object.kind, object['spec'])) reportLimit(io, object, noticeOf(path));
  for (const object of [...ingresses, ...all('services')])
    for (const name of unsimulatedAnnotations(object.metadata.annotations)) reportLimit(io, object, noticeOf(name));
  for (const route of routes.filter(({ spec }) => spec.rules?.some(({ filters }) => filters?.some(({ cors }) => cors))))
    reportLimit(io, route, 'the release of Traefik. The filter CORS works here; before 3.8, real Traefik answers 500.');
}

function published(
  { caches }: Traefik,
  { ip, hostname, service }: PublishedAddress,
): ReturnType<typeof serviceAddresses> {
  if (ip !== '' || hostname !== '') return givenAddresses(ip || hostname);
  const found = caches.services.objects.get(service);
  return found === undefined ? [] : serviceAddresses(found);
}

/** Certificates belong to the names in them, whichever Ingress or Gateway mentions them. */
function serveCertificates(
  me: Traefik,
  io: Io,
  options: Options,
  ingresses: readonly Ingress[],
  fromGateways: readonly KeyPair[],
): void {
  const secrets = [
    ...ingresses.flatMap(({ metadata, spec }) =>
      (spec.tls ?? []).map(({ secretName }) => `${metadata.namespace}/${secretName}`),
    ),
    ...ownRoutes(me.caches, options).map(({ metadata, spec }) => `${metadata.namespace}/${spec.tls?.secretName}`),
  ].map((name) => me.caches.secrets.objects.get(name));
  const pairs = [...fromGateways, ...secrets.flatMap((secret) => keyPairOf(secret) ?? [])];
  const byName = Object.fromEntries(
    pairs.flatMap((pair) => (parseCertificates(pair.certificate)[0]?.sans ?? []).map((name) => [name, pair])),
  );
  const certificates = JSON.stringify(byName);
  if (certificates === me.certificates) return;
  me.certificates = certificates;
  for (const { port } of options.entryPoints) {
    io.unlisten(port);
    listen(me, io, port, byName);
  }
}

function work({ context, event }: ActionArgs<Traefik, TraefikEvent>): void {
  const { me, io } = context;
  let isChanged = false;
  const isHandled = clientEvent(informers, context, event, () => {
    isChanged = true;
  });
  if (isChanged) io.setTimer('configure', THROTTLE_US, { type: 'CONFIGURE' });
  if (event.type === 'REQUEST') serve(me, io, event);
  if (!isHandled && event.type === 'REPLY' && event.tag !== 'status')
    answer(me, io, event.tag.forwarded, backendAnswer(event.tag, event), event.tag.passage);
}

function answer({ options, counts }: Traefik, io: Io, call: CallId, response: AppResponse, passage?: Passage): void {
  if (options?.metrics && passage)
    countPassage(counts, io, options.metrics, passage, countedStatus(io, call, response));
  io.reply(call, response);
}

function textAnswer(status: number, body: string): AppResponse {
  return { status, headers: TEXT, body };
}

function serve(me: Traefik, io: Io, event: RequestEvent<AppRequest>): void {
  const { call, body: request } = event;
  const { options } = me;
  const point = options?.entryPoints.find(({ port }) => port === event.port);
  if (options === undefined || typeof request.path !== 'string') io.cancel(call, 'malformed HTTP response');
  else if (request.path === '/metrics' && options.metrics?.servedAt === (point?.name ?? 'traefik'))
    io.reply(call, traefikMetrics(me.counts, options.metrics));
  else if (point === undefined || point.name === 'traefik') io.reply(call, apiAnswer(me, options, request));
  else {
    const passage: Passage = { since: io.now, method: request.method, entrypoint: point.name };
    const response = route(me, io, options, point, event, passage);
    if (response !== undefined) answer(me, io, call, response, passage);
  }
}

/** The API of Traefik: health and the list of routers. */
function apiAnswer({ routers }: Traefik, { answersPing }: Options, { path }: AppRequest): AppResponse {
  if (path === '/ping' && answersPing) return textAnswer(200, 'OK');
  if (!/^\/(api|dashboard)\b/.test(path)) return textAnswer(404, '404 page not found\n');
  if (path !== '/api/http/routers') return refusal("Traefik's dashboard, and its API besides /api/http/routers");
  const list = routers.map((router) => ({
    entryPoints: [router.entryPoint],
    ...((router.own || router.middlewares.length > 0) && { middlewares: router.middlewares.map(({ name }) => name) }),
    priority: router.priority,
    rule: ruleText(router),
    status: router.problem === '' ? 'enabled' : 'disabled',
    ...(router.problem !== '' && { error: [router.problem] }),
    name: router.name,
    provider: router.provider,
  }));
  return { status: 200, headers: { 'Content-Type': 'application/json' }, body: `${JSON.stringify(list)}\n` };
}

/** @returns undefined if it has forwarded the request */
function route(
  me: Traefik,
  io: Io,
  options: Options,
  point: EntryPoint,
  event: RequestEvent<AppRequest>,
  passage: Passage,
): AppResponse | undefined {
  const { call, body: request, isSecure: isTls, fromIp } = event;
  const secure = options.entryPoints.find(({ name }) => name === point.redirectsTo);
  const asked = lowerCaseHeaders(request.headers)['host'] ?? '';
  const host = asked.replace(/:\d+$/, '');
  if (secure !== undefined) {
    const location = `https://${host}${secure.port === 443 || secure.port === 8_443 ? '' : `:${secure.port}`}${request.path}`;
    return { status: 301, headers: { Location: location }, body: 'Moved Permanently' };
  }

  const router = routerFor(me.routers, request, point.name, isTls, fromIp);
  io.noteRoute(call, { object: router?.source, ...(router && { path: router.path.value }) });
  if (router === undefined) return textAnswer(404, '404 page not found\n');
  const lacking = point.lacks ?? router.lacks;
  if (lacking !== undefined) return refusal(lacking);
  const visit = { isTls, fromIp, now: io.now, buckets: me.buckets };
  const passed = pass(router, router, request, visit);
  if ('status' in passed || router.own?.isInternal === true)
    return 'status' in passed ? passed : apiAnswer(me, options, passed);
  const headers = lowerCaseHeaders(request.headers);
  const target = choosePod(me, router, headers['cookie']);
  const chosen = 'status' in target ? router.backends[0] : target.backend;
  passage.router = router.name;
  if (chosen !== undefined) passage.service = serviceName(router, chosen);
  if ('status' in target) return target;
  const { backend, address, cookie } = target;
  const sent = pass(backend, router, passed, visit);
  if ('status' in sent) return sent;
  const tag: Forwarded = {
    forwarded: call,
    filters: [...router.filters, ...(backend.filters ?? [])],
    middlewares: [...router.middlewares, ...(backend.middlewares ?? [])],
    cookie,
    isTls,
    origin: headers['origin'],
    passage,
    mayCompress: acceptsCompression(request),
  };
  const forwarded = {
    'X-Forwarded-For': fromIp,
    'X-Forwarded-Host': asked,
    'X-Forwarded-Port': asked.slice(host.length + 1) || (isTls ? '443' : '80'),
    'X-Forwarded-Proto': isTls ? 'https' : 'http',
    'X-Forwarded-Server': io.hostname,
    'X-Real-Ip': fromIp,
  };
  io.request(address, { ...sent, headers: { ...sent.headers, ...forwarded } }, { tag, timeoutMs: 60_000 });
  if (options.logsRequests)
    io.log(`${fromIp} - - "${request.method} ${request.path} HTTP/1.1" "${router.name}" "http://${address}"`);
  return undefined;
}

/** Applies filters and middlewares in their order. @returns the changed request, or the response of the one that answers it */
function pass(
  { middlewares = [], filters = [] }: Router | Backend,
  router: Router,
  request: AppRequest,
  visit: MiddlewareContext,
): AppRequest | AppResponse {
  let next = request;
  for (let index = 0; index <= filters.length; index++) {
    const passed = applyMiddlewares(
      middlewares.filter(({ position = 0 }) => position === index),
      next,
      visit,
    );
    if ('status' in passed) return passed;
    const filtered = filterRequest(filters.slice(index, index + 1), router, passed);
    if ('location' in filtered)
      return { status: filtered.status, headers: { Location: filtered.location }, body: 'Found' };
    next = filtered;
  }
  return next;
}

/** The service of an IngressRoute has the name of its router. */
function serviceName({ provider, name }: Router, backend: Backend): string {
  return provider === 'kubernetescrd' ? name : `${backend.service ?? backend.name}@${provider}`;
}

interface Choice {
  readonly backend: Backend;
  readonly address: string;
  readonly cookie: string;
}

/** The pod that the request's cookies name, or the next one in turn. @returns a response if there is none */
function choosePod(me: Traefik, router: Router, cookies: string | undefined): Choice | AppResponse {
  const kept = router.backends.find(({ stickyChoice, name }) => stuckTo(stickyChoice, cookies, [name]) !== undefined);
  const backend = kept ?? chooseBackend(me.credits, router);
  if (backend === undefined || backend.isBroken) return textAnswer(500, 'Internal Server Error');
  if (backend.lacks !== undefined) return refusal(backend.lacks);
  const { name, addresses, sticky, stickyChoice } = backend;
  const known = stuckTo(sticky, cookies, addresses);
  const turn = me.requests.get(name) ?? 0;
  if (known === undefined) me.requests.set(name, turn + 1);
  const address = known ?? addresses[turn % addresses.length];
  if (address === undefined) return textAnswer(503, 'no available server\n');
  // A response has room for one cookie, so a session that is sticky on both levels gets them one after the other.
  if (kept === undefined && stickyChoice !== undefined)
    return { backend, address, cookie: stickTo(stickyChoice, name) };
  return { backend, address, cookie: known === undefined && sticky !== undefined ? stickTo(sticky, address) : '' };
}

function backendAnswer(
  { filters, middlewares, cookie, isTls, origin, mayCompress = false }: Forwarded,
  event: ReplyEvent<unknown, AppResponse>,
): AppResponse {
  const refused = unsimulatedResponse(middlewares, event.ok ? event.body : undefined, mayCompress);
  if (refused !== undefined) return refused;
  if (!event.ok) {
    const isTimeout = /timeout|deadline/.test(event.error);
    return isTimeout ? textAnswer(504, 'Gateway Timeout') : textAnswer(502, 'Bad Gateway');
  }
  const response = event.body;
  const headers = filters.reduce<StringMap>((all, filter) => changedHeaders(all, filter.responseHeaderModifier), {
    ...response.headers,
    ...(cookie !== '' && { 'Set-Cookie': cookie }),
  });
  return { ...response, headers: responseHeaders(middlewares, headers, origin, isTls) };
}
