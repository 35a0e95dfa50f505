/**
 * AWK Runtime Context
 *
 * Holds all state for AWK program execution.
 */

import type { RegexLike } from "../../../regex/index.js";
import type { FeatureCoverageWriter } from "../../../types.js";
import type { AwkFunctionDef } from "../ast.js";
import type { AwkFileSystem, AwkValue } from "./types.js";

const DEFAULT_MAX_ITERATIONS = 10000;
// Keep low to prevent JS stack overflow (each AWK call uses ~10-20 JS stack frames)
const DEFAULT_MAX_RECURSION_DEPTH = 1000;

export interface AwkRuntimeContext {
  // Built-in variables
  FS: string;
  OFS: string;
  ORS: string;
  OFMT: string;
  NR: number;
  NF: number;
  FNR: number;
  FILENAME: string;
  RSTART: number;
  RLENGTH: number;
  SUBSEP: string;

  // Current line data
  fields: AwkValue[];
  line: string;

  // User variables and arrays
  vars: Record<string, AwkValue>;
  arrays: Record<string, Record<string, AwkValue>>;
  // Array aliases for function parameter passing (parameter name → original name)
  arrayAliases: Map<string, string>;

  // User-defined functions (from AST)
  functions: Map<string, AwkFunctionDef>;

  // For getline support (current file)
  lines?: string[];
  lineIndex?: number;
  /** Waits for more lines from a pipe or the next file and stores them in `lines`. @returns false at the end of input */
  readMore?: () => Promise<boolean>;
  /** Internal getline streams, isolated from the AWK variable namespace. */
  getlineCommandStreams: Map<
    string,
    { lines: string[]; index: number; status: number }
  >;
  getlineFileStreams: Map<string, { lines: string[]; index: number }>;
  /** The input so far of each command that the program prints to. */
  outputPipes: Map<string, string>;
  regexes: Map<string, RegexLike>;
  printError?: (text: string) => Promise<void>;
  /** Milliseconds since 1970. */
  now: () => number;

  // Execution limits
  takeTurn?: () => Promise<void> | undefined;
  maxIterations: number;
  maxRecursionDepth: number;
  maxOutputSize: number;
  maxArrayElements: number;
  arrayElementCount: number;
  recordsProcessed: number;
  currentRecursionDepth: number;

  // Control flow
  exitCode: number;
  shouldExit: boolean;
  shouldNext: boolean;
  shouldNextFile: boolean;
  loopBreak: boolean;
  loopContinue: boolean;
  returnValue?: AwkValue;
  hasReturn: boolean;
  inEndBlock: boolean; // Track if we're executing END blocks (for exit behavior)

  // Output buffer (stdout)
  output: string;

  // Filesystem access for getline < file and print > file
  fs?: AwkFileSystem;
  cwd?: string;

  // Track which files have been opened with > (for overwrite-then-append behavior)
  openedFiles: Set<string>;

  // Random function override for testing
  random?: () => number;

  // Exec function for command pipe getline ("cmd" | getline)
  exec?: (
    cmd: string,
    stdin?: string,
  ) => Promise<{ stdout: string; exitCode: number }>;

  // Feature coverage writer for fuzzing instrumentation
  coverage?: FeatureCoverageWriter;

  // Defense context invariant flag propagated from RuntimeCommandContext
  requireDefenseContext?: boolean;
}

/** Reads the next line of the current input. @returns undefined at its end */
export async function nextLine(
  ctx: AwkRuntimeContext,
): Promise<string | undefined> {
  for (;;) {
    const { lines = [], lineIndex = -1 } = ctx;
    if (lineIndex + 1 < lines.length) {
      ctx.lineIndex = lineIndex + 1;
      return lines[lineIndex + 1];
    }
    if (!(await ctx.readMore?.())) return undefined;
  }
}

export interface CreateContextOptions {
  now: () => number;
  maxIterations?: number;
  maxRecursionDepth?: number;
  maxOutputSize?: number;
  maxArrayElements?: number;
  fs?: AwkFileSystem;
  cwd?: string;
  exec?: (
    cmd: string,
    stdin?: string,
  ) => Promise<{ stdout: string; exitCode: number }>;
  coverage?: FeatureCoverageWriter;
  requireDefenseContext?: boolean;
}

export function createRuntimeContext(
  options: CreateContextOptions,
): AwkRuntimeContext {
  const {
    now,
    maxIterations = DEFAULT_MAX_ITERATIONS,
    maxRecursionDepth = DEFAULT_MAX_RECURSION_DEPTH,
    maxOutputSize = 0,
    maxArrayElements = 100_000,
    fs,
    cwd,
    exec,
    coverage,
    requireDefenseContext,
  } = options;

  return {
    FS: " ",
    OFS: " ",
    ORS: "\n",
    OFMT: "%.6g",
    NR: 0,
    NF: 0,
    FNR: 0,
    FILENAME: "",
    RSTART: 0,
    RLENGTH: -1,
    SUBSEP: "\x1c",

    fields: [],
    line: "",

    // Use null-prototype objects to prevent prototype pollution
    // when user-controlled keys like "__proto__" or "constructor" are used
    vars: Object.create(null) as Record<string, AwkValue>,
    arrays: Object.create(null) as Record<string, Record<string, AwkValue>>,
    arrayAliases: new Map(),

    functions: new Map(),
    getlineCommandStreams: new Map(),
    getlineFileStreams: new Map(),

    outputPipes: new Map(),
    regexes: new Map(),
    now,
    maxIterations,
    maxRecursionDepth,
    maxOutputSize,
    maxArrayElements,
    arrayElementCount: 0,
    recordsProcessed: 0,
    currentRecursionDepth: 0,

    exitCode: 0,
    shouldExit: false,
    shouldNext: false,
    shouldNextFile: false,
    loopBreak: false,
    loopContinue: false,
    hasReturn: false,
    inEndBlock: false,

    output: "",
    openedFiles: new Set(),

    fs,
    cwd,
    exec,
    coverage,
    requireDefenseContext,
  };
}
