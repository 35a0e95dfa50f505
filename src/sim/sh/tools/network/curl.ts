/** `curl`: sends the requests of its command line, follows redirects, tries again, and prints the answers. */

import { gunzip } from '../../../lib/archive/gzip.ts';
import { byteLength } from '../../../lib/bytes.ts';
import { parseCertificates } from '../../../lib/certificates/certificate.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { SECOND } from '../../../lib/units.ts';
import { makeDirectory, readText } from '../../files.ts';
import { write, writeText } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, notSimulated } from '../options.ts';
import { curlProblem } from '../tls-problems.ts';
import { type Cookie, cookiesFor, formatJar, parseJar, withCookie } from './cookie-jar.ts';
import { certificateLines } from './curl-certificate.ts';
import {
  curlError,
  curlVersion,
  givenAddress,
  type Problem,
  readCurlOptions,
  type Transfer,
  transfersOf,
} from './curl-options.ts';
import { absentDownload, beginFetch, noteInternet, outcomeOf } from './fetching.ts';
import type { Fetch, FetchOutcome } from './http-client.ts';
import { type HttpAnswer, headerOf, headerPairs, headOf, redirectOf, type Url, urlOf } from './http-messages.ts';

const VARIABLES = /%\{([^}]*)\}/g;
const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];
const MAX_RETRY_SECONDS = 600;
const MAX_REDIRECTS = 50;
const HANDSHAKE_MS = 1_000;

interface Curl {
  /** The first one is in progress. */
  readonly transfers: Transfer[];
  readonly isVerbose: boolean;
  readonly dumpHeader: string | undefined;
  readonly writeOut: string;
  readonly retry: {
    readonly times: number;
    readonly seconds: number;
    readonly ifRefused: boolean;
    readonly always?: boolean;
  };
  readonly resolve?: readonly string[];
  readonly mostRedirects?: number;
  readonly createsDirectories?: boolean;
  readonly cookieJar?: string | undefined;
  /** Undefined unless a file is given with `-b` or `-c`: curl then ignores the cookies of responses. */
  cookies?: readonly Cookie[] | undefined;
  retried: number;
  fetch: Fetch | undefined;
  /** With `-v`: a second connection that gets the server's certificate, because an answer does not contain it. */
  handshake?: Fetch | undefined;
  /** Of the current attempt: the headers of its answers so far, and the bytes of a stream that have been printed. */
  heads?: string;
  streamed?: number;
}

export const curl: Tool<Curl> = {
  start(run, args) {
    const options = readCurlOptions(run, args);
    if (typeof options === 'number') return options;
    if (options.has('V')) {
      const version = curlVersion(run);
      write(run, `curl ${version} (x86_64-pc-linux-${hasCoreutils(run) ? 'gnu' : 'musl'}) libcurl/${version}\n`);
      return 0;
    }
    const writeOut = (options.get('w') ?? '').replace(/^@(.+)/s, (_all, file: string) => readText(run, file) ?? '');
    const unknown = [...writeOut.matchAll(VARIABLES)].find(([, name = '']) => !Object.hasOwn(WRITE_OUT, name));
    if (unknown !== undefined) return notSimulated(run, `curl -w ${unknown[0]}`);
    const transfers = transfersOf(run, options);
    if (typeof transfers === 'number') return transfers;
    const jars = options.all('b').filter((value) => !value.includes('='));
    const mostRedirects = Number(options.get('max-redirs'));
    return {
      transfers,
      isVerbose: options.has('v'),
      dumpHeader: options.get('D'),
      writeOut,
      retry: {
        times: Number(options.get('retry') ?? 0),
        seconds: Number(options.get('retry-delay') ?? 0),
        ifRefused: options.has('retry-connrefused'),
        always: options.has('retry-all-errors'),
      },
      resolve: options.all('resolve'),
      ...(mostRedirects >= 0 && { mostRedirects: Math.min(mostRedirects, 1_000) }),
      createsDirectories: options.has('create-dirs'),
      cookieJar: options.get('c'),
      ...((jars.length > 0 || options.has('c')) && {
        cookies: jars.flatMap((file) => parseJar(readText(run, file === '-' ? '/dev/stdin' : file) ?? '')),
      }),
      retried: 0,
      fetch: undefined,
    };
  },
  go(run, state) {
    for (let status = 0; ; ) {
      const [transfer] = state.transfers;
      if (transfer === undefined) return saveCookies(run, state, status);
      state.fetch ??= send(run, state, transfer, transfer.url, transfer.given.request);
      const { fetch, retry } = state;
      const outcome = outcomeOf(run, fetch);
      showPieces(run, state, fetch);
      if (outcome === undefined) return { k: 'fetch', fetch };
      if (state.isVerbose && showsCertificate(fetch, outcome)) {
        const { host, port, ip } = fetch;
        state.handshake ??= beginFetch(run, 'openssl', { host, port }, { ip, timeoutMs: HANDSHAKE_MS });
        if (state.handshake.result === undefined) return { k: 'fetch', fetch: state.handshake };
      }
      if (state.isVerbose) write(run, verboseText(run, fetch, outcome, state.handshake?.result), 2);
      if (state.handshake) state.handshake = undefined;
      const answer = outcome.k === 'answered' ? outcome.answer : undefined;
      if (answer !== undefined && follow(run, state, transfer, fetch, answer)) continue;
      status = report(run, state, transfer, fetch, outcome);
      const facts = { run, fetch, answer, status, text: transfer.text, streamed: state.streamed ?? 0 };
      Object.assign(state, { fetch: undefined, heads: '', streamed: 0 });
      if (state.retried < retry.times && isTransient(retry, status, answer)) {
        const seconds = retry.seconds || Math.min(2 ** state.retried, MAX_RETRY_SECONDS);
        state.retried++;
        return { k: 'sleep', until: run.io.now + Math.round(seconds * SECOND) };
      }
      write(run, writeOutText(state.writeOut, facts));
      state.retried = 0;
      state.transfers.shift();
    }
  },
};

/** @param after  the request that was redirected */
function send(run: ShellRun, state: Curl, { given }: Transfer, url: Url, request: AppRequest, after?: Fetch): Fetch {
  const { tls, limits, output, headersToo } = given;
  const stored = cookiesFor(state.cookies ?? [], siteOf({ ...url, request }), run.io.wallMs());
  const own = given.request.headers?.['Cookie'];
  const cookie = stored.length > 0 && { Cookie: [...stored, ...(own === undefined ? [] : [own])].join('; ') };
  return beginFetch(run, 'curl', url, {
    request: { ...request, headers: { ...request.headers, ...cookie } },
    tls,
    ...(limits !== undefined && { limits }),
    ip: after === undefined ? given.ip : givenAddress(state.resolve ?? [], url),
    ...(after !== undefined && { redirects: after.redirects + 1, startedAt: after.startedAt }),
    // Headers come before the body, so it can be printed as it arrives only without them.
    takesPieces: output === '' && !headersToo && state.dumpHeader !== '-',
  });
}

/** Cookies belong to the name in the header Host. */
function siteOf({
  host,
  written,
  port,
  secure,
  request,
}: Pick<Fetch, Exclude<keyof Url, 'path' | 'user'> | 'request'>): Url {
  const [path, named] = 'path' in request ? [request.path, request.headers?.['Host']] : ['/'];
  return { host: named?.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1') ?? host, written, port, secure, path };
}

function showPieces(run: ShellRun, state: Curl, fetch: Fetch): void {
  if (fetch.takesPieces !== true || !fetch.pieces) return;
  write(run, fetch.pieces);
  state.streamed = (state.streamed ?? 0) + byteLength(fetch.pieces);
  fetch.pieces = '';
}

/** Keeps the headers and cookies of an answer. @returns whether it is a redirect that is now being followed */
function follow(run: ShellRun, state: Curl, transfer: Transfer, fetch: Fetch, answer: HttpAnswer): boolean {
  state.heads = (state.heads ?? '') + headOf(answer, fetch.secure);
  for (const [name, value] of headerPairs(answer))
    if (name.toLowerCase() === 'set-cookie')
      state.cookies &&= withCookie(state.cookies, value, siteOf(fetch), run.io.wallMs());
  const next = transfer.given.follows ? redirectOf(fetch, answer) : undefined;
  if (next === undefined || fetch.redirects >= (state.mostRedirects ?? MAX_REDIRECTS)) return false;
  state.fetch = send(run, state, transfer, next.url, next.request, fetch);
  return true;
}

/** curl prints the certificate after it has checked the chain, and before it checks the name. A download from the Internet has no call. */
function showsCertificate({ secure, call, host, tls }: Fetch, outcome: FetchOutcome): boolean {
  if (outcome.k !== 'failed' || outcome.kind !== 'tls') return secure && call !== undefined && outcome.k === 'answered';
  return curlProblem(outcome.error, host, parseCertificates(tls.ca ?? '').length > 0).text.startsWith(
    'SSL: no alternative',
  );
}

function verboseText(run: ShellRun, fetch: Fetch, outcome: FetchOutcome, handshake: FetchOutcome | undefined): string {
  const { host, ip, port, request, secure } = fetch;
  const certificate = handshake?.k === 'connected' ? certificateLines(handshake.certificate ?? '', fetch) : '';
  const trying = ip === '' ? '' : `*   Trying ${ip}:${port}...\n${certificate}`;
  if (outcome.k === 'failed' && (outcome.kind === 'refused' || outcome.kind === 'unreachable'))
    return `${trying}* connect to ${ip} port ${port} from ${run.io.hostname} failed: ${outcome.text}\n`;
  if (outcome.k !== 'answered' || !('method' in request)) return trying;
  const headers = Object.entries(request.headers ?? {}).map(([name, value]) => `> ${name}: ${value}\n`);
  const sent = `> ${request.method} ${request.path} HTTP/1.1\n${headers.join('')}> \n`;
  return `${trying}* Connected to ${host} (${ip}) port ${port}\n${sent}${headOf(outcome.answer, secure).replace(/.*\n/g, '< $&')}`;
}

/** Prints the result of one attempt. @returns its exit status */
function report(run: ShellRun, state: Curl, { given }: Transfer, fetch: Fetch, outcome: FetchOutcome): number {
  const { dumpHeader, heads = '' } = state;
  const { quiet, output } = given;
  if (dumpHeader === '-') write(run, heads);
  else if (dumpHeader !== undefined && writeText(run, dumpHeader, heads) !== undefined)
    return fail(run, `curl: Failed to open ${dumpHeader}`, 23);
  if (outcome.k === 'failed') return curlError(run, quiet, problemOf(run, state, fetch, outcome));
  if (outcome.k === 'unanswered' && outcome.why === 'out of time')
    return curlError(run, quiet, [28, `Resolving timed out after ${elapsedMs(run, fetch)} milliseconds`]);
  if (outcome.k !== 'answered')
    return (
      absentDownload(run, fetch) ??
      noteInternet(run, fetch, curlError(run, quiet, [6, `Could not resolve host: ${fetch.host}`]))
    );
  const { answer } = outcome;
  if (given.follows && redirectOf(fetch, answer) !== undefined)
    return curlError(run, quiet, [47, `Maximum (${fetch.redirects}) redirects followed`]);
  const hasFailed = given.failOnError && answer.status >= 400;
  const hasBody = given.bodyToo && (!hasFailed || given.showsErrorBody);
  const isPacked = given.decompresses === true && headerOf(answer, 'Content-Encoding') === 'gzip';
  const body = isPacked ? (gunzip(answer.body) ?? '') : answer.body;
  const text = (given.headersToo ? heads : '') + (hasBody ? body : '');
  if (state.createsDirectories === true)
    for (const { index } of output.matchAll(/(?!^)\//g)) makeDirectory(run, output.slice(0, index));
  if (output === '') write(run, text);
  else if ((text !== '' || !hasFailed) && writeText(run, output, text) !== undefined)
    return curlError(run, quiet, [23, `client returned ERROR on write of ${byteLength(text)} bytes`]);
  return hasFailed ? curlError(run, quiet, [22, `The requested URL returned error: ${answer.status}`]) : 0;
}

const elapsedMs = ({ io }: ShellRun, { startedAt }: Fetch) => Math.round((io.now - startedAt) / 1_000);

function problemOf(
  run: ShellRun,
  { streamed = 0 }: Curl,
  fetch: Fetch,
  failure: FetchOutcome & { k: 'failed' },
): Problem {
  const { host, port, limits, tls } = fetch;
  const ms = elapsedMs(run, fetch);
  const unconnected = `Failed to connect to ${host} port ${port} after ${ms} ms: Could not connect to server`;
  switch (failure.kind) {
    case 'refused':
    case 'unreachable':
      return [7, unconnected];
    case 'unconnected':
      return [
        28,
        limits?.maxTimeMs || limits?.connectTimeoutMs ? `Connection timed out after ${ms} milliseconds` : unconnected,
      ];
    case 'timeout':
      return [28, `Operation timed out after ${ms} milliseconds with ${streamed} bytes received`];
    case 'closed':
      return [52, 'Empty reply from server'];
    case 'malformed':
      return [1, 'Received HTTP/0.9 when not allowed'];
    case 'reset':
      return [56, 'Recv failure: Connection reset by peer'];
    case 'tls': {
      const { status, text } = curlProblem(failure.error, host, parseCertificates(tls.ca ?? '').length > 0);
      return [status, text];
    }
  }
}

/** Whether `--retry` applies: the name was not resolved (6), the connection was refused (7) or timed out (28), or the server is busy. */
function isTransient({ ifRefused, always }: Curl['retry'], status: number, answer: HttpAnswer | undefined): boolean {
  if (status === 6 || status === 28 || (status === 7 && ifRefused) || (status !== 0 && always === true)) return true;
  return TRANSIENT_STATUSES.includes(answer?.status ?? 0);
}

function saveCookies(run: ShellRun, { cookieJar, cookies = [] }: Curl, status: number): number {
  if (cookieJar === '-') write(run, formatJar(cookies));
  else if (cookieJar !== undefined) writeText(run, cookieJar, formatJar(cookies));
  return status;
}

interface TransferInfo {
  readonly run: ShellRun;
  readonly fetch: Fetch;
  readonly answer: HttpAnswer | undefined;
  readonly status: number;
  readonly text: string;
  readonly streamed: number;
}

const seconds = (us: number) => (us / SECOND).toFixed(6);
const code = ({ answer }: TransferInfo) => String(answer?.status ?? 0).padStart(3, '0');
const isConnected = ({ answer, fetch: { result } }: TransferInfo) =>
  answer !== undefined || (result?.k === 'failed' && !/^(refused|un)/.test(result.kind));
/** The simulation has no separate step for connecting. */
const connected = (facts: TransferInfo) => seconds(isConnected(facts) ? facts.fetch.sentAt - facts.fetch.startedAt : 0);

/** The variables of `-w`. */
const WRITE_OUT: Readonly<Record<string, (facts: TransferInfo) => string | number>> = {
  content_type: ({ answer }) => (answer && headerOf(answer, 'Content-Type')) ?? '',
  exitcode: ({ status }) => status,
  http_code: code,
  http_version: ({ answer, fetch }) => (answer === undefined ? 0 : fetch.secure ? 2 : 1.1),
  num_redirects: ({ fetch }) => fetch.redirects,
  redirect_url({ fetch, answer }) {
    const next = answer && redirectOf(fetch, answer);
    return next === undefined ? '' : urlOf({ ...next.url, request: next.request });
  },
  remote_ip: (facts) => (isConnected(facts) ? facts.fetch.ip : ''),
  remote_port: (facts) => (isConnected(facts) ? facts.fetch.port : -1),
  response_code: code,
  size_download: ({ answer, streamed }) => streamed + byteLength(answer?.body ?? ''),
  time_appconnect: (facts) => (facts.fetch.secure ? connected(facts) : seconds(0)),
  time_connect: connected,
  time_namelookup: ({ fetch }) => seconds(fetch.sentAt - fetch.startedAt),
  time_pretransfer: connected,
  time_starttransfer: ({ run, fetch, answer }) => seconds(answer === undefined ? 0 : run.io.now - fetch.startedAt),
  time_total: ({ run, fetch }) => seconds(run.io.now - fetch.startedAt),
  url: ({ text }) => text,
  url_effective: ({ fetch }) => urlOf(fetch),
};

function writeOutText(format: string, facts: TransferInfo): string {
  return format
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t')
    .replaceAll('\\r', '\r')
    .replace(VARIABLES, (_all, name: string) => String(WRITE_OUT[name]?.(facts) ?? ''));
}
