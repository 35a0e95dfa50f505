/**
 * AWK Type Conversion Helpers
 *
 * Pure functions for type conversion and truthiness checking.
 */

import { createUserRegex, type UserRegex } from "../../../regex/index.js";
import { compareText } from "../../../utils/compare-text.js";
import { formatPrintf } from "../format.js";
import type { AwkRuntimeContext } from "./context.js";
import type { AwkValue } from "./types.js";

/** The value of a variable that was never set: both "" and 0. */
export const UNSET: AwkValue = { text: "", number: 0 };

const NUMBER = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?\s*/i;

/** Input that looks like a number is compared as one; a string in the program never is. */
export function fromInput(text: string): AwkValue {
  return NUMBER.exec(text)?.[0] === text
    ? { text, number: Number(text) }
    : text;
}

export function isTruthy(val: AwkValue): boolean {
  return typeof val === "string" ? val !== "" : toNumber(val) !== 0;
}

/** A string counts as the number that it starts with, or as 0. */
export function toNumber(val: AwkValue): number {
  if (typeof val === "string") return Number(NUMBER.exec(val)?.[0] ?? 0);
  return typeof val === "number" ? val : val.number;
}

/** @param format  for numbers that are not integers */
export function toAwkString(val: AwkValue, format = "%.6g"): string {
  if (typeof val !== "number") return typeof val === "string" ? val : val.text;
  if (Number.isInteger(val)) return BigInt(val).toString();
  if (Number.isFinite(val)) return formatPrintf(format, [val]);
  return Number.isNaN(val) ? "-nan" : val < 0 ? "-inf" : "+inf";
}

export function compareValues(left: AwkValue, right: AwkValue): number {
  if (typeof left === "string" || typeof right === "string") {
    return compareText(toAwkString(left), toAwkString(right));
  }
  return toNumber(left) === toNumber(right)
    ? 0
    : toNumber(left) - toNumber(right);
}

/** @throws Error if the pattern is invalid */
export function compileRegex(
  ctx: AwkRuntimeContext,
  pattern: string,
): UserRegex {
  const flags = isTruthy(ctx.vars.IGNORECASE ?? 0) ? "i" : "";
  const key = `${flags}/${pattern}`;
  let regex = ctx.regexes.get(key);
  if (regex) return regex;
  // \<, \> and \y are gawk's word boundaries; a ] at the start of brackets is literal
  const source = pattern.replace(
    /\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]/g,
    (piece) =>
      /^\\[<>y]/.test(piece) ? "\\b" : piece.replace(/^(\[\^?)\]/, "$1\\]"),
  );
  try {
    regex = createUserRegex(source, flags);
  } catch {
    throw new Error(`fatal: invalid regexp: /${pattern}/`);
  }
  if (ctx.regexes.size < 100) ctx.regexes.set(key, regex);
  return regex;
}

/**
 * Test if a string matches a regex pattern.
 */
export function matchRegex(
  ctx: AwkRuntimeContext,
  pattern: string,
  text: string,
): boolean {
  return compileRegex(ctx, pattern).test(text);
}
