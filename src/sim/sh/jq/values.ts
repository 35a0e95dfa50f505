/** The values of jq, their order, and its errors. */

import { LimitError, limitExceeded } from '../../lib/limit.ts';

/** A number that is printed as it was read, such as `1.0` or the 64-bit ID of an etcd member. */
interface NumberLiteral {
  readonly text: string;
}

/** Objects are maps, because JavaScript's objects move keys such as "80" to the front. */
export type JsonObject = Map<string, Value>;

export type Value = null | boolean | number | NumberLiteral | string | Value[] | JsonObject;

/** An error that `try` catches. */
export class QueryError {
  readonly value: Value;
  constructor(value: Value) {
    this.value = value;
  }
}

/** Ends jq with a message and an exit status; `try` does not catch it. */
export class Halt {
  readonly message: string;
  readonly status: number;
  constructor(message: string, status: number) {
    this.message = message;
    this.status = status;
  }
}

export function fail(value: Value): never {
  throw new QueryError(value);
}

const MAX_ELEMENTS = 5_000_000;
export const MAX_CHARACTERS = 64 * 1024 * 1024;

/** jq shares its memory with the host, so a value cannot grow without limit. */
export function checkSize(size: number, most = MAX_ELEMENTS): void {
  if (size <= most) return;
  throw most === MAX_CHARACTERS ? new LimitError('more than 64 MiB in jq') : limitExceeded(most, 'elements in jq');
}

export function isLiteral(value: Value): value is NumberLiteral {
  return typeof value === 'object' && value !== null && 'text' in value;
}

/** Turns a literal into a number, and leaves other values as they are. */
export function plain(value: Value): Exclude<Value, NumberLiteral> {
  return isLiteral(value) ? Number(value.text) : value;
}

export function typeOf(value: Value): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return isLiteral(value) ? 'number' : typeof value;
}

export function isTruthy(value: Value): boolean {
  return value !== false && value !== null;
}

export function objectOf(fields: Record<string, Value>): JsonObject {
  return new Map(Object.entries(fields));
}

export function sortedKeys(object: JsonObject): string[] {
  return [...object.keys()].sort(compareText);
}

/** By code point: a surrogate pair comes after every other character. */
function compareText(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a.charCodeAt(at) === b.charCodeAt(at)) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}

export const NESTING = 'levels of nesting in jq';

const TYPES = ['null', 'boolean', 'number', 'string', 'array', 'object'];

/** The order of `sort` and `<`: by type first, then by content. */
export function compare(left: Value, right: Value): number {
  const order = compareOutside(left, right);
  if (typeof order === 'number') return order;
  const open = [{ lists: order, at: 0 }];
  for (let top = open.at(-1); top !== undefined; top = open.at(-1)) {
    const [a, b] = top.lists;
    if (top.at < a.length && top.at < b.length) {
      const inner = compareOutside(a[top.at]!, b[top.at++]!);
      if (typeof inner !== 'number') open.push({ lists: inner, at: 0 });
      else if (inner !== 0) return inner;
    } else if (a.length !== b.length) return a.length - b.length;
    else open.pop();
  }
  return 0;
}

/** @returns the order, or the two lists of parts that decide it */
function compareOutside(left: Value, right: Value): number | [Value[], Value[]] {
  if (left === right) return 0;
  const a = plain(left);
  const b = plain(right);
  if (typeof a === 'string' && typeof b === 'string') return compareText(a, b);
  if (typeof a === 'number' && typeof b === 'number') {
    if (a !== b) return Number.isNaN(a) || a < b ? -1 : 1;
    // Long integers can differ although they round to the same number
    return isLiteral(left) && isLiteral(right) && /^[-\d]+$/.test(left.text + right.text)
      ? Number(BigInt(left.text) - BigInt(right.text))
      : 0;
  }
  if (typeof a === 'boolean' && typeof b === 'boolean') return a ? 1 : -1;
  if (Array.isArray(a) && Array.isArray(b)) return [a, b];
  if (a instanceof Map && b instanceof Map) {
    const keys = sortedKeys(a);
    const valuesOf = (object: JsonObject) => keys.map((key) => object.get(key) ?? null);
    return compare(keys, sortedKeys(b)) || [valuesOf(a), valuesOf(b)];
  }
  return TYPES.indexOf(typeOf(a)) - TYPES.indexOf(typeOf(b));
}
