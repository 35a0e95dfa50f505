/**
 * Semantic versions.
 * @source staging/src/k8s.io/apiserver/pkg/cel/library/semverlib.go
 */
import { goQuote } from '../../../../lib/go-quote.ts';
import { compare, fail } from '../cel-values.ts';
import { type Overload, overload } from './overload.ts';
import { comparingMethods } from './quantities.ts';

interface Version {
  /** Major, minor and patch. */
  readonly numbers: readonly bigint[];
  readonly prerelease: readonly (bigint | string)[];
}

const NUMBER = '(?:0|[1-9]\\d*)';
const LABEL = `(?:${NUMBER}|\\d*[a-z-][a-z\\d-]*)`;
const VERSION = new RegExp(
  `^(${NUMBER}(?:\\.${NUMBER}){2})(?:-(${LABEL}(?:\\.${LABEL})*))?(?:\\+[a-z\\d-]+(?:\\.[a-z\\d-]+)*)?$`,
  'i',
);

export function versions(): readonly Overload[] {
  const mustVersion = (text: string, isLenient?: boolean) =>
    versionOf(text, isLenient) ??
    fail(
      text.split('.').length < 3 ? 'No Major.Minor.Patch elements found' : `invalid semantic version ${goQuote(text)}`,
    );
  return [
    ...['string', 'string, bool'].flatMap((params) => [
      overload(`semver(${params}): semver`, mustVersion),
      overload(
        `isSemver(${params}): bool`,
        (text: string, isLenient?: boolean) => versionOf(text, isLenient) !== undefined,
      ),
    ]),
    ...['major', 'minor', 'patch'].map((name, i) =>
      overload(`semver ${name}(): int`, ({ numbers }: Version) => numbers[i]),
    ),
    ...comparingMethods('semver', compareVersions),
  ];
}

/** @param isLenient  accept a `v`, leading zeros and missing numbers, as in `v1.02` */
function versionOf(text: string, isLenient = false): Version | undefined {
  const [, numbers, prerelease] = VERSION.exec(isLenient ? normalized(text) : text) ?? [];
  if (numbers === undefined) return undefined;
  const labels = prerelease?.split('.').map((label) => (/^\d+$/.test(label) ? BigInt(label) : label));
  return { numbers: numbers.split('.').map(BigInt), prerelease: labels ?? [] };
}

function normalized(text: string): string {
  const [, numbers = '', rest = ''] = /^v?([\d.]*)(.*)$/s.exec(text) ?? [];
  const parts = numbers.split('.').map((part) => part.replace(/^0+(?=\d)/, ''));
  while (rest === '' && parts.length < 3) parts.push('0');
  return parts.join('.') + rest;
}

function compareVersions(left: Version, right: Version): number {
  const [a, b] = [left.prerelease, right.prerelease];
  // A release comes after its prereleases.
  return (
    compareParts(left.numbers, right.numbers) ||
    (a.length === 0 || b.length === 0 ? compare(b.length, a.length) : compareParts(a, b))
  );
}

/** Numbers come before words. */
function compareParts(left: readonly (bigint | string)[], right: readonly (bigint | string)[]): number {
  const i = left.findIndex((part, at) => at < right.length && part !== right[at]);
  if (i < 0) return compare(left.length, right.length);
  return compare(typeof left[i], typeof right[i]) || compare(left[i], right[i]);
}
