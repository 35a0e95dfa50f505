/** The steps in which a member loses the lead, hands it over, or wins it. */
import {
  areLinked,
  type EtcdCluster,
  reachOf,
  type Seat,
} from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { at } from '../../../../sim/lib/fields.ts';
import type { TracedEvent } from '../../mechanism/mechanism.ts';
import type { Step } from './etcd.ts';
import type { EtcdWords } from './words.ts';

export function electionSteps(
  before: EtcdCluster,
  cluster: EtcdCluster,
  event: TracedEvent | undefined,
  words: EtcdWords,
): Step[] {
  const seat = cluster.seats.find(({ process }) => process === event?.row.to);
  const was = before.seats.find(({ id }) => id === seat?.id);
  if (!event || !seat?.isUp || !was?.isUp) return [];
  const step = messageStep(was, seat, cluster, event, words) ?? roleStep(was, seat, cluster, words);
  return step ? [step] : [];
}

function messageStep(
  was: Seat,
  by: Seat,
  { seats, leader, needed }: EtcdCluster,
  { row }: TracedEvent,
  words: EtcdWords,
): Step | undefined {
  const { steps, messages } = words;
  const named = (wanted: string) => seats.filter((seat) => seat.name === wanted);
  const { name, successor, vote, term } = by;
  if (successor !== undefined && was.successor === undefined) {
    const sentence = row.event.type === 'SIGTERM' ? steps.handsOver : steps.moves;
    return {
      sentence: sentence(name, successor),
      act: { by, to: successor },
      message: { label: messages.takeOver, from: by, to: named(successor) },
    };
  }
  if (row.event.type === 'MsgTimeoutNow' && by.role === 'candidate')
    return { sentence: steps.takesOver(name, term), act: { by }, tally: { of: 'votes', count: 1 } };
  if (vote !== '' && vote !== name && (vote !== was.vote || term !== was.term)) {
    const given = seats.filter((seat) => seat.term === term && seat.vote === vote).length;
    if (given <= needed)
      return {
        sentence: steps.votes(name, vote),
        act: { by, to: vote, remark: words.votedFor(vote) },
        message: { label: messages.yes, from: by, to: named(vote) },
        // This vote is still on its way.
        tally: { of: 'votes', count: given - 1 },
      };
  }
  if (leader || row.event.type !== 'MsgPreVoteResp' || at(row.event, 'reject') !== true) return undefined;
  const voter = seats.find(({ process }) => process === row.from);
  if (!voter || voter.agreed <= by.agreed) return undefined;
  return {
    sentence: steps.refusesVote(voter.name, name),
    act: { by: voter, to: name, remark: words.remarks.refuses },
    message: { label: messages.no, from: voter, to: [by] },
  };
}

function roleStep(
  was: Seat,
  by: Seat,
  { seats, leader, needed, voters }: EtcdCluster,
  { steps, remarks, messages }: EtcdWords,
): Step | undefined {
  const { name, role, term } = by;
  const act = { by };
  if (role === was.role) return undefined;
  if (role === 'leader')
    return {
      sentence: steps.wins(name, needed, voters, term),
      act,
      entry: by.entries.at(-1),
      tally: { of: 'votes', count: needed },
    };
  if (voters === 1 && was.role !== 'leader') return undefined;
  if (role === 'candidate')
    return {
      sentence: (was.role === 'preCandidate' ? steps.campaigns : steps.campaignsAtOnce)(name, term),
      act,
      tally: { of: 'votes', count: 1 },
    };
  if (role === 'preCandidate') {
    const asks = { by, remark: remarks.asks, hasTimedOut: true };
    if (was.follows !== undefined) return { sentence: steps.timesOut(name, was.timeoutUs), act: asks };
    if (leader) return undefined;
    return { sentence: (reachOf(by, seats) < needed ? steps.asksInVain : steps.asks)(name), act: asks };
  }
  if (was.role !== 'leader' || was.successor !== undefined) return undefined;
  if (term > was.term) return { sentence: steps.deposed(name, term), act };
  const silent = seats.filter((other) => !areLinked(by, other));
  const message = { label: messages.heartbeat, from: by, to: silent, isLost: true };
  return { sentence: steps.stepsDown(name), act, message };
}
