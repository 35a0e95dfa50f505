/** The cluster of a trial, as `look` opens it: a paused copy, whose laptop has the learner's files. */
import { enter } from '../../../../../lessons/start/prepare.ts';
import type { SharedFiles } from '../../../../../platform/shared-folder.ts';
import { HOME } from '../../../../../shell/laptop/home/real-files.ts';
import type { ShellOptions } from '../../../../../shell/laptop/prompt/shell.ts';
import { describeFault, type World } from '../../../../../sim/cluster/world.ts';
import type { TypedCommand } from '../../../../cluster/time/history-view.ts';
import { WorldProvider, type WorldProviderOptions } from '../../../live-cluster/provider.ts';
import { changesBetween } from '../../../saving/projects/changes.ts';
import type { ProjectStore } from '../../../saving/projects/project-store.ts';
import { Home } from '../files/home.ts';

export interface TrialCluster {
  readonly cluster: WorldProvider;
  readonly home: Home;
}

interface TrialOptions extends Pick<WorldProviderOptions, 'attach'> {
  /** The files that the trial was given. */
  readonly files: SharedFiles;
  readonly focus: WorldProviderOptions['focus'];
  readonly store: ProjectStore;
  readonly shellOptions: ShellOptions;
  /** Called after a command has changed one of the learner's files. */
  readonly onSaved: () => void;
}

export function openTrialCluster(
  trial: World,
  { attach, files, focus, onSaved, shellOptions, store }: TrialOptions,
): TrialCluster {
  const { gateway, shell, world } = enter(trial.fork(), shellOptions);
  const home = new Home({ gateway, shell, world }, store, files);
  const beganAtUs = world.inputs.find(({ input }) => input.type === 'write-file' && isOneOf(files, input))?.at;
  const earliestUs = beganAtUs ?? world.now;
  const run: typeof shell.run = async (...command) => {
    home.sync();
    const before = store.files;
    const status = await shell.run(...command);
    home.sync();
    if (changesBetween(before, store.files).length > 0 && !store.problem) onSaved();
    return status;
  };
  const cluster = new WorldProvider({
    attach,
    world,
    gateway,
    openShell: () => ({ ...shell, run }),
    speed: 1,
    hasBooted: true,
    earliestUs,
    focus,
    commands: commandsOf(world).filter(({ atUs }) => atUs >= earliestUs),
  });
  cluster.setPaused(true);
  return { cluster, home };
}

function isOneOf(files: SharedFiles, { content, path }: { readonly content: string; readonly path: string }): boolean {
  return path.startsWith(HOME) && files.get(path.slice(HOME.length))?.text === content;
}

/** @returns the commands and faults of the trial's scenario, so that `slowly` and the timeline know them */
function commandsOf(world: World): TypedCommand[] {
  const first = world.forgotten?.count ?? 0;
  const commands: TypedCommand[] = [];
  for (const [index, { at, command, input }] of world.inputsSince(first).entries()) {
    if (command?.program !== undefined) continue;
    const fault =
      input.type === 'fault' ? `fault ${input.heal ? 'heal ' : ''}${describeFault(input.fault)}` : undefined;
    const [line, atUs, last] = [command?.line ?? fault, command?.at ?? at, commands.at(-1)];
    if (line !== undefined && (last?.line !== line || last.atUs !== atUs))
      commands.push({ line, atUs, inputs: first + index });
  }
  return commands;
}
