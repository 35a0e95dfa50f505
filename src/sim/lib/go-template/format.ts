/**
 * Go's fmt package, for `{{ . }}`, `print` and `printf`.
 * @source fmt/print.go, fmt/format.go
 */

import { bytesOf } from '../bytes.ts';
import { compareText } from '../fields.ts';
import { goQuote, isPrintable } from '../go-quote.ts';
import { checkedLength } from './budget.ts';
import { floatDigits } from './format-float.ts';
import {
  collectionTypeOf,
  entriesOf,
  GoBytes,
  GoFunction,
  GoStruct,
  integersIn,
  itemsOf,
  kindOf,
  plain,
  typeOf,
  Unsupported,
} from './values.ts';

interface Verb {
  readonly letter: string;
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  /** The flag `#` (Go syntax) or `+` (names of fields) of `%v`, which is then not in `flags`. */
  readonly style?: string | undefined;
}

const PLAIN: Verb = { letter: 'v', flags: '', width: 0, precision: undefined };

const isInvalid = (value: unknown): boolean => kindOf(value) === 'invalid';

/** Text of a value that an action prints. */
export function printed(value: unknown): string {
  // An action also finds a String method that needs a pointer; fmt does not.
  const method = value instanceof GoStruct ? value.members['String'] : undefined;
  if (method instanceof GoFunction) return String(method.run());
  return isInvalid(value) ? '<no value>' : operand(value, PLAIN);
}

/** `%v` of JSON data: `map[a:1 b:[x <nil>]]`. */
export const goText = (data: unknown): string => operand(integersIn(data), PLAIN);

/** `%#v` of JSON data: `[]interface {}{1, "x"}`. */
export const goSyntax = (data: unknown): string => formatted(integersIn(data), { ...PLAIN, style: '#' });

/** `%T` of JSON data: `int64`, `[]interface {}`. */
export const goType = (data: unknown): string => typeOf(typeof data === 'number' ? integersIn(data) : data);

/** Go's fmt.Sprint: a space between two operands if neither is a string. */
export function sprint(values: readonly unknown[]): string {
  return values.reduce<string>((text, value, i) => {
    const isSpaced = i > 0 && typeof value !== 'string' && typeof values[i - 1] !== 'string';
    return `${text}${isSpaced ? ' ' : ''}${operand(value, PLAIN)}`;
  }, '');
}

export const sprintln = (values: readonly unknown[]): string =>
  `${values.map((value) => operand(value, PLAIN)).join(' ')}\n`;

/** Flags, width, precision and letter. An index such as `[2]` may precede a star or the letter. */
const DIRECTIVE = /%([-+# 0]*)((?:\[\w{0,9}\])?\*|\d+)?(?:\.((?:\[\w{0,9}\])?\*|\d*))?(\[\w{0,9}\])?(.|$)/gsu;
const MAX_WIDTH = 1_000_000n;

export function sprintf(pattern: string, values: readonly unknown[]): string {
  let next = 0;
  let length = 0;
  let isReordered = false;
  const text = pattern.replace(
    DIRECTIVE,
    (
      whole,
      given: string,
      width: string | undefined,
      precision: string | undefined,
      index: string | undefined,
      letter: string,
    ) => {
      let problems = '';
      let isBadIndex = false;
      const jump = (part = '') => {
        if (!part.startsWith('[')) return;
        isReordered = true;
        const position = Number(/^\[(\d+)\]/.exec(part)?.[1]);
        if (position >= 1 && position <= values.length) next = position - 1;
        else isBadIndex = true;
      };
      const size = (part: string | undefined, problem: string, least: bigint): number | undefined => {
        if (!part?.endsWith('*')) return part === undefined ? undefined : checkedLength(Number(part));
        jump(part);
        const value = next < values.length ? plain(values[next++]) : undefined;
        if (typeof value === 'bigint' && value >= least && value <= MAX_WIDTH) return Number(value);
        problems += problem;
        return undefined;
      };
      const columns = size(width, '%!(BADWIDTH)', -MAX_WIDTH) ?? 0;
      const places = size(precision, '%!(BADPREC)', 0n);
      jump(index);
      if (letter === '[' || (index !== undefined && /[\d.]/.test(letter)))
        throw new Unsupported(`the format ${whole} of printf`);
      if (letter === '' || letter === '%') return problems + (letter || '%!(NOVERB)');
      if (isBadIndex || next >= values.length) return `${problems}%!${letter}(${isBadIndex ? 'BADINDEX' : 'MISSING'})`;
      const style = letter === 'v' ? ['#', '+'].find((flag) => given.includes(flag)) : undefined;
      const flags = (style === undefined ? given : given.replace(/[#+]/g, '')) + (columns < 0 ? '-' : '');
      const result = operand(values[next++], { letter, flags, width: Math.abs(columns), precision: places, style });
      length = checkedLength(length + result.length);
      return problems + result;
    },
  );
  if (isReordered || next >= values.length) return text;
  const extra = values
    .slice(next)
    .map((value) => `${typeOf(value)}${isInvalid(value) ? '' : `=${operand(value, PLAIN)}`}`);
  return `${text}%!(EXTRA ${extra.join(', ')})`;
}

/** Formats a whole argument. */
function operand(value: unknown, verb: Verb): string {
  const { letter } = verb;
  if (isInvalid(value)) return 'vT'.includes(letter) ? padded('<nil>', verb) : `%!${letter}(<nil>)`;
  if (letter === 'T') return padded(typeOf(value).slice(0, verb.precision), verb);
  if (letter === 'p' && typeof plain(value) === 'object') throw new Unsupported('the format %p of printf');
  const isPointer = value instanceof GoStruct && value.text === undefined && value.type.startsWith('*');
  return (isPointer ? '&' : '') + formatted(value, verb);
}

/** Formats an argument or one of its parts. */
function formatted(given: unknown, verb: Verb): string {
  const value = plain(given);
  if (isInvalid(value)) return verb.style === '#' ? 'interface {}(nil)' : '<nil>';
  if (value instanceof GoStruct) return structText(value, verb);
  if (value instanceof GoBytes && 'sqxX'.includes(verb.letter)) return formatted(value.text, verb);
  if (typeof value === 'object') return collectionText(value, verb);
  const text =
    typeof value === 'string'
      ? stringText(value, verb)
      : typeof value === 'bigint'
        ? integerText(value, verb)
        : typeof value === 'number'
          ? floatText(value, verb)
          : 'vt'.includes(verb.letter)
            ? padded(String(value), verb)
            : undefined;
  return text ?? `%!${verb.letter}(${typeOf(given)}=${formatted(value, { ...verb, letter: 'v' })})`;
}

function structText(struct: GoStruct, verb: Verb): string {
  if (verb.style === '#' || !'vsq'.includes(verb.letter))
    throw new Unsupported(`this format of printf for ${struct.type}`);
  if (struct.text !== undefined) return formatted(struct.text, verb);
  const parts = struct.fields().map(([name, field]) => (verb.style === '+' ? `${name}:` : '') + formatted(field, verb));
  return `{${parts.join(' ')}}`;
}

function collectionText(value: unknown, verb: Verb): string {
  const isList = kindOf(value) === 'slice';
  const parts = isList
    ? itemsOf(value).map((item) => formatted(item, verb))
    : Object.entries(entriesOf(value))
        .sort(([a], [b]) => compareText(a, b))
        .map(([key, item]) => `${formatted(key, verb)}:${formatted(item, verb)}`);
  if (verb.style !== '#') return `${isList ? '' : 'map'}[${parts.join(' ')}]`;
  if (value instanceof GoBytes) throw new Unsupported('the format %#v of printf for bytes');
  return typeOf(value) + (collectionTypeOf(value)?.isNil ? '(nil)' : `{${parts.join(', ')}}`);
}

const fillsWithZeros = ({ flags }: Verb): boolean => flags.includes('0') && !flags.includes('-');

function padded(text: string, verb: Verb, fill = fillsWithZeros(verb) ? '0' : ' '): string {
  if (verb.width === 0) return text;
  const padding = fill.repeat(Math.max(0, verb.width - [...text].length));
  return verb.flags.includes('-') ? text + padding : padding + text;
}

function quoted(text: string, { flags }: Verb): string {
  const escaped = (character: string) => {
    const hex = (character.codePointAt(0) ?? 0).toString(16);
    return hex.length > 4 ? `\\U${hex.padStart(8, '0')}` : `\\u${hex.padStart(4, '0')}`;
  };
  return flags.includes('+') ? goQuote(text).replace(/[^\0-\x7f]/gu, escaped) : goQuote(text);
}

function stringText(value: string, verb: Verb): string | undefined {
  const { letter, precision, flags } = verb;
  if (letter === 'x' || letter === 'X') {
    const prefix = flags.includes('#') && value !== '' ? '0x' : '';
    const pairs = Array.from(bytesOf(value).slice(0, precision), (byte) => byte.toString(16).padStart(2, '0'));
    const hex = prefix + pairs.join(flags.includes(' ') ? ` ${prefix}` : '');
    return padded(letter === 'x' ? hex : hex.toUpperCase(), verb);
  }
  if (!'vsq'.includes(letter)) return undefined;
  const text = precision === undefined ? value : [...value].slice(0, precision).join('');
  if (letter !== 'q' && verb.style !== '#') return padded(text, verb);
  const isRaw = flags.includes('#') && !/[`\0-\b\n-\x1f\x7f\ufeff\p{Cs}]/u.test(text);
  return padded(isRaw ? `\`${text}\`` : quoted(text, verb), verb);
}

const BASES: Readonly<Record<string, number>> = { v: 10, d: 10, x: 16, X: 16, o: 8, O: 8, b: 2 };

const signOf = (isNegative: boolean, { flags }: Verb): string =>
  isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';

function integerText(value: bigint, verb: Verb): string | undefined {
  const { letter, flags, precision, width } = verb;
  const base = BASES[letter];
  if (base === undefined) return characterText(value, verb);
  if (value === 0n && precision === 0) return ' '.repeat(width);
  const sign = signOf(value < 0n, verb);
  const least = precision ?? (fillsWithZeros(verb) ? width - sign.length : 0);
  const digits = (value < 0n ? -value : value).toString(base).padStart(least, '0');
  const marker = base === 8 ? (digits.startsWith('0') ? '' : '0') : base === 10 ? '' : `0${letter}`;
  const text = sign + (letter === 'O' ? '0o' : '') + (flags.includes('#') ? marker : '') + digits;
  return padded(letter === 'X' ? text.toUpperCase() : text, verb, ' ');
}

function characterText(value: bigint, verb: Verb): string | undefined {
  const isValid = value >= 0n && value < 0x110000n && (value < 0xd800n || value >= 0xe000n);
  const character = isValid ? String.fromCodePoint(Number(value)) : '\ufffd';
  if (verb.letter === 'c') return padded(character, verb);
  if (verb.letter === 'q')
    return padded(`'${quoted(character, verb).slice(1, -1).replace('\\"', '"').replace("'", "\\'")}'`, verb);
  if (verb.letter !== 'U') return undefined;
  const hex = BigInt.asUintN(64, value).toString(16).toUpperCase();
  const shown = verb.flags.includes('#') && isValid && isPrintable(character) ? ` '${character}'` : '';
  return padded(`U+${hex.padStart(Math.max(4, verb.precision ?? 0), '0')}${shown}`, verb, ' ');
}

function floatText(value: number, verb: Verb): string | undefined {
  const { letter, precision, flags, width } = verb;
  if ('bxX'.includes(letter) || (flags.includes('#') && 'gGeEfF'.includes(letter)))
    throw new Unsupported(`the format %${flags}${letter} of printf for a float64`);
  if (!'vgGeEfF'.includes(letter)) return undefined;
  const sign = signOf(value < 0 || Object.is(value, -0), verb);
  if (!Number.isFinite(value)) return padded(Number.isNaN(value) ? `${sign}NaN` : `${sign || '+'}Inf`, verb, ' ');
  const digits = floatDigits(Math.abs(value), letter === 'v' ? 'g' : letter.toLowerCase(), precision);
  const text = 'EG'.includes(letter) ? digits.toUpperCase() : digits;
  return padded(sign + text.padStart(fillsWithZeros(verb) ? width - sign.length : 0, '0'), verb);
}
