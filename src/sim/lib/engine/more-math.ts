/** Powers, logarithms and trigonometry with the same digits on every JavaScript engine; see `math.ts`. */
import generalAtan from '@stdlib/math-base-special-atan';
import generalCos from '@stdlib/math-base-special-cos';
import generalLog10 from '@stdlib/math-base-special-log10';
import generalPower from '@stdlib/math-base-special-pow';
import generalSin from '@stdlib/math-base-special-sin';
import { floorLog2 } from './math.ts';
import { plus, preciseExp, preciseLog, preciseSine, times } from './precise.ts';

export { default as acos } from '@stdlib/math-base-special-acos';
export { default as acosh } from '@stdlib/math-base-special-acosh';
export { default as asin } from '@stdlib/math-base-special-asin';
export { default as asinh } from '@stdlib/math-base-special-asinh';
export { default as atan2 } from '@stdlib/math-base-special-atan2';
export { default as atanh } from '@stdlib/math-base-special-atanh';
export { default as cbrt } from '@stdlib/math-base-special-cbrt';
export { default as cosh } from '@stdlib/math-base-special-cosh';
export { default as expm1 } from '@stdlib/math-base-special-expm1';
export { default as log1p } from '@stdlib/math-base-special-log1p';
export { default as log2 } from '@stdlib/math-base-special-log2';
export { default as sinh } from '@stdlib/math-base-special-sinh';
export { default as tan } from '@stdlib/math-base-special-tan';
export { default as tanh } from '@stdlib/math-base-special-tanh';

/** Whether `precise.ts` can take the number without overflow. Zero, NaN and the infinities are not ordinary either. */
function isOrdinary(value: number, max = 1e200): boolean {
  return Math.abs(value) > 1 / max && Math.abs(value) < max;
}

export function pow(base: number, exponent: number): number {
  if (exponent === 0) return 1;
  if (exponent === 2) return base * base;
  if (base === 10 && Number.isSafeInteger(exponent)) return Number(`1e${exponent}`);
  const rough = generalPower(base, exponent);
  if (![base, exponent, rough].every((each) => isOrdinary(each))) return rough;
  if (!Number.isInteger(exponent) || exponent < 0 || exponent > 64)
    return Math.sign(rough) * preciseExp(times([exponent, 0], preciseLog(Math.abs(base))))[0];
  // Such a power can lie exactly between two doubles.
  let power = times([1, 0], [base, 0]);
  for (let factors = 1; factors < exponent; factors++) power = times(power, [base, 0]);
  return power[0];
}

export function sin(angle: number): number {
  return isOrdinary(angle, 1e8) ? preciseSine(angle, 0)[0] : generalSin(angle);
}

export function cos(angle: number): number {
  return isOrdinary(angle, 1e8) ? preciseSine(angle, 1)[0] : generalCos(angle);
}

export function atan(slope: number): number {
  const guess = generalAtan(slope);
  if (!isOrdinary(slope, 1e8)) return guess;
  // One step of Newton's method.
  const cosine = preciseSine(guess, 1);
  return guess - plus(preciseSine(guess, 0), times([-slope, 0], cosine))[0] * cosine[0];
}

/** Adds the logarithms of a power of two and of the rest, as glibc does, which decides the last digit. */
export function log10(value: number): number {
  if (value < 0 || !isOrdinary(value)) return generalLog10(value);
  const doublings = value >= 1 ? floorLog2(value) : -floorLog2((1 - Number.EPSILON) / value);
  const rest = value / 2 ** doublings;
  return doublings * 3.694239077158931e-13 + Math.LOG10E * preciseLog(rest)[0] + doublings * 0.30102999566361177;
}
