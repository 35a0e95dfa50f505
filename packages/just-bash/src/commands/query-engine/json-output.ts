/** Prints values as jq does. */

import {
  checkSize,
  MOST_CHARACTERS,
  NumberLiteral,
  sortedKeys,
  typeOf,
  type Value,
} from "./values.js";

export interface JsonStyle {
  /** One level of indentation. Without it, the value is printed on one line. */
  indent?: string;
  sortKeys?: boolean;
}

export function toJson(value: Value, style: JsonStyle = {}): string {
  const { indent, sortKeys } = style;
  const colon = indent === undefined ? ":" : ": ";
  let text = "";
  const append = (item: Value, margin: string): void => {
    checkSize(text.length, MOST_CHARACTERS);
    const inner = margin + (indent ?? "");
    if (Array.isArray(item)) {
      text += "[";
      item.forEach((element, i) => {
        text += i > 0 ? `,${inner}` : inner;
        append(element, inner);
      });
      text += item.length > 0 ? `${margin}]` : "]";
    } else if (item instanceof Map) {
      text += "{";
      (sortKeys ? sortedKeys(item) : [...item.keys()]).forEach((key, i) => {
        text += (i > 0 ? `,${inner}` : inner) + quote(key) + colon;
        append(item.get(key) ?? null, inner);
      });
      text += item.size > 0 ? `${margin}}` : "}";
    } else if (typeof item === "string") text += quote(item);
    else if (typeof item === "number") text += formatNumber(item);
    else text += item instanceof NumberLiteral ? item.text : String(item);
  };
  append(value, indent === undefined ? "" : "\n");
  return text;
}

function quote(text: string): string {
  return JSON.stringify(text).replaceAll("\x7f", "\\u007f");
}

export function formatNumber(number: number): string {
  if (Number.isNaN(number)) return "null";
  if (Object.is(number, -0)) return "-0";
  const size = Math.min(Math.abs(number), Number.MAX_VALUE);
  if (size === 0 || (size >= 1e-4 && size < 1e16)) return String(number);
  const [mantissa, exponent] = size.toExponential().split("e");
  const digits = mantissa.replace(".", "");
  const zeros = Number(exponent) + 1 - digits.length;
  const text =
    size > 1 && zeros <= 15
      ? digits + "0".repeat(zeros)
      : `${mantissa}e${exponent[0]}${exponent.slice(1).padStart(2, "0")}`;
  return number < 0 ? `-${text}` : text;
}

/** A string as it is, anything else as JSON. */
export function toText(value: Value): string {
  return typeof value === "string" ? value : toJson(value);
}

export function abbreviate(value: Value, most: number): string {
  const text = toJson(value);
  return text.length > most ? `${text.slice(0, most - 3)}...` : text;
}

/** A value in an error message: `string ("abc")`. */
export function describe(value: Value): string {
  return `${typeOf(value)} (${abbreviate(value, 14)})`;
}
