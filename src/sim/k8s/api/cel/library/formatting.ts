/**
 * `"%s has %d".format([name, count])`
 * @source github.com/google/cel-go/ext/formatting.go
 */
import { textOfUtf8, utf8Bytes } from '../../../../lib/base64.ts';
import { goQuote } from '../../../../lib/go-quote.ts';
import { entriesOf, fail, isMap, typeNameOf, unwrapped } from '../cel-values.ts';
import { durationText, timestampText } from './times.ts';

const RADIX: Readonly<Record<string, number>> = { b: 2, o: 8, d: 10, x: 16, X: 16 };
const ONLY: Readonly<Record<number, string>> = {
  2: 'only integers and bools can be formatted as binary',
  8: 'octal clause can only be used on integers',
  10: 'decimal clause can only be used on integers',
  16: 'only integers, byte buffers, and strings can be formatted as hex',
};

export function formatted(template: string, args: readonly unknown[]): string {
  let next = 0;
  return template.replace(/%(?:\.(\d+))?(.?)/gs, (whole, precision: string | undefined, verb: string) => {
    if (whole === '%%') return '%';
    if (verb === '') fail('unexpected end of string');
    if (next >= args.length) fail(`index ${next} out of range`);
    return clause(verb, args[next++], Number(precision ?? 6));
  });
}

function clause(verb: string, value: unknown, precision: number): string {
  const [type, content] = [typeNameOf(value), unwrapped(value)];
  const refuse = (what: string) => fail(`error during formatting: ${what}, was given ${type}`);
  if (verb === 's') return textOf(value);
  if (verb === 'f' || verb === 'e') {
    if (typeof content !== 'number')
      return refuse(`${verb === 'f' ? 'fixed-point' : 'scientific'} clause can only be used on doubles`);
    if (verb === 'e') return content.toExponential(precision);
    return content.toFixed(precision).replace(/^-?\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));
  }
  const radix = RADIX[verb] ?? fail(`could not parse formatting clause: unrecognized formatting clause "${verb}"`);
  const cased = (digits: string) => (verb === 'X' ? digits.toUpperCase() : digits);
  if (typeof content === 'bigint' && (type === 'int' || type === 'uint')) return cased(content.toString(radix));
  if (verb === 'b' && typeof content === 'boolean') return content ? '1' : '0';
  const bytes = typeof value === 'string' ? utf8Bytes(value) : value;
  if (radix === 16 && bytes instanceof Uint8Array)
    return cased(Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(''));
  return refuse(ONLY[radix] ?? '');
}

function textOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literalOf).join(', ')}]`;
  if (value instanceof Uint8Array) return textOfUtf8(value) ?? '';
  if (isMap(value)) {
    const pairs = entriesOf(value).map(([key, item]) => `${literalOf(key)}:${literalOf(item)}`);
    return `{${pairs.sort().join(', ')}}`;
  }
  const [type, content] = [typeNameOf(value), unwrapped(value)];
  if (typeof content === 'bigint' && type === 'timestamp') return timestampText(content);
  return typeof content === 'bigint' && type === 'duration' ? durationText(content) : String(content);
}

/** Values inside of lists and maps are written as in an expression. */
function literalOf(value: unknown): string {
  const type = typeNameOf(value);
  if (typeof value === 'number') return value.toFixed(6);
  if (type === 'string' || type === 'bytes') return `${type === 'bytes' ? 'b' : ''}${goQuote(textOf(value))}`;
  return type === 'timestamp' || type === 'duration' ? `${type}("${textOf(value)}")` : textOf(value);
}
