/** Prepares a lesson's cluster for the learner: boots it, applies the manifests and runs the timeline of faults. */
import { nextTurn } from '../platform/next-turn.ts';
import { createGateway, type Gateway } from '../shell/gateway.ts';
import { createShell, type Shell, type ShellOptions } from '../shell/shell.ts';
import { objectsOf } from '../sim/observe.ts';
import { lacksPodNetwork } from '../sim/spec.ts';
import { createWorld, NAMED_CLUSTERS, parseClusterSpec, type World } from '../sim/world.ts';
import { look } from './goals.ts';
import type { Lesson } from './lesson.ts';
import { sleepUntil } from './story-clock.ts';

export interface Prepared {
  readonly world: World;
  readonly gateway: Gateway;
  readonly shell: Shell;
}

const SECOND = 1_000_000;
const PIECE_US = 250_000;
/** Boot timeout. */
const BOOT_LIMIT_SECONDS = 300;

/** Boots the lesson's cluster with this seed, as fast as possible. */
export async function prepare(lesson: Lesson, seed = lesson.world.seed, options: ShellOptions = {}): Promise<Prepared> {
  return stage(lesson, await boot(lesson.world.cluster, seed), options);
}

/** @param cluster  a name or a spec, as in `lesson.yaml` */
export async function boot(cluster: string, seed: number): Promise<World> {
  const parsed = parseClusterSpec(cluster);
  const world = createWorld(parsed.ok ? parsed.spec : NAMED_CLUSTERS.small, seed);
  await bootUntilReady(world);
  return world;
}

/** Applies the lesson's manifests to a booted world and runs its timeline. */
export async function stage(lesson: Lesson, world: World, options: ShellOptions = {}): Promise<Prepared> {
  const prepared = enter(world, options);
  const { gateway, shell } = prepared;
  if (lesson.world.clock !== undefined) await sleepUntil(lesson.world.clock, prepared);
  for (const [name, text] of Object.entries(lesson.world.files)) {
    gateway.inject({ type: 'write-file', host: 'laptop', path: `/root/${name}`, content: text });
  }
  for (const { name, text } of lesson.world.manifests) {
    gateway.inject({ type: 'write-file', host: 'laptop', path: `/root/${name}`, content: text });
    const { exitCode, stderr } = await shell.runScript(`kubectl apply -f /root/${name}`);
    if (exitCode !== 0) throw new Error(`${lesson.id}: ${name} cannot be applied: ${stderr.trim()}`);
  }
  await pass(world, lesson.world.settleSeconds * SECOND);
  const from = world.now;
  for (const { atSeconds, clock, fault, run } of lesson.world.timeline) {
    const at = from + atSeconds * SECOND;
    if (at > world.now) await pass(world, at - world.now);
    if (clock !== undefined) await sleepUntil(clock, prepared);
    if (fault !== undefined) {
      const result = gateway.inject({ type: 'fault', fault, heal: false });
      if (!result.ok) throw new Error(`${lesson.id}: the fault ${fault.kind} cannot be injected: ${result.error}`);
    }
    if (run !== undefined) await shell.runScript(run);
  }
  await pass(world, lesson.world.settleSeconds * SECOND);
  shell.forgetHistory();
  return prepared;
}

/** Creates a shell and a gateway for a booted world. */
export function enter(world: World, options: ShellOptions = {}): Prepared {
  const gateway = createGateway(world);
  return { world, gateway, shell: createShell(gateway, options) };
}

/** Advances virtual time in steps, so that the UI stays responsive. */
async function pass(world: World, us: number): Promise<void> {
  const end = world.now + us;
  while (world.now < end) {
    world.advance(Math.min(PIECE_US, end - world.now));
    await nextTurn();
  }
}

/**
 * Runs the cluster until every node is Ready and CoreDNS responds; without a pod network, until every node has registered. Bare machines
 * have nothing to wait for.
 */
export async function bootUntilReady(world: World): Promise<void> {
  const nodes = world.spec.controlPlanes + world.spec.workers;
  const dns = world.spec.addons.coredns === false ? 0 : world.spec.addons.coredns.replicas;
  for (let second = 0; second < BOOT_LIMIT_SECONDS; second++) {
    await pass(world, SECOND);
    if (world.spec.machines === 'bare') return;
    if (lacksPodNetwork(world.spec)) {
      const { state } = world.kernel;
      const canRunPods = objectsOf(state, 'serviceaccounts').some(({ metadata }) => metadata.namespace === 'default');
      if (canRunPods && objectsOf(state, 'nodes').length >= nodes && !state.processes.has('cp-1/kubeadm')) return;
      continue;
    }
    if (!look(world, { kind: 'nodesReady', count: nodes }).met) continue;
    if (look(world, { kind: 'podsReady', namespace: 'kube-system', selector: 'k8s-app=kube-dns', count: dns }).met)
      return;
  }
  const ready = objectsOf(world.kernel.state, 'nodes').length;
  throw new Error(
    `the cluster ${world.spec.name} did not come up within ${BOOT_LIMIT_SECONDS} s (${ready} nodes; seed ${world.seed})`,
  );
}
