/** Starts a healthy system with its visitors, and makes the changes of a draft in it. */
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { advanceInPieces } from '../../shell/boot/booted-world.ts';
import { createGateway } from '../../shell/laptop/gateway.ts';
import { createShell } from '../../shell/laptop/shell.lazy.ts';
import type { ScriptResult } from '../../shell/laptop/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { LocalizedText } from '../goals/findings.ts';
import type { LessonWorld } from '../lesson.ts';
import { openCluster } from '../start/open-cluster.ts';
import { lessonRecipe } from '../start/recipe.ts';
import { withinLimit } from '../time-limit.ts';
import type { Draft, System } from './incident.ts';
import { healthyWorld } from './system-world.ts';

const MINUTE_MS = 60_000;
const SCRIPT_LIMIT_SECONDS = 300;
const FAILED_STATUS = 1;

/** By recipe. */
const healthy = new Map<string, Promise<World>>();

/** @throws InputError if the cluster does not come up */
export async function healthyCopy(system: System, files?: Files): Promise<World> {
  const world: LessonWorld = healthyWorld(system);
  const recipe = lessonRecipe({ world });
  const open = async () => (await openCluster({ id: system.id, world }, world.seed, {}, files)).world;
  const opening = healthy.get(recipe) ?? open();
  healthy.set(recipe, opening);
  // A page may have been offline.
  opening.catch(() => healthy.delete(recipe));
  return (await opening).fork();
}

/** Runs a script on the laptop of a world that nobody else uses. */
export function runIn(world: World, script: string): Promise<ScriptResult> {
  const gateway = createGateway(world);
  return withinLimit(gateway, SCRIPT_LIMIT_SECONDS, (signal) => createShell(gateway).runScript(script, { signal }));
}

export function letPass(world: World, seconds: number): Promise<void> {
  return advanceInPieces(world, seconds * SECOND);
}

export interface Staged {
  readonly world: World;
  readonly changeLog: readonly LocalizedText[];
}

/** @throws InputError if a change fails, for example because an earlier one prevents it */
export async function stageDraft({ system, changes }: Draft, files?: Files): Promise<Staged> {
  const world = await healthyCopy(system, files);
  const gateway = createGateway(world);
  const changeLog: LocalizedText[] = [];
  for (const { script, log, minutesBefore, waitSeconds } of changes) {
    // The machines are suspended meanwhile, so the objects get the ages of the story at no cost.
    gateway.inject({ type: 'sleep', ms: minutesBefore * MINUTE_MS });
    const time = new Date(gateway.now('laptop')).toISOString().slice(11, 16);
    const { exitCode, stderr } = await runIn(world, `set -e\n${script}`);
    if (exitCode !== 0) throw new InputError(`"${log.en}" fails: ${stderr.trim().split('\n')[0]}`, FAILED_STATUS);
    changeLog.push({ en: `${time} ${log.en}`, es: `${time} ${log.es}` });
    await letPass(world, waitSeconds);
  }
  return { world, changeLog };
}
