/** The steps of one write: to the leader, into its log, to a majority, and back to the client. */
import { type EtcdCluster, logEntryAt, type Seat } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import {
  isEntryOf,
  isRequestOf,
  type RaftEntry,
  type UserWrite,
} from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import { at, integer, text } from '../../../../sim/lib/fields.ts';
import type { TracedEvent } from '../../slowly/narrator.ts';
import { obstacleOf, type Step } from './etcd.ts';
import type { EtcdWords } from './words.ts';

export function followWrite(write: UserWrite, words: EtcdWords) {
  const { steps } = words;
  let request: { readonly call: number; readonly member: string } | undefined;
  let entry: RaftEntry | undefined;
  let isOpen = false;
  let hasSucceeded = false;
  const isEndedBy = ({ row: { event } }: TracedEvent) =>
    isOpen && (event.type === 'REPLY' || event.type === 'CANCELLED') && integer(event, 'call') === request?.call;

  function after(before: EtcdCluster, cluster: EtcdCluster, traced: TracedEvent): Step[] {
    const { event, to } = traced.row;
    if (isEndedBy(traced)) {
      isOpen = false;
      hasSucceeded = at(event, 'body', 'ok') === true && at(event, 'body', 'body', 'succeeded') !== false;
      const origin = cluster.seats.find(({ id }) => id === request?.member);
      return origin ? [answerStep(origin, traced, entry, words)] : [];
    }
    const seat = cluster.seats.find(({ process }) => process === to);
    const was = before.seats.find(({ id }) => id === seat?.id);
    if (!seat || !was) return [];
    const arrives =
      !request && traced.row.at >= write.atUs && event.type === 'REQUEST' && isRequestOf(write, at(event, 'body'));
    if (arrives) {
      request = { call: integer(event, 'call'), member: seat.id };
      isOpen = true;
    }
    if (!isOpen) return [];
    if (entry) return replicationSteps(entry, was, seat, before, words);
    if (seat.role !== 'leader')
      return arrives && seat.pending.length > was.pending.length ? [arrivalStep(seat, words)] : [];
    entry = seat.entries.slice(was.last - seat.offset).find((added) => isEntryOf(write, added));
    const sentence = arrives ? steps.takes : steps.appends;
    return entry
      ? [{ sentence: sentence(seat.name, entry.index), act: { by: seat, remark: words.remarks.appends }, entry }]
      : [];
  }

  /** A write that the API server has refused does not concern a healthy etcd. */
  function end(cluster: EtcdCluster): Step[] {
    if (isOpen) return [{ sentence: steps.unanswered }];
    if (request) return hasSucceeded && entry ? closingSteps(entry, cluster, words) : [];
    if (cluster.able < cluster.needed) return [{ sentence: steps.failsEarly }];
    return write.revision === undefined || obstacleOf(cluster, words) ? [{ sentence: steps.neverArrives }] : [];
  }

  return { after, end, isEndedBy, isOpen: () => isOpen };
}

function closingSteps(
  { type, index }: RaftEntry,
  { seats, voters, needed }: EtcdCluster,
  { steps }: EtcdWords,
): Step[] {
  if (type === 'ConfChange') return [{ sentence: steps.members(voters, needed) }];
  const knowing = seats.filter(({ isVoter, committed }) => isVoter && committed >= index).length;
  return knowing > 1 ? [{ sentence: steps.known(knowing, voters) }] : [];
}

function arrivalStep(by: Seat, { steps, remarks }: EtcdWords): Step {
  return by.follows === undefined
    ? { sentence: steps.holds(by.name), act: { by } }
    : { sentence: steps.forwards(by.name, by.follows), act: { by, to: by.follows, remark: remarks.forwards } };
}

function replicationSteps(
  entry: RaftEntry,
  was: Seat,
  by: Seat,
  before: EtcdCluster,
  { steps, remarks }: EtcdWords,
): Step[] {
  const { index, term } = entry;
  const { seats, committed, needed, voters } = before;
  if (committed >= index || logEntryAt(by, index)?.term !== term) return [];
  if (by.committed >= index) {
    // A leader that commits its own removal leaves the picture in the same event.
    if (by.role !== 'leader') return [];
    const sentence = voters === 1 ? steps.commitsAlone(by.name) : steps.commits(needed, voters);
    return [{ sentence, act: { by, remark: remarks.commits }, entry }];
  }
  const isNeeded = by.isVoter && seats.filter(({ isVoter, agreed }) => isVoter && agreed >= index).length < needed;
  return isNeeded && was.agreed < index
    ? [{ sentence: steps.copies(by.name), act: { by, remark: remarks.copiesEntry }, entry }]
    : [];
}

function answerStep(
  by: Seat,
  { row: { event } }: TracedEvent,
  entry: RaftEntry | undefined,
  { steps, remarks }: EtcdWords,
): Step {
  if (at(event, 'body', 'ok') === true) {
    const sentence = at(event, 'body', 'body', 'succeeded') === false ? steps.changesNothing : steps.answers;
    return { sentence: sentence(by.name), act: { by, remark: remarks.answers }, entry };
  }
  const error = text(event, 'body', 'error', 'message').replace(/^etcdserver: (mvcc: )?/, '');
  if (error !== '') return { sentence: steps.fails(by.name, error), act: { by, remark: remarks.fails }, entry };
  return { sentence: entry ? steps.givesUpOnEntry : steps.givesUp, entry };
}
