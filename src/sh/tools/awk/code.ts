/**
 * Compiles awk programs to instructions for a stack machine, which can stop anywhere and continue later.
 * Saved sessions store the index of an instruction, so a program must keep its sequence of instructions.
 */
import { cached } from '../../../lib/regex/cached.ts';
import { RegexError, regexSource } from '../search/regex.ts';
import { parseAwk } from './program.ts';
import {
  AwkError,
  type AwkFunction,
  type AwkProgram,
  type Expression,
  isTarget,
  type Statement,
  signatureOf,
  type Target,
} from './syntax.ts';
import type { Awk } from './values.ts';

/** Where a value is stored. The number of a field or the key of an array item is on the stack. */
export type Place =
  | { readonly k: 'name'; readonly name: string }
  | { readonly k: 'field' }
  | { readonly k: 'item'; readonly name: string };

type Names = readonly (string | undefined)[];

export type Instruction =
  | { readonly o: 'push'; readonly value: string | number | undefined }
  | { readonly o: 'pop' }
  /** Joins `count` values to an array key. */
  | { readonly o: 'key'; readonly count: number }
  /** `keeps`: the field number or key stays on the stack, because a `store` follows. An argument may be an array. */
  | { readonly o: 'load'; readonly place: Place; readonly keeps: boolean; readonly isArgument?: true }
  | { readonly o: 'store'; readonly place: Place }
  | { readonly o: 'step'; readonly place: Place; readonly by: 1 | -1; readonly isFirst: boolean }
  | { readonly o: 'binary'; readonly operator: string }
  | { readonly o: 'unary'; readonly operator: string }
  /** Without a pattern, it is taken from the stack. */
  | { readonly o: 'match'; readonly pattern: string | undefined }
  | { readonly o: 'has'; readonly name: string }
  | { readonly o: 'jump'; readonly to: number }
  | { readonly o: 'jump-if'; readonly to: number }
  | { readonly o: 'jump-unless'; readonly to: number }
  | { readonly o: 'call'; readonly name: string; readonly count: number; readonly arrays: readonly string[] }
  | { readonly o: 'replace'; readonly place: Place; readonly isGlobal: boolean; readonly pattern: string | undefined }
  /** Known arrays are passed by name instead of on the stack. `variables` are the arguments that may turn out to be arrays. */
  | { readonly o: 'invoke'; readonly name: string; readonly arrays: Names; readonly variables: Names }
  | { readonly o: 'return' }
  | { readonly o: 'getline'; readonly place: Place | undefined; readonly from: 'input' | 'file' | 'command' }
  | { readonly o: 'print'; readonly isFormatted: boolean; readonly count: number; readonly how: '' | '>' | '>>' | '|' }
  | { readonly o: 'each'; readonly array: string }
  | { readonly o: 'next-key'; readonly name: string; readonly end: number }
  | { readonly o: 'end-each' }
  | { readonly o: 'delete'; readonly name: string; readonly hasKey: boolean }
  | { readonly o: 'leave'; readonly how: 'next' | 'nextfile' | 'exit'; readonly hasValue: boolean }
  /** Whether the range of a rule is active, and its start and end. */
  | { readonly o: 'in-range'; readonly rule: number }
  | { readonly o: 'set-range'; readonly rule: number; readonly isOn: boolean }
  | { readonly o: 'end' };

export interface AwkCode {
  readonly code: readonly Instruction[];
  /** The line of the program for each instruction. */
  readonly lines: readonly number[];
  /** Index of the first instruction of each part; undefined if the program has no such part. */
  readonly starts: Readonly<Partial<Record<'BEGIN' | 'record' | 'END', number>>>;
  readonly functions: Readonly<Record<string, { readonly at: number; readonly params: readonly string[] }>>;
}

const compiled = cached((text, dialect) => compile(parseAwk(text, dialect === 'GNU'), dialect === 'GNU'));

/** @throws AwkError */
export function codeOf({ text, isGnu }: Awk): AwkCode {
  return compiled(text, isGnu ? 'GNU' : '');
}

/** Parameters that are arrays, including those that are passed on to array parameters of other functions. */
function arrayParameters(functions: AwkProgram['functions']): ReadonlyMap<string, ReadonlySet<string>> {
  const found = new Map(Object.entries(functions).map(([name, { arrays }]) => [name, new Set(arrays)]));
  for (let hasChanged = true; hasChanged; ) {
    hasChanged = false;
    for (const [name, { params, body }] of Object.entries(functions))
      for (const { name: called, args } of callsIn(body)) {
        const wanted = functions[called];
        for (const [index, arg] of args.entries()) {
          const isArray = arg.k === 'name' && found.get(called)?.has(wanted?.params[index] ?? '') === true;
          if (!isArray || !params.includes(arg.name) || found.get(name)!.has(arg.name)) continue;
          found.get(name)!.add(arg.name);
          hasChanged = true;
        }
      }
  }
  return found;
}

function callsIn(node: unknown): Extract<Expression, { k: 'call' }>[] {
  if (typeof node !== 'object' || node === null) return [];
  const own = (node as { k?: string }).k === 'call' ? [node as Extract<Expression, { k: 'call' }>] : [];
  return [...own, ...Object.values(node).flatMap(callsIn)];
}

function compile({ rules, functions }: AwkProgram, isGnu: boolean): AwkCode {
  const lines: number[] = [];
  let line = 1;
  let isInFunction = false;
  const code: Instruction[] = [];
  const arrays = arrayParameters(functions);
  /** Jumps of `break` and `continue`, whose targets are set at the end of the loop. */
  const loops: { readonly breaks: number[]; readonly continues: number[] }[] = [];

  const emit = (instruction: Instruction): number => {
    if ('pattern' in instruction && instruction.pattern !== undefined) checkPattern(instruction.pattern, line);
    lines.push(line);
    return code.push(instruction) - 1;
  };
  const land = (at: number, to = code.length) => {
    code[at] = { ...code[at]!, to } as Instruction;
  };

  function address(target: Target): Place {
    if (target.k === 'name') return target;
    if (target.k === 'field') {
      expression(target.of);
      return { k: 'field' };
    }
    keys(target.keys);
    return { k: 'item', name: target.name };
  }

  function keys(list: readonly Expression[]): void {
    for (const key of list) expression(key);
    emit({ o: 'key', count: list.length });
  }

  function expression(node: Expression): void {
    switch (node.k) {
      case 'number':
      case 'text':
        emit({ o: 'push', value: node.value });
        return;
      case 'regex':
        emit({ o: 'push', value: 0 });
        emit({ o: 'load', place: { k: 'field' }, keeps: false });
        emit({ o: 'match', pattern: node.value });
        return;
      case 'name':
      case 'field':
      case 'item':
        emit({ o: 'load', place: address(node), keeps: false });
        return;
      case 'group':
        expression(node.of);
        return;
      case 'assign': {
        const place = address(node.to);
        if (node.operator !== '') emit({ o: 'load', place, keeps: true });
        expression(node.value);
        if (node.operator !== '') emit({ o: 'binary', operator: node.operator });
        emit({ o: 'store', place });
        return;
      }
      case 'step':
        emit({ o: 'step', place: address(node.to), by: node.by, isFirst: node.isFirst });
        return;
      case 'choice': {
        expression(node.test);
        const no = emit({ o: 'jump-unless', to: 0 });
        expression(node.yes);
        const end = emit({ o: 'jump', to: 0 });
        land(no);
        expression(node.no);
        land(end);
        return;
      }
      case 'unary':
        expression(node.of);
        emit({ o: 'unary', operator: node.operator });
        return;
      case 'in':
        keys(node.keys);
        emit({ o: 'has', name: node.name });
        return;
      case 'binary':
        binary(node);
        return;
      case 'getline': {
        const place = node.to === undefined ? undefined : address(node.to);
        const source = node.file ?? node.command;
        if (source !== undefined) expression(source);
        emit({
          o: 'getline',
          place,
          from: node.file !== undefined ? 'file' : source === undefined ? 'input' : 'command',
        });
        return;
      }
      case 'call':
        call(node);
    }
  }

  function binary({ operator, left, right }: Extract<Expression, { k: 'binary' }>): void {
    expression(left);
    if (operator === '&&' || operator === '||') {
      const isAnd = operator === '&&';
      const short = emit({ o: isAnd ? 'jump-unless' : 'jump-if', to: 0 });
      expression(right);
      emit({ o: 'unary', operator: '!' });
      emit({ o: 'unary', operator: '!' });
      const end = emit({ o: 'jump', to: 0 });
      land(short);
      emit({ o: 'push', value: isAnd ? 0 : 1 });
      land(end);
      return;
    }
    if (operator !== '~') {
      expression(right);
      emit({ o: 'binary', operator });
      return;
    }
    if (right.k !== 'regex') expression(right);
    emit({ o: 'match', pattern: right.k === 'regex' ? right.value : undefined });
  }

  function call({ name, args }: Extract<Expression, { k: 'call' }>): void {
    const own = Object.hasOwn(functions, name) ? functions[name] : undefined;
    if (own !== undefined) {
      invoke(name, own, args);
      return;
    }
    if (name === 'sub' || name === 'gsub') {
      const [pattern, replacement, to] = args;
      if (pattern === undefined || replacement === undefined) return;
      // If the third argument is not assignable, an unused field takes its place.
      const isPlace = to === undefined || isTarget(to);
      const place: Place = to === undefined || !isPlace ? { k: 'field' } : address(to);
      if (to === undefined) emit({ o: 'push', value: 0 });
      else if (!isPlace) emit({ o: 'push', value: 1_000_000 });
      if (pattern.k !== 'regex') expression(pattern);
      expression(replacement);
      emit({
        o: 'replace',
        place,
        isGlobal: name === 'gsub',
        pattern: pattern.k === 'regex' ? pattern.value : undefined,
      });
      return;
    }
    const letters = signatureOf(name, isGnu)?.replace('?', '') ?? '';
    const names: string[] = [];
    for (const [index, arg] of args.entries()) {
      const letter = letters[index];
      if (arg.k === 'name' && (letter === 'a' || letter === 'e')) names.push(arg.name);
      else if (letter === 'a')
        throw new AwkError(`${name}: argument ${index + 1} is not an array`, 'Not an array', line);
      // The parentheses keep a pattern from being a one-character separator.
      else if (arg.k === 'regex' && letter === 'r')
        emit({ o: 'push', value: name === 'split' ? `(${arg.value})` : arg.value });
      else expression(arg);
    }
    emit({ o: 'call', name, count: args.length - names.length, arrays: names });
  }

  function invoke(name: string, { params }: AwkFunction, args: readonly Expression[]): void {
    const wanted = arrays.get(name);
    const names = params.map((param, index) => {
      const arg = args[index];
      if (wanted?.has(param) === true && arg?.k === 'name') return arg.name;
      if (arg === undefined) emit({ o: 'push', value: undefined });
      else if (arg.k === 'name') emit({ o: 'load', place: arg, keeps: false, isArgument: true });
      else expression(arg);
      return undefined;
    });
    emit({ o: 'invoke', name, arrays: names, variables: args.map((arg) => (arg.k === 'name' ? arg.name : undefined)) });
  }

  function statement(node: Statement): void {
    switch (node.k) {
      case 'expression':
        expression(node.of);
        emit({ o: 'pop' });
        return;
      case 'print':
        for (const arg of node.args) expression(arg);
        if (node.to !== undefined) expression(node.to);
        emit({ o: 'print', isFormatted: node.isFormatted, count: node.args.length, how: node.how });
        return;
      case 'block':
        for (const [index, inner] of node.body.entries()) {
          line = node.lines?.[index] ?? line;
          statement(inner);
        }
        return;
      case 'if': {
        expression(node.test);
        const no = emit({ o: 'jump-unless', to: 0 });
        statement(node.yes);
        if (node.no === undefined) {
          land(no);
          return;
        }
        const end = emit({ o: 'jump', to: 0 });
        land(no);
        statement(node.no);
        land(end);
        return;
      }
      case 'while':
        repeat(node);
        return;
      case 'each': {
        emit({ o: 'each', array: node.array });
        const top = emit({ o: 'next-key', name: node.name, end: 0 });
        const loop = inLoop(() => statement(node.body));
        for (const at of loop.continues) land(at, top);
        emit({ o: 'jump', to: top });
        for (const at of loop.breaks) land(at);
        if (loop.breaks.length > 0) emit({ o: 'end-each' });
        code[top] = { o: 'next-key', name: node.name, end: code.length };
        return;
      }
      case 'delete':
        if (node.keys !== undefined) keys(node.keys);
        emit({ o: 'delete', name: node.name, hasKey: node.keys !== undefined });
        return;
      case 'leave':
        leave(node);
    }
  }

  function inLoop(body: () => void): (typeof loops)[number] {
    const loop = { breaks: [], continues: [] };
    loops.push(loop);
    body();
    loops.pop();
    return loop;
  }

  function repeat({ test, body, isDo, step }: Extract<Statement, { k: 'while' }>): void {
    const first = isDo ? emit({ o: 'jump', to: 0 }) : undefined;
    const top = code.length;
    expression(test);
    const end = emit({ o: 'jump-unless', to: 0 });
    if (first !== undefined) land(first);
    const loop = inLoop(() => statement(body));
    for (const at of loop.continues) land(at);
    if (step !== undefined) statement(step);
    emit({ o: 'jump', to: top });
    land(end);
    for (const at of loop.breaks) land(at);
  }

  function leave({ how, value }: Extract<Statement, { k: 'leave' }>): void {
    if (how === 'break' || how === 'continue') {
      const loop = loops.at(-1);
      if (loop === undefined)
        throw new AwkError(`\`${how}' is not allowed outside a loop`, `'${how}' not in a loop`, line);
      loop[how === 'break' ? 'breaks' : 'continues'].push(emit({ o: 'jump', to: 0 }));
      return;
    }
    if (value !== undefined) expression(value);
    if (how === 'return') {
      if (!isInFunction) throw new AwkError("`return' used outside function context", 'Unexpected token', line);
      if (value === undefined) emit({ o: 'push', value: undefined });
      emit({ o: 'return' });
    } else emit({ o: 'leave', how, hasValue: value !== undefined });
  }

  /** A rule without a body prints the record. */
  const PRINT: Statement = { k: 'print', isFormatted: false, args: [], how: '', to: undefined };

  const starts: Partial<Record<'BEGIN' | 'record' | 'END', number>> = {};
  for (const when of ['BEGIN', 'record', 'END'] as const) {
    if (!rules.some((rule) => rule.when === when)) continue;
    starts[when] = code.length;
    for (const [index, rule] of rules.entries()) {
      const { from, to, body = PRINT } = rule;
      if (rule.when !== when) continue;
      line = rule.line;
      const ends: number[] = [];
      if (from !== undefined && to !== undefined) {
        emit({ o: 'in-range', rule: index });
        const isIn = emit({ o: 'jump-if', to: 0 });
        expression(from);
        ends.push(emit({ o: 'jump-unless', to: 0 }));
        emit({ o: 'set-range', rule: index, isOn: true });
        land(isIn);
        expression(to);
        const goesOn = emit({ o: 'jump-unless', to: 0 });
        emit({ o: 'set-range', rule: index, isOn: false });
        land(goesOn);
      } else if (from !== undefined) {
        expression(from);
        ends.push(emit({ o: 'jump-unless', to: 0 }));
      }
      statement(body);
      for (const at of ends) land(at);
    }
    emit({ o: 'end' });
  }
  isInFunction = true;
  const entries: Record<string, { readonly at: number; readonly params: readonly string[] }> = {};
  for (const [name, { params, body }] of Object.entries(functions)) {
    entries[name] = { at: code.length, params };
    statement(body);
    emit({ o: 'push', value: undefined });
    emit({ o: 'return' });
  }
  return { code, lines, starts, functions: entries };
}

function checkPattern(pattern: string, line: number): void {
  try {
    regexSource(pattern, { isExtended: true, escapes: 'awk' });
  } catch (error) {
    if (!(error instanceof RegexError)) throw error;
    throw new AwkError(`${error.problem}: /${pattern}/`, error.message, line);
  }
}
