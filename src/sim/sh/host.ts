/**
 * The port between the shell and the place where it runs. A container implements it inside the simulation (`../linux/container/container-host.ts`). The laptop and the
 * nodes implement it outside, where every change of the world is a logged input (`src/shell/laptop/machine/host.ts`).
 */

import type { CallId, ClientTls, Io, OpenPort, ProcessInfo, Timeouts } from '../kernel/io.ts';
import type { LogLine } from '../kernel/state.ts';
import type { Terminal } from '../lib/linux/line-discipline.ts';
import type { Namespaces } from '../lib/linux/namespaces.ts';
import type { AppRequest } from '../lib/network/http.ts';
import type { Us } from '../lib/units.ts';
import type { ProcessRow } from './interpreter/process-list.ts';
import type { Frame, ShellError, ShellMemory, ShellRun, Stream, TaskContext } from './task.ts';
import type { Tool } from './tool.ts';
import type { HttpAnswer } from './tools/network/http-messages.ts';
import type { PackageDatabase } from './tools/system/package-database.ts';

export type Host = Machine & System & Disk & BaseFiles & Guards & Programs & Console & Processes & Network;

type Machine = Pick<Io, 'now' | 'wallMs' | 'random' | 'host' | 'hostname' | 'ip' | 'loadAverages' | 'machineCpuTime'>;

export interface Account {
  readonly uid: number;
  readonly gid: number;
  /** Absent: those that /etc/group gives to the user. */
  readonly groups?: readonly number[];
  /** For a user who is not in /etc/passwd. */
  readonly name?: string;
}

export interface ListeningPort extends Omit<OpenPort, 'process'> {
  /** Id of the kernel's process; undefined for the shell's own, and empty for a socket of Linux itself. */
  readonly process: string | undefined;
}

export interface ProcessUsage extends Pick<ProcessInfo, 'cpuUs' | 'isBusy' | 'startedAt'> {
  /** Undefined if its memory counts for another process of its container. */
  readonly residentKb: number | undefined;
}

/** The data behind `id`, `uptime`, `ps`, `lsns`, `dmesg`, `sysctl`, `netstat` and `apt`. */
export interface System {
  account(run: TaskContext): Account;
  bootedAt(): Us;
  /** `self`: the shell's own id, if it is a process of the kernel. */
  processUsage(): { readonly self?: string; readonly byId: ReadonlyMap<string, ProcessUsage> };
  /** @returns undefined if the user may not read them */
  kernelMessages(run: TaskContext): readonly LogLine[] | undefined;
  sysctlNames(): readonly string[];
  /** @returns undefined if there is no such kernel parameter */
  sysctl(run: TaskContext, name: string): string | undefined;
  /** @returns an error message, or undefined */
  setSysctl(run: TaskContext, name: string, value: string): string | undefined;
  listeningPorts(): readonly ListeningPort[];
  /** @returns undefined if the user may not inspect that process */
  namespacesOf(run: TaskContext, process: ProcessRow): Namespaces | undefined;
  /** The file that keeps a network namespace alive, and the number by which the caller's namespace refers to it. */
  namedNetwork(inode: number): { readonly path: string; readonly id: number | undefined } | undefined;
  /** Undefined where packages are not simulated. */
  readonly packages: PackageDatabase | undefined;
}

/** Changes return an error message, or undefined. */
export interface Disk
  extends Pick<
    Io,
    | 'readFile'
    | 'writeFile'
    | 'fileSize'
    | 'modifiedMs'
    | 'readNode'
    | 'writeNode'
    | 'isDirectory'
    | 'listNames'
    | 'renameFile'
    | 'linkFile'
    | 'touchFile'
    | 'inodeOf'
    | 'diskSpace'
    | 'fsyncLatency'
    | 'squashesRoot'
    | 'watchFiles'
  > {
  /** Told when a command gets the text of a file. `readFile` cannot know that, because `stat` calls it too. */
  noteRead?(path: string): void;
  appendFile(path: string, text: string): string | undefined;
  /** Removes a file, a link or an empty directory. */
  remove(run: TaskContext, path: string): string | undefined;
  /** The size that `ls` shows. It differs from the stored size if the content is a placeholder. */
  listedSize(path: string): number;
}

export interface BaseFile {
  readonly text: string;
  readonly mode: number;
  /** Of a link of the kernel that leads to no path, such as `net:[4026531840]`. */
  readonly target?: string;
}

/** Files below those on the disk: a container's image, a machine's programs, and what the kernel shows. */
export interface BaseFiles {
  /** @throws ShellError if real Linux has this file and it is not simulated */
  baseFile(run: TaskContext, path: string): BaseFile | undefined;
  /** The target of a symbolic link among the base files. Every path is resolved with it, so it must be fast. */
  baseLink?(run: TaskContext, path: string): string | undefined;
  /** Whether real Linux has more files in this directory than are simulated. */
  lacksNames(run: TaskContext, directory: string): boolean;
  baseNames(run: TaskContext, directory: string): readonly string[];
  isBaseDirectory(run: TaskContext, path: string): boolean;
  /** Mode and owner of a base directory, where they are not the usual ones. */
  baseDirectoryAccess?(run: TaskContext, path: string): { readonly mode: number; readonly uid: number } | undefined;
}

/** seccomp and AppArmor. They return the error message of a refused call. */
interface Guards {
  callProblem(run: TaskContext, call: string): string | undefined;
  fileProblem(run: TaskContext, path: string, access: 'r' | 'w' | 'x', operation?: string): string | undefined;
}

export interface Programs {
  /** Whether the tools are GNU's or busybox's. */
  isGnu(run: TaskContext): boolean;
  /** The program that a name or a path stands for. */
  findProgram(run: ShellRun, name: string): Tool | undefined;
  /** Its path, as `type` and `which` print it. */
  whereIs(run: ShellRun, name: string): string | undefined;
  programNames(run: ShellRun): readonly string[];
  /** Counts the time for the start of a network client or a separate process. Absent where commands take none. */
  loadProgram?(me: ShellMemory, name: string, kind: 'fetch' | 'question' | 'process'): void;
}

/** Where the first task reads and prints. */
interface Console extends Pick<Io, 'meetLimit'> {
  print(me: ShellMemory, text: string, to: 'stdout' | 'stderr', stream?: Stream): void;
  /** Writes to a stream of the kind `log`. Only in containers. */
  printAs?(me: ShellMemory, text: string, stream: Extract<Stream, { k: 'log' }>): void;
  /** Called before each command that stands at the top level of a script. */
  betweenCommands?(run: TaskContext): void;
  /** Called after each step of a loop. It may make the task sleep. */
  afterLoopStep?: ((run: TaskContext, frame: Frame) => void) | undefined;
  /** Whether the reader of the output is behind, so that a writer has to wait. */
  isOutputFull(me: ShellMemory): boolean;
  /** Whether a user types at it. */
  hasTerminal(me: ShellMemory): boolean;
  /** The settings of that terminal, if programs can change them. */
  terminal(me: ShellMemory): Terminal | undefined;
}

interface Processes extends Pick<Io, 'kill'> {
  /** The processes that are visible besides the shell's own tasks. */
  otherProcesses(run: TaskContext): readonly ProcessRow[];
  /** @returns an error message if the process cannot get the signal */
  signalOther(run: TaskContext, process: ProcessRow, signal: string): string | undefined;
  /** The open file behind a path such as `/proc/1/fd/1`, or an error message. Only in containers. */
  openDescriptor?(run: TaskContext, path: string): Stream | string | undefined;
  /** Where a path is on the node, and the tmpfs that holds it, if any. Only in containers. */
  sourceOf?(path: string): string;
  tmpfsOf?(path: string): string | undefined;
  /** A task needs more memory than the simulator gives it. @returns the error that ends its script, unless the host kills it */
  outOfMemory(run: ShellRun, neededBytes: number): ShellError | undefined;
  /** A task cannot start another one. It has to abort its command line. */
  tooManyTasks(run: ShellRun): void;
  /** The first task has ended. */
  exitShell(me: ShellMemory, status: number): void;
}

/** The tag of a reply is the pid of the task whose `fetch` it continues. */
export interface Network extends Pick<Io, 'request' | 'connect'> {
  hasIpv6(): boolean;
  /** A body that is an object, with its fields in the order in which its server writes JSON. */
  inFieldOrder(body: unknown): unknown;
  /** Only on machines. */
  readonly web?: Web;
}

/** HTTP as real clients see it. */
interface Web {
  /** A built-in file of the Internet. */
  published(url: string): HttpAnswer | undefined;
  /** What is not simulated, if the URL's host has only other built-in files. */
  absent(url: string): string | undefined;
  /** Like `request`. The body of the reply is an `HttpAnswer`, and the items of a stream are text. */
  send(
    ip: string,
    port: number,
    request: AppRequest,
    options: { readonly tag: number; readonly tls: ClientTls | undefined; readonly timeouts: Timeouts },
  ): CallId;
}
