/** Passes a request to the server of `proxy_pass`, and sends and logs the response. */

import { upstreamProblem } from '../../k8s/api/protocols/nginx-page.ts';
import type { ReplyEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import { splitHostPort } from '../../lib/address.ts';
import { addressRecords, type DnsAnswer, type DnsQuestion } from '../../lib/network/dns.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { isAddress } from '../../lib/network/resolver.ts';
import { accessLogTime, logAccess, logError } from './logs.ts';
import type { NginxMemory } from './memory.ts';
import { nginxError, type Passing, type RequestLogs } from './serve.ts';

interface Client {
  readonly call: CallId;
  readonly request: AppRequest;
  readonly fromIp: string;
  /** Absent in what earlier versions saved. */
  readonly logs?: RequestLogs;
}

export interface ProxiedRequest extends Client {
  readonly upstream: string;
}

/** A request that waits for the answer of the `resolver`. */
export interface WaitingRequest extends Client {
  readonly passing: Passing;
}

const RESOLVER_TIMEOUT_MS = 30_000;

export function pass(me: NginxMemory, io: Io, client: Client, passing: Passing): void {
  const { host } = splitHostPort(passing.address);
  const known = me.addresses.get(host);
  const { resolver } = passing;
  if (known !== undefined || resolver === undefined || isAddress(host)) send(me, io, client, passing, known ?? []);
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
  const addresses = addressRecords(body).map(({ data }) => data);
  const why = !ok ? '110: Operation timed out' : body.code === 'SERVFAIL' ? '2: Server failure' : '3: Host not found';
  if (addresses.length > 0) send(me, io, client, passing, addresses);
  else fail(me, io, client, 502, `${splitHostPort(passing.address).host} could not be resolved (${why})`);
}

/** @param ips  of the host, used in turn; none if the address needs no look-up */
function send(me: NginxMemory, io: Io, client: Client, passing: Passing, ips: readonly string[]): void {
  const { path, headers, isSecure, connectTimeoutMs, readTimeoutMs } = passing;
  const { request } = client;
  const ip = ips[me.connections % ips.length];
  const address = ip === undefined ? passing.address : `${ip}:${splitHostPort(passing.address).port}`;
  const tag: ProxiedRequest = { ...client, upstream: `http${isSecure ? 's' : ''}://${address}${path}` };
  const tls = isSecure ? { insecureSkipVerify: true, isStrict: true } : undefined;
  const options = { tag, tls, timeoutMs: 0, connectTimeoutMs, readTimeoutMs };
  io.request(address, { ...request, path, headers: { ...request.headers, ...headers } }, options);
}

export function onProxied(me: NginxMemory, io: Io, event: ReplyEvent<ProxiedRequest, AppResponse>): void {
  const { tag } = event;
  const upstream = `, upstream: "${tag.upstream}"`;
  if (event.ok) reply(me, io, tag, event.body);
  else fail(me, io, tag, /timeout|deadline/.test(event.error) ? 504 : 502, upstreamProblem(event.error), upstream);
}

function fail(me: NginxMemory, io: Io, client: Client, status: number, problem: string, upstream = ''): void {
  const { fromIp, request, logs } = client;
  const about = `client: ${fromIp}, request: "${request.method} ${request.path} HTTP/1.1"${upstream}`;
  logError(me, io, `[error] 29#29: *${me.connections} ${problem}, ${about}`, logs?.error);
  reply(me, io, client, nginxError(me.version, status));
}

export function reply(me: NginxMemory, io: Io, { call, request, fromIp, logs }: Client, response: AppResponse): void {
  const agent = request.headers?.['User-Agent'] ?? '-';
  const line = `${fromIp} - - [${accessLogTime(io)}] "${request.method} ${request.path} HTTP/1.1" ${response.status} ${response.body.length} "-" "${agent}" "-"`;
  // Probes of the kubelet are not logged, because they would hide other requests.
  if (!agent.startsWith('kube-probe')) logAccess(me, io, line, logs?.access);
  io.reply(call, response);
}
