/**
 * Parser for Go templates: from tokens to a syntax tree.
 * @source text/template/parse
 */

import { complete, descend, type Recursion } from '../engine/recursion.ts';
import { goQuote } from '../go-quote.ts';
import { parseFloat64, parseInteger, unquote } from './literals.ts';
import {
  type Branch,
  type Command,
  isEmpty,
  NESTING,
  type Node,
  type Operand,
  type Pipe,
  type Source,
  sourceText,
  type Template,
  type TemplateNode,
} from './nodes.ts';
import { type Token, type TokenKind, tokenName, tokensOf } from './tokens.ts';
import { Unsupported } from './values.ts';

export class TemplateSyntaxError extends Error {}

/**
 * All templates that a text defines: itself under its own name, and its `define`s and `block`s.
 * @throws TemplateSyntaxError with Go's message
 */
export function parseTemplate(source: Source, isFunction: (name: string) => boolean): Map<string, Template> {
  return complete(new Parser(source, isFunction).parse(), NESTING);
}

type End = 'end' | 'else';

/** Go's limit. */
const MAX_PARENTHESES = 10_000;

class Parser {
  private readonly source: Source;
  private readonly isFunction: (name: string) => boolean;
  private readonly tokens: readonly Token[];
  private readonly found = new Map<string, Template>();
  private next = 0;
  /** Line of the last token read, for error messages. */
  private line = 1;
  private actionLine = 0;
  private variables = ['$'];
  private rangeDepth = 0;
  private parentheses = 0;

  constructor(source: Source, isFunction: (name: string) => boolean) {
    this.source = source;
    this.isFunction = isFunction;
    this.tokens = tokensOf(source.text);
  }

  *parse(): Recursion<Map<string, Template>> {
    const nodes: Node[] = [];
    while (this.peek().kind !== 'end') {
      if (this.peek().kind === 'open' && this.isKeyword(this.tokenAfterOpen(), 'define')) {
        yield* this.definition();
        continue;
      }
      const node = yield* this.textOrAction();
      if (typeof node === 'string') this.fail(`unexpected {{${node}}}`);
      nodes.push(node);
    }
    this.define(this.source.name, nodes);
    return this.found;
  }

  private *definition(): Recursion<void> {
    this.take();
    this.take();
    const name = this.name(this.take(), 'define clause');
    this.expect('close', 'define clause');
    this.define(name, yield* descend(this.inner('define clause')));
  }

  /** Parses the body of a definition, where variables from outside are undefined. */
  private *inner(context: string): Recursion<Node[]> {
    const { variables, rangeDepth } = this;
    this.variables = ['$'];
    this.rangeDepth = 0;
    const [nodes, end] = yield* this.list();
    if (end !== 'end') this.fail(`unexpected {{${end}}} in ${context}`);
    this.variables = variables;
    this.rangeDepth = rangeDepth;
    return nodes;
  }

  private define(name: string, nodes: readonly Node[]): void {
    const template = { name, source: this.source, nodes };
    const known = this.found.get(name);
    if (known === undefined || isEmpty(known)) this.found.set(name, template);
    else if (!isEmpty(template)) this.fail(`template: multiple definition of template ${goQuote(name)}`);
  }

  private *list(): Recursion<[Node[], End]> {
    const nodes: Node[] = [];
    while (this.peek().kind !== 'end') {
      const node = yield* this.textOrAction();
      if (typeof node === 'string') return [nodes, node];
      nodes.push(node);
    }
    return this.fail('unexpected EOF');
  }

  private *textOrAction(): Recursion<Node | End> {
    const token = this.take();
    if (token.kind === 'text') return { kind: 'text', text: token.text };
    if (token.kind !== 'open') return this.unexpected(token, 'input');
    this.actionLine = token.line;
    const node = yield* this.action();
    this.actionLine = 0;
    return node;
  }

  private *action(): Recursion<Node | End> {
    const token = this.peek();
    if (token.kind !== 'keyword' || token.text === 'nil')
      return { kind: 'action', pipe: yield* this.pipe('command', 'close') };
    this.take();
    switch (token.text) {
      case 'if':
      case 'with':
      case 'range':
        return yield* descend(this.branch(token.text));
      case 'break':
      case 'continue':
        this.expect('close', `{{${token.text}}}`);
        if (this.rangeDepth === 0) this.fail(`{{${token.text}}} outside {{range}}`);
        return { kind: token.text };
      case 'end':
        this.expect('close', 'end');
        return 'end';
      case 'else':
        // For `else if` and `else with`, the caller parses the rest.
        if (!this.isKeyword(this.peek(), 'if') && !this.isKeyword(this.peek(), 'with')) this.expect('close', 'else');
        return 'else';
      case 'template':
      case 'block':
        return yield* this.template(token.text);
    }
    return this.unexpected(token, 'command');
  }

  private *branch(kind: Branch['kind']): Recursion<Branch> {
    const known = this.variables.length;
    const pipe = yield* this.pipe(kind, 'close');
    if (kind === 'range') this.rangeDepth++;
    const [body, end] = yield* this.list();
    if (kind === 'range') this.rangeDepth--;
    let otherwise: Node[] | undefined;
    if (end === 'else') {
      const chained = this.peek();
      if (chained.kind === 'keyword' && chained.text === kind && kind !== 'range') {
        this.take();
        otherwise = [yield* descend(this.branch(kind))];
      } else {
        const [nodes, last] = yield* this.list();
        if (last !== 'end') this.fail(`expected end; found {{${last}}}`);
        otherwise = nodes;
      }
    }
    this.variables.length = known;
    return { kind, pipe, body, otherwise };
  }

  private *template(word: 'template' | 'block'): Recursion<TemplateNode> {
    const token = this.take();
    const name = this.name(token, `${word} clause`);
    const isBare = word === 'template' && this.peek().kind === 'close';
    if (isBare) this.take();
    const pipe = isBare ? undefined : yield* this.pipe(`${word} clause`, 'close');
    if (word === 'block') this.define(name, yield* descend(this.inner('block clause')));
    return { kind: 'template', at: token.at, name, pipe };
  }

  private name(token: Token, context: string): string {
    return token.kind === 'string' ? this.string(token.text) : this.unexpected(token, context);
  }

  private *pipe(context: string, end: 'close' | ')'): Recursion<Pipe> {
    const { at } = this.peek();
    const names: string[] = [];
    const assigns = this.declarations(names, context);
    const commands: Command[] = [];
    for (;;) {
      const token = this.peek();
      if (token.kind === end || token.text === end) {
        this.take();
        break;
      }
      if (!this.startsOperand(token)) this.unexpected(this.take(), context);
      commands.push(yield* this.command());
    }
    if (commands.length === 0) this.fail(`missing value for ${context}`);
    commands.slice(1).forEach(({ args: [first] }, i) => {
      if (first !== undefined && ['literal', 'dot', 'nil'].includes(first.kind))
        this.fail(`non executable command in pipeline stage ${i + 2}`);
    });
    return { kind: 'pipe', at, names, assigns, commands };
  }

  /** Parses `$x :=`, `$x =`, and in a range `$i, $x :=`. @returns whether it assigns existing variables */
  private declarations(names: string[], context: string): boolean {
    while (this.peek().kind === 'variable') {
      const start = this.next;
      const { text } = this.take();
      const sign = this.peek();
      if (sign.kind !== 'sign' || ![':=', '=', ','].includes(sign.text)) {
        this.next = start;
        return false;
      }
      this.take();
      names.push(text);
      this.variables.push(text);
      if (sign.text !== ',') return sign.text === '=';
      if (context !== 'range' || names.length > 1) this.fail(`too many declarations in ${context}`);
      if (this.peek().kind !== 'variable') this.fail('range can only initialize variables');
    }
    return false;
  }

  private startsOperand({ kind, text }: Token): boolean {
    return (
      !['sign', 'keyword', 'close', 'end', 'error', 'text', 'open'].includes(kind) || text === '(' || text === 'nil'
    );
  }

  private *command(): Recursion<Command> {
    const { at } = this.peek();
    const args: Operand[] = [];
    for (;;) {
      if (this.startsOperand(this.peek())) args.push(yield* this.operand());
      const token = this.tokens[this.next];
      if (token?.kind === 'space') {
        this.next++;
        continue;
      }
      const next = this.peek();
      if (next.text === '|') this.take();
      else if (next.kind !== 'close' && next.text !== ')') this.unexpected(this.take(), 'operand');
      break;
    }
    if (args.length === 0) this.fail('empty command');
    return { kind: 'command', at, args };
  }

  private *operand(): Recursion<Operand> {
    const term = yield* this.term();
    const { at } = this.tokens[this.next] ?? { at: 0 };
    const fields: string[] = [];
    for (let token = this.tokens[this.next]; token?.kind === 'field'; token = this.tokens[this.next]) {
      fields.push(this.take().text.slice(1));
    }
    if (fields.length === 0) return term;
    if (term.kind === 'field' || term.kind === 'variable') return { ...term, at, fields: [...term.fields, ...fields] };
    if (term.kind === 'pipe' || term.kind === 'function') return { kind: 'chain', at, inner: term, fields };
    return this.fail(`unexpected . after term ${goQuote(sourceText(term))}`);
  }

  private *term(): Recursion<Operand> {
    const { kind, text, at } = this.take();
    switch (kind) {
      case 'word':
        if (text === 'true' || text === 'false') return { kind: 'literal', at, text, value: text === 'true' };
        if (!this.isFunction(text)) this.fail(`function ${goQuote(text)} not defined`);
        return { kind: 'function', at, name: text };
      case 'dot':
        return { kind: 'dot', at };
      case 'keyword':
        return { kind: 'nil', at };
      case 'variable':
        if (!this.variables.includes(text)) this.fail(`undefined variable ${goQuote(text)}`);
        return { kind: 'variable', at, name: text, fields: [] };
      case 'field':
        return { kind: 'field', at, fields: [text.slice(1)] };
      case 'string':
        return { kind: 'literal', at, text, value: this.string(text) };
      case 'number':
        return { kind: 'literal', at, text, value: text.startsWith("'") ? this.character(text) : this.number(text) };
    }
    if (++this.parentheses > MAX_PARENTHESES) this.fail('max expression depth exceeded');
    const pipe = yield* descend(this.pipe('parenthesized pipeline', ')'));
    this.parentheses--;
    return pipe;
  }

  private string(text: string): string {
    return unquote(text) ?? this.fail('invalid syntax');
  }

  private character(text: string): bigint {
    const [first, ...more] = this.string(text);
    if (first === undefined) this.fail('invalid syntax');
    if (more.length > 0) this.fail(`malformed character constant: ${text}`);
    return BigInt(first.codePointAt(0) ?? 0);
  }

  private number(text: string): number | bigint {
    if (text.endsWith('i')) throw new Unsupported('complex numbers in a template');
    const integer = parseInteger(text);
    if (integer !== undefined && integer >= -(2n ** 63n) && integer < 2n ** 64n) return integer;
    const float = parseFloat64(text) ?? this.fail(`illegal number syntax: ${goQuote(text)}`);
    return /[.ep]/i.test(text) ? float : this.fail(`integer overflow: ${goQuote(text)}`);
  }

  /** The next token that is not whitespace, without consuming it. */
  private peek(): Token {
    while (this.tokens[this.next]?.kind === 'space') this.next++;
    const token = this.tokens[this.next] ?? this.tokens.at(-1) ?? { kind: 'end', text: '', at: 0, line: 1 };
    this.line = token.line;
    return token;
  }

  private take(): Token {
    const token = this.peek();
    this.next++;
    return token;
  }

  private tokenAfterOpen(): Token | undefined {
    const rest = this.tokens.slice(this.next + 1, this.next + 3);
    return rest.find(({ kind }) => kind !== 'space');
  }

  private isKeyword(token: Token | undefined, text: string): boolean {
    return token?.kind === 'keyword' && token.text === text;
  }

  private expect(kind: TokenKind, context: string): void {
    const token = this.take();
    if (token.kind !== kind) this.unexpected(token, context);
  }

  private unexpected(token: Token, context: string): never {
    if (token.kind !== 'error') return this.fail(`unexpected ${tokenName(token)} in ${context}`);
    const started = ` in action started at ${this.source.name}:${this.actionLine}`;
    const isElsewhere = this.actionLine !== 0 && this.actionLine !== token.line;
    const extra = token.text.endsWith(' action') ? started.slice(' in action'.length) : started;
    return this.fail(`${token.text}${isElsewhere ? extra : ''}`);
  }

  private fail(message: string): never {
    throw new TemplateSyntaxError(`template: ${this.source.name}:${this.line}: ${message}`);
  }
}
