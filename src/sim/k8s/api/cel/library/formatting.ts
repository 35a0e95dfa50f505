/**
 * `"%s has %d".format([name, count])`
 * @source github.com/google/cel-go/ext/formatting.go
 */

import { goFloat } from '../../../../lib/go-float.ts';
import { goQuote } from '../../../../lib/go-quote.ts';
import { textOfUtf8, utf8Bytes } from '../../../../lib/utf8.ts';
import { runtimeName } from '../cel-types.ts';
import { entriesOf, fail, isMap, typeNameOf, unwrapped } from '../cel-values.ts';
import { durationText, timestampText } from './times.ts';

const RADIX: Readonly<Record<string, number>> = { b: 2, o: 8, d: 10, x: 16, X: 16 };
const ONLY: Readonly<Record<number, string>> = {
  2: 'only integers and bools can be formatted as binary',
  8: 'octal clause can only be used on integers',
  10: 'decimal clause can only be used on integers',
  16: 'only integers, byte buffers, and strings can be formatted as hex',
};

const NOT_FINITE: ReadonlySet<unknown> = new Set(['NaN', 'Infinity', '-Infinity']);
const PRINTABLE: ReadonlySet<string> = new Set(
  'null bool int uint double string bytes list map type timestamp duration'.split(' '),
);
const BAD_PRECISION = 'could not parse formatting clause: error while parsing precision';

const cannotFormat = (why: string) => fail(`error during formatting: ${why}`);
const refuseType = (rule: string, value: unknown) =>
  cannotFormat(`${rule}, was given ${runtimeName(typeNameOf(value))}`);

export function formatted(template: string, args: readonly unknown[]): string {
  let next = 0;
  return template.replace(/%(?:\.(\d*))?(.?)/gs, (whole, precision: string | undefined, verb: string) => {
    if (whole === '%%') return '%';
    if (whole === '%') fail('unexpected end of string');
    if (next >= args.length) fail(`index ${next} out of range`);
    if (verb === '') fail(`${BAD_PRECISION}: could not find end of precision specifier`);
    if (precision === '')
      fail(`${BAD_PRECISION}: error while converting precision to integer: strconv.Atoi: parsing "": invalid syntax`);
    return clause(verb, args[next++], Number(precision ?? 6));
  });
}

function clause(verb: string, value: unknown, precision: number): string {
  const [type, content] = [typeNameOf(value), unwrapped(value)];
  if (verb === 's') return textOf(value);
  if (verb === 'f' || verb === 'e') return doubleText(verb, value, precision);
  const radix = RADIX[verb] ?? fail(`could not parse formatting clause: unrecognized formatting clause "${verb}"`);
  const cased = (digits: string) => (verb === 'X' ? digits.toUpperCase() : digits);
  if (typeof content === 'bigint' && (type === 'int' || type === 'uint')) return cased(content.toString(radix));
  if (verb === 'b' && typeof content === 'boolean') return content ? '1' : '0';
  const bytes = typeof value === 'string' ? utf8Bytes(value) : value;
  if (radix === 16 && bytes instanceof Uint8Array)
    return cased(Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(''));
  return refuseType(ONLY[radix] ?? '', value);
}

/** The real library prints doubles for readers of American English. For `%e` it takes the precision as the width. */
function doubleText(verb: 'f' | 'e', value: unknown, precision: number): string {
  if (typeof value !== 'number' && !NOT_FINITE.has(value))
    return refuseType(`${verb === 'f' ? 'fixed-point' : 'scientific'} clause can only be used on doubles`, value);
  const double = Number(value);
  if (!Number.isFinite(double))
    return String(double)
      .replace('Infinity', '∞')
      .padStart(verb === 'e' ? precision : 0);
  if (verb === 'f')
    return double.toFixed(precision).replace(/^-?\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));
  const [digits, exponent = ''] = double.toExponential(6).split('e');
  const raised = exponent
    .slice(1)
    .padStart(2, '0')
    .replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(digit)));
  return `${digits}×10${exponent.startsWith('-') ? '⁻' : ''}${raised}`.padStart(precision);
}

function textOf(value: unknown): string {
  const [type, content] = [typeNameOf(value), unwrapped(value)];
  if (!PRINTABLE.has(type))
    return refuseType(
      'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
      value,
    );
  if (typeof value === 'number') return goFloat(value);
  if (Array.isArray(value)) return `[${value.map(literalOf).join(', ')}]`;
  if (value instanceof Uint8Array)
    return (
      textOfUtf8(value) ??
      cannotFormat('could not convert argument "invalid UTF-8 in bytes, cannot convert to string" to string')
    );
  if (isMap(value)) {
    const pairs = entriesOf(value).map(([key, item]) => `${keyOf(key)}:${literalOf(item)}`);
    return `{${pairs.sort().join(', ')}}`;
  }
  if (type === 'type') return runtimeName(String(content));
  if (typeof content === 'bigint' && type === 'timestamp') return timestampText(content);
  return typeof content === 'bigint' && type === 'duration' ? durationText(content) : String(content);
}

function keyOf(key: unknown): string {
  const type = typeNameOf(key);
  return ['string', 'bool', 'int', 'uint'].includes(type)
    ? literalOf(key)
    : cannotFormat(`no formatting function for map key of type ${runtimeName(type)}`);
}

/** Values inside of lists and maps are written as in an expression. */
function literalOf(value: unknown): string {
  const type = typeNameOf(value);
  if (!PRINTABLE.has(type)) return cannotFormat(`no formatting function for ${runtimeName(type)}`);
  if (typeof value === 'number') return Number.isFinite(value) ? value.toFixed(6) : goQuote(goFloat(value));
  if (type === 'string' || type === 'bytes') return `${type === 'bytes' ? 'b' : ''}${goQuote(textOf(value))}`;
  return type === 'timestamp' || type === 'duration' ? `${type}("${textOf(value)}")` : textOf(value);
}
