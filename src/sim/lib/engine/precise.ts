/**
 * Numbers with about 100 bits, each the sum of two doubles. A result that is computed so and then rounded is the nearest double, which is
 * what glibc gives in almost every case.
 * @source T. J. Dekker, "A floating-point technique for extending the available precision" (1971)
 */
import { log } from './math.ts';

/** `high` is the nearest double. */
type Precise = readonly [high: number, low: number];

const ONE: Precise = [1, 0];

function exactSum(a: number, b: number): Precise {
  const sum = a + b;
  const ofB = sum - a;
  return [sum, a - (sum - ofB) + (b - ofB)];
}

/** The first 26 bits of a double. Products of such halves are exact. */
function upperHalf(value: number): number {
  const shifted = value * (2 ** 27 + 1);
  return shifted - (shifted - value);
}

export function plus(a: Precise, b: Precise): Precise {
  const sum = exactSum(a[0], b[0]);
  return exactSum(sum[0], sum[1] + a[1] + b[1]);
}

export function times(left: Precise, right: Precise): Precise {
  const a = left[0];
  const b = right[0];
  const product = a * b;
  const upperA = upperHalf(a);
  const upperB = upperHalf(b);
  const error = upperA * upperB - product + upperA * (b - upperB) + (a - upperA) * upperB + (a - upperA) * (b - upperB);
  return exactSum(product, error + a * right[1] + left[1] * b);
}

function divided(a: Precise, divisor: number): Precise {
  const quotient = a[0] / divisor;
  return exactSum(quotient, plus(a, times([-quotient, 0], [divisor, 0]))[0] / divisor);
}

/** @param parts  of a constant, so many that the remainder keeps its precision */
function remainder(value: Precise, parts: readonly [number, ...number[]]): [count: number, rest: Precise] {
  const count = Math.round(value[0] / parts[0]);
  return [count, parts.reduce((rest, part) => plus(rest, times([-count, 0], [part, 0])), value)];
}

/** For a power between -600 and 600. */
export function preciseExp(power: Precise): Precise {
  const [doublings, rest] = remainder(power, [Math.LN2, 2.3190468138462996e-17]);
  let sum = ONE;
  for (let term = 19; term > 0; term--) sum = plus(ONE, divided(times(sum, rest), term));
  return times(sum, [2 ** doublings, 0]);
}

/** One step of Newton's method doubles the digits of the plain logarithm. */
export function preciseLog(value: number): Precise {
  const guess = log(value);
  return plus([guess, 0], plus(times([value, 0], preciseExp([-guess, 0])), [-1, 0]));
}

/** @param quarters  turns of 90° to add: 1 gives the cosine */
export function preciseSine(angle: number, quarters: 0 | 1): Precise {
  const [count, rest] = remainder([angle, 0], [Math.PI / 2, 6.123233995736766e-17, -1.4973849048591698e-33]);
  const quadrant = (count + quarters) & 3;
  const isCosine = quadrant % 2 === 1;
  const square = times(rest, rest);
  let sum = ONE;
  for (let term = isCosine ? 24 : 25; term > 1; term -= 2)
    sum = plus(ONE, divided(times(sum, square), -term * (term - 1)));
  return times(isCosine ? sum : times(sum, rest), [quadrant < 2 ? 1 : -1, 0]);
}
