/**
 * How Go values are represented: `nothing` is the absence of a value, null a nil `interface {}`, a bigint an int, a number a float64; arrays and plain objects
 * are `[]interface {}` and `map[string]interface {}`, unless `typed` has given them another type.
 */
import { byteLength, bytesOf } from '../bytes.ts';
import { isRecord } from '../is-record.ts';
import { LimitError } from '../limit.ts';

export const nothing = Symbol('no value');

/** Something that the real program can do and the simulation cannot. Commands report it as they report a limit. */
export class Unsupported extends LimitError {}

/** An int64, which comes from `--set`, API objects and arithmetic. Functions with an int parameter reject it. */
export class Int64 {
  readonly value: bigint;
  constructor(value: bigint | number) {
    this.value = BigInt.asIntN(64, BigInt(value));
  }
}

/** A byte of a string or of a file. */
export class Uint8 extends Int64 {}

/** A `[]uint8`, kept as a string because files may be large. */
export class GoBytes {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** Converts an Int64 to a bigint; other values stay as they are. */
export const plain = (value: unknown): unknown => (value instanceof Int64 ? value.value : value);

/** Converts the whole numbers of an API object to integers. */
export function integersIn(value: unknown): unknown {
  if (typeof value === 'number') return Number.isInteger(value) && Math.abs(value) < 2 ** 63 ? new Int64(value) : value;
  if (Array.isArray(value)) return value.map(integersIn);
  if (!isRecord(value)) return value;
  const present = Object.entries(value).filter(([, item]) => item !== undefined);
  return Object.fromEntries(present.map(([key, item]) => [key, integersIn(item)]));
}

type Members = Readonly<Record<string, unknown>>;

/** A struct with methods and fields: `.Capabilities`, a time. The type of a pointer begins with a star. */
export class GoStruct {
  readonly type: string;
  readonly members: Members;
  /** Its printed text, if it has a String method. */
  readonly text: string | undefined;
  /** Its value in JSON and YAML, if that is neither its text nor its fields. */
  readonly json: unknown;
  constructor(type: string, members: Members, { text, json }: { text?: string; json?: unknown } = {}) {
    this.type = type;
    this.members = members;
    this.text = text;
    this.json = json;
  }

  fields(): [string, unknown][] {
    return Object.entries(this.members).filter(([, member]) => !(member instanceof GoFunction));
  }
}

/** The type of a list or map. */
export interface CollectionType {
  readonly name: string;
  /** The type of its items, if that is not `interface {}`. */
  readonly item?: string;
  /** A nil list or map is empty, but JSON writes it as null. */
  readonly isNil?: boolean;
  readonly methods?: (self: unknown) => Functions;
}

const collectionTypes = new WeakMap<object, CollectionType>();

/** Gives a list or map a type. @returns the same object */
export function typed<T extends object>(collection: T, type: CollectionType | undefined): T {
  if (type !== undefined) collectionTypes.set(collection, type);
  return collection;
}

export function collectionTypeOf(value: unknown): CollectionType | undefined {
  if (value instanceof GoBytes) return { name: '[]uint8', item: 'uint8' };
  return typeof value === 'object' && value !== null ? collectionTypes.get(value) : undefined;
}

export const stringList = (items: string[]): string[] => typed(items, { name: '[]string', item: 'string' });

export const stringMap = <T extends object>(map: T): T => typed(map, { name: 'map[string]string', item: 'string' });

/** Marks an empty list or map as nil. */
export function nilIfEmpty<T extends object>(collection: T): T {
  if (sizeOf(collection) > 0) return collection;
  return typed(collection, { name: typeOf(collection), ...collectionTypeOf(collection), isNil: true });
}

/** The value of a key that a map lacks. */
export function zeroItemOf(map: unknown): unknown {
  const item = collectionTypeOf(map)?.item;
  return item === 'string' ? '' : item === '[]uint8' ? new GoBytes('') : null;
}

/**
 * A function with its parameter types, one letter each (see `TYPES`). A star means that the last parameter is variadic.
 */
export class GoFunction {
  readonly takes: string;
  /** Returns a value, or a `Call` that computes it by running other templates. */
  readonly run: (...args: never[]) => unknown;
  constructor(takes: string, run: (...args: never[]) => unknown) {
    this.takes = takes;
    this.run = run;
  }
}

export type Functions = Readonly<Record<string, GoFunction>>;

const TYPES: Readonly<Record<string, string>> = {
  s: 'string',
  i: 'int',
  f: 'float64',
  b: 'bool',
  m: 'map[string]interface {}',
  l: '[]interface {}',
  t: 'time.Time',
  c: 'sprig.certificate',
  a: 'interface {}',
  /** Any value, or none. */
  v: 'reflect.Value',
};

export const typeNamed = (letter: string): string => TYPES[letter] ?? '';

export type Kind = 'invalid' | 'bool' | 'int' | 'float64' | 'string' | 'slice' | 'map' | 'struct';

export function kindOf(value: unknown): Kind {
  if (value === nothing || value === null || value === undefined) return 'invalid';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'number') return 'float64';
  if (typeof value === 'bigint' || value instanceof Int64) return 'int';
  if (typeof value === 'boolean') return 'bool';
  if (Array.isArray(value) || value instanceof GoBytes) return 'slice';
  return value instanceof GoStruct ? 'struct' : 'map';
}

/** Type name, as Go's %T prints it. */
export function typeOf(value: unknown): string {
  if (value instanceof GoStruct) return value.type;
  if (value instanceof Int64) return value instanceof Uint8 ? 'uint8' : 'int64';
  const kind = kindOf(value);
  if (kind === 'invalid') return '<nil>';
  return collectionTypeOf(value)?.name ?? (kind === 'slice' ? typeNamed('l') : kind === 'map' ? typeNamed('m') : kind);
}

/** The entries of a map; other values have none. */
export const entriesOf = (value: unknown): Record<string, unknown> =>
  kindOf(value) === 'map' && isRecord(value) ? value : {};

/** The items of a list; other values have none. */
export function itemsOf(value: unknown): readonly unknown[] {
  if (value instanceof GoBytes) return Array.from(bytesOf(value.text), (byte) => new Uint8(byte));
  return Array.isArray(value) ? value : [];
}

export function sizeOf(value: unknown): number {
  if (typeof value === 'string') return byteLength(value);
  if (value instanceof GoBytes) return byteLength(value.text);
  return Array.isArray(value) ? value.length : Object.keys(entriesOf(value)).length;
}

export function truth(value: unknown): boolean {
  switch (kindOf(value)) {
    case 'invalid':
      return false;
    case 'string':
    case 'slice':
    case 'map':
      return sizeOf(value) > 0;
    default:
      return value !== false && value !== 0 && plain(value) !== 0n;
  }
}
