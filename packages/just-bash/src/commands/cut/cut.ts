import { BoundedStringBuilder } from "../../bounded-builder.js";
import {
  type ByteString,
  decodeBytesToUtf8,
  latin1FromBytes,
} from "../../encoding.js";
import { ExecutionLimitError } from "../../interpreter/errors.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { readAndConcat } from "../../utils/file-reader.js";
import { splitOptions } from "../../utils/split-options.js";
import { hasHelpFlag, showHelp, unknownOption } from "../help.js";
import { inputPieces, PieceOutput } from "../pieces.js";

const cutHelp = {
  name: "cut",
  summary: "remove sections from each line of files",
  usage: "cut [OPTION]... [FILE]...",
  options: [
    "-c LIST              select only these characters",
    "-d DELIM             use DELIM instead of TAB for field delimiter",
    "-f LIST              select only these fields",
    "-s, --only-delimited  do not print lines without delimiters",
    "    --help           display this help and exit",
  ],
};

interface CutRange {
  start: number;
  end: number | null; // null means to end of line
}

function parseRange(spec: string, maximum: number): CutRange[] {
  const ranges: CutRange[] = [];
  const parts = spec.split(",");

  if (parts.length > maximum) {
    throw new ExecutionLimitError(
      `cut: range count limit exceeded (${maximum})`,
      "array_elements",
    );
  }

  for (const part of parts) {
    if (part.includes("-")) {
      const [start, end] = part.split("-");
      const parsedStart = start ? Number(start) : 1;
      const parsedEnd = end ? Number(end) : null;
      if (
        !Number.isSafeInteger(parsedStart) ||
        parsedStart < 1 ||
        (parsedEnd !== null &&
          (!Number.isSafeInteger(parsedEnd) || parsedEnd < parsedStart))
      ) {
        throw new ExecutionLimitError("cut: invalid range", "array_elements");
      }
      ranges.push({ start: parsedStart, end: parsedEnd });
    } else {
      const num = Number(part);
      if (!Number.isSafeInteger(num) || num < 1) {
        throw new ExecutionLimitError("cut: invalid range", "array_elements");
      }
      ranges.push({ start: num, end: num });
    }
  }

  return ranges;
}

/** Marks the selected fields or characters; output is always in the order of the line. */
function selection(
  ranges: CutRange[],
  count: number,
  isComplement: boolean,
): boolean[] {
  return Array.from(
    { length: count },
    (_, i) =>
      ranges.some(
        ({ start, end }) => i + 1 >= start && (end === null || i < end),
      ) !== isComplement,
  );
}

export const cutCommand: RuntimeCommand = {
  name: "cut",
  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    if (hasHelpFlag(args)) {
      return showHelp(cutHelp);
    }

    let delimiter = "\t";
    let fieldSpec: string | null = null;
    let charSpec: string | null = null;
    let suppressNoDelim = false;
    let isComplement = false;
    let outputDelimiter: string | undefined;
    const files: string[] = [];

    // Parse arguments
    args = splitOptions(args, {
      valued: "bcdf",
      long: { bytes: "b", characters: "c", delimiter: "d", fields: "f" },
    });
    for (let i = 0; i < args.length; i++) {
      const arg = args[i];
      if (arg === "-d") {
        delimiter = args[++i] || "\t";
      } else if (arg === "-f") {
        fieldSpec = args[++i];
      } else if (arg === "-c" || arg === "-b") {
        charSpec = args[++i];
      } else if (arg === "--complement") {
        isComplement = true;
      } else if (arg.startsWith("--output-delimiter=")) {
        outputDelimiter = arg.slice(arg.indexOf("=") + 1);
      } else if (arg === "-s" || arg === "--only-delimited") {
        suppressNoDelim = true;
      } else if (arg.startsWith("-") && arg !== "-") {
        return unknownOption("cut", arg);
      } else {
        files.push(arg);
      }
    }

    if (!fieldSpec && !charSpec) {
      return {
        stdout: "",
        stderr:
          "cut: you must specify a list of bytes, characters, or fields\n",
        exitCode: 1,
      };
    }

    const ranges = parseRange(
      fieldSpec || charSpec || "1",
      ctx.limits.maxArrayElements,
    );
    const printed = new PieceOutput(ctx, charSpec ? "text" : "bytes");
    // Read from files or stdin. Field mode (-f) is byte-clean: ASCII
    // delimiters never collide with multibyte UTF-8 leading bytes (≥0x80).
    // Char mode (-c) needs codepoint awareness, so decode then re-encode.
    const cut = (piece: ByteString): string => {
      const output = new BoundedStringBuilder(
        Math.min(ctx.limits.maxOutputSize, ctx.limits.maxStringLength),
        "cut",
      );
      const content = charSpec
        ? decodeBytesToUtf8(piece)
        : latin1FromBytes(piece);

      // Split into lines
      const lines = content.split("\n");
      if (lines.length > 0 && lines[lines.length - 1] === "") {
        lines.pop();
      }
    for (const line of lines) {
      if (charSpec) {
        // Character mode (-s has no effect in character mode). Slice by
        // codepoints — `Array.from` splits on Unicode code points so emoji
        // and CJK chars count as one position each.
        const chars = Array.from(line);
        const isSelected = selection(ranges, chars.length, isComplement);
        output.append(`${chars.filter((_, i) => isSelected[i]).join("")}\n`);
      } else {
        // Field mode: a line without the delimiter is printed unchanged, or omitted with -s
        if (!line.includes(delimiter)) {
          if (!suppressNoDelim) output.append(`${line}\n`);
          continue;
        }
        const fields = line.split(delimiter);
        const isSelected = selection(ranges, fields.length, isComplement);
        output.append(
          `${fields.filter((_, i) => isSelected[i]).join(outputDelimiter ?? delimiter)}\n`,
        );
      }
    }
      return output.build();
    };

    if (files.length === 0) {
      for await (const piece of inputPieces(ctx)) {
        await printed.print(cut(piece));
      }
    } else {
      const readResult = await readAndConcat(ctx, files, { cmdName: "cut" });
      if (!readResult.ok) return readResult.error;
      await printed.print(cut(readResult.content));
    }
    return printed.result(0);
  },
};
