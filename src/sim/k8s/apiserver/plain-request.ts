/** Parses requests from plain HTTP clients, such as curl in a pod, whose headers and body are still text. */
import { jsonSyntaxError } from '../../lib/go-json.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { type HttpRequest, isProxyPath, readQuery } from '../api/http.ts';
import { withoutOwnHeaders } from '../api/protocols/proxied-headers.ts';
import { refusingUpgrade } from '../api/protocols/upgrade.ts';
import { badRequest } from '../api/status.ts';

export function readPlainRequest(given: HttpRequest | AppRequest): HttpRequest {
  if (!('headers' in given) || given.headers === undefined) return given as HttpRequest;
  const headers = new Map(Object.entries(given.headers).map(([name, value]) => [name.toLowerCase(), value]));
  const mark = given.path.indexOf('?');
  // `kubectl proxy` adds its own credentials and impersonation.
  const { token: added, impersonate } = given as Pick<HttpRequest, 'token' | 'impersonate'>;
  const token = /^Bearer\s+(.+)$/i.exec(headers.get('authorization') ?? '')?.[1] ?? added;
  const asked: HttpRequest = {
    method: (given.method === 'HEAD' ? 'GET' : given.method) as HttpRequest['method'],
    path: mark < 0 ? given.path : given.path.slice(0, mark),
    ...(given.method === 'HEAD' && { isHead: true }),
    ...(mark >= 0 && { query: readQuery(given.path.slice(mark + 1)) }),
    ...(token !== undefined && { token }),
    ...(impersonate !== undefined && { impersonate }),
    userAgent: headers.get('user-agent') ?? '',
    contentType: headers.get('content-type') ?? 'application/json',
  };
  const request = refusingUpgrade(asked, headers.get('upgrade'));
  if (isProxyPath(request.path)) {
    const proxied = { method: given.method, path: given.path, headers: withoutOwnHeaders(given.headers) };
    return { ...request, proxied, body: given.body || undefined };
  }
  if (typeof given.body !== 'string' || given.body === '') return request;
  try {
    return { ...request, body: JSON.parse(given.body) };
  } catch {
    const reason = jsonSyntaxError(given.body, true)?.message;
    return { ...request, problem: badRequest(`couldn't get version/kind; json parse error: ${reason}`) };
  }
}
