/** The command of `--run`: a real process on the learner's computer that takes the place of a project's script. The host implements it. */

import type { SaveProblem } from '../../platform/save-problem.ts';
import type { ProgramLogs, ScriptState, Supervised } from '../../shell/laptop/background/supervised.ts';
import type { Outside } from '../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { LeftFiles, Project, ProjectFiles, Stage } from '../format/lesson/project.ts';
import { manifestsOf } from './manifests.ts';
import type { WaitListener } from './start-wait.ts';

export interface OutsideCommand {
  /** As the learner has typed it. */
  readonly line: string;
  /** Where it runs. */
  readonly folder: string;
  /** Only built-in projects have one. */
  readonly solution?: GoSolution | undefined;
  /** @returns those of these files that are in the folder */
  read(names: readonly string[]): ProjectFiles;
  /** Prepares one trial. The signal ends all its processes. */
  join(world: World, signal: AbortSignal, onWait?: WaitListener): OutsideClock;
  /**
   * Starts a copy in a cluster whose time the caller moves. It starts anew when a source file is saved, and after a rewind.
   * @param name  the input log names it beside the program's changes
   */
  runInBackground(world: World, name: string, logs: ProgramLogs, listeners: BackgroundListeners): BackgroundCommand;
  /** What the program had in its homes whenever it ended during the last trial. */
  leftFiles(): LeftFiles[];
}

/** A program that passes all stages that take a command. */
export interface GoSolution {
  /** The one file in which it differs from the Go starter. */
  readonly file: string;
  readonly text: string;
  /** Writes the whole program into a new subfolder of the command's folder. */
  write(): { readonly subfolder: string; readonly problem?: SaveProblem };
}

export interface BackgroundCommand {
  /** `connecting`: it has sent no request yet, as while it compiles. `stopped`: only a save or a rewind starts it again. */
  readonly state: ScriptState | 'connecting';
  stop(): void;
}

export interface BackgroundListeners {
  onState(state: BackgroundCommand['state']): void;
  onSaved(): void;
}

/** Keeps a trial's cluster in step with the real time of its processes. */
export interface OutsideClock extends Outside {
  /** Starts a copy in the place of this script. */
  run(file: string, logs: ProgramLogs): Supervised;
  /** The time until then passes as fast as possible. */
  skipUntil(us: number): void;
}

/** A command can take the place of a single script on the laptop. Other scripts need the tools of a simulated machine, or run in a pod. */
export function takesCommand(project: Project, stage?: Stage): boolean {
  const [program, ...others] = stage?.programs ?? project.programs;
  return others.length === 0 && program?.from === undefined && program?.hosts.join() === 'laptop';
}

/** The manifests that the learner gets in the stages that take a command. @param last  later stages do not count */
export function givenManifests(project: Project, last?: Stage): ProjectFiles {
  const stages = last ? project.stages.slice(0, project.stages.indexOf(last) + 1) : project.stages;
  const given = stages.flatMap((stage) => (takesCommand(project, stage) ? Object.entries(stage.starters) : []));
  return manifestsOf(Object.fromEntries(given));
}
