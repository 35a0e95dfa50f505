import { rethrowFatalExecutionError } from "../../fatal-execution-error.js";
import { decodeBytesToUtf8 } from "../../encoding.js";
import { ExecutionLimitError } from "../../interpreter/errors.js";
import { getErrorReason } from "../../interpreter/helpers/errors.js";
import type { ExecutionLimits } from "../../limits.js";
import {
  assertDefenseContext,
  awaitWithDefenseContext,
} from "../../security/defense-context.js";
import { SecurityViolationError } from "../../security/defense-in-depth-box.js";
import type {
  ExecResult,
  FeatureCoverageWriter,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { splitOptions } from "../../utils/split-options.js";
import { hasHelpFlag, showHelp, unknownOption } from "../help.js";
import { inputPieces, PieceOutput } from "../pieces.js";
import {
  createInitialState,
  type ExecuteContext,
  executeCommands,
} from "./executor.js";
import { parseMultipleScripts } from "./parser.js";
import type {
  RangeState,
  SedCommand,
  SedExecutionLimits,
  SedState,
} from "./types.js";

const sedHelp = {
  name: "sed",
  summary: "stream editor for filtering and transforming text",
  usage: "sed [OPTION]... {script} [input-file]...",
  options: [
    "-n, --quiet, --silent  suppress automatic printing of pattern space",
    "-e script              add the script to commands to be executed",
    "-f script-file         read script from file",
    "-i, --in-place         edit files in place",
    "-E, -r, --regexp-extended  use extended regular expressions",
    "    --help             display this help and exit",
  ],
  description: `Commands:
  s/regexp/replacement/[flags]  substitute
  d                             delete pattern space
  p                             print pattern space
  a\\ text                       append text after line
  i\\ text                       insert text before line
  c\\ text                       change (replace) line with text
  h                             copy pattern space to hold space
  H                             append pattern space to hold space
  g                             copy hold space to pattern space
  G                             append hold space to pattern space
  x                             exchange pattern and hold spaces
  n                             read next line into pattern space
  N                             append next line to pattern space
  y/source/dest/                transliterate characters
  =                             print line number
  l                             list pattern space (escape special chars)
  b [label]                     branch to label
  t [label]                     branch on substitution
  T [label]                     branch if no substitution
  :label                        define label
  q                             quit
  Q                             quit without printing

Addresses:
  N                             line number
  $                             last line
  /regexp/                      lines matching regexp
  N,M                           range from line N to M
  first~step                    every step-th line starting at first`,
};

interface ProcessContentOptions {
  limits?: Required<ExecutionLimits>;
  takeTurn?: RuntimeCommandContext["takeTurn"];
  filename?: string;
  fs?: RuntimeCommandContext["fs"];
  cwd?: string;
  coverage?: FeatureCoverageWriter;
  requireDefenseContext?: boolean;
  /** Receives output before the end of input; the rest is in the result. */
  print?: (output: string) => Promise<void>;
}

/**
 * Number of lines to read ahead of the current one: for `$`, and for commands that read the next line.
 * With loops, it is unlimited.
 */
function linesAhead(commands: SedCommand[]): number {
  const script = JSON.stringify(commands);
  const count = (part: string): number => script.split(part).length - 1;
  const reading = count('"type":"next"') + count('"type":"nextAppend"');
  const isLooping =
    /"type":"(branch|branchOnSubst|branchOnNoSubst|deleteFirstLine)"/.test(
      script,
    );
  if (reading > 0 && isLooping) return Number.POSITIVE_INFINITY;
  return reading + (count('"$"') > 0 ? 1 : 0);
}

/** @param input  pieces of whole lines */
async function processContent(
  input: Iterable<string> | AsyncIterable<string>,
  commands: SedCommand[],
  silent: boolean,
  options: ProcessContentOptions = {},
): Promise<{ output: string; exitCode?: number; errorMessage?: string }> {
  const { limits, filename, fs, cwd, coverage, requireDefenseContext } =
    options;
  assertDefenseContext(requireDefenseContext, "sed", "processing entry");
  const withDefenseContext = <T>(
    phase: string,
    op: () => Promise<T>,
  ): Promise<T> =>
    awaitWithDefenseContext(requireDefenseContext, "sed", phase, op);

  // Track if input ended with newline - needed for preserving trailing newline behavior
  let inputEndsWithNewline = true;
  const lines: string[] = [];
  const pieces = piecesOf(input);
  const ahead = linesAhead(commands);
  let hasEnded = false;
  /** Reads up to this line and the lines that sed needs ahead of it. */
  const readTo = async (lineIndex: number): Promise<void> => {
    while (!hasEnded && lines.length <= lineIndex + ahead) {
      if (inputEndsWithNewline && options.print) {
        await options.print(output);
        output = "";
      }
      const { value, done } = await pieces.next();
      if (done) {
        hasEnded = true;
        return;
      }
      if (value === "") continue;
      inputEndsWithNewline = value.endsWith("\n");
      const more = value.split("\n");
      if (inputEndsWithNewline) more.pop();
      for (const line of more) lines.push(line);
    }
  };

  let output = "";
  let exitCode: number | undefined;
  // Track if the last output came from auto-print (to determine trailing newline behavior)
  // Only auto-print should have its trailing newline stripped when input has no trailing newline
  let lastOutputWasAutoPrint = false;

  // Extract max output size from limits
  const maxOutputSize = limits?.maxStringLength ?? 0;
  const appendOutput = (text: string): void => {
    output += text;
    if (maxOutputSize > 0 && output.length > maxOutputSize) {
      throw new ExecutionLimitError(
        `sed: output size limit exceeded (${maxOutputSize} bytes)`,
        "string_length",
      );
    }
  };

  // Persistent state across all lines
  let holdSpace = "";
  let lastPattern: string | undefined;
  const rangeStates = new Map<string, RangeState>();

  // For file I/O: track line positions for R command, accumulate writes
  const fileLineCache = new Map<string, string[]>();
  const fileLinePositions = new Map<string, number>();
  const fileWrites = new Map<string, string>();

  // Convert to SedExecutionLimits format
  const sedLimits: SedExecutionLimits | undefined = limits
    ? {
        maxIterations: limits.maxSedIterations,
        maxStringLength: maxOutputSize,
      }
    : undefined;

  for (let lineIndex = 0; ; lineIndex++) {
    await readTo(lineIndex);
    if (lineIndex >= lines.length) break;
    const totalLines = hasEnded ? lines.length : Number.MAX_SAFE_INTEGER;
    const state: SedState = {
      ...createInitialState(totalLines, filename, rangeStates),
      patternSpace: lines[lineIndex],
      holdSpace: holdSpace,
      lastPattern: lastPattern,
      lineNumber: lineIndex + 1,
      totalLines,
      substitutionMade: false, // Reset for each new line (T command behavior)
      coverage,
    };

    // Create execution context for N command
    const ctx: ExecuteContext = {
      lines,
      currentLineIndex: lineIndex,
    };

    // Execute commands with support for D command cycle restart
    // Reset lines consumed counter for this cycle
    state.linesConsumedInCycle = 0;
    do {
      state.restartCycle = false;
      state.pendingFileReads = [];
      state.pendingFileWrites = [];

      // Execute commands - lines consumed are tracked in state.linesConsumedInCycle
      for (const _ of executeCommands(commands, state, ctx, sedLimits)) {
        const turn = options.takeTurn?.();
        if (turn) await turn;
      }
      await options.takeTurn?.();

      // Process pending file reads
      if (fs && cwd) {
        for (const read of state.pendingFileReads) {
          const filePath = fs.resolvePath(cwd, read.filename);
          try {
            if (read.wholeFile) {
              // r command - read entire file, append after current line
              const fileContent = await withDefenseContext(
                "read command file",
                () => fs.readFile(filePath),
              );
              state.appendBuffer.push(fileContent.replace(/\n$/, ""));
            } else {
              // R command - read one line from file
              if (!fileLineCache.has(filePath)) {
                const fileContent = await withDefenseContext(
                  "read command file line cache",
                  () => fs.readFile(filePath),
                );
                fileLineCache.set(filePath, fileContent.split("\n"));
                fileLinePositions.set(filePath, 0);
              }
              const fileLines = fileLineCache.get(filePath);
              const pos = fileLinePositions.get(filePath);
              if (fileLines && pos !== undefined && pos < fileLines.length) {
                state.appendBuffer.push(fileLines[pos]);
                fileLinePositions.set(filePath, pos + 1);
              }
            }
          } catch (e) {
            if (e instanceof SecurityViolationError) {
              throw e;
            }
            // File not found - silently ignore (matches GNU sed behavior)
          }
        }

        // Accumulate file writes
        for (const write of state.pendingFileWrites) {
          const filePath = fs.resolvePath(cwd, write.filename);
          const existing = fileWrites.get(filePath) || "";
          fileWrites.set(filePath, existing + write.content);
        }
      }
    } while (
      state.restartCycle &&
      !state.deleted &&
      !state.quit &&
      !state.quitSilent
    );

    // Update main line index with total lines consumed during this cycle
    for (let used = 0; used <= state.linesConsumedInCycle; used++) {
      lines[lineIndex + used] = "";
    }
    lineIndex += state.linesConsumedInCycle;

    // Preserve state for next line
    holdSpace = state.holdSpace;
    lastPattern = state.lastPattern;

    // Output from n command (respects silent mode) - must come before other outputs
    if (!silent) {
      for (const ln of state.nCommandOutput) {
        appendOutput(`${ln}\n`);
      }
    }

    // Output line numbers from = command (and l, F commands, p command)
    const hadLineNumberOutput = state.lineNumberOutput.length > 0;
    for (const ln of state.lineNumberOutput) {
      appendOutput(`${ln}\n`);
    }

    // Handle insert commands (marked with __INSERT__ prefix)
    const inserts: string[] = [];
    const appends: string[] = [];
    for (const item of state.appendBuffer) {
      if (item.startsWith("__INSERT__")) {
        inserts.push(item.slice(10));
      } else {
        appends.push(item);
      }
    }

    // Output inserts before the line
    for (const text of inserts) {
      appendOutput(`${text}\n`);
    }

    // Handle output - Q (quitSilent) suppresses the final print
    // Track whether output came from auto-print or explicit print (for trailing newline handling)
    let hadPatternSpaceOutput = false;
    if (!state.deleted && !state.quitSilent) {
      if (silent) {
        if (state.printed) {
          appendOutput(`${state.patternSpace}\n`);
          hadPatternSpaceOutput = true; // Explicit print in silent mode
        }
      } else {
        appendOutput(`${state.patternSpace}\n`);
        hadPatternSpaceOutput = true; // Auto-print in non-silent mode
      }
    } else if (state.changedText !== undefined) {
      // c command: output changed text in place of pattern space
      appendOutput(`${state.changedText}\n`);
      hadPatternSpaceOutput = true;
    }

    // Output appends after the line
    for (const text of appends) {
      appendOutput(`${text}\n`);
    }

    // Track if this line produced output that should have trailing newline stripped
    // This includes: explicit print (lineNumberOutput from p command or /p flag),
    // pattern space output (auto-print or explicit via state.printed), but NOT appends
    const hadOutput = hadLineNumberOutput || hadPatternSpaceOutput;
    lastOutputWasAutoPrint = hadOutput && appends.length === 0;

    // Check for quit commands or errors
    if (state.quit || state.quitSilent) {
      if (state.exitCode !== undefined) {
        exitCode = state.exitCode;
      }
      if (state.errorMessage) {
        // Early exit on error
        return {
          output: "",
          exitCode: exitCode || 1,
          errorMessage: state.errorMessage,
        };
      }
      break;
    }
  }

  // Flush all accumulated file writes at end
  if (fs && cwd) {
    for (const [filePath, fileContent] of fileWrites) {
      try {
        await withDefenseContext("flush pending file writes", () =>
          fs.writeFile(filePath, fileContent),
        );
      } catch (e) {
        if (e instanceof SecurityViolationError) {
          throw e;
        }
        // Write error - silently ignore for now
      }
    }
  }

  // If input didn't end with newline, strip trailing newline from output
  // BUT only if the last output was from auto-print (non-silent mode, no explicit prints/appends)
  if (
    !inputEndsWithNewline &&
    lastOutputWasAutoPrint &&
    output.endsWith("\n")
  ) {
    output = output.slice(0, -1);
  }

  return { output, exitCode };
}

async function* piecesOf(
  input: Iterable<string> | AsyncIterable<string>,
): AsyncGenerator<string> {
  yield* input;
}

async function* decodedInput(
  ctx: RuntimeCommandContext,
): AsyncGenerator<string> {
  for await (const piece of inputPieces(ctx)) yield decodeBytesToUtf8(piece);
}

export const sedCommand: RuntimeCommand = {
  name: "sed",
  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    assertDefenseContext(ctx.requireDefenseContext, "sed", "execution entry");
    const withDefenseContext = <T>(
      phase: string,
      op: () => Promise<T>,
    ): Promise<T> =>
      awaitWithDefenseContext(ctx.requireDefenseContext, "sed", phase, op);

    if (hasHelpFlag(args)) {
      return showHelp(sedHelp);
    }

    const scripts: string[] = [];
    const scriptFiles: string[] = [];
    let silent = false;
    let inPlace = false;
    let backupSuffix = "";
    let extendedRegex = false;
    let unbuffered = false;
    const files: string[] = [];

    // Parse arguments
    args = splitOptions(args, {
      valued: "ef",
      attached: "i",
      long: { expression: "e", file: "f", "in-place": "i" },
    });
    for (let i = 0; i < args.length; i++) {
      const arg = args[i];
      if (arg === "-n" || arg === "--quiet" || arg === "--silent") {
        silent = true;
      } else if (arg === "-u" || arg === "--unbuffered") {
        unbuffered = true;
      } else if (arg.startsWith("-i")) {
        inPlace = true;
        backupSuffix = arg.slice(2);
      } else if (arg === "-E" || arg === "-r" || arg === "--regexp-extended") {
        extendedRegex = true;
      } else if (arg === "-e") {
        if (i + 1 < args.length) {
          scripts.push(args[++i]);
        }
      } else if (arg === "-f") {
        if (i + 1 < args.length) {
          scriptFiles.push(args[++i]);
        }
      } else if (arg.startsWith("--")) {
        return unknownOption("sed", arg);
      } else if (arg === "-") {
        // "-" is stdin marker, treat as a file
        files.push(arg);
      } else if (arg.startsWith("-") && arg.length > 1) {
        return unknownOption("sed", arg);
      } else if (
        !arg.startsWith("-") &&
        scripts.length === 0 &&
        scriptFiles.length === 0
      ) {
        scripts.push(arg);
      } else if (!arg.startsWith("-")) {
        files.push(arg);
      }
    }

    // Read scripts from -f files
    for (const scriptFile of scriptFiles) {
      const scriptPath = ctx.fs.resolvePath(ctx.cwd, scriptFile);
      try {
        const scriptContent = await withDefenseContext("script file read", () =>
          ctx.fs.readFile(scriptPath),
        );
        // Split by newlines and add each line as a separate script
        for (const line of scriptContent.split("\n")) {
          const trimmed = line.trim();
          if (trimmed && !trimmed.startsWith("#")) {
            scripts.push(trimmed);
          }
        }
      } catch (e) {
        if (e instanceof SecurityViolationError) {
          throw e;
        }
        return {
          stdout: "",
          stderr: `sed: couldn't open file ${scriptFile}: No such file or directory\n`,
          exitCode: 1,
        };
      }
    }

    if (scripts.length === 0) {
      return {
        stdout: "",
        stderr: "sed: no script specified\n",
        exitCode: 1,
      };
    }

    // Parse all scripts
    const { commands, error, silentMode } = parseMultipleScripts(
      scripts,
      extendedRegex,
      ctx.limits,
    );
    if (error) {
      return {
        stdout: "",
        stderr: `sed: ${error}\n`,
        exitCode: 1,
      };
    }

    // Note: empty script (no commands) is valid in sed - just passes through input

    // Enable silent mode from -n flag or #n comment
    const effectiveSilent = !!(silent || silentMode);

    // Handle in-place editing - check this first because -i requires files
    if (inPlace) {
      // -i requires at least one file argument
      if (files.length === 0) {
        return {
          stdout: "",
          stderr: "sed: -i requires at least one file argument\n",
          exitCode: 1,
        };
      }
      for (const file of files) {
        // Skip "-" for in-place editing (can't edit stdin in-place)
        if (file === "-") {
          continue;
        }
        const filePath = ctx.fs.resolvePath(ctx.cwd, file);
        try {
          const fileContent = await withDefenseContext(
            "in-place input read",
            () => ctx.fs.readFile(filePath),
          );
          const result = await withDefenseContext("in-place processing", () =>
            processContent([fileContent], commands, effectiveSilent, {
              limits: ctx.limits,
              takeTurn: ctx.takeTurn,
              filename: file,
              fs: ctx.fs,
              cwd: ctx.cwd,
              coverage: ctx.coverage,
              requireDefenseContext: ctx.requireDefenseContext,
            }),
          );
          if (result.errorMessage) {
            return {
              stdout: "",
              stderr: `${result.errorMessage}\n`,
              exitCode: result.exitCode ?? 1,
            };
          }
          if (backupSuffix !== "")
            await ctx.fs.writeFile(filePath + backupSuffix, fileContent);
          await withDefenseContext("in-place output write", () =>
            ctx.fs.writeFile(filePath, result.output),
          );
        } catch (e) {
          if (e instanceof SecurityViolationError) {
            throw e;
          }
          rethrowFatalExecutionError(e);
          return {
            stdout: "",
            stderr: `sed: ${file}: ${getErrorReason(e)}\n`,
            exitCode: 1,
          };
        }
      }
      return { stdout: "", stderr: "", exitCode: 0 };
    }

    let content = "";

    // Read from files or stdin. sed runs regex over text — decode bytes to
    // UTF-8 so multibyte sequences match as single chars rather than several
    // latin1 bytes.
    if (files.length === 0) {
      const printed = new PieceOutput(ctx);
      try {
        const result = await withDefenseContext("stdin processing", () =>
          processContent(decodedInput(ctx), commands, effectiveSilent, {
            print: (output) => printed.print(output, unbuffered),
            limits: ctx.limits,
            takeTurn: ctx.takeTurn,
            fs: ctx.fs,
            cwd: ctx.cwd,
            coverage: ctx.coverage,
            requireDefenseContext: ctx.requireDefenseContext,
          }),
        );
        await printed.print(result.output);
        return printed.result(
          result.exitCode ?? 0,
          result.errorMessage ? `${result.errorMessage}\n` : "",
        );
      } catch (e) {
        if (e instanceof SecurityViolationError) {
          throw e;
        }
        rethrowFatalExecutionError(e);
        throw e;
      }
    }

    // Read all files and process
    // Support "-" as stdin marker
    let stdinConsumed = false;
    for (const file of files) {
      let fileContent: string;
      if (file === "-") {
        // "-" means read from stdin (can only be consumed once)
        if (stdinConsumed) {
          fileContent = "";
        } else {
          fileContent = decodeBytesToUtf8(ctx.stdin);
          stdinConsumed = true;
        }
      } else {
        const filePath = ctx.fs.resolvePath(ctx.cwd, file);
        try {
          fileContent = await withDefenseContext("input file read", () =>
            ctx.fs.readFile(filePath),
          );
        } catch (e) {
          if (e instanceof SecurityViolationError) {
            throw e;
          }
          rethrowFatalExecutionError(e);
          return {
            stdout: "",
            stderr: `sed: ${file}: No such file or directory\n`,
            exitCode: 1,
          };
        }
      }
      // When concatenating files, ensure previous content ends with newline
      // (unless this is the first file, previous content is empty, or new content is empty)
      if (
        content.length > 0 &&
        fileContent.length > 0 &&
        !content.endsWith("\n")
      ) {
        content += "\n";
      }
      content += fileContent;
    }

    try {
      const result = await withDefenseContext("final processing", () =>
        processContent([content], commands, effectiveSilent, {
          limits: ctx.limits,
          takeTurn: ctx.takeTurn,
          filename: files.length === 1 ? files[0] : undefined,
          fs: ctx.fs,
          cwd: ctx.cwd,
          coverage: ctx.coverage,
          requireDefenseContext: ctx.requireDefenseContext,
        }),
      );
      return {
        stdout: result.output,
        stderr: result.errorMessage ? `${result.errorMessage}\n` : "",
        exitCode: result.exitCode ?? 0,
      };
    } catch (e) {
      if (e instanceof SecurityViolationError) {
        throw e;
      }
      rethrowFatalExecutionError(e);
      throw e;
    }
  },
};
