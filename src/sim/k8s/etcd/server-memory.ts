/** The memory and the data directory of an etcd server, as plain data. */

import type { CallId, ClientTls, Io } from '../../kernel/io.ts';
import { formatMicroTime } from '../../lib/time/time.ts';
import type { EtcdError, EtcdId, EtcdMethod, EtcdRequest, ResponseHeader } from '../api/protocols/etcd.ts';
import type { Token } from './auth-gate.ts';
import type { HashCheck } from './corruption.ts';
import { createRaftDisk, type RaftDisk } from './raft/disk.ts';
import type { ConfChange, RaftMessage } from './raft/message.ts';
import type { RaftWrite } from './raft/ready.ts';
import type { RaftMemory } from './raft/state.ts';
import type { ClusterDiscovery } from './start/discovery.ts';
import type { SrvDiscovery } from './start/discovery-srv.ts';
import type { EtcdConfig } from './start/flags.ts';
import type { AuthInfo } from './store/auth.ts';
import type { MemberChange, Mutation } from './store/mutation.ts';
import { createStore, type Store } from './store/store.ts';
import type { WatchHub } from './store/watch.ts';

/** The data directory: survives the process. */
export interface EtcdDisk {
  initialized: boolean;
  memberId: EtcdId;
  clusterId: EtcdId;
  wal: RaftDisk;
  /** The database file: the store as of its applied index. */
  store: Store;
  /** Number of times a server has started on this data directory. */
  starts: number;
  /** Replaces `--initial-cluster` and `--initial-cluster-state` until the first start; see cluster/bootstrap/etcd-members.ts. */
  firstMembers?: EtcdConfig['initialCluster'] | undefined;
  /** Why raft last panicked on this data directory; read by the invariant checks. */
  raftPanic?: string;
}

export function createEtcdDisk(): EtcdDisk {
  return {
    initialized: false,
    memberId: '0',
    clusterId: '0',
    wal: createRaftDisk(),
    store: createStore(),
    starts: 0,
  };
}

/** Another member and the connection to it. */
export interface Peer {
  readonly id: EtcdId;
  addresses: readonly string[];
  call: CallId | undefined;
  /** Time since which messages can be sent; -1 while disconnected. */
  activeSinceUs: number;
  /** Its etcd version; '' while disconnected. */
  version: string;
}

/** A request that waits for its entry to be applied. */
export interface Pending {
  readonly call: CallId;
  readonly method: EtcdMethod | 'Internal';
  readonly startUs: number;
  readonly work:
    | {
        readonly kind: 'mutation';
        readonly mutation: Mutation;
        readonly sizeBytes: number;
        readonly who?: AuthInfo | undefined;
      }
    | { readonly kind: 'members'; readonly change: ConfChange };
  /** False while there is no leader to propose it to. */
  proposed: boolean;
}

/** A linearizable read: waits until this member has applied everything that was committed when the read arrived. */
export interface WaitingRead {
  readonly call: CallId;
  readonly request: EtcdRequest;
  readonly startUs: number;
  readonly who?: AuthInfo | undefined;
}

/** A request as received. */
export interface ReceivedRequest {
  readonly call: CallId;
  readonly from: string;
  readonly body: EtcdRequest;
  readonly clientCertificate: string | undefined;
}

/** Buckets of the fsync histogram: 1 ms, 2 ms … 8.192 s. */
export const FSYNC_BUCKETS = 14;

export interface Server {
  readonly config: EtcdConfig;
  readonly disk: EtcdDisk;
  readonly raft: RaftMemory;
  readonly hub: WatchHub;
  readonly peers: Map<EtcdId, Peer>;
  /** The TLS settings last used for connections to peers. */
  shown: ClientTls | undefined;
  /** Streams opened by peers. */
  readonly inbound: Map<CallId, EtcdId>;
  nextRequest: number;
  readonly pending: Map<number, Pending>;
  reads: {
    waiting: WaitingRead[];
    /** Waiting for the leader's answer to the ReadIndex request `context`. */
    asked: WaitingRead[];
    context: number;
    /** Confirmed by the leader, but `index` is not applied here yet. */
    confirmed: { readonly index: number; readonly reads: readonly WaitingRead[] }[];
  };
  /** Requests received before the member had joined its cluster. */
  early: ReceivedRequest[];
  /** Requests with an auth token from a log entry that is not applied here yet. */
  behind: ReceivedRequest[];
  readonly tokens: Map<string, Token>;
  /** Cache: client certificate (PEM) → its common name. */
  readonly commonNames: Map<string, string>;
  ready: boolean;
  timeoutArmed: boolean;
  progressArmed: boolean;
  writing:
    | {
        readonly id: number;
        readonly write: RaftWrite;
        readonly after: readonly RaftMessage[];
        readonly sinceUs: number;
      }
    | undefined;
  nextWrite: number;
  knownLead: EtcdId;
  /** When the current leader became known, and when there was last no leader. */
  leadSinceUs: number;
  noLeadSinceUs: number;
  /** A MoveLeader request in progress. */
  move: { readonly call: CallId; readonly target: EtcdId; readonly untilUs: number } | undefined;
  hashCheck: HashCheck | undefined;
  /** For /metrics; fsyncs by duration: up to 1 ms, 2 ms, 4 ms … */
  readonly counts: { leaderChanges: number; failedProposals: number; fsyncUs: number; readonly fsyncs: number[] };
  /** Past revisions with their times, for periodic auto-compaction. */
  revisionNotes: { readonly atUs: number; readonly revision: number }[];
}

export interface EtcdMemory {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly imageTag: string;
  /** Undefined until the flags are parsed and the cluster is known. */
  server: Server | undefined;
  /** Discovery in progress; see bootstrap.ts. */
  search: ClusterDiscovery | SrvDiscovery | undefined;
  /** Comparison of the database with the other members' at start; see corruption.ts. */
  checking: { readonly config: EtcdConfig; readonly disk: EtcdDisk; readonly check: HashCheck } | undefined;
  /** Asks the members in --initial-cluster whether the cluster exists already. */
  joining: { readonly config: EtcdConfig; unanswered: number } | undefined;
}

/** @returns `tookUs` */
export function countFsync({ counts }: Server, tookUs: number): number {
  let bucket = 0;
  while (bucket < FSYNC_BUCKETS && 1_000 * 2 ** bucket < tookUs) bucket++;
  counts.fsyncUs += tookUs;
  counts.fsyncs[bucket]!++;
  return tookUs;
}

/** Time limit of a request: 5 s plus two election timeouts. */
export function requestTimeoutUs(config: EtcdConfig): number {
  return 5_000_000 + 2 * config.electionTimeoutUs;
}

/** Starts the timer that fails requests past their time limit. */
export function armTimeouts(server: Server, io: Io): void {
  if (server.timeoutArmed) return;
  server.timeoutArmed = true;
  io.setTimer('timeouts', requestTimeoutUs(server.config), { type: 'TIMEOUTS' });
}

export function headerFor(server: Server): (revision: number) => ResponseHeader {
  const { clusterId, memberId } = server.disk;
  const raftTerm = server.raft.term;
  return (revision) => ({ clusterId, memberId, revision, raftTerm });
}

export function answer(io: Io, call: CallId, body: unknown): void {
  if (call !== 0) io.reply(call, { ok: true, body });
}

export function refuse(io: Io, call: CallId, error: EtcdError): void {
  if (call !== 0) io.reply(call, { ok: false, error });
}

/** One line of etcd's structured log. */
export function zap(
  io: Io,
  level: 'info' | 'warn' | 'error' | 'panic' | 'fatal',
  caller: string,
  msg: string,
  fields: Readonly<Record<string, unknown>> = {},
): void {
  const ts = formatMicroTime(io.wallMs() * 1000 + (io.now % 1000));
  io.log(JSON.stringify({ level, ts, caller, msg, ...fields }));
}

export function newMemberChange(
  server: Server,
  request: number,
  isPromote: boolean,
  member: MemberChange['member'],
): MemberChange {
  return Object.freeze({ origin: server.disk.memberId, request, isPromote, member });
}
