/**
 * Starts a member: in a new cluster, in an existing one, or from its data directory.
 * @source etcd:server/etcdserver/bootstrap.go, etcd:server/etcdmain/etcd.go, etcd:server/embed/etcd.go
 */

import type { Io } from '../../../kernel/io.ts';
import { parseIp } from '../../../lib/address.ts';
import { installedVersion } from '../../../lib/linux/packages.ts';
import type { EtcdId } from '../../api/protocols/etcd.ts';
import type { EtcdMember } from '../../api/protocols/etcd-maintenance.ts';
import { etcdVersionOf } from '../../api/protocols/etcd-version.ts';
import { reportUnsimulated } from '../../client/settings/unsimulated.ts';
import { checkAtStart, collect, type HashView, membersThatDiffer } from '../corruption.ts';
import { hasData, readDataFiles } from '../data-files.ts';
import { isDiscoveryEvent, isReplyTo, type MemberEvent } from '../events.ts';
import { type ClusterView, clientTls, dial, type PeerRequest, type PeerTag, serverTls, updatePeers } from '../peers.ts';
import { compareIds, NONE } from '../raft/message.ts';
import { restoreRaft } from '../raft/raft.ts';
import { createRaftMemory } from '../raft/state.ts';
import { advance } from '../ready-loop.ts';
import { createEtcdDisk, type EtcdDisk, type EtcdMemory, FSYNC_BUCKETS, type Server, zap } from '../server-memory.ts';
import { createWatchHub } from '../store/watch.ts';
import { isCompatible, isTooOld, shortVersion } from '../versions.ts';
import { checkCluster, type DiscoveryResult, handleDiscoveryResponse, startDiscovery } from './discovery.ts';
import { handleDnsResponse, startSrvDiscovery } from './discovery-srv.ts';
import {
  addressOfUrl,
  type EtcdConfig,
  hostOfUrl,
  parseEtcdFlags,
  parseInitialCluster,
  portOfUrl,
  type TlsFiles,
} from './flags.ts';
import { memberId } from './member-id.ts';
import {
  advertisedUrlsError,
  initialClusterError,
  isRestored,
  sameUrls,
  urlsOf,
  writeNewCluster,
} from './new-cluster.ts';

const PEER_ANSWER_TIMEOUT_MS = 1_000;
const MAX_MESSAGE_BYTES = 512 * 1024;
const NO_CLUSTER =
  'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';

/** Parses the flags and opens the data directory; a new member of a multi-member cluster first asks the others. */
export function boot(me: EtcdMemory, io: Io): void {
  const outcome = parseEtcdFlags(me.args, versionOf(me, io), { env: me.env, readFile: (path) => io.readFile(path) });
  if (!outcome.ok) {
    for (const line of outcome.lines) io.log(line);
    if (outcome.failure !== undefined) {
      zap(io, 'info', 'etcdmain/etcd.go:64', 'Running: ', { args: ['etcd', ...me.args] });
      zap(io, 'warn', 'etcdmain/etcd.go:66', 'failed to verify flags', { error: outcome.failure });
    }
    io.exit(outcome.exitCode);
    return;
  }
  const { config } = outcome;
  zap(io, 'info', 'etcdmain/etcd.go:64', 'Running: ', { args: ['etcd', ...me.args] });
  reportUnsimulated(io, 'etcd', outcome.unsimulated);
  const disk = io.disk(config.dataDir, createEtcdDisk);
  const unreadable = readDataFiles(io, config.dataDir, disk);
  if (unreadable !== undefined) {
    die(io, unreadable);
    return;
  }
  const isMember = hasData(disk);
  const msg = isMember ? 'server has already been initialized' : 'Initialize and start etcd server';
  zap(io, 'info', 'etcdmain/etcd.go:105', msg, {
    'data-dir': config.dataDir,
    'dir-type': isMember ? 'member' : 'empty',
  });
  if (disk.initialized) {
    if (!checkAtStart(me, io, config, disk)) startServer(me, io, config, disk, []);
  } else if (disk.firstMembers !== undefined)
    findCluster(me, io, { ...config, initialCluster: disk.firstMembers, initialClusterState: 'new' });
  else if (config.discovery === undefined) findCluster(me, io, config);
  else me.search = config.discovery.kind === 'srv' ? startSrvDiscovery(config, io) : startDiscovery(config, io);
}

/** A data directory restored from a snapshot starts a new cluster, so `--initial-cluster-state=existing` is ignored for it. */
function isJoining(io: Io, { initialClusterState, dataDir }: EtcdConfig): boolean {
  return initialClusterState === 'existing' && !isRestored(io.disk(dataDir, createEtcdDisk));
}

/** Asks the other members in --initial-cluster whether the cluster already exists. */
function findCluster(me: EtcdMemory, io: Io, config: EtcdConfig): void {
  const wrongList = initialClusterError(config);
  if (wrongList !== undefined) {
    die(io, wrongList);
    return;
  }
  // SRV records contain host names; discovery has already checked that they resolve to the same address.
  const missing = config.discovery?.kind === 'srv' ? undefined : advertisedUrlsError(config, config.advertisePeerUrls);
  if (missing !== undefined) {
    zap(io, 'warn', 'etcdmain/etcd.go:146', 'failed to start', { error: missing });
    io.exit(1);
    return;
  }
  const others = config.initialCluster.filter(({ name }) => name !== config.name).map(({ url }) => addressOfUrl(url));
  if (others.length === 0) {
    if (isJoining(io, config)) die(io, NO_CLUSTER);
    else startNewCluster(me, io, config);
    return;
  }
  me.joining = { config, unanswered: others.length };
  const body: PeerRequest = { method: 'PeerMembers' };
  const tag: PeerTag = { kind: 'members' };
  for (const address of others) {
    io.request(address, body, { tag, timeoutMs: PEER_ANSWER_TIMEOUT_MS, tls: clientTls(io, config.peerTls) });
  }
}

/** Handles a DNS response, or one from the discovery service. */
export function discoveryAnswered(me: EtcdMemory, io: Io, event: MemberEvent): void {
  const { search } = me;
  let result: DiscoveryResult | undefined;
  if (search?.kind === 'dns' && isReplyTo(event, 'dns')) result = handleDnsResponse(search, io, event);
  else if (search?.kind === 'service' && isDiscoveryEvent(event)) result = handleDiscoveryResponse(search, io, event);
  if (search === undefined || result === undefined) return;
  me.search = undefined;
  const { config } = search;
  const initialCluster = 'error' in result ? result.error : parseInitialCluster(result.cluster);
  if (typeof initialCluster !== 'string') {
    if (search.kind === 'dns') findCluster(me, io, { ...config, initialCluster });
    else startNewCluster(me, io, { ...config, initialCluster });
  } else if (search.kind === 'dns') die(io, `error setting up initial cluster: ${initialCluster}`);
  else {
    const error = `failed to join discovery cluster (${initialCluster})`;
    zap(io, 'warn', 'etcdmain/etcd.go:142', 'failed to bootstrap; discovery token was already used', {
      'discovery-token': config.initialClusterToken,
      'discovery-endpoints': config.discovery?.kind === 'etcd' ? config.discovery.endpoints : [],
      error,
    });
    zap(io, 'warn', 'etcdmain/etcd.go:148', 'do not reuse discovery token; generate a new one to bootstrap a cluster');
    io.note(`Cannot start: ${error}`);
    io.exit(1);
  }
}

export function retryDiscovery({ search }: EtcdMemory, io: Io): void {
  if (search?.kind === 'service') checkCluster(search, io);
}

/** Another member has returned its hash, or failed to. */
export function hashAnsweredAtStart(me: EtcdMemory, io: Io, id: EtcdId, view: HashView | undefined): void {
  const { checking } = me;
  if (checking === undefined || !collect(checking.check, id, view)) return;
  me.checking = undefined;
  const { config, disk, check } = checking;
  if (membersThatDiffer(check).length > 0) {
    die(io, `${disk.memberId} found data inconsistency with peers`);
    return;
  }
  zap(io, 'info', 'etcdserver/corrupt.go:155', 'initial corruption checking passed; no corruption', {
    'local-member-id': disk.memberId,
  });
  startServer(me, io, config, disk, []);
}

/** Another member has responded, or could not be reached (`view` is undefined). The first response decides. */
export function clusterAnswered(me: EtcdMemory, io: Io, view: ClusterView | undefined): void {
  const { joining } = me;
  if (joining === undefined) return;
  const { config } = joining;
  joining.unanswered--;
  if (view === undefined && joining.unanswered > 0) return;
  me.joining = undefined;
  if (isJoining(io, config)) {
    if (view === undefined) die(io, NO_CLUSTER);
    else joinExistingCluster(me, io, config, view);
    return;
  }
  const id = memberId(urlsOf(config, config.name), config.initialClusterToken);
  const known = view?.members.find((member) => member.id === id);
  // A restored data directory has a log, so etcd does not take it for a first start.
  const isFirstStart = !isRestored(io.disk(config.dataDir, createEtcdDisk));
  if (isFirstStart && known !== undefined && known.clientUrls.length > 0)
    die(io, `member ${id} has already been bootstrapped`);
  else startNewCluster(me, io, config);
}

function startNewCluster(me: EtcdMemory, io: Io, config: EtcdConfig): void {
  startFirstTime(me, io, config, [], (disk) => writeNewCluster(disk, config));
}

/** etcd opens its ports before it writes anything, so a first start that fails there leaves the directory empty. */
function startFirstTime(
  me: EtcdMemory,
  io: Io,
  config: EtcdConfig,
  remotes: readonly EtcdMember[],
  initialize: (disk: EtcdDisk) => void,
): void {
  const disk = io.disk(config.dataDir, createEtcdDisk);
  const wasEmpty = !hasData(disk) && disk.firstMembers === undefined;
  initialize(disk);
  startServer(me, io, config, disk, remotes);
  if (wasEmpty && me.server === undefined) Object.assign(disk, createEtcdDisk());
}

function joinExistingCluster(me: EtcdMemory, io: Io, config: EtcdConfig, view: ClusterView): void {
  const names = new Set(config.initialCluster.map(({ name }) => name));
  const own = view.members.find((member) => sameUrls(member.peerUrls, urlsOf(config, config.name)));
  const problem = names.size === view.members.length ? mismatchOf(config, view) : 'member count is unequal';
  if (problem !== undefined || own === undefined) {
    const ids = view.members.map(({ id, name }) => `&{ID:${id} Attributes:{Name:${name}}}`).join(' ');
    die(io, `error validating peerURLs {ClusterID:${view.clusterId} Members:[${ids}] RemovedMemberIDs:[]}: ${problem}`);
    return;
  }
  if (!isCompatible(io, config.version, view)) {
    die(io, 'incompatible with current running cluster');
    return;
  }
  startFirstTime(me, io, config, view.members, (disk) => {
    disk.clusterId = view.clusterId;
    disk.memberId = own.id;
    disk.initialized = true;
  });
}

/** Describes the first member of the cluster whose peer URLs are not in --initial-cluster. @source etcd:server/etcdserver/api/membership/cluster.go */
function mismatchOf(config: EtcdConfig, { members }: ClusterView): string | undefined {
  const idOf = (urls: readonly string[]) => memberId(urls, config.initialClusterToken);
  const listed = config.initialCluster.map(({ name }) => urlsOf(config, name));
  const [last] = listed.sort((a, b) => compareIds(idOf(b), idOf(a)));
  const [missing] = members
    .filter(({ peerUrls }) => !listed.some((urls) => sameUrls(urls, peerUrls)))
    .sort((a, b) => compareIds(a.id, b.id));
  if (missing === undefined) return undefined;
  const [url = ''] = missing.peerUrls;
  const unmatched = listed.filter((urls) => !members.some(({ peerUrls }) => sameUrls(urls, peerUrls))).flat();
  const alias = unmatched.find((other) => mayBeAlias(url, other));
  if (alias !== undefined) return `not simulated: resolving ${alias} to compare it with the member's URL ${url}`;
  const member = `${missing.id}, [${missing.peerUrls.join(' ')}]`;
  const difference = `resolved urls: "${missing.peerUrls[0]}" != "${last?.[0]}"`;
  return `PeerURLs: no match found for existing member (${member}), last resolver error (${difference})`;
}

/** The real etcd resolves both hosts, so a name may stand for an address, and a short name for a full one. */
function mayBeAlias(url: string, other: string): boolean {
  const [host, otherHost] = [hostOfUrl(url), hostOfUrl(other)];
  if (url.replace(host, '') !== other.replace(otherHost, '')) return false;
  const addresses = [host, otherHost].filter((each) => parseIp(each) !== undefined).length;
  return addresses === 1 || (addresses === 0 && host.split('.')[0] === otherHost.split('.')[0]);
}

function startServer(me: EtcdMemory, io: Io, config: EtcdConfig, disk: EtcdDisk, remotes: readonly EtcdMember[]): void {
  if (isTooOld(io, config.version, disk.store)) return;
  disk.starts++;
  if (config.forceNewCluster) removeOtherMembers(disk);
  const { store, wal } = disk;
  const raft = createRaftMemory({
    id: disk.memberId,
    electionTimeoutUs: config.electionTimeoutUs,
    preVote: config.preVote,
    checkQuorum: true,
    maxMessageBytes: MAX_MESSAGE_BYTES,
    seed: Math.floor(io.random() * 0x100000000),
  });
  restoreRaft(raft, { ...wal, applied: store.appliedIndex, voters: store.voters, learners: store.learners }, io.now);
  const server: Server = {
    config,
    disk,
    raft,
    hub: createWatchHub(),
    peers: new Map(),
    inbound: new Map(),
    // Unique across restarts: entries from an earlier run must not be taken for results of this run's requests.
    nextRequest: io.now + 1,
    pending: new Map(),
    reads: { waiting: [], asked: [], context: 0, confirmed: [] },
    early: [],
    behind: [],
    tokens: new Map(),
    commonNames: new Map(),
    ready: false,
    timeoutArmed: false,
    progressArmed: false,
    writing: undefined,
    shown: undefined,
    nextWrite: 1,
    knownLead: NONE,
    leadSinceUs: -1,
    noLeadSinceUs: io.now,
    move: undefined,
    hashCheck: undefined,
    counts: { leaderChanges: 0, failedProposals: 0, fsyncUs: 0, fsyncs: new Array(FSYNC_BUCKETS + 1).fill(0) },
    revisionNotes: [],
  };
  if (!openPorts(server, io)) return;
  me.server = server;
  zap(io, 'info', 'etcdserver/server.go:524', 'starting etcd server', {
    'local-member-id': disk.memberId,
    'local-server-version': config.version,
    'cluster-id': disk.clusterId,
    'cluster-version': store.clusterVersion === '' ? 'to_be_decided' : shortVersion(store.clusterVersion),
  });
  for (const member of remotes) {
    if (member.id === disk.memberId) continue;
    const peer = {
      id: member.id,
      addresses: member.peerUrls.map(addressOfUrl),
      call: undefined,
      activeSinceUs: -1,
      version: '',
    };
    server.peers.set(member.id, peer);
    dial(server, io, peer);
  }
  updatePeers(server, io);
  advance(server, io);
  if (raft.voters.length === 1) shortenElectionTimeout(server, io);
  io.raise({ type: 'BOOTED' });
}

/** --force-new-cluster: keeps the data but removes all other members. */
function removeOtherMembers(disk: EtcdDisk): void {
  const { store, wal, memberId: id } = disk;
  wal.entries.length = Math.max(0, wal.commit - wal.offset);
  const own = store.members.get(id);
  if (own === undefined) return;
  for (const other of store.members.keys()) if (other !== id) store.removed.add(other);
  store.members = new Map([[id, own]]);
  store.voters = Object.freeze([id]);
  store.learners = Object.freeze([]);
}

/** Shortens the first election timeout to one tick, because at start there is no leader to wait for. */
export function shortenElectionTimeout(server: Server, io: Io): void {
  const { raft, config } = server;
  if (raft.lead !== NONE || raft.role !== 'follower') return;
  raft.lastHeardUs = Math.min(raft.lastHeardUs, io.now - (config.electionTimeoutUs - config.heartbeatUs));
}

/** The errors for an https URL with neither a certificate nor a key. */
const NO_FILES = {
  peer: (url: string) => `cannot listen on TLS for ${addressOfUrl(url)}: KeyFile and CertFile are not presented`,
  client: (url: string) =>
    `TLS key/cert (--cert-file, --key-file) must be provided for client url ${url} with HTTPS scheme`,
  metrics: () => 'client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url',
};

/** Listens for clients, peers and probes; called again after a certificate has changed. */
export function openPorts(server: Server, io: Io): boolean {
  const { config } = server;
  const groups: readonly (readonly [readonly string[], TlsFiles, (url: string) => string])[] = [
    [config.listenPeerUrls, config.peerTls, NO_FILES.peer],
    [config.listenClientUrls, config.clientTls, NO_FILES.client],
    [config.listenMetricsUrls, config.clientTls, NO_FILES.metrics],
  ];
  for (const [urls, files, withoutFiles] of groups) {
    for (const url of urls) {
      const tls = serverTls(io, url, files);
      if (tls !== undefined && 'error' in tls) {
        die(io, files.certFile === '' && files.keyFile === '' ? withoutFiles(url) : tls.error);
        return false;
      }
      const host = hostOfUrl(url) === 'localhost' ? '127.0.0.1' : hostOfUrl(url);
      const port = portOfUrl(url);
      const known = host === '127.0.0.1' || host === '0.0.0.0' || host === io.ip;
      const problem = !known
        ? host.includes(':')
          ? 'not simulated: IPv6 in etcd'
          : 'bind: cannot assign requested address'
        : io.listen(port, { ip: host, tls })
          ? undefined
          : 'bind: address already in use';
      if (problem !== undefined) {
        die(io, `listen tcp ${host}:${port}: ${problem}`);
        return false;
      }
    }
  }
  return true;
}

export function certificatesReadable({ config }: Server, io: Io): boolean {
  const { listenPeerUrls, listenClientUrls, peerTls, clientTls: files } = config;
  const good = (url: string, tls: TlsFiles): boolean => {
    const result = serverTls(io, url, tls);
    return result === undefined || !('error' in result);
  };
  return listenPeerUrls.every((url) => good(url, peerTls)) && listenClientUrls.every((url) => good(url, files));
}

export function closePorts(server: Server, io: Io): void {
  const { listenPeerUrls, listenClientUrls, listenMetricsUrls } = server.config;
  for (const url of [...listenPeerUrls, ...listenClientUrls, ...listenMetricsUrls]) io.unlisten(portOfUrl(url));
}

/** etcd logs "discovery failed" for every error that prevents it from starting. */
function die(io: Io, error: string): void {
  zap(io, 'fatal', 'etcdmain/etcd.go:182', 'discovery failed', { error });
  io.note(`Cannot start: ${error}`);
  io.exit(1);
}

/** That of its image's tag, `3.5.24-0` or `v3.6.8`. A binary on a machine is the one that goes with the machine's kubelet. */
function versionOf({ imageTag }: EtcdMemory, io: Io): string {
  return /^v?(\d+\.\d+\.\d+)/.exec(imageTag)?.[1] ?? etcdVersionOf(installedVersion(io.readFile, 'kubelet'));
}
