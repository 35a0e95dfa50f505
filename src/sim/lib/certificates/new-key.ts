/**
 * Makes a real key and a signing request without names, so that a real signer can certify the key.
 * @source RFC 5208 (PKCS #8), RFC 5915, RFC 8410, RFC 2986
 */
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { textOf } from '../bytes.ts';
import { utf8Bytes } from '../utf8.ts';
import { publicPoint, x509Signature } from './cryptography.lazy.ts';
import { bits, explicit, fieldsIn, identifier, integer, nothing, octets, sequence } from './der.ts';
import { pemBlock } from './pem.ts';
import { keyInfoFor } from './real-keys.ts';
import { newRsaKey, rsaKeyDer, rsaSignature } from './rsa.ts';
import type { Curve, KeyType, PublicKey } from './types.ts';

export interface NewKey {
  /** PEM of the private key, in PKCS #8. */
  readonly key: string;
  /** DER of the signing request. */
  readonly request: Uint8Array;
}

interface KeyPair {
  readonly publicKey: PublicKey;
  /** In the format of its algorithm. */
  readonly privateKey: Uint8Array;
  readonly signatureAlgorithm: Uint8Array;
  sign(message: Uint8Array): Uint8Array;
}

const PAIRS: Readonly<Record<KeyType, (seed: string) => KeyPair>> = {
  RSA3072: (seed) => rsaPair(seed, 3_072),
  RSA4096: (seed) => rsaPair(seed, 4_096),
  ECDSAP256: (seed) => curvePair(seed, 'P-256', 32, '1.2.840.10045.4.3.2'),
  ECDSAP384: (seed) => curvePair(seed, 'P-384', 48, '1.2.840.10045.4.3.3'),
  ECDSAP521: (seed) => curvePair(seed, 'P-521', 66, '1.2.840.10045.4.3.4'),
  ED25519: (seed) => curvePair(seed, 'Ed25519', 32, '1.3.101.112'),
};

const version = (number: number) => integer(Uint8Array.of(number));

/** The same seed gives the same key. */
export function newKey(type: KeyType, seed: string): NewKey {
  const { publicKey, privateKey, signatureAlgorithm, sign } = PAIRS[type](seed);
  const keyInfo = keyInfoFor(publicKey);
  const algorithm = fieldsIn(keyInfo)[0]!.whole;
  const content = sequence(version(0), sequence(), keyInfo, explicit(0));
  return {
    key: pemBlock('PRIVATE KEY', textOf(sequence(version(0), algorithm, octets(privateKey)))),
    request: sequence(content, signatureAlgorithm, bits(sign(content))),
  };
}

function rsaPair(seed: string, size: 3_072 | 4_096): KeyPair {
  const key = newRsaKey(seed, size);
  return {
    publicKey: key.publicKey,
    privateKey: rsaKeyDer(key),
    signatureAlgorithm: sequence(identifier('1.2.840.113549.1.1.11'), nothing()),
    sign: (message) => rsaSignature(sha256(message), key),
  };
}

function curvePair(seed: string, curve: Curve, secretBytes: number, algorithm: string): KeyPair {
  // The first byte is zero, which keeps the number below the order of every curve.
  const digest = sha512(utf8Bytes(seed));
  const secret = concatBytes(Uint8Array.of(0), digest, sha256(digest)).slice(0, secretBytes);
  const point = publicPoint(curve, secret)!;
  return {
    publicKey: { type: curve, point },
    privateKey: curve === 'Ed25519' ? octets(secret) : sequence(version(1), octets(secret), explicit(1, bits(point))),
    signatureAlgorithm: sequence(identifier(algorithm)),
    sign: (message) => x509Signature(message, curve, secret),
  };
}
