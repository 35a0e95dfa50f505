import { createPrivateKey, createPublicKey, verify } from 'node:crypto';
import { expect, it } from 'vitest';
import { privateKeyIdOf } from '../../../src/sim/lib/certificates/certificate.ts';
import { bitsIn, childrenOf, fieldsIn } from '../../../src/sim/lib/certificates/der.ts';
import { newKey } from '../../../src/sim/lib/certificates/new-key.ts';
import { readSigningRequest } from '../../../src/sim/lib/certificates/x509.ts';

it.each([
  ['RSA3072', 'sha256', { modulusLength: 3_072 }],
  ['RSA4096', 'sha256', { modulusLength: 4_096 }],
  ['ECDSAP256', 'sha256', { namedCurve: 'prime256v1' }],
  ['ECDSAP384', 'sha384', { namedCurve: 'secp384r1' }],
  ['ECDSAP521', 'sha512', { namedCurve: 'secp521r1' }],
  ['ED25519', null, {}],
] as const)('Node reads a new key of type %s, and verifies its signing request', (type, hash, details) => {
  const { key, request } = newKey(type, 'seed');
  const [content, , signature] = fieldsIn(request);
  const publicKey = createPublicKey({ key: Buffer.from(childrenOf(content)[2]!.whole), format: 'der', type: 'spki' });
  expect(publicKey.asymmetricKeyDetails).toMatchObject(details);
  expect(verify(hash, content!.whole, publicKey, bitsIn(signature))).toBe(true);
  expect(createPublicKey(createPrivateKey(key)).equals(publicKey)).toBe(true);
  expect(privateKeyIdOf(key)).toBe(readSigningRequest(request)?.keyId);
  expect(newKey(type, 'other').key).not.toBe(key);
});
