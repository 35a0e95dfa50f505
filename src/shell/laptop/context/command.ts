/** The interface of a command on the virtual machines, and the context that it runs in. */
import type { Outlook } from '../../../sim/lib/linux/outlook.ts';
import type { Task } from '../../../sim/sh/task.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { MachineFiles } from './machine-files.ts';
import type { SessionMemory } from './session-memory.ts';

export interface CommandOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface CommandIo {
  readonly gateway: Gateway;
  /** Name of the machine on which the command runs. */
  readonly host: string;
  readonly user: string;
  /** After `nsenter --net` or `ip netns exec`: the address of the pod in whose network the command runs. */
  readonly podIp?: string | undefined;
  readonly fs: MachineFiles;
  /** Only in a container: where one of its paths is on the machine. */
  hostPath?(path: string): string;
  readonly cwd: string;
  readonly env: ReadonlyMap<string, string>;
  /** The functions that the calling shell exports. */
  readonly functions?: Task['functions'];
  /** The complete standard input; '' if there is none or the command does not declare `readsStdin`. */
  readonly stdin: string;
  /** Whether standard input is a pipe, a file or a here-document instead of a terminal. */
  readonly isPiped: boolean;
  /** Reads standard input until its end. */
  readStdin(): Promise<string>;
  /** Whether a user types the commands; false in scripts. */
  readonly isInteractive: boolean;
  /** Whether standard output is the terminal, not a pipe or a file. */
  readonly isTerminal: boolean;
  /** Whether output is read while the command runs: on the screen or from a pipe, not from a file or a variable. */
  readonly isStreamed: boolean;
  /** Whether the reader of the output is behind. */
  isOutputFull(): boolean;
  /** Whether the reader of the output has exited, like `head` after its lines. */
  isOutputClosed(): boolean;
  /** Its reason is `KILLED` if the command may not clean up. */
  readonly signal: AbortSignal;
  readonly memory: SessionMemory;
  stdout(text: string): void;
  stderr(text: string): void;
  /** Declares that from now on the command only waits for more output, like `tail -f`: in a pipeline it exits when its reader exits. */
  follow(): void;
  /** Declares how to find out whether the command will end by itself. Without it, only a command that follows is endless. */
  expect(outlook: () => Outlook): void;
  /** Runs another command line on this machine and returns its output. */
  run(line: string): Promise<CommandOutput>;
  /** Runs a command line whose output goes where this command's output goes. @returns its exit status */
  runInPlace(line: string): Promise<number>;
  /** Runs `work` concurrently with the command. It must wait through the `io` that it is given. */
  runConcurrently<T>(work: (io: CommandIo) => Promise<T>): Promise<T>;
}

export interface ShellCommand {
  readonly name: string;
  /** Machines that have the command; all if absent. */
  readonly on?: 'nodes' | 'controlPlanes' | 'laptop' | 'balancer' | 'cluster' | undefined;
  /** It also runs in a pod's network, because it obeys `podIp` or uses no network. The others say that they are not simulated there. */
  readonly runsInPodNetwork?: true;
  /** Whether the command reads standard input. If true, it starts once the input is complete. Default: false; `readStdin` still works. */
  readsStdin?(args: readonly string[]): boolean;
  /** @returns the exit status */
  run(args: readonly string[], io: CommandIo): Promise<number> | number;
  /** Completions for the word under the cursor, which is the last of `words`. */
  complete?(words: readonly string[], io: CommandIo): Promise<readonly string[]> | readonly string[];
}

/** Reports that a real program, or a part of it, is not simulated. */
export function notSimulated(io: CommandIo, what: string): number {
  io.stderr(`not simulated: ${what}\n`);
  return 64;
}

export function fail(io: CommandIo, message: string, exitCode = 1): number {
  io.stderr(`${message}\n`);
  return exitCode;
}

export const KILLED = 'killed';
