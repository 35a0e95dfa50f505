/**
 * Semantic versions.
 * @source staging/src/k8s.io/apiserver/pkg/cel/library/semverlib.go, github.com/blang/semver/v4 semver.go
 */

import { goQuote } from '../../../../lib/go-quote.ts';
import { compareVersions, hasLeadingZero, type Ordered, parseUint } from '../../../../lib/versions/order.ts';
import { fail } from '../cel-values.ts';
import { type Overload, overload } from './overload.ts';
import { comparingMethods } from './quantities.ts';

export function versions(): readonly Overload[] {
  const mustVersion = (text: string, normalize?: boolean) => {
    const version = versionOf(text, normalize);
    return typeof version === 'string' ? fail(version) : version;
  };
  return [
    ...['string', 'string, bool'].flatMap((params) => [
      overload(`semver(${params}): semver`, mustVersion),
      overload(
        `isSemver(${params}): bool`,
        (text: string, normalize?: boolean) => typeof versionOf(text, normalize) !== 'string',
      ),
    ]),
    ...SEGMENTS.map((name, i) =>
      overload(`semver ${name.toLowerCase()}(): int`, ({ numbers }: Ordered) => BigInt.asIntN(64, numbers[i] ?? 0n)),
    ),
    ...comparingMethods('semver', compareVersions),
  ];
}

const SEGMENTS = ['Major', 'Minor', 'Patch'];

/**
 * @param normalize  accept a `v`, leading zeros and missing numbers, as in `v1.02`
 * @returns the version, or the library's error
 */
function versionOf(text: string, normalize = false): Ordered | string {
  if (!normalize) return text === '' ? 'Version string empty' : parse(threeParts(text));
  const parts = threeParts(text.replace(/^v/, '')).map((part) =>
    part.length > 1 ? part.replace(/^0*/, '').replace(/^(?!\d)/, '0') : part,
  );
  if (parts.length < 3 && /[+-]/.test(parts.at(-1) ?? ''))
    return 'short version cannot contain PreRelease/Build meta data';
  return parse([...parts, '0', '0'].slice(0, 3));
}

/** Splits at the first two dots. */
function threeParts(text: string): string[] {
  const parts = text.split('.');
  return parts.length > 3 ? [...parts.slice(0, 2), parts.slice(2).join('.')] : parts;
}

function parse([major = '', minor = '', rest]: readonly string[]): Ordered | string {
  if (rest === undefined) return 'No Major.Minor.Patch elements found';
  const [, patch = '', prerelease, build] = /^([^+-]*)(?:-([^+]*))?(?:\+(.*))?$/s.exec(rest) ?? [];
  const numbers: bigint[] = [];
  for (const [i, part] of [major, minor, patch].entries()) {
    if (/\D/.test(part)) return `Invalid character(s) found in ${SEGMENTS[i]?.toLowerCase()} number ${goQuote(part)}`;
    if (hasLeadingZero(part)) return `${SEGMENTS[i]} number must not contain leading zeroes ${goQuote(part)}`;
    const number = parseUint(part);
    if (typeof number === 'string') return number;
    numbers.push(number);
  }
  for (const part of prerelease?.split('.') ?? []) {
    if (part === '') return 'Prerelease is empty';
    if (hasLeadingZero(part)) return `Numeric PreRelease version must not contain leading zeroes ${goQuote(part)}`;
    if (/[^\dA-Za-z-]/.test(part)) return `Invalid character(s) found in prerelease ${goQuote(part)}`;
    const number = /\D/.test(part) ? undefined : parseUint(part);
    if (typeof number === 'string') return number;
  }
  for (const part of build?.split('.') ?? []) {
    if (part === '') return 'Build meta data is empty';
    if (/[^\dA-Za-z-]/.test(part)) return `Invalid character(s) found in build meta data ${goQuote(part)}`;
  }
  return { numbers, prerelease: prerelease ?? '' };
}
