/** `curl` in containers. */
import { encodeBase64 } from '../../api/base64.ts';
import { bytesOf } from '../../api/bytes.ts';
import { parseCertificates } from '../../api/certificate.ts';
import type { AppRequest } from '../../api/http.ts';
import type { ClientTls } from '../../kernel/io.ts';
import { SECOND } from '../../kernel/units.ts';
import { readText } from '../shell/files.ts';
import { write, writeText } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Tool } from '../shell/tool.ts';
import { begin, type Given, headersOf, LONGEST_SECONDS, rootsOf, settled } from './fetching.ts';
import { type Fetch, type FetchResult, parseUrl, type UrlParts } from './http-client.ts';
import { fail, notSimulated, type Options, readOptions } from './options.ts';

const VERSION = '8.17.0';
const HELP = "curl: try 'curl --help' or 'curl --manual' for more information";

/** Options without a letter of their own get a Greek one. `=` stands for those that change nothing here: there are no buffers, proxies or progress meters. */
const OPTIONS = {
  letters: 'sSfIiLkvGOV4gN#=φρo:w:m:X:d:H:A:u:b:e:E:D:α:β:γ:δ:ε:ζ:η:θ:ι:κ:λ:μ:',
  long: {
    silent: 's', 'show-error': 'S', fail: 'f', 'fail-with-body': 'φ', head: 'I', include: 'i', 'show-headers': 'i', location: 'L', insecure: 'k', verbose: 'v', get: 'G',
    'remote-name': 'O', version: 'V', output: 'o', 'write-out': 'w', 'max-time': 'm', 'connect-timeout': 'α', request: 'X', data: 'd', 'data-ascii': 'd', 'data-raw': 'β',
    'data-binary': 'γ', 'data-urlencode': 'δ', json: 'ε', header: 'H', 'user-agent': 'A', user: 'u', cookie: 'b', referer: 'e', 'dump-header': 'D', cert: 'E', cacert: 'ζ',
    key: 'η', resolve: 'θ', retry: 'ι', 'retry-delay': 'κ', 'retry-connrefused': 'ρ', url: 'λ', noproxy: 'μ',
    ipv4: '=', globoff: '=', 'no-buffer': '=', 'no-progress-meter': '=', 'progress-bar': '=', compressed: '=', 'http1.1': '=',
  },
  others: 'FTxcCKJPQrRtUyYz012356jlnpqBMZah:',
  status: 2,
  refuse(run: Run, option: string, lacksValue: boolean): number {
    if (!lacksValue && option.startsWith('--')) return notSimulated(run, `curl ${option} in a container`);
    return fail(run, `curl: option ${option}: ${lacksValue ? 'requires parameter' : 'is unknown'}\n${HELP}`, 2);
  },
}; // biome-ignore format: a table reads best as running text

const NUMBERS = { m: '-m', α: '--connect-timeout', ι: '--retry', κ: '--retry-delay' };
const VARIABLES = /%\{([^}]*)\}/g;
const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];
const LONGEST_RETRY_SECONDS = 600;

interface Transfer {
  readonly text: string;
  readonly url: UrlParts;
  readonly given: Given;
}

interface Curl {
  /** The first one is in progress. */
  readonly transfers: Transfer[];
  readonly isVerbose: boolean;
  readonly dumpHeader: string | undefined;
  readonly writeOut: string;
  readonly retry: { readonly times: number; readonly seconds: number; readonly ifRefused: boolean };
  retried: number;
  fetch: Fetch | undefined;
}

export const curl: Tool<Curl> = {
  start(run, args) {
    const options = readOptions(run, 'curl', args, OPTIONS);
    if (typeof options === 'number') return options;
    if (options.has('V')) {
      write(run, `curl ${VERSION} (x86_64-pc-linux-musl) libcurl/${VERSION}\n`);
      return 0;
    }
    const transfers = refusal(run, options) ?? transfersOf(run, options);
    if (typeof transfers === 'number') return transfers;
    return {
      transfers,
      isVerbose: options.has('v'),
      dumpHeader: options.get('D'),
      writeOut: options.get('w') ?? '',
      retry: {
        times: Number(options.get('ι') ?? 0),
        seconds: Number(options.get('κ') ?? 0),
        ifRefused: options.has('ρ'),
      },
      retried: 0,
      fetch: undefined,
    };
  },
  go(run, state) {
    for (;;) {
      const { text, url, given } = state.transfers[0]!;
      state.fetch ??= begin(run, 'curl', url, given);
      const { fetch, retry } = state;
      const { result } = fetch;
      if (result === undefined) return { k: 'fetch', fetch };
      state.fetch = undefined;
      const status = report(run, state, fetch, result);
      if (state.retried < retry.times && isTransient(result, retry.ifRefused)) {
        const seconds = retry.seconds || Math.min(2 ** state.retried, LONGEST_RETRY_SECONDS);
        state.retried++;
        return { k: 'sleep', until: run.io.now + Math.round(seconds * SECOND) };
      }
      write(run, writtenOut(state.writeOut, variablesOf(text, run.io.now - fetch.startedAt, fetch)));
      state.retried = 0;
      state.transfers.shift();
      if (state.transfers.length === 0) return status;
    }
  },
};

/** @returns the exit status, after a message, if an option is invalid or not simulated */
function refusal(run: Run, options: Options): number | undefined {
  for (const [letter, name] of Object.entries(NUMBERS)) {
    const value = options.get(letter) ?? '0';
    if (!(value !== '' && Number(value) >= 0 && Number(value) <= LONGEST_SECONDS))
      return fail(run, `curl: option ${name}: expected a proper numerical parameter\n${HELP}`, 2);
  }
  if (options.all('b').some((cookie) => !cookie.includes('=')))
    return fail(run, 'not simulated: cookie files of curl in a container; use -b name=value', 64);
  const known = variablesOf('', 0);
  const [unknown] =
    [...(options.get('w') ?? '').matchAll(VARIABLES)].find(([, name = '']) => !Object.hasOwn(known, name)) ?? [];
  return unknown === undefined ? undefined : notSimulated(run, `curl -w ${unknown} in a container`);
}

function transfersOf(run: Run, options: Options): Transfer[] | number {
  const texts = [...options.rest, ...options.all('λ')];
  if (texts.length === 0) return fail(run, HELP, 2);
  const data = dataOf(run, options);
  if (typeof data === 'number') return data;
  const [query, body] = options.has('G') ? [data, undefined] : [undefined, data];
  const quiet = options.has('s') && !options.has('S');
  const seconds = Number(options.get('m') ?? options.get('α') ?? 0);
  const transfers: Transfer[] = [];
  for (const [i, base] of texts.entries()) {
    const text = query === undefined ? base : `${base}${base.includes('?') ? '&' : '?'}${query}`;
    const url = parseUrl(text);
    if (url === undefined) return fail(run, 'curl: (3) URL rejected: Malformed input to a URL function', 3);
    const tls = url.secure ? curlTls(run, options, quiet) : {};
    if (typeof tls === 'number') return tls;
    const place = `${url.host}:${url.port}:`;
    const output = options.has('O') ? url.path.split('/').at(-1)! : (options.all('o')[i] ?? '');
    const given: Given = {
      quiet,
      tls,
      ip:
        options
          .all('θ')
          .find((each) => each.startsWith(place))
          ?.slice(place.length) ?? '',
      failOnError: options.has('f') || options.has('φ'),
      headersToo: options.has('I') || options.has('i'),
      bodyToo: !options.has('I'),
      showsErrorBody: options.has('φ'),
      follows: options.has('L'),
      output: output === '-' ? '' : output,
      ...(seconds > 0 && { timeoutMs: seconds * 1_000 }),
      request: requestOf(options, url, body),
    };
    transfers.push({ text, url, given });
  }
  return transfers;
}

/** Joins the values of all options that send data. @returns the exit status if a file is missing */
function dataOf(run: Run, options: Options): string | undefined | number {
  let data: string | undefined;
  for (const [letter, value] of options.inOrder) {
    if (!'dβγδε'.includes(letter)) continue;
    // `--data-urlencode` takes `name=text`, `=text`, `text`, `name@file` or `@file`; the others `text` or `@file`.
    const form = letter === 'δ' ? /^([^=@]*)([=@])(.*)$/s : /^()(@)(.*)$/s;
    const [, name = '', mark = '', rest = value] = (letter === 'β' ? null : form.exec(value)) ?? [];
    const text = mark === '@' ? readText(run, rest === '-' ? '/dev/stdin' : rest) : rest;
    if (text === undefined) return fail(run, `curl: Failed to open ${rest}`, 26);
    const plain = letter === 'd' && mark === '@' ? text.replace(/[\r\n]/g, '') : text;
    const piece = letter === 'δ' ? `${name === '' ? '' : `${name}=`}${urlEncoded(text)}` : plain;
    data = data === undefined ? piece : `${data}${letter === 'ε' ? '' : '&'}${piece}`;
  }
  return data;
}

function urlEncoded(text: string): string {
  const escaped = (byte: number) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  return text.replace(/[^\w.~ -]+/g, (others) => Array.from(bytesOf(others), escaped).join('')).replaceAll(' ', '+');
}

function requestOf(options: Options, url: UrlParts, body: string | undefined): AppRequest {
  const [user, referer, cookies] = [options.get('u'), options.get('e'), options.all('b')];
  const own = headersOf(options.all('H'));
  const hasType = Object.keys(own).some((name) => name.toLowerCase() === 'content-type');
  const type = options.has('ε') ? 'application/json' : 'application/x-www-form-urlencoded';
  return {
    method: options.get('X') ?? (options.has('I') ? 'HEAD' : body === undefined ? 'GET' : 'POST'),
    path: url.path,
    headers: {
      Host: url.host,
      'User-Agent': options.get('A') ?? `curl/${VERSION}`,
      ...(user !== undefined && { Authorization: `Basic ${encodeBase64(user)}` }),
      ...(referer !== undefined && { Referer: referer }),
      ...(cookies.length > 0 && { Cookie: cookies.join('; ') }),
      ...(body !== undefined && !hasType && { 'Content-Type': type }),
      ...(options.has('ε') && { Accept: type }),
      ...own,
    },
    body,
  };
}

/** @returns the exit status, after an error message, if a file cannot be read */
function curlTls(run: Run, options: Options, isQuiet: boolean): ClientTls | number {
  const [roots, certificate] = [options.get('ζ'), options.get('E')?.replace(/(.):.*$/, '$1')];
  const complain = (status: number, text: string) =>
    isQuiet ? status : fail(run, `curl: (${status}) ${text}`, status);
  const insecureSkipVerify = options.has('k');
  const isReadable = (path: string) => parseCertificates(readText(run, path) ?? '').length > 0;
  if (roots !== undefined && !insecureSkipVerify && !isReadable(roots))
    return complain(77, `error setting certificate file: ${roots}`);
  if (certificate !== undefined && !isReadable(certificate))
    return complain(
      58,
      `could not load PEM client certificate from ${certificate}, OpenSSL error error:80000002:system library::No such file or directory, (no key found, wrong pass phrase, or wrong file format?)`,
    );
  return {
    insecureSkipVerify,
    trustsCommonName: true,
    ca: rootsOf(run, roots),
    ...(certificate !== undefined && {
      certificate: readText(run, certificate),
      key: readText(run, options.get('η') ?? certificate),
    }),
  };
}

/** Prints the result of one attempt. @returns its exit status */
function report(run: Run, { isVerbose, dumpHeader }: Curl, fetch: Fetch, result: FetchResult): number {
  const { host, ip, port, request } = fetch;
  const { response } = result;
  if (isVerbose && ip !== '') write(run, `*   Trying ${ip}:${port}...\n`, 2);
  if (isVerbose && response !== undefined && 'method' in request) {
    const headers = Object.entries(request.headers ?? {}).map(([name, value]) => `> ${name}: ${value}\n`);
    const sent = `> ${request.method} ${request.path} HTTP/1.1\n${headers.join('')}> \n`;
    write(run, `* Connected to ${host} (${ip}) port ${port}\n${sent}${response.head.replace(/.*\n/g, '< $&')}`, 2);
  }
  if (dumpHeader === '-') write(run, response?.head ?? '');
  else if (dumpHeader !== undefined && writeText(run, dumpHeader, response?.head ?? '') !== undefined)
    return fail(run, `curl: Failed to open ${dumpHeader}`, 23);
  return settled(run, fetch, result);
}

/** Whether `--retry` applies: the name was not resolved (6), the connection was refused (7) or timed out (28), or the server is busy. */
function isTransient({ status, response }: FetchResult, ifRefused: boolean): boolean {
  return (
    status === 6 || status === 28 || (status === 7 && ifRefused) || TRANSIENT_STATUSES.includes(response?.status ?? 0)
  );
}

function variablesOf(url: string, tookUs: number, fetch?: Fetch): Readonly<Record<string, string | number>> {
  const { status: exitcode = 0, response } = fetch?.result ?? {};
  const code = String(response?.status ?? 0).padStart(3, '0');
  const path = fetch !== undefined && 'path' in fetch.request ? fetch.request.path : '';
  return {
    http_code: code,
    response_code: code,
    exitcode,
    url,
    url_effective: `http${fetch?.secure === true ? 's' : ''}://${fetch?.written}${path}`,
    time_total: (tookUs / SECOND).toFixed(6),
    size_download: response?.bytes ?? 0,
    num_redirects: fetch?.redirects ?? 0,
    content_type: /^content-type: (.*)/im.exec(response?.head ?? '')?.[1] ?? '',
    remote_ip: response === undefined ? '' : (fetch?.ip ?? ''),
  };
}

function writtenOut(format: string, variables: Readonly<Record<string, string | number>>): string {
  return format
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t')
    .replace(VARIABLES, (_all, name: string) => String(variables[name]));
}
