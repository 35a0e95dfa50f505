/**
 * State of a shell, as plain data. It consists of tasks: its first command, members of pipelines, subshells, background jobs and children of tools.
 * `$$`, `ps` and `kill` see each task as a process. Each has its own variables, open files and stack of frames, and waits independently.
 * Saved sessions contain this state, so its field names are fixed, and its unions stay tagged by `k`.
 */

import type { ProcessConfig } from '../lib/linux/process-config.ts';
import type { AppRequest } from '../lib/network/http.ts';
import type { Host } from './host.ts';
import type {
  ArithmeticCommandNode,
  CaseNode,
  CommandNode,
  ConditionalCommandNode,
  CoprocessNode,
  CStyleForNode,
  ForNode,
  FunctionDefNode,
  IfNode,
  Line,
  PipelineNode,
  SelectNode,
  SimpleCommandNode,
  StatementNode,
  UntilNode,
  WhileNode,
  WordNode,
} from './parse/tree.ts';
import type { Commands } from './tool.ts';
import type { Fetch } from './tools/network/http-client.ts';

/** An open file. Processes that inherited it share its position. */
export type Stream =
  | { readonly k: 'console'; readonly to: 'stdout' | 'stderr' }
  /** The output of another process in a container, opened through /proc/PID/fd. */
  | { readonly k: 'log'; readonly process: string; readonly to: 'stdout' | 'stderr' }
  | { readonly k: 'device'; readonly name: 'null' | 'zero' | 'random' | 'full' }
  | { readonly k: 'file'; readonly path: string; at: number; readonly appends: boolean }
  /** A here-document, or input that was piped into `kubectl exec`. */
  | { readonly k: 'text'; readonly text: string; at: number }
  /** Standard input that can still receive text or be closed. On a terminal, it contains Ctrl-D as a character. */
  | { readonly k: 'terminal'; text: string; hasEnded: boolean }
  /** Output that the shell or a tool collects. A command substitution drops zero bytes. */
  | { readonly k: 'capture'; text: string; readonly dropsZeros?: true }
  | { readonly k: 'pipe'; readonly pipe: Pipe; readonly end: PipeEnd }
  /** A connection of bash's `/dev/tcp`, by two pipes. */
  | { readonly k: 'socket'; readonly incoming: Pipe; readonly outgoing: Pipe };

export type PipeEnd = 'read' | 'write' | 'both';

export interface Pipe {
  text: string;
  /** A reader waits for the whole content, so the pipe is never full. */
  isGathered?: boolean;
  /** Its writer only waits for more to print, like `tail -f`, and ends with the reader. */
  isFollowed?: boolean;
  /** How often each end of a FIFO has been opened. */
  opened?: { read: number; write: number };
}

export type Wait =
  /** `isEndless`: a pause of a command that repeats until it is stopped, like `watch`. */
  | { readonly k: 'sleep'; readonly until: number; readonly isEndless?: true }
  /** `spins`: keeps a CPU core busy. `stopped`: by SIGSTOP, with the wait to which SIGCONT returns. */
  | {
      readonly k: 'forever';
      readonly spins?: true;
      readonly stopped?: { readonly wait: Wait | undefined };
    }
  | { readonly k: 'input'; readonly fd: number; readonly until?: number }
  /** Until the output has room, or until the other tasks have had their turn. */
  | { readonly k: 'turn' }
  | { readonly k: 'children'; readonly pids: readonly number[]; readonly until?: number; readonly isForAny?: true }
  /** Until no writer has the pipe open. */
  | { readonly k: 'whole'; readonly pipe: Pipe }
  /** Until the other end of the FIFO is opened; `seen` is how often it had been opened before. */
  | { readonly k: 'partner'; readonly pipe: Pipe; readonly end: 'read' | 'write'; readonly seen: number }
  /** Until a separate process on the host ends, such as nginx started by a script. */
  | { readonly k: 'process'; readonly process: string; readonly isShell?: true; readonly sharesInput?: true }
  /** Until the host wakes the task: for the next line at a prompt, or for the end of a command that the host runs. Signals wait too. */
  | { readonly k: 'host' }
  | { readonly k: 'connection'; readonly port: number }
  /** Until a followed file changes. */
  | { readonly k: 'file' }
  | { readonly k: 'fetch'; readonly fetch: Fetch }
  /** Until a database answers. */
  | { readonly k: 'question'; readonly question: PendingRequest };

/** A client's request to a server that does not speak HTTP, such as a database. The host fills in the answer. */
export interface PendingRequest<Answer = unknown> {
  /** Id of the task that waits for it. */
  readonly tag: number;
  /** Empty: use the Unix socket. */
  readonly host: string;
  readonly port: number;
  readonly socket: string;
  readonly timeoutMs: number;
  /** For the connection and the login. Absent or 0: until Linux gives up. */
  readonly connectTimeoutMs?: number | undefined;
  readonly request: object;
  ip: string;
  answer: Answer | undefined;
}

/** State of a tool while it waits. Plain data. */
export type ToolState = object;

export type Frame =
  /** The bottom of a shell whose lines the host reads. */
  | { readonly k: 'prompt' }
  /** `lines`: of a script, for each statement the line that begins with it. */
  | {
      readonly k: 'list';
      readonly items: readonly StatementNode[];
      at: number;
      readonly lines?: readonly (Line | null)[];
    }
  | { readonly k: 'statement'; readonly node: StatementNode; at: number }
  | {
      readonly k: 'pipeline';
      readonly node: PipelineNode;
      pids: readonly number[] | undefined;
      /** With `lastpipe`: the files from before the last command, while it runs in this shell; then its exit status. */
      saved?: OpenFiles | undefined;
      lastStatus?: number;
      /** A pattern of one of its commands was too costly, which must not be mistaken for "no match". */
      isRefused?: true;
      /** How often the DEBUG trap has run. */
      debugged?: number;
    }
  | { readonly k: 'if'; readonly node: IfNode; at: number }
  | { readonly k: 'loop'; readonly node: WhileNode | UntilNode; isTesting: boolean; hasRun: boolean; status: number }
  | {
      readonly k: 'for';
      readonly node: ForNode;
      readonly words: ExpansionState;
      values: readonly string[] | undefined;
      at: number;
    }
  | {
      readonly k: 'select';
      readonly node: SelectNode;
      readonly words: ExpansionState;
      /** Before the menu, while it reads an answer, or while the body runs. */
      stage: 'words' | 'answer' | 'body';
    }
  | { readonly k: 'case'; readonly node: CaseNode; readonly words: ExpansionState }
  | { readonly k: 'condition'; readonly node: ConditionalCommandNode; readonly words: ExpansionState }
  /** `for ((i = 0; i < 3; i++))` */
  | {
      readonly k: 'count';
      readonly node: CStyleForNode;
      readonly words: ExpansionState;
      stage: 'begin' | 'test' | 'step';
    }
  /** `((i++))` */
  | { readonly k: 'calculation'; readonly node: ArithmeticCommandNode; readonly words: ExpansionState }
  | { readonly k: 'subshell'; readonly pid: number }
  /** `time` */
  | { readonly k: 'timed'; readonly startedAt: number; readonly isPosix?: boolean }
  /** Redirections of a compound command; `saved` are the files that were open before. */
  | {
      readonly k: 'redirected';
      readonly node: Exclude<CommandNode, CoprocessNode>;
      readonly words: ExpansionState;
      saved: OpenFiles | undefined;
      hasRun: boolean;
    }
  | CommandFrame
  | {
      readonly k: 'call';
      readonly name: string;
      readonly args: readonly string[];
      readonly locals: Map<string, SavedVariable>;
      /** The options before `local -`. */
      options?: string;
      /** Source position of the call. */
      readonly origin?: SourceOrigin;
      readonly line?: number;
      /** Traps of the caller that the function does not inherit. */
      readonly hiddenTraps?: ReadonlyMap<string, string> | undefined;
      /** The RETURN trap has run. */
      hasReturned?: true;
    }
  /** `.` or `source`; `return` ends it too. */
  | {
      readonly k: 'source';
      readonly args: readonly string[];
      readonly origin: SourceOrigin;
      readonly line?: number;
      /** The file got no arguments of its own, so the effects of its `shift` and `set --` persist. */
      readonly sharesArgs?: boolean;
      hasReturned?: true;
    }
  | { readonly k: 'eval'; readonly origin: SourceOrigin }
  | {
      readonly k: 'trap';
      readonly status: number;
      readonly origin: SourceOrigin;
      readonly line?: number;
      readonly pipeStatus?: readonly number[] | undefined;
      /** Such as `ERR`; empty for a signal. */
      readonly name?: string;
      /** The shell ends after the trap. */
      readonly exits?: boolean;
    };

/** The options of `complete`, each with its value. */
export type CompletionRule = readonly (readonly [letter: string, value: string])[];

/** Where the running commands come from, for error messages and `$LINENO`. */
export interface SourceOrigin {
  /** A file name, `eval`, or empty for `-c` and standard input. */
  readonly name: string;
  /** Added to each line number. */
  readonly linesBefore: number;
}

/** A bash array. */
export interface ShellArray {
  /** `declare -A`: any text can be a key. */
  readonly isNamed: boolean;
  readonly values: ReadonlyMap<string, string>;
  /** Index after the last item. */
  readonly next: number;
  /** Declared, but never assigned. */
  readonly isUnset?: true;
}

/** An expanded array literal: `(x [5]=y [6]+=z)`. */
export type ArrayLiteral = readonly { readonly key?: string; readonly value: string; readonly appends?: boolean }[];

/** A running function or sourced file. */
export interface CallSite {
  readonly name: string;
  /** The file that has its commands. */
  readonly file: string;
  /** The line from which it was called. */
  readonly line: number;
}

/** A variable as it was before `local x` or `x=1 command`. */
export interface SavedVariable {
  readonly value: string | undefined;
  readonly items: ShellArray | undefined;
  readonly kind: string | undefined;
  readonly isExported: boolean;
  readonly isReadonly: boolean;
}

/** Progress of an expansion: finished fields, index of the current word, and its memoised results. */
export interface ExpansionState {
  /** The connection that a redirection to `/dev/tcp` is opening. */
  connecting?: { readonly pid: number; readonly heard: Extract<Stream, { k: 'capture' }> } | undefined;
  at: number;
  fields: string[];
  memo: string[];
  capture: Extract<Stream, { k: 'capture' }> | undefined;
  /** The pid of the last command substitution. */
  child: number;
  /** How often the DEBUG trap has run for this step. */
  debugged?: number;
  /** No frame has these words, so a command substitution cannot run. */
  readonly cannotWait?: true;
}

export interface CommandFrame {
  readonly k: 'command';
  /** Undefined if the arguments were already expanded. */
  readonly node: SimpleCommandNode | undefined;
  readonly words: ExpansionState;
  stage: 'words' | 'redirections' | 'assignments' | 'run' | 'tool' | 'called';
  saved: OpenFiles | undefined;
  /** Variables as they were before `A=1 command`. */
  env: Map<string, SavedVariable> | undefined;
  /** The assignments, as `set -x` prints them. */
  traced?: string[];
  /** The array literals of `declare a=(x y)`, by the index of their field, which has only the name. */
  literals?: Map<number, { readonly items: ArrayLiteral; readonly appends: boolean }>;
  tool: string;
  state: ToolState | undefined;
  /** Characters that the command has written to a pipe. */
  piped?: number;
  /** The memory that its tool holds. */
  bufferBytes?: number;
  /** The host has counted the time for the start of its program. */
  isLoaded?: true;
}

/** Stands for `set -o pipefail` in `Task.options`. Saved sessions contain this character. */
export const PIPEFAIL = '|';

export type OpenFiles = readonly (Stream | undefined)[];

export interface Task {
  readonly pid: number;
  readonly parent: number;
  /** The pid of its oldest ancestor below the first task. It remains when that has ended. */
  readonly group?: number;
  /** `$$`: a subshell keeps that of its shell. */
  readonly shellPid: number;
  /** Start of bash's `SECONDS`. */
  startedAt: number;
  /** In bash, the text of the current command. Saved sessions have this name; use `currentCommand` and `setCurrentCommand`. */
  begun: string;
  readonly frames: Frame[];
  files: OpenFiles;
  wait: Wait | undefined;
  status: number;
  /** Why a write failed. */
  writeError: string;
  /** Signals received but not handled yet. */
  readonly signals: string[];
  /** `$0`. */
  name: string;
  args: readonly string[];
  cwd: string;
  /** Letters of the `set` options that are on; `PIPEFAIL` stands for the one that has no letter. */
  options: string;
  /** The exit status of this subshell is tested, so `set -e` does not apply. */
  isTested: boolean;
  isBash: boolean;
  /** Options without a letter that are on, and, after `no-`, default options that are off. */
  shopt: ReadonlySet<string>;
  /** Shows a prompt at a terminal. */
  isInteractive: boolean;
  /** Runs a file, whose name appears in error messages. */
  isScript: boolean;
  readonly vars: Map<string, string>;
  /** bash only. */
  arrays: ReadonlyMap<string, ShellArray>;
  /** Names of arrays that no subshell shares, so that they can be changed in place. */
  ownArrays: ReadonlySet<string>;
  /** Attributes set by `declare`: integer, lower case, upper case or name reference (`i`, `l`, `u`, `n`); empty if it is only declared. */
  kinds: ReadonlyMap<string, string>;
  /** These sets and maps are replaced, never changed, so that subshells can share them. */
  exported: ReadonlySet<string>;
  readonlys: ReadonlySet<string>;
  functions: ReadonlyMap<string, FunctionDefNode & { readonly origin?: SourceOrigin }>;
  /** The calls that were running when this subshell started. */
  outerCalls?: readonly CallSite[] | undefined;
  /** State of `$RANDOM` after an assignment. */
  random?: { readonly pid: number; readonly seed: number };
  aliases: ReadonlyMap<string, string>;
  traps: ReadonlyMap<string, string>;
  /** Builtins turned off by `enable -n`. */
  disabled?: ReadonlySet<string>;
  completions?: ReadonlyMap<string, CompletionRule>;
  umask: number;
  /** Position of `getopts` within an argument such as `-abc`. */
  optionAt: number;
  /** `$!`, and the background jobs that nothing has waited for yet. */
  lastJob: number;
  readonly jobs: number[];
  /** bash keeps the exit statuses of former jobs for `wait PID`, oldest first. */
  jobStatuses?: Map<number, number> | undefined;
  /** It or an ancestor was started with `&` by a shell without job control. */
  isInBackground?: true;
  /** The signal that ends it after its EXIT trap. */
  fatalSignal?: string | undefined;
  /** Command line, as `ps` shows it. */
  title: string;
  origin: SourceOrigin;
  /** Line number of the running command. */
  line: number;
  /** bash's `PIPESTATUS`; undefined after a command without a pipe, where the status is the only item. */
  pipeStatus: readonly number[] | undefined;
  /** Number of command substitutions around the running command. */
  depth: number;
  /** This subshell was started by a function. */
  isFromFunction: boolean;
}

export interface Job {
  readonly number: number;
  readonly text: string;
  /** `jobs` has shown it, so `jobs -n` leaves it out while it runs. */
  isListed?: true;
}

/** A request to a port on which a task listens. */
export interface IncomingRequest {
  readonly port: number;
  readonly call: number;
  readonly request: AppRequest;
}

export interface ShellMemory<Config extends ProcessConfig = ProcessConfig> {
  /** Undefined outside of containers. */
  readonly config: Config | undefined;
  readonly tasks: Map<number, Task>;
  /** Exit statuses of children whose parent has not waited for them yet. */
  readonly ended: Map<number, number>;
  /** Signals that killed some of them. */
  readonly killed: Map<number, string>;
  /** FIFOs by path. */
  readonly fifos: Map<string, Pipe>;
  /** Exit statuses of programs that have their own process on the host. */
  readonly exited: Map<string, number>;
  readonly asked: IncomingRequest[];
  /** Background jobs by pid, until their shell forgets them. */
  jobs?: Map<number, Job>;
  first: number;
  nextPid: number;
  /** Unfinished lines of its log. */
  readonly partial: { stdout: string; stderr: string };
  /** Steps since the last pause, and the time of that pause. */
  burst: number;
  pausedAt: number;
  /** How often in a row the CPU share of a second was used up, and until when the process is throttled. */
  rests: number;
  restsUntil: number;
  /** When the programs that it has started so far have had their time to load. */
  loadsUntil?: number;
  /** Since its memory was last measured: how much was taken or freed, and the last large text that was copied. */
  changedBytes?: number;
  copiedBytes?: number;
  wakesAt: number;
}

/** What functions for files and streams need. */
export interface TaskContext {
  readonly me: ShellMemory;
  readonly io: Host;
  readonly task: Task;
}

/** Context of a command, created for each event. */
export interface ShellRun extends TaskContext {
  readonly commands: Commands;
  /** Expands a word to one text. Array subscripts need it (`a[$i]`), while words themselves contain array items (`${a[i]}`). */
  readonly expandText: (run: ShellRun, words: ExpansionState, word: WordNode) => string;
}

/** Thrown by a tool that needs the whole content of a pipe; its command starts again when the pipe is complete. */
export class PipeUnfinished {
  readonly pipe: Pipe;
  constructor(pipe: Pipe) {
    this.pipe = pipe;
  }
}

/** Ends a script, for example after an unset variable or a division by zero. */
export class ShellError extends Error {
  readonly status: number;
  /** The builtin that reports the error. */
  readonly command: string;
  constructor(message: string, status = 2, command = '') {
    super(message);
    this.status = status;
    this.command = command;
  }
}

/** ash counts the lines of `-c` from 0. */
export const COMMAND_LINE: SourceOrigin = Object.freeze({ name: '', linesBefore: -1 });

export const NO_ENTRIES: ReadonlyMap<string, never> = Object.freeze(new Map<string, never>());
export const NO_NAMES: ReadonlySet<string> = Object.freeze(new Set<string>());

/** A copy with the entry added or replaced. */
export function withEntry<Value>(
  map: ReadonlyMap<string, Value>,
  name: string,
  value: Value,
): ReadonlyMap<string, Value> {
  return new Map(map).set(name, value);
}

export function withoutEntry<Value>(map: ReadonlyMap<string, Value>, name: string): ReadonlyMap<string, Value> {
  if (!map.has(name)) return map;
  const copy = new Map(map);
  copy.delete(name);
  return copy;
}

export function withName(names: ReadonlySet<string>, name: string): ReadonlySet<string> {
  return names.has(name) ? names : new Set(names).add(name);
}

export function withoutName(names: ReadonlySet<string>, name: string): ReadonlySet<string> {
  if (!names.has(name)) return names;
  const copy = new Set(names);
  copy.delete(name);
  return copy;
}

export function newExpansionState(): ExpansionState {
  return { at: 0, fields: [], memo: [], capture: undefined, child: 0 };
}

export function newTask(
  pid: number,
  parent: number,
  startedAt: number,
  from: Pick<Task, 'files' | 'cwd' | 'vars' | 'exported' | 'umask'>,
): Task {
  return {
    pid,
    parent,
    shellPid: pid,
    startedAt,
    frames: [],
    files: from.files,
    wait: undefined,
    status: 0,
    writeError: '',
    signals: [],
    name: 'sh',
    args: [],
    cwd: from.cwd,
    options: '',
    isTested: false,
    isBash: false,
    shopt: NO_NAMES,
    isInteractive: false,
    isScript: false,
    vars: from.vars,
    arrays: NO_ENTRIES,
    ownArrays: NO_NAMES,
    kinds: NO_ENTRIES,
    exported: from.exported,
    readonlys: NO_NAMES,
    functions: NO_ENTRIES,
    aliases: NO_ENTRIES,
    traps: NO_ENTRIES,
    umask: from.umask,
    optionAt: 0,
    lastJob: 0,
    jobs: [],
    title: '',
    origin: COMMAND_LINE,
    line: 0,
    begun: '',
    pipeStatus: undefined,
    depth: 0,
    isFromFunction: false,
  };
}

export function isInFunction({ isFromFunction, frames }: Task): boolean {
  return isFromFunction || frames.some(({ k }) => k === 'call');
}

/** @param task  first process of the shell */
export function newShellMemory<Config extends ProcessConfig>(
  config: Config | undefined,
  task: Task,
): ShellMemory<Config> {
  const first = task.pid;
  return {
    config,
    tasks: new Map([[first, task]]),
    ended: new Map(),
    killed: new Map(),
    fifos: new Map(),
    exited: new Map(),
    asked: [],
    first,
    nextPid: first + 6,
    partial: { stdout: '', stderr: '' },
    burst: 0,
    pausedAt: 0,
    rests: 0,
    restsUntil: 0,
    wakesAt: 0,
  };
}

/** `$BASH_COMMAND` */
export function currentCommand(task: Task): string {
  return task.begun.trim().replace(/\s*;$/, '');
}

/** @param sourceText  undefined keeps the previous command */
export function setCurrentCommand(task: Task, sourceText: string | undefined): void {
  task.begun = sourceText ?? task.begun;
}
