/** Connections between members, and the messages sent over them. @source etcd:server/etcdserver/api/rafthttp */

import type { ClientTls, Io, ServerTls } from '../../kernel/io.ts';
import type { EtcdId, EtcdRequest } from '../api/protocols/etcd.ts';
import type { EtcdMember } from '../api/protocols/etcd-maintenance.ts';
import { reportSnapshot, reportUnreachable } from './raft/leader.ts';
import { termAt } from './raft/log.ts';
import { NONE, type RaftMessage, type RaftSnapshot } from './raft/message.ts';
import { type Peer, type Server, zap } from './server-memory.ts';
import { addressOfUrl, type TlsFiles } from './start/flags.ts';
import { copyStore } from './store/store.ts';
import { armVersions } from './versions.ts';

/** Requests between members, other than raft messages. */
export type PeerRequest =
  | {
      readonly method: 'PeerStream';
      readonly id: EtcdId;
      readonly clusterId: EtcdId;
      /** Peer URLs of the caller, for a receiver that does not have it in its member list yet. */
      readonly urls: readonly string[];
    }
  | { readonly method: 'PeerSnapshot'; readonly message: RaftMessage }
  | { readonly method: 'PeerMembers' }
  | { readonly method: 'PeerHash'; readonly revision: number }
  | { readonly method: 'PeerForward'; readonly request: EtcdRequest };

/** Response to PeerMembers. */
export interface ClusterView {
  readonly clusterId: EtcdId;
  readonly members: readonly EtcdMember[];
  readonly clusterVersion: string;
  readonly downgradeTarget: string;
}

/** Tag of our own requests, returned with the reply. */
export type PeerTag =
  | { readonly kind: 'stream'; readonly id: EtcdId }
  | { readonly kind: 'snapshot'; readonly id: EtcdId }
  | { readonly kind: 'members' }
  | { readonly kind: 'hash'; readonly id: EtcdId }
  | { readonly kind: 'forward'; readonly call: number };

const RECONNECT_US = 500_000;
/** Plus one election timeout. */
const DIAL_TIMEOUT_US = 1_000_000;
const SNAPSHOT_TIMEOUT_MS = 30_000;
export const REMOVED = 'the member has been permanently removed from the cluster';

/** Updates the peers after a change of the member list, and connects to new ones. */
export function updatePeers(server: Server, io: Io): void {
  const { members, removed } = server.disk.store;
  for (const [id, peer] of server.peers) {
    if (members.has(id) || !removed.has(id)) continue;
    if (peer.call !== undefined) io.cancel(peer.call);
    server.peers.delete(id);
  }
  for (const member of members.values()) {
    if (member.id === server.disk.memberId) continue;
    const addresses = member.peerUrls.map(addressOfUrl);
    const known = server.peers.get(member.id);
    if (known !== undefined) {
      known.addresses = addresses;
      continue;
    }
    const peer: Peer = { id: member.id, addresses, call: undefined, activeSinceUs: -1, version: '' };
    server.peers.set(member.id, peer);
    dial(server, io, peer);
  }
}

/**
 * Adds a peer that connected to us but is not in our member list: our log is behind, and the peer may need our messages before we can
 * catch up and learn about it.
 * @source etcd:server/etcdserver/api/rafthttp/http.go streamHandler
 */
export function addRemote(server: Server, io: Io, id: EtcdId, urls: readonly string[]): void {
  if (server.peers.has(id)) return;
  const peer: Peer = { id, addresses: urls.map(addressOfUrl), call: undefined, activeSinceUs: -1, version: '' };
  server.peers.set(id, peer);
  dial(server, io, peer);
}

export function dial(server: Server, io: Io, peer: Peer): void {
  const address = peer.addresses[0];
  if (address === undefined) return;
  const { memberId, clusterId } = server.disk;
  const urls = server.config.advertisePeerUrls;
  const body: PeerRequest = { method: 'PeerStream', id: memberId, clusterId, urls };
  const tag: PeerTag = { kind: 'stream', id: peer.id };
  peer.call = io.request(address, body, { tag, timeoutMs: 0, tls: peerTls(server, io) });
  io.setTimer(`dial ${peer.id}`, DIAL_TIMEOUT_US + server.config.electionTimeoutUs, { type: 'DIAL', id: peer.id });
}

/** Connects again, after a failed attempt or one that still hangs. */
export function redial(server: Server, io: Io, id: EtcdId): void {
  const peer = server.peers.get(id);
  if (peer === undefined || peer.activeSinceUs >= 0) return;
  if (peer.call !== undefined) io.cancel(peer.call);
  dial(server, io, peer);
}

/** The peer has accepted our stream and sent its etcd version. */
export function peerActive(server: Server, io: Io, id: EtcdId, version: string): void {
  const peer = server.peers.get(id);
  if (peer === undefined || peer.activeSinceUs >= 0) return;
  peer.activeSinceUs = io.now;
  peer.version = version;
  armVersions(io);
  io.clearTimer(`dial ${id}`);
  zap(io, 'info', 'rafthttp/peer_status.go:53', 'peer became active', { 'peer-id': id });
}

/** The stream has ended or could not be opened: schedules a reconnect. */
export function peerInactive(server: Server, io: Io, id: EtcdId, error: string): void {
  const peer = server.peers.get(id);
  if (peer === undefined) return;
  if (peer.activeSinceUs >= 0) {
    zap(io, 'warn', 'rafthttp/peer_status.go:66', 'peer became inactive (message send to peer failed)', {
      'peer-id': id,
      error,
    });
  } else {
    zap(io, 'warn', 'rafthttp/probing_status.go:68', 'prober detected unhealthy status', {
      'remote-peer-id': id,
      error,
    });
  }
  peer.activeSinceUs = -1;
  peer.version = '';
  peer.call = undefined;
  reportUnreachable(server.raft, id);
  io.setTimer(`dial ${id}`, RECONNECT_US, { type: 'DIAL', id });
}

/**
 * Sends raft messages. Undeliverable ones are dropped and reported to raft. Of several MsgAppResp only the last is sent, since it
 * includes the others.
 * @source etcd:server/etcdserver/raft.go processMessages
 */
export function sendMessages(server: Server, io: Io, messages: readonly RaftMessage[]): void {
  const lastAcknowledgement = messages.findLastIndex(({ type }) => type === 'MsgAppResp');
  for (let i = 0; i < messages.length; i++) {
    const message = messages[i]!;
    if (message.type === 'MsgAppResp' && i !== lastAcknowledgement) continue;
    const peer = server.peers.get(message.to);
    const address = peer?.addresses[0];
    if (peer === undefined || address === undefined || peer.activeSinceUs < 0) {
      if (message.type === 'MsgSnap') reportSnapshot(server.raft, message.to, false);
      else if (message.type === 'MsgApp') reportUnreachable(server.raft, message.to);
    } else if (message.type === 'MsgSnap') {
      sendSnapshot(server, io, address, message);
    } else {
      io.post(address, message, peer.call);
    }
  }
}

function sendSnapshot(server: Server, io: Io, address: string, message: RaftMessage): void {
  const { store } = server.disk;
  const index = store.appliedIndex;
  const term = termAt(server.raft.log, index);
  // Not frozen: the receiver uses this very object as its store and changes it, so copies of the world must copy it.
  const snapshot: RaftSnapshot = {
    index,
    term,
    voters: store.voters,
    learners: store.learners,
    data: copyStore(store),
  };
  const body: PeerRequest = { method: 'PeerSnapshot', message: { ...message, index, logTerm: term, snapshot } };
  const tag: PeerTag = { kind: 'snapshot', id: message.to };
  zap(io, 'info', 'rafthttp/snapshot_sender.go:84', 'sending database snapshot', {
    'snapshot-index': index,
    'remote-peer-id': message.to,
    bytes: store.mvcc.fileBytes,
  });
  io.request(address, body, { tag, timeoutMs: SNAPSHOT_TIMEOUT_MS, tls: peerTls(server, io) });
}

/** Forwards a client's request to the leader. False when there is no connected leader. */
export function forwardToLeader(server: Server, io: Io, call: number, request: EtcdRequest): boolean {
  const { lead } = server.raft;
  const peer = server.peers.get(lead);
  const address = peer?.addresses[0];
  if (lead === NONE || peer === undefined || address === undefined || peer.activeSinceUs < 0) return false;
  const body: PeerRequest = { method: 'PeerForward', request };
  const tag: PeerTag = { kind: 'forward', call };
  io.request(address, body, { tag, timeoutMs: 7_000, tls: peerTls(server, io) });
  return true;
}

/** The voter that has been connected the longest, the best target for a leader transfer. */
export function longestConnected({ raft, peers }: Server): EtcdId | undefined {
  let best: Peer | undefined;
  for (const id of raft.voters) {
    const peer = peers.get(id);
    if (peer === undefined || peer.activeSinceUs < 0) continue;
    if (best === undefined || peer.activeSinceUs < best.activeSinceUs) best = peer;
  }
  return best?.id;
}

/** Number of voters, this member included, that have been connected since `sinceUs` or longer. */
export function connectedVoters(server: Server, sinceUs: number): number {
  let connected = 0;
  for (const id of server.disk.store.voters) {
    const since = server.peers.get(id)?.activeSinceUs ?? -1;
    if (id === server.disk.memberId || (since >= 0 && since <= sinceUs)) connected++;
  }
  return connected;
}

export function clientTls(io: Io, files: TlsFiles): ClientTls | undefined {
  if (files.certFile === '') return undefined;
  return Object.freeze({
    ca: io.readFile(files.trustedCaFile),
    certificate: io.readFile(files.certFile),
    key: io.readFile(files.keyFile),
  });
}

/** TLS settings for connections to peers. Returns the same object until the files change, so that open connections are reused. */
function peerTls(server: Server, io: Io): ClientTls | undefined {
  const now = clientTls(io, server.config.peerTls);
  const { shown } = server;
  const isSame = shown?.ca === now?.ca && shown?.certificate === now?.certificate && shown?.key === now?.key;
  if (!isSame) server.shown = now;
  return server.shown;
}

/** TLS settings of a listener; undefined for plain HTTP; an error text when a file is missing. */
export function serverTls(io: Io, url: string, files: TlsFiles): ServerTls | undefined | { readonly error: string } {
  if (!url.startsWith('https://')) return undefined;
  if (files.certFile === '' || files.keyFile === '') {
    return { error: `KeyFile and CertFile must both be present[key: ${files.keyFile}, cert: ${files.certFile}]` };
  }
  for (const path of [files.certFile, files.keyFile, files.trustedCaFile]) {
    if (path !== '' && io.readFile(path) === undefined) return { error: `open ${path}: no such file or directory` };
  }
  return {
    certificate: io.readFile(files.certFile) ?? '',
    key: io.readFile(files.keyFile),
    clientCa: files.trustedCaFile === '' ? undefined : io.readFile(files.trustedCaFile),
    // A CA for clients is enough: etcd then asks for certificates even with --client-cert-auth=false.
    clientAuth: files.clientCertAuth || files.trustedCaFile !== '' ? 'require' : 'none',
  };
}
