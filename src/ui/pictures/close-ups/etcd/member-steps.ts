/** The steps in which a member stops, is cut off, returns and catches up. */
import {
  areLinked,
  type EtcdCluster,
  logEntryAt,
  type Seat,
} from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import type { Step } from './etcd.ts';
import { isCut, isolationOf } from './members.ts';
import type { EtcdWords } from './words.ts';

export function followMembers(start: EtcdCluster | undefined, words: EtcdWords) {
  /** The cluster as it was when its links were last compared. */
  let linked = start;
  /** Ids of the members that have missed entries. */
  const lagging = new Set<string>();
  /** @param isTyping  the command is about to change more */
  return (before: EtcdCluster, cluster: EtcdCluster, isTyping: boolean): Step[] => {
    if (before.id !== cluster.id) return [{ sentence: words.steps.newCluster(cluster.revision) }];
    const found = isTyping || !linked ? [] : linkSteps(linked, cluster, words);
    if (!isTyping) linked = cluster;
    for (const seat of cluster.seats) {
      const was = before.seats.find(({ id }) => id === seat.id);
      if (!was) continue;
      const isAway = !before.leader || !areLinked(was, before.leader);
      if (isAway && was.agreed < before.committed) lagging.add(seat.id);
      const fromLeader = (label: string) => cluster.leader && { label, from: cluster.leader, to: [seat] };
      if (was.isUp !== seat.isUp) {
        const others = cluster.seats.filter((other) => other !== seat);
        const message = was.role === 'leader' ? { label: words.messages.heartbeat, from: seat, to: others } : undefined;
        found.push({ sentence: lifeSentence(was, seat, cluster, words), act: { by: seat }, message });
      } else if (was.agreed < was.last && seat.agreed === seat.last && seat.agreed > was.agreed) {
        lagging.delete(seat.id);
        const act = { by: seat, remark: words.remarks.replaces };
        found.push({
          sentence: words.steps.replaces(seat.name, was.last - was.agreed),
          act,
          entry: logEntryAt(seat, was.agreed + 1),
          message: fromLeader(rangeOf(was.agreed + 1, seat.last)),
        });
      } else if (seat.agreed >= cluster.committed && lagging.delete(seat.id) && seat.last > was.last) {
        const isSnapshot = seat.offset > was.last;
        found.push({
          sentence: (isSnapshot ? words.steps.getsSnapshot : words.steps.catchesUp)(seat.name),
          act: { by: seat, remark: words.remarks.catchesUp },
          message: fromLeader(isSnapshot ? words.messages.snapshot : rangeOf(was.last + 1, seat.last)),
        });
      }
    }
    return found;
  };
}

function rangeOf(first: number, last: number): string {
  return first < last ? `${first}–${last}` : `${last}`;
}

function lifeSentence(was: Seat, seat: Seat, { committed, seats }: EtcdCluster, { steps }: EtcdWords): string {
  const { name, role } = seat;
  if (seat.isUp) {
    if (was.role === 'frozen') return role === 'leader' ? steps.wakesAsLeader(name) : steps.wakes(name);
    return was.last === 0 || seat.last < was.last
      ? steps.startsAnew(name)
      : steps.starts(name, Math.max(0, committed - seat.agreed));
  }
  if (was.role === 'leader' && seats.some(({ isUp }) => isUp)) return steps.leaderSilent(name);
  if (role === 'frozen') return steps.freezes(name);
  return seat.last === 0 ? steps.stopsWithoutData(name) : steps.stops(name);
}

function linkSteps(before: EtcdCluster, cluster: EtcdCluster, { steps }: EtcdWords): Step[] {
  const pairs = cluster.seats.flatMap((seat) => {
    const was = before.seats.find(({ id }) => id === seat.id);
    return was?.isUp && seat.isUp ? { was, seat } : [];
  });
  const broken = pairs.flatMap((a) =>
    pairs.filter((b) => areLinked(a.was, b.was) && isCut(a.seat, b.seat)).map((b) => [a.seat, b.seat] as const),
  );
  for (const [by] of broken) {
    const isolation = isolationOf(by, cluster);
    if (isolation) return [{ sentence: steps.isolated[isolation](by.name), act: { by } }];
  }
  const [by, other] = broken[0] ?? [];
  if (by && other) return [{ sentence: steps.separated(by.name, other.name), act: { by } }];
  const back = pairs.find(
    ({ was, seat }) =>
      isolationOf(was, before) && pairs.some((peer) => peer.seat !== seat && areLinked(seat, peer.seat)),
  )?.seat;
  return back
    ? [{ sentence: steps.reconnects(back.name), act: { by: back }, entry: logEntryAt(back, back.agreed + 1) }]
    : [];
}
