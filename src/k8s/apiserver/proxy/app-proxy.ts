/**
 * `…/pods/web:80/proxy/` and `…/services/web:http/proxy/`: the API server calls the pod itself, from its own machine. For a Service it calls one
 * of the ready endpoints, so the cluster IP and its iptables rules are not involved.
 * @source pkg/registry/core/pod/strategy.go ResourceLocation, pkg/registry/core/service/storage/storage.go ResourceLocation
 */

import type { AppRequest } from '../../../lib/network/http.ts';
import { queryText } from '../../api/http.ts';
import { parseApiPath } from '../../api/path.ts';
import { badRequest, notFound, serviceUnavailable } from '../../api/status.ts';
import type { Pod } from '../../api/types.ts';
import { readyEndpoints, serviceOf } from '../aggregate/service-address.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { refuse } from '../request.ts';
import { cached } from '../watch/watch-cache.ts';
import type { KubeletTag } from './kubelet-proxy.ts';

const TIMEOUT_MS = 30_000;

export function proxyToApp(server: Server, request: ApiRequest): undefined {
  const { resource, namespace } = request.attributes;
  const { name, port } = targetOf(request);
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

/** Passes the request on without credentials. */
export function proxyToAddress(server: Server, request: ApiRequest, address: string): undefined {
  const path = parseApiPath(request.http.path);
  const { body, method } = request.http;
  const call: AppRequest = {
    method: request.http.isHead === true ? 'HEAD' : method,
    path: `/${path.type === 'resource' ? path.rest : ''}${queryText(request.http.query)}`,
    headers: { 'X-Forwarded-For': request.fromIp, 'User-Agent': request.http.userAgent ?? '' },
    ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  };
  const tag: KubeletTag = { kind: 'kubelet', request: request.call, url: '', subresource: 'proxy' };
  const tls = targetOf(request).scheme === 'https' ? { insecureSkipVerify: true } : undefined;
  request.wait = { state: 'proxying', call: server.io.request(address, call, { tag, timeoutMs: TIMEOUT_MS, tls }) };
}

function podAddress(server: Server, request: ApiRequest, key: string, name: string, port: string): string | undefined {
  const pod = cached(server.me, '/registry/pods', key) as Pod | undefined;
  if (pod === undefined) return refuse(request, notFound({ group: '', resource: 'pods' }, name));
  const ip = pod.status?.podIP ?? '';
  if (ip === '') return refuse(request, badRequest('address not allowed'));
  const first = pod.spec.containers.flatMap(({ ports }) => ports ?? [])[0]?.containerPort;
  return `${ip}:${port || (first ?? 80)}`;
}

function serviceAddress(
  server: Server,
  request: ApiRequest,
  namespace: string,
  name: string,
  port: string,
): string | undefined {
  const service = serviceOf(server.me, namespace, name);
  if (service === undefined) return refuse(request, notFound({ group: '', resource: 'services' }, name));
  const { ports = [] } = service.spec;
  const wanted =
    port === '' && ports.length === 1
      ? ports[0]
      : ports.find((one) => (one.name ?? '') === port || String(one.port) === port);
  if (wanted === undefined) {
    return refuse(request, serviceUnavailable(`no service port "${port}" found for service "${name}"`));
  }
  const ready = readyEndpoints(server.me, namespace, name, wanted);
  if (ready.length === 0) return refuse(request, serviceUnavailable(`no endpoints available for service "${name}"`));
  return ready[Math.floor(server.io.random() * ready.length)];
}
