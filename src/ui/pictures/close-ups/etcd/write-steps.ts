/** The steps of one write: to the leader, into its log, to a majority, and back to the client. */
import { type EtcdCluster, logEntryAt, type Seat } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import {
  isEntryOf,
  isRequestOf,
  type RaftEntry,
  type UserWrite,
} from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import { at, integer, text } from '../../../../sim/lib/fields.ts';
import type { TracedEvent } from '../../mechanism/mechanism.ts';
import { obstacleOf, type Step } from './etcd.ts';
import { labelOfEntry, type Message } from './messages.ts';
import type { EtcdWords } from './words.ts';

export function followWrite(write: UserWrite, words: EtcdWords) {
  const { steps, messages } = words;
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
    if (entry) return replicationSteps(entry, was, seat, before, traced, words);
    if (seat.role !== 'leader')
      return arrives && seat.pending.length > was.pending.length ? [arrivalStep(seat, words)] : [];
    entry = seat.entries.slice(was.last - seat.offset).find((added) => isEntryOf(write, added));
    if (!entry) return [];
    const origin = cluster.seats.find(({ id }) => id === request?.member);
    const from = origin && origin !== seat ? origin : 'client';
    const { name } = seat;
    return [
      {
        sentence: from === 'client' ? steps.takes(name, entry.index) : steps.appends(from.name, name, entry.index),
        act: { by: seat, remark: words.remarks.appends },
        entry,
        message: { label: messages.write, from, to: [seat] },
        tally: { of: 'copies', count: 1 },
      },
    ];
  }

  /** A write that the API server has refused does not concern a healthy etcd. */
  function end(cluster: EtcdCluster): Step[] {
    if (isOpen) return [{ sentence: steps.unanswered }];
    if (request) return hasSucceeded && entry ? closingSteps(entry, cluster, words) : [];
    const message: Message = { label: messages.write, from: 'client', to: cluster.seats.slice(0, 1), isLost: true };
    if (cluster.able < cluster.needed) return [{ sentence: steps.failsEarly, message }];
    return write.revision === undefined || obstacleOf(cluster, words)
      ? [{ sentence: steps.neverArrives, message }]
      : [];
  }

  return { after, end, isEndedBy, isOpen: () => isOpen };
}

function closingSteps(
  { type, index }: RaftEntry,
  { seats, leader, voters, needed }: EtcdCluster,
  { steps, messages }: EtcdWords,
): Step[] {
  if (type === 'ConfChange') return [{ sentence: steps.members(voters, needed) }];
  const knowing = seats.filter(({ isVoter, committed }) => isVoter && committed >= index);
  const to = knowing.filter((seat) => seat !== leader);
  const message = leader && { label: messages.committed(index), from: leader, to };
  return knowing.length > 1 ? [{ sentence: steps.known(knowing.length, voters), message }] : [];
}

function arrivalStep(by: Seat, { steps, remarks, messages }: EtcdWords): Step {
  const message: Message = { label: messages.write, from: 'client', to: [by] };
  return by.follows === undefined
    ? { sentence: steps.holds(by.name), act: { by }, message }
    : { sentence: steps.forwards(by.name), act: { by, to: by.follows, remark: remarks.forwards }, message };
}

function replicationSteps(
  entry: RaftEntry,
  was: Seat,
  by: Seat,
  before: EtcdCluster,
  { row }: TracedEvent,
  { steps, remarks, messages }: EtcdWords,
): Step[] {
  const { index, term } = entry;
  const { seats, leader, committed, needed, voters } = before;
  if (committed >= index || logEntryAt(by, index)?.term !== term) return [];
  const holders = seats.filter(({ isVoter, agreed }) => isVoter && agreed >= index);
  if (by.committed >= index) {
    // A leader that commits its own removal leaves the picture in the same event.
    if (by.role !== 'leader') return [];
    // The last copy to reach a disk may be the leader's own.
    const witness =
      holders.find(({ process }) => process === row.from && process !== by.process) ??
      holders.find(({ id }) => id !== by.id);
    const message: Message = witness
      ? { label: messages.has(index), from: witness, to: [by] }
      : { label: labelOfEntry(entry), from: by, to: ['disk'] };
    const sentence = voters === 1 ? steps.commitsAlone(by.name) : steps.commits(needed, voters);
    return [
      {
        sentence,
        act: { by, remark: remarks.commits },
        entry,
        message,
        tally: { of: 'copies', count: holders.length },
      },
    ];
  }
  if (!by.isVoter || holders.length >= needed || was.agreed >= index) return [];
  return [
    {
      sentence: steps.copies(by.name),
      act: { by, remark: remarks.copiesEntry },
      entry,
      message: leader && { label: labelOfEntry(entry), from: leader, to: [by] },
      tally: { of: 'copies', count: holders.length + 1 },
    },
  ];
}

function answerStep(
  by: Seat,
  { row: { event } }: TracedEvent,
  entry: RaftEntry | undefined,
  { steps, remarks, messages }: EtcdWords,
): Step {
  const answer = (label: string, isLost: boolean): Message => ({ label, from: by, to: ['client'], isLost });
  if (at(event, 'body', 'ok') === true) {
    const sentence = at(event, 'body', 'body', 'succeeded') === false ? steps.changesNothing : steps.answers;
    return { sentence: sentence(by.name), act: { by, remark: remarks.answers }, entry, message: answer('OK', false) };
  }
  const error = text(event, 'body', 'error', 'message').replace(/^etcdserver: (mvcc: )?/, '');
  if (error === '')
    return { sentence: entry ? steps.givesUpOnEntry : steps.givesUp, entry, message: answer(messages.noAnswer, true) };
  const act = { by, remark: remarks.fails };
  return { sentence: steps.fails(by.name, error), act, entry, message: answer(messages.error, true) };
}
