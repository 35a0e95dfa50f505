/** The close-up of etcd: who leads, who can vote, and the end of each member's log. */
import { etcdDiskOf } from '../../../../sim/cluster/observe/etcd.ts';
import { processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import { type RaftCell, type RaftMember, type RaftRow, raftOf } from '../../../../sim/cluster/observe/raft.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Health } from '../../health.ts';
import type { Statement } from '../frame.ts';
import type { CloseUpWords } from '../words.ts';
import type { EtcdCloseUp, LogCell, Member, Wire } from './data.ts';

const entriesShown = 24;
/** Several minutes of a quiet cluster. */
const entriesSearched = 600;
/** The end of the log is always shown, because that is where members differ. */
const newestShown = 3;

interface Seat extends Omit<RaftMember, 'role'> {
  readonly role: RaftMember['role'] | 'frozen' | 'unstarted';
  readonly isVoter: boolean;
  /** The member's column in the rows of the log; -1 if it has no log. */
  readonly column: number;
}

const healthOf: Readonly<Record<Seat['role'], Health>> = {
  leader: 'good',
  follower: 'good',
  learner: 'good',
  candidate: 'working',
  preCandidate: 'working',
  frozen: 'warning',
  down: 'broken',
  unstarted: 'off',
};

export function etcdCloseUp(state: KernelState, host: string, { etcd: words }: CloseUpWords): EtcdCloseUp {
  const raft = raftOf(state, host, entriesSearched);
  const seats = seatsOf(state, raft.members);
  const isCut = (a: Seat, b: Seat) =>
    [`${a.name}>${b.name}`, `${b.name}>${a.name}`].some((link) => state.network.links.get(link)?.cut === true);
  const voters = seats.filter(({ isVoter }) => isVoter);
  const needed = Math.floor(voters.length / 2) + 1;
  const reach = (seat: Seat) => (isUp(seat) ? voters.filter((other) => isUp(other) && !isCut(seat, other)).length : 0);
  const [leader] = seats.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
  const able = leader ? reach(leader) : Math.max(0, ...voters.map(reach));
  const health = able < needed ? 'broken' : able < voters.length ? 'warning' : 'good';
  const rows = withoutRoutine(raft.rows).slice(-entriesShown);
  const pairs = seats.flatMap((a, from) => seats.slice(from + 1).map((b) => [a, b] as const));

  const headline = (): Statement => {
    if (seats.length === 0) return { health: 'off', text: words.noData(host) };
    if (leader && able < needed) return { health, text: words.leadsAlone(leader.name, able, voters.length) };
    if (leader) return { health, text: words.leads(leader.name, leader.term, able, voters.length) };
    if (able < needed) return { health, text: words.noLeader(able, voters.length) };
    const [first] = seats.filter(isCandidate).sort((a, b) => b.votes.length - a.votes.length);
    return { health: 'working', text: first ? words.campaigns(first.name, first.votes.length, needed) : words.waits };
  };
  const wireOf = ([a, b]: readonly [Seat, Seat]): Wire => {
    const wire = (from: Seat, to: Seat, kind: Wire['state']) => ({
      from: seats.indexOf(from),
      to: seats.indexOf(to),
      state: kind,
    });
    if (isCut(a, b)) return wire(a, b, 'cut');
    if (!isUp(a) || !isUp(b)) return wire(a, b, 'dead');
    for (const [one, other] of [[a, b] as const, [b, a] as const]) {
      if (isCandidate(other) && other.votes.includes(one.name)) return wire(one, other, 'vote');
      if (one === leader && other.term === one.term && !isCandidate(other)) return wire(one, other, 'leads');
    }
    return wire(a, b, 'idle');
  };
  const cuts = pairs.filter(([a, b]) => isCut(a, b)).map(([a, b]) => `${a.name} – ${b.name}`);
  return {
    of: 'etcd',
    headline: headline(),
    notes: [
      ...(cuts.length > 0 ? [{ health: 'broken', text: words.cut(cuts.join(', ')) } as const] : []),
      ...(seats.length > 0 && able < needed ? [{ health: 'off', text: words.noWrites } as const] : []),
    ],
    links: [],
    members: seats.map((seat) => memberOf(seat, rows, needed, words)),
    wires: pairs.map(wireOf),
    majority: { health, text: words.canVote(able, voters.length), rule: words.needs(needed) },
    logTitle: words.log,
    entries: rows.map((row) => ({
      index: row.index,
      what: isRoutine(row) ? words.routine : row.what || words.opensTerm,
      isRoutine: isRoutine(row),
    })),
    legend: words.legend,
  };
}

function isRoutine({ what }: RaftRow): boolean {
  return /^(put (masterleases|leases|events)\/|Lease(Grant|Revoke) )/.test(what);
}

/** Drops the routine entries and the repeated writes that would push the last changes out of sight. */
function withoutRoutine(rows: readonly RaftRow[]): RaftRow[] {
  const changes = new Map(rows.filter((row) => !isRoutine(row)).map((row) => [row.what, row]));
  const first = rows.findIndex((row) => !isRoutine(row));
  return rows.filter(
    (row, at) => first < 0 || at < first || at >= rows.length - newestShown || changes.get(row.what) === row,
  );
}

function isUp({ role }: Seat): boolean {
  return role !== 'down' && role !== 'frozen' && role !== 'unstarted';
}

function isCandidate({ role }: Seat): boolean {
  return role === 'candidate' || role === 'preCandidate';
}

/** The members by the newest member list: a removed one may still have its data, and an added one counts before it has started. */
function seatsOf(state: KernelState, members: readonly RaftMember[]): Seat[] {
  const frozen = processesRunning(state, 'etcd').filter(({ paused }) => paused);
  const withDisks = members.flatMap((member, column) => {
    const host = state.hosts.get(member.name);
    const disk = host && etcdDiskOf(state, host);
    return disk ? [{ member, column, disk }] : [];
  });
  const listed = withDisks.toSorted((a, b) => b.member.applied - a.member.applied)[0]?.disk.store.members;
  const started = withDisks.flatMap(({ member, column, disk }): Seat[] => {
    const entry = listed?.get(disk.memberId);
    if (!entry && listed?.size !== 0) return [];
    const role = frozen.some(({ host }) => host === member.name) ? 'frozen' : member.role;
    return [{ ...member, role, column, isVoter: entry?.isLearner !== true }];
  });
  const blank = { term: 0, vote: '', votes: [], last: 0, committed: 0, applied: 0, conflicts: 0, progress: undefined };
  const others = [...(listed ?? [])]
    .filter(([id]) => !withDisks.some(({ disk }) => disk.memberId === id))
    .map(([id, { name, isLearner }]): Seat => {
      const role = name === '' ? 'unstarted' : 'down';
      return { ...blank, name: name || id.slice(0, 6), role, column: -1, isVoter: !isLearner };
    });
  return [...started, ...others];
}

function memberOf(seat: Seat, rows: readonly RaftRow[], needed: number, words: CloseUpWords['etcd']): Member {
  const { name, role, term, vote, votes, column, committed, conflicts, last } = seat;
  const behind = (rows.at(-1)?.index ?? 0) - last;
  const progress = (): Statement => {
    if (conflicts > 0) return { health: 'broken', text: words.conflicts(conflicts) };
    if (behind > 0 && (!isUp(seat) || behind > 2)) return { health: 'warning', text: words.behind(behind) };
    return { health: 'good', text: `commit ${committed}` };
  };
  return {
    name,
    health: healthOf[role],
    isLeader: role === 'leader',
    role: words.roles[role],
    term: column < 0 ? '' : words.term(term),
    vote: isCandidate(seat) ? words.votes(votes.length, needed) : vote === '' ? '' : words.votedFor(vote),
    cells: rows.map(({ index, cells }) => cellOf(cells[column], index <= committed)),
    committed: rows.filter(({ index }) => index <= committed).length,
    progress: progress(),
  };
}

/** A committed entry may be in the member's snapshot only. */
function cellOf(cell: RaftCell | undefined, isCommitted: boolean): LogCell {
  const state = cell?.state === 'conflict' ? 'conflict' : isCommitted ? 'committed' : cell ? 'written' : 'absent';
  return { state, term: cell?.term ?? 0 };
}
