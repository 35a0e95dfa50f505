/**
 * Values of variables, array items and arithmetic expressions. They need each other: a subscript (`a[i + 1]`) and the value of an integer variable
 * are expressions, and expressions assign variables.
 */

import { SECOND } from '../../kernel/units.ts';
import { CalculationError, evaluateText, type Variables } from './arithmetic.ts';
import { inOrder, itemsOf, replaceItems, setItems } from './arrays.ts';
import { allocated, MOST_VARIABLE_BYTES, OutOfMemory } from './memory.ts';
import { quotedWord, unquotedWord } from './parsed-word.ts';
import type { WordNode } from './syntax/tree.ts';
import { newWords, type Run, ShellError, type Words, withEntry, withName } from './task.ts';
import { getVariable, referred, refuseReadonly } from './variables.ts';

/** Value of a variable, or of an array item such as `a[3]`. */
export function getValue(run: Run, name: string): string | undefined {
  if (!name.endsWith(']')) return getVariable(run, name);
  const place = placeOf(run, name, (word) => run.expandText(run, newWords(), word));
  return itemsOf(run.task, place.name).values.get(place.key);
}

function variablesOf(run: Run): Variables {
  return {
    get: (name) => {
      const value = getValue(run, name);
      if (value === undefined && run.task.options.includes('u')) refuseUnset(run.task, name);
      return value;
    },
    set: (name, value) => (name.endsWith(']') ? changeItem(run, name, value) : setVariable(run, name, value)),
    isNamed: (name) => run.task.arrays.get(name)?.isNamed === true,
    isBash: run.task.isBash,
  };
}

/** Evaluates an expression, as `let` and `test` do. @param purpose  prefix of the error message */
export function calculate(run: Run, text: string, purpose = ''): bigint {
  try {
    return evaluateText(text, variablesOf(run));
  } catch (error) {
    throw error instanceof CalculationError ? new CalculationError(purpose + error.message) : error;
  }
}

/** Error for an unset variable under `set -u`. */
export function refuseUnset({ isBash }: Run['task'], name: string): never {
  throw new ShellError(`${name}: ${isBash ? 'unbound variable' : 'parameter not set'}`, isBash ? 127 : 2);
}

export interface Place {
  readonly name: string;
  /** `[@]` or `[*]`: all items. */
  readonly all?: '@' | '*';
  readonly key: string;
}

/** Parses a subscript: `name[3]`, `name[$i + 1]`, `name[@]`. */
export function placeOf(run: Run, text: string, expand: (word: WordNode) => string): Place {
  const { task } = run;
  if (!task.isBash) throw new ShellError('syntax error: bad substitution');
  const at = text.indexOf('[');
  const inside = text.slice(at + 1, -1);
  const name = referred(task, text.slice(0, at));
  if (inside === '@' || inside === '*') return { name, all: inside, key: inside };
  if (task.arrays.get(name)?.isNamed === true) return { name, key: expand(unquotedWord(inside)) };
  return { name, key: indexOf(run, name, expand(quotedWord(inside))) };
}

export function indexOf(run: Run, name: string, text: string): string {
  const given = Number(calculate(run, text));
  const index = given < 0 ? itemsOf(run.task, name).next + given : given;
  if (index < 0 || index > Number.MAX_SAFE_INTEGER) throw new ShellError(`${name}[${text}]: bad array subscript`);
  return String(index);
}

/** `a[1]=x`, `a[1]+=x` */
export function changeItem(run: Run, text: string, value: string, appends = false, words: Words = newWords()): void {
  const { name, key } = placeOf(run, text, (word) => run.expandText(run, words, word));
  setItem(run, name, key, value, appends);
}

export function setItem(run: Run, name: string, key: string, value: string, appends = false): void {
  const { task } = run;
  const items = itemsOf(task, name);
  const before = items.values.get(key) ?? '';
  const isSum = appends && task.kinds.get(name)?.includes('i') === true;
  const text = isSum ? `(${before || 0})+(${value})` : appends ? before + value : value;
  const changed = converted(run, name, text);
  const isLast = items.isNamed || Number(key) >= items.next;
  const next = items.isNamed ? 0 : Math.max(items.next, Number(key) + 1);
  if (task.arrays.get(name) === items && task.ownArrays.has(name) && (isLast || items.values.has(key))) {
    // This task has its own copy of the array, so it is changed in place.
    refuseReadonly(run, name);
    (items.values as Map<string, string>).set(key, changed);
    if (next !== items.next) replaceItems(task, name, { ...items, next });
    return;
  }
  const values = new Map(items.values).set(key, changed);
  setItems(run, name, {
    isNamed: items.isNamed,
    values: isLast || items.values.has(key) ? values : inOrder(values),
    next,
  });
}

export function removeItem(run: Run, text: string): void {
  const { task } = run;
  const { name, key, all } = placeOf(run, text, (word) => run.expandText(run, newWords(), word));
  refuseReadonly(run, name);
  const { isNamed, values } = itemsOf(task, name);
  const rest = new Map(all === undefined ? values : []);
  rest.delete(key);
  const last = isNamed ? undefined : [...rest.keys()].at(-1);
  setItems(run, name, { isNamed, values: rest, next: last === undefined ? 0 : Number(last) + 1 });
}

/** Assigns to a variable, or to an array item such as `a[3]`. */
export function setVariable(run: Run, given: string, text: string): void {
  const { task } = run;
  const name = task.kinds.size > 0 ? referred(task, given) : given;
  if (task.isBash && name.endsWith(']')) {
    changeItem(run, name, text);
    return;
  }
  refuseReadonly(run, name);
  const value = task.kinds.size > 0 ? converted(run, name, text) : text;
  if (task.arrays.has(name)) {
    const items = task.arrays.get(name)!;
    task.arrays = withEntry(task.arrays, name, { ...items, values: withEntry(items.values, '0', value) });
  } else task.vars.set(name, allocated(value));
  if (value.length > LARGE_VALUE) checkVariables(run, value);
  if (task.isBash && name === 'SECONDS') {
    task.startedAt = run.io.now - (Number.parseInt(value, 10) || 0) * SECOND;
    task.vars.delete(name);
  }
  if (task.options.includes('a')) task.exported = withName(task.exported, name);
}

/** Smaller values cannot fill the memory before the process has to rest, so they are not counted. */
const LARGE_VALUE = 65_536;

function checkVariables({ me, task }: Run, assigned: string): void {
  me.burst += assigned.length >> 16;
  let bytes = 0;
  for (const value of task.vars.values()) bytes += value.length;
  if (bytes > MOST_VARIABLE_BYTES) throw new OutOfMemory();
}

/** Applies the attributes of `declare -i`, `-l` and `-u` to a value. */
export function converted(run: Run, name: string, value: string): string {
  const kind = run.task.kinds.get(name);
  if (kind === undefined) return value;
  if (kind.includes('i')) return String(calculate(run, value));
  return kind.includes('u') ? value.toUpperCase() : kind.includes('l') ? value.toLowerCase() : value;
}
