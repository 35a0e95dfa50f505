/** What the picture says about each member, and about the links between them. */
import {
  areLinked,
  type EtcdCluster,
  reachOf,
  type Seat,
} from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Health } from '../../../words/health.ts';
import type { Statement } from '../frame.ts';
import type { Member, Timer, Wire } from './data.ts';
import type { EtcdWords } from './words.ts';

/** The member that acts in a step of a replay. */
export interface Act {
  readonly by: Seat;
  /** The receiver of its message, if it sends one to a single member. */
  readonly to?: string | undefined;
  readonly remark?: string;
  /** Its election timer has just run out, and has started again in the same event. */
  readonly hasTimedOut?: boolean;
}

const healthOf: Readonly<Record<Seat['role'], Health>> = {
  leader: 'good',
  follower: 'good',
  learner: 'good',
  candidate: 'working',
  preCandidate: 'working',
  frozen: 'warning',
  down: 'broken',
  foreign: 'broken',
  unstarted: 'off',
};

/** A healthy follower lacks up to this many entries for a moment. */
const entriesUnderWay = 5;

export function isCandidate({ role }: Seat): boolean {
  return role === 'candidate' || role === 'preCandidate';
}

/** Both run and have had the time to connect, but messages are lost in at least one direction. */
export function isCut(a: Seat, b: Seat): boolean {
  return a.isUp && b.isUp && !a.isNew && !b.isNew && !areLinked(a, b);
}

/** The candidate with the best chances. */
export function favouriteOf({ seats }: EtcdCluster): Seat | undefined {
  return seats.filter(isCandidate).sort((a, b) => b.term - a.term || reachOf(b, seats) - reachOf(a, seats))[0];
}

/** How a member is separated from all others that run. Of only two, neither is the one that is cut off. */
export function isolationOf(seat: Seat, { seats }: EtcdCluster): 'both' | 'incoming' | 'outgoing' | undefined {
  const others = seats.filter((other) => other.isUp && other.id !== seat.id);
  if (others.length < 2 || !others.every((other) => isCut(seat, other))) return undefined;
  const hears = others.some(({ sendsTo }) => sendsTo.includes(seat.name));
  if (hears === seat.sendsTo.length > 0) return 'both';
  return hears ? 'outgoing' : 'incoming';
}

export function memberOf(seat: Seat, cluster: EtcdCluster, act: Act | undefined, words: EtcdWords): Member {
  const { name, host, role, term, vote, committed, agreed, last } = seat;
  const isLit = act?.by.id === seat.id;
  return {
    name,
    host,
    health: healthOf[role],
    isLeader: role === 'leader',
    role: seat.hasPower ? words.roles[role] : words.noPower,
    term: term === 0 ? '' : words.term(term),
    vote: isCandidate(seat) ? words.votes(votesOf(seat), cluster.needed) : vote && words.votedFor(vote),
    log: { committed, agreed, last },
    timer: timerOf(seat, cluster, isLit && act.hasTimedOut === true, words),
    remark: isLit && act.remark ? { health: 'working', text: act.remark } : remarkOf(seat, cluster, words),
    signal: signalOf(seat, cluster, act),
    isLit,
  };
}

/** A timer that ten heartbeats a second restart is shown as full, so that a healthy picture's data stays the same. */
function timerOf(seat: Seat, { seats }: EtcdCluster, hasTimedOut: boolean, words: EtcdWords): Timer | undefined {
  const { isUp, isVoter, role, timeoutUs } = seat;
  if (!isUp || !isVoter || role === 'leader' || timeoutUs === 0) return undefined;
  const leftUs = hasTimedOut ? 0 : hearsLeader(seat, seats) ? timeoutUs : Math.min(timeoutUs, seat.leftUs);
  return { left: leftUs / timeoutUs, name: words.timer, text: words.seconds(leftUs) };
}

function hearsLeader({ follows, name }: Seat, seats: readonly Seat[]): boolean {
  return seats.some((other) => other.name === follows && other.role === 'leader' && other.sendsTo.includes(name));
}

/** A candidate has voted for itself, even while that vote is on its way to the disk. */
export function votesOf({ name, votes }: Seat): number {
  return new Set([name, ...votes]).size;
}

function remarkOf(seat: Seat, cluster: EtcdCluster, words: EtcdWords): Statement {
  const { remarks } = words;
  const behind = cluster.committed - seat.agreed;
  if (seat.role === 'foreign') return { health: 'broken', text: remarks.foreign };
  if (!seat.isUp && seat.last === 0) return { health: 'warning', text: remarks.noData };
  if (!seat.isUp) return { health: 'warning', text: behind > 0 ? remarks.behind(behind) : remarks.silent };
  if (seat.role === 'leader' && seat !== cluster.leader) return { health: 'broken', text: remarks.deposed(seat.term) };
  const isolation = isolationOf(seat, cluster);
  if (isolation) return { health: 'broken', text: remarks.isolated[isolation] };
  if (isCandidate(seat)) return { health: 'working', text: remarks.votes(votesOf(seat), cluster.needed) };
  return seat.role === 'leader' ? leaderRemark(seat, cluster, words) : followerRemark(seat, cluster, words);
}

function leaderRemark(seat: Seat, { seats, needed }: EtcdCluster, { remarks }: EtcdWords): Statement {
  if (seat.successor !== undefined) return { health: 'working', text: remarks.handsOver };
  if (reachOf(seat, seats) < needed) return { health: 'broken', text: remarks.noMajority };
  return { health: 'good', text: seats.length > 1 ? remarks.sends : remarks.alone };
}

function followerRemark(seat: Seat, { seats, committed }: EtcdCluster, { remarks }: EtcdWords): Statement {
  const followed = seats.find(({ name }) => name === seat.follows);
  const behind = committed - seat.agreed;
  if (seat.agreed < seat.last) return { health: 'broken', text: remarks.conflicts(seat.last - seat.agreed) };
  if (behind > entriesUnderWay) return { health: 'warning', text: remarks.behind(behind) };
  if (!hearsLeader(seat, seats))
    return { health: 'warning', text: followed && seat.isVoter ? remarks.noHeartbeat : remarks.noLeader };
  return { health: 'good', text: seat.isVoter ? remarks.copies : remarks.learns };
}

function signalOf(seat: Seat, cluster: EtcdCluster, act: Act | undefined): Member['signal'] {
  const isOwn = act && (act.to !== undefined || isCandidate(act.by));
  const sender = isOwn ? act.by : (cluster.leader ?? favouriteOf(cluster));
  if (!sender || cluster.seats.length < 2) return undefined;
  if (sender.id === seat.id) return 'sends';
  const isAddressed = act?.to === undefined ? seat.isVoter || !isCandidate(sender) : act.to === seat.name;
  if (!isAddressed) return undefined;
  return sender.sendsTo.includes(seat.name) ? 'gets' : 'misses';
}

export function wiresOf({ seats }: EtcdCluster): Wire[] {
  const wire = (from: Seat, to: Seat, state: Wire['state']) => ({
    from: seats.indexOf(from),
    to: seats.indexOf(to),
    state,
  });
  const between = (a: Seat, b: Seat): Wire => {
    if (!areLinked(a, b)) return wire(a, b, isCut(a, b) ? 'cut' : 'dead');
    for (const [one, other] of [[a, b] as const, [b, a] as const]) {
      if (isCandidate(other) && other.votes.includes(one.name)) return wire(one, other, 'vote');
      if (one.role === 'leader' && other.follows === one.name)
        return { ...wire(one, other, 'leads'), heartbeat: Math.floor(other.heardAtUs / SECOND) };
    }
    return wire(a, b, 'idle');
  };
  return seats.flatMap((a, at) => seats.slice(at + 1).map((b) => between(a, b)));
}
