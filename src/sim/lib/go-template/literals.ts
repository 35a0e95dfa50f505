/** Go's syntax for numbers and quoted strings. @source strconv/atoi.go, atof.go, quote.go */
import { joinedBytes, textOfByte } from '../bytes.ts';
import { pow } from '../engine/more-math.ts';

/** An underscore must stand between two digits, or between a prefix and a digit. */
function withoutUnderscores(text: string): string {
  return /^[-+]?0x/i.test(text)
    ? text.replace(/(?<=[\da-fx])_(?=[\da-f])/gi, '')
    : text.replace(/(?<=[\dob])_(?=\d)/gi, '');
}

/** An integer of any size, whose prefix is its base: `010` is 8. Undefined if it is invalid. */
export function parseInteger(text: string): bigint | undefined {
  const [, sign, digits] =
    /^([-+]?)(0x[\da-f]+|0o[0-7]+|0b[01]+|0[0-7]*|[1-9]\d*)$/i.exec(withoutUnderscores(text)) ?? [];
  return digits === undefined ? undefined : BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
}

/** strconv.ParseFloat: `0x1p4` is 16. Undefined if it is invalid or too large. */
export function parseFloat64(given: string): number | undefined {
  const text = withoutUnderscores(given);
  const sign = text.startsWith('-') ? -1 : 1;
  if (/^[-+]?inf(inity)?$/i.test(text)) return sign * Number.POSITIVE_INFINITY;
  if (/^nan$/i.test(text)) return Number.NaN;
  const [, whole, part = '', power] = /^[-+]?0x([\da-f]*)(?:\.([\da-f]*))?p([-+]?\d+)$/i.exec(text) ?? [];
  if (whole === undefined && !/^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(text)) return undefined;
  const value =
    whole === undefined ? Number(text) : sign * Number(`0x${whole}${part}`) * pow(2, Number(power) - 4 * part.length);
  return Number.isFinite(value) ? value : undefined;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', b: '\b', f: '\f', v: '\v' };
const ESCAPE = /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[0-3][0-7]{2}|.)/g;

/** The content of a string or character literal; undefined if it has an invalid escape. */
export function unquote(text: string): string | undefined {
  const quote = text.charAt(0);
  if (quote === '`') return text.slice(1, -1).replaceAll('\r', '');
  let isValid = true;
  const content = text.slice(1, -1).replace(ESCAPE, (_, code: string) => {
    const meant = escaped(code, quote);
    isValid &&= meant !== undefined;
    return meant ?? '';
  });
  return isValid ? joinedBytes(content) : undefined;
}

function escaped(code: string, quote: string): string | undefined {
  if (code.length === 1) return code === quote || code === '\\' ? code : ESCAPES[code];
  const point = /^\d/.test(code) ? Number.parseInt(code, 8) : Number.parseInt(code.slice(1), 16);
  if (code.length === 3 && quote === '"') return textOfByte(point);
  return point > 0x10ffff || (point >= 0xd800 && point < 0xe000) ? undefined : String.fromCodePoint(point);
}
