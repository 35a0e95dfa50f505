/**
 * The network half of calico-node: takes addresses for the node's pods from the IP pools, and keeps the routes to the other nodes. In the real
 * one these are several programs: node startup, confd, BIRD and parts of Felix.
 *
 * After each change of a node, pool, block or BGP session, `converge` derives the node's routes, NAT rules and state files again. Routes that are
 * learned by BGP exist only while the session with that peer is established. At most one pool or block is being created at a time.
 * @source projectcalico/calico node/pkg/lifecycle/startup, node/pkg/allocateip, confd/etc/calico/confd/templates
 */

import { networkCondition } from '../../k8s/api/pods/network-condition.ts';
import type { NetfilterChange } from '../../k8s/api/protocols/netfilter.ts';
import type { KubeObject, Node } from '../../k8s/api/types.ts';
import {
  type ApiClient,
  apiRequest,
  createApiClient,
  inClusterConfig,
  readReply,
} from '../../k8s/client/api-client.ts';
import { type Caches, defineInformers } from '../../k8s/client/informer.ts';
import { type HostLinks, hostLinks } from '../../k8s/client/netlink.ts';
import { NETNS_DISK, type NetworkNamespaces } from '../../k8s/client/pod-interfaces.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { contains, formatCidr, parseCidr, parseIp } from '../../lib/address.ts';
import { formatTime } from '../../lib/time/time.ts';
import {
  BGP_PORT,
  connectToPeers,
  GREETING_DUE,
  type GreetingDueEvent,
  isEstablished,
  onPeerConnected,
  peersOf,
  type Sessions,
} from '../shared/bgp-sessions.ts';
import { spawnIptablesRestore } from '../shared/iptables-restore.ts';
import { type ContextArgs, clientEvent } from '../shared/program.ts';
import { ignoredOfPool } from './ignored-settings.ts';
import { calicoLog } from './log.ts';
import { writePeers } from './peer-states.ts';
import { GET_KUBEADM_CONFIG, podSubnetIn } from './pod-subnet.ts';
import {
  type Block,
  blockObject,
  defaultPool,
  findFreeBlock,
  GROUP,
  type Pool,
  readBlocks,
  readPools,
} from './pools.ts';
import { connectBlocks, firstOf, podMtu, UPLINK } from './routes.ts';

interface Bird {
  readonly env: Readonly<Record<string, string>>;
  client: ApiClient | undefined;
  node: string;
  /** Range of all pods, for the first pool. */
  range: string;
  readonly caches: Caches<Watched>;
  readonly sessions: Sessions;
  /** A pool or a block is being created. */
  isCreating: boolean;
  isAnnounced: boolean;
  /** The NAT rules that it has last written. */
  rules: string;
}

type Ctx = Context<Bird, Io>;
type BirdEvent = SystemEvent<string> | GreetingDueEvent;
type Args = ContextArgs<Bird>;

type Watched = { nodes: Node; pools: KubeObject; blocks: KubeObject };

const informers = defineInformers<Watched>({
  nodes: { path: '/api/v1/nodes' },
  pools: { path: `/apis/${GROUP}/ippools` },
  blocks: { path: `/apis/${GROUP}/ipamblocks` },
});

const NAT_CHAIN = 'cali-nat-outgoing';
const CREATED = 'created';
const ANNOUNCED = 'announced';
/** For clusters in which kubeadm knows no range: the first that does not contain the machine itself. */
const DEFAULT_RANGES = ['192.168.0.0/16', '172.16.0.0/16'] as const;
const STATE = '/var/lib/calico';

const birdMachine = setup({
  types: {} as { context: Ctx; events: BirdEvent },
  actions: { start, watch, work, checkPeers },
  guards: { knowsRange: ({ context: { me } }) => me.range !== '' },
}).createMachine({
  id: 'calico-bird',
  description: "Reserves address blocks for the node's pods, and keeps the routes to the other nodes.",
  context: givenByKernel,
  initial: 'Starting',
  states: {
    Starting: {
      description: "Finds the pod subnet, in its environment or in kubeadm's ConfigMap.",
      entry: 'start',
      on: { REPLY: { actions: readRange } },
      always: { guard: 'knowsRange', target: 'Running' },
    },
    Running: {
      description: 'Watches nodes, IP pools and blocks, keeps BGP sessions, and writes routes and NAT rules.',
      entry: 'watch',
      on: { [GREETING_DUE]: { actions: 'checkPeers' }, '*': { actions: 'work' } },
    },
  },
});

export const birdProgram: Program = {
  name: 'calico-bird',
  cpu: { idleMillis: 1, eventUs: 300 },
  machine: birdMachine,
  init: ({ env }): Bird => ({
    env,
    client: undefined,
    node: '',
    range: '',
    caches: informers.create(),
    sessions: new Map(),
    isCreating: false,
    isAnnounced: false,
    rules: '',
  }),
};

function start({ context: { me, io } }: Args): void {
  me.node = me.env['NODENAME'] ?? io.host;
  calicoLog(io, 'INFO', 'startup/startup.go 103', `Starting node ${me.node}`);
  const found = inClusterConfig(io, me.env, 'calico-node');
  if (!found.ok) {
    calicoLog(io, 'ERROR', 'startup/startup.go 168', `Failed to create clientset: ${found.error}`);
    io.exit(1);
    return;
  }
  me.client = createApiClient(found.config);
  const wanted = me.env['CALICO_IPV4POOL_CIDR'];
  if (wanted === undefined || wanted === '') apiRequest(me.client, io, GET_KUBEADM_CONFIG, '');
  else if (parseCidr(wanted)?.family === 4) me.range = wanted;
  else {
    const problem = `Invalid CIDR specified in CALICO_IPV4POOL_CIDR '${wanted}'`;
    calicoLog(io, 'ERROR', 'startup/startup.go 998', problem);
    io.exit(1);
  }
}

function readRange({ context: { me, io }, event }: ActionArgs<Bird, BirdEvent, 'REPLY'>): void {
  const reply = readReply(event);
  if (!reply.ok && !/not found|forbidden/.test(reply.error)) {
    calicoLog(io, 'ERROR', 'startup/startup.go 181', `failed to query kubeadm's config map error=${reply.error}`);
    io.exit(1);
    return;
  }
  const found = podSubnetIn(event);
  if (found !== undefined)
    calicoLog(io, 'INFO', 'startup/startup.go 941', `found v4=${found} in the kubeadm config map`);
  me.range =
    found ?? DEFAULT_RANGES.find((range) => !contains(parseCidr(range)!, parseIp(io.ip)!)) ?? DEFAULT_RANGES[0];
}

function watch({ context: { me, io } }: Args): void {
  calicoLog(io, 'INFO', 'startup/startup.go 240', `Using node name: ${me.node}`);
  io.writeFile(`${STATE}/nodename`, me.node);
  io.listen(BGP_PORT);
  if (me.client !== undefined) informers.start(me.caches, me.client, io);
  connectToPeers(me.sessions, io, []);
}

function checkPeers({ context: { me, io } }: Args): void {
  connectToPeers(me.sessions, io, [...addressesOf(me).values()]);
  converge(me, io);
}

function work({ context, event }: ActionArgs<Bird, BirdEvent>): void {
  const { me, io } = context;
  if (event.type === 'CONNECTED') {
    const ip = onPeerConnected(me.sessions, io, event);
    if (ip === undefined) return;
    io.log(`bird: Mesh_${ip.replaceAll('.', '_')}: State changed to up`);
    converge(me, io);
    return;
  }
  if (event.type === 'EXITED') io.removeLog(NAT_CHAIN);
  if (event.type === 'REPLY' && event.tag === CREATED) me.isCreating = false;
  if (event.type === 'REPLY' && event.tag === ANNOUNCED) me.isAnnounced = readReply(event).ok;
  let isChanged = false;
  clientEvent(informers, context, event, (name, { type, object }) => {
    if (name === 'pools' && type !== 'deleted') reportUnsimulated(io, 'calico-node', ignoredOfPool(object));
    isChanged = true;
  });
  if (isChanged) converge(me, io);
}

function addressesOf({ caches, node }: Bird): ReadonlyMap<string, string> {
  return peersOf(caches.nodes.objects.values(), node);
}

/** Brings the node's network in line with pools, blocks and peers. */
function converge(me: Bird, io: Io): void {
  const { caches, node, env } = me;
  if (!informers.synced(caches)) return;
  const pools = readPools(caches.pools.objects.values());
  const blocks = readBlocks(caches.blocks.objects.values());
  createMissing(me, io, pools, blocks);
  const links = hostLinks(io);
  const addresses = addressesOf(me);
  const peers = new Map([...addresses].filter(([, ip]) => isEstablished(me.sessions, io, ip)));
  const mtu = Number(env['FELIX_IPINIPMTU'] ?? 0);
  const topology = { node, pools, blocks, peers, addresses, mtu };
  connectBlocks(io, links, topology);
  masquerade(me, io, pools);
  const own = blocks.filter((block) => block.node === node && isInPool(block, pools));
  write(io, `${STATE}/mtu`, String(podMtu(links, topology)));
  write(io, `${STATE}/blocks`, own.map(({ cidr }) => `${cidr}\n`).join(''));
  const states = [...addresses.values()].map((ip) => ({ ip, isEstablished: isEstablished(me.sessions, io, ip) }));
  writePeers(io, states, formatTime(io.wallMs()).slice(11, 19));
  if (own[0] !== undefined && !me.isAnnounced) announce(me, io, links, own[0]);
}

/** Traffic from pods to addresses outside the pools gets the node's address. @source felix/rules/nat.go */
function masquerade(me: Bird, io: Io, pools: readonly Pool[]): void {
  const inside = pools.map(({ cidr }) => `-d ${formatCidr(cidr)} -j RETURN`);
  const leaving = pools.flatMap(({ cidr, masquerades }) =>
    masquerades ? [`-s ${formatCidr(cidr)} -j MASQUERADE --random-fully`] : [],
  );
  const rules = [...inside, ...leaving];
  if (rules.join() === me.rules) return;
  const rule = `-m comment --comment "cali:nat-outgoing" -j ${NAT_CHAIN}`;
  const change: NetfilterChange = {
    tables: { nat: { chains: new Map([[NAT_CHAIN, rules]]) } },
    jumps: [{ table: 'nat', from: 'POSTROUTING', to: NAT_CHAIN, rule }],
  };
  // If an earlier run has not ended, the next check of the peers tries again.
  if (spawnIptablesRestore(io, NAT_CHAIN, change)) me.rules = rules.join();
}

function isInPool({ cidr }: Block, pools: readonly Pool[]): boolean {
  const range = parseCidr(cidr);
  return range !== undefined && pools.some((pool) => contains(pool.cidr, range));
}

function write(io: Io, path: string, text: string): void {
  if (io.readFile(path) !== text) io.writeFile(path, text);
}

/** Creates the first pool, and a block if the node's pods have used up all others. */
function createMissing(me: Bird, io: Io, pools: readonly Pool[], blocks: readonly Block[]): void {
  if (me.isCreating) return;
  const range = parseCidr(me.range);
  if (me.caches.pools.objects.size === 0 && range !== undefined) {
    create(me, io, 'ippools', defaultPool(range, me.env));
    return;
  }
  const own = blocks.filter(({ node, cidr }) => node === me.node && isInPool({ node, cidr }, pools));
  if (own.some((block) => hasFreeAddress(io, block))) return;
  const cidr = findFreeBlock(pools, blocks, me.node);
  if (cidr !== undefined) create(me, io, 'ipamblocks', blockObject({ cidr, node: me.node }));
}

function create(me: Bird, io: Io, resource: string, body: KubeObject): void {
  if (me.client === undefined) return;
  me.isCreating = true;
  apiRequest(me.client, io, { method: 'POST', path: `/apis/${GROUP}/${resource}`, body }, CREATED);
}

function hasFreeAddress(io: Io, { cidr }: Block): boolean {
  const range = parseCidr(cidr)!;
  const pods = [...(io.machineDisk<NetworkNamespaces>(NETNS_DISK)?.pods.keys() ?? [])];
  const used = pods.filter((ip) => contains(range, parseIp(ip)!)).length;
  // The first address belongs to the tunnel.
  return used < 2 ** (32 - range.prefix) - 1;
}

function announce(me: Bird, io: Io, links: HostLinks, own: Block): void {
  me.isAnnounced = true;
  const condition = networkCondition(false, 'CalicoIsUp', 'Calico is running on this node', io.wallMs());
  const annotations = {
    'projectcalico.org/IPv4Address': `${links.interfaces.get(UPLINK)}/24`,
    'projectcalico.org/IPv4IPIPTunnelAddr': firstOf(own),
  };
  const body = { metadata: { annotations }, status: { conditions: [condition] } };
  const path = `/api/v1/nodes/${me.node}/status`;
  const contentType = 'application/strategic-merge-patch+json';
  if (me.client !== undefined) apiRequest(me.client, io, { method: 'PATCH', path, body, contentType }, ANNOUNCED);
  calicoLog(io, 'INFO', 'startup/startup.go 392', 'Calico started successfully');
}
