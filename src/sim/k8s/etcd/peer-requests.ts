/** Handles requests from other members. @source etcd:server/etcdserver/api/etcdhttp/peer.go, etcd:server/etcdserver/api/rafthttp */

import type { CallId, Io } from '../../kernel/io.ts';
import { etcdErrors } from '../api/protocols/etcd.ts';
import { answerHash } from './corruption.ts';
import { addRemote, type ClusterView, type PeerRequest, REMOVED } from './peers.ts';
import { receive } from './ready-loop.ts';
import { serveRequest } from './requests.ts';
import { refuse, type Server } from './server-memory.ts';
import { clusterId, memberId } from './start/member-id.ts';
import { DEFAULT_CLUSTER_TOKEN } from './start/new-cluster.ts';
import { memberList } from './store/apply.ts';

export function servePeer(server: Server, io: Io, call: CallId, from: string, request: PeerRequest): void {
  const { disk, raft } = server;
  switch (request.method) {
    case 'PeerMembers': {
      const { clusterVersion, downgradeTarget } = disk.store;
      const members = memberList(disk.store);
      const body: ClusterView = { clusterId: disk.clusterId, members, clusterVersion, downgradeTarget };
      io.reply(call, { ok: true, body });
      return;
    }
    case 'PeerStream':
      if (request.clusterId !== disk.clusterId) {
        if (isFoundedAgain(server, request)) io.meetLimit(SAME_ID);
        io.cancel(call, 'cluster ID mismatch');
      } else if (disk.store.removed.has(request.id)) io.cancel(call, REMOVED);
      else {
        server.inbound.set(call, request.id);
        addRemote(server, io, request.id, request.urls);
        io.push(call, server.config.version);
      }
      return;
    case 'PeerSnapshot':
      if (receive(server, io, request.message)) io.reply(call, { ok: true, body: undefined });
      return;
    case 'PeerHash':
      answerHash(server, io, call, request.revision);
      return;
    case 'PeerForward':
      if (raft.role === 'leader') serveRequest(server, io, call, from, request.request);
      else refuse(io, call, etcdErrors.notLeader);
  }
}

const SAME_ID =
  "not simulated: the cluster ID of kubeadm's first etcd member. With new data it would get its old ID again, and hear the other members";

/** The simulation starts the members of all control planes together, which gives another cluster ID than the first one gets alone. */
function isFoundedAgain(
  { config, disk }: Server,
  peer: { readonly id: string; readonly urls: readonly string[] },
): boolean {
  const isAlone = config.initialCluster.length === 1 && disk.clusterId === clusterId([disk.memberId]);
  return isAlone && peer.id === memberId(peer.urls, DEFAULT_CLUSTER_TOKEN);
}
