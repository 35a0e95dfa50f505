/**
 * kube-proxy in iptables or nftables mode: watches Services, EndpointSlices and its own Node, and writes the node's rules with
 * iptables-restore or nft. When it stops, the rules stay. Models cmd/kube-proxy/app and pkg/proxy/{iptables,nftables}.
 */

import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { flagBool, parseFlags } from '../../lib/flags/flag-table.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import type { EndpointSlice, Service } from '../api/types.ts';
import {
  type ApiClient,
  apiClientEvent,
  createApiClient,
  inClusterConfig,
  loadKubeconfig,
} from '../client/api-client.ts';
import type { Delta } from '../client/informer.ts';
import { klog } from '../client/klog.ts';
import { hostLinks } from '../client/netlink.ts';
import { readConfiguration } from './configuration.ts';
import { configOf } from './derive-node-config.ts';
import { proxyFlags } from './flags.ts';
import { answerHealth, listenForHealth } from './health.ts';
import { proxyHelp } from './help.ts';
import { informers, type KubeProxy, nodeOf, type ProxyInformer, ruleSets } from './memory.ts';
import { newNftState, serviceRanges } from './nft-sync.ts';
import { deleteService, deleteSlice, newRuleSet, putService, putSlice, reconfigure } from './rules.ts';
import { cleanup, restored, SYNC, scheduleSync, sync } from './sync.ts';

type Ctx = Context<KubeProxy, Io>;
type Args = { context: Ctx; event: KernelEvent };

const CANARY = 'KUBE-PROXY-CANARY';
const CANARY_DUE = 'CANARY_DUE';
const FULL_SYNC_DUE = 'FULL_SYNC_DUE';
/** @source pkg/proxy/util/utils.go FullSyncPeriod */
const FULL_SYNC_US = 3_600 * SECOND;
/** How long to wait for the Node to exist and have an IP address. */
const NODE_TIMEOUT_MS = 30_000;
const NOT_SIMULATED = 64;
const IPVS_DEPRECATED =
  "The ipvs proxier is now deprecated and may be removed in a future release. Please use 'nftables' instead.";

/** Events that end the process in any state. Listed in each state, because a `*` transition there would take them. */
const ENDINGS = { SIGTERM: { actions: 'terminated' }, FILE_CHANGED: { actions: 'configurationChanged' } } as const;

export const proxyMachine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  actions: {
    readFlags,
    watchNode: ({ context: { me, io } }) => informers.start(me.caches, clientOf(me), io, ['nodes']),
    nodeTimedOut: ({ context: { me, io } }) => {
      const what = nodeOf(me) === undefined ? 'to exist' : 'to be assigned IPs';
      klog(io, 'E', 'node.go:130', `"Timed out waiting for node ${what}" node="${me.nodeName}"`);
    },
    createProxier,
    watchServices: ({ context: { me, io } }) => {
      klog(io, 'I', 'shared_informer.go:349', '"Waiting for caches to sync" controller="service config"');
      klog(io, 'I', 'shared_informer.go:349', '"Waiting for caches to sync" controller="endpoint slice config"');
      informers.start(me.caches, clientOf(me), io, ['services', 'endpointslices']);
      if (me.nft !== undefined) serviceRanges.start(me.nft.ranges, clientOf(me), io);
    },
    firstSync: ({ context: { me, io } }) => {
      klog(io, 'I', 'shared_informer.go:356', '"Caches are synced" controller="service config"');
      klog(io, 'I', 'shared_informer.go:356', '"Caches are synced" controller="endpoint slice config"');
      if (me.nft === undefined)
        io.setTimer(CANARY_DUE, (me.configuration?.syncPeriodMs ?? 0) * MILLISECOND, { type: CANARY_DUE });
      io.setTimer(FULL_SYNC_DUE, FULL_SYNC_US, { type: FULL_SYNC_DUE });
      sync(me, io);
    },
    cleanUp: ({ context: { me, io } }) => cleanup(me, io),
    cleanedUp: ({ context: { io }, event }) => io.exit(event['exitCode'] === 0 ? 0 : 1),
    work,
    syncNow: ({ context: { me, io } }) => sync(me, io),
    fullSync: ({ context: { me, io } }) => {
      io.setTimer(FULL_SYNC_DUE, FULL_SYNC_US, { type: FULL_SYNC_DUE });
      if (me.rules?.largeCluster === true && me.nft === undefined) return;
      me.needFullSync = true;
      scheduleSync(me, io);
    },
    checkCanary,
    processEnded,
    terminated: ({ context: { io } }) => io.exit(143),
    configurationChanged: ({ context: { io } }) => {
      klog(
        io,
        'E',
        'server.go:137',
        `"Error running ProxyServer" err="content of the proxy server's configuration file was updated"`,
      );
      io.log("Error: content of the proxy server's configuration file was updated");
      io.exit(1);
    },
  },
  guards: {
    cleaning: ({ context: { me } }) => me.cleanup,
    started: ({ context: { me } }) => me.client !== undefined,
    nodeHasAddress: ({ context: { me } }) =>
      (nodeOf(me)?.status?.addresses ?? []).some(({ type }) => type === 'InternalIP'),
    synced: ({ context: { me } }) =>
      informers.synced(me.caches) && (me.nft === undefined || serviceRanges.synced(me.nft.ranges)),
  },
}).createMachine({
  id: 'kube-proxy',
  context: givenByKernel,
  initial: 'starting',
  states: {
    starting: {
      entry: 'readFlags',
      always: [
        { guard: 'cleaning', target: 'cleaningUp' },
        { guard: 'started', target: 'waitingForNode' },
      ],
    },
    /** `--cleanup`: removes the rules from the node and exits. */
    cleaningUp: { entry: 'cleanUp', on: { EXITED: { actions: 'cleanedUp' } } },
    waitingForNode: {
      entry: 'watchNode',
      always: { guard: 'nodeHasAddress', target: 'waitingForCaches' },
      after: { [NODE_TIMEOUT_MS]: { target: 'waitingForCaches', actions: 'nodeTimedOut' } },
      on: { ...ENDINGS, '*': { actions: 'work' } },
    },
    /** No rules are written before both lists are complete, since services would seem to have no endpoints. */
    waitingForCaches: {
      entry: ['createProxier', 'watchServices'],
      always: { guard: 'synced', target: 'running' },
      on: { ...ENDINGS, '*': { actions: 'work' } },
    },
    running: {
      entry: 'firstSync',
      on: {
        [SYNC]: { actions: 'syncNow' },
        [FULL_SYNC_DUE]: { actions: 'fullSync' },
        [CANARY_DUE]: { actions: 'checkCanary' },
        EXITED: { actions: 'processEnded' },
        ...ENDINGS,
        '*': { actions: 'work' },
      },
    },
  },
});

export const proxyProgram: Program = {
  name: 'kube-proxy',
  help: proxyHelp,
  cpu: { idleMillis: 1, eventUs: 1_000 },
  machine: proxyMachine,
  init: ({ args }): KubeProxy => ({
    args,
    configuration: undefined,
    cleanup: false,
    nodeName: '',
    client: undefined,
    caches: informers.create(),
    rules: undefined,
    ipv6Rules: undefined,
    nft: undefined,
    needFullSync: true,
    dirty: true,
    restoring: false,
    restores: 0,
    lastSyncUs: -1,
    lastFullSyncUs: -1,
    queuedAtUs: -1,
    lastUpdatedMs: 0,
    udpChanged: false,
    healthPorts: new Map(),
  }),
};

function readFlags({ context: { me, io } }: Args): void {
  const parsed = parseFlags(proxyFlags, me.args);
  if (!parsed.ok) {
    fail(io, parsed.error);
    return;
  }
  const { flags, warnings } = parsed;
  for (const warning of warnings) io.log(warning);
  const path = flags.values.get('config') ?? '';
  if (path !== '') io.watchFiles(path);
  const read = readConfiguration(flags, (file) => io.readFile(file));
  if (!read.ok) {
    fail(io, read.error);
    return;
  }
  const { configuration } = read;
  me.configuration = configuration;
  me.nodeName = configuration.hostnameOverride === '' ? io.hostname : configuration.hostnameOverride;
  me.cleanup = flagBool(flags, 'cleanup');
  if (me.cleanup) return;
  if (configuration.mode === 'nftables') me.nft = newNftState();
  if (configuration.mode === 'ipvs') {
    klog(io, 'I', 'server_linux.go:194', '"Using ipvs Proxier"');
    klog(io, 'E', 'server_linux.go:196', `"${IPVS_DEPRECATED}"`);
    io.log('not simulated: proxy mode ipvs');
    io.exit(NOT_SIMULATED);
    return;
  }
  const config =
    configuration.kubeconfig === ''
      ? inClusterConfig(io, {}, 'kube-proxy')
      : loadKubeconfig(io, configuration.kubeconfig, 'kube-proxy');
  if (!config.ok) {
    klog(io, 'E', 'server.go:137', `"Error running ProxyServer" err="${config.error}"`);
    fail(io, config.error);
    return;
  }
  me.client = createApiClient(config.config, configuration.qps, configuration.burst);
  me.caches.nodes.extraQuery = { fieldSelector: `metadata.name=${me.nodeName}` };
  listenForHealth(me, io);
}

function fail(io: Io, error: string): void {
  io.log(`Error: ${error}`);
  io.exit(1);
}

function clientOf(me: KubeProxy): ApiClient {
  if (me.client === undefined) throw new Error('kube-proxy runs without a client');
  return me.client;
}

function createProxier({ context: { me, io } }: Args): void {
  const config = configOf(me, io);
  const nodeIps = (nodeOf(me)?.status?.addresses ?? []).flatMap(({ type, address }) =>
    type === 'InternalIP' ? [address] : [],
  );
  if (nodeIps.length === 0) nodeIps.push(config.nodeIP);
  klog(io, 'I', 'server.go:217', `"Successfully retrieved NodeIPs" NodeIPs=${JSON.stringify(nodeIps)}`);
  if (config.nodePortAddresses.length === 0)
    klog(
      io,
      'E',
      'server.go:254',
      '"Kube-proxy configuration may be incomplete or incorrect" err="nodePortAddresses is unset; NodePort connections will be accepted on all local IPs. Consider using `--nodeport-addresses primary`"',
    );
  const isDualStack = hostLinks(io).ipv6Interfaces.size > 0;
  if (isDualStack) klog(io, 'I', 'server.go:261', '"kube-proxy running in dual-stack mode" primary ipFamily="IPv4"');
  else klog(io, 'I', 'server.go:263', '"kube-proxy running in single-stack mode" ipFamily="IPv4"');
  if (me.nft === undefined) klog(io, 'I', 'server_linux.go:132', '"Using iptables Proxier"');
  else klog(io, 'I', 'server_linux.go:254', '"Using nftables Proxier"');
  if (config.localDetector.by === 'none')
    klog(
      io,
      'I',
      'server_linux.go:305',
      '"Detect-local-mode set to ClusterCIDR, but no cluster CIDR specified for primary IP family" ipFamily="IPv4" clusterCIDRs=null',
    );
  me.rules = newRuleSet(config);
  if (isDualStack) me.ipv6Rules = newRuleSet(configOf(me, io, 'IPv6'));
}

/** Handles all other events: watch events, health checks, API responses. */
function work({ context: { me, io }, event }: Args): void {
  const { client } = me;
  if (event.type === 'REQUEST') answerHealth(me, io, event);
  if (client === undefined || apiClientEvent(client, io, event)) return;
  if (me.nft !== undefined && serviceRanges.event(me.nft.ranges, client, io, event, () => {})) return;
  let changed = false;
  const seen = (name: ProxyInformer, delta: Delta) => {
    changed = updateRuleSet(me, io, name, delta) || changed;
  };
  if (!informers.event(me.caches, client, io, event, seen)) return;
  if (changed && me.lastSyncUs >= 0) scheduleSync(me, io);
}

/** @returns whether the rules may have to change */
function updateRuleSet(me: KubeProxy, io: Io, name: ProxyInformer, { type, object }: Delta): boolean {
  const sets = ruleSets(me);
  if (sets.length === 0) return false;
  const isPending = () => sets.some(({ pending }) => pending.size > 0);
  switch (name) {
    case 'services':
      for (const rules of sets)
        if (type === 'deleted') deleteService(rules, object as Service);
        else putService(rules, object as Service);
      return isPending();
    case 'endpointslices': {
      const slice = object as EndpointSlice;
      for (const rules of sets)
        if (type === 'deleted') deleteSlice(rules, slice);
        else putSlice(rules, slice);
      if ((slice.ports ?? []).some(({ protocol }) => protocol === 'UDP')) me.udpChanged = true;
      return isPending();
    }
    case 'nodes': {
      if (configOf(me, io).zone === me.rules?.config.zone) return false;
      for (const rules of sets) reconfigure(rules, configOf(me, io, rules.config.ipFamily));
      me.needFullSync = true;
      return true;
    }
  }
}

/** Detects that someone flushed all rules: then kube-proxy's own empty canary chain is gone too. */
function checkCanary({ context: { me, io } }: Args): void {
  io.setTimer(CANARY_DUE, (me.configuration?.syncPeriodMs ?? 0) * MILLISECOND, { type: CANARY_DUE });
  io.spawn({
    name: `${io.self.slice(io.host.length + 1)}/iptables`,
    program: 'iptables',
    args: ['-w', '-S', CANARY, '-t', 'mangle'],
    log: 'kube-proxy-canary',
    tag: 'canary',
  });
}

function processEnded({ context: { me, io }, event }: Args): void {
  if (event['tag'] !== 'canary') {
    restored(me, io, event);
    return;
  }
  io.removeLog('kube-proxy-canary');
  if (event['exitCode'] === 0 || me.restoring) return;
  klog(io, 'I', 'iptables.go:534', '"Iptables canary was deleted, reloading" table="mangle" chain="KUBE-PROXY-CANARY"');
  me.needFullSync = true;
  sync(me, io);
}
