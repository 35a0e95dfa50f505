/**
 * AWK Field Operations
 *
 * Handles $0, $1, $2, etc. field access and modification.
 */

import { ExecutionLimitError } from "../../../interpreter/errors.js";
import type { AwkRuntimeContext } from "./context.js";
import { compileRegex, fromInput, toAwkString } from "./type-coercion.js";
import type { AwkValue } from "./types.js";

/** Splits at runs of blanks for " ", at any other single character, or at a regular expression. */
export function splitFields(
  ctx: AwkRuntimeContext,
  line: string,
  separator: string,
  isRegex = false,
): AwkValue[] {
  if (line === "") return [];
  if (!isRegex && separator.length <= 1) {
    const texts =
      separator === " "
        ? (line.match(/[^ \t\n]+/g) ?? [])
        : line.split(separator);
    return texts.map(fromInput);
  }
  const fields: AwkValue[] = [];
  let from = 0;
  for (const { 0: match, index = 0 } of compileRegex(ctx, separator).matchAll(
    line,
  )) {
    if (match === "") continue;
    fields.push(fromInput(line.slice(from, index)));
    from = index + match.length;
  }
  return [...fields, fromInput(line.slice(from))];
}

/** Adds or drops fields, and rebuilds $0. */
export function setFieldCount(ctx: AwkRuntimeContext, count: number): void {
  if (count > ctx.maxArrayElements) {
    throw new ExecutionLimitError(
      `field limit exceeded (${ctx.maxArrayElements})`,
      "array_elements",
    );
  }
  ctx.fields = Array.from({ length: count }, (_, i) => ctx.fields[i] ?? "");
  ctx.NF = ctx.fields.length;
  ctx.line = ctx.fields.map((field) => toAwkString(field)).join(ctx.OFS);
}

/**
 * Get a field value by index.
 * $0 is the whole line, $1 is first field, etc.
 */
export function getField(ctx: AwkRuntimeContext, index: number): AwkValue {
  if (index === 0) {
    return fromInput(ctx.line);
  }
  if (index < 0 || index > ctx.fields.length) {
    return "";
  }
  return ctx.fields[index - 1] ?? "";
}

/**
 * Set a field value by index.
 * Setting $0 re-splits the line. Setting other fields rebuilds $0.
 */
export function setField(
  ctx: AwkRuntimeContext,
  index: number,
  value: AwkValue,
): void {
  if (index === 0) {
    // Setting $0 re-splits the line
    setCurrentLine(ctx, toAwkString(value));
  } else if (index > 0) {
    ctx.fields[index - 1] = value;
    setFieldCount(ctx, ctx.fields.length);
  }
}

/**
 * Update context with a new line (used when processing input).
 */
export function setCurrentLine(ctx: AwkRuntimeContext, line: string): void {
  ctx.line = line;
  // In paragraph mode, a line break also separates fields
  const parts = ctx.vars.RS === "" ? line.split("\n") : [line];
  ctx.fields = parts.flatMap((part) => splitFields(ctx, part, ctx.FS));
  ctx.NF = ctx.fields.length;
}
