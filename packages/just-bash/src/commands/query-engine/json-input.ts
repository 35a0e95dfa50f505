/** Reads a stream of JSON values, and reports bad input with jq's messages. */

import { utf8ByteLength } from "../../encoding.js";
import { formatNumber } from "./json-output.js";
import {
  fail,
  type JsonObject,
  NumberLiteral,
  QueryError,
  type Value,
} from "./values.js";

const WORD = /[^ \t\r\n"[\]{}:,]+/y;
const NUMBER = /^([-+]?)(?=\.?\d)(\d*)(?!\d)\.?(\d*)(?:e([-+]?\d+))?$/i;
const MOST_DEPTH = 1_000;

/** Keeps the digits of a number where printing its value would change them. */
export function parseNumber(text: string): Value | undefined {
  if (/^(0|-?[1-9]\d{0,14})$/.test(text)) return Number(text);
  if (/^nan$/i.test(text)) return Number.NaN;
  const found = NUMBER.exec(text);
  if (!found) return undefined;
  const [, sign, whole, fraction, power = "0"] = found;
  const digits = (whole + fraction).replace(/^0+(?=\d)/, "");
  const decimals = fraction.length - Number(power);
  const exponent = digits.length - 1 - decimals;
  const withPoint = (all: string, at: number) =>
    at < all.length ? `${all.slice(0, at)}.${all.slice(at)}` : all;
  const literal =
    (sign === "-" ? sign : "") +
    (decimals < 0 || exponent < -6
      ? `${withPoint(digits, 1)}E${exponent < 0 ? "" : "+"}${exponent}`
      : withPoint(
          digits.padStart(decimals + 1, "0"),
          Math.max(exponent, 0) + 1,
        ));
  return literal === formatNumber(Number(text)) && digits.length < 16
    ? Number(text)
    : new NumberLiteral(literal);
}

export class JsonReader {
  /** Line breaks before the current position. */
  private line = 0;
  private text = "";
  private at = 0;
  /** The open arrays and objects; above an object, the key that waits for its value. */
  private readonly stack: (Value[] | JsonObject | string)[] = [];
  /** The value that waits for a comma, a colon or a closing bracket. */
  private last: Value | undefined;

  /**
   * @param piece  whole lines, unless it is the last piece
   * @returns each complete value, with the number of lines that jq has read by then
   * @throws QueryError
   */
  *read(piece: string): Generator<[Value, number]> {
    const text = this.text.slice(this.at) + piece;
    const lastBreak = text.lastIndexOf("\n");
    this.text = text;
    this.at = 0;
    while (this.at < text.length) {
      const char = text[this.at];
      if (char === " " || char === "\n" || char === "\t" || char === "\r") {
        if (char === "\n") this.line++;
        this.at++;
        continue;
      }
      if (char === '"') {
        if (!this.readString()) return;
      } else if ("[]{}:,".includes(char)) this.readPunctuation(char);
      else this.readWord();
      if (this.stack.length === 0 && this.last !== undefined) {
        yield [this.last, this.line + (this.at <= lastBreak ? 1 : 0)];
        this.last = undefined;
      }
    }
  }

  /** @throws QueryError if the input ends inside a value */
  end(): void {
    const { length } = this.text;
    if (this.at < length) this.reject("Unfinished string", length + 1);
    if (this.stack.length > 0) this.reject("Unfinished JSON term", length + 1);
  }

  /** @param end  the position after the character that reveals the problem */
  private reject(problem: string, end = this.at): never {
    const read = this.text.slice(0, end);
    const line = this.line + read.slice(this.at).split("\n").length;
    const column = utf8ByteLength(read.slice(read.lastIndexOf("\n") + 1));
    const eof = end > this.text.length ? " at EOF" : "";
    return fail(`${problem}${eof} at line ${line}, column ${column}`);
  }

  private accept(value: Value, end: number): void {
    if (this.last !== undefined) {
      this.reject("Expected separator between values", end);
    }
    this.last = value;
  }

  /** @returns false if the string continues in the next piece */
  private readString(): boolean {
    const { text } = this;
    let end = this.at + 1;
    while (end < text.length && text[end] !== '"') {
      end += text[end] === "\\" ? 2 : 1;
    }
    if (end++ >= text.length) return false;
    const source = text.slice(this.at, end);
    let value: string;
    try {
      value = JSON.parse(source);
    } catch {
      this.reject(
        /[^ -\uffff]/.test(source)
          ? "Invalid string: control characters from U+0000 through U+001F must be escaped"
          : "Invalid escape",
        end,
      );
    }
    this.accept(value, end);
    this.at = end;
    return true;
  }

  private readWord(): void {
    WORD.lastIndex = this.at;
    const word = WORD.exec(this.text)?.[0] ?? "";
    const end = this.at + word.length + 1;
    const value = /^(true|false|null)$/.test(word)
      ? JSON.parse(word)
      : parseNumber(word);
    if (word[0] === "'") {
      this.reject(`Invalid string literal; expected ", but got '`, end);
    }
    if (value === undefined) {
      const kind = /^(t|f|nu)/.test(word) ? "literal" : "numeric literal";
      this.reject(`Invalid ${kind}`, end);
    }
    this.accept(value, end);
    this.at += word.length;
  }

  private readPunctuation(char: string): void {
    const { stack, last } = this;
    const top = stack.at(-1);
    this.at++;
    if (char === "[" || char === "{") {
      if (last !== undefined) this.reject("Expected separator between values");
      if (stack.length > MOST_DEPTH) {
        this.reject("Exceeds depth limit for parsing");
      }
      stack.push(char === "[" ? [] : new Map());
    } else if (char === ":") {
      if (last === undefined) this.reject("Expected string key before ':'");
      if (!(top instanceof Map)) this.reject("':' not as part of an object");
      if (typeof last !== "string") this.reject("Object keys must be strings");
      stack.push(last);
      this.last = undefined;
    } else if (char === ",") {
      if (last === undefined) this.reject("Expected value before ','");
      this.store(last);
    } else if (char === "]") {
      if (!Array.isArray(top)) this.reject("Unmatched ']'");
      if (last !== undefined) this.store(last);
      else if (top.length > 0) this.reject("Expected another array element");
      this.last = stack.pop();
    } else {
      if (top === undefined) this.reject("Unmatched '}'");
      if (last !== undefined && typeof top !== "string") {
        this.reject("Objects must consist of key:value pairs");
      }
      if (last !== undefined) this.store(last);
      else if (!(top instanceof Map)) this.reject("Unmatched '}'");
      else if (top.size > 0) this.reject("Expected another key-value pair");
      this.last = stack.pop();
    }
  }

  private store(value: Value): void {
    const top = this.stack.at(-1);
    if (Array.isArray(top)) top.push(value);
    else if (typeof top === "string") {
      this.stack.pop();
      (this.stack.at(-1) as JsonObject).set(top, value);
    } else this.reject("Objects must consist of key:value pairs");
    this.last = undefined;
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
    if (values.length === 0) fail("Expected JSON value");
    return values.length > 1 ? fail("Unexpected extra JSON values") : values[0];
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return fail(`${error.value} (while parsing '${text}')`);
  }
}
