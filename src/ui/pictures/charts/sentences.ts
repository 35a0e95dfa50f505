/** The sentence for each step of a chart's replay. */

import { text } from '../../../sim/lib/fields.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { TracedEvent } from '../mechanism/mechanism.ts';
import { stateOf, type Token } from './chart.ts';
import type { Machine } from './graph.ts';
import { runnerOf } from './headline.ts';
import { causeOf } from './reduce.ts';
import { chartWords } from './words.ts';

interface Move {
  readonly actor: Token;
  readonly from: string;
  readonly to: string;
  /** The other members of etcd. */
  readonly others: readonly Token[];
  readonly event: TracedEvent['row']['event'] | undefined;
}

export function conditionSentence(before: Token, token: Token, program: string, language: Language): string {
  const { changes, copy, election } = chartWords[language];
  const { condition, host = '', name, runner } = token;
  const who = runner || condition === 'off' ? runnerOf(token) : copy(program, name);
  if (condition === 'running') return `${who} ${before.condition === 'frozen' ? changes.thawed : changes.running}.`;
  if (before.condition === 'off') return `${host} ${changes.on}.`;
  if (before.ballot && stateOf(before) === 'leader') return election.leaderGone(name, changes[condition]);
  return before.ballot && stateOf(before) === 'follower'
    ? election.followerGone(name, changes[condition])
    : `${who} ${changes[condition]}.`;
}

export function moveSentence(machine: Machine, move: Move, language: Language): string {
  const { actor, from, to } = move;
  const words = chartWords[language];
  return (
    electionSentence(move, language) ??
    words.moves[`${machine.machine} ${from} ${to}`]?.(actor.name) ??
    words.move(actor.name, to, causeOf(machine, from, to, language))
  );
}

function electionSentence(move: Move, language: Language): string | undefined {
  const {
    actor: { ballot, name },
    event,
    from,
    others,
    to,
  } = move;
  const words = chartWords[language].election;
  if (!ballot) return undefined;
  if (to === 'leader') return ballot.voters === 1 ? words.alone(name) : words.wins(name, ballot);
  if (to === 'candidate') {
    if (event?.type === 'MsgTimeoutNow') return words.handsOver(senderOf(move)?.name ?? 'etcd', name);
    if (from === 'follower' && ballot.voters === 1) return words.needsNoWait(name);
    return from === 'preCandidate' ? words.campaigns(name, ballot) : words.skipsPreVote(name, ballot);
  }
  if (to === 'preCandidate') {
    if (from === 'candidate') return words.undecided(name, ballot);
    if (ballot.voters === 1) return words.needsNoWait(name);
    const states = others.filter(({ condition }) => condition === 'running').map(stateOf);
    const isFirst = states.length > 0 && states.every((state) => state === 'follower');
    return (isFirst ? words.timesOutFirst : words.timesOut)(name, ballot);
  }
  if (to !== 'follower') return undefined;
  if (!['preCandidate', 'candidate', 'leader'].includes(from)) return words.joins(name);
  if (from === 'leader') return event?.type === 'HEARTBEAT' ? words.stepsDown(name) : words.deposed(name, ballot);
  const leader = others.find((other) => other.ballot?.id === ballot.lead);
  return leader ? words.follows(name, leader.name) : words.givesUp(name);
}

function senderOf({ event, others }: Move): Token | undefined {
  return others.find(({ ballot }) => ballot && ballot.id === text(event, 'from'));
}

/** The answer of another member that lets an election go on. That member stays in its state. */
export function supportFor(move: Move, language: Language): { actor: Token; sentence: string } | undefined {
  const {
    actor: { ballot, name },
    event,
    others,
    to,
  } = move;
  const words = chartWords[language].election;
  if (to === 'candidate' && event?.type === 'MsgPreVoteResp') {
    const actor = senderOf(move);
    return actor && { actor, sentence: words.wouldVote(actor.name, name) };
  }
  if (to !== 'leader' || !ballot) return undefined;
  const actor =
    senderOf(move) ?? others.find((other) => other.ballot?.vote === ballot.id && other.ballot.term === ballot.term);
  return actor && { actor, sentence: words.votes(actor.name, name) };
}

/** A member without a majority repeats its pre-vote, and never leaves its state. */
export function endlessRounds(tokens: readonly Token[], language: Language): string | undefined {
  const lonely = tokens.find((token) => token.condition === 'running' && stateOf(token) === 'preCandidate');
  return lonely?.ballot && chartWords[language].election.keepsAsking(lonely.name, lonely.ballot);
}
