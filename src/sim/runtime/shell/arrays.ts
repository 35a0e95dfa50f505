/** Bash arrays: `a=(x y)`, `a[7]=z`, `declare -A m=([key]=value)`. */

import { bytesOf } from '../../api/bytes.ts';
import { MOST_ITEMS, OutOfMemory } from './memory.ts';
import { type Items, type Run, type Task, withEntry } from './task.ts';
import { listVariable, referred, refuseReadonly } from './variables.ts';

export const NO_ITEMS: Items = Object.freeze({ isNamed: false, values: new Map<string, string>(), next: 0 });

/** A plain variable counts as an array with one item. */
export function itemsOf(task: Task, given: string): Items {
  const name = task.kinds.size > 0 ? referred(task, given) : given;
  const items = task.arrays.get(name);
  if (items !== undefined) return items;
  const value = task.vars.get(name);
  if (value !== undefined) return listOf([value]);
  return listOf(listVariable(task, name) ?? []);
}

export function listOf(values: readonly string[]): Items {
  return {
    isNamed: false,
    values: new Map(values.map((value, index) => [String(index), value])),
    next: values.length,
  };
}

/** Keys in bash's order: indexes ascending, names in the order of its hash table. */
export function keysOf({ isNamed, values }: Items): string[] {
  const keys = [...values.keys()];
  if (!isNamed) return keys;
  const places = new Map(keys.map((key) => [key, bucketOf(key)]));
  return keys.reverse().sort((a, b) => places.get(a)! - places.get(b)!);
}

export function valuesOf(items: Items): string[] {
  return items.isNamed ? keysOf(items).map((key) => items.values.get(key)!) : [...items.values.values()];
}

/** @source lib/hash of bash: hashlib.c, hash_string, with the 1,024 buckets of assoc.c */
function bucketOf(key: string): number {
  let hash = 2_166_136_261;
  for (const byte of bytesOf(key)) hash = Math.imul(hash, 16_777_619) ^ byte;
  return hash & 1_023;
}

/** Sets an array, replacing a plain variable of the same name. */
export function setItems(run: Run, given: string, items: Items): void {
  const { task } = run;
  const name = referred(task, given);
  refuseReadonly(run, name);
  if (items.values.size > MOST_ITEMS) throw new OutOfMemory();
  task.vars.delete(name);
  // Copy the values once; from then on, this shell may change them in place.
  task.arrays = withEntry(task.arrays, name, { ...items, values: new Map(items.values) });
  task.ownArrays = task.ownArrays.has(name) ? task.ownArrays : new Set(task.ownArrays).add(name);
}

export function inOrder(values: ReadonlyMap<string, string>): Map<string, string> {
  return new Map([...values].sort(([a], [b]) => Number(a) - Number(b)));
}

/** Subshells share the table of arrays until one of them changes it. */
export function replaceItems(task: Task, name: string, items: Items): void {
  if (task.ownArrays.size === 0) task.arrays = withEntry(task.arrays, name, items);
  else (task.arrays as Map<string, Items>).set(name, items);
}
