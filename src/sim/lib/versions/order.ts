/** What Go's libraries for semantic versions share: their numbers and their order. Each has its own grammar and errors. */
import { goQuote } from '../go-quote.ts';

export interface Ordered {
  /** Major, minor and patch. */
  readonly numbers: readonly bigint[];
  /** Empty for a release. */
  readonly prerelease: string;
}

/** @returns the number, or the error of Go's strconv.ParseUint */
export function parseUint(text: string): bigint | string {
  const value = /^\d+$/.test(text) ? BigInt(text) : undefined;
  if (value !== undefined && value < 2n ** 64n) return value;
  return `strconv.ParseUint: parsing ${goQuote(text)}: ${value === undefined ? 'invalid syntax' : 'value out of range'}`;
}

export function hasLeadingZero(text: string): boolean {
  return /^0\d+$/.test(text);
}

/** @returns -1, 0 or 1 */
export function compareVersions(a: Ordered, b: Ordered): number {
  const order = compareIdentifiers(a.numbers, b.numbers);
  if (order !== 0 || a.prerelease === b.prerelease) return order;
  // A release comes after its prereleases.
  if (a.prerelease === '' || b.prerelease === '') return a.prerelease === '' ? 1 : -1;
  return compareIdentifiers(identifiersOf(a.prerelease), identifiersOf(b.prerelease));
}

type Identifier = bigint | string;

function identifiersOf(prerelease: string): Identifier[] {
  return prerelease.split('.').map((part) => {
    const number = parseUint(part);
    return typeof number === 'bigint' ? number : part;
  });
}

/** Numbers come before words. */
function compareIdentifiers(left: readonly Identifier[], right: readonly Identifier[]): number {
  const at = left.findIndex((part, i) => part !== right[i]);
  const [a, b] = [left[at], right[at]];
  if (a === undefined || b === undefined) return Math.sign(left.length - right.length);
  if (typeof a !== typeof b) return typeof a === 'string' ? 1 : -1;
  return a < b ? -1 : 1;
}
