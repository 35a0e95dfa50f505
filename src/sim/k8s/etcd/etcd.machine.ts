/**
 * One etcd member, with the phases of its start and the raft roles as states. Every raft message is an event; the core in raft.ts decides, and the state follows it.
 * The server around it writes the log, applies entries, answers requests and serves watches.
 * Models etcd 3.7 as kubeadm runs it. @source etcd:server/etcdserver/raft.go, raft:raft.go
 */

import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { etcdErrors } from '../api/protocols/etcd.ts';
import { imageTagOf } from '../client/settings/program-version.ts';
import { armCompaction, autoCompact } from './auto-compaction.ts';
import { armChecks, beginCheck, hashAnswered } from './corruption.ts';
import { isRaftMessage, isReplyTo, type MemberEvent } from './events.ts';
import { handleHttp } from './health.ts';
import { checkpointLeases, revokeExpired } from './lease-upkeep.ts';
import { servePeer } from './peer-requests.ts';
import { longestConnected, peerActive, peerInactive, REMOVED, redial } from './peers.ts';
import { reportSnapshot } from './raft/leader.ts';
import { electionDeadlineUs, tickElection, tickHeartbeat, transferLeader } from './raft/raft.ts';
import type { RaftRole } from './raft/state.ts';
import { retryReads } from './reads.ts';
import { advance, armHeartbeat, leadershipGained, leadershipLost, receive, written } from './ready-loop.ts';
import { handleRequest } from './requests.ts';
import { type EtcdMemory, refuse, type Server, zap } from './server-memory.ts';
import {
  boot,
  certificatesReadable,
  closePorts,
  clusterAnswered,
  discoveryAnswered,
  hashAnsweredAtStart,
  openPorts,
  retryDiscovery,
  shortenElectionTimeout,
} from './start/bootstrap.ts';
import { etcdHelp } from './start/help.ts';
import { removeWatcher } from './store/watch.ts';
import { expireRequests } from './submit.ts';
import { monitorVersions } from './version-monitor.ts';
import { cancelLeaderless, progressRound } from './watch-stream.ts';

type EtcdContext = Context<EtcdMemory, Io>;
type Args = ActionArgs<EtcdMemory, MemberEvent>;

/** How long a stopping leader waits for its successor. */
const HAND_OVER_US = 500_000;

function running(context: EtcdContext, action: (server: Server, io: Io) => void): void {
  if (context.me.server !== undefined) action(context.me.server, context.io);
}

const hasRole =
  (role: RaftRole) =>
  ({ context }: { readonly context: EtcdContext }): boolean =>
    context.me.server?.raft.role === role;

/** Handles a raft message from a peer. Messages from removed members are rejected: they may not know of their removal. */
function step({ context, event: message }: Args): void {
  const { server } = context.me;
  if (server === undefined || !isRaftMessage(message) || message.to !== server.raft.id) return;
  if (server.disk.store.removed.has(message.from)) {
    zap(context.io, 'warn', 'etcdserver/server.go:718', 'rejected Raft message from removed member', {
      'local-member-id': server.raft.id,
      'removed-member-id': message.from,
    });
    return;
  }
  receive(server, context.io, message);
}

/** The election timer is not reset by each heartbeat. When it fires, it checks when the leader was last heard and re-arms itself. */
function electionTimer({ context }: { readonly context: EtcdContext }): void {
  running(context, (server, io) => {
    tickElection(server.raft, io.now);
    advance(server, io);
    armElection(server, io);
  });
}

function armElection(server: Server, io: Io): void {
  const { raft } = server;
  const dueUs = raft.role === 'leader' ? io.now + raft.randomizedTimeoutUs : electionDeadlineUs(raft);
  io.setTimer('election', Math.max(1, dueUs - io.now), { type: 'ELECTION_TIMEOUT' });
}

function heartbeatTimer({ context }: { readonly context: EtcdContext }): void {
  running(context, (server, io) => {
    tickHeartbeat(server.raft, io.now);
    advance(server, io);
    armHeartbeat(server, io);
  });
}

/** Handles requests from clients, peers and probes. */
function serve({ context, event }: Args): void {
  if (event.type !== 'REQUEST') return;
  running(context, (server, io) => {
    const request = event.body;
    switch (request.method) {
      case 'GET':
      case 'POST':
      case 'PUT':
      case 'PATCH':
      case 'DELETE':
        io.reply(event.call, handleHttp(server, request, io.now));
        return;
      case 'PeerStream':
      case 'PeerSnapshot':
      case 'PeerMembers':
      case 'PeerHash':
      case 'PeerForward':
        servePeer(server, io, event.call, event.from, request);
        return;
      default:
        // A member that has not joined yet accepts connections but keeps requests waiting.
        if (server.ready) handleRequest(server, io, { ...event, body: request });
        else server.early.push({ ...event, body: request });
    }
  });
}

/** Handles a peer's reply to one of our requests. */
function peerAnswered({ context, event }: Args): void {
  if (event.type !== 'REPLY') return;
  running(context, (server, io) => {
    const { tag } = event;
    switch (tag.kind) {
      case 'stream':
        if (event.error === REMOVED) {
          zap(io, 'warn', 'etcdserver/server.go:1163', 'server error', { error: REMOVED });
          io.exit(0);
        } else {
          peerInactive(server, io, tag.id, event.error ?? 'EOF');
        }
        return;
      case 'snapshot':
        reportSnapshot(server.raft, tag.id, event.ok);
        advance(server, io);
        return;
      case 'hash':
        if (isReplyTo(event, 'hash')) hashAnswered(server, io, tag.id, event.body?.body);
        return;
      case 'forward':
        if (event.ok) io.reply(tag.call, event.body);
        else refuse(io, tag.call, etcdErrors.timeout);
        return;
      default:
    }
  });
}

const beforeServing = { BOOTED: { target: 'follower', actions: 'joined' }, SIGTERM: 'stopped' } as const;

export const etcdMachine = setup({
  types: {} as { context: EtcdContext; events: MemberEvent },
  guards: {
    usesDiscovery: ({ context }) => context.me.search !== undefined,
    asksOtherMembers: ({ context }) => context.me.joining !== undefined,
    comparesHashes: ({ context }) => context.me.checking !== undefined,
    isFollower: hasRole('follower'),
    isPreCandidate: hasRole('preCandidate'),
    isCandidate: hasRole('candidate'),
    isLeader: hasRole('leader'),
  },
  actions: {
    boot: ({ context }) => boot(context.me, context.io),
    discoveryAnswered: ({ context: { me, io }, event }) => discoveryAnswered(me, io, event),
    clusterAnswered: ({ context: { me, io }, event }) => {
      if (isReplyTo(event, 'members')) clusterAnswered(me, io, event.body?.body);
    },
    hashAnswered: ({ context: { me, io }, event }) => {
      if (isReplyTo(event, 'hash')) hashAnsweredAtStart(me, io, event.tag.id, event.body?.body);
    },
    retryDiscovery: ({ context }) => retryDiscovery(context.me, context.io),
    joined: ({ context }) =>
      running(context, (server, io) => {
        const { clientTls, peerTls } = server.config;
        for (const { certFile, keyFile, trustedCaFile } of [clientTls, peerTls]) {
          for (const path of [certFile, keyFile, trustedCaFile]) if (path !== '') io.watchFiles(path);
        }
        armElection(server, io);
        armCompaction(server, io);
        armChecks(server, io);
      }),
    electionTimer,
    heartbeatTimer,
    gainLeadership: ({ context }) =>
      running(context, (server, io) => {
        leadershipGained(server, io);
        monitorVersions(server, io);
      }),
    monitorVersions: ({ context }) => running(context, monitorVersions),
    loseLeadership: ({ context }) => running(context, leadershipLost),
    step,
    serve,
    peerAnswered,
    peerConnected: ({ context, event }) =>
      running(context, (server, io) => {
        if (event.type !== 'STREAM' || event.tag.kind !== 'stream') return;
        peerActive(server, io, event.tag.id, String(event.item));
        shortenElectionTimeout(server, io);
        armElection(server, io);
      }),
    redial: ({ context, event }) =>
      running(context, (server, io) => {
        if (event.type === 'DIAL') redial(server, io, event.id);
      }),
    written: ({ context, event }) =>
      running(context, (server, io) => {
        if (event.type === 'FSYNCED') written(server, io, event.tag);
      }),
    hangUp: ({ context, event }) =>
      running(context, (server) => {
        if (event.type !== 'CANCELLED') return;
        removeWatcher(server.hub, event.call);
        server.inbound.delete(event.call);
        server.early = server.early.filter(({ call }) => call !== event.call);
      }),
    expire: ({ context }) => running(context, expireRequests),
    retryReads: ({ context }) =>
      running(context, (server, io) => {
        retryReads(server, io);
        advance(server, io);
      }),
    sendProgress: ({ context }) => running(context, progressRound),
    cancelLeaderless: ({ context }) => running(context, cancelLeaderless),
    checkpointLeases: ({ context }) => running(context, checkpointLeases),
    revokeExpired: ({ context }) => running(context, revokeExpired),
    compact: ({ context }) => running(context, autoCompact),
    compareHashes: ({ context, event }) =>
      running(context, (server, io) => beginCheck(server, io, event.type === 'COMPACT_HASH')),
    reloadCertificates: ({ context, event }) =>
      running(context, (server, io) => {
        // While a file is missing or incomplete the old certificate stays in use.
        if (event.type !== 'FILE_CHANGED' || !certificatesReadable(server, io)) return;
        closePorts(server, io);
        openPorts(server, io);
      }),
    /** SIGTERM: a leader transfers leadership before it stops. */
    handOver: ({ context }) =>
      running(context, (server, io) => {
        zap(io, 'info', 'osutil/interrupt_unix.go:65', 'received signal; shutting down', { signal: 'terminated' });
        const successor = longestConnected(server);
        if (successor !== undefined && server.raft.role === 'leader') {
          transferLeader(server.raft, successor, io.now);
          advance(server, io);
          io.setTimer('stop', HAND_OVER_US, { type: 'STOP' });
        } else {
          io.setTimer('stop', 1, { type: 'STOP' });
        }
      }),
    stop: ({ context }) => {
      context.io.note({ kind: 'etcdStopped' });
      context.io.exit(0);
    },
  },
}).createMachine({
  id: 'etcd',
  description:
    'A member of an etcd cluster, which stores keys and agrees with the other members on every change through raft.',
  context: givenByKernel,
  initial: 'starting',
  states: {
    starting: {
      description: 'Reads its flags and opens its data directory.',
      entry: 'boot',
      always: [
        { guard: 'usesDiscovery', target: 'discovering' },
        { guard: 'asksOtherMembers', target: 'joining' },
        { guard: 'comparesHashes', target: 'checkingData' },
      ],
      on: beforeServing,
    },
    discovering: {
      description: 'Has no data yet, and looks for the other members in DNS or at a discovery service.',
      always: { guard: 'asksOtherMembers', target: 'joining' },
      on: {
        ...beforeServing,
        REPLY: { actions: 'discoveryAnswered' },
        STREAM: { actions: 'discoveryAnswered' },
        DISCOVERY_RETRY: { actions: 'retryDiscovery' },
      },
    },
    joining: {
      description: 'Has no data yet, and asks the other members whether the cluster exists already.',
      on: { ...beforeServing, REPLY: { actions: 'clusterAnswered' } },
    },
    checkingData: {
      description: 'Compares the hash of its database with the other members before it serves.',
      on: { ...beforeServing, REPLY: { actions: 'hashAnswered' } },
    },
    follower: {
      description:
        'Appends the entries that the leader sends, and campaigns if it hears nothing for an election timeout.',
      always: [
        { guard: 'isPreCandidate', target: 'preCandidate' },
        { guard: 'isCandidate', target: 'candidate' },
        { guard: 'isLeader', target: 'leader' },
      ],
      on: { ELECTION_TIMEOUT: { actions: 'electionTimer' } },
    },
    preCandidate: {
      description: 'Asks whether it could win an election, without raising the term.',
      always: [
        { guard: 'isFollower', target: 'follower' },
        { guard: 'isCandidate', target: 'candidate' },
        { guard: 'isLeader', target: 'leader' },
      ],
      on: { ELECTION_TIMEOUT: { actions: 'electionTimer' } },
    },
    candidate: {
      description: 'Has raised the term and voted for itself, and waits for the votes of a majority.',
      always: [
        { guard: 'isFollower', target: 'follower' },
        { guard: 'isPreCandidate', target: 'preCandidate' },
        { guard: 'isLeader', target: 'leader' },
      ],
      on: { ELECTION_TIMEOUT: { actions: 'electionTimer' } },
    },
    leader: {
      description:
        'Replicates every write, sends heartbeats and expires leases, until it sees a higher term or loses its majority.',
      entry: 'gainLeadership',
      exit: 'loseLeadership',
      always: { guard: 'isFollower', target: 'follower' },
      on: {
        HEARTBEAT: { actions: 'heartbeatTimer' },
        LEASE_EXPIRY: { actions: 'revokeExpired' },
        CHECKPOINT: { actions: 'checkpointLeases' },
        ELECTION_TIMEOUT: { actions: 'electionTimer' },
      },
    },
    stopped: {
      description: 'The process has exited.',
      entry: 'stop',
    },
  },
  on: {
    MsgApp: { actions: 'step' },
    MsgAppResp: { actions: 'step' },
    MsgHeartbeat: { actions: 'step' },
    MsgHeartbeatResp: { actions: 'step' },
    MsgPreVote: { actions: 'step' },
    MsgPreVoteResp: { actions: 'step' },
    MsgVote: { actions: 'step' },
    MsgVoteResp: { actions: 'step' },
    MsgProp: { actions: 'step' },
    MsgReadIndex: { actions: 'step' },
    MsgReadIndexResp: { actions: 'step' },
    MsgTimeoutNow: { actions: 'step' },
    MsgTransferLeader: { actions: 'step' },
    REQUEST: { actions: 'serve' },
    CANCELLED: { actions: 'hangUp' },
    REPLY: { actions: 'peerAnswered' },
    STREAM: { actions: 'peerConnected' },
    DIAL: { actions: 'redial' },
    FSYNCED: { actions: 'written' },
    READ_RETRY: { actions: 'retryReads' },
    TIMEOUTS: { actions: 'expire' },
    VERSIONS: { actions: 'monitorVersions' },
    PROGRESS: { actions: 'sendProgress' },
    NO_LEADER: { actions: 'cancelLeaderless' },
    COMPACTION: { actions: 'compact' },
    CORRUPTION: { actions: 'compareHashes' },
    COMPACT_HASH: { actions: 'compareHashes' },
    FILE_CHANGED: { actions: 'reloadCertificates' },
    SIGTERM: { actions: 'handOver' },
    STOP: '.stopped',
  },
});

export const etcdProgram: Program = {
  name: 'etcd',
  help: etcdHelp,
  cpu: { idleMillis: 10, eventUs: 500 },
  machine: etcdMachine,
  init: ({ args, env, config }): EtcdMemory => ({
    args,
    env,
    imageTag: imageTagOf(config),
    server: undefined,
    search: undefined,
    checking: undefined,
    joining: undefined,
  }),
};
