/** Checks a service-account token as a third party does, with Node's cryptography instead of ours. */
import { createPublicKey, type JsonWebKey, verify } from 'node:crypto';

/** @param jwks  the text of /openid/v1/jwks */
export function isVerified(token: string, jwks: string): boolean {
  const [header = '', payload = '', signature = ''] = token.trim().split('.');
  const { alg, kid }: { alg: string; kid: string } = JSON.parse(Buffer.from(header, 'base64url').toString());
  const { keys }: { keys: JsonWebKey[] } = JSON.parse(jwks);
  const jwk = keys.find((key) => key['kid'] === kid && key['alg'] === alg);
  if (jwk === undefined) return false;
  const key = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' } as const;
  return verify(`sha${alg.slice(2)}`, Buffer.from(`${header}.${payload}`), key, Buffer.from(signature, 'base64url'));
}

/** The same header and signature, with another expiry. */
export function prolonged(token: string): string {
  const [header, payload = '', signature] = token.trim().split('.');
  const claims: object = JSON.parse(Buffer.from(payload, 'base64url').toString());
  return [header, Buffer.from(JSON.stringify({ ...claims, exp: 2 ** 32 })).toString('base64url'), signature].join('.');
}
