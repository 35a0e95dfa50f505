/**
 * RSA signatures with the padding of PKCS #1 v1.5, and keys that follow from a seed.
 * @source RFC 8017, 5.1.2 and 8.2
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { utf8Bytes } from '../utf8.ts';
import { identifier, integer, nothing, octets, sequence } from './der.ts';
import type { RsaPrivateKey, RsaPublicKey } from './types.ts';

const HASH_NAMES: Readonly<Record<number, string>> = {
  20: '1.3.14.3.2.26',
  32: '2.16.840.1.101.3.4.2.1',
  48: '2.16.840.1.101.3.4.2.2',
  64: '2.16.840.1.101.3.4.2.3',
};
/** Go's TLS refuses a larger modulus or exponent, because they take too long to verify. */
const MAX_MODULUS_BYTES = 1_024;
const MAX_EXPONENT_BYTES = 4;
/** The smallest key that Go signs or verifies with. */
const MIN_MODULUS_BYTES = 128;

/**
 * Every pod needs a signature, and 32 primes of 64 bits sign twenty times as fast as two large ones. A verifier sees an ordinary key of
 * 2,048 bits. It is easy to factor, which loses nothing, because the seeds are no secret either.
 */
const BITS_PER_PRIME = 64;
/** With these bits set, a number is odd, and a product of up to 64 such numbers has all its bits. */
const PRIME_BITS = 0xfe00_0000_0000_0001n;
const SMALL_PRIMES = [3n, 5n, 7n, 11n, 13n, 17n, 19n, 23n];
const EXPONENT = 65_537n;
const MAX_SEEDED_KEYS = 100;

const seededKeys = new Map<string, RsaPrivateKey>();

/** The sizes in bits that a new key may have. The first is the usual one. */
export const RSA_SIZES = [2_048, 3_072, 4_096] as const;
type RsaSize = (typeof RSA_SIZES)[number];

/** The seed of a key that is larger than usual ends in its size. */
export function sizedSeed(seed: string, bits: RsaSize): string {
  return bits === RSA_SIZES[0] ? seed : `${seed}-${bits}`;
}

export function seededKey(seed: string): RsaPrivateKey {
  let key = seededKeys.get(seed);
  if (key === undefined) {
    key = newRsaKey(seed, RSA_SIZES.find((bits) => seed.endsWith(`-${bits}`)) ?? RSA_SIZES[0]);
    if (seededKeys.size >= MAX_SEEDED_KEYS) seededKeys.clear();
    seededKeys.set(seed, key);
  }
  return key;
}

export function newRsaKey(seed: string, bits: RsaSize): RsaPrivateKey {
  const primes = Array.from({ length: bits / BITS_PER_PRIME }, (_, index) => seededPrime(`${seed} ${index}`));
  return keyOfPrimes(primes, EXPONENT);
}

/** A key of more than two primes in the format of PKCS #1. @source RFC 8017, A.1.2 */
export function rsaKeyDer({ publicKey, factors }: RsaPrivateKey): Uint8Array {
  const number = (value: bigint) => integer(bytesOfNumber(value));
  const primes = factors.map(({ prime }) => prime);
  const [first = 1n, second = 1n] = primes;
  const secret = inverse(numberOf(publicKey.exponent), productOf(primes.map((prime) => prime - 1n)));
  const others = factors
    .slice(2)
    .map(({ prime, exponent }, i) => [prime, exponent, inverse(productOf(primes.slice(0, i + 2)), prime)]);
  return sequence(
    number(1n),
    integer(publicKey.modulus),
    integer(publicKey.exponent),
    ...[secret, first, second, secret % (first - 1n), secret % (second - 1n), inverse(second, first)].map(number),
    sequence(...others.map((numbers) => sequence(...numbers.map(number)))),
  );
}

/** One Fermat test is enough: fewer than one in a billion numbers of this size pass it wrongly. */
function seededPrime(seed: string): bigint {
  for (let number = numberOf(sha256(utf8Bytes(seed)).subarray(0, 8)) | PRIME_BITS; ; number -= 2n) {
    const isCandidate = number % EXPONENT !== 1n && SMALL_PRIMES.every((prime) => number % prime !== 0n);
    if (isCandidate && power(2n, number - 1n, number) === 1n) return number;
  }
}

/** @returns undefined if the primes are not those of this public key, or if it is too small or too large to use */
export function rsaPrivateKey(key: RsaPublicKey, primeBytes: readonly Uint8Array[]): RsaPrivateKey | undefined {
  if (!isUsable(key) || key.modulus.length < MIN_MODULUS_BYTES) return undefined;
  const primes = primeBytes.map(numberOf);
  const isSound = primes.every((prime) => prime > 2n) && productOf(primes) === numberOf(key.modulus);
  return isSound ? keyOfPrimes(primes, numberOf(key.exponent)) : undefined;
}

function keyOfPrimes(primes: readonly bigint[], exponent: bigint): RsaPrivateKey {
  const modulus = productOf(primes);
  return {
    type: 'RSA',
    publicKey: { type: 'RSA', modulus: bytesOfNumber(modulus), exponent: bytesOfNumber(exponent) },
    factors: primes.map((prime) => ({
      prime,
      exponent: inverse(exponent, prime - 1n),
      weight: (modulus / prime) * inverse(modulus / prime, prime),
    })),
  };
}

/** Signs modulo each prime, and joins the results by the Chinese remainder theorem. */
export function rsaSignature(digest: Uint8Array, { publicKey: { modulus }, factors }: RsaPrivateKey): Uint8Array {
  const message = padded(digest, modulus.length);
  let sum = 0n;
  for (const { prime, exponent, weight } of factors) sum += power(message % prime, exponent, prime) * weight;
  return bytesOfNumber(sum % numberOf(modulus), modulus.length);
}

/** @param digest  of SHA-1, SHA-256, SHA-384 or SHA-512 */
export function isRsaSignature(signature: Uint8Array, digest: Uint8Array, key: RsaPublicKey): boolean {
  const { length } = key.modulus;
  const [number, modulus] = [numberOf(signature), numberOf(key.modulus)];
  if (signature.length !== length || !isUsable(key) || number >= modulus) return false;
  return power(number, numberOf(key.exponent), modulus) === padded(digest, length);
}

function isUsable({ modulus, exponent }: RsaPublicKey): boolean {
  return modulus.length <= MAX_MODULUS_BYTES && exponent.length <= MAX_EXPONENT_BYTES;
}

function padded(digest: Uint8Array, length: number): bigint {
  const info = sequence(sequence(identifier(HASH_NAMES[digest.length] ?? ''), nothing()), octets(digest));
  return BigInt(`0x01${'ff'.repeat(Math.max(8, length - info.length - 3))}00${bytesToHex(info)}`);
}

function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  let result = 1n;
  for (const bit of exponent.toString(2)) result = (bit === '1' ? result * result * base : result * result) % modulus;
  return result;
}

/** The extended Euclidean algorithm. */
function inverse(number: bigint, modulus: bigint): bigint {
  let [rest, nextRest, factor, nextFactor] = [modulus, number % modulus, 0n, 1n];
  while (nextRest !== 0n) {
    const quotient = rest / nextRest;
    [rest, nextRest] = [nextRest, rest - quotient * nextRest];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return (factor + modulus) % modulus;
}

function productOf(numbers: readonly bigint[]): bigint {
  return numbers.reduce((product, number) => product * number, 1n);
}

function numberOf(bytes: Uint8Array): bigint {
  return BigInt(`0x0${bytesToHex(bytes)}`);
}

function bytesOfNumber(number: bigint, minLength = 0): Uint8Array {
  const hex = number.toString(16);
  return hexToBytes(hex.padStart(2 * Math.max(minLength, Math.ceil(hex.length / 2)), '0'));
}
