/** Elliptic curves, and the signatures of real certificates. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { p256, p384, p521 } from '@noble/curves/nist.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { isRsaSignature } from './rsa.ts';
import type { Curve, EcdsaCurve, PublicKey } from './types.ts';

/** By its number of bits; 160 is SHA-1. */
export type Hash = 160 | 256 | 384 | 512;

const CURVES = { 'P-256': p256, 'P-384': p384, 'P-521': p521 };
const HASHES = { 160: sha1, 256: sha256, 384: sha384, 512: sha512 };

/** @returns undefined if the secret is no key of this curve */
export function publicPoint(curve: Curve, secret: Uint8Array): Uint8Array | undefined {
  try {
    return curve === 'Ed25519' ? ed25519.getPublicKey(secret) : CURVES[curve].getPublicKey(secret, false);
  } catch {
    return undefined;
  }
}

export function isSignature(signature: Uint8Array, message: Uint8Array, hash: Hash, key: PublicKey): boolean {
  const digest = HASHES[hash];
  try {
    if (key.type === 'RSA') return isRsaSignature(signature, digest(message), key);
    if (key.type === 'Ed25519') return ed25519.verify(signature, message, key.point);
    const options = { format: 'der', prehash: false, lowS: false } as const;
    return CURVES[key.type].verify(signature, digest(message), key.point, options);
  } catch {
    // A malformed key or signature.
    return false;
  }
}

/** ECDSA with the curve's usual hash, as `r` and `s` side by side. It needs no random numbers (RFC 6979). */
export function curveSignature(message: Uint8Array, curve: EcdsaCurve, secret: Uint8Array): Uint8Array {
  return CURVES[curve].sign(message, secret);
}

/** A signature as certificates and signing requests have it. ECDSA uses the curve's usual hash. */
export function x509Signature(message: Uint8Array, curve: Curve, secret: Uint8Array): Uint8Array {
  return curve === 'Ed25519' ? ed25519.sign(message, secret) : CURVES[curve].sign(message, secret, { format: 'der' });
}

/** Verifies a signature in the format of `curveSignature`. */
export function isCurveSignature(
  signature: Uint8Array,
  message: Uint8Array,
  curve: EcdsaCurve,
  point: Uint8Array,
): boolean {
  try {
    return CURVES[curve].verify(signature, message, point, { lowS: false });
  } catch {
    // A malformed key or signature.
    return false;
  }
}
