/**
 * Commands read a file at once, so of an endless one such as /dev/urandom they get only the beginning.
 * Their result is right if a later command needs no more than that, as `head` does, and refused if not.
 */

import type { ExecutionScope } from "../execution-scope.js";
import type { IFileSystem } from "../fs/interface.js";
import type { RuntimeCommandContext } from "../types.js";
import { ExecutionLimitError } from "./errors.js";
import { Pipe } from "./pipe.js";
import type { InterpreterContext } from "./types.js";

/** The same file system, which notes in `scope` when an endless file is read. */
export function notingEndlessFiles(
  fs: IFileSystem,
  scope: ExecutionScope,
): IFileSystem {
  const noted = (path: string): string => {
    if (fs.isEndless?.(path)) scope.partlyRead = path;
    return path;
  };
  return {
    ...fs,
    readFile: (path, options) => fs.readFile(noted(path), options),
    readFileBuffer: (path) => fs.readFileBuffer(noted(path)),
  };
}

/** The command does not need the rest of its input. */
export function hasEnough({ executionScope }: RuntimeCommandContext): void {
  if (executionScope) executionScope.partlyRead = undefined;
}

/** Call after a command, before its output is delivered. */
export function refusePartialResult(ctx: InterpreterContext): void {
  const { executionScope: scope, state } = ctx;
  const path = scope.partlyRead;
  if (path === undefined || state.sinks.stdout instanceof Pipe) return;
  if (state.groupStdin instanceof Pipe && !state.groupStdin.isDrained) return;
  scope.partlyRead = undefined;
  throw new ExecutionLimitError(
    `not simulated: reading all of ${path}; take a part of it with head -c`,
    "string_length",
  );
}
