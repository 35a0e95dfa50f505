/**
 * Compiles awk programs to instructions for a stack machine, which can stop anywhere and continue later.
 * Saved sessions store the index of an instruction, so a program must keep its sequence of instructions.
 */
import { complete, descend, type Recursion } from '../../../lib/engine/recursion.ts';
import { cached } from '../../../lib/regex/cached.ts';
import { RegexError, regexSource } from '../search/regex.ts';
import { parseAwk } from './program.ts';
import {
  AwkError,
  type AwkFunction,
  type AwkProgram,
  type Expression,
  isTarget,
  NESTING,
  nodesIn,
  type Statement,
  signatureOf,
  type Target,
} from './syntax.ts';
import type { Awk } from './values.ts';

/** Where a value is stored. The number of a field or the key of an array item is on the stack. */
export type Lvalue =
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'field' }
  | { readonly kind: 'item'; readonly name: string };

type Names = readonly (string | undefined)[];

export type Instruction =
  | { readonly kind: 'push'; readonly value: string | number | undefined }
  | { readonly kind: 'pop' }
  /** Joins `count` values to an array key. */
  | { readonly kind: 'key'; readonly count: number }
  /** `keeps`: the field number or key stays on the stack, because a `store` follows. An argument may be an array. */
  | { readonly kind: 'load'; readonly lvalue: Lvalue; readonly keeps: boolean; readonly isArgument?: true }
  | { readonly kind: 'store'; readonly lvalue: Lvalue }
  | { readonly kind: 'step'; readonly lvalue: Lvalue; readonly by: 1 | -1; readonly isFirst: boolean }
  | { readonly kind: 'binary'; readonly operator: string }
  | { readonly kind: 'unary'; readonly operator: string }
  /** Without a pattern, it is taken from the stack. */
  | { readonly kind: 'match'; readonly pattern: string | undefined }
  | { readonly kind: 'has'; readonly name: string }
  | { readonly kind: 'jump'; readonly to: number }
  | { readonly kind: 'jump-if'; readonly to: number }
  | { readonly kind: 'jump-unless'; readonly to: number }
  | { readonly kind: 'call'; readonly name: string; readonly count: number; readonly arrays: readonly string[] }
  | {
      readonly kind: 'replace';
      readonly lvalue: Lvalue;
      readonly isGlobal: boolean;
      readonly pattern: string | undefined;
    }
  /** Known arrays are passed by name instead of on the stack. `variables` are the arguments that may turn out to be arrays. */
  | { readonly kind: 'invoke'; readonly name: string; readonly arrays: Names; readonly variables: Names }
  | { readonly kind: 'return' }
  | { readonly kind: 'getline'; readonly lvalue: Lvalue | undefined; readonly from: 'input' | 'file' | 'command' }
  | {
      readonly kind: 'print';
      readonly isFormatted: boolean;
      readonly count: number;
      readonly how: '' | '>' | '>>' | '|';
    }
  | { readonly kind: 'each'; readonly array: string }
  | { readonly kind: 'next-key'; readonly name: string; readonly end: number }
  | { readonly kind: 'end-each' }
  | { readonly kind: 'delete'; readonly name: string; readonly hasKey: boolean }
  | { readonly kind: 'leave'; readonly how: 'next' | 'nextfile' | 'exit'; readonly hasValue: boolean }
  /** Whether the range of a rule is active, and its start and end. */
  | { readonly kind: 'in-range'; readonly rule: number }
  | { readonly kind: 'set-range'; readonly rule: number; readonly isOn: boolean }
  | { readonly kind: 'end' };

export interface AwkCode {
  readonly code: readonly Instruction[];
  /** The line of the program for each instruction. */
  readonly lines: readonly number[];
  /** Index of the first instruction of each part; undefined if the program has no such part. */
  readonly starts: Readonly<Partial<Record<'BEGIN' | 'record' | 'END', number>>>;
  readonly functions: Readonly<Record<string, { readonly at: number; readonly params: readonly string[] }>>;
}

const compiled = cached((text, dialect) =>
  complete(compile(parseAwk(text, dialect === 'GNU'), dialect === 'GNU'), NESTING),
);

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
      for (const { name: called, args } of nodesIn(body).filter((node) => node.kind === 'call')) {
        const wanted = functions[called];
        for (const [index, arg] of args.entries()) {
          const isArray = arg.kind === 'name' && found.get(called)?.has(wanted?.params[index] ?? '') === true;
          if (!isArray || !params.includes(arg.name) || found.get(name)!.has(arg.name)) continue;
          found.get(name)!.add(arg.name);
          hasChanged = true;
        }
      }
  }
  return found;
}

function* compile({ rules, functions }: AwkProgram, isGnu: boolean): Recursion<AwkCode> {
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
  const patchJump = (at: number, to = code.length) => {
    code[at] = { ...code[at]!, to } as Instruction;
  };

  function* address(target: Target): Recursion<Lvalue> {
    if (target.kind === 'name') return target;
    if (target.kind === 'field') {
      yield* descend(expression(target.of));
      return { kind: 'field' };
    }
    yield* keys(target.keys);
    return { kind: 'item', name: target.name };
  }

  function* keys(list: readonly Expression[]): Recursion<void> {
    for (const key of list) yield* descend(expression(key));
    emit({ kind: 'key', count: list.length });
  }

  function* expression(node: Expression): Recursion<void> {
    switch (node.kind) {
      case 'number':
      case 'text':
        emit({ kind: 'push', value: node.value });
        return;
      case 'regex':
        emit({ kind: 'push', value: 0 });
        emit({ kind: 'load', lvalue: { kind: 'field' }, keeps: false });
        emit({ kind: 'match', pattern: node.value });
        return;
      case 'name':
      case 'field':
      case 'item':
        emit({ kind: 'load', lvalue: yield* address(node), keeps: false });
        return;
      case 'group':
        yield* descend(expression(node.of));
        return;
      case 'assign': {
        const lvalue = yield* address(node.to);
        if (node.operator !== '') emit({ kind: 'load', lvalue, keeps: true });
        yield* descend(expression(node.value));
        if (node.operator !== '') emit({ kind: 'binary', operator: node.operator });
        emit({ kind: 'store', lvalue });
        return;
      }
      case 'step':
        emit({ kind: 'step', lvalue: yield* address(node.to), by: node.by, isFirst: node.isFirst });
        return;
      case 'choice': {
        yield* descend(expression(node.test));
        const no = emit({ kind: 'jump-unless', to: 0 });
        yield* descend(expression(node.yes));
        const end = emit({ kind: 'jump', to: 0 });
        patchJump(no);
        yield* descend(expression(node.no));
        patchJump(end);
        return;
      }
      case 'unary':
        yield* descend(expression(node.of));
        emit({ kind: 'unary', operator: node.operator });
        return;
      case 'in':
        yield* keys(node.keys);
        emit({ kind: 'has', name: node.name });
        return;
      case 'binary':
        yield* binary(node);
        return;
      case 'getline': {
        const lvalue = node.to === undefined ? undefined : yield* address(node.to);
        const source = node.file ?? node.command;
        if (source !== undefined) yield* descend(expression(source));
        emit({
          kind: 'getline',
          lvalue,
          from: node.file !== undefined ? 'file' : source === undefined ? 'input' : 'command',
        });
        return;
      }
      case 'call':
        yield* call(node);
    }
  }

  function* binary({ operator, left, right }: Extract<Expression, { kind: 'binary' }>): Recursion<void> {
    yield* descend(expression(left));
    if (operator === '&&' || operator === '||') {
      const isAnd = operator === '&&';
      const short = emit({ kind: isAnd ? 'jump-unless' : 'jump-if', to: 0 });
      yield* descend(expression(right));
      emit({ kind: 'unary', operator: '!' });
      emit({ kind: 'unary', operator: '!' });
      const end = emit({ kind: 'jump', to: 0 });
      patchJump(short);
      emit({ kind: 'push', value: isAnd ? 0 : 1 });
      patchJump(end);
      return;
    }
    if (operator !== '~') {
      yield* descend(expression(right));
      emit({ kind: 'binary', operator });
      return;
    }
    if (right.kind !== 'regex') yield* descend(expression(right));
    emit({ kind: 'match', pattern: right.kind === 'regex' ? right.value : undefined });
  }

  function* call({ name, args }: Extract<Expression, { kind: 'call' }>): Recursion<void> {
    const own = Object.hasOwn(functions, name) ? functions[name] : undefined;
    if (own !== undefined) {
      yield* invoke(name, own, args);
      return;
    }
    if (name === 'sub' || name === 'gsub') {
      const [pattern, replacement, to] = args;
      if (pattern === undefined || replacement === undefined) return;
      // If the third argument is not assignable, an unused field takes its place.
      const isAssignable = to === undefined || isTarget(to);
      const lvalue: Lvalue = to === undefined || !isAssignable ? { kind: 'field' } : yield* address(to);
      if (to === undefined) emit({ kind: 'push', value: 0 });
      else if (!isAssignable) emit({ kind: 'push', value: 1_000_000 });
      if (pattern.kind !== 'regex') yield* descend(expression(pattern));
      yield* descend(expression(replacement));
      emit({
        kind: 'replace',
        lvalue,
        isGlobal: name === 'gsub',
        pattern: pattern.kind === 'regex' ? pattern.value : undefined,
      });
      return;
    }
    const letters = signatureOf(name, isGnu)?.replace('?', '') ?? '';
    const names: string[] = [];
    for (const [index, arg] of args.entries()) {
      const letter = letters[index];
      if (arg.kind === 'name' && (letter === 'a' || letter === 'e')) names.push(arg.name);
      else if (letter === 'a')
        throw new AwkError(`${name}: argument ${index + 1} is not an array`, 'Not an array', line);
      // The parentheses keep a pattern from being a one-character separator.
      else if (arg.kind === 'regex' && letter === 'r')
        emit({ kind: 'push', value: name === 'split' ? `(${arg.value})` : arg.value });
      else yield* descend(expression(arg));
    }
    emit({ kind: 'call', name, count: args.length - names.length, arrays: names });
  }

  function* invoke(name: string, { params }: AwkFunction, args: readonly Expression[]): Recursion<void> {
    const wanted = arrays.get(name);
    const names: (string | undefined)[] = [];
    for (const [index, param] of params.entries()) {
      const arg = args[index];
      names.push(wanted?.has(param) === true && arg?.kind === 'name' ? arg.name : undefined);
      if (names[index] !== undefined) continue;
      if (arg === undefined) emit({ kind: 'push', value: undefined });
      else if (arg.kind === 'name') emit({ kind: 'load', lvalue: arg, keeps: false, isArgument: true });
      else yield* descend(expression(arg));
    }
    emit({
      kind: 'invoke',
      name,
      arrays: names,
      variables: args.map((arg) => (arg.kind === 'name' ? arg.name : undefined)),
    });
  }

  function* statement(node: Statement): Recursion<void> {
    switch (node.kind) {
      case 'expression':
        yield* descend(expression(node.of));
        emit({ kind: 'pop' });
        return;
      case 'print':
        for (const arg of node.args) yield* descend(expression(arg));
        if (node.to !== undefined) yield* descend(expression(node.to));
        emit({ kind: 'print', isFormatted: node.isFormatted, count: node.args.length, how: node.how });
        return;
      case 'block':
        for (const [index, inner] of node.body.entries()) {
          line = node.lines?.[index] ?? line;
          yield* descend(statement(inner));
        }
        return;
      case 'if': {
        yield* descend(expression(node.test));
        const no = emit({ kind: 'jump-unless', to: 0 });
        yield* descend(statement(node.yes));
        if (node.no === undefined) {
          patchJump(no);
          return;
        }
        const end = emit({ kind: 'jump', to: 0 });
        patchJump(no);
        yield* descend(statement(node.no));
        patchJump(end);
        return;
      }
      case 'while':
        yield* repeat(node);
        return;
      case 'each': {
        emit({ kind: 'each', array: node.array });
        const top = emit({ kind: 'next-key', name: node.name, end: 0 });
        const loop = yield* inLoop(node.body);
        for (const at of loop.continues) patchJump(at, top);
        emit({ kind: 'jump', to: top });
        for (const at of loop.breaks) patchJump(at);
        if (loop.breaks.length > 0) emit({ kind: 'end-each' });
        code[top] = { kind: 'next-key', name: node.name, end: code.length };
        return;
      }
      case 'delete':
        if (node.keys !== undefined) yield* keys(node.keys);
        emit({ kind: 'delete', name: node.name, hasKey: node.keys !== undefined });
        return;
      case 'leave':
        yield* leave(node);
    }
  }

  function* inLoop(body: Statement): Recursion<(typeof loops)[number]> {
    const loop = { breaks: [], continues: [] };
    loops.push(loop);
    yield* descend(statement(body));
    loops.pop();
    return loop;
  }

  function* repeat({ test, body, isDo, step }: Extract<Statement, { kind: 'while' }>): Recursion<void> {
    const first = isDo ? emit({ kind: 'jump', to: 0 }) : undefined;
    const top = code.length;
    yield* descend(expression(test));
    const end = emit({ kind: 'jump-unless', to: 0 });
    if (first !== undefined) patchJump(first);
    const loop = yield* inLoop(body);
    for (const at of loop.continues) patchJump(at);
    if (step !== undefined) yield* descend(statement(step));
    emit({ kind: 'jump', to: top });
    patchJump(end);
    for (const at of loop.breaks) patchJump(at);
  }

  function* leave({ how, value }: Extract<Statement, { kind: 'leave' }>): Recursion<void> {
    if (how === 'break' || how === 'continue') {
      const loop = loops.at(-1);
      if (loop === undefined)
        throw new AwkError(`\`${how}' is not allowed outside a loop`, `'${how}' not in a loop`, line);
      loop[how === 'break' ? 'breaks' : 'continues'].push(emit({ kind: 'jump', to: 0 }));
      return;
    }
    if (value !== undefined) yield* descend(expression(value));
    if (how === 'return') {
      if (!isInFunction) throw new AwkError("`return' used outside function context", 'Unexpected token', line);
      if (value === undefined) emit({ kind: 'push', value: undefined });
      emit({ kind: 'return' });
    } else emit({ kind: 'leave', how, hasValue: value !== undefined });
  }

  /** A rule without a body prints the record. */
  const PRINT: Statement = { kind: 'print', isFormatted: false, args: [], how: '', to: undefined };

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
        emit({ kind: 'in-range', rule: index });
        const isIn = emit({ kind: 'jump-if', to: 0 });
        yield* descend(expression(from));
        ends.push(emit({ kind: 'jump-unless', to: 0 }));
        emit({ kind: 'set-range', rule: index, isOn: true });
        patchJump(isIn);
        yield* descend(expression(to));
        const skipJump = emit({ kind: 'jump-unless', to: 0 });
        emit({ kind: 'set-range', rule: index, isOn: false });
        patchJump(skipJump);
      } else if (from !== undefined) {
        yield* descend(expression(from));
        ends.push(emit({ kind: 'jump-unless', to: 0 }));
      }
      yield* descend(statement(body));
      for (const at of ends) patchJump(at);
    }
    emit({ kind: 'end' });
  }
  isInFunction = true;
  const entries: Record<string, { readonly at: number; readonly params: readonly string[] }> = {};
  for (const [name, { params, body }] of Object.entries(functions)) {
    entries[name] = { at: code.length, params };
    yield* descend(statement(body));
    emit({ kind: 'push', value: undefined });
    emit({ kind: 'return' });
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
