/** The binary operators that need both of their operands. */

import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';
import { withEntries } from './changed-object.ts';
import { describe } from './json-output.ts';
import { checkSize, compare, fail, type JsonObject, MAX_CHARACTERS, NESTING, plain, type Value } from './values.ts';

type Operator = (left: Value, right: Value) => Value;

export function rejectPair(left: Value, right: Value, problem: string): never {
  return fail(`${describe(left)} and ${describe(right)} ${problem}`);
}

/** @param apply  returns undefined for types that the operator does not accept */
function arithmetic(verb: string, apply: (a: Value, b: Value) => Value | undefined): Operator {
  return (left, right) => {
    const result = apply(plain(left), plain(right));
    return result === undefined ? rejectPair(left, right, `cannot be ${verb}`) : result;
  };
}

const addAlike = arithmetic('added', (a, b) => {
  if (typeof a === 'number') return typeof b === 'number' ? a + b : undefined;
  if (a instanceof Map) return b instanceof Map ? withEntries(a, b) : undefined;
  if (typeof a === 'string') return typeof b === 'string' ? joined(a, b, MAX_CHARACTERS) : undefined;
  return Array.isArray(a) && Array.isArray(b) ? joined(a, b) : undefined;
});

function joined<Sequence extends { length: number; concat(other: Sequence): Sequence }>(
  a: Sequence,
  b: Sequence,
  most?: number,
): Sequence {
  checkSize(a.length + b.length, most);
  return a.concat(b);
}

export const add: Operator = (a, b) => (a === null ? b : b === null ? a : addAlike(a, b));

/** Adds all values. Arrays and objects are joined at once, because each addition copies the sum. */
export function sum(values: Value[]): Value {
  const parts = values.filter((value) => value !== null);
  if (parts.length < 2) return parts[0] ?? null;
  if (parts.every((part) => Array.isArray(part))) {
    checkSize(parts.reduce((size, part) => size + part.length, 0));
    return parts.flat();
  }
  if (!parts.every((part) => part instanceof Map)) return values.reduce(add);
  const all: JsonObject = new Map();
  for (const part of parts) for (const [key, value] of part) all.set(key, value);
  return all;
}

export function split(text: string, separator: string): string[] {
  return text === '' || separator === '' ? [...text] : text.split(separator);
}

function repeat(text: string, times: number): Value {
  if (!(times >= 0)) return null;
  checkSize(text.length * times, MAX_CHARACTERS);
  return text === '' ? '' : text.repeat(times);
}

function* merge(a: JsonObject, b: JsonObject): Recursion<JsonObject> {
  const merged: JsonObject = new Map();
  for (const [key, value] of b) {
    const old = a.get(key);
    const isNested = old instanceof Map && value instanceof Map;
    merged.set(key, isNested ? yield* descend(merge(old, value)) : value);
  }
  return withEntries(a, merged);
}

const BY_ZERO = 'because the divisor is zero';

export const OPERATORS: Record<string, Operator> = {
  '+': add,
  '-': arithmetic('subtracted', (a, b) => {
    if (Array.isArray(a) && Array.isArray(b)) return a.filter((kept) => b.every((gone) => compare(kept, gone) !== 0));
    return typeof a === 'number' && typeof b === 'number' ? a - b : undefined;
  }),
  '*': arithmetic('multiplied', (a, b) => {
    if (typeof a === 'number' && typeof b === 'number') return a * b;
    if (typeof a === 'string' && typeof b === 'number') return repeat(a, b);
    if (typeof a === 'number' && typeof b === 'string') return repeat(b, a);
    return a instanceof Map && b instanceof Map ? complete(merge(a, b), NESTING) : undefined;
  }),
  '/': arithmetic('divided', (a, b) => {
    if (typeof a === 'string' && typeof b === 'string') return split(a, b);
    if (typeof a !== 'number' || typeof b !== 'number') return undefined;
    return b === 0 ? rejectPair(a, b, `cannot be divided ${BY_ZERO}`) : a / b;
  }),
  '%': arithmetic('divided (remainder)', (a, b) => {
    if (typeof a !== 'number' || typeof b !== 'number') return undefined;
    return Math.trunc(b) === 0
      ? rejectPair(a, b, `cannot be divided (remainder) ${BY_ZERO}`)
      : (Math.trunc(a) % Math.trunc(b)) + 0;
  }),
  '==': (a, b) => compare(a, b) === 0,
  '!=': (a, b) => compare(a, b) !== 0,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
};
