import { hasEnough } from "../../interpreter/endless-files.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { latin1FromBytes } from "../../encoding.js";
import { hasHelpFlag, showHelp } from "../help.js";
import { inputPieces, PieceOutput } from "../pieces.js";
import {
  getHead,
  type HeadTailOptions,
  parseHeadTailArgs,
  processHeadTailFiles,
} from "./head-tail-shared.js";

const headHelp = {
  name: "head",
  summary: "output the first part of files",
  usage: "head [OPTION]... [FILE]...",
  options: [
    "-c, --bytes=NUM    print the first NUM bytes",
    "-n, --lines=NUM    print the first NUM lines (default 10)",
    "-q, --quiet        never print headers giving file names",
    "-v, --verbose      always print headers giving file names",
    "    --help         display this help and exit",
  ],
};

export const headCommand: RuntimeCommand = {
  name: "head",

  async execute(
    args: string[],
    ctx: RuntimeCommandContext,
  ): Promise<ExecResult> {
    if (hasHelpFlag(args)) {
      return showHelp(headHelp);
    }

    const parsed = parseHeadTailArgs(args, "head");
    if (!parsed.ok) {
      return parsed.error;
    }

    const { lines, bytes } = parsed.options;

    const hasEnd = lines >= 0 && (bytes ?? 0) >= 0;
    if (parsed.options.files.length === 0 && hasEnd) {
      return headOfInput(ctx, parsed.options);
    }
    return processHeadTailFiles(ctx, parsed.options, "head", (content) =>
      getHead(content, lines, bytes),
    );
  },
};

/** Reads only as much input as needed, so that `head` ends on endless input. */
async function headOfInput(
  ctx: RuntimeCommandContext,
  { lines, bytes }: HeadTailOptions,
): Promise<ExecResult> {
  const output = new PieceOutput(ctx, "bytes");
  let left = bytes ?? lines;
  if (left === 0) {
    hasEnough(ctx);
    return output.result(0);
  }
  for await (const piece of inputPieces(ctx)) {
    const text = latin1FromBytes(piece);
    const head =
      bytes === null ? getHead(text, left, null) : text.slice(0, left);
    await output.print(head);
    left -= bytes === null ? head.split("\n").length - 1 : head.length;
    if (left <= 0) {
      hasEnough(ctx);
      ctx.input?.putBack?.(text.slice(head.length));
      break;
    }
  }
  return output.result(0);
}
