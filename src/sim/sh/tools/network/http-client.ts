/** The network client of all tools: resolves a name with /etc/resolv.conf, sends one request, and records how that ended. It prints nothing. */

import type { ClientTls, Timeouts } from '../../../kernel/io.ts';
import { joinHostPort } from '../../../lib/address.ts';
import { type DnsAnswer, type DnsType, isDnsAnswer, type NslookupQuery } from '../../../lib/network/dns.ts';
import { type AppRequest, type AppResponse, NOT_HTTPS } from '../../../lib/network/http.ts';
import { type Echo, echoIn } from '../../../lib/network/icmp.ts';
import { isRawText, type RawText } from '../../../lib/network/raw-text.ts';
import { hostsEntry, isAddress, isIpv4, readResolver, searchNames } from '../../../lib/network/resolver.ts';
import { MILLISECOND, type Us } from '../../../lib/units.ts';
import type { Host } from '../../host.ts';
import { answerOf, type FetchFailure, failureOf, type HttpAnswer, pieceText, urlOf } from './http-messages.ts';

/** A network request in progress. Plain data, saved in session files. */
export interface Fetch {
  /** `nslookup` only asks the name server, `getent` only finds the address, and `openssl` only connects. */
  readonly tool: 'wget' | 'curl' | 'nslookup' | 'getent' | 'nc' | 'ping' | 'openssl';
  /** The pid of the task that sent the request; the reply contains it too. */
  readonly tag: number;
  readonly host: string;
  /** The host as written in the URL, with its port if there is one. */
  readonly written: string;
  readonly port: number;
  readonly secure: boolean;
  /** The client's certificate, and which server certificates it accepts. */
  readonly tls: ClientTls;
  readonly request: AppRequest | RawText;
  /** nc: sends nothing, but opens the connection for this tool. */
  readonly opensFor?: 'nc' | 'telnet';
  /** Requests with the same one are one connection to conntrack. For a ping, it is the id. */
  readonly sourcePort?: number | undefined;
  /** nc: more input may follow on this connection. */
  readonly keepsOpen?: boolean | undefined;
  /** For the connection, and again for the answer; 0 for none. */
  readonly timeoutMs: number;
  /** For a tool that has several timeouts; they replace `timeoutMs`. */
  readonly limits?: FetchLimits;
  /** Number of redirects that led here. */
  readonly redirects: number;
  /** The type of record to ask for. */
  question: DnsType;
  /** Names still to try. */
  readonly names: string[];
  nameserver: string;
  /** Name servers still to try. */
  spares?: string[];
  readonly dns?: DnsSettings;
  /** Number of consecutive DNS queries without an answer. */
  unanswered?: number;
  ip: string;
  /** Further addresses of the name, to try if the connection fails. */
  others?: readonly string[];
  readonly startedAt: number;
  /** When the name was resolved, or the last ping was sent. */
  sentAt: number;
  /** The open call. Replies to others are late ones, for a command that was interrupted. */
  call?: number | undefined;
  /** The data of a streamed response so far. A tool that `takesPieces` is woken for it, and empties it. */
  pieces?: string;
  readonly takesPieces?: boolean;
  result: FetchOutcome | undefined;
}

/** 0 for none. */
export interface FetchLimits {
  /** From `startedAt` to the answer. */
  readonly maxTimeMs: number;
  /** For curl it includes the look-up of the name. */
  readonly connectTimeoutMs: number;
  readonly readTimeoutMs?: number;
  readonly lookupTimeoutMs?: number;
}

export interface DnsSettings {
  readonly tries: number;
  readonly port?: number;
  readonly timeoutMs?: number;
  readonly isOverTcp?: boolean;
  /** The C library is that of Alpine. */
  readonly isMusl?: boolean;
  /** Asks only for the given type, and accepts any record, such as a CNAME. */
  readonly isExact?: true;
  readonly nslookup?: NslookupQuery;
}

/** Tagged by `k`, which saved sessions contain. */
export type FetchOutcome =
  /** The answer for the first name that has records, or else for the last name. */
  | { readonly k: 'lookedUp'; readonly name: string; readonly answer: DnsAnswer }
  /** No name server has answered. `out of time`: the tool gave up before the resolver did. */
  | { readonly k: 'unanswered'; readonly why: 'timed out' | 'out of time' | 'connection refused' | 'unknown server' }
  | { readonly k: 'found'; readonly name: string }
  | { readonly k: 'connected'; readonly certificate: string | undefined; readonly sourcePort?: number | undefined }
  | ({ readonly k: 'echoed'; readonly tripUs: number } & Echo)
  | { readonly k: 'answered'; readonly answer: HttpAnswer }
  /** nc: the reply as it came. */
  | { readonly k: 'heard'; readonly reply: AppResponse | RawText }
  | ({ readonly k: 'failed' } & FetchFailure);

/** Address of the Internet's servers, from a range for documentation. */
const PUBLISHER = '203.0.113.10';
const DNS_TIMEOUT_MS = 5_000;
const STEP_MS = 100;
const ANSWER_LIMIT_MS = 300_000;

/** Starts a request. `result` is set at once, or later by `continueFetch`. */
export function startFetch(fetch: Fetch, io: Host): void {
  const isDownload = isWeb(fetch) && 'method' in fetch.request && fetch.request.method === 'GET';
  const published = isDownload ? io.web?.published(urlOf({ ...fetch, written: fetch.host })) : undefined;
  if (published !== undefined) {
    fetch.ip = PUBLISHER;
    fetch.result = { k: 'answered', answer: published };
    return;
  }
  const known = fetch.ip || (isAddress(fetch.host) ? fetch.host : hostsEntry(io.readFile, fetch.host));
  if (known !== undefined && fetch.tool !== 'nslookup') {
    send(fetch, io, [known], fetch.host);
    return;
  }
  const resolver = readResolver(io.readFile);
  if (fetch.nameserver === '' && resolver.spares.length > 0) fetch.spares = [...resolver.spares];
  fetch.nameserver ||= resolver.nameserver;
  fetch.names.splice(0, fetch.names.length, ...searchNames(fetch.host, resolver, fetch.dns?.isMusl));
  if (fetch.nameserver === '') fetch.result = { k: 'unanswered', why: 'timed out' };
  else sendDnsQuery(fetch, io);
}

/** What the host's network sends back for a fetch. The body is that of the protocol in use: DNS while `ip` is empty, then the server's. */
export type FetchEvent =
  | { readonly type: 'STREAM'; readonly call?: number; readonly item: unknown }
  | {
      readonly type: 'REPLY' | 'CONNECTED';
      readonly call?: number;
      readonly ok: boolean;
      readonly body?: unknown;
      readonly error?: string | undefined;
      readonly certificate?: string | undefined;
      readonly sourcePort?: number | undefined;
      /** The round trip of a ping, if the host answers at once instead of after that time. */
      readonly tripUs?: number;
    };

export function continueFetch(fetch: Fetch, io: Host, event: FetchEvent): void {
  if (fetch.call !== undefined && event.call !== fetch.call) return;
  if (event.type === 'STREAM') fetch.pieces = (fetch.pieces ?? '') + pieceText(event.item, io.inFieldOrder);
  else if (fetch.ip === '' && isDnsAnswer(event.body)) handleDnsAnswer(fetch, io, event.body);
  else if (fetch.ip === '') retryDnsQuery(fetch, io, String(event.error));
  else {
    const outcome = outcomeOfEvent(fetch, io, event);
    const isRejected = outcome.k === 'failed' && (outcome.kind === 'refused' || outcome.kind === 'unreachable');
    if (isRejected && fetch.tool !== 'ping' && fetch.others?.length) send(fetch, io, fetch.others, fetch.host);
    else fetch.result = outcome;
  }
}

export function hasPieces({ pieces = '', takesPieces }: Fetch): boolean {
  return takesPieces === true && pieces !== '';
}

export function recordsOf({ answers }: DnsAnswer, wanted: DnsType): string[] {
  return answers.filter(({ type, data }) => type === wanted && (type !== 'A' || isIpv4(data))).map(({ data }) => data);
}

const isWeb = ({ tool }: Fetch) => tool === 'curl' || tool === 'wget';

function sendDnsQuery(fetch: Fetch, io: Host): void {
  const { port = 53, timeoutMs = DNS_TIMEOUT_MS, isOverTcp, nslookup } = fetch.dns ?? {};
  const question = { name: fetch.names[0] ?? '', type: fetch.question, ...(nslookup && { nslookup }) };
  const leftMs = timeLeft(fetch.limits?.lookupTimeoutMs, fetch.sentAt, io) || timeoutMs;
  const protocol = isOverTcp ? 'tcp' : 'udp';
  const options = { tag: fetch.tag, timeoutMs: Math.min(timeoutMs, leftMs), protocol } as const;
  fetch.call = io.request(joinHostPort(fetch.nameserver, port), question, options);
}

function retryDnsQuery(fetch: Fetch, io: Host, error: string): void {
  const { tries = 1, timeoutMs = DNS_TIMEOUT_MS } = fetch.dns ?? {};
  const limitMs = fetch.limits?.lookupTimeoutMs || Number.POSITIVE_INFINITY;
  const spare = fetch.spares?.shift();
  if (spare === undefined) fetch.unanswered = (fetch.unanswered ?? 0) + 1;
  const isLast = spare === undefined && (fetch.unanswered ?? 0) >= tries;
  if (io.now - fetch.sentAt >= limitMs * MILLISECOND && !(isLast && limitMs >= tries * timeoutMs))
    fetch.result = { k: 'unanswered', why: 'out of time' };
  else if (spare !== undefined) {
    fetch.nameserver = spare;
    sendDnsQuery(fetch, io);
  } else if (error.includes('lookup ')) fetch.result = { k: 'unanswered', why: 'unknown server' };
  else if (error.includes('refused')) fetch.result = { k: 'unanswered', why: 'connection refused' };
  else if (isLast) fetch.result = { k: 'unanswered', why: 'timed out' };
  else {
    // The next attempt begins with the first name server again.
    const { nameserver, spares } = readResolver(io.readFile);
    if (fetch.spares !== undefined) Object.assign(fetch, { nameserver, spares: [...spares] });
    sendDnsQuery(fetch, io);
  }
}

/** What is left of a limit, or 0 for none. Time counts in whole steps, because the kernel has a timer for each distinct timeout. */
function timeLeft(limitMs: number | undefined, since: Us, io: Host): number {
  const usedMs = Math.floor((io.now - since) / MILLISECOND / STEP_MS) * STEP_MS;
  return limitMs ? Math.max(1, limitMs - usedMs) : 0;
}

/** A real client without a timeout waits for an answer forever, which would freeze a script. */
export function withAnswerLimit(timeouts: Timeouts): Timeouts {
  return timeouts.timeoutMs || timeouts.readTimeoutMs ? timeouts : { ...timeouts, readTimeoutMs: ANSWER_LIMIT_MS };
}

function timeoutsOf({ tool, timeoutMs, limits, startedAt, sentAt }: Fetch, io: Host): Timeouts {
  if (limits === undefined) return { timeoutMs: 0, connectTimeoutMs: timeoutMs, readTimeoutMs: timeoutMs };
  const wholeMs = timeLeft(limits.maxTimeMs, startedAt, io);
  const connectMs = timeLeft(limits.connectTimeoutMs, tool === 'curl' ? sentAt : io.now, io);
  return {
    timeoutMs: wholeMs,
    connectTimeoutMs: Math.min(connectMs || wholeMs, wholeMs || connectMs),
    readTimeoutMs: limits.readTimeoutMs,
  };
}

function handleDnsAnswer(fetch: Fetch, io: Host, answer: DnsAnswer): void {
  const isExact = fetch.dns?.isExact === true;
  const records = recordsOf(answer, fetch.question);
  const isEmpty = isExact ? answer.answers.length === 0 : records.length === 0;
  const [name = ''] = fetch.names;
  fetch.unanswered = 0;
  // A name may have only an IPv6 address.
  if (isEmpty && !isExact && fetch.question === 'A' && answer.code === 'NOERROR' && io.hasIpv6()) {
    fetch.question = 'AAAA';
    sendDnsQuery(fetch, io);
  } else if (isEmpty && fetch.names.length > 1) {
    fetch.names.shift();
    if (fetch.tool !== 'nslookup') fetch.question = 'A';
    sendDnsQuery(fetch, io);
  } else if (isEmpty || fetch.tool === 'nslookup') fetch.result = { k: 'lookedUp', name, answer };
  else send(fetch, io, records, name);
}

function send(fetch: Fetch, io: Host, [ip = '', ...others]: readonly string[], name: string): void {
  const { tool, tag, timeoutMs, request, sourcePort, keepsOpen } = fetch;
  const timeouts = timeoutsOf(fetch, io);
  const address = joinHostPort(ip, fetch.port);
  const tls = fetch.secure ? { ...fetch.tls, serverName: fetch.host, isStrict: isWeb(fetch) } : undefined;
  fetch.ip = ip;
  fetch.others = others;
  fetch.sentAt = io.now;
  fetch.call = undefined;
  if (tool === 'getent') fetch.result = { k: 'found', name };
  else if (tool === 'openssl' || fetch.opensFor !== undefined)
    io.connect(address, { tag, timeoutMs, serverName: fetch.tls.serverName ?? fetch.host });
  else if (tool === 'ping')
    fetch.call = io.request(address, undefined, { tag, timeoutMs, protocol: 'icmp', sourcePort });
  else if (isRawText(request) && request.isDatagram === true)
    fetch.call = io.request(address, request, { tag, timeoutMs, protocol: 'udp', sourcePort });
  else if (io.web !== undefined && isWeb(fetch) && 'method' in request)
    fetch.call = io.web.send(ip, fetch.port, request, { tag, tls, timeouts });
  else
    fetch.call = io.request(address, request, {
      tag,
      sourcePort,
      ...(keepsOpen && { keepsOpen }),
      ...withAnswerLimit(timeouts),
      ...(tls && { tls }),
    });
}

function outcomeOfEvent(fetch: Fetch, io: Host, event: Exclude<FetchEvent, { type: 'STREAM' }>): FetchOutcome {
  const { error, certificate, tripUs, body } = event;
  const echo = echoIn(error);
  if (echo !== undefined) return { k: 'echoed', ...echo, tripUs: tripUs ?? io.now - fetch.sentAt };
  if (!event.ok) {
    const failure = failureOf(String(error));
    // The kernel tries a handshake with every TLS port. A Go server answers a client that offers none.
    const isPlain = failure.kind === 'tls' && !fetch.secure && isWeb(fetch);
    return isPlain
      ? { k: 'answered', answer: { status: 400, headers: {}, body: NOT_HTTPS } }
      : { k: 'failed', ...failure };
  }
  if (event.type === 'CONNECTED') return { k: 'connected', certificate, sourcePort: event.sourcePort };
  if (!isWeb(fetch)) return { k: 'heard', reply: isRawText(body) ? body : (body as AppResponse) };
  const answer = io.web === undefined ? answerOf(body, io.inFieldOrder) : (body as HttpAnswer);
  const pieces = fetch.pieces ?? '';
  fetch.pieces = '';
  return { k: 'answered', answer: { ...answer, body: pieces + answer.body } };
}
