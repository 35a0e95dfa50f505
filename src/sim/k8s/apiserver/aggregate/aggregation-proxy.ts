/**
 * API aggregation: forwards requests for aggregated API groups to their Service, with the user's name in headers.
 * @source staging/src/k8s.io/kube-aggregator/pkg/apiserver/{handler_proxy,handler_discovery}.go
 */

import type { CallId, RequestOptions } from '../../../kernel/io.ts';
import { decodeBase64 } from '../../../lib/base64.ts';
import { ANY, unmarshal, unmarshalValue } from '../../../lib/go-unmarshal.ts';
import { isRecord } from '../../../lib/is-record.ts';
import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import { type HttpResponse, queryText } from '../../api/http.ts';
import type { APIService } from '../../api/kinds/cluster/apiservices.ts';
import { notSimulated, resourceNotFound } from '../../api/status.ts';
import { isConditionTrue } from '../../api/table.ts';
import { STATUS } from '../admit/webhook-answer.ts';
import type { ApiRequest, Server, User } from '../memory.ts';
import type { KubeletTag } from '../proxy/kubelet-proxy.ts';
import { answer, refuse } from '../request.ts';
import { lackingVersions, servedKinds } from '../resources.ts';
import { remoteService } from './api-services.ts';
import { clusterAddress, endpointAddress, type ServiceRef } from './service-address.ts';

export const DISCOVERY_TIMEOUT_MS = 5_000;
export const ACCEPT = {
  json: 'application/json',
  table: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json',
  discovery: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json',
};

/** A request for a group and version this server does not serve: forwarded if an APIService registers it, otherwise 404. */
export function answerUnserved(server: Server, request: ApiRequest, group: string, version: string): undefined {
  const service = remoteService(server.me, group, version);
  if (service !== undefined) forwardToService(server, request, service);
  else if (lackingVersions(server.me.options).includes(`${group}/${version}`))
    refuse(request, notSimulated(`the API ${group}/${version}`));
  else if (version !== '' && servedKinds(server.me).some((kind) => kind.group === group))
    refuse(request, resourceNotFound());
  else answer(request, 404, '404 page not found\n');
}

/** Forwards a request to the Service of its APIService. */
export function forwardToService(server: Server, request: ApiRequest, service: APIService): undefined {
  if (request.attributes.verb === 'watch') return refuse(request, notSimulated('watching an aggregated API'));
  const address = serviceAddress(server, serviceOfApi(service.spec));
  if (!isConditionTrue(service.status?.conditions, 'Available') || typeof address !== 'string')
    return answer(request, 503, 'service unavailable\n');
  const { http, attributes } = request;
  const { body, method } = http;
  const call: AppRequest = {
    method,
    path: `${http.path}${queryText(http.query)}`,
    headers: {
      Accept: ACCEPT[http.accept ?? 'json'],
      'User-Agent': http.userAgent ?? '',
      'X-Forwarded-For': request.fromIp,
      ...(body !== undefined && { 'Content-Type': http.contentType ?? 'application/json' }),
    },
    ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  };
  const isDiscovery = attributes.path.split('/').length === 4;
  const tag: KubeletTag = { kind: 'kubelet', request: request.call, url: '', subresource: 'apis' };
  const options = { tag, timeoutMs: isDiscovery ? DISCOVERY_TIMEOUT_MS : server.me.options.requestTimeoutMs };
  request.wait = { state: 'proxying', call: askService(server, service, address, call, attributes.user, options) };
}

/** Turns the Service's answer into the answer to the request. */
export function forwardedAnswer(request: ApiRequest, ok: boolean, bodyOrError: unknown): undefined {
  if (!ok) return answer(request, 503, `error trying to reach service: ${String(bodyOrError)}\n`);
  request.answer = readAnswer(bodyOrError as AppResponse);
}

/** The readers of a parsed body expect an object, and a valid Status for a failure. So any other answer is passed on as text. */
function readAnswer({ status, headers, body }: AppResponse): HttpResponse {
  const parsed = headers?.['Content-Type']?.startsWith('application/json') === true ? unmarshal(body, ANY) : undefined;
  if (parsed?.ok !== true || !isRecord(parsed.value)) return { status, body };
  const { value } = parsed;
  const isValid = value['kind'] === 'Status' ? unmarshalValue(value, STATUS).ok : status < 400;
  return { status, body: isValid ? value : body };
}

/** Calls an aggregated API server on behalf of a user. */
export function askService(
  { me, io }: Server,
  { spec }: APIService,
  address: string,
  call: AppRequest,
  { name, groups, extra }: User,
  options: RequestOptions,
): CallId {
  const service = serviceOfApi(spec);
  const headers: Record<string, string> = {
    ...call.headers,
    'X-Remote-User': name,
    'X-Remote-Group': groups.join(','),
  };
  for (const [key, values] of Object.entries(extra)) headers[`X-Remote-Extra-${key}`] = values.join(',');
  const tls = {
    ...me.credentials.proxyClient,
    ca: decodeBase64(spec?.caBundle ?? '') ?? '',
    insecureSkipVerify: spec?.insecureSkipTLSVerify === true,
    serverName: `${service.name}.${service.namespace}.svc`,
    isStrict: true,
  };
  return io.request(address, { ...call, headers }, { ...options, tls });
}

export function serviceAddress({ me, io }: Server, service: ServiceRef): string | { readonly error: string } {
  return me.options.routesToEndpoints ? endpointAddress(me, service, io.random()) : clusterAddress(me, service);
}

export function serviceOfApi(spec: APIService['spec']): ServiceRef {
  const { namespace = '', name = '', port = 443 } = spec?.service ?? {};
  return { namespace, name, port };
}
