/** The interface of a shell on a machine. A command such as `ssh` opens one, and `machine/shell.ts` implements it. */

import type { Outlook } from '../../../sim/lib/linux/outlook.ts';
import type { Task } from '../../../sim/sh/task.ts';
import type { CommandIo } from './command.ts';

export interface Screen {
  out(text: string): void;
  err(text: string): void;
  /** It takes the marks around what `less` and `more` print. */
  readonly canPage?: boolean;
  /** Whether its reader is behind. */
  isFull?(): boolean;
  /** Told that the output has no end. */
  follow?(): void;
  /** Told that a command has ended, and that no pipe or redirection is in effect. */
  afterCommand?(): void;
}

export interface RunResult {
  readonly exitCode: number;
  /** The shell has ended, as after `exit`. */
  readonly exited: boolean;
}

export interface MachineShell {
  readonly host: string;
  readonly user: string;
  /** Its variables, aliases, directory and exit status. */
  readonly task: Readonly<Task>;
  /** Runs a line that was typed at its prompt. */
  runLine(text: string, screen: Screen, signal: AbortSignal): Promise<RunResult>;
  /** Runs a script as `bash -c` does; the shell ends with it. */
  runScript(text: string, screen: Screen, signal: AbortSignal, stdin?: string): Promise<RunResult>;
  /** Of the line or the script that runs. */
  outlook(): Outlook;
  /** Lets the line that runs go on beside the prompt, with its screen and its signal. @returns false if there is none */
  setAside(): boolean;
  /** Starts as the child of a shell with this directory and environment. Its own start-up files win over them. */
  inherit(cwd: string, env?: ReadonlyMap<string, string>, functions?: Task['functions']): void;
  /** Gives the lines at its prompt what those of a script have: `$0` and `BASH_SOURCE`, and no history expansion. */
  actAsScript(path: string): void;
  /** Takes over the variables, aliases and functions of another shell, but stays in its own directory. */
  adopt(other: Readonly<Task>): void;
  /** The commands that define its variables, functions and aliases in a new shell. */
  definitions(): readonly string[];
  /** The command lines of its background jobs. */
  jobs(): readonly string[];
  /** Ends its background jobs. */
  hangUp(): void;
  /** Sends all its processes a signal that none can catch. */
  signal(name: 'KILL' | 'STOP' | 'CONT'): void;
  /** Context of a command, for completion and for access to its files. */
  io(signal: AbortSignal): CommandIo;
  commandNames(): string[];
}
