/**
 * Keys that real tools made. The id of such a key contains its whole public part, so that it can stand wherever the id of a simulated key does,
 * and still verify real signatures.
 * @source RFC 5280 (SubjectPublicKeyInfo), RFC 8017 (RSA), RFC 5480 and 5915 (elliptic curves), RFC 8410 (Ed25519), RFC 5208 (PKCS #8)
 */
import { base64ToBytes, bytesToBase64Url } from '../base64.ts';
import { publicPoint } from './cryptography.lazy.ts';
import {
  bits,
  bitsIn,
  childrenOf,
  type Element,
  fieldsIn,
  identifier,
  identifierIn,
  integer,
  nothing,
  sequence,
  TAG,
  withoutLeadingZeros,
} from './der.ts';
import { rsaPrivateKey } from './rsa.ts';
import type { Curve, PrivateKey, PublicKey } from './types.ts';

const PREFIX = 'spki.';
const RSA = '1.2.840.113549.1.1.1';
const ELLIPTIC = '1.2.840.10045.2.1';
const CURVES: ReadonlyMap<string, Curve> = new Map([
  ['1.2.840.10045.3.1.7', 'P-256'],
  ['1.3.132.0.34', 'P-384'],
  ['1.3.132.0.35', 'P-521'],
  ['1.3.101.112', 'Ed25519'],
]);

/** @param info  a SubjectPublicKeyInfo */
export function realKeyId(info: Uint8Array): string {
  return PREFIX + bytesToBase64Url(info);
}

/** The SubjectPublicKeyInfo of a real key; undefined for a simulated one. */
export function keyInfoOf(keyId: string): Uint8Array | undefined {
  return keyId.startsWith(PREFIX) ? base64ToBytes(keyId.slice(PREFIX.length)) : undefined;
}

/** Undefined for a simulated key, and for an algorithm that Go does not support either. */
export function publicKeyOf(keyId: string): PublicKey | undefined {
  const [algorithm, key] = fieldsIn(keyInfoOf(keyId));
  const curve = curveOf(algorithm);
  if (curve !== undefined) return { type: curve, point: bitsIn(key) };
  const [modulus, exponent] = fieldsIn(bitsIn(key));
  if (identifierIn(childrenOf(algorithm)[0]) !== RSA || modulus === undefined || exponent === undefined)
    return undefined;
  return { type: 'RSA', modulus: withoutLeadingZeros(modulus.content), exponent: exponent.content };
}

/** The SubjectPublicKeyInfo of a key. */
export function keyInfoFor(key: PublicKey): Uint8Array {
  if (key.type === 'RSA') {
    const numbers = sequence(integer(key.modulus), integer(key.exponent));
    return sequence(sequence(identifier(RSA), nothing()), bits(numbers));
  }
  const names = [...CURVES].filter(([, curve]) => curve === key.type).map(([name]) => name);
  const algorithm = key.type === 'Ed25519' ? names : [ELLIPTIC, ...names];
  return sequence(sequence(...algorithm.map(identifier)), bits(key.point));
}

interface KeyParts {
  readonly publicKey: PublicKey;
  /** The primes of an RSA key, or the one secret number of a curve's key. */
  readonly secrets: readonly Uint8Array[];
}

/** The id of a private key in PKCS #1, SEC 1 or PKCS #8; undefined for any other data, such as an encrypted key. */
export function privateKeyIdIn(bytes: Uint8Array): string | undefined {
  const parts = keyPartsIn(bytes);
  return parts && realKeyId(keyInfoFor(parts.publicKey));
}

/** Reads the same formats as `privateKeyIdIn`. @returns undefined also for Ed25519, with which nothing signs here */
export function privateKeyIn(bytes: Uint8Array): PrivateKey | undefined {
  const { publicKey, secrets = [] } = keyPartsIn(bytes) ?? {};
  const [secret] = secrets;
  if (publicKey === undefined || secret === undefined || publicKey.type === 'Ed25519') return undefined;
  return publicKey.type === 'RSA' ? rsaPrivateKey(publicKey, secrets) : { type: publicKey.type, publicKey, secret };
}

function keyPartsIn(bytes: Uint8Array): KeyParts | undefined {
  const [version, second, third] = fieldsIn(bytes);
  if (version?.tag !== TAG.integer || third === undefined) return undefined;
  if (second?.tag === TAG.integer) return rsaParts(bytes);
  if (second?.tag === TAG.octetString) return curveParts(curveOf(third), second);
  if (identifierIn(childrenOf(second)[0]) === RSA) return rsaParts(third.content);
  const curve = curveOf(second);
  return curveParts(curve, curve === 'Ed25519' ? childrenOf(third)[0] : fieldsIn(third.content)[1]);
}

function rsaParts(bytes: Uint8Array): KeyParts | undefined {
  const [, modulus, exponent, , first, second, , , , others] = fieldsIn(bytes);
  if (modulus === undefined || exponent === undefined) return undefined;
  const primes = [first, second, ...childrenOf(others).map((other) => childrenOf(other)[0])];
  return {
    publicKey: { type: 'RSA', modulus: withoutLeadingZeros(modulus.content), exponent: exponent.content },
    secrets: primes.flatMap((prime) => (prime === undefined ? [] : [prime.content])),
  };
}

function curveParts(curve: Curve | undefined, secret: Element | undefined): KeyParts | undefined {
  if (curve === undefined || secret === undefined) return undefined;
  const point = publicPoint(curve, secret.content);
  return point && { publicKey: { type: curve, point }, secrets: [secret.content] };
}

/** The curve is the algorithm's parameter, or for Ed25519 the algorithm itself. */
function curveOf(algorithm: Element | undefined): Curve | undefined {
  return CURVES.get(identifierIn(childrenOf(algorithm).at(-1)));
}
