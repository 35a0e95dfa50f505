/**
 * Template functions for lists, maps and numbers.
 * @source github.com/Masterminds/sprig list.go, dict.go, numeric.go, defaults.go, reflect.go; dario.cat/mergo
 */

import { pow } from '../../../../../sim/lib/engine/more-math.ts';
import { checkedItems } from '../../../../../sim/lib/go-template/budget.ts';
import { subList } from '../../../../../sim/lib/go-template/builtins.ts';
import { functionsOf, type Row } from '../../../../../sim/lib/go-template/function-table.ts';
import { parseFloat64, parseInteger } from '../../../../../sim/lib/go-template/literals.ts';
import {
  collectionTypeOf,
  entriesOf,
  GoBytes,
  GoStruct,
  Int64,
  itemsOf,
  kindOf,
  nilIfEmpty,
  plain,
  stringList,
  truth,
  typed,
  typeNamed,
  typeOf,
} from '../../../../../sim/lib/go-template/values.ts';
import { textOf } from './text-functions.ts';

type Dictionary = Record<string, unknown>;

const reflected = (value: unknown): string =>
  value instanceof Int64 ? typeOf(value) : typeOf(value).startsWith('*') ? 'ptr' : kindOf(value);

/** @param what  part of the error message if the value is not a list */
function listOf(
  value: unknown,
  what: string,
  message = (kind: string) => `Cannot ${what} type ${kind}`,
): readonly unknown[] {
  if (kindOf(value) === 'slice') return itemsOf(value);
  if (kindOf(value) === 'invalid') throw new Error('runtime error: invalid memory address or nil pointer dereference');
  throw new Error(message(reflected(value)));
}

/** Go's reflect.DeepEqual, for which values of different types differ. */
function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || typeOf(a) !== typeOf(b)) return false;
  if (a instanceof GoStruct && b instanceof GoStruct) return a.text === b.text && deepEqual(a.fields(), b.fields());
  if (a instanceof Int64) return a.value === plain(b);
  if (a instanceof GoBytes && b instanceof GoBytes) return a.text === b.text;
  const [left, right] = [Object.entries(a ?? {}), new Map(Object.entries(b ?? {}))];
  return left.length === right.size && left.every(([key, item]) => right.has(key) && deepEqual(item, right.get(key)));
}

function sliced(list: unknown, ...bounds: unknown[]): unknown {
  const { length } = listOf(list, 'slice', (kind) => `list should be type of slice or array but ${kind}`);
  if (length === 0) return null;
  const [from = 0, to = length] = bounds.map((bound) => Number(toInteger(bound)));
  if (from < 0 || from > to || to > length) throw new Error('reflect.Value.Slice: slice index out of bounds');
  return subList(list, from, to);
}

function chunks(size: bigint, list: unknown): unknown {
  const items = listOf(list, 'chunk');
  if (size < 1n) throw new Error('runtime error: makeslice: len out of range');
  const count = Number(size);
  const parts = Array.from({ length: Math.ceil(items.length / count) }, (_, i) =>
    items.slice(i * count, (i + 1) * count),
  );
  return typed(parts, { name: '[][]interface {}', item: '[]interface {}' });
}

/** A part of a list; nil if the list is empty. */
const partOf = (items: readonly unknown[], from: number, to?: number): unknown =>
  items.length === 0 ? nilIfEmpty([]) : items.slice(from, to);

/** Converts a value to a number by the rules of spf13/cast. */
function toFloat(value: unknown): number {
  const bare = plain(value);
  if (typeof bare === 'string') return parseFloat64(bare) ?? 0;
  return typeof bare === 'object' || typeof bare === 'symbol' ? 0 : Number(bare ?? 0);
}

function toInteger(value: unknown): bigint {
  const bare = plain(value);
  if (typeof bare === 'bigint') return bare;
  if (typeof bare === 'string') {
    const integer = parseInteger(bare.replace(/\.0+$/, '')) ?? 0n;
    return BigInt.asIntN(64, integer) === integer ? integer : 0n;
  }
  const number = Math.trunc(toFloat(bare));
  // On x86-64, Go converts a float that does not fit to the smallest integer.
  return Math.abs(number) < Number(MAX_INT) ? BigInt(number) : -MAX_INT - 1n;
}

const MAX_INT = 2n ** 63n - 1n;

/** strconv.Atoi without its error: 0 for an invalid text, the nearest integer for one that is too large. */
function atoi(text: string): bigint {
  const value = /^[-+]?\d+$/.test(text) ? BigInt(text) : 0n;
  return value > MAX_INT ? MAX_INT : value < -MAX_INT ? -MAX_INT - 1n : value;
}

const sum = (values: readonly unknown[], start: bigint, step: (a: bigint, b: bigint) => bigint): Int64 =>
  new Int64(values.reduce<bigint>((total, value) => step(total, toInteger(value)), start));

function divided(left: unknown, right: unknown, step: (a: bigint, b: bigint) => bigint): Int64 {
  if (toInteger(right) === 0n) throw new Error('runtime error: integer divide by zero');
  return new Int64(step(toInteger(left), toInteger(right)));
}

/** A decimal number: `[15n, 1]` is 1.5. Unlike floating point, 0.1 + 0.2 is exactly 0.3. */
type Decimal = readonly [digits: bigint, places: number];

function decimalOf(value: unknown): Decimal {
  const [digits = '', power] = toFloat(value).toExponential().split('e');
  const places = (digits.split('.')[1]?.length ?? 0) - Number(power);
  return [BigInt(digits.replace('.', '')) * 10n ** BigInt(Math.max(0, -places)), Math.max(0, places)];
}

/** @param step  called with both numbers scaled to the same number of decimal places */
const decimals = (takes: string, step: (a: bigint, b: bigint, places: number) => Decimal, ...more: number[]): Row => [
  takes,
  (first: unknown, ...rest: unknown[]) => {
    const [digits, places] = [...rest, ...more].map(decimalOf).reduce(([a, i], [b, j]) => {
      const most = Math.max(i, j);
      return step(a * 10n ** BigInt(most - i), b * 10n ** BigInt(most - j), most);
    }, decimalOf(first));
    return Number(`${digits}e${-places}`);
  },
];

/** Division with 16 decimal places, rounded. */
function quotient(a: bigint, b: bigint): Decimal {
  if (b === 0n) throw new Error('decimal division by 0');
  const twice = (a * 2n * 10n ** 16n) / b;
  return [(twice + (twice < 0n ? -1n : 1n)) / 2n, 16];
}

const floats = (choose: (...values: number[]) => number): Row => [
  'aa*',
  (...values: unknown[]) => choose(...values.map(toFloat)),
];

function steps(from: bigint, to: bigint, step: bigint): bigint[] {
  const found = typed<bigint[]>([], { name: '[]int', item: 'int' });
  if (step === 0n || to < from !== step < 0n) return found;
  checkedItems((to - from) / step);
  for (let i = from; step > 0n ? i < to : i > to; i += step) found.push(i);
  return found;
}

function rounded(value: unknown, places: bigint, on = 0.5): number {
  const power = pow(10, Number(places));
  const digit = power * toFloat(value);
  return (digit - Math.trunc(digit) >= on ? Math.ceil(digit) : Math.floor(digit)) / power;
}

/** Plain assignment would take the key `__proto__` for the prototype. */
function put(map: Dictionary, key: string, value: unknown): void {
  Object.defineProperty(map, key, { value, enumerable: true, writable: true, configurable: true });
}

/** Merges maps. Without `overwrites`, non-empty values of the target are kept. */
function merged(given: Dictionary | null, sources: readonly (Dictionary | null)[], overwrites: boolean): Dictionary {
  const target = given ?? {};
  for (const source of sources) {
    for (const [key, value] of Object.entries(source ?? {})) {
      const own = has(target, key) ? target[key] : undefined;
      if (kindOf(value) === 'map' && kindOf(own) === 'map') merged(entriesOf(own), [entriesOf(value)], overwrites);
      else if (overwrites || (kindOf(value) !== 'invalid' && !truth(own))) put(target, key, value);
    }
  }
  return target;
}

export function deepCopy(value: unknown): unknown {
  if (Array.isArray(value)) return typed(value.map(deepCopy), collectionTypeOf(value));
  if (kindOf(value) !== 'map') return value;
  const entries = Object.entries(entriesOf(value)).map(([key, item]) => [key, deepCopy(item)]);
  return typed(Object.fromEntries(entries), collectionTypeOf(value));
}

function dictionary(...pairs: unknown[]): Dictionary {
  const made: Dictionary = {};
  for (let i = 0; i < pairs.length; i += 2) put(made, textOf(pairs[i]), i + 1 < pairs.length ? pairs[i + 1] : '');
  return made;
}

function assertType(value: unknown, type: string): void {
  if (typeOf(value) !== type)
    throw new Error(`interface conversion: interface {} is ${typeOf(value).replace('<nil>', 'nil')}, not ${type}`);
}

function dug(...args: unknown[]): unknown {
  if (args.length < 3) throw new Error('dig needs at least three arguments');
  let inner = args.at(-1);
  assertType(inner, typeNamed('m'));
  for (const key of args.slice(0, -2)) assertType(key, 'string');
  for (const key of args.slice(0, -2)) {
    assertType(inner, typeNamed('m'));
    const entries = entriesOf(inner);
    if (!Object.hasOwn(entries, String(key))) return args.at(-2);
    inner = entries[String(key)];
  }
  return inner;
}

const includes = (list: readonly unknown[], value: unknown): boolean => list.some((item) => deepEqual(item, value));
const has = (map: Dictionary | null, key: string): boolean => map !== null && Object.hasOwn(map, key);

/** Functions that also exist as `must…` with the same behaviour. */
const withMust: Readonly<Record<string, Row>> = {
  append: ['aa', (list: unknown, item: unknown) => [...listOf(list, 'push on'), item]],
  push: ['aa', (list: unknown, item: unknown) => [...listOf(list, 'push on'), item]],
  prepend: ['aa', (list: unknown, item: unknown) => [item, ...listOf(list, 'prepend on')]],
  first: ['a', (list: unknown) => listOf(list, 'find first on')[0] ?? null],
  last: ['a', (list: unknown) => listOf(list, 'find last on').at(-1) ?? null],
  rest: ['a', (list: unknown) => partOf(listOf(list, 'find rest on'), 1)],
  initial: ['a', (list: unknown) => partOf(listOf(list, 'find initial on'), 0, -1)],
  reverse: ['a', (list: unknown) => [...listOf(list, 'find reverse on')].reverse()],
  compact: ['a', (list: unknown) => listOf(list, 'compact on').filter(truth)],
  uniq: [
    'a',
    (list: unknown) => listOf(list, 'find uniq on').filter((item, i, all) => !includes(all.slice(0, i), item)),
  ],
  without: [
    'aa*',
    (list: unknown, ...gone: unknown[]) => listOf(list, 'find without on').filter((item) => !includes(gone, item)),
  ],
  has: [
    'aa',
    (item: unknown, list: unknown) => kindOf(list) !== 'invalid' && includes(listOf(list, 'find has on'), item),
  ],
  slice: ['aa*', sliced],
  chunk: ['ia', chunks],
  merge: ['mm*', (target: Dictionary, ...sources: Dictionary[]) => merged(target, sources, false)],
  mergeOverwrite: ['mm*', (target: Dictionary, ...sources: Dictionary[]) => merged(target, sources, true)],
  deepCopy: [
    'a',
    (value: unknown) => {
      if (kindOf(value) === 'invalid') throw new Error('reflect: call of reflect.Value.Type on zero Value');
      return deepCopy(value);
    },
  ],
};

export const dataFunctions = functionsOf({
  ...withMust,
  ...Object.fromEntries(
    Object.entries(withMust).map(([name, row]) => [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, row]),
  ),
  list: ['a*', (...items: unknown[]) => items],
  tuple: ['a*', (...items: unknown[]) => items],
  concat: [
    'a*',
    (...lists: unknown[]) =>
      nilIfEmpty(lists.flatMap((list) => listOf(list, 'concat', (kind) => `Cannot concat type ${kind} as list`))),
  ],
  dict: ['a*', dictionary],
  get: ['ms', (map: Dictionary, key: string) => (has(map, key) ? map[key] : '')],
  set: [
    'msa',
    (map: Dictionary, key: string, value: unknown) => {
      if (map === null) throw new Error('assignment to entry in nil map');
      put(map, key, value);
      return map;
    },
  ],
  unset: [
    'ms',
    (map: Dictionary | null, key: string) => {
      delete map?.[key];
      return map ?? nilIfEmpty({});
    },
  ],
  hasKey: ['ms', has],
  pluck: ['sm*', (key: string, ...maps: Dictionary[]) => maps.filter((map) => has(map, key)).map((map) => map[key])],
  keys: ['m*', (...maps: Dictionary[]) => stringList(maps.flatMap((map) => Object.keys(map ?? {})))],
  values: ['m', (map: Dictionary) => Object.values(map ?? {})],
  pick: [
    'ms*',
    (map: Dictionary, ...keys: string[]) =>
      Object.fromEntries(keys.filter((key) => has(map, key)).map((key) => [key, map[key]])),
  ],
  omit: [
    'ms*',
    (map: Dictionary, ...keys: string[]) =>
      Object.fromEntries(Object.entries(map ?? {}).filter(([key]) => !keys.includes(key))),
  ],
  dig: ['a*', dug],
  default: ['aa*', (fallback: unknown, ...given: unknown[]) => (truth(given[0]) ? given[0] : fallback)],
  empty: ['a', (value: unknown) => !truth(value)],
  coalesce: ['a*', (...values: unknown[]) => values.find(truth) ?? null],
  all: ['a*', (...values: unknown[]) => values.every(truth)],
  any: ['a*', (...values: unknown[]) => values.some(truth)],
  ternary: ['aab', (yes: unknown, no: unknown, condition: boolean) => (condition ? yes : no)],
  typeOf: ['a', typeOf],
  typeIs: ['sa', (type: string, value: unknown) => type === typeOf(value)],
  typeIsLike: ['sa', (type: string, value: unknown) => [type, `*${type}`].includes(typeOf(value))],
  kindOf: ['a', reflected],
  kindIs: ['sa', (kind: string, value: unknown) => kind === reflected(value)],
  deepEqual: ['aa', deepEqual],
  int: ['a', toInteger],
  atoi: ['s', atoi],
  int64: ['a', (value: unknown) => new Int64(toInteger(value))],
  float64: ['a', toFloat],
  toDecimal: [
    'a',
    (value: unknown) => new Int64(/^[-+]?[0-7]{1,17}$/.test(textOf(value)) ? Number.parseInt(textOf(value), 8) : 0),
  ],
  add: ['a*', (...values: unknown[]) => sum(values, 0n, (a, b) => a + b)],
  add1: ['a', (value: unknown) => new Int64(toInteger(value) + 1n)],
  sub: ['aa', (left: unknown, right: unknown) => new Int64(toInteger(left) - toInteger(right))],
  mul: ['aa*', (...values: unknown[]) => sum(values, 1n, (a, b) => a * b)],
  div: ['aa', (left: unknown, right: unknown) => divided(left, right, (a, b) => a / b)],
  mod: ['aa', (left: unknown, right: unknown) => divided(left, right, (a, b) => a % b)],
  max: ['aa*', (first: unknown, ...rest: unknown[]) => sum(rest, toInteger(first), (a, b) => (b > a ? b : a))],
  biggest: ['aa*', (first: unknown, ...rest: unknown[]) => sum(rest, toInteger(first), (a, b) => (b > a ? b : a))],
  min: ['aa*', (first: unknown, ...rest: unknown[]) => sum(rest, toInteger(first), (a, b) => (b < a ? b : a))],
  addf: decimals('a*', (a, b, places) => [a + b, places]),
  add1f: decimals('a', (a, b, places) => [a + b, places], 1),
  subf: decimals('aa*', (a, b, places) => [a - b, places]),
  mulf: decimals('aa*', (a, b, places) => [a * b, 2 * places]),
  divf: decimals('aa*', quotient),
  maxf: floats(Math.max),
  minf: floats(Math.min),
  floor: ['a', (value: unknown) => Math.floor(toFloat(value))],
  ceil: ['a', (value: unknown) => Math.ceil(toFloat(value))],
  round: ['aif*', rounded],
  until: ['i', (count: bigint) => steps(0n, count, count < 0n ? -1n : 1n)],
  untilStep: ['iii', steps],
  seq: [
    'i*',
    (...given: bigint[]) => {
      const [first = 1n, second = first, third] = given;
      if (given.length === 0 || given.length > 3) return '';
      const [from, to] = given.length === 1 ? [1n, first] : [first, third ?? second];
      const way = to < from ? -1n : 1n;
      return steps(from, to + way, third === undefined ? way : second).join(' ');
    },
  ],
});
