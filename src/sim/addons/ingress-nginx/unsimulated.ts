/**
 * The annotations and the keys of the ConfigMap that are not simulated: all that are not listed here as working or as harmless. Each gets a notice.
 * If one decides whether a request gets in, or how it is sent on, that request is refused as well.
 */

import type { Ingress, StringMap } from '../../k8s/api/types.ts';
import { namePattern } from '../shared/unsimulated.ts';
import { PREFIX } from './annotations.ts';

/** These work as annotations, and as their defaults in the ConfigMap. */
const SHARED = `
  ssl-redirect force-ssl-redirect whitelist-source-range allowlist-source-range denylist-source-range custom-http-errors
  proxy-body-size proxy-buffer-size proxy-connect-timeout proxy-read-timeout`;

/** Buffers, logs and the tuning of connections, which no client here can notice. */
const HARMLESS = `
  client-body-buffer-size proxy-buffering proxy-buffers-number proxy-busy-buffers-size proxy-max-temp-file-size proxy-request-buffering
  proxy-send-timeout proxy-http-version ssl-ciphers ssl-prefer-server-ciphers enable-rewrite-log`;

const KNOWN_ANNOTATION = namePattern(`${SHARED} ${HARMLESS}
  affinity app-root auth-realm auth-secret auth-secret-type auth-type backend-protocol canary canary-by-* canary-weight canary-weight-total
  cors-* custom-headers default-backend enable-cors from-to-www-redirect limit-burst-multiplier limit-rpm limit-rps permanent-redirect
  permanent-redirect-code rewrite-target server-alias session-cookie-expires session-cookie-max-age session-cookie-name session-cookie-path
  temporal-redirect temporal-redirect-code upstream-vhost use-regex x-forwarded-prefix`);

const KNOWN_KEY = namePattern(`${SHARED} ${HARMLESS}
  add-headers allow-snippet-annotations annotations-risk-level global-allowed-response-headers proxy-set-headers strict-validate-path-type
  error-log-level keep-alive keep-alive-requests upstream-keepalive-* worker-* max-worker-* *-hash-bucket-size *-hash-max-size
  ssl-session-* ssl-buffer-size reuse-port enable-multi-accept lua-shared-dicts`);

/** Values that switch a setting off, or are its default. */
const OFF = /^(false|off|)$/;
const ON_BY_DEFAULT = namePattern('hsts hsts-include-subdomains use-http2 generate-request-id ignore-invalid-headers');

/** Names → the header that a request needs to be changed by them; empty if they change every request. */
const CHANGES_REQUESTS: readonly (readonly [RegExp, string])[] = [
  [
    namePattern(`auth-url auth-tls-secret global-auth-url satisfy block-* enable-modsecurity use-proxy-protocol backend-protocol
      configuration-snippet server-snippet location-snippet http-snippet proxy-ssl-secret proxy-ssl-verify upstream-hash-by`),
    '',
  ],
  [namePattern('use-forwarded-headers enable-real-ip'), 'x-forwarded-for'],
  [namePattern('use-forwarded-headers'), 'x-forwarded-proto'],
];

interface Setting {
  readonly name: string;
  /** `the annotation nginx.ingress.kubernetes.io/satisfy` */
  readonly what: string;
}

export function unsimulatedAnnotations({ metadata }: Ingress): Setting[] {
  return Object.entries(metadata.annotations ?? {}).flatMap(([key, value]) => {
    const name = key.slice(PREFIX.length);
    const isOtherProtocol = name === 'backend-protocol' && !/^(auto_http|https?)$/i.test(value.trim());
    const isUnknown = !KNOWN_ANNOTATION.test(name) && !isDefault(name, value);
    return key.startsWith(PREFIX) && (isUnknown || isOtherProtocol) ? [{ name, what: `the annotation ${key}` }] : [];
  });
}

export function unsimulatedKeys(settings: StringMap): Setting[] {
  return Object.entries(settings)
    .filter(([name, value]) => !KNOWN_KEY.test(name) && !isDefault(name, value))
    .map(([name]) => ({ name, what: `the key ${name} of ingress-nginx's ConfigMap` }));
}

/** The notice about a setting, as it follows `not simulated: `. */
export function noticeOf({ name, what }: Setting): string {
  const isRefused = CHANGES_REQUESTS.some(([names]) => names.test(name));
  return isRefused ? `${what}, so the requests that it would change are refused` : `${what} has no effect`;
}

function isDefault(name: string, value: string): boolean {
  if (name === 'satisfy') return value === 'all';
  return ON_BY_DEFAULT.test(name) ? value === 'true' : OFF.test(value);
}

/**
 * @param own      the Ingress whose path the request matches
 * @param ofHost   all Ingresses of the request's host, whose settings for the server apply to it too
 * @param headers  with names in lower case
 * @returns the first setting that would have changed the request
 */
export function unsimulatedFor(
  own: Ingress | undefined,
  ofHost: readonly Ingress[],
  settings: StringMap,
  headers: StringMap,
): string | undefined {
  const ofServer = ofHost
    .flatMap(unsimulatedAnnotations)
    .filter(({ name }) => name === 'server-snippet' || name === 'auth-tls-secret');
  return [...(own === undefined ? [] : unsimulatedAnnotations(own)), ...ofServer, ...unsimulatedKeys(settings)].find(
    ({ name }) => CHANGES_REQUESTS.some(([names, header]) => names.test(name) && (header === '' || header in headers)),
  )?.what;
}
