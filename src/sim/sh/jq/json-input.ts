/** Reads a stream of JSON values, and reports bad input with jq's messages. */

import { byteLength } from '../../lib/bytes.ts';
import { checkLimit } from '../../lib/limit.ts';
import { formatNumber } from './json-output.ts';
import { fail, type JsonObject, QueryError, type Value } from './values.ts';

const WORD = /[^ \t\r\n"[\]{}:,]+/y;
const NUMBER = /^([-+]?)(?=\.?\d)(\d*)(?!\d)\.?(\d*)(?:e([-+]?\d+))?$/i;
const MAX_DEPTH = 1_000;

/** Keeps the digits of a number where printing its value would change them. */
export function parseNumber(text: string): Value | undefined {
  if (/^(0|-?[1-9]\d{0,14})$/.test(text)) return Number(text);
  if (/^nan$/i.test(text)) return Number.NaN;
  const found = NUMBER.exec(text);
  if (!found) return undefined;
  const [, sign, whole = '', fraction = '', power = '0'] = found;
  const digits = (whole + fraction).replace(/^0+(?=\d)/, '');
  const decimals = fraction.length - Number(power);
  const exponent = digits.length - 1 - decimals;
  const withPoint = (all: string, at: number) => (at < all.length ? `${all.slice(0, at)}.${all.slice(at)}` : all);
  const literal =
    (sign === '-' ? sign : '') +
    (decimals < 0 || exponent < -6
      ? `${withPoint(digits, 1)}E${exponent < 0 ? '' : '+'}${exponent}`
      : withPoint(digits.padStart(decimals + 1, '0'), Math.max(exponent, 0) + 1));
  return literal === formatNumber(Number(text)) && digits.length < 16 ? Number(text) : { text: literal };
}

/** The state of a `JsonReader` between two pieces. */
export interface JsonReaderState {
  /** Line breaks before the current position. */
  line: number;
  text: string;
  at: number;
  /** The open arrays and objects; above an object, the key that waits for its value. */
  readonly stack: (Value[] | JsonObject | string)[];
  /** The value that waits for a comma, a colon or a closing bracket. */
  last: Value | undefined;
}

export function newJsonReaderState(): JsonReaderState {
  return { line: 0, text: '', at: 0, stack: [], last: undefined };
}

export class JsonReader {
  private readonly state: JsonReaderState;

  constructor(state = newJsonReaderState()) {
    this.state = state;
  }

  /**
   * @param piece  whole lines, unless it is the last piece
   * @returns each complete value, with the number of lines that jq has read by then
   * @throws QueryError
   */
  *read(piece: string): Generator<[Value, number]> {
    const text = this.state.text.slice(this.state.at) + piece;
    const lastBreak = text.lastIndexOf('\n');
    this.state.text = text;
    this.state.at = 0;
    while (this.state.at < text.length) {
      const char = text[this.state.at]!;
      if (char === ' ' || char === '\n' || char === '\t' || char === '\r') {
        if (char === '\n') this.state.line++;
        this.state.at++;
        continue;
      }
      if (char === '"') {
        if (!this.readString()) return;
      } else if ('[]{}:,'.includes(char)) this.readPunctuation(char);
      else this.readWord();
      if (this.state.stack.length === 0 && this.state.last !== undefined) {
        yield [this.state.last, this.state.line + (this.state.at <= lastBreak ? 1 : 0)];
        this.state.last = undefined;
      }
    }
  }

  /** @throws QueryError if the input ends inside a value */
  end(): void {
    const { length } = this.state.text;
    if (this.state.at < length) this.reject('Unfinished string', length + 1);
    if (this.state.stack.length > 0) this.reject('Unfinished JSON term', length + 1);
  }

  /** @param end  the position after the character that reveals the problem */
  private reject(problem: string, end = this.state.at): never {
    const read = this.state.text.slice(0, end);
    const line = this.state.line + read.slice(this.state.at).split('\n').length;
    const column = byteLength(read.slice(read.lastIndexOf('\n') + 1));
    const eof = end > this.state.text.length ? ' at EOF' : '';
    return fail(`${problem}${eof} at line ${line}, column ${column}`);
  }

  private accept(value: Value, end: number): void {
    if (this.state.last !== undefined) {
      this.reject('Expected separator between values', end);
    }
    this.state.last = value;
  }

  /** @returns false if the string continues in the next piece */
  private readString(): boolean {
    const { text } = this.state;
    let end = this.state.at + 1;
    while (end < text.length && text[end] !== '"') {
      end += text[end] === '\\' ? 2 : 1;
    }
    if (end++ >= text.length) return false;
    const source = text.slice(this.state.at, end);
    let value: string;
    try {
      value = JSON.parse(source);
    } catch {
      this.reject(
        /[^ -\uffff]/.test(source)
          ? 'Invalid string: control characters from U+0000 through U+001F must be escaped'
          : 'Invalid escape',
        end,
      );
    }
    this.accept(value, end);
    this.state.at = end;
    return true;
  }

  private readWord(): void {
    WORD.lastIndex = this.state.at;
    const word = WORD.exec(this.state.text)?.[0] ?? '';
    const end = this.state.at + word.length + 1;
    const value = /^(true|false|null)$/.test(word) ? JSON.parse(word) : parseNumber(word);
    if (word[0] === "'") {
      this.reject(`Invalid string literal; expected ", but got '`, end);
    }
    if (value === undefined) {
      const kind = /^(t|f|nu)/.test(word) ? 'literal' : 'numeric literal';
      this.reject(`Invalid ${kind}`, end);
    }
    this.accept(value, end);
    this.state.at += word.length;
  }

  private readPunctuation(char: string): void {
    const { stack, last } = this.state;
    const top = stack.at(-1);
    this.state.at++;
    if (char === '[' || char === '{') {
      if (last !== undefined) this.reject('Expected separator between values');
      checkLimit(stack.length, MAX_DEPTH, 'levels of nesting in the input of jq');
      stack.push(char === '[' ? [] : new Map());
    } else if (char === ':') {
      if (last === undefined) this.reject("Expected string key before ':'");
      if (!(top instanceof Map)) this.reject("':' not as part of an object");
      if (typeof last !== 'string') this.reject('Object keys must be strings');
      stack.push(last);
      this.state.last = undefined;
    } else if (char === ',') {
      if (last === undefined) this.reject("Expected value before ','");
      this.store(last);
    } else if (char === ']') {
      if (!Array.isArray(top)) this.reject("Unmatched ']'");
      if (last !== undefined) this.store(last);
      else if (top.length > 0) this.reject('Expected another array element');
      this.state.last = stack.pop();
    } else {
      if (top === undefined) this.reject("Unmatched '}'");
      if (last !== undefined && typeof top !== 'string') {
        this.reject('Objects must consist of key:value pairs');
      }
      if (last !== undefined) this.store(last);
      else if (!(top instanceof Map)) this.reject("Unmatched '}'");
      else if (top.size > 0) this.reject('Expected another key-value pair');
      this.state.last = stack.pop();
    }
  }

  private store(value: Value): void {
    const top = this.state.stack.at(-1);
    if (Array.isArray(top)) top.push(value);
    else if (typeof top === 'string') {
      this.state.stack.pop();
      const object = this.state.stack.at(-1);
      if (object instanceof Map) object.set(top, value);
    } else this.reject('Objects must consist of key:value pairs');
    this.state.last = undefined;
  }
}

/** @throws QueryError */
export function parseJsonValues(text: string): Value[] {
  const reader = new JsonReader();
  const values = Array.from(reader.read(text), ([value]) => value);
  reader.end();
  return values;
}

/** @throws QueryError unless the text is exactly one value */
export function parseJson(text: string): Value {
  try {
    const values = parseJsonValues(text);
    if (values.length === 0) fail('Expected JSON value');
    return values.length > 1 ? fail('Unexpected extra JSON values') : values[0]!;
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return fail(`${error.value} (while parsing '${text}')`);
  }
}
