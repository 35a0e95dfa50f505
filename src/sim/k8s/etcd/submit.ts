/** Proposes clients' changes to the cluster, and fails requests that time out. */

import type { CallId, Io } from '../../kernel/io.ts';
import { type EtcdError, type EtcdMethod, etcdErrors } from '../api/protocols/etcd.ts';
import { proposeFor, proposeWaiting, proposeWork } from './proposals.ts';
import { NONE } from './raft/message.ts';
import { advance } from './ready-loop.ts';
import { type Pending, refuse, requestTimeoutUs, type Server } from './server-memory.ts';
import type { AuthInfo } from './store/auth.ts';
import type { Mutation } from './store/mutation.ts';

const moveTimeout: EtcdError = {
  code: 'Unavailable',
  message: 'etcdserver: request timed out, leader transfer took too long',
};

/** Proposes a client's change; the client is answered when it is applied here. */
export function submit(
  server: Server,
  io: Io,
  call: CallId,
  method: EtcdMethod,
  mutation: Mutation,
  sizeBytes: number,
  who?: AuthInfo,
): void {
  proposeFor(server, io, call, method, mutation, sizeBytes, who);
  advance(server, io);
}

export function submitWork(server: Server, io: Io, call: CallId, method: EtcdMethod, work: Pending['work']): void {
  proposeWork(server, io, call, method, work);
  advance(server, io);
}

/** Fails requests that have timed out, with etcd's reason. */
export function expireRequests(server: Server, io: Io): void {
  const limitUs = requestTimeoutUs(server.config);
  let oldest = Number.POSITIVE_INFINITY;
  for (const [request, pending] of server.pending) {
    if (pending.startUs + limitUs > io.now) {
      oldest = Math.min(oldest, pending.startUs);
    } else if (pending.call === 0) {
      // This member's own name must be published, so that proposal is retried.
      server.pending.set(request, { ...pending, startUs: io.now, proposed: false });
      oldest = Math.min(oldest, io.now);
    } else {
      server.pending.delete(request);
      server.counts.failedProposals++;
      // Requests that never reached a leader get a plain "deadline exceeded".
      const error = pending.proposed ? timeoutError(server, pending.startUs) : etcdErrors.deadlineExceeded;
      refuse(io, pending.call, error);
    }
  }
  const { reads } = server;
  const keep = (read: { readonly call: CallId; readonly startUs: number }): boolean => {
    if (read.startUs + limitUs > io.now) {
      oldest = Math.min(oldest, read.startUs);
      return true;
    }
    refuse(io, read.call, etcdErrors.timeout);
    return false;
  };
  reads.waiting = reads.waiting.filter(keep);
  reads.asked = reads.asked.filter(keep);
  reads.confirmed = reads.confirmed.map(({ index, reads: list }) => ({ index, reads: list.filter(keep) }));
  if (server.move !== undefined && server.move.untilUs <= io.now) {
    refuse(io, server.move.call, moveTimeout);
    server.move = undefined;
  }
  proposeWaiting(server, io);
  server.timeoutArmed = oldest !== Number.POSITIVE_INFINITY || server.move !== undefined;
  if (server.timeoutArmed) {
    const waitUs = oldest === Number.POSITIVE_INFINITY ? limitUs : oldest + limitUs - io.now;
    io.setTimer('timeouts', Math.max(1, waitUs), { type: 'TIMEOUTS' });
  }
  advance(server, io);
}

function timeoutError(server: Server, startUs: number): EtcdError {
  const { raft, config, leadSinceUs } = server;
  if (startUs > leadSinceUs - 2 * config.electionTimeoutUs && startUs < leadSinceUs)
    return etcdErrors.timeoutLeaderFail;
  const since = server.peers.get(raft.lead)?.activeSinceUs ?? -1;
  if (raft.lead === raft.id) {
    let connected = 1;
    for (const peer of server.peers.values()) {
      if (raft.voters.includes(peer.id) && peer.activeSinceUs >= 0 && peer.activeSinceUs <= startUs) connected++;
    }
    if (connected < (raft.voters.length >> 1) + 1) return etcdErrors.timeoutConnectionLost;
  } else if (raft.lead !== NONE && (since < 0 || since > startUs)) {
    return etcdErrors.timeoutConnectionLost;
  }
  return etcdErrors.timeout;
}
