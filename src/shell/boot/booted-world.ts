/** Provides clusters that are ready for use: from an earlier boot in this process, from a snapshot in the package or the cache, or by booting them. */

import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { nextTurn } from '../../platform/next-turn.ts';
import type { Later } from '../../platform/snapshots.ts';
import { isTrue, objectsOf } from '../../sim/cluster/observe/objects.ts';
import { lacksPodNetwork } from '../../sim/cluster/spec/spec.ts';
import {
  afterTrial,
  type Booted,
  type ClusterSpec,
  createWorld,
  NAMED_CLUSTERS,
  readBootSnapshot,
  TRIAL_SEED,
  type World,
  watchForRest,
  worldAfterBoot,
  writeBootSnapshot,
} from '../../sim/cluster/world.ts';
import { areAddonsReady, runsAddons } from './addons-ready.ts';
import { bootFailure } from './boot-failure.ts';
import { readSnapshot } from './read-snapshot.ts';

/** Describes the snapshot of a cluster that has just booted. */
export interface BootRecipe {
  readonly spec: ClusterSpec;
  readonly seed: number;
  /** Its add-ons answer too. */
  readonly isReady?: true | undefined;
}

interface Order extends BootRecipe {
  /** The name of its snapshot. */
  readonly recipe: string;
  boot(world: World): Promise<void>;
}

type SnapshotFiles = Pick<Files, 'asset' | 'snapshots'>;

/** The default of every command, of the library and of lessons. The page keeps this snapshot for use without a connection. */
export const DEFAULT_SNAPSHOT = { file: 'small-booted.json', recipe: recipeOf(NAMED_CLUSTERS.small, 1) };
/** The package has these too: most exercises begin with `single`, and `lab` takes seconds to boot. */
export const PACKAGED_CLUSTERS = [recipeOf(NAMED_CLUSTERS.single, 1), recipeOf(NAMED_CLUSTERS.lab, 1, true)];
/** The snapshot of a larger cluster would take seconds to write. */
const MAX_CACHED_WORKERS = 100;
/** Machines in all booted clusters that the process keeps; each takes about 1 MB. */
const MAX_KEPT_HOSTS = 160;
const SECOND = 1_000_000;
/** The first events of a program also compile its code, and then take a millisecond or more each. */
const PIECE_EVENTS = 24;
const BOOT_LIMIT_SECONDS = 300;
/** An add-on may never become ready, for example without a worker. The cluster is then used as it is. */
const ADDONS_LIMIT_SECONDS = 120;
/** Time for kube-proxy to route to a pod that has become ready. */
const ROUTING_SECONDS = 2;
const USAGE_STATUS = 2;

/** By recipe. The one that was used longest ago comes first. */
const kept = new Map<string, Booted>();

/**
 * A new world in exactly the state that `bootUntilReady` leaves.
 * @param files     where snapshots are; without them, the first world of each spec and seed is booted
 * @param later     when a cluster that had to boot is added to the cache; by default never
 * @throws          InputError if the cluster does not come up
 */
export function bootedWorld(spec: ClusterSpec, seed: number, files?: SnapshotFiles, later?: Later): Promise<World> {
  return provide({ spec, seed, recipe: recipeOf(spec, seed), boot: bootUntilReady }, files, later);
}

/** Like `bootedWorld`, but its add-ons answer too. Lessons wait for them by their own timeline. */
export function readyWorld(spec: ClusterSpec, seed: number, files?: SnapshotFiles, later?: Later): Promise<World> {
  if (!runsAddons(spec)) return bootedWorld(spec, seed, files, later);
  return provide({ spec, seed, recipe: recipeOf(spec, seed, true), boot: bootWithAddons }, files, later);
}

async function provide({ spec, seed, recipe, boot }: Order, files?: SnapshotFiles, later?: Later): Promise<World> {
  const tried = seed === TRIAL_SEED ? afterTrial(spec) : undefined;
  // The copy of a real cluster may hold secrets, so it never reaches the disk.
  const snapshots = spec.copy === undefined && spec.workers <= MAX_CACHED_WORKERS ? files?.snapshots : undefined;
  let booted = kept.get(recipe) ?? tried ?? defaultSnapshot(recipe, files) ?? (await readSnapshot(recipe, snapshots));
  if (booted === undefined) {
    const world = createWorld(spec, seed);
    await boot(world);
    // A copy would not report the crashes.
    if (world.crashes.length > 0) return world;
    const { state, trace } = world.kernel;
    booted = { state, trace };
    if (later) await snapshots?.keep?.(recipe, () => writeBootSnapshot({ state, trace }), later);
  }
  keep(recipe, booted);
  // Reading and copying the state are long tasks, so keys get a turn between them.
  await nextTurn();
  return worldAfterBoot(spec, seed, booted);
}

/** Equal for clusters that boot in the same way. */
function recipeOf(spec: ClusterSpec, seed: number, isReady?: true): string {
  const { images = {}, ...others } = spec;
  // Without optional add-ons, a boot pulls only from this registry, so the user's images elsewhere cannot change it.
  const isPlain =
    spec.copy === undefined &&
    JSON.stringify(spec.addons) === JSON.stringify(NAMED_CLUSTERS.small.addons) &&
    !Object.keys(images).some((name) => name.startsWith('registry.k8s.io'));
  return JSON.stringify({ spec: isPlain ? others : spec, seed, isReady } satisfies BootRecipe);
}

function defaultSnapshot(recipe: string, files: Pick<Files, 'asset'> | undefined): Booted | undefined {
  const text = recipe === DEFAULT_SNAPSHOT.recipe ? files?.asset(DEFAULT_SNAPSHOT.file) : undefined;
  return text === undefined ? undefined : readBootSnapshot(text);
}

function keep(key: string, booted: Booted): void {
  kept.delete(key);
  kept.set(key, booted);
  let hosts = [...kept.values()].reduce((sum, { state }) => sum + state.hosts.size, 0);
  for (const [oldest, { state }] of kept) {
    if (hosts <= MAX_KEPT_HOSTS) return;
    kept.delete(oldest);
    hosts -= state.hosts.size;
  }
}

/**
 * Runs the cluster until every node is Ready and CoreDNS responds; without a pod network, until every node has registered. Bare machines
 * have nothing to wait for. The copy of a real cluster runs until its pods are back.
 */
export async function bootUntilReady(world: World): Promise<void> {
  const isAtRest = world.spec.copy && watchForRest(world.spec.copy);
  for (let second = 0; second < BOOT_LIMIT_SECONDS; second++) {
    await advanceInPieces(world, SECOND);
    if (isAtRest?.(world.kernel.state) ?? isUp(world)) return;
  }
  const [crash] = world.crashes;
  if (crash !== undefined)
    throw new Error(`${crash.process} crashed during the boot (seed ${world.seed}): ${crash.error}`);
  throw new InputError(`the cluster does not come up; check its settings: ${bootFailure(world)}`, USAGE_STATUS);
}

/** Like `bootUntilReady`, and then runs the cluster until its add-ons answer. */
export async function bootWithAddons(world: World): Promise<void> {
  await bootUntilReady(world);
  if (!runsAddons(world.spec)) return;
  for (let second = 0, readyFor = 0; second < ADDONS_LIMIT_SECONDS && readyFor <= ROUTING_SECONDS; second++) {
    await advanceInPieces(world, SECOND);
    readyFor = areAddonsReady(world) ? readyFor + 1 : 0;
  }
}

/** Whether a new cluster has finished its boot; see `bootUntilReady`. */
export function isUp({ spec, kernel: { state } }: World): boolean {
  if (spec.machines === 'bare') return true;
  const nodes = objectsOf(state, 'nodes');
  const wanted = spec.controlPlanes + spec.workers;
  if (lacksPodNetwork(spec)) {
    const canRunPods = objectsOf(state, 'serviceaccounts').some(({ metadata }) => metadata.namespace === 'default');
    return canRunPods && nodes.length >= wanted && !state.processes.has('cp-1/kubeadm');
  }
  if (nodes.filter((node) => isTrue(node, 'Ready')).length < wanted) return false;
  const dns = objectsOf(state, 'pods', 'kube-system').filter(
    (pod) =>
      pod.metadata.labels?.['k8s-app'] === 'kube-dns' &&
      pod.metadata.deletionTimestamp === undefined &&
      isTrue(pod, 'Ready'),
  );
  return spec.addons.coredns === false || dns.length >= spec.addons.coredns.replicas;
}

/** Advances virtual time in pieces of equal work, so that the UI stays responsive. */
export async function advanceInPieces(world: World, us: number): Promise<void> {
  const end = world.now + us;
  for (let isOver = us <= 0; !isOver; await nextTurn()) {
    let events = 0;
    world.runUntil(end, () => ++events === PIECE_EVENTS);
    isOver = events < PIECE_EVENTS;
  }
}
