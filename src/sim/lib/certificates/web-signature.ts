/**
 * Real JSON Web Signatures, and public keys as JSON Web Keys: RS256 for RSA, and ES256, ES384 or ES512 for ECDSA.
 * @source RFC 7515, 7517 and 7518; pkg/serviceaccount/jwt.go for the key id
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { base64ToBytes, bytesToBase64Url, encodeBase64Url } from '../base64.ts';
import { utf8Bytes } from '../utf8.ts';
import { curveSignature, isCurveSignature } from './cryptography.lazy.ts';
import { keyInfoFor } from './real-keys.ts';
import { isRsaSignature, rsaSignature } from './rsa.ts';
import type { EcdsaCurve, PrivateKey, PublicKey } from './types.ts';

export type WebKey = { readonly use: 'sig'; readonly kid: string; readonly alg: string } & (
  | { readonly kty: 'RSA'; readonly n: string; readonly e: string }
  | { readonly kty: 'EC'; readonly crv: EcdsaCurve; readonly x: string; readonly y: string }
);

const ALGORITHMS = { RSA: 'RS256', 'P-256': 'ES256', 'P-384': 'ES384', 'P-521': 'ES512' };
/** The first byte of a point that has both coordinates. */
const UNCOMPRESSED = Uint8Array.of(4);

/** @returns undefined for Ed25519, which Kubernetes does not use for tokens */
export function webKeyOf(key: PublicKey): WebKey | undefined {
  if (key.type === 'Ed25519') return undefined;
  const [kid, alg] = [idOf(key), ALGORITHMS[key.type]];
  if (key.type === 'RSA')
    return { use: 'sig', kty: 'RSA', kid, alg, n: bytesToBase64Url(key.modulus), e: bytesToBase64Url(key.exponent) };
  const middle = (key.point.length + 1) / 2;
  const [x, y] = [bytesToBase64Url(key.point.subarray(1, middle)), bytesToBase64Url(key.point.subarray(middle))];
  return { use: 'sig', kty: 'EC', kid, crv: key.type, alg, x, y };
}

const headers = new WeakMap<PrivateKey, string>();

/** @returns `header.payload.signature` */
export function signedJson(payload: object, key: PrivateKey): string {
  if (!headers.has(key))
    headers.set(key, encodeBase64Url(JSON.stringify({ alg: ALGORITHMS[key.type], kid: idOf(key.publicKey) })));
  const text = `${headers.get(key)}.${encodeBase64Url(JSON.stringify(payload))}`;
  const message = utf8Bytes(text);
  const signature =
    key.type === 'RSA' ? rsaSignature(sha256(message), key) : curveSignature(message, key.type, key.secret);
  return `${text}.${bytesToBase64Url(signature)}`;
}

/** @param signed  `header.payload` */
export function isWebSignature(signature: string, signed: string, key: WebKey): boolean {
  const message = utf8Bytes(signed);
  if (key.kty === 'EC')
    return isCurveSignature(bytes(signature), message, key.crv, concatBytes(UNCOMPRESSED, bytes(key.x), bytes(key.y)));
  return isRsaSignature(bytes(signature), sha256(message), {
    type: 'RSA',
    modulus: bytes(key.n),
    exponent: bytes(key.e),
  });
}

function idOf(key: PublicKey): string {
  return bytesToBase64Url(sha256(keyInfoFor(key)));
}

function bytes(base64: string): Uint8Array {
  return base64ToBytes(base64) ?? new Uint8Array();
}
