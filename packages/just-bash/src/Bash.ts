/**
 * Bash - Bash Shell Environment
 *
 * A complete bash-like shell environment using a proper AST-based architecture:
 *   Input → Parser → AST → Interpreter → Output
 *
 * This class provides the shell environment (filesystem, commands, variables)
 * and delegates execution to the Interpreter.
 */

import { notingEndlessFiles } from "./interpreter/endless-files.js";
import { combineAbortSignals } from "./abort-signals.js";
import type {
  FunctionDefNode,
  ScriptNode,
  StatementNode,
} from "./ast/types.js";
import { utf8ByteLength } from "./commands/printf/escapes.js";
import { type CommandName, createLazyCommands } from "./commands/registry.js";
import {
  decodeBytesToUtf8,
  encodeUtf8ToBytes,
  latin1FromBytes,
  unsafeBytesFromLatin1,
} from "./encoding.js";
import { ExecutionScope } from "./execution-scope.js";
import type { IFileSystem } from "./fs/interface.js";
import { functionsIn } from "./interpreter/builtins/export.js";
import { sanitizeErrorMessage } from "./fs/sanitize-error.js";
import { mapToRecord } from "./helpers/env.js";
import {
  ArithmeticError,
  asLimitError,
  ErrexitError,
  ExecutionAbortedError,
  ExecutionLimitError,
  ExitError,
  PosixFatalError,
} from "./interpreter/errors.js";
import {
  buildBashopts,
  buildShellopts,
} from "./interpreter/helpers/shellopts.js";
import {
  Interpreter,
  type InterpreterOptions,
  type InterpreterState,
} from "./interpreter/index.js";
import type { Pipe } from "./interpreter/pipe.js";
import { AS_PROMISES, type SideBySide } from "./interpreter/pipeline-execution.js";
import { withTrap } from "./interpreter/builtins/trap.js";
import { beginIsolatedShellState } from "./interpreter/state-transaction.js";
import {
  type ExecutionLimitProfile,
  type ExecutionLimits,
  resolveLimits,
} from "./limits.js";
import { LexerError } from "./parser/lexer.js";
import { type ParseException, parse } from "./parser/parser.js";
import { endsTooEarly } from "./parser/types.js";
import { assertSourceWithinLimit } from "./source-limit.js";
import type {
  BashExecResult,
  Command,
  CommandRegistry,
  ExecResult,
  OutputSink,
  RuntimeCommand,
} from "./types.js";

export type { ExecutionLimitProfile, ExecutionLimits } from "./limits.js";

/** A command to run in the background (`command &`). */
export interface BackgroundJob {
  /** Source text without the `&`. */
  readonly text: string;
  /** Output of the shell that started the job; undefined if it was collected. */
  readonly stdout: OutputSink | undefined;
  readonly stderr: OutputSink | undefined;
  /** `ExecOptions.caller` of the execution that started the job. */
  readonly caller: unknown;
  /** Runs the command in a copy of the shell. Never rejects. */
  run(options: JobOptions): Promise<BashExecResult>;
}

export type JobOptions = Pick<
  ExecOptions,
  "stdout" | "stderr" | "signal" | "caller"
>;

export interface BashOptions {
  env?: Record<string, string>;
  cwd?: string;
  fs: IFileSystem;
  /**
   * Execution limits to prevent runaway compute.
   * See ExecutionLimits interface for available options.
   */
  executionLimits?: ExecutionLimits;
  /** Named execution-limit preset. Defaults to compatibility-oriented `normal`. */
  executionLimitProfile?: ExecutionLimitProfile;
  /**
   * Optional list of command names to register.
   * If not provided, all built-in commands are available.
   * Use this to restrict which commands can be executed.
   */
  commands?: CommandName[];
  /**
   * Custom commands to register alongside built-in commands.
   * They override commands of the same name, including regular shell builtins such as `help` and
   * `wait`.
   */
  customCommands?: Command[];
  /**
   * Virtual process info for sandboxed environment.
   * Overrides the default virtual PID/UID values exposed via $$, $PPID, $UID, $EUID, $BASHPID,
   * and /proc/self/status. Real host process info is never exposed.
   */
  processInfo?: {
    pid?: number;
    ppid?: number;
    uid?: number;
    gid?: number;
  };
  /** Milliseconds since 1970, for `time`, $SECONDS, jq and awk. Default: real time. */
  now?: () => number;
  /**
   * Called before each statement. Return a promise to yield to the event loop, so that a long loop of
   * commands that never wait does not block it.
   */
  takeTurn?: () => Promise<void> | undefined;
  /**
   * Terminal of this caller, for `read` and `select`; undefined if there is none. A typed line is
   * undefined at the end of input.
   */
  terminalOf?: (
    caller: unknown,
  ) => ((question: string) => Promise<string | undefined>) | undefined;
  /** Returns the caller for the traps of an interrupted script. Without it, they do not run. */
  afterInterrupt?: (caller: unknown) => unknown;
  /**
   * Starts `command &` and returns its process id for `$!`. Without it, the command runs in the
   * foreground.
   */
  startJob?: (job: BackgroundJob) => number;
  /**
   * Schedules the commands of a pipeline, for a host with virtual time. Default: they run concurrently
   * as promises.
   */
  sideBySide?: SideBySide;
}

export interface ExecOptions {
  /**
   * Environment variables to set for this execution only.
   * These are merged with the current environment and restored after execution.
   */
  env?: Record<string, string>;
  /**
   * If true, start execution with an empty environment and then apply `env`.
   * If false/omitted, `env` is merged into the current environment.
   */
  replaceEnv?: boolean;
  /**
   * Working directory for this execution only.
   * Restored to original after execution.
   */
  cwd?: string;
  /**
   * If true, skip normalizing the script (trimming leading whitespace from lines).
   * Useful when running scripts where leading whitespace is significant (e.g., here-docs).
   * Default: false
   */
  rawScript?: boolean;
  /**
   * Standard input to pass to the script.
   * This will be available to commands via stdin (e.g., for `bash -c 'cat'`).
   */
  stdin?: string;
  /**
   * Shape of {@link stdin} — see `CommandExecOptions.stdinKind`.
   * Defaults to `"text"` (UTF-8 encoded into bytes for byte consumers
   * inside the script). Pass `"bytes"` when you've prepared a latin1
   * byte buffer (e.g. `Buffer.from(buf).toString("latin1")`) and want
   * it forwarded verbatim.
   */
  stdinKind?: "text" | "bytes";
  /**
   * Abort signal for cooperative cancellation.
   * When aborted, the interpreter stops executing at the next statement boundary.
   */
  signal?: AbortSignal;
  /**
   * Additional argv entries appended to the first executed command at the interpreter level.
   * Values bypass shell parsing entirely — no escaping, splitting, or globbing.
   * Like child_process.spawnSync(cmd, args). These do not set or modify the shell's
   * positional parameters ($1, $2, "$@", etc.).
   */
  args?: string[];
  /**
   * Run in the interactive shell: variables, functions, options, aliases, the working directory and
   * `$?` are kept for the next line. Default: run in a new shell and discard its state.
   */
  keepState?: boolean;
  /** More lines may follow: an incomplete command does not run, and the result is `incomplete`. */
  mayContinue?: boolean;
  /** Receives output immediately; it is then not part of the result. */
  stdout?: OutputSink;
  stderr?: OutputSink;
  /** Passed to every command as `context.caller`, also by nested executions. */
  caller?: unknown;
}

export class Bash {
  readonly fs: IFileSystem;
  private commands: CommandRegistry = new Map();
  private limits: Required<ExecutionLimits>;
  private readonly now: () => number;
  private readonly takeTurn: BashOptions["takeTurn"];
  private readonly terminalOf: BashOptions["terminalOf"];
  private readonly afterInterrupt: BashOptions["afterInterrupt"];
  private readonly startJob: BashOptions["startJob"];
  private readonly sideBySide: SideBySide;

  // Initial state of a new shell
  private readonly state: InterpreterState;
  // State of the interactive shell, see ExecOptions.keepState
  private readonly session: InterpreterState;

  constructor(options: BashOptions) {
    this.limits = resolveLimits(
      options.executionLimits,
      options.executionLimitProfile,
    );
    this.fs = options.fs;
    this.now = options.now ?? (() => Date.now());
    this.takeTurn = options.takeTurn;
    this.terminalOf = options.terminalOf;
    this.afterInterrupt = options.afterInterrupt;
    this.startJob = options.startJob;
    this.sideBySide = options.sideBySide ?? AS_PROMISES;

    const cwd = options.cwd || "/";
    // Use Map for env to prevent prototype pollution attacks
    const env = new Map<string, string>([
      ["HOME", "/"],
      ["PATH", "/usr/bin:/bin"],
      ["IFS", " \t\n"],
      ["OSTYPE", "linux-gnu"],
      ["MACHTYPE", "x86_64-pc-linux-gnu"],
      ["HOSTTYPE", "x86_64"],
      ["HOSTNAME", "localhost"], // Match hostname command in sandboxed environment
      ["PWD", cwd],
      ["OLDPWD", cwd],
      ["OPTIND", "1"], // getopts option index
      // Add user-provided env vars
      ...Object.entries(options.env ?? {}),
    ]);

    // Initialize interpreter state
    this.state = {
      env,
      arrays: new Map(),
      cwd,
      previousDir: cwd,
      functions: new Map<string, FunctionDefNode>(),
      localScopes: [],
      callDepth: 0,
      sourceDepth: 0,
      commandCount: 0,
      lastExitCode: 0,
      lastArg: "", // $_ is initially empty (or could be shell name)
      startTime: this.now(),
      lastBackgroundPid: 0,
      virtualPid: options.processInfo?.pid ?? 1,
      virtualPpid: options.processInfo?.ppid ?? 0,
      virtualUid: options.processInfo?.uid ?? 1000,
      virtualGid: options.processInfo?.gid ?? 1000,
      bashPid: options.processInfo?.pid ?? 1, // BASHPID starts as virtual PID
      nextVirtualPid: (options.processInfo?.pid ?? 1) + 1, // Counter for unique subshell PIDs
      currentLine: 1, // $LINENO starts at 1
      options: {
        errexit: false,
        pipefail: false,
        nounset: false,
        xtrace: false,
        verbose: false,
        posix: false,
        allexport: false,
        noclobber: false,
        noglob: false,
        noexec: false,
        vi: false,
        emacs: false,
      },
      shoptOptions: {
        extglob: false,
        dotglob: false,
        nullglob: false,
        failglob: false,
        globstar: false,
        globskipdots: true, // Default to true in bash >=5.2
        nocaseglob: false,
        nocasematch: false,
        expand_aliases: false,
        lastpipe: false,
        xpg_echo: false,
      },
      inCondition: false,
      loopDepth: 0,
      // Export standard shell variables by default (matches bash behavior)
      // These variables are typically inherited from the parent shell environment
      exportedVars: new Set([
        "HOME",
        "PATH",
        "PWD",
        "OLDPWD",
        // Also export any user-provided environment variables
        ...Object.keys(options.env || {}),
      ]),
      // SHELLOPTS and BASHOPTS are readonly
      readonlyVars: new Set(["SHELLOPTS", "BASHOPTS"]),
      // Hash table for PATH command lookup caching
      hashTable: new Map(),
      sinks: {},
    };

    // Initialize SHELLOPTS to reflect current shell options (initially empty string since all are false)
    this.state.env.set("SHELLOPTS", buildShellopts(this.state.options));
    // Initialize BASHOPTS to reflect current shopt options
    this.state.env.set("BASHOPTS", buildBashopts(this.state.shoptOptions));
    this.session = copyOfState(this.state);

    for (const cmd of createLazyCommands(options.commands)) {
      this.registerCommandInternal(cmd, false);
    }

    // Register custom commands (after built-ins so they can override)
    for (const cmd of options.customCommands ?? []) {
      this.registerCommandInternal(cmd, true);
    }
  }

  private registerCommandInternal(
    command: Command,
    isExtension: boolean,
  ): void {
    const registeredCommand = this.commands.get(command.name);
    const originalCommand = isExtension
      ? (registeredCommand?.internalOriginalCommand ??
        (registeredCommand && !registeredCommand.internalIsExtension
          ? registeredCommand
          : undefined))
      : undefined;
    const runtimeCommand: RuntimeCommand = {
      name: command.name,
      internalIsExtension: isExtension,
      internalOriginalCommand: originalCommand,
      execute: (args, context) => command.execute(args, context),
    };
    this.commands.set(command.name, runtimeCommand);
  }

  async exec(
    commandLine: string,
    options?: ExecOptions,
  ): Promise<BashExecResult> {
    const scope = new ExecutionScope(this.limits);
    return closing(scope, this.execInScope(commandLine, options, scope, 0));
  }

  private async execInScope(
    commandLine: string,
    options: ExecOptions & { input?: Pipe } = {},
    executionScope: ExecutionScope,
    execDepth: number,
    parentSignal?: AbortSignal,
    stdinAlreadyAccounted = false,
  ): Promise<BashExecResult> {
    const combinedAbort = combineAbortSignals(parentSignal, options.signal);
    const state = options.keepState
      ? this.session
      : copyOfState(this.state, options);
    state.sinks = { stdout: options.stdout, stderr: options.stderr };
    // Cooperative cancellation signal (used by timeout command)
    state.signal = combinedAbort.signal;
    try {
      return await this.reported(state, async () => {
        executionScope.assertExecDepth(execDepth);

        // Reject oversized source before trim/normalization/parser copies it.
        // Source, expanded string values, and stdin have distinct budgets so a
        // host can constrain any one without unexpectedly disabling the others.
        assertSourceWithinLimit(commandLine, this.limits.maxSourceBytes);

        let ast: ScriptNode;
        try {
          // Normalize indented multi-line scripts (unless rawScript is true)
          // This allows writing indented bash scripts in template literals
          // BUT we must preserve whitespace inside heredoc content
          ast = parse(
            options.rawScript ? commandLine : normalizeScript(commandLine),
            {
              maxHeredocSize: this.limits.maxHeredocSize,
              mayContinue: options.mayContinue,
              runsUpToError: !options.mayContinue,
            },
          );
        } catch (error) {
          if (!options.mayContinue || !endsTooEarly(error)) throw error;
          return resultOf(state, state.lastExitCode, { incomplete: true });
        }
        if (ast.statements.length === 0) {
          return resultOf(state, options.keepState ? state.lastExitCode : 0);
        }

        if (options.keepState) {
          forgetInterruptedLine(state);
        } else if (options.cwd && options.env && !("PWD" in options.env)) {
          // PWD not in provided env - use realpath to resolve symlinks
          // This matches bash behavior: when PWD is unset and a new shell starts,
          // it initializes PWD (and cwd) using realpath (resolving symlinks)
          state.cwd = await this.fs
            .realpath(options.cwd)
            .catch(() => options.cwd as string);
          state.env.set("PWD", state.cwd);
        }
        // The pipeline contract is "stdin is a latin1-shaped byte buffer";
        // text-shaped user input (the default) needs UTF-8 encoding here
        // so byte consumers (`wc -c`, `base64`) inside the script see real
        // UTF-8 bytes. Callers that already prepared a byte buffer (e.g.
        // `Buffer.from(buf).toString("latin1")`) opt into raw passthrough
        // via `stdinKind: "bytes"`.
        state.groupStdin =
          options.input ??
          encodeStdinForPipeline(
            options.stdin,
            options.stdinKind,
            this.limits.maxInputBytes,
            this.limits.maxStringLength,
            executionScope,
            stdinAlreadyAccounted,
          );
        // Extra arguments injected directly into first command's arg list
        state.extraArgs = options.args;

        const interpreter = this.interpreterFor(
          state,
          executionScope,
          execDepth,
          options.caller,
        );
        const end = executeToItsEnd(interpreter, ast, options.mayContinue);
        const { env: _, ...result } = await (options.keepState
          ? end
          : end.catch((error: unknown) =>
              this.trapInterrupt(error, state, options.caller),
            ));
        return resultOf(state, result.exitCode, result);
      });
    } finally {
      combinedAbort.cleanup();
    }
  }

  /** After Ctrl-C, runs the traps of a script in a new scope that is not aborted. */
  private async trapInterrupt(
    error: unknown,
    state: InterpreterState,
    caller: unknown,
  ): Promise<ExecResult> {
    const isTrapped = state.traps?.has("INT") || state.traps?.has("EXIT");
    if (
      !(error instanceof ExecutionAbortedError) ||
      !isTrapped ||
      !this.afterInterrupt
    ) {
      throw error;
    }
    state.signal = undefined;
    const scope = new ExecutionScope(this.limits);
    const { ctx } = this.interpreterFor(
      state,
      scope,
      0,
      this.afterInterrupt(caller),
    );
    const { stdout, stderr } = error;
    const run = async () => {
      const result = { stdout, stderr, exitCode: 130 };
      return withTrap(ctx, "EXIT", await withTrap(ctx, "INT", result));
    };
    return closing(scope, run());
  }

  private interpreterFor(
    state: InterpreterState,
    executionScope: ExecutionScope,
    execDepth: number,
    caller: unknown,
  ): Interpreter {
    const options: InterpreterOptions = {
      fs: notingEndlessFiles(this.fs, executionScope),
      commands: this.commands,
      limits: this.limits,
      executionScope,
      exec: (script, childOptions, childStdinAlreadyAccounted = false) =>
        this.execInScope(
          script,
          { caller, ...childOptions },
          executionScope,
          execDepth + 1,
          state.signal,
          childStdinAlreadyAccounted,
        ),
      now: this.now,
      takeTurn: this.takeTurn,
      askForLine: this.terminalOf?.(caller),
      startJob:
        this.startJob &&
        ((node) => this.startInBackground(node, state, caller)),
      caller,
      sideBySide: this.sideBySide,
      fork: (copy, itsCaller) =>
        this.interpreterFor(copy, executionScope, execDepth, itsCaller).ctx,
    };
    return new Interpreter(options, state);
  }

  private startInBackground(
    node: StatementNode,
    parent: InterpreterState,
    caller: unknown,
  ): void {
    const state = copyOfState(parent);
    state.groupStdin = undefined;
    const { stdout, stderr } = parent.sinks;
    const run = (options: JobOptions): Promise<BashExecResult> => {
      state.signal = options.signal;
      state.sinks = { stdout: options.stdout, stderr: options.stderr };
      const scope = new ExecutionScope(this.limits);
      const job = this.reported(state, async () => {
        const result = await this.interpreterFor(
          state,
          scope,
          0,
          options.caller,
        ).executeScript({
          type: "Script",
          statements: [{ ...node, background: false }],
        });
        return resultOf(state, result.exitCode, result);
      });
      return closing(scope, job);
    };
    const text = (node.sourceText ?? "").replace(/&\s*$/, "").trim();
    const job: BackgroundJob = { text, stdout, stderr, caller, run };
    parent.lastBackgroundPid = this.startJob?.(job) ?? 0;
  }

  /** Converts errors that end a script early into its result, and delivers the remaining output. */
  private async reported(
    state: InterpreterState,
    run: () => Promise<BashExecResult>,
  ): Promise<BashExecResult> {
    let result: BashExecResult;
    try {
      result = await run();
    } catch (error) {
      result = resultOfError(state, error);
      state.lastExitCode = result.exitCode;
      state.env.set("?", String(result.exitCode));
    }
    // Decode binary strings (latin1) to UTF-8 at the output boundary.
    // Internally, the pipeline uses binary strings where each char = one byte
    // for byte transparency. At the output boundary, we convert valid UTF-8
    // byte sequences back to proper Unicode characters (e.g., CJK, emoji).
    // Invalid UTF-8 (e.g., raw compressed data) is left as binary.
    const stdout = decodeBytesToUtf8(unsafeBytesFromLatin1(result.stdout));
    const stderr = decodeBytesToUtf8(unsafeBytesFromLatin1(result.stderr));
    const { sinks } = state;
    if (stdout) sinks.stdout?.write(stdout);
    if (stderr) sinks.stderr?.write(stderr);
    return {
      ...result,
      stdout: sinks.stdout ? "" : stdout,
      stderr: sinks.stderr ? "" : stderr,
    };
  }

  // ===========================================================================
  // THE SHELL AT THE PROMPT (see ExecOptions.keepState)
  // ===========================================================================

  getCwd(): string {
    return this.session.cwd;
  }

  getEnv(): Record<string, string> {
    return mapToRecord(this.session.env);
  }

  getExitCode(): number {
    return this.session.lastExitCode;
  }
}

/** Runs a script and, if it ends the shell, the command of `trap … EXIT`. */
async function executeToItsEnd(
  interpreter: Interpreter,
  ast: ScriptNode,
  mayContinue = false,
): Promise<ExecResult & { env?: Record<string, string> }> {
  const { ctx } = interpreter;
  try {
    const result = await interpreter.executeScript(ast);
    // If Ctrl-C has stopped the last command, no later one has noticed it.
    if (!mayContinue && ctx.state.signal?.aborted && ctx.state.traps?.size)
      throw new ExecutionAbortedError(result.stdout, result.stderr);
    return mayContinue && !result.exited
      ? result
      : await withTrap(ctx, "EXIT", result);
  } catch (error) {
    if (error instanceof ExitError) {
      const { stdout, stderr, exitCode } = error;
      const last = await withTrap(ctx, "EXIT", { stdout, stderr, exitCode });
      Object.assign(error, last);
    }
    throw error;
  }
}

function resultOf(
  state: InterpreterState,
  exitCode: number,
  rest: Partial<BashExecResult> = {},
): BashExecResult {
  return {
    stdout: "",
    stderr: "",
    ...rest,
    exitCode,
    env: mapToRecord(state.env),
  };
}

function resultOfError(
  state: InterpreterState,
  error: unknown,
): BashExecResult {
  const failed = (exitCode: number, message: string): BashExecResult =>
    resultOf(state, exitCode, {
      stderr: `bash: ${sanitizeErrorMessage(message)}\n`,
    });
  // ExitError propagates from 'exit' builtin (including via eval/source)
  if (error instanceof ExitError) {
    const { stdout, stderr, exitCode, requested: exited } = error;
    return resultOf(state, exitCode, { stdout, stderr, exited });
  }
  // PosixFatalError propagates from special builtins in POSIX mode
  if (error instanceof PosixFatalError || error instanceof ErrexitError) {
    const { stdout, stderr, exitCode } = error;
    return resultOf(state, exitCode, { stdout, stderr });
  }
  if (error instanceof ArithmeticError) {
    const { stdout, stderr } = error;
    return resultOf(state, 1, { stdout, stderr });
  }
  // ExecutionAbortedError is thrown when an AbortSignal fires (timeout cancellation)
  if (error instanceof ExecutionAbortedError) {
    return resultOf(state, 130, { stdout: error.stdout }); // Same as after Ctrl-C
  }
  // ExecutionLimitError is thrown when our conservative limits are exceeded
  // (command count, recursion depth, loop iterations)
  if (error instanceof ExecutionLimitError) {
    return resultOf(state, ExecutionLimitError.EXIT_CODE, {
      stdout: error.stdout,
      stderr: error.stderr,
    });
  }
  // LexerError is thrown for lexer-level issues like unterminated quotes
  if (
    (error as ParseException).name === "ParseException" ||
    error instanceof LexerError
  ) {
    const [refusal] = /not simulated: .*/.exec((error as Error).message) ?? [];
    if (refusal) return resultOf(state, 64, { stderr: `${refusal}\n` });
    return failed(2, syntaxMessage(error as Error));
  }
  const limit = asLimitError(error);
  if (limit !== error) return resultOfError(state, limit);
  throw error;
}

/** Converts a parser error to bash's message. */
function syntaxMessage({ message }: Error): string {
  const text = message.replace(/^(Parse error at \d+:\d+|line \d+): /, "");
  if (/^(syntax error|unexpected EOF|\d+ bytes are too many)/.test(text)) {
    return text;
  }
  return text.includes("got EOF")
    ? "syntax error: unexpected end of file"
    : `syntax error: ${text}`;
}

async function closing<T>(
  scope: ExecutionScope,
  execution: Promise<T>,
): Promise<T> {
  try {
    return await execution;
  } finally {
    await scope.close().catch(() => {});
  }
}

/** Copies the state for a new process, optionally with another environment. */
function copyOfState(
  state: InterpreterState,
  { env, replaceEnv, cwd }: ExecOptions = {},
): InterpreterState {
  const copy = { ...state };
  beginIsolatedShellState(copy);
  if (replaceEnv) {
    copy.env = new Map([
      ["IFS", " \t\n"],
      ["OPTIND", "1"],
    ]);
    copy.arrays = new Map();
    copy.exportedVars = new Set();
  }
  for (const [name, value] of Object.entries(env ?? {})) {
    copy.env.set(name, value);
    if (/^[A-Za-z_]/.test(name)) copy.exportedVars?.add(name);
  }
  for (const definition of functionsIn(copy.env)) {
    copy.functions.set(definition.name, definition);
  }
  if (env?.OLDPWD) copy.previousDir = env.OLDPWD;
  if (cwd) {
    copy.cwd = cwd;
    copy.env.set("PWD", env?.PWD ?? cwd);
  }
  return copy;
}

/** Resets the loop and function state that an interrupted line may have left. */
function forgetInterruptedLine(state: InterpreterState): void {
  state.inCondition = false;
  state.loopDepth = 0;
  state.errexitSafe = false;
  state.expansionStderr = "";
  state.expansionExitCode = undefined;
  state.tempExportedVars?.clear();
  state.tempEnvBindings = undefined;
  state.processSubstitutions = undefined;
}

type QuoteScanState = "none" | "single" | "double";

/**
 * Track open single/double-quote state across one physical line, starting from
 * `start` (the state carried over from the previous line). Used by
 * normalizeScript to know whether a line begins inside a multi-line quoted
 * string, where leading whitespace is literal and must not be trimmed.
 *
 * Only single and double quotes matter: those are the contexts where leading
 * whitespace is significant. Backslash escapes and `#` comments are honored so
 * a quote inside a comment (e.g. `# don't`) doesn't desync the state.
 */
function scanLineQuoteState(
  line: string,
  start: QuoteScanState,
): QuoteScanState {
  let state = start;
  for (let i = 0; i < line.length; i++) {
    const ch = line[i];
    if (state === "single") {
      // Inside single quotes only a closing quote is special (no escapes).
      if (ch === "'") state = "none";
    } else if (state === "double") {
      if (ch === "\\") {
        i++; // backslash escapes the next char inside double quotes
      } else if (ch === '"') {
        state = "none";
      }
    } else if (ch === "'") {
      state = "single";
    } else if (ch === '"') {
      state = "double";
    } else if (ch === "\\") {
      i++; // backslash escapes the next char (e.g. \" or \')
    } else if (ch === "#" && (i === 0 || /\s/.test(line[i - 1]))) {
      break; // start of a comment: the rest of the line is not shell-significant
    }
  }
  return state;
}

/**
 * Normalize a script by stripping leading whitespace from lines, while
 * preserving whitespace inside heredoc content and inside multi-line quoted
 * strings.
 *
 * This allows writing indented bash scripts in template literals:
 * ```
 * await bash.exec(`
 *   if [ -f foo ]; then
 *     echo "yes"
 *   fi
 * `);
 * ```
 *
 * Leading whitespace is only stripped from lines that begin outside any quote.
 * A line that begins inside an unterminated single- or double-quoted string is
 * literal quoted content (e.g. the body of `python3 -c "..."`), so it is kept
 * verbatim.
 *
 * Heredocs are detected by looking for << or <<- operators and their delimiters.
 */
function normalizeScript(script: string): string {
  const lines = script.split("\n");
  const result: string[] = [];

  // Stack of pending heredoc delimiters (for nested heredocs)
  const pendingDelimiters: { delimiter: string; stripTabs: boolean }[] = [];

  // Open single/double-quote state carried across lines. When a line begins
  // inside an open quote, its leading whitespace is literal and preserved.
  let quoteState: QuoteScanState = "none";

  for (let i = 0; i < lines.length; i++) {
    const line = lines[i];

    // If we're inside a heredoc, check if this line ends it
    if (pendingDelimiters.length > 0) {
      const current = pendingDelimiters[pendingDelimiters.length - 1];
      // For <<-, strip leading tabs when checking delimiter
      // For <<, require exact match (no leading whitespace allowed)
      const lineToCheck = current.stripTabs ? line.replace(/^\t+/, "") : line;
      if (lineToCheck === current.delimiter) {
        // End of heredoc - this line can be normalized
        result.push(line.trimStart());
        pendingDelimiters.pop();
        continue;
      }
      // Inside heredoc - preserve the line exactly as-is
      result.push(line);
      continue;
    }

    // Not inside a heredoc. Lines that begin inside an open quote are literal
    // quoted content (leading whitespace is significant), so preserve them
    // verbatim; otherwise strip leading indentation.
    const startState = quoteState;
    const normalizedLine = startState === "none" ? line.trimStart() : line;
    result.push(normalizedLine);
    quoteState = scanLineQuoteState(line, startState);

    // Only detect heredoc operators on lines that begin outside any quote;
    // a `<<WORD` inside quoted content is not a heredoc.
    if (startState !== "none") {
      continue;
    }

    // Check for heredoc operators in this line
    // Match: <<DELIM, <<-DELIM, << 'DELIM', <<- "DELIM", etc.
    // Multiple heredocs on one line are possible: cmd <<EOF1 <<EOF2
    const heredocPattern = /<<(-?)\s*(['"]?)([\w-]+)\2/g;
    for (const match of normalizedLine.matchAll(heredocPattern)) {
      const stripTabs = match[1] === "-";
      const delimiter = match[3];
      pendingDelimiters.push({ delimiter, stripTabs });
    }
  }

  return result.join("\n");
}

/**
 * Convert user-supplied stdin into the latin1 byte buffer the pipeline
 * expects. `"text"` (the default) is JS Unicode and gets UTF-8 encoded;
 * `"bytes"` is already byte-shaped and passes through verbatim.
 */
function encodeStdinForPipeline(
  stdin: string | undefined,
  kind: "text" | "bytes" | undefined,
  maxInputBytes: number,
  maxStringLength: number,
  executionScope: ExecutionScope,
  alreadyAccounted: boolean,
): string | undefined {
  if (stdin === undefined) return undefined;
  const inputBytes = kind === "bytes" ? stdin.length : utf8ByteLength(stdin);
  if (inputBytes > maxInputBytes || inputBytes > maxStringLength) {
    throw new ExecutionLimitError(
      `stdin size limit exceeded (${Math.min(maxInputBytes, maxStringLength)} bytes)`,
      "string_length",
    );
  }
  if (!alreadyAccounted) executionScope.consumeInput(inputBytes, "stdin");
  if (kind === "bytes") return stdin;
  return latin1FromBytes(encodeUtf8ToBytes(stdin));
}
