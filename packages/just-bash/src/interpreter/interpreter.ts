/**
 * Interpreter - AST Execution Engine
 *
 * Main interpreter class that executes bash AST nodes.
 * Delegates to specialized modules for:
 * - Word expansion (expansion.ts)
 * - Arithmetic evaluation (arithmetic.ts)
 * - Conditional evaluation (conditionals.ts)
 * - Built-in commands (builtins.ts)
 * - Redirections (redirections.ts)
 */

import type {
  ArithmeticCommandNode,
  CommandNode,
  ConditionalCommandNode,
  GroupNode,
  PipelineNode,
  ScriptNode,
  SimpleCommandNode,
  StatementNode,
  SubshellNode,
  WordNode,
  WordPart,
} from "../ast/types.js";
import {
  decodedTextFromResult,
  latin1FromBytes,
  stdoutAsBytes,
} from "../encoding.js";
import { ExecutionOutputAccumulator } from "../execution-output.js";
import type { ExecutionScope } from "../execution-scope.js";
import type { IFileSystem } from "../fs/interface.js";
import { mapToRecord } from "../helpers/env.js";
import type { ExecutionLimits } from "../limits.js";
import { ParseException } from "../parser/types.js";
import type {
  CommandRegistry,
  ExecResult,
  FeatureCoverageWriter,
  TraceCallback,
} from "../types.js";
import { expandAlias as expandAliasHelper } from "./alias-expansion.js";
import { calculate } from "./arithmetic.js";
import {
  expandLocalArrayAssignment as expandLocalArrayAssignmentHelper,
  expandScalarAssignmentArg as expandScalarAssignmentArgHelper,
} from "./assignment-expansion.js";
import {
  type BuiltinDispatchContext,
  dispatchBuiltin,
  executeExternalCommand,
} from "./builtin-dispatch.js";
import { withTrap } from "./builtins/trap.js";
import { findCommandInPath as findCommandInPathHelper } from "./command-resolution.js";
import { evaluateConditional } from "./conditionals.js";
import {
  executeCase,
  executeCStyleFor,
  executeFor,
  executeIf,
  executeSelect,
  executeUntil,
  executeWhile,
} from "./control-flow.js";
import {
  ArithmeticError,
  BadSubstitutionError,
  BraceExpansionError,
  BreakError,
  ContinueError,
  ControlFlowError,
  ErrexitError,
  ExecutionAbortedError,
  ExecutionLimitError,
  ExitError,
  GlobError,
  NounsetError,
  PosixFatalError,
  ReturnError,
} from "./errors.js";
import { expandWord, expandWordWithGlob } from "./expansion.js";
import { advanceFd } from "./fd-table.js";
import { executeFunctionDef } from "./functions.js";
import { failure, OK, result, testResult } from "./helpers/result.js";
import { isPosixSpecialBuiltin } from "./helpers/shell-constants.js";
import { isWordLiteralMatch } from "./helpers/word-matching.js";
import { traceSimpleCommand } from "./helpers/xtrace.js";
import {
  executePipeline as executePipelineHelper,
  type SideBySide,
} from "./pipeline-execution.js";
import {
  markProcessSubstitutions,
  releaseProcessSubstitutions,
} from "./process-substitution.js";
import {
  applyRedirections,
  BARE_REDIRECTION_POLICY,
  createRedirectionTransaction,
  EXEC_REDIRECTION_POLICY,
  preparedRedirectionError,
  type RedirectionTransaction,
  routeControlFlowError,
  SIMPLE_REDIRECTION_POLICY,
  withPreparedRedirections,
  withRedirectedSinks,
} from "./redirections.js";
import { processAssignments } from "./simple-command-assignments.js";
import { deliver } from "./sinks.js";
import {
  executeGroup as executeGroupHelper,
  executeSubshell as executeSubshellHelper,
} from "./subshell-group.js";
import type {
  InterpreterContext,
  InterpreterExecOptions,
  InterpreterState,
} from "./types.js";

function unsupportedCommandNode(node: never): never {
  throw new TypeError(`Unsupported command node: ${JSON.stringify(node)}`);
}

/** The expanded words of a simple command. */
interface CommandWords {
  readonly commandName: string;
  readonly args: string[];
  readonly quotedArgs: boolean[];
  /** Adds an argument and checks the limit of their number. */
  appendArgument(value: string, quoted: boolean): void;
  readonly isOnlyExpansions: boolean;
}

function isExpansion({ type }: WordPart): boolean {
  return type !== "Literal" && type !== "SingleQuoted" && type !== "Escaped";
}

export type { InterpreterContext, InterpreterState } from "./types.js";

export interface InterpreterOptions {
  fs: IFileSystem;
  commands: CommandRegistry;
  limits: Required<ExecutionLimits>;
  executionScope: ExecutionScope;
  exec: (
    script: string,
    options?: InterpreterExecOptions,
    stdinAlreadyAccounted?: boolean,
  ) => Promise<ExecResult>;
  now: () => number;
  takeTurn?: () => Promise<void> | undefined;
  askForLine?: (question: string) => Promise<string | undefined>;
  startJob?: (node: StatementNode) => void;
  caller?: unknown;
  sideBySide: SideBySide;
  fork: (state: InterpreterState, caller: unknown) => InterpreterContext;
  /** Optional trace callback for performance profiling */
  trace?: TraceCallback;
  /** Optional feature coverage writer for fuzzing instrumentation */
  coverage?: FeatureCoverageWriter;
}

export class Interpreter {
  readonly ctx: InterpreterContext;

  constructor(options: InterpreterOptions, state: InterpreterState) {
    this.ctx = {
      state,
      fs: options.fs,
      commands: options.commands,
      limits: options.limits,
      executionScope: options.executionScope,
      execFn: options.exec,
      executeScript: this.executeScript.bind(this),
      executeStatement: this.executeStatement.bind(this),
      executeCommand: this.executeCommand.bind(this),
      now: options.now,
      takeTurn: options.takeTurn,
      askForLine: options.askForLine,
      startJob: options.startJob,
      caller: options.caller,
      sideBySide: options.sideBySide,
      fork: options.fork,
      trace: options.trace,
      coverage: options.coverage,
    };
  }

  /**
   * Build environment record containing only exported variables.
   * In bash, only exported variables are passed to child processes.
   * This includes both permanently exported variables (via export/declare -x)
   * and temporarily exported variables (prefix assignments like FOO=bar cmd).
   */
  private buildExportedEnv(): Record<string, string> {
    const exportedVars = this.ctx.state.exportedVars;
    const tempExportedVars = this.ctx.state.tempExportedVars;

    // Combine both exported and temp exported vars
    const allExported = new Set<string>();
    if (exportedVars) {
      for (const name of exportedVars) {
        allExported.add(name);
      }
    }
    if (tempExportedVars) {
      for (const name of tempExportedVars) {
        allExported.add(name);
      }
    }

    if (allExported.size === 0) {
      // No exported vars - return empty env
      // This matches bash behavior where variables must be exported to be visible to children
      return Object.create(null);
    }

    // Use null-prototype to prevent prototype pollution via user-controlled variable names
    const env: Record<string, string> = Object.create(null);
    for (const name of allExported) {
      const value = this.ctx.state.env.get(name);
      if (value !== undefined) {
        env[name] = value;
      }
    }
    return env;
  }

  async executeScript(node: ScriptNode): Promise<ExecResult> {
    let exitCode = 0;
    const output = new ExecutionOutputAccumulator(
      this.ctx.executionScope,
      "script",
    );

    let failedLine = 0;
    for (const statement of node.statements) {
      if (statement.line !== undefined && statement.line <= failedLine) continue;
      try {
        const result = await this.executeStatement(statement);
        // Decode each statement's stdout to text via its explicit `stdoutKind`
        // before concatenating. A script can interleave text-shaped statements
        // (sed, awk — ö as U+00F6) with byte-shaped ones (grep | head — ö as
        // bytes 0xC3 0xB6); concatenated raw, the lone high byte makes the
        // combined stream invalid UTF-8 and the boundary decoder bails, leaving
        // the byte half as mojibake. Decoding per statement isolates each shape.
        output.appendResult(result, decodedTextFromResult(result));
        exitCode = result.exitCode;
        this.ctx.state.lastExitCode = exitCode;
        this.ctx.state.env.set("?", String(exitCode));
      } catch (error) {
        // ExitError always propagates up to terminate the script
        // This allows 'eval exit 42' and 'source exit.sh' to exit properly
        if (error instanceof ExitError) {
          error.prependOutput(output.stdout, output.stderr);
          throw error;
        }
        // PosixFatalError terminates the script in POSIX mode
        // POSIX 2.8.1: special builtins cause shell to exit on error
        if (error instanceof PosixFatalError) {
          output.append(
            "stdout",
            error.stdout,
            error.internalOutputAccounting.stdout,
          );
          output.append(
            "stderr",
            error.stderr,
            error.internalOutputAccounting.stderr,
          );
          exitCode = error.exitCode;
          this.ctx.state.lastExitCode = exitCode;
          this.ctx.state.env.set("?", String(exitCode));
          return {
            ...output.build(exitCode),
            exitCode,
            env: mapToRecord(this.ctx.state.env),
          };
        }
        // ExecutionLimitError must always propagate - these are safety limits
        if (error instanceof ExecutionLimitError) {
          output.prependTo(error);
          throw error;
        }
        if (error instanceof ErrexitError) {
          output.append(
            "stdout",
            error.stdout,
            error.internalOutputAccounting.stdout,
          );
          output.append(
            "stderr",
            error.stderr,
            error.internalOutputAccounting.stderr,
          );
          exitCode = error.exitCode;
          this.ctx.state.lastExitCode = exitCode;
          this.ctx.state.env.set("?", String(exitCode));
          return {
            ...output.build(exitCode),
            exitCode,
            exited: true,
            env: mapToRecord(this.ctx.state.env),
          };
        }
        if (error instanceof NounsetError) {
          output.append(
            "stdout",
            error.stdout,
            error.internalOutputAccounting.stdout,
          );
          output.append(
            "stderr",
            error.stderr,
            error.internalOutputAccounting.stderr,
          );
          exitCode = 1;
          this.ctx.state.lastExitCode = exitCode;
          this.ctx.state.env.set("?", String(exitCode));
          return {
            ...output.build(exitCode),
            exitCode,
            env: mapToRecord(this.ctx.state.env),
          };
        }
        if (error instanceof BadSubstitutionError) {
          output.append(
            "stdout",
            error.stdout,
            error.internalOutputAccounting.stdout,
          );
          output.append(
            "stderr",
            error.stderr,
            error.internalOutputAccounting.stderr,
          );
          exitCode = 1;
          this.ctx.state.lastExitCode = exitCode;
          this.ctx.state.env.set("?", String(exitCode));
          return {
            ...output.build(exitCode),
            exitCode,
            env: mapToRecord(this.ctx.state.env),
          };
        }
        if (error instanceof ArithmeticError) {
          // The shell continues with the next line
          failedLine = statement.line ?? 0;
          output.append(
            "stdout",
            error.stdout,
            error.internalOutputAccounting.stdout,
          );
          output.append(
            "stderr",
            error.stderr,
            error.internalOutputAccounting.stderr,
          );
          exitCode = 1;
          this.ctx.state.lastExitCode = exitCode;
          this.ctx.state.env.set("?", String(exitCode));
          // Continue to next statement instead of terminating script
          continue;
        }
        // BraceExpansionError for invalid ranges (e.g., {z..A} mixed case) - the command fails
        // but the script continues execution. This matches bash behavior.
        if (error instanceof BraceExpansionError) {
          output.append(
            "stdout",
            error.stdout,
            error.internalOutputAccounting.stdout,
          );
          output.append(
            "stderr",
            error.stderr,
            error.internalOutputAccounting.stderr,
          );
          exitCode = 1;
          this.ctx.state.lastExitCode = exitCode;
          this.ctx.state.env.set("?", String(exitCode));
          // Continue to next statement instead of terminating script
          continue;
        }
        // Handle break/continue errors
        if (error instanceof BreakError || error instanceof ContinueError) {
          // If we're inside a loop, propagate the error up (for eval/source inside loops)
          if (this.ctx.state.loopDepth > 0) {
            error.prependOutput(output.stdout, output.stderr);
            throw error;
          }
          // Outside loops (level exceeded loop depth), silently continue with next statement
          output.append("stdout", error.stdout);
          output.append("stderr", error.stderr);
          continue;
        }
        // Handle return - prepend accumulated output before propagating
        if (error instanceof ReturnError) {
          error.prependOutput(output.stdout, output.stderr);
          throw error;
        }
        throw error;
      }
    }

    return {
      ...output.build(exitCode),
      env: mapToRecord(this.ctx.state.env),
    };
  }

  private checkMemory(): void {
    const { state, limits } = this.ctx;
    let bytes = 0;
    for (const value of state.env.values()) bytes += value.length;
    if (bytes <= limits.maxOutputSize) return;
    throw new ExecutionLimitError(
      `all variables: (${limits.maxOutputSize} bytes)`,
      "string_length",
    );
  }

  private async executeStatement(node: StatementNode): Promise<ExecResult> {
    const turn = this.ctx.takeTurn?.();
    if (turn) await turn.then(() => this.checkMemory());
    const { sinks, signal } = this.ctx.state;
    const room = sinks.stdout?.room?.(signal);
    if (room) await room;
    if (signal?.aborted) throw new ExecutionAbortedError();

    // Check for deferred syntax error. This is triggered when execution reaches
    // a statement that has a syntax error (like standalone `}`), but the error
    // was deferred to support bash's incremental parsing behavior.
    if (node.deferredError) {
      throw new ParseException(node.deferredError.message, node.line ?? 1, 1);
    }

    this.ctx.state.commandText = node.sourceText;

    // noexec mode (set -n): parse commands but do not execute them
    // This is used for syntax checking scripts without actually running them
    if (this.ctx.state.options.noexec) {
      return OK;
    }

    if (node.background && this.ctx.startJob) {
      this.ctx.startJob(node);
      return OK;
    }

    // Reset errexitSafe at the start of each statement
    // It will be set by inner compound command executions if needed
    this.ctx.state.errexitSafe = false;

    const statementOutput = new ExecutionOutputAccumulator(
      this.ctx.executionScope,
      "statement",
    );

    // verbose mode (set -v): print unevaluated source before execution
    // Don't print verbose output inside command substitutions (suppressVerbose flag)
    if (
      this.ctx.state.options.verbose &&
      !this.ctx.state.suppressVerbose &&
      node.sourceText
    ) {
      statementOutput.append("stderr", `${node.sourceText}\n`);
    }
    let exitCode = 0;
    let lastExecutedIndex = -1;
    let lastPipelineNegated = false;

    try {
      for (let i = 0; i < node.pipelines.length; i++) {
        const pipeline = node.pipelines[i];
        const operator = i > 0 ? node.operators[i - 1] : null;

        if (operator === "&&" && exitCode !== 0) continue;
        if (operator === "||" && exitCode === 0) continue;

        // `set -e` does not apply anywhere inside a command whose status is tested
        const { state } = this.ctx;
        const wasInCondition = state.inCondition;
        state.inCondition ||= pipeline.negated || i < node.pipelines.length - 1;
        let result: ExecResult;
        try {
          result = await this.executePipeline(pipeline);
        } finally {
          state.inCondition = wasInCondition;
        }
        // Decode each pipeline's stdout to text via its explicit `stdoutKind`
        // before concatenating, so a statement that joins text-shaped and
        // byte-shaped pipelines with && / || does not interleave raw byte and
        // Unicode chunks (which would defeat the output-boundary UTF-8 decode).
        statementOutput.appendResult(result, decodedTextFromResult(result));
        exitCode = result.exitCode;
        lastExecutedIndex = i;
        lastPipelineNegated = pipeline.negated;

        // Update $? after each pipeline so it's available for subsequent commands
        this.ctx.state.lastExitCode = exitCode;
        this.ctx.state.env.set("?", String(exitCode));
      }
    } catch (error) {
      if (error instanceof ControlFlowError) {
        const { stdout, stderr } = error;
        const rest = deliver(this.ctx, result(stdout, stderr, 0));
        error.stdout = rest.stdout;
        error.stderr = rest.stderr;
      }
      statementOutput.prependTo(error);
      throw error;
    }

    // Track whether this exit code is "safe" for errexit purposes
    // (i.e., the failure was from a && or || chain where the final command wasn't reached,
    // OR the failure came from a compound command where the inner statement was errexit-safe)
    const wasShortCircuited = lastExecutedIndex < node.pipelines.length - 1;
    // Preserve errexitSafe if it was set by an inner compound command
    const innerWasSafe = this.ctx.state.errexitSafe;
    this.ctx.state.errexitSafe =
      wasShortCircuited || lastPipelineNegated || innerWasSafe;

    const lastCommand = node.pipelines.at(-1)?.commands.at(-1)?.type;
    if (
      exitCode !== 0 &&
      this.ctx.state.traps?.has("ERR") &&
      lastExecutedIndex === node.pipelines.length - 1 &&
      !lastPipelineNegated &&
      !this.ctx.state.inCondition &&
      this.ctx.state.callDepth === 0 &&
      (lastCommand === "SimpleCommand" || lastCommand === "Subshell")
    ) {
      const trapped = await withTrap(this.ctx, "ERR", result("", "", exitCode));
      statementOutput.appendResult(trapped);
    }

    // Check errexit (set -e): exit if command failed
    // Exceptions:
    // - Command was in a && or || list and wasn't the final command (short-circuit)
    // - Command was negated with !
    // - Command is part of a condition in if/while/until
    // - Exit code came from a compound command where inner execution was errexit-safe
    if (
      this.ctx.state.options.errexit &&
      exitCode !== 0 &&
      lastExecutedIndex === node.pipelines.length - 1 &&
      !lastPipelineNegated &&
      !this.ctx.state.inCondition &&
      !innerWasSafe
    ) {
      const error = new ErrexitError(exitCode);
      error.prependOutput(statementOutput.stdout, statementOutput.stderr);
      throw error;
    }

    return statementOutput.build(exitCode);
  }

  private async executePipeline(node: PipelineNode): Promise<ExecResult> {
    return executePipelineHelper(this.ctx, node, (cmd, stdin) =>
      this.executeCommand(cmd, stdin),
    );
  }

  /**
   * Execute a command, tearing down any process substitutions its own word
   * expansion opened. Descriptor numbers are handed out from 63 downwards and
   * released here, so they are reused per command exactly like bash and no
   * backing file outlives the command that created it.
   */
  private async executeCommand(
    node: CommandNode,
    stdin: string,
    stdinOwned = false,
  ): Promise<ExecResult> {
    const procSubMark = markProcessSubstitutions(this.ctx);
    let result: ExecResult;
    try {
      result = await this.executeCommandInner(node, stdin, stdinOwned);
    } catch (error) {
      await releaseProcessSubstitutions(this.ctx, procSubMark).catch(
        () => undefined,
      );
      throw error;
    }
    const writer = await releaseProcessSubstitutions(this.ctx, procSubMark);
    if (!writer.stdout && !writer.stderr) return result;
    // A `>(cmd)` writer shares the shell's stdout and stderr in bash; append
    // what it produced once the outer command has finished writing to it.
    return {
      ...result,
      stdout: writer.stdout
        ? latin1FromBytes(stdoutAsBytes(result)) + writer.stdout
        : result.stdout,
      stdoutKind: writer.stdout ? "bytes" : result.stdoutKind,
      stderr: result.stderr + writer.stderr,
    };
  }

  private async executeCommandInner(
    node: CommandNode,
    stdin: string,
    stdinOwned: boolean,
  ): Promise<ExecResult> {
    this.ctx.coverage?.hit(`bash:cmd:${node.type}`);
    switch (node.type) {
      case "SimpleCommand":
        return this.executeSimpleCommand(node, stdin);
      case "If":
        return executeIf(this.ctx, node);
      case "For":
        return executeFor(this.ctx, node);
      case "Select":
        return executeSelect(this.ctx, node);
      case "Coprocess":
        return failure("not simulated: coproc\n", 64);
      case "CStyleFor":
        return executeCStyleFor(this.ctx, node);
      case "While":
        return executeWhile(this.ctx, node, stdin);
      case "Until":
        return executeUntil(this.ctx, node, stdin);
      case "Case":
        return executeCase(this.ctx, node);
      case "Subshell":
        return this.executeSubshell(node, stdin, stdinOwned);
      case "Group":
        return this.executeGroup(node, stdin, stdinOwned);
      case "FunctionDef":
        return executeFunctionDef(this.ctx, node);
      case "ArithmeticCommand":
        return this.executeArithmeticCommand(node);
      case "ConditionalCommand":
        return this.executeConditionalCommand(node);
      default:
        return unsupportedCommandNode(node);
    }
  }

  private async executeSimpleCommand(
    node: SimpleCommandNode,
    stdin: string,
  ): Promise<ExecResult> {
    let transaction: RedirectionTransaction | undefined;
    try {
      return await this.executeSimpleCommandInner(node, stdin, (created) => {
        transaction = created;
      });
    } catch (error) {
      transaction?.finish();
      if (error instanceof GlobError) {
        // GlobError from failglob should return exit code 1 with error message
        return failure(error.stderr);
      }
      // ArithmeticError in expansion (e.g., echo $((42x))) should terminate the script
      // Let the error propagate - it will be caught by the top-level error handler
      throw error;
    }
  }

  private async expandCommandWords(
    node: SimpleCommandNode,
    name: WordNode,
  ): Promise<CommandWords> {
    // An expansion may give several words; the first one is the command name
    const [firstWord, ...wordsAfterName] = name.parts.some(isExpansion)
      ? (await expandWordWithGlob(this.ctx, name)).values
      : [await expandWord(this.ctx, name)];
    let commandName = firstWord ?? "";

    const args: string[] = [];
    const quotedArgs: boolean[] = [];
    const appendArgument = (value: string, quoted: boolean): void => {
      if (args.length >= this.ctx.limits.maxArrayElements) {
        throw new ExecutionLimitError(
          `expanded argument element limit exceeded (${this.ctx.limits.maxArrayElements})`,
          "array_elements",
        );
      }
      args.push(value);
      quotedArgs.push(quoted);
    };

    for (const word of wordsAfterName) appendArgument(word, false);

    // Handle local/declare/export/readonly arguments specially:
    // - For array assignments like `local a=(1 "2 3")`, preserve quote structure
    // - For scalar assignments like `local foo=$bar`, DON'T glob expand the value
    // This matches bash behavior where assignment values aren't subject to word splitting/globbing
    //
    // IMPORTANT: This special handling only applies when the command is a LITERAL keyword,
    // not when it's determined via variable expansion. For example:
    // - `export var=$x` -> no word splitting (literal export keyword)
    // - `e=export; $e var=$x` -> word splitting DOES occur (export via variable)
    //
    // This is because bash determines at parse time whether the command is an assignment builtin.
    const isLiteralAssignmentBuiltin =
      isWordLiteralMatch(name, [
        "local",
        "declare",
        "typeset",
        "export",
        "readonly",
      ]) &&
      (commandName === "local" ||
        commandName === "declare" ||
        commandName === "typeset" ||
        commandName === "export" ||
        commandName === "readonly");

    if (isLiteralAssignmentBuiltin) {
      for (const arg of node.args) {
        const arrayAssignResult = await expandLocalArrayAssignmentHelper(
          this.ctx,
          arg,
        );
        if (arrayAssignResult) {
          appendArgument(arrayAssignResult, true);
        } else {
          // Check if this looks like a scalar assignment (name=value)
          // For assignments, we should NOT glob-expand the value part
          // Brace expansion gives several assignments: `export a={1,2}`
          const hasBraces = arg.parts.some(
            ({ type }) => type === "BraceExpansion",
          );
          const scalarAssignResult = hasBraces
            ? null
            : await expandScalarAssignmentArgHelper(this.ctx, arg);
          if (scalarAssignResult !== null) {
            appendArgument(scalarAssignResult, true);
          } else {
            // Not an assignment - use normal glob expansion
            const expanded = await expandWordWithGlob(this.ctx, arg);
            for (const value of expanded.values) {
              appendArgument(value, expanded.quoted);
            }
          }
        }
      }
    } else {
      // Expand args even if command name is empty (they may have side effects)
      for (const arg of node.args) {
        const expanded = await expandWordWithGlob(this.ctx, arg);
        for (const value of expanded.values) {
          appendArgument(value, expanded.quoted);
        }
      }
    }

    const isOnlyExpansions = name.parts.every(
      (part) =>
        part.type === "CommandSubstitution" ||
        part.type === "ParameterExpansion" ||
        part.type === "ArithmeticExpansion",
    );
    if (!commandName && isOnlyExpansions && args.length > 0) {
      commandName = args.shift() as string;
      quotedArgs.shift();
    }

    return { commandName, args, quotedArgs, appendArgument, isOnlyExpansions };
  }

  private async executeSimpleCommandInner(
    node: SimpleCommandNode,
    stdin: string,
    onTransaction: (transaction: RedirectionTransaction) => void,
  ): Promise<ExecResult> {
    // Update currentLine for $LINENO
    if (node.line !== undefined) {
      this.ctx.state.currentLine = node.line;
    }

    // Alias expansion: if expand_aliases is enabled and the command name is
    // a literal unquoted word that matches an alias, substitute it.
    // Keep expanding until no more alias expansion occurs (handles recursive aliases).
    // The aliasExpansionStack persists across iterations to prevent infinite loops.
    if (this.ctx.state.shoptOptions.expand_aliases && node.name) {
      let currentNode = node;
      let expansionCount = 0;
      while (true) {
        const expandedNode = this.expandAlias(currentNode);
        if (expandedNode === currentNode) {
          break; // No expansion occurred
        }
        if (expansionCount >= this.ctx.limits.maxCallDepth) {
          throw new ExecutionLimitError(
            `alias expansion depth limit exceeded (${this.ctx.limits.maxCallDepth})`,
            "recursion",
          );
        }
        expansionCount++;
        currentNode = expandedNode;
      }
      // Clear the alias expansion stack after all expansions are done
      this.aliasExpansionStack.clear();
      // Continue with the fully expanded node
      if (currentNode !== node) {
        node = currentNode;
      }
    }

    // Clear expansion stderr at the start
    this.ctx.state.expansionStderr = "";

    // In `x=1 command $x`, $x has the old value
    const words = node.name
      ? await this.expandCommandWords(node, node.name)
      : undefined;

    this.ctx.state.expansionExitCode = undefined;
    // Process all assignments (array, subscript, and scalar)
    const assignmentResult = await processAssignments(this.ctx, node);
    if (assignmentResult.error) {
      return assignmentResult.error;
    }
    const tempAssignments = assignmentResult.tempAssignments;
    const xtraceAssignmentOutput = assignmentResult.xtraceOutput;
    const restoreTempAssignments = (): void => {
      for (const [name, value] of tempAssignments) {
        if (value === undefined) this.ctx.state.env.delete(name);
        else this.ctx.state.env.set(name, value);
      }
    };
    if (!words) {
      // No command name - could be assignment-only or redirect-only (bare redirects)
      // e.g., "x=5" (assignment-only) or "> file" (bare redirect to create empty file)

      // Handle bare redirections (no command, just redirects like "> file")
      // In bash, this creates/truncates the file and returns success
      if (node.redirections.length > 0) {
        const transaction = createRedirectionTransaction(
          this.ctx,
          node.redirections,
          BARE_REDIRECTION_POLICY,
        );
        onTransaction(transaction);
        const preparedRedirections = await transaction.prepare(stdin);
        if (preparedRedirections.error) {
          restoreTempAssignments();
          if (!preparedRedirections.errorCause) {
            transaction.finish();
            return preparedRedirections.error;
          }
          try {
            return preparedRedirectionError(preparedRedirections);
          } finally {
            transaction.finish();
          }
        }
        const baseResult = result("", xtraceAssignmentOutput, 0);
        const redirected = await applyRedirections(
          this.ctx,
          baseResult,
          node.redirections,
          preparedRedirections.targets,
          preparedRedirections.dupSources,
          preparedRedirections.standardRoutes,
        );
        transaction.finish();
        return redirected;
      }

      // Assignment-only command: preserve the exit code from command substitution
      // e.g., x=$(false) should set $? to 1, not 0
      // Also clear $_ - bash clears it for bare assignments
      this.ctx.state.lastArg = "";
      // Include any stderr from command substitutions (e.g., FOO=$(echo foo 1>&2))
      const stderrOutput =
        (this.ctx.state.expansionStderr || "") + xtraceAssignmentOutput;
      this.ctx.state.expansionStderr = "";
      // An assignment succeeds unless a command substitution in it fails
      return result("", stderrOutput, this.ctx.state.expansionExitCode ?? 0);
    }

    const { commandName, args, quotedArgs, appendArgument } = words;

    // In bash, FOO=bar cmd makes FOO visible in cmd's environment
    const tempExportedVars = Array.from(tempAssignments.keys());
    if (tempExportedVars.length > 0) {
      this.ctx.state.tempExportedVars =
        this.ctx.state.tempExportedVars || new Set();
      for (const name of tempExportedVars) {
        this.ctx.state.tempExportedVars.add(name);
      }
    }

    const transaction = createRedirectionTransaction(
      this.ctx,
      node.redirections,
      commandName === "exec"
        ? EXEC_REDIRECTION_POLICY
        : SIMPLE_REDIRECTION_POLICY,
    );
    onTransaction(transaction);
    const preparedRedirections = await transaction.prepare(stdin);
    if (preparedRedirections.error) {
      restoreTempAssignments();
      if (!preparedRedirections.errorCause) {
        transaction.finish();
        return preparedRedirections.error;
      }
      return preparedRedirectionError(preparedRedirections);
    }
    const stdinSourceFd = preparedRedirections.stdinSourceFd;
    const stdinRedirected = preparedRedirections.stdin !== undefined;
    if (preparedRedirections.stdin !== undefined) {
      stdin = preparedRedirections.stdin;
    }

    // Handle empty command name specially
    // If the command word contains ONLY command substitutions/expansions and expands
    // to empty, word-splitting removes the empty result. If there are args, the first
    // arg becomes the command name. This matches bash behavior:
    // - x=''; $x is a no-op (empty, no args)
    // - x=''; $x Y runs command Y (empty command name, Y becomes command)
    // - `true` X runs command X (since `true` outputs nothing)
    // However, a literal empty string (like '') is "command not found".
    if (!commandName) {
      if (words.isOnlyExpansions) {
        // No args - treat as no-op (status 0)
        // Preserve lastExitCode for command subs like $(exit 42)
        transaction.finish();
        return result("", "", this.ctx.state.lastExitCode);
      }
      // Literal empty command name - command not found
      transaction.finish();
      return failure("bash: : command not found\n", 127);
    }

    // Special handling for 'exec' with only redirections (no command to run)
    // In this case, the redirections apply persistently to the shell
    if (commandName === "exec" && (args.length === 0 || args[0] === "--")) {
      // In bash, "exec" with only redirections does NOT persist prefix assignments
      // This is the "special case of the special case" - unlike other special builtins
      // (like ":"), exec without a command restores temp assignments
      for (const [name, value] of tempAssignments) {
        if (value === undefined) this.ctx.state.env.delete(name);
        else this.ctx.state.env.set(name, value);
      }
      // Clear temp exported vars
      if (this.ctx.state.tempExportedVars) {
        for (const name of tempAssignments.keys()) {
          this.ctx.state.tempExportedVars.delete(name);
        }
      }
      transaction.finish();
      return OK;
    }

    // Append extra args injected via exec({ args }) and consume them
    if (this.ctx.state.extraArgs) {
      const extraArgs = this.ctx.state.extraArgs;
      this.ctx.state.extraArgs = undefined;
      for (const extraArg of extraArgs) appendArgument(extraArg, true);
    }

    // Generate xtrace output before running the command
    const { stderr: stderrPrefix } = deliver(
      this.ctx,
      result(
        "",
        xtraceAssignmentOutput +
          (await traceSimpleCommand(this.ctx, commandName, args)),
        0,
      ),
    );

    // Push tempEnvBindings onto the stack so unset can see them
    // This allows `unset v` to reveal the underlying global value when
    // v was set by a prefix assignment like `v=tempenv cmd`
    if (tempAssignments.size > 0) {
      this.ctx.state.tempEnvBindings = this.ctx.state.tempEnvBindings || [];
      this.ctx.state.tempEnvBindings.push(new Map(tempAssignments));
    }

    let cmdResult: ExecResult;
    let controlFlowError: BreakError | ContinueError | null = null;

    try {
      cmdResult = await withRedirectedSinks(
        this.ctx,
        node.redirections,
        preparedRedirections,
        () =>
          this.runCommand(
            commandName,
            args,
            quotedArgs,
            stdin,
            false,
            false,
            stdinSourceFd,
            stdinRedirected,
          ),
      );
    } catch (error) {
      // For break/continue, we still need to apply redirections before propagating
      // This handles cases like "break > file" where the file should be created
      if (error instanceof BreakError || error instanceof ContinueError) {
        controlFlowError = error;
        cmdResult = OK; // break/continue have exit status 0
      } else {
        // An interactive shell continues, so remove the temporary variable of `A=1 command`
        restoreTempAssignments();
        // Save what was written to the file before Ctrl-C
        if (error instanceof ExecutionAbortedError) {
          await routeControlFlowError(
            this.ctx,
            error,
            node.redirections,
            preparedRedirections,
          );
        }
        throw error;
      }
    }

    // Commands without stdin access leave descriptor input untouched. `read`
    // advances its source exactly in consumeInput.
    if (stdinSourceFd >= 0 && commandName !== "read") {
      advanceFd(this.ctx, stdinSourceFd, cmdResult.internalStdinConsumed ?? 0);
    }

    // Prepend xtrace output and any assignment warnings to stderr
    if (stderrPrefix) {
      cmdResult = {
        ...cmdResult,
        stderr: stderrPrefix + cmdResult.stderr,
      };
    }

    // Descriptors opened by number stay visible while output is delivered
    // (`echo hi 4> log >&4`), then go away with the command.
    cmdResult = await applyRedirections(
      this.ctx,
      cmdResult,
      node.redirections,
      preparedRedirections.targets,
      preparedRedirections.dupSources,
      preparedRedirections.standardRoutes,
      cmdResult.internalProducerCommand ?? commandName,
      cmdResult.internalProducerOmitsShellPrefix,
    );
    transaction.finish();

    // If we caught a break/continue error, re-throw it after applying redirections
    if (controlFlowError) {
      throw controlFlowError;
    }

    // Update $_ to the last argument of this command (after expansion)
    // If no arguments, $_ is set to the command name
    // Special case: for declare/local/typeset with array assignments like "a=(1 2)",
    // bash sets $_ to just the variable name "a", not the full "a=(1 2)"
    if (args.length > 0) {
      let lastArg = args[args.length - 1];
      if (
        (commandName === "declare" ||
          commandName === "local" ||
          commandName === "typeset") &&
        /^[a-zA-Z_][a-zA-Z0-9_]*=\(/.test(lastArg)
      ) {
        // Extract just the variable name from array assignment
        const match = lastArg.match(/^([a-zA-Z_][a-zA-Z0-9_]*)=\(/);
        if (match) {
          lastArg = match[1];
        }
      }
      this.ctx.state.lastArg = lastArg;
    } else {
      this.ctx.state.lastArg = commandName;
    }

    // In POSIX mode, prefix assignments persist after special builtins
    // e.g., `foo=bar :` leaves foo=bar in the environment
    // Exception: `unset` and `eval` - bash doesn't apply POSIX temp binding persistence
    // for these builtins when they modify the same variable as the temp binding
    // In non-POSIX mode (bash default), temp assignments are always restored
    const isPosixSpecialWithPersistence =
      isPosixSpecialBuiltin(commandName) &&
      commandName !== "unset" &&
      commandName !== "eval";
    const shouldRestoreTempAssignments =
      !this.ctx.state.options.posix || !isPosixSpecialWithPersistence;

    if (shouldRestoreTempAssignments) {
      for (const [name, value] of tempAssignments) {
        // Skip restoration if this variable was a local that was fully unset
        // This implements bash's behavior where unsetting all local cells
        // prevents the tempenv from being restored
        if (this.ctx.state.fullyUnsetLocals?.has(name)) {
          continue;
        }
        if (value === undefined) this.ctx.state.env.delete(name);
        else this.ctx.state.env.set(name, value);
      }
    }

    // Clear temp exported vars after command execution
    if (this.ctx.state.tempExportedVars) {
      for (const name of tempAssignments.keys()) {
        this.ctx.state.tempExportedVars.delete(name);
      }
    }

    // Pop tempEnvBindings from the stack
    if (tempAssignments.size > 0 && this.ctx.state.tempEnvBindings) {
      this.ctx.state.tempEnvBindings.pop();
    }

    // Include any stderr from expansion errors
    if (this.ctx.state.expansionStderr) {
      cmdResult = {
        ...cmdResult,
        stderr: this.ctx.state.expansionStderr + cmdResult.stderr,
      };
      this.ctx.state.expansionStderr = "";
    }

    return cmdResult;
  }

  private async runCommand(
    commandName: string,
    args: string[],
    quotedArgs: boolean[],
    stdin: string,
    skipFunctions = false,
    useDefaultPath = false,
    stdinSourceFd = -1,
    stdinRedirected = false,
  ): Promise<ExecResult> {
    const dispatchCtx: BuiltinDispatchContext = {
      ctx: this.ctx,
      runCommand: (name, a, qa, s, sf, udp, ssf, sr) =>
        this.runCommand(name, a, qa, s, sf, udp, ssf, sr),
      buildExportedEnv: () => this.buildExportedEnv(),
    };

    // Try builtin dispatch first
    const builtinResult = await dispatchBuiltin(
      dispatchCtx,
      commandName,
      args,
      quotedArgs,
      stdin,
      skipFunctions,
      useDefaultPath,
      stdinSourceFd,
      stdinRedirected,
    );

    if (builtinResult !== null)
      return builtinResult.internalProducerCommand === undefined
        ? { ...builtinResult, internalProducerCommand: commandName }
        : builtinResult;

    // Handle external command
    const externalResult = await executeExternalCommand(
      dispatchCtx,
      commandName,
      args,
      stdin,
      useDefaultPath,
      stdinRedirected,
    );
    return { ...externalResult, internalProducerCommand: commandName };
  }

  // Alias expansion state
  private aliasExpansionStack: Set<string> = new Set();

  private expandAlias(node: SimpleCommandNode): SimpleCommandNode {
    return expandAliasHelper(
      { env: this.ctx.state.env, limits: this.ctx.limits },
      node,
      this.aliasExpansionStack,
    );
  }

  async findCommandInPath(commandName: string): Promise<string[]> {
    return findCommandInPathHelper(this.ctx, commandName);
  }

  private async executeSubshell(
    node: SubshellNode,
    stdin = "",
    stdinOwned = false,
  ): Promise<ExecResult> {
    return executeSubshellHelper(
      this.ctx,
      node,
      stdin,
      (stmt) => this.executeStatement(stmt),
      stdinOwned,
    );
  }

  private async executeGroup(
    node: GroupNode,
    stdin = "",
    stdinOwned = false,
  ): Promise<ExecResult> {
    return executeGroupHelper(
      this.ctx,
      node,
      stdin,
      (stmt) => this.executeStatement(stmt),
      stdinOwned,
    );
  }

  private async executeArithmeticCommand(
    node: ArithmeticCommandNode,
  ): Promise<ExecResult> {
    // Update currentLine for $LINENO
    if (node.line !== undefined) {
      this.ctx.state.currentLine = node.line;
    }

    return withPreparedRedirections(
      this.ctx,
      node.redirections,
      "",
      async () => {
        try {
          const value = await calculate(this.ctx, node.expression);
          let bodyResult = testResult(value !== 0n);
          if (this.ctx.state.expansionStderr) {
            bodyResult = {
              ...bodyResult,
              stderr: this.ctx.state.expansionStderr + bodyResult.stderr,
            };
            this.ctx.state.expansionStderr = "";
          }
          return bodyResult;
        } catch (error) {
          if (!(error instanceof ArithmeticError)) throw error;
          return failure(`bash: ((: ${error.message}\n`);
        }
      },
    );
  }

  private async executeConditionalCommand(
    node: ConditionalCommandNode,
  ): Promise<ExecResult> {
    // Update currentLine for error messages
    if (node.line !== undefined) {
      this.ctx.state.currentLine = node.line;
    }

    return withPreparedRedirections(
      this.ctx,
      node.redirections,
      "",
      async () => {
        try {
          const condResult = await evaluateConditional(
            this.ctx,
            node.expression,
          );
          let bodyResult = testResult(condResult);
          if (this.ctx.state.expansionStderr) {
            bodyResult = {
              ...bodyResult,
              stderr: this.ctx.state.expansionStderr + bodyResult.stderr,
            };
            this.ctx.state.expansionStderr = "";
          }
          return bodyResult;
        } catch (error) {
          if (error instanceof ExecutionLimitError) throw error;
          if (error instanceof ArithmeticError) {
            return failure(`bash: [[: ${error.message}\n`);
          }
          return failure(
            `bash: conditional expression: ${(error as Error).message}\n`,
            2,
          );
        }
      },
    );
  }
}
