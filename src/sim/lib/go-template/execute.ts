/**
 * Executes templates like Go's text/template, with its error messages.
 * @source text/template/exec.go
 */

import { byteLength, joinedBytes } from '../bytes.ts';
import { errorMessage } from '../engine/error-message.ts';
import { Call, complete, descend, type Recursion } from '../engine/recursion.ts';
import { isStackOverflow } from '../engine/stack-overflow.ts';
import { compareText } from '../fields.ts';
import { goQuote } from '../go-quote.ts';
import { LimitError } from '../limit.ts';
import { type Budget, checkedItems } from './budget.ts';
import { builtins } from './builtins.ts';
import { printed } from './format.ts';
import {
  type Branch,
  type Command,
  NESTING,
  type Node,
  type Operand,
  type Pipe,
  sourceText,
  type Template,
  type TemplateNode,
} from './nodes.ts';
import {
  collectionTypeOf,
  entriesOf,
  type Functions,
  GoFunction,
  GoStruct,
  Int64,
  itemsOf,
  kindOf,
  nothing,
  plain,
  truth,
  typeNamed,
  typeOf,
  zeroItemOf,
} from './values.ts';

/** An error during execution; `cause` is the error of the function that failed. */
export class TemplateError extends Error {}

export interface TemplateSet {
  readonly templates: ReadonlyMap<string, Template>;
  readonly functions: Functions;
  /** Value of a missing map key: `nothing` (the default), the zero value of the map's items (`missingkey=zero`) or an error. */
  readonly missing: 'nothing' | 'zero' | 'error';
  readonly budget: Budget;
}

/** A value, and whether Go holds it in an `interface {}`, whose name then appears in error messages. */
interface Slot {
  readonly value: unknown;
  readonly boxed: boolean;
}

const bare = (value: unknown): Slot => ({ value, boxed: false });
const none = bare(nothing);
const itemOf = (collection: unknown, value: unknown): Slot => ({
  value,
  boxed: collectionTypeOf(collection)?.item === undefined,
});

/** Go's limit. */
const MAX_TEMPLATES = 100_000;

/** @param output  receives the output piece by piece, also that of a template that fails */
export function executeTemplate(set: TemplateSet, name: string, data: unknown, output: string[] = []): string {
  return complete(includeTemplate(set, name, data, output), NESTING);
}

/** `executeTemplate` for a template function, which returns `descend(includeTemplate(…))`. */
export function* includeTemplate(
  set: TemplateSet,
  name: string,
  data: unknown,
  output: string[] = [],
): Recursion<string> {
  const template = set.templates.get(name);
  if (template === undefined)
    throw new TemplateError(`template: no template ${goQuote(name)} associated with template "gotpl"`);
  yield* new Execution(set, template, bare(data ?? nothing), output, 0).run();
  return joinedBytes(output.join(''));
}

type Signal = 'break' | 'continue' | undefined;
type Literal = Extract<Operand, { kind: 'literal' }>;
type ErrorContext = Operand | Command | TemplateNode;

class Execution {
  private readonly set: TemplateSet;
  private readonly template: Template;
  private readonly dot: Slot;
  private readonly variables: { readonly name: string; slot: Slot }[];
  private readonly output: string[];
  /** The number of `template` actions that lead here. */
  private readonly depth: number;
  /** Current position, for error messages. */
  private place: ErrorContext | undefined;

  constructor(set: TemplateSet, template: Template, dot: Slot, output: string[], depth: number) {
    this.depth = depth;
    this.set = set;
    this.template = template;
    this.dot = dot;
    this.output = output;
    this.variables = [{ name: '$', slot: dot }];
  }

  run(): Call<Signal> {
    return descend(this.walk(this.template.nodes, this.dot));
  }

  private *walk(nodes: readonly Node[], dot: Slot): Recursion<Signal> {
    this.set.budget.spend(1 + nodes.length);
    for (const node of nodes) {
      const signal = yield* this.one(node, dot);
      if (signal !== undefined) return signal;
    }
    return undefined;
  }

  private *one(node: Node, dot: Slot): Recursion<Signal> {
    switch (node.kind) {
      case 'text':
        this.set.budget.spendOnResult(node.text);
        this.output.push(node.text);
        return undefined;
      case 'action': {
        const { value } = yield* this.pipe(node.pipe, dot);
        if (node.pipe.names.length > 0) return undefined;
        this.set.budget.spendOnVisit([value]);
        this.output.push(printed(value));
        return undefined;
      }
      case 'template':
        this.place = node;
        yield* this.include(node, dot);
        return undefined;
      case 'break':
      case 'continue':
        return node.kind;
    }
    const known = this.variables.length;
    const signal = node.kind === 'range' ? yield* this.range(node, dot) : yield* this.choose(node, dot);
    this.variables.length = known;
    return signal;
  }

  private *choose({ kind, pipe, body, otherwise = [] }: Branch, dot: Slot): Recursion<Signal> {
    const slot = yield* this.pipe(pipe, dot);
    return truth(slot.value)
      ? yield* descend(this.walk(body, kind === 'with' ? slot : dot))
      : yield* descend(this.walk(otherwise, dot));
  }

  private *range({ pipe, body, otherwise = [] }: Branch, dot: Slot): Recursion<Signal> {
    const { value } = yield* this.pipe(pipe, dot);
    if (kindOf(value) === 'int' && pipe.names.length > 1)
      this.fail(`can't use ${printed(value)} to iterate over more than one variable`);
    const items = this.turnsOf(value);
    this.set.budget.spend(items.length);
    // In `else`, Go's `break` ends this range, but `continue` belongs to the one around it.
    if (items.length === 0) return (yield* descend(this.walk(otherwise, dot))) === 'continue' ? 'continue' : undefined;
    const known = this.variables.length;
    for (const [key, item] of items) {
      for (const [i, name] of pipe.names.entries()) this.assign(name, i === pipe.names.length - 1 ? item : bare(key));
      const signal = yield* descend(this.walk(body, item));
      this.variables.length = known;
      if (signal === 'break') break;
    }
    return undefined;
  }

  private turnsOf(value: unknown): readonly (readonly [key: unknown, item: Slot])[] {
    const kind = kindOf(value);
    if (kind === 'slice') return itemsOf(value).map((item, i) => [BigInt(i), itemOf(value, item)]);
    if (kind === 'invalid') return [];
    if (kind === 'map') {
      return Object.entries(entriesOf(value))
        .sort(([a], [b]) => compareText(a, b))
        .map(([key, item]) => [key, itemOf(value, item)]);
    }
    if (kind !== 'int') return this.fail(`range can't iterate over ${printed(value)}`);
    return Array.from({ length: checkedItems(BigInt(String(plain(value)))) }, (_, i) => [
      undefined,
      bare(value instanceof Int64 ? new Int64(i) : BigInt(i)),
    ]);
  }

  private *include(node: TemplateNode, dot: Slot): Recursion<void> {
    const template = this.set.templates.get(node.name);
    if (template === undefined) this.fail(`template ${goQuote(node.name)} not defined`);
    if (this.depth === MAX_TEMPLATES) this.fail(`exceeded maximum template depth (${MAX_TEMPLATES})`);
    const data = node.pipe === undefined ? none : yield* this.pipe(node.pipe, dot);
    yield* new Execution(this.set, template, data, this.output, this.depth + 1).run();
  }

  private *pipe(pipe: Pipe, dot: Slot): Recursion<Slot> {
    this.place = pipe;
    let slot: Slot | undefined;
    for (const command of pipe.commands) {
      const { value } = yield* this.command(command, dot, slot);
      slot = bare(value ?? nothing);
    }
    for (const name of pipe.names) {
      if (pipe.assigns) this.assign(name, slot ?? none);
      else this.variables.push({ name, slot: slot ?? none });
    }
    return slot ?? none;
  }

  /** @param piped  value from the pipeline, passed as the last argument */
  private *command(command: Command, dot: Slot, piped: Slot | undefined): Recursion<Slot> {
    const [first, ...args] = command.args;
    if (first === undefined) return none;
    if (first.kind === 'function') {
      this.place = first;
      return yield* this.call(first.name, this.functionNamed(first.name), command, args, dot, piped);
    }
    if (first.kind === 'field' || first.kind === 'chain' || (first.kind === 'variable' && first.fields.length > 0))
      return yield* this.fields(first, dot, args, piped);
    if (first.kind !== 'pipe') this.place = first;
    if (args.length > 0 || piped !== undefined)
      return this.fail(`can't give argument to non-function ${sourceText(first)}`);
    if (first.kind === 'nil') return this.fail('nil is not a command');
    return yield* this.operand(first, dot);
  }

  private *operand(operand: Operand, dot: Slot): Recursion<Slot> {
    this.place = operand;
    switch (operand.kind) {
      case 'pipe':
        return yield* descend(this.pipe(operand, dot));
      case 'dot':
        return dot;
      case 'literal':
        return bare(this.constant(operand));
      case 'nil':
        return bare(null);
      case 'function':
        return yield* this.call(operand.name, this.functionNamed(operand.name), operand, [], dot, undefined);
      case 'variable':
        if (operand.fields.length === 0) return this.variable(operand.name).slot;
    }
    return yield* this.fields(operand, dot, [], undefined);
  }

  private constant({ value, text }: Literal): unknown {
    return typeof value === 'bigint' && value >= 2n ** 63n ? this.fail(`${text} overflows int`) : value;
  }

  private variable(name: string): { slot: Slot } {
    return this.variables.findLast((each) => each.name === name) ?? this.fail(`undefined variable: ${name}`);
  }

  private assign(name: string, slot: Slot): void {
    this.variable(name).slot = slot;
  }

  private functionNamed(name: string): GoFunction {
    const found = Object.hasOwn(this.set.functions, name) ? this.set.functions[name] : builtins[name];
    return found ?? this.fail(`${goQuote(name)} is not a defined function`);
  }

  private *fields(
    node: Extract<Operand, { fields: readonly string[] }>,
    dot: Slot,
    args: readonly Operand[],
    piped: Slot | undefined,
  ): Recursion<Slot> {
    this.place = node;
    let slot =
      node.kind === 'field'
        ? dot
        : node.kind === 'variable'
          ? this.variable(node.name).slot
          : yield* this.operand(node.inner, dot);
    for (const [i, field] of node.fields.entries()) {
      const isLast = i === node.fields.length - 1;
      slot = yield* this.field(slot, field, node, dot, isLast ? args : [], isLast ? piped : undefined);
    }
    return slot;
  }

  private *field(
    { value, boxed: isBoxed }: Slot,
    name: string,
    node: Operand,
    dot: Slot,
    args: readonly Operand[],
    piped: Slot | undefined,
  ): Recursion<Slot> {
    if (value === nothing || value === undefined)
      return this.set.missing === 'error' ? this.fail(`nil data; no entry for key ${goQuote(name)}`) : none;
    if (value === null) return this.fail(`nil pointer evaluating interface {}.${name}`);
    const hasArguments = args.length > 0 || piped !== undefined;
    const members = value instanceof GoStruct ? value.members : collectionTypeOf(value)?.methods?.(value);
    if (members !== undefined && Object.hasOwn(members, name)) {
      const member = members[name];
      if (member instanceof GoFunction) return yield* this.call(name, member, node, args, dot, piped);
      if (hasArguments) return this.fail(`${name} has arguments but cannot be invoked as function`);
      return bare(member);
    }
    if (kindOf(value) !== 'map')
      return this.fail(`can't evaluate field ${name} in type ${isBoxed ? typeNamed('a') : typeOf(value)}`);
    if (hasArguments) return this.fail(`${name} is not a method but has arguments`);
    const entries = entriesOf(value);
    if (Object.hasOwn(entries, name)) return itemOf(value, entries[name]);
    if (this.set.missing === 'error') return this.fail(`map has no entry for key ${goQuote(name)}`);
    return this.set.missing === 'zero' ? itemOf(value, zeroItemOf(value)) : none;
  }

  private *call(
    name: string,
    { takes, run }: GoFunction,
    node: ErrorContext,
    args: readonly Operand[],
    dot: Slot,
    piped: Slot | undefined,
  ): Recursion<Slot> {
    const isVariadic = takes.endsWith('*');
    const types = takes.replace('*', '');
    const count = args.length + (piped === undefined ? 0 : 1);
    const fixed = types.length - (isVariadic ? 1 : 0);
    if (isVariadic && count < fixed)
      return this.fail(`wrong number of args for ${name}: want at least ${fixed} got ${args.length}`);
    if (!isVariadic && count !== fixed)
      return this.fail(`wrong number of args for ${name}: want ${fixed} got ${count}`);
    const typeAt = (i: number) => types[Math.min(i, types.length - 1)] ?? 'a';
    const values: unknown[] = [];
    const stopsAt = name === 'or' ? true : name === 'and' ? false : undefined;
    for (const [i, arg] of args.entries()) {
      const value = yield* this.argument(arg, typeAt(i), dot);
      if (stopsAt !== undefined && truth(value) === stopsAt) return bare(value);
      values.push(value);
    }
    if (piped !== undefined) values.push(this.checked(piped, typeAt(args.length)));
    try {
      if (name === 'call') throw notCallable(values[0], args[0]);
      this.set.budget.spendOnCall(name, values);
      const returned = run(...(values as never[]));
      const result: unknown = returned instanceof Call ? yield* returned : returned;
      this.set.budget.spendOnResult(result);
      return bare(typeof result === 'string' ? joinedBytes(result) : result);
    } catch (error) {
      if (!(error instanceof Error) || error instanceof Interruption || error instanceof LimitError) throw error;
      if (isStackOverflow(error)) throw new LimitError(`so much data or nesting in the template function ${name}`);
      this.place = node;
      return this.fail(`error calling ${name}: ${errorMessage(error)}`, error);
    }
  }

  private *argument(arg: Operand, type: string, dot: Slot): Recursion<unknown> {
    this.place = arg;
    if (arg.kind === 'nil' && type === 'v') return nothing;
    if (arg.kind === 'nil') return 'aml'.includes(type) ? null : this.fail(`cannot assign nil to ${typeNamed(type)}`);
    if (arg.kind !== 'literal') return this.checked(yield* this.operand(arg, dot), type);
    const { value } = arg;
    if ('av'.includes(type)) return this.constant(arg);
    if (type === 'f' && typeof value === 'bigint') return Number(value);
    if (type === 'i' && typeof value === 'number' && Number.isInteger(value)) return BigInt(value);
    const wanted = { s: 'string', i: 'integer', b: 'bool', f: 'float' }[type];
    if (wanted === undefined) return this.fail(`can't handle ${arg.text} for arg of type ${typeNamed(type)}`);
    const isRight = { s: 'string', i: 'bigint', b: 'boolean', f: 'number' }[type] === typeof value;
    return isRight ? value : this.fail(`expected ${wanted}; found ${arg.text}`);
  }

  /** Checks that a value has the type of a function's parameter. */
  private checked({ value }: Slot, type: string): unknown {
    if (value === nothing || value === undefined) {
      if (type === 'v') return nothing;
      return 'aml'.includes(type) ? null : this.fail(`invalid value; expected ${typeNamed(type)}`);
    }
    if ('av'.includes(type)) return value;
    const isPlain = type === 'm' && kindOf(value) === 'map' && collectionTypeOf(value)?.item === undefined;
    if (isPlain || typeOf(value) === typeNamed(type)) return value;
    const actual = value === null ? typeNamed('a') : typeOf(value);
    return this.fail(`wrong type for value; expected ${typeNamed(type)}; got ${actual}`);
  }

  private fail(message: string, cause?: Error): never {
    const { source, name } = this.template;
    if (this.place === undefined) throw new TemplateError(`template: ${name}: ${message}`, { cause });
    const before = source.text.slice(0, this.place.at).split('\n');
    const column = byteLength(before.at(-1) ?? '');
    const where = `${source.name}:${before.length}:${column}`;
    throw new TemplateError(
      `template: ${where}: executing ${goQuote(name)} at <${sourceText(this.place)}>: ${message}`,
      {
        cause,
      },
    );
  }
}

/** No program puts a function into its data, so `call` always fails. */
function notCallable(value: unknown, arg: Operand | undefined): Error {
  if (kindOf(value) === 'invalid') return new Error('call of nil');
  return new Error(`non-function ${arg === undefined ? printed(value) : sourceText(arg)} of type ${typeOf(value)}`);
}

/** Passes through the template engine unchanged: a template function needs data that must be requested first. */
export class Interruption extends Error {}
