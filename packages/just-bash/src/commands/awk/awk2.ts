/**
 * AWK RuntimeCommand - New AST-based Implementation
 *
 * This is the new implementation using proper lexer/parser/interpreter architecture.
 */

import { decodeBytesToUtf8, decodedTextFromResult } from "../../encoding.js";
import { rethrowFatalExecutionError } from "../../fatal-execution-error.js";
import {
  ExecutionAbortedError,
  ExecutionLimitError,
} from "../../interpreter/errors.js";
import { createUserRegex } from "../../regex/index.js";
import {
  assertDefenseContext,
  awaitWithDefenseContext,
} from "../../security/defense-context.js";
import { SecurityViolationError } from "../../security/defense-in-depth-box.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { hasHelpFlag, showHelp, unknownOption } from "../help.js";
import { inputPieces, PieceOutput } from "../pieces.js";
import type { AwkProgram } from "./ast.js";
import {
  type AwkFileSystem,
  AwkInterpreter,
  createRuntimeContext,
} from "./interpreter/index.js";
import { closeChannel } from "./interpreter/channels.js";
import { type AwkRuntimeContext, nextLine } from "./interpreter/context.js";
import { fromInput, toAwkString } from "./interpreter/type-coercion.js";
import {
  fillArray,
  setArrayElement,
  setVariable,
} from "./interpreter/variables.js";
import { AwkParser } from "./parser2.js";

const awkHelp = {
  name: "awk",
  summary: "pattern scanning and text processing language",
  usage: "awk [OPTIONS] 'PROGRAM' [FILE...]",
  options: [
    "-F FS      use FS as field separator",
    "-f FILE    read the program from FILE",
    "-v VAR=VAL assign VAL to variable VAR",
    "    --help display this help and exit",
  ],
};

export const awkCommand2: RuntimeCommand = {
  name: "awk",

  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    assertDefenseContext(ctx.requireDefenseContext, "awk", "execution entry");
    const withDefenseContext = <T>(
      phase: string,
      op: () => Promise<T>,
    ): Promise<T> =>
      awaitWithDefenseContext(ctx.requireDefenseContext, "awk", phase, op);

    if (hasHelpFlag(args)) {
      return showHelp(awkHelp);
    }

    const assignments: string[] = [];
    const sources: string[] = [];
    const files = [...args];
    while (/^-./.test(files[0] ?? "")) {
      const arg = files.shift() ?? "";
      if (arg === "--") break;
      if (!"Fvf".includes(arg[1]))
        return unknownOption("awk", arg[1] === "-" ? arg : arg.slice(0, 2));
      const value = arg.slice(2) || files.shift();
      if (value === undefined)
        return failure(`option requires an argument -- '${arg[1]}'`, 2);
      if (arg[1] === "F") assignments.push(`FS=${value}`);
      else if (arg[1] === "f") {
        const source = await readFile(ctx, value);
        if (source === undefined)
          return failure(cannotOpen("source file", value), 2);
        sources.push(source);
      } else if (ASSIGNMENT.test(value)) assignments.push(value);
      else
        return failure(
          `\`${value}' argument to \`-v' not in \`var=value' form`,
          2,
        );
    }

    const program = sources.length > 0 ? sources.join("\n") : files.shift();
    if (program === undefined) return failure("missing program", 1);

    // Parse program
    const parser = new AwkParser({
      maxSourceLength: ctx.limits.maxStringLength,
      maxTokens: ctx.limits.maxAwkParserTokens,
      maxDepth: ctx.limits.maxAwkParserDepth,
      maxOperations: ctx.limits.maxAwkParserOperations,
    });
    let ast: AwkProgram;
    try {
      ast = parser.parse(program);
    } catch (e) {
      rethrowFatalExecutionError(e);
      const msg = e instanceof Error ? e.message : String(e);
      return { stdout: "", stderr: `awk: ${msg}\n`, exitCode: 1 };
    }

    // Create filesystem adapter with appendFile support
    const awkFs: AwkFileSystem = {
      readFile: ctx.fs.readFile.bind(ctx.fs),
      writeFile: ctx.fs.writeFile.bind(ctx.fs),
      appendFile: async (path: string, content: string) => {
        // Append by reading existing content and writing back
        try {
          const existing = await withDefenseContext("appendFile read", () =>
            ctx.fs.readFile(path),
          );
          await withDefenseContext("appendFile write", () =>
            ctx.fs.writeFile(path, existing + content),
          );
        } catch (e) {
          if (e instanceof SecurityViolationError) {
            throw e;
          }
          // File doesn't exist, just write
          await withDefenseContext("appendFile create", () =>
            ctx.fs.writeFile(path, content),
          );
        }
      },
      resolvePath: ctx.fs.resolvePath.bind(ctx.fs),
    };

    // Create runtime context
    const printed = new PieceOutput(ctx);
    let stderr = "";
    const flush = async (isUrgent = false): Promise<void> => {
      const { output } = runtimeCtx;
      runtimeCtx.output = "";
      await printed.print(output, isUrgent);
    };
    const printError = async (text: string): Promise<void> => {
      if (text === "") return;
      await flush(true);
      if (ctx.stderr) ctx.stderr.write(text);
      else stderr += text;
    };
    const execFn = ctx.exec;
    const runtimeCtx = createRuntimeContext({
      now: ctx.now,
      maxIterations: ctx.limits.maxAwkIterations,
      maxOutputSize: Math.min(
        ctx.limits.maxStringLength,
        ctx.limits.maxOutputSize,
      ),
      maxArrayElements: ctx.limits.maxArrayElements,
      fs: awkFs,
      cwd: ctx.cwd,
      // Wrap ctx.exec to match the expected signature for command pipe getline
      exec: execFn
        ? async (cmd, stdin) => {
            await flush();
            const result = await execFn(cmd, {
              cwd: ctx.cwd,
              signal: ctx.signal,
              stdin,
            });
            await printError(result.stderr);
            return {
              stdout: decodedTextFromResult(result),
              exitCode: result.exitCode,
            };
          }
        : undefined,
      coverage: ctx.coverage,
      requireDefenseContext: ctx.requireDefenseContext,
    });
    runtimeCtx.printError = printError;
    runtimeCtx.takeTurn = () => ctx.takeTurn?.()?.then(() => flush());
    Object.assign(runtimeCtx.vars, {
      RS: "\n",
      CONVFMT: "%.6g",
      ARGC: files.length + 1,
    });
    fillArray(runtimeCtx, "ARGV", ["awk", ...files].map(fromInput), 0);
    for (const [name, value] of Object.entries(ctx.exportedEnv ?? {})) {
      setArrayElement(runtimeCtx, "ENVIRON", name, fromInput(value));
    }
    const batches = readInput(ctx, runtimeCtx);
    runtimeCtx.readMore = async () => {
      await flush();
      const { value, done } = await batches.next();
      runtimeCtx.lines = done ? [] : value;
      runtimeCtx.lineIndex = -1;
      return !done;
    };

    // Create interpreter
    const interp = new AwkInterpreter(runtimeCtx);
    interp.execute(ast);

    // A program with only BEGIN blocks reads no input
    const readsInput = ast.rules.some((rule) => rule.pattern?.type !== "begin");

    try {
      for (const assignment of assignments) assign(runtimeCtx, assignment);
      await interp.executeBegin();
      while (readsInput && !runtimeCtx.shouldExit) {
        if (runtimeCtx.shouldNextFile) runtimeCtx.lines = [];
        const line = await nextLine(runtimeCtx);
        if (line === undefined) break;
        await interp.executeLine(line);
      }

      // Execute END blocks (always run, even after exit - AWK semantics)
      await interp.executeEnd();
      for (const command of runtimeCtx.outputPipes.keys())
        await closeChannel(runtimeCtx, command);

      await flush();
      return printed.result(interp.getExitCode() & 255, stderr);
    } catch (e) {
      if (
        e instanceof SecurityViolationError ||
        e instanceof ExecutionAbortedError
      ) {
        throw e;
      }
      // Handle errors during execution
      const msg = e instanceof Error ? e.message : String(e);
      await printed.print(interp.getOutput());
      return e instanceof ExecutionLimitError
        ? printed.result(ExecutionLimitError.EXIT_CODE, `${stderr}${msg}\n`)
        : printed.result(2, `${stderr}awk: ${msg}\n`);
    }
  },
};

const ASSIGNMENT = /^([a-z_]\w*)=(.*)$/is;

function failure(message: string, exitCode: number): ExecResult {
  return { stdout: "", stderr: `awk: ${message}\n`, exitCode };
}

function cannotOpen(kind: string, file: string): string {
  return `fatal: cannot open ${kind} \`${file}' for reading: No such file or directory`;
}

function readFile(
  ctx: RuntimeCommandContext,
  file: string,
): Promise<string | undefined> {
  return ctx.fs
    .readFile(ctx.fs.resolvePath(ctx.cwd, file))
    .catch(() => undefined);
}

function assign(runtime: AwkRuntimeContext, assignment: string): void {
  const [, name, value] = ASSIGNMENT.exec(assignment) ?? [];
  setVariable(runtime, name, fromInput(processEscapes(value)));
}

/** Yields records as they arrive. An operand is a file, `-` for standard input, or an assignment. */
async function* readInput(
  ctx: RuntimeCommandContext,
  runtime: AwkRuntimeContext,
): AsyncGenerator<string[]> {
  const operands = Object.values(runtime.arrays.ARGV)
    .slice(1)
    .map((operand) => toAwkString(operand))
    .filter(Boolean);
  if (operands.every((operand) => ASSIGNMENT.test(operand))) operands.push("-");
  const separator = () => toAwkString(runtime.vars.RS);
  const linesOf = (text: string): string[] => {
    const lines = recordsOf(text, separator());
    return lines.at(-1) === "" ? lines.slice(0, -1) : lines;
  };
  for (const operand of operands) {
    if (ASSIGNMENT.test(operand)) {
      assign(runtime, operand);
      continue;
    }
    runtime.FILENAME = operand;
    runtime.FNR = 0;
    runtime.shouldNextFile = false;
    if (operand !== "-" && operand !== "/dev/stdin") {
      const text = await readFile(ctx, operand);
      if (text === undefined) throw new Error(cannotOpen("file", operand));
      yield linesOf(text);
      continue;
    }
    const pieces = inputPieces(ctx);
    for await (const piece of pieces) {
      let text = decodeBytesToUtf8(piece);
      // A piece of input ends at a newline; records with other separators may continue in the next
      // piece
      if (separator() !== "\n") {
        for await (const more of pieces) text += decodeBytesToUtf8(more);
      }
      yield linesOf(text);
      if (runtime.shouldNextFile) break;
    }
  }
}

/** @param separator  value of RS: a character, a regular expression, or "" for paragraphs */
function recordsOf(content: string, separator: string): string[] {
  if (separator === "") {
    return content.replace(/^\n+|\n+$/g, "").split(/\n{2,}/);
  }
  return separator.length === 1
    ? content.split(separator)
    : createUserRegex(separator).split(content);
}

/** An unknown escape stays as it is, so that `-F '\|'` is a regular expression. */
function processEscapes(str: string): string {
  return str.replace(/\\([0-7]{1,3}|[tnrbfav"\\])/g, (_, code: string) =>
    /\d/.test(code)
      ? String.fromCharCode(parseInt(code, 8))
      : '\t\n\r\b\f\x07\v"\\'['tnrbfav"\\'.indexOf(code)],
  );
}
