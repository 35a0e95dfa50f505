/**
 * CEL's operators, `size`, and the conversions between its basic types.
 * @source github.com/google/cel-go/common/stdlib/standard.go
 */

import { goFloat } from '../../../../lib/go-float.ts';
import { textOfUtf8, utf8Bytes } from '../../../../lib/utf8.ts';
import { type CelMap, compare, entriesOf, equal, fail, includes, typeNameOf, valueIn } from '../cel-values.ts';
import { type Overload, overload } from './overload.ts';

export const ORDERED = ['bool', 'int', 'uint', 'double', 'string', 'bytes', 'timestamp', 'duration'];
const NUMBERS = ['int', 'uint', 'double'];

export function operators(): readonly Overload[] {
  return [
    overload('!_(bool): bool', (value: boolean) => !value),
    overload('_==_(A, A): bool', equal),
    overload('_!=_(A, A): bool', (left: unknown, right: unknown) => !equal(left, right)),
    overload('@in(A, list(A)): bool', (item: unknown, list: unknown[]) => includes(list, item)),
    overload('@in(K, map(K, V)): bool', (key: unknown, map: CelMap) => valueIn(map, key) !== undefined),
    overload('_+_(string, string): string', (left: string, right: string) => left + right),
    overload('_+_(bytes, bytes): bytes', (left: Uint8Array, right: Uint8Array) => Uint8Array.from([...left, ...right])),
    overload('_+_(list(A), list(A)): list(A)', (left: unknown[], right: unknown[]) => [...left, ...right]),
    ...size('string', (text: string) => [...text].length),
    ...size('bytes', (bytes: Uint8Array) => bytes.length),
    ...size('list(A)', (list: unknown[]) => list.length),
    ...size('map(K, V)', (map: CelMap) => entriesOf(map).length),
    ...comparisons(),
    ...arithmetic(),
    ...conversions(),
  ];
}

function size(type: string, count: (value: never) => number): Overload[] {
  return [`size(${type}): int`, `${type} size(): int`].map((signature) =>
    overload(signature, (value) => BigInt(count(value))),
  );
}

function comparisons(): Overload[] {
  const pairs = ORDERED.flatMap((left) =>
    (NUMBERS.includes(left) ? NUMBERS : [left]).map((right) => `${left}, ${right}`),
  );
  return pairs.flatMap((pair) => [
    overload(`_<_(${pair}): bool`, (left, right) => compare(left, right) < 0),
    overload(`_<=_(${pair}): bool`, (left, right) => compare(left, right) <= 0),
    overload(`_>_(${pair}): bool`, (left, right) => compare(left, right) > 0),
    overload(`_>=_(${pair}): bool`, (left, right) => compare(left, right) >= 0),
  ]);
}

function signed(value: bigint): bigint {
  return BigInt.asIntN(64, value) === value ? value : fail('integer overflow');
}

function unsigned(value: bigint): bigint {
  return BigInt.asUintN(64, value) === value ? value : fail('unsigned integer overflow');
}

function arithmetic(): Overload[] {
  const integers = (type: string, checked: (value: bigint) => bigint) => [
    overload(`_+_(${type}, ${type}): ${type}`, (a: bigint, b: bigint) => checked(a + b)),
    overload(`_-_(${type}, ${type}): ${type}`, (a: bigint, b: bigint) => checked(a - b)),
    overload(`_*_(${type}, ${type}): ${type}`, (a: bigint, b: bigint) => checked(a * b)),
    overload(`_/_(${type}, ${type}): ${type}`, (a: bigint, b: bigint) =>
      b === 0n ? fail('division by zero') : checked(a / b),
    ),
    overload(`_%_(${type}, ${type}): ${type}`, (a: bigint, b: bigint) => (b === 0n ? fail('modulus by zero') : a % b)),
  ];
  return [
    ...integers('int', signed),
    ...integers('uint', unsigned),
    overload('-_(int): int', (a: bigint) => signed(-a)),
    overload('-_(double): double', (a: number) => -a),
    overload('_+_(double, double): double', (a: number, b: number) => a + b),
    overload('_-_(double, double): double', (a: number, b: number) => a - b),
    overload('_*_(double, double): double', (a: number, b: number) => a * b),
    overload('_/_(double, double): double', (a: number, b: number) => a / b),
  ];
}

function conversions(): Overload[] {
  const notOf = (type: string) => fail(`type conversion error from 'string' to '${type}'`);
  const whole = (value: number | bigint) => {
    if (typeof value === 'bigint') return value;
    return Number.isFinite(value) ? BigInt(Math.trunc(value)) : fail('integer overflow');
  };
  return [
    ...ORDERED.map((type) => overload(`${type}(${type}): ${type}`, (value: unknown) => value)),
    overload('dyn(A): dyn', (value: unknown) => value),
    overload('type(A): type(A)', typeNameOf),
    ...['uint', 'double'].map((type) =>
      overload(`int(${type}): int`, (value: number | bigint) => signed(whole(value))),
    ),
    ...['int', 'double'].map((type) =>
      overload(`uint(${type}): uint`, (value: number | bigint) => unsigned(whole(value))),
    ),
    ...['int', 'uint'].map((type) => overload(`double(${type}): double`, Number)),
    ...['bool', 'int', 'uint'].map((type) => overload(`string(${type}): string`, String)),
    overload('string(double): string', goFloat),
    overload('int(string): int', (text: string) => (/^[+-]?\d+$/.test(text) ? signed(BigInt(text)) : notOf('int'))),
    overload('uint(string): uint', (text: string) => (/^\d+$/.test(text) ? unsigned(BigInt(text)) : notOf('uint'))),
    overload('double(string): double', (text: string) =>
      /^\S+$/.test(text) && !Number.isNaN(Number(text)) ? Number(text) : notOf('double'),
    ),
    overload(
      'bool(string): bool',
      (text: string) =>
        /^(1|t|T|true|True|TRUE)$/.test(text) || (!/^(0|f|F|false|False|FALSE)$/.test(text) && notOf('bool')),
    ),
    overload('bytes(string): bytes', utf8Bytes),
    overload(
      'string(bytes): string',
      (bytes: Uint8Array) => textOfUtf8(bytes) ?? fail('invalid UTF-8 in bytes, cannot convert to string'),
    ),
  ];
}
