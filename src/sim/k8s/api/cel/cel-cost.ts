/**
 * Estimates the greatest cost of an expression from the sizes that a schema allows. Reading a variable or a field costs 1.
 * @source github.com/google/cel-go/checker/cost.go, staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/compilation.go
 */
import { callCost, LIST_COST, MAP_COST, type Sized, UNKNOWN } from './cel-call-cost.ts';
import type { Compiled } from './cel-errors.ts';
import { bindingOf, type Expression, type ExpressionOf } from './cel-syntax.ts';
import { type CelType, DYN } from './cel-types.ts';

interface Estimate {
  readonly cost: number;
  /** The greatest length of the value, if the expression itself tells it. */
  readonly size?: number | undefined;
  /** Where the value is in the schema: `self`, `spec`, `ports`, `@items`. */
  readonly path?: readonly string[] | undefined;
  /** The greatest lengths of keys and items, for lists and maps that the expression builds. */
  readonly entry?: { readonly key: number; readonly item: number } | undefined;
}

interface Scope {
  readonly types: Compiled['types'];
  readonly root: CelType;
  readonly locals: ReadonlyMap<string, Estimate>;
}

const SCALARS: ReadonlySet<string> = new Set('bool int uint double duration timestamp'.split(' '));

/** @param root  the type of `self` */
export function estimateCost({ tree, types }: Compiled, root: CelType): number {
  return estimate(tree, { types, root, locals: new Map() }).cost;
}

/** The first step of a path is not looked at. So a field of a computed value counts as large as `self`, as in Kubernetes. */
function sizeAt(root: CelType, path: readonly string[] = []): number | undefined {
  let type: CelType | undefined = path.length === 0 ? undefined : root;
  for (const step of path.slice(1)) {
    if (step === '@items' || step === '@values' || (type?.hasSizedFields && step !== '@keys'))
      type = type?.params.at(-1);
    else type = step === '@keys' ? type?.params.at(-2) : type?.object?.fields.get(step);
  }
  return type && (type.maxSize ?? 0);
}

function estimate(node: Expression, scope: Scope): Estimate & Sized {
  const found = bareEstimate(node, scope);
  const type = scope.types.get(node) ?? DYN;
  const isScalar = SCALARS.has((type.name === 'optional' ? (type.params[0] ?? DYN) : type).name);
  const ofLoop = node.kind === 'name' ? scope.locals.get(node.name)?.size : undefined;
  const size = found.size ?? sizeAt(scope.root, found.path) ?? (isScalar ? 1 : ofLoop) ?? UNKNOWN;
  const itemSize = (found.path && sizeAt(scope.root, [...found.path, '@items'])) ?? UNKNOWN;
  return { ...found, size, type, itemSize, literal: node.kind === 'literal' ? node.value : undefined };
}

function bareEstimate(node: Expression, scope: Scope): Estimate {
  switch (node.kind) {
    case 'literal': {
      const { value } = node;
      return { cost: 0, size: typeof value === 'string' || value instanceof Uint8Array ? [...value].length : 1 };
    }
    case 'name':
      return { cost: 1, path: scope.locals.get(node.name)?.path ?? [node.name] };
    case 'has':
      return { cost: estimate(node.operand, scope).cost };
    case 'optionalSelect':
      return { cost: estimate(node.operand, scope).cost + 1 };
    case 'select': {
      const { cost, type, path = [] } = estimate(node.operand, scope);
      return { cost: cost + Number(type.name === 'map' || type.name === 'object'), path: [...path, node.field] };
    }
    case 'list':
    case 'map': {
      const keys = node.entries.flatMap(({ key }) => (key === undefined ? [] : [estimate(key, scope)]));
      const items = node.entries.map(({ value }) => estimate(value, scope));
      const entry = { key: node.kind === 'list' ? 1 : largest(keys), item: largest(items) };
      return {
        cost: (node.kind === 'list' ? LIST_COST : MAP_COST) + total([...keys, ...items]),
        size: items.length,
        entry,
      };
    }
    case 'call':
      return call(node, scope);
    case 'loop':
      return loop(node, scope);
  }
}

function total(parts: readonly Estimate[]): number {
  return parts.reduce((sum, { cost }) => sum + cost, 0);
}

function largest(parts: readonly Sized[]): number {
  return parts.reduce((most, { size }) => Math.max(most, size), 0);
}

function joinedEntry({ entry: a }: Estimate, { entry: b }: Estimate): Estimate['entry'] {
  return a && b && { key: Math.max(a.key, b.key), item: Math.max(a.item, b.item) };
}

function call(node: ExpressionOf<'call'>, scope: Scope): Estimate {
  const binding = bindingOf(node);
  if (binding !== undefined) {
    const value = estimate(binding.value, scope);
    const body = estimate(binding.body, { ...scope, locals: new Map(scope.locals).set(binding.variable, value) });
    return { cost: LIST_COST + value.cost + body.cost, size: body.size };
  }
  const args = node.args.map((arg) => estimate(arg, scope));
  const [first, second, third] = args;
  const cost = total(args);
  if (first === undefined) return { cost: 1 };
  if (node.name === '_&&_' || node.name === '_||_') return { cost };
  if (node.name === 'dyn') return { cost: cost + 1, size: first.size, entry: first.entry };
  if (node.name === '_?_:_' && second !== undefined && third !== undefined)
    return {
      cost: first.cost + Math.max(second.cost, third.cost),
      size: largest([second, third]),
      entry: joinedEntry(second, third),
    };
  if (node.name === '_[_]' && first.type.name !== 'optional')
    return { cost: cost + 1, size: first.entry?.item, path: [...(first.path ?? []), '@items'] };
  const own = callCost(node, first, second ?? first, third);
  return {
    cost: cost + own.cost,
    size: own.size,
    entry: node.name === '_+_' ? joinedEntry(first, second ?? first) : undefined,
  };
}

function loop({ macro, variables, filter, ...node }: ExpressionOf<'loop'>, scope: Scope): Estimate {
  const range = estimate(node.range, scope);
  const variable = (step: string, size: number | undefined) => ({ cost: 0, path: [...(range.path ?? []), step], size });
  const isList = range.type.name === 'list';
  const key = variable(isList ? '@indices' : '@keys', range.entry?.key);
  const item = isList || variables.length === 2 ? variable('@items', range.entry?.item) : key;
  const [first = '', second = first] = variables;
  const inner = { ...scope, locals: new Map([...scope.locals, [first, key], [second, item]]) };
  const body = estimate(node.body, inner);
  const turn = body.cost + (filter === undefined ? 0 : estimate(filter, inner).cost);
  // Each macro expands to a loop whose own steps have a cost: once, and for every item.
  const repeated = (once: number, each: number) => range.cost + once + range.size * (turn + each);
  const listOf = (itemSize: number, each: number) => ({
    cost: repeated(LIST_COST + 1, each),
    size: range.size,
    entry: { key: 1, item: itemSize },
  });
  switch (macro) {
    case 'all':
      return { cost: repeated(1, 3) };
    case 'exists':
      return { cost: repeated(1, 4) };
    case 'exists_one':
    case 'existsOne':
      return { cost: repeated(2, 2) };
    case 'filter':
      return listOf(sizeAt(scope.root, item.path) ?? item.size ?? UNKNOWN, LIST_COST + 3);
    case 'map':
    case 'transformList':
      return listOf(body.size, LIST_COST + 2);
    case 'sortBy':
      return { cost: repeated(3 * LIST_COST + 4, LIST_COST + 2) + 2 * range.size ** 2, size: range.size ** 2 };
    case 'transformMap':
    case 'transformMapEntry':
      return { cost: repeated(MAP_COST + 1, macro === 'transformMap' ? 3 : 2), size: range.size };
    case 'optMap':
    case 'optFlatMap':
      return { cost: 2 * range.cost + LIST_COST + 3 + turn };
  }
}
