/** Parses PromQL, with the error messages of Prometheus. @source promql/parser/{parse.go,generated_parser.y} of prometheus/prometheus */

import { checkDepth, depthLimit } from '../../../lib/engine/stack-overflow.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { memoByText } from '../../../lib/memo.ts';
import { checkTypes } from './check-types.ts';
import { labelRegex, labelRegexProblem } from './label-regex.ts';
import { SIGNATURES } from './signatures.ts';
import { type Binary, type Expr, type Matcher, type Matching, SETS } from './syntax.ts';
import { AGGREGATORS, describeToken, promDurationMs, queryError, type Token, tokensOf } from './tokens.ts';

const WITH_PARAMETER: ReadonlySet<string> = new Set(['bottomk', 'count_values', 'quantile', 'topk']);
const ABSENT_FUNCTIONS = /^(histogram_(avg|count|fraction|stddev|stdvar|sum)|a?(sin|cos|tan)h?|deg|rad)$/;
const PRECEDENCE: Readonly<Record<string, number>> = {
  or: 1,
  and: 2,
  unless: 2,
  '==': 3,
  '!=': 3,
  '<': 3,
  '<=': 3,
  '>': 3,
  '>=': 3,
  '+': 4,
  '-': 4,
  '*': 5,
  '/': 5,
  '%': 5,
  atan2: 5,
  '^': 7,
};
/** A sign has lower precedence than `^`. */
const SIGN = 6;

const MAX_DEPTH = 200;
const LEVELS = 'levels in a query';
const deeper = depthLimit(MAX_DEPTH, LEVELS);

/** Throws a QueryError. Cached, because rules are evaluated again and again. */
export const parseQuery = memoByText(500, (query: string): Expr => {
  const expr = new Parser(query).whole();
  checkDepth(expr, MAX_DEPTH, LEVELS);
  checkTypes(query, expr);
  return expr;
});

class Parser {
  readonly #query: string;
  readonly #tokens: readonly Token[];
  #next = 0;

  constructor(query: string) {
    this.#query = query;
    this.#tokens = tokensOf(query);
  }

  whole(): Expr {
    if (this.#peek().kind === 'end') throw queryError(this.#query, 0, 'no expression found in input');
    const expr = this.#expression(1);
    const { text, kind, at } = this.#peek();
    if (text === ')' && kind === 'operator') throw queryError(this.#query, at + 1, "unexpected right parenthesis ')'");
    if (kind !== 'end') this.#unexpected();
    return expr;
  }

  /** Throws at the end of the query, where an opened parenthesis is missed. */
  #unclosed(): never {
    throw queryError(this.#query, this.#query.length, 'unclosed left parenthesis');
  }

  #peek(): Token {
    return this.#tokens[this.#next]!;
  }

  #take(): Token {
    return this.#tokens[this.#next++]!;
  }

  #skips(text: string): boolean {
    const { kind } = this.#peek();
    if (kind === 'string' || this.#peek().text.toLowerCase() !== text) return false;
    this.#next++;
    return true;
  }

  #unexpected(context = '', expected = ''): never {
    const where = context === '' ? '' : ` in ${context}`;
    const hint = expected === '' ? '' : `, expected ${expected}`;
    throw queryError(this.#query, this.#peek().at, `unexpected ${describeToken(this.#peek())}${where}${hint}`);
  }

  #expression(atLeast: number): Expr {
    let left = deeper(() => this.#unary());
    for (;;) {
      const { at } = this.#peek();
      const op = this.#peek().text.toLowerCase();
      const precedence =
        this.#peek().kind === 'operator' || this.#peek().kind === 'keyword' ? (PRECEDENCE[op] ?? 0) : 0;
      if (precedence < atLeast || precedence === 0) return left;
      this.#next++;
      const isBool = this.#skips('bool');
      const matching = this.#matching();
      if (matching.many !== 'none' && SETS.has(op)) {
        throw queryError(this.#query, left.at, `no grouping allowed for ${goQuote(op)} operation`);
      }
      // `^` associates to the right, all others to the left.
      const right = deeper(() => this.#expression(op === '^' ? precedence : precedence + 1));
      left = { kind: 'binary', op, left, right, isBool, matching, at: left.at, operatorAt: at } satisfies Binary;
    }
  }

  #unary(): Expr {
    const { text, kind, at } = this.#peek();
    if (kind !== 'operator' || (text !== '-' && text !== '+')) return this.#postfixed(this.#primary());
    this.#next++;
    const expr = this.#expression(SIGN);
    if (text === '+') return expr;
    return expr.kind === 'number' ? { ...expr, value: -expr.value, at } : { kind: 'negative', expr, at };
  }

  #primary(): Expr {
    const { kind, text, at } = this.#peek();
    if (kind === 'number') {
      this.#next++;
      return { kind: 'number', value: numberOf(text), at };
    }
    if (kind === 'string') {
      this.#next++;
      return { kind: 'string', value: unquoted(text), at };
    }
    if (text === '(') return this.#inParentheses();
    if (text === '{') return this.#selector('', at);
    if (kind !== 'identifier' && kind !== 'metric identifier') this.#unexpected();
    this.#next++;
    const name = text.toLowerCase();
    const follows = this.#peek().text;
    if (AGGREGATORS.has(name) && (follows === '(' || follows === 'by' || follows === 'without'))
      return this.#aggregation(name, at);
    if (follows === '(' && kind === 'identifier') return this.#call(text, at);
    return this.#selector(text, at);
  }

  #inParentheses(): Expr {
    this.#next++;
    const expr = this.#expression(1);
    if (this.#peek().kind === 'end') this.#unclosed();
    if (!this.#skips(')')) this.#unexpected();
    return expr;
  }

  #arguments(): readonly Expr[] {
    this.#next++;
    const args: Expr[] = [];
    if (this.#skips(')')) return args;
    for (;;) {
      if (this.#peek().kind === 'end') this.#unclosed();
      args.push(this.#expression(1));
      if (this.#skips(')')) return args;
      if (this.#peek().kind === 'end') this.#unclosed();
      const comma = this.#peek().at;
      if (!this.#skips(',')) this.#unexpected();
      if (this.#peek().text === ')')
        throw queryError(this.#query, comma, 'trailing commas not allowed in function call args');
    }
  }

  #call(name: string, at: number): Expr {
    if (ABSENT_FUNCTIONS.test(name)) throw queryError(this.#query, at, `not simulated: the function ${name}`);
    if (!Object.hasOwn(SIGNATURES, name))
      throw queryError(this.#query, at, `unknown function with name ${goQuote(name)}`);
    return { kind: 'call', name, args: this.#arguments(), at };
  }

  #aggregation(op: string, at: number): Expr {
    const before = this.#grouping();
    if (this.#peek().text !== '(') this.#unexpected('aggregation');
    const args = this.#arguments();
    const { labels, isWithout } = before ?? this.#grouping() ?? { labels: [], isWithout: false };
    const count = WITH_PARAMETER.has(op) ? 2 : 1;
    if (args.length === 0) throw queryError(this.#query, at, 'no arguments for aggregate expression provided');
    if (args.length !== count) {
      const problem = `wrong number of arguments for aggregate expression provided, expected ${count}, got ${args.length}`;
      throw queryError(this.#query, at, problem);
    }
    return {
      kind: 'aggregation',
      op,
      param: count === 2 ? args[0] : undefined,
      expr: args.at(-1)!,
      labels,
      isWithout,
      at,
    };
  }

  #grouping(): { readonly labels: readonly string[]; readonly isWithout: boolean } | undefined {
    const isWithout = this.#skips('without');
    return isWithout || this.#skips('by') ? { labels: this.#labelNames(), isWithout } : undefined;
  }

  #labelNames(): readonly string[] {
    if (!this.#skips('(')) this.#unexpected('grouping opts', '"("');
    const names: string[] = [];
    while (!this.#skips(')')) {
      const { kind, text } = this.#peek();
      if (kind !== 'identifier' && kind !== 'keyword') this.#unexpected('grouping opts', 'label');
      names.push(text);
      this.#next++;
      if (!this.#skips(',') && this.#peek().text !== ')') this.#unexpected('grouping opts', '"," or ")"');
    }
    return names;
  }

  #matching(): Matching {
    const isOn = this.#skips('on');
    const labels = isOn || this.#skips('ignoring') ? this.#labelNames() : [];
    const many = this.#skips('group_left') ? 'left' : this.#skips('group_right') ? 'right' : 'none';
    const include = many !== 'none' && this.#peek().text === '(' ? this.#labelNames() : [];
    return { isOn, labels, many, include };
  }

  #selector(name: string, at: number): Expr {
    const matchers: Matcher[] = name === '' ? [] : [{ label: '__name__', op: '=', value: name }];
    if (this.#skips('{')) this.#matchers(matchers);
    const names = matchers.filter(({ label, op }) => label === '__name__' && op === '=');
    if (names.length > 1) {
      const alternatives = names.map(({ value }) => goQuote(value)).join(' or ');
      throw queryError(this.#query, at, `metric name must not be set twice: ${alternatives}`);
    }
    if (matchers.every(matchesNothing)) {
      throw queryError(this.#query, at, 'vector selector must contain at least one non-empty matcher');
    }
    return { kind: 'selector', matchers, offsetMs: 0, at };
  }

  #matchers(matchers: Matcher[]): void {
    while (!this.#skips('}')) {
      const label = this.#peek();
      if (label.kind === 'end') throw queryError(this.#query, label.at, 'unexpected end of input inside braces');
      if (label.kind !== 'identifier' && label.kind !== 'keyword' && label.kind !== 'string') {
        this.#unexpected('label matching', 'identifier or "}"');
      }
      this.#next++;
      const op = this.#peek().text;
      if (label.kind === 'string' && (op === ',' || op === '}')) {
        matchers.push({ label: '__name__', op: '=', value: unquoted(label.text) });
      } else {
        if (op !== '=' && op !== '!=' && op !== '=~' && op !== '!~')
          this.#unexpected('label matching', 'label matching operator');
        this.#next++;
        if (this.#peek().kind !== 'string') this.#unexpected('label matching', 'string');
        const value = unquoted(this.#take().text);
        const problem = op.includes('~') ? labelRegexProblem(value) : undefined;
        if (problem !== undefined) throw queryError(this.#query, label.at, problem);
        matchers.push({ label: label.kind === 'string' ? unquoted(label.text) : label.text, op, value });
      }
      if (!this.#skips(',') && this.#peek().text !== '}') this.#unexpected('label matching', '"," or "}"');
    }
  }

  /** Ranges, `offset` and `@` after an expression. */
  #postfixed(expr: Expr): Expr {
    if (this.#peek().text === '[') return this.#postfixed(this.#ranged(expr));
    if (this.#peek().kind === 'keyword' && this.#skips('offset')) {
      const sign = this.#skips('-') ? -1 : 1;
      const offsetMs = sign * this.#duration('offset');
      if (expr.kind === 'selector' || expr.kind === 'subquery') return this.#postfixed({ ...expr, offsetMs });
      const kinds = 'an instant vector selector or range vector selector or a subquery';
      throw queryError(this.#query, expr.at, `offset modifier must be preceded by ${kinds}`);
    }
    if (this.#peek().text === '@' && this.#peek().kind === 'operator') {
      this.#next++;
      if (this.#peek().kind !== 'number') this.#unexpected('@', 'timestamp');
      const atMs = Number(this.#take().text) * 1_000;
      if (expr.kind === 'selector' || expr.kind === 'subquery') return this.#postfixed({ ...expr, atMs });
      const kinds = 'an instant vector selector or range vector selector or a subquery';
      throw queryError(this.#query, expr.at, `@ modifier must be preceded by ${kinds}`);
    }
    return expr;
  }

  #ranged(expr: Expr): Expr {
    const { at } = this.#take();
    const rangeMs = this.#duration('subquery or range selector');
    if (this.#skips(':')) {
      const stepMs = this.#peek().text === ']' ? undefined : this.#duration('subquery selector');
      if (!this.#skips(']')) this.#unexpected('subquery selector', '"]"');
      return { kind: 'subquery', expr, rangeMs, stepMs, offsetMs: 0, at: expr.at };
    }
    if (!this.#skips(']')) this.#unexpected('subquery or range', '":" or "]"');
    if (expr.kind === 'selector' && expr.rangeMs === undefined) return { ...expr, rangeMs };
    throw queryError(this.#query, at, 'ranges only allowed for vector selectors');
  }

  #duration(context: string): number {
    const { kind, text } = this.#peek();
    if (kind !== 'duration' && kind !== 'number') this.#unexpected(context, 'number, duration, step(), or range()');
    this.#next++;
    return kind === 'number' ? numberOf(text) * 1_000 : (promDurationMs(text) ?? 0);
  }
}

function numberOf(text: string): number {
  const word = text.toLowerCase();
  return word === 'inf' ? Number.POSITIVE_INFINITY : word === 'nan' ? Number.NaN : Number(text);
}

function unquoted(text: string): string {
  const inner = text.slice(1, -1);
  if (text.startsWith('`')) return inner;
  return inner.replace(/\\(.)/g, (_, character: string) => ({ n: '\n', t: '\t', r: '\r' })[character] ?? character);
}

function matchesNothing({ op, value }: Matcher): boolean {
  if (op === '=') return value === '';
  if (op === '!=') return value !== '';
  return labelRegex(value).test('') === (op === '=~');
}
