/**
 * Values of CEL expressions. An int is a bigint, a double a number and bytes a Uint8Array. A map is a plain object, or a Map if it has keys
 * other than strings.
 * @source github.com/google/cel-go/common/types
 */
import { deepEqual } from '../equal.ts';

/**
 * A value of a type that JavaScript lacks. A uint holds a bigint; a timestamp or duration its microseconds as a bigint; an optional its value or
 * undefined; a type its name.
 */
export class Opaque {
  readonly type: string;
  readonly value: unknown;
  constructor(type: string, value: unknown) {
    this.type = type;
    this.value = value;
  }
}

export type CelMap = Readonly<Record<string, unknown>> | ReadonlyMap<unknown, unknown>;

const PRIMITIVES: Readonly<Record<string, string>> = {
  bigint: 'int',
  number: 'double',
  boolean: 'bool',
  string: 'string',
};

export function typeNameOf(value: unknown): string {
  if (typeof value !== 'object') return PRIMITIVES[typeof value] ?? 'null';
  if (value === null) return 'null';
  if (value instanceof Opaque) return value.type;
  return Array.isArray(value) ? 'list' : value instanceof Uint8Array ? 'bytes' : 'map';
}

export function isMap(value: unknown): value is CelMap {
  return typeNameOf(value) === 'map';
}

export function optional(value: unknown): Opaque {
  return new Opaque('optional', value);
}

export function isOptional(value: unknown): value is Opaque {
  return typeNameOf(value) === 'optional';
}

/** The content of an opaque value; other values as they are. */
export function unwrapped(value: unknown): unknown {
  return value instanceof Opaque ? value.value : value;
}

export function entriesOf(map: CelMap): readonly (readonly [unknown, unknown])[] {
  return map instanceof Map ? [...map] : Object.entries(map).filter(([, value]) => value !== undefined);
}

export function mapOf(entries: readonly (readonly [unknown, unknown])[]): CelMap {
  return entries.every(([key]) => typeof key === 'string') ? Object.fromEntries(entries) : new Map(entries);
}

/** The value of a key; undefined when there is none. */
export function valueIn(map: CelMap, key: unknown): unknown {
  if (map instanceof Map) return entriesOf(map).find(([other]) => equal(key, other))?.[1];
  return typeof key === 'string' && Object.hasOwn(map, key) ? Reflect.get(map, key) : undefined;
}

/** The type that a literal such as `Object.spec{…}` was written with. */
export const literalTypes = new WeakMap<object, string>();

const unorderedLists = new WeakSet<readonly unknown[]>();

/** Marks a list of the type `set` or `map`, whose order does not matter for equality. */
export function unordered(list: readonly unknown[]): readonly unknown[] {
  unorderedLists.add(list);
  return list;
}

export function includes(list: readonly unknown[], wanted: unknown): boolean {
  return list.some((item) => equal(item, wanted));
}

export function equal(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (isNumber(left) && isNumber(right)) return compare(left, right) === 0;
  if (typeof left !== 'object' || typeNameOf(left) !== typeNameOf(right)) return false;
  if (Array.isArray(left) && Array.isArray(right)) {
    const matches = (item: unknown, i: number) =>
      unorderedLists.has(left) ? includes(right, item) : equal(item, right[i]);
    return left.length === right.length && left.every(matches);
  }
  if (isMap(left) && isMap(right)) {
    const entries = entriesOf(left);
    return (
      entries.length === entriesOf(right).length && entries.every(([key, value]) => equal(value, valueIn(right, key)))
    );
  }
  if (left instanceof Uint8Array) return compare(left, right) === 0;
  return (isOptional(left) ? equal : deepEqual)(unwrapped(left), unwrapped(right));
}

function isNumber(value: unknown): boolean {
  return typeof value === 'bigint' || typeof value === 'number' || typeNameOf(value) === 'uint';
}

/** -1, 0 or 1 for values that have an order; NaN if one of them is not a number. */
export function compare(left: unknown, right: unknown): number {
  const [a, b] = [orderOf(left), orderOf(right)];
  return a < b ? -1 : a > b ? 1 : a >= b ? 0 : Number.NaN;
}

function orderOf(value: unknown): string | number | bigint {
  const content = unwrapped(value);
  if (content instanceof Uint8Array) return Array.from(content, (byte) => String.fromCharCode(byte)).join('');
  return typeof content === 'string' || typeof content === 'bigint' ? content : Number(content);
}

/** Ends the evaluation with an error. */
export function fail(message: string): never {
  throw new Error(message);
}
