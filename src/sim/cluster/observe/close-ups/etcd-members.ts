/** Reads one etcd cluster: its member list, who reaches whom, and how far the logs agree. */
import type { EtcdMember } from '../../../k8s/api/protocols/etcd-maintenance.ts';
import { NONE, type RaftEntry } from '../../../k8s/etcd/raft/message.ts';
import { electionDeadlineUs } from '../../../k8s/etcd/raft/raft.ts';
import type { EtcdDisk, Pending, Server } from '../../../k8s/etcd/server-memory.ts';
import type { KernelState, Process } from '../../../kernel/state.ts';
import { compareText } from '../../../lib/fields.ts';
import { memoizeLast } from '../../../lib/memoize-last.ts';
import { SECOND } from '../../../lib/units.ts';
import { watchingClientsOf } from '../caches.ts';
import { clusterStore, etcdDiskOf, isEtcdDisk, listedAmong } from '../etcd.ts';
import { type ProcessOf, processesRunning } from '../processes.ts';
import { type RaftMember, readMember } from '../raft.ts';

export interface EtcdCluster {
  readonly id: string;
  /** Sorted by name, with those that have never started last. */
  readonly seats: readonly Seat[];
  /** Of those who believe that they lead, the one with the highest term. */
  readonly leader: Seat | undefined;
  /** The member with the most up-to-date log, with which the others are compared. */
  readonly newest: Seat;
  readonly voters: number;
  readonly needed: number;
  /** The voters that the leader reaches. If they are no majority, the most that any voter reaches. */
  readonly able: number;
  readonly committed: number;
  readonly alarm: string | undefined;
  readonly revision: number;
  readonly compactRevision: number;
  /** Only after a restore, which can leave them ahead of etcd. */
  readonly clients: ReturnType<typeof watchingClientsOf>;
}

/** A place in the member list. Only `entries` changes when the world runs on. */
export interface Seat extends Pick<RaftMember, 'committed' | 'last' | 'name' | 'term' | 'vote' | 'votes'> {
  readonly id: string;
  readonly host: string;
  readonly process: string | undefined;
  /** `foreign`: its machine runs a member of another etcd cluster instead. */
  readonly role: RaftMember['role'] | 'foreign' | 'frozen' | 'unstarted';
  readonly isUp: boolean;
  /** It has started so recently that its peers may not have dialled it yet. */
  readonly isNew: boolean;
  readonly isVoter: boolean;
  /** Names of the member that it takes for the leader, and of the one that it hands over to. */
  readonly follows: string | undefined;
  readonly successor: string | undefined;
  /** Its random election timeout. */
  readonly timeoutUs: number;
  /** When its election timer last started again, and how much of it is left. */
  readonly heardAtUs: number;
  readonly leftUs: number;
  readonly hasPower: boolean;
  /** Names of the running members that get its messages. */
  readonly sendsTo: readonly string[];
  /** The last index at which its log agrees with the newest. */
  readonly agreed: number;
  readonly entries: readonly RaftEntry[];
  readonly offset: number;
  readonly pending: readonly Pending[];
}

/** A data directory, with the process that has opened it. */
interface Copy {
  readonly host: string;
  readonly disk: EtcdDisk;
  readonly process?: Process;
  readonly server?: Server;
}

const CONNECTING_US = 3 * SECOND;

/**
 * @param hosts  if their data belongs to different clusters, that with the most running members is read
 * @returns      undefined if no member has data there
 */
export function etcdClusterOf(state: KernelState, hosts: readonly string[]): EtcdCluster | undefined {
  const all = copiesIn(state);
  const running = ({ disk }: Copy) => all.filter((one) => one.server && one.disk.clusterId === disk.clusterId).length;
  const [chosen] = all.filter(({ host }) => hosts.includes(host)).sort((a, b) => running(b) - running(a));
  return chosen && etcdClusterWithId(state, chosen.disk.clusterId);
}

/** @returns undefined if no member of that cluster has data */
export function etcdClusterWithId(state: KernelState, id: string | undefined): EtcdCluster | undefined {
  const all = copiesIn(state);
  const copies = all
    .filter(({ disk }) => disk.clusterId === id)
    .filter(({ disk }, at, same) => same.findIndex((one) => one.disk.memberId === disk.memberId) === at);
  if (id === undefined || copies.length === 0) return undefined;
  // A removed member may still have its data, and an added one counts before it has started.
  const { store, listed } = listedAmong(state, copies);
  const absent = [...store.members.values()].filter(({ id }) => !listed.some(({ disk }) => disk.memberId === id));
  const seats = [...seatsOf(state, listed, store.members), ...absent.map((member) => emptySeat(state, member, all))];
  // A restore keeps the revision and begins a new log. Otherwise each revision has an entry.
  const isRestored = store.mvcc.revision > store.appliedIndex && store.mvcc === clusterStore(state);
  return {
    id,
    clients: isRestored ? watchingClientsOf(state) : [],
    ...compared(
      seats.sort(
        (a, b) => Number(a.role === 'unstarted') - Number(b.role === 'unstarted') || compareText(a.name, b.name),
      ),
    ),
    alarm: store.alarms[0]?.alarm,
    revision: store.mvcc.revision,
    compactRevision: store.mvcc.compactRevision,
  };
}

/** Whether messages pass in both directions. */
export function areLinked(a: Seat, b: Seat): boolean {
  return a.id === b.id ? a.isUp : a.sendsTo.includes(b.name) && b.sendsTo.includes(a.name);
}

/** The number of voters that a member is linked with, including itself. */
export function reachOf(seat: Seat, seats: readonly Seat[]): number {
  return seats.filter((other) => other.isVoter && areLinked(seat, other)).length;
}

export function logEntryAt({ entries, offset }: Seat, index: number): RaftEntry | undefined {
  return entries[index - offset - 1];
}

function compared(own: readonly Seat[]) {
  const lastTerm = ({ entries }: Seat) => entries.at(-1)?.term ?? 0;
  const newest = own.reduce((a, b) => ((lastTerm(b) - lastTerm(a) || b.last - a.last) > 0 ? b : a));
  const seats = own.map((seat) => ({ ...seat, agreed: agreedIndex(seat, newest) }));
  const voters = seats.filter(({ isVoter }) => isVoter);
  const needed = Math.floor(voters.length / 2) + 1;
  const [leader] = seats.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
  const led = leader ? reachOf(leader, seats) : 0;
  const able = led >= needed ? led : Math.max(0, ...voters.map((seat) => reachOf(seat, seats)));
  const committed = Math.max(...seats.map((seat) => Math.min(seat.committed, seat.agreed)));
  return { seats, leader, newest, voters: voters.length, needed, able, committed };
}

function agreedIndex(seat: Seat, newest: Seat): number {
  const compacted = Math.max(seat.offset, newest.offset);
  let index = Math.min(seat.last, newest.last);
  while (index > compacted && logEntryAt(seat, index)?.term !== logEntryAt(newest, index)?.term) index--;
  return index;
}

const lastSearch = memoizeLast<{ readonly processes: ProcessOf<'etcd'>[]; readonly hosts: readonly string[] }>();

/** Those that run come first, and then the directory that each machine has used last. */
function copiesIn(state: KernelState): Copy[] {
  const { processes, hosts } = lastSearch([state, state.nextLife, state.processes.size], () => ({
    processes: processesRunning(state, 'etcd').filter(({ ownNetwork }) => !ownNetwork),
    hosts: [...state.hosts.values()].filter((host) => etcdDiskOf(state, host)).map(({ name }) => name),
  }));
  const running = processes.flatMap((process) => {
    const { server } = process.memory;
    return server && process.exitCode === undefined ? { host: process.host, disk: server.disk, process, server } : [];
  });
  const stored = hosts.flatMap((name) => {
    const host = state.hosts.get(name);
    const disks = host ? [etcdDiskOf(state, host), ...host.disks.values()] : [];
    return disks.filter(isEtcdDisk).map((disk) => ({ host: name, disk }));
  });
  return [...running, ...stored].filter(({ disk }) => disk.initialized);
}

function seatsOf(state: KernelState, copies: readonly Copy[], members: ReadonlyMap<string, EtcdMember>): Seat[] {
  const nameOf = ({ host, disk: { memberId } }: Copy) =>
    copies.filter((copy) => copy.host === host).length > 1 ? members.get(memberId)?.name || memberId.slice(0, 6) : host;
  const names = new Map(copies.map((copy) => [copy.disk.memberId, nameOf(copy)]));
  return copies.map((copy) => {
    const { host, disk, process, server } = copy;
    const { member, entries, offset } = readMember(nameOf(copy), disk, server, names, undefined);
    const { name, term, vote, votes, last, committed } = member;
    return {
      id: disk.memberId,
      name,
      host,
      term,
      vote,
      votes,
      last,
      committed,
      entries,
      offset,
      process: process?.id,
      role: process?.paused ? 'frozen' : member.role,
      isUp: process?.paused === false,
      isNew: process !== undefined && state.now - process.startedAt < CONNECTING_US,
      isVoter: members.get(disk.memberId)?.isLearner !== true,
      follows: names.get(server?.raft.lead ?? NONE),
      successor: names.get(server?.raft.leadTransferee ?? NONE),
      timeoutUs: server?.raft.randomizedTimeoutUs ?? 0,
      heardAtUs: server?.raft.lastHeardUs ?? 0,
      leftUs: server ? Math.max(0, electionDeadlineUs(server.raft) - state.now) : 0,
      hasPower: state.hosts.get(host)?.powered !== false,
      sendsTo: copies.filter((other) => delivers(state, copy, other)).map(nameOf),
      agreed: last,
      pending: [...(server?.pending.values() ?? [])],
    };
  });
}

/** Raft's messages travel on the sender's stream, which a firewall stalls or never lets open. */
function delivers({ calls, network }: KernelState, from: Copy, to: Copy): boolean {
  const peer = from.server?.peers.get(to.disk.memberId);
  if (!peer || peer.activeSinceUs < 0 || from.process?.paused || to.process?.paused !== false) return false;
  const link = network.links.get(`${from.host}>${to.host}`);
  if (link && (link.cut || link.loss >= 1)) return false;
  const stream = calls.get(peer.call ?? 0);
  return stream?.waiting === undefined || stream.server?.hasEnded === true;
}

/** A listed member without data. */
function emptySeat(state: KernelState, { id, name, peerUrls, isLearner }: EtcdMember, all: readonly Copy[]): Seat {
  const [url = ''] = peerUrls;
  const host = state.hostByIp.get(/\/\/([^:]+)/.exec(url)?.[1] ?? '') ?? '';
  const isForeign = all.some(({ server }) => server?.config.advertisePeerUrls.includes(url));
  return {
    id,
    name: name || id.slice(0, 6),
    host,
    process: undefined,
    role: name === '' ? 'unstarted' : isForeign ? 'foreign' : 'down',
    isUp: false,
    isNew: false,
    isVoter: !isLearner,
    term: 0,
    vote: '',
    votes: [],
    follows: undefined,
    successor: undefined,
    timeoutUs: 0,
    heardAtUs: 0,
    leftUs: 0,
    hasPower: state.hosts.get(host)?.powered !== false,
    sendsTo: [],
    last: 0,
    committed: 0,
    agreed: 0,
    entries: [],
    offset: 0,
    pending: [],
  };
}
