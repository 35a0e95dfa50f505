/**
 * MetalLB's speaker, one on each node: for every load balancer address, the speakers agree on one node, which answers ARP requests for it.
 * They notice by pings when another speaker is gone. Models metallb/metallb v0.15 in layer 2 mode.
 *
 * There is no election: each speaker computes the same winner from a hash of node and address, among the nodes whose speakers it sees alive. Speakers
 * that cannot reach each other may therefore both announce an address, as the real ones do.
 */

import { deepEqual } from '../../k8s/api/equal.ts';
import { matchesSelector, selectorOf } from '../../k8s/api/selector.ts';
import type { EndpointSlice, KubeList, KubeObject, LabelSelector, Node, Pod, Service } from '../../k8s/api/types.ts';
import {
  type ApiClient,
  apiRequest,
  createApiClient,
  inClusterConfig,
  readReply,
} from '../../k8s/client/api-client.ts';
import { createEventRecorder, type EventRecorder, recordEvent, referenceTo } from '../../k8s/client/event-recorder.ts';
import { goKitLog } from '../../k8s/client/go-kit-log.ts';
import { type Caches, defineInformers, indexed } from '../../k8s/client/informer.ts';
import type { ReplyEvent, RequestEvent, SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { sha256Hex } from '../../lib/certificates/certificate.ts';
import { SECOND } from '../../lib/units.ts';
import { type ContextArgs, clientEvent, exitCleanly } from '../shared/program.ts';
import { serviceOfSlice } from '../shared/service-endpoints.ts';
import { namespaceOf } from './controller.machine.ts';
import { keyOf, poolOf, readPool } from './pools.ts';

export interface Speaker {
  readonly env: Readonly<Record<string, string>>;
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  readonly recorder: EventRecorder;
  /** Speakers on other nodes. */
  readonly others: Map<string, { readonly ip: string; isAlive: boolean }>;
  /** Node that was pinged last. */
  pinged: string;
  /** Service → the address that this node announces. */
  readonly announced: Map<string, string>;
}

/** The list of the speakers' pods, or a ping to the speaker on a node. */
type Tag = 'speakers' | { readonly ping: string };
type Ctx = Context<Speaker, Io>;
type SpeakerEvent = SystemEvent<Tag> | { readonly type: 'JOIN' } | { readonly type: 'PING' };
type Args = ContextArgs<Speaker>;

type Watched = { services: Service; slices: EndpointSlice; nodes: Node; pools: KubeObject; advertisements: KubeObject };

const informers = defineInformers<Watched>({
  services: { path: '/api/v1/services' },
  slices: { path: '/apis/discovery.k8s.io/v1/endpointslices', indexes: { byService: serviceOfSlice } },
  nodes: { path: '/api/v1/nodes' },
  pools: { path: '/apis/metallb.io/v1beta1/ipaddresspools' },
  advertisements: { path: '/apis/metallb.io/v1beta1/l2advertisements' },
});

const GOSSIP_PORT = 7_946;
const PING_EVERY_US = SECOND;
const PING_TIMEOUT_MS = 500;
/** Until the speakers of all nodes are found, and afterwards. */
const JOIN_EVERY_US = 5 * SECOND;
const REJOIN_EVERY_US = 60 * SECOND;
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';

const metallbSpeakerMachine = setup({
  types: {} as { context: Ctx; events: SpeakerEvent },
  actions: { start, work, join, ping, announceAll, exitCleanly },
  guards: { synced: ({ context: { me } }) => informers.synced(me.caches) },
}).createMachine({
  id: 'metallb-speaker',
  description: 'Answers ARP requests for the load balancer addresses that are assigned to its node.',
  context: givenByKernel,
  initial: 'Syncing',
  on: { SIGTERM: { actions: 'exitCleanly' }, '*': { actions: 'work' } },
  states: {
    Syncing: {
      description: 'Waits for the lists of Services, EndpointSlices, nodes, pools and advertisements.',
      entry: 'start',
      always: { guard: 'synced', target: 'Announcing' },
    },
    Announcing: {
      description: 'Pings the other speakers, and announces or withdraws addresses when they or the Services change.',
      entry: ['join', 'ping', 'announceAll'],
      on: { JOIN: { actions: 'join' }, PING: { actions: 'ping' } },
    },
  },
});

export const metallbSpeakerProgram: Program = {
  name: 'metallb-speaker',
  omitsTls: true,
  cpu: { idleMillis: 1, eventUs: 200 },
  machine: metallbSpeakerMachine,
  saving: { version: 1, holdsData: false },
  init: ({ env }): Speaker => ({
    env,
    client: undefined,
    caches: informers.create(),
    recorder: createEventRecorder('metallb-speaker'),
    others: new Map(),
    pinged: '',
    announced: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  goKitLog(io, 'info', { msg: 'MetalLB speaker starting version 0.15.3' });
  const found = inClusterConfig(io, me.env, 'metallb-speaker');
  if (!found.ok) {
    goKitLog(io, 'error', { op: 'startup', error: found.error, msg: 'failed to create k8s client' });
    io.exit(1);
    return;
  }
  me.client = createApiClient(found.config, 20, 30);
  // Speakers write Events at the same moment, which must have different names.
  me.recorder.nextId = Math.floor(io.random() * 900_000);
  for (const port of [7_472, 9_120, 17_472, GOSSIP_PORT])
    io.listen(port, { protocol: port === GOSSIP_PORT ? 'both' : 'tcp' });
  informers.start(me.caches, me.client, io, ['services', 'slices', 'nodes']);
  informers.startIn(namespaceOf(me.env, io), me.caches, me.client, io, ['pools', 'advertisements']);
}

/** Finds the other speakers by the labels of their pods. */
function join({ context: { me, io } }: Args): void {
  const path = `/api/v1/namespaces/${namespaceOf(me.env, io)}/pods`;
  const labelSelector = me.env['METALLB_ML_LABELS'] ?? 'app=metallb,component=speaker';
  if (me.client !== undefined) apiRequest(me.client, io, { method: 'GET', path, query: { labelSelector } }, 'speakers');
  const isComplete = me.others.size + 1 >= me.caches.nodes.objects.size;
  io.setTimer('join', isComplete ? REJOIN_EVERY_US : JOIN_EVERY_US, { type: 'JOIN' });
}

function updateMembers(me: Speaker, pods: readonly Pod[]): void {
  const found = pods.filter(({ status }) => status?.phase === 'Running');
  const nodes = new Set(found.map(({ spec }) => spec.nodeName ?? ''));
  for (const node of me.others.keys()) if (!nodes.has(node)) me.others.delete(node);
  for (const { spec, status } of found) {
    const node = spec.nodeName ?? '';
    if (node === me.env['METALLB_NODE_NAME'] || me.others.has(node)) continue;
    me.others.set(node, { ip: status?.podIP ?? '', isAlive: true });
  }
}

/** Pings one speaker a second, in turn. */
function ping({ context: { me, io } }: Args): void {
  const nodes = [...me.others.keys()];
  me.pinged = nodes[(nodes.indexOf(me.pinged) + 1) % nodes.length] ?? '';
  const other = me.others.get(me.pinged);
  const options = { tag: { ping: me.pinged } satisfies Tag, timeoutMs: PING_TIMEOUT_MS };
  if (other !== undefined) io.request(`${other.ip}:${GOSSIP_PORT}`, { method: 'GET', path: '/' }, options);
  io.setTimer('ping', PING_EVERY_US, { type: 'PING' });
}

function work({ context, event }: ActionArgs<Speaker, SpeakerEvent>): void {
  const { me, io } = context;
  const changed = new Set<string>();
  let affectsAll = false;
  const isHandled = clientEvent(informers, context, event, (name, { object, old }) => {
    if (name === 'services') changed.add(keyOf(object));
    else if (name === 'slices') for (const key of serviceOfSlice(object)) changed.add(key);
    else affectsAll ||= name !== 'nodes' || !deepEqual(object.metadata.labels, old?.metadata.labels);
  });
  if (event.type === 'REQUEST') onRequest(context, event);
  if (!isHandled && event.type === 'REPLY') onReply(context, event);
  if (!informers.synced(me.caches)) return;
  if (affectsAll) announceAll({ context });
  else for (const key of changed) announce(me, io, key);
}

/** A ping from an unknown speaker makes it list the speakers again. */
function onRequest(context: Ctx, { call, port, fromIp }: RequestEvent): void {
  context.io.reply(call, { status: 200, body: 'ok' });
  if (port === GOSSIP_PORT && ![...context.me.others.values()].some(({ ip }) => ip === fromIp)) join({ context });
}

function onReply(context: Ctx, event: ReplyEvent<Tag>): void {
  const { me, io } = context;
  if (event.tag === 'speakers') {
    const reply = readReply<KubeList<Pod>>(event);
    if (reply.ok) updateMembers(me, reply.body.items);
  } else {
    const node = event.tag.ping;
    const other = me.others.get(node);
    if (other === undefined || other.isAlive === event.ok) return;
    other.isAlive = event.ok;
    const text = `Node ${event.ok ? 'join' : 'leave'} event forces announcement update`;
    goKitLog(io, 'info', { event: text, node, op: 'memberDiscovery' });
  }
  announceAll({ context });
}

function announceAll({ context: { me, io } }: Args): void {
  for (const key of new Set([...me.announced.keys(), ...me.caches.services.objects.keys()])) announce(me, io, key);
}

/** Starts or stops to answer for the address of a Service. */
function announce(me: Speaker, io: Io, key: string): void {
  const service = me.caches.services.objects.get(key);
  const ip = service?.spec.type === 'LoadBalancer' ? service.status?.loadBalancer?.ingress?.[0]?.ip : undefined;
  const node = me.env['METALLB_NODE_NAME'] ?? io.host;
  const isMine = service !== undefined && ip !== undefined && speakerFor(me, node, service, ip) === node;
  const before = me.announced.get(key);
  if (isMine && before === ip) return;
  if (before !== undefined) {
    io.answerArp(before, false);
    me.announced.delete(key);
    goKitLog(io, 'info', { event: 'serviceWithdrawn', ip: [before], msg: 'withdrawing service announcement' });
  }
  if (!isMine) return;
  me.announced.set(key, ip);
  io.answerArp(ip, true);
  goKitLog(io, 'info', { event: 'serviceAnnounced', ips: [ip], msg: 'service has IP, announcing', protocol: 'layer2' });
  const message = `announcing from node "${node}" with protocol "layer2"`;
  if (me.client !== undefined)
    recordEvent(me.recorder, me.client, io, referenceTo(service), 'Normal', 'nodeAssigned', message);
}

/** All speakers come to the same result: the lowest hash of node and address. @source speaker/layer2_controller.go */
function speakerFor(me: Speaker, own: string, service: Service, ip: string): string | undefined {
  const slices = indexed(me.caches.slices, 'byService', keyOf(service));
  const serving = slices.flatMap(({ endpoints }) =>
    (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false),
  );
  if (serving.length === 0) return undefined;
  const isLocal = service.spec.externalTrafficPolicy === 'Local';
  const alive = [own, ...[...me.others].filter(([, { isAlive }]) => isAlive).map(([node]) => node)];
  const usable = alive.filter((node) => {
    const object = me.caches.nodes.objects.get(node);
    const isServing = !isLocal || serving.some(({ nodeName }) => nodeName === node);
    return object !== undefined && !isExcluded(object) && isServing && isAdvertised(me, object, ip);
  });
  const hashes = usable.map((node) => [sha256Hex(`${node}#${ip}`), node] as const);
  return hashes.sort(([a], [b]) => (a < b ? -1 : 1))[0]?.[1];
}

function isExcluded({ metadata }: KubeObject): boolean {
  return metadata.labels?.[EXCLUDED] !== undefined;
}

interface Advertisement {
  readonly ipAddressPools?: readonly string[];
  readonly ipAddressPoolSelectors?: readonly LabelSelector[];
  readonly nodeSelectors?: readonly LabelSelector[];
}

/** Without an L2Advertisement for its pool, no node announces an address. */
export function isAdvertised({ caches }: Speaker, node: Node, ip: string): boolean {
  const objects = [...caches.pools.objects.values()];
  const pools = objects.map(readPool).filter((pool) => typeof pool !== 'string');
  const pool = objects.find(({ metadata }) => metadata.name === poolOf(pools, ip)?.name);
  if (pool === undefined) return false;
  return [...caches.advertisements.objects.values()].some(({ spec }) => {
    const { ipAddressPools = [], ipAddressPoolSelectors = [], nodeSelectors = [] } = (spec ?? {}) as Advertisement;
    const matches = (selectors: readonly LabelSelector[], { metadata }: KubeObject) =>
      selectors.some((selector) => matchesSelector(selectorOf(selector), metadata.labels));
    const isForAll = ipAddressPools.length === 0 && ipAddressPoolSelectors.length === 0;
    const isForPool = isForAll || ipAddressPools.includes(pool.metadata.name) || matches(ipAddressPoolSelectors, pool);
    return isForPool && (nodeSelectors.length === 0 || matches(nodeSelectors, node));
  });
}
