/** od - dump files in octal and other formats, as GNU's does. */

import { BoundedStringBuilder } from "../../bounded-builder.js";
import { latin1FromBytes, readBytesFrom } from "../../encoding.js";
import { rethrowFatalExecutionError } from "../../fatal-execution-error.js";
import { hasEnough } from "../../interpreter/endless-files.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { splitOptions } from "../../utils/split-options.js";

/** Options that are short forms of `-t TYPE`. */
const SHORT: Record<string, string> = {
  "-b": "o1",
  "-c": "c",
  "-d": "u2",
  "-i": "d4",
  "-l": "d8",
  "-o": "o2",
  "-s": "d2",
  "-x": "x2",
};
/** The values that are simulated, by option. */
const VALUES: Record<string, RegExp> = {
  "-A": /^[dnox]$/,
  "-N": /^(0|[1-9]\d*|0x[\da-f]+)$/i,
  "-j": /^(0|[1-9]\d*|0x[\da-f]+)$/i,
  "-t": /^(c|[doux][1248]?)+$/,
};
const RADIX: Record<string, number> = { d: 10, o: 8, u: 10, x: 16 };

interface Format {
  /** Bytes in one cell. */
  size: number;
  /** Characters of one cell, with the space before it. */
  width: number;
  show(bytes: string): string;
}

function showCharacter(byte: string): string {
  const named = "0abtnvfr"["\0\x07\b\t\n\v\f\r".indexOf(byte)];
  if (named) return `\\${named}`;
  if (byte >= " " && byte <= "~") return byte;
  return byte.charCodeAt(0).toString(8).padStart(3, "0");
}

function formatOf([kind, digit = "4"]: string): Format {
  if (kind === "c") return { size: 1, width: 4, show: showCharacter };
  const bits = Number(digit) * 8;
  const longest = kind === "d" ? -(1n << BigInt(bits - 1)) : (1n << BigInt(bits)) - 1n;
  const digits = longest.toString(RADIX[kind]).length;
  const show = (bytes: string) => {
    const value = [...bytes].reduceRight(
      (high, byte) => (high << 8n) | BigInt(byte.charCodeAt(0)),
      0n,
    );
    if (kind === "d") return String(BigInt.asIntN(bits, value));
    return value.toString(RADIX[kind]).padStart(kind === "u" ? 0 : digits, "0");
  };
  return { size: bits / 8, width: digits + 1, show };
}

/** @param lineWidth  of a full row in the widest format; the others are spread over it */
function showRow(row: string, { size, show }: Format, lineWidth: number): string {
  let line = "";
  for (let at = 0; at < row.length; at += size) {
    const end = Math.ceil((lineWidth * (at + size)) / 16);
    line += show(row.slice(at, at + size)).padStart(end - line.length);
  }
  return line;
}

function failure(message: string, exitCode = 1): ExecResult {
  return { stdout: "", stderr: `${message}\n`, exitCode };
}

async function odExecute(
  given: string[],
  ctx: RuntimeCommandContext,
): Promise<ExecResult> {
  const args = splitOptions(given, {
    valued: "ANjt",
    attached: "w",
    long: {
      "address-radix": "A",
      format: "t",
      "read-bytes": "N",
      "skip-bytes": "j",
    },
  });
  const values: Record<string, string> = { "-A": "o", "-j": "0" };
  const files: string[] = [];
  let types = "";
  for (let i = 0; i < args.length; i++) {
    const arg = args[i];
    if (arg === "--") files.push(...args.splice(i + 1));
    else if (arg === "-" || !arg.startsWith("-")) files.push(arg);
    else if (arg === "-v") values[arg] = "";
    else if (arg in SHORT) types += SHORT[arg];
    else {
      const value = arg in VALUES ? (args[++i] ?? "") : "";
      if (!VALUES[arg]?.test(value)) {
        return failure(`not simulated: od ${arg} ${value}`.trimEnd(), 64);
      }
      if (arg === "-t") types += value;
      else values[arg] = value;
    }
  }

  const input = new BoundedStringBuilder(ctx.limits.maxInputBytes, "od input");
  for (const file of files.length === 0 ? ["-"] : files) {
    try {
      input.append(
        latin1FromBytes(
          file === "-"
            ? ctx.stdin
            : await readBytesFrom(ctx.fs, ctx.fs.resolvePath(ctx.cwd, file)),
        ),
      );
    } catch (error) {
      rethrowFatalExecutionError(error);
      return failure(`od: ${file}: No such file or directory`);
    }
  }
  const all = input.build();
  const start = Number(values["-j"]);
  const end = start + Number(values["-N"] ?? Number.POSITIVE_INFINITY);
  if (start > all.length) {
    return failure("od: cannot skip past end of combined input");
  }
  if (end <= all.length) hasEnough(ctx);
  const bytes = all.slice(start, end);

  const formats = (types.match(/\D\d?/g) ?? ["o2"]).map(formatOf);
  const lineWidth = Math.max(
    ...formats.map(({ size, width }) => (16 / size) * width),
  );
  const base = values["-A"];
  const address = (at: number) =>
    base === "n"
      ? ""
      : (start + at).toString(RADIX[base]).padStart(base === "x" ? 6 : 7, "0");
  const output = new BoundedStringBuilder(ctx.limits.maxStringLength, "od");
  let last = "";
  let wasRepeated = false;
  for (let at = 0; at < bytes.length; at += 16) {
    const turn = ctx.takeTurn?.();
    if (turn) await turn;
    const row = bytes.slice(at, at + 16);
    const isRepeated = row === last && !("-v" in values);
    if (!isRepeated) {
      const lines = formats.map((format) => showRow(row, format, lineWidth));
      const indent = " ".repeat(address(at).length);
      output.append(`${address(at)}${lines.join(`\n${indent}`)}\n`);
    } else if (!wasRepeated) output.append("*\n");
    [last, wasRepeated] = [row, isRepeated];
  }
  if (base !== "n") output.append(`${address(bytes.length)}\n`);
  return { stdout: output.build(), stderr: "", exitCode: 0 };
}

export const od: RuntimeCommand = {
  name: "od",
  execute: odExecute,
};
