/**
 * client-go's JSONPath: the parser. Text outside braces is copied; inside are fields, indexes, slices, unions,
 * filters, wildcards, recursive descent, quoted text and range … end.
 * @source staging/src/k8s.io/client-go/util/jsonpath/parser.go
 */
import { joinedBytes, textOfByte } from '../../../lib/bytes.ts';

export type PathNode =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'list'; readonly nodes: readonly PathNode[] }
  | { readonly kind: 'field'; readonly name: string }
  | {
      readonly kind: 'slice';
      readonly start?: number;
      readonly end?: number;
      readonly step?: number;
      readonly single: boolean;
    }
  | { readonly kind: 'union'; readonly branches: readonly PathNode[] }
  | { readonly kind: 'filter'; readonly left: PathNode; readonly right: PathNode; readonly operator: string }
  | { readonly kind: 'wildcard' }
  | { readonly kind: 'recursive' }
  | { readonly kind: 'value'; readonly value: number | boolean | Float }
  | { readonly kind: 'identifier'; readonly name: string };

/** A number that is written with a point. Go does not compare `1.0` with an integer. */
export class Float {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

export class JsonPathError extends Error {}

/** `name`, `.name`, `{name}` and `{.name}` all mean `{.name}`; used by custom-columns, --sort-by and wait. */
export function relaxedPath(expression: string): string {
  if (expression === '') return expression;
  const match = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(expression);
  if (match === null) {
    throw new JsonPathError(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
    );
  }
  return `{.${match[1] ?? match[2] ?? ''}}`;
}

/** @throws JsonPathError with client-go's message */
export function parseJsonPath(template: string): readonly PathNode[] {
  return new Parser(template).parse();
}

class Parser {
  private readonly input: string;
  private pos = 0;

  constructor(input: string) {
    this.input = input;
  }

  parse(): PathNode[] {
    const root: PathNode[] = [];
    while (this.pos < this.input.length) {
      const open = this.input.indexOf('{', this.pos);
      const until = open === -1 ? this.input.length : open;
      if (until > this.pos) root.push({ kind: 'text', text: this.input.slice(this.pos, until) });
      this.pos = until;
      if (open === -1) break;
      this.pos++;
      root.push({ kind: 'list', nodes: this.action() });
    }
    return root;
  }

  private action(): PathNode[] {
    const nodes: PathNode[] = [];
    for (;;) {
      const rest = this.input.slice(this.pos);
      const [character] = rest;
      if (character === undefined || character === '\n' || character === '\r')
        throw new JsonPathError('unclosed action');
      if (character === '}') {
        this.pos++;
        return nodes;
      }
      if (rest.startsWith('[?(')) nodes.push(this.filter());
      else if (rest.startsWith('..')) this.recursive(nodes);
      else if (character === ' ' || character === '@' || character === '$') this.pos++;
      else if (character === '[') nodes.push(...this.brackets());
      else if (character === '"' || character === "'") nodes.push(this.quoted(character));
      else if (character === '.') {
        this.pos++;
        nodes.push(this.field());
      } else if (/[-+\d]/.test(character)) nodes.push(this.number());
      else if (/[\p{L}_]/u.test(character)) nodes.push(this.identifier());
      else throw new JsonPathError(`unrecognized character in action: ${unicodeName(character)}`);
    }
  }

  private recursive(nodes: PathNode[]): void {
    if (nodes.at(-1)?.kind === 'recursive') throw new JsonPathError('invalid multiple recursive descent');
    this.pos += 2;
    nodes.push({ kind: 'recursive' });
    if (/[\p{L}\d_]/u.test(this.input[this.pos] ?? '')) nodes.push(this.field());
  }

  private field(): PathNode {
    const start = this.pos;
    while (this.pos < this.input.length && !isTerminator(this.input[this.pos] ?? ''))
      this.pos += this.input[this.pos] === '\\' ? 2 : 1;
    const name = this.input.slice(start, this.pos);
    return name === '*' ? { kind: 'wildcard' } : { kind: 'field', name: name.replaceAll('\\', '') };
  }

  private identifier(): PathNode {
    const start = this.pos;
    while (this.pos < this.input.length && !isTerminator(this.input[this.pos] ?? '')) this.pos++;
    const word = this.input.slice(start, this.pos);
    if (word === 'true' || word === 'false') return { kind: 'value', value: word === 'true' };
    return { kind: 'identifier', name: word };
  }

  private number(): PathNode {
    const start = this.pos;
    this.pos++;
    while (/[\d.]/.test(this.input[this.pos] ?? '')) this.pos++;
    const written = this.input.slice(start, this.pos);
    const value = Number(written);
    if (Number.isNaN(value)) throw new JsonPathError(`cannot parse number ${written}`);
    return { kind: 'value', value: written.includes('.') || Math.abs(value) >= 2 ** 63 ? new Float(value) : value };
  }

  private quoted(quote: string): PathNode {
    const start = this.pos;
    this.pos++;
    for (;;) {
      const character = this.input[this.pos];
      if (character === undefined || character === '\n') throw new JsonPathError('unterminated quoted string');
      this.pos++;
      if (character === quote && this.input[this.pos - 2] !== '\\') break;
    }
    return { kind: 'text', text: unquote(this.input.slice(start, this.pos)) };
  }

  private brackets(): readonly PathNode[] {
    const close = this.input.indexOf(']', this.pos);
    const inside = close === -1 ? '' : this.input.slice(this.pos + 1, close);
    if (close === -1 || inside.includes('\n')) throw new JsonPathError('unterminated array');
    this.pos = close + 1;
    const parts = inside === '*' ? [':'] : inside.split(',');
    if (parts.length > 1) {
      const branches = parts.map((part) => parseAction(`[${trimSpaces(part)}]`));
      return [{ kind: 'union', branches }];
    }
    const [text = ''] = parts;
    const key = /^'([^']*)'$/.exec(text);
    if (key !== null) {
      const inner = parseAction(`.${key[1]}`);
      return inner.kind === 'list' ? inner.nodes : [inner];
    }
    return [sliceOf(text)];
  }

  private filter(): PathNode {
    this.pos += 3;
    const start = this.pos;
    let opened = '';
    let closed = false;
    for (;;) {
      const character = this.input[this.pos];
      if (character === undefined || character === '\n') throw new JsonPathError('unterminated filter');
      this.pos++;
      if (character === '"' || character === "'") {
        if (opened === '') opened = character;
        else if (character === opened && this.input[this.pos - 2] !== '\\') closed = true;
      } else if (character === ')' && (opened !== '') === closed) break;
    }
    const text = this.input.slice(start, this.pos - 1);
    if (this.input[this.pos] !== ']') throw new JsonPathError('unclosed array expect ]');
    this.pos++;
    const match = /^([^!<>=]+)([!<>=]+)(.+?)$/.exec(text);
    if (match === null) {
      return { kind: 'filter', left: parseAction(text), right: { kind: 'list', nodes: [] }, operator: 'exists' };
    }
    return {
      kind: 'filter',
      left: parseAction(match[1] ?? ''),
      right: parseAction(match[3] ?? ''),
      operator: match[2] ?? '',
    };
  }
}

function parseAction(text: string): PathNode {
  return new Parser(`{${text}}`).parse()[0] ?? { kind: 'list', nodes: [] };
}

function sliceOf(text: string): PathNode {
  const match = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/.exec(text);
  if (match === null) throw new JsonPathError(`invalid array index ${text}`);
  const [start, end, step] = [match[1], match[2]?.slice(1), match[3]?.slice(1)].map((part) => {
    if (part === undefined || part === '') return undefined;
    if (!(Math.abs(Number(part)) < 2 ** 63)) throw new JsonPathError(`array index ${part} is not a number`);
    return Number(part);
  });
  return {
    kind: 'slice',
    single: match[2] === undefined,
    ...(start === undefined ? {} : { start }),
    ...(end === undefined ? {} : { end }),
    ...(step === undefined ? {} : { step }),
  };
}

function isTerminator(character: string): boolean {
  return ' \t\r\n.,[]$@{}'.includes(character);
}

function trimSpaces(text: string): string {
  return /[^ ](?:.*[^ ])?/s.exec(text)?.[0] ?? '';
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f', v: '\v', a: '\x07' };

/** Go's escapes, in single or double quotes. */
function unquote(quoted: string): string {
  const escapes = /\\(u[\da-fA-F]{4}|U[\da-fA-F]{8}|x[\da-fA-F]{2}|[0-3][0-7]{2}|.)/gs;
  const text = quoted.slice(1, -1).replace(escapes, (_whole, code: string) => {
    const character = code === '\\' || code === quoted[0] ? code : escaped(code);
    if (character === undefined) throw new JsonPathError(`unquote string ${quoted} error invalid syntax`);
    return character;
  });
  return joinedBytes(text);
}

function escaped(code: string): string | undefined {
  if (code.length === 1) return ESCAPES[code];
  if (/^\d/.test(code)) return textOfByte(Number.parseInt(code, 8));
  const value = Number.parseInt(code.slice(1), 16);
  if (code[0] === 'x') return textOfByte(value);
  return value > 0x10ffff || (value >= 0xd800 && value <= 0xdfff) ? undefined : String.fromCodePoint(value);
}

/** Go's `%#U`. */
function unicodeName(character: string): string {
  const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  return /[\p{C}\p{Z}]/u.test(character) ? `U+${code}` : `U+${code} '${character}'`;
}
