/** Variables of the shell: their attributes, name references and scopes. */

import { ITEM_BYTES, noteMemory } from '../memory.ts';
import {
  type SavedVariable,
  ShellError,
  type ShellRun,
  type Task,
  withEntry,
  withName,
  withoutEntry,
  withoutName,
} from '../task.ts';
import { isSpecial, SPECIAL_ATTRIBUTES, specialList, specialValue } from './special-variables.ts';

/** In bash it only fails the builtin that has tried the assignment. */
export class AssignmentError extends ShellError {}

export function getVariable(run: ShellRun, given: string): string | undefined {
  const { task } = run;
  const name = resolveReference(task, given);
  return task.vars.get(name) ?? task.arrays.get(name)?.values.get('0') ?? specialValue(run, name);
}

const MAX_REFERENCES = 8;

/** Resolves the name references of `declare -n`. @returns a name, perhaps with a subscript; empty if they form a circle */
export function resolveReference({ kinds, vars }: Task, given: string): string {
  let name = given;
  for (let hops = 0; kinds.size > 0 && kinds.get(name)?.includes('n') === true && vars.has(name); hops++) {
    if (hops === MAX_REFERENCES) return '';
    name = vars.get(name)!;
  }
  return name;
}

export function isIdentifier(text: string): boolean {
  return /^[A-Za-z_]\w*$/.test(text);
}

/** Whether the text names a variable or an array item. */
export function isAssignable(text: string): boolean {
  return /^[A-Za-z_]\w*(?:\[.+\])?$/s.test(text);
}

/** Whether the variable exists, with a value or without. */
export function isDeclared(task: Task, name: string): boolean {
  const { vars, arrays, kinds, exported, readonlys } = task;
  if (vars.has(name) || arrays.has(name) || exported.has(name) || readonlys.has(name)) return true;
  return isSpecial(task, name) ? kinds.get(name) !== '' : kinds.has(name);
}

export function isReadonly({ readonlys, isBash }: Task, name: string): boolean {
  return readonlys.has(name) || (isBash && SPECIAL_ATTRIBUTES.get(name)?.includes('r') === true);
}

export function throwIfReadonly({ task }: ShellRun, name: string): void {
  if (isReadonly(task, name)) throw new AssignmentError(`${name}: is read only`);
}

/** The letters of `declare`, in the order in which bash prints them. */
export function attributesOf(task: Task, name: string): string {
  const items = task.arrays.get(name);
  const letters = [
    items?.isNamed === true ? 'A' : items !== undefined || specialList(task, name) !== undefined ? 'a' : '',
    task.kinds.get(name) ?? SPECIAL_ATTRIBUTES.get(name) ?? '',
    task.readonlys.has(name) ? 'r' : '',
    task.exported.has(name) ? 'x' : '',
  ].join('');
  return [...'aAinrtxclu'].filter((letter) => letters.includes(letter)).join('');
}

/** Exports a variable, also one whose value the shell supplies. */
export function exportVariable(run: ShellRun, name: string): void {
  const { task } = run;
  const value = task.vars.has(name) || specialList(task, name) !== undefined ? undefined : specialValue(run, name);
  if (value !== undefined && name !== 'SECONDS' && name !== 'RANDOM') task.vars.set(name, value);
  task.exported = withName(task.exported, name);
}

/** The variables that the running function has made local, as they were before. */
export function localsOf({ frames }: Task): Map<string, SavedVariable> | undefined {
  const frame = frames.findLast(({ k }) => k === 'call');
  return frame?.k === 'call' ? frame.locals : undefined;
}

/** Makes the variable local: its old value is restored when the function returns. In a subshell of the function, nothing needs restoring. */
export function makeLocal(task: Task, name: string): void {
  const locals = localsOf(task);
  if (locals?.has(name) === true) return;
  const before = saveVariable(task, name);
  locals?.set(name, before);
  // It keeps the value of `name=value function`.
  const caller = task.frames[task.frames.findLastIndex(({ k }) => k === 'call') - 1];
  if (caller?.k === 'command' && caller.env?.has(name) === true) return;
  if (task.isBash && task.shopt.has('localvar_inherit')) return;
  restoreVariable(task, name, { ...NO_VARIABLE, isExported: before.isExported });
}

/** Runs `change` on the global variable, even where a local one hides it. */
export function changeGlobal(task: Task, name: string, change: () => void): void {
  const outermost = task.frames.find((frame) => frame.k === 'call' && frame.locals.has(name));
  if (outermost?.k !== 'call') {
    change();
    return;
  }
  const local = saveVariable(task, name);
  restoreVariable(task, name, outermost.locals.get(name)!);
  try {
    change();
  } finally {
    outermost.locals.set(name, saveVariable(task, name));
    restoreVariable(task, name, local);
  }
}

/** In bash, unsetting a caller's local variable, or that of `name=value function`, uncovers the one before it. */
export function unsetVariable(run: ShellRun, name: string): void {
  const { task } = run;
  throwIfReadonly(run, name);
  noteMemory(run, task.vars.get(name)?.length ?? ITEM_BYTES * (task.arrays.get(name)?.values.size ?? 0));
  const scope = task.frames
    .map((frame) => (frame.k === 'call' ? frame.locals : frame.k === 'command' ? frame.env : undefined))
    .findLast((known) => known?.has(name));
  if (task.isBash && scope !== undefined && scope !== localsOf(task)) {
    restoreVariable(task, name, scope.get(name)!);
    scope.delete(name);
  } else restoreVariable(task, name, { ...NO_VARIABLE, kind: isSpecial(task, name) ? '' : undefined });
}

export function saveVariable({ vars, arrays, kinds, exported, readonlys }: Task, name: string): SavedVariable {
  return {
    value: vars.get(name),
    items: arrays.get(name),
    kind: kinds.get(name),
    isExported: exported.has(name),
    isReadonly: readonlys.has(name),
  };
}

const NO_VARIABLE: SavedVariable = {
  value: undefined,
  items: undefined,
  kind: undefined,
  isExported: false,
  isReadonly: false,
};

export function restoreVariable(task: Task, name: string, known: SavedVariable): void {
  const { value, items, kind, isExported, isReadonly } = known;
  if (value === undefined) task.vars.delete(name);
  else task.vars.set(name, value);
  if (items !== undefined) task.arrays = withEntry(task.arrays, name, items);
  else task.arrays = withoutEntry(task.arrays, name);
  // A subshell may share the array that comes back.
  task.ownArrays = withoutName(task.ownArrays, name);
  if (kind !== undefined) task.kinds = withEntry(task.kinds, name, kind);
  else task.kinds = withoutEntry(task.kinds, name);
  task.exported = (isExported ? withName : withoutName)(task.exported, name);
  task.readonlys = (isReadonly ? withName : withoutName)(task.readonlys, name);
}

/** The environment of a child process. */
export function environmentOf(task: Task): Map<string, string> {
  const environment = new Map<string, string>();
  for (const name of task.exported) {
    const value = task.vars.get(name) ?? hiddenValue(task, name);
    if (value !== undefined) environment.set(name, value);
  }
  return environment;
}

/** In bash, a local variable without a value does not hide an exported one from a child process. */
function hiddenValue({ frames, isBash }: Task, name: string): string | undefined {
  if (!isBash) return undefined;
  const hidden = frames.flatMap((frame) => (frame.k === 'call' ? (frame.locals.get(name) ?? []) : []));
  return hidden.findLast(({ value, isExported }) => isExported && value !== undefined)?.value;
}

/** busybox always counts characters; bash counts bytes unless the locale is UTF-8. */
export function hasCharacters(task: Task): boolean {
  return !task.isBash || hasUtf8Locale(task);
}

export function hasUtf8Locale({ vars }: Task): boolean {
  return /utf-?8/i.test(vars.get('LC_ALL') || vars.get('LC_CTYPE') || vars.get('LANG') || '');
}
