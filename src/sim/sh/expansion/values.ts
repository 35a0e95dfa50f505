/**
 * Values of variables, array items and arithmetic expressions. They need each other: a subscript (`a[i + 1]`) and the value of an integer variable
 * are expressions, and expressions assign variables.
 */

import { printError } from '../errors.ts';
import { checkAllocation, MAX_VARIABLE_BYTES, noteAssignment, noteMemory, OutOfMemory } from '../memory.ts';
import { quotedWord, unquotedWord } from '../parse/parsed-word.ts';
import type { WordNode } from '../parse/tree.ts';
import { newExpansionState, ShellError, type ShellRun, withName } from '../task.ts';
import { ArithmeticError, evaluateText, type Variables } from './arithmetic.ts';
import { itemsOf, putItem, valuesOf } from './arrays.ts';
import { restartSpecial } from './special-variables.ts';
import { AssignmentError, getVariable, resolveReference, throwIfReadonly } from './variables.ts';

/** Value of a variable, or of an array item such as `a[3]`. */
export function getValue(run: ShellRun, given: string): string | undefined {
  const name = resolveReference(run.task, given);
  if (!name.endsWith(']')) return getVariable(run, name);
  const ref = parseVariableRef(run, name);
  if (ref.all === undefined) return itemAt(run, ref);
  const values = valuesOf(itemsOf(run.task, ref.name));
  return values.length === 0 ? undefined : values.join(' ');
}

export function itemAt(run: ShellRun, { name, key }: VariableRef): string | undefined {
  if (key === '') printError(run, `${name}: bad array subscript`);
  return itemsOf(run.task, name).values.get(key);
}

function variablesOf(run: ShellRun): Variables {
  return {
    get: (name) => {
      const value = getValue(run, name);
      if (value !== undefined || !run.task.options.includes('u')) return value;
      // A missing item of an existing array counts as 0.
      const array = resolveReference(run.task, name.replace(/\[.*/s, ''));
      const items = run.task.arrays.get(array);
      return name.endsWith(']') && items !== undefined && items.isUnset !== true
        ? undefined
        : throwUnsetError(run.task, array);
    },
    set: (name, value) => setVariable(run, name, value),
    isNamed: (name) => isAssociativeArray(run, name),
    isBash: run.task.isBash,
  };
}

export function isAssociativeArray({ task }: ShellRun, name: string): boolean {
  return task.arrays.get(resolveReference(task, name))?.isNamed === true;
}

/** Evaluates an expression, as `let` and `test` do. @param purpose  prefix of the error message */
export function calculate(run: ShellRun, text: string, purpose = ''): bigint {
  try {
    return evaluateText(text, variablesOf(run));
  } catch (error) {
    throw error instanceof ArithmeticError ? new ArithmeticError(purpose + error.message) : error;
  }
}

/** Error for an unset variable under `set -u`. */
export function throwUnsetError({ isBash }: ShellRun['task'], name: string): never {
  throw new ShellError(`${name}: ${isBash ? 'unbound variable' : 'parameter not set'}`, isBash ? 127 : 2);
}

export interface VariableRef {
  readonly name: string;
  /** `[@]` or `[*]`: all items. */
  readonly all?: '@' | '*';
  /** Empty if the subscript is empty or before the first item. */
  readonly key: string;
}

/** The expansion in which a subscript stands; it remembers results while a command substitution runs. */
interface Expander {
  nested(word: WordNode, mode: 'text'): string;
  once(compute: () => string): string;
}

/** Parses a subscript: `name[3]`, `name[$i + 1]`, `name[@]`. */
export function parseVariableRef(run: ShellRun, text: string, expander?: Expander): VariableRef {
  const { task } = run;
  if (!task.isBash) throw new ShellError('syntax error: bad substitution');
  const at = text.indexOf('[');
  const inside = text.slice(at + 1, -1);
  const name = resolveReference(task, text.slice(0, at));
  if (inside === '@' || inside === '*') return { name, all: inside, key: inside };
  if (inside === '') return { name, key: '' };
  const isNamed = task.arrays.get(name)?.isNamed === true;
  const word = /[$`"'\\]/.test(inside) ? (isNamed ? unquotedWord : quotedWord)(inside) : undefined;
  const expanded =
    word === undefined
      ? inside
      : (expander?.nested(word, 'text') ?? run.expandText(run, { ...newExpansionState(), cannotWait: true }, word));
  if (isNamed) return { name, key: expanded };
  return { name, key: expander?.once(() => indexOf(run, name, expanded)) ?? indexOf(run, name, expanded) };
}

/** A negative index counts from the end. @returns an empty text if there is no such index */
export function indexOf(run: ShellRun, name: string, text: string): string {
  const given = Number(calculate(run, text));
  const index = given < 0 ? itemsOf(run.task, name).next + given : given;
  return index < 0 || index >= Number.MAX_SAFE_INTEGER ? '' : String(index);
}

/** `a[1]=x`, `a[1]+=x` */
export function changeItem(run: ShellRun, text: string, value: string, appends = false, expander?: Expander): void {
  const { name, key, all } = parseVariableRef(run, text, expander);
  if (name.endsWith(']')) throw new AssignmentError(`${name}: bad variable name`);
  if (key === '' || (all !== undefined && !isAssociativeArray(run, name)))
    throw new AssignmentError(`${text}: bad array subscript`);
  setItem(run, name, key, value, appends);
}

export function setItem(run: ShellRun, name: string, key: string, value: string, appends = false): void {
  const before = appends ? itemsOf(run.task, name).values.get(key) : undefined;
  putItem(run, name, key, applyAttributes(run, name, value, before));
}

/** Assigns to a variable, or to an array item such as `a[3]`. */
export function setVariable(run: ShellRun, given: string, text: string, appends = false): void {
  const { task } = run;
  const name = resolveReference(task, given);
  if (name === '' && given !== '') throw new AssignmentError(`warning: ${given}: circular name reference`);
  if (task.isBash && name.endsWith(']')) changeItem(run, name, text, appends);
  else if (task.arrays.has(name)) setItem(run, name, '0', text, appends);
  else {
    throwIfReadonly(run, name);
    const value = applyAttributes(run, name, text, appends ? getVariable(run, name) : undefined);
    if (restartSpecial(run, name, value)) return;
    noteMemory(run, appends ? 0 : (task.vars.get(name)?.length ?? 0));
    noteAssignment(run, text);
    task.vars.set(name, value);
    if (value.length > LARGE_VALUE) checkVariables(run, value);
    if (task.options.includes('a')) task.exported = withName(task.exported, name);
  }
}

/** Smaller values cannot fill the memory before the process has to rest, so they are not checked. */
const LARGE_VALUE = 65_536;

function checkVariables({ me, task }: ShellRun, assigned: string): void {
  me.burst += assigned.length >> 16;
  let bytes = 0;
  for (const value of task.vars.values()) bytes += value.length;
  if (bytes > MAX_VARIABLE_BYTES) throw new OutOfMemory(bytes);
}

/** Applies the attributes of `declare -i`, `-l`, `-u` and `-c` to a value. @param before  what `+=` adds it to */
function applyAttributes(run: ShellRun, name: string, value: string, before = ''): string {
  const kind = run.task.kinds.get(name);
  if (kind?.includes('i') === true) return String(BigInt.asIntN(64, calculate(run, before) + calculate(run, value)));
  const text = checkAllocation(before + value);
  if (kind === undefined) return text;
  if (kind.includes('c')) return text.slice(0, 1).toUpperCase() + text.slice(1).toLowerCase();
  return kind.includes('u') ? text.toUpperCase() : kind.includes('l') ? text.toLowerCase() : text;
}
