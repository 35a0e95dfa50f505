/** Builtins that compute one value from their input and the values of their arguments. */

import { byteLength } from '../../lib/bytes.ts';
import { exp, log } from '../../lib/engine/math.ts';
import {
  acos,
  acosh,
  asin,
  asinh,
  atan,
  atan2,
  atanh,
  cbrt,
  cos,
  cosh,
  expm1,
  log1p,
  log2,
  log10,
  pow,
  sin,
  sinh,
  tan,
  tanh,
} from '../../lib/engine/more-math.ts';
import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';
import { asKey } from './evaluator.ts';
import { parseJson, parseNumber } from './json-input.ts';
import { describe, toJson, toText } from './json-output.ts';
import { add, rejectPair, split, sum } from './operators.ts';
import { asPath, deletePaths, elementsOf, entriesOf, getKey, positionsOf, setPath } from './paths.ts';
import { checkSize, compare, fail, Halt, isLiteral, NESTING, plain, typeOf, type Value } from './values.ts';

/** Its number of parameters, less the input, is the number of arguments in jq. */
export type ValueBuiltin = (input: Value, ...args: Value[]) => Value;

export function reject(value: Value, problem: string): never {
  return fail(`${describe(value)} ${problem}`);
}

export function asString(value: Value, problem: string): string {
  return typeof value === 'string' ? value : fail(problem);
}

function asNumber(value: Value): number {
  const number = plain(value);
  return typeof number === 'number' ? number : reject(value, 'number required');
}

function asSortable(value: Value): Value[] {
  return Array.isArray(value) ? value : reject(value, 'cannot be sorted, as it is not an array');
}

function onStrings(problem: string, apply: (text: string, argument: string) => Value): ValueBuiltin {
  return (text, argument) => apply(asString(text, problem), asString(argument, problem));
}

function* contains(whole: Value, part: Value): Recursion<boolean> {
  if (typeof whole === 'string' && typeof part === 'string') return whole.includes(part);
  if (Array.isArray(whole) && Array.isArray(part)) {
    for (const wanted of part) if (!(yield* someContains(whole, wanted))) return false;
    return true;
  }
  if (whole instanceof Map && part instanceof Map) {
    for (const [key, wanted] of part)
      if (!whole.has(key) || !(yield* descend(contains(getKey(whole, key), wanted)))) return false;
    return true;
  }
  return compare(whole, part) === 0;
}

function* someContains(wholes: Value[], part: Value): Recursion<boolean> {
  for (const whole of wholes) if (yield* descend(contains(whole, part))) return true;
  return false;
}

/** Sorts the elements by their keys, and groups those with equal keys. */
function groupBy(input: Value, keys: Value): Value[][] {
  if (!Array.isArray(input) || !Array.isArray(keys)) {
    return rejectPair(input, keys, 'cannot be sorted, as they are not both arrays');
  }
  const order = [...input.keys()].sort((a, b) => compare(keys[a]!, keys[b]!));
  const groups: Value[][] = [];
  order.forEach((at, i) => {
    if (i === 0 || compare(keys[order[i - 1]!]!, keys[at]!) !== 0) groups.push([]);
    groups.at(-1)!.push(input[at]!);
  });
  return groups;
}

function* flatten(values: Value[], depth: number, flat: Value[] = []): Recursion<Value[]> {
  for (const value of values) {
    if (Array.isArray(value) && depth > 0) yield* descend(flatten(value, depth - 1, flat));
    else checkSize(flat.push(value));
  }
  return flat;
}

const MATH = {
  floor: Math.floor, ceil: Math.ceil, trunc: Math.trunc, sqrt: Math.sqrt, cbrt, exp, expm1, log, log2, log10, log1p, sin, cos, tan, asin, acos, atan, sinh, cosh, tanh, asinh, acosh, atanh,
}; // biome-ignore format: a list of names reads best as running text

export const VALUE_BUILTINS: Record<string, ValueBuiltin> = {
  ...Object.fromEntries(Object.entries(MATH).map(([name, compute]) => [name, (x: Value) => compute(asNumber(x))])),
  round: (x) => Math.sign(asNumber(x)) * Math.round(Math.abs(asNumber(x))),
  fabs: (x) => Math.abs(asNumber(x)),
  pow: (_, x, y) => pow(asNumber(x), asNumber(y)),
  atan2: (_, y, x) => atan2(asNumber(y), asNumber(x)),
  fmod: (_, x, y) => asNumber(x) % asNumber(y),
  infinite: (_) => Number.POSITIVE_INFINITY,
  nan: (_) => Number.NaN,
  isnan: (x) => Number.isNaN(x),
  _negate(x) {
    if (isLiteral(x)) return { text: `-${x.text}`.replace('--', '') };
    return typeof x === 'number' ? 0 - x : reject(x, 'cannot be negated');
  },

  type: typeOf,
  error: fail,
  _halt(message, status) {
    throw new Halt(toText(message), asNumber(status));
  },
  length(input) {
    const value = plain(input) ?? 0;
    if (typeof value === 'boolean') return reject(value, 'has no length');
    if (typeof value === 'number') return Math.abs(value);
    if (typeof value === 'string') return [...value].length;
    return value instanceof Map ? value.size : value.length;
  },
  keys_unsorted: (input) =>
    Array.isArray(input) || input instanceof Map ? [...input.keys()] : reject(input, 'has no keys'),
  has(input, written) {
    const key = plain(written);
    if (input instanceof Map && typeof key === 'string') return input.has(key);
    if (Array.isArray(input) && typeof key === 'number') return key >= 0 && key < input.length;
    return input !== null && fail(`Cannot check whether ${typeOf(input)} has a ${typeOf(key)} key`);
  },
  contains: (whole, part) =>
    typeOf(whole) === typeOf(part)
      ? complete(contains(whole, part), NESTING)
      : rejectPair(whole, part, 'cannot have their containment checked'),
  indices(whole, part) {
    if (Array.isArray(whole)) return positionsOf(whole, Array.isArray(part) ? part : [part]);
    return typeof whole === 'string' && typeof part === 'string'
      ? positionsOf([...whole], [...part])
      : getKey(whole, part);
  },
  add: (input) => sum(elementsOf(input)),
  flatten: (input, depth) =>
    asNumber(depth) < 0
      ? fail('flatten depth must not be negative')
      : complete(flatten(elementsOf(input), asNumber(depth)), NESTING),
  sort: (input) => asSortable(input).toSorted(compare),
  _group_by: groupBy,
  _from_pairs: (pairs) =>
    new Map(Array.from(entriesOf(pairs), ([, pair]) => [asKey(getKey(pair, 0)), getKey(pair, 1)])),
  setpath: (input, path, part) => setPath(input, asPath(path), part),
  delpaths: (input, paths) =>
    Array.isArray(paths) ? deletePaths(input, paths.map(asPath)) : fail('Paths must be specified as an array'),

  tostring: toText,
  tojson: (input) => toJson(input),
  fromjson: (input) => (typeof input === 'string' ? parseJson(input) : reject(input, 'only strings can be parsed')),
  tonumber: (input) =>
    typeOf(input) === 'number'
      ? input
      : (parseNumber(typeof input === 'string' ? input : '') ?? reject(input, 'cannot be parsed as a number')),
  toboolean: (input) =>
    /^(true|false)$/.test(toText(input)) ? toText(input) === 'true' : reject(input, 'cannot be parsed as a boolean'),
  utf8bytelength: (input) =>
    typeof input === 'string' ? byteLength(input) : reject(input, 'only strings have UTF-8 byte length'),
  startswith: onStrings('startswith() requires string inputs', (text, start) => text.startsWith(start)),
  endswith: onStrings('endswith() requires string inputs', (text, end) => text.endsWith(end)),
  split: onStrings('split input and separator must be strings', split),
  join: (input, separator) =>
    elementsOf(input).reduce(
      (text: Value, part, i) =>
        add(i > 0 ? add(text, separator) : text, compare(part, []) < 0 ? toText(part ?? '') : part),
      '',
    ),
  ltrim: (input) => asString(input, 'trim input must be a string').trimStart(),
  rtrim: (input) => asString(input, 'trim input must be a string').trimEnd(),
  ascii_downcase: (input) =>
    asString(input, 'explode input must be a string').replace(/[A-Z]+/g, (run) => run.toLowerCase()),
  ascii_upcase: (input) =>
    asString(input, 'explode input must be a string').replace(/[a-z]+/g, (run) => run.toUpperCase()),
  explode: (input) => Array.from(asString(input, 'explode input must be a string'), (char) => char.codePointAt(0) ?? 0),
  implode(input) {
    if (!Array.isArray(input)) return fail('implode input must be an array');
    const isValid = (code: number) => code >= 0 && code <= 0x10ffff && code >> 11 !== 0x1b;
    return input
      .map((code) => Math.trunc(asNumber(code)))
      .map((code) => String.fromCodePoint(isValid(code) ? code : 0xfffd))
      .join('');
  },
};
