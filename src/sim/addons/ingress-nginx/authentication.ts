/** The annotations `auth-…`: passwords from a Secret. @source internal/ingress/annotations/auth/main.go */

import { nginxPage } from '../../k8s/api/protocols/nginx-page.ts';
import type { Ingress, Secret } from '../../k8s/api/types.ts';
import { OTHER_HASHES, userOf } from '../../lib/apache-password.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { refusal } from '../shared/unsimulated.ts';
import { PREFIX } from './annotations.ts';

/** Tagged by `k`, because saved sessions contain it. */
export type Authentication =
  | { readonly k: 'basic'; readonly realm: string; readonly users: readonly string[] }
  /** The Secret cannot be read, so nobody gets in. */
  | { readonly k: 'denied'; readonly error: string }
  | { readonly k: 'absent'; readonly what: string };

export function authenticationOf(
  { metadata }: Ingress,
  secrets: ReadonlyMap<string, Secret>,
): Authentication | undefined {
  const own = (name: string) => metadata.annotations?.[PREFIX + name];
  if (own('auth-type') === undefined) return undefined;
  if (own('auth-type') !== 'basic') return { k: 'absent', what: 'auth-type other than basic' };
  const name = own('auth-secret') ?? '';
  const key = name.includes('/') ? name : `${metadata.namespace}/${name}`;
  const secret = secrets.get(key);
  if (secret === undefined) return { k: 'denied', error: `unexpected error reading secret ${key}` };
  const data = secret.data ?? {};
  const realm = own('auth-realm') ?? '';
  if (own('auth-secret-type') === 'auth-map')
    return { k: 'basic', realm, users: Object.entries(data).map(([user, hash]) => `${user}:${decodeBase64(hash)}`) };
  const file = data['auth'];
  if (file === undefined) return { k: 'denied', error: `the secret ${name} does not contain a key with value auth` };
  return { k: 'basic', realm, users: (decodeBase64(file) ?? '').split('\n') };
}

/** @returns undefined if the request may pass */
export function refusalOf(wanted: Authentication, header: string | undefined): AppResponse | undefined {
  if (wanted.k === 'denied') return nginxPage(503, 'nginx');
  const user = wanted.k === 'basic' ? userOf(header, wanted.users) : undefined;
  if (wanted.k === 'absent' || user === undefined) return refusal(wanted.k === 'absent' ? wanted.what : OTHER_HASHES);
  if (user !== false) return undefined;
  const page = nginxPage(401, 'nginx');
  return { ...page, headers: { ...page.headers, 'WWW-Authenticate': `Basic realm="${wanted.realm}"` } };
}
