/** Chooses the entries of the log that the picture names. */
import { type EtcdCluster, logEntryAt } from '../../../../sim/cluster/observe/close-ups/etcd-members.ts';
import {
  heldWrite,
  indexOfLog,
  isEntryOf,
  type RaftEntry,
  type UserWrite,
} from '../../../../sim/cluster/observe/close-ups/etcd-writes.ts';
import { entryWords } from '../../../../sim/cluster/observe/raft.ts';
import type { Caption, LogEntry } from './data.ts';
import type { EtcdWords } from './words.ts';

const mostChanges = 20;
const changesSearched = 150;
const mostFillers = 12;

/**
 * The user's last write, conflicts, the start of a later term, and the user's earlier writes.
 * @param writes  without them, the last changes take their place
 * @param lit     the entry that a replay's step is about
 */
export function entriesOf(
  cluster: EtcdCluster,
  writes: readonly UserWrite[] | undefined,
  lit: RaftEntry | undefined,
  words: EtcdWords,
): LogEntry[] {
  const { seats, newest } = cluster;
  const { changes, opening } = indexOfLog(newest);
  const [latest, ...earlier] = writes?.flatMap((write) => entryOf(write, cluster) ?? []) ?? lastChanges(changes);
  const conflicts = seats.map((seat) => logEntryAt(seat, seat.agreed + 1));
  const oldest = earlier.at(-1) ?? latest ?? changes.at(-1);
  const election = opening && opening.index > (oldest?.index ?? 0) ? opening : undefined;
  const notable = [...new Set([lit, latest, ...conflicts, election, ...earlier])].flatMap((entry) => entry ?? []);
  const first = notable.length > 0 ? Math.min(...notable.map(({ index }) => index)) : cluster.committed + 1;
  const fillers = Array.from({ length: mostFillers }, (_, at) => logEntryAt(newest, first - 1 - at) ?? []).flat();
  return [...notable, ...fillers].map((entry, at) => ({
    index: entry.index,
    term: words.termOfEntry(entry.term),
    what: entryWords(entry) || (entry === opening ? words.opensTerm(entry.term) : words.empty),
    isFiller: at >= notable.length,
    ...standingOf(entry, cluster, words),
  }));
}

/** Newest first, and only the last of repeated writes. */
function lastChanges(changes: readonly RaftEntry[]): RaftEntry[] {
  const distinct = new Map(changes.slice(-changesSearched).map((entry) => [entryWords(entry), entry]));
  return [...distinct.values()].sort((a, b) => b.index - a.index).slice(0, mostChanges);
}

/** The newest entry that matches a write. It may be only in the log of a deposed leader. */
function entryOf(write: UserWrite, { newest, seats }: EtcdCluster): RaftEntry | undefined {
  return [newest, ...seats.filter(({ agreed, last }) => agreed < last)]
    .flatMap(
      (seat) =>
        indexOfLog(seat)
          .byTarget.get(write.target)
          ?.findLast((entry) => isEntryOf(write, entry)) ?? [],
    )
    .sort((a, b) => b.term - a.term || b.index - a.index)[0];
}

export function heldOf(write: UserWrite, cluster: EtcdCluster, words: EtcdWords): Caption | undefined {
  const entry = entryOf(write, cluster);
  for (const seat of cluster.seats) {
    const what = heldWrite(write, seat, entry);
    const status = seat.follows === undefined ? words.heldWithoutLeader : words.held;
    if (what !== undefined) return { what, state: 'absent', status: status(seat.name) };
  }
  return undefined;
}

function standingOf(
  { index, term }: RaftEntry,
  cluster: EtcdCluster,
  words: EtcdWords,
): Pick<Caption, 'state' | 'status'> {
  const { seats, newest, committed, voters, needed } = cluster;
  if (index > newest.offset && logEntryAt(newest, index)?.term !== term)
    return { state: 'conflict', status: words.neverCommitted };
  const copies = seats.filter(({ isVoter, agreed }) => isVoter && agreed >= index).length;
  return index <= committed
    ? { state: 'committed', status: words.committedOn(copies, voters) }
    : { state: 'written', status: words.writtenOn(copies, voters, needed) };
}
