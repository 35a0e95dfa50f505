/**
 * kube-proxy in iptables or nftables mode: watches Services, EndpointSlices and its own Node, and writes the node's rules with
 * iptables-restore or nft. When it stops, the rules stay. Models cmd/kube-proxy/app and pkg/proxy/{iptables,nftables}.
 */

import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { flagBool, parseFlags } from '../../lib/flags/flag-table.ts';
import { MILLISECOND, SECOND, type Us } from '../../lib/units.ts';
import { isKnownTo } from '../../lib/versions/releases.ts';
import { strictDecodingError } from '../api/encoding/decode.ts';
import {
  type ApiClient,
  createApiClient,
  handleApiClientEvent,
  inClusterConfig,
  loadKubeconfig,
} from '../client/api-client.ts';
import type { Change } from '../client/informer.ts';
import { klog, klogValue } from '../client/klog.ts';
import { hostLinks } from '../client/netlink.ts';
import { createSeriesRecorder, recordSeriesEvent } from '../client/series-recorder.ts';
import { imageTagOf, programVersion } from '../client/settings/program-version.ts';
import { reportUnsimulated } from '../client/settings/unsimulated.ts';
import { readConfiguration } from './configuration.ts';
import { configOf, nodeIpsOf } from './derive-node-config.ts';
import { proxyFlags } from './flags.ts';
import { answerHealth, listenForHealth } from './health.ts';
import { proxyHelp } from './help.ts';
import { type CommandTag, informers, type KubeProxy, nodeOf, type OwnEvent, ruleSets, type Watched } from './memory.ts';
import { newNftState, serviceRanges, writeWholeTables } from './nft-sync.ts';
import { deleteService, deleteSlice, newRuleSet, putService, putSlice, reconfigure } from './rules.ts';
import { CANARY, cleanup, logFailure, recordSuccess, sync } from './sync.ts';

type ProxyEvent = SystemEvent | OwnEvent;
type Args = ActionArgs<KubeProxy, ProxyEvent>;

const CANARY_LOG = 'kube-proxy-canary';
/** @source pkg/proxy/util/utils.go FullSyncPeriod */
const FULL_SYNC_US = 3_600 * SECOND;
/** How long to wait for the Node to exist and have an IP address. */
const NODE_TIMEOUT_MS = 30_000;
const CHANGED: OwnEvent = { type: 'CHANGED' };
const NOT_SIMULATED = 64;
const IPVS_DEPRECATED =
  "The ipvs proxier has been deprecated and will be disabled by default in Kubernetes 1.40 and removed in Kubernetes 1.43. Migrate to the 'nftables' proxier instead.";
const NO_MODE =
  "No kube-proxy mode specified: defaulting to 'iptables'. Note that in Kubernetes 1.40 the default mode will switch to 'nftables'. If you wish to continue using 'iptables' mode, you must explicitly specify 'mode: iptables' in the kube-proxy config file, or '--proxy-mode iptables' on the kube-proxy command line.";

/** Once it has read its configuration. Not on the root, where they would apply to `--cleanup` too. */
const WATCHING = {
  SIGTERM: { actions: 'exitTerminated' },
  FILE_CHANGED: { actions: 'exitConfigurationChanged' },
  '*': { actions: 'handleEvent' },
} as const;
/** From the first sync on. */
const PROXYING = {
  FULL_SYNC_DUE: { actions: 'requestFullSync' },
  CANARY_DUE: { actions: 'checkCanary' },
  ...WATCHING,
} as const;
/** While no command is writing rules. The only command that can end then is the check of the canary. */
const BETWEEN_SYNCS = {
  CHANGED: { target: 'throttled', reenter: true, actions: 'markDirty' },
  EXITED: [
    { guard: 'hasCommandFailed', target: 'syncingRules', actions: ['removeCanaryLog', 'reportFlush'] },
    { actions: 'removeCanaryLog' },
  ],
  ...PROXYING,
} as const;

export const proxyMachine = setup({
  types: {} as { context: Context<KubeProxy, Io>; events: ProxyEvent },
  actions: {
    readFlags,
    watchNode: ({ context: { me, io } }) => informers.start(me.caches, clientOf(me), io, ['nodes']),
    logNodeTimeout: ({ context: { me, io } }) => {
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
    startTimers: ({ context: { me, io } }) => {
      klog(io, 'I', 'shared_informer.go:356', '"Caches are synced" controller="service config"');
      klog(io, 'I', 'shared_informer.go:356', '"Caches are synced" controller="endpoint slice config"');
      if (me.nft === undefined) setTimer(io, 'CANARY_DUE', syncPeriodUs(me));
      setTimer(io, 'FULL_SYNC_DUE', FULL_SYNC_US);
    },
    removeRules: ({ context: { me, io } }) => cleanup(me, io),
    exitAsCommand: ({ context: { io }, event }) => io.exit(hasCommandFailed({ event }) ? 1 : 0),
    handleEvent,
    markDirty: ({ context: { me, io } }) => {
      me.dirty = true;
      me.counts.lastQueuedMs = io.wallMs();
      if (me.queuedAtUs < 0) me.queuedAtUs = io.now;
    },
    /** @source pkg/proxy/runner/bounded_frequency_runner.go */
    scheduleSync: ({ context: { me, io } }) => {
      const next = me.lastSyncUs + (me.configuration?.minSyncPeriodMs ?? 0) * MILLISECOND;
      setTimer(io, 'SYNC', Math.max(0, next - io.now));
    },
    cancelSync: ({ context: { io } }) => io.clearTimer('SYNC'),
    writeRules: ({ context: { me, io } }) => sync(me, io),
    writeWholeTables: ({ context: { me, io } }) => {
      if (me.nft !== undefined) writeWholeTables(me, io, me.nft);
    },
    recordSuccess: ({ context: { me, io } }) => recordSuccess(me, io),
    logFailure: ({ context: { me, io }, event }) => {
      if (event.type === 'EXITED') logFailure(me, io, event.exitCode);
    },
    /** After an error the state of the node is unknown, so the next sync writes everything. */
    scheduleRetry: ({ context: { me, io } }) => {
      me.needFullSync = true;
      me.counts.failures++;
      setTimer(io, 'SYNC', syncPeriodUs(me));
    },
    requestFullSync: ({ context: { me, io } }) => {
      setTimer(io, 'FULL_SYNC_DUE', FULL_SYNC_US);
      if (me.rules?.largeCluster === true && me.nft === undefined) return;
      me.needFullSync = true;
      io.raise(CHANGED);
    },
    checkCanary,
    removeCanaryLog: ({ context: { io } }) => io.removeLog(CANARY_LOG),
    reportFlush: ({ context: { me, io } }) => {
      klog(io, 'I', 'iptables.go:534', `"Iptables canary was deleted, reloading" table="mangle" chain="${CANARY}"`);
      me.needFullSync = true;
    },
    exitTerminated: ({ context: { io } }) => io.exit(143),
    exitConfigurationChanged: ({ context: { io } }) => {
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
    isCleanup: ({ context: { me } }) => me.cleanup,
    hasStarted: ({ context: { me } }) => me.client !== undefined,
    nodeHasAddress: ({ context: { me } }) => nodeIpsOf(me).length > 0,
    areCachesSynced: ({ context: { me } }) =>
      informers.synced(me.caches) && (me.nft === undefined || serviceRanges.synced(me.nft.ranges)),
    isCanaryCheck: ({ event }) => isExitOf(event, 'canary'),
    isChainListing: ({ event }) => isExitOf(event, 'nft-list'),
    hasCommandFailed,
    hasNewChanges: ({ context: { me } }) => me.dirty || hasPendingRules(me),
  },
}).createMachine({
  id: 'kube-proxy',
  description: "Keeps the node's iptables or nftables rules in step with the Services and their endpoints.",
  context: givenByKernel,
  initial: 'starting',
  states: {
    starting: {
      description: 'Reads its flags, its configuration file and its kubeconfig, and exits if one is wrong.',
      entry: 'readFlags',
      always: [
        { guard: 'isCleanup', target: 'cleaningUp' },
        { guard: 'hasStarted', target: 'waitingForNode' },
      ],
    },
    cleaningUp: {
      description: 'With --cleanup, removes its rules from the node and exits.',
      entry: 'removeRules',
      on: { EXITED: { actions: 'exitAsCommand' } },
    },
    waitingForNode: {
      description: 'Waits up to 30 seconds for its own Node to exist and have an IP address.',
      entry: 'watchNode',
      always: { guard: 'nodeHasAddress', target: 'waitingForCaches' },
      after: { [NODE_TIMEOUT_MS]: { target: 'waitingForCaches', actions: 'logNodeTimeout' } },
      on: WATCHING,
    },
    waitingForCaches: {
      description:
        'Waits for the complete lists of Services and EndpointSlices, so that no Service seems to lack endpoints.',
      entry: ['createProxier', 'watchServices'],
      always: { guard: 'areCachesSynced', target: 'syncingRules', actions: 'startTimers' },
      on: WATCHING,
    },
    syncingRules: {
      description:
        'Computes the rules of the changed Services, or all rules, and writes them with iptables-restore or nft.',
      entry: 'writeRules',
      on: {
        CHANGED: { actions: 'markDirty' },
        SPAWN_FAILED: 'retrying',
        EXITED: [
          { guard: 'isCanaryCheck', actions: 'removeCanaryLog' },
          { guard: 'hasCommandFailed', target: 'retrying', actions: 'logFailure' },
          { guard: 'isChainListing', actions: 'writeWholeTables' },
          { guard: 'hasNewChanges', target: 'throttled', actions: ['recordSuccess', 'markDirty'] },
          { target: 'idle', actions: 'recordSuccess' },
        ],
        ...PROXYING,
      },
    },
    idle: {
      description: 'Has written all changes, and waits for the next one or for somebody to flush its rules.',
      on: BETWEEN_SYNCS,
    },
    throttled: {
      description: 'Collects changes until minSyncPeriod has passed since the last sync began.',
      entry: 'scheduleSync',
      exit: 'cancelSync',
      on: { SYNC: 'syncingRules', ...BETWEEN_SYNCS },
    },
    retrying: {
      description: 'After a failed sync, waits for syncPeriod or the next change, and then writes all rules again.',
      entry: 'scheduleRetry',
      exit: 'cancelSync',
      on: { SYNC: 'syncingRules', ...BETWEEN_SYNCS },
    },
  },
});

export const proxyProgram: Program = {
  name: 'kube-proxy',
  help: proxyHelp,
  cpu: { idleMillis: 1, eventUs: 1_000 },
  machine: proxyMachine,
  init: ({ args, config }): KubeProxy => ({
    args,
    imageTag: imageTagOf(config),
    configuration: undefined,
    cleanup: false,
    nodeName: '',
    nodeIps: undefined,
    client: undefined,
    caches: informers.create(),
    rules: undefined,
    ipv6Rules: undefined,
    nft: undefined,
    needFullSync: true,
    dirty: false,
    restores: 0,
    lastSyncUs: -1,
    queuedAtUs: -1,
    lastUpdatedMs: 0,
    udpChanged: false,
    healthPorts: new Map(),
    counts: { serviceChanges: 0, endpointChanges: 0, failures: 0, lastQueuedMs: 0, checks: new Map() },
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
  const read = readConfiguration(flags, (file) => io.readFile(file), programVersion(me.imageTag, io));
  if (!read.ok) {
    fail(io, read.error);
    return;
  }
  const { configuration } = read;
  if (read.complaints.length > 0)
    klog(
      io,
      'I',
      'options.go:452',
      `"Using lenient decoding as strict decoding failed" err=${klogValue(strictDecodingError(read.complaints))}`,
    );
  reportUnsimulated(io, 'kube-proxy', read.unsimulated);
  me.configuration = configuration;
  me.nodeName = configuration.hostnameOverride === '' ? io.hostname : configuration.hostnameOverride;
  me.cleanup = flagBool(flags, 'cleanup');
  if (me.cleanup) return;
  if (configuration.mode === 'nftables') me.nft = newNftState();
  if (configuration.mode === 'ipvs') {
    klog(io, 'I', 'server_linux.go:191', '"Using ipvs Proxier"');
    klog(io, 'E', 'server_linux.go:193', `"${IPVS_DEPRECATED}"`);
    reportUnsimulated(io, 'kube-proxy', ['proxy mode ipvs'], true);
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
  const server = configuration.master || config.config.server;
  me.client = createApiClient({ ...config.config, server }, configuration.qps, configuration.burst);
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
  me.nodeIps = nodeIpsOf(me);
  if (me.configuration?.detectLocalMode === 'NodeCIDR') me.podRanges = podRangesOf(me);
  const nodeIps = me.nodeIps.length === 0 ? [config.nodeIP] : me.nodeIps;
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
  if (me.configuration?.mode === '') warnOfDefaultMode(me, io);
  if (me.nft === undefined) klog(io, 'I', 'server_linux.go:144', '"Using iptables Proxier"');
  else klog(io, 'I', 'server_linux.go:231', '"Using nftables Proxier"');
  if (config.localDetector.kind === 'none')
    klog(
      io,
      'I',
      'server_linux.go:305',
      '"Detect-local-mode set to ClusterCIDR, but no cluster CIDR specified for primary IP family" ipFamily="IPv4" clusterCIDRs=null',
    );
  me.rules = newRuleSet(config);
  if (isDualStack) me.ipv6Rules = newRuleSet(configOf(me, io, 'IPv6'));
}

/** An older release is silent, because its kubeadm named no mode either. */
function warnOfDefaultMode(me: KubeProxy, io: Io): void {
  if (!isKnownTo(programVersion(me.imageTag, io), 'KubeProxyDefaultMode')) return;
  klog(io, 'E', 'server_linux.go:141', `"${NO_MODE}"`);
  const node = { apiVersion: 'v1', kind: 'Node', name: me.nodeName };
  const event = { type: 'Warning', reason: 'KubeProxyDefaultMode', action: 'StartKubeProxy', note: NO_MODE } as const;
  recordSeriesEvent(createSeriesRecorder('kube-proxy', io.hostname), clientOf(me), io, node, event);
}

/** Handles all other events: watch events, health checks, API responses. */
function handleEvent({ context: { me, io }, event }: Args): void {
  const { client } = me;
  if (event.type === 'REQUEST') answerHealth(me, io, event);
  if (client === undefined || handleApiClientEvent(client, io, event)) return;
  if (me.nft !== undefined && serviceRanges.event(me.nft.ranges, client, io, event, () => {})) return;
  let changed = false;
  let mustExit = false;
  const onChange = (...change: Change<Watched>) => {
    mustExit ||= change[0] === 'nodes' && reportNodeChange(me, io);
    changed = updateRuleSet(me, io, ...change) || changed;
  };
  if (!informers.event(me.caches, client, io, event, onChange)) return;
  if (mustExit) io.exit(1);
  else if (changed && me.lastSyncUs >= 0) io.raise(CHANGED);
}

/**
 * kube-proxy reads its node's addresses only once, so it must start again when they change.
 * @returns whether the Node is gone, or has other addresses or pod ranges
 * @source pkg/proxy/node.go
 */
function reportNodeChange(me: KubeProxy, io: Io): boolean {
  if (me.nodeIps === undefined) return false;
  const node = `node="${me.nodeName}"`;
  if (nodeOf(me) === undefined) {
    klog(io, 'I', 'node.go:218', `"Node is being deleted" ${node}`);
    return true;
  }
  if (me.podRanges !== undefined && me.podRanges !== podRangesOf(me)) {
    const ranges = `newPodCIDRs=${podRangesOf(me)} oldPodCIDRs=${me.podRanges}`;
    klog(io, 'I', 'node.go:197', `"PodCIDRs changed for the node" ${node} ${ranges}`);
    return true;
  }
  const [now, old] = [nodeIpsOf(me), me.nodeIps].map((ips) => JSON.stringify(ips.length === 0 ? null : ips));
  if (now === old) return false;
  klog(io, 'I', 'node.go:209', `"NodeIPs changed for the node" ${node} newNodeIPs=${now} oldNodeIPs=${old}`);
  return true;
}

function podRangesOf(me: KubeProxy): string {
  return JSON.stringify(nodeOf(me)?.spec?.podCIDRs ?? null);
}

/** @returns whether the rules may have to change */
function updateRuleSet(me: KubeProxy, io: Io, ...[name, delta]: Change<Watched>): boolean {
  const sets = ruleSets(me);
  if (sets.length === 0) return false;
  switch (name) {
    case 'services':
      for (const rules of sets)
        if (delta.type === 'deleted') deleteService(rules, delta.object);
        else putService(rules, delta.object);
      if ((delta.object.spec.ports ?? []).some(({ protocol }) => protocol === 'UDP')) me.udpChanged = true;
      me.counts.serviceChanges++;
      return hasPendingRules(me);
    case 'endpointslices': {
      const slice = delta.object;
      for (const rules of sets)
        if (delta.type === 'deleted') deleteSlice(rules, slice);
        else putSlice(rules, slice);
      if ((slice.ports ?? []).some(({ protocol }) => protocol === 'UDP')) me.udpChanged = true;
      me.counts.endpointChanges++;
      return hasPendingRules(me);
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
  setTimer(io, 'CANARY_DUE', syncPeriodUs(me));
  io.spawn({
    name: `${io.self.slice(io.host.length + 1)}/iptables`,
    program: 'iptables',
    args: ['-w', '-S', CANARY, '-t', 'mangle'],
    log: CANARY_LOG,
    tag: 'canary' satisfies CommandTag,
  });
}

function hasCommandFailed({ event }: Pick<Args, 'event'>): boolean {
  return event.type === 'EXITED' && event.exitCode !== 0;
}

function isExitOf(event: ProxyEvent, tag: CommandTag): boolean {
  return event.type === 'EXITED' && event.tag === tag;
}

function hasPendingRules(me: KubeProxy): boolean {
  return ruleSets(me).some(({ pending }) => pending.size > 0);
}

function syncPeriodUs({ configuration }: KubeProxy): Us {
  return (configuration?.syncPeriodMs ?? 0) * MILLISECOND;
}

function setTimer(io: Io, type: OwnEvent['type'], delayUs: Us): void {
  io.setTimer(type, delayUs, { type });
}
