/**
 * Builtin Command Dispatch
 *
 * Handles dispatch of built-in shell commands like export, unset, cd, etc.
 * Separated from interpreter.ts for modularity.
 */

import { latin1FromBytes, unsafeBytesFromLatin1 } from "../encoding.js";
import type { ExecutionScope } from "../execution-scope.js";
import { getFileSystemIdentity } from "../fs/identity.js";
import { sanitizeErrorMessage } from "../fs/sanitize-error.js";
import { _clearFiniteTimeout, _setTimeoutIfFinite } from "../timers.js";
import type {
  CommandExecOptions,
  ExecResult,
  InputStream,
  RuntimeCommandContext,
} from "../types.js";
import {
  handleBreak,
  handleCd,
  handleCompgen,
  handleComplete,
  handleCompopt,
  handleContinue,
  handleDeclare,
  handleDirs,
  handleEval,
  handleExit,
  handleExport,
  handleGetopts,
  handleHash,
  handleHelp,
  handleLet,
  handleLocal,
  handleMapfile,
  handlePopd,
  handlePushd,
  handleRead,
  handleReadonly,
  handleReturn,
  handleSet,
  handleShift,
  handleSource,
  handleUnset,
} from "./builtins/index.js";
import { handleShopt } from "./builtins/shopt.js";
import { handleTrap } from "./builtins/trap.js";
import {
  findCommandInPath as findCommandInPathHelper,
  resolveCommand as resolveCommandHelper,
} from "./command-resolution.js";
import { evaluateTestArgs } from "./conditionals.js";
import {
  asLimitError,
  ExecutionAbortedError,
  ExecutionLimitError,
  ExitError,
} from "./errors.js";
import { advanceFd } from "./fd-table.js";
import { callFunction } from "./functions.js";
import { setArrayElement } from "./helpers/array.js";
import { getErrorMessage } from "./helpers/errors.js";
import { resolveNamerefForAssignment } from "./helpers/nameref.js";
import { isReadonly } from "./helpers/readonly.js";
import { failure, OK, testResult } from "./helpers/result.js";
import { SHELL_BUILTINS } from "./helpers/shell-constants.js";
import { computeIndexedArrayIndex } from "./simple-command-assignments.js";
import {
  findFirstInPath as findFirstInPathHelper,
  handleCommandV as handleCommandVHelper,
  handleType as handleTypeHelper,
} from "./type-command.js";
import { Pipe } from "./pipe.js";
import type { InterpreterContext } from "./types.js";

/**
 * Type for the function that runs a command recursively
 */
export type RunCommandFn = (
  commandName: string,
  args: string[],
  quotedArgs: boolean[],
  stdin: string,
  skipFunctions?: boolean,
  useDefaultPath?: boolean,
  stdinSourceFd?: number,
  stdinRedirected?: boolean,
) => Promise<ExecResult>;

/**
 * Runs a command until it ends. After an abort it has `graceMs` to end by itself; then it is
 * abandoned, because a promise cannot be cancelled.
 */
async function runUntilAborted(
  run: () => Promise<ExecResult>,
  scope: ExecutionScope,
  signal: AbortSignal | undefined,
  graceMs: number,
): Promise<ExecResult> {
  if (!signal) return run();
  let abandon = () => {};
  let graceTimer: ReturnType<typeof _setTimeoutIfFinite>;
  const abandoned = new Promise<never>((_, reject) => {
    abandon = () => {
      graceTimer = _setTimeoutIfFinite(() => {
        const error = new ExecutionAbortedError();
        scope.poisonAfterAbort(error);
        reject(error);
      }, graceMs);
    };
  });
  signal.addEventListener("abort", abandon, { once: true });
  if (signal.aborted) abandon();
  try {
    return await Promise.race([run(), abandoned]);
  } finally {
    signal.removeEventListener("abort", abandon);
    _clearFiniteTimeout(graceTimer);
  }
}

/**
 * Type for the function that builds exported environment
 */
export type BuildExportedEnvFn = () => Record<string, string>;

/**
 * Dispatch context containing dependencies needed for builtin dispatch
 */
export interface BuiltinDispatchContext {
  ctx: InterpreterContext;
  runCommand: RunCommandFn;
  buildExportedEnv: BuildExportedEnvFn;
}

/**
 * Dispatch a command to the appropriate builtin handler or external command.
 * Returns null if the command should be handled by external command resolution.
 */
export async function dispatchBuiltin(
  dispatchCtx: BuiltinDispatchContext,
  commandName: string,
  args: string[],
  _quotedArgs: boolean[],
  stdin: string,
  skipFunctions: boolean,
  _useDefaultPath: boolean,
  stdinSourceFd: number,
  /**
   * True when a redirection gave this command its own fd 0. `stdin` alone
   * cannot express it: `cmd < empty-file` and an unredirected command both
   * arrive as `""`, but only the first means EOF rather than "inherit the
   * shell's stdin".
   */
  stdinRedirected = false,
  /** Use the shell's builtin even if a command of the host overrides it. */
  isOriginal = false,
): Promise<ExecResult | null> {
  const { ctx, runCommand } = dispatchCtx;

  // Coverage tracking for builtins (lightweight: only fires when coverage is enabled)
  if (ctx.coverage && SHELL_BUILTINS.has(commandName)) {
    ctx.coverage.hit(`bash:builtin:${commandName}`);
  }

  // Built-in commands (special builtins that cannot be overridden by functions)
  if (commandName === "export") {
    return handleExport(ctx, args);
  }
  if (commandName === "unset") {
    return handleUnset(ctx, args);
  }
  if (commandName === "exit") {
    return handleExit(ctx, args);
  }
  if (commandName === "local") {
    return handleLocal(ctx, args);
  }
  if (commandName === "set") {
    return handleSet(ctx, args);
  }
  if (commandName === "break") {
    return handleBreak(ctx, args);
  }
  if (commandName === "continue") {
    return handleContinue(ctx, args);
  }
  if (commandName === "return") {
    return handleReturn(ctx, args);
  }
  // In POSIX mode, eval is a special builtin that cannot be overridden by functions
  // In non-POSIX mode (bash default), functions can override eval
  if (commandName === "eval" && ctx.state.options.posix) {
    return handleEval(ctx, args, stdin, stdinRedirected);
  }
  if (commandName === "shift") {
    return handleShift(ctx, args);
  }
  if (commandName === "getopts") {
    return handleGetopts(ctx, args);
  }
  if (commandName === "compgen") {
    return handleCompgen(ctx, args);
  }
  if (commandName === "complete") {
    return handleComplete(ctx, args);
  }
  if (commandName === "compopt") {
    return handleCompopt(ctx, args);
  }
  if (commandName === "pushd") {
    return await handlePushd(ctx, args);
  }
  if (commandName === "popd") {
    return handlePopd(ctx, args);
  }
  if (commandName === "dirs") {
    return handleDirs(ctx, args);
  }
  if (commandName === "source" || commandName === ".") {
    return handleSource(ctx, args, stdin);
  }
  if (commandName === "read") {
    return handleRead(ctx, args, stdin, stdinSourceFd, stdinRedirected);
  }
  if (commandName === "mapfile" || commandName === "readarray") {
    return handleMapfile(ctx, args, stdin);
  }
  if (commandName === "declare" || commandName === "typeset") {
    return handleDeclare(ctx, args);
  }
  if (commandName === "readonly") {
    return handleReadonly(ctx, args);
  }
  // User-defined functions override most builtins (except special ones above)
  // This needs to happen before true/false/let which are regular builtins
  if (!skipFunctions) {
    const func = ctx.state.functions.get(commandName);
    if (func) {
      return callFunction(ctx, func, args, stdin, undefined, stdinRedirected);
    }
  }
  // Commands of the host also override builtins, such as `help` and `wait`
  if (!isOriginal && ctx.commands.get(commandName)?.internalIsExtension) {
    return null;
  }
  // Simple builtins (can be overridden by functions)
  // eval: In non-POSIX mode, functions can override eval (handled above for POSIX mode)
  if (commandName === "eval") {
    return handleEval(ctx, args, stdin, stdinRedirected);
  }
  if (commandName === "cd") {
    return await handleCd(ctx, args);
  }
  if (commandName === ":" || commandName === "true") {
    return OK;
  }
  if (commandName === "false") {
    return testResult(false);
  }
  if (commandName === "let") {
    return handleLet(ctx, args);
  }
  if (commandName === "command") {
    return handleCommandBuiltin(dispatchCtx, args, stdin, stdinRedirected);
  }
  if (commandName === "builtin") {
    return handleBuiltinBuiltin(dispatchCtx, args, stdin, stdinRedirected);
  }
  if (commandName === "shopt") {
    return handleShopt(ctx, args);
  }
  if (commandName === "exec") {
    // exec - replace shell with command (stub: just run the command)
    if (args.length === 0) {
      return OK;
    }
    const [cmd, ...rest] = args;
    // Re-dispatch with the same stdin, so the wrapped command inherits fd-0
    // ownership too (`exec cmd < empty-file` is EOF, not "no redirection").
    const result = await runCommand(
      cmd,
      rest,
      [],
      stdin,
      false,
      false,
      -1,
      stdinRedirected,
    );
    return { ...result, internalProducerOmitsShellPrefix: true };
  }
  if (commandName === "trap") {
    return handleTrap(ctx, args);
  }
  if (commandName === "wait") {
    // wait - wait for background jobs (stub: no-op in this context)
    return OK;
  }
  if (commandName === "type") {
    return await handleTypeHelper(
      ctx,
      args,
      (name) => findFirstInPathHelper(ctx, name),
      (name) => findCommandInPathHelper(ctx, name),
    );
  }
  if (commandName === "hash") {
    return handleHash(ctx, args);
  }
  if (commandName === "help") {
    return handleHelp(ctx, args);
  }
  // Test commands
  // Note: [[ is NOT handled here because it's a keyword, not a command.
  if (commandName === "[" || commandName === "test") {
    let testArgs = args;
    if (commandName === "[") {
      if (args[args.length - 1] !== "]") {
        return failure("[: missing `]'\n", 2);
      }
      testArgs = args.slice(0, -1);
    }
    const judged = await evaluateTestArgs(ctx, testArgs);
    const stderr = judged.stderr.replace(/^test: /, `bash: ${commandName}: `);
    return { ...judged, stderr };
  }

  // Return null to indicate command should be handled by external resolution
  return null;
}

/**
 * Handle the 'command' builtin
 */
async function handleCommandBuiltin(
  dispatchCtx: BuiltinDispatchContext,
  args: string[],
  stdin: string,
  /** Forwarded to the wrapped command: it runs on this command's fd 0. */
  stdinRedirected = false,
): Promise<ExecResult> {
  const { ctx, runCommand } = dispatchCtx;

  // command [-pVv] command [arg...] - run command, bypassing functions
  if (args.length === 0) {
    return OK;
  }
  // Parse options
  let useDefaultPath = false; // -p flag
  let verboseDescribe = false; // -V flag (like type)
  let showPath = false; // -v flag (show path/name)
  let cmdArgs = args;

  while (cmdArgs.length > 0 && cmdArgs[0].startsWith("-")) {
    const opt = cmdArgs[0];
    if (opt === "--") {
      cmdArgs = cmdArgs.slice(1);
      break;
    }
    // Handle combined options like -pv, -vV, etc.
    for (const char of opt.slice(1)) {
      if (char === "p") {
        useDefaultPath = true;
      } else if (char === "V") {
        verboseDescribe = true;
      } else if (char === "v") {
        showPath = true;
      }
    }
    cmdArgs = cmdArgs.slice(1);
  }

  if (cmdArgs.length === 0) {
    return OK;
  }

  // Handle -v and -V: describe commands without executing
  if (showPath || verboseDescribe) {
    return await handleCommandVHelper(ctx, cmdArgs, showPath, verboseDescribe);
  }

  // Run command without checking functions, but builtins are still available
  // Pass useDefaultPath to use /usr/bin:/bin instead of $PATH
  const [cmd, ...rest] = cmdArgs;
  return runCommand(
    cmd,
    rest,
    [],
    stdin,
    true,
    useDefaultPath,
    -1,
    stdinRedirected,
  );
}

/**
 * Handle the 'builtin' builtin
 */
async function handleBuiltinBuiltin(
  dispatchCtx: BuiltinDispatchContext,
  args: string[],
  stdin: string,
  /** Forwarded to the wrapped builtin: it runs on this command's fd 0. */
  stdinRedirected = false,
): Promise<ExecResult> {
  const { runCommand } = dispatchCtx;

  // builtin command [arg...] - run builtin command
  if (args.length === 0) {
    return OK;
  }
  // Handle -- option terminator
  let cmdArgs = args;
  if (cmdArgs[0] === "--") {
    cmdArgs = cmdArgs.slice(1);
    if (cmdArgs.length === 0) {
      return OK;
    }
  }
  const cmd = cmdArgs[0];
  // Check if the command is a shell builtin
  if (!SHELL_BUILTINS.has(cmd)) {
    // Not a builtin - return error
    return failure(`bash: builtin: ${cmd}: not a shell builtin\n`);
  }
  const [, ...rest] = cmdArgs;
  // Run as builtin (recursive call, skip function lookup)
  return runCommand(cmd, rest, [], stdin, true, false, -1, stdinRedirected);
}

/**
 * Handle external command resolution and execution.
 * Called when dispatchBuiltin returns null.
 */
export async function executeExternalCommand(
  dispatchCtx: BuiltinDispatchContext,
  commandName: string,
  args: string[],
  stdin: string,
  useDefaultPath: boolean,
  stdinRedirected: boolean,
): Promise<ExecResult> {
  const { ctx, buildExportedEnv } = dispatchCtx;
  // The file system has no /dev/stdin; programs that read files accept `-` instead
  if (args.includes("/dev/stdin") && !SHELL_BUILTINS.has(commandName)) {
    args = args.map((word) => (word === "/dev/stdin" ? "-" : word));
  }

  // External commands - resolve via PATH
  // For command -p, use default PATH /usr/bin:/bin instead of $PATH
  const defaultPath = "/usr/bin:/bin";
  const resolved = await resolveCommandHelper(
    ctx,
    commandName,
    useDefaultPath ? defaultPath : undefined,
  );
  if (!resolved) {
    return failure(`bash: ${commandName}: command not found\n`, 127);
  }
  // Handle error cases from resolveCommand
  if ("error" in resolved) {
    if (resolved.error === "permission_denied") {
      const path = ctx.fs.resolvePath(ctx.state.cwd, commandName);
      const why = (await ctx.fs.stat(path)).isDirectory
        ? "Is a directory"
        : "Permission denied";
      return failure(`bash: ${commandName}: ${why}\n`, 126);
    }
    // not_found error
    return failure(`bash: ${commandName}: No such file or directory\n`, 127);
  }
  // Handle user scripts (executable files without registered command handlers)
  if ("script" in resolved) {
    // Add to hash table for PATH caching (only for non-path commands)
    if (!commandName.includes("/")) {
      if (!ctx.state.hashTable) {
        ctx.state.hashTable = new Map();
      }
      ctx.state.hashTable.set(commandName, resolved.path);
    }
    // A new bash gets neither the options nor the unexported variables of this one
    const script = commandName.includes("/") ? commandName : resolved.path;
    return executeExternalCommand(
      dispatchCtx,
      "bash",
      [script, ...args],
      stdin,
      true,
      stdinRedirected,
    );
  }
  const { cmd, path: cmdPath } = resolved;
  // Add to hash table for PATH caching (only for non-path commands)
  if (!commandName.includes("/")) {
    if (!ctx.state.hashTable) {
      ctx.state.hashTable = new Map();
    }
    ctx.state.hashTable.set(commandName, cmdPath);
  }

  // Use groupStdin as fallback if no stdin from redirections/pipeline —
  // needed for commands inside groups/functions that receive stdin via
  // heredoc. The pipeline glue (pipeline-execution.ts) and the
  // stdin-source sites (heredoc, here-string, `< file`, options.stdin)
  // are responsible for handing us a latin1-shaped byte buffer; we just
  // brand it. Commands that decode their input internally (sed, jq,
  // ...) return text via `textOutput()`, and the pipe / redirect layer
  // converts to bytes on their behalf.
  const isOwn = stdin !== "" || stdinRedirected;
  const { groupStdin, groupStdinSourceFd } = ctx.state;
  const inherited = isOwn ? stdin : groupStdin;
  const pipe = inherited instanceof Pipe ? inherited : undefined;
  let effectiveStdin = inherited instanceof Pipe ? undefined : (inherited ?? "");
  let stdinAccessed = false;
  /** Marks the shell's remaining standard input as consumed. */
  const useUp = (): void => {
    if (stdinAccessed) return;
    stdinAccessed = true;
    if (isOwn || typeof groupStdin !== "string") return;
    ctx.state.groupStdin = "";
    if (groupStdinSourceFd !== undefined) {
      advanceFd(ctx, groupStdinSourceFd, groupStdin.length);
    }
  };
  /** Input that is already complete, such as a file or a here-document. */
  const textInput: InputStream = {
    isFollowed: () => false,
    async readLines() {
      const text = stdinAccessed ? "" : (effectiveStdin ?? "");
      useUp();
      return unsafeBytesFromLatin1(text);
    },
    putBack(rest) {
      if (!isOwn) ctx.state.groupStdin = rest;
    },
  };

  // Build exported environment for commands that need it (printenv, env, etc.)
  // Most builtins need access to the full env to modify state
  const exportedEnv = buildExportedEnv();

  // Give extensions one stable, revocable descriptor capability even when
  // this invocation has not created any extra descriptors yet.
  ctx.state.fileDescriptors ??= new Map();
  // Child processes get the exported variables
  const inherit = <T extends Pick<CommandExecOptions, "env" | "replaceEnv">>(
    options: T,
  ): T =>
    options.replaceEnv
      ? options
      : {
          ...options,
          env: { ...exportedEnv, ...options.env },
          replaceEnv: true,
        };
  const cmdCtx: RuntimeCommandContext = {
    fs: ctx.fs,
    fsIdentity: getFileSystemIdentity(ctx.fs),
    cwd: ctx.state.cwd,
    env: ctx.state.env,
    assignShellVariable: async (name, value, subscript) => {
      if (!/^[a-zA-Z_][a-zA-Z0-9_]*$/.test(name)) {
        throw new Error(`${name}: not a valid identifier`);
      }
      const requestedTarget =
        subscript === undefined ? name : `${name}[${subscript}]`;
      const resolvedTarget = resolveNamerefForAssignment(ctx, name, value);
      if (resolvedTarget === undefined) {
        throw new Error(`${name}: circular name reference`);
      }
      if (resolvedTarget === null) return;

      const resolvedMatch = resolvedTarget.match(
        /^([a-zA-Z_][a-zA-Z0-9_]*)(?:\[(.*)\])?$/,
      );
      if (!resolvedMatch) {
        throw new Error(`${requestedTarget}: not a valid identifier`);
      }
      const targetName = resolvedMatch[1];
      const targetSubscript = resolvedMatch[2] ?? subscript;
      if (isReadonly(ctx, name) || isReadonly(ctx, targetName)) {
        throw new Error(`${targetName}: readonly variable`);
      }
      if (targetSubscript === undefined) {
        ctx.state.env.set(targetName, value);
      } else {
        const kind = ctx.state.associativeArrays?.has(targetName)
          ? "associative"
          : "indexed";
        if (kind === "associative") {
          setArrayElement(ctx, targetName, targetSubscript, value, kind);
          return;
        }
        const computed = await computeIndexedArrayIndex(
          ctx,
          targetName,
          targetSubscript,
        );
        if (computed.error) {
          throw new ExitError(
            computed.error.exitCode,
            computed.error.stdout,
            computed.error.stderr,
          );
        }
        setArrayElement(ctx, targetName, computed.index, value, kind);
      }
    },
    exportedEnv,
    get stdin() {
      useUp();
      if (pipe?.isAtEnd) effectiveStdin ??= pipe.take();
      if (effectiveStdin === undefined) throw new Error("stdin is not there");
      return unsafeBytesFromLatin1(effectiveStdin);
    },
    input:
      pipe?.stream(ctx.state.signal, ctx.state.sinks.stdout) ??
      (inherited === undefined ? undefined : textInput),
    stdout: ctx.state.sinks.stdout,
    stderr: ctx.state.sinks.stderr,
    now: ctx.now,
    caller: ctx.caller,
    limits: ctx.limits,
    executionScope: ctx.executionScope,
    exec: (script, options) => ctx.execFn(script, inherit(options), false),
    execWithInheritedStdin: (script, options) =>
      ctx.execFn(
        script,
        {
          ...inherit(options),
          stdin: inherited === undefined ? undefined : effectiveStdin,
          stdinKind: "bytes",
          input: pipe,
        },
        true,
      ),
    getRegisteredCommands: () => Array.from(ctx.commands.keys()),
    trace: ctx.trace,
    fileDescriptors: ctx.state.fileDescriptors,
    xpgEcho: ctx.state.shoptOptions.xpg_echo,
    coverage: ctx.coverage,
    signal: ctx.state.signal,
    takeTurn: () =>
      ctx.takeTurn?.()?.then(() => {
        if (cmdCtx.signal?.aborted) throw new ExecutionAbortedError();
      }),
  };
  const originalCommand = cmd.internalOriginalCommand;
  if (originalCommand) {
    cmdCtx.origCommand = (originalArgs) =>
      originalCommand.execute(originalArgs, cmdCtx);
  } else if (SHELL_BUILTINS.has(commandName)) {
    cmdCtx.origCommand = async (originalArgs) =>
      (await dispatchBuiltin(
        dispatchCtx,
        commandName,
        originalArgs,
        [],
        stdin,
        true,
        false,
        -1,
        false,
        true,
      )) ?? failure(`bash: ${commandName}: not a shell builtin\n`);
  }

  try {
    const run = () =>
      runUntilAborted(
        () => cmd.execute(args, cmdCtx),
        ctx.executionScope,
        ctx.state.signal,
        ctx.limits.maxExtensionCleanupTimeMs,
      );
    // A command that needs its whole input is restarted once all of it is available
    const needsInput = () =>
      pipe && stdinAccessed && effectiveStdin === undefined;
    let commandResult = await run().catch((error) => {
      if (!needsInput()) throw error;
    });
    if (pipe && needsInput()) {
      effectiveStdin = await pipe.readAll(ctx.state.signal);
      commandResult = await run();
    }
    if (!commandResult) throw new Error("no result");
    return {
      ...commandResult,
      internalStdinConsumed:
        commandResult.internalStdinConsumed ??
        (stdinAccessed ? stdin.length : 0),
    };
  } catch (thrown) {
    const error = asLimitError(thrown, commandName);
    // ExecutionLimitError must propagate - these are safety limits
    if (error instanceof ExecutionLimitError) {
      throw error;
    }
    if (error instanceof ExecutionAbortedError) {
      throw error;
    }
    return failure(
      `${commandName}: ${sanitizeErrorMessage(getErrorMessage(error))}\n`,
    );
  }
}
