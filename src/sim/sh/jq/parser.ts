/** Parses a jq program, and checks that its functions, variables and labels are defined. */

import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';
import { parseJson, parseNumber } from './json-input.ts';
import { compileError, END, KEYWORD, matchAt, type Token, tokenAt } from './lexer.ts';
import type { Definition, JqNode, Pattern } from './syntax.ts';
import { Halt, NESTING, objectOf, QueryError, type Value } from './values.ts';

const IDENTITY: JqNode = { kind: 'identity' };
const STRING_TEXT = /(?:[^"\\]+|\\[^(])*/y;

/** From the loosest to the tightest. */
const LEVELS = [
  ['//'],
  ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='],
  ['or'],
  ['and'],
  ['==', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];

const literal = (value: Value): JqNode => ({ kind: 'literal', value });
const pipe = (left: JqNode, right: JqNode): JqNode => ({ kind: 'pipe', left, right });
const call = (name: string, ...args: JqNode[]): JqNode => ({
  kind: 'call',
  name: `${name}/${args.length}`,
  args,
});
const choose = (condition: JqNode, whenTrue: JqNode, whenFalse: JqNode): JqNode => ({
  kind: 'if',
  condition,
  whenTrue,
  whenFalse,
});

function binary(operator: string, left: JqNode, right: JqNode): JqNode {
  const truth = choose(right, literal(true), literal(false));
  if (operator === 'and') return choose(left, truth, literal(false));
  if (operator === 'or') return choose(left, literal(true), truth);
  if (operator === '|=' || !LEVELS[1]!.includes(operator)) {
    return call(operator, left, right);
  }
  // The right side of other assignments sees the whole input, not the part that changes
  const operand: JqNode = { kind: 'variable', name: 'operand' };
  const update = operator === '=' ? operand : call(operator.slice(0, -1), IDENTITY, operand);
  const body = call('|=', left, update);
  return { kind: 'bind', source: right, patterns: ['operand'], names: ['operand'], body };
}

export class Parser {
  /** The builtins that the program calls. */
  readonly builtinsUsed = new Set<string>();
  private token: Token;
  private readonly scope: string[] = [];
  /** Reported at the end, because a syntax error comes first. */
  private undefinedName?: [Token, string];

  private readonly source: string;
  private readonly isPredefined: (name: string) => boolean;

  constructor(source: string, isPredefined: (name: string) => boolean) {
    this.source = source;
    this.isPredefined = isPredefined;
    this.token = tokenAt(source, 0);
  }

  /** @throws Halt */
  parse(): JqNode {
    if (/^(import|include|module)$/.test(this.token.kind)) {
      throw new Halt("not simulated: jq's modules\n", 64);
    }
    const program = this.is(END) ? IDENTITY : complete(this.query(), NESTING);
    if (!this.is(END)) this.unexpected(`, expecting ${END}`);
    if (this.undefinedName) throw compileError(this.source, ...this.undefinedName);
    return program;
  }

  private is(kind: string): boolean {
    return this.token.kind === kind;
  }

  private take(): Token {
    const { token } = this;
    this.token = tokenAt(this.source, token.at + token.text.length);
    return token;
  }

  private accept(kind: string): Token | undefined {
    return this.is(kind) ? this.take() : undefined;
  }

  private expect(kind: string): Token {
    return this.accept(kind) ?? this.unexpected();
  }

  private unexpected(hint = ''): never {
    const { kind } = this.token;
    const name = kind.length === 1 ? `'${kind}'` : kind;
    const problem = `syntax error, unexpected ${name}${hint}`;
    throw compileError(this.source, this.token, problem);
  }

  private resolve(name: string, token: Token): string {
    if (this.scope.includes(name)) return name;
    if (this.isPredefined(name)) this.builtinsUsed.add(name);
    else this.undefinedName ??= [token, `${name} is not defined`];
    return name;
  }

  private *scoped<T>(names: string[], parse: Recursion<T>): Recursion<T> {
    const { length } = this.scope;
    this.scope.push(...names);
    const result = yield* descend(parse);
    this.scope.length = length;
    return result;
  }

  /** Yields before each item, which the caller then parses. */
  private *list(separator: string, end: string): Generator<void> {
    do yield;
    while (this.accept(separator));
    this.expect(end);
  }

  private *queryUntil(end: string): Recursion<JqNode> {
    const query = yield* descend(this.query());
    this.expect(end);
    return query;
  }

  private *query(): Recursion<JqNode> {
    const first = yield* this.clause();
    const parts = [first];
    while (this.accept(',')) parts.push(yield* this.clause());
    const left: JqNode = parts.length === 1 ? first : { kind: 'comma', parts };
    return this.accept('|') ? pipe(left, yield* descend(this.query())) : left;
  }

  /** An expression, or a construct that introduces names for the rest of the query. */
  private *clause(): Recursion<JqNode> {
    if (this.accept('def')) {
      const definition = yield* this.definition();
      const rest = this.is(END) ? IDENTITY : yield* this.scoped([definition.name], this.query());
      return { kind: 'define', definition, rest };
    }
    if (this.accept('label')) {
      const name = `$*label-${this.expect('BINDING').text.slice(1)}`;
      this.expect('|');
      const body = yield* this.scoped([name], this.query());
      return { kind: 'label', name, body };
    }
    const source = yield* this.expression();
    if (!this.accept('as')) return source;
    const names: string[] = [];
    const patterns: Pattern[] = [];
    for (const _ of this.list('?//', '|')) patterns.push(yield* descend(this.pattern(names)));
    const body = yield* this.scoped(names, this.query());
    return { kind: 'bind', source, patterns, names, body };
  }

  private *definition(): Recursion<Definition> {
    const word = this.expect('IDENT').text;
    const parameter = () => (this.accept('BINDING') ?? this.expect('IDENT')).text;
    const written = this.accept('(') ? Array.from(this.list(';', ')'), parameter) : [];
    this.expect(':');
    const name = `${word}/${written.length}`;
    const parameters = written.map((each) => `${each.replace('$', '')}/0`);
    const variables = written.filter((each) => each[0] === '$');
    const body = variables.reduceRight<JqNode>(
      (inner, variable) => ({
        kind: 'bind',
        source: call(variable.slice(1)),
        patterns: [variable],
        names: [variable],
        body: inner,
      }),
      yield* this.scoped([name, ...parameters, ...variables], this.queryUntil(';')),
    );
    return { name, parameters, body };
  }

  /** @param names  receives the variables of the pattern */
  private *pattern(names: string[]): Recursion<Pattern> {
    const parts: [JqNode, Pattern][] = [];
    if (this.accept('[')) {
      for (const _ of this.list(',', ']')) parts.push([literal(parts.length), yield* descend(this.pattern(names))]);
      return parts;
    }
    if (!this.accept('{')) {
      names.push(this.expect('BINDING').text);
      return names.at(-1)!;
    }
    for (const _ of this.list(',', '}')) {
      const isVariable = this.is('BINDING');
      const key = isVariable ? literal(this.token.text.slice(1)) : yield* this.key();
      if (isVariable) parts.push([key, yield* descend(this.pattern(names))]);
      if (this.accept(':')) parts.push([key, yield* descend(this.pattern(names))]);
      else if (!isVariable) this.unexpected(", expecting ':'");
    }
    return parts;
  }

  private *expression(level = 0): Recursion<JqNode> {
    if (level === LEVELS.length) return yield* descend(this.term());
    let left = yield* this.expression(level + 1);
    while (LEVELS[level]!.includes(this.token.kind)) {
      left = binary(this.take().kind, left, yield* this.expression(level + 1));
    }
    return left;
  }

  private *term(): Recursion<JqNode> {
    if (this.accept('-')) return pipe(yield* descend(this.term()), call('_negate'));
    let base = this.is('FIELD') ? IDENTITY : yield* this.primary();
    for (;;) {
      const field = this.accept('FIELD');
      const hasDot = !field && this.accept('.');
      let key: JqNode | undefined;
      if (field) key = literal(field.text.slice(1));
      else if (this.accept('[')) key = yield* this.subscript();
      else if (hasDot) key = yield* this.string();
      else if (this.acceptQuestionMark()) {
        base = { kind: 'try', body: base };
        continue;
      } else return base;
      base = {
        kind: 'index',
        base,
        key,
        isOptional: this.acceptQuestionMark(),
      };
    }
  }

  private acceptQuestionMark(): boolean {
    return this.accept('?') !== undefined;
  }

  private *subscript(): Recursion<JqNode | undefined> {
    if (this.accept(']')) return undefined;
    const start = this.is(':') ? literal(null) : yield* descend(this.query());
    if (this.accept(']')) return start;
    this.expect(':');
    const end = this.accept(']') ? literal(null) : yield* this.queryUntil(']');
    return {
      kind: 'object',
      entries: [
        [literal('start'), start],
        [literal('end'), end],
      ],
    };
  }

  private *primary(): Recursion<JqNode> {
    if (this.is('QQSTRING_START') || this.is('FORMAT')) return yield* this.string();
    const token = this.take();
    switch (token.kind) {
      case '.': {
        if (!this.is('QQSTRING_START')) return IDENTITY;
        const key = yield* this.string();
        const isOptional = this.acceptQuestionMark();
        return { kind: 'index', base: IDENTITY, key, isOptional };
      }
      case '..':
        return call('recurse');
      case 'LITERAL':
        return literal(parseNumber(token.text) ?? null);
      case 'BINDING':
        return this.variable(token);
      case 'IDENT': {
        if (/^(true|false|null)$/.test(token.text)) {
          return literal(JSON.parse(token.text));
        }
        const args: JqNode[] = [];
        if (this.accept('(')) for (const _ of this.list(';', ')')) args.push(yield* descend(this.query()));
        const name = this.resolve(`${token.text}/${args.length}`, token);
        return { kind: 'call', name, args };
      }
      case '(':
        return yield* this.queryUntil(')');
      case '[':
        return this.accept(']') ? literal([]) : { kind: 'array', body: yield* this.queryUntil(']') };
      case '{':
        return yield* this.object();
      case 'if':
        return yield* descend(this.conditional());
      case 'try':
        return {
          kind: 'try',
          body: yield* descend(this.term()),
          handler: this.accept('catch') && (yield* descend(this.term())),
        };
      case 'reduce':
      case 'foreach':
        return yield* this.loop(token.kind === 'foreach');
      case 'break': {
        const name = `$*label-${this.expect('BINDING').text.slice(1)}`;
        return { kind: 'break', name: this.resolve(name, token) };
      }
    }
    this.token = token;
    return this.unexpected();
  }

  private variable(token: Token): JqNode {
    if (token.text !== '$__loc__') {
      return { kind: 'variable', name: this.resolve(token.text, token) };
    }
    const line = this.source.slice(0, token.at).split('\n').length;
    return literal(objectOf({ file: '<top-level>', line }));
  }

  private *conditional(): Recursion<JqNode> {
    const condition = yield* this.queryUntil('then');
    const whenTrue = yield* descend(this.query());
    if (this.accept('elif')) return choose(condition, whenTrue, yield* descend(this.conditional()));
    const whenFalse = this.accept('else') ? yield* descend(this.query()) : IDENTITY;
    this.expect('end');
    return choose(condition, whenTrue, whenFalse);
  }

  private *loop(isForeach: boolean): Recursion<JqNode> {
    const source = yield* this.expression();
    this.expect('as');
    const names: string[] = [];
    const pattern = yield* descend(this.pattern(names));
    this.expect('(');
    const start = yield* this.queryUntil(';');
    const [update, extract] = yield* this.scoped(names, this.loopBody(isForeach));
    return { kind: 'loop', source, pattern, start, update, extract };
  }

  private *loopBody(isForeach: boolean): Recursion<[update: JqNode, extract: JqNode | undefined]> {
    const update = yield* descend(this.query());
    let extract: JqNode | undefined;
    if (isForeach) extract = this.accept(';') ? yield* descend(this.query()) : IDENTITY;
    this.expect(')');
    return [update, extract];
  }

  private *object(): Recursion<JqNode> {
    const entries: [JqNode, JqNode][] = [];
    while (!this.accept('}')) {
      const variable = this.accept('BINDING');
      const key = variable ? this.variable(variable) : yield* this.key();
      if (this.accept(':')) {
        let value = yield* this.expression();
        while (this.accept('|')) value = pipe(value, yield* this.expression());
        entries.push([key, value]);
      } else if (variable) entries.push([literal(variable.text.slice(1)), key]);
      else entries.push([key, { kind: 'index', base: IDENTITY, key, isOptional: false }]);
      if (!this.is('}') && !this.accept(',')) this.unexpected(", expecting '}'");
    }
    return { kind: 'object', entries };
  }

  private *key(): Recursion<JqNode> {
    if (this.accept('(')) return yield* this.queryUntil(')');
    return this.is('IDENT') || KEYWORD.test(this.token.kind) ? literal(this.take().text) : yield* this.string();
  }

  /** A string with its interpolations, a format such as `@csv`, or a format followed by a string. */
  private *string(): Recursion<JqNode> {
    const name = this.accept('FORMAT')?.text.slice(1);
    const format = call('format', literal(name ?? 'text'));
    if (!this.is('QQSTRING_START')) return name ? format : this.unexpected();
    let result: JqNode | undefined;
    for (;;) {
      // The current token is the opening quote, or the parenthesis that closes an interpolation
      const at = this.token.at + 1;
      const text = matchAt(STRING_TEXT, this.source, at);
      const part = literal(this.unescape({ kind: '', text, at }));
      result = result ? call('+', result, part) : part;
      const end = at + text.length;
      const isClosed = this.source[end] === '"';
      this.token = tokenAt(this.source, Math.min(end + (isClosed ? 1 : 2), this.source.length));
      if (isClosed) return result;
      result = call('+', result, pipe(yield* descend(this.query()), format));
      if (!this.is(')')) this.unexpected();
    }
  }

  private unescape(token: Token): string {
    return token.text.replace(/(?:\\u\w{0,4}|\\.)+/gs, (text, offset) => {
      try {
        return String(parseJson(`"${text}"`));
      } catch (error) {
        if (!(error instanceof QueryError)) throw error;
        const place = { kind: '', text, at: token.at + offset };
        throw compileError(this.source, place, String(error.value));
      }
    });
  }
}
