/** Parser of awk programs. */

import { complete, descend, type Recursion } from '../../../lib/engine/recursion.ts';
import { LimitError } from '../../../lib/limit.ts';
import {
  AwkError,
  type AwkFunction,
  type AwkProgram,
  type Expression,
  isTarget,
  NESTING,
  nodesIn,
  type Rule,
  type Statement,
  signatureOf,
  type Target,
} from './syntax.ts';
import { KEYWORDS, scan, syntaxError } from './tokens.ts';

const LEAVES = ['next', 'nextfile', 'exit', 'return', 'break', 'continue'] as const;
const COMPARISONS: ReadonlySet<string> = new Set(['<', '<=', '==', '!=', '>', '>=']);

/** @throws AwkError */
export function parseAwk(text: string, isGnu: boolean): AwkProgram {
  return complete(parse(text, isGnu), NESTING);
}

function* parse(text: string, isGnu: boolean): Recursion<AwkProgram> {
  const tokens = scan(text);
  let at = 0;
  /** In `print a > b`, the sign is a redirection, not a comparison. */
  let noGreater = false;
  const peek = () => tokens[at] ?? tokens.at(-1)!;
  const next = () => tokens[at++] ?? tokens.at(-1)!;
  const is = (value: string) =>
    peek().value === value && (peek().kind === 'symbol' || peek().kind === 'name' || peek().kind === 'function');
  const take = (value: string) => {
    if (!is(value)) return false;
    at++;
    return true;
  };
  const wrong = (token = peek()): never => {
    throw syntaxError(
      /^(end|newline)$/.test(token.kind) ? 'unexpected newline or end of string' : 'syntax error',
      token,
    );
  };
  const expect = (value: string) => {
    if (!take(value)) wrong();
  };
  const newlines = () => {
    while (peek().kind === 'newline') at++;
  };
  const ends = () => {
    while (peek().kind === 'newline' || is(';')) at++;
  };
  function* list(end: string): Recursion<Expression[]> {
    const items: Expression[] = [];
    newlines();
    while (!is(end)) {
      items.push(yield* descend(expression()));
      newlines();
      if (!take(',')) break;
      newlines();
    }
    expect(end);
    return items;
  }

  function* expression(): Recursion<Expression> {
    const test = yield* either();
    if (!take('?')) return test;
    newlines();
    const yes = yield* descend(expression());
    newlines();
    expect(':');
    newlines();
    return { kind: 'choice', test, yes, no: yield* descend(expression()) };
  }

  function* either(): Recursion<Expression> {
    let left = yield* both();
    while (take('||')) {
      newlines();
      left = { kind: 'binary', operator: '||', left, right: yield* both() };
    }
    return left;
  }

  function* both(): Recursion<Expression> {
    let left = yield* membership();
    while (take('&&')) {
      newlines();
      left = { kind: 'binary', operator: '&&', left, right: yield* membership() };
    }
    return left;
  }

  function* membership(): Recursion<Expression> {
    let left = yield* matching();
    while (peek().kind === 'name' && is('in')) {
      at++;
      left = { kind: 'in', keys: [left], name: next().value };
    }
    return left;
  }

  function* matching(): Recursion<Expression> {
    let left = yield* comparison();
    while (is('~') || (is('!') && tokens[at + 1]?.value === '~')) {
      const isNot = take('!');
      at++;
      const match: Expression = { kind: 'binary', operator: '~', left, right: yield* comparison() };
      left = isNot ? { kind: 'unary', operator: '!', of: match } : match;
    }
    return left;
  }

  function* comparison(): Recursion<Expression> {
    const left = yield* piped(yield* joined());
    const operator = peek().value;
    if (peek().kind !== 'symbol' || !COMPARISONS.has(operator) || (operator === '>' && noGreater)) return left;
    at++;
    return { kind: 'binary', operator, left, right: yield* joined() };
  }

  function* piped(left: Expression): Recursion<Expression> {
    let result = left;
    while (is('|') && tokens[at + 1]?.value === 'getline') {
      at += 2;
      result = { kind: 'getline', to: yield* optionalTarget(), command: result };
    }
    return result;
  }

  function startsValue(): boolean {
    const { kind, value } = peek();
    if (kind === 'number' || kind === 'text' || kind === 'regex' || kind === 'function') return true;
    if (kind === 'name') return !KEYWORDS.has(value);
    return kind === 'symbol' && ['$', '!', '(', '-', '+', '++', '--'].includes(value);
  }

  function* joined(): Recursion<Expression> {
    let left = yield* sum();
    while (startsValue() && !is('-') && !is('+') && !is('!'))
      left = { kind: 'binary', operator: ' ', left, right: yield* sum() };
    return left;
  }

  function* chain(operators: readonly string[], operand: () => Recursion<Expression>): Recursion<Expression> {
    let left = yield* operand();
    while (peek().kind === 'symbol' && operators.includes(peek().value))
      left = { kind: 'binary', operator: next().value, left, right: yield* operand() };
    return left;
  }

  function* sum(): Recursion<Expression> {
    return yield* chain(['+', '-'], () => chain(['*', '/', '%'], unary));
  }

  function* unary(): Recursion<Expression> {
    for (const operator of ['!', '-', '+'])
      if (take(operator)) return { kind: 'unary', operator, of: yield* descend(unary()) };
    return yield* power();
  }

  function* power(): Recursion<Expression> {
    let left = yield* stepped();
    if (isGnu && take('^')) return { kind: 'binary', operator: '^', left, right: yield* descend(unary()) };
    // busybox evaluates powers from left to right.
    while (take('^'))
      left = {
        kind: 'binary',
        operator: '^',
        left,
        right: is('-') || is('+') ? yield* descend(unary()) : yield* stepped(),
      };
    return left;
  }

  function* stepped(): Recursion<Expression> {
    for (const [sign, by] of [
      ['++', 1],
      ['--', -1],
    ] as const) {
      if (!take(sign)) continue;
      const to = yield* descend(primary());
      return isTarget(to) ? { kind: 'step', by, isFirst: true, to } : wrong();
    }
    const value = yield* descend(primary());
    if (!isTarget(value)) return value;
    if (peek().kind === 'symbol' && /^[-+*/%^]?=$/.test(peek().value)) {
      const operator = next().value.slice(0, -1);
      newlines();
      return { kind: 'assign', operator, to: value, value: yield* descend(expression()) };
    }
    if (take('++')) return { kind: 'step', by: 1, isFirst: false, to: value };
    return take('--') ? { kind: 'step', by: -1, isFirst: false, to: value } : value;
  }

  function* optionalTarget(): Recursion<Target | undefined> {
    if (!is('$') && (peek().kind !== 'name' || KEYWORDS.has(peek().value))) return undefined;
    const target = yield* descend(primary());
    return isTarget(target) ? target : wrong();
  }

  function* primary(): Recursion<Expression> {
    const token = next();
    const { kind, value } = token;
    switch (kind) {
      case 'number':
        return { kind: 'number', value: /^0[0-7]+$/.test(value) ? Number.parseInt(value, 8) : Number(value) };
      case 'text':
        return { kind: 'text', value };
      case 'regex':
        return { kind: 'regex', value };
      case 'function':
        return yield* call(value);
      case 'name':
        if (value === 'getline') {
          const to = yield* optionalTarget();
          if (take('<')) return { kind: 'getline', to, file: yield* descend(primary()) };
          return { kind: 'getline', to };
        }
        if (KEYWORDS.has(value)) return wrong(token);
        if (is('(') && signatureOf(value, isGnu) !== undefined) return yield* call(value);
        if (take('[')) {
          const keys = yield* inBrackets(list(']'));
          if (isGnu && is('[')) throw new LimitError('arrays of arrays in awk');
          return { kind: 'item', name: value, keys };
        }
        return value === 'length' ? { kind: 'call', name: 'length', args: [] } : { kind: 'name', name: value };
      case 'symbol':
        if (value === '$')
          return {
            kind: 'field',
            of: is('++') || is('--') ? yield* stepped() : is('-') ? yield* descend(unary()) : yield* descend(primary()),
          };
        if (value === '(') {
          const items = yield* inBrackets(list(')'));
          if (peek().kind === 'name' && take('in')) return { kind: 'in', keys: items, name: next().value };
          return items.length === 1 ? { kind: 'group', of: items[0]! } : { kind: 'call', name: '(', args: items };
        }
        return wrong(token);
      default:
        return wrong(token);
    }
  }

  function* call(name: string): Recursion<Expression> {
    expect('(');
    const args = yield* inBrackets(list(')'));
    const signature = signatureOf(name, isGnu) ?? '*';
    const most = signature.endsWith('*') || !isGnu ? args.length : signature.replace('?', '').length;
    if (args.length >= signature.replace(/[?*].*/, '').length && args.length <= most)
      return { kind: 'call', name, args };
    const { line, column } = tokens[at - 1]!;
    throw new AwkError(
      `${args.length} is invalid as number of arguments for ${name}`,
      'Too few arguments',
      line,
      column,
    );
  }

  function* inBrackets<T>(read: Recursion<T>): Recursion<T> {
    const before = noGreater;
    noGreater = false;
    const result = yield* read;
    noGreater = before;
    return result;
  }

  function* block(): Recursion<Statement> {
    expect('{');
    const body: Statement[] = [];
    const lines: number[] = [];
    for (ends(); !is('}'); ends()) {
      lines.push(peek().line);
      body.push(yield* descend(statement()));
    }
    at++;
    return { kind: 'block', body, lines };
  }

  function* body(): Recursion<Statement> {
    newlines();
    if (take(';')) return { kind: 'block', body: [] };
    return yield* descend(statement());
  }

  function* simple(): Recursion<Statement> {
    if (is('print') || is('printf')) {
      const isFormatted = next().value === 'printf';
      noGreater = true;
      let args: readonly Expression[] = [];
      if (startsValue()) {
        const items = [yield* descend(expression())];
        while (take(',')) {
          newlines();
          items.push(yield* descend(expression()));
        }
        const [first] = items;
        args = items.length === 1 && first?.kind === 'call' && first.name === '(' ? first.args : items;
      }
      noGreater = false;
      const how = (['>>', '>', '|'] as const).find((sign) => take(sign)) ?? '';
      return { kind: 'print', isFormatted, args, how, to: how === '' ? undefined : yield* descend(expression()) };
    }
    if (take('delete')) {
      const name = next().value;
      return { kind: 'delete', name, keys: take('[') ? yield* list(']') : undefined };
    }
    return { kind: 'expression', of: yield* descend(expression()) };
  }

  function* statement(): Recursion<Statement> {
    if (is('{')) return yield* block();
    if (take('if')) {
      expect('(');
      const test = yield* descend(expression());
      expect(')');
      const yes = yield* body();
      const before = at;
      ends();
      if (take('else')) return { kind: 'if', test, yes, no: yield* body() };
      at = before;
      return { kind: 'if', test, yes, no: undefined };
    }
    if (take('while')) {
      expect('(');
      const test = yield* descend(expression());
      expect(')');
      return { kind: 'while', test, body: yield* body(), isDo: false };
    }
    if (take('do')) {
      const inner = yield* body();
      ends();
      expect('while');
      expect('(');
      const test = yield* descend(expression());
      expect(')');
      return { kind: 'while', test, body: inner, isDo: true };
    }
    if (take('for')) return yield* loop();
    if (isGnu && is('switch')) throw new LimitError('switch in awk');
    const how = LEAVES.find(take);
    const value = (how === 'exit' || how === 'return') && startsValue() ? yield* descend(expression()) : undefined;
    const result: Statement = how === undefined ? yield* simple() : { kind: 'leave', how, value };
    return !isGnu || peek().kind === 'newline' || is(';') || is('}') ? result : wrong();
  }

  function* loop(): Recursion<Statement> {
    expect('(');
    if (peek().kind === 'name' && tokens[at + 1]?.value === 'in' && tokens[at + 3]?.value === ')') {
      const name = tokens[at]!.value;
      const array = tokens[at + 2]!.value;
      at += 4;
      return { kind: 'each', name, array, body: yield* body() };
    }
    const first = is(';') ? undefined : yield* simple();
    expect(';');
    newlines();
    const test: Expression = is(';') ? { kind: 'number', value: 1 } : yield* descend(expression());
    expect(';');
    newlines();
    const step = is(')') ? undefined : yield* simple();
    expect(')');
    const whole: Statement = { kind: 'while', test, body: yield* body(), isDo: false, step };
    return { kind: 'block', body: first === undefined ? [whole] : [first, whole] };
  }

  const rules: Rule[] = [];
  const functions: Record<string, AwkFunction> = {};
  for (ends(); peek().kind !== 'end'; ends()) {
    if (take('function') || take('func')) {
      const name = next().value;
      expect('(');
      const params = (yield* list(')')).flatMap((param) => (param.kind === 'name' ? [param.name] : wrong()));
      newlines();
      const inner = yield* block();
      functions[name] = { params, arrays: params.filter((param) => isArrayIn(inner, param)), body: inner };
      continue;
    }
    const { line } = peek();
    if (isGnu && (is('BEGINFILE') || is('ENDFILE'))) throw new LimitError(`${peek().value} in awk`);
    const when = (['BEGIN', 'END'] as const).find(take);
    if (when !== undefined) {
      newlines();
      rules.push({ line, when, from: undefined, to: undefined, body: yield* block() });
      continue;
    }
    const from = is('{') ? undefined : yield* descend(expression());
    let to: Expression | undefined;
    if (take(',')) {
      newlines();
      to = yield* descend(expression());
    }
    rules.push({ line, when: 'record', from, to, body: is('{') ? yield* block() : undefined });
  }
  return { rules, functions };
}

/** Whether the statement uses the name as an array. */
function isArrayIn(statement: Statement, name: string): boolean {
  return nodesIn(statement).some((node) => {
    if (node.kind === 'item' || node.kind === 'in' || node.kind === 'delete') return node.name === name;
    if (node.kind === 'each') return node.array === name;
    if (node.kind !== 'call') return false;
    const letters = signatureOf(node.name, true)?.replace('?', '') ?? '';
    return node.args.some((arg, at) => letters[at] === 'a' && arg.kind === 'name' && arg.name === name);
  });
}
