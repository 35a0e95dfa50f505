/** The close-up of etcd: who leads, who can vote, and the end of each member's log. */

import { type EtcdCluster, etcdClusterOf, reachOf } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import type { RaftEntry, UserWrite } from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Statement } from '../frame.ts';
import type { EtcdCloseUp, Majority } from './data.ts';
import { entriesOf, heldOf } from './entries.ts';
import { type Act, favouriteOf, memberOf, votesOf, wiresOf } from './members.ts';
import { type Message, moveOf } from './messages.ts';
import { revisionsOf, spokenRevisions } from './revisions.ts';
import type { EtcdWords } from './words.ts';
import { etcdWords } from './words.ts';

/** A step of a replay, and the parts of the picture that it lights. */
export interface Step {
  readonly sentence: string;
  readonly act?: Act;
  readonly entry?: RaftEntry | undefined;
  /** Without one, the step shows the heartbeat, the call for votes or the write that is under way. */
  readonly message?: Message | undefined;
  /** What the majority is counted in, if not in connected members. */
  readonly tally?: { readonly of: 'copies' | 'votes'; readonly count: number };
}

export function etcdCloseUp(state: KernelState, host: string, language: Language): EtcdCloseUp {
  const words = etcdWords[language];
  const cluster = etcdClusterOf(state, [host]);
  return cluster ? pictureOfCluster(cluster, undefined, words) : pictureWithoutData(host, words);
}

/** @param writes  the user's, newest first; undefined to name everybody's changes */
export function pictureOfCluster(
  cluster: EtcdCluster,
  writes: readonly UserWrite[] | undefined,
  words: EtcdWords,
  step?: Step,
): EtcdCloseUp {
  const { seats, leader, able, voters, needed, committed } = cluster;
  const health = able < needed ? 'broken' : able < voters ? 'warning' : 'good';
  const wires = wiresOf(cluster);
  const cuts = wires.flatMap(({ from, to, state }) =>
    state === 'cut' ? `${seats[from]?.name} – ${seats[to]?.name}` : [],
  );
  const picture: Omit<EtcdCloseUp, 'spoken'> = {
    of: 'etcd',
    topic: 'log',
    title: `etcd · ${words.term(leader?.term ?? Math.max(...seats.map(({ term }) => term)))}`,
    headline: headlineOf(cluster, health, words),
    notes: cuts.length > 0 ? [{ health: 'broken', text: words.cut(cuts.join(', ')) }] : [],
    links: [],
    members: seats.map((seat) => memberOf(seat, cluster, step?.act, words)),
    wires,
    majority: majorityOf(cluster, health, step, words),
    obstacle: obstacleOf(cluster, words),
    committed,
    entries: entriesOf(cluster, writes, step?.entry, words),
    held: writes?.[0] && heldOf(writes[0], cluster, words),
    revisions: revisionsOf(cluster, undefined, words),
    places: words.places,
    move: step && moveOf(step, cluster, words),
    legend: words.legend,
  };
  return { ...picture, spoken: spokenOf(picture, words) };
}

/** For a lesson that has not introduced elections yet. Terms and timers stay while a member is in trouble, because they explain it. */
export function withoutTerms(picture: EtcdCloseUp, words: EtcdWords): EtcdCloseUp {
  const { headline, members, entries } = picture;
  const leader = members.find(({ isLeader }) => isLeader);
  if (!leader || headline.health !== 'good') return picture;
  return {
    ...picture,
    title: 'etcd',
    headline: { ...headline, text: words.leadsAll(leader.name, members.length) },
    members: members.map((member) => ({ ...member, term: '', vote: '', timer: undefined })),
    entries: entries.map((entry) => ({ ...entry, term: '' })),
  };
}

export function pictureWithoutData(host: string, words: EtcdWords): EtcdCloseUp {
  return {
    of: 'etcd',
    topic: 'log',
    title: 'etcd',
    headline: { health: 'off', text: words.noData(host) },
    spoken: [],
    notes: [],
    links: [],
    members: [],
    wires: [],
    majority: { health: 'off', count: 0, needed: 0, voters: 0, text: '' },
    obstacle: undefined,
    committed: 0,
    entries: [],
    held: undefined,
    revisions: { title: '', spans: [], readers: [] },
    places: words.places,
    legend: words.legend,
  };
}

export function obstacleOf(
  { seats, leader, able, needed, alarm }: EtcdCluster,
  { obstacles }: EtcdWords,
): Statement | undefined {
  if (!seats.some(({ isUp }) => isUp)) return { health: 'broken', text: obstacles.nobody };
  if (able < needed) return { health: 'broken', text: obstacles.noMajority };
  if (!leader) return { health: 'working', text: obstacles.noLeader };
  if (reachOf(leader, seats) < needed) return { health: 'warning', text: obstacles.leaderAlone };
  return alarm === undefined ? undefined : { health: 'broken', text: obstacles.alarm(alarm) };
}

function majorityOf(
  { able, committed, needed, voters }: EtcdCluster,
  health: Statement['health'],
  step: Step | undefined,
  words: EtcdWords,
): Majority {
  if (!step?.tally) return { health, count: able, needed, voters, text: words.tallies.connected(able, needed) };
  const { count, of } = step.tally;
  // Copies count only once the leader has heard of them.
  const isReached = of === 'copies' ? (step.entry?.index ?? 0) <= committed : count >= needed;
  return { health: isReached ? 'good' : 'warning', count, needed, voters, text: words.tallies[of](count, needed) };
}

function headlineOf(cluster: EtcdCluster, health: Statement['health'], words: EtcdWords): Statement {
  const { seats, leader, able, voters, needed, alarm } = cluster;
  if (leader) {
    const reach = reachOf(leader, seats);
    if (reach < needed) return { health: 'broken', text: words.leadsAlone(leader.name, reach, voters) };
    if (alarm !== undefined) return { health: 'broken', text: words.leadsWithAlarm(leader.name, alarm) };
    return { health, text: words.leads(leader.name, leader.term, able, voters) };
  }
  if (able < needed) return { health, text: words.noLeader(able, voters) };
  const first = favouriteOf(cluster);
  return { health: 'working', text: first ? words.campaigns(first.name, votesOf(first), needed) : words.waits };
}

/** Leaves out how far a member is behind and the present revision, which change every second. */
function spokenOf(
  { members, majority, obstacle, held, entries, revisions }: Omit<EtcdCloseUp, 'spoken'>,
  words: EtcdWords,
): string[] {
  const entry = entries.find(({ isFiller }) => !isFiller);
  return [
    ...members.map(
      ({ name, role, remark }) => `${name}: ${role}${remark.health === 'warning' ? '' : `, ${remark.text}`}`,
    ),
    majority.text,
    obstacle?.text,
    ...spokenRevisions(revisions, words),
    held && `${held.what}: ${held.status}`,
    entry && `${words.entry(entry.index)}, ${entry.what}: ${entry.status}`,
  ].flatMap((sentence) => (sentence ? `${sentence}.` : []));
}
