/** bash on one machine: our fork of just-bash, with the machine's files and commands. */

import type { Bash, IFileSystem, OutputSink } from 'just-bash';
import { moreThan } from '../sim/api/limit.ts';
import { toBashCommand } from './bash-command.ts';
import { AT_A_TERMINAL, exportsOf } from './bashrc.ts';
import { cleanText } from './clean-text.ts';
import type { CommandIo, ShellCommand } from './command.ts';
import type { Gateway } from './gateway.ts';
import { createHostFiles } from './host-files.ts';
import { endPipedJobs, endSurplusJobs, MOST_JOBS, startJob } from './job.ts';
import { Run, runOf } from './run.ts';
import { type SessionMemory, unwrittenOn } from './session-memory.ts';
import { createTurns } from './turns.ts';
import { createUserRegex } from './user-regex.ts';

export interface Screen {
  out(text: string): void;
  err(text: string): void;
  /** Receives the output if it is not a terminal. */
  readonly sink?: OutputSink | undefined;
}

export interface RunResult {
  readonly exitCode: number;
  /** `exit` was called. */
  readonly exited: boolean;
  /** The command is incomplete: more lines are needed. */
  readonly incomplete: boolean;
}

export interface RunOptions {
  readonly stdin?: string | undefined;
  /** In a script, an incomplete command is an error. */
  readonly isScript?: boolean | undefined;
}

export interface MachineShell {
  readonly host: string;
  readonly user: string;
  readonly fs: IFileSystem;
  readonly cwd: string;
  readonly env: ReadonlyMap<string, string>;
  readonly status: number;
  run(text: string, screen: Screen, signal: AbortSignal, options?: RunOptions): Promise<RunResult>;
  /** Context of a command, for completion. */
  io(signal: AbortSignal): CommandIo;
  commandNames(): string[];
}

export interface MachineOptions {
  readonly gateway: Gateway;
  readonly host: string;
  readonly user: string;
  readonly memory: SessionMemory;
  readonly commands: ReadonlyMap<string, ShellCommand>;
}

type JustBash = typeof import('just-bash');

let loading: Promise<JustBash> | undefined;

/** Loads just-bash on first use, because it is large. */
export function loadBash(): Promise<JustBash> {
  loading ??= import('just-bash').then((module) => {
    module.setRegexEngine(createUserRegex);
    return module;
  });
  return loading;
}

/** `$$` */
export const SHELL_PID = 1_042;
const UNLIMITED = 1_000_000_000;
/** The limits that users can reach; docs/LIMITS.md lists them. */
const BASH_LIMITS = {
  maxStringLength: 64 * 2 ** 20,
  maxOutputSize: 256 * 2 ** 20,
  maxInputBytes: 512 * 2 ** 20,
  maxArrayElements: 1_000_000,
  maxBraceExpansionResults: 1_000_000,
  maxGlobOperations: 1_000_000,
  maxCallDepth: 1_000,
  maxExecDepth: 64,
  maxSubstitutionDepth: 50,
  maxSourceDepth: 100,
  maxSedIterations: 10_000_000,
  maxJqIterations: 10_000_000,
} as const;
/** Real time that a command has to end after Ctrl-C, for example to run the traps of a script. */
const STOP_MS = 2_000;
/** Longest time that commands may run without waiting before yielding to the event loop. */
const LONGEST_TURN_MS = 10;
const NOTHING = Object.freeze({ stdout: '', stderr: '', exitCode: 127 });

export function createMachineShell(options: MachineOptions): MachineShell {
  const { gateway, host, user, memory, commands } = options;
  const home = '/root';
  const env: Record<string, string> = {
    HOME: home,
    USER: user,
    LOGNAME: user,
    SHELL: '/bin/bash',
    TERM: 'xterm-256color',
    HOSTNAME: host,
    EDITOR: 'editor',
    LANG: 'C.UTF-8',
    PATH: '/usr/local/bin:/usr/bin:/bin',
    PWD: home,
    ...exportsOf(gateway, host),
  };
  let screen: Screen = { out: () => {}, err: () => {} };
  let names: ReadonlySet<string> = new Set(commands.keys());
  let bash: Bash | undefined;
  let hasAliases = false;

  const fs = createHostFiles({
    gateway,
    host,
    unwritten: unwrittenOn(memory, host),
    programs: () => names,
    devices: {
      out: (text) => screen.out(cleanText(text)),
      err: (text) => screen.err(cleanText(text)),
    },
  });

  async function open(): Promise<Bash> {
    const module = await loadBash();
    if (bash !== undefined) return bash;
    names = new Set([...module.getCommandNames(), ...commands.keys()]);
    const tooMany = (what: string) => new module.ExecutionLimitError(moreThan(MOST_JOBS, what).message, 'commands');
    let piped = 0;
    let hasRefused = false;
    bash = new module.Bash({
      fs,
      cwd: home,
      env,
      customCommands: [...commands.values()].map((command) =>
        toBashCommand(command, { host, user, memory }, module.decodeBytesToUtf8),
      ),
      executionLimits: {
        maxExecutionTimeMs: Number.POSITIVE_INFINITY,
        maxExtensionCleanupTimeMs: STOP_MS,
        maxCommandCount: UNLIMITED,
        maxWorkUnits: UNLIMITED,
        maxLoopIterations: UNLIMITED,
        maxAwkIterations: UNLIMITED,
        ...BASH_LIMITS,
      },
      processInfo: { pid: SHELL_PID, ppid: 1_000, uid: 0, gid: 0 },
      now: () => gateway.now(host),
      takeTurn: createTurns(LONGEST_TURN_MS),
      terminalOf: (caller) => (caller instanceof Run ? typingTo(caller, memory) : undefined),
      afterInterrupt(caller) {
        const line = runOf(caller);
        return new Run(line.gateway, new AbortController().signal, line.isInteractive);
      },
      startJob(job) {
        if (endSurplusJobs(memory, job.text)) throw tooMany('background jobs');
        return startJob(job, runOf(job.caller), memory);
      },
      sideBySide: {
        async run(caller, signal, work) {
          if (piped >= MOST_JOBS) {
            endPipedJobs(memory);
            const error = tooMany('commands in pipelines');
            // Hundreds of branches of a recursion reach the limit together; only the first says so.
            if (hasRefused) error.stderr = '';
            hasRefused = true;
            throw error;
          }
          if (piped < MOST_JOBS / 2) hasRefused = false;
          const line = runOf(caller);
          piped++;
          try {
            return await line.gateway.runInPipeline((own) =>
              work(new Run(own, signal ?? line.signal, line.isInteractive)),
            );
          } finally {
            piped--;
          }
        },
        wait: (caller, isOver, change) => runOf(caller).gateway.waitForTasks(isOver, change),
      },
    });
    return bash;
  }

  const machine: MachineShell = {
    host,
    user,
    fs,
    get cwd() {
      return bash?.getCwd() ?? home;
    },
    get env() {
      return new Map(Object.entries(bash?.getEnv() ?? env));
    },
    get status() {
      return bash?.getExitCode() ?? 0;
    },
    commandNames: () => [...names].sort(),
    io: (signal) => ({
      gateway,
      host,
      user,
      memory,
      fs,
      cwd: machine.cwd,
      env: machine.env,
      stdin: '',
      isPiped: false,
      readStdin: async () => '',
      isTerminal: false,
      sink: undefined,
      isInteractive: false,
      signal,
      stdout: () => {},
      stderr: () => {},
      follow: () => {},
      original: async () => NOTHING,
      run: async () => NOTHING,
      runInPlace: async () => ({ exitCode: 127, timedOut: false }),
      runConcurrently: (work) => work(machine.io(signal)),
    }),
    async run(text, given, signal, { stdin, isScript = false } = {}) {
      const shell = await open();
      if (!isScript && !hasAliases) {
        hasAliases = true;
        await shell.exec(AT_A_TERMINAL, { keepState: true });
      }
      const outer = screen;
      screen = given;
      try {
        const { exitCode, exited, incomplete } = await gateway.runConcurrently(
          (own) =>
            shell.exec(text, {
              keepState: true,
              rawScript: true,
              mayContinue: !isScript,
              signal,
              ...(stdin === undefined ? {} : { stdin }),
              stdout: outputOf(given),
              stderr: { isTerminal: true, write: (piece) => given.err(cleanText(piece)) },
              caller: new Run(own, signal, !isScript),
            }),
          false,
        );
        return { exitCode, exited: exited === true && !signal.aborted, incomplete: incomplete === true };
      } finally {
        screen = outer;
      }
    },
  };
  return machine;
}

/** `read` at the prompt: passes the next typed line to the command. */
function typingTo({ gateway, isInteractive }: Run, memory: SessionMemory) {
  if (!isInteractive || memory.enter === undefined) return undefined;
  return (question: string) =>
    gateway.waitOutside(
      new Promise<string | undefined>(
        (resolve) => void memory.enter?.({ kind: 'question', question, answered: resolve }),
      ),
    );
}

function outputOf({ out, sink }: Screen): OutputSink {
  return {
    isTerminal: sink?.isTerminal ?? true,
    write: (piece) => out(cleanText(piece)),
    ...(sink?.room && { room: (signal) => sink.room?.(signal) }),
    ...(sink?.follow && { follow: () => sink.follow?.() }),
  };
}
