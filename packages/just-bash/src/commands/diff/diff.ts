/**
 * diff - Compare files line by line
 */

import { diffArrays } from "diff";
import { decodeBytesToUtf8 } from "../../encoding.js";
import { ExecutionLimitError } from "../../interpreter/errors.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { hasHelpFlag, showHelp, unknownOption } from "../help.js";

const diffHelp = {
  name: "diff",
  summary: "compare files line by line",
  usage: "diff [OPTION]... FILES",
  options: [
    "-q, --brief       report only when files differ",
    "-s, --report-identical-files  report when two files are the same",
    "-u, -U NUM, --unified[=NUM]   output NUM (default 3) lines of unified context",
    "-r, --recursive   recursively compare any subdirectories found",
    "-N, --new-file    treat absent files as empty",
    "-i, --ignore-case  ignore case differences in file contents",
    "-b, --ignore-space-change  ignore changes in the amount of white space",
    "-w, --ignore-all-space  ignore all white space",
    "-B, --ignore-blank-lines  ignore changes where lines are all blank",
    "    --help        display this help and exit",
  ],
};

interface Options {
  brief: boolean;
  reportSame: boolean;
  recursive: boolean;
  newFile: boolean;
  ignoreCase: boolean;
  ignoreSpace: "none" | "amount" | "all";
  ignoreBlankLines: boolean;
  /** Lines of context; undefined for the default format (ed). */
  context: number | undefined;
}

/** Lines removed and added at one position. */
interface Change {
  oldStart: number;
  oldLines: string[];
  newStart: number;
  newLines: string[];
}

interface Side {
  name: string;
  /** Undefined for a directory. */
  content: string | undefined;
  modified: Date;
}

export const diffCommand: RuntimeCommand = {
  name: "diff",

  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    if (hasHelpFlag(args)) return showHelp(diffHelp);
    const options: Options = {
      brief: false,
      reportSame: false,
      recursive: false,
      newFile: false,
      ignoreCase: false,
      ignoreSpace: "none",
      ignoreBlankLines: false,
      context: undefined,
    };
    const files: string[] = [];
    const given: string[] = [];
    for (let i = 0; i < args.length; i++) {
      const arg = args[i];
      if (!arg.startsWith("-") || arg === "-") {
        files.push(arg);
        continue;
      }
      given.push(arg);
      const count = /^(?:-U|--unified=)(\d+)$/.exec(arg)?.[1];
      if (count !== undefined || arg === "-U") {
        options.context = Number(count ?? args[++i]);
        continue;
      }
      const names = arg.startsWith("--") ? [arg] : arg.slice(1).split("");
      for (const name of names) {
        if (!setOption(options, name)) {
          return unknownOption("diff", arg.startsWith("--") ? arg : `-${name}`);
        }
      }
    }
    if (files.length < 2) {
      const missing = files.length === 0 ? "" : ` after '${files[0]}'`;
      return {
        stdout: "",
        stderr: `diff: missing operand${missing}\ndiff: Try 'diff --help' for more information.\n`,
        exitCode: 2,
      };
    }
    return compare(ctx, files[0], files[1], options, given);
  },
};

function setOption(options: Options, name: string): boolean {
  if (name === "q" || name === "--brief") options.brief = true;
  else if (name === "s" || name === "--report-identical-files")
    options.reportSame = true;
  else if (name === "u" || name === "--unified") options.context ??= 3;
  else if (name === "r" || name === "--recursive") options.recursive = true;
  else if (name === "N" || name === "--new-file") options.newFile = true;
  else if (name === "i" || name === "--ignore-case") options.ignoreCase = true;
  else if (name === "b" || name === "--ignore-space-change")
    options.ignoreSpace = "amount";
  else if (name === "w" || name === "--ignore-all-space")
    options.ignoreSpace = "all";
  else if (name === "B" || name === "--ignore-blank-lines")
    options.ignoreBlankLines = true;
  // These options request what is already the default: text without colours
  else return /^(a|--text|--normal|--color(=.*)?)$/.test(name);
  return true;
}

async function compare(
  ctx: RuntimeCommandContext,
  first: string,
  second: string,
  options: Options,
  given: string[],
): Promise<ExecResult> {
  const sides: Side[] = [];
  for (const name of [first, second]) {
    const side = await readSide(ctx, name, options.newFile);
    if (!side) {
      return {
        stdout: "",
        stderr: `diff: ${name}: No such file or directory\n`,
        exitCode: 2,
      };
    }
    sides.push(side);
  }
  const [a, b] = sides;
  if (a.content === undefined && b.content === undefined) {
    return compareDirectories(ctx, first, second, options, given);
  }
  // A file is compared with the file of the same name in the directory
  if (a.content === undefined || b.content === undefined) {
    const file = a.content === undefined ? second : first;
    const inside = `/${file.split("/").pop()}`;
    return a.content === undefined
      ? compare(ctx, first + inside, second, options, given)
      : compare(ctx, first, second + inside, options, given);
  }

  const changes = changesOf(a.content, b.content, options);
  const result = (stdout: string, exitCode: number): ExecResult => ({
    stdout,
    stderr: "",
    exitCode,
  });
  if (changes.length === 0) {
    const same = `Files ${first} and ${second} are identical\n`;
    return result(options.reportSame ? same : "", 0);
  }
  if (options.brief) {
    return result(`Files ${first} and ${second} differ\n`, 1);
  }
  if (options.context === undefined) return result(asEdScript(changes), 1);
  const oldLines = linesOf(a.content);
  return result(
    `--- ${first}\t${timestamp(a.modified)}\n+++ ${second}\t${timestamp(b.modified)}\n${asUnified(changes, oldLines, options.context)}`,
    1,
  );
}

async function readSide(
  ctx: RuntimeCommandContext,
  name: string,
  mayBeAbsent: boolean,
): Promise<Side | undefined> {
  if (name === "-") {
    const content = decodeBytesToUtf8(ctx.stdin);
    return { name, content, modified: new Date(0) };
  }
  const path = ctx.fs.resolvePath(ctx.cwd, name);
  if (!(await ctx.fs.exists(path))) {
    return mayBeAbsent ? { name, content: "", modified: new Date(0) } : undefined;
  }
  const { isDirectory, mtime } = await ctx.fs.stat(path);
  const content = isDirectory ? undefined : await ctx.fs.readFile(path);
  return { name, content, modified: mtime };
}

async function compareDirectories(
  ctx: RuntimeCommandContext,
  first: string,
  second: string,
  options: Options,
  given: string[],
): Promise<ExecResult> {
  const list = (name: string) =>
    ctx.fs.readdir(ctx.fs.resolvePath(ctx.cwd, name));
  const [inFirst, inSecond] = [await list(first), await list(second)];
  let stdout = "";
  let stderr = "";
  let exitCode = 0;
  for (const name of [...new Set([...inFirst, ...inSecond])].sort()) {
    const isInBoth = inFirst.includes(name) && inSecond.includes(name);
    if (!isInBoth && !options.newFile) {
      stdout += `Only in ${inFirst.includes(name) ? first : second}: ${name}\n`;
      exitCode = Math.max(exitCode, 1);
      continue;
    }
    const [a, b] = [`${first}/${name}`, `${second}/${name}`];
    const isDirectory = async (path: string) =>
      (await ctx.fs.exists(ctx.fs.resolvePath(ctx.cwd, path))) &&
      (await ctx.fs.stat(ctx.fs.resolvePath(ctx.cwd, path))).isDirectory;
    if (!options.recursive && (await isDirectory(a)) && (await isDirectory(b))) {
      stdout += `Common subdirectories: ${a} and ${b}\n`;
      continue;
    }
    const result = await compare(ctx, a, b, options, given);
    const hasDetails = result.exitCode === 1 && !options.brief;
    const isFile = !(await isDirectory(a)) && !(await isDirectory(b));
    if (hasDetails && isFile) {
      stdout += `diff ${[...given, a, b].join(" ")}\n`;
    }
    stdout += result.stdout;
    stderr += result.stderr;
    exitCode = Math.max(exitCode, result.exitCode);
  }
  return { stdout, stderr, exitCode };
}

/** Marks a last line without a newline, which differs from the same line with one. */
const NO_NEWLINE = "\n\\ No newline at end of file";

function linesOf(content: string): string[] {
  const lines = content.split("\n");
  const last = lines.pop();
  if (last) lines.push(last + NO_NEWLINE);
  return lines;
}

/** The time grows with the square of the number of changed lines. */
const MOST_COMPARISONS = 10_000_000;

function changesOf(a: string, b: string, options: Options): Change[] {
  const keyOf = (line: string): string => {
    let key = options.ignoreCase ? line.toLowerCase() : line;
    if (options.ignoreSpace === "all") key = key.replace(/\s+/g, "");
    if (options.ignoreSpace === "amount")
      key = key.replace(/(?<!\s)\s+$/, "").replace(/\s+/g, " ");
    return key;
  };
  let comparisons = 0;
  const parts = diffArrays(linesOf(a), linesOf(b), {
    comparator(left, right) {
      if (++comparisons > MOST_COMPARISONS)
        throw new ExecutionLimitError(`diff: (${MOST_COMPARISONS})`, "iterations");
      return keyOf(left) === keyOf(right);
    },
  });
  const changes: Change[] = [];
  let oldAt = 0;
  let newAt = 0;
  let change: Change | undefined;
  for (const { value, added, removed } of parts) {
    if (!added && !removed) {
      oldAt += value.length;
      newAt += value.length;
      change = undefined;
      continue;
    }
    if (!change) {
      change = { oldStart: oldAt, oldLines: [], newStart: newAt, newLines: [] };
      changes.push(change);
    }
    if (removed) {
      change.oldLines.push(...value);
      oldAt += value.length;
    } else {
      change.newLines.push(...value);
      newAt += value.length;
    }
  }
  return options.ignoreBlankLines
    ? changes.filter(({ oldLines, newLines }) =>
        [...oldLines, ...newLines].some((line) => line.trim() !== ""),
      )
    : changes;
}

function asEdScript(changes: Change[]): string {
  const range = (start: number, count: number): string =>
    count === 0
      ? String(start)
      : count === 1
        ? String(start + 1)
        : `${start + 1},${start + count}`;
  return changes
    .map(({ oldStart, oldLines, newStart, newLines }) => {
      const verb =
        oldLines.length === 0 ? "a" : newLines.length === 0 ? "d" : "c";
      return [
        range(oldStart, oldLines.length) + verb + range(newStart, newLines.length),
        ...oldLines.map((line) => `< ${line}`),
        ...(verb === "c" ? ["---"] : []),
        ...newLines.map((line) => `> ${line}`),
        "",
      ].join("\n");
    })
    .join("");
}

function asUnified(
  changes: Change[],
  oldLines: string[],
  context: number,
): string {
  let output = "";
  for (let i = 0; i < changes.length; ) {
    // Changes with overlapping context form one hunk
    const first = i;
    const endOf = (change: Change) => change.oldStart + change.oldLines.length;
    while (
      ++i < changes.length &&
      changes[i].oldStart - endOf(changes[i - 1]) <= 2 * context
    );
    const start = Math.max(0, changes[first].oldStart - context);
    const end = Math.min(oldLines.length, endOf(changes[i - 1]) + context);
    const lines: string[] = [];
    let at = start;
    let growth = 0;
    for (const change of changes.slice(first, i)) {
      for (; at < change.oldStart; at++) lines.push(` ${oldLines[at]}`);
      for (const line of change.oldLines) lines.push(`-${line}`);
      for (const line of change.newLines) lines.push(`+${line}`);
      at = endOf(change);
      growth += change.newLines.length - change.oldLines.length;
    }
    for (; at < end; at++) lines.push(` ${oldLines[at]}`);
    const range = (from: number, count: number): string =>
      count === 1 ? String(from + 1) : `${count === 0 ? from : from + 1},${count}`;
    const newStart =
      changes[first].newStart - (changes[first].oldStart - start);
    output += `@@ -${range(start, end - start)} +${range(newStart, end - start + growth)} @@\n${lines.join("\n")}\n`;
  }
  return output;
}

/** `2026-01-01 09:00:00.000000000 +0000` */
function timestamp(date: Date): string {
  return `${date.toISOString().replace("T", " ").replace("Z", "")}000000 +0000`;
}
