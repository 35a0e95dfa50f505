/** Evaluates the subset of JavaScript that short scripts in manifests use. Anything else fails with `not simulated`. */
import type * as tree from 'acorn';
import { type Call, complete, descend, type Recursion } from '../../../lib/engine/recursion.ts';
import { depthLimit } from '../../../lib/engine/stack-overflow.ts';
import { Busy, type Evaluation, NotSimulated, Thrown } from './evaluation.ts';
import { inspect } from './inspect.ts';
import { arrayMethods, callbackMethods, textMethods } from './methods.ts';
import { allocated, binary } from './operators.ts';
import {
  asCallable,
  errorOf,
  type Fields,
  type FunctionNode,
  isFields,
  isNative,
  NESTING,
  numberOf,
  type Scope,
  scriptFunction,
  textOf,
  typeOf,
  type Value,
} from './values.ts';

type Completion =
  | undefined
  | { readonly kind: 'break' | 'continue' }
  | { readonly kind: 'return'; readonly value: Value };

const MAX_SCRIPT_STEPS = 300_000;
/** About as many as fit on the stack of the real Node. */
const MAX_CALLS = 11_000;
/** Each new level of calls gets more steps, so that endless recursion reaches its RangeError. */
const STEPS_PER_LEVEL = 200;
/** `sort` and the methods of mongosh's cursors call back on the engine's stack. */
const MAX_CALLBACKS = 100;
const inCallback = depthLimit(MAX_CALLBACKS, 'nested callbacks of sort or of a cursor');

export function runProgram(run: Evaluation, program: tree.Program, scope: Scope): void {
  complete(runBlock(run, program.body as readonly tree.Statement[], scope), NESTING);
}

function newScope(above: Scope): Scope {
  return { variables: new Map(), above };
}

function* runBlock(run: Evaluation, body: readonly tree.Statement[], scope: Scope): Recursion<Completion> {
  for (const statement of body)
    if (statement.type === 'FunctionDeclaration')
      scope.variables.set(statement.id?.name ?? '', scriptFunction(statement.id?.name ?? '', statement, scope));
  for (const statement of body) {
    const ending = yield* execute(run, statement, scope);
    if (ending !== undefined) return ending;
  }
  return undefined;
}

function countStep(run: Evaluation): void {
  if (++run.steps > MAX_SCRIPT_STEPS + STEPS_PER_LEVEL * run.deepest) throw new Busy();
}

function execute(run: Evaluation, node: tree.Statement | tree.ModuleDeclaration, scope: Scope): Call<Completion> {
  run.line = node.loc?.start.line ?? run.line;
  countStep(run);
  return descend(runStatement(run, node, scope));
}

function* runStatement(
  run: Evaluation,
  node: tree.Statement | tree.ModuleDeclaration,
  scope: Scope,
): Recursion<Completion> {
  const value = (of: tree.Expression) => evaluate(run, of, scope);
  switch (node.type) {
    case 'EmptyStatement':
    case 'FunctionDeclaration':
      return undefined;
    case 'ExpressionStatement':
      run.last = yield* value(node.expression);
      return undefined;
    case 'VariableDeclaration':
      for (const { id, init } of node.declarations)
        yield* bind(run, id, init ? withFunctionName(yield* value(init), id) : undefined, scope);
      return undefined;
    case 'ReturnStatement':
      return { kind: 'return', value: node.argument ? yield* value(node.argument) : undefined };
    case 'BlockStatement':
      return yield* runBlock(run, node.body, newScope(scope));
    case 'IfStatement':
      if (yield* value(node.test)) return yield* execute(run, node.consequent, scope);
      return node.alternate ? yield* execute(run, node.alternate, scope) : undefined;
    case 'WhileStatement':
    case 'DoWhileStatement':
      return yield* loop(run, node, scope);
    case 'ForStatement': {
      const inner = newScope(scope);
      if (node.init?.type === 'VariableDeclaration') yield* execute(run, node.init, inner);
      else if (node.init) yield* value(node.init);
      return yield* loop(run, node, inner);
    }
    case 'ForOfStatement':
    case 'ForInStatement': {
      const of = yield* value(node.right);
      const all = node.type === 'ForInStatement' ? Object.keys(of ?? {}) : itemsOf(run, of);
      const target = node.left.type === 'VariableDeclaration' ? node.left.declarations[0]!.id : node.left;
      for (const item of all) {
        const inner = newScope(scope);
        yield* bind(run, target, item, inner);
        const ending = yield* execute(run, node.body, inner);
        if (ending?.kind === 'break') break;
        if (ending?.kind === 'return') return ending;
      }
      return undefined;
    }
    case 'BreakStatement':
    case 'ContinueStatement':
      if (node.label) throw new NotSimulated(run.line);
      return { kind: node.type === 'BreakStatement' ? 'break' : 'continue' };
    case 'ThrowStatement':
      throw new Thrown(yield* value(node.argument), run.line);
    case 'TryStatement':
      return yield* runTry(run, node, scope);
    case 'SwitchStatement': {
      const wanted = yield* value(node.discriminant);
      const inner = newScope(scope);
      let start = -1;
      for (const [at, { test }] of node.cases.entries())
        if (start < 0 && test && (yield* evaluate(run, test, inner)) === wanted) start = at;
      if (start < 0) start = node.cases.findIndex(({ test }) => !test);
      if (start < 0) return undefined;
      const ending = yield* runBlock(
        run,
        node.cases.slice(start).flatMap(({ consequent }) => consequent),
        inner,
      );
      return ending?.kind === 'break' ? undefined : ending;
    }
    case 'ImportDeclaration': {
      const imported = run.callNative('require', undefined, [String(node.source.value)]);
      for (const part of node.specifiers) {
        const name =
          part.type === 'ImportSpecifier' && part.imported.type === 'Identifier' ? part.imported.name : undefined;
        scope.variables.set(part.local.name, name === undefined ? imported : member(run, imported, name));
      }
      return undefined;
    }
    default:
      throw new NotSimulated(run.line);
  }
}

function* loop(
  run: Evaluation,
  node: tree.WhileStatement | tree.DoWhileStatement | tree.ForStatement,
  scope: Scope,
): Recursion<Completion> {
  const { test, body } = node;
  let skipsTest = node.type === 'DoWhileStatement';
  while (skipsTest || !test || (yield* evaluate(run, test, scope))) {
    skipsTest = false;
    const ending = yield* execute(run, body, scope);
    if (ending?.kind === 'break') break;
    if (ending?.kind === 'return') return ending;
    if (node.type === 'ForStatement' && node.update) yield* evaluate(run, node.update, scope);
  }
  return undefined;
}

function* runTry(
  run: Evaluation,
  { block, handler, finalizer }: tree.TryStatement,
  scope: Scope,
): Recursion<Completion> {
  let ending: Completion;
  try {
    ending = yield* execute(run, block, scope);
  } catch (problem) {
    if (!(problem instanceof Thrown) || !handler) throw problem;
    const inner = newScope(scope);
    if (handler.param) yield* bind(run, handler.param, problem.value, inner);
    ending = yield* runBlock(run, handler.body.body, inner);
  } finally {
    if (finalizer) ending = (yield* execute(run, finalizer, scope)) ?? ending;
  }
  return ending;
}

/** Names an anonymous function after the variable it is assigned to. */
function withFunctionName(value: Value, id: tree.Pattern): Value {
  const callable = asCallable(value);
  if (callable === undefined || isNative(callable) || callable.name !== '' || id.type !== 'Identifier') return value;
  return scriptFunction(id.name, callable.node, callable.scope);
}

/** Declares the variables of a pattern. */
function* bind(run: Evaluation, pattern: tree.Pattern, value: Value, scope: Scope): Recursion<void> {
  switch (pattern.type) {
    case 'Identifier':
      scope.variables.set(pattern.name, value);
      return;
    case 'AssignmentPattern':
      yield* bind(run, pattern.left, value === undefined ? yield* evaluate(run, pattern.right, scope) : value, scope);
      return;
    case 'ArrayPattern': {
      const items = itemsOf(run, value);
      for (const [index, part] of pattern.elements.entries())
        if (part?.type === 'RestElement') yield* bind(run, part.argument, items.slice(index), scope);
        else if (part) yield* bind(run, part, items[index], scope);
      return;
    }
    case 'ObjectPattern':
      for (const part of pattern.properties) {
        if (part.type === 'RestElement' || part.key.type !== 'Identifier') throw new NotSimulated(run.line);
        yield* bind(run, part.value, member(run, value, part.key.name), scope);
      }
      return;
    default:
      throw new NotSimulated(run.line);
  }
}

function itemsOf(run: Evaluation, value: Value): Value[] {
  if (Array.isArray(value)) return value;
  if (typeof value === 'string') return [...value];
  throw new Thrown(errorOf(`${inspect(value)} is not iterable`, 'TypeError'), run.line);
}

type ExpressionNode = tree.Expression | tree.PrivateIdentifier | tree.Super;

function evaluate(run: Evaluation, node: ExpressionNode, scope: Scope): Call<Value> {
  countStep(run);
  return descend(compute(run, node, scope));
}

function* compute(run: Evaluation, node: ExpressionNode, scope: Scope): Recursion<Value> {
  const value = (of: tree.Expression) => evaluate(run, of, scope);
  switch (node.type) {
    case 'Literal':
      if (node.regex !== undefined || node.bigint !== undefined) throw new NotSimulated(run.line);
      return node.value as Value;
    case 'TemplateLiteral': {
      let text = '';
      for (const [at, quasi] of node.quasis.entries()) {
        const inner = node.expressions[at];
        text += `${quasi.value.cooked}${inner === undefined ? '' : textOf(yield* value(inner))}`;
      }
      return text;
    }
    case 'Identifier':
      return lookUp(run, node.name, scope);
    case 'ArrayExpression':
      return yield* argsOf(
        run,
        node.elements.map((item) => item!),
        scope,
      );
    case 'ObjectExpression':
      return yield* objectOf(run, node, scope);
    case 'ArrowFunctionExpression':
    case 'FunctionExpression':
      if (node.async || node.generator) throw new NotSimulated(run.line);
      return scriptFunction(node.id?.name ?? '', node, scope);
    case 'ParenthesizedExpression':
      return yield* value(node.expression);
    case 'SequenceExpression':
      return (yield* argsOf(run, node.expressions, scope)).at(-1);
    case 'ConditionalExpression':
      return (yield* value(node.test)) ? yield* value(node.consequent) : yield* value(node.alternate);
    case 'LogicalExpression': {
      const left = yield* value(node.left);
      if (node.operator === '&&') return left ? yield* value(node.right) : left;
      if (node.operator === '||') return left ? left : yield* value(node.right);
      return left === null || left === undefined ? yield* value(node.right) : left;
    }
    case 'UnaryExpression':
      return yield* unary(run, node, scope);
    case 'BinaryExpression':
      return binary(run, node.operator, yield* evaluate(run, node.left, scope), yield* value(node.right));
    case 'UpdateExpression': {
      const before = numberOf(yield* value(node.argument));
      const after = node.operator === '++' ? before + 1 : before - 1;
      yield* assign(run, node.argument, after, scope);
      return node.prefix ? after : before;
    }
    case 'AssignmentExpression': {
      const { operator, left, right } = node;
      if (/^(&&|\|\||\?\?)=$/.test(operator)) throw new NotSimulated(run.line);
      const result =
        operator === '='
          ? yield* value(right)
          : binary(
              run,
              operator.slice(0, -1),
              yield* evaluate(run, left as tree.Expression, scope),
              yield* value(right),
            );
      yield* assign(run, left, result, scope);
      return result;
    }
    case 'ChainExpression':
      return yield* value(node.expression);
    case 'MemberExpression': {
      const of = yield* evaluate(run, node.object, scope);
      return node.optional && (of === null || of === undefined)
        ? undefined
        : member(run, of, yield* nameIn(run, node, scope));
    }
    case 'CallExpression':
      return yield* callExpression(run, node, scope);
    case 'NewExpression': {
      const args = yield* argsOf(run, node.arguments, scope);
      const [first] = args;
      const name = node.callee.type === 'Identifier' ? node.callee.name : '';
      if (/^(Type|Range|Syntax|Reference)?Error$/.test(name))
        return errorOf(first === undefined ? '' : textOf(first), name);
      const made = run.construct?.(name, args);
      if (made !== undefined) return made;
      if (name === 'Date' && first === undefined) return run.callNative('date', undefined, []);
      throw new NotSimulated(run.line);
    }
    default:
      throw new NotSimulated(run.line);
  }
}

/** Real globals that are not simulated. Other names get the real error. */
const ABSENT_GLOBALS: ReadonlySet<string> = new Set(
  [
    'AbortController ArrayBuffer BigInt Buffer Error Infinity Intl Map NaN Promise Proxy RangeError Reflect RegExp Set Symbol SyntaxError',
    'TextDecoder TextEncoder TypeError URL URLSearchParams Uint8Array WeakMap WeakSet __dirname __filename atob btoa crypto decodeURI',
    'decodeURIComponent encodeURI encodeURIComponent eval fetch global globalThis isFinite performance queueMicrotask structuredClone',
    // Those of mongosh.
    'BinData Decimal128 EJSON Long Mongo NumberDecimal Timestamp UUID connect load sh',
  ].flatMap((names) => names.split(' ')),
);

function lookUp(run: Evaluation, name: string, scope: Scope): Value {
  for (let at: Scope | undefined = scope; at !== undefined; at = at.above)
    if (at.variables.has(name)) return at.variables.get(name);
  if (name === 'undefined') return undefined;
  if (Object.hasOwn(run.globals, name)) return run.globals[name];
  if (ABSENT_GLOBALS.has(name)) throw new NotSimulated(run.line);
  throw new Thrown(errorOf(`${name} is not defined`, 'ReferenceError'), run.line);
}

function* argsOf(
  run: Evaluation,
  nodes: readonly (tree.Expression | tree.SpreadElement)[],
  scope: Scope,
): Recursion<Value[]> {
  const values: Value[] = [];
  for (const node of nodes) {
    if (node.type !== 'SpreadElement') values.push(yield* evaluate(run, node, scope));
    else for (const item of itemsOf(run, yield* evaluate(run, node.argument, scope))) values.push(item);
  }
  return values;
}

function* objectOf(run: Evaluation, { properties }: tree.ObjectExpression, scope: Scope): Recursion<Fields> {
  const object: Fields = {};
  for (const part of properties) {
    if (part.type === 'SpreadElement') Object.assign(object, yield* evaluate(run, part.argument, scope));
    else {
      const { key, computed, value, kind } = part;
      if (kind !== 'init') throw new NotSimulated(run.line);
      const name = computed || key.type !== 'Identifier' ? textOf(yield* evaluate(run, key, scope)) : key.name;
      setProperty(
        run,
        object,
        name,
        withFunctionName(yield* evaluate(run, value, scope), { type: 'Identifier', name, start: 0, end: 0 }),
      );
    }
  }
  return object;
}

function setProperty(run: Evaluation, object: Fields, name: string, value: Value): void {
  if (name === '__proto__') throw new NotSimulated(run.line);
  object[name] = value;
}

function* nameIn(run: Evaluation, { computed, property }: tree.MemberExpression, scope: Scope): Recursion<string> {
  if (!computed && property.type === 'Identifier') return property.name;
  return textOf(yield* evaluate(run, property, scope));
}

export function member(run: Evaluation, of: Value, name: string): Value {
  if (of === null || of === undefined)
    throw new Thrown(errorOf(`Cannot read properties of ${of} (reading '${name}')`, 'TypeError'), run.line);
  if (typeof of === 'string' || Array.isArray(of)) {
    if (name === 'length') return of.length;
    if (/^\d+$/.test(name)) return of[Number(name)];
    return undefined;
  }
  if (!isFields(of)) return undefined;
  return Object.hasOwn(of, name) ? of[name] : run.memberOf?.(of, name);
}

function* assign(run: Evaluation, target: tree.Pattern | tree.Expression, value: Value, scope: Scope): Recursion<void> {
  if (target.type === 'Identifier') {
    for (let at: Scope | undefined = scope; at !== undefined; at = at.above)
      if (at.variables.has(target.name)) {
        at.variables.set(target.name, value);
        return;
      }
    run.globals[target.name] = value;
    return;
  }
  if (target.type !== 'MemberExpression') throw new NotSimulated(run.line);
  const of = yield* evaluate(run, target.object, scope);
  const name = yield* nameIn(run, target, scope);
  if (Array.isArray(of) && /^\d{1,7}$/.test(name)) of[Number(name)] = value;
  else if (isFields(of)) setProperty(run, of, name, value);
  else throw new NotSimulated(run.line);
}

function* unary(run: Evaluation, { operator, argument }: tree.UnaryExpression, scope: Scope): Recursion<Value> {
  if (operator === 'typeof' && argument.type === 'Identifier') {
    try {
      return typeOf(lookUp(run, argument.name, scope));
    } catch (problem) {
      if (!(problem instanceof Thrown)) throw problem;
      return 'undefined';
    }
  }
  if (operator === 'delete' && argument.type === 'MemberExpression') {
    const of = yield* evaluate(run, argument.object, scope);
    if (isFields(of)) delete of[yield* nameIn(run, argument, scope)];
    return true;
  }
  const value = yield* evaluate(run, argument, scope);
  switch (operator) {
    case '!':
      return !value;
    case '-':
      return -numberOf(value);
    case '+':
      return numberOf(value);
    case '~':
      return ~numberOf(value);
    case 'typeof':
      return typeOf(value);
    case 'void':
      return undefined;
    default:
      throw new NotSimulated(run.line);
  }
}

function* callExpression(run: Evaluation, node: tree.CallExpression, scope: Scope): Recursion<Value> {
  const { callee } = node;
  if (callee.type === 'Super') throw new NotSimulated(run.line);
  if (callee.type !== 'MemberExpression') {
    const called = yield* evaluate(run, callee, scope);
    return yield* invoke(run, called, undefined, yield* argsOf(run, node.arguments, scope), sourceOf(callee));
  }
  const self = yield* evaluate(run, callee.object, scope);
  if (callee.optional && (self === null || self === undefined)) return undefined;
  const name = yield* nameIn(run, callee, scope);
  const args = yield* argsOf(run, node.arguments, scope);
  if (Array.isArray(self) && name === 'reduce' && self.length === 0 && args.length < 2)
    throw new Thrown(errorOf('Reduce of empty array with no initial value', 'TypeError'), run.line);
  if (Array.isArray(self) && Object.hasOwn(callbackMethods, name))
    return yield* callbackMethods[name]!(self, args, (...given) => invoke(run, args[0], undefined, given, 'callback'));
  const back =
    (value: Value) =>
    (...given: Value[]) =>
      call(run, value, undefined, given, 'callback');
  const own = typeof self === 'string' ? textMethods[name] : Array.isArray(self) ? arrayMethods[name] : undefined;
  if (own !== undefined) return allocated(own(self as never, args, back));
  if (typeof self === 'number' && name === 'toFixed') {
    const digits = Math.trunc(numberOf(args[0])) || 0;
    if (digits >= 0 && digits <= 100) return self.toFixed(digits);
    throw new Thrown(errorOf('toFixed() digits argument must be between 0 and 100', 'RangeError'), run.line);
  }
  if (name === 'toString' && !isFields(self)) return textOf(self);
  const called = member(run, self, name);
  const isStandard = typeof self === 'string' || Array.isArray(self) || STANDARD_OBJECT.test(sourceOf(callee));
  if (called === undefined && isStandard) throw new NotSimulated(run.line);
  return yield* invoke(run, called, self, args, sourceOf(callee));
}

/** A method of an object of which only some are simulated. */
const STANDARD_OBJECT = /^(Array|Date|Math|Number|Object|String|console|fs|http|os|process)\.\w+$/;

function sourceOf(node: tree.Expression): string {
  if (node.type === 'Identifier') return node.name;
  if (node.type !== 'MemberExpression' || node.object.type === 'Super') return '(intermediate value)';
  return `${sourceOf(node.object)}.${node.property.type === 'Identifier' ? node.property.name : '?'}`;
}

/** Calls a function of the script or of the library. */
export function call(run: Evaluation, value: Value, self: Value, args: readonly Value[], source = ''): Value {
  return inCallback(() => complete(invoke(run, value, self, args, source), NESTING));
}

function* invoke(run: Evaluation, value: Value, self: Value, args: readonly Value[], source: string): Recursion<Value> {
  const callable = asCallable(value);
  if (callable === undefined) throw new Thrown(errorOf(`${source} is not a function`, 'TypeError'), run.line);
  if (isNative(callable)) return run.callNative(callable.name, self, args);
  if (run.depth >= MAX_CALLS) throw new Thrown(errorOf('Maximum call stack size exceeded', 'RangeError'), run.line);
  run.deepest = Math.max(run.deepest, ++run.depth);
  try {
    return yield* callScript(run, callable.node, callable.scope, args);
  } finally {
    run.depth--;
  }
}

function* callScript(
  run: Evaluation,
  { params, body }: FunctionNode,
  above: Scope,
  args: readonly Value[],
): Recursion<Value> {
  const scope = newScope(above);
  for (const [index, param] of params.entries())
    if (param.type === 'RestElement') yield* bind(run, param.argument, args.slice(index), scope);
    else yield* bind(run, param, args[index], scope);
  if (body.type !== 'BlockStatement') return yield* evaluate(run, body, scope);
  const ending = yield* runBlock(run, body.body, scope);
  return ending?.kind === 'return' ? ending.value : undefined;
}
