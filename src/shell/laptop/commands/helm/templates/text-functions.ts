/**
 * Template functions for text.
 * @source github.com/Masterminds/sprig strings.go, regex.go, url.go
 */

import { bytesToBase64 } from '../../../../../sim/lib/base64.ts';
import { byteLength, bytesOf, sliceBytes } from '../../../../../sim/lib/bytes.ts';
import { errorMessage } from '../../../../../sim/lib/engine/error-message.ts';
import { compareText } from '../../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../../sim/lib/go-quote.ts';
import { checkedLength } from '../../../../../sim/lib/go-template/budget.ts';
import { sprint } from '../../../../../sim/lib/go-template/format.ts';
import { functionsOf, type Row } from '../../../../../sim/lib/go-template/function-table.ts';
import { base64Decoded, toLower, toTitle, toUpper } from '../../../../../sim/lib/go-template/strings.ts';
import {
  GoBytes,
  itemsOf,
  kindOf,
  nilIfEmpty,
  stringList,
  stringMap,
  typeOf,
  Unsupported,
} from '../../../../../sim/lib/go-template/values.ts';
import { LimitError } from '../../../../../sim/lib/limit.ts';
import { goRegex, matchesGoRegex } from '../../../../../sim/lib/regex/go-regex.ts';
import { quoteRegex } from '../../../../../sim/lib/regex/quote.ts';

const isPresent = (value: unknown): boolean => value !== null && value !== undefined;
export const textOf = (value: unknown): string => (value instanceof GoBytes ? value.text : sprint([value]));

/** Go's `Sprint` of each item; a single value is treated as a list of one. */
function textsOf(value: unknown): string[] {
  if (!isPresent(value)) return [];
  return kindOf(value) === 'slice' ? itemsOf(value).filter(isPresent).map(textOf) : [textOf(value)];
}

function repeated(count: bigint, text: string): string {
  if (count < 0n) throw new Error('strings: negative Repeat count');
  checkedLength(Number(count) * text.length);
  return text.repeat(Number(count));
}

const indented = (spaces: bigint, text: string): string => {
  checkedLength(Number(spaces) * text.split('\n').length);
  const pad = repeated(spaces, ' ');
  return pad + text.replaceAll('\n', `\n${pad}`);
};

/** Go counts bytes, so it may cut a character. */
function truncated(count: bigint, text: string): string {
  return count < 0n
    ? sliceBytes(text, Math.max(0, byteLength(text) + Number(count)))
    : sliceBytes(text, 0, Number(count));
}

function substring(start: bigint, end: bigint, text: string): string {
  const size = BigInt(byteLength(text));
  const outOfRange = (bounds: string) => new Error(`runtime error: slice bounds out of range ${bounds}`);
  if (start < 0n && end < 0n) throw outOfRange(`[:${end}]`);
  if (start < 0n && end > size) throw outOfRange(`[:${end}] with length ${size}`);
  const to = end < 0n || end > size ? size : end;
  if (start > to) throw outOfRange(`[${start}:${to}]`);
  return sliceBytes(text, Math.max(0, Number(start)), Number(to));
}

function trimmed(text: string, isCut: (character: string) => boolean): string {
  const characters = [...text];
  const isKept = (character: string) => !isCut(character);
  return characters.slice(Math.max(0, characters.findIndex(isKept)), characters.findLastIndex(isKept) + 1).join('');
}

const isSpace = (character: string): boolean => /\p{White_Space}/u.test(character);
const trimAll: Row = ['ss', (characters: string, text: string) => trimmed(text, (one) => characters.includes(one))];

/** Some functions read each byte as a character, which garbles all but ASCII. */
const asLatin1 = (text: string): string => Array.from(bytesOf(text), (byte) => String.fromCharCode(byte)).join('');

/** Digits belong to the word before them, unless small letters follow: `v1Beta1`, `http2xx`. */
const WORD = /(?:[A-Z]+(?![a-z])|[A-Z]?[a-z]+)(?:\d+(?![a-z\d]))?|\d[a-z\d]*/g;

function separated(connector: string, text: string): string {
  if (/[^\w\s!"#%&'()*,./:;?@[\\\]{}-]/.test(text))
    throw new Unsupported('snakecase and kebabcase of symbols and of letters beyond ASCII');
  return text
    .replace(/[\s_-]/g, connector)
    .replace(WORD, (word, at: number) => (/[a-z\d]/i.test(text.charAt(at - 1)) ? connector : '') + word.toLowerCase());
}

/** One separator between two words disappears. */
const camelCased = (text: string): string =>
  text.replace(/[\s_-]+|[^\s_-]+/g, (part, at: number) => {
    if (!/^[\s_-]/.test(part)) return part.replace(/^\p{Lu}+/u, toLower).replace(/^./u, toUpper);
    return at === 0 || at + part.length === text.length ? part : part.slice(0, -1);
  });

/** sprig sorts a list of strings in place. */
function sorted(list: unknown): unknown {
  if (Array.isArray(list) && typeOf(list) === '[]string') return list.sort(compareText);
  return stringList(kindOf(list) === 'slice' ? textsOf(list).sort(compareText) : [textOf(list)]);
}

function decoded(text: string): string {
  try {
    return base64Decoded(text);
  } catch (error) {
    return errorMessage(error);
  }
}

function split(separator: string, text: string, limit = -1): string[] {
  const parts = separator === '' ? [...text] : text.split(separator);
  if (limit <= 0 || parts.length <= limit) return limit === 0 ? [] : parts;
  return [...parts.slice(0, limit - 1), parts.slice(limit - 1).join(separator)];
}

const numbered = (parts: readonly string[]): Record<string, string> =>
  stringMap(Object.fromEntries(parts.map((part, i) => [`_${i}`, part])));

function pathClean(path: string): string {
  const isAbsolute = path.startsWith('/');
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '' && part !== '.' && !(part === '..' && isAbsolute)) parts.push(part);
  }
  return (isAbsolute ? '/' : '') + parts.join('/') || '.';
}

/** Each also exists as `osBase` and so on, which is the same on Linux. */
const paths: Readonly<Record<string, Row>> = {
  base: ['s', (path: string) => path.replace(/\/+$/, '').replace(/^.*\//, '') || (path === '' ? '.' : '/')],
  dir: ['s', (path: string) => pathClean(path.slice(0, path.lastIndexOf('/') + 1))],
  clean: ['s', pathClean],
  ext: ['s', (path: string) => /\.[^./]*$/.exec(path)?.[0] ?? ''],
  isAbs: ['s', (path: string) => path.startsWith('/')],
};

const regexes = {
  RegexMatch: ['ss', (source: string, text: string) => goRegex(source).test(text)],
  RegexFind: ['ss', (source: string, text: string) => goRegex(source).find(text)?.groups[0] ?? ''],
  RegexFindAll: [
    'ssi',
    (source: string, text: string, most: bigint) =>
      nilIfEmpty(
        stringList(
          goRegex(source)
            .findAll(text, Number(most))
            .map(({ groups }) => groups[0] ?? ''),
        ),
      ),
  ],
  RegexReplaceAll: ['sss', (source: string, text: string, by: string) => goRegex(source).replaceAll(text, by)],
  RegexReplaceAllLiteral: [
    'sss',
    (source: string, text: string, by: string) => goRegex(source).replaceAll(text, () => by),
  ],
  RegexSplit: [
    'ssi',
    (source: string, text: string, most: bigint) => nilIfEmpty(stringList(goRegex(source).split(text, Number(most)))),
  ],
} as const;

const stringified: Row = ['a', textOf];

/** Without `must`, an invalid regular expression panics, and Go prints the message twice. */
function panicking([takes, run]: Row): Row {
  return [
    takes,
    (...args) => {
      try {
        return run(...args);
      } catch (error) {
        if (error instanceof LimitError) throw error;
        throw new Error(`regexp: Compile(\`${String(args[0])}\`): ${errorMessage(error)}`);
      }
    },
  ];
}

export const textFunctions = functionsOf({
  ...Object.fromEntries(
    Object.entries(regexes).flatMap(([name, row]) => [
      [`must${name}`, row],
      [`r${name.slice(1)}`, panicking(row)],
    ]),
  ),
  regexMatch: ['ss', matchesGoRegex],
  regexQuoteMeta: ['s', quoteRegex],
  trunc: ['is', truncated],
  hello: ['', () => 'Hello!'],
  trim: ['s', (text: string) => trimmed(text, isSpace)],
  upper: ['s', toUpper],
  lower: ['s', toLower],
  title: ['s', toTitle],
  untitle: ['s', (text: string) => text.replace(/(?<!\S)\p{L}/gu, toLower)],
  substr: ['iis', substring],
  repeat: ['is', repeated],
  trimAll,
  trimall: trimAll,
  trimSuffix: [
    'ss',
    (end: string, text: string) => (text.endsWith(end) ? text.slice(0, text.length - end.length) : text),
  ],
  trimPrefix: ['ss', (start: string, text: string) => (text.startsWith(start) ? text.slice(start.length) : text)],
  nospace: ['s', (text: string) => (isSpace(asLatin1(text)) ? asLatin1(text).replace(/\p{White_Space}/gu, '') : text)],
  initials: [
    's',
    (text: string) =>
      asLatin1(text)
        .split(/\p{White_Space}/u)
        .map((word) => word.charAt(0))
        .join(''),
  ],
  swapcase: [
    's',
    (text: string) => text.replace(/\p{L}/gu, (one) => (/\p{Ll}/u.test(one) ? toUpper(one) : toLower(one))),
  ],
  snakecase: ['s', (text: string) => separated('_', text)],
  kebabcase: ['s', (text: string) => separated('-', text)],
  camelcase: ['s', camelCased],
  abbrev: [
    'is',
    (width: bigint, text: string) =>
      width < 4n || byteLength(text) <= width ? text : `${truncated(width - 3n, text)}...`,
  ],
  contains: ['ss', (part: string, text: string) => text.includes(part)],
  hasPrefix: ['ss', (part: string, text: string) => text.startsWith(part)],
  hasSuffix: ['ss', (part: string, text: string) => text.endsWith(part)],
  quote: [
    'a*',
    (...values: unknown[]) =>
      values
        .filter(isPresent)
        .map((value) => goQuote(textOf(value)))
        .join(' '),
  ],
  squote: [
    'a*',
    (...values: unknown[]) =>
      values
        .filter(isPresent)
        .map((value) => `'${sprint([value])}'`)
        .join(' '),
  ],
  cat: [
    'a*',
    (...values: unknown[]) =>
      values
        .filter(isPresent)
        .map((value) => sprint([value]))
        .join(' '),
  ],
  indent: ['is', indented],
  nindent: ['is', (spaces: bigint, text: string) => `\n${indented(spaces, text)}`],
  replace: [
    'sss',
    (old: string, by: string, text: string) =>
      old === '' ? ['', ...text, ''].join(by) : text.replaceAll(old, () => by),
  ],
  plural: ['ssi', (one: string, many: string, count: bigint) => (count === 1n ? one : many)],
  toString: stringified,
  toStrings: ['a', (list: unknown) => stringList(textsOf(list))],
  join: ['sa', (separator: string, list: unknown) => textsOf(list).join(separator)],
  sortAlpha: ['a', sorted],
  split: ['ss', (separator: string, text: string) => numbered(split(separator, text))],
  splitn: ['sis', (separator: string, limit: bigint, text: string) => numbered(split(separator, text, Number(limit)))],
  splitList: ['ss', (separator: string, text: string) => stringList(split(separator, text))],
  b64enc: ['s', (text: string) => bytesToBase64(bytesOf(text))],
  b64dec: ['s', decoded],
  ...paths,
  ...Object.fromEntries(Object.entries(paths).map(([name, row]) => [`os${toTitle(name)}`, row])),
});
