import { compareText } from "../../utils/compare-text.js";
import { minimatch } from "minimatch";
import { BoundedStringBuilder } from "../../bounded-builder.js";
import { utf8ByteLength } from "../../encoding.js";
import type { FsStat } from "../../fs/interface.js";
import { FileTraversalBudget } from "../../fs/traversal.js";
import {
  ExecutionAbortedError,
  ExecutionLimitError,
} from "../../interpreter/errors.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { parseArgs } from "../../utils/args.js";
import { DEFAULT_BATCH_SIZE } from "../../utils/constants.js";
import { hasHelpFlag, showHelp } from "../help.js";

function appendLsOutput(
  ctx: RuntimeCommandContext,
  current: string,
  next: string,
): string {
  if (
    utf8ByteLength(next) >
    ctx.limits.maxOutputSize - utf8ByteLength(current)
  ) {
    throw new ExecutionLimitError(
      `ls: output size limit exceeded (${ctx.limits.maxOutputSize} bytes)`,
      "output_size",
    );
  }
  return current + next;
}

function joinLsLines(
  ctx: RuntimeCommandContext,
  lines: readonly string[],
): string {
  const output = new BoundedStringBuilder(ctx.limits.maxOutputSize, "ls");
  for (let index = 0; index < lines.length; index++) {
    if (index > 0) output.append("\n");
    output.append(lines[index]);
  }
  if (lines.length > 0) output.append("\n");
  return output.build();
}

// Format size in human-readable format (e.g., 1.5K, 234M, 2G)
function formatHumanSize(bytes: number): string {
  if (bytes < 1024) return String(bytes);
  if (bytes < 1024 * 1024) {
    const k = bytes / 1024;
    return k < 10 ? `${k.toFixed(1)}K` : `${Math.round(k)}K`;
  }
  if (bytes < 1024 * 1024 * 1024) {
    const m = bytes / (1024 * 1024);
    return m < 10 ? `${m.toFixed(1)}M` : `${Math.round(m)}M`;
  }
  const g = bytes / (1024 * 1024 * 1024);
  return g < 10 ? `${g.toFixed(1)}G` : `${Math.round(g)}G`;
}

// Format date for ls -l output (e.g., "Jan  1 00:00" or "Jan  1  2024")
function formatDate(date: Date): string {
  const months = [
    "Jan",
    "Feb",
    "Mar",
    "Apr",
    "May",
    "Jun",
    "Jul",
    "Aug",
    "Sep",
    "Oct",
    "Nov",
    "Dec",
  ];
  const month = months[date.getMonth()];
  const day = String(date.getDate()).padStart(2, " ");
  const now = new Date();
  const sixMonthsAgo = new Date(now.getTime() - 180 * 24 * 60 * 60 * 1000);

  // If within last 6 months, show time; otherwise show year
  if (date > sixMonthsAgo) {
    const hours = String(date.getHours()).padStart(2, "0");
    const mins = String(date.getMinutes()).padStart(2, "0");
    return `${month} ${day} ${hours}:${mins}`;
  }
  const year = date.getFullYear();
  return `${month} ${day}  ${year}`;
}

// Classify suffix for ls -F: / directory, @ symlink, * executable
function classifySuffix(stat: FsStat): string {
  if (stat.isDirectory) return "/";
  if (stat.isSymbolicLink) return "@";
  if ((stat.mode & 0o111) !== 0) return "*";
  return "";
}

const lsHelp = {
  name: "ls",
  summary: "list directory contents",
  usage: "ls [OPTION]... [FILE]...",
  options: [
    "-a, --all            do not ignore entries starting with .",
    "-A, --almost-all     do not list . and ..",
    "-d, --directory      list directories themselves, not their contents",
    "-F, --classify       append indicator (one of */=>@) to entries",
    "-h, --human-readable with -l, print sizes like 1K 234M 2G etc.",
    "-l                   use a long listing format",
    "-r, --reverse        reverse order while sorting",
    "-R, --recursive      list subdirectories recursively",
    "-S                   sort by file size, largest first",
    "-t                   sort by time, newest first",
    "-1                   list one file per line",
    "    --help           display this help and exit",
  ],
};

const argDefs = {
  showAll: { short: "a", long: "all", type: "boolean" as const },
  showAlmostAll: { short: "A", long: "almost-all", type: "boolean" as const },
  longFormat: { short: "l", type: "boolean" as const },
  humanReadable: {
    short: "h",
    long: "human-readable",
    type: "boolean" as const,
  },
  recursive: { short: "R", long: "recursive", type: "boolean" as const },
  reverse: { short: "r", long: "reverse", type: "boolean" as const },
  sortBySize: { short: "S", type: "boolean" as const },
  classifyFiles: { short: "F", long: "classify", type: "boolean" as const },
  directoryOnly: { short: "d", long: "directory", type: "boolean" as const },
  sortByTime: { short: "t", type: "boolean" as const },
  onePerLine: { short: "1", type: "boolean" as const },
};

export const lsCommand: RuntimeCommand = {
  name: "ls",

  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    if (hasHelpFlag(args)) {
      return showHelp(lsHelp);
    }

    const parsed = parseArgs("ls", args, argDefs);
    if (!parsed.ok) return parsed.error;

    const showAll = parsed.result.flags.showAll;
    const showAlmostAll = parsed.result.flags.showAlmostAll;
    const longFormat = parsed.result.flags.longFormat;
    const humanReadable = parsed.result.flags.humanReadable;
    const recursive = parsed.result.flags.recursive;
    const reverse = parsed.result.flags.reverse;
    const sortBySize = parsed.result.flags.sortBySize;
    const classifyFiles = parsed.result.flags.classifyFiles;
    const directoryOnly = parsed.result.flags.directoryOnly;
    const _sortByTime = parsed.result.flags.sortByTime;
    // Note: onePerLine is accepted but implicit in our output
    void parsed.result.flags.onePerLine;

    const paths = parsed.result.positional;

    if (paths.length === 0) {
      paths.push(".");
    }

    let stdout = "";
    let stderr = "";
    let exitCode = 0;
    const traversalBudget = new FileTraversalBudget({
      limits: ctx.limits,
      signal: ctx.signal,
      executionScope: ctx.executionScope,
      site: "ls",
    });

    for (let i = 0; i < paths.length; i++) {
      const path = paths[i];

      // Add blank line between directory listings
      if (i > 0 && stdout && !stdout.endsWith("\n\n")) {
        stdout = appendLsOutput(ctx, stdout, "\n");
      }

      // With -d flag, just list the directories/files themselves, not their contents
      if (directoryOnly) {
        const fullPath = ctx.fs.resolvePath(ctx.cwd, path);
        try {
          const stat = await ctx.fs.stat(fullPath);
          if (longFormat) {
            const mode = stat.isDirectory ? "drwxr-xr-x" : "-rw-r--r--";
            const suffix = classifyFiles
              ? classifySuffix(await ctx.fs.lstat(fullPath))
              : stat.isDirectory
                ? "/"
                : "";
            const size = stat.size ?? 0;
            const sizeStr = humanReadable
              ? formatHumanSize(size).padStart(5)
              : String(size).padStart(5);
            const mtime = stat.mtime ?? new Date(0);
            const dateStr = formatDate(mtime);
            stdout = appendLsOutput(
              ctx,
              stdout,
              `${mode} 1 user user ${sizeStr} ${dateStr} ${path}${suffix}\n`,
            );
          } else {
            const suffix = classifyFiles
              ? classifySuffix(await ctx.fs.lstat(fullPath))
              : "";
            stdout = appendLsOutput(ctx, stdout, `${path}${suffix}\n`);
          }
        } catch {
          stderr = appendLsOutput(
            ctx,
            stderr,
            `ls: cannot access '${path}': No such file or directory\n`,
          );
          exitCode = 2;
        }
        continue;
      }

      // Check if it's a glob pattern
      if (path.includes("*") || path.includes("?") || path.includes("[")) {
        const result = await listGlob(
          path,
          ctx,
          showAll,
          showAlmostAll,
          longFormat,
          reverse,
          humanReadable,
          sortBySize,
          classifyFiles,
          traversalBudget,
        );
        stdout = appendLsOutput(ctx, stdout, result.stdout);
        stderr = appendLsOutput(ctx, stderr, result.stderr);
        if (result.exitCode !== 0) exitCode = result.exitCode;
      } else {
        const result = await listPath(
          path,
          ctx,
          showAll,
          showAlmostAll,
          longFormat,
          recursive,
          paths.length > 1,
          reverse,
          humanReadable,
          sortBySize,
          classifyFiles,
          false,
          traversalBudget,
          0,
          new Set(),
        );
        stdout = appendLsOutput(ctx, stdout, result.stdout);
        stderr = appendLsOutput(ctx, stderr, result.stderr);
        if (result.exitCode !== 0) exitCode = result.exitCode;
      }
    }

    return { stdout, stderr, exitCode };
  },
};

async function listGlob(
  pattern: string,
  ctx: RuntimeCommandContext,
  showAll: boolean,
  showAlmostAll: boolean,
  longFormat: boolean,
  reverse: boolean = false,
  humanReadable: boolean = false,
  sortBySize: boolean = false,
  classifyFiles: boolean = false,
  traversalBudget?: FileTraversalBudget,
): Promise<ExecResult> {
  const showHidden = showAll || showAlmostAll;
  const allPaths = ctx.fs.getAllPaths();
  const basePath = ctx.fs.resolvePath(ctx.cwd, ".");

  const matches: string[] = [];
  for (const p of allPaths) {
    traversalBudget?.visit(p.split("/").length - 1);
    const isWithinBase =
      p === basePath || basePath === "/" || p.startsWith(`${basePath}/`);
    const relativePath = isWithinBase
      ? p.slice(basePath === "/" ? 1 : basePath.length + 1) || p
      : p;

    if (minimatch(relativePath, pattern) || minimatch(p, pattern)) {
      // Filter hidden files unless showHidden
      const basename = relativePath.split("/").pop() || relativePath;
      if (!showHidden && basename.startsWith(".")) {
        continue;
      }
      matches.push(relativePath || p);
    }
  }

  if (matches.length === 0) {
    return {
      stdout: "",
      stderr: `ls: ${pattern}: No such file or directory\n`,
      exitCode: 2,
    };
  }

  // Sort by size if -S flag, otherwise alphabetically
  if (sortBySize) {
    const matchesWithSize: { path: string; size: number }[] = [];
    for (const match of matches) {
      const fullPath = ctx.fs.resolvePath(ctx.cwd, match);
      try {
        const stat = await ctx.fs.stat(fullPath);
        matchesWithSize.push({ path: match, size: stat.size ?? 0 });
      } catch {
        matchesWithSize.push({ path: match, size: 0 });
      }
    }
    matchesWithSize.sort((a, b) => b.size - a.size); // largest first
    matches.length = 0;
    matches.push(...matchesWithSize.map((m) => m.path));
  } else {
    matches.sort();
  }
  if (reverse) {
    matches.reverse();
  }

  if (longFormat) {
    const lines: string[] = [];
    for (const match of matches) {
      const fullPath = ctx.fs.resolvePath(ctx.cwd, match);
      try {
        const stat = await ctx.fs.stat(fullPath);
        const mode = stat.isDirectory ? "drwxr-xr-x" : "-rw-r--r--";
        const suffix = classifyFiles
          ? classifySuffix(await ctx.fs.lstat(fullPath))
          : stat.isDirectory
            ? "/"
            : "";
        const size = stat.size ?? 0;
        const sizeStr = humanReadable
          ? formatHumanSize(size).padStart(5)
          : String(size).padStart(5);
        const mtime = stat.mtime ?? new Date(0);
        const dateStr = formatDate(mtime);
        lines.push(
          `${mode} 1 user user ${sizeStr} ${dateStr} ${match}${suffix}`,
        );
      } catch {
        lines.push(`-rw-r--r-- 1 user user     0 Jan  1 00:00 ${match}`);
      }
    }
    return {
      stdout: joinLsLines(ctx, lines),
      stderr: "",
      exitCode: 0,
    };
  }

  if (classifyFiles) {
    const classified: string[] = [];
    for (const match of matches) {
      const fullPath = ctx.fs.resolvePath(ctx.cwd, match);
      try {
        const stat = await ctx.fs.lstat(fullPath);
        classified.push(`${match}${classifySuffix(stat)}`);
      } catch {
        classified.push(match);
      }
    }
    return {
      stdout: joinLsLines(ctx, classified),
      stderr: "",
      exitCode: 0,
    };
  }

  return {
    stdout: joinLsLines(ctx, matches),
    stderr: "",
    exitCode: 0,
  };
}

async function listPath(
  path: string,
  ctx: RuntimeCommandContext,
  showAll: boolean,
  showAlmostAll: boolean,
  longFormat: boolean,
  recursive: boolean,
  showHeader: boolean,
  reverse: boolean = false,
  humanReadable: boolean = false,
  sortBySize: boolean = false,
  classifyFiles: boolean = false,
  _isSubdir: boolean = false,
  traversalBudget: FileTraversalBudget = new FileTraversalBudget({
    limits: ctx.limits,
    signal: ctx.signal,
    executionScope: ctx.executionScope,
    site: "ls",
  }),
  traversalDepth = 0,
  ancestorIdentities: Set<string> = new Set(),
): Promise<ExecResult> {
  const showHidden = showAll || showAlmostAll;
  const fullPath = ctx.fs.resolvePath(ctx.cwd, path);

  try {
    traversalBudget.visit(traversalDepth);
    const stat = await ctx.fs.stat(fullPath);

    if (!stat.isDirectory) {
      // It's a file, just show it
      const fileSuffix = classifyFiles
        ? classifySuffix(await ctx.fs.lstat(fullPath))
        : "";
      if (longFormat) {
        const size = stat.size ?? 0;
        const sizeStr = humanReadable
          ? formatHumanSize(size).padStart(5)
          : String(size).padStart(5);
        const mtime = stat.mtime ?? new Date(0);
        const dateStr = formatDate(mtime);
        return {
          stdout: `-rw-r--r-- 1 user user ${sizeStr} ${dateStr} ${path}${fileSuffix}\n`,
          stderr: "",
          exitCode: 0,
        };
      }
      return { stdout: `${path}${fileSuffix}\n`, stderr: "", exitCode: 0 };
    }

    const identity =
      stat.identity ??
      (stat.dev !== undefined && stat.ino !== undefined
        ? `${String(stat.dev)}:${String(stat.ino)}`
        : await ctx.fs.realpath(fullPath).catch(() => undefined));
    if (identity !== undefined && ancestorIdentities.has(identity)) {
      return {
        stdout: "",
        stderr: `ls: ${path}: symbolic link cycle detected\n`,
        exitCode: 2,
      };
    }
    const childAncestors = new Set(ancestorIdentities);
    if (identity !== undefined) childAncestors.add(identity);

    // It's a directory
    let entries = await ctx.fs.readdir(fullPath);
    traversalBudget.checkpoint();

    // Filter hidden files unless -a or -A
    if (!showHidden) {
      entries = entries.filter((e) => !e.startsWith("."));
    }

    // Sort by size if -S flag, otherwise alphabetically
    if (sortBySize) {
      const entriesWithSize: { name: string; size: number }[] = [];
      for (const entry of entries) {
        const entryPath =
          fullPath === "/" ? `/${entry}` : `${fullPath}/${entry}`;
        try {
          const entryStat = await ctx.fs.stat(entryPath);
          entriesWithSize.push({ name: entry, size: entryStat.size ?? 0 });
        } catch {
          entriesWithSize.push({ name: entry, size: 0 });
        }
      }
      entriesWithSize.sort((a, b) => b.size - a.size); // largest first
      entries = entriesWithSize.map((e) => e.name);
    } else {
      // Sort entries (already sorted by readdir, but ensure consistent order)
      entries.sort();
    }

    // Add . and .. entries for -a flag (but not for -A)
    if (showAll) {
      entries = [".", "..", ...entries];
    }

    if (reverse) {
      entries.reverse();
    }

    let stdout = "";
    let stderr = "";
    let exitCode = 0;

    // For recursive listing:
    // - All directories get a header (including the first one)
    // - When starting from '.', show '.:'
    // - Subdirectories use './subdir:' format when starting from '.'
    // - When starting from other path, subdirs use '{path}/subdir:' format
    if (recursive || showHeader) {
      stdout = appendLsOutput(ctx, stdout, `${path}:\n`);
    }

    if (longFormat) {
      stdout = appendLsOutput(ctx, stdout, `total ${entries.length}\n`);

      // Separate special entries (. and ..) from regular entries
      const specialEntries = entries.filter((e) => e === "." || e === "..");
      const regularEntries = entries.filter((e) => e !== "." && e !== "..");

      // Add special entries first
      for (const entry of specialEntries) {
        stdout = appendLsOutput(
          ctx,
          stdout,
          `drwxr-xr-x 1 user user     0 Jan  1 00:00 ${entry}\n`,
        );
      }

      // Parallelize stat calls for regular entries
      const entryStats: {
        name: string;
        line: string;
      }[] = [];

      for (let i = 0; i < regularEntries.length; i += DEFAULT_BATCH_SIZE) {
        const batch = regularEntries.slice(i, i + DEFAULT_BATCH_SIZE);
        const batchResults = await Promise.all(
          batch.map(async (entry) => {
            const entryPath =
              fullPath === "/" ? `/${entry}` : `${fullPath}/${entry}`;
            try {
              const entryStat = await ctx.fs.stat(entryPath);
              const mode = entryStat.isDirectory ? "drwxr-xr-x" : "-rw-r--r--";
              const suffix = classifyFiles
                ? classifySuffix(await ctx.fs.lstat(entryPath))
                : entryStat.isDirectory
                  ? "/"
                  : "";
              const size = entryStat.size ?? 0;
              const sizeStr = humanReadable
                ? formatHumanSize(size).padStart(5)
                : String(size).padStart(5);
              const mtime = entryStat.mtime ?? new Date(0);
              const dateStr = formatDate(mtime);
              return {
                name: entry,
                line: `${mode} 1 user user ${sizeStr} ${dateStr} ${entry}${suffix}\n`,
              };
            } catch {
              return {
                name: entry,
                line: `-rw-r--r-- 1 user user     0 Jan  1 00:00 ${entry}\n`,
              };
            }
          }),
        );
        entryStats.push(...batchResults);
      }

      // Sort to maintain original order (entries were already sorted)
      const entryOrder = new Map(regularEntries.map((e, i) => [e, i]));
      entryStats.sort(
        (a, b) => (entryOrder.get(a.name) ?? 0) - (entryOrder.get(b.name) ?? 0),
      );

      for (const { line } of entryStats) {
        stdout = appendLsOutput(ctx, stdout, line);
      }
    } else if (classifyFiles) {
      // Classify each entry with type suffix
      const classified: string[] = [];
      const regularEntries = entries.filter((e) => e !== "." && e !== "..");
      const specialEntries = entries.filter((e) => e === "." || e === "..");

      for (const entry of specialEntries) {
        classified.push(`${entry}/`);
      }

      for (let i = 0; i < regularEntries.length; i += DEFAULT_BATCH_SIZE) {
        const batch = regularEntries.slice(i, i + DEFAULT_BATCH_SIZE);
        const batchResults = await Promise.all(
          batch.map(async (entry) => {
            const entryPath =
              fullPath === "/" ? `/${entry}` : `${fullPath}/${entry}`;
            try {
              const entryStat = await ctx.fs.lstat(entryPath);
              return `${entry}${classifySuffix(entryStat)}`;
            } catch {
              return entry;
            }
          }),
        );
        classified.push(...batchResults);
      }

      stdout = appendLsOutput(ctx, stdout, joinLsLines(ctx, classified));
    } else {
      stdout = appendLsOutput(ctx, stdout, joinLsLines(ctx, entries));
    }

    // Handle recursive - parallel processing for better performance
    if (recursive) {
      // Filter out . and .. and get directory entries
      const filteredEntries = entries.filter((e) => e !== "." && e !== "..");

      // Use readdirWithFileTypes if available to avoid stat calls
      let dirEntries: { name: string; isDirectory: boolean }[] = [];

      if (ctx.fs.readdirWithFileTypes) {
        const entriesWithTypes = await ctx.fs.readdirWithFileTypes(fullPath);
        dirEntries = entriesWithTypes
          .filter((e) => e.isDirectory && filteredEntries.includes(e.name))
          .map((e) => ({ name: e.name, isDirectory: true }));
      } else {
        // Fall back to stat calls - parallelize them
        for (let i = 0; i < filteredEntries.length; i += DEFAULT_BATCH_SIZE) {
          const batch = filteredEntries.slice(i, i + DEFAULT_BATCH_SIZE);
          const results = await Promise.all(
            batch.map(async (entry) => {
              const entryPath =
                fullPath === "/" ? `/${entry}` : `${fullPath}/${entry}`;
              try {
                const entryStat = await ctx.fs.stat(entryPath);
                return { name: entry, isDirectory: entryStat.isDirectory };
              } catch {
                return { name: entry, isDirectory: false };
              }
            }),
          );
          dirEntries.push(...results.filter((r) => r.isDirectory));
        }
      }

      // Sort directory entries to maintain order
      dirEntries.sort((a, b) => compareText(a.name, b.name));
      if (reverse) {
        dirEntries.reverse();
      }

      // Process subdirectories in parallel batches
      const subResults: { name: string; result: ExecResult }[] = [];

      for (let i = 0; i < dirEntries.length; i += DEFAULT_BATCH_SIZE) {
        const batch = dirEntries.slice(i, i + DEFAULT_BATCH_SIZE);
        const batchResults = await Promise.all(
          batch.map(async (dir) => {
            const subPath =
              path === "." ? `./${dir.name}` : `${path}/${dir.name}`;
            const result = await listPath(
              subPath,
              ctx,
              showAll,
              showAlmostAll,
              longFormat,
              recursive,
              false,
              reverse,
              humanReadable,
              sortBySize,
              classifyFiles,
              true,
              traversalBudget,
              traversalDepth + 1,
              childAncestors,
            );
            return { name: dir.name, result };
          }),
        );
        subResults.push(...batchResults);
      }

      // Sort results to maintain consistent order
      subResults.sort((a, b) => compareText(a.name, b.name));
      if (reverse) {
        subResults.reverse();
      }

      // Append results
      for (const { result } of subResults) {
        stdout = appendLsOutput(ctx, stdout, "\n");
        stdout = appendLsOutput(ctx, stdout, result.stdout);
        stderr = appendLsOutput(ctx, stderr, result.stderr);
        if (result.exitCode !== 0) exitCode = result.exitCode;
      }
    }

    return { stdout, stderr, exitCode };
  } catch (error) {
    if (
      error instanceof ExecutionLimitError ||
      error instanceof ExecutionAbortedError
    ) {
      throw error;
    }
    return {
      stdout: "",
      stderr: `ls: ${path}: No such file or directory\n`,
      exitCode: 2,
    };
  }
}
