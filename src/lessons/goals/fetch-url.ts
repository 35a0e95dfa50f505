/** An HTTP request from a pod or machine, including name resolution, for goals such as "the client reaches the shop". */

import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { DnsAnswer } from '../../sim/lib/network/dns.ts';
import type { AppRequest, AppResponse } from '../../sim/lib/network/http.ts';
import { hostsEntry, isIpv4, readResolver, searchNames } from '../../sim/lib/network/resolver.ts';
import { partsOfUrl } from '../format/task/goal.ts';

export interface RequestOrigin {
  readonly host: string;
  /** IP of the pod, if sent from one. */
  readonly ip?: string | undefined;
  /** Reads a file as seen from there; undefined if it does not exist. */
  readonly read: (path: string) => string | undefined;
}

export type FetchResult =
  | { readonly ok: true; readonly status: number; readonly text: string }
  /** `unresolved`: the name that could not be resolved. */
  | { readonly ok: false; readonly error: string; readonly unresolved?: string };

/** @param form  makes it a POST */
export async function fetchUrl(
  gateway: Gateway,
  url: string,
  origin: RequestOrigin,
  timeoutMs: number,
  form?: string,
): Promise<FetchResult> {
  const parts = partsOfUrl(url);
  if (parts === undefined) return { ok: false, error: `not an http:// address: ${url}` };
  const { name, port, path } = parts;
  const addresses = await addressesOf(gateway, name, origin, timeoutMs);
  const { host, ip } = origin;
  const body: AppRequest =
    form === undefined
      ? { method: 'GET', path, headers: { host: name } }
      : {
          method: 'POST',
          path,
          headers: { host: name, 'content-type': 'application/x-www-form-urlencoded' },
          body: form,
        };
  let result: FetchResult = { ok: false, error: `${name} has no address`, unresolved: name };
  // Clients choose any of the addresses, so each of them must answer.
  for (const address of addresses) {
    const answer = await gateway.call(`${address}:${port}`, body, { host, ip, timeoutMs });
    if (!answer.ok) return { ok: false, error: answer.error };
    const { status, body: text } = answer.body as AppResponse;
    if (!result.ok || result.status < status) result = { ok: true, status, text };
  }
  return result;
}

export async function addressesOf(
  gateway: Gateway,
  name: string,
  origin: RequestOrigin,
  timeoutMs: number,
): Promise<string[]> {
  if (isIpv4(name)) return [name];
  const known = hostsEntry(origin.read, name);
  const resolver = readResolver(origin.read);
  if (known !== undefined || resolver.nameserver === '') return known === undefined ? [] : [known];
  const { host, ip } = origin;
  for (const candidate of searchNames(name, resolver)) {
    const query = { name: candidate, type: 'A' };
    const answer = await gateway.call(`${resolver.nameserver}:53`, query, { host, ip, timeoutMs, protocol: 'udp' });
    if (!answer.ok) return [];
    const found = (answer.body as DnsAnswer).answers.filter(({ type, data }) => type === 'A' && isIpv4(data));
    if (found.length > 0) return found.map(({ data }) => data);
  }
  return [];
}
