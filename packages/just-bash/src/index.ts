export type {
  BackgroundJob,
  BashOptions,
  ExecOptions,
  JobOptions,
} from "./Bash.js";
export { Bash } from "./Bash.js";
export type { CommandName } from "./commands/registry.js";
export { getCommandNames } from "./commands/registry.js";
// Byte/text boundary helpers — required by custom commands that read
// `ctx.stdin` (an opaque `ByteString`).
export type { ByteString } from "./encoding.js";
export { decodeBytesToUtf8 } from "./encoding.js";
export type { FileContent, FsStat } from "./fs/interface.js";
export { ExecutionLimitError } from "./interpreter/errors.js";
export type { SideBySide } from "./interpreter/pipeline-execution.js";
export type { RegexEngine, RegexLike } from "./regex/index.js";
export { setRegexEngine } from "./regex/index.js";
export type {
  BashExecResult,
  Command,
  ExecResult,
  IFileSystem,
  OutputSink,
  ResolvedCommandContext,
} from "./types.js";
