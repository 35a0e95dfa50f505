/**
 * kube-router's network routing controller: writes the node's range into the configuration of the CNI plugin, and keeps the routes to the other
 * nodes.
 *
 * There is a route to another node's range exactly while the BGP session with that node is established.
 * @source pkg/controllers/routing/network_routes_controller.go of cloudnativelabs/kube-router
 */

import type { Node } from '../../k8s/api/types.ts';
import { type ApiClient, createApiClient } from '../../k8s/client/api-client.ts';
import { type Caches, defineInformers } from '../../k8s/client/informer.ts';
import { klog } from '../../k8s/client/klog.ts';
import { hostLinks, setRoute, withdrawRoutes } from '../../k8s/client/netlink.ts';
import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { parseCidr } from '../../lib/address.ts';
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
import { type ContextArgs, clientEvent } from '../shared/program.ts';

export interface RouterSettings {
  readonly api: Parameters<typeof createApiClient>[0];
  readonly node: string;
  readonly cniFile: string;
}

interface Router {
  readonly settings: RouterSettings;
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  readonly sessions: Sessions;
}

type Ctx = Context<Router, Io>;
type RouterEvent = SystemEvent<string> | GreetingDueEvent;
type Args = ContextArgs<Router>;

type Watched = { nodes: Node };

const informers = defineInformers<Watched>({ nodes: { path: '/api/v1/nodes' } });

const UPLINK = 'eth0';

const routerMachine = setup({
  types: {} as { context: Ctx; events: RouterEvent },
  actions: { start, configure, checkPeers, work },
  guards: { synced: ({ context: { me } }) => informers.synced(me.caches) },
}).createMachine({
  id: 'kube-router-routes',
  description: 'Keeps the routes to the pods of the other nodes.',
  context: givenByKernel,
  initial: 'Syncing',
  states: {
    Syncing: {
      description: 'Waits for the list of nodes.',
      entry: 'start',
      on: { '*': { actions: 'work' } },
      always: { guard: 'synced', target: 'Routing' },
    },
    Routing: {
      description: "Writes the node's range into the CNI configuration, and keeps a route for each BGP session.",
      entry: ['configure', 'checkPeers'],
      on: { [GREETING_DUE]: { actions: 'checkPeers' }, '*': { actions: 'work' } },
    },
  },
});

export const routerProgram: Program = {
  name: 'kube-router-routes',
  cpu: { idleMillis: 1, eventUs: 300 },
  machine: routerMachine,
  init: ({ config }): Router => ({
    settings: config as RouterSettings,
    client: undefined,
    caches: informers.create(),
    sessions: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  me.client = createApiClient(me.settings.api);
  informers.start(me.caches, me.client, io);
}

function nodesOf({ caches }: Router): readonly Node[] {
  return [...caches.nodes.objects.values()];
}

function rangeOf({ metadata, spec }: Node): string | undefined {
  const range = metadata.annotations?.['kube-router.io/pod-cidr'] ?? spec?.podCIDR ?? '';
  return parseCidr(range) === undefined ? undefined : range;
}

/** Without its range the plugin `host-local` has no addresses to give. */
function configure({ context: { me, io } }: Args): void {
  const { node, cniFile } = me.settings;
  const own = nodesOf(me).find(({ metadata }) => metadata.name === node);
  const range = own === undefined ? undefined : rangeOf(own);
  if (range === undefined) {
    const problem =
      'Failed to get pod CIDR from node spec. kube-router relies on kube-controller-manager to allocate pod CIDR';
    const hint = `for the node or an annotation \`kube-router.io/pod-cidr\`. Error: node.Spec.PodCIDR not set for node: ${node}`;
    klog(io, 'F', 'network_routes_controller.go:1331', `${problem} ${hint}`);
    io.exit(255);
    return;
  }
  const text = withRange(io.readFile(cniFile) ?? '', range);
  if (text === undefined) {
    klog(io, 'F', 'network_routes_controller.go:427', `failed to parse CNI Config: ${cniFile}`);
    io.exit(255);
    return;
  }
  io.writeFile(cniFile, text);
  io.listen(BGP_PORT);
  klog(io, 'I', 'network_routes_controller.go:333', 'Starting network route controller');
}

interface CniFile {
  readonly plugins?: readonly { readonly type?: string; readonly ipam?: object }[];
}

/** @returns undefined if the configuration is invalid */
function withRange(text: string, subnet: string): string | undefined {
  try {
    const file = JSON.parse(text) as CniFile;
    const plugins = (file.plugins ?? []).map((plugin) =>
      plugin.type === 'bridge' ? { ...plugin, ipam: { ...plugin.ipam, ranges: [[{ subnet }]] } } : plugin,
    );
    return JSON.stringify({ ...file, plugins });
  } catch {
    return undefined;
  }
}

function checkPeers({ context: { me, io } }: Args): void {
  connectToPeers(me.sessions, io, [...peersOf(nodesOf(me), me.settings.node).values()]);
  updateRoutes(me, io);
}

function work({ context, event }: ActionArgs<Router, RouterEvent>): void {
  const { me, io } = context;
  if (event.type !== 'CONNECTED') clientEvent(informers, context, event);
  else if (onPeerConnected(me.sessions, io, event) !== undefined) updateRoutes(me, io);
}

function updateRoutes(me: Router, io: Io): void {
  const links = hostLinks(io);
  const nodes = nodesOf(me);
  const peers = peersOf(nodes, me.settings.node);
  const wanted = new Map(
    nodes.flatMap((node) => {
      const [via, to] = [peers.get(node.metadata.name), rangeOf(node)];
      const isKnown = via !== undefined && to !== undefined && isEstablished(me.sessions, io, via);
      return isKnown ? [[to, via] as const] : [];
    }),
  );
  withdrawRoutes(io, ({ protocol, to }) => protocol === '17' && !wanted.has(to));
  for (const [to, via] of wanted) setRoute(links, { to, via, dev: UPLINK, protocol: '17' });
}
