/**
 * A position in a YAML text, advanced character by character like Go's YAML scanner.
 * @source vendor/go.yaml.in/yaml/v2/scannerc.go
 */
import { steadyRegex } from '../regex/steady-regex.ts';

/** A syntax error with its line number; line 0 is not printed. */
export class YamlError extends Error {
  /** go-yaml v3 names the line where the token or collection began. */
  readonly messageOfV3: string;

  constructor(problem: string, line: number, startLine = 0) {
    super(line > 0 ? `line ${line}: ${problem}` : problem);
    this.messageOfV3 = startLine > 0 ? `line ${startLine}: ${problem}` : this.message;
  }
}

export interface YamlPosition {
  readonly line: number;
  readonly column: number;
  readonly index: number;
}

export class YamlCursor implements YamlPosition {
  protected readonly text: string;
  index = 0;
  line = 0;
  column = 0;
  /** Where the current token began. */
  protected tokenLine = 0;

  constructor(text: string) {
    this.text = text;
  }

  protected at(offset = 0): string {
    return this.text[this.index + offset] ?? '';
  }

  protected skip(count = 1): void {
    for (let i = 0; i < count; i++) {
      if (isBreak(this.at())) {
        if (this.at() === '\r' && this.at(1) === '\n') this.index++;
        this.line++;
        this.column = 0;
      } else this.column++;
      this.index++;
    }
  }

  protected skipWhile(matches: (character: string) => boolean): string {
    const from = this.index;
    while (this.at() !== '' && matches(this.at())) this.skip();
    return this.text.slice(from, this.index);
  }

  protected complaint(problem: string, startLine = this.tokenLine): YamlError {
    return new YamlError(problem, this.line === 0 ? 0 : this.line + 1, startLine === 0 ? 0 : startLine + 1);
  }

  protected atDocumentMark(): boolean {
    if (this.column !== 0) return false;
    const mark = this.text.slice(this.index, this.index + 3);
    return (mark === '---' || mark === '...') && isBlankOrEnd(this.at(3));
  }

  protected scanQuoted(quote: string): string {
    this.skip();
    const from = this.index;
    for (;;) {
      if (this.atDocumentMark()) throw this.complaint('found unexpected document indicator');
      if (this.at() === '') throw this.complaint('found unexpected end of stream');
      if (this.at() === quote) {
        if (quote === '"' || this.at(1) !== "'") break;
        this.skip(2);
      } else if (quote === '"' && this.at() === '\\') this.skipEscape();
      else this.skip();
    }
    const written = this.text.slice(from, this.index);
    this.skip();
    return quote === '"' ? unescaped(written) : folded(written).replaceAll("''", "'");
  }

  private skipEscape(): void {
    const code = this.at(1);
    const digits = { x: 2, u: 4, U: 8 }[code] ?? 0;
    if (digits === 0 && !isBreak(code) && !'0abt\tnvfre "\'\\N_LP'.includes(code || '?')) {
      throw this.complaint('found unknown escape character');
    }
    this.skip(2);
    if (digits === 0) return;
    const hex = this.text.slice(this.index, this.index + digits);
    if (!/^[\da-fA-F]*$/.test(hex) || hex.length < digits) {
      throw this.complaint('did not find expected hexdecimal number');
    }
    const value = Number.parseInt(hex, 16);
    if ((value >= 0xd800 && value <= 0xdfff) || value > 0x10ffff) {
      throw this.complaint('found invalid Unicode character escape code');
    }
    this.skip(digits);
  }
}

export const isBlank = (character: string): boolean => character === ' ' || character === '\t';
export const isBreak = (character: string): boolean =>
  character === '\n' ||
  character === '\r' ||
  character === '\u0085' ||
  character === '\u2028' ||
  character === '\u2029';
export const isBlankOrEnd = (character: string): boolean =>
  character === '' || isBlank(character) || isBreak(character);
export const isWordCharacter = (character: string): boolean => /[\w-]/.test(character);

const LINE_BREAKS = steadyRegex(/[ \t]*\n((?:[ \t]*\n)*)[ \t]*/g);

/** Folds the line breaks of a scalar: a single one becomes a space, and each empty line a line break. */
export function folded(written: string): string {
  if (!written.includes('\n')) return written;
  return written.replace(LINE_BREAKS, (_all, more: string) => breaks(more) || ' ');
}

const breaks = (text: string): string => text.replace(/[^\n]/g, '');

const escapes: Readonly<Record<string, string>> = {
  '0': '\0',
  a: '\x07',
  b: '\b',
  t: '\t',
  n: '\n',
  v: '\v',
  f: '\f',
  r: '\r',
  e: '\x1B',
  N: '\u0085',
  _: '\u00A0',
  L: '\u2028',
  P: '\u2029',
};

const ESCAPE_OR_BREAKS = steadyRegex(
  /\\\n((?:[ \t]*\n)*)[ \t]*|\\(?:x(..)|u(.{4})|U(.{8})|([\s\S]))|[ \t]*\n((?:[ \t]*\n)*)[ \t]*/g,
);

function unescaped(written: string): string {
  return written.replace(
    ESCAPE_OR_BREAKS,
    (_all, joined?: string, x?: string, u?: string, long?: string, one?: string, more?: string) => {
      const code = x ?? u ?? long;
      if (code !== undefined) return String.fromCodePoint(Number.parseInt(code, 16));
      if (one !== undefined) return escapes[one] ?? one;
      return joined === undefined ? breaks(more ?? '') || ' ' : breaks(joined);
    },
  );
}
