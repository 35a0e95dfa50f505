/** Converts a real HTTP request to a request of the simulated laptop. */
import { type HttpRequest, isOn, isProxyPath, readQuery } from '../../../../sim/k8s/api/http.ts';
import { builtInKind } from '../../../../sim/k8s/api/kinds.ts';
import { parseApiPath } from '../../../../sim/k8s/api/path.ts';
import { withoutOwnHeaders } from '../../../../sim/k8s/api/protocols/proxied-headers.ts';
import { isAboutUser, wantedUser } from '../../../../sim/k8s/api/protocols/wanted-user.ts';
import { badRequest, notAcceptable, notSimulated } from '../../../../sim/k8s/api/status.ts';
import { type AcceptedForm, acceptedForm, type Endpoint } from './media-types.ts';
import { PLAIN_FORM } from './reply.ts';

/** Names in lower case. */
export interface RequestHeaders {
  readonly accept?: string | undefined;
  readonly authorization?: string | undefined;
  readonly 'if-none-match'?: string | undefined;
  readonly upgrade?: string | undefined;
  readonly 'user-agent'?: string | undefined;
  readonly [name: string]: string | string[] | undefined;
}

export interface ParsedRequest {
  readonly request: HttpRequest;
  readonly form: AcceptedForm;
  readonly isPretty: boolean;
  /** The response is streamed, possibly after a long delay. */
  readonly streams: 'events' | 'text' | undefined;
}

const METHODS: ReadonlySet<string> = new Set(['GET', 'POST', 'PUT', 'PATCH', 'DELETE']);
const TYPES = 'application/json, application/yaml, application/vnd.kubernetes.protobuf';
const WATCH_TYPES = 'application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch';

/** Reviews and the like, which cannot be shown as a table. */
const WITHOUT_TABLE =
  /^\/apis\/auth(entication|orization)\.k8s\.io\/|^\/api\/v1\/namespaces\/[^/]+\/(bindings|[^/]+\/[^/]+\/(binding|eviction|token))$/;

/** Cache of parsed requests. Clients repeat requests and every input is kept in the log, so equal requests share one object. */
const known = new Map<string, ParsedRequest>();
const HEADERS = ['accept', 'authorization', 'user-agent', 'if-none-match'] as const;
const MAX_KNOWN = 2_000;

/** @returns undefined for a method that API servers do not support */
export function parseRequest(method: string, url: string, headers: RequestHeaders): ParsedRequest | undefined {
  if (isProxyPath(url.split('?', 1)[0] ?? '')) return readProxied(method, url, headers);
  let key = `${method} ${url}\n${HEADERS.map((name) => headers[name] ?? '').join('\n')}`;
  for (const name in headers) if (isAboutUser(name)) key += `\n${name}: ${headers[name]}`;
  let asked = known.get(key);
  if (asked === undefined) {
    asked = read(method, url, headers);
    if (asked === undefined) return undefined;
    if (known.size >= MAX_KNOWN) known.clear();
    known.set(key, asked);
  }
  return asked;
}

/** The proxy subresource also takes OPTIONS, and leaves the query and `Accept` to the backend. */
function readProxied(method: string, url: string, headers: RequestHeaders): ParsedRequest | undefined {
  const asked = read(method === 'OPTIONS' ? 'GET' : method, url, { ...headers, accept: undefined });
  if (asked === undefined) return undefined;
  const texts = Object.entries(headers).map(([name, value = '']) => [name, [value].flat().join(', ')]);
  const proxied = { method, path: url, headers: withoutOwnHeaders(Object.fromEntries(texts)) };
  return { ...asked, request: { ...asked.request, proxied }, streams: undefined };
}

function read(method: string, url: string, headers: RequestHeaders): ParsedRequest | undefined {
  const verb = method === 'HEAD' ? 'GET' : method;
  if (!isMethod(verb)) return undefined;
  const mark = url.indexOf('?');
  const path = mark < 0 ? url : url.slice(0, mark);
  const query = mark < 0 ? undefined : readQuery(url.slice(mark + 1));
  const endpoint = endpointOf(path);
  const found = acceptedForm(headers.accept, endpoint);
  const knownTag = headers['if-none-match'];
  const form = { ...(typeof found === 'string' ? PLAIN_FORM : found), ...(knownTag !== undefined && { knownTag }) };
  const streams = streamsOf({ method: verb, path, query });
  const token = /^Bearer\s+(.+)$/i.exec(headers.authorization ?? '')?.[1];
  const impersonate = wantedUser(headers);
  const problem =
    typeof found === 'string' && endpoint !== 'other'
      ? unacceptable(found, endpoint, verb === 'GET' && isCollection(path))
      : otherProblem(path, headers, found, streams);
  const request: HttpRequest = {
    method: verb,
    path,
    ...(method === 'HEAD' && { isHead: true }),
    ...(query !== undefined && { query }),
    accept: form.accept,
    ...(token !== undefined && { token }),
    userAgent: headers['user-agent'] ?? '',
    ...(impersonate !== undefined && { impersonate }),
    ...(problem !== undefined && { problem }),
  };
  return {
    request,
    form,
    isPretty: wantsPrettyJson(headers['user-agent'], query?.['pretty']),
    streams,
  };
}

function otherProblem(
  path: string,
  { accept, upgrade }: RequestHeaders,
  form: AcceptedForm | string,
  streams: ParsedRequest['streams'],
) {
  if (typeof form === 'string' && path.startsWith('/openapi/v3/') && accept?.includes('+protobuf'))
    return notSimulated('OpenAPI v3 as protobuf');
  // exec, attach and port-forward need a protocol upgrade (WebSocket or SPDY).
  if (upgrade === undefined && /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(attach|exec|portforward)$/.test(path))
    return badRequest('Upgrade request required');
  if (streams === 'events' && typeof form !== 'string' && form.writing === 'yaml')
    return notAcceptable(`only the following media types are accepted: ${WATCH_TYPES}`);
  return undefined;
}

function isMethod(method: string): method is HttpRequest['method'] {
  return METHODS.has(method);
}

function endpointOf(path: string): Endpoint {
  const place = parseApiPath(path);
  if (place.type === 'nonResource')
    return /^\/apis?\/?$/.test(path) ? 'groups' : /^\/apis?\//.test(path) ? 'group' : 'other';
  if (WITHOUT_TABLE.test(path)) return 'review';
  return builtInKind(place.group, place.version, place.resource) === undefined ? 'custom' : 'builtIn';
}

function isCollection(path: string): boolean {
  const place = parseApiPath(path);
  return place.type === 'resource' && place.name === '';
}

/** The router refuses unknown media types, and the handler unknown forms. Custom resources and the lists of groups have no router. */
function unacceptable(why: 'not acceptable' | 'unknown form', endpoint: Endpoint, isWatchable: boolean) {
  if (why === 'unknown form' || endpoint === 'custom' || endpoint === 'groups')
    return notAcceptable(`only the following media types are accepted: ${TYPES}`);
  const available = isWatchable ? `${TYPES}, ${WATCH_TYPES}` : TYPES;
  return { ...notAcceptable(`406: Not Acceptable\n\nAvailable representations: ${available}`), details: {} };
}

function streamsOf({ method, path, query }: HttpRequest): ParsedRequest['streams'] {
  if (method !== 'GET') return undefined;
  if (isOn(query, 'watch') || /^\/apis?\/([^/]+\/)?[^/]+\/watch\//.test(path)) return 'events';
  return isOn(query, 'follow') && path.endsWith('/log') ? 'text' : undefined;
}

/** Whether to indent JSON: for browsers, curl and `?pretty`. @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation isPrettyPrint */
function wantsPrettyJson(agent: string | undefined, pretty: string | undefined): boolean {
  if (/^(1|t|true)$/i.test(pretty ?? '')) return true;
  if (/^(0|f|false)$/i.test(pretty ?? '')) return false;
  return /^(curl|Wget|Mozilla\/5\.0)/.test(agent ?? '');
}
