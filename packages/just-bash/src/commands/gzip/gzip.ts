/**
 * gzip - compress or expand files
 *
 * Also provides gunzip (decompress) and zcat (decompress to stdout) commands.
 */

import { gzip, Inflate } from "pako";
import { BoundedStringBuilder } from "../../bounded-builder.js";
import { bytesFromUint8Array, latin1FromBytes, uint8ArrayFromLatin1 } from "../../encoding.js";
import type { ResourceLease } from "../../execution-scope.js";
import { rethrowFatalExecutionError } from "../../fatal-execution-error.js";
import { traverseFileTree } from "../../fs/traversal.js";
import { ExecutionLimitError } from "../../interpreter/errors.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { parseArgs } from "../../utils/args.js";
import { CodecBudget } from "../compression/codec-budget.js";
import { hasHelpFlag, showHelp } from "../help.js";

const gzipHelp = {
  name: "gzip",
  summary: "compress or expand files",
  usage: "gzip [OPTION]... [FILE]...",
  description: `Compress FILEs (by default, in-place).

When no FILE is given, or when FILE is -, read from standard input.

With -d, decompress instead.`,
  options: [
    "-c, --stdout      write to standard output, keep original files",
    "-d, --decompress  decompress",
    "-f, --force       force overwrite of output file",
    "-k, --keep        keep (don't delete) input files",
    "-l, --list        list compressed file contents",
    "-n, --no-name     do not save or restore the original name and timestamp",
    "-N, --name        save or restore the original file name and timestamp",
    "-q, --quiet       suppress all warnings",
    "-r, --recursive   operate recursively on directories",
    "-S, --suffix=SUF  use suffix SUF on compressed files (default: .gz)",
    "-t, --test        test compressed file integrity",
    "-v, --verbose     verbose mode",
    "-1, --fast        compress faster",
    "-9, --best        compress better",
    "    --help        display this help and exit",
  ],
};

const gunzipHelp = {
  name: "gunzip",
  summary: "decompress files",
  usage: "gunzip [OPTION]... [FILE]...",
  description: `Decompress FILEs (by default, in-place).

When no FILE is given, or when FILE is -, read from standard input.`,
  options: [
    "-c, --stdout      write to standard output, keep original files",
    "-f, --force       force overwrite of output file",
    "-k, --keep        keep (don't delete) input files",
    "-l, --list        list compressed file contents",
    "-n, --no-name     do not restore the original name and timestamp",
    "-N, --name        restore the original file name and timestamp",
    "-q, --quiet       suppress all warnings",
    "-r, --recursive   operate recursively on directories",
    "-S, --suffix=SUF  use suffix SUF on compressed files (default: .gz)",
    "-t, --test        test compressed file integrity",
    "-v, --verbose     verbose mode",
    "    --help        display this help and exit",
  ],
};

const zcatHelp = {
  name: "zcat",
  summary: "decompress files to stdout",
  usage: "zcat [OPTION]... [FILE]...",
  description: `Decompress FILEs to standard output.

When no FILE is given, or when FILE is -, read from standard input.`,
  options: [
    "-f, --force       force; read compressed data even from a terminal",
    "-l, --list        list compressed file contents",
    "-q, --quiet       suppress all warnings",
    "-S, --suffix=SUF  use suffix SUF on compressed files (default: .gz)",
    "-t, --test        test compressed file integrity",
    "-v, --verbose     verbose mode",
    "    --help        display this help and exit",
  ],
};

const argDefs = {
  stdout: { short: "c", long: "stdout", type: "boolean" as const },
  toStdout: { long: "to-stdout", type: "boolean" as const }, // alias
  decompress: { short: "d", long: "decompress", type: "boolean" as const },
  uncompress: { long: "uncompress", type: "boolean" as const }, // alias
  force: { short: "f", long: "force", type: "boolean" as const },
  keep: { short: "k", long: "keep", type: "boolean" as const },
  list: { short: "l", long: "list", type: "boolean" as const },
  noName: { short: "n", long: "no-name", type: "boolean" as const },
  name: { short: "N", long: "name", type: "boolean" as const },
  quiet: { short: "q", long: "quiet", type: "boolean" as const },
  recursive: { short: "r", long: "recursive", type: "boolean" as const },
  suffix: {
    short: "S",
    long: "suffix",
    type: "string" as const,
    default: ".gz",
  },
  test: { short: "t", long: "test", type: "boolean" as const },
  verbose: { short: "v", long: "verbose", type: "boolean" as const },
  // Compression levels
  fast: { short: "1", long: "fast", type: "boolean" as const },
  level2: { short: "2", type: "boolean" as const },
  level3: { short: "3", type: "boolean" as const },
  level4: { short: "4", type: "boolean" as const },
  level5: { short: "5", type: "boolean" as const },
  level6: { short: "6", type: "boolean" as const },
  level7: { short: "7", type: "boolean" as const },
  level8: { short: "8", type: "boolean" as const },
  best: { short: "9", long: "best", type: "boolean" as const },
};

type GzipFlags = {
  stdout: boolean;
  toStdout: boolean;
  decompress: boolean;
  uncompress: boolean;
  force: boolean;
  keep: boolean;
  list: boolean;
  noName: boolean;
  name: boolean;
  quiet: boolean;
  recursive: boolean;
  suffix: string;
  test: boolean;
  verbose: boolean;
  fast: boolean;
  level2: boolean;
  level3: boolean;
  level4: boolean;
  level5: boolean;
  level6: boolean;
  level7: boolean;
  level8: boolean;
  best: boolean;
};

/**
 * Get compression level from flags (default is 6)
 */
function getCompressionLevel(flags: GzipFlags): number {
  if (flags.best) return 9;
  if (flags.level8) return 8;
  if (flags.level7) return 7;
  if (flags.level6) return 6;
  if (flags.level5) return 5;
  if (flags.level4) return 4;
  if (flags.level3) return 3;
  if (flags.level2) return 2;
  if (flags.fast) return 1;
  return 6;
}

/**
 * Parse gzip header to extract original filename and metadata
 */
function parseGzipHeader(data: Uint8Array): {
  originalName: string | null;
  mtime: Date | null;
  headerSize: number;
} {
  // Gzip format: https://www.ietf.org/rfc/rfc1952.txt
  // Header is at least 10 bytes
  if (data.length < 10) {
    return { originalName: null, mtime: null, headerSize: 0 };
  }

  // Check magic number
  if (data[0] !== 0x1f || data[1] !== 0x8b) {
    return { originalName: null, mtime: null, headerSize: 0 };
  }

  const flags = data[3];
  const mtime = data[4] | (data[5] << 8) | (data[6] << 16) | (data[7] << 24);
  let offset = 10;

  // FEXTRA
  if (flags & 0x04) {
    if (offset + 2 > data.length)
      return { originalName: null, mtime: null, headerSize: 0 };
    const xlen = data[offset] | (data[offset + 1] << 8);
    offset += 2 + xlen;
  }

  // FNAME - original filename
  let originalName: string | null = null;
  if (flags & 0x08) {
    const nameStart = offset;
    while (offset < data.length && data[offset] !== 0) {
      offset++;
    }
    if (offset < data.length) {
      originalName = new TextDecoder().decode(data.slice(nameStart, offset));
      offset++; // skip null terminator
    }
  }

  // FCOMMENT
  if (flags & 0x10) {
    while (offset < data.length && data[offset] !== 0) {
      offset++;
    }
    offset++; // skip null terminator
  }

  // FHCRC
  if (flags & 0x02) {
    offset += 2;
  }

  return {
    originalName,
    mtime: mtime > 0 ? new Date(mtime * 1000) : null,
    headerSize: offset,
  };
}

/**
 * Gzip FNAME is attacker-controlled metadata, not a path. Only an immediate
 * filename component may influence the extraction target. Unsafe names fall
 * back to the input archive's filename.
 */
function safeStoredFilename(name: string): string | null {
  if (
    name.length === 0 ||
    name === "." ||
    name === ".." ||
    name.includes("/") ||
    name.includes("\\") ||
    /[\0-\x1f\x7f]/.test(name)
  ) {
    return null;
  }
  return name;
}

/**
 * Get the uncompressed size from gzip trailer (last 4 bytes)
 */
function getUncompressedSize(data: Uint8Array): number {
  if (data.length < 4) return 0;
  const len = data.length;
  return (
    data[len - 4] |
    (data[len - 3] << 8) |
    (data[len - 2] << 16) |
    (data[len - 1] << 24)
  );
}

/**
 * Check if data is valid gzip
 */
function isGzip(data: Uint8Array): boolean {
  return data.length >= 2 && data[0] === 0x1f && data[1] === 0x8b;
}

function toBinaryString(data: Uint8Array): string {
  return latin1FromBytes(bytesFromUint8Array(data));
}

function getMaxDecompressedSize(ctx: RuntimeCommandContext): number {
  return ctx.limits.maxStringLength;
}

function tooLarge(bytes: number): Error {
  return new ExecutionLimitError(`gzip: (${bytes} bytes)`, "output_size");
}

function gunzipWithLimit(
  inputData: Uint8Array,
  maxDecompressedSize: number,
  maxCompressedSize: number,
  signal?: AbortSignal,
  ctx?: RuntimeCommandContext,
): { data: Uint8Array; lease?: ResourceLease } {
  if (maxDecompressedSize <= 0) {
    throw new Error("decompressed data exceeds limit (0 bytes)");
  }

  const budget = new CodecBudget({
    maxInputBytes: maxCompressedSize,
    maxOutputBytes: maxDecompressedSize,
    maxExpansionRatio: 10_000,
    signal,
    label: "gzip",
  });
  budget.acceptInput(inputData.length);
  // Fast pre-check from gzip trailer (ISIZE) to fail before inflate when possible.
  const advertisedSize = getUncompressedSize(inputData);
  if (advertisedSize > maxDecompressedSize) {
    throw tooLarge(maxDecompressedSize);
  }
  let outputLease: ResourceLease | undefined;
  try {
    const effectiveMaxOutput = Math.min(
      maxDecompressedSize,
      Math.floor(
        (ctx?.executionScope?.remainingLiveBytes ?? maxDecompressedSize * 2) /
          2,
      ),
    );
    if (effectiveMaxOutput <= 0) {
      throw new Error("gzip: live byte limit exceeded");
    }
    // Reserve both the returned byte buffer and a possible latin1 stdout
    // representation before asking the whole-buffer codec to allocate.
    outputLease = ctx?.executionScope?.reserveBytes(
      "gzip output",
      effectiveMaxOutput * 2,
      "gzip",
    );
    const inflate = new Inflate();
    let size = 0;
    inflate.onData = (piece) => {
      size += piece.length;
      if (size > maxDecompressedSize) throw tooLarge(maxDecompressedSize);
      inflate.chunks.push(piece);
    };
    inflate.push(inputData, true);
    if (inflate.err) throw new Error(inflate.msg);
    const result = inflate.result as Uint8Array;
    budget.acceptOutput(result.length);
    return { data: result, lease: outputLease };
  } catch (error) {
    outputLease?.release();
    throw error;
  }
}

function gzipWithLimit(
  inputData: Uint8Array,
  level: number,
  ctx: RuntimeCommandContext,
): { data: Uint8Array; lease?: ResourceLease } {
  const budget = new CodecBudget({
    maxInputBytes: ctx.limits.maxInputBytes,
    maxOutputBytes: ctx.limits.maxOutputSize,
    signal: ctx.signal,
    label: "gzip",
  });
  budget.acceptInput(inputData.length);
  let outputLease: ResourceLease | undefined;
  try {
    const effectiveMaxOutput = Math.min(
      ctx.limits.maxOutputSize,
      Math.floor(
        (ctx.executionScope?.remainingLiveBytes ??
          ctx.limits.maxOutputSize * 2) / 2,
      ),
    );
    if (effectiveMaxOutput <= 0) {
      throw new Error("gzip: live byte limit exceeded");
    }
    outputLease = ctx.executionScope?.reserveBytes(
      "gzip output",
      effectiveMaxOutput * 2,
      "gzip",
    );
    const result = gzip(inputData, { level });
    budget.acceptOutput(result.length);
    return { data: result, lease: outputLease };
  } catch (error) {
    outputLease?.release();
    throw error;
  }
}

async function readReservedFile(
  ctx: RuntimeCommandContext,
  path: string,
  site: string,
): Promise<{ data: Uint8Array; lease?: ResourceLease }> {
  const stat = await ctx.fs.stat(path);
  if (stat.size > ctx.limits.maxInputBytes) {
    throw new ExecutionLimitError(
      `input size limit exceeded (${ctx.limits.maxInputBytes} bytes)`,
      "string_length",
    );
  }
  const lease = ctx.executionScope?.reserveBytes("gzip input", stat.size, site);
  try {
    const data = await ctx.fs.readFileBuffer(path);
    if (data.byteLength > stat.size) {
      throw new ExecutionLimitError(
        "gzip: input grew while being read",
        "string_length",
      );
    }
    ctx.executionScope?.consumeInput(data.byteLength, site);
    return { data, lease };
  } catch (error) {
    lease?.release();
    throw error;
  }
}

async function readReservedOperand(
  ctx: RuntimeCommandContext,
  file: string,
  site: string,
): Promise<{ data: Uint8Array; lease?: ResourceLease }> {
  if (file !== "-" && file !== "") {
    return readReservedFile(ctx, ctx.fs.resolvePath(ctx.cwd, file), site);
  }
  const stdinBytes = latin1FromBytes(ctx.stdin);
  const lease = ctx.executionScope?.reserveBytes(
    "gzip input",
    stdinBytes.length,
    site,
  );
  try {
    return {
      data: uint8ArrayFromLatin1(stdinBytes),
      lease,
    };
  } catch (error) {
    lease?.release();
    throw error;
  }
}

interface GzipResult {
  stdout: string;
  stderr: string;
  exitCode: number;
}

async function processFile(
  ctx: RuntimeCommandContext,
  file: string,
  flags: GzipFlags,
  cmdName: string,
  decompress: boolean,
  toStdout: boolean,
): Promise<GzipResult> {
  const suffix = flags.suffix;
  let inputPath: string;
  let outputPath: string;
  let inputData: Uint8Array;
  const maxDecompressedSize = getMaxDecompressedSize(ctx);

  // Handle stdin
  if (file === "-" || file === "") {
    const stdinBytes = latin1FromBytes(ctx.stdin);
    const inputLease = ctx.executionScope?.reserveBytes(
      "gzip input",
      stdinBytes.length,
      cmdName,
    );
    let codecLease: ResourceLease | undefined;
    try {
      inputData = uint8ArrayFromLatin1(stdinBytes);
      if (decompress) {
        if (!isGzip(inputData)) {
          if (!flags.quiet) {
            return {
              stdout: "",
              stderr: `${cmdName}: stdin: not in gzip format\n`,
              exitCode: 1,
            };
          }
          return { stdout: "", stderr: "", exitCode: 1 };
        }
        try {
          const decoded = gunzipWithLimit(
            inputData,
            maxDecompressedSize,
            ctx.limits.maxInputBytes,
            ctx.signal,
            ctx,
          );
          codecLease = decoded.lease;
          return {
            stdout: toBinaryString(decoded.data),
            stderr: "",
            exitCode: 0,
          };
        } catch (e) {
          rethrowFatalExecutionError(e);
          const msg = e instanceof Error ? e.message : "unknown error";
          return {
            stdout: "",
            stderr: `${cmdName}: stdin: ${msg}\n`,
            exitCode: 1,
          };
        }
      } else {
        const encoded = gzipWithLimit(
          inputData,
          getCompressionLevel(flags),
          ctx,
        );
        codecLease = encoded.lease;
        return {
          stdout: toBinaryString(encoded.data),
          stderr: "",
          exitCode: 0,
        };
      }
    } finally {
      codecLease?.release();
      inputLease?.release();
    }
  }

  // Resolve file path
  inputPath = ctx.fs.resolvePath(ctx.cwd, file);

  // Check if file exists
  try {
    const stat = await ctx.fs.stat(inputPath);
    if (stat.size > ctx.limits.maxInputBytes) {
      return {
        stdout: "",
        stderr: `${cmdName}: ${file}: input size limit exceeded (${ctx.limits.maxInputBytes} bytes)\n`,
        exitCode: 1,
      };
    }
    if (stat.isDirectory) {
      if (flags.recursive) {
        // Process directory recursively
        return await processDirectory(
          ctx,
          inputPath,
          flags,
          cmdName,
          decompress,
          toStdout,
        );
      }
      if (!flags.quiet) {
        return {
          stdout: "",
          stderr: `${cmdName}: ${file}: is a directory -- ignored\n`,
          exitCode: 1,
        };
      }
      return { stdout: "", stderr: "", exitCode: 1 };
    }
  } catch {
    return {
      stdout: "",
      stderr: `${cmdName}: ${file}: No such file or directory\n`,
      exitCode: 1,
    };
  }

  // Read input file
  let inputLease: ResourceLease | undefined;
  let codecLease: ResourceLease | undefined;
  try {
    const reserved = await readReservedFile(ctx, inputPath, cmdName);
    inputData = reserved.data;
    inputLease = reserved.lease;
  } catch (error) {
    rethrowFatalExecutionError(error);
    return {
      stdout: "",
      stderr: `${cmdName}: ${file}: No such file or directory\n`,
      exitCode: 1,
    };
  }

  try {
    if (decompress) {
      // Decompression
      if (!file.endsWith(suffix)) {
        if (!flags.quiet) {
          return {
            stdout: "",
            stderr: `${cmdName}: ${file}: unknown suffix -- ignored\n`,
            exitCode: 1,
          };
        }
        return { stdout: "", stderr: "", exitCode: 1 };
      }

      if (!isGzip(inputData)) {
        if (!flags.quiet) {
          return {
            stdout: "",
            stderr: `${cmdName}: ${file}: not in gzip format\n`,
            exitCode: 1,
          };
        }
        return { stdout: "", stderr: "", exitCode: 1 };
      }

      let decompressed: Uint8Array;
      try {
        const decoded = gunzipWithLimit(
          inputData,
          maxDecompressedSize,
          ctx.limits.maxInputBytes,
          ctx.signal,
          ctx,
        );
        decompressed = decoded.data;
        codecLease = decoded.lease;
      } catch (e) {
        rethrowFatalExecutionError(e);
        const msg = e instanceof Error ? e.message : "unknown error";
        return {
          stdout: "",
          stderr: `${cmdName}: ${file}: ${msg}\n`,
          exitCode: 1,
        };
      }

      if (toStdout) {
        // Output to stdout using binary string (latin1) to preserve bytes
        return {
          stdout: toBinaryString(decompressed),
          stderr: "",
          exitCode: 0,
        };
      }

      // Determine output filename
      if (flags.name) {
        const header = parseGzipHeader(inputData);
        const storedName = header.originalName
          ? safeStoredFilename(header.originalName)
          : null;
        if (storedName) {
          outputPath = ctx.fs.resolvePath(ctx.cwd, storedName);
        } else {
          outputPath = inputPath.slice(0, -suffix.length);
        }
      } else {
        outputPath = inputPath.slice(0, -suffix.length);
      }

      // Check if output exists
      if (!flags.force) {
        try {
          await ctx.fs.stat(outputPath);
          return {
            stdout: "",
            stderr: `${cmdName}: ${outputPath} already exists; not overwritten\n`,
            exitCode: 1,
          };
        } catch {
          // File doesn't exist, good to proceed
        }
      }

      // Write decompressed file
      await ctx.fs.writeFile(outputPath, decompressed);

      // Remove original unless -k
      if (!flags.keep && !toStdout) {
        await ctx.fs.rm(inputPath);
      }

      if (flags.verbose) {
        const ratio =
          inputData.length > 0
            ? ((1 - inputData.length / decompressed.length) * 100).toFixed(1)
            : "0.0";
        return {
          stdout: "",
          stderr: `${file}:\t${ratio}% -- replaced with ${outputPath.split("/").pop()}\n`,
          exitCode: 0,
        };
      }

      return { stdout: "", stderr: "", exitCode: 0 };
    } else {
      // Compression
      if (file.endsWith(suffix)) {
        if (!flags.quiet) {
          return {
            stdout: "",
            stderr: `${cmdName}: ${file} already has ${suffix} suffix -- unchanged\n`,
            exitCode: 1,
          };
        }
        return { stdout: "", stderr: "", exitCode: 1 };
      }

      const level = getCompressionLevel(flags);
      let compressed: Uint8Array;

      try {
        const encoded = gzipWithLimit(inputData, level, ctx);
        compressed = encoded.data;
        codecLease = encoded.lease;
      } catch (e) {
        rethrowFatalExecutionError(e);
        const msg = e instanceof Error ? e.message : "unknown error";
        return {
          stdout: "",
          stderr: `${cmdName}: ${file}: ${msg}\n`,
          exitCode: 1,
        };
      }

      if (toStdout) {
        // Output to stdout as binary
        return {
          stdout: toBinaryString(compressed),
          stderr: "",
          exitCode: 0,
        };
      }

      outputPath = inputPath + suffix;

      // Check if output exists
      if (!flags.force) {
        try {
          await ctx.fs.stat(outputPath);
          return {
            stdout: "",
            stderr: `${cmdName}: ${outputPath} already exists; not overwritten\n`,
            exitCode: 1,
          };
        } catch {
          // File doesn't exist, good to proceed
        }
      }

      // Write compressed file
      await ctx.fs.writeFile(outputPath, compressed);

      // Remove original unless -k
      if (!flags.keep && !toStdout) {
        await ctx.fs.rm(inputPath);
      }

      if (flags.verbose) {
        const ratio =
          inputData.length > 0
            ? ((1 - compressed.length / inputData.length) * 100).toFixed(1)
            : "0.0";
        return {
          stdout: "",
          stderr: `${file}:\t${ratio}% -- replaced with ${outputPath.split("/").pop()}\n`,
          exitCode: 0,
        };
      }

      return { stdout: "", stderr: "", exitCode: 0 };
    }
  } finally {
    codecLease?.release();
    inputLease?.release();
  }
}

async function processDirectory(
  ctx: RuntimeCommandContext,
  dirPath: string,
  flags: GzipFlags,
  cmdName: string,
  decompress: boolean,
  toStdout: boolean,
): Promise<GzipResult> {
  const maxOutput = Math.min(
    ctx.limits.maxOutputSize,
    ctx.limits.maxStringLength,
  );
  const stdout = new BoundedStringBuilder(maxOutput, cmdName);
  const stderr = new BoundedStringBuilder(maxOutput, cmdName);
  let exitCode = 0;

  await traverseFileTree(
    {
      fs: ctx.fs,
      root: dirPath,
      symlinks: "never",
      limits: ctx.limits,
      signal: ctx.signal,
      executionScope: ctx.executionScope,
      site: cmdName,
    },
    async (entry) => {
      if (entry.depth === 0 || entry.phase !== "enter" || !entry.stat.isFile) {
        return;
      }
      // For decompression, only process files with the suffix
      // For compression, skip files that already have the suffix
      const suffix = flags.suffix;
      if (decompress && !entry.path.endsWith(suffix)) return;
      if (!decompress && entry.path.endsWith(suffix)) return;

      const relativePath = entry.path.startsWith(`${ctx.cwd}/`)
        ? entry.path.slice(ctx.cwd.length + 1)
        : entry.path;
      const result = await processFile(
        ctx,
        relativePath,
        flags,
        cmdName,
        decompress,
        toStdout,
      );
      stdout.append(result.stdout);
      stderr.append(result.stderr);
      if (result.exitCode !== 0) exitCode = result.exitCode;
    },
  );

  return { stdout: stdout.build(), stderr: stderr.build(), exitCode };
}

async function listFile(
  ctx: RuntimeCommandContext,
  file: string,
  flags: GzipFlags,
  cmdName: string,
): Promise<GzipResult> {
  let inputData: Uint8Array;
  let inputLease: ResourceLease | undefined;

  try {
    const reserved = await readReservedOperand(ctx, file, cmdName);
    inputData = reserved.data;
    inputLease = reserved.lease;
  } catch (error) {
    rethrowFatalExecutionError(error);
    return {
      stdout: "",
      stderr: `${cmdName}: ${file}: No such file or directory\n`,
      exitCode: 1,
    };
  }

  try {
    if (!isGzip(inputData)) {
      if (!flags.quiet) {
        return {
          stdout: "",
          stderr: `${cmdName}: ${file}: not in gzip format\n`,
          exitCode: 1,
        };
      }
      return { stdout: "", stderr: "", exitCode: 1 };
    }

    const compressed = inputData.length;
    const uncompressed = getUncompressedSize(inputData);
    const ratio =
      uncompressed > 0
        ? ((1 - compressed / uncompressed) * 100).toFixed(1)
        : "0.0";

    const header = parseGzipHeader(inputData);
    const name =
      header.originalName || (file === "-" ? "" : file.replace(/\.gz$/, ""));

    // Format: compressed uncompressed ratio uncompressed_name
    const line = `${compressed.toString().padStart(10)} ${uncompressed.toString().padStart(10)} ${ratio.padStart(5)}% ${name}\n`;

    return { stdout: line, stderr: "", exitCode: 0 };
  } finally {
    inputLease?.release();
  }
}

async function testFile(
  ctx: RuntimeCommandContext,
  file: string,
  flags: GzipFlags,
  cmdName: string,
): Promise<GzipResult> {
  let inputData: Uint8Array;
  let inputLease: ResourceLease | undefined;

  try {
    const reserved = await readReservedOperand(ctx, file, cmdName);
    inputData = reserved.data;
    inputLease = reserved.lease;
  } catch (error) {
    rethrowFatalExecutionError(error);
    return {
      stdout: "",
      stderr: `${cmdName}: ${file}: No such file or directory\n`,
      exitCode: 1,
    };
  }

  try {
    if (!isGzip(inputData)) {
      if (!flags.quiet) {
        return {
          stdout: "",
          stderr: `${cmdName}: ${file}: not in gzip format\n`,
          exitCode: 1,
        };
      }
      return { stdout: "", stderr: "", exitCode: 1 };
    }

    try {
      const decoded = gunzipWithLimit(
        inputData,
        getMaxDecompressedSize(ctx),
        ctx.limits.maxInputBytes,
        ctx.signal,
        ctx,
      );
      decoded.lease?.release();
      if (flags.verbose) {
        return { stdout: "", stderr: `${file}:\tOK\n`, exitCode: 0 };
      }
      return { stdout: "", stderr: "", exitCode: 0 };
    } catch (e) {
      rethrowFatalExecutionError(e);
      const msg = e instanceof Error ? e.message : "invalid";
      return {
        stdout: "",
        stderr: `${cmdName}: ${file}: ${msg}\n`,
        exitCode: 1,
      };
    }
  } finally {
    inputLease?.release();
  }
}

async function executeGzip(
  args: string[],
  ctx: RuntimeCommandContext,
  cmdName: "gzip" | "gunzip" | "zcat",
): Promise<ExecResult> {
  // Determine help based on command name
  const help =
    cmdName === "zcat"
      ? zcatHelp
      : cmdName === "gunzip"
        ? gunzipHelp
        : gzipHelp;

  if (hasHelpFlag(args)) {
    return showHelp(help);
  }

  const parsed = parseArgs(cmdName, args, argDefs);
  if (!parsed.ok) {
    // Check if it's an unknown option error
    if (parsed.error.stderr.includes("unrecognized option")) {
      return parsed.error;
    }
    return parsed.error;
  }

  const flags = parsed.result.flags as GzipFlags;
  let files = parsed.result.positional;

  // Determine mode based on command name and flags
  const decompress =
    cmdName === "gunzip" ||
    cmdName === "zcat" ||
    flags.decompress ||
    flags.uncompress;
  const toStdout = cmdName === "zcat" || flags.stdout || flags.toStdout;

  // Handle -l (list)
  if (flags.list) {
    if (files.length === 0) files = ["-"];

    let stdout = "  compressed uncompressed  ratio uncompressed_name\n";
    let stderr = "";
    let exitCode = 0;

    for (const file of files) {
      const result = await listFile(ctx, file, flags, cmdName);
      stdout += result.stdout;
      stderr += result.stderr;
      if (result.exitCode !== 0) exitCode = result.exitCode;
    }

    return { stdout, stderr, exitCode };
  }

  // Handle -t (test)
  if (flags.test) {
    if (files.length === 0) files = ["-"];

    let stdout = "";
    let stderr = "";
    let exitCode = 0;

    for (const file of files) {
      const result = await testFile(ctx, file, flags, cmdName);
      stdout += result.stdout;
      stderr += result.stderr;
      if (result.exitCode !== 0) exitCode = result.exitCode;
    }

    return { stdout, stderr, exitCode };
  }

  // No files specified - use stdin
  if (files.length === 0) {
    files = ["-"];
  }

  let stdout = "";
  let stderr = "";
  let exitCode = 0;

  for (const file of files) {
    const result = await processFile(
      ctx,
      file,
      flags,
      cmdName,
      decompress,
      toStdout,
    );
    stdout += result.stdout;
    stderr += result.stderr;
    if (result.exitCode !== 0) exitCode = result.exitCode;
  }

  return { stdout, stderr, exitCode };
}

export const gzipCommand: RuntimeCommand = {
  name: "gzip",
  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    const result = await executeGzip(args, ctx, "gzip");
    return { ...result, stdoutEncoding: "binary" };
  },
};

export const gunzipCommand: RuntimeCommand = {
  name: "gunzip",
  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    const result = await executeGzip(args, ctx, "gunzip");
    return { ...result, stdoutEncoding: "binary" };
  },
};

export const zcatCommand: RuntimeCommand = {
  name: "zcat",
  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    const result = await executeGzip(args, ctx, "zcat");
    return { ...result, stdoutEncoding: "binary" };
  },
};
