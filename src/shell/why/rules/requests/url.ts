/** Makes a request of the URL that the user has given to `why`. */

import { splitHostPort } from '../../../../sim/lib/address.ts';
import { isAddress } from '../../../../sim/lib/network/resolver.ts';
import type { TestRequest } from './send.ts';

/** For all but HTTP, `why` only opens the connection. */
const PORTS: ReadonlyMap<string, number | undefined> = new Map([
  ['http', 80],
  ['https', 443],
  ['mongodb', 27_017],
  ['mysql', 3306],
  ['postgres', 5432],
  ['postgresql', 5432],
  ['redis', 6379],
  ['tcp', undefined],
]);

/** No object has such a name. */
export function looksLikeUrl(word: string): boolean {
  const [place = ''] = word.split('/');
  return word.includes('://') || /:\d+$/.test(place) || isAddress(place);
}

/** @returns undefined if it is malformed */
export function requestOfUrl(
  url: string,
  headers: Readonly<Record<string, string>>,
): Omit<TestRequest, 'from'> | undefined {
  const [, scheme = 'http', place = '', path = ''] =
    /^(?:([a-z]+):\/\/)?(?:[^@/\s]*@)?([\w.:[\]-]+)([/?][^\s#]*)?(?:#.*)?$/.exec(url) ?? [];
  const { host, port = PORTS.get(scheme) ?? 0 } = splitHostPort(place);
  if (!PORTS.has(scheme) || host === '' || !Number.isInteger(port) || port < 1 || port > 65_535) return undefined;
  if (!scheme.startsWith('http'))
    return { host, port, sent: { body: undefined, tls: undefined, protocol: 'tcp', stopsAfter: 'connect' } };
  const all = { Host: place, 'User-Agent': 'why', Accept: '*/*', ...headers };
  const body = { method: 'GET', path: path.startsWith('/') ? path : `/${path}`, headers: all };
  // As `curl -k`: a cluster's certificates are seldom known to the client.
  const tls =
    scheme === 'https'
      ? { insecureSkipVerify: true, serverName: splitHostPort(all.Host).host, isStrict: true }
      : undefined;
  return { host, port, sent: { body, tls, protocol: 'tcp', stopsAfter: undefined } };
}
