/** Parser of awk programs, with a cache. */
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { deepFreeze } from '../../kernel/clone.ts';
import { ShellError } from '../shell/task.ts';
import { unescaped } from './escapes.ts';

export type Target =
  | { readonly k: 'name'; readonly name: string }
  | { readonly k: 'field'; readonly of: Expression }
  | { readonly k: 'item'; readonly name: string; readonly keys: readonly Expression[] };

export type Expression =
  | Target
  | { readonly k: 'number'; readonly value: number }
  | { readonly k: 'text'; readonly value: string }
  | { readonly k: 'regex'; readonly value: string }
  | { readonly k: 'assign'; readonly operator: string; readonly to: Target; readonly value: Expression }
  | { readonly k: 'step'; readonly by: 1 | -1; readonly isFirst: boolean; readonly to: Target }
  | { readonly k: 'choice'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly k: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly k: 'unary'; readonly operator: string; readonly of: Expression }
  | { readonly k: 'group'; readonly of: Expression }
  | { readonly k: 'in'; readonly keys: readonly Expression[]; readonly name: string }
  | { readonly k: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | {
      readonly k: 'getline';
      readonly to: Target | undefined;
      readonly file?: Expression;
      readonly command?: Expression;
    };

export type Statement =
  | { readonly k: 'expression'; readonly of: Expression }
  | {
      readonly k: 'print';
      readonly isFormatted: boolean;
      readonly args: readonly Expression[];
      readonly how: '' | '>' | '>>' | '|';
      readonly to: Expression | undefined;
    }
  | { readonly k: 'block'; readonly body: readonly Statement[] }
  | { readonly k: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  | {
      readonly k: 'while';
      readonly test: Expression;
      readonly body: Statement;
      readonly isDo: boolean;
      readonly step?: Statement | undefined;
    }
  | { readonly k: 'each'; readonly name: string; readonly array: string; readonly body: Statement }
  | { readonly k: 'delete'; readonly name: string; readonly keys: readonly Expression[] | undefined }
  | {
      readonly k: 'leave';
      readonly how: 'next' | 'nextfile' | 'exit' | 'return' | 'break' | 'continue';
      readonly value: Expression | undefined;
    };

export interface Rule {
  readonly when: 'BEGIN' | 'END' | 'record';
  readonly from: Expression | undefined;
  readonly to: Expression | undefined;
  readonly body: Statement | undefined;
}

export interface AwkFunction {
  readonly params: readonly string[];
  /** Parameters that are used as arrays. */
  readonly arrays: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly rules: readonly Rule[];
  readonly functions: Readonly<Record<string, AwkFunction>>;
}

interface Token {
  readonly k: 'number' | 'text' | 'regex' | 'name' | 'function' | 'symbol' | 'newline' | 'end';
  readonly value: string;
}

const known = new Map<string, AwkProgram>();

/** @throws ShellError */
export function parseAwk(text: string): AwkProgram {
  let program = known.get(text);
  if (program === undefined) {
    program = deepFreeze(parse(scan(text)));
    if (known.size > 200) known.clear();
    known.set(text, program);
  }
  return program;
}

/** A backslash is dropped before a letter without a special meaning, and together with a newline. */
export function unescapeText(text: string): string {
  return unescaped(text, { other: (letter) => (letter === '\n' ? '' : letter) });
}

const PATTERNS: readonly (readonly [Exclude<Token['k'], 'function' | 'end'>, RegExp])[] = [
  ['newline', /^\n/],
  ['number', /^(?:0x[\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/],
  ['text', /^"((?:[^"\\]|\\[\s\S])*)"/],
  ['regex', steadyRegex(/^\/((?:[^/\\[\n]|\\.|\[\^?\]?(?:[^\]\n])*\])*)\//)],
  ['name', /^[A-Za-z_]\w*/],
  ['symbol', /^(?:\*\*=|\*\*|&&|\|\||\+\+|--|[-+*/%^!<>=]=|>>|[{}()[\];,+\-*/%^!<>|?:~$=])/],
];

function scan(text: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length; ) {
    const rest = text.slice(at);
    const blank = /^(?:[ \t\r]|\\\r?\n|#[^\n]*)+/.exec(rest);
    if (blank !== null) {
      at += blank[0].length;
      continue;
    }
    const last = tokens.at(-1);
    // After a value, a slash is a division, not the start of a regular expression.
    const isDivided =
      last !== undefined &&
      (/^(number|text|regex|name)$/.test(last.k) || [')', ']', '$', '++', '--'].includes(last.value));
    const found = PATTERNS.find(([k, pattern]) => !(k === 'regex' && isDivided) && pattern.test(rest));
    if (found === undefined) throw new ShellError('cmd. line:1: Unexpected token');
    const [k, pattern] = found;
    const [whole, inner = ''] = pattern.exec(rest)!;
    at += whole.length;
    if (k === 'text') tokens.push({ k, value: unescapeText(inner) });
    else if (k === 'regex') tokens.push({ k, value: inner.replaceAll('\\/', '/') });
    else if (k === 'name' && text[at] === '(' && !KEYWORDS.has(whole)) tokens.push({ k: 'function', value: whole });
    else tokens.push({ k, value: k === 'symbol' ? whole.replace('**', '^') : whole });
  }
  tokens.push({ k: 'end', value: '' });
  return tokens;
}

const KEYWORDS: ReadonlySet<string> = new Set([
  'BEGIN', 'END', 'function', 'func', 'if', 'else', 'while', 'for', 'do', 'break', 'continue', 'next', 'nextfile', 'exit', 'return', 'delete', 'in',
  'getline', 'print', 'printf',
]); // biome-ignore format: a list of names reads best as running text

const COMPARISONS: ReadonlySet<string> = new Set(['<', '<=', '==', '!=', '>', '>=']);

function parse(tokens: readonly Token[]): AwkProgram {
  let at = 0;
  /** In `print a > b`, the sign is a redirection, not a comparison; in `for (x in y)`, `in` is not an operator. */
  let noGreater = false;
  let noIn = false;
  const peek = () => tokens[at]!;
  const is = (value: string) =>
    peek().value === value && (peek().k === 'symbol' || peek().k === 'name' || peek().k === 'function');
  const take = (value: string) => {
    if (!is(value)) return false;
    at++;
    return true;
  };
  const wrong = (): never => {
    throw new ShellError('cmd. line:1: Unexpected token');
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
    const left = choice();
    const operator = peek().value;
    if (peek().k === 'symbol' && /^(?:[-+*/%^]?=)$/.test(operator) && isTarget(left)) {
      at++;
      newlines();
      return { k: 'assign', operator: operator.slice(0, -1), to: left, value: expression() };
    }
    return left;
  }

  function choice(): Expression {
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
    while (!noIn && peek().k === 'name' && is('in')) {
      at++;
      left = { k: 'in', keys: [left], name: tokens[at++]!.value };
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

  function chain(operators: readonly string[], next: () => Expression): Expression {
    let left = next();
    while (peek().k === 'symbol' && operators.includes(peek().value))
      left = { k: 'binary', operator: tokens[at++]!.value, left, right: next() };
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
    if (take('++')) return { k: 'step', by: 1, isFirst: false, to: value };
    return take('--') ? { k: 'step', by: -1, isFirst: false, to: value } : value;
  }

  function optionalTarget(): Target | undefined {
    if (!is('$') && (peek().k !== 'name' || KEYWORDS.has(peek().value))) return undefined;
    const target = primary();
    return isTarget(target) ? target : wrong();
  }

  function primary(): Expression {
    const { k, value } = tokens[at++]!;
    switch (k) {
      case 'number':
        return { k: 'number', value: /^0[0-7]+$/.test(value) ? Number.parseInt(value, 8) : Number(value) };
      case 'text':
        return { k: 'text', value };
      case 'regex':
        return { k: 'regex', value };
      case 'function':
        expect('(');
        return inBrackets(() => ({ k: 'call', name: value, args: list(')') }));
      case 'name':
        if (value === 'getline') {
          const to = optionalTarget();
          if (take('<')) return { k: 'getline', to, file: primary() };
          return { k: 'getline', to };
        }
        if (KEYWORDS.has(value)) return wrong();
        if (take('[')) return inBrackets(() => ({ k: 'item', name: value, keys: list(']') }));
        return value === 'length' ? { k: 'call', name: 'length', args: [] } : { k: 'name', name: value };
      case 'symbol':
        if (value === '$') return { k: 'field', of: is('++') || is('--') ? stepped() : is('-') ? unary() : primary() };
        if (value === '(') {
          return inBrackets((): Expression => {
            const items = list(')');
            if (peek().k === 'name' && take('in')) return { k: 'in', keys: items, name: tokens[at++]!.value };
            return items.length === 1 ? { k: 'group', of: items[0]! } : { k: 'call', name: '(', args: items };
          });
        }
        return wrong();
      default:
        return wrong();
    }
  }

  function inBrackets<T>(read: () => T): T {
    const before = [noGreater, noIn] as const;
    [noGreater, noIn] = [false, false];
    const result = read();
    [noGreater, noIn] = before;
    return result;
  }

  function block(): Statement {
    expect('{');
    const body: Statement[] = [];
    for (ends(); !is('}'); ends()) body.push(statement());
    at++;
    return { k: 'block', body };
  }

  function body(): Statement {
    newlines();
    if (take(';')) return { k: 'block', body: [] };
    return statement();
  }

  function simple(): Statement {
    if (is('print') || is('printf')) {
      const isFormatted = tokens[at++]!.value === 'printf';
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
      return { k: 'print', isFormatted, args, how, to: how === '' ? undefined : choice() };
    }
    if (take('delete')) {
      const name = tokens[at++]!.value;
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
    const { value, k } = peek();
    if (k === 'name' && /^(next|nextfile|exit|return|break|continue)$/.test(value)) {
      at++;
      const result = (value === 'exit' || value === 'return') && startsValue() ? expression() : undefined;
      return { k: 'leave', how: value as 'next', value: result };
    }
    return simple();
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
      const name = tokens[at++]!.value;
      expect('(');
      const params = list(')').flatMap((param) => (param.k === 'name' ? [param.name] : wrong()));
      newlines();
      const inner = block();
      functions[name] = { params, arrays: params.filter((param) => isArrayIn(inner, param)), body: inner };
      continue;
    }
    if (is('BEGIN') || is('END')) {
      const when = tokens[at++]!.value as 'BEGIN';
      newlines();
      rules.push({ when, from: undefined, to: undefined, body: block() });
      continue;
    }
    const from = is('{') ? undefined : expression();
    let to: Expression | undefined;
    if (take(',')) {
      newlines();
      to = expression();
    }
    rules.push({ when: 'record', from, to, body: is('{') ? block() : undefined });
  }
  return { rules, functions };
}

function isTarget(value: Expression): value is Target {
  return value.k === 'name' || value.k === 'field' || value.k === 'item';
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
  if (k === 'call' && own === 'split' && args?.[1]?.k === 'name' && args[1].name === name) return true;
  return Object.values(node).some((part) => isArrayIn(part, name));
}
