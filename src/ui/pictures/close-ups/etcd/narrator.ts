/** Tells what a command does to etcd, by comparing the members before and after each of their events. */
import { areLinked, type EtcdCluster, reachOf } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import { userWritesIn } from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, TracedEvent } from '../../mechanism/mechanism.ts';
import type { EtcdCloseUp } from './data.ts';
import { electionSteps } from './election-steps.ts';
import type { Step } from './etcd.ts';
import { followMembers } from './member-steps.ts';
import { isCandidate } from './members.ts';
import type { EtcdWords } from './words.ts';
import { followWrite } from './write-steps.ts';

export interface Viewer {
  readonly state: KernelState;
  readonly words: EtcdWords;
  read(): EtcdCluster | undefined;
  draw(cluster: EtcdCluster | undefined, step?: Step): EtcdCloseUp;
}

/** How long it can take until a machine has booted, the kubelet has read a manifest, a leader is elected, and a peer is dialled again. */
const waitsUs = { boot: 60 * SECOND, manifest: 25 * SECOND, election: 10 * SECOND, dial: 3 * SECOND };
/** Firewall rules that follow each other this closely make one step. */
const togetherUs = 0.3 * SECOND;

export function createNarrator({ state, words, read, draw }: Viewer, change: Change): Narrator<EtcdCloseUp> {
  let cluster = read();
  /** During a restore there may be no data for a while. */
  let lastKnown = cluster;
  let processes = state.processes.size;
  const [write] = userWritesIn(change.inputs, 1);
  const writing = write && followWrite(write, words);
  const memberSteps = followMembers(cluster, words);
  const firstWaitUs = firstWaitOf(change, cluster);
  /** An election without a majority repeats itself for ever, and is told once. */
  const told = new Set<string>();
  const stills = (steps: readonly Step[]) =>
    steps.map((step) => ({ sentence: step.sentence, picture: draw(cluster, step) }));
  const matters = (event: TracedEvent) =>
    processes !== state.processes.size ||
    writing?.isEndedBy(event) ||
    (state.processes.get(event.row.to)?.program === 'etcd' && !isIdle(event));
  return {
    after(event) {
      if ((!writing && firstWaitUs === 0) || (event && !matters(event))) return [];
      const before = lastKnown;
      cluster = read();
      lastKnown = cluster ?? before;
      processes = state.processes.size;
      if (!before || !cluster) return [];
      const isTyping = change.inputs.some(
        ({ at, input }) => input.type !== 'request' && at >= state.now && at < state.now + togetherUs,
      );
      const changes = [...memberSteps(before, cluster, isTyping), ...electionSteps(before, cluster, event, words)];
      const fresh = firstWaitUs > 0 || writing?.isOpen() ? changes.filter(({ sentence }) => !told.has(sentence)) : [];
      for (const { sentence } of fresh) told.add(sentence);
      return stills([...fresh, ...((event && writing?.after(before, cluster, event)) ?? [])]);
    },
    patienceUs() {
      if (writing?.isOpen()) return waitsUs.election;
      if (told.size === 0) return firstWaitUs;
      return cluster && isSettled(cluster) ? SECOND : waitsUs.election;
    },
    end() {
      cluster = read();
      if (!cluster) return [];
      return stills(told.size > 0 ? [{ sentence: outcomeOf(cluster, words) }] : (writing?.end(cluster) ?? []));
    },
  };
}

function isIdle({ row, before, after }: TracedEvent): boolean {
  return before === after && /^Msg(Heartbeat|ReadIndex)/.test(row.event.type);
}

/** @returns how long the first effect on the members may take; 0 if the command has not touched their machines */
function firstWaitOf({ inputs, hosts }: Change, cluster: EtcdCluster | undefined): number {
  if (!cluster) return 0;
  const { seats } = cluster;
  const touched = seats.filter(({ host }) => hosts.includes(host));
  if (touched.length === 0) {
    const stops = inputs.some(({ input }) =>
      /^(MoveLeader|(Stop|Remove)(Container|PodSandbox))$/.test(text(input, 'body', 'method')),
    );
    return stops || inputs.some(({ input }) => input.type === 'fault') ? SECOND : 0;
  }
  const namesEtcd = inputs.some(({ input }) => /etcd/.test(text(input, 'path') + text(input, 'to')));
  const mayStart = namesEtcd || inputs.some(({ input }) => input.type === 'fault' || text(input, 'unit') !== '');
  if (mayStart && touched.some(({ isUp }) => !isUp)) return waitsUs.boot;
  if (namesEtcd) return waitsUs.manifest;
  return cluster.able < cluster.voters ? waitsUs.dial : SECOND;
}

/** Nothing more will happen by itself. */
function isSettled({ seats, leader, able, needed }: EtcdCluster): boolean {
  const running = seats.filter(({ isUp }) => isUp);
  if (running.some((seat) => seat.isNew && !running.every((other) => areLinked(seat, other)))) return false;
  if (!leader) return able < needed && running.every((seat) => isCandidate(seat) || !seat.isVoter);
  const hasAdapted = running.every(
    (seat) => (seat.follows === leader.name) === (seat === leader || leader.sendsTo.includes(seat.name)),
  );
  return (
    hasAdapted && reachOf(leader, seats) >= needed && running.every((seat) => seat === leader || seat.role !== 'leader')
  );
}

function outcomeOf(
  { seats, leader, able, voters, needed, alarm }: EtcdCluster,
  { steps, obstacles }: EtcdWords,
): string {
  if (!seats.some(({ isUp }) => isUp)) return steps.nobodyLeft;
  if (able < needed) return steps.stuck(able, voters);
  if (!leader || reachOf(leader, seats) < needed) return `${obstacles.noLeader}.`;
  return alarm === undefined ? steps.works(able, voters, able - needed) : `${obstacles.alarm(alarm)}.`;
}
