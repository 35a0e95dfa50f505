/** Sets up the cluster of a task: its world, and then its changes. */
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { createGateway } from '../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Start } from '../format/task/task.ts';
import type { LoggedChange } from '../texts/logged-change.ts';
import { openCluster } from './open-cluster.ts';
import { prepare } from './prepare.ts';
import { lessonRecipe } from './recipe.ts';
import { letPass, runIn } from './unseen.ts';

const MINUTE_MS = 60_000;
const CHANGE_LIMIT_SECONDS = 1_800;

export interface SetUp {
  readonly world: World;
  /** The lines of the changes, each with the time on the cluster's clock. */
  readonly changeLog: readonly LoggedChange[];
}

/**
 * @param files    see `bootedWorld`
 * @param onShare  called with its progress, 0…1
 * @throws         InputError if the cluster does not come up, or a change fails
 */
export async function setUp(start: Start, files: Files | undefined, onShare?: (share: number) => void): Promise<SetUp> {
  const world = start.isWorldShared
    ? await copyOfSharedWorld(start, files)
    : (await prepare(start, start.world.seed, {}, files)).world;
  const changeLog = await makeChanges(world, start, onShare);
  if (start.lacksEtcdctlSettings) removeEtcdctlSettings(world);
  return { world, changeLog };
}

/** By recipe. */
const sharedWorlds = new Map<string, Promise<World>>();

async function copyOfSharedWorld(start: Start, files?: Files): Promise<World> {
  const recipe = lessonRecipe(start);
  const open = async () => (await openCluster(start, start.world.seed, {}, files)).world;
  const opening = sharedWorlds.get(recipe) ?? open();
  sharedWorlds.set(recipe, opening);
  // The page may have been offline, so a failure is not kept.
  opening.catch(() => sharedWorlds.delete(recipe));
  return (await opening).fork();
}

async function makeChanges(
  world: World,
  { id, changes = [] }: Start,
  onShare?: (share: number) => void,
): Promise<LoggedChange[]> {
  const gateway = createGateway(world);
  const changeLog: LoggedChange[] = [];
  for (const [index, { script, log, minutesBefore, waitSeconds }] of changes.entries()) {
    onShare?.((index + 1) / (changes.length + 1));
    // The machines are suspended meanwhile, so the objects get the ages of the backstory at no cost.
    if (minutesBefore !== undefined) gateway.inject({ type: 'sleep', ms: minutesBefore * MINUTE_MS });
    const time = new Date(gateway.now('laptop')).toISOString().slice(11, 16);
    const { exitCode, stderr } = await runIn(world, `set -e\n${script}`, CHANGE_LIMIT_SECONDS);
    if (exitCode !== 0) {
      const error = stderr.trim();
      const message = log ? `"${log.en}" fails: ${error.split('\n')[0]}` : `${id} cannot be set up: ${error}`;
      throw new InputError(message);
    }
    if (log) changeLog.push({ time, en: `${time} ${log.en}`, es: `${time} ${log.es}` });
    if (waitSeconds !== undefined) await letPass(world, waitSeconds);
  }
  return changeLog;
}

function removeEtcdctlSettings(world: World): void {
  const gateway = createGateway(world);
  const path = '/root/.bashrc';
  for (const [host, { files }] of [...world.kernel.state.hosts]) {
    const before = files.get(path)?.content ?? '';
    const content = before.replace(/^export ETCDCTL_.*\n/gm, '');
    if (content !== before) gateway.inject({ type: 'write-file', host, path, content });
  }
}
