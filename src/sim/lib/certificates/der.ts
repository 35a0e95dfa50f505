/** Reads and writes ASN.1 DER, as far as certificates and keys use it. */
import { concatBytes } from '@noble/hashes/utils.js';
import { formatTime, parseTime } from '../time/time.ts';
import { utf8Bytes } from '../utf8.ts';

export const TAG = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  null: 0x05,
  objectIdentifier: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
  /** Plus the number of the field. */
  implicit: 0x80,
  explicit: 0xa0,
} as const;

export interface Element {
  readonly tag: number;
  /** Including the header. */
  readonly whole: Uint8Array;
  readonly content: Uint8Array;
}

/** The consecutive elements of DER data; truncated ones are left out. */
export function elements(bytes: Uint8Array = new Uint8Array()): Element[] {
  const found: Element[] = [];
  for (let at = 0; at + 2 <= bytes.length; ) {
    let length = bytes[at + 1]!;
    let start = at + 2;
    if (length > 0x80) {
      const digits = bytes.subarray(start, start + (length & 0x7f));
      start += digits.length;
      length = digits.reduce((sum, digit) => sum * 256 + digit, 0);
    }
    const end = start + length;
    if (end > bytes.length) break;
    found.push({ tag: bytes[at]!, whole: bytes.subarray(at, end), content: bytes.subarray(start, end) });
    at = end;
  }
  return found;
}

export const childrenOf = (element: Element | undefined): Element[] => elements(element?.content);

/** The fields of the sequence that the data begins with. */
export const fieldsIn = (bytes: Uint8Array | undefined): Element[] => childrenOf(elements(bytes)[0]);

/** The bytes of a bit string, without the number of unused bits. */
export const bitsIn = (element: Element | undefined): Uint8Array => element?.content.subarray(1) ?? new Uint8Array();

/** An object identifier, such as `2.5.4.3`; empty for any other element. */
export function identifierIn(element: Element | undefined): string {
  if (element?.tag !== TAG.objectIdentifier) return '';
  const numbers = [0];
  for (const byte of element.content) {
    numbers.push(numbers.pop()! * 128 + (byte & 0x7f));
    if (byte < 0x80) numbers.push(0);
  }
  const [first = 0, ...rest] = numbers.slice(0, -1);
  const root = Math.min(2, Math.floor(first / 40));
  return [root, first - root * 40, ...rest].join('.');
}

/** @returns epoch milliseconds */
export function timeIn(element: Element | undefined): number | undefined {
  const digits = String.fromCharCode(...(element?.content.subarray(0, 16) ?? []));
  const century = element?.tag === TAG.utcTime ? (digits < '50' ? '20' : '19') : '';
  return parseTime((century + digits).replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z'));
}

export const sequence = (...parts: readonly Uint8Array[]): Uint8Array => value(TAG.sequence, ...parts);
export const set = (...parts: readonly Uint8Array[]): Uint8Array => value(TAG.set, ...parts);
export const octets = (content: Uint8Array): Uint8Array => value(TAG.octetString, content);
export const text = (content: string): Uint8Array => value(TAG.utf8String, utf8Bytes(content));
export const yes = (): Uint8Array => value(TAG.boolean, Uint8Array.of(0xff));
export const nothing = (): Uint8Array => value(TAG.null);

/** `[tag] EXPLICIT`: wraps other values. */
export const explicit = (tag: number, ...parts: readonly Uint8Array[]): Uint8Array =>
  value(TAG.explicit + tag, ...parts);
/** `[tag] IMPLICIT`: replaces the value's own tag. */
export const implicit = (tag: number, content: Uint8Array): Uint8Array => value(TAG.implicit + tag, content);

/** A non-negative integer from big-endian bytes. */
export function integer(bytes: Uint8Array): Uint8Array {
  const short = withoutLeadingZeros(bytes);
  return (short[0] ?? 0) >= 0x80 ? value(TAG.integer, Uint8Array.of(0), short) : value(TAG.integer, short);
}

export function withoutLeadingZeros(bytes: Uint8Array): Uint8Array {
  let start = 0;
  while (start < bytes.length - 1 && bytes[start] === 0) start++;
  return bytes.subarray(start);
}

/** A bit string whose last `unused` bits are padding. */
export function bits(content: Uint8Array, unused = 0): Uint8Array {
  return value(TAG.bitString, Uint8Array.of(unused), content);
}

/** An object identifier, such as `2.5.4.3`. */
export function identifier(dotted: string): Uint8Array {
  const [first = 0, second = 0, ...rest] = dotted.split('.').map(Number);
  const bytes = [first * 40 + second];
  for (const number of rest) {
    const digits = [number & 0x7f];
    for (let left = number >>> 7; left > 0; left >>>= 7) digits.unshift((left & 0x7f) | 0x80);
    bytes.push(...digits);
  }
  return value(TAG.objectIdentifier, Uint8Array.from(bytes));
}

/** In whole seconds: UTCTime until 2049, GeneralizedTime from 2050. */
export function time(epochMs: number): Uint8Array {
  const digits = formatTime(epochMs).replace(/[-:T]/g, '');
  return digits < '2050'
    ? value(TAG.utcTime, utf8Bytes(digits.slice(2)))
    : value(TAG.generalizedTime, utf8Bytes(digits));
}

function value(tag: number, ...parts: readonly Uint8Array[]): Uint8Array {
  const content = concatBytes(...parts);
  const { length } = content;
  if (length < 0x80) return concatBytes(Uint8Array.of(tag, length), content);
  const size = withoutLeadingZeros(Uint8Array.of(length >> 24, length >> 16, length >> 8, length));
  return concatBytes(Uint8Array.of(tag, 0x80 + size.length, ...size), content);
}
