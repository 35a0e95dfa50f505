/**
 * Fuzzes etcd alone: random crashes, disks that lose unsynced writes, network partitions and membership changes, while clients check the
 * replies. Afterwards all faults are healed, and a leader must be elected soon and all members must have the same data.
 */
import type { EtcdDisk } from '../../../../sim/k8s/etcd/server-memory.ts';
import type { KernelEvent } from '../../../../sim/kernel/queue.ts';
import { nextFloat, nextInt, type RandomStream, randomStream } from '../../../../sim/kernel/random.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { SeedResult } from '../fuzzer.ts';
import { type Clients, checkHistories, createClients, handleClientEvent } from './clients.ts';
import { ETCD_FAULTS, type EtcdFault, type Heal, injectFault, manageMembers, newestDisk } from './faults.ts';
import { changeLeaders } from './leader-changes.ts';
import { checkLeases, createLeases, handleLeaseEvent, type Leases } from './leases.ts';
import { checkMembers, createMembers, diskOf, type Members, processOf } from './members.ts';
import { createWatchers, handleWatchEvent, type Watchers } from './watchers.ts';

export interface EtcdFuzzOptions {
  /** Only these faults; by default a random selection, and for some seeds quick changes of leader before them. */
  readonly faults?: readonly EtcdFault[] | undefined;
  readonly stormSeconds?: number | undefined;
  /** Called with the members before the start; tests use it to plant a bug. */
  readonly onStart?: ((members: Members) => void) | undefined;
  readonly log?: ((line: string) => void) | undefined;
}

interface FuzzRun {
  readonly members: Members;
  readonly random: RandomStream;
  readonly clients: Clients;
  readonly watchers: Watchers;
  readonly leases: Leases;
  readonly history: string[];
  readonly log: (line: string) => void;
}

const STORM_SECONDS = 25;
/** Ten election timeouts, plus the time until clients detect that a machine without power is gone. */
const PATIENCE_SECONDS = 10 + 45;

export function fuzzEtcdSeed(seed: number, options: EtcdFuzzOptions = {}): SeedResult {
  const run = begin(seed, options);
  const { members, history } = run;
  const { kernel, broken, reached } = members;
  let notConverged: string[] = [];
  try {
    notConverged = live(seed, run, options);
  } catch (error) {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    broken.push(`X: ${text.split('\n').slice(0, 4).join(' ')}`);
  }
  const repro = `k8s-descompuesto fuzz --etcd --seeds ${seed}..${seed}`;
  const found = [...new Set(broken)]
    .slice(0, 5)
    .map((text) => ({ invariant: text.slice(0, text.indexOf(':')), detail: text }));
  return {
    seed,
    repro,
    events: kernel.state.steps,
    simulatedSeconds: Math.round(kernel.state.now / SECOND),
    violations: found.map((violation) => ({ seed, at: kernel.state.now, repro, ...violation })),
    notConverged: found.length > 0 || members.hasLost ? [] : notConverged,
    reached: [...reached].sort(),
    history,
  };
}

function begin(seed: number, { onStart, log }: EtcdFuzzOptions): FuzzRun {
  const random = randomStream(seed, 'fuzz etcd');
  const listener = (event: KernelEvent) =>
    handleClientEvent(run.clients, event) ||
    handleWatchEvent(run.watchers, event) ||
    handleLeaseEvent(run.leases, event);
  const members = createMembers(seed, random, [1, 3, 3, 3, 5][nextInt(random, 0, 5)]!, listener);
  onStart?.(members);
  const history: string[] = [];
  const run: FuzzRun = {
    members,
    random,
    clients: createClients(members, random, nextInt(random, 2, 6)),
    watchers: createWatchers(members, random),
    leases: createLeases(members, random),
    history,
    log: (line) => {
      const text = `${(members.kernel.state.now / SECOND).toFixed(3)} s  ${line}`;
      history.push(text);
      log?.(text);
    },
  };
  return run;
}

function live(seed: number, run: FuzzRun, { faults, stormSeconds = STORM_SECONDS }: EtcdFuzzOptions): string[] {
  const { members, clients, log } = run;
  const { kernel, broken } = members;
  runUntil(run, 3 * SECOND);
  if (faults === undefined && seed % 2 === 1 && members.used.size > 1) {
    const wait = (durationUs: number, isDone?: () => boolean) => runUntil(run, kernel.state.now + durationUs, isDone);
    changeLeaders({ members, clients, random: randomStream(seed, 'fuzz etcd leaders'), wait, log });
  }
  storm(run, kernel.state.now + stormSeconds * SECOND, faults);
  const end = kernel.state.now + PATIENCE_SECONDS * SECOND;
  let wrong = ['the members have not been checked yet'];
  while (kernel.state.now < end && wrong.length > 0 && broken.length === 0) {
    runUntil(run, kernel.state.now + SECOND);
    manageMembers(members);
    wrong = remainingProblems(members);
  }
  // Reads everything once more, then waits for the remaining replies.
  runUntil(run, kernel.state.now + SECOND);
  clients.resting = true;
  runUntil(run, kernel.state.now + 4 * SECOND);
  if (broken.length === 0) checkHistories(clients);
  noteReached(run);
  return wrong;
}

function noteReached({ members, watchers, leases }: FuzzRun): void {
  const { ledger, leaders, committedTerms, committedInTerm } = members.checker.raft;
  const committed = new Set(committedTerms.values());
  const fruitless = [...leaders.keys()].filter((term) => term < committedInTerm && !committed.has(term));
  for (const [name, count] of [
    ['logs diverged', [...ledger.values()].filter((terms) => terms.size > 1).length],
    ['leader deposed before its first commit', fruitless.length],
    ['watch resumed', watchers.resumed],
    ['watch overtaken by compaction', watchers.compacted],
    ['lease expired', leases.expired],
    ['data lost with a disk', Number(members.hasLost)],
  ] as const)
    if (count > 0) members.reached.add(name);
}

/** Injects and heals random faults; finally heals all. */
function storm(run: FuzzRun, end: number, only: readonly EtcdFault[] | undefined): void {
  const { members, random, log } = run;
  const { kernel, broken, reached } = members;
  const some = ETCD_FAULTS.filter((kind) => nextFloat(random) < (kind === 'lost fsync' ? 0.1 : 0.6));
  const kinds = only ?? some;
  const pauseUs = nextInt(random, 100_000, 1_500_000);
  const heals: { readonly kind: EtcdFault; readonly heal: Heal }[] = [];
  while (kernel.state.now < end && broken.length === 0) {
    if (heals.length > 0 && nextFloat(random) < 0.45) {
      const [{ kind, heal }] = heals.splice(nextInt(random, 0, heals.length), 1) as [(typeof heals)[number]];
      heal();
      log(`heal ${kind}`);
    } else {
      const kind = kinds[nextInt(random, 0, Math.max(1, kinds.length))];
      const heal = kind === undefined ? undefined : injectFault(members, random, kind);
      if (kind !== undefined && heal !== undefined) {
        heals.push({ kind, heal });
        reached.add(`fault ${kind}`);
        log(kind);
      }
    }
    manageMembers(members);
    runUntil(run, kernel.state.now + nextInt(random, 20_000, pauseUs));
  }
  for (const { heal } of heals) heal();
  log('all faults are healed');
}

function runUntil({ members, leases }: FuzzRun, time: number, isDone?: () => boolean): void {
  const { kernel, broken } = members;
  for (let at = kernel.nextAt(); at !== undefined && at <= time && broken.length === 0; at = kernel.nextAt()) {
    if (isDone?.() === true) return;
    kernel.step();
    checkMembers(members);
    checkLeases(leases);
  }
  if (broken.length === 0) kernel.runUntil(time);
}

/** What is wrong after healing: there must be one leader, and every member must have applied the same entries. */
function remainingProblems(members: Members): string[] {
  const newest = newestDisk(members);
  if (newest === undefined) return ['L9: no member has any data'];
  if (hasNoQuorum(members, newest)) return [];
  const wrong: string[] = [];
  let leaders = 0;
  for (const host of members.hosts) {
    const disk = diskOf(members, host);
    if (disk === undefined || !newest.store.members.has(disk.memberId)) continue;
    const process = processOf(members, host);
    if (process?.state === 'leader') leaders++;
    if (process === undefined) wrong.push(`L9: ${host} is not running`);
    else if (disk.store.appliedIndex < newest.store.appliedIndex - 20) wrong.push(`L10: ${host} has not caught up`);
  }
  if (leaders !== 1) wrong.push(`L11: there are ${leaders} leaders`);
  return wrong;
}

/**
 * True if removed members shut down before the others learned that the removal was committed, and now wait for their votes. A real cluster
 * would be lost, too, until a member is started with --force-new-cluster.
 */
function hasNoQuorum(members: Members, { store: { voters } }: EtcdDisk): boolean {
  const there = new Set(members.hosts.map((host) => diskOf(members, host)?.memberId));
  return members.retired.size > 0 && voters.filter((id) => there.has(id)).length < (voters.length >> 1) + 1;
}
