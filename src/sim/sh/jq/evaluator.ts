/**
 * Runs a jq program. Results are produced one at a time, so that those before an error are printed
 * and `first` and `limit` stop early.
 */

import { checkLimit } from '../../lib/limit.ts';
import { abbreviate, describe } from './json-output.ts';
import { entriesOf, getKey } from './paths.ts';
import { Cursor, collect, drain, forEach, type LazyStream, pass, type Stream, soon } from './streams.ts';
import type { Definition, JqNode, Loop, Pattern } from './syntax.ts';
import { fail, isTruthy, QueryError, type Value } from './values.ts';

/** Inside `path(…)`, an item that is a part of the input also has its path. */
export interface PathValue {
  value: Value;
  path?: Value[] | undefined;
}

export type Builtin = (input: PathValue, args: JqNode[], scope: Scope) => Stream<PathValue>;

/** What a program can see of the process that runs it. */
export interface Process {
  readonly builtins: ReadonlyMap<string, Builtin>;
  readonly nowMs: number;
  steps: number;
  /** Where the latest input ended. */
  place(): InputPosition | undefined;
  nextInput(): Value | undefined;
  printError(text: string): void;
}

export interface InputPosition {
  readonly filename: string;
  readonly line: number;
}

/** Nothing can interrupt a filter that prints nothing, so an endless one must fail eventually. */
const MAX_STEPS = 10_000_000;

const MAX_CALLS = 50_000;

/** A chain of names, the innermost first. */
export interface Scope {
  readonly process: Process;
  /** The number of nested calls that lead here. */
  readonly level: number;
  readonly parent?: Scope;
  readonly name?: string;
  readonly value?: Value;
  readonly run?: Builtin;
}

export function withVariable(parent: Scope, name: string, value: Value): Scope {
  return { process: parent.process, level: parent.level, parent, name, value };
}

function withFunction(parent: Scope, name: string, run: Builtin): Scope {
  return { process: parent.process, level: parent.level, parent, name, run };
}

export function lookUp(scope: Scope, name: string): Scope | undefined {
  let found: Scope | undefined = scope;
  while (found && found.name !== name) found = found.parent;
  return found;
}

export function countStep(process: Process, steps = 1): void {
  process.steps += steps;
  checkLimit(process.steps, MAX_STEPS, 'steps in jq');
}

/** Runs a whole program. */
export function* valuesOf(node: JqNode, value: Value, scope: Scope): Generator<Value> {
  for (const item of drain(evaluate(node, { value }, scope), () => countStep(scope.process))) yield item.value;
}

export function pathOf(item: PathValue): Value[] {
  return item.path ?? fail(`Invalid path expression with result ${abbreviate(item.value, 29)}`);
}

/** The caller must start to iterate at once, because the first result may be computed by the call. */
export function evaluate(node: JqNode, input: PathValue, scope: Scope): Stream<PathValue> {
  countStep(scope.process);
  return soon(() => resultsOf(node, input, scope));
}

function resultsOf(node: JqNode, input: PathValue, scope: Scope): Stream<PathValue> {
  switch (node.kind) {
    case 'identity':
      return [input];
    case 'literal':
      return [{ value: node.value }];
    case 'variable':
      return [{ value: lookUp(scope, node.name)?.value ?? null }];
    case 'index':
      return index(node, input, scope);
    case 'pipe':
      return forEach(evaluate(node.left, input, scope), (item) => evaluate(node.right, item, scope));
    case 'comma':
      return forEach(node.parts, (part) => evaluate(part, input, scope));
    case 'array':
      return forEach(collect(evaluate(node.body, { value: input.value }, scope)), (items) => [
        { value: items.map(({ value }) => value) },
      ]);
    case 'object':
      return construct(node.entries, [], { value: input.value }, scope);
    case 'if':
      return forEach(evaluate(node.condition, { value: input.value }, scope), ({ value }) =>
        evaluate(isTruthy(value) ? node.whenTrue : node.whenFalse, input, scope),
      );
    case 'try':
      return attempt(node, input, scope);
    case 'call': {
      const run = lookUp(scope, node.name)?.run ?? scope.process.builtins.get(node.name);
      return run!(input, node.args, scope);
    }
    case 'define': {
      const inner: Scope = withFunction(scope, node.definition.name, (...call) =>
        apply(node.definition, inner, ...call),
      );
      return evaluate(node.rest, input, inner);
    }
    case 'bind':
      return forEach(evaluate(node.source, { value: input.value }, scope), ({ value }) =>
        node.patterns.length > 1
          ? bindFirstThatWorks(node, value, input, scope)
          : forEach(destructure(node.patterns[0]!, value, scope), (inner) => evaluate(node.body, input, inner)),
      );
    case 'loop':
      return loop(node, input, scope);
    case 'label':
      return untilBreak(node.body, input, withVariable(scope, node.name, null));
    case 'break':
      throw lookUp(scope, node.name);
  }
}

/** Calls a function. Each argument is a filter that runs in the scope of the caller. */
export function apply(
  { parameters, body }: Definition,
  home: Scope,
  input: PathValue,
  args: JqNode[],
  caller: Scope,
): Stream<PathValue> {
  checkLimit(caller.level + 1, MAX_CALLS, 'nested calls in jq');
  const inner = parameters.reduce<Scope>(
    (scope, name, i) => withFunction(scope, name, (item) => evaluate(args[i]!, item, caller)),
    { process: home.process, level: caller.level + 1, parent: home },
  );
  return evaluate(body, input, inner);
}

function* attempt({ body, handler }: JqNode & { kind: 'try' }, input: PathValue, scope: Scope): LazyStream<PathValue> {
  try {
    yield* pass(evaluate(body, input, scope));
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    if (handler) yield* pass(evaluate(handler, { value: error.value }, scope));
  }
}

function* untilBreak(body: JqNode, input: PathValue, label: Scope): LazyStream<PathValue> {
  try {
    yield* pass(evaluate(body, input, label));
  } catch (thrown) {
    if (thrown !== label) throw thrown;
  }
}

function index(
  { base, key, isOptional }: JqNode & { kind: 'index' },
  input: PathValue,
  scope: Scope,
): Stream<PathValue> {
  const select = (name?: PathValue) =>
    forEach(evaluate(base, input, scope), ({ value, path }): PathValue[] => {
      // `..` comes here for every scalar, and exceptions are slow
      if (isOptional && !name && typeof value !== 'object') return [];
      const partOf = ([step, part]: [Value, Value]): PathValue => {
        countStep(scope.process);
        return { value: part, path: path && [...path, step] };
      };
      try {
        return name ? [partOf([name.value, getKey(value, name.value)])] : Array.from(entriesOf(value), partOf);
      } catch (error) {
        if (isOptional && error instanceof QueryError) return [];
        throw error;
      }
    });
  return key ? forEach(evaluate(key, { value: input.value }, scope), select) : select();
}

/** Makes one object for each combination of the keys and values. */
function construct(
  entries: [JqNode, JqNode][],
  done: [string, Value][],
  input: PathValue,
  scope: Scope,
): Stream<PathValue> {
  if (done.length === entries.length) return [{ value: new Map(done) }];
  const [keys, values] = entries[done.length]!;
  return forEach(evaluate(keys, input, scope), (key) =>
    forEach(evaluate(values, input, scope), ({ value }) =>
      construct(entries, [...done, [asKey(key.value), value]], input, scope),
    ),
  );
}

export function asKey(key: Value): string {
  return typeof key === 'string' ? key : fail(`Cannot use ${describe(key)} as object key`);
}

function destructure(pattern: Pattern, value: Value, scope: Scope): Stream<Scope> {
  if (typeof pattern === 'string') return [withVariable(scope, pattern, value)];
  const [first, ...rest] = pattern;
  if (first === undefined) return [scope];
  const [keys, part] = first;
  return forEach(evaluate(keys, { value }, scope), (key) =>
    forEach(destructure(part, getKey(value, key.value), scope), (inner) => destructure(rest, value, inner)),
  );
}

/** With `?//`, an error moves on to the next pattern, and the variables of the others are null. */
function* bindFirstThatWorks(
  { patterns, names, body }: JqNode & { kind: 'bind' },
  value: Value,
  input: PathValue,
  scope: Scope,
): LazyStream<PathValue> {
  const outer = names.reduce((inner, name) => withVariable(inner, name, null), scope);
  for (const [i, pattern] of patterns.entries()) {
    try {
      yield* pass(forEach(destructure(pattern, value, outer), (inner) => evaluate(body, input, inner)));
      return;
    } catch (error) {
      if (i === patterns.length - 1 || !(error instanceof QueryError)) throw error;
    }
  }
}

function* loop(node: Loop, input: PathValue, scope: Scope): LazyStream<PathValue> {
  for (const starts = new Cursor(evaluate(node.start, input, scope)); yield starts; ) {
    let state = starts.current;
    const source = evaluate(node.source, { value: input.value }, scope);
    const turns = new Cursor(forEach(source, ({ value }) => destructure(node.pattern, value, scope)));
    while (yield turns) {
      const updates = new Cursor(evaluate(node.update, state, turns.current));
      state = { value: null };
      while (yield updates) {
        state = updates.current;
        if (node.extract) yield* pass(evaluate(node.extract, state, turns.current));
      }
    }
    if (!node.extract) yield state;
  }
}
