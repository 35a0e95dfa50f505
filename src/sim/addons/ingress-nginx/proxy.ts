/** Serves requests on the controller's ports: forwards them to pods, or validates an Ingress for the API server. */

import { nginxPage, upstreamProblem } from '../../k8s/api/protocols/nginx-page.ts';
import type { Ingress, StringMap } from '../../k8s/api/types.ts';
import { klog } from '../../k8s/client/klog.ts';
import type { ReplyEvent, RequestEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { ChosenRoute } from '../../kernel/recorded-calls.ts';
import { newKeyId } from '../../lib/certificates/certificate.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { readReview } from '../shared/admission-answer.ts';
import { lowerCaseHeaders } from '../shared/http.ts';
import { countedStatus } from '../shared/request-metrics.ts';
import { type StickyCookie, stickTo, stuckTo } from '../shared/sticky-cookie.ts';
import { ingressProblem, pathProblems, reviewResponse } from './admission.ts';
import { CONNECT_TIMEOUT_MS } from './annotations.ts';
import { addedHeaders, answerIngress, type Excess, type RoutingDecision } from './answer.ts';
import { DEFAULT_HOST, type Location, type Server } from './configuration.ts';
import { countAnswer, labelsOf, type Metrics } from './metrics.ts';
import type { Options } from './options.ts';
import { noticeOf, unsimulatedAnnotations, unsimulatedFor } from './unsimulated.ts';

export interface HttpProxy {
  servers: readonly Server[];
  /** Upstream → number of requests so far, for round-robin. */
  readonly turns: Map<string, number>;
  readonly excess: Map<string, Excess>;
  requests: number;
  metrics?: Metrics;
}

/** Returned with the answer of a pod. */
export interface Forwarded {
  readonly forwarded: CallId;
  readonly request: AppRequest;
  readonly fromIp: string;
  readonly isSecure: boolean;
  readonly requestId: string;
  readonly upstream: string;
  readonly address: string;
  /** Addresses to try if this one refuses the connection. */
  readonly others: readonly string[];
  readonly isSecureBackend: boolean;
  /** For the response. */
  readonly timeoutMs: number;
  /** These three are absent in sessions that an earlier version has saved. */
  readonly connectTimeoutMs?: number | undefined;
  readonly failures?: number | undefined;
  readonly headerBufferBytes?: number | undefined;
  readonly at: number;
  /** For the response. */
  readonly added: StringMap;
  /** Set if the request begins a sticky session. */
  readonly cookie: StickyCookie | undefined;
  /** `custom-http-errors`; absent once the error backend has been asked. */
  readonly errors?: ErrorPages | undefined;
  /** Of its metrics, if it is counted. */
  readonly labels?: StringMap | undefined;
}

interface ErrorPages {
  readonly statuses: readonly number[];
  /** A pod of the default backend; without one, the controller's own backend answers 404. */
  readonly address: string | undefined;
}

interface ProxySettings {
  readonly options: Options;
  /** Those of this controller. */
  readonly ingresses: readonly Ingress[];
  isOwn(ingress: Ingress): boolean;
  readonly settings: StringMap;
}

/** nginx tries three pods before it gives up. */
const TRIES = 3;
/** Formats of the time in nginx's logs. */
const ACCESS_TIME = '%d/%b/%Y:%H:%M:%S +0000';
const ERROR_TIME = '%Y/%m/%d %H:%M:%S';

export function serveRequest(me: HttpProxy, io: Io, event: RequestEvent<AppRequest>, proxy: ProxySettings): void {
  const { call, body: request, fromIp } = event;
  if (typeof request.path !== 'string') {
    io.cancel(call, 'malformed HTTP response');
    return;
  }
  if (event.port === proxy.options.webhookPort) {
    io.reply(call, review(io, request, proxy));
    return;
  }
  me.requests++;
  const requestId = newKeyId(() => io.random()) + newKeyId(() => io.random());

  const isSecure = event.port === proxy.options.httpsPort;
  const incoming = {
    request,
    fromIp,
    isSecure,
    requestId,
    nowMs: io.wallMs(),
    excess: me.excess,
    random: () => io.random(),
    unsimulatedAt: (server: Server, location: Location) => unsimulatedAt(proxy, server, location, request),
  };
  const outcome = answerIngress(me.servers, incoming);
  io.noteRoute(call, routeOf(outcome));
  const added = outcome.location === undefined ? {} : addedHeaders(outcome.location, incoming);
  const errors = outcome.location && {
    statuses: outcome.location.rules.customErrors,
    address: outcome.location.errorBackend?.addresses[0],
  };
  const labels = me.metrics && labelsOf(me.metrics, me.servers, request, outcome);
  const client = { forwarded: call, request, fromIp, isSecure, requestId, at: io.now, added, errors, labels };
  if (outcome.kind === 'answers') {
    if (outcome.response.status === 413) {
      const host = request.headers?.['Host'] ?? '';
      io.log(
        `${formatDate(io.wallMs(), ERROR_TIME)} [error] 29#29: *${me.requests} client intended to send too large body: ${request.body?.length} bytes, client: ${fromIp}, server: ${host.replace(/:\d+$/, '')}, request: "${request.method} ${request.path} HTTP/1.1", host: "${host}"`,
      );
    }
    reply(me, io, client, outcome.response, outcome.upstream ?? '', '-');
    return;
  }
  const { upstream, location, request: sent } = outcome;
  const { addresses } = upstream;
  const sticky = cookieOf(location, isSecure);
  const kept = stuckTo(sticky, lowerCaseHeaders(request.headers)['cookie'], addresses);
  const turn = me.turns.get(upstream.name) ?? 0;
  if (kept === undefined) me.turns.set(upstream.name, turn + 1);
  const first = kept === undefined ? turn % addresses.length : addresses.indexOf(kept);
  const cookie = kept === undefined ? sticky : undefined;
  const [address = '', ...others] = [...addresses.slice(first), ...addresses.slice(0, first)].slice(0, TRIES);
  const { isSecureBackend, connectTimeoutMs, readTimeoutMs: timeoutMs, headerBufferBytes } = location.rules;
  forward(io, {
    ...client,
    request: sent,
    upstream: upstream.name,
    address,
    others,
    isSecureBackend,
    timeoutMs,
    connectTimeoutMs,
    headerBufferBytes,
    cookie,
  });
}

function unsimulatedAt(
  { ingresses, settings }: ProxySettings,
  server: Server,
  location: Location,
  request: AppRequest,
): string | undefined {
  const own =
    location.upstream &&
    ingresses.find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === location.ingress);
  const ofHost = ingresses.filter(({ spec }) => spec.rules?.some(({ host }) => (host || DEFAULT_HOST) === server.host));
  return unsimulatedFor(own, ofHost, settings, lowerCaseHeaders(request.headers));
}

function routeOf({ location }: RoutingDecision): ChosenRoute {
  return location?.ingress ? { object: `ingress/${location.ingress}`, path: location.path } : { object: undefined };
}

/** @source rootfs/etc/nginx/lua/balancer/sticky.lua */
function cookieOf({ rules: { affinity }, path }: Location, isSecure: boolean): StickyCookie | undefined {
  if (affinity === undefined) return undefined;
  const lifetime = affinity.maxAge === '' ? '' : `; Max-Age=${affinity.maxAge}`;
  const attributes = `${lifetime}; Path=${affinity.path || path}${isSecure ? '; Secure' : ''}; HttpOnly`;
  return { name: affinity.cookie, attributes };
}

function forward(io: Io, tag: Forwarded): void {
  const tls = tag.isSecureBackend ? { insecureSkipVerify: true, isStrict: true } : undefined;
  const { connectTimeoutMs = CONNECT_TIMEOUT_MS, timeoutMs: readTimeoutMs } = tag;
  io.request(tag.address, tag.request, { tag, tls, timeoutMs: 0, connectTimeoutMs, readTimeoutMs });
}

export function forwardAnswered(me: HttpProxy, io: Io, tag: Forwarded, event: ReplyEvent<unknown, AppResponse>): void {
  const { request, fromIp, address, others, headerBufferBytes = Number.POSITIVE_INFINITY } = tag;
  if (event.ok && headerBytes(event.body) <= headerBufferBytes) {
    const added = { ...tag.added, ...(tag.cookie && { 'Set-Cookie': stickTo(tag.cookie, address) }) };
    reply(me, io, { ...tag, added }, event.body, tag.upstream, address);
    return;
  }
  const isTimeout = !event.ok && /timeout|deadline/.test(event.error);
  const why = event.ok
    ? 'upstream sent too big header while reading response header from upstream'
    : upstreamProblem(event.error);
  const host = request.headers?.['Host'] ?? '';
  const line = `"${request.method} ${request.path} HTTP/1.1"`;
  io.log(
    `${formatDate(io.wallMs(), ERROR_TIME)} [error] 29#29: *${me.requests} ${why}, client: ${fromIp}, server: ${host.replace(/:\d+$/, '')}, request: ${line}, upstream: "http://${address}${request.path}", host: "${host}"`,
  );
  const failures = (tag.failures ?? 0) + 1;
  // With too few pods, one that did not answer the SYN gets the remaining tries.
  const isRepeated = !event.ok && event.error.includes('i/o timeout') && failures < TRIES;
  const [next = isRepeated ? address : undefined, ...rest] = others;
  // By default nginx tries the next pod only after an error of the connection.
  if (next !== undefined && !event.ok) forward(io, { ...tag, address: next, others: rest, failures });
  else reply(me, io, tag, nginxPage(isTimeout ? 504 : 502, 'nginx'), tag.upstream, address);
}

function headerBytes({ headers = {} }: AppResponse): number {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return `HTTP/1.1 200 OK\r\n${lines.join('')}\r\n`.length;
}

type ClientRequest = Pick<
  Forwarded,
  'forwarded' | 'request' | 'fromIp' | 'isSecure' | 'requestId' | 'at' | 'added' | 'errors' | 'labels'
>;

/** Asks the default backend for the page of an error. */
function requestErrorPage(io: Io, client: ClientRequest, status: number, upstream: string, address: string): void {
  const { path, headers: own } = client.request;
  const headers = {
    ...own,
    'X-Code': String(status),
    'X-Format': lowerCaseHeaders(own)['accept'] ?? '',
    'X-Original-URI': path,
  };
  const request = { method: 'GET', path: '/', headers };
  const once = { others: [], isSecureBackend: false, timeoutMs: 60_000, cookie: undefined, errors: undefined };
  forward(io, { ...client, request, upstream, address, ...once });
}

function reply(
  me: HttpProxy,
  io: Io,
  client: ClientRequest,
  original: AppResponse,
  upstream: string,
  address: string,
): void {
  const isCustom = client.errors?.statuses.includes(original.status) === true;
  if (isCustom && client.errors?.address !== undefined) {
    requestErrorPage(io, client, original.status, upstream, client.errors.address);
    return;
  }
  const response = isCustom ? nginxPage(404, 'nginx') : original;
  const headers = {
    ...response.headers,
    ...(client.isSecure && { 'Strict-Transport-Security': 'max-age=31536000; includeSubDomains' }),
    ...client.added,
  };
  if (me.metrics && client.labels)
    countAnswer(me.metrics, io, client.labels, countedStatus(io, client.forwarded, response), client.at);
  io.reply(client.forwarded, { ...response, headers });
  // Requests for unknown hosts and paths are not logged by default.
  if (upstream === '') return;
  const { request, fromIp, requestId } = client;
  const seconds = ((io.now - client.at) / 1_000_000).toFixed(3);
  const agent = request.headers?.['User-Agent'] ?? '-';
  const { status, body } = response;
  const isAnswered = address !== '-';
  const upstreamPart = isAnswered ? `${address} ${body.length} ${seconds} ${status}` : '- - - -';
  const sizes = `${request.path.length + 70} ${seconds}`;
  io.log(
    `${fromIp} - - [${formatDate(io.wallMs(), ACCESS_TIME)}] "${request.method} ${request.path} HTTP/1.1" ${status} ${body.length} "-" "${agent}" ${sizes} [${upstream}] [] ${upstreamPart} ${requestId}`,
  );
}

function review(io: Io, { body = '' }: AppRequest, { ingresses, isOwn, settings }: ProxySettings): AppResponse {
  const request = readReview<Ingress>(body);
  if (request === undefined) return { status: 400, body: 'unexpected end of JSON input\n' };
  const { uid, object } = request;
  const key = `${object.metadata.namespace}/${object.metadata.name}`;
  const problem = isOwn(object) ? ingressProblem(object, ingresses, settings) : undefined;
  if (problem === undefined)
    klog(io, 'I', 'main.go:107', `"successfully validated configuration, accepting" ingress="${key}"`);
  else klog(io, 'E', 'main.go:96', `"invalid ingress configuration" err=${JSON.stringify(problem)} ingress="${key}"`);
  const lacking = isOwn(object) && problem === undefined ? unsimulatedAnnotations(object) : [];
  return reviewResponse(uid, problem, [
    ...pathProblems(object),
    ...lacking.map((setting) => `not simulated: ${noticeOf(setting)}`),
  ]);
}
