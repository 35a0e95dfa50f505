/**
 * The greatest cost of one call of a CEL function, and the greatest length of its result. Reading ten characters costs 1.
 * @source staging/src/k8s.io/apiserver/pkg/cel/library/cost.go, github.com/google/cel-go/checker/cost.go, ext/{lists,sets}.go
 */
import type { ExpressionOf } from './cel-syntax.ts';
import { type CelType, isDynamic } from './cel-types.ts';

/** What is known about an argument. */
export interface Sized {
  readonly type: CelType;
  readonly size: number;
  /** The size of its items, if it is a list. */
  readonly itemSize: number;
  /** Its value, if it is a literal. */
  readonly literal: unknown;
}

interface CallCost {
  readonly cost: number;
  readonly size?: number;
}

/** The size of a value about which nothing is known. */
export const UNKNOWN = 2 ** 64;
export const LIST_COST = 10;
export const MAP_COST = 30;
/** The length that is assumed for the regular expression of a named format. */
const FORMAT_PATTERN = 128;

const reading = (characters: number) => Math.ceil(characters * 0.1);
const matching = (text: Sized, pattern: Sized) => reading(text.size + 1) * Math.ceil(pattern.size / 4);
const newList = (size: number, costOfEach = 1) => ({ cost: Math.ceil(size * costOfEach) + 1 + LIST_COST, size });
const numberOr = ({ literal }: Sized, fallback: number) => (typeof literal === 'bigint' ? Number(literal) : fallback);
const mayBe = ({ type }: Sized, ...names: string[]) => isDynamic(type) || names.includes(type.name);
const hasTexts = ({ type }: Sized) => ['string', 'bytes'].includes(type.params[0]?.name ?? '');

/** The arguments include the receiver of a method. With one argument, `b` is `a`. */
export function callCost(call: ExpressionOf<'call'>, a: Sized, b: Sized, c: Sized | undefined): CallCost {
  return operatorCost(call.name, a, b) ?? textCost(call, a, b, c) ?? listCost(call.name, a, b, c) ?? { cost: 1 };
}

function operatorCost(name: string, a: Sized, b: Sized): CallCost | undefined {
  const areTexts = mayBe(a, 'string', 'bytes') && mayBe(b, 'string', 'bytes');
  const comparing = { cost: reading(Math.min(a.size, b.size)) };
  const size = a.size + b.size;
  switch (name) {
    case '_==_':
      return ['ip', 'cidr', 'quantity', 'semver', 'format', 'url'].includes(a.type.name) ? { cost: 1 } : comparing;
    case '_!=_':
      return comparing;
    case '_<_':
    case '_<=_':
    case '_>_':
    case '_>=_':
      return areTexts ? comparing : undefined;
    case '_+_':
      return areTexts
        ? { cost: reading(size), size }
        : mayBe(a, 'list') && mayBe(b, 'list')
          ? { cost: 1, size }
          : undefined;
    case '@in':
      return mayBe(b, 'list') ? { cost: b.size } : undefined;
    default:
      return undefined;
  }
}

/** Functions that read their first argument once. */
const PARSING = /^(format|cidr|isIP|isCIDR|quantity|isQuantity|semver|isSemver)$/;
/** The same, with a result that is no longer than the argument. */
const COPYING = /^(url|jsonpatch\.escapeKey|lowerAscii|upperAscii|substring|trim)$/;

function textCost(
  { name, isMethod }: ExpressionOf<'call'>,
  a: Sized,
  b: Sized,
  c: Sized | undefined,
): CallCost | undefined {
  if (PARSING.test(name) || (name === 'ip' && !isMethod)) return { cost: reading(a.size) };
  if (COPYING.test(name) || (name === 'string' && mayBe(a, 'bytes'))) return { cost: reading(a.size), size: a.size };
  const addressText = mayBe(b, 'string') ? reading(b.size) : 0;
  switch (name) {
    case 'bytes':
      return mayBe(a, 'string') ? { cost: reading(a.size), size: a.size * 4 } : undefined;
    case 'strings.quote':
      return { cost: reading(a.size), size: a.size * 2 + 2 };
    case 'startsWith':
    case 'endsWith':
      return { cost: reading(b.size) };
    case 'contains':
      return { cost: reading(a.size) * reading(b.size) };
    case 'matches':
      return isMethod ? { cost: matching(a, b) } : undefined;
    case 'find':
    case 'findAll':
      return { cost: matching(a, b), size: a.size };
    case 'replace':
      return { cost: reading(2 * a.size), size: replacedSize(a.size, b, c?.size ?? 0) };
    case 'split':
      return { cost: reading(2 * a.size), size: c === undefined ? a.size : numberOr(c, a.size) };
    case 'ip.isCanonical':
      return { cost: reading(2 * a.size) };
    case 'containsIP':
      return { cost: 4 + addressText };
    case 'containsCIDR':
      return { cost: 7 + addressText };
    case 'validate':
      return { cost: (reading(b.size) * FORMAT_PATTERN) / 4 };
    default:
      return undefined;
  }
}

function replacedSize(size: number, from: Sized, toSize: number): number {
  const shortest = typeof from.literal === 'string' ? from.size : 0;
  if (shortest === 0) return (size + 1) * toSize + size;
  return toSize <= shortest ? size : Math.ceil(size / shortest) * toSize;
}

function listCost(name: string, a: Sized, b: Sized, c: Sized | undefined): CallCost | undefined {
  const isList = a.type.name === 'list';
  if (/^(isSorted|sum|min|max|indexOf|lastIndexOf)$/.test(name))
    return { cost: isList ? a.size * (1 + (hasTexts(a) ? reading(a.itemSize) : 0)) : reading(a.size) };
  if (name.startsWith('sets.')) return { cost: a.size * b.size * (name === 'sets.equivalent' ? 2 : 1) + 1 };
  switch (name) {
    case 'join': {
      const size = (isList ? a.size * a.itemSize : 0) + (b === a ? 0 : b.size * Math.max(0, a.size - 1));
      return { cost: reading(size), size };
    }
    case 'slice':
      return newList((c === undefined ? a.size : numberOr(c, a.size)) - numberOr(b, 0));
    case 'lists.range':
      return newList(numberOr(a, UNKNOWN));
    case 'reverse':
      return newList(a.size);
    case 'flatten':
      return newList(a.size, b === a ? 1 : numberOr(b, UNKNOWN));
    case 'distinct':
    case 'sort':
      return newList(a.size ** 2, name === 'sort' && hasTexts(a) ? 2.1 : 2);
    default:
      return undefined;
  }
}
