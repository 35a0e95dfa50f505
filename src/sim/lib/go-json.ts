/**
 * Error messages of Go's JSON parser for malformed JSON.
 * @source encoding/json/scanner.go
 */
import { utf8Bytes } from './utf8.ts';

export interface JsonSyntaxError {
  readonly message: string;
  /** Bytes read, including the invalid one; 0 when the text ends too early. */
  readonly offset: number;
  /** Of the invalid character in the text. */
  readonly index: number;
  /** The end of Go's message: `after array element`. */
  readonly place: string;
}

/** Go's limit. */
const MAX_DEPTH = 10_000;

/** The error in the first JSON value of a text, or undefined. @param alone  nothing may follow the value */
export function jsonSyntaxError(text: string, alone = false, maxDepth = MAX_DEPTH): JsonSyntaxError | undefined {
  try {
    const end = readValue(text, maxDepth);
    if (alone && end < text.length) throw new ScanError(text, end, 'after top-level value');
    return undefined;
  } catch (error) {
    if (error instanceof ScanError)
      return { message: error.message, offset: error.offset, index: error.index, place: error.place };
    throw error;
  }
}

class ScanError extends Error {
  readonly offset: number;
  readonly index: number;
  readonly place: string;
  constructor(text: string, at: number, where: string) {
    const code = text.codePointAt(at);
    super(
      code === undefined
        ? 'unexpected end of JSON input'
        : `invalid character ${quoted(String.fromCodePoint(code))} ${where}`,
    );
    this.index = at;
    this.place = where;
    this.offset = code === undefined ? 0 : utf8Bytes(text.slice(0, at)).length + 1;
  }
}

function quoted(character: string): string {
  if (character === "'") return "'\\''";
  if (character === '"') return `'"'`;
  return `'${JSON.stringify(character).slice(1, -1)}'`;
}

function skipSpace(text: string, from: number): number {
  let at = from;
  while (' \t\r\n'.includes(text[at] ?? 'x')) at++;
  return at;
}

/** @returns the index after the first value and the spaces that follow it */
function readValue(text: string, maxDepth: number): number {
  /** The closing brackets that are due, the innermost last. */
  const open: string[] = [];
  for (let at = skipSpace(text, 0); ; ) {
    if (open.at(-1) === '}') at = readKey(text, at);
    if (text[at] === '{' || text[at] === '[') {
      if (open.push(text[at] === '{' ? '}' : ']') > maxDepth) throw new ScanError(text, at, 'exceeded max depth');
      at = skipSpace(text, at + 1);
      if (text[at] !== open.at(-1)) continue;
    } else at = skipSpace(text, readScalar(text, at));
    for (; open.length > 0 && text[at] === open.at(-1); open.pop()) at = skipSpace(text, at + 1);
    if (open.length === 0) return at;
    if (text[at] !== ',')
      throw new ScanError(text, at, open.at(-1) === '}' ? 'after object key:value pair' : 'after array element');
    at = skipSpace(text, at + 1);
  }
}

/** @returns the index of the key's value */
function readKey(text: string, from: number): number {
  if (text[from] !== '"') throw new ScanError(text, from, 'looking for beginning of object key string');
  const at = skipSpace(text, readString(text, from));
  if (text[at] !== ':') throw new ScanError(text, at, 'after object key');
  return skipSpace(text, at + 1);
}

function readScalar(text: string, at: number): number {
  const character = text[at] ?? '';
  if (character === '"') return readString(text, at);
  if (/[-\d]/.test(character)) return readNumber(text, at);
  for (const literal of ['true', 'false', 'null']) {
    if (character !== literal[0]) continue;
    for (let i = 1; i < literal.length; i++) {
      if (text[at + i] !== literal[i])
        throw new ScanError(text, at + i, `in literal ${literal} (expecting '${literal[i]}')`);
    }
    return at + literal.length;
  }
  throw new ScanError(text, at, 'looking for beginning of value');
}

function readString(text: string, from: number): number {
  for (let at = from + 1; ; at++) {
    const character = text[at] ?? '';
    if (character === '"') return at + 1;
    if (character === '' || character < ' ') throw new ScanError(text, at, 'in string literal');
    if (character !== '\\') continue;
    at++;
    if (text[at] === 'u') {
      for (let i = 0; i < 4; i++) {
        at++;
        if (!/[\da-fA-F]/.test(text[at] ?? '')) throw new ScanError(text, at, 'in \\u hexadecimal character escape');
      }
    } else if (!/["\\/bfnrt]/.test(text[at] ?? '')) throw new ScanError(text, at, 'in string escape code');
  }
}

function readNumber(text: string, from: number): number {
  let at = from;
  const digits = (where: string): void => {
    if (!/\d/.test(text[at] ?? '')) throw new ScanError(text, at, where);
    while (/\d/.test(text[at] ?? '')) at++;
  };
  if (text[at] === '-') at++;
  if (text[at] === '0') at++;
  else digits('in numeric literal');
  if (text[at] === '.') {
    at++;
    digits('after decimal point in numeric literal');
  }
  if (/[eE]/.test(text[at] ?? '')) {
    at++;
    if (/[-+]/.test(text[at] ?? '')) at++;
    digits('in exponent of numeric literal');
  }
  return at;
}
