/** The message that travels in a step of a replay. */
import type { EtcdCluster, Seat } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import type { RaftEntry } from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import { entryWords } from '../../../../sim/cluster/observe/raft.ts';
import { shortened } from '../../../words/shortened.ts';
import type { Move, Stop } from '../frame.ts';
import type { EtcdCloseUp } from './data.ts';
import { type Act, favouriteOf, isCandidate } from './members.ts';
import type { EtcdWords } from './words.ts';

type Party = Seat | keyof EtcdCloseUp['places'];

export interface Message {
  readonly label: string;
  readonly from: Party;
  readonly to: readonly Party[];
  /** Between members, this follows from their links. */
  readonly isLost?: boolean;
}

const longestLabel = 14;

/** `584 hello` */
export function labelOfEntry(entry: RaftEntry): string {
  const name = /[^/ ]*$/.exec(entryWords(entry))?.[0] ?? '';
  return `${entry.index} ${shortened(name, longestLabel - `${entry.index} `.length)}`.trim();
}

/** A message is drawn on the ways where it arrives. If there are none, it is drawn as lost. */
export function moveOf(
  step: { readonly act?: Act; readonly message?: Message | undefined },
  cluster: EtcdCluster,
  words: EtcdWords,
): Move {
  const actor = step.act?.by;
  const message =
    [step.message, routineMessage(actor, cluster, words)].find((each) => each?.to.length) ??
    routineWrite(actor, cluster, words);
  const { label, from, to } = message;
  const reached = to.filter(
    (each) => typeof from === 'string' || typeof each === 'string' || from.sendsTo.includes(each.name),
  );
  const stopOf = (party: Party): Stop =>
    typeof party === 'string' ? { key: party, name: words.places[party] } : { key: party.name, name: party.name };
  const isLost = message.isLost === true || reached.length === 0;
  return { label, from: stopOf(from), to: (isLost ? to : reached).map(stopOf), isLost };
}

/** A candidate keeps asking for votes, and a leader keeps sending heartbeats. */
function routineMessage(actor: Seat | undefined, cluster: EtcdCluster, { messages }: EtcdWords): Message | undefined {
  const { leader, seats } = cluster;
  const isOwn = actor && (isCandidate(actor) || actor.role === 'leader');
  const from = isOwn ? actor : (leader ?? favouriteOf(cluster));
  if (!from) return undefined;
  const to = actor && !isOwn ? [actor] : seats.filter(({ id }) => id !== from.id);
  if (from.role === 'leader') return { label: messages.heartbeat, from, to };
  return {
    label: from.role === 'candidate' ? messages.vote : messages.preVote,
    from,
    to: to.filter(({ isVoter }) => isVoter),
  };
}

/** While no member sends anything, the API server still tries to write, because the control plane keeps renewing its leases. */
function routineWrite(actor: Seat | undefined, { leader, seats }: EtcdCluster, { messages }: EtcdWords): Message {
  const to = actor ? [actor] : seats.slice(0, 1);
  return { label: messages.write, from: 'client', to, isLost: !leader || !to.every(({ isUp }) => isUp) };
}
