/** Reads, sets and deletes parts of a value. A key is a string, a number, or a slice `{start, end}`. */

import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';
import { ownEntries, withEntries } from './changed-object.ts';
import { describe } from './json-output.ts';
import { checkSize, compare, fail, type JsonObject, NESTING, plain, typeOf, type Value } from './values.ts';

export function entriesOf(value: Value): Iterable<[string | number, Value]> {
  return Array.isArray(value) || value instanceof Map
    ? value.entries()
    : fail(`Cannot iterate over ${describe(value)}`);
}

export function elementsOf(value: Value): Value[] {
  return Array.from(entriesOf(value), ([, element]) => element);
}

export function getKey(value: Value, written: Value): Value {
  const key = plain(written);
  if (value instanceof Map && typeof key === 'string') {
    return value.get(key) ?? null;
  }
  if (Array.isArray(value)) {
    if (typeof key === 'number') {
      return Number.isNaN(key) ? null : (value.at(key) ?? null);
    }
    if (key instanceof Map) return value.slice(...boundsOf(key, value.length));
    if (Array.isArray(key)) return positionsOf(value, key);
  }
  if (typeof value === 'string' && key instanceof Map) {
    const characters = [...value];
    return characters.slice(...boundsOf(key, characters.length)).join('');
  }
  if (value === null && /string|number|object/.test(typeOf(key))) return null;
  const name = typeof key === 'string' ? ` "${key}"` : '';
  return fail(`Cannot index ${typeOf(value)} with ${typeOf(key)}${name}`);
}

/** Where `part` occurs in `whole`. */
export function positionsOf(whole: Value[], part: Value[]): number[] {
  if (part.length === 0) return [];
  const positions: number[] = [];
  for (let at = 0; at + part.length <= whole.length; at++) {
    let same = 0;
    while (same < part.length && compare(whole[at + same]!, part[same]!) === 0) same++;
    if (same === part.length) positions.push(at);
  }
  return positions;
}

function boundsOf(slice: JsonObject, length: number): [number, number] {
  const bound = (name: string, otherwise: number): number => {
    const at = plain(slice.get(name) ?? otherwise);
    if (typeof at !== 'number') {
      return fail('Array/string slice indices must be integers');
    }
    if (Number.isNaN(at)) return otherwise;
    return at < 0 ? Math.max(0, length + at) : Math.min(at, length);
  };
  const start = Math.floor(bound('start', 0));
  return [start, Math.max(start, Math.ceil(bound('end', length)))];
}

function setKey(value: Value, written: Value, part: Value, own?: WeakSet<Value[]>): Value {
  const key = plain(written);
  if (typeof key === 'string') {
    const entry = new Map([[key, part]]);
    return value instanceof Map ? withEntries(value, entry) : entry;
  }
  if (typeof value === 'string') return fail('Cannot update string slices');
  const old = Array.isArray(value) ? value : [];
  const array = own?.has(old) ? old : [...old];
  own?.add(array);
  if (key instanceof Map) {
    if (!Array.isArray(part)) {
      return fail('A slice of an array can only be assigned another array');
    }
    const [start, end] = boundsOf(key, array.length);
    checkSize(array.length + part.length);
    return array.slice(0, start).concat(part, array.slice(end));
  }
  if (typeof key !== 'number') {
    return fail('Cannot update field at array index of array');
  }
  if (Number.isNaN(key)) return fail('Cannot set array element at NaN index');
  const at = Math.trunc(key) + (key <= -1 ? array.length : 0);
  if (at < 0) return fail('Out of bounds negative array index');
  checkSize(at);
  while (array.length < at) array.push(null);
  array[at] = part;
  return array;
}

export function asPath(path: Value): Value[] {
  return Array.isArray(path) ? path : fail('Path must be specified as an array');
}

export function getPath(value: Value, path: Value[]): Value {
  return path.reduce(getKey, value);
}

/** @param own  arrays that nobody else has seen, which are changed in place; new copies are added */
export function setPath(value: Value, path: Value[], part: Value, own?: WeakSet<Value[]>): Value {
  const outer = [value];
  // getKey rejects a key that does not fit the value
  for (const key of path) outer.push(getKey(outer.at(-1)!, key));
  return path.reduceRight((inner: Value, key, at) => setKey(outer[at]!, key, inner, own), part);
}

/** Copying or sorting a large value takes as long as many small steps. */
export function stepsToMake(value: Value): number {
  if (Array.isArray(value)) return value.length >> 5;
  return value instanceof Map ? ownEntries(value) >> 1 : 0;
}

/** Deletes all paths at once, so that one deletion does not shift the indices of the next. */
export function deletePaths(value: Value, paths: Value[][]): Value {
  return complete(withoutPaths(value, paths), NESTING);
}

function* withoutPaths(value: Value, paths: Value[][]): Recursion<Value> {
  if (value === null || paths.some((path) => path.length === 0)) return null;
  if (paths.length === 0) return value;
  const below = new Map<Value, Value[][]>();
  const positions = Array.isArray(value) ? [...value.keys()] : undefined;
  const add = ([key = null, ...rest]: Value[]): void => {
    getKey(value, key);
    const target = positions ? getKey(positions, key) : key;
    if (!Array.isArray(target)) {
      if (!below.has(target)) below.set(target, []);
      below.get(target)?.push(rest);
    } else if (rest.length === 0) for (const at of target) add([at]);
    else add([getKey(target, rest[0]!) ?? Number.NaN, ...rest.slice(1)]);
  };
  paths.forEach(add);
  const kept: [string | number, Value][] = [];
  for (const [key, part] of entriesOf(value)) {
    const inner = below.get(key);
    if (inner?.some((path) => path.length === 0)) continue;
    kept.push([key, inner ? yield* descend(withoutPaths(part, inner)) : part]);
  }
  return positions ? kept.map(([, part]) => part) : new Map(kept.map(([key, part]) => [String(key), part]));
}
