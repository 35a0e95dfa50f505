/** An etcd cluster without Kubernetes, and the invariants checked after every step. */

import { memoryOf } from '../../../../sim/cluster/observe/processes.ts';
import { etcdProgram } from '../../../../sim/k8s/etcd/etcd.machine.ts';
import {
  changesAfter,
  checkEtcd,
  createEtcdChecker,
  type EtcdChecker,
  type EtcdMemberState,
} from '../../../../sim/k8s/etcd/etcd-invariants.ts';
import { writeRaftDisk } from '../../../../sim/k8s/etcd/raft/disk.ts';
import { checkSent, endOf } from '../../../../sim/k8s/etcd/raft/invariants.ts';
import type { RaftMessage } from '../../../../sim/k8s/etcd/raft/message.ts';
import type { RaftMemory } from '../../../../sim/k8s/etcd/raft/state.ts';
import type { EtcdDisk } from '../../../../sim/k8s/etcd/server-memory.ts';
import type { StoredKeyValue } from '../../../../sim/k8s/etcd/store/mvcc.ts';
import { clonePlain } from '../../../../sim/kernel/clone.ts';
import { addHost, createKernel, createKernelState, EXTERNAL, type Kernel } from '../../../../sim/kernel/kernel.ts';
import { createNetwork } from '../../../../sim/kernel/network/network.ts';
import type { KernelEvent } from '../../../../sim/kernel/queue.ts';
import { nextFloat, nextInt, type RandomStream } from '../../../../sim/kernel/random.ts';
import type { Process } from '../../../../sim/kernel/state.ts';

export interface Members {
  readonly kernel: Kernel;
  /** All machines; the cluster starts on the first ones. */
  readonly hosts: readonly string[];
  /** Machines that are or were members, or were meant to become one. */
  readonly used: Set<string>;
  /** Machines whose member was removed with its data. */
  readonly retired: Set<string>;
  readonly checker: EtcdChecker;
  /** All changes of the store in order, against which watches and clients are checked. */
  readonly history: StoredKeyValue[];
  /** The newest applied and the newest compacted revision of any member. */
  revision: number;
  compactRevision: number;
  /** Violations; each begins with the id of the invariant. */
  readonly broken: string[];
  /** Faults and rare situations that this run has covered. */
  readonly reached: Set<string>;
  /** Share of duplicated raft messages. */
  twice: number;
  /** Data directories at the time their disks stopped syncing. */
  readonly unsynced: Map<string, EtcdDisk>;
  /** A disk has lost synced data, so committed entries may be missing. */
  hasLost: boolean;
}

const DATA = '/var/lib/etcd';
export const CLIENT = 'client';

/** @param listener  receives the clients' events */
export function createMembers(
  seed: number,
  random: RandomStream,
  size: number,
  listener: (event: KernelEvent) => void,
): Members {
  // High jitter reorders messages.
  const state = createKernelState(seed, createNetwork(300, [200, 5_000, 60_000][nextInt(random, 0, 3)]!));
  const hosts = Array.from({ length: size + 4 }, (_, i) => `m${i + 1}`);
  for (const [i, host] of [...hosts, CLIENT].entries()) addHost(state, host, `10.0.0.${i + 11}`);
  const kernel = createKernel(state, new Map([['etcd', etcdProgram]]), { external: (_, event) => listener(event) });
  kernel.processes.spawn(CLIENT, { name: CLIENT, program: EXTERNAL, args: [], log: CLIENT });
  const members: Members = {
    kernel,
    hosts,
    used: new Set(hosts.slice(0, size)),
    retired: new Set(),
    checker: createEtcdChecker(),
    history: [],
    revision: 1,
    compactRevision: 0,
    broken: [],
    reached: new Set(),
    twice: [0, 0, 0.2][nextInt(random, 0, 3)]!,
    unsynced: new Map(),
    hasLost: false,
  };
  watchPost(members, random);
  const first = hosts.slice(0, size);
  for (const host of first) startMember(members, host, first);
  return members;
}

/** Checks R10 for every sent message, and duplicates some. */
function watchPost(members: Members, random: RandomStream): void {
  const { kernel, broken } = members;
  const { io, state } = kernel;
  const { post } = io;
  io.post = (address, event, over) => {
    const server = memoryOf(state.processes.get(io.self), 'etcd')?.server;
    const wrong = server && isRaftMessage(event) ? checkSent(server.raft, server.disk.wal, event) : undefined;
    if (wrong !== undefined) broken.push(wrong);
    if (server && isRaftMessage(event)) noteVote(members, server.raft, event);
    post(address, event, over);
    // A duplicated proposal would be applied twice; raft does not prevent that, but the streams between members do.
    if (members.twice > 0 && event.type !== 'MsgProp' && nextFloat(random) < members.twice) post(address, event, over);
  };
}

/** Notes an answer to a candidate for which the length of the logs and their last terms give different verdicts. */
function noteVote(members: Members, voter: RaftMemory, { type, to }: RaftMessage): void {
  if (type !== 'MsgVoteResp' && type !== 'MsgPreVoteResp') return;
  const candidate = members.hosts.map((host) => raftOf(members, host)).find((raft) => raft?.id === to);
  if (candidate === undefined) return;
  const own = endOf(voter.log);
  const other = endOf(candidate.log);
  if (other.index > own.index && other.term < own.term) members.reached.add('candidate with a longer but older log');
  if (other.index < own.index && other.term > own.term) members.reached.add('candidate with a shorter but newer log');
}

function isRaftMessage(event: KernelEvent): event is KernelEvent & RaftMessage {
  return event.type.startsWith('Msg');
}

export function ipOf({ kernel }: Members, host: string): string {
  return kernel.state.hosts.get(host)!.ip;
}

export function processOf({ kernel }: Members, host: string): Process | undefined {
  return kernel.state.processes.get(`${host}/etcd`);
}

export function raftOf(members: Members, host: string): RaftMemory | undefined {
  return memoryOf(processOf(members, host), 'etcd')?.server?.raft;
}

export function diskOf({ kernel }: Members, host: string): EtcdDisk | undefined {
  return kernel.state.hosts.get(host)!.disks.get(DATA) as EtcdDisk | undefined;
}

/** @param cluster  machines of the new cluster, or of the one to join */
export function startMember(members: Members, host: string, cluster: readonly string[], isNew = true): void {
  const ip = ipOf(members, host);
  const urls = cluster.map((name) => `${name}=http://${ipOf(members, name)}:2380`);
  const args = [
    `--name=${host}`,
    `--data-dir=${DATA}`,
    `--listen-client-urls=http://${ip}:2379`,
    `--advertise-client-urls=http://${ip}:2379`,
    `--listen-peer-urls=http://${ip}:2380`,
    `--initial-advertise-peer-urls=http://${ip}:2380`,
    `--initial-cluster=${urls.join(',')}`,
    `--initial-cluster-state=${isNew ? 'new' : 'existing'}`,
    '--snapshot-count=15',
    '--snapshot-catchup-entries=5',
    '--watch-progress-notify-interval=2s',
  ];
  members.kernel.processes.spawn(host, { name: 'etcd', program: 'etcd', args, log: 'etcd' });
}

/** Sends SIGKILL. A write in progress may leave some log entries on disk without the matching hard state. */
export function killMember(members: Members, host: string, random: RandomStream): void {
  const server = memoryOf(processOf(members, host), 'etcd')?.server;
  const write = server?.writing?.write;
  if (server !== undefined && write !== undefined && write.snapshot === undefined && write.entries.length > 0) {
    const { wal } = server.disk;
    const entries = write.entries.slice(0, nextInt(random, 0, write.entries.length + 1));
    if (entries.length > 0) writeRaftDisk(wal, { ...write, entries, term: wal.term, vote: wal.vote, commit: 0 });
  }
  members.kernel.processes.signal(`${host}/etcd`, 'SIGKILL');
}

/** Cuts the power: clients notice late, and writes that the disk had not really synced are lost. */
export function losePower(members: Members, host: string): void {
  members.kernel.processes.powerOff(host);
  const kept = members.unsynced.get(host);
  if (kept === undefined) return;
  members.unsynced.delete(host);
  members.hasLost = true;
  members.kernel.state.hosts.get(host)!.disks.set(DATA, kept);
}

/** From now on the disk acknowledges fsync without syncing. */
export function stopSyncing(members: Members, host: string): void {
  const disk = diskOf(members, host);
  if (disk !== undefined) members.unsynced.set(host, clonePlain(disk));
}

/** To be called after every step. */
export function checkMembers(members: Members): void {
  const { kernel, checker, broken, history } = members;
  const views: EtcdMemberState[] = [];
  let newest: EtcdDisk | undefined;
  for (const host of members.hosts) {
    const disk = diskOf(members, host);
    if (disk === undefined || !disk.initialized) continue;
    const process = kernel.state.processes.get(`${host}/etcd`);
    views.push({ disk, memory: memoryOf(process, 'etcd'), life: process?.life ?? 0 });
    if (newest === undefined || disk.store.appliedIndex > newest.store.appliedIndex) newest = disk;
  }
  if (!members.hasLost) broken.push(...checkEtcd(checker, views));
  const mvcc = newest?.store.mvcc;
  if (mvcc === undefined || (mvcc.revision === members.revision && mvcc.compactRevision === members.compactRevision))
    return;
  history.push(...changesAfter(mvcc, members.revision));
  members.revision = Math.max(members.revision, mvcc.revision);
  members.compactRevision = Math.max(members.compactRevision, mvcc.compactRevision);
}

/** Index of the first change at or after a revision. */
export function positionOf({ history }: Members, revision: number): number {
  let low = 0;
  let high = history.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (history[middle]!.modRevision < revision) low = middle + 1;
    else high = middle;
  }
  return low;
}
