/** HTTP requests of probes and hooks to a container. @source pkg/probe/http/request.go, pkg/probe/util.go */

import type { ClientTls } from '../../../kernel/io.ts';
import { memoByText } from '../../../lib/memo.ts';
import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import type { Container, ProbeHandler } from '../../api/types.ts';

/** The response to an HTTP request. A program that does not speak HTTP may leave out any field. */
export type PodResponse = Partial<AppResponse> | undefined;

export type HttpGetAction = NonNullable<ProbeHandler['httpGet']>;

/** Cached, because probes repeat the same request. */
const plainRequest = memoByText(256, (path) => ({
  method: 'GET',
  path,
  headers: Object.freeze({ 'User-Agent': 'kube-probe/1.36' }),
  userAgent: 'kube-probe/1.36',
}));

export function httpGetRequest({ path, httpHeaders = [] }: HttpGetAction, purpose: 'probe' | 'lifecycle'): AppRequest {
  const requestPath = (path ?? '/').replace(/\?$/, '');
  if (purpose === 'probe' && httpHeaders.length === 0) return plainRequest(requestPath);
  const headers = Object.fromEntries(httpHeaders.map(({ name, value }) => [name, value]));
  return { method: 'GET', path: requestPath, headers: { 'User-Agent': `kube-${purpose}/1.36`, ...headers } };
}

/** The certificates of containers are not verified. */
export function httpGetTls({ scheme }: HttpGetAction): ClientTls | undefined {
  return scheme === 'HTTPS' ? UNVERIFIED : undefined;
}

const UNVERIFIED = Object.freeze({ insecureSkipVerify: true });

/** @returns the port number, resolving a named port; or an error message */
export function containerPort(spec: Container, port: number | string): number | string {
  const named = typeof port === 'string' ? spec.ports?.find(({ name }) => name === port)?.containerPort : port;
  const found = named ?? (/^\d+$/.test(String(port)) ? Number(port) : undefined);
  if (found === undefined) return `strconv.Atoi: parsing ${JSON.stringify(port)}: invalid syntax`;
  return found > 0 && found < 65_536 ? found : `invalid port number: ${found}`;
}
