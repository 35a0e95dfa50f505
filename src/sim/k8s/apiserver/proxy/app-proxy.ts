/**
 * `…/pods/web:80/proxy/` and `…/services/web:http/proxy/`: the API server calls the pod itself, from its own machine. For a Service it calls one
 * of the ready endpoints, so the cluster IP and its iptables rules are not involved.
 * @source pkg/registry/core/pod/strategy.go ResourceLocation, pkg/registry/core/service/storage/storage.go ResourceLocation
 */

import { joinHostPort } from '../../../lib/address.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { type HttpResponse, queryText } from '../../api/http.ts';
import { withoutOwnHeaders } from '../../api/protocols/proxied-headers.ts';
import { badRequest, notFound, serviceUnavailable } from '../../api/status.ts';
import type { Pod } from '../../api/types.ts';
import { readyEndpoints, serviceOf } from '../aggregate/service-address.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { refuse } from '../request.ts';
import { cached } from '../watch/watch-cache.ts';
import type { KubeletTag } from './kubelet-proxy.ts';
import { throughProxy, withLinks } from './links.ts';

const TIMEOUT_MS = 30_000;

export function proxyToApp(server: Server, request: ApiRequest): undefined {
  const { resource, namespace } = request.attributes;
  const { scheme, name, port } = targetOf(request);
  if (!['', 'http', 'https'].includes(scheme) || name === '' || request.attributes.name.split(':').length > 3)
    return refuse(request, badRequest(`invalid ${resource.slice(0, -1)} request "${request.attributes.name}"`));
  const address =
    resource === 'pods'
      ? podAddress(server, request, `${namespace}/${name}`, name, port)
      : serviceAddress(server, request, namespace, name, port);
  if (address !== undefined) proxyToAddress(server, request, address);
}

/** Splits the name in a proxy request: `web`, `web:80`, `https:web:443`. */
export function targetOf({ attributes }: ApiRequest): { scheme: string; name: string; port: string } {
  const parts = attributes.name.split(':');
  const [scheme = '', name = '', port = ''] = parts.length === 3 ? parts : ['http', ...parts];
  return { scheme, name, port };
}

/** Passes the request on without credentials. @source staging/src/k8s.io/apimachinery/pkg/util/proxy/upgradeaware.go */
export function proxyToAddress(server: Server, request: ApiRequest, address: string): undefined {
  const { body, path, query, userAgent = '' } = request.http;
  const proxied: AppRequest = request.http.proxied ?? { method: request.http.method, path: path + queryText(query) };
  const { method } = proxied;
  const prefix = proxyPrefix(request);
  const search = proxied.path.includes('?') ? proxied.path.slice(proxied.path.indexOf('?')) : '';
  // Without the slash, a browser would resolve relative links outside the proxy.
  if (path === prefix && (method === 'GET' || method === 'HEAD')) {
    request.answer = { status: 301, body: '', headers: { location: `${path}/${search}` } };
    return;
  }
  const given = Object.entries(proxied.headers ?? {}).map(([name, value]) => [canonicalName(name), value]);
  const before = proxied.headers?.['x-forwarded-for'];
  const call: AppRequest = {
    method,
    path: `${path.slice(prefix.length) || '/'}${search}`,
    headers: {
      Host: ownHost(server),
      ...Object.fromEntries(given),
      'X-Forwarded-For': before === undefined ? request.fromIp : `${before}, ${request.fromIp}`,
      'X-Forwarded-Uri': path,
      'User-Agent': userAgent,
    },
    ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  };
  const tag: KubeletTag = { kind: 'kubelet', request: request.call, url: '', subresource: 'proxy', address };
  const tls = targetOf(request).scheme === 'https' ? { insecureSkipVerify: true, isStrict: true } : undefined;
  request.wait = { state: 'proxying', call: server.io.request(address, call, { tag, timeoutMs: TIMEOUT_MS, tls }) };
}

/** The backend's answer, with its redirect and the links of a page leading through the proxy again. */
export function proxiedAnswer(request: ApiRequest, addresses: readonly string[], response: HttpResponse): HttpResponse {
  const { status, body } = response;
  const headers = withoutOwnHeaders(response.headers);
  const rewrite = (url: string) => throughProxy(url, proxyPrefix(request), addresses);
  const { location, 'content-type': type = '' } = headers;
  if (location) return { status, body, headers: { ...headers, location: rewrite(location) } };
  const isPage = type.split(';')[0]?.trim() === 'text/html' && typeof body === 'string';
  return { status, headers, body: isPage ? withLinks(body, rewrite) : body };
}

/** The `Host` of a client that calls the server at its advertised address. */
export function ownHost({ me: { options } }: Server): string {
  return joinHostPort(options.advertiseAddress, options.securePort);
}

/** The path up to and including `/proxy`. */
function proxyPrefix({ http, attributes }: ApiRequest): string {
  return http.path.split('/', attributes.resource === 'nodes' ? 6 : 8).join('/');
}

/** `content-type` → `Content-Type` */
function canonicalName(name: string): string {
  return name.replace(/(?<=^|-)[a-z]/g, (letter) => letter.toUpperCase());
}

function podAddress(server: Server, request: ApiRequest, key: string, name: string, port: string): string | undefined {
  const pod = cached(server.me, '/registry/pods', key) as Pod | undefined;
  if (pod === undefined) return refuse(request, notFound({ group: '', resource: 'pods' }, name));
  const ip = pod.status?.podIP ?? '';
  if (ip === '') return refuse(request, badRequest('address not allowed'));
  const first = pod.spec.containers.flatMap(({ ports }) => ports ?? [])[0]?.containerPort;
  return `${ip}:${port || (first ?? (targetOf(request).scheme === 'https' ? 443 : 80))}`;
}

function serviceAddress(
  server: Server,
  request: ApiRequest,
  namespace: string,
  name: string,
  port: string,
): string | undefined {
  const service = serviceOf(server.me, namespace, name);
  const ports = service?.spec.ports ?? [];
  // Without a port, only a port without a name is found, even if the Service has no other.
  const isNumber = /^\d+$/.test(port);
  if (service === undefined && isNumber) return refuse(request, notFound({ group: '', resource: 'services' }, name));
  const wanted = ports.find((one) => (isNumber ? one.port === Number(port) : (one.name ?? '') === port));
  if (wanted === undefined && isNumber)
    return refuse(request, serviceUnavailable(`no service port ${port} found for service "${name}"`));
  const ready = wanted === undefined ? [] : readyEndpoints(server.me, namespace, name, wanted);
  if (ready.length === 0) return refuse(request, serviceUnavailable(`no endpoints available for service "${name}"`));
  return ready[Math.floor(server.io.random() * ready.length)];
}
