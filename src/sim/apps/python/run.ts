/** Runs a parsed Python script in steps. Its state is plain data, so that it can pause and continue. */
import { callLibrary, type Outside } from './library.ts';
import type { Block, Expression, Handler, Statement } from './parse.ts';
import {
  bounded,
  calculate,
  isTrue,
  notSimulated,
  raise,
  type ScriptOutcome,
  Stop,
  shown,
  textOf,
  typeOf,
  type Value,
} from './values.ts';

interface Frame {
  readonly block: Block;
  at: number;
  /** Remaining items of a `for` loop. */
  readonly items?: Value[];
  /** Which block of a `try` statement it runs. The frame of `finally` waits below the others. */
  readonly part?: 'try' | 'finally';
  /** The exception that this block handles. */
  readonly error?: string;
}

export interface Script {
  readonly frames: Frame[];
  readonly variables: Map<string, Value>;
  readonly env: Readonly<Record<string, string>>;
  readonly hostname: string;
  readonly args: readonly string[];
}

const STEPS = 500;

export function runPython(script: Script, outside: Outside): ScriptOutcome {
  for (let step = 0; step < STEPS; step++) {
    const frame = script.frames.at(-1);
    if (frame === undefined) return { kind: 'ends', status: 0, error: '' };
    const statement = frame.block[frame.at++];
    if (statement === undefined) endBlock(script);
    else
      try {
        execute(script, statement, outside);
      } catch (problem) {
        if (!(problem instanceof Stop)) throw problem;
        const outcome = stopped(script, problem.outcome, statement.line);
        if (outcome !== undefined) return outcome;
      }
  }
  return { kind: 'goes on' };
}

/** @returns undefined if the script goes on in a block of `except` or `finally` */
function stopped(script: Script, outcome: ScriptOutcome, line: number): ScriptOutcome | undefined {
  if (outcome.kind === 'not simulated') return { ...outcome, line };
  if (outcome.kind !== 'ends') return outcome;
  const { frames, variables } = script;
  const { error, status } = outcome;
  for (let frame = frames.pop(); frame !== undefined; frame = frames.pop()) {
    const exit: Expression = {
      k: 'call',
      of: { k: 'name', name: 'exit' },
      args: [{ k: 'value', value: status }],
      named: {},
    };
    if (runsFinally(script, frame, error === '' ? { k: 'do', line, value: exit } : { k: 'reraise', line, error }))
      return undefined;
    const handler = error === '' ? undefined : tryOf(script, frame)?.handlers.find((each) => catches(each, error));
    if (handler === undefined) continue;
    if (handler.name !== undefined) variables.set(handler.name, error.replace(/^[\w.]+(: )?/, ''));
    frames.push({ block: handler.body, at: 0, error });
    return undefined;
  }
  const trace = `Traceback (most recent call last):\n  File "<string>", line ${line}, in <module>\n`;
  return error === '' ? outcome : { ...outcome, error: trace + error };
}

/** The statement whose first block has just been left. */
function tryOf({ frames }: Script, left: Frame): Extract<Statement, { k: 'try' }> | undefined {
  const outer = left.part === 'try' ? frames.at(-2) : undefined;
  const statement = outer?.block[outer.at - 1];
  return statement?.k === 'try' ? statement : undefined;
}

/** A block of `finally` that has not run yet does so now, and then goes on leaving. */
function runsFinally({ frames }: Script, left: Frame, then: Statement): boolean {
  const isDue = left.part === 'finally' && left.at === 0 && left.block.length > 0;
  if (isDue) frames.push({ block: [...left.block, then], at: 0 });
  return isDue;
}

const BASE_CLASSES: Readonly<Record<string, string>> = {
  ConnectionError: 'OSError',
  IndexError: 'LookupError',
  JSONDecodeError: 'ValueError',
  KeyError: 'LookupError',
  TimeoutError: 'OSError',
  ZeroDivisionError: 'ArithmeticError',
};

function catches({ types }: Handler, error: string): boolean {
  const type = /^(?:\w+\.)*(\w+)/.exec(error)?.[1] ?? '';
  return (
    types.length === 0 || types.some((each) => [type, BASE_CLASSES[type], 'Exception', 'BaseException'].includes(each))
  );
}

/** At the end of a block: a loop starts its next iteration, other statements continue after the block. */
function endBlock(script: Script): void {
  const { frames, variables } = script;
  const left = frames.pop();
  const tried = left && tryOf(script, left);
  if (tried !== undefined) frames.push({ block: tried.otherwise, at: 0 });
  const outer = frames.at(-1);
  const loop = outer?.block[outer.at - 1];
  if (outer === undefined || loop === undefined) return;
  if (loop.k === 'while') outer.at--;
  else if (loop.k === 'for' && outer.items !== undefined) next(loop, outer, frames, variables);
}

function next(
  loop: Extract<Statement, { k: 'for' }>,
  frame: Frame,
  frames: Frame[],
  variables: Map<string, Value>,
): void {
  const item = frame.items?.shift();
  if (item === undefined) {
    // Removes the frame that held the items.
    frames.pop();
    return;
  }
  variables.set(loop.name, item);
  frames.push({ block: loop.body, at: 0 });
}

function execute(script: Script, statement: Statement, outside: Outside): void {
  const { frames, variables } = script;
  const value = (of: Expression) => evaluate(script, of, outside);
  switch (statement.k) {
    case 'do':
      value(statement.value);
      return;
    case 'set': {
      const right = value(statement.value);
      const before = variables.get(statement.name);
      if (statement.sign !== '' && before === undefined) raise(`NameError: name '${statement.name}' is not defined`);
      variables.set(statement.name, statement.sign === '' ? right : calculate(statement.sign, before!, right));
      return;
    }
    case 'if':
      frames.push({ block: isTrue(value(statement.test)) ? statement.then : statement.otherwise, at: 0 });
      return;
    case 'while':
      if (isTrue(value(statement.test))) frames.push({ block: statement.body, at: 0 });
      return;
    case 'for': {
      const of = value(statement.of);
      const items =
        typeof of === 'string'
          ? [...of]
          : Array.isArray(of) || of instanceof Map
            ? [...(of instanceof Map ? of.keys() : of)]
            : raise(`TypeError: '${typeOf(of)}' object is not iterable`);
      const holder: Frame = { block: [statement], at: 1, items };
      frames.push(holder);
      next(statement, holder, frames, variables);
      return;
    }
    case 'break':
    case 'continue':
      leaveLoop(script, statement.k, statement.line);
      return;
    case 'try':
      frames.push({ block: statement.last, at: 0, part: 'finally' }, { block: statement.body, at: 0, part: 'try' });
      return;
    case 'store': {
      const [of, at] = [value(statement.of), value(statement.at)];
      if (of instanceof Map) of.set(at, value(statement.value));
      else notSimulated(`assigning to an item of a ${typeOf(of)}`);
      return;
    }
    case 'reraise':
      raise(
        statement.error ??
          frames.findLast(({ error }) => error !== undefined)?.error ??
          'RuntimeError: No active exception to reraise',
      );
      return;
    case 'raise': {
      const { value: of } = statement;
      const type = of.k === 'call' && of.of.k === 'name' ? of.of.name : of.k === 'name' ? of.name : 'Exception';
      const said = of.k === 'call' && of.args[0] !== undefined ? `: ${textOf(value(of.args[0]))}` : '';
      raise(type + said);
    }
  }
}

function leaveLoop(script: Script, how: 'break' | 'continue', line: number): void {
  const { frames } = script;
  for (let left = frames.pop(); left !== undefined; left = frames.pop()) {
    if (runsFinally(script, left, { k: how, line })) return;
    const outer = frames.at(-1);
    const loop = outer?.block[outer.at - 1];
    if (outer === undefined || (loop?.k !== 'while' && !(loop?.k === 'for' && outer.items !== undefined))) continue;
    if (how === 'break' && loop.k === 'for') frames.pop();
    else if (how === 'continue' && loop.k === 'while') outer.at--;
    else if (how === 'continue' && loop.k === 'for') next(loop, outer, frames, script.variables);
    return;
  }
}

function evaluate(script: Script, expression: Expression, outside: Outside): Value {
  const value = (of: Expression) => evaluate(script, of, outside);
  switch (expression.k) {
    case 'value':
      return expression.value;
    case 'name': {
      const known = script.variables.get(expression.name);
      return known === undefined ? raise(`NameError: name '${expression.name}' is not defined`) : known;
    }
    case 'list':
      return expression.items.map(value);
    case 'dict': {
      const items = expression.items.map(value);
      return new Map(
        items.flatMap((key, index) => (index % 2 === 0 ? [[key, items[index + 1] ?? null] as const] : [])),
      );
    }
    case 'format':
      return bounded(expression.parts.map((part) => textOf(value(part))).join(''));
    case 'unary':
      return expression.sign === 'not' ? !isTrue(value(expression.of)) : -Number(value(expression.of));
    case 'binary': {
      const left = value(expression.left);
      if (expression.sign === 'and') return isTrue(left) ? value(expression.right) : left;
      if (expression.sign === 'or') return isTrue(left) ? left : value(expression.right);
      return calculate(expression.sign, left, value(expression.right));
    }
    case 'item': {
      if (pathOf(expression.of) === 'os.environ') {
        const key = textOf(value(expression.at));
        return script.env[key] ?? raise(`KeyError: '${key}'`);
      }
      const of = pathOf(expression.of) === 'sys.argv' ? script.args : value(expression.of);
      const at = value(expression.at);
      if (of instanceof Map) return of.has(at) ? (of.get(at) ?? null) : raise(`KeyError: ${shown(at)}`);
      if (typeof of !== 'string' && !Array.isArray(of))
        return raise(`TypeError: '${typeOf(of)}' object is not subscriptable`);
      return of.at(Number(at)) ?? raise(`IndexError: ${typeOf(of)} index out of range`);
    }
    case 'member':
      return expression.name === 'argv' ? [...script.args] : notSimulated(pathOf(expression));
    case 'call':
      return call(script, expression, outside);
  }
}

/** Dotted name of an expression: `os.environ.get`. */
function pathOf(expression: Expression): string {
  if (expression.k === 'name') return expression.name;
  return expression.k === 'member' ? `${pathOf(expression.of)}.${expression.name}` : '';
}

function call(script: Script, { of, args: given, named }: Extract<Expression, { k: 'call' }>, outside: Outside): Value {
  const value = (each: Expression) => evaluate(script, each, outside);
  const args = given.map(value);
  const [first = null, second] = args;
  switch (pathOf(of)) {
    case 'print': {
      const separator = named['sep'] === undefined ? ' ' : textOf(value(named['sep']));
      const end = named['end'] === undefined ? '\n' : textOf(value(named['end']));
      outside.print(
        args.map(textOf).join(separator) + end,
        named['file'] !== undefined && pathOf(named['file']) === 'sys.stderr',
      );
      if (named['flush'] !== undefined && value(named['flush'])) outside.flush?.();
      return null;
    }
    case 'sys.exit':
    case 'exit':
    case 'quit':
    case 'os._exit': {
      if (typeof first === 'string') outside.print(`${first}\n`, true);
      throw new Stop({ kind: 'ends', status: typeof first === 'string' ? 1 : Number(first) & 255, error: '' });
    }
    case 'time.sleep':
      throw new Stop({ kind: 'sleeps', seconds: Math.max(0, Number(first)) });
    case 'os.environ.get':
    case 'os.getenv':
      return script.env[textOf(first)] ?? second ?? null;
    case 'socket.gethostname':
      return script.hostname;
    case 'int': {
      const isNumber =
        /^\s*[-+]?\d+\s*$/.test(String(first)) || typeof first === 'number' || typeof first === 'boolean';
      if (first === null)
        return raise(
          "TypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'",
        );
      return isNumber
        ? Math.trunc(Number(first))
        : raise(`ValueError: invalid literal for int() with base 10: ${shown(first)}`);
    }
    case 'float':
      return Number(first);
    case 'str':
      return textOf(first);
    case 'len':
      if (first instanceof Map) return first.size;
      return typeof first === 'string' || Array.isArray(first)
        ? first.length
        : raise(`TypeError: object of type '${typeOf(first)}' has no len()`);
    case 'range': {
      const [from, to] = second === undefined ? [0, Number(first)] : [Number(first), Number(second)];
      if (to - from > 100_000 || args.length > 2) return notSimulated('this range');
      return Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);
    }
    default: {
      const isMethod =
        of.k === 'member' && (of.of.k !== 'name' || script.variables.has(of.of.name)) && !pathOf(of).startsWith('sys.');
      const self = isMethod ? value(of.of) : undefined;
      const name = isMethod && self !== undefined ? `${typeOf(self)}.${of.name}` : pathOf(of);
      const [keyword] = Object.keys(named);
      if (keyword !== undefined) return notSimulated(`${name}(${keyword}=…)`);
      return callLibrary(name, self === undefined ? args : [self, ...args], outside);
    }
  }
}
