/** Lexer for Go templates. */

import { goQuote } from '../go-quote.ts';
import { Unsupported } from './values.ts';

export type TokenKind =
  | 'text'
  | 'open'
  | 'close'
  | 'space'
  | 'string'
  | 'variable'
  | 'field'
  | 'dot'
  | 'number'
  | 'word'
  | 'keyword'
  | 'sign'
  | 'end'
  | 'error';

export interface Token {
  readonly kind: TokenKind;
  readonly text: string;
  readonly at: number;
  readonly line: number;
}

const CLOSE = /[ \t\r\n]+-\}\}|\}\}/y;
const SPACES = /[ \t\r\n]+/y;
const KEYWORDS = ['block', 'break', 'continue', 'define', 'else', 'end', 'if', 'range', 'nil', 'template', 'with'];

/** All that Go reads as a number; the parser checks it. */
const NUMBER =
  /(?=[-+\d]|\.\d)[+-]?(?:0[xX][\da-fA-F_]*\.?[\da-fA-F_]*(?:[pP][+-]?[\d_]*)?|0[oO][0-7_]*|0[bB][01_]*|[\d_]*\.?[\d_]*(?:[eE][+-]?[\d_]*)?)i?/y;

/** Tokens inside an action, tried in this order. */
const PATTERNS: readonly (readonly [TokenKind, RegExp])[] = [
  ['space', SPACES],
  ['string', /"(?:[^"\\\n]|\\[^\n])*"|`[^`]*`/y],
  ['variable', /\$[\p{L}\p{Nd}_]*/uy],
  ['number', NUMBER],
  ['number', /'(?:[^'\\\n]|\\.)*'/y],
  ['field', /\.[\p{L}\p{Nd}_]+/uy],
  ['dot', /\./y],
  ['word', /[\p{L}\p{Nd}_]+/uy],
  ['sign', /:=|(?![:"'`])[!-~]/y],
];

/** The tokens of a text. After a syntax error, the last one is an `error` token. */
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let line = 1;
  const add = (kind: TokenKind, content: string) => {
    if (content !== '' || kind === 'end') tokens.push({ kind, text: content, at, line });
  };
  const skip = (length: number) => {
    for (let i = text.indexOf('\n', at); i !== -1 && i < at + length; i = text.indexOf('\n', i + 1)) line++;
    at += length;
  };
  const fail = (message: string) => {
    tokens.push({ kind: 'error', text: message, at, line });
    return tokens;
  };
  while (at < text.length) {
    const open = text.indexOf('{{', at);
    const plain = text.slice(at, open === -1 ? undefined : open);
    const isTrimmed = open !== -1 && /^-[ \t\r\n]/.test(text.slice(open + 2, open + 4));
    add('text', isTrimmed ? trimEnd(plain) : plain);
    skip(plain.length);
    if (open === -1) break;
    const marker = isTrimmed ? 2 : 0;
    if (text.startsWith('/*', at + 2 + marker)) {
      const end = text.indexOf('*/', at + 4 + marker);
      if (end === -1) return fail('unclosed comment');
      const close = /^(?:[ \t\r\n]-\}\}[ \t\r\n]*|\}\})/.exec(text.slice(end + 2));
      if (close === null) return fail('comment ends before closing delimiter');
      skip(end + 2 + close[0].length - at);
      continue;
    }
    add('open', '{{');
    skip(2 + marker);
    const problem = action();
    if (problem !== undefined) return fail(problem);
  }
  add('end', '');
  return tokens;

  /** Reads everything up to `}}`. */
  function action(): string | undefined {
    for (let depth = 0; ; ) {
      const close = matchAt(CLOSE, text, at);
      if (close !== undefined) {
        if (depth > 0) return 'unclosed left paren';
        add('close', '}}');
        skip(close.length);
        if (close !== '}}') skip(matchAt(SPACES, text, at)?.length ?? 0);
        return undefined;
      }
      const [kind, content] = nextToken(text, at) ?? [];
      if (kind === undefined || content === undefined) return lexErrorAt(text, at);
      if (content === '(') depth++;
      if (content === ')' && --depth < 0) return 'unexpected right paren';
      add(kind, content);
      skip(content.length);
      const next = text[at] ?? '';
      if (kind === 'number' && !content.startsWith("'") && /[\p{L}\p{Nd}_]/u.test(next))
        return `bad number syntax: ${goQuote(content + next)}`;
      if (kind === 'number' && !content.startsWith("'") && /[-+]/.test(next)) {
        const imaginary = matchAt(NUMBER, text, at) ?? '';
        if (imaginary.endsWith('i')) throw new Unsupported('complex numbers in a template');
        return `bad number syntax: ${goQuote(content + imaginary)}`;
      }
      if (NAMES.includes(kind) && !/^[ \t\r\n.,|:)(]?$/.test(next) && !text.startsWith('}}', at))
        return `bad character ${codePoint(text, at)}`;
    }
  }
}

const NAMES: readonly TokenKind[] = ['variable', 'field', 'dot', 'word', 'keyword'];

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

function nextToken(text: string, at: number): [TokenKind, string] | undefined {
  for (const [kind, pattern] of PATTERNS) {
    const content = matchAt(pattern, text, at);
    if (content !== undefined) return [kind === 'word' && KEYWORDS.includes(content) ? 'keyword' : kind, content];
  }
  return undefined;
}

function lexErrorAt(text: string, at: number): string {
  const character = text[at];
  if (character === undefined) return 'unclosed action';
  if (character === '"') return 'unterminated quoted string';
  if (character === '`') return 'unterminated raw quoted string';
  if (character === "'") return 'unterminated character constant';
  if (character === ':') return 'expected :=';
  return `unrecognized character in action: ${codePoint(text, at)}`;
}

/** Formats a character like Go's %#U. */
function codePoint(text: string, at: number): string {
  const code = text.codePointAt(at) ?? 0;
  return `U+${code.toString(16).toUpperCase().padStart(4, '0')} '${String.fromCodePoint(code)}'`;
}

const trimEnd = (text: string): string => text.replace(/(?<![ \t\r\n])[ \t\r\n]+$/, '');

/** Name of a token in error messages. */
export function tokenName({ kind, text }: Token): string {
  if (kind === 'end') return 'EOF';
  if (kind === 'keyword' || kind === 'dot') return `<${text}>`;
  return text.length > 10 ? `${goQuote(text.slice(0, 10))}...` : goQuote(text);
}
