/** Array literals: `a=(x [5]=y z)`. */

import { inOrder, itemsOf, NO_ITEMS, setItems } from './arrays.ts';
import { braces } from './braces.ts';
import { Expansion } from './expansion.ts';
import type { WordNode, WordPart } from './syntax/tree.ts';
import type { Run, Words } from './task.ts';
import { converted, indexOf, setItem } from './values.ts';
import { referred } from './variables.ts';

/** `a=(x [5]=y z)`, `a+=(…)` */
export function assignItems(
  run: Run,
  words: Words,
  given: string,
  array: readonly WordNode[],
  appends: boolean,
  isNamed = itemsOf(run.task, given).isNamed,
): void {
  const { task } = run;
  const name = referred(task, given);
  const entries = expandItems(run, words, array);
  if (appends && !isNamed && entries.every(([key]) => key === undefined) && task.arrays.has(name)) {
    for (const [, value] of entries) setItem(run, name, String(itemsOf(task, name).next), value);
    return;
  }
  const before = appends ? itemsOf(task, name) : NO_ITEMS;
  const values = new Map(before.values);
  let next = before.next;
  for (let at = 0; at < entries.length; at++) {
    const [key, value] = entries[at]!;
    if (isNamed) {
      // Without `[key]=`, keys and values alternate.
      const isPair = key === undefined;
      values.set(isPair ? value : key, converted(run, name, isPair ? (entries[++at]?.[1] ?? '') : value));
      continue;
    }
    const index = key === undefined ? next : Number(indexOf(run, name, key));
    values.set(String(index), converted(run, name, value));
    next = index + 1;
  }
  const isSorted = isNamed || entries.every(([key]) => key === undefined);
  const sorted = isSorted ? values : inOrder(values);
  const last = isNamed ? undefined : [...sorted.keys()].at(-1);
  setItems(run, name, { isNamed, values: sorted, next: last === undefined ? 0 : Number(last) + 1 });
}

/** Expands the words of an array literal to items, some with keys. All words share one memo. */
function expandItems(
  run: Run,
  words: Words,
  all: readonly WordNode[],
): (readonly [key: string | undefined, value: string])[] {
  const items: (readonly [string | undefined, string])[] = [];
  let used = 0;
  const textOf = (parts: readonly WordPart[]) => {
    const expansion = new Expansion(run, words, 'text', [], used);
    for (const part of parts) expansion.add(part, false);
    used = expansion.used;
    return expansion.text;
  };
  for (const word of all) {
    const pair = keyAndValue(word.parts);
    if (pair !== undefined) {
      items.push([textOf(pair.key), textOf(pair.value)]);
      continue;
    }
    const fields: string[] = [];
    for (const one of braces(word.parts)) {
      const expansion = new Expansion(run, words, 'fields', fields, used);
      for (const part of one) expansion.add(part, false);
      expansion.endField();
      used = expansion.used;
    }
    for (const field of fields) items.push([undefined, field]);
    run.me.burst += fields.length;
  }
  return items;
}

/** `[key]=value`, which the parser reads as a glob. */
function keyAndValue(
  parts: readonly WordPart[],
): { readonly key: readonly WordPart[]; readonly value: readonly WordPart[] } | undefined {
  const plain = parts.map((part): WordPart => (part.type === 'Glob' ? { type: 'Literal', value: part.pattern } : part));
  const [first] = plain;
  if (first?.type !== 'Literal' || !first.value.startsWith('[')) return undefined;
  const joined: WordPart[] = [];
  for (const part of plain) {
    const last = joined.at(-1);
    if (part.type === 'Literal' && last?.type === 'Literal')
      joined[joined.length - 1] = { type: 'Literal', value: last.value + part.value };
    else joined.push(part);
  }
  const at = joined.findIndex((part) => part.type === 'Literal' && part.value.includes(']='));
  const middle = joined[at];
  if (middle?.type !== 'Literal') return undefined;
  const end = middle.value.indexOf(']=');
  const key = [...joined.slice(0, at), { type: 'Literal', value: middle.value.slice(0, end) } as const];
  const [opening] = key;
  if (opening?.type === 'Literal') key[0] = { type: 'Literal', value: opening.value.slice(1) };
  return { key, value: [{ type: 'Literal', value: middle.value.slice(end + 2) }, ...joined.slice(at + 1)] };
}
