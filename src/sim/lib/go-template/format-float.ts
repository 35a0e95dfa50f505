/**
 * The digits of a float64, as Go writes them. JavaScript's methods round halves up and stop at 100 digits; Go rounds the exact value to even.
 * @source strconv/ftoa.go
 */

/** The number 0.DIGITS × 10^point. Zero has no digits. */
interface Decimal {
  readonly digits: string;
  readonly point: number;
}

function decimal(digits: string, point: number): Decimal {
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  return { digits: digits.slice(0, end), point: end === 0 ? 1 : point };
}

/** The fewest digits that identify the number. */
function shortest(size: number): Decimal {
  const [digits = '', exponent] = size.toExponential().split('e');
  return decimal(digits.replace('.', ''), Number(exponent) + 1);
}

function exact(size: number): Decimal {
  let [whole, halvings] = [size, 0];
  for (; !Number.isInteger(whole); halvings++) whole *= 2;
  const digits = String(BigInt(whole) * 5n ** BigInt(halvings));
  return decimal(digits, digits.length - halvings);
}

/** Keeps `count` significant digits. */
function rounded({ digits, point }: Decimal, count: number): Decimal {
  if (count >= digits.length) return { digits, point };
  if (count < 0) return decimal('', 0);
  const [kept, rest] = [BigInt(digits.slice(0, count)), digits.slice(count)];
  const text = String(rest > '5' || (rest === '5' && kept % 2n === 1n) ? kept + 1n : kept);
  return decimal(text, point + text.length - count);
}

const joined = (whole: string, fraction: string): string => (fraction === '' ? whole : `${whole}.${fraction}`);

function fixed({ digits, point }: Decimal, places: number): string {
  const all = point > 0 ? digits.padEnd(point, '0') : '0'.repeat(1 - point) + digits;
  const split = Math.max(point, 1);
  return joined(all.slice(0, split), all.slice(split).padEnd(places, '0'));
}

function exponential({ digits, point }: Decimal, places: number): string {
  const exponent = String(Math.abs(point - 1)).padStart(2, '0');
  return `${joined(digits[0] ?? '0', digits.slice(1).padEnd(places, '0'))}e${point < 1 ? '-' : '+'}${exponent}`;
}

/** @param size  finite and not negative @param style  `e`, `f` or `g` */
export function floatDigits(size: number, style: string, precision: number | undefined): string {
  if (style === 'g') {
    const count = precision === undefined ? 6 : Math.max(precision, 1);
    const number = precision === undefined ? shortest(size) : rounded(exact(size), count);
    return number.point < -3 || number.point > count ? exponential(number, 0) : fixed(number, 0);
  }
  const [number, places] = [exact(size), precision ?? 6];
  return style === 'e'
    ? exponential(rounded(number, places + 1), places)
    : fixed(rounded(number, number.point + places), places);
}
