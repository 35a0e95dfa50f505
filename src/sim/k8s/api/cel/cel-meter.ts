/**
 * Counts what a running expression costs, and cancels it at Kubernetes' limit. `cel-cost.ts` estimates that cost before it runs.
 * @source github.com/google/cel-go/interpreter/{runtimecost,decorators}.go, staging/src/k8s.io/apiserver/pkg/cel/library/cost.go
 */
import { checkLimit } from '../../../lib/limit.ts';
import { callCost, LIST_COST, MAP_COST, type Sized } from './cel-call-cost.ts';
import type { Expression, ExpressionOf } from './cel-syntax.ts';
import { type CelType, celType } from './cel-types.ts';
import { entriesOf, fail, isMap, isOptional, typeNameOf } from './cel-values.ts';
import { COST_EXCEEDED } from './cel-words.ts';
import { COST_LIMIT } from './library/lists.ts';

/** What some expressions have cost together. */
export interface Bill {
  cost: number;
  /** The objects have no types, as in an admission policy. */
  readonly isUntyped?: boolean;
}

/** Some work costs nothing or little in Kubernetes, such as joining two lists, and still takes our time. */
const MAX_STEPS = 5_000_000;
/** Values above these sizes hardly come from a request: the expression has built them. */
const LARGE_TEXT = 4_000_000;
const LARGE_LIST = 100_000;

export class Meter {
  cost = 0;
  #steps = 0;
  readonly #isUntyped: boolean;
  constructor(isUntyped: boolean) {
    this.#isUntyped = isUntyped;
  }

  get isSpent(): boolean {
    return this.cost > COST_LIMIT || this.#steps > MAX_STEPS;
  }

  /** @throws if the expression must end */
  charge(cost: number, steps = 1): void {
    this.cost += cost;
    this.#steps += steps;
    if (this.cost > COST_LIMIT) fail(COST_EXCEEDED);
    checkLimit(this.#steps, MAX_STEPS, 'steps in a CEL expression');
  }

  chargeCall(node: ExpressionOf<'call'>, values: readonly unknown[], result: unknown): void {
    // Without types, the compiler cannot choose among the meanings of an operator, and Kubernetes counts it as the cheapest.
    const isAmbiguous =
      this.#isUntyped && AMBIGUOUS.has(node.name) && !node.args.slice(node.name === '@in' ? 1 : 0).some(isWritten);
    this.charge(isFolded(node) ? 0 : isAmbiguous ? 1 : costOfCall(node, values, result), stepsToBuild(result));
  }
}

const AMBIGUOUS: ReadonlySet<string> = new Set('_+_ _<_ _<=_ _>_ _>=_ @in'.split(' '));
const CONVERSIONS: ReadonlySet<string> = new Set(
  'bool bytes double duration dyn int string timestamp type uint'.split(' '),
);

function isWritten({ kind }: Expression): boolean {
  return kind === 'literal' || kind === 'list';
}

/** Kubernetes computes these once, when it compiles the expression. */
function isConstant(node: Expression): boolean {
  if (node.kind === 'list' || node.kind === 'map')
    return (
      node.typeName === undefined &&
      node.entries.every(({ key, value }) => isConstant(key ?? value) && isConstant(value))
    );
  return node.kind === 'literal' || (node.kind === 'call' && CONVERSIONS.has(node.name) && node.args.every(isConstant));
}

/** A constant list after `in` becomes a set, and looking into it is free. */
function isFolded(node: ExpressionOf<'call'>): boolean {
  const [, range] = node.args;
  return node.name === '@in' ? range?.kind === 'list' && isConstant(range) : isConstant(node);
}

const OBJECT_COST = 40;

export function literalCost(node: ExpressionOf<'list' | 'map'>): number {
  if (isConstant(node)) return 0;
  return node.kind === 'list' ? LIST_COST : node.typeName === undefined ? MAP_COST : OBJECT_COST;
}

/** A variable with its fields and items, such as `a.b[c]`. It costs 1, and 1 for each field or item; as an index or a branch, only the latter. */
export function isPath(node: Expression): boolean {
  if (node.kind === 'call') return node.name === '_[_]' || node.name === '_[?_]';
  return node.kind === 'name' || node.kind === 'select' || node.kind === 'optionalSelect';
}

interface LoopCost {
  /** To see whether the loop goes on. */
  readonly test?: number;
  /** For each item that changes the result. */
  readonly keep: number;
  readonly end: number;
}

const COLLECTING = { keep: LIST_COST + 2, end: 1 };

/** Each macro expands to a loop whose own steps have a cost. */
export const LOOP_COSTS: Readonly<Record<ExpressionOf<'loop'>['macro'], LoopCost>> = {
  all: { test: 2, keep: 1, end: 1 },
  exists: { test: 3, keep: 1, end: 1 },
  exists_one: { keep: 2, end: 2 },
  existsOne: { keep: 2, end: 2 },
  filter: { keep: LIST_COST + 3, end: 1 },
  map: COLLECTING,
  transformList: COLLECTING,
  sortBy: { ...COLLECTING, end: 4 },
  transformMap: { keep: 3, end: 1 },
  transformMapEntry: { keep: 2, end: 1 },
  optMap: { keep: 3, end: 2 },
  optFlatMap: { keep: 2, end: 2 },
};

/** So one expression can make only two permission checks. */
const PERMISSION_CHECK_COST = 350_000;

function costOfCall(node: ExpressionOf<'call'>, values: readonly unknown[], result: unknown): number {
  const [a, b = a, c] = values.map((value) => new SizedValue(value));
  if (node.name === 'check') return PERMISSION_CHECK_COST;
  if (node.name === 'join') return Math.ceil(sizeOf(result) / 5);
  if (/^(isSorted|sum|min|max|indexOf|lastIndexOf)$/.test(node.name)) return readingCost(values[0]);
  // The estimate knows the cost of `matches` only as a method.
  const call = node.name === 'matches' ? { ...node, isMethod: true } : node;
  return a === undefined || b === undefined ? 1 : callCost(call, a, b, c).cost;
}

/** Its size is computed only if the cost depends on it. */
class SizedValue implements Sized {
  readonly literal: unknown;
  readonly type: CelType;
  readonly itemSize = 0;
  constructor(value: unknown) {
    this.literal = value;
    this.type = celType(typeNameOf(value), ...(Array.isArray(value) ? [celType(typeNameOf(value[0]))] : []));
  }
  get size(): number {
    return sizeOf(this.literal);
  }
}

function sizeOf(value: unknown): number {
  if (typeof value === 'string' || Array.isArray(value) || value instanceof Uint8Array) return value.length;
  if (isOptional(value)) return sizeOf(value.value);
  return isMap(value) ? entriesOf(value).length : 1;
}

function readingCost(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return Math.floor(value.length / 10);
  const parts = Array.isArray(value) ? value : isMap(value) ? entriesOf(value) : undefined;
  return parts?.reduce((sum: number, part: unknown) => sum + readingCost(part), 0) ?? 1;
}

/** Building a large value takes many steps, so that an expression that doubles one again and again ends. */
function stepsToBuild(value: unknown): number {
  if (typeof value === 'string' && value.length > LARGE_TEXT) return value.length / 4;
  return Array.isArray(value) && value.length > LARGE_LIST ? value.length : 1;
}
