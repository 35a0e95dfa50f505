/**
 * Fuzzes random clusters with random requests and faults, checking the invariants after every event. Finally all faults are healed, and the
 * cluster must settle into a state that satisfies the idle invariants. A run is reproducible from its seed.
 */

import { checkQuiet } from '../../../sim/cluster/invariants/idle.ts';
import {
  checkMoment,
  checkStep,
  cniNetworksOf,
  createInvariantState,
  type InvariantState,
} from '../../../sim/cluster/invariants/invariants.ts';
import type { Violation } from '../../../sim/cluster/invariants/violation.ts';
import { clusterStore } from '../../../sim/cluster/observe/etcd.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import {
  type ClusterSpec,
  createWorld,
  describeFault,
  type Fault,
  NAMED_CLUSTERS,
  readBootSnapshot,
  replaySession,
  resumeInPieces,
  runAllSteps,
  type Session,
  type World,
  worldFromSavedState,
  writeBootSnapshot,
} from '../../../sim/cluster/world.ts';
import type { EndpointSlice, Node, Service } from '../../../sim/k8s/api/types.ts';
import { nextFloat, nextInt, type RandomStream, randomStream } from '../../../sim/kernel/random.ts';
import { completeSince } from '../../../sim/kernel/trace.ts';
import { IPAM_DISK } from '../../../sim/linux/cni/host-local.ts';
import { endlessCalls } from './callers.ts';
import { type CommittedWrite, findCommittedWrite } from './kill-after-commit.ts';
import { POLICY_KINDS, wronglyRouted } from './network-policies.ts';
import { POD_CHANGE_KINDS } from './pod-changes.ts';
import { FAULT_KINDS, randomFault } from './random-fault.ts';
import { ask, randomRequest, WORK_KINDS, type WorkKind } from './random-requests.ts';
import { checkSaving } from './saving-invariant.ts';

export interface FuzzOptions {
  readonly stormSeconds?: number | undefined;
  /** Maximum time to settle after the faults. */
  readonly patienceSeconds?: number | undefined;
  /** Only these requests and faults, at a high rate; by default a random selection. */
  readonly only?: { readonly works: readonly WorkKind[]; readonly faults: readonly Fault['kind'][] } | undefined;
  /** Called with each action as it happens. */
  readonly log?: ((line: string) => void) | undefined;
  /** Called with the world before the start; tests use it to plant a bug. */
  readonly onStart?: ((world: World) => void) | undefined;
  /** Called at the end with the idle world, if all invariants hold. */
  readonly onIdle?: ((world: World) => void) | undefined;
  /** Changes the saved state for invariant S; tests use it to plant a loss. */
  readonly changeSavedState?: ((json: string) => string) | undefined;
}

export interface SeedResult {
  readonly seed: number;
  /** Command that reproduces this run. */
  readonly repro: string;
  readonly events: number;
  readonly simulatedSeconds: number;
  readonly violations: readonly {
    readonly seed: number;
    readonly invariant: string;
    /** Virtual microseconds. */
    readonly at: number;
    readonly detail: string;
    readonly repro: string;
  }[];
  /** Idle invariants still violated at the timeout. */
  readonly notConverged: readonly string[];
  /** Kinds of faults and requests that occurred. */
  readonly reached: readonly string[];
  /** All actions, in order. */
  readonly history: readonly string[];
}

interface FuzzRun {
  world: World;
  readonly random: RandomStream;
  invariants: InvariantState;
  readonly violations: { invariant: string; at: number; detail: string }[];
  readonly reached: Set<string>;
  readonly history: string[];
  readonly broken: Fault[];
  /** Kill the next API server whose write etcd has committed, see kill-after-commit.ts. */
  killsAfterCommit: boolean;
  /** Kinds used in this run. Each seed leaves some out, so that the others have more effect. */
  readonly faults: readonly Fault['kind'][];
  readonly works: readonly WorkKind[];
  /** Maximum pause between two actions. */
  readonly pauseUs: number;
  readonly log: (line: string) => void;
}

const SECOND = 1_000_000;
const STORM_SECONDS = 120;
const BOOT_SECONDS = 180;
/** The longest back-off of a controller's work queue is 1,000 s. */
const PATIENCE_SECONDS = 1_200;
/** The cluster counts as idle after this time without writes. */
const STILL_SECONDS = 40;
/** Maximum events per second for an idle process; an etcd leader with three members gets about fifty. */
const MAX_IDLE_ROWS = 80;
/** Every tenth seed is replayed to check determinism; the fifth after each continues from a saved state. */
const REPLAY_EVERY = 10;
const REOPEN_AT = 5;
/** These seeds end with invariant S, see saving-invariant.ts. The period shares no factor with the others, so it meets every kind of cluster. */
const SAVE_EVERY = 3;
/** The third after each has a storage driver, and StatefulSets with volumes. */
const VOLUMES_AT = 3;
/** The machines of these seeds are in a cloud. */
const CLOUD_EVERY = 8;
const CLOUD_AT = 7;
/** The clusters of these seeds enforce network policies. */
const POLICIES_EVERY = 16;
const CALICO_AT = 2;
const KUBE_ROUTER_AT = 10;

export function fuzzSeed(seed: number, options: FuzzOptions = {}): SeedResult {
  const run = begin(seed, options);
  const { violations } = run;
  options.onStart?.(run.world);
  let notConverged: string[] = [];
  try {
    notConverged = runPhases(run, options);
    if (violations.length + notConverged.length === 0 && seed % SAVE_EVERY === 0)
      note(run, checkSaving(run.world, options.changeSavedState));
    if (violations.length === 0 && seed % REPLAY_EVERY === 0) replay(run);
  } catch (error) {
    const lines = error instanceof Error ? (error.stack ?? error.message).split('\n') : [String(error)];
    violations.push({
      invariant: 'X',
      at: run.world.now,
      detail: lines
        .slice(0, 4)
        .map((line) => line.trim())
        .join(' '),
    });
  }
  const { world } = run;
  if (violations.length + notConverged.length === 0) options.onIdle?.(world);
  const repro = `k8s-descompuesto fuzz --seeds ${seed}..${seed}`;
  return {
    seed,
    repro,
    events: world.kernel.state.steps,
    simulatedSeconds: Math.round(world.now / SECOND),
    violations: violations.map((violation) => ({ seed, ...violation, repro })),
    notConverged: violations.length > 0 ? [] : notConverged,
    reached: [...run.reached].sort(),
    history: run.history,
  };
}

/** Boots the cluster, waits until it is idle, injects faults, heals them and waits again. @returns the remaining problems */
function runPhases(
  run: FuzzRun,
  { stormSeconds = STORM_SECONDS, patienceSeconds = PATIENCE_SECONDS }: FuzzOptions,
): string[] {
  const early = settle(run, BOOT_SECONDS);
  if (early.length > 0) return early.map((text) => `before the first fault: ${text}`);
  storm(run, stormSeconds);
  if (run.world.seed % REPLAY_EVERY === REOPEN_AT) reopen(run);
  for (const fault of run.broken.splice(0)) heal(run, fault);
  run.log('all faults are healed');
  const late = settle(run, patienceSeconds);
  return late.length > 0 ? late : busyProcesses(run.world);
}

function begin(seed: number, { log, only }: FuzzOptions): FuzzRun {
  const random = randomStream(seed, 'fuzz');
  const spec = randomSpec(random, seed);
  const world = createWorld(spec, seed);
  const history: string[] = [];
  return {
    world,
    random,
    invariants: createInvariantState(),
    violations: [],
    reached: new Set(),
    history,
    broken: [],
    killsAfterCommit: false,
    faults: only?.faults ?? some(random, FAULT_KINDS),
    works: only?.works ?? [
      ...some(random, WORK_KINDS),
      ...(enforcesPolicies(spec) ? POLICY_KINDS : []),
      ...(seed % CALLERS_EVERY === CALLERS_EVERY - 1 ? CALLER_KINDS : []),
      ...(seed % POD_CHANGES_EVERY === POD_CHANGES_EVERY - 1 ? [...POD_CHANGE_KINDS, ...POD_CHANGE_KINDS] : []),
      ...(seed % HOGS_EVERY === HOGS_AT ? HOG_KINDS : []),
    ],
    pauseUs: only === undefined ? nextInt(random, 1, 9) * SECOND : SECOND,
    log: (line) => {
      const text = `${(world.now / SECOND).toFixed(3)} s  ${line}`;
      history.push(text);
      log?.(text);
    },
  };
}

/** Only some seeds get callers, so that the others keep the faults for which `.ci/seeds` lists them. */
const CALLERS_EVERY = 5;
const CALLER_KINDS = ['create caller', 'create service'] as const;
/** Likewise for changes to running pods. They are listed twice, because each needs a pod that runs. */
const POD_CHANGES_EVERY = 10;
/** Likewise for pods that take much memory. It takes several to fill a node. */
const HOGS_EVERY = 20;
const HOGS_AT = 14;
const HOG_KINDS = ['create hog', 'create hog', 'create hog'] as const;

function randomSpec(random: RandomStream, seed: number): ClusterSpec {
  const controlPlanes = [1, 1, 3, 3, 3][nextInt(random, 0, 5)]!;
  const { small } = NAMED_CLUSTERS;
  const isInCloud = seed % CLOUD_EVERY === CLOUD_AT;
  const addons = {
    ...small.addons,
    ...(seed % REPLAY_EVERY === VOLUMES_AT && { longhorn: true }),
    ...(seed % POLICIES_EVERY === CALICO_AT && { calico: true }),
    ...(seed % POLICIES_EVERY === KUBE_ROUTER_AT && { kubeRouter: true }),
    ...(isInCloud && { cloudController: true }),
  };
  const cloud = isInCloud ? { groups: [], dnsZone: 'example.org' } : undefined;
  return { ...small, name: 'fuzz', controlPlanes, workers: nextInt(random, 1, 4), addons, cloud };
}

function enforcesPolicies({ addons }: ClusterSpec): boolean {
  return addons.calico === true || addons.kubeRouter === true;
}

/** A random selection of about two thirds, at least one. */
function some<T>(random: RandomStream, all: readonly T[]): T[] {
  const chosen = all.filter(() => nextFloat(random) < 0.67);
  return chosen.length > 0 ? chosen : [...all];
}

/** Injects and heals faults and sends requests at random. */
function storm(run: FuzzRun, seconds: number): void {
  const { world, random, violations } = run;
  const end = world.now + seconds * SECOND;
  while (world.now < end && violations.length === 0) {
    act(run);
    watched(run, world.now + nextInt(random, 50_000, run.pauseUs));
    note(run, checkMoment(world.kernel.state));
  }
}

/** Continues from a saved state, with active faults, as another simulator version would. */
function reopen(run: FuzzRun): void {
  const { image } = JSON.parse(JSON.stringify(run.world.save())) as Session;
  run.world = worldFromSavedState(run.world.spec, run.world.seed, image).world;
  run.invariants = createInvariantState();
  run.log('saved, and reopened from the saved state');
}

function act(run: FuzzRun): void {
  const { world, random, broken, reached, log } = run;
  const dice = nextFloat(random);
  if (dice < 0.04 && run.faults.includes('kill')) run.killsAfterCommit = true;
  if (dice < 0.5) {
    const kind = run.works[nextInt(random, 0, run.works.length)]!;
    const done = randomRequest(world, random, kind);
    if (done === undefined) return;
    reached.add(`work ${kind}`);
    log(done);
  } else if (dice < 0.8 || broken.length === 0) {
    const kind = run.faults[nextInt(random, 0, Math.max(1, run.faults.length))];
    const fault = kind === undefined ? undefined : randomFault(world, random, kind);
    if (fault === undefined || !world.inject({ type: 'fault', fault, heal: false }).ok) return;
    reached.add(`fault ${fault.kind}`);
    broken.push(fault);
    log(describeFault(fault));
  } else {
    heal(run, broken.splice(nextInt(random, 0, broken.length), 1)[0]!);
  }
}

function heal({ world, log }: FuzzRun, fault: Fault): void {
  world.inject({ type: 'fault', fault, heal: true });
  log(`heal ${describeFault(fault)}`);
  if ('path' in fault && fault.path.startsWith('/etc/cni/')) leaveOtherNetwork(world, fault.host);
  // Processes that have read a broken kubeconfig or CA keep it in memory, so restart them, as after a certificate renewal.
  if (!('path' in fault) || !READ_ONCE.test(fault.path)) return;
  for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd', 'kubelet'])
    world.inject({ type: 'signal', process: `${fault.host}/${name}`, signal: 'SIGKILL' });
}

/** Pods keep the address that another CNI configuration gave them, which may be in use twice. A reboot connects them again. */
function leaveOtherNetwork(world: World, host: string): void {
  const { state } = world.kernel;
  if (cniNetworksOf(state, host).every((path) => path === IPAM_DISK) || state.hosts.get(host)?.powered !== true) return;
  for (const heal of [false, true]) world.inject({ type: 'fault', fault: { kind: 'power', host }, heal });
}

/** Files read only at process start. */
const READ_ONCE = /\.conf$|\/ca\.(crt|key)$|front-proxy|\/sa\.|kubelet-client/;

/** Runs the world and checks the invariants after every event. */
function watched(run: FuzzRun, until: number): void {
  const { world, invariants } = run;
  let write: CommittedWrite | undefined;
  world.runUntil(until, () => {
    const { revision } = invariants.history;
    // An exception in a component is a bug of ours; the stack shows where.
    const [crash] = world.crashes;
    if (crash !== undefined) throw new Error(`${crash.process}: ${crash.error}`);
    const found = checkStep(invariants, world.kernel);
    note(run, found);
    if (run.killsAfterCommit) write = findCommittedWrite(world, revision);
    return found.length > 0 || write !== undefined;
  });
  if (write === undefined) return;
  const { process, asked } = write;
  run.killsAfterCommit = false;
  run.reached.add('fault kill before the reply');
  world.inject({ type: 'fault', fault: { kind: 'kill', process }, heal: false });
  run.log(
    `kill ${process} between commit and reply${asked === undefined ? '' : `; again: ${asked.method} ${asked.path}`}`,
  );
  if (asked !== undefined) ask(world, asked);
  watched(run, until);
}

function note({ violations, world }: FuzzRun, found: readonly Violation[]): void {
  for (const { invariant, detail } of found) {
    if (!violations.some((known) => known.invariant === invariant))
      violations.push({ invariant, detail, at: world.now });
  }
}

/** Runs until the idle invariants hold and only heartbeats and events are written; returns the remaining problems. */
function settle(run: FuzzRun, seconds: number): string[] {
  const { world, violations } = run;
  const end = world.now + seconds * SECOND;
  let wrong: string[] = [];
  let written = -1;
  let stillSince = world.now;
  while (world.now < end && violations.length === 0) {
    watched(run, world.now + 10 * SECOND);
    const newest = lastWrite(world);
    if (newest !== written) stillSince = world.now;
    written = newest;
    note(run, checkMoment(world.kernel.state));
    wrong = [...missingNodes(world), ...endlessCalls(world)];
    if (wrong.length > 0) continue;
    wrong = checkQuiet(world.kernel).map(({ invariant, detail }) => `${invariant}: ${detail}`);
    if (wrong.length > 0) continue;
    if (world.now - stillSince < STILL_SECONDS * SECOND) {
      wrong = ['the idle cluster keeps writing to etcd'];
      continue;
    }
    // A kube-proxy may still wait for its token to become valid, if a control plane with a fast clock issued it.
    wrong = enforcesPolicies(world.spec) ? wronglyRouted(world) : unreachableServices(world);
    if (wrong.length === 0) return [];
  }
  return wrong;
}

/** Revision of the newest change, ignoring heartbeats, events and the API servers' own keys. */
function lastWrite(world: World): number {
  const store = clusterStore(world.kernel.state);
  if (store === undefined) return 0;
  for (let i = store.log.length - 1; i >= 0; i--) {
    const { key, modRevision } = store.log[i]!;
    if (!/^(\/registry\/(leases|events|masterleases|minions)\/|compact_rev_key$)/.test(key)) return modRevision;
  }
  return 0;
}

function missingNodes({ kernel, spec }: World): string[] {
  const missing = spec.controlPlanes + spec.workers - objectsOf(kernel.state, 'nodes').length;
  return missing > 0 ? [`L7: ${missing} nodes are missing`] : [];
}

/** Processes that are busy in an idle cluster. */
function busyProcesses({ kernel, now }: World): string[] {
  const from = Math.max(now - STILL_SECONDS * SECOND, completeSince(kernel.trace));
  const seconds = (now - from) / SECOND;
  const counts = new Map<string, number>();
  for (const { row } of kernel.trace.rows) if (row.at > from) counts.set(row.to, (counts.get(row.to) ?? 0) + 1);
  return [...counts]
    .filter(([process, count]) => process !== '' && count > MAX_IDLE_ROWS * seconds)
    .map(([process, count]) => `L6: ${process} received ${count} events in ${seconds.toFixed(0)} s of an idle cluster`);
}

/** K15 end to end: every Service with ready endpoints is reachable from every node. */
function unreachableServices(world: World): string[] {
  const { state } = world.kernel;
  const slices = objectsOf(state, 'endpointslices') as EndpointSlice[];
  const machines = (objectsOf(state, 'nodes') as Node[]).map(({ metadata }) => metadata.name);
  return (objectsOf(state, 'services') as Service[]).flatMap(({ metadata, spec }) => {
    const isReady = slices.some(
      (slice) =>
        slice.metadata.namespace === metadata.namespace &&
        slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name &&
        slice.endpoints?.some(({ conditions }) => conditions?.ready === true),
    );
    const port = spec.ports?.[0];
    if (!isReady || port === undefined || spec.clusterIP === undefined || spec.clusterIP === 'None') return [];
    return machines.flatMap((host) => {
      const protocol = port.protocol === 'UDP' ? 'udp' : 'tcp';
      const result = world.inject({ type: 'packet', host, to: spec.clusterIP ?? '', port: port.port, protocol });
      if (result.ok && result.route?.outcome === 'delivered') return [];
      return [`K15: ${metadata.namespace}/${metadata.name} is unreachable from ${host}`];
    });
  });
}

/** Checks determinism: replays the session from a saved file, and from a keyframe and a written state in the middle. */
function replay({ world, random, violations }: FuzzRun): void {
  const session = JSON.parse(JSON.stringify(world.save())) as Session;
  const again = replaySession(session);
  const differ = (what: string) =>
    violations.push({ invariant: 'D', at: world.now, detail: `${what} gave a different run` });
  if (again.hashChain() !== world.hashChain() || again.hashState() !== world.hashState())
    differ('replaying the session');
  const middle = nextInt(random, 1, world.now);
  const fork = world.fork(middle);
  const fresh = replaySession(session, middle);
  const written = readBootSnapshot(writeBootSnapshot(fresh.kernel));
  const resumed = runAllSteps(resumeInPieces(session, written, fresh.inputs.length));
  if (resumed.hashChain() !== world.hashChain() || storeHash(resumed) !== storeHash(world))
    differ(`the state written at ${middle}`);
  for (const copy of [fork, fresh]) copy.advance(20 * SECOND);
  if (fork.hashChain() !== fresh.hashChain() || storeHash(fork) !== storeHash(fresh)) differ(`a fork at ${middle}`);
}

function storeHash({ kernel }: World): number | undefined {
  return clusterStore(kernel.state)?.hash;
}
