/**
 * For commands in a pipeline that run concurrently with the previous one: reads input in pieces of
 * whole lines, and writes output before the end of input.
 */

import {
  type ByteString,
  decodeBytesToUtf8,
  encodeUtf8ToBytes,
  latin1FromBytes,
  unsafeBytesFromLatin1,
} from "../encoding.js";
import type { ExecResult, RuntimeCommandContext } from "../types.js";

/** Yields standard input as it arrives; in one piece if it is complete. */
export async function* inputPieces(
  ctx: RuntimeCommandContext,
): AsyncGenerator<ByteString> {
  if (!ctx.input) {
    yield ctx.stdin;
    return;
  }
  for (;;) {
    const piece = await ctx.input.readLines();
    if (latin1FromBytes(piece) === "") return;
    yield piece;
  }
}

/** Writes output immediately, or collects it for the result. */
export class PieceOutput {
  private collected = "";

  constructor(
    private readonly ctx: RuntimeCommandContext,
    private readonly kind: "text" | "bytes" = "text",
  ) {}

  /** @param isUrgent  write without buffering, as with `--line-buffered` */
  async print(output: string, isUrgent = false): Promise<void> {
    if (output === "") return;
    await this.ctx.takeTurn?.();
    const { stdout, signal } = this.ctx;
    if (!stdout?.buffer) {
      if (!stdout) this.collected += output;
      else if (this.kind === "text") stdout.write(output);
      else stdout.write(decodeBytesToUtf8(unsafeBytesFromLatin1(output)));
      return;
    }
    const bytes =
      this.kind === "bytes"
        ? output
        : latin1FromBytes(encodeUtf8ToBytes(output));
    if (isUrgent) stdout.writeBytes?.(bytes);
    else stdout.buffer(bytes);
    await stdout.room?.(signal);
  }

  result(exitCode: number, stderr = ""): ExecResult {
    this.ctx.stdout?.writeBytes?.("");
    return {
      stdout: this.collected,
      stderr,
      exitCode,
      stdoutKind: this.kind,
    };
  }
}
