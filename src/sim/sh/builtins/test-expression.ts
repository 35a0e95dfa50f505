/** The expressions of `test` and `[`. */

import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';
import { matches } from '../expansion/pattern.ts';
import { getValue } from '../expansion/values.ts';
import { isAssignable, resolveReference } from '../expansion/variables.ts';
import { allows, fileSize, isSameFile, stat } from '../files.ts';
import { hasTerminal } from '../streams.ts';
import { ShellError, type ShellRun } from '../task.ts';
import { regexOf } from '../tools/search/regex.ts';
import { optionLetter } from './shell-options.ts';

const UNARY = /^-[abcdefghkLnNOGprsStuwxz]$/;
const BINARY: ReadonlySet<string> = new Set(
  ['=', '==', '!=', '=~', '<', '>', '-eq', '-ne', '-lt', '-le', '-gt', '-ge', '-nt', '-ot', '-ef'],
); // biome-ignore format: a list of names reads best as running text

/**
 * @param hasPatterns  compare with patterns, as `[[` does
 * @throws ShellError if an operand is not a number or the expression is invalid
 */
export function evaluateTest(run: ShellRun, args: readonly string[], hasPatterns = false): boolean {
  if (args.length === 0) return false;
  const [left = '', operator = '', right = ''] = args;
  // With few arguments, POSIX defines by position which one is the operator.
  const { isBash } = run.task;
  const isBinary = (word = '') => BINARY.has(word) && !(isBash && word === '=~');
  const isUnary = (word: string) => UNARY.test(word) || (isBash && /^-[vRo]$/.test(word));
  if (args.length === 1) return left !== '';
  if (args.length === 2) {
    if (left === '!') return operator === '';
    if (!isUnary(left))
      throw new ShellError(isBash ? `${left}: unary operator expected` : `${operator}: unknown operand`);
    return unary(run, left, operator);
  }
  if (args.length === 3 && isBinary(operator)) return binary(run, left, operator, right, hasPatterns);
  if (args.length === 3 && isBash && operator === '-a') return left !== '' && right !== '';
  if (args.length === 3 && isBash && operator === '-o') return left !== '' || right !== '';
  if (args.length <= 4 && isBash && left === '(' && args.at(-1) === ')') return evaluateTest(run, args.slice(1, -1));
  if (args.length === 3 && isBash && left !== '!') throw new ShellError(`${operator}: binary operator expected`);
  if ((args.length === 4 || (isBash && args.length === 3)) && left === '!')
    return !evaluateTest(run, args.slice(1), hasPatterns);
  let at = 0;
  function* or(): Recursion<boolean> {
    let result = yield* and();
    while (args[at] === '-o') {
      at++;
      const next = yield* and();
      result ||= next;
    }
    return result;
  }
  function* and(): Recursion<boolean> {
    let result = yield* not();
    while (args[at] === '-a') {
      at++;
      const next = yield* not();
      result &&= next;
    }
    return result;
  }
  function* not(): Recursion<boolean> {
    if (args[at] !== '!') return yield* primary();
    at++;
    return !(yield* descend(not()));
  }
  function* primary(): Recursion<boolean> {
    const first = args[at++];
    if (first === undefined) throw new ShellError('argument expected');
    if (first === '(') {
      const result = yield* descend(or());
      if (args[at++] !== ')') throw new ShellError('closing paren expected');
      return result;
    }
    if (isBinary(args[at]) && (!isBash || at + 1 < args.length)) {
      const operation = args[at]!;
      at += 2;
      return binary(run, first, operation, args[at - 1] ?? '', hasPatterns);
    }
    if (isUnary(first) && at < args.length) return unary(run, first, args[at++]!);
    return first !== '';
  }
  const result = complete(or(), 'levels of nesting in test');
  if (at < args.length) throw new ShellError(isBash ? 'too many arguments' : `${args[at]}: unknown operand`);
  return result;
}

function unary(run: ShellRun, operator: string, value: string): boolean {
  switch (operator) {
    case '-n':
      return value !== '';
    case '-z':
      return value === '';
    case '-t':
      return /^\d+$/.test(value) && hasTerminal(run, Number(value));
    case '-v':
      return (isAssignable(value) || /^\d+$/.test(value)) && getValue(run, value) !== undefined;
    case '-R':
      return resolveReference(run.task, value) !== value;
    case '-o':
      return run.task.options.includes(optionLetter(run.task, value) || '?');
    case '-L':
    case '-h':
      return stat(run, value, false)?.kind === 'link';
  }
  if (!UNARY.test(operator)) throw new ShellError(`${operator}: unknown operand`);
  const info = stat(run, value);
  if (info === undefined) return false;
  const { uid = 0 } = run.me.config?.user ?? {};
  const may = (bit: 4 | 2 | 1) =>
    allows(run, info, bit) && (bit !== 1 || info.kind === 'directory' || (info.mode & 0o111) > 0);
  switch (operator) {
    case '-f':
      return info.kind === 'file';
    case '-d':
      return info.kind === 'directory';
    case '-s':
      return fileSize(info) > 0;
    case '-r':
      return may(4);
    case '-w':
      return may(2);
    case '-x':
      return may(1);
    case '-c':
      return info.kind === 'device';
    case '-p':
      return info.kind === 'fifo';
    case '-b':
    case '-S':
      return false;
    case '-u':
      return (info.mode & 0o4000) > 0;
    case '-g':
      return (info.mode & 0o2000) > 0;
    case '-k':
      return (info.mode & 0o1000) > 0;
    case '-O':
      return info.uid === uid;
    default:
      return true;
  }
}

function binary(run: ShellRun, left: string, operator: string, right: string, hasPatterns: boolean): boolean {
  const number = (text: string) => {
    if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new ShellError(`${text}: bad number`);
    if (text.length < 16) return Number(text);
    if (BigInt.asIntN(64, BigInt(text)) === BigInt(text)) return BigInt(text);
    throw new ShellError(`${text}: ${run.task.isBash ? 'bad number' : 'out of range'}`);
  };
  const time = (path: string) => stat(run, path)?.modifiedMs ?? -1;
  switch (operator) {
    case '=':
    case '==':
      return hasPatterns ? matches(left, right) : left === right;
    case '!=':
      return hasPatterns ? !matches(left, right) : left !== right;
    case '=~':
      return regexOf(right, true).test(left);
    case '<':
      return left < right;
    case '>':
      return left > right;
    case '-eq':
      return BigInt(number(left)) === BigInt(number(right));
    case '-ne':
      return BigInt(number(left)) !== BigInt(number(right));
    case '-lt':
      return number(left) < number(right);
    case '-le':
      return number(left) <= number(right);
    case '-gt':
      return number(left) > number(right);
    case '-ge':
      return number(left) >= number(right);
    case '-nt':
      return (run.task.isBash || time(right) >= 0) && time(left) > time(right);
    case '-ot':
      return (run.task.isBash || time(left) >= 0) && time(left) < time(right);
    default:
      return isSameFile(run, left, right);
  }
}
