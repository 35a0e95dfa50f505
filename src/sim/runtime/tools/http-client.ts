/** Network client of `wget`, `curl`, `nslookup`, `ping`, `nc` and `openssl`, which resolves names with /etc/resolv.conf and formats the answers. */

import { joinHostPort } from '../../api/address.ts';
import { byteLength } from '../../api/bytes.ts';
import { parseCertificates } from '../../api/certificate.ts';
import type { DnsAnswer, DnsQuestion, DnsType } from '../../api/dns.ts';
import { inGoOrder } from '../../api/encode.ts';
import type { AppRequest, AppResponse } from '../../api/http.ts';
import type { RawText } from '../../api/raw-text.ts';
import { type ClientTls, ECHO_REPLY } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { hostsEntry, isAddress, isIpv4, readResolver, searchNames } from '../../kernel/resolver.ts';
import type { Host } from '../shell/host.ts';
import { answerText } from './netcat-client.ts';
import { ALPINE_WGET_PROBLEM, curlProblem, gnuWgetProblem, isTlsError } from './tls-problems.ts';

/** What a tool prints, in this order: `err`, `out`, `late`. The first and last go to standard error. */
export interface FetchResult {
  readonly status: number;
  readonly err?: string;
  readonly out?: string;
  /** nslookup: the records found. */
  readonly answers?: readonly string[];
  readonly late?: string;
  /** openssl: the certificate of the server. */
  readonly certificate?: string;
  /** Written to a file. */
  readonly body?: string;
  /** curl: what the server answered. */
  readonly response?: { readonly status: number; readonly head: string; readonly bytes: number };
  /** The server has closed the connection. */
  readonly isLast?: boolean;
}

/** A network request in progress. Plain data. */
export interface Fetch {
  readonly tool: 'wget' | 'curl' | 'nslookup' | 'nc' | 'ping' | 'openssl';
  /** Identifies the task that sent the request; the reply contains it too. */
  readonly tag: number;
  readonly host: string;
  /** The host as written in the URL, with its port if there is one. */
  readonly written: string;
  readonly port: number;
  readonly secure: boolean;
  /** The client's certificate, and which server certificates it accepts. */
  readonly tls: ClientTls;
  /** Variants of wget: busybox's own, busybox's with Alpine's TLS helper, and GNU's. */
  readonly wget: 'busybox' | 'alpine' | 'gnu';
  readonly request: AppRequest | RawText;
  /** nc: prints the answer, instead of whether the port is open. */
  readonly talks?: boolean;
  /** nc: sends nothing, but opens the connection for a conversation of this tool. */
  readonly opensFor?: 'nc' | 'telnet';
  /** wget: the output file exists already. */
  readonly existing?: boolean;
  /** nc: number of `-v` options. */
  readonly verbosity?: number;
  readonly timeoutMs: number;
  readonly quiet: boolean;
  /** wget: output file; `-` is standard output. curl: empty for standard output. */
  readonly output: string;
  readonly headersToo: boolean;
  readonly bodyToo: boolean;
  /** Follows redirects. */
  readonly follows?: boolean;
  readonly redirects: number;
  /** Headers of the redirects so far. */
  readonly before: string;
  /** curl's `-f` and `--fail-with-body`. */
  readonly failOnError: boolean;
  readonly showsErrorBody?: boolean;
  /** The type of record to ask for. */
  question: DnsType;
  result: FetchResult | undefined;
  /** dig: the name server's newest answer. */
  lastAnswer?: { readonly question: DnsQuestion; readonly answer: DnsAnswer };
  /** Names still to try. */
  readonly names: string[];
  nameserver: string;
  ip: string;
  readonly startedAt: number;
  /** ping: round-trip times in microseconds; -1 if there was no answer. */
  readonly trips: number[];
  readonly count: number;
  sentAt: number;
}

export type UrlParts = {
  readonly secure: boolean;
  readonly host: string;
  readonly written: string;
  readonly port: number;
  readonly path: string;
};

export function parseUrl(url: string): UrlParts | undefined {
  const match = /^(?:(https?):\/\/)?([^/:?#[\]]+|\[[\da-fA-F:.]+\])(?::(\d+))?(\/[^#]*|\?[^#]*)?(?:#.*)?$/.exec(url);
  if (match === null) return undefined;
  const secure = match[1] === 'https';
  const path = match[4] ?? '/';
  return {
    secure,
    host: match[2]!.replace(/^\[(.*)\]$/, '$1'),
    written: match[2]! + (match[3] === undefined ? '' : `:${match[3]}`),
    port: Number(match[3] ?? (secure ? 443 : 80)),
    path: path.startsWith('/') ? path : `/${path}`,
  };
}

/** Starts a request. `result` is set at once, or later by `continueFetch`. */
export function startFetch(fetch: Fetch, io: Host): void {
  const known = fetch.ip || (isAddress(fetch.host) ? fetch.host : hostsEntry(io.readFile, fetch.host));
  if (known !== undefined && fetch.tool !== 'nslookup') {
    connect(fetch, io, known);
    return;
  }
  const resolver = readResolver(io.readFile);
  if (fetch.nameserver === '') fetch.nameserver = resolver.nameserver;
  if (fetch.nameserver === '') {
    fetch.result = unresolved(fetch, 'timeout');
    return;
  }
  fetch.names.push(...searchNames(fetch.host, resolver));
  ask(fetch, io);
}

/** Handles a reply to the request. */
export function continueFetch(fetch: Fetch, io: Host, event: KernelEvent): void {
  if (fetch.ip === '') fetch.result = answered(fetch, io, event);
  else if (fetch.opensFor !== undefined)
    fetch.result = event['ok'] === true ? isOpen(fetch) : unconnected(fetch, io, String(event['error']));
  else if (event.type === 'CONNECTED') fetch.result = shownCertificate(event);
  else if (fetch.tool === 'ping') fetch.result = echoed(fetch, io, event['error'] === ECHO_REPLY);
  else if (event['ok'] !== true) fetch.result = unconnected(fetch, io, String(event['error']));
  else if (!follow(fetch, io, event['body'] as AppResponse))
    fetch.result = received(fetch, event['body'] as AppResponse);
}

const MOST_REDIRECTS = 20;

/** Follows a redirect. @returns whether there was one to follow */
function follow(fetch: Fetch, io: Host, { status, headers = {}, body }: AppResponse): boolean {
  const location = headers['Location'];
  const isSent = status >= 300 && status < 400 && location !== undefined && 'method' in fetch.request;
  if (!isSent || fetch.follows !== true || fetch.redirects >= MOST_REDIRECTS) return false;
  const old = `http${fetch.secure ? 's' : ''}://${fetch.written}`;
  const next = parseUrl(
    /^https?:/.test(location) ? location : `${old}${location.startsWith('/') ? '' : '/'}${location}`,
  );
  if (next === undefined) return false;
  const isPlain = fetch.request.method === 'GET' || fetch.request.method === 'HEAD';
  const request: AppRequest = {
    ...fetch.request,
    method: isPlain ? fetch.request.method : 'GET',
    path: next.path,
    headers: { ...fetch.request.headers, Host: next.host },
    body: undefined,
  };
  const shown = fetch.tool === 'curl' && fetch.headersToo ? headersText({ status, headers, body }, body) : '';
  const { host, written, port, secure } = next;
  const before = fetch.before + shown;
  Object.assign(fetch, {
    host,
    written,
    port,
    secure,
    request,
    before,
    redirects: fetch.redirects + 1,
    ip: '',
    names: [],
  });
  startFetch(fetch, io);
  return true;
}

function ask(fetch: Fetch, io: Host): void {
  const question: DnsQuestion = { name: fetch.names[0] ?? '', type: fetch.question };
  io.request(`${fetch.nameserver}:53`, question, { tag: fetch.tag, timeoutMs: 5_000, protocol: 'udp' });
}

function answered(fetch: Fetch, io: Host, event: KernelEvent): FetchResult | undefined {
  if (event['ok'] !== true) return unresolved(fetch, 'timeout');
  const answer = event['body'] as DnsAnswer;
  const name = fetch.names.shift() ?? '';
  const wanted = fetch.question;
  if (fetch.tool === 'nslookup') fetch.lastAnswer = { question: { name, type: wanted }, answer };
  const addresses = answer.answers
    .filter(({ type, data }) => type === wanted && (type !== 'A' || isIpv4(data)))
    .map(({ data }) => data);
  // A name may have only an IPv6 address.
  if (addresses.length === 0 && wanted === 'A' && answer.code === 'NOERROR' && io.hasIpv6()) {
    fetch.question = 'AAAA';
    fetch.names.unshift(name);
    ask(fetch, io);
    return undefined;
  }
  if (addresses.length === 0) {
    if (fetch.names.length === 0) return unresolved(fetch, answer.code, name);
    ask(fetch, io);
    return undefined;
  }
  if (fetch.tool === 'nslookup') {
    const server = `Server:\t\t${fetch.nameserver}\nAddress:\t${fetch.nameserver}:53\n\n`;
    return {
      status: 0,
      out: `${server}${addresses.map((data) => answerLine(wanted, name, data)).join('')}\n`,
      answers: addresses,
    };
  }
  connect(fetch, io, addresses[0]!);
  return undefined;
}

function answerLine(type: DnsType, name: string, data: string): string {
  if (type === 'A' || type === 'AAAA') return `Name:\t${name}\nAddress: ${data}\n`;
  return `${name}\t${type === 'SRV' ? 'service' : type === 'PTR' ? 'name' : 'canonical name'} = ${data}\n`;
}

/** Records the answer to a ping and sends the next one immediately. */
function echoed(fetch: Fetch, io: Host, isBack: boolean): FetchResult | undefined {
  const { host, ip, trips, count } = fetch;
  trips.push(isBack ? io.now - fetch.sentAt : -1);
  if (trips.length < count) {
    connect(fetch, io, ip);
    return undefined;
  }
  const ms = (us: number) => (us / 1_000).toFixed(3);
  const back = trips.filter((us) => us >= 0);
  const lines = trips.map((us, i) => (us < 0 ? '' : `64 bytes from ${ip}: seq=${i} ttl=64 time=${ms(us)} ms\n`));
  const mean = back.reduce((sum, us) => sum + us, 0) / back.length;
  const times = [Math.min(...back), mean, Math.max(...back)].map(ms).join('/');
  const out = `PING ${host} (${ip}): 56 data bytes
${lines.join('')}
--- ${host} ping statistics ---
${count} packets transmitted, ${back.length} packets received, ${Math.round(100 - (100 * back.length) / count)}% packet loss
${back.length > 0 ? `round-trip min/avg/max = ${times} ms\n` : ''}`;
  return { status: back.length > 0 ? 0 : 1, out };
}

function shownCertificate(event: KernelEvent): FetchResult {
  if (event['ok'] === true) {
    const certificate = event['certificate'] as string | undefined;
    return { status: 0, ...(certificate !== undefined && { certificate }) };
  }
  const number = String(event['error']).includes('refused')
    ? 111
    : String(event['error']).includes('no route')
      ? 113
      : 110;
  const why = { 110: 'Connection timed out', 111: 'Connection refused', 113: 'No route to host' }[number];
  return { status: 1, err: `error:8000006F:system library:BIO_connect:${why}\nconnect:errno=${number}\n` };
}

function connect(fetch: Fetch, io: Host, ip: string): void {
  fetch.ip = ip;
  if (fetch.tool === 'openssl' || fetch.opensFor !== undefined) {
    const serverName = fetch.tls.serverName ?? fetch.host;
    io.connect(joinHostPort(ip, fetch.port), { tag: fetch.tag, timeoutMs: fetch.timeoutMs, serverName });
    return;
  }
  if (fetch.tool === 'ping') {
    fetch.sentAt = io.now;
    io.request(joinHostPort(ip, 0), undefined, { tag: fetch.tag, timeoutMs: fetch.timeoutMs, protocol: 'icmp' });
    return;
  }
  const tls = fetch.secure ? { tls: { ...fetch.tls, serverName: fetch.host } } : {};
  io.request(joinHostPort(ip, fetch.port), fetch.request, { tag: fetch.tag, timeoutMs: fetch.timeoutMs, ...tls });
}

function unresolved(fetch: Fetch, why: string, last = fetch.host): FetchResult {
  switch (fetch.tool) {
    case 'nslookup': {
      if (why === 'timeout') return { status: 1, out: ';; connection timed out; no servers could be reached\n\n' };
      const server = `Server:\t\t${fetch.nameserver}\nAddress:\t${fetch.nameserver}:53\n\n`;
      return { status: 1, out: `${server}** server can't find ${last}: ${why === 'NOERROR' ? 'No answer' : why}\n\n` };
    }
    case 'curl':
      return {
        status: 6,
        err: fetch.quiet ? '' : `curl: (6) Could not resolve host: ${fetch.host}\n`,
      };
    case 'openssl':
      return { status: 1, err: 'BIO_lookup_ex:system lib:Name or service not known\nconnect:errno=22\n' };
    default:
      return { status: 1, err: `${fetch.opensFor ?? fetch.tool}: bad address '${fetch.written}'\n` };
  }
}

const RESET = 'Connection reset by peer';

function isOpen({ host, ip, port, verbosity = 0 }: Fetch): FetchResult {
  return { status: 0, err: verbosity > 0 ? `${host} (${ip}:${port}) open\n` : '' };
}

/** The client has rejected the server's certificate, or the server the client's. */
function distrusted(fetch: Fetch, error: string): FetchResult {
  const { tool, host, tls, wget, quiet } = fetch;
  const hasRoots = parseCertificates(tls.ca ?? '').length > 0;
  if (tool === 'curl') {
    const { status, text } = curlProblem(error, host, hasRoots);
    return { status, err: quiet ? '' : `curl: (${status}) ${text}\n` };
  }
  const { status, text } = wget === 'gnu' ? gnuWgetProblem(error, host, hasRoots) : ALPINE_WGET_PROBLEM;
  return { status, err: wget === 'gnu' && quiet ? '' : `${connecting(fetch)}${text}\n` };
}

function unconnected(fetch: Fetch, io: Host, error: string): FetchResult {
  if (fetch.secure && isTlsError(error)) return distrusted(fetch, error);
  const ms = Math.round((io.now - fetch.startedAt) / 1_000);
  const refused = error.includes('refused');
  const timedOut = error.includes('timeout') || error.includes('deadline');
  const how = refused
    ? 'Connection refused'
    : timedOut
      ? 'Operation timed out'
      : error.includes('no route')
        ? 'No route to host'
        : RESET;
  switch (fetch.tool) {
    case 'curl': {
      const lost = lostAnswer(error);
      if (lost !== undefined)
        return { status: lost.status, err: fetch.quiet ? '' : `curl: (${lost.status}) ${lost.text}\n` };
      if (timedOut)
        return {
          status: 28,
          err: fetch.quiet ? '' : `curl: (28) Connection timed out after ${ms} milliseconds\n`,
        };
      const text = `curl: (7) Failed to connect to ${fetch.host} port ${fetch.port} after ${ms} ms: Could not connect to server\n`;
      return { status: 7, err: fetch.quiet ? '' : text };
    }
    case 'nc':
      // A reset connection shows that the port is open.
      if (how === RESET) return fetch.talks === true ? { status: 0, isLast: true } : isOpen(fetch);
      if (fetch.opensFor === 'telnet')
        return { status: 1, err: `telnet: can't connect to remote host (${fetch.ip}): ${how}\n` };
      // nc reports refused connections only with `-vv`, and other errors with `-v`.
      if ((fetch.verbosity ?? 0) < (refused ? 2 : 1)) return { status: 1 };
      return { status: 1, err: `nc: ${fetch.host} (${fetch.ip}:${fetch.port}): ${how}\n` };
    default:
      if (timedOut && fetch.timeoutMs < 30_000) return { status: 1, err: 'wget: download timed out\n' };
      if (lostAnswer(error) !== undefined)
        return {
          status: 1,
          err: `${connecting(fetch)}wget: error getting response${error.includes('reset') ? `: ${RESET}` : ''}\n`,
        };
      return {
        status: 1,
        err: `${connecting(fetch)}wget: can't connect to remote host (${fetch.ip}): ${how}\n`,
      };
  }
}

/** The server has closed the connection without an answer, or in the middle of one. */
function lostAnswer(error: string): { readonly status: number; readonly text: string } | undefined {
  if (error === 'EOF') return { status: 52, text: 'Empty reply from server' };
  if (error.includes('reset')) return { status: 56, text: 'Recv failure: Connection reset by peer' };
  return error.includes('malformed HTTP') ? { status: 1, text: 'Received HTTP/0.9 when not allowed' } : undefined;
}

function connecting(fetch: Fetch): string {
  const unchecked = fetch.tool === 'wget' && fetch.wget === 'busybox' && fetch.secure && fetch.tls.ca !== undefined;
  const note = unchecked ? 'wget: note: TLS certificate validation not implemented\n' : '';
  return `${fetch.quiet ? '' : `Connecting to ${fetch.written} (${fetch.ip}:${fetch.port})\n`}${note}`;
}

function received(fetch: Fetch, response: AppResponse): FetchResult {
  const reason = REASONS[response.status] ?? '';
  // The API server indents its JSON for curl and wget.
  const body =
    typeof response.body === 'string' ? response.body : JSON.stringify(inGoOrder(response.body), undefined, 2);
  if (fetch.tool === 'nc') return fetch.talks === true ? heard(response, reason) : isOpen(fetch);
  if (fetch.tool === 'wget') {
    const head = fetch.headersToo ? headersText(response, body).replace(/^/gm, '  ').replace(/ +$/, '') : '';
    if (response.status >= 400)
      return {
        status: 1,
        err: `${connecting(fetch)}${head}wget: server returned error: HTTP/1.1 ${response.status} ${reason}\n`,
      };
    if (!fetch.bodyToo)
      return { status: 0, err: `${connecting(fetch)}${head}${fetch.quiet ? '' : 'remote file exists\n'}` };
    if (fetch.existing === true)
      return { status: 1, err: `${connecting(fetch)}wget: can't open '${fetch.output}': File exists\n` };
    const name = fetch.output === '-' ? 'stdout' : `'${fetch.output}'`;
    const bar = `${fetch.output
      .slice(fetch.output.lastIndexOf('/') + 1)
      .slice(0, 20)
      .padEnd(20)} 100% |${'*'.repeat(32)}| ${String(body.length).padStart(5)}  0:00:00 ETA\n`;
    const saving = fetch.quiet ? '' : `${fetch.output === '-' ? 'writing' : 'saving'} to ${name}\n`;
    const err = `${connecting(fetch)}${head}${saving}`;
    const late = fetch.quiet ? '' : `${bar}${fetch.output === '-' ? 'written to stdout' : `${name} saved`}\n`;
    return { status: 0, err, late, ...(fetch.output === '-' ? { out: body } : { body }) };
  }
  const head = fetch.before + (fetch.headersToo ? headersText(response, body) : '');
  const failed = fetch.failOnError && response.status >= 400;
  const shown = head + (fetch.bodyToo && (!failed || fetch.showsErrorBody === true) ? body : '');
  return {
    status: failed ? 22 : 0,
    err: failed && !fetch.quiet ? `curl: (22) The requested URL returned error: ${response.status}\n` : '',
    response: { status: response.status, head: headersText(response, body), bytes: byteLength(body) },
    ...(fetch.output === '' ? { out: shown } : { body: shown }),
  };
}

/** A web server closes the connection after its answer, other servers only if told to. */
function heard(answer: AppResponse | RawText, reason: string): FetchResult {
  return { status: 0, out: answerText(answer, reason), isLast: !('text' in answer) || answer.closes === true };
}

function headersText(response: AppResponse, body: string): string {
  const reason = REASONS[response.status] ?? '';
  const headers = Object.entries(response.headers ?? {}).map(([name, value]) => `${name}: ${value}\n`);
  return `HTTP/1.1 ${response.status} ${reason}\n${headers.join('')}Content-Length: ${body.length}\n\n`;
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};
