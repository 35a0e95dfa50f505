/**
 * Service-account tokens: real JSON Web Tokens, which any verifier can check with the keys that the API server publishes.
 * @source pkg/serviceaccount/claims.go, pkg/serviceaccount/jwt.go
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToBase64Url, decodeBase64, utf8Bytes } from '../../../lib/base64.ts';
import { publicNumbersOf } from '../../../lib/certificates/certificate.ts';
import { keyInfoOf } from '../../../lib/certificates/real-keys.ts';
import type { PrivateKey } from '../../../lib/certificates/types.ts';
import { isWebSignature, signedJson, type WebKey, webKeyOf } from '../../../lib/certificates/web-signature.ts';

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
function claimsOfSecretToken(claims: Readonly<Record<string, unknown>>): TokenClaims {
  const text = (name: string) => String(claims[CLAIM + name] ?? '');
  return {
    aud: [],
    exp: Number.MAX_SAFE_INTEGER,
    iat: 0,
    iss: SECRET_ISSUER,
    jti: '',
    'kubernetes.io': {
      namespace: text('namespace'),
      secret: { name: text('secret.name'), uid: '' },
      serviceaccount: { name: text('service-account.name'), uid: text('service-account.uid') },
    },
    nbf: 0,
    sub: String(claims['sub']),
  };
}

/** Parses a token without verifying it; undefined when it is not a service-account token. */
export function parseToken(token: string): ParsedToken | undefined {
  const parts = token.split('.');
  if (parts.length !== 3) return undefined;
  try {
    const payload: unknown = JSON.parse(decodeBase64(parts[1]!) ?? '');
    const claims = isSecretTokenPayload(payload) ? claimsOfSecretToken(payload) : payload;
    if (!isClaims(claims)) return undefined;
    const header: unknown = JSON.parse(decodeBase64(parts[0]!) ?? '');
    const kid = typeof header === 'object' && header !== null && 'kid' in header ? String(header.kid) : '';
    return { claims, kid, signed: `${parts[0]}.${parts[1]}`, signature: parts[2]! };
  } catch {
    return undefined;
  }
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

function isSecretTokenPayload(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && 'iss' in value && value.iss === SECRET_ISSUER;
}

function isClaims(value: unknown): value is TokenClaims {
  if (typeof value !== 'object' || value === null || !('iss' in value) || !('kubernetes.io' in value)) return false;
  const own = value['kubernetes.io'];
  return typeof own === 'object' && own !== null && 'serviceaccount' in own;
}
