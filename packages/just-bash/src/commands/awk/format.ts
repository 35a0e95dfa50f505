/** The formats of `printf` and `sprintf`, as in C. */

import { ExecutionLimitError } from "../../interpreter/errors.js";
import { toAwkString, toNumber } from "./interpreter/type-coercion.js";
import type { AwkValue } from "./interpreter/types.js";

const MAX_PRINTF_WIDTH = 1_000_000;
const DIRECTIVE =
  /%(?:(\d+)\$)?([-+ #0']*)(\d+|\*)?(?:\.(\*|\d*))?[hlLjz]*([diouxXeEfFgGcs%])/g;

export function formatPrintf(format: string, values: AwkValue[]): string {
  let used = 0;
  const next = (position?: string): AwkValue => {
    const value = values[position ? Number(position) - 1 : used++];
    if (value !== undefined) return value;
    throw new Error("fatal: not enough arguments to satisfy format string");
  };
  const sizeOf = (text: string): number => {
    const size = Math.trunc(toNumber(text === "*" ? next() : text));
    if (Math.abs(size) <= MAX_PRINTF_WIDTH) return size;
    throw new ExecutionLimitError(
      `printf of awk: width limit exceeded (${MAX_PRINTF_WIDTH})`,
      "string_length",
    );
  };
  return format.replace(
    DIRECTIVE,
    (_, position, flags: string, widthText = "", digits, kind: string) => {
      if (kind === "%") return kind;
      const width = sizeOf(widthText);
      const wanted = digits === undefined ? -1 : sizeOf(digits);
      const precision = wanted < 0 ? undefined : wanted;
      const value = next(position);
      const pad = (text: string) =>
        flags.includes("-") || width < 0
          ? text.padEnd(Math.abs(width))
          : text.padStart(width);
      if (kind === "s") return pad(toAwkString(value).slice(0, precision));
      if (kind === "c") {
        return pad(
          typeof value === "string"
            ? ([...value][0] ?? "")
            : String.fromCharCode(toNumber(value)),
        );
      }
      const isInteger = "diouxX".includes(kind);
      const number = isInteger ? Math.trunc(toNumber(value)) : toNumber(value);
      if (!Number.isFinite(number)) return pad(toAwkString(number));
      const sign =
        number < 0
          ? "-"
          : flags.includes("+")
            ? "+"
            : flags.includes(" ")
              ? " "
              : "";
      const text = unsigned(Math.abs(number), kind.toLowerCase(), precision);
      const hasZeros =
        flags.includes("0") && !flags.includes("-") && !(isInteger && digits);
      const whole =
        sign + text.padStart(hasZeros ? width - sign.length : 0, "0");
      return pad(kind < "a" ? whole.toUpperCase() : whole);
    },
  );
}

function unsigned(
  size: number,
  kind: string,
  precision: number | undefined,
): string {
  const digits = Math.min(precision ?? 6, 90);
  if (kind === "f") return fixed(size, digits);
  if (kind === "e") return exponential(size, digits);
  if (kind === "g") {
    const decimals = Math.max(digits - 1, 0);
    const exponent = Number(size.toExponential(decimals).split("e")[1]);
    const text =
      exponent < -4 || exponent > decimals
        ? exponential(size, decimals)
        : fixed(size, decimals - exponent);
    return text.includes(".") ? text.replace(/\.?0*(e.*)?$/, "$1") : text;
  }
  return BigInt(size)
    .toString(kind === "x" ? 16 : kind === "o" ? 8 : 10)
    .padStart(precision ?? 0, "0");
}

function exponential(size: number, decimals: number): string {
  return size.toExponential(decimals).replace(/\b\d$/, "0$&");
}

/** C rounds an exact half to the even digit; `toFixed` rounds it up. */
function fixed(size: number, decimals: number): string {
  if (size >= 1e21) return BigInt(size) + (0).toFixed(decimals).slice(1);
  const exact = size.toFixed(100);
  const end = exact.indexOf(".") + 1 + decimals;
  const cut = exact.slice(0, end).replace(/\.$/, "");
  return /^50*$/.test(exact.slice(end)) && /[02468]$/.test(cut)
    ? cut
    : size.toFixed(decimals);
}
