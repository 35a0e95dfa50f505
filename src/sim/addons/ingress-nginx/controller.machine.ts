/**
 * The controller of ingress-nginx: watches Ingresses and serves them itself, where the real one configures an nginx in the same container.
 * Models kubernetes/ingress-nginx v1.15, the last release: the project was retired in March 2026.
 *
 * `configuration.ts` derives the servers and locations from the caches, at most 0.3 times a second, and `proxy.ts` answers requests from that result
 * alone. A change of endpoints causes no reload. Every replica serves, but only the leader writes the status of Ingresses.
 */

import type { Ingress, KubeList, KubeObject, Pod, StringMap } from '../../k8s/api/types.ts';
import {
  type ApiClient,
  apiRequest,
  createApiClient,
  inClusterConfig,
  readReply,
} from '../../k8s/client/api-client.ts';
import { createEventRecorder, type EventRecorder, recordEvent, referenceTo } from '../../k8s/client/event-recorder.ts';
import { type Caches, type Change, defineInformers } from '../../k8s/client/informer.ts';
import { klog } from '../../k8s/client/klog.ts';
import { createElection, type Election, type ElectionEvent, startElection } from '../../k8s/client/leader-election.ts';
import { reportLimit } from '../../k8s/client/object-limit.ts';
import type { ReplyEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { MILLISECOND, SECOND, type Us } from '../../lib/units.ts';
import {
  type Addresses,
  givenAddresses,
  nodeAddresses,
  serviceAddresses,
  statusUpdates,
} from '../shared/ingress-status.ts';
import { type ContextArgs, clientEvent, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { selfSigned } from '../shared/self-signed.ts';
import { serviceOfSlice } from '../shared/service-endpoints.ts';
import { configure, type Server, type Watched } from './configuration.ts';
import { type ClassResult, ingressClassOf } from './ingress-class.ts';
import { newMetrics, nginxMetrics } from './metrics.ts';
import { type Options, readOptions } from './options.ts';
import { type Forwarded, forwardAnswered, type HttpProxy, serveRequest } from './proxy.ts';
import { noticeOf, unsimulatedAnnotations, unsimulatedKeys } from './unsimulated.ts';

export interface IngressNginx extends HttpProxy {
  readonly args: readonly string[];
  readonly env: StringMap;
  options: Options | undefined;
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  readonly recorder: EventRecorder;
  election: Election | undefined;
  /** This pod, for its labels and Events. */
  pod: Pod | undefined;
  /** Certificate for hosts without one. */
  ownCertificate: { readonly certificate: string; readonly key: string };
  /** Hosts and paths of the current configuration; nginx reloads if they change, but not for other endpoints. */
  loaded: string;
  syncedAt: Us;
}

type Tag = 'pod' | 'pods' | 'status' | Forwarded;
type Ctx = Context<IngressNginx, Io>;
type ControllerEvent = HttpEvent<Tag> | { readonly type: 'SYNC' } | { readonly type: 'PUBLISH' } | ElectionEvent;
type Args = ContextArgs<IngressNginx>;

const informers = defineInformers<Watched>({
  ingresses: { path: '/apis/networking.k8s.io/v1/ingresses' },
  classes: { path: '/apis/networking.k8s.io/v1/ingressclasses' },
  services: { path: '/api/v1/services' },
  slices: { path: '/apis/discovery.k8s.io/v1/endpointslices', indexes: { byService: serviceOfSlice } },
  secrets: { path: '/api/v1/secrets' },
  configMaps: { path: '/api/v1/configmaps' },
});

/** `--sync-rate-limit`: 0.3 configurations a second. */
const SYNC_EVERY_US = Math.round(SECOND / 0.3);
const STATUS_EVERY_US = 60 * SECOND;
/** `--post-shutdown-grace-period`. */
const SHUTDOWN_MS = 10_000;
const HEALTH = { status: 200, body: 'ok' };

const ingressNginxMachine = setup({
  types: {} as { context: Ctx; events: ControllerEvent },
  actions: { start, serve, work, sync, publish, stop, exitCleanly },
  guards: {
    knowsPod: ({ context: { me } }) => me.pod !== undefined,
    synced: ({ context: { me } }) => informers.synced(me.caches),
  },
}).createMachine({
  id: 'nginx-ingress-controller',
  description: 'Routes HTTP requests to pods as the Ingresses of its class specify.',
  context: givenByKernel,
  initial: 'Starting',
  states: {
    Starting: {
      description: 'Reads its flags and its own Pod.',
      entry: 'start',
      on: { REPLY: { actions: readPod }, SIGTERM: 'Stopping' },
      always: { guard: 'knowsPod', target: 'WaitingForCaches' },
    },
    WaitingForCaches: {
      description: 'Waits for the lists of Ingresses, Services, EndpointSlices, Secrets and ConfigMaps.',
      on: { SIGTERM: 'Stopping', '*': { actions: 'work' } },
      always: { guard: 'synced', target: 'Serving' },
    },
    Serving: {
      description: 'Forwards requests, reloads after changes, and as leader publishes its address in the Ingresses.',
      entry: ['serve', 'sync'],
      on: {
        SYNC: { actions: 'sync' },
        LEADER_ELECTED: { actions: 'publish' },
        PUBLISH: { actions: 'publish' },
        SIGTERM: 'Stopping',
        '*': { actions: 'work' },
      },
    },
    Stopping: {
      description: 'Closes its ports at once, and exits ten seconds later.',
      entry: 'stop',
      on: { '*': { actions: 'work' } },
      after: { [SHUTDOWN_MS]: { actions: 'exitCleanly' } },
    },
  },
});

export const ingressNginxProgram: Program = {
  name: 'nginx-ingress-controller',
  cpu: { idleMillis: 1, eventUs: 500 },
  machine: ingressNginxMachine,
  saving: { version: 1, holdsData: false },
  init: ({ args, env }): IngressNginx => ({
    args,
    env,
    options: undefined,
    client: undefined,
    caches: informers.create(),
    recorder: createEventRecorder('nginx-ingress-controller'),
    election: undefined,
    pod: undefined,
    ownCertificate: { certificate: '', key: '' },
    loaded: '',
    syncedAt: -SYNC_EVERY_US,
    servers: [],
    turns: new Map(),
    excess: new Map(),
    requests: 0,
  }),
};

function start({ context: { me, io } }: Args): void {
  const line = '-'.repeat(79);
  const release = '  Release:       v1.15.1\n  Repository:    https://github.com/kubernetes/ingress-nginx';
  io.log(`${line}\nNGINX Ingress controller\n${release}\n  nginx version: nginx/1.27.1\n${line}`);
  if (me.args.includes('--version')) {
    io.exit(0);
    return;
  }
  const read = readOptions(me.args);
  if (!read.ok) {
    io.log(`Error: ${read.error}`);
    io.exit(1);
    return;
  }
  for (const flag of read.notSimulated) klog(io, 'W', 'flags.go:1', `not simulated: --${flag}`);
  const found = inClusterConfig(io, me.env, 'nginx-ingress-controller');
  if (!found.ok) {
    klog(io, 'F', 'main.go:160', `Error while initiating a connection to the Kubernetes API server: ${found.error}`);
    io.exit(255);
    return;
  }
  me.options = read.options;
  if (read.options.hasMetrics) me.metrics = newMetrics(read.options, me.env);
  me.client = createApiClient(found.config, 20, 50);
  klog(io, 'I', 'main.go:205', `"Creating API client" host="https://${found.config.server}"`);
  const path = `/api/v1/namespaces/${me.env['POD_NAMESPACE']}/pods/${me.env['POD_NAME']}`;
  apiRequest(me.client, io, { method: 'GET', path }, 'pod');
}

function readPod({ context: { me, io }, event }: ActionArgs<IngressNginx, ControllerEvent, 'REPLY'>): void {
  const reply = readReply<Pod>(event);
  if (!reply.ok || me.client === undefined) {
    const error = reply.ok ? '' : reply.error;
    klog(
      io,
      'F',
      'main.go:120',
      `Unexpected error obtaining ingress-nginx pod: unable to get POD information: ${error}`,
    );
    io.exit(255);
    return;
  }
  me.pod = reply.body;
  me.ownCertificate = ownCertificate(io);
  const file = '/etc/ingress-controller/ssl/default-fake-certificate.pem';
  klog(io, 'I', 'main.go:101', `"SSL fake certificate created" file="${file}"`);
  klog(io, 'I', 'nginx.go:273', '"Starting NGINX Ingress controller"');
  informers.start(me.caches, me.client, io);
}

function ownCertificate(io: Io): IngressNginx['ownCertificate'] {
  const subject = { cn: 'Kubernetes Ingress Controller Fake Certificate', o: ['Acme Co'] };
  return selfSigned(io, { subject, sans: ['ingress.local'], years: 10 });
}

/** Opens its ports. */
function serve({ context: { me, io } }: Args): void {
  const { options, client } = me;
  if (options === undefined || client === undefined) return;
  klog(io, 'I', 'nginx.go:319', '"Starting NGINX process"');
  io.listen(options.healthPort);
  if (!io.listen(options.httpPort)) {
    io.log(`nginx: [emerg] bind() to 0.0.0.0:${options.httpPort} failed (98: Address in use)`);
    io.exit(1);
    return;
  }
  listenSecurely(me, io, []);
  const { webhookPort, webhookCertificate, webhookKey } = options;
  const [certificate, key] = [io.readFile(webhookCertificate), io.readFile(webhookKey)];
  if (webhookPort !== undefined && certificate !== undefined) {
    io.listen(webhookPort, { tls: { certificate, key, clientAuth: 'none' } });
    const files = `certPath="${webhookCertificate}" keyPath="${webhookKey}"`;
    klog(io, 'I', 'nginx.go:339', `"Starting validation webhook" address=":${webhookPort}" ${files}`);
  }
  if (!options.updatesStatus) return;
  const namespace = me.env['POD_NAMESPACE'] ?? 'default';
  me.election = { ...createElection(options.electionId, io.hostname, 30_000, 15_000, 7_500), namespace };
  startElection(me.election, client, io);
}

function listenSecurely({ options, ownCertificate }: IngressNginx, io: Io, servers: readonly Server[]): void {
  if (options === undefined) return;
  const known = servers.flatMap(({ host, certificate }) => (certificate === undefined ? [] : [[host, certificate]]));
  io.unlisten(options.httpsPort);
  io.listen(options.httpsPort, {
    tls: { ...ownCertificate, clientAuth: 'none', byName: Object.fromEntries(known) },
  });
}

/** The Ingresses of this controller. */
function ownIngresses({ caches, options }: IngressNginx): Ingress[] {
  const all = [...caches.ingresses.objects.values()];
  return options === undefined ? [] : all.filter((ingress) => classOf(caches, options, ingress).ok);
}

function classOf({ classes }: Caches<Watched>, options: Options, object: Ingress): ClassResult {
  const isWatched = options.namespace === '' || object.metadata.namespace === options.namespace;
  if (!isWatched) return { ok: false, error: `namespace ${object.metadata.namespace} is not watched` };
  return ingressClassOf(object, classes.objects, options);
}

function settingsOf({ caches, options }: IngressNginx): StringMap {
  return caches.configMaps.objects.get(options?.configMap ?? '')?.data ?? {};
}

/** Derives the configuration again. @source internal/ingress/controller/controller.go syncIngress */
function sync({ context: { me, io } }: Args): void {
  const { options, client, caches } = me;
  if (options === undefined || client === undefined) return;
  const isFirst = me.loaded === '';
  me.syncedAt = io.now;
  const { servers, warnings } = configure(caches, ownIngresses(me), settingsOf(me), options.defaultBackend);
  for (const [source, message] of warnings) klog(io, 'W', source, message);
  reportUnsimulated(me, io, options);
  const loaded = JSON.stringify(servers, (name, value) => (name === 'addresses' ? undefined : value));
  me.servers = servers;
  if (loaded === me.loaded) return;
  if (certificatesIn(loaded) !== certificatesIn(me.loaded)) listenSecurely(me, io, servers);
  me.loaded = loaded;
  klog(io, 'I', 'controller.go:217', '"Configuration changes detected, backend reload required"');
  klog(io, 'I', 'controller.go:231', '"Backend successfully reloaded"');
  if (isFirst) klog(io, 'I', 'controller.go:243', '"Initial sync, sleeping for 1 second"');
  recordNormal(me, io, me.pod!, 'RELOAD', 'NGINX reload triggered due to a change in configuration');
}

function reportUnsimulated(me: IngressNginx, io: Io, options: Options): void {
  for (const ingress of ownIngresses(me))
    for (const setting of unsimulatedAnnotations(ingress)) reportLimit(io, ingress, noticeOf(setting));
  // A ConfigMap has no generation by which the API server could see an edit.
  const configMap = me.caches.configMaps.objects.get(options.configMap);
  if (configMap === undefined) return;
  io.endLimits(configMap.metadata.uid ?? '');
  for (const setting of unsimulatedKeys(settingsOf(me))) reportLimit(io, configMap, noticeOf(setting));
}

function certificatesIn(loaded: string): string {
  return [...loaded.matchAll(/"host":"([^"]*)"|"certificate":"[^"]*"/g)].join();
}

function recordNormal(
  { recorder, client }: IngressNginx,
  io: Io,
  about: KubeObject,
  reason: string,
  message: string,
): void {
  const { apiVersion, kind } = about;
  const { namespace, name, uid, resourceVersion } = about.metadata;
  const reference = `Kind:"${kind}", Namespace:"${namespace}", Name:"${name}", UID:"${uid}", APIVersion:"${apiVersion}", ResourceVersion:"${resourceVersion}", FieldPath:""`;
  klog(
    io,
    'I',
    'event.go:377',
    `Event(v1.ObjectReference{${reference}}): type: 'Normal' reason: '${reason}' ${message}`,
  );
  if (client !== undefined) recordEvent(recorder, client, io, referenceTo(about), 'Normal', reason, message);
}

function work({ context: { me, io }, event }: ActionArgs<IngressNginx, ControllerEvent>): void {
  const { options, caches } = me;
  if (options === undefined) return;
  if (event.type === 'REQUEST') {
    if (event.port === options.healthPort)
      io.reply(event.call, event.body.path === '/metrics' ? nginxMetrics(me.metrics) : HEALTH);
    else {
      const isOwn = (ingress: Ingress) => classOf(caches, options, ingress).ok;
      serveRequest(me, io, event, { options, ingresses: ownIngresses(me), isOwn, settings: settingsOf(me) });
    }
    return;
  }
  let needsSync = false;
  const isHandled = clientEvent(informers, { me, io }, event, (...change) => {
    needsSync = onChange(me, io, options, ...change) || needsSync;
  });
  if (!isHandled && event.type === 'REPLY') onReply(me, io, event);
  if (needsSync && informers.synced(caches)) {
    const waitUs = Math.max(10 * MILLISECOND, me.syncedAt + SYNC_EVERY_US - io.now);
    io.setTimer('sync', waitUs, { type: 'SYNC' });
  }
}

function onReply(me: IngressNginx, io: Io, event: ReplyEvent<Tag, AppResponse>): void {
  if (typeof event.tag === 'object') forwardAnswered(me, io, event.tag, event);
  if (event.tag !== 'pods') return;
  const reply = readReply<KubeList<Pod>>(event);
  if (reply.ok) writeStatus(me, io, nodeAddresses(reply.body.items));
}

/** Whether the settings or an Ingress take headers from this ConfigMap. */
function isReferenced(me: IngressNginx, key: string): boolean {
  const annotations = [...me.caches.ingresses.objects.values()].map(({ metadata }) => metadata.annotations ?? {});
  return [settingsOf(me), ...annotations].some((values) => Object.values(values).includes(key));
}

/** Logs the change of an Ingress. @returns whether the configuration may change */
function onChange(me: IngressNginx, io: Io, options: Options, ...[name, delta]: Change<Watched>): boolean {
  const { type, object } = delta;
  const { namespace, name: own } = object.metadata;
  const key = `${namespace}/${own}`;
  if (name === 'configMaps') {
    if (key !== options.configMap) return isReferenced(me, key);
    if (type !== 'deleted') recordNormal(me, io, object, type === 'added' ? 'CREATE' : 'UPDATE', `ConfigMap ${key}`);
  }
  if (name !== 'ingresses') return true;
  const found = classOf(me.caches, options, delta.object);
  if (!found.ok) {
    const text = '"Ignoring ingress because of error while validating ingress class"';
    klog(io, 'I', 'store.go:439', `${text} ingress="${key}" error="${found.error}"`);
    return true;
  }
  if (type === 'added')
    klog(io, 'I', 'store.go:443', `"Found valid IngressClass" ingress="${key}" ingressclass="${found.name}"`);
  if (type !== 'deleted') recordNormal(me, io, object, 'Sync', 'Scheduled for sync');
  return true;
}

/** Writes the controller's address into the status of its Ingresses, every minute. */
function publish({ context: { me, io } }: Args): void {
  const { options, client, caches, election } = me;
  if (options === undefined || client === undefined || election?.leading !== true) return;
  io.setTimer('publish', STATUS_EVERY_US, { type: 'PUBLISH' });
  if (options.publishAddress !== '') writeStatus(me, io, givenAddresses(options.publishAddress));
  else if (options.publishService !== '') {
    const service = caches.services.objects.get(options.publishService);
    if (service !== undefined) writeStatus(me, io, serviceAddresses(service));
  } else {
    const path = `/api/v1/namespaces/${me.env['POD_NAMESPACE']}/pods`;
    const labels = Object.entries(me.pod?.metadata.labels ?? {}).map(([name, value]) => `${name}=${value}`);
    apiRequest(client, io, { method: 'GET', path, query: { labelSelector: labels.join() } }, 'pods');
  }
}

function writeStatus(me: IngressNginx, io: Io, addresses: Addresses): void {
  for (const update of statusUpdates(ownIngresses(me), addresses)) {
    const { namespace, name } = (update.body as Ingress).metadata;
    const text = `"updating Ingress status" namespace="${namespace}" ingress="${name}"`;
    klog(io, 'I', 'status.go:311', `${text} newValue=${JSON.stringify(addresses)}`);
    if (me.client !== undefined) apiRequest(me.client, io, update, 'status');
  }
}

function stop({ context: { me, io } }: Args): void {
  klog(io, 'I', 'signals.go:36', '"Received SIGTERM, shutting down"');
  const { httpPort = 80, httpsPort = 443, healthPort = 10_254, webhookPort } = me.options ?? {};
  for (const port of [httpPort, httpsPort, healthPort, webhookPort]) if (port !== undefined) io.unlisten(port);
  klog(io, 'I', 'nginx.go:395', '"Shutting down controller queues"');
  klog(io, 'I', 'nginx.go:411', '"Stopping NGINX process"');
  if (me.election?.leading === true) writeStatus(me, io, []);
  klog(io, 'I', 'signals.go:44', `"Handled quit, delaying controller exit for ${SHUTDOWN_MS / 1_000} seconds"`);
}
