/**
 * Evaluates CEL (Common Expression Language).
 * @source github.com/google/cel-go/interpreter
 */

import { errorMessage } from '../../../lib/engine/error-message.ts';
import { type Bill, isPath, LOOP_COSTS, literalCost, Meter } from './cel-meter.ts';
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
import { NO_OVERLOAD } from './cel-words.ts';
import { overloadsOf, TYPE_NAMES } from './library/library.ts';

export type CelResult = { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly error: string };

interface Scope {
  readonly variables: Readonly<Record<string, unknown>>;
  /** Shared by all scopes of one evaluation. */
  readonly meter: Meter;
}

/**
 * Evaluates an expression. `cel-values.ts` describes the values of the variables and of the result.
 * @param bill  the cost of this evaluation is added to it
 */
export function evaluateCel(
  expression: string,
  variables: Readonly<Record<string, unknown>>,
  bill: Bill = { cost: 0 },
): CelResult {
  const parsed = parseCel(expression);
  if (!('tree' in parsed)) return { ok: false, error: parsed.text };
  const meter = new Meter(bill.isUntyped === true);
  try {
    return { ok: true, value: evaluate(parsed.tree, { variables, meter }) };
  } catch (error) {
    return { ok: false, error: errorMessage(error) };
  } finally {
    bill.cost += meter.cost;
  }
}

function evaluate(node: Expression, scope: Scope): unknown {
  scope.meter.charge(isPath(node) ? 1 : 0);
  return resolve(node, scope);
}

/** Evaluates without the cost of beginning a path. */
function resolve(node: Expression, scope: Scope): unknown {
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
      return qualified ?? read(resolve(node.operand, scope), node.field, false, scope);
    }
    case 'optionalSelect':
      return read(resolve(node.operand, scope), node.field, true, scope);
    case 'has':
      scope.meter.charge(1);
      return unwrapped(member(resolve(node.operand, scope), node.field, true)) !== undefined;
    case 'list':
    case 'map': {
      const entries = node.entries.flatMap(({ key, value, isOptional: mayLack }) => {
        const item = mayLack ? unwrapped(evaluate(value, scope)) : evaluate(value, scope);
        return item === undefined ? [] : [[key && evaluate(key, scope), item] as const];
      });
      scope.meter.charge(literalCost(node));
      if (node.kind === 'list') return entries.map(([, item]) => item);
      const map = mapOf(entries);
      if (node.typeName !== undefined) literalTypes.set(map, node.typeName);
      return map;
    }
    case 'call':
      return call(node, scope);
    case 'loop':
      return loop(node, scope);
  }
}

/** An optional member costs nothing if it is absent. */
function read(container: unknown, key: unknown, mayLack: boolean, { meter }: Scope): unknown {
  const found = member(container, key, mayLack);
  meter.charge(isOptional(found) && found.value === undefined ? 0 : 1);
  return found;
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

function call(node: ExpressionOf<'call'>, scope: Scope): unknown {
  const { name, isMethod, args } = node;
  const argument = (i: number, how = resolve) => how(args[i] ?? fail(NO_OVERLOAD), scope);
  if (name === '_||_' || name === '_&&_') return decided(args, name === '_||_', (arg) => evaluate(arg, scope), scope);
  if (name === '_?_:_') return argument(toBool(argument(0, evaluate)) ? 1 : 2);
  if (name === '_[_]' || name === '_[?_]') return read(argument(0), argument(1), name === '_[?_]', scope);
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
  if (name !== 'or' && name !== 'orValue') scope.meter.chargeCall(node, values, result);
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
  { meter }: Scope,
): boolean {
  let firstError: unknown;
  for (const part of parts) {
    try {
      if (toBool(test(part)) === deciding) return deciding;
    } catch (error) {
      if (meter.isSpent) throw error;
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
  const { meter } = scope;
  const { test = 0, keep, end } = LOOP_COSTS[macro];
  const inTurn = (part: Expression, { key, item }: Iteration) =>
    evaluate(part, { variables: { ...scope.variables, [first]: key, [second]: item }, meter });
  const body = (turn: Iteration) => {
    meter.charge(test + keep);
    return inTurn(node.body, turn);
  };
  const isKept = (turn: Iteration) => {
    const holds = toBool(inTurn(node.body, turn));
    meter.charge(holds ? keep : 0);
    return holds;
  };
  const range = evaluate(node.range, scope);
  meter.charge(end);
  if (macro === 'optMap' || macro === 'optFlatMap') {
    if (!isOptional(range)) return fail(`${NO_OVERLOAD}: hasValue(${typeNameOf(range)})`);
    if (range.value === undefined) return range;
    const value = body({ key: undefined, item: range.value });
    return macro === 'optMap' ? optional(value) : value;
  }
  const turns = turnsOf(range, variables.length).filter((turn) => filter === undefined || toBool(inTurn(filter, turn)));
  switch (macro) {
    case 'all':
    case 'exists': {
      let left = turns.length;
      const counted = (turn: Iteration) => {
        left--;
        return body(turn);
      };
      const result = decided(turns, macro === 'exists', counted, scope);
      // The loop sees only at its next item that it is decided.
      meter.charge(left > 0 ? test : 0);
      return result;
    }
    case 'exists_one':
    case 'existsOne':
      return turns.filter(isKept).length === 1;
    case 'filter':
      return turns.filter(isKept).map(({ item }) => item);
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
