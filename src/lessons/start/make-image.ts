/** Computes the image that a recipe describes. */
import { createWorld, writeBootImage } from '../../cluster/world.ts';
import { bootUntilReady } from './booted-world.ts';
import type { Recipe } from './recipe.ts';

/** @throws if the cluster does not come up, or if a process crashed, which an image would not report */
export async function makeImage(recipe: string): Promise<string> {
  const { spec, seed }: Recipe = JSON.parse(recipe);
  const world = createWorld(spec, seed);
  await bootUntilReady(world);
  const [crash] = world.crashes;
  if (crash !== undefined) throw new Error(`${crash.process} crashed: ${crash.error}`);
  return writeBootImage(world.kernel);
}
