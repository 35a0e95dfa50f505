/** The files and commands that a program writes to, `system` and `close`. */

import { ExecutionLimitError } from "../../../interpreter/errors.js";
import type { AwkRedirection } from "../ast.js";
import type { AwkRuntimeContext } from "./context.js";

function checkSize(ctx: AwkRuntimeContext, text: string): string {
  if (ctx.maxOutputSize === 0 || text.length <= ctx.maxOutputSize) return text;
  throw new ExecutionLimitError(
    `output size limit exceeded (${ctx.maxOutputSize} bytes)`,
    "string_length",
  );
}

export function writeOutput(ctx: AwkRuntimeContext, text: string): void {
  ctx.output = checkSize(ctx, ctx.output + text);
}

/** A command gets its input when the pipe is closed. `>` empties a file only when it opens it. */
export async function writeTo(
  ctx: AwkRuntimeContext,
  redirect: AwkRedirection["redirect"],
  target: string,
  text: string,
): Promise<void> {
  if (redirect === "|") {
    ctx.outputPipes.set(
      target,
      checkSize(ctx, (ctx.outputPipes.get(target) ?? "") + text),
    );
  } else if (target === "/dev/stdout" || target === "-") writeOutput(ctx, text);
  else if (target === "/dev/stderr") await ctx.printError?.(text);
  else if (ctx.fs && ctx.cwd) {
    const path = ctx.fs.resolvePath(ctx.cwd, target);
    const isNew = redirect === ">" && !ctx.openedFiles.has(target);
    ctx.openedFiles.add(target);
    try {
      await ctx.fs[isNew ? "writeFile" : "appendFile"](path, text);
    } catch (error) {
      const reason = /E[A-Z]+: ([^,]*)/.exec(String(error))?.[1] ?? error;
      throw new Error(`fatal: cannot redirect to \`${target}': ${reason}`);
    }
  }
}

/** @returns the exit status */
export async function runCommand(
  ctx: AwkRuntimeContext,
  command: string,
  stdin?: string,
): Promise<number> {
  const result = await ctx.exec?.(command, stdin);
  writeOutput(ctx, result?.stdout ?? "");
  return result?.exitCode ?? -1;
}

/** @returns the exit status of a command, 0 for a file, -1 if nothing of that name is open */
export async function closeChannel(
  ctx: AwkRuntimeContext,
  name: string,
): Promise<number> {
  const input = ctx.outputPipes.get(name);
  if (ctx.outputPipes.delete(name)) return runCommand(ctx, name, input);
  const status = ctx.getlineCommandStreams.get(name)?.status ?? 0;
  const open = [
    ctx.getlineCommandStreams,
    ctx.getlineFileStreams,
    ctx.openedFiles,
  ];
  return open.filter((names) => names.delete(name)).length > 0 ? status : -1;
}
