/**
 * Shared utilities for head and tail commands.
 */

import { hasEnough } from "../../interpreter/endless-files.js";
import { BoundedStringBuilder } from "../../bounded-builder.js";
import {
  encodeUtf8ToBytes,
  latin1FromBytes,
  readBytesFrom,
} from "../../encoding.js";
import { rethrowFatalExecutionError } from "../../fatal-execution-error.js";
import { ExecutionLimitError } from "../../interpreter/errors.js";
import type { ExecResult, RuntimeCommandContext } from "../../types.js";
import { unknownOption } from "../help.js";

export interface HeadTailOptions {
  lines: number;
  bytes: number | null;
  quiet: boolean;
  verbose: boolean;
  files: string[];
  /** tail-specific: start from line N instead of last N lines */
  fromLine?: boolean;
}

export type HeadTailParseResult =
  | { ok: true; options: HeadTailOptions }
  | { ok: false; error: ExecResult };

/** `512`, `4K`, `1MiB`; `MB` is a power of ten. */
function parseCount(text: string): number {
  const [, digits, unit = " ", suffix] =
    /^([-+]?\d+)(?:([bkKmMGT])(iB|B)?)?$/.exec(text) ?? [];
  if (unit === "b") return Number(digits) * 512;
  const base = suffix === "B" ? 1000 : 1024;
  return Number(digits) * base ** " KMGT".indexOf(unit.toUpperCase());
}

/**
 * Parse head/tail command arguments.
 * Both commands share most options, with tail having additional +N syntax.
 */
export function parseHeadTailArgs(
  args: string[],
  cmdName: "head" | "tail",
): HeadTailParseResult {
  let lines = 10;
  let bytes: number | null = null;
  let quiet = false;
  let verbose = false;
  let fromLine = false;
  const files: string[] = [];

  for (let i = 0; i < args.length; i++) {
    const arg = args[i];

    if (arg === "-n" && i + 1 < args.length) {
      const nextArg = args[++i];
      // tail supports +N syntax
      if (cmdName === "tail" && nextArg.startsWith("+")) {
        fromLine = true;
        lines = parseCount(nextArg.slice(1));
      } else {
        lines = parseCount(nextArg);
      }
    } else if (cmdName === "tail" && arg.startsWith("-n+")) {
      fromLine = true;
      lines = parseCount(arg.slice(3));
    } else if (arg.startsWith("-n")) {
      lines = parseCount(arg.slice(2));
    } else if (arg === "-c" && i + 1 < args.length) {
      bytes = parseCount(args[++i]);
    } else if (arg.startsWith("-c")) {
      bytes = parseCount(arg.slice(2));
    } else if (arg.startsWith("--bytes=")) {
      bytes = parseCount(arg.slice(8));
    } else if (arg.startsWith("--lines=")) {
      lines = parseCount(arg.slice(8));
    } else if (arg === "-q" || arg === "--quiet" || arg === "--silent") {
      quiet = true;
    } else if (arg === "-v" || arg === "--verbose") {
      verbose = true;
    } else if (arg.match(/^-\d+$/)) {
      lines = parseCount(arg.slice(1));
    } else if (arg.startsWith("--")) {
      return { ok: false, error: unknownOption(cmdName, arg) };
    } else if (arg.startsWith("-") && arg !== "-") {
      return { ok: false, error: unknownOption(cmdName, arg) };
    } else {
      files.push(arg);
    }
  }

  // `head -n -2` prints all but the last two lines; tail ignores the sign
  const isTail = cmdName === "tail";
  if (isTail) {
    lines = Math.abs(lines);
    if (bytes !== null) bytes = Math.abs(bytes);
  }

  // Validate bytes
  if (bytes !== null && (Number.isNaN(bytes) || (bytes < 0 && isTail))) {
    return {
      ok: false,
      error: {
        stdout: "",
        stderr: `${cmdName}: invalid number of bytes\n`,
        exitCode: 1,
      },
    };
  }

  // Validate lines
  if (Number.isNaN(lines) || (lines < 0 && isTail)) {
    return {
      ok: false,
      error: {
        stdout: "",
        stderr: `${cmdName}: invalid number of lines\n`,
        exitCode: 1,
      },
    };
  }

  return {
    ok: true,
    options: { lines, bytes, quiet, verbose, files, fromLine },
  };
}

/**
 * Process files for head/tail commands.
 * Handles stdin, multiple files, headers, and error handling.
 */
export async function processHeadTailFiles(
  ctx: RuntimeCommandContext,
  options: HeadTailOptions,
  cmdName: "head" | "tail",
  contentProcessor: (content: string) => string,
): Promise<ExecResult> {
  const { quiet, verbose, files } = options;
  if (files.length > ctx.limits.maxArrayElements) {
    throw new ExecutionLimitError(
      `${cmdName}: file operand limit exceeded (${ctx.limits.maxArrayElements})`,
      "array_elements",
    );
  }

  // If no files, read from stdin. head/tail are byte-clean: `\n` splits and
  // `-c` byte slices are byte-safe over the latin1 view, and the output is
  // marked binary so the pipeline glue / redirects don't UTF-8 re-encode it.
  if (files.length === 0) {
    return {
      stdout: contentProcessor(latin1FromBytes(ctx.stdin)),
      stderr: "",
      exitCode: 0,
      stdoutEncoding: "binary",
    };
  }

  const maxBytes = Math.min(
    ctx.limits.maxOutputSize,
    ctx.limits.maxStringLength,
  );
  const stdout = new BoundedStringBuilder(maxBytes, cmdName);
  const stderr = new BoundedStringBuilder(maxBytes, cmdName);
  let exitCode = 0;
  let aggregateInput = 0;

  // Determine whether to show headers
  // -v always shows, -q never shows, default shows for multiple files
  const showHeaders = verbose || (!quiet && files.length > 1);

  let filesProcessed = 0;
  for (let i = 0; i < files.length; i++) {
    const file = files[i];

    try {
      const filePath = ctx.fs.resolvePath(ctx.cwd, file);
      const stat = await ctx.fs.stat(filePath);
      const isEndless = ctx.fs.isEndless?.(filePath) === true;
      if (!isEndless && stat.size > ctx.limits.maxInputBytes - aggregateInput) {
        throw new ExecutionLimitError(
          `${cmdName}: aggregate input size limit exceeded (${ctx.limits.maxInputBytes} bytes)`,
          "string_length",
        );
      }
      // Read the raw bytes (latin1 view) rather than `fs.readFile`'s UTF-8
      // decode: `-c` byte counts and binary content must round-trip exactly.
      // Matches the stdin path above and `cat`'s byte-clean behaviour.
      const content = latin1FromBytes(await readBytesFrom(ctx.fs, filePath));
      if (content.length > ctx.limits.maxInputBytes - aggregateInput) {
        throw new ExecutionLimitError(
          `${cmdName}: aggregate input size limit exceeded (${ctx.limits.maxInputBytes} bytes)`,
          "string_length",
        );
      }
      aggregateInput += content.length;
      ctx.executionScope?.consumeInput(content.length, cmdName);

      // Show header if needed - only after we know the file exists.
      // The whole result is marked binary, so the redirect/pipe glue writes
      // each char of `stdout` as one latin1 byte. The header text (which
      // includes the filename) is JS Unicode, so UTF-8 encode it to its
      // byte-shaped form first; otherwise a non-ASCII filename like
      // `café.txt` would be written as latin1 (`é` -> 0xE9) instead of
      // UTF-8 (`é` -> 0xC3 0xA9), corrupting the header on redirect.
      if (showHeaders) {
        if (filesProcessed > 0) stdout.append("\n");
        stdout.append(latin1FromBytes(encodeUtf8ToBytes(`==> ${file} <==\n`)));
      }
      const part = contentProcessor(content);
      if (isEndless && cmdName === "head" && (options.bytes ?? 0) > 0) {
        const bytes = Math.min(options.bytes ?? 0, maxBytes + 1);
        stdout.append(part.padEnd(bytes, part));
        hasEnough(ctx);
      } else {
        stdout.append(part);
        const isPart = part.length < content.length && options.lines >= 0;
        if (cmdName === "head" && isPart) hasEnough(ctx);
      }
      filesProcessed++;
    } catch (error) {
      rethrowFatalExecutionError(error);
      stderr.append(`${cmdName}: ${file}: No such file or directory\n`);
      exitCode = 1;
    }
  }

  return {
    stdout: stdout.build(),
    stderr: stderr.build(),
    exitCode,
    stdoutEncoding: "binary",
  };
}

/**
 * Get the first N lines or bytes from content.
 */
export function getHead(
  content: string,
  lines: number,
  bytes: number | null,
): string {
  if (bytes !== null) {
    return content.slice(0, bytes);
  }

  if (lines === 0) return "";
  if (lines < 0) {
    const all = content.split(/(?<=\n)/);
    return all.slice(0, lines).join("");
  }

  let pos = 0;
  let lineCount = 0;
  const len = content.length;

  while (pos < len && lineCount < lines) {
    const nextNewline = content.indexOf("\n", pos);
    if (nextNewline === -1) {
      // No more newlines, rest of content is last line
      return content;
    }
    lineCount++;
    pos = nextNewline + 1;
  }

  return pos > 0 ? content.slice(0, pos) : "";
}

/**
 * Get the last N lines or bytes from content.
 */
export function getTail(
  content: string,
  lines: number,
  bytes: number | null,
  fromLine: boolean,
): string {
  if (bytes !== null) {
    if (bytes === 0) return "";
    return content.slice(-bytes);
  }

  const len = content.length;
  if (len === 0) return "";

  // For fromLine (+n), count from start
  if (fromLine) {
    let pos = 0;
    let lineCount = 1;
    while (pos < len && lineCount < lines) {
      const nextNewline = content.indexOf("\n", pos);
      if (nextNewline === -1) return "";
      lineCount++;
      pos = nextNewline + 1;
    }
    return content.slice(pos);
  }

  if (lines === 0) return "";

  // Scan backwards to find last N newlines
  let pos = len - 1;
  if (content[pos] === "\n") pos--;

  let lineCount = 0;
  while (pos >= 0 && lineCount < lines) {
    if (content[pos] === "\n") {
      lineCount++;
      if (lineCount === lines) {
        pos++;
        break;
      }
    }
    pos--;
  }

  if (pos < 0) pos = 0;
  return content.slice(pos);
}
