/** Prints values as jq does. */

import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';
import {
  checkSize,
  isLiteral,
  type JsonObject,
  MAX_CHARACTERS,
  NESTING,
  sortedKeys,
  typeOf,
  type Value,
} from './values.ts';

interface JsonStyle {
  /** One level of indentation. Without it, the value is printed on one line. */
  readonly indent?: string | undefined;
  readonly sortsKeys?: boolean;
  readonly hasColors?: boolean;
}

const COLORS: Readonly<Record<string, string>> = {
  null: '0;90',
  string: '0;32',
  array: '1;39',
  object: '1;39',
  key: '1;34',
};

export function toJson(value: Value, style: JsonStyle = {}): string {
  if (!hasParts(value)) return paint(leafText(value), typeOf(value), style);
  return complete(append('', value, style.indent === undefined ? '' : '\n', style), NESTING);
}

function paint(part: string, kind: string, { hasColors }: JsonStyle): string {
  return hasColors ? `\x1b[${COLORS[kind] ?? '0;39'}m${part}\x1b[0m` : part;
}

/** @returns `start`, followed by the item */
function* append(start: string, item: Collection, margin: string, style: JsonStyle): Recursion<string> {
  const inner = margin + (style.indent ?? '');
  const colon = paint(':', 'object', style) + (style.indent === undefined ? '' : ' ');
  const isObject = item instanceof Map;
  let text = start;
  let before = paint(isObject ? '{' : '[', typeOf(item), style);
  for (const [key, part] of style.sortsKeys && isObject ? sortedEntries(item) : item.entries()) {
    text += before + inner + (typeof key === 'string' ? paint(quote(key), 'key', style) + colon : '');
    checkSize(text.length, MAX_CHARACTERS);
    if (hasParts(part)) text = yield* descend(append(text, part, inner, style));
    else text += paint(leafText(part), typeOf(part), style);
    before = paint(',', 'object', style);
  }
  return text + margin + paint(isObject ? '}' : ']', typeOf(item), style);
}

type Collection = Value[] | JsonObject;

function hasParts(value: Value): value is Collection {
  return Array.isArray(value) ? value.length > 0 : value instanceof Map && value.size > 0;
}

function sortedEntries(object: JsonObject): [string, Value][] {
  return sortedKeys(object).map((key) => [key, object.get(key) ?? null]);
}

/** A value that contains no others. */
function leafText(value: Value): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'number') return formatNumber(value);
  if (isLiteral(value)) return value.text;
  return Array.isArray(value) ? '[]' : value instanceof Map ? '{}' : String(value);
}

function quote(text: string): string {
  return JSON.stringify(text).replaceAll('\x7f', '\\u007f');
}

export function formatNumber(number: number): string {
  if (Number.isNaN(number)) return 'null';
  if (Object.is(number, -0)) return '-0';
  const size = Math.min(Math.abs(number), Number.MAX_VALUE);
  if (size === 0 || (size >= 1e-4 && size < 1e16)) return String(number);
  const [mantissa = '', exponent = ''] = size.toExponential().split('e');
  const digits = mantissa.replace('.', '');
  const zeros = Number(exponent) + 1 - digits.length;
  const text =
    size > 1 && zeros <= 15
      ? digits + '0'.repeat(zeros)
      : `${mantissa}e${exponent[0]}${exponent.slice(1).padStart(2, '0')}`;
  return number < 0 ? `-${text}` : text;
}

/** A string as it is, anything else as JSON. */
export function toText(value: Value): string {
  return typeof value === 'string' ? value : toJson(value);
}

export function abbreviate(value: Value, most: number): string {
  const text = toJson(value);
  return text.length > most ? `${text.slice(0, most - 3)}...` : text;
}

/** A value in an error message: `string ("abc")`. */
export function describe(value: Value): string {
  return `${typeOf(value)} (${abbreviate(value, 14)})`;
}
