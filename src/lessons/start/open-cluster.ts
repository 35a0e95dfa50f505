/** Opens a lesson's cluster for the learner. With a snapshot, that needs neither the shell nor a single event. */

import type { Files } from '../../platform/files.ts';
import { readSnapshot } from '../../shell/boot/read-snapshot.ts';
import { createGateway, type Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { laptopPrompt } from '../../shell/laptop/prompt/laptop-prompt.ts';
import { createShell } from '../../shell/laptop/prompt/shell.lazy.ts';
import type { Shell, ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import { laptopPlace } from '../../shell/laptop/terminals/place.ts';
import { type Booted, parseClusterSpec, type World, worldAfterBoot } from '../../sim/cluster/world.ts';
import type { DemoSetting } from '../format/demo/demo-folder.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { demoOptionsOf } from './demo-options.ts';
import { type Prepared, prepare } from './prepare.ts';
import { lessonRecipe } from './recipe.ts';

/** The state in which the last lesson opened, for starting it again. */
let last: { readonly recipe: string; readonly opened: Booted } | undefined;

/**
 * Like `prepare`, but from a snapshot if there is one. The shell is new either way, so the learner cannot tell.
 * @throws InputError if the lesson cannot be set up
 */
export async function openCluster(
  lesson: Pick<Lesson, 'id' | 'world'> & DemoSetting,
  seed: number,
  options: ShellOptions,
  files?: Files,
): Promise<Prepared> {
  const world = await openedWorld({ id: lesson.id, world: lesson.world }, seed, files);
  return enterOnDemand(world, { ...options, ...(await demoOptionsOf(lesson, files, world)) });
}

/** Like `enter`, but the shell is loaded only for the first command, and knows nothing of what has happened before. */
export function enterOnDemand(world: World, options: ShellOptions): Prepared {
  const gateway = createGateway(world);
  const earlier = { history: [], inputsBefore: world.inputCount };
  return { world, gateway, shell: shellOnDemand(gateway, { ...options, earlier }) };
}

async function openedWorld(lesson: Pick<Lesson, 'id' | 'world'>, seed: number, files?: Files): Promise<World> {
  const recipe = lessonRecipe(lesson, seed);
  const parsed = parseClusterSpec(lesson.world.cluster);
  const opened = last?.recipe === recipe ? last.opened : await readSnapshot(recipe, files?.snapshots);
  if (opened !== undefined && parsed.ok) {
    last = { recipe, opened };
    return worldAfterBoot(parsed.spec, seed, opened);
  }
  const { world } = await prepare(lesson, seed, {}, files);
  // A copy would not report the crashes.
  if (world.crashes.length > 0) return world;
  const { kernel, inputs } = world;
  last = { recipe, opened: { state: kernel.state, trace: kernel.trace, inputs } };
  return worldAfterBoot(world.spec, seed, last.opened);
}

/** Creates the shell at the first command. */
function shellOnDemand(gateway: Gateway, options: ShellOptions): Shell {
  let shell: Shell | undefined;
  const open = () => {
    shell ??= createShell(gateway, options);
    return shell;
  };
  return {
    home: () => open().home(),
    prompt: () => shell?.prompt() ?? laptopPrompt,
    place: () => shell?.place() ?? laptopPlace,
    outlook: () => shell?.outlook() ?? 'ends',
    second: () => shell?.second(),
    kubectlFailure: () => shell?.kubectlFailure(),
    endedCommands: () => shell?.endedCommands() ?? [],
    errors: () => shell?.errors() ?? '',
    whyOrigin: () => shell?.whyOrigin(),
    history: () => shell?.history() ?? [],
    settings: () => shell?.settings() ?? '',
    forgetHistory: () => open().forgetHistory(),
    run: (line, write, signal) => open().run(line, write, signal),
    runScript: (text, how) => open().runScript(text, how),
    complete: (line, cursor) => open().complete(line, cursor),
    warmUp: () => open().warmUp(),
  };
}
