/**
 * Built-in functions of Go templates.
 * @source text/template/funcs.go
 */

import { bytesOf, sliceBytes } from '../bytes.ts';
import { compareText } from '../fields.ts';
import { isPrintable } from '../go-quote.ts';
import { printed, sprint, sprintf, sprintln } from './format.ts';
import { queryEscaped } from './strings.ts';
import {
  collectionTypeOf,
  entriesOf,
  type Functions,
  GoBytes,
  GoFunction,
  GoStruct,
  itemsOf,
  kindOf,
  nothing,
  plain,
  sizeOf,
  truth,
  typed,
  typeOf,
  Uint8,
  Unsupported,
  zeroItemOf,
} from './values.ts';

/** Functions with their parameter types in the notation of `GoFunction`. `and`, `or` and `call` are in the engine, which has their arguments before they are evaluated. */
export const builtins: Functions = {
  and: new GoFunction('vv*', last),
  or: new GoFunction('vv*', last),
  not: new GoFunction('v', (value: unknown) => !truth(value)),
  len: new GoFunction('v', (value: unknown) => {
    const kind = kindOf(value);
    if (value === nothing) throw new Error('reflect: call of reflect.Value.Type on zero Value');
    if (kind === 'invalid') throw new Error('len of nil pointer');
    if (!['string', 'slice', 'map'].includes(kind)) throw new Error(`len of type ${typeOf(value)}`);
    return BigInt(sizeOf(value));
  }),
  index: new GoFunction('vv*', (value: unknown, ...keys: unknown[]) => {
    if (kindOf(value) === 'invalid') throw new Error('index of untyped nil');
    return keys.reduce(indexed, value);
  }),
  slice: new GoFunction('vv*', sliced),
  eq: new GoFunction('vv*', (left: unknown, ...others: unknown[]) => {
    if (others.length === 0) throw new Error('missing argument for comparison');
    return others.some((right) => isEqual(left, right));
  }),
  ne: new GoFunction('vv', (left: unknown, right: unknown) => !isEqual(left, right)),
  lt: new GoFunction('vv', isLess),
  le: new GoFunction('vv', (left: unknown, right: unknown) => isLess(left, right) || isEqual(left, right)),
  gt: new GoFunction('vv', (left: unknown, right: unknown) => !isLess(left, right) && !isEqual(left, right)),
  ge: new GoFunction('vv', (left: unknown, right: unknown) => !isLess(left, right)),
  print: new GoFunction('a*', (...values: unknown[]) => sprint(values)),
  println: new GoFunction('a*', (...values: unknown[]) => sprintln(values)),
  printf: new GoFunction('sa*', (pattern: string, ...values: unknown[]) => sprintf(pattern, values)),
  html: new GoFunction('a*', (...values: unknown[]) =>
    joined(values).replace(/[\0"'&<>]/g, (character) => (character === '\0' ? '\ufffd' : `&${HTML[character]};`)),
  ),
  js: new GoFunction('a*', (...values: unknown[]) =>
    joined(values).replace(/[\\'"<>&=]|[^ -\x7f]/gu, (character) => {
      if ('\\\'"'.includes(character)) return `\\${character}`;
      if (character > '\x7f' && isPrintable(character)) return character;
      return `\\u${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
    }),
  ),
  urlquery: new GoFunction('a*', (...values: unknown[]) => queryEscaped(joined(values))),
  call: new GoFunction('vv*', last),
};

const HTML: Readonly<Record<string, string>> = { '"': '#34', "'": '#39', '&': 'amp', '<': 'lt', '>': 'gt' };

const joined = (values: readonly unknown[]): string =>
  sprint(values.map((value) => (kindOf(value) === 'invalid' ? printed(value) : value)));

function last(...values: unknown[]): unknown {
  return values.at(-1);
}

function place(key: unknown, size: number): number {
  if (kindOf(key) === 'invalid') throw new Error('cannot index slice/array with nil');
  if (kindOf(key) !== 'int') throw new Error(`cannot index slice/array with type ${typeOf(key)}`);
  const at = Number(plain(key));
  if (at < 0 || at > size) throw new Error(`index out of range: ${at}`);
  return at;
}

function indexed(value: unknown, key: unknown): unknown {
  const kind = kindOf(value);
  if (kind === 'invalid') throw new Error('index of nil pointer');
  if (kind === 'map') {
    if (kindOf(key) === 'invalid') throw new Error('value is nil; should be of type string');
    if (typeof key !== 'string') throw new Error(`value has type ${typeOf(key)}; should be string`);
    const entries = entriesOf(value);
    return Object.hasOwn(entries, key) ? entries[key] : zeroItemOf(value);
  }
  if (kind !== 'string' && kind !== 'slice') throw new Error(`can't index item of type ${typeOf(value)}`);
  const at = place(key, sizeOf(value));
  if (at === sizeOf(value)) throw new Error(`reflect: ${kind} index out of range`);
  return typeof value === 'string' ? new Uint8(bytesOf(value)[at] ?? 0) : itemsOf(value)[at];
}

function sliced(value: unknown, ...keys: unknown[]): unknown {
  const kind = kindOf(value);
  if (kind === 'invalid') throw new Error('slice of untyped nil');
  if (keys.length > 3) throw new Error(`too many slice indexes: ${keys.length}`);
  if (kind === 'string' && keys.length === 3) throw new Error('cannot 3-index slice a string');
  if (kind !== 'string' && kind !== 'slice') throw new Error(`can't slice item of type ${typeOf(value)}`);
  const size = sizeOf(value);
  const [from = 0, to = size, capacity = size] = keys.map((key) => place(key, size));
  if (from > to) throw new Error(`invalid slice index: ${from} > ${to}`);
  if (to > capacity) throw new Error(`invalid slice index: ${to} > ${capacity}`);
  return typeof value === 'string' ? sliceBytes(value, from, to) : subList(value, from, to);
}

/** A part of a list, with the type of the whole. */
export function subList(list: unknown, from: number, to: number): unknown {
  if (list instanceof GoBytes) return new GoBytes(sliceBytes(list.text, from, to));
  return typed(itemsOf(list).slice(from, to), collectionTypeOf(list));
}

function isEqual(left: unknown, right: unknown): boolean {
  const [a, b] = [kindOf(left), kindOf(right)];
  if (!isBasic(a) && !isBasic(b) && (a === b || a === 'invalid' || b === 'invalid') && (isNil(left) || isNil(right)))
    return isNil(left) === isNil(right);
  if (a === 'invalid' || b === 'invalid') return false;
  if (left instanceof GoStruct && right instanceof GoStruct)
    throw new Unsupported(`comparing values of type ${left.type}`);
  if (!isBasic(a) && !isBasic(b)) {
    if (a !== b) throw new Error(sprintf('non-comparable types %s: %T, %T: %v', [left, left, right, right]));
    throw new Error(sprintf('non-comparable type %s: %T', [right, right]));
  }
  if (a !== b) throw new Error(`incompatible types for comparison: ${typeOf(left)} and ${typeOf(right)}`);
  return plain(left) === plain(right);
}

const isNil = (value: unknown): boolean => kindOf(value) === 'invalid' || collectionTypeOf(value)?.isNil === true;
const isBasic = (kind: string): boolean => ['bool', 'int', 'float64', 'string'].includes(kind);

function isLess(left: unknown, right: unknown): boolean {
  const [a, b] = [kindOf(left), kindOf(right)];
  if (!isBasic(a) || !isBasic(b) || (a === 'bool' && b === 'bool')) throw new Error('invalid type for comparison');
  if (a !== b) throw new Error(`incompatible types for comparison: ${typeOf(left)} and ${typeOf(right)}`);
  if (typeof left === 'string' && typeof right === 'string') return compareText(left, right) < 0;
  return (plain(left) as number) < (plain(right) as number);
}
