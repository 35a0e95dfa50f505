/**
 * Evaluates CEL (Common Expression Language).
 * @source github.com/google/cel-go/interpreter
 */

import { errorMessage } from '../../../lib/engine/error-message.ts';
import { type Expression, type ExpressionOf, parseCel } from './cel-syntax.ts';
import { type CelType, isParameter } from './cel-types.ts';
import {
  compare,
  entriesOf,
  fail,
  isMap,
  isOptional,
  literalTypes,
  mapOf,
  Opaque,
  optional,
  typeNameOf,
  unwrapped,
  valueIn,
} from './cel-values.ts';
import { COST_EXCEEDED, NO_OVERLOAD } from './cel-words.ts';
import { overloadsOf, TYPE_NAMES } from './library/library.ts';
import { COST_LIMIT } from './library/lists.ts';

export type CelResult = { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly error: string };

interface Scope {
  readonly variables: Readonly<Record<string, unknown>>;
  /** Shared by all scopes of one evaluation. */
  readonly work: { steps: number };
}

/**
 * Evaluates an expression. `cel-values.ts` describes the values of the variables and of the result.
 * @param total  the steps of this evaluation are added to it
 */
export function evaluateCel(
  expression: string,
  variables: Readonly<Record<string, unknown>>,
  total = { steps: 0 },
): CelResult {
  const parsed = parseCel(expression);
  if (!('tree' in parsed)) return { ok: false, error: parsed.text };
  const work = { steps: 0 };
  try {
    return { ok: true, value: evaluate(parsed.tree, { variables, work }) };
  } catch (error) {
    return { ok: false, error: errorMessage(error) };
  } finally {
    total.steps += work.steps;
  }
}

/** Values above these sizes hardly come from a request: the expression has built them. */
const LARGE_TEXT = 4_000_000;
const LARGE_LIST = 100_000;

/** Building a large value takes many steps, so that an expression that doubles one again and again is cancelled. */
function counted(value: unknown, { work }: Scope): unknown {
  if (typeof value === 'string' && value.length > LARGE_TEXT) work.steps += value.length / 16;
  if (Array.isArray(value) && value.length > LARGE_LIST) work.steps += value.length / 4;
  return value;
}

function evaluate(node: Expression, scope: Scope): unknown {
  if (node.kind !== 'literal' && ++scope.work.steps > COST_LIMIT) fail(COST_EXCEEDED);
  switch (node.kind) {
    case 'literal':
      return node.value;
    case 'name':
      if (Object.hasOwn(scope.variables, node.name)) return scope.variables[node.name];
      return new Opaque('type', TYPE_NAMES.get(node.name) ?? fail(`no such attribute(s): ${node.name}`));
    case 'select': {
      // The name of a variable can have a dot: `authorizer.requestResource`.
      const qualified =
        node.operand.kind === 'name' ? scope.variables[`${node.operand.name}.${node.field}`] : undefined;
      return qualified ?? member(evaluate(node.operand, scope), node.field, false);
    }
    case 'optionalSelect':
      return member(evaluate(node.operand, scope), node.field, true);
    case 'has':
      return unwrapped(member(evaluate(node.operand, scope), node.field, true)) !== undefined;
    case 'list':
    case 'map': {
      const entries = node.entries.flatMap(({ key, value, isOptional: mayLack }) => {
        const item = mayLack ? unwrapped(evaluate(value, scope)) : evaluate(value, scope);
        return item === undefined ? [] : [[key && evaluate(key, scope), item] as const];
      });
      if (node.kind === 'list') return entries.map(([, item]) => item);
      const map = mapOf(entries);
      if (node.typeName !== undefined) literalTypes.set(map, node.typeName);
      return map;
    }
    case 'call':
      return counted(call(node, scope), scope);
    case 'loop':
      return loop(node, scope);
  }
}

/** A field of a map or an item of a list. A member of an optional is optional too. */
function member(container: unknown, key: unknown, mayLack: boolean): unknown {
  if (isOptional(container)) return container.value === undefined ? container : member(container.value, key, true);
  const index = unwrapped(key);
  const isIndex = Array.isArray(container) && typeof index !== 'string';
  const found = isIndex ? container[Number(index)] : isMap(container) ? valueIn(container, key) : undefined;
  if (mayLack) return optional(found);
  return found !== undefined ? found : fail(`${isIndex ? 'index out of bounds' : 'no such key'}: ${index}`);
}

function call({ name, isMethod, args }: ExpressionOf<'call'>, scope: Scope): unknown {
  const argument = (i: number) => evaluate(args[i] ?? fail(NO_OVERLOAD), scope);
  if (name === '_||_' || name === '_&&_') return decided(args, name === '_||_', (arg) => evaluate(arg, scope), scope);
  if (name === '_?_:_') return argument(toBool(argument(0)) ? 1 : 2);
  if (name === '_[_]' || name === '_[?_]') return member(argument(0), argument(1), name === '_[?_]');
  const values: unknown[] = [];
  for (const arg of args) {
    const [first] = values;
    if ((name === 'or' || name === 'orValue') && isOptional(first) && first.value !== undefined)
      return name === 'or' ? first : first.value;
    values.push(evaluate(arg, scope));
  }
  const found = overloadsOf(name).find(
    (each) =>
      each.isMethod === isMethod &&
      each.params.length === values.length &&
      each.params.every((type, i) => isOfType(values[i], type)),
  );
  if (found === undefined) return fail(NO_OVERLOAD);
  const contents = values.map((value, i) => (isOpaque(found.params[i]) ? unwrapped(value) : value));
  const result: unknown = Reflect.apply(found.run, undefined, contents);
  return isOpaque(found.result) ? new Opaque(found.result.name, result) : result;
}

function isOfType(value: unknown, type: CelType): boolean {
  if (isParameter(type) || type.name === 'dyn') return true;
  if (type.name !== typeNameOf(value)) return false;
  const [itemType] = type.params;
  return !Array.isArray(value) || value.length === 0 || itemType === undefined || isOfType(value[0], itemType);
}

const NATIVE: ReadonlySet<string> = new Set('dyn bool int double string bytes list map'.split(' '));

function isOpaque(type: CelType | undefined): boolean {
  return type !== undefined && !isParameter(type) && !NATIVE.has(type.name);
}

function toBool(value: unknown): boolean {
  return typeof value === 'boolean' ? value : fail(NO_OVERLOAD);
}

/** `||` and `exists` are decided by one true, `&&` and `all` by one false. Errors of the other parts then do not count. */
function decided<Part>(
  parts: readonly Part[],
  deciding: boolean,
  test: (part: Part) => unknown,
  { work }: Scope,
): boolean {
  let firstError: unknown;
  for (const part of parts) {
    try {
      if (toBool(test(part)) === deciding) return deciding;
    } catch (error) {
      if (work.steps > COST_LIMIT) throw error;
      firstError ??= error;
    }
  }
  if (firstError !== undefined) throw firstError;
  return !deciding;
}

/** One pass of a loop. */
interface Iteration {
  /** An index or a key. */
  readonly key: unknown;
  /** The value of the loop's last variable. */
  readonly item: unknown;
}

function loop(node: ExpressionOf<'loop'>, scope: Scope): unknown {
  const { macro, variables, filter } = node;
  const [first = '', second = first] = variables;
  const inTurn = (part: Expression, { key, item }: Iteration) => {
    scope.work.steps++;
    return evaluate(part, { variables: { ...scope.variables, [first]: key, [second]: item }, work: scope.work });
  };
  const body = (turn: Iteration) => inTurn(node.body, turn);
  const range = evaluate(node.range, scope);
  if (macro === 'optMap' || macro === 'optFlatMap') {
    if (!isOptional(range)) return fail(`${NO_OVERLOAD}: hasValue(${typeNameOf(range)})`);
    if (range.value === undefined) return range;
    const value = body({ key: undefined, item: range.value });
    return macro === 'optMap' ? optional(value) : value;
  }
  const turns = turnsOf(range, variables.length).filter((turn) => filter === undefined || toBool(inTurn(filter, turn)));
  switch (macro) {
    case 'all':
    case 'exists':
      return decided(turns, macro === 'exists', body, scope);
    case 'exists_one':
    case 'existsOne':
      return turns.filter((turn) => toBool(body(turn))).length === 1;
    case 'filter':
      return turns.filter((turn) => toBool(body(turn))).map(({ item }) => item);
    case 'map':
    case 'transformList':
      return turns.map(body);
    case 'sortBy':
      return turns
        .map((turn) => ({ ...turn, key: body(turn) }))
        .sort((a, b) => compare(a.key, b.key))
        .map(({ item }) => item);
    case 'transformMap':
      return mapOf(turns.map((turn) => [turn.key, body(turn)]));
    case 'transformMapEntry':
      return mergedMaps(turns.map(body));
  }
}

/** A single variable takes the items of a list, but the keys of a map. */
function turnsOf(range: unknown, variables: number): readonly Iteration[] {
  if (Array.isArray(range)) return range.map((item: unknown, i) => ({ key: BigInt(i), item }));
  if (!isMap(range))
    return fail(
      `got 'types.${typeNameOf(range).replace(/^./, (first) => first.toUpperCase())}', expected iterable type`,
    );
  return entriesOf(range).map(([key, value]) => ({ key, item: variables === 1 ? key : value }));
}

function mergedMaps(maps: readonly unknown[]): unknown {
  const merged = new Map<unknown, unknown>();
  const entriesIn = (map: unknown) =>
    isMap(map) ? entriesOf(map) : fail(`${NO_OVERLOAD}: cel.@mapInsert(map, ${typeNameOf(map)})`);
  for (const [key, value] of maps.flatMap(entriesIn)) {
    if (merged.has(key)) fail(`insert failed: key ${key} already exists`);
    merged.set(key, value);
  }
  return mapOf([...merged]);
}
