/** Builds the `world` of a task: boots its cluster, applies the manifests and runs the backstory. */

import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { advanceInPieces, bootedWorld } from '../../shell/boot/booted-world.ts';
import { createGateway, type Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { createShell } from '../../shell/laptop/prompt/shell.lazy.ts';
import type { ScriptResult, Shell, ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import { parseClusterSpec, type World } from '../../sim/cluster/world.ts';
import { plainText } from '../../sim/lib/schema/plain-text.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { DemoSetting } from '../format/demo/demo-folder.ts';
import type { Start } from '../format/task/task.ts';
import { sleepUntil } from '../texts/backstory-clock.ts';
import { demoOptionsOf } from './demo-options.ts';

export interface Prepared {
  readonly world: World;
  readonly gateway: Gateway;
  readonly shell: Shell;
}

/** Gets the result of each command of the backstory. */
type OnBreak = (script: string, result: ScriptResult) => void;

/**
 * Builds the world with this seed, as fast as possible.
 * @param files  see `bootedWorld`
 * @throws       InputError if it cannot be built
 */
export async function prepare(
  task: Pick<Start, 'id' | 'world'> & DemoSetting,
  seed = task.world.seed,
  options: ShellOptions = {},
  files?: Files,
  onBreak: OnBreak = () => {},
): Promise<Prepared> {
  try {
    const world = await boot(task.world.cluster, seed, files);
    return await runBackstory(task, world, { ...options, ...(await demoOptionsOf(task, files, world)) }, onBreak);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(`${task.id}: ${plainText(error.message).replace(/\s+/g, ' ')}`, error.status);
  }
}

/** @param cluster  a name or a spec, as in `lesson.yaml`. @param prefix  names that field in an error */
export async function boot(cluster: string, seed: number, files?: Files, prefix = 'world.cluster: '): Promise<World> {
  const parsed = parseClusterSpec(cluster);
  // Proofs and exams use many seeds, each of them once.
  if (parsed.ok) return bootedWorld(parsed.spec, seed, files);
  const problem = cluster.includes(':') ? parsed.errors.join('; ') : `there is no cluster '${cluster.trim()}'`;
  throw new InputError(prefix + problem);
}

/** Applies the manifests to a booted world, and runs the faults and commands of the timeline. */
async function runBackstory(
  task: Pick<Start, 'world'>,
  world: World,
  options: ShellOptions,
  onBreak: OnBreak,
): Promise<Prepared> {
  const prepared = enter(world, options);
  const { gateway, shell } = prepared;
  if (task.world.clock !== undefined) await sleepUntil(task.world.clock, gateway, shell);
  for (const [name, text] of Object.entries(task.world.files)) {
    gateway.inject({ type: 'write-file', host: 'laptop', path: `/root/${name}`, content: text });
  }
  for (const { name, text } of task.world.manifests) {
    gateway.inject({ type: 'write-file', host: 'laptop', path: `/root/${name}`, content: text });
    const { exitCode, stderr } = await shell.runScript(`kubectl apply -f /root/${name}`);
    if (exitCode !== 0) throw new InputError(`${name} cannot be applied: ${stderr.trim()}`);
  }
  await advanceInPieces(world, task.world.settleSeconds * SECOND);
  const from = world.now;
  for (const { atSeconds, clock, fault, run } of task.world.timeline) {
    const at = from + atSeconds * SECOND;
    if (at > world.now) await advanceInPieces(world, at - world.now);
    if (clock !== undefined) await sleepUntil(clock, gateway, shell);
    if (fault !== undefined) {
      const result = gateway.inject({ type: 'fault', fault, heal: false });
      if (!result.ok) throw new InputError(`the fault ${fault.kind} cannot be injected: ${result.error}`);
    }
    if (run !== undefined) onBreak(run, await shell.runScript(run));
  }
  await advanceInPieces(world, task.world.settleSeconds * SECOND);
  shell.forgetHistory();
  return prepared;
}

/** Creates a shell and a gateway for a booted world. */
export function enter(world: World, options: ShellOptions = {}): Prepared {
  const gateway = createGateway(world);
  return { world, gateway, shell: createShell(gateway, options) };
}
