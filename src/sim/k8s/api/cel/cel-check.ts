/**
 * The type checker of CEL.
 * @source github.com/google/cel-go/checker/{checker,errors}.go, cel/validator.go
 */
import { goRegexProblem } from '../../../lib/regex/go-regex.ts';
import { parseGoDuration, parseMicroTime } from '../../../lib/time/time.ts';
import { bindingOf, type Expression, type ExpressionOf, type Problem } from './cel-syntax.ts';
import {
  type Bindings,
  BOOL,
  type CelType,
  celType,
  commonType,
  DYN,
  fits,
  isDynamic,
  OPEN,
  substituted,
  typeText,
  WRONG,
} from './cel-types.ts';
import { typeNameOf } from './cel-values.ts';
import { BIND } from './cel-words.ts';
import { overloadsOf, TYPE_NAMES } from './library/library.ts';
import { type Overload, overload } from './library/overload.ts';

export interface Checked {
  readonly types: Map<Expression, CelType>;
  readonly problems: Problem[];
  /** Mistakes in literals. They are reported only if the types are right. */
  readonly literalProblems: Problem[];
  /** The declared variables that the expression reads. */
  readonly used: Set<string>;
}

interface Scope extends Checked {
  readonly declared: ReadonlyMap<string, CelType>;
  /** The variables of loops. */
  readonly locals: ReadonlyMap<string, CelType>;
  /** The items of a list or map need not have the same type. */
  readonly mayMixTypes?: boolean;
}

export function checkTypes(tree: Expression, declared: ReadonlyMap<string, CelType>): Checked {
  const checked: Checked = { types: new Map(), problems: [], literalProblems: [], used: new Set() };
  check(tree, { ...checked, declared, locals: new Map() });
  return checked;
}

function check(node: Expression, scope: Scope): CelType {
  const type = typeOf(node, scope);
  scope.types.set(node, type);
  return type;
}

function wrong({ problems }: Scope, { at }: Expression, text: string): CelType {
  problems.push({ at, text });
  return WRONG;
}

function undeclared(scope: Scope, node: ExpressionOf<'name' | 'call'>): CelType {
  return wrong(scope, node, `undeclared reference to '${node.name}' (in container '')`);
}

function typeOf(node: Expression, scope: Scope): CelType {
  switch (node.kind) {
    case 'literal':
      return celType(typeNameOf(node.value));
    case 'name': {
      if (!scope.locals.has(node.name)) scope.used.add(node.name);
      const type = scope.locals.get(node.name) ?? scope.declared.get(node.name);
      return type ?? (TYPE_NAMES.has(node.name) ? celType('type', celType(node.name)) : undeclared(scope, node));
    }
    case 'has':
      fieldType(node, scope);
      return BOOL;
    case 'select': {
      // The name of a variable can have a dot: `authorizer.requestResource`.
      const qualified =
        node.operand.kind === 'name' ? scope.declared.get(`${node.operand.name}.${node.field}`) : undefined;
      return qualified ?? fieldType(node, scope);
    }
    case 'optionalSelect':
      return fieldType(node, scope);
    case 'list':
    case 'map':
      return node.typeName === undefined
        ? literalType(node, scope, scope.mayMixTypes !== true)
        : objectType(node, scope);
    case 'call':
      return callType(node, scope);
    case 'loop':
      return loopType(node, scope);
  }
}

/** The type inside of an optional; other types as they are. */
function contentOf(type: CelType): CelType {
  return type.name === 'optional' ? (type.params[0] ?? DYN) : type;
}

function fieldType(node: ExpressionOf<'select' | 'optionalSelect' | 'has'>, scope: Scope): CelType {
  const operand = check(node.operand, scope);
  const holder = contentOf(operand);
  let type = holder.name === 'map' ? holder.params[1] : isDynamic(holder) ? DYN : holder.object?.fields.get(node.field);
  type ??= wrong(
    scope,
    node,
    holder.object ? `undefined field '${node.field}'` : `type '${typeText(holder)}' does not support field selection`,
  );
  return node.kind === 'optionalSelect' || operand !== holder ? celType('optional', type) : type;
}

/** @param isUniform  all items must have the same type */
function literalType({ kind, entries }: ExpressionOf<'list' | 'map'>, scope: Scope, isUniform: boolean): CelType {
  const joined = (known: CelType, part: Expression, type: CelType) => {
    const common = commonType(known, type);
    const text = `expected type '${typeText(known)}' but found '${typeText(type)}'`;
    if (common === undefined && isUniform) scope.literalProblems.push({ at: part.at, text });
    return common ?? DYN;
  };
  let [keys, values] = [OPEN, OPEN];
  for (const { key, value, isOptional } of entries) {
    if (key !== undefined) keys = joined(keys, key, check(key, scope));
    const type = check(value, scope);
    values = joined(values, value, isOptional ? contentOf(type) : type);
  }
  return kind === 'map' ? celType('map', keys, values) : celType('list', values);
}

/** The fields are checked later, against the schema of the object that is changed. */
function objectType(node: ExpressionOf<'list' | 'map'>, scope: Scope): CelType {
  literalType(node, scope, false);
  const [root = ''] = node.typeName?.split('.') ?? [];
  return scope.declared.get(root) ?? wrong(scope, node, `undeclared reference to '${node.typeName}' (in container '')`);
}

/** Operators that the evaluation performs itself, because they skip operands or look into containers. */
const BUILT_IN: readonly Overload[] = [
  '_&&_(bool, bool): bool',
  '_||_(bool, bool): bool',
  '_?_:_(bool, A, A): A',
  '_[_](list(A), int): A',
  '_[_](map(K, V), K): V',
  ...['_[_]', '_[?_]'].flatMap((name) => [
    `${name}(optional(list(A)), int): optional(A)`,
    `${name}(optional(map(K, V)), K): optional(V)`,
  ]),
  '_[?_](list(A), int): optional(A)',
  '_[?_](map(K, V), K): optional(V)',
].map((signature) => overload(signature, () => undefined));

function callType(node: ExpressionOf<'call'>, scope: Scope): CelType {
  const { name, isMethod } = node;
  const binding = scope.declared.has(BIND) ? bindingOf(node) : undefined;
  if (binding !== undefined) {
    const locals = new Map(scope.locals).set(binding.variable, check(binding.value, scope));
    return check(binding.body, { ...scope, locals });
  }
  // The literals in a call of `format` may mix types, at any depth.
  const inner = name === 'format' ? { ...scope, mayMixTypes: true } : scope;
  const args = node.args.map((arg) => check(arg, inner));
  const known = [...overloadsOf(name), ...BUILT_IN.filter((each) => each.name === name)];
  if (known.length === 0) return undeclared(scope, node);
  if (name === '_&&_' || name === '_||_') {
    node.args.forEach((arg, i) => void expectBool(scope, arg, args[i] ?? DYN));
    return BOOL;
  }
  checkLiteralArgument(node, scope);
  const [first, ...others] = known.flatMap(({ params, result, ...each }) => {
    const bindings: Bindings = new Map();
    const isMatch =
      each.isMethod === isMethod &&
      params.length === args.length &&
      params.every((param, i) => fits(param, args[i] ?? DYN, bindings));
    return isMatch ? [substituted(result, bindings)] : [];
  });
  if (first !== undefined) return others.every((other) => typeText(other) === typeText(first)) ? first : DYN;
  const shown = args.map(typeText);
  return noOverload(scope, node, name, `${isMethod ? `${shown.shift()}.` : ''}(${shown.join(', ')})`);
}

function noOverload(scope: Scope, node: Expression, name: string, signature: string): CelType {
  return wrong(scope, node, `found no matching overload for '${name}' applied to '${signature}'`);
}

function expectBool(scope: Scope, node: Expression, type: CelType): void {
  if (commonType(BOOL, type) === undefined) wrong(scope, node, `expected type 'bool' but found '${typeText(type)}'`);
}

const VALID_LITERALS: Readonly<Record<string, (text: string) => boolean>> = {
  duration: (text) => parseGoDuration(text) !== undefined,
  timestamp: (text) => parseMicroTime(text) !== undefined,
  matches: (text) => goRegexProblem(text) === undefined,
};

function checkLiteralArgument({ name, args }: ExpressionOf<'call'>, { literalProblems }: Scope): void {
  const last = args.at(-1);
  if (last?.kind !== 'literal' || typeof last.value !== 'string' || VALID_LITERALS[name]?.(last.value) !== false)
    return;
  literalProblems.push({ at: last.at, text: `invalid ${name} argument` });
}

function loopType(node: ExpressionOf<'loop'>, scope: Scope): CelType {
  const { macro, variables, filter } = node;
  const [key, item] = variableTypes(node, scope);
  const [first = '', second = first] = variables;
  const inner = { ...scope, locals: new Map([...scope.locals, [first, key], [second, item]]) };
  if (filter !== undefined) expectBool(scope, filter, check(filter, inner));
  const body = check(node.body, inner);
  switch (macro) {
    case 'map':
    case 'transformList':
      return celType('list', body);
    case 'sortBy':
      return celType('list', item);
    case 'transformMap':
      return celType('map', key, body);
    case 'optMap':
      return celType('optional', body);
    case 'transformMapEntry':
    case 'optFlatMap':
      return body;
    default:
      expectBool(scope, node.body, body);
      return macro === 'filter' ? celType('list', item) : BOOL;
  }
}

/** The types of the index or key, and of the loop's last variable. */
function variableTypes({ macro, range, variables }: ExpressionOf<'loop'>, scope: Scope): readonly [CelType, CelType] {
  const type = check(range, scope);
  const [first = DYN, second = DYN] = type.params;
  if (isDynamic(type) || macro === 'optMap' || macro === 'optFlatMap') return [DYN, first];
  if (type.name === 'list') return [celType('int'), first];
  if (type.name === 'map') return [first, variables.length === 1 ? first : second];
  const text = `expression of type '${typeText(type)}' cannot be range of a comprehension (must be list, map, or dynamic)`;
  return [DYN, wrong(scope, range, text)];
}
