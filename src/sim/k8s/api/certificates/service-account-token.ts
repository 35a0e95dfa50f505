/**
 * Service-account tokens: real JSON Web Tokens, which any verifier can check with the keys that the API server publishes.
 * @source pkg/serviceaccount/claims.go, pkg/serviceaccount/jwt.go
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToBase64Url, decodeBase64 } from '../../../lib/base64.ts';
import { publicNumbersOf } from '../../../lib/certificates/certificate.ts';
import { keyInfoOf } from '../../../lib/certificates/real-keys.ts';
import type { PrivateKey } from '../../../lib/certificates/types.ts';
import { isWebSignature, signedJson, type WebKey, webKeyOf } from '../../../lib/certificates/web-signature.ts';
import { at, has, integer, text, texts } from '../../../lib/fields.ts';
import { utf8Bytes } from '../../../lib/utf8.ts';

export interface TokenReference {
  readonly name: string;
  readonly uid: string;
}

/** The claims of a service-account token; times in seconds since the epoch. */
export interface TokenClaims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly node?: TokenReference | undefined;
    readonly pod?: TokenReference | undefined;
    readonly secret?: TokenReference | undefined;
    readonly serviceaccount: TokenReference;
    readonly warnafter?: number | undefined;
  };
  readonly nbf: number;
  readonly sub: string;
}

export interface ParsedToken {
  readonly claims: TokenClaims;
  /** The id of the key that the header names; empty if it names none. */
  readonly kid: string;
  /** The signed part: `header.payload`. */
  readonly signed: string;
  readonly signature: string;
}

/** Creates `header.payload.signature`, signed with the key. */
export function signToken(claims: TokenClaims, key: PrivateKey): string {
  return signedJson(claims, key);
}

/** Issuer of tokens stored in Secrets, which are valid as long as the Secret exists. */
export const SECRET_ISSUER = 'kubernetes/serviceaccount';

interface SecretTokenOwner {
  readonly namespace: string;
  readonly account: TokenReference;
  /** Name of the Secret. */
  readonly secret: string;
}

const CLAIM = 'kubernetes.io/serviceaccount/';
const NO_EXPIRY = Number.MAX_SAFE_INTEGER;

/** @source pkg/serviceaccount/legacy.go */
export function signSecretToken({ namespace, account, secret }: SecretTokenOwner, key: PrivateKey): string {
  const claims = {
    iss: SECRET_ISSUER,
    [`${CLAIM}namespace`]: namespace,
    [`${CLAIM}secret.name`]: secret,
    [`${CLAIM}service-account.name`]: account.name,
    [`${CLAIM}service-account.uid`]: account.uid,
    sub: `system:serviceaccount:${namespace}:${account.name}`,
  };
  return signedJson(claims, key);
}

/** Converts the claims of a Secret-based token to those of other tokens. It has no expiry and no audience. */
function claimsOfSecretToken(payload: unknown): TokenClaims {
  const claim = (name: string) => text(payload, CLAIM + name);
  return {
    aud: [],
    exp: NO_EXPIRY,
    iat: 0,
    iss: SECRET_ISSUER,
    jti: '',
    'kubernetes.io': {
      namespace: claim('namespace'),
      secret: { name: claim('secret.name'), uid: '' },
      serviceaccount: { name: claim('service-account.name'), uid: claim('service-account.uid') },
    },
    nbf: 0,
    sub: text(payload, 'sub'),
  };
}

/** Anyone can write a token, so each claim may be missing. @returns undefined if a time is not a number */
function claimsOf(payload: unknown): TokenClaims | undefined {
  if (text(payload, 'iss') === SECRET_ISSUER) return claimsOfSecretToken(payload);
  if (['exp', 'iat', 'nbf'].some((name) => typeof (at(payload, name) ?? 0) !== 'number')) return undefined;
  const [audience, own] = [at(payload, 'aud'), at(payload, 'kubernetes.io')];
  const reference = (name: string) => ({ name: text(own, name, 'name'), uid: text(own, name, 'uid') });
  const bound = (name: string) => (has(own, name) ? reference(name) : undefined);
  return {
    aud: typeof audience === 'string' ? [audience] : texts(audience),
    exp: has(payload, 'exp') ? integer(payload, 'exp') : NO_EXPIRY,
    iat: integer(payload, 'iat'),
    iss: text(payload, 'iss'),
    jti: text(payload, 'jti'),
    'kubernetes.io': {
      namespace: text(own, 'namespace'),
      node: bound('node'),
      pod: bound('pod'),
      secret: bound('secret'),
      serviceaccount: reference('serviceaccount'),
    },
    nbf: integer(payload, 'nbf'),
    sub: text(payload, 'sub'),
  };
}

/** Parses a token without verifying it; undefined when it is not a JSON Web Token. */
export function parseToken(token: string): ParsedToken | undefined {
  const [header = '', payload = '', signature, ...more] = token.split('.');
  if (signature === undefined || more.length > 0) return undefined;
  const jsonOf = (part: string): unknown => JSON.parse(decodeBase64(part) ?? '');
  try {
    const claims = claimsOf(jsonOf(payload));
    return claims && { claims, kid: text(jsonOf(header), 'kid'), signed: `${header}.${payload}`, signature };
  } catch {
    return undefined;
  }
}

/** What the claims of a Secret-based token lack. @source pkg/serviceaccount/legacy.go Validate */
export function incompleteSecretToken({ sub, 'kubernetes.io': own }: TokenClaims): string | undefined {
  const { namespace, secret, serviceaccount } = own;
  const needed = {
    sub,
    namespace,
    secretName: secret?.name,
    serviceAccountName: serviceaccount.name,
    serviceAccountUID: serviceaccount.uid,
  };
  const [missing] = Object.entries(needed).find(([, value]) => !value) ?? [];
  if (missing !== undefined) return `${missing} claim is missing`;
  return sub === `system:serviceaccount:${namespace}:${serviceaccount.name}` ? undefined : 'sub claim is invalid';
}

/** The public keys with these ids, as /openid/v1/jwks lists them. */
export function publishedKeys(keyIds: readonly string[]): WebKey[] {
  return keyIds.flatMap((keyId) => webKeyOf(publicNumbersOf(keyId)) ?? []);
}

/** The keys that may have signed the token: those that it names, or all if it names none. */
export function keysFor({ kid }: ParsedToken, keys: readonly WebKey[]): WebKey[] {
  return keys.filter((key) => kid === '' || key.kid === kid);
}

export function isSignedBy(token: ParsedToken, keys: readonly WebKey[]): boolean {
  return keysFor(token, keys).some((key) => isWebSignature(token.signature, token.signed, key));
}

/**
 * Whether this is a token from a session that version 1.0.0 or an earlier one has saved. Its signature is a hash of the text and of the id of a
 * simulated key. The id of a real public key is known to all, so it does not count.
 */
export function isSavedToken({ kid, signed, signature }: ParsedToken, keyIds: readonly string[]): boolean {
  const isOwnKey = keyIds.includes(kid) && keyInfoOf(kid) === undefined;
  return isOwnKey && signature === bytesToBase64Url(sha256(utf8Bytes(`${kid}\n${signed}`)));
}
