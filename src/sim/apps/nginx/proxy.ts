/** Acts on nginx's answer to a request: sends and logs a response, or passes the request to another server. */

import { upstreamProblem } from '../../k8s/api/protocols/nginx-page.ts';
import type { ReplyEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import { splitHostPort } from '../../lib/address.ts';
import { addressRecords, type DnsAnswer, type DnsQuestion } from '../../lib/network/dns.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { isAddress } from '../../lib/network/resolver.ts';
import { isProbe } from '../shared/server.ts';
import { logAccess } from './logs.ts';
import type { NginxMemory } from './memory.ts';
import { conclude, newVisit } from './serve.ts';
import { fromUpstream, triesNext } from './upstream.ts';
import { failure, type NginxAnswer, type Outcome, type Passing, type Visit } from './visit.ts';
import { workerOf } from './worker.ts';

interface Client {
  readonly call: CallId;
  readonly request: AppRequest;
  readonly fromIp: string;
  /** Absent in what earlier versions saved. */
  readonly visit?: Visit;
}

export interface ProxiedRequest extends Client {
  /** The URL, for the error log. */
  readonly upstream: string;
  /** What to try if this server fails. */
  readonly next?: Passing | undefined;
  readonly tries?: number;
}

/** A request that waits for the answer of the `resolver`. */
export interface WaitingRequest extends Client {
  readonly passing: Passing;
}

const RESOLVER_TIMEOUT_MS = 30_000;

export function carryOut(me: NginxMemory, io: Io, client: Required<Client>, answer: NginxAnswer): void {
  if (answer.kind === 'passes') {
    me.openRequests++;
    pass(me, io, client, answer.passing);
    return;
  }
  const response = answer.kind === 'answers' ? answer.response : { status: 444, body: '' };
  // Probes of the kubelet are not logged, because they would hide other requests.
  if (!isProbe(client.request)) logAccess(me, io, workerOf(me, io), client.visit, response);
  if (answer.kind === 'closes') io.cancel(client.call, 'EOF');
  else io.reply(client.call, response);
}

function pass(me: NginxMemory, io: Io, client: Client, passing: Passing): void {
  const { host } = splitHostPort(passing.address);
  const { resolver } = passing;
  if (me.addresses.has(host) || resolver === undefined || isAddress(host))
    send(io, client, withIps(me, passing, me.addresses), 1);
  else if (resolver === '') fail(me, io, client, 502, `no resolver defined to resolve ${host}`);
  else {
    // This resolver knows no search domains.
    const question: DnsQuestion = { name: host.replace(/\.$/, ''), type: 'A' };
    const tag: WaitingRequest = { ...client, passing };
    io.request(resolver, question, { tag, timeoutMs: RESOLVER_TIMEOUT_MS, protocol: 'udp' });
  }
}

export function onResolved(me: NginxMemory, io: Io, { tag, ok, body }: ReplyEvent<WaitingRequest, DnsAnswer>): void {
  const { passing, ...client } = tag;
  const { host } = splitHostPort(passing.address);
  const ips = addressRecords(body).map(({ data }) => data);
  const why = !ok ? '110: Operation timed out' : body.code === 'SERVFAIL' ? '2: Server failure' : '3: Host not found';
  if (ips.length > 0) send(io, client, withIps(me, passing, new Map([[host, ips]])), 1);
  else fail(me, io, client, 502, `${host} could not be resolved (${why})`);
}

/** A name with several addresses is as many servers, which are used in turn. */
function withIps(me: NginxMemory, passing: Passing, known: NginxMemory['addresses']): Passing {
  const [address = passing.address, ...spares] = [passing.address, ...(passing.spares ?? [])].flatMap((each) => {
    const { host, port } = splitHostPort(each);
    const ips = known.get(host);
    return ips?.map((_, index) => `${ips[(me.connections + index) % ips.length]}:${port}`) ?? each;
  });
  return { ...passing, address, spares };
}

function send(io: Io, { call, request, fromIp, visit }: Client, passing: Passing, tries: number): void {
  const {
    address,
    spares: [spare, ...spares] = [],
    path,
    headers,
    isSecure,
    connectTimeoutMs,
    readTimeoutMs,
  } = passing;
  const next = spare === undefined ? undefined : { ...passing, address: spare, spares };
  const upstream = `http${isSecure ? 's' : ''}://${address}${path}`;
  const tag: ProxiedRequest = { call, request, fromIp, ...(visit && { visit }), upstream, next, tries };
  const tls = isSecure ? { insecureSkipVerify: true, isStrict: true } : undefined;
  const sent: AppRequest = { method: passing.method ?? request.method, path, headers, body: passing.body };
  io.request(address, sent, { tag, tls, timeoutMs: 0, connectTimeoutMs, readTimeoutMs });
}

export function onProxied(me: NginxMemory, io: Io, event: ReplyEvent<ProxiedRequest, AppResponse>): void {
  const { upstream, next, tries = 1 } = event.tag;
  const visit = visitOf(me, io, event.tag);
  if (visit === undefined) return;
  const client = { ...event.tag, visit };
  const worker = workerOf(me, io);
  const isTimeout = !event.ok && /timeout|deadline/.test(event.error);
  const status = event.ok ? event.body.status : isTimeout ? 504 : 502;
  const seconds = ((worker.wallMs - visit.startedMs) / 1_000).toFixed(3);
  const note = (name: string, value: string) =>
    visit.variables.set(name, [visit.variables.get(name) ?? [], value].flat().join(', '));
  note('upstream_addr', upstream.split('/')[2] ?? '');
  note('upstream_status', String(status));
  note('upstream_response_time', seconds);
  if (!event.ok) worker.logError(visit, upstreamProblem(event.error), upstream);
  const reason = event.ok ? `http_${status}` : isTimeout ? 'timeout' : 'error';
  if (next !== undefined && triesNext(visit, reason, event.ok || event.error.includes('deadline'), tries))
    send(io, client, next, tries + 1);
  else resume(me, io, client, () => (event.ok ? fromUpstream(worker, visit, event.body) : { kind: 'status', status }));
}

function fail(me: NginxMemory, io: Io, client: Client, status: number, problem: string): void {
  const visit = visitOf(me, io, client);
  if (visit !== undefined)
    resume(me, io, { ...client, visit }, () => failure(workerOf(me, io), visit, status, problem));
}

function resume(me: NginxMemory, io: Io, client: Required<Client>, step: () => Outcome): void {
  const { call, request, fromIp, visit } = client;
  me.openRequests = Math.max(0, me.openRequests - 1);
  carryOut(me, io, { call, request, fromIp, visit }, conclude(workerOf(me, io), visit, step));
}

/** A copy, because the tag of a request must not change. */
function visitOf(me: NginxMemory, io: Io, { visit, request, fromIp }: Client): Visit | undefined {
  if (visit !== undefined) return { ...visit, variables: new Map(visit.variables) };
  return newVisit(workerOf(me, io), request, fromIp, me.servers[0]?.ports[0] ?? 0);
}
