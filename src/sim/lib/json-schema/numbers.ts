/** Numbers as Go's validators see them. */
import { LimitError } from '../limit.ts';

/** Exact in decimal digits, so 0.3 is a multiple of 0.1. */
export function isDecimalMultiple(value: number, factor: number): boolean {
  const [[digits, exponent], [factorDigits, factorExponent]] = [decimal(value), decimal(factor)];
  const scale = BigInt(`1${'0'.repeat(Math.abs(exponent - factorExponent))}`);
  return (exponent > factorExponent ? (digits * scale) % factorDigits : digits % (factorDigits * scale)) === 0n;
}

function decimal(value: number): [digits: bigint, exponent: number] {
  if (!Number.isFinite(value)) throw new LimitError('multipleOf with a number that does not fit into a float64');
  const [mantissa = '', exponent] = value.toExponential().split('e');
  const [whole = '', fraction = ''] = mantissa.split('.');
  return [BigInt(whole + fraction), Number(exponent) - fraction.length];
}
