/** HTTP requests of probes and hooks to a container. @source pkg/probe/http/request.go, pkg/probe/util.go */

import type { ClientTls } from '../../../kernel/io.ts';
import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import { MODELLED_RELEASE } from '../../../lib/versions/releases.ts';
import type { Container, ProbeHandler } from '../../api/types.ts';
import type { ContainerWorker } from '../pods/worker.ts';

/** The response to an HTTP request. A program that does not speak HTTP may leave out any field. */
export type PodResponse = Partial<AppResponse> | undefined;

export type HttpGetAction = NonNullable<ProbeHandler['httpGet']>;

/** @param address  `host:port` */
export function httpGetRequest(
  { path = '/', httpHeaders = [] }: HttpGetAction,
  address: string,
  purpose: 'probe' | 'lifecycle',
): AppRequest & { readonly userAgent: string } {
  const userAgent = `kube-${purpose}/${MODELLED_RELEASE.slice(1)}`;
  const headers: Record<string, string> = { Host: address, 'User-Agent': userAgent, Accept: '*/*' };
  for (const { name, value } of httpHeaders) {
    const known = Object.keys(headers).find((key) => key.toLowerCase() === name.toLowerCase()) ?? name;
    // Only these two have a default that an empty value turns off.
    if (value === '' && (known === 'Accept' || known === 'User-Agent')) delete headers[known];
    else headers[known] = value;
  }
  return { method: 'GET', path: absolutePath(path).replace(/\?$/, ''), headers, userAgent };
}

export const absolutePath = (path = '/'): string => (path.startsWith('/') ? path : `/${path}`);

/** Where a redirect leads. @returns undefined if there is none, or if it names another host, which the kubelet does not follow */
export function localRedirect(
  { status = 0, headers }: NonNullable<PodResponse>,
  from: HttpGetAction,
  host: string,
): HttpGetAction | undefined {
  const location = headers?.['Location'] ?? headers?.['location'];
  if (location === undefined || ![301, 302, 303, 307, 308].includes(status)) return undefined;
  const [, scheme, name, port, path = '/'] = /^(https?):\/\/([^/:?]+)(?::(\d+))?(.+)?$/.exec(location) ?? [];
  if (scheme === undefined) {
    const directory = absolutePath(from.path)
      .replace(/\?.*/, '')
      .replace(/[^/]*$/, '');
    return { ...from, path: location.startsWith('/') ? location : directory + location };
  }
  if (name !== host) return undefined;
  return {
    ...from,
    scheme: scheme === 'https' ? 'HTTPS' : 'HTTP',
    port: Number(port ?? (scheme === 'https' ? 443 : 80)),
    path,
  };
}

/** The certificates of containers are not verified. */
export function httpGetTls({ scheme }: HttpGetAction, { current }: ContainerWorker): ClientTls | undefined {
  if (scheme !== 'HTTPS') return undefined;
  return current?.notSimulated === undefined ? STRICT : UNVERIFIED;
}

const UNVERIFIED = Object.freeze({ insecureSkipVerify: true });
const STRICT = Object.freeze({ ...UNVERIFIED, isStrict: true });

/** With redirects, a probe or hook sends at most this many requests. */
export const MAX_REQUESTS = 10;

/** @returns the port number, resolving a named port; or an error message */
export function containerPort(spec: Container, port: number | string): number | string {
  if (typeof port === 'number') return port;
  const named = spec.ports?.find(({ name }) => name === port);
  return named?.containerPort ?? `strconv.Atoi: parsing ${JSON.stringify(port)}: invalid syntax`;
}
