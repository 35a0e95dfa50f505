/**
 * Deposes several leaders in a row. Each is cut off while it still accepts writes, and returns just as its successor is cut off, so the logs
 * diverge and the next election has to choose between them. Independent random faults almost never form this sequence.
 */
import { endOf } from '../../../../sim/k8s/etcd/raft/invariants.ts';
import { nextFloat, nextInt, type RandomStream } from '../../../../sim/kernel/random.ts';
import { SECOND, type Us } from '../../../../sim/lib/units.ts';
import { askMember, askOnce, type Clients } from './clients.ts';
import { cutOff, type Heal, injectFault } from './faults.ts';
import { type Members, raftOf } from './members.ts';

export interface LeaderChanges {
  readonly members: Members;
  readonly clients: Clients;
  readonly random: RandomStream;
  /** Runs the cluster for this long, or until `isDone`. */
  readonly wait: (durationUs: Us, isDone?: () => boolean) => void;
  readonly log: (line: string) => void;
}

/** Enough for an election with a split vote. */
const ELECTION_US = 5 * SECOND;

/** Leaves no fault behind. */
export function changeLeaders(changes: LeaderChanges): void {
  const { members, random, wait, log } = changes;
  const machines = members.hosts.map((host) => members.kernel.state.hosts.get(host)!);
  const usualFsyncUs = machines.map(({ fsyncUs }) => fsyncUs);
  // With unequal disks, a follower may acknowledge a new leader's first entry before the leader has written it.
  for (const machine of machines) machine.fsyncUs = nextInt(random, 500, 40_000);
  wait(ELECTION_US, () => leaderAfter(members, 0) !== undefined);
  let heal: Heal | undefined;
  for (let left = nextInt(random, 2, 5); left > 0 && members.broken.length === 0; left--) {
    const leader = leaderAfter(members, 0);
    if (leader === undefined) break;
    heal?.();
    heal = depose(changes, leader);
  }
  heal?.();
  for (const [i, machine] of machines.entries()) machine.fsyncUs = usualFsyncUs[i]!;
  log('the changes of leader are over');
}

interface Leader {
  readonly host: string;
  readonly term: number;
}

/** The leader with the highest term above `term`. */
function leaderAfter(members: Members, term: number): Leader | undefined {
  let newest: Leader | undefined;
  for (const host of members.hosts) {
    const raft = raftOf(members, host);
    if (raft?.role === 'leader' && raft.term > (newest?.term ?? term)) newest = { host, term: raft.term };
  }
  return newest;
}

function hasUncommitted(members: Members, host: string): boolean {
  const log = raftOf(members, host)?.log;
  return log !== undefined && endOf(log).index > log.committed;
}

/** Cuts a leader off, and waits for its successor. @returns the function that lets it return */
function depose({ members, clients, random, wait, log }: LeaderChanges, { host, term }: Leader): Heal {
  // The successor often inherits this write without knowing that it is committed.
  askOnce(clients, host, 'put');
  wait(200_000, () => members.hosts.some((other) => other !== host && hasUncommitted(members, other)));
  const reconnect = cutOff(members, [host]);
  const writes = nextInt(random, 0, 12);
  log(`cut off ${host}, the leader of term ${term}, and send it ${writes} writes`);
  // No client reads this key: many writes with an unknown result would make the check of linearizability slow.
  for (let i = 0; i < writes; i++) askMember(members, host, { method: 'Put', key: 'burst', value: `${term}/${i}` });
  wait(nextInt(random, 50_000, 200_000));
  // A paused leader misses its quorum checks, so it still believes that it leads when it continues.
  const fault = (['pause', 'pause', 'kill', undefined] as const)[nextInt(random, 0, 4)];
  const revive = fault === undefined ? undefined : injectFault(members, random, fault, host);
  if (revive !== undefined) log(`${fault} ${host}`);
  wait(ELECTION_US, () => leaderAfter(members, term) !== undefined);
  const successor = leaderAfter(members, term);
  // Some successors are deposed at once, before they have committed anything.
  const mayCommit = successor !== undefined && nextFloat(random) < 0.7;
  if (mayCommit) {
    askOnce(clients, successor.host, 'put');
    wait(nextInt(random, 100_000, 500_000));
  }
  revive?.();
  if (revive !== undefined) log(`heal ${fault}`);
  if (mayCommit) {
    askOnce(clients, host, 'get');
    wait(nextInt(random, 20_000, 150_000));
  }
  return reconnect;
}
