/** Provides clusters that are ready for use. */
import type { Files } from '../platform/files.ts';
import { type ClusterSpec, createWorld, type World } from '../sim/world.ts';
import { bootUntilReady } from './prepare.ts';

/** Number of booted clusters that the process keeps. */
const MOST_KEPT = 8;
/** By seed and spec. The one that was used longest ago comes first. */
const kept = new Map<string, World>();

/**
 * A new world in the state that `bootUntilReady` leaves. Each spec and seed boots once in a process; later calls get a copy.
 * @param _files  where the build's images of booted clusters are
 * @throws        if the cluster does not come up
 */
export async function bootedWorld(spec: ClusterSpec, seed: number, _files?: Pick<Files, 'asset'>): Promise<World> {
  const key = `${seed} ${JSON.stringify(spec)}`;
  const world = kept.get(key) ?? (await boot(spec, seed));
  // A copy would not report the crashes.
  if (world.crashes.length > 0) return world;
  kept.delete(key);
  kept.set(key, world);
  for (const old of [...kept.keys()].slice(0, -MOST_KEPT)) kept.delete(old);
  return world.fork();
}

async function boot(spec: ClusterSpec, seed: number): Promise<World> {
  const world = createWorld(spec, seed);
  await bootUntilReady(world);
  return world;
}
