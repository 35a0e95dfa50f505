/** Values of awk: numbers, strings, and input that may be either. */

import { bytesOf, textOfByte } from '../../api/bytes.ts';
import { allocated } from '../shell/memory.ts';
import { ShellError } from '../shell/task.ts';
import { formatted, general } from './print.ts';
import { regexOf } from './regex.ts';

/** Input that looks like a number is compared as a number. */
export type Value = number | string | { readonly text: string; readonly number: number } | undefined;

export type Values = Map<string, Value>;

export type Scope = Map<string, Value | Values>;

/** A source of records. */
export interface Input {
  readonly fd: number;
  rest: string;
  isOver: boolean;
}

/** A file or command that awk writes to or reads from. */
export interface Channel {
  readonly fd: number;
  /** The command's pid; 0 for a file. */
  readonly pid: number;
  readonly input?: Input;
}

/** A function call in progress. */
export interface Call {
  readonly locals: Scope;
  readonly returnTo: number;
  /** Number of `for (key in array)` loops that were active at the call. */
  readonly loops: number;
}

export interface Awk {
  readonly text: string;
  readonly globals: Scope;
  record: string;
  fields: string[] | undefined;
  readonly files: string[];
  /** The current file. */
  input: Input | undefined;
  hasInput: boolean;
  stage: 'BEGIN' | 'record' | 'END' | 'over';
  /** Index of the next instruction; -1 between two records. */
  at: number;
  readonly stack: Value[];
  readonly calls: Call[];
  readonly loops: { readonly keys: readonly string[]; at: number }[];
  /** Rules whose range is active. */
  readonly ranges: number[];
  readonly channels: Map<string, Channel>;
  /** Pid of the command that `system` waits for. */
  child: number;
  status: number;
  seed: number;
}

export function isAssignment(arg: string): boolean {
  return /^[A-Za-z_]\w*=/.test(arg);
}

export function getGlobal({ globals }: Awk, name: string): Value {
  const value = globals.get(name);
  return value instanceof Map ? undefined : value;
}

export function setRecord(state: Awk, record: string): void {
  state.record = record;
  state.fields = undefined;
}

export function fieldsOf(state: Awk): string[] {
  state.fields ??= splitText(state, state.record, getGlobal(state, 'FS'));
  return state.fields;
}

export function splitText(state: Awk, text: string, by: Value): string[] {
  const separator = textOf(state, by);
  if (text === '') return [];
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  if (separator === '') return Array.from(bytesOf(text), textOfByte);
  if (separator.length === 1 && separator !== '\\') return text.split(separator);
  const fields: string[] = [];
  let from = 0;
  for (const match of text.matchAll(regexOf(separator, true, 'g'))) {
    if (match[0] === '') continue;
    fields.push(text.slice(from, match.index));
    from = match.index + match[0].length;
  }
  return [...fields, text.slice(from)];
}

export function seen(text: string): Value {
  return /^\s*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?\s*$/.test(text) ? { text, number: Number(text) } : text;
}

export function numberOf(value: Value): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'object') return value.number;
  if (value === undefined) return 0;
  const [digits = '0'] = /^\s*[-+]?(?:0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/.exec(value) ?? [];
  const hex = /^\s*([-+]?)(0[xX].*)$/.exec(digits);
  return hex === null ? Number(digits) : Number(hex[2]) * (hex[1] === '-' ? -1 : 1);
}

export function textOf(state: Awk, value: Value, format = 'CONVFMT'): string {
  if (typeof value === 'string') return value;
  if (value === undefined) return '';
  if (typeof value === 'object') return value.text;
  if (Number.isInteger(value) && Math.abs(value) < 1e16) return String(value === 0 ? 0 : value);
  const how = getGlobal(state, format);
  return how === '%.6g' ? general(value, 6) : formatAll(state, String(how), [value]);
}

export function isTrue(value: Value): boolean {
  return typeof value === 'object' ? value.number !== 0 : value !== undefined && value !== 0 && value !== '';
}

export function compare(state: Awk, left: Value, right: Value): number {
  if (typeof left !== 'string' && typeof right !== 'string') return numberOf(left) - numberOf(right);
  const [a, b] = [textOf(state, left), textOf(state, right)];
  return a < b ? -1 : a > b ? 1 : 0;
}

export function rejoin(state: Awk): void {
  state.record = state.fields!.join(textOf(state, getGlobal(state, 'OFS')));
}

export function operate(state: Awk, operator: string, left: Value, right: Value): Value {
  const truth = (isSo: boolean) => (isSo ? 1 : 0);
  switch (operator) {
    case ' ':
      return allocated(textOf(state, left) + textOf(state, right));
    case '+':
      return numberOf(left) + numberOf(right);
    case '-':
      return numberOf(left) - numberOf(right);
    case '*':
      return numberOf(left) * numberOf(right);
    case '^':
      return numberOf(left) ** numberOf(right);
    case '/':
    case '%':
      if (numberOf(right) === 0) throw new ShellError('cmd. line:1: Division by zero');
      return operator === '/' ? numberOf(left) / numberOf(right) : numberOf(left) % numberOf(right);
    case '<':
      return truth(compare(state, left, right) < 0);
    case '<=':
      return truth(compare(state, left, right) <= 0);
    case '==':
      return truth(compare(state, left, right) === 0);
    case '!=':
      return truth(compare(state, left, right) !== 0);
    case '>':
      return truth(compare(state, left, right) > 0);
    default:
      return truth(compare(state, left, right) >= 0);
  }
}

/** Sizes of busybox's hash tables, which grow above eight entries per bucket. */
const SIZES = [61, 251, 1_021, 4_093, 16_381, 65_521];

/** Keys in the order of `for (key in array)`. @source busybox editors/awk.c, hash_find and hashwalk_init */
export function keysOf(array: Values): string[] {
  const hashes = new Map<string, number>();
  let grown = 0;
  let buckets: string[][] = [];
  // busybox adds new entries at the start of a bucket; here they are added at the end, and the result is reversed.
  const add = (key: string, size: number) => {
    const place = hashes.get(key)! % size;
    const bucket = buckets[place];
    if (bucket === undefined) buckets[place] = [key];
    else bucket.push(key);
  };
  let count = 0;
  for (const key of array.keys()) {
    let hash = 0;
    for (const byte of bytesOf(key)) hash = (Math.imul(hash, 63) + (byte > 127 ? byte - 256 : byte)) >>> 0;
    hashes.set(key, hash);
    if (++count > SIZES[grown]! * 8 && grown + 1 < SIZES.length) {
      const before = buckets;
      buckets = [];
      grown++;
      for (const bucket of before) for (const old of bucket?.reverse() ?? []) add(old, SIZES[grown]!);
    }
    add(key, SIZES[grown]!);
  }
  return buckets.flatMap((bucket) => bucket.reverse());
}

export function formatAll(state: Awk, format: string, values: readonly Value[]): string {
  let at = 0;
  return format.replace(
    /%([-+ 0#]*)(\d+|\*)?(?:\.(\d*|\*))?[hlLqjzt]*([a-zA-Z%])/g,
    (_all, flags: string, width?: string, digits?: string, kind = '') => {
      if (kind === '%') return '%';
      const number = (text: string) => (text === '*' ? numberOf(values[at++]) : Number(text));
      const wide = width === undefined ? 0 : number(width);
      const precision = digits === undefined ? undefined : number(digits);
      if (!'diouxXeEfFgGcs'.includes(kind)) throw new ShellError('cmd. line:1: Invalid format specifier');
      const value = values[at++];
      if (kind === 'c')
        return typeof value === 'string' || value === undefined
          ? formatted(flags, wide, precision, kind, value ?? '')
          : formatted(flags, wide, precision, kind, numberOf(value) & 255);
      return formatted(flags, wide, precision, kind, kind === 's' ? textOf(state, value) : numberOf(value));
    },
  );
}
