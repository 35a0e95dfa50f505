/**
 * AWK Built-in Functions
 *
 * Implementation of AWK built-in functions for the AST-based interpreter.
 */

import { BoundedStringBuilder } from "../../bounded-builder.js";
import { ExecutionLimitError } from "../../interpreter/errors.js";
import type { UserRegex } from "../../regex/index.js";
import { formatStrftime } from "../printf/strftime.js";
import type { AwkExpr } from "./ast.js";
import { formatPrintf } from "./format.js";
import { closeChannel, runCommand } from "./interpreter/channels.js";
import type { AwkRuntimeContext } from "./interpreter/context.js";
import { splitFields } from "./interpreter/fields.js";
import {
  compareValues,
  compileRegex,
  fromInput,
  toAwkString,
  toNumber,
} from "./interpreter/type-coercion.js";
import type { AwkValue } from "./interpreter/types.js";
import { fillArray, getArray } from "./interpreter/variables.js";

/**
 * Interface for evaluating expressions (passed from interpreter)
 */
export interface AwkEvaluator {
  evalExpr: (expr: AwkExpr) => Promise<AwkValue>;
}

export type AwkBuiltinFn = (
  args: AwkExpr[],
  ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
) => AwkValue | Promise<AwkValue>;

const DEFAULT_AWK_STRING_LIMIT = 10 * 1024 * 1024;

function createAwkStringBuilder(maxBytes: number): BoundedStringBuilder {
  return new BoundedStringBuilder(
    maxBytes,
    "awk string",
    () =>
      new ExecutionLimitError(
        `string size limit exceeded (${maxBytes} bytes)`,
        "string_length",
      ),
  );
}

function awkStringLimit(ctx: AwkRuntimeContext): number {
  return ctx.maxOutputSize > 0 ? ctx.maxOutputSize : DEFAULT_AWK_STRING_LIMIT;
}

function boundedRegexReplace(
  target: string,
  regex: UserRegex,
  shouldReplace: (matchNumber: number) => boolean,
  replacer: (match: RegExpMatchArray) => string,
  maxBytes: number,
): { value: string; replacements: number } {
  const output = createAwkStringBuilder(maxBytes);
  let cursor = 0;
  let matchNumber = 0;
  let replacements = 0;
  for (const match of regex.matchAll(target)) {
    const index = match.index ?? 0;
    matchNumber++;
    output.append(target.slice(cursor, index));
    if (shouldReplace(matchNumber)) {
      output.append(replacer(match));
      replacements++;
    } else {
      output.append(match[0]);
    }
    cursor = index + match[0].length;
  }
  output.append(target.slice(cursor));
  return { value: output.build(), replacements };
}

/**
 * Extract a regex pattern from an AWK expression argument.
 * Handles both regex literals and string expressions.
 */
async function extractPatternArg(
  arg: AwkExpr,
  evaluator: AwkEvaluator,
): Promise<string> {
  if (arg.type === "regex") {
    return arg.pattern;
  }
  return toAwkString(await evaluator.evalExpr(arg));
}

function arrayNameOf(arg: AwkExpr | undefined): string {
  if (arg?.type === "variable") return arg.name;
  throw new Error("fatal: an argument is not an array");
}

/** A builtin that needs only the values of its arguments. */
function onValues(
  compute: (
    ctx: AwkRuntimeContext,
    ...values: AwkValue[]
  ) => AwkValue | Promise<AwkValue>,
): AwkBuiltinFn {
  return async (args, ctx, evaluator) => {
    const values: AwkValue[] = [];
    for (const arg of args) values.push(await evaluator.evalExpr(arg));
    return compute(ctx, ...values);
  };
}

// ─── String Functions ───────────────────────────────────────────

async function awkLength(
  args: AwkExpr[],
  ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length === 0) {
    return ctx.line.length;
  }
  const array = args[0].type === "variable" && getArray(ctx, args[0].name);
  if (array) return Object.keys(array).length;
  const str = toAwkString(await evaluator.evalExpr(args[0]));
  return str.length;
}

async function awkSubstr(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<string> {
  if (args.length < 2) return "";
  const str = toAwkString(await evaluator.evalExpr(args[0]));
  const start = Math.floor(toNumber(await evaluator.evalExpr(args[1]))) - 1;

  if (args.length >= 3) {
    const len = Math.floor(toNumber(await evaluator.evalExpr(args[2])));
    return str.substr(Math.max(0, start), len);
  }
  return str.substr(Math.max(0, start));
}

async function awkIndex(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length < 2) return 0;
  const str = toAwkString(await evaluator.evalExpr(args[0]));
  const target = toAwkString(await evaluator.evalExpr(args[1]));
  const idx = str.indexOf(target);
  return idx === -1 ? 0 : idx + 1;
}

async function awkSplit(
  args: AwkExpr[],
  ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length < 2) return 0;
  const str = toAwkString(await evaluator.evalExpr(args[0]));

  const separator = args[2]
    ? await extractPatternArg(args[2], evaluator)
    : ctx.FS;
  return fillArray(
    ctx,
    arrayNameOf(args[1]),
    splitFields(ctx, str, separator, args[2]?.type === "regex"),
  );
}

/** `sub` and `gsub` */
function substitution(isGlobal: boolean): AwkBuiltinFn {
  return async (args, ctx, evaluator) => {
    if (args.length < 2) return 0;

    const pattern = await extractPatternArg(args[0], evaluator);
    const replacement = toAwkString(await evaluator.evalExpr(args[1]));
    const target = args[2] ?? {
      type: "field",
      index: { type: "number", value: 0 },
    };
    const { value, replacements } = boundedRegexReplace(
      toAwkString(await evaluator.evalExpr(target)),
      compileRegex(ctx, pattern),
      (matchNumber) => isGlobal || matchNumber === 1,
      (match) =>
        createSubReplacement(replacement, match[0], awkStringLimit(ctx)),
      awkStringLimit(ctx),
    );
    if (
      replacements > 0 &&
      (target.type === "field" ||
        target.type === "variable" ||
        target.type === "array_access")
    ) {
      await evaluator.evalExpr({
        type: "assignment",
        operator: "=",
        target,
        value: { type: "string", value },
      });
    }
    return replacements;
  };
}

/** gawk's `asort` and `asorti` */
function sorting(
  elementsOf: (array: Record<string, AwkValue>) => AwkValue[],
): AwkBuiltinFn {
  return (args, ctx) => {
    const elements = elementsOf(getArray(ctx, arrayNameOf(args[0])) ?? {});
    const isText = (value: AwkValue) => Number(typeof value === "string");
    elements.sort((a, b) => isText(a) - isText(b) || compareValues(a, b));
    return fillArray(ctx, arrayNameOf(args[1] ?? args[0]), elements);
  };
}

function createSubReplacement(
  replacement: string,
  match: string,
  maxBytes: number,
): string {
  const result = createAwkStringBuilder(maxBytes);
  let i = 0;
  while (i < replacement.length) {
    if (replacement[i] === "\\" && i + 1 < replacement.length) {
      const next = replacement[i + 1];
      if (next === "&") {
        result.append("&");
        i += 2;
      } else if (next === "\\") {
        result.append("\\");
        i += 2;
      } else {
        result.append(`\\${next}`);
        i += 2;
      }
    } else if (replacement[i] === "&") {
      result.append(match);
      i++;
    } else {
      result.append(replacement[i]);
      i++;
    }
  }
  return result.build();
}

async function awkMatch(
  args: AwkExpr[],
  ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length < 2) {
    ctx.RSTART = 0;
    ctx.RLENGTH = -1;
    return 0;
  }

  const str = toAwkString(await evaluator.evalExpr(args[0]));
  const pattern = await extractPatternArg(args[1], evaluator);

  const match = compileRegex(ctx, pattern).exec(str);
  if (args[2]) {
    fillArray(
      ctx,
      arrayNameOf(args[2]),
      Array.from(match ?? [], (group) => fromInput(group ?? "")),
      0,
    );
  }
  ctx.RSTART = match ? match.index + 1 : 0;
  ctx.RLENGTH = match ? match[0].length : -1;
  return ctx.RSTART;
}

async function awkGensub(
  args: AwkExpr[],
  ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<string> {
  if (args.length < 3) return "";

  const pattern = await extractPatternArg(args[0], evaluator);
  const replacement = toAwkString(await evaluator.evalExpr(args[1]));
  const how = toAwkString(await evaluator.evalExpr(args[2]));
  const target =
    args.length >= 4
      ? toAwkString(await evaluator.evalExpr(args[3]))
      : ctx.line;

  return boundedRegexReplace(
    target,
    compileRegex(ctx, pattern),
    (matchNumber) =>
      /^g/i.test(how) || matchNumber === (parseInt(how, 10) || 1),
    (match) =>
      processGensub(replacement, match[0], match.slice(1), awkStringLimit(ctx)),
    awkStringLimit(ctx),
  ).value;
}

function processGensub(
  replacement: string,
  match: string,
  groups: string[],
  maxBytes: number,
): string {
  const result = createAwkStringBuilder(maxBytes);
  let i = 0;
  while (i < replacement.length) {
    if (replacement[i] === "\\" && i + 1 < replacement.length) {
      const next = replacement[i + 1];
      if (next === "&") {
        result.append("&");
        i += 2;
      } else if (next === "0") {
        result.append(match);
        i += 2;
      } else if (next >= "1" && next <= "9") {
        const idx = parseInt(next, 10) - 1;
        result.append(groups[idx] || "");
        i += 2;
      } else if (next === "n") {
        result.append("\n");
        i += 2;
      } else if (next === "t") {
        result.append("\t");
        i += 2;
      } else {
        result.append(next);
        i += 2;
      }
    } else if (replacement[i] === "&") {
      result.append(match);
      i++;
    } else {
      result.append(replacement[i]);
      i++;
    }
  }
  return result.build();
}

async function awkTolower(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<string> {
  if (args.length === 0) return "";
  return toAwkString(await evaluator.evalExpr(args[0])).toLowerCase();
}

async function awkToupper(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<string> {
  if (args.length === 0) return "";
  return toAwkString(await evaluator.evalExpr(args[0])).toUpperCase();
}

async function awkSprintf(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<string> {
  if (args.length === 0) return "";
  const format = toAwkString(await evaluator.evalExpr(args[0]));
  const values: AwkValue[] = [];
  for (let i = 1; i < args.length; i++) {
    values.push(await evaluator.evalExpr(args[i]));
  }
  return formatPrintf(format, values);
}

// ─── Math Functions ─────────────────────────────────────────────

async function awkInt(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length === 0) return 0;
  return Math.trunc(toNumber(await evaluator.evalExpr(args[0])));
}

async function awkSqrt(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length === 0) return 0;
  return Math.sqrt(toNumber(await evaluator.evalExpr(args[0])));
}

async function awkSin(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length === 0) return 0;
  return Math.sin(toNumber(await evaluator.evalExpr(args[0])));
}

async function awkCos(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length === 0) return 0;
  return Math.cos(toNumber(await evaluator.evalExpr(args[0])));
}

async function awkAtan2(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  const y = args.length > 0 ? toNumber(await evaluator.evalExpr(args[0])) : 0;
  const x = args.length > 1 ? toNumber(await evaluator.evalExpr(args[1])) : 0;
  return Math.atan2(y, x);
}

async function awkLog(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length === 0) return 0;
  return Math.log(toNumber(await evaluator.evalExpr(args[0])));
}

async function awkExp(
  args: AwkExpr[],
  _ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  if (args.length === 0) return 1;
  return Math.exp(toNumber(await evaluator.evalExpr(args[0])));
}

function awkRand(
  _args: AwkExpr[],
  ctx: AwkRuntimeContext,
  _evaluator: AwkEvaluator,
): number {
  return ctx.random ? ctx.random() : Math.random();
}

async function awkSrand(
  args: AwkExpr[],
  ctx: AwkRuntimeContext,
  evaluator: AwkEvaluator,
): Promise<number> {
  const seed =
    args.length > 0
      ? toNumber(await evaluator.evalExpr(args[0]))
      : Math.floor(ctx.now() / 1000);
  ctx.vars._srand_seed = seed;
  return seed;
}

// ─── Time Functions, always in UTC ──────────────────────────────

function awkMktime(_ctx: AwkRuntimeContext, spec: AwkValue = ""): number {
  const [year, month, day, hour, minute, second] = toAwkString(spec)
    .trim()
    .split(/\s+/)
    .map(Number);
  const time = Date.UTC(
    year,
    month - 1,
    day,
    hour,
    minute,
    second ?? Number.NaN,
  );
  return Number.isNaN(time) ? -1 : time / 1000;
}

function awkStrftime(
  ctx: AwkRuntimeContext,
  format: AwkValue = "%a %b %e %H:%M:%S %Z %Y",
  seconds: AwkValue = ctx.now() / 1000,
): string {
  return formatStrftime(
    toAwkString(format),
    Math.floor(toNumber(seconds)),
    "UTC",
  );
}

// ─── Built-in Function Registry ─────────────────────────────────

export const awkBuiltins: Map<string, AwkBuiltinFn> = new Map([
  // String functions
  ["length", awkLength],
  ["substr", awkSubstr],
  ["index", awkIndex],
  ["split", awkSplit],
  ["sub", substitution(false)],
  ["gsub", substitution(true)],
  ["match", awkMatch],
  ["gensub", awkGensub],
  ["tolower", awkTolower],
  ["toupper", awkToupper],
  ["sprintf", awkSprintf],

  // Math functions
  ["int", awkInt],
  ["sqrt", awkSqrt],
  ["sin", awkSin],
  ["cos", awkCos],
  ["atan2", awkAtan2],
  ["log", awkLog],
  ["exp", awkExp],
  ["rand", awkRand],
  ["srand", awkSrand],

  // Arrays
  ["asort", sorting(Object.values)],
  ["asorti", sorting(Object.keys)],

  // Commands and files
  [
    "system",
    onValues((ctx, command = "") => runCommand(ctx, toAwkString(command))),
  ],
  ["close", onValues((ctx, name = "") => closeChannel(ctx, toAwkString(name)))],
  // Output is written whenever awk waits for input
  ["fflush", () => 0],

  // Time
  ["systime", (_args, ctx) => Math.floor(ctx.now() / 1000)],
  ["mktime", onValues(awkMktime)],
  ["strftime", onValues(awkStrftime)],
]);
