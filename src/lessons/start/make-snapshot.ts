/** Computes the snapshot that a recipe describes. */

import type { Files } from '../../platform/files.ts';
import { bootedWorld, readyWorld } from '../../shell/boot/booted-world.ts';
import { writeBootSnapshot } from '../../sim/cluster/world.ts';
import { prepare } from './prepare.ts';
import type { Recipe } from './recipe.ts';

/**
 * @param files  see `bootedWorld`
 * @throws       if the cluster does not come up or the lesson cannot be set up, and if a process crashed, which a snapshot would not report
 */
export async function makeSnapshot(text: string, files?: Files): Promise<string> {
  const recipe: Recipe = JSON.parse(text);
  const { crashes, inputs, kernel } =
    'spec' in recipe
      ? await (recipe.isReady ? readyWorld : bootedWorld)(recipe.spec, recipe.seed, files)
      : (await prepare({ id: 'snapshot', world: recipe.world }, recipe.seed, {}, files)).world;
  const [crash] = crashes;
  if (crash !== undefined) throw new Error(`${crash.process} crashed: ${crash.error}`);
  return writeBootSnapshot({ state: kernel.state, trace: kernel.trace, inputs });
}
