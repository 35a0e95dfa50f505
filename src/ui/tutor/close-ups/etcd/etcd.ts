/** The close-up of etcd: who leads, who can vote, and the end of each member's log. */
import { type EtcdCluster, etcdClusterOf, reachOf } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import type { RaftEntry, UserWrite } from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Statement } from '../frame.ts';
import type { CloseUpWords } from '../words.ts';
import type { EtcdCloseUp } from './data.ts';
import { entriesOf, heldOf } from './entries.ts';
import { type Act, favouriteOf, memberOf, votesOf, wiresOf } from './members.ts';
import type { EtcdWords } from './words.ts';

/** A step of a replay, and the parts of the picture that it lights. */
export interface Step {
  readonly sentence: string;
  readonly act?: Act;
  readonly entry?: RaftEntry | undefined;
}

export function etcdCloseUp(state: KernelState, host: string, { etcd: words }: CloseUpWords): EtcdCloseUp {
  const cluster = etcdClusterOf(state, [host]);
  return cluster ? pictureOfCluster(cluster, [], words) : pictureWithoutData(host, words);
}

/** @param writes  the user's, newest first */
export function pictureOfCluster(
  cluster: EtcdCluster,
  writes: readonly UserWrite[],
  words: EtcdWords,
  step?: Step,
): EtcdCloseUp {
  const { seats, leader, able, voters, needed, committed, revision, compactRevision } = cluster;
  const health = able < needed ? 'broken' : able < voters ? 'warning' : 'good';
  const wires = wiresOf(cluster);
  const cuts = wires.flatMap(({ from, to, state }) =>
    state === 'cut' ? `${seats[from]?.name} – ${seats[to]?.name}` : [],
  );
  const compacted = compactRevision > 0 ? [words.compacted(compactRevision)] : [];
  const picture: Omit<EtcdCloseUp, 'spoken'> = {
    of: 'etcd',
    title: `etcd · ${words.term(leader?.term ?? Math.max(...seats.map(({ term }) => term)))}`,
    headline: headlineOf(cluster, health, words),
    notes: cuts.length > 0 ? [{ health: 'broken', text: words.cut(cuts.join(', ')) }] : [],
    links: [],
    members: seats.map((seat) => memberOf(seat, cluster, step?.act, words)),
    wires,
    majority: {
      health,
      text: words.canVote(able, voters),
      rule: words.needs(needed),
      brief: words.quorum(able, needed),
    },
    obstacle: obstacleOf(cluster, words) ?? staleClientsOf(cluster, words),
    committed,
    entries: entriesOf(cluster, writes, step?.entry, words),
    held: writes[0] && heldOf(writes[0], cluster, words),
    store: [words.revision(revision), ...compacted, words.clusterId(cluster.id)],
    legend: words.legend,
  };
  return { ...picture, spoken: [...spokenOf(picture, words), ...compacted] };
}

export function pictureWithoutData(host: string, words: EtcdWords): EtcdCloseUp {
  return {
    of: 'etcd',
    title: 'etcd',
    headline: { health: 'off', text: words.noData(host) },
    spoken: [],
    notes: [],
    links: [],
    members: [],
    wires: [],
    majority: { health: 'off', text: '', rule: '', brief: '' },
    obstacle: undefined,
    committed: 0,
    entries: [],
    held: undefined,
    store: [],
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

function staleClientsOf({ clientsAhead }: EtcdCluster, words: EtcdWords): Statement | undefined {
  const { count = 0, seen = 0 } = clientsAhead ?? {};
  return count === 0 ? undefined : { health: 'warning', text: words.clientsAhead(count, seen) };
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

/** Leaves out how far a member is behind, which changes every second. */
function spokenOf(
  { members, majority, obstacle, held, entries }: Omit<EtcdCloseUp, 'spoken'>,
  words: EtcdWords,
): string[] {
  const [entry] = entries;
  return [
    ...members.map(
      ({ name, role, remark }) => `${name}: ${role}${remark.health === 'warning' ? '' : `, ${remark.text}`}`,
    ),
    `${majority.text}; ${majority.rule}`,
    obstacle?.text,
    held && `${held.what}: ${held.status}`,
    entry && `${words.entry(entry.index)}, ${entry.what}: ${entry.status}`,
  ].flatMap((sentence) => (sentence ? `${sentence}.` : []));
}
