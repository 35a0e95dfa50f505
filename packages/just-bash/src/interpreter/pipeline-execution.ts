/**
 * Pipeline Execution
 *
 * Handles execution of command pipelines (cmd1 | cmd2 | cmd3).
 */

import { combineAbortSignals } from "../abort-signals.js";
import type { CommandNode, PipelineNode } from "../ast/types.js";
import type { ExecResult } from "../types.js";
import {
  asLimitError,
  BadSubstitutionError,
  BreakError,
  ContinueError,
  ControlFlowError,
  ErrexitError,
  ExecutionAbortedError,
  ExecutionLimitError,
  ExitError,
  ReturnError,
} from "./errors.js";
import { refusePartialResult } from "./endless-files.js";
import { clearArray, setArrayElement } from "./helpers/array.js";
import { OK } from "./helpers/result.js";
import { Pipe, type WaitForPipe } from "./pipe.js";
import { deliver } from "./sinks.js";
import { beginIsolatedShellState } from "./state-transaction.js";
import type { InterpreterContext, InterpreterState } from "./types.js";

/** Lets a host with virtual time schedule the commands of a pipeline. */
export interface SideBySide {
  /** Runs one command with its own `caller`. */
  run<T>(
    caller: unknown,
    signal: AbortSignal | undefined,
    work: (caller: unknown) => Promise<T>,
  ): Promise<T>;
  /**
   * Waits for another command until `isOver`; `change` resolves when the condition should be checked
   * again.
   */
  wait(
    caller: unknown,
    isOver: () => boolean,
    change: Promise<void>,
  ): Promise<void>;
}

/** Default: commands run concurrently as promises. */
export const AS_PROMISES: SideBySide = {
  run: (caller, _signal, work) => work(caller),
  wait: (_caller, _isOver, change) => change,
};

/**
 * Type for executeCommand callback
 */
export type ExecuteCommandFn = (
  node: CommandNode,
  stdin: string,
) => Promise<ExecResult>;

/**
 * Execute a pipeline node (command or sequence of piped commands).
 */
export async function executePipeline(
  ctx: InterpreterContext,
  node: PipelineNode,
  executeCommand: ExecuteCommandFn,
): Promise<ExecResult> {
  // Record start time for timed pipelines
  const startTime = node.timed ? ctx.now() : 0;

  const isMultiCommandPipeline = node.commands.length > 1;
  const results = isMultiCommandPipeline
    ? await runSideBySide(ctx, node)
    : [await runAlone(ctx, node.commands[0], executeCommand)];
  const pipestatusExitCodes = results.map(({ exitCode }) => exitCode);
  const pipefailExitCode =
    pipestatusExitCodes.findLast((exitCode) => exitCode !== 0) ?? 0;
  let lastResult = results[results.length - 1];

  // In bash, stderr from each pipeline command goes to the terminal (parent),
  // not through the pipe. Only stdout flows through pipes.
  const stderr = results.map((result) => result.stderr).join("");
  if (stderr !== lastResult.stderr) {
    lastResult = {
      ...lastResult,
      stderr,
      internalOutputAccounting: {
        stdout: lastResult.internalOutputAccounting?.stdout ?? 0,
        stderr: results.reduce(
          (sum, result) => sum + (result.internalOutputAccounting?.stderr ?? 0),
          0,
        ),
      },
    };
  }

  // Set PIPESTATUS array with exit codes from all pipeline commands
  // For single-command pipelines with compound commands, don't set PIPESTATUS here -
  // let inner statements set it (e.g., non-matching case statements should leave
  // PIPESTATUS unchanged, matching bash behavior).
  // For multi-command pipelines or simple commands, always set PIPESTATUS.
  const shouldSetPipestatus =
    node.commands.length > 1 ||
    (node.commands.length === 1 && node.commands[0].type === "SimpleCommand");

  const effectivePipestatus =
    lastResult.internalPipeStatusOverride ?? pipestatusExitCodes;
  if (shouldSetPipestatus) {
    // Clear any previous PIPESTATUS entries
    clearArray(ctx, "PIPESTATUS");
    // Set new PIPESTATUS entries
    for (let i = 0; i < effectivePipestatus.length; i++) {
      setArrayElement(ctx, "PIPESTATUS", i, String(effectivePipestatus[i]));
    }
  }

  // If pipefail is enabled, use the rightmost failing exit code
  if (ctx.state.options.pipefail && pipefailExitCode !== 0) {
    lastResult = {
      ...lastResult,
      exitCode: pipefailExitCode,
    };
  }

  if (node.negated) {
    lastResult = {
      ...lastResult,
      exitCode: lastResult.exitCode === 0 ? 1 : 0,
    };
  }

  // Output timing info for timed pipelines
  if (node.timed) {
    const endTime = ctx.now();
    const elapsedSeconds = (endTime - startTime) / 1000;
    const minutes = Math.floor(elapsedSeconds / 60);
    const seconds = elapsedSeconds % 60;

    let timingOutput: string;
    if (node.timePosix) {
      // POSIX format (-p): decimal format without leading zeros
      timingOutput = `real ${elapsedSeconds.toFixed(2)}\nuser 0.00\nsys 0.00\n`;
    } else {
      // Default bash format: real/user/sys with XmY.YYYs
      const realStr = `${minutes}m${seconds.toFixed(3)}s`;
      timingOutput = `\nreal\t${realStr}\nuser\t0m0.000s\nsys\t0m0.000s\n`;
    }

    lastResult = {
      ...lastResult,
      stderr: lastResult.stderr + timingOutput,
    };
  }

  lastResult = deliver(ctx, lastResult);

  lastResult = ctx.executionScope.accountResult(lastResult, "pipeline");
  const { internalPipeStatusOverride: _internalOverride, ...publicResult } =
    lastResult;
  return publicResult;
}

async function runAlone(
  ctx: InterpreterContext,
  command: CommandNode,
  executeCommand: ExecuteCommandFn,
): Promise<ExecResult> {
  const outputCheckpoint = ctx.executionScope.outputBytesUsed;
  let result: ExecResult;
  try {
    ctx.state.commandCount = ctx.executionScope.chargeCommand();
    result = await executeCommand(command, "");
    refusePartialResult(ctx);
    result = deliver(ctx, result);
  } catch (error) {
    // BadSubstitutionError should fail the command but not abort the script
    if (!(error instanceof BadSubstitutionError)) throw asLimitError(error);
    result = { stdout: error.stdout, stderr: error.stderr, exitCode: 1 };
  }
  return ctx.executionScope.accountResult(
    result,
    "pipeline",
    ctx.executionScope.outputBytesUsed - outputCheckpoint,
  );
}

/** Exit status of a command that wrote to a closed pipe: 128 + SIGPIPE. */
const BROKEN_PIPE = 141;

/** Runs each command in its own subshell, connected by pipes. */
async function runSideBySide(
  ctx: InterpreterContext,
  node: PipelineNode,
): Promise<ExecResult[]> {
  const { sideBySide, state } = ctx;
  const { signal: shellSignal, groupStdin, groupStdinSourceFd, sinks } = state;
  const stops = node.commands.map(() => new AbortController());
  const pipes = stops
    .slice(1)
    .map((_, i) => new Pipe(() => stops[i].abort(), ctx.limits.maxOutputSize));
  const errors: unknown[] = [];
  let running = node.commands.length;

  const run = async (i: number): Promise<ExecResult> => {
    const { signal, cleanup } = combineAbortSignals(
      shellSignal,
      stops[i].signal,
    );
    const [input, output] = [pipes[i - 1], pipes[i]];
    try {
      return await sideBySide.run(ctx.caller, signal, async (caller) => {
        const wait: WaitForPipe = (isOver, change) =>
          sideBySide.wait(caller, isOver, change);
        if (input) input.readerWaits = wait;
        if (output) output.writerWaits = wait;
        const isInShell = !output && state.shoptOptions.lastpipe;
        const part = ctx.fork(isInShell ? state : copyOfShell(state), caller);
        part.substitutionDepth = ctx.substitutionDepth;
        Object.assign(part.state, {
          signal,
          lastArg: "",
          groupStdin: input ?? groupStdin,
          groupStdinSourceFd: input ? undefined : groupStdinSourceFd,
          sinks: {
            stdout: output ?? sinks.stdout,
            stderr: node.pipeStderr?.[i] ? output : sinks.stderr,
          },
        });
        try {
          const result = await runPart(part, node.commands[i]);
          await output?.room(signal);
          return result;
        } catch (error) {
          if (!stops[i].signal.aborted || shellSignal?.aborted) throw error;
          return { stdout: "", stderr: "", exitCode: BROKEN_PIPE };
        } finally {
          // The first command reads the shell's own standard input, so keep its position
          if (!input) state.groupStdin = part.state.groupStdin;
          if (isInShell) {
            Object.assign(state, {
              signal: shellSignal,
              groupStdin,
              groupStdinSourceFd,
              sinks,
            });
          }
        }
      });
    } catch (error) {
      errors.push(error);
      for (const stop of stops) stop.abort();
      return OK;
    } finally {
      if (input && !input.isDrained) ctx.executionScope.partlyRead = undefined;
      input?.close();
      // After an error the reader is stopped, and must not take its input for complete
      if (errors.length === 0) output?.end();
      cleanup();
      running--;
    }
  };

  const all = Promise.all(node.commands.map((_, i) => run(i)));
  await sideBySide.wait(
    ctx.caller,
    () => running === 0,
    all.then(() => {}),
  );
  if (errors.length > 0) throw errors[0];
  return (await all).map((result, i) =>
    stops[i].signal.aborted && !shellSignal?.aborted
      ? { ...result, exitCode: BROKEN_PIPE }
      : result,
  );
}

function copyOfShell(state: InterpreterState): InterpreterState {
  const copy = { ...state, processSubstitutions: undefined };
  beginIsolatedShellState(copy);
  return copy;
}

/**
 * Runs one command of a pipeline. An error that would end a script ends only this command, because it
 * runs in a subshell.
 */
async function runPart(
  ctx: InterpreterContext,
  command: CommandNode,
): Promise<ExecResult> {
  try {
    ctx.state.commandCount = ctx.executionScope.chargeCommand();
    const result = await ctx.executeCommand(command, "");
    refusePartialResult(ctx);
    return deliver(ctx, result);
  } catch (error) {
    if (
      !(error instanceof ControlFlowError) ||
      error instanceof ExecutionLimitError ||
      error instanceof ExecutionAbortedError
    ) {
      throw asLimitError(error);
    }
    const { stdout, stderr } = error;
    const isLoopControl =
      error instanceof BreakError || error instanceof ContinueError;
    const exitCode =
      error instanceof ExitError ||
      error instanceof ErrexitError ||
      error instanceof ReturnError
        ? error.exitCode
        : isLoopControl
          ? 0
          : 1;
    return deliver(ctx, { stdout, stderr, exitCode });
  }
}
