/**
 * The invariants of raft (R1 … R11), checked after every step over the members' state. The checker remembers what it has seen and looks only
 * at new entries, so it is cheap. It never changes the members. It calls no function of raft, because a bug in that function would hide itself.
 */
import type { EtcdId } from '../../api/protocols/etcd.ts';
import type { RaftDisk } from './disk.ts';
import type { RaftLog } from './log.ts';
import { NONE, type RaftEntry, type RaftMessage } from './message.ts';
import type { RaftMemory } from './state.ts';

export interface RaftMemberView {
  readonly id: EtcdId;
  /** Undefined while the member is not running; its disk is still checked. */
  readonly raft: RaftMemory | undefined;
  readonly disk: RaftDisk;
  /** Applied index of its store, and the voters at that index. */
  readonly applied: number;
  readonly voters: readonly EtcdId[];
  /** Changes with every start of the process. */
  readonly incarnation: number;
}

interface Seen {
  incarnation: number;
  role: RaftMemory['role'];
  term: number;
  vote: EtcdId;
  commit: number;
  applied: number;
  rewriteCount: number;
  checkedTo: number;
  diskTerm: number;
  diskVote: EtcdId;
  diskCommit: number;
}

export interface RaftChecker {
  leaders: Map<number, EtcdId>;
  seen: Map<EtcdId, Seen>;
  /** All entries seen, by index and term, with the term of the entry before: if these match, the logs match up to there by induction. */
  ledger: Map<number, Map<number, { readonly entry: RaftEntry; readonly previousTerm: number }>>;
  /** Terms of committed entries by index. */
  committedTerms: Map<number, number>;
  committedTo: number;
  /** The latest term in which an entry was committed. */
  committedInTerm: number;
  /** Voters at the highest index that any member has applied. That member may be gone since, with its data. */
  newestVoters: { readonly applied: number; readonly ids: readonly EtcdId[] };
}

export function createRaftChecker(): RaftChecker {
  return {
    leaders: new Map(),
    seen: new Map(),
    ledger: new Map(),
    committedTerms: new Map(),
    committedTo: 0,
    committedInTerm: 0,
    newestVoters: { applied: -1, ids: [] },
  };
}

/** Checks R1 … R11 on all members. @returns one sentence per violation, starting with the number of the invariant; usually none */
export function checkRaft(checker: RaftChecker, members: readonly RaftMemberView[]): string[] {
  const violations: string[] = [];
  for (const member of members) {
    if (member.raft !== undefined) checkMember(checker, member, member.raft, members, violations);
  }
  checkQuorumHolds(checker, members, violations);
  return violations;
}

function checkMember(
  checker: RaftChecker,
  member: RaftMemberView,
  raft: RaftMemory,
  members: readonly RaftMemberView[],
  violations: string[],
): void {
  const { log } = raft;
  let seen = checker.seen.get(raft.id);
  if (seen === undefined) {
    seen = newSeen(member, raft);
    checker.seen.set(raft.id, seen);
  }
  const restarted = seen.incarnation !== member.incarnation;
  checkPersistence(seen, raft, member.disk, restarted, violations);
  if (raft.role === 'leader') checkLeader(checker, seen, raft, restarted, violations);
  if (
    raft.vote !== NONE &&
    raft.vote !== raft.id &&
    (raft.vote !== seen.vote || raft.term !== seen.term) &&
    !restarted
  ) {
    checkVote(raft, members, violations);
  }
  checkNewEntries(checker, seen, log, raft.id, restarted, violations);
  checkCommitted(checker, seen, raft, violations);
  remember(seen, member, raft);
}

/** R10: term, vote and commit index never go back, not even across restarts. */
function checkPersistence(
  seen: Seen,
  raft: RaftMemory,
  disk: RaftDisk,
  restarted: boolean,
  violations: string[],
): void {
  const term = restarted ? seen.diskTerm : seen.term;
  const vote = restarted ? seen.diskVote : seen.vote;
  if (raft.term < term) violations.push(`R10: ${raft.id} went back from term ${term} to ${raft.term}`);
  if (raft.term === term && vote !== NONE && raft.vote !== vote) {
    violations.push(`R10: ${raft.id} changed its vote in term ${term} from ${vote} to ${raft.vote}`);
  }
  const commit = restarted ? seen.diskCommit : seen.commit;
  if (raft.log.committed < commit)
    violations.push(`R10: ${raft.id} went back from commit ${commit} to ${raft.log.committed}`);
  if (disk.term < seen.diskTerm) violations.push(`R10: the disk of ${raft.id} went back to term ${disk.term}`);
}

function checkLeader(
  checker: RaftChecker,
  seen: Seen,
  raft: RaftMemory,
  restarted: boolean,
  violations: string[],
): void {
  const { log } = raft;
  const known = checker.leaders.get(raft.term);
  if (known === undefined) {
    checker.leaders.set(raft.term, raft.id);
    const needed = checker.committedTerms.get(checker.committedTo);
    if (checker.committedInTerm < raft.term && needed !== undefined && checker.committedTo > log.offset) {
      if (termAt(log, checker.committedTo) !== needed) {
        violations.push(
          `R4: leader ${raft.id} of term ${raft.term} lacks committed entry ${checker.committedTo}/${needed}`,
        );
      }
    }
  } else if (known !== raft.id) {
    violations.push(`R1: ${known} and ${raft.id} both lead in term ${raft.term}`);
  }
  const sameReign = !restarted && seen.role === 'leader' && seen.term === raft.term;
  if (sameReign && seen.rewriteCount !== log.rewriteCount) {
    violations.push(`R2: leader ${raft.id} of term ${raft.term} rewrote its log from ${log.rewriteFrom}`);
  }
  if (log.committed > log.stable) {
    violations.push(`R9: leader ${raft.id} committed ${log.committed} beyond its durable log ${log.stable}`);
  }
  if (sameReign && log.committed > seen.commit && termAt(log, log.committed) !== raft.term) {
    violations.push(
      `R11: leader ${raft.id} of term ${raft.term} committed ${log.committed} of an older term by counting`,
    );
  }
}

/** R8: of two logs, the one whose last entry has the older term is behind; with equal terms, the shorter one (raft §5.4.1). */
function checkVote(raft: RaftMemory, members: readonly RaftMemberView[], violations: string[]): void {
  const candidate = members.find((other) => other.id === raft.vote)?.raft;
  if (candidate === undefined || candidate.term !== raft.term) return;
  // Another leader of this term may have replaced the log with which the candidate asked.
  if (candidate.lead !== NONE && candidate.lead !== candidate.id) return;
  const own = endOf(raft.log);
  const other = endOf(candidate.log);
  if (other.term === own.term ? other.index < own.index : other.term < own.term) {
    violations.push(`R8: ${raft.id} voted in term ${raft.term} for ${raft.vote}, whose log is behind`);
  }
}

/** Index and term of a log's last entry, which may be compacted. */
export function endOf({ entries, offset, offsetTerm }: RaftLog): Pick<RaftEntry, 'index' | 'term'> {
  return entries.at(-1) ?? { index: offset, term: offsetTerm };
}

/** -1 if the log does not have that index. */
function termAt({ entries, offset, offsetTerm }: RaftLog, index: number): number {
  return index === offset ? offsetTerm : (entries[index - offset - 1]?.term ?? -1);
}

/** R3: the same index and term mean the same entry with the same predecessor on every member. */
function checkNewEntries(
  checker: RaftChecker,
  seen: Seen,
  log: RaftLog,
  id: EtcdId,
  restarted: boolean,
  violations: string[],
): void {
  let from = seen.checkedTo;
  if (restarted || log.rewriteCount > seen.rewriteCount + 1) from = log.offset;
  else if (log.rewriteCount !== seen.rewriteCount) from = Math.min(from, log.rewriteFrom - 1);
  if (from < log.offset) from = log.offset;
  const last = endOf(log).index;
  for (let index = from + 1; index <= last; index++) {
    const entry = log.entries[index - log.offset - 1]!;
    const previousTerm = termAt(log, index - 1);
    let terms = checker.ledger.get(index);
    if (terms === undefined) {
      terms = new Map();
      checker.ledger.set(index, terms);
    }
    const known = terms.get(entry.term);
    if (known === undefined) {
      terms.set(entry.term, { entry, previousTerm });
    } else if (!isSameEntry(known.entry, entry) || known.previousTerm !== previousTerm) {
      violations.push(`R3: entry ${index}/${entry.term} of ${id} differs from another member's`);
    }
  }
  seen.checkedTo = last;
}

function isSameEntry(left: RaftEntry, right: RaftEntry): boolean {
  return left === right || (left.type === right.type && left.sizeBytes === right.sizeBytes);
}

/** R5, R6: a member applies only committed entries, and all members commit the same entry at an index. */
function checkCommitted(checker: RaftChecker, seen: Seen, raft: RaftMemory, violations: string[]): void {
  const { log } = raft;
  for (let index = Math.max(seen.commit, log.offset) + 1; index <= log.committed; index++) {
    const term = termAt(log, index);
    const known = checker.committedTerms.get(index);
    if (known === undefined) checker.committedTerms.set(index, term);
    else if (known !== term)
      violations.push(`R6: ${raft.id} committed ${index}/${term}, another member ${index}/${known}`);
  }
  if (log.committed > checker.committedTo) {
    checker.committedTo = log.committed;
    if (raft.term > checker.committedInTerm) checker.committedInTerm = raft.term;
    forgetOld(checker);
  }
  if (log.applied > log.committed)
    violations.push(`R5: ${raft.id} applied ${log.applied}, committed only ${log.committed}`);
  if (log.applied > log.stable) violations.push(`R5: ${raft.id} applied ${log.applied} before it was durable`);
}

/**
 * R7: the members that lack the newest committed entry are fewer than a quorum. Entries of term 1 are excluded: they are the initial
 * configuration, which every member writes at its first start.
 */
function checkQuorumHolds(checker: RaftChecker, members: readonly RaftMemberView[], violations: string[]): void {
  const index = checker.committedTo;
  const term = checker.committedTerms.get(index);
  if (term === undefined || term === 1) return;
  for (const { applied, voters: ids } of members)
    if (applied > checker.newestVoters.applied) checker.newestVoters = { applied, ids };
  const { ids: voters } = checker.newestVoters;
  let lacking = 0;
  for (const id of voters) {
    const member = members.find((candidate) => candidate.id === id);
    if (member === undefined || !diskHolds(member.disk, index, term)) lacking++;
  }
  const quorum = (voters.length >> 1) + 1;
  if (voters.length > 0 && lacking >= quorum)
    violations.push(`R7: a quorum may form without committed entry ${index}/${term}`);
}

function diskHolds(disk: RaftDisk, index: number, term: number): boolean {
  return index <= disk.offset || disk.entries[index - disk.offset - 1]?.term === term;
}

/** R10 for outgoing messages: a vote or acknowledgement may only be sent after it is on disk. */
export function checkSent(raft: RaftMemory, disk: RaftDisk, message: RaftMessage): string | undefined {
  if (message.type !== 'MsgPreVote' && message.type !== 'MsgPreVoteResp' && message.term > disk.term) {
    return `R10: ${raft.id} sent ${message.type} of term ${message.term} with term ${disk.term} on disk`;
  }
  if (message.reject || message.term !== disk.term || message.term !== raft.term) return undefined;
  if (message.type === 'MsgVoteResp' && disk.vote !== message.to) {
    return `R10: ${raft.id} sent its vote for ${message.to} with ${disk.vote} on disk`;
  }
  if (message.type === 'MsgAppResp' && message.index > disk.offset + disk.entries.length) {
    return `R10: ${raft.id} acknowledged ${message.index} before it was durable`;
  }
  return undefined;
}

function newSeen({ disk, incarnation }: RaftMemberView, raft: RaftMemory): Seen {
  return {
    incarnation,
    role: 'follower',
    term: 0,
    vote: NONE,
    commit: 0,
    applied: 0,
    rewriteCount: raft.log.rewriteCount,
    checkedTo: 0,
    diskTerm: disk.term,
    diskVote: NONE,
    diskCommit: 0,
  };
}

function remember(seen: Seen, { disk, incarnation }: RaftMemberView, raft: RaftMemory): void {
  seen.incarnation = incarnation;
  seen.role = raft.role;
  seen.term = raft.term;
  seen.vote = raft.vote;
  seen.commit = raft.log.committed;
  seen.applied = raft.log.applied;
  seen.rewriteCount = raft.log.rewriteCount;
  seen.diskTerm = disk.term;
  seen.diskVote = disk.vote;
  seen.diskCommit = disk.commit;
}

const LEDGER_SPAN = 20_000;

/** Limits the checker's memory: entries this old are no longer compared. */
function forgetOld(checker: RaftChecker): void {
  const old = checker.committedTo - LEDGER_SPAN;
  checker.ledger.delete(old);
  checker.committedTerms.delete(old);
}
