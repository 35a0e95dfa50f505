/**
 * Ranges of versions as charts use them: `>=1.25.0-0`, `^1.2`, `~1.2.3`, `1.2.x || 2 - 3`.
 * @source github.com/Masterminds/semver/v3 constraints.go
 */
import { steadyRegex } from '../regex/steady-regex.ts';
import { compareVersions } from './order.ts';
import { type Version, validVersion } from './semver.ts';

interface Constraint {
  readonly operator: string;
  /** It has zeros for the numbers that are not given. */
  readonly base: Version;
  /** How many numbers come before the first wildcard: 2 for `1.2` and `1.2.x`. */
  readonly given: number;
}

const HYPHEN_RANGE = steadyRegex(
  /\s*(v?[\d|xX*]+(?:\.[\d|xX*]+){0,2}(?:-[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?(?:\+[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?)\s+-\s+(v?[\d|xX*]+(?:\.[\d|xX*]+){0,2}(?:-[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?(?:\+[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?)\s*/g,
);

/** One constraint with what ends it: the end of the text, a comma or a space. */
const CONSTRAINT = steadyRegex(
  /\s*(?:(!=|=>|=<|<=|>=|~>|[=<>~^])\s*)?v?([\d|xX*]+(?:\.[\d|xX*]+){0,2})((?:-[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?)(?:\+[\dA-Za-z-]+(?:\.[\dA-Za-z-]+)*)?(?:\s*$|\s*,(?!$)|\s)/gy,
);

/** @throws Error with the library's message */
export function parseRange(text: string): (version: Version) => boolean {
  const choices = text.replace(HYPHEN_RANGE, '>= $1, <= $2 ').split('||').map(constraintsOf);
  return (version) =>
    choices.some(
      (constraints) =>
        // A prerelease matches only where one of the constraints names a prerelease.
        (version.prerelease === '' || constraints.some(({ base }) => base.prerelease !== '')) &&
        constraints.every((constraint) => meets(version, constraint)),
    );
}

function constraintsOf(choice: string): Constraint[] {
  const found = [...choice.matchAll(CONSTRAINT)];
  if (choice === '' || found.map(([whole]) => whole).join('') !== choice)
    throw new Error(`improper constraint: ${choice}`);
  return found.map(([, operator = '=', written = '', prerelease = '']) => {
    const numbers = written.split('.');
    const given = [...numbers, '*'].findIndex((part) => /^[xX*]$/.test(part));
    const base = validVersion((numbers.slice(0, given).join('.') || '0') + prerelease);
    if (base === undefined) throw new Error('constraint parser error');
    return { operator, base, given };
  });
}

function meets(version: Version, { operator, base, given }: Constraint): boolean {
  const order = compareVersions(version, base);
  const first = ({ numbers }: Version, count: number) => ({ numbers: numbers.slice(0, count), prerelease: '' });
  /** The order by the first numbers alone. */
  const orderBy = (count: number) => compareVersions(first(version, count), first(base, count));
  const [major, minor, patch] = base.numbers;
  const isExact = given === 3;
  const isPartial = given === 1 || given === 2;
  // The library reads both `*` and `~0.0.0` as any version.
  const isTilde = () =>
    order >= 0 && ((!isPartial && major + minor + patch === 0n) || orderBy(given === 1 ? 1 : 2) === 0);
  switch (operator) {
    case '!=':
      if (!isPartial) return order !== 0;
      return orderBy(given) !== 0 || (given === 2 && version.prerelease !== base.prerelease);
    case '>':
      return (isPartial ? orderBy(given) : order) > 0;
    case '<':
      return order < 0;
    case '>=':
    case '=>':
      return order >= 0;
    case '<=':
    case '=<':
      return (isExact ? order : orderBy(given === 1 ? 1 : 2)) <= 0;
    case '~':
    case '~>':
      return isTilde();
    case '^':
      return order >= 0 && orderBy(major > 0 || given === 1 ? 1 : minor > 0 || given === 2 ? 2 : 3) === 0;
    default:
      return isExact ? order === 0 : isTilde();
  }
}
