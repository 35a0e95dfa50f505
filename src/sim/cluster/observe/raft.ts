/** Reads the raft state of all etcd members: logs, progress, leader and votes. */

import type { TxnOp } from '../../k8s/api/protocols/etcd.ts';
import { type ConfChange, NONE, type RaftEntry } from '../../k8s/etcd/raft/message.ts';
import type { EtcdDisk, EtcdMemory } from '../../k8s/etcd/server-memory.ts';
import type { Mutation, Proposal } from '../../k8s/etcd/store/mutation.ts';
import type { KernelState } from '../../kernel/state.ts';
import { textOf } from '../../lib/bytes.ts';
import { etcdDiskOf, listedAmong } from './etcd.ts';
import { processesRunning } from './processes.ts';

export interface RaftView {
  readonly kind: 'raft';
  readonly members: readonly RaftMember[];
  /** By index, newest last. */
  readonly rows: readonly RaftRow[];
}

export interface RaftMember {
  readonly name: string;
  readonly role: 'candidate' | 'down' | 'follower' | 'leader' | 'learner' | 'preCandidate';
  readonly term: number;
  /** The member it voted for in this term; empty for none. */
  readonly vote: string;
  /** Members that voted for it, while it is a candidate. */
  readonly votes: readonly string[];
  readonly last: number;
  readonly committed: number;
  readonly applied: number;
  /** Number of entries that conflict with the leader's log and will be replaced. */
  readonly conflicts: number;
  /** The leader's view of it: last matching index, and next index to send. */
  readonly progress: { readonly match: number; readonly next: number } | undefined;
}

export interface RaftRow {
  readonly index: number;
  /** One cell per member; undefined if it has no such entry, or only in its snapshot. */
  readonly cells: readonly (RaftCell | undefined)[];
  /** Description of the entry; empty for the empty entry at the start of a leader's term. */
  readonly what: string;
}

export interface RaftCell {
  readonly term: number;
  readonly state: 'applied' | 'committed' | 'conflict' | 'unwritten' | 'written';
}

/** A member's state, read from its memory if it is running, otherwise from its disk. */
interface MemberLog {
  readonly member: Omit<RaftMember, 'conflicts'>;
  readonly entries: readonly RaftEntry[];
  readonly offset: number;
  readonly stable: number;
}

/**
 * @param host      machine of any member of the etcd cluster
 * @param mostRows  older entries are left out
 */
export function raftOf(state: KernelState, host: string, mostRows = 120): RaftView {
  const processes = new Map(processesRunning(state, 'etcd').map((process) => [process.host, process]));
  const own = etcdDiskOf(state, state.hosts.get(host)!)?.clusterId;
  const copies = [...state.hosts.values()].flatMap((one) => {
    const { name } = one;
    const disk = etcdDiskOf(state, one);
    return disk?.initialized === true && disk.clusterId === own
      ? [{ name, disk, server: processes.get(name)?.memory.server }]
      : [];
  });
  const disks = copies.length === 0 ? [] : listedAmong(state, copies).listed;
  const names = new Map(disks.map(({ name, disk }) => [disk.memberId, name]));
  const leader = disks
    .flatMap(({ server }) => (server?.raft.role === 'leader' ? [server.raft] : []))
    .sort((a, b) => b.term - a.term)[0];
  const logs = disks.map(({ name, disk, server }) => readMember(name, disk, server, names, leader));
  const last = Math.max(0, ...logs.map(({ member }) => member.last));
  const first = Math.max(1, last - mostRows + 1, Math.min(...logs.map(({ offset }) => offset + 1)));
  const reference = logs.find(({ member }) => member.role === 'leader' && member.term === leader?.term);
  const rows: RaftRow[] = [];
  for (let index = first; index <= last; index++) rows.push(rowAt(index, logs, reference));
  const conflictsOf = (at: number) => rows.filter(({ cells }) => cells[at]?.state === 'conflict').length;
  return { kind: 'raft', members: logs.map(({ member }, at) => ({ ...member, conflicts: conflictsOf(at) })), rows };
}

export function readMember(
  name: string,
  disk: EtcdDisk,
  server: EtcdMemory['server'],
  names: ReadonlyMap<string, string>,
  leader: NonNullable<EtcdMemory['server']>['raft'] | undefined,
): MemberLog {
  const nameOf = (id: string) => (id === NONE ? '' : (names.get(id) ?? id));
  const { wal, store } = disk;
  if (server === undefined) {
    const last = wal.offset + wal.entries.length;
    return {
      member: {
        name,
        role: 'down',
        term: wal.term,
        vote: nameOf(wal.vote),
        votes: [],
        last,
        committed: wal.commit,
        applied: store.appliedIndex,
        progress: progressOf(leader, disk.memberId),
      },
      entries: wal.entries,
      offset: wal.offset,
      stable: last,
    };
  }
  const { log, role, term, vote, votes, learners } = server.raft;
  return {
    member: {
      name,
      role: role === 'follower' && learners.includes(disk.memberId) ? 'learner' : role,
      term,
      vote: nameOf(vote),
      votes: role === 'follower' ? [] : [...votes].flatMap(([id, isGranted]) => (isGranted ? [nameOf(id)] : [])),
      last: log.offset + log.entries.length,
      committed: log.committed,
      applied: log.applied,
      progress: role === 'leader' ? undefined : progressOf(leader, disk.memberId),
    },
    entries: log.entries,
    offset: log.offset,
    stable: log.stable,
  };
}

function progressOf(
  leader: { readonly progress: ReadonlyMap<string, { readonly match: number; readonly next: number }> } | undefined,
  id: string,
): RaftMember['progress'] {
  const progress = leader?.progress.get(id);
  return progress && { match: progress.match, next: progress.next };
}

/** If members have different entries at an index, the leader's is described, or without a leader the one of the highest term. */
function rowAt(index: number, logs: readonly MemberLog[], reference: MemberLog | undefined): RaftRow {
  const entries = logs.map(({ entries: own, offset }) => own[index - offset - 1]);
  const newest = entries.reduce(
    (best, entry) => (entry && (!best || entry.term > best.term) ? entry : best),
    undefined,
  );
  const valid = reference?.entries[index - reference.offset - 1] ?? newest;
  return {
    index,
    cells: logs.map((log, at) => {
      const entry = entries[at];
      return entry && { term: entry.term, state: stateOf(index, log, entry.term !== valid?.term) };
    }),
    what: valid === undefined ? '' : entryWords(valid),
  };
}

function stateOf(index: number, { member, stable }: MemberLog, isConflict: boolean): RaftCell['state'] {
  if (isConflict) return 'conflict';
  if (index <= member.applied) return 'applied';
  if (index <= member.committed) return 'committed';
  return index <= stable ? 'written' : 'unwritten';
}

const words = new WeakMap<RaftEntry, string>();

/** Cached per entry; entries are immutable and shared by all members. */
export function entryWords(entry: RaftEntry): string {
  let text = words.get(entry);
  if (text === undefined) {
    text = wordsOf(entry);
    words.set(entry, text);
  }
  return text;
}

function wordsOf({ type, data }: RaftEntry): string {
  if (data === undefined) return '';
  if (type === 'ConfChange') {
    const { kind, id, context } = data as ConfChange;
    const name = (context as { readonly member?: { readonly name?: string } } | undefined)?.member?.name;
    return `${kind} ${name === undefined || name === '' ? id : name}`;
  }
  return mutationWords((data as Proposal).mutation);
}

export function mutationWords(mutation: Mutation): string {
  switch (mutation.method) {
    case 'Put':
    case 'DeleteRange':
    case 'Txn':
      return operationWords(mutation);
    case 'Compact':
      return `compact ${mutation.revision}`;
    case 'LeaseGrant':
    case 'LeaseRevoke':
      return `${mutation.method} ${mutation.id}`;
    case 'Alarm':
      return `alarm ${mutation.action} ${mutation.alarm}`;
    case 'ClusterMemberAttrSet':
      return `${mutation.method} ${mutation.name}`;
    case 'ClusterVersionSet':
      return `${mutation.method} ${mutation.version}`;
    default:
      return mutation.method;
  }
}

/** Describes an operation of a transaction's success branch. */
function operationWords(operation: TxnOp): string {
  switch (operation.method) {
    case 'Put':
      return `put ${shortKey(operation.key)}`;
    case 'DeleteRange':
      return `delete ${shortKey(operation.key)}`;
    case 'Txn':
      return operation.success.map(operationWords).join('; ') || 'txn';
    default:
      return `get ${shortKey(operation.key)}`;
  }
}

/** A key is bytes, one character each. */
function shortKey(key: string): string {
  return textOf(Uint8Array.from(key.replace(/^\/registry\//, ''), (byte) => byte.charCodeAt(0)));
}
