/**
 * flanneld: connects the pods of all nodes. It reads the node's range from the Node, tells it to the CNI plugin in a file, and keeps routes to
 * the other nodes, by VXLAN or directly. Models flannel-io/flannel v0.28.
 *
 * Each node publishes its lease (subnet, address, MAC) in annotations of its Node, and derives its routes from the annotations of the others. The subnet
 * file is written only after the lease is published and iptables-restore has ended, so no pod gets an address before that.
 */

import { networkCondition } from '../../k8s/api/pods/network-condition.ts';
import type { Node, Pod } from '../../k8s/api/types.ts';
import { type ApiClient, apiRequest, createApiClient, readReply } from '../../k8s/client/api-client.ts';
import { type Caches, defineInformers } from '../../k8s/client/informer.ts';
import { klog, type Severity } from '../../k8s/client/klog.ts';
import { hostLinks, randomMac } from '../../k8s/client/netlink.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { addressAt, ofFamily, parseCidr } from '../../lib/address.ts';
import { SECOND } from '../../lib/units.ts';
import { NOT_FOUND } from '../shared/http.ts';
import { spawnIptablesRestore } from '../shared/iptables-restore.ts';
import { type ContextArgs, clientConfig, clientEvent, type HttpEvent } from '../shared/program.ts';
import { annotationsOf, type Lease, leaseOf, subnetProblem } from './leases.ts';
import { type Backend, type NetworkConfig, readNetworkConfig } from './network-config.ts';
import { type Options, readOptions } from './options.ts';
import { addLease, addressVxlan, ensureVxlan, hasVxlan, podMtu, removeLease, type Uplink } from './routes.ts';
import { flannelRules } from './rules.ts';

interface Flanneld {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  options: Options | undefined;
  config: NetworkConfig | undefined;
  client: ApiClient | undefined;
  uplink: Uplink;
  /** Name of its Node. */
  node: string;
  lease: Lease | undefined;
  /** The same for IPv6, if the network has it. */
  ipv6: { readonly uplink: Uplink; readonly lease: Lease } | undefined;
  readonly caches: Caches<Watched>;
  isReady: boolean;
}

type Tag = typeof OWN_POD | typeof REGISTERED | 'complete';
type Ctx = Context<Flanneld, Io>;
type FlanneldEvent = HttpEvent<Tag> | { readonly type: typeof RETRY } | { readonly type: typeof CHECK };
type Args = ContextArgs<Flanneld>;

type Watched = { nodes: Node };

const informers = defineInformers<Watched>({ nodes: { path: '/api/v1/nodes' } });

const OWN_POD = 'own-pod';
const REGISTERED = 'registered';
const RETRY = 'RETRY_REGISTRATION';
const RETRY_US = 3 * SECOND;
const CHECK = 'CHECK_ROUTES';
const CHECK_US = 10 * SECOND;

const common = { REQUEST: { actions: answerHealth }, SIGTERM: { actions: 'stop' } } as const;

const flanneldMachine = setup({
  types: {} as { context: Ctx; events: FlanneldEvent },
  actions: { start, listNodes, work, register, writeRules, run, followNodes, repair, stop },
  guards: {
    knowsNode: ({ context: { me } }) => me.node !== '',
    synced: ({ context: { me } }) => informers.synced(me.caches),
    hasLease: ({ context: { me }, event }) =>
      event.type === 'REPLY' && event.tag === REGISTERED && readReply(event).ok && me.lease !== undefined,
  },
}).createMachine({
  id: 'flanneld',
  description: 'Connects the pods of all nodes, by VXLAN or by direct routes.',
  context: givenByKernel,
  initial: 'Starting',
  states: {
    Starting: {
      description: 'Reads its configuration and finds the name of its node.',
      entry: 'start',
      on: { ...common, REPLY: { actions: readPod } },
      always: { guard: 'knowsNode', target: 'WaitingForNodes' },
    },
    WaitingForNodes: {
      description: 'Waits for the list of nodes.',
      entry: 'listNodes',
      on: { ...common, '*': { actions: 'work' } },
      always: { guard: 'synced', target: 'Registering' },
    },
    Registering: {
      description: 'Creates the VXLAN interface, and tells the other nodes in annotations how to reach this one.',
      entry: 'register',
      on: {
        ...common,
        [RETRY]: { actions: 'register' },
        REPLY: [{ guard: 'hasLease', target: 'WritingRules' }, { actions: [retryRegistration, 'work'] }],
        '*': { actions: 'work' },
      },
    },
    WritingRules: {
      description: 'Writes the iptables rules for masquerading and forwarding.',
      entry: 'writeRules',
      on: { ...common, EXITED: 'Running', '*': { actions: 'work' } },
    },
    Running: {
      description: 'Writes the subnet file for the CNI plugin, and keeps the routes to the other nodes.',
      entry: 'run',
      on: { ...common, [CHECK]: { actions: 'repair' }, '*': { actions: 'followNodes' } },
    },
  },
});

export const flanneldProgram: Program = {
  name: 'flanneld',
  cpu: { idleMillis: 1, eventUs: 500 },
  machine: flanneldMachine,
  init: ({ args, env }): Flanneld => ({
    args,
    env,
    options: undefined,
    config: undefined,
    client: undefined,
    uplink: { device: 'eth0', ip: '' },
    node: '',
    lease: undefined,
    ipv6: undefined,
    caches: informers.create(),
    isReady: false,
  }),
};

function fail(io: Io, source: string, message: string, status = 1): void {
  if (message.startsWith('not simulated') || status === 2) io.log(message);
  else klog(io, 'E', source, message);
  io.exit(status);
}

function start({ context: { me, io } }: Args): void {
  const options = readOptions(me.args);
  if ('error' in options) {
    fail(io, 'main.go:175', options.error, options.status);
    return;
  }
  me.options = options;
  const found = clientConfig(io, options.kubeconfig, me.env, 'flanneld');
  if (!found.ok) {
    const problem = `fail to create kubernetes config: ${found.error}`;
    fail(io, 'main.go:251', `Failed to create SubnetManager: ${problem}`);
    return;
  }
  const config = readNetworkConfig(io.readFile(options.configFile), options.configFile);
  if ('error' in config) {
    fail(io, 'main.go:251', config.error, config.status);
    return;
  }
  me.config = config;
  me.client = createApiClient(found.config);
  me.node = me.env['NODE_NAME'] ?? '';
  if (me.node !== '') return;
  const [name, namespace] = [me.env['POD_NAME'], me.env['POD_NAMESPACE']];
  if (name === undefined || namespace === undefined) {
    const problem = 'env variables POD_NAME and POD_NAMESPACE must be set';
    fail(io, 'main.go:251', `Failed to create SubnetManager: ${problem}`);
    return;
  }
  apiRequest(me.client, io, { method: 'GET', path: `/api/v1/namespaces/${namespace}/pods/${name}` }, OWN_POD);
}

function readPod({ context: { me, io }, event }: ActionArgs<Flanneld, FlanneldEvent, 'REPLY'>): void {
  const reply = readReply<Pod>(event);
  if (reply.ok) {
    me.node = reply.body.spec.nodeName ?? '';
    return;
  }
  const pod = `${me.env['POD_NAMESPACE']}/${me.env['POD_NAME']}`;
  fail(io, 'main.go:251', `Failed to create SubnetManager: error retrieving pod spec for '${pod}': ${reply.error}`);
}

function listNodes({ context: { me, io } }: Args): void {
  klog(io, 'I', 'kube.go:139', 'Waiting 10m0s for node controller to sync');
  if (me.client !== undefined) informers.start(me.caches, me.client, io);
}

function work({ context, event }: ActionArgs<Flanneld, FlanneldEvent>): void {
  clientEvent(informers, context, event);
}

/** @source main.go, pkg/subnet/kube/kube.go (AcquireLease) */
function register({ context: { me, io } }: Args): void {
  const { options, config, client, node: name } = me;
  const node = me.caches.nodes.objects.get(name);
  if (options === undefined || config === undefined || client === undefined || node === undefined) {
    io.setTimer(RETRY, RETRY_US, { type: RETRY });
    return;
  }
  const { backend } = config;
  const note = (source: string, message: string, severity: Severity = 'I') => klog(io, severity, source, message);
  note('main.go:255', `Created subnet manager: Kubernetes Subnet Manager - ${name}`);
  note('main.go:540', `Found network config - Backend type: ${backend.kind}`);
  const uplink = findUplink(options, io);
  if (uplink === undefined) {
    const problem = 'Failed to find interface to use that matches the interfaces and/or regexes provided';
    fail(io, 'main.go:367', problem);
    return;
  }
  note('match.go:269', `Using interface with name ${uplink.device} and address ${uplink.ip}`);
  note('match.go:291', `Defaulting external address to interface address (${uplink.ip})`);
  me.uplink = uplink;
  const links = hostLinks(io);
  let mac = leaseOf(node, options.prefix)?.mac ?? '';
  if (backend.kind === 'vxlan') {
    const { id, port, isDirect } = backend;
    note('vxlan.go:128', `VXLAN config: VNI=${id} Port=${port} GBP=false Learning=false DirectRouting=${isDirect}`);
    mac = ensureVxlan(links, backend, uplink, mac || randomMac(io));
  }
  const problem = subnetProblem(node, config);
  if (problem !== undefined) {
    fail(io, 'main.go:384', `Error registering network: failed to acquire lease: ${problem}`);
    return;
  }
  const subnet = node.spec?.podCIDR ?? '';
  if (backend.kind === 'vxlan') addressVxlan(links, backend, subnet);
  me.lease = { subnet, publicIp: uplink.ip, type: backend.kind, mac };
  const id = backend.kind === 'vxlan' ? backend.id : 0;
  const annotations = annotationsOf(me.lease, options.prefix, id);
  if (config.ipv6Network !== undefined) {
    const ip = links.ipv6Interfaces.get(uplink.device);
    if (ip === undefined) {
      const why = `failed to find IPv6 address for interface ${uplink.device}`;
      fail(io, 'main.go:367', `Failed to find any valid interface to use: ${why}`);
      return;
    }
    me.ipv6 = registerIpv6(options, backend, node, { device: uplink.device, ip }, io);
    if (me.ipv6 !== undefined) Object.assign(annotations, annotationsOf(me.ipv6.lease, options.prefix, id));
  }
  patchStatus(me, io, { metadata: { annotations } }, REGISTERED);
}

/** @returns undefined if the node has no IPv6 range */
function registerIpv6({ prefix }: Options, backend: Backend, node: Node, uplink: Uplink, io: Io): Flanneld['ipv6'] {
  klog(io, 'I', 'match.go:272', `Using interface with name ${uplink.device} and v6 address ${uplink.ip}`);
  klog(io, 'I', 'match.go:304', `Defaulting external v6 address to interface address (${uplink.ip})`);
  const subnet = ofFamily((node.spec?.podCIDRs ?? []).join(), 6);
  if (subnet === undefined) return undefined;
  const links = hostLinks(io);
  let mac = leaseOf(node, prefix, 6)?.mac ?? '';
  if (backend.kind === 'vxlan') {
    mac = ensureVxlan(links, backend, uplink, mac || randomMac(io));
    addressVxlan(links, backend, subnet);
  }
  return { uplink, lease: { subnet, publicIp: uplink.ip, type: backend.kind, mac } };
}

function findUplink({ interfaces }: Options, io: Io): Uplink | undefined {
  const known = [...hostLinks(io).interfaces].map(([device, ip]) => ({ device, ip }));
  if (interfaces.length === 0) return known.find(({ ip }) => ip === io.ip);
  for (const wanted of interfaces) {
    const found = known.find(({ device, ip }) => device === wanted || ip === wanted);
    if (found !== undefined) return found;
    const why = `error looking up interface ${wanted}: route ip+net: no such network interface`;
    klog(io, 'I', 'main.go:336', `Could not find valid interface matching ${wanted}: ${why}`);
  }
  return undefined;
}

function patchStatus({ client, node }: Flanneld, io: Io, body: object, tag: Tag): void {
  if (client === undefined) return;
  const path = `/api/v1/nodes/${node}/status`;
  apiRequest(client, io, { method: 'PATCH', path, body, contentType: 'application/strategic-merge-patch+json' }, tag);
}

/** The API server refused the annotations or did not answer. */
function retryRegistration({ context: { io }, event }: ActionArgs<Flanneld, FlanneldEvent, 'REPLY'>): void {
  if (event.tag === REGISTERED) io.setTimer(RETRY, RETRY_US, { type: RETRY });
}

function writeRules({ context: { me, io } }: Args): void {
  const { config, lease, options, ipv6 } = me;
  if (config === undefined || lease === undefined || options === undefined) return;
  const rulesFor = (network: string, { subnet }: Lease) => flannelRules(network, subnet, options.masquerades);
  const change = rulesFor(config.network, lease);
  const ipv6Change = ipv6 && rulesFor(config.ipv6Network ?? '', ipv6.lease);
  if (options.masquerades) klog(io, 'I', 'iptables.go:115', 'Setting up masking rules');
  klog(io, 'I', 'iptables.go:202', 'Changing default FORWARD chain policy to ACCEPT');
  spawnIptablesRestore(io, 'flannel-iptables', ipv6Change === undefined ? change : { ...change, ipv6: ipv6Change });
}

/** Tells the CNI plugin the node's range, and connects it with the nodes that are known already. */
function run({ context: { me, io } }: Args): void {
  io.removeLog('flannel-iptables');
  const { config, lease, options } = me;
  if (config === undefined || lease === undefined || options === undefined) return;
  const { subnetFile, masquerades } = options;
  const first = lease.subnet.replace(/(\d+)\/(\d+)$/, (_, last, prefix) => `${Number(last) + 1}/${prefix}`);
  const mtu = podMtu(hostLinks(io), config.backend, me.uplink);
  const ipv6Subnet = parseCidr(me.ipv6?.lease.subnet ?? '');
  const ipv6 =
    ipv6Subnet === undefined
      ? ''
      : `FLANNEL_IPV6_NETWORK=${config.ipv6Network}\nFLANNEL_IPV6_SUBNET=${addressAt(ipv6Subnet, 1)}/${ipv6Subnet.prefix}\n`;
  const text = `FLANNEL_NETWORK=${config.network}\nFLANNEL_SUBNET=${first}\n${ipv6}FLANNEL_MTU=${mtu}\nFLANNEL_IPMASQ=${masquerades}\n`;
  const problem = io.writeFile(subnetFile, text);
  if (problem === undefined) {
    klog(io, 'I', 'main.go:481', `Wrote subnet file to ${subnetFile}`);
    klog(io, 'I', 'main.go:484', 'flannel is ready');
    me.isReady = true;
  } else klog(io, 'W', 'main.go:479', `Failed to write subnet file: open ${subnetFile}: ${problem}`);
  klog(io, 'I', 'main.go:488', 'Running backend.');
  const condition = networkCondition(false, 'FlannelIsUp', 'Flannel is running on this node', io.wallMs());
  patchStatus(me, io, { status: { conditions: [condition] } }, 'complete');
  connectAll(me, io);
  if (options.healthPort > 0) io.listen(options.healthPort);
  io.setTimer(CHECK, CHECK_US, { type: CHECK });
}

function connectAll(me: Flanneld, io: Io, isWanted: (node: Node) => boolean = () => true): void {
  for (const node of me.caches.nodes.objects.values()) if (isWanted(node)) connect(me, io, undefined, node);
}

/** Creates the VXLAN interface again if somebody has deleted it; the backend host-gw also restores its routes. */
function repair({ context: { me, io } }: Args): void {
  io.setTimer(CHECK, CHECK_US, { type: CHECK });
  const { config, lease, uplink } = me;
  if (config === undefined || lease === undefined) return;
  const { backend } = config;
  const links = hostLinks(io);
  if (backend.kind === 'vxlan') {
    const missing = [{ uplink, lease }, me.ipv6].filter(
      (family) => family !== undefined && !hasVxlan(links, backend, family.uplink),
    );
    if (missing.length === 0) return;
    klog(io, 'I', 'vxlan_network.go:102', 'vxlan device missing, attempting to recreate...');
    for (const family of missing) {
      if (family === undefined) continue;
      ensureVxlan(links, backend, family.uplink, family.lease.mac);
      addressVxlan(links, backend, family.lease.subnet);
    }
  }
  connectAll(me, io, ({ spec }) => (spec?.podCIDRs ?? []).some((cidr) => !links.routes.some(({ to }) => to === cidr)));
}

function followNodes({ context: { me, io }, event }: ActionArgs<Flanneld, FlanneldEvent>): void {
  clientEvent(informers, { me, io }, event, (_, { type, object, old }) =>
    connect(me, io, old, type === 'deleted' ? undefined : object),
  );
}

/** Updates the routes to another node. */
function connect(me: Flanneld, io: Io, old: Node | undefined, now: Node | undefined): void {
  if ((now ?? old)?.metadata.name === me.node) return;
  connectFamily(me, me.uplink, 4, io, old, now);
  if (me.ipv6 !== undefined) connectFamily(me, me.ipv6.uplink, 6, io, old, now);
}

function connectFamily(
  { config, options }: Flanneld,
  uplink: Uplink,
  family: 4 | 6,
  io: Io,
  old: Node | undefined,
  now: Node | undefined,
): void {
  if (config === undefined || options === undefined) return;
  const { backend } = config;
  const [before, after] = [old, now].map((each) =>
    each === undefined ? undefined : leaseOf(each, options.prefix, family),
  );
  if (JSON.stringify(before) === JSON.stringify(after)) return;
  const links = hostLinks(io);
  if (before?.type === backend.kind) removeLease(io, links, backend, uplink, before);
  if (after === undefined) return;
  if (after.type !== backend.kind) {
    const type = `type=${after.type}`;
    if (backend.kind === 'vxlan')
      klog(io, 'W', 'vxlan_network.go:272', `ignoring non-vxlan v4Subnet(${after.subnet}) v6Subnet(::/0): ${type}`);
    else klog(io, 'W', 'route_network.go:91', `Ignoring non-host-gw subnet: ${type}`);
    return;
  }
  if (backend.kind === 'host-gw')
    klog(io, 'I', 'route_network.go:96', `Subnet added: ${after.subnet} via ${after.publicIp}`);
  addLease(links, backend, uplink, after);
}

function answerHealth({ context: { me, io }, event }: ActionArgs<Flanneld, FlanneldEvent, 'REQUEST'>): void {
  const { path } = event.body;
  const answer =
    path === '/healthz'
      ? { status: 200, body: 'flanneld is running' }
      : path === '/readyz'
        ? { status: me.isReady ? 200 : 503, body: `flanneld is ${me.isReady ? 'ready' : 'not ready yet'}` }
        : NOT_FOUND;
  io.reply(event.call, answer);
}

function stop({ context: { io } }: Args): void {
  klog(io, 'I', 'main.go:524', 'shutdownHandler sent cancel signal...');
  klog(io, 'I', 'main.go:512', 'Exiting cleanly...');
  io.exit(0);
}
