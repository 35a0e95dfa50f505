/** The FNV-1a hash, as Go's hash/fnv computes it. */
import { utf8Bytes } from './utf8.ts';

export const FNV32_BASIS = 2_166_136_261;
const PRIME = 16_777_619;

/** FNV-32a of a text's UTF-16 units (two bytes each beyond ASCII), 0…2³²-1. */
export function fnv32a(text: string, seed: number = FNV32_BASIS): number {
  let hash = seed;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    hash = Math.imul(hash ^ (unit & 0xff), PRIME);
    if (unit > 0x7f) hash = Math.imul(hash ^ (unit >>> 8), PRIME);
  }
  return hash >>> 0;
}

const WIDE_BASIS = 0x6c62272e07bb014262b821756295c58dn;
const WIDE_PRIME = 0x1000000000000000000013bn;

/** FNV-128a of a text's UTF-8 bytes. */
export function fnv128a(text: string): bigint {
  let hash = WIDE_BASIS;
  for (const byte of utf8Bytes(text)) hash = BigInt.asUintN(128, (hash ^ BigInt(byte)) * WIDE_PRIME);
  return hash;
}
