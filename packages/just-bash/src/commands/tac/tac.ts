/**
 * tac - concatenate and print files in reverse
 *
 * Usage: tac [OPTION]... [FILE]...
 *
 * Writes each FILE to standard output, last line first.
 */

import { latin1FromBytes } from "../../encoding.js";
import type {
  ExecResult,
  RuntimeCommand,
  RuntimeCommandContext,
} from "../../types.js";
import { readFiles } from "../../utils/file-reader.js";

async function tacExecute(
  args: string[],
  ctx: RuntimeCommandContext,
): Promise<ExecResult> {
  const { files, stderr, exitCode } = await readFiles(ctx, args, {
    cmdName: "tac",
  });
  const lines = files.flatMap(({ content }) =>
    (latin1FromBytes(content).match(/[^\n]*\n|[^\n]+/g) ?? []).reverse(),
  );
  return { stdout: lines.join(""), stderr, exitCode, stdoutKind: "bytes" };
}

export const tac: RuntimeCommand = {
  name: "tac",
  execute: tacExecute,
};
