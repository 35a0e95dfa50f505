/**
 * Subresources answered by the node's kubelet: log, exec, attach and port-forward of pods, proxy of nodes. The API server looks up the
 * node's address, calls port 10250 and relays the stream. If the kubelet is down, the request fails here.
 *
 * The kubelet receives an `HttpRequest` with the client's query and body and one of these paths:
 * `GET /containerLogs/NS/POD/CONTAINER`, `POST /exec/NS/POD/CONTAINER`, `POST /attach/NS/POD/CONTAINER`, `POST /portForward/NS/POD`.
 * @source pkg/registry/core/pod/strategy.go LogLocation, streamLocation; pkg/kubelet/client/kubelet_client.go
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { goTimeProblem } from '../../../lib/time/go-time-errors.ts';
import { type FieldError, forbiddenField, invalid } from '../../api/field-error.ts';
import { type HttpRequest, type HttpResponse, isOn, queryText } from '../../api/http.ts';
import { parseApiPath } from '../../api/path.ts';
import {
  badRequest,
  invalidObject,
  methodNotAllowed,
  notFound,
  passedOn,
  serviceUnavailable,
  unknownError,
} from '../../api/status.ts';
import type { Node, Pod, Status } from '../../api/types.ts';
import { forwardedAnswer } from '../aggregate/aggregation-proxy.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { answer, refuse } from '../request.ts';
import { cached } from '../watch/watch-cache.ts';
import { ownHost, proxiedAnswer, proxyToAddress, proxyToApp, targetOf } from './app-proxy.ts';

export interface KubeletTag {
  readonly kind: 'kubelet';
  readonly request: number;
  /** URL for error messages; '' when a pod or service is called directly. */
  readonly url: string;
  readonly subresource: string;
  /** Of the pod or port that is called directly. */
  readonly address?: string;
}

const TIMEOUT_MS = 30_000;

export function proxyRequest(server: Server, request: ApiRequest): undefined {
  const { resource, subresource, namespace, name } = request.attributes;
  if (resource === 'nodes') {
    const path = parseApiPath(request.http.path);
    const rest = path.type === 'resource' ? path.rest : '';
    return toKubelet(server, request, targetOf(request).name, request.http.method, `/${rest}`);
  }
  if (subresource === 'proxy') return proxyToApp(server, request);
  const pod = cached(server.me, '/registry/pods', `${namespace}/${name}`) as Pod | undefined;
  if (pod === undefined) return refuse(request, notFound({ group: '', resource: 'pods' }, name));
  if (subresource === 'log' && request.http.method !== 'GET') return refuse(request, methodNotAllowed());
  const wrong = subresource === 'log' ? wrongLogOptions(name, request.http.query ?? {}) : undefined;
  if (wrong !== undefined) return refuse(request, wrong);
  if (subresource === 'portforward') return toPod(server, request, pod, 'portForward', '');
  const container = containerOf(pod, request.http.query?.['container'] ?? bodyContainer(request.http.body));
  if ('error' in container) return refuse(request, badRequest(container.error));
  if (subresource === 'log') {
    // A pod that is not scheduled yet has no logs.
    if ((pod.spec.nodeName ?? '') === '') return answer(request, 200, '');
    return toPod(server, request, pod, 'containerLogs', container.name);
  }
  toPod(server, request, pod, subresource, container.name);
}

function wrongLogOptions(pod: string, query: Readonly<Record<string, string>>): Status | undefined {
  const numbers = ['sinceSeconds', 'tailLines', 'limitBytes'].map((name) => query[name] ?? '0');
  const wrong = numbers.find((given) => !/^[+-]?\d+$/.test(given));
  if (wrong !== undefined) return badRequest(`strconv.ParseInt: parsing ${goQuote(wrong)}: invalid syntax`);
  const wrongTime = query['sinceTime'] && goTimeProblem(query['sinceTime'], 'time');
  if (wrongTime) return badRequest(wrongTime);
  const errors: FieldError[] = [];
  const below = (name: string, least: number, detail: string) => {
    const given = Number(query[name] ?? least);
    if (given < least) errors.push(invalid(name, given, detail));
  };
  below('tailLines', 0, 'must be greater than or equal to 0');
  below('limitBytes', 1, 'must be greater than 0');
  if (query['sinceSeconds'] !== undefined && query['sinceTime'] !== undefined)
    errors.push(forbiddenField('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified'));
  else below('sinceSeconds', 1, 'must be greater than 0');
  return errors.length > 0 ? invalidObject({ group: '', kind: 'PodLogOptions' }, pod, errors) : undefined;
}

/** Handles the kubelet's answer or failure. */
export function kubeletAnswered(
  server: Server,
  request: ApiRequest,
  tag: KubeletTag,
  ok: boolean,
  bodyOrError: unknown,
): undefined {
  if (tag.subresource === 'apis') return forwardedAnswer(request, ok, bodyOrError);
  if (ok) {
    const response = bodyOrError as HttpResponse;
    const { status, body } = response;
    if (tag.address !== undefined) request.answer = proxiedAnswer(request, [tag.address, ownHost(server)], response);
    else if (tag.subresource !== 'log' || status < 300 || typeof body !== 'string') request.answer = response;
    else refuse(request, passedOn(status, body, { group: '', resource: 'pods/log' }, request.attributes.name));
    return;
  }
  const error = String(bodyOrError);
  if (tag.url === '') return refuse(request, serviceUnavailable(`error trying to reach service: ${error}`));
  const text =
    tag.subresource === 'log' || tag.subresource === 'proxy'
      ? `Get "${tag.url}": ${error}`
      : `error dialing backend: ${error}`;
  refuse(request, unknownError(text));
}

function toPod(server: Server, request: ApiRequest, pod: Pod, verb: string, container: string): undefined {
  const node = pod.spec.nodeName ?? '';
  if (node === '') return refuse(request, badRequest(`pod ${pod.metadata.name} does not have a host assigned`));
  const path = `/${verb}/${pod.metadata.namespace}/${pod.metadata.name}${container === '' ? '' : `/${container}`}`;
  toKubelet(server, request, node, request.attributes.subresource === 'log' ? 'GET' : 'POST', path);
}

function toKubelet(
  server: Server,
  request: ApiRequest,
  nodeName: string,
  method: HttpRequest['method'],
  path: string,
): undefined {
  const { me, io } = server;
  const node = cached(me, '/registry/minions', nodeName) as Node | undefined;
  // The real error names the resource of the request, which may be `pods`.
  if (node === undefined)
    return refuse(request, notFound({ group: '', resource: request.attributes.resource }, nodeName));
  const address = addressOf(node, me.options.kubeletAddressTypes);
  if (address === undefined) {
    return refuse(
      request,
      unknownError(`no preferred addresses found; known addresses: ${JSON.stringify(node.status?.addresses ?? [])}`),
    );
  }
  const port = node.status?.daemonEndpoints?.kubeletEndpoint?.Port ?? 10_250;
  // `nodes/NAME:PORT/proxy` also reaches kube-proxy, NodePorts and other ports of the node.
  const wanted = request.attributes.resource === 'nodes' ? targetOf(request).port : '';
  if (wanted !== '' && wanted !== String(port)) return proxyToAddress(server, request, `${address}:${wanted}`);
  const { query, body } = request.http;
  const call: HttpRequest = {
    method,
    path,
    ...(query !== undefined && { query }),
    ...(body !== undefined && { body }),
    userAgent: 'kube-apiserver',
  };
  // The path already names the container.
  const { container: _container, ...options } = query ?? {};
  const url = `https://${address}:${port}${path}${queryText(options)}`;
  const { subresource } = request.attributes;
  const tag: KubeletTag = { kind: 'kubelet', request: request.call, url, subresource };
  const endless = isOn(query, 'follow') || subresource !== 'log';
  const backend = io.request(`${address}:${port}`, call, {
    tag,
    tls: me.credentials.kubeletTls,
    timeoutMs: endless ? 0 : TIMEOUT_MS,
  });
  request.wait = { state: 'proxying', call: backend };
  io.takeInput(request.call, backend);
}

function addressOf({ status }: Node, types: readonly string[]): string | undefined {
  for (const type of types) {
    const found = status?.addresses?.find((address) => address.type === type);
    if (found !== undefined) return found.address;
  }
  return undefined;
}

function containerOf(pod: Pod, wanted: string | undefined): { name: string } | { error: string } {
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec;
  const { name } = pod.metadata;
  const names = [...initContainers, ...containers, ...ephemeralContainers].map((container) => container.name);
  if (wanted)
    return names.includes(wanted) ? { name: wanted } : { error: `container ${wanted} is not valid for pod ${name}` };
  if (containers.length === 1) return { name: containers[0]!.name };
  return { error: `a container name must be specified for pod ${name}, choose one of: [${names.join(' ')}]` };
}

function bodyContainer(body: unknown): string | undefined {
  if (typeof body !== 'object' || body === null || !('container' in body)) return undefined;
  return typeof body.container === 'string' ? body.container : undefined;
}
