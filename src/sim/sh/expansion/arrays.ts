/** Bash arrays: `a=(x y)`, `a[7]=z`, `declare -A m=([key]=value)`. */

import { bytesOf } from '../../lib/bytes.ts';
import { checkItems, ITEM_BYTES, noteMemory } from '../memory.ts';
import { type ShellArray, type ShellRun, type Task, withEntry, withName } from '../task.ts';
import { specialList } from './special-variables.ts';
import { resolveReference, throwIfReadonly } from './variables.ts';

export const NO_ITEMS: ShellArray = Object.freeze({ isNamed: false, values: new Map<string, string>(), next: 0 });

/** A plain variable counts as an array with one item. */
export function itemsOf(task: Task, given: string): ShellArray {
  const name = resolveReference(task, given);
  const items = task.arrays.get(name);
  if (items !== undefined) return items;
  const value = task.vars.get(name);
  if (value !== undefined) return listOf([value]);
  return listOf(specialList(task, name) ?? []);
}

export function listOf(values: readonly string[]): ShellArray {
  return {
    isNamed: false,
    values: new Map(values.map((value, index) => [String(index), value])),
    next: values.length,
  };
}

/** Keys in bash's order: indexes ascending, names in the order of its hash table. */
export function keysOf({ isNamed, values }: ShellArray): string[] {
  const keys = [...values.keys()];
  if (!isNamed) return keys;
  const places = new Map(keys.map((key) => [key, bucketOf(key)]));
  return keys.reverse().sort((a, b) => places.get(a)! - places.get(b)!);
}

export function valuesOf(items: ShellArray): string[] {
  return items.isNamed ? keysOf(items).map((key) => items.values.get(key)!) : [...items.values.values()];
}

/** @source lib/hash of bash: hashlib.c, hash_string, with the 1,024 buckets of assoc.c */
function bucketOf(key: string): number {
  let hash = 2_166_136_261;
  for (const byte of bytesOf(key)) hash = Math.imul(hash, 16_777_619) ^ byte;
  return hash & 1_023;
}

/** Sets an array, replacing a plain variable of the same name. */
export function setItems(run: ShellRun, given: string, items: ShellArray): void {
  const { task } = run;
  const name = resolveReference(task, given);
  throwIfReadonly(run, name);
  checkItems(items.values.size);
  for (const { length } of items.values.values()) noteMemory(run, ITEM_BYTES + length);
  task.vars.delete(name);
  // Copy the values once; from then on, this shell may change them in place.
  task.arrays = withEntry(task.arrays, name, { ...items, values: new Map(items.values) });
  task.ownArrays = withName(task.ownArrays, name);
}

/** Sets an item, or removes it if the value is undefined. */
export function putItem(run: ShellRun, name: string, key: string, value: string | undefined): void {
  const { task } = run;
  throwIfReadonly(run, name);
  if (!task.ownArrays.has(name) || !task.arrays.has(name)) setItems(run, name, itemsOf(task, name));
  const { isNamed, values: shared, next, isUnset } = task.arrays.get(name)!;
  // An owned array, and the table that contains it, are not shared with a subshell.
  let values = shared as Map<string, string>;
  const isInserted = !isNamed && value !== undefined && Number(key) < next && !values.has(key);
  if (value === undefined) values.delete(key);
  else values.set(key, value);
  checkItems(values.size);
  noteMemory(run, ITEM_BYTES + (value?.length ?? 0));
  if (isInserted) {
    values = inOrder(values);
    run.me.burst += values.size >> 4;
  }
  const end = isNamed ? 0 : value === undefined ? endOf(values, next) : Math.max(next, Number(key) + 1);
  if (end !== next || isInserted || isUnset === true)
    (task.arrays as Map<string, ShellArray>).set(name, { isNamed, values, next: end });
}

export function inOrder(values: ReadonlyMap<string, string>): Map<string, string> {
  return new Map([...values].sort(([a], [b]) => Number(a) - Number(b)));
}

/** The index after the last item. @param before  what it was before at most one item was removed */
function endOf(values: ReadonlyMap<string, string>, before: number): number {
  if (values.has(String(before - 1))) return before;
  return values.has(String(before - 2)) ? before - 1 : Number([...values.keys()].at(-1) ?? -1) + 1;
}
