/** Parser of awk programs. */
import { LimitError } from '../../../lib/limit.ts';
import {
  AwkError,
  type AwkFunction,
  type AwkProgram,
  type Expression,
  isTarget,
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
  const tokens = scan(text);
  let at = 0;
  /** In `print a > b`, the sign is a redirection, not a comparison. */
  let noGreater = false;
  const peek = () => tokens[at] ?? tokens.at(-1)!;
  const next = () => tokens[at++] ?? tokens.at(-1)!;
  const is = (value: string) =>
    peek().value === value && (peek().k === 'symbol' || peek().k === 'name' || peek().k === 'function');
  const take = (value: string) => {
    if (!is(value)) return false;
    at++;
    return true;
  };
  const wrong = (token = peek()): never => {
    throw syntaxError(/^(end|newline)$/.test(token.k) ? 'unexpected newline or end of string' : 'syntax error', token);
  };
  const expect = (value: string) => {
    if (!take(value)) wrong();
  };
  const newlines = () => {
    while (peek().k === 'newline') at++;
  };
  const ends = () => {
    while (peek().k === 'newline' || is(';')) at++;
  };
  const list = (end: string): Expression[] => {
    const items: Expression[] = [];
    newlines();
    while (!is(end)) {
      items.push(expression());
      newlines();
      if (!take(',')) break;
      newlines();
    }
    expect(end);
    return items;
  };

  function expression(): Expression {
    const test = either();
    if (!take('?')) return test;
    newlines();
    const yes = expression();
    newlines();
    expect(':');
    newlines();
    return { k: 'choice', test, yes, no: expression() };
  }

  function either(): Expression {
    let left = both();
    while (take('||')) {
      newlines();
      left = { k: 'binary', operator: '||', left, right: both() };
    }
    return left;
  }

  function both(): Expression {
    let left = membership();
    while (take('&&')) {
      newlines();
      left = { k: 'binary', operator: '&&', left, right: membership() };
    }
    return left;
  }

  function membership(): Expression {
    let left = matching();
    while (peek().k === 'name' && is('in')) {
      at++;
      left = { k: 'in', keys: [left], name: next().value };
    }
    return left;
  }

  function matching(): Expression {
    let left = comparison();
    while (is('~') || (is('!') && tokens[at + 1]?.value === '~')) {
      const isNot = take('!');
      at++;
      const match: Expression = { k: 'binary', operator: '~', left, right: comparison() };
      left = isNot ? { k: 'unary', operator: '!', of: match } : match;
    }
    return left;
  }

  function comparison(): Expression {
    const left = piped(joined());
    const operator = peek().value;
    if (peek().k !== 'symbol' || !COMPARISONS.has(operator) || (operator === '>' && noGreater)) return left;
    at++;
    return { k: 'binary', operator, left, right: joined() };
  }

  function piped(left: Expression): Expression {
    let result = left;
    while (is('|') && tokens[at + 1]?.value === 'getline') {
      at += 2;
      result = { k: 'getline', to: optionalTarget(), command: result };
    }
    return result;
  }

  function startsValue(): boolean {
    const { k, value } = peek();
    if (k === 'number' || k === 'text' || k === 'regex' || k === 'function') return true;
    if (k === 'name') return !KEYWORDS.has(value);
    return k === 'symbol' && ['$', '!', '(', '-', '+', '++', '--'].includes(value);
  }

  function joined(): Expression {
    let left = sum();
    while (startsValue() && !is('-') && !is('+') && !is('!')) left = { k: 'binary', operator: ' ', left, right: sum() };
    return left;
  }

  function chain(operators: readonly string[], operand: () => Expression): Expression {
    let left = operand();
    while (peek().k === 'symbol' && operators.includes(peek().value))
      left = { k: 'binary', operator: next().value, left, right: operand() };
    return left;
  }

  function sum(): Expression {
    return chain(['+', '-'], () => chain(['*', '/', '%'], unary));
  }

  function unary(): Expression {
    for (const operator of ['!', '-', '+']) if (take(operator)) return { k: 'unary', operator, of: unary() };
    return power();
  }

  function power(): Expression {
    let left = stepped();
    if (isGnu && take('^')) return { k: 'binary', operator: '^', left, right: unary() };
    // busybox evaluates powers from left to right.
    while (take('^')) left = { k: 'binary', operator: '^', left, right: is('-') || is('+') ? unary() : stepped() };
    return left;
  }

  function stepped(): Expression {
    for (const [sign, by] of [
      ['++', 1],
      ['--', -1],
    ] as const) {
      if (!take(sign)) continue;
      const to = primary();
      return isTarget(to) ? { k: 'step', by, isFirst: true, to } : wrong();
    }
    const value = primary();
    if (!isTarget(value)) return value;
    if (peek().k === 'symbol' && /^[-+*/%^]?=$/.test(peek().value)) {
      const operator = next().value.slice(0, -1);
      newlines();
      return { k: 'assign', operator, to: value, value: expression() };
    }
    if (take('++')) return { k: 'step', by: 1, isFirst: false, to: value };
    return take('--') ? { k: 'step', by: -1, isFirst: false, to: value } : value;
  }

  function optionalTarget(): Target | undefined {
    if (!is('$') && (peek().k !== 'name' || KEYWORDS.has(peek().value))) return undefined;
    const target = primary();
    return isTarget(target) ? target : wrong();
  }

  function primary(): Expression {
    const token = next();
    const { k, value } = token;
    switch (k) {
      case 'number':
        return { k: 'number', value: /^0[0-7]+$/.test(value) ? Number.parseInt(value, 8) : Number(value) };
      case 'text':
        return { k: 'text', value };
      case 'regex':
        return { k: 'regex', value };
      case 'function':
        return call(value);
      case 'name':
        if (value === 'getline') {
          const to = optionalTarget();
          if (take('<')) return { k: 'getline', to, file: primary() };
          return { k: 'getline', to };
        }
        if (KEYWORDS.has(value)) return wrong(token);
        if (is('(') && signatureOf(value, isGnu) !== undefined) return call(value);
        if (take('[')) {
          const keys = inBrackets(() => list(']'));
          if (isGnu && is('[')) throw new LimitError('arrays of arrays in awk');
          return { k: 'item', name: value, keys };
        }
        return value === 'length' ? { k: 'call', name: 'length', args: [] } : { k: 'name', name: value };
      case 'symbol':
        if (value === '$') return { k: 'field', of: is('++') || is('--') ? stepped() : is('-') ? unary() : primary() };
        if (value === '(') {
          return inBrackets((): Expression => {
            const items = list(')');
            if (peek().k === 'name' && take('in')) return { k: 'in', keys: items, name: next().value };
            return items.length === 1 ? { k: 'group', of: items[0]! } : { k: 'call', name: '(', args: items };
          });
        }
        return wrong(token);
      default:
        return wrong(token);
    }
  }

  function call(name: string): Expression {
    expect('(');
    const args = inBrackets(() => list(')'));
    const signature = signatureOf(name, isGnu) ?? '*';
    const most = signature.endsWith('*') || !isGnu ? args.length : signature.replace('?', '').length;
    if (args.length >= signature.replace(/[?*].*/, '').length && args.length <= most) return { k: 'call', name, args };
    const { line, column } = tokens[at - 1]!;
    throw new AwkError(
      `${args.length} is invalid as number of arguments for ${name}`,
      'Too few arguments',
      line,
      column,
    );
  }

  function inBrackets<T>(read: () => T): T {
    const before = noGreater;
    noGreater = false;
    const result = read();
    noGreater = before;
    return result;
  }

  function block(): Statement {
    expect('{');
    const body: Statement[] = [];
    const lines: number[] = [];
    for (ends(); !is('}'); ends()) {
      lines.push(peek().line);
      body.push(statement());
    }
    at++;
    return { k: 'block', body, lines };
  }

  function body(): Statement {
    newlines();
    if (take(';')) return { k: 'block', body: [] };
    return statement();
  }

  function simple(): Statement {
    if (is('print') || is('printf')) {
      const isFormatted = next().value === 'printf';
      noGreater = true;
      let args: readonly Expression[] = [];
      if (startsValue()) {
        const items = [expression()];
        while (take(',')) {
          newlines();
          items.push(expression());
        }
        const [first] = items;
        args = items.length === 1 && first?.k === 'call' && first.name === '(' ? first.args : items;
      }
      noGreater = false;
      const how = (['>>', '>', '|'] as const).find((sign) => take(sign)) ?? '';
      return { k: 'print', isFormatted, args, how, to: how === '' ? undefined : expression() };
    }
    if (take('delete')) {
      const name = next().value;
      return { k: 'delete', name, keys: take('[') ? list(']') : undefined };
    }
    return { k: 'expression', of: expression() };
  }

  function statement(): Statement {
    if (is('{')) return block();
    if (take('if')) {
      expect('(');
      const test = expression();
      expect(')');
      const yes = body();
      const before = at;
      ends();
      if (take('else')) return { k: 'if', test, yes, no: body() };
      at = before;
      return { k: 'if', test, yes, no: undefined };
    }
    if (take('while')) {
      expect('(');
      const test = expression();
      expect(')');
      return { k: 'while', test, body: body(), isDo: false };
    }
    if (take('do')) {
      const inner = body();
      ends();
      expect('while');
      expect('(');
      const test = expression();
      expect(')');
      return { k: 'while', test, body: inner, isDo: true };
    }
    if (take('for')) return loop();
    if (isGnu && is('switch')) throw new LimitError('switch in awk');
    const how = LEAVES.find(take);
    const value = (how === 'exit' || how === 'return') && startsValue() ? expression() : undefined;
    const result: Statement = how === undefined ? simple() : { k: 'leave', how, value };
    return !isGnu || peek().k === 'newline' || is(';') || is('}') ? result : wrong();
  }

  function loop(): Statement {
    expect('(');
    if (peek().k === 'name' && tokens[at + 1]?.value === 'in' && tokens[at + 3]?.value === ')') {
      const name = tokens[at]!.value;
      const array = tokens[at + 2]!.value;
      at += 4;
      return { k: 'each', name, array, body: body() };
    }
    const first = is(';') ? undefined : simple();
    expect(';');
    newlines();
    const test: Expression = is(';') ? { k: 'number', value: 1 } : expression();
    expect(';');
    newlines();
    const step = is(')') ? undefined : simple();
    expect(')');
    const whole: Statement = { k: 'while', test, body: body(), isDo: false, step };
    return { k: 'block', body: first === undefined ? [whole] : [first, whole] };
  }

  const rules: Rule[] = [];
  const functions: Record<string, AwkFunction> = {};
  for (ends(); peek().k !== 'end'; ends()) {
    if (take('function') || take('func')) {
      const name = next().value;
      expect('(');
      const params = list(')').flatMap((param) => (param.k === 'name' ? [param.name] : wrong()));
      newlines();
      const inner = block();
      functions[name] = { params, arrays: params.filter((param) => isArrayIn(inner, param)), body: inner };
      continue;
    }
    const { line } = peek();
    if (isGnu && (is('BEGINFILE') || is('ENDFILE'))) throw new LimitError(`${peek().value} in awk`);
    const when = (['BEGIN', 'END'] as const).find(take);
    if (when !== undefined) {
      newlines();
      rules.push({ line, when, from: undefined, to: undefined, body: block() });
      continue;
    }
    const from = is('{') ? undefined : expression();
    let to: Expression | undefined;
    if (take(',')) {
      newlines();
      to = expression();
    }
    rules.push({ line, when: 'record', from, to, body: is('{') ? block() : undefined });
  }
  return { rules, functions };
}

/** Whether the node uses the name as an array. */
function isArrayIn(node: unknown, name: string): boolean {
  if (typeof node !== 'object' || node === null) return false;
  const {
    k,
    name: own,
    array,
    args,
  } = node as { k?: string; name?: string; array?: string; args?: readonly Expression[] };
  if ((k === 'item' || k === 'in' || k === 'delete') && own === name) return true;
  if (k === 'each' && array === name) return true;
  const letters = (k === 'call' && signatureOf(own ?? '', true)?.replace('?', '')) || '';
  if (args?.some((arg, at) => letters[at] === 'a' && arg.k === 'name' && arg.name === name)) return true;
  return Object.values(node).some((part) => isArrayIn(part, name));
}
