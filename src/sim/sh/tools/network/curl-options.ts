/** The command line of `curl`: what to ask for, and where to put the answers. */

import type { ClientTls } from '../../../kernel/io.ts';
import { encodeBase64 } from '../../../lib/base64.ts';
import { bytesOf } from '../../../lib/bytes.ts';
import { parseCertificates } from '../../../lib/certificates/certificate.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { readText } from '../../files.ts';
import type { ShellRun } from '../../task.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, notSimulated, type OptionTable, readOptions, type ToolOptions } from '../options.ts';
import { MAX_SECONDS, rootsOf, withHeaders } from './fetching.ts';
import type { FetchLimits } from './http-client.ts';
import { fileNameOf, hostHeader, otherScheme, parseUrl, type Url } from './http-messages.ts';
import { absentProxy } from './proxy-variables.ts';

export interface Transfer {
  readonly text: string;
  readonly url: Url;
  readonly given: {
    readonly request: AppRequest;
    readonly tls: ClientTls;
    readonly limits?: FetchLimits;
    /** From `--resolve`, or empty. */
    readonly ip: string;
    /** Prints no errors. */
    readonly quiet: boolean;
    readonly failOnError: boolean;
    readonly showsErrorBody: boolean;
    readonly headersToo: boolean;
    readonly bodyToo: boolean;
    readonly follows: boolean;
    readonly decompresses?: boolean;
    /** Empty for standard output. */
    readonly output: string;
  };
}

const HELP = "curl: try 'curl --help' or 'curl --manual' for more information";

/** Prefixes of the real options that are not simulated. */
const NOT_SIMULATED =
  /^--(abstract|alt-svc|anyauth|append|aws|ca-native|capath|cert-|ciphers|config|connect-to|continue|create-file|crl|curves|digest|disa|dns-|doh-|engine|etag|expand-|expect100|fail-early|form|ftp-|happy|haproxy|hsts|http\d|ignore|ipv6|junk|keepalive|key-type|libcurl|limit|list|local|location-|mail|manual|max-filesize|negotiate|netrc|next|no-|ntlm|parallel|pass|pinned|post30|preproxy|proto|proxy|quote|range|rate|raw|remote-|remove|request-target|retry-max|sasl|skip|socks|speed|ssl|stderr|styled|tcp-|time-cond|tls|tr-enc|trace|unix|compressed-|delegation|ech|egd|false-start|hostpub|ip-tos|ipfs|krb|login-|metalink|mptcp|pubkey|random-file|service-name|suppress|telnet|tftp|use-ascii|vlan|help|url-query|variable|xattr)/;

/** The options in the last row have no effect here: there are no buffers or progress meters, and one version of TLS. */
export const CURL_OPTIONS: OptionTable = {
  letters: 'sSfIiLkvGOV4gN#qo:w:m:X:d:H:A:u:b:c:e:E:D:T:',
  long: {
    silent: 's', 'show-error': 'S', verbose: 'v', version: 'V', fail: 'f', 'fail-with-body': '', head: 'I', include: 'i', 'show-headers': 'i', 'dump-header': 'D', 'write-out': 'w',
    output: 'o', 'remote-name': 'O', 'output-dir': '=', 'create-dirs': '', url: '=', location: 'L', 'max-redirs': '=', resolve: '=', interface: '=', noproxy: '=',
    request: 'X', get: 'G', data: 'd', 'data-ascii': 'd', 'data-raw': '=', 'data-binary': '=', 'data-urlencode': '=', json: '=', 'upload-file': 'T',
    header: 'H', 'user-agent': 'A', user: 'u', 'oauth2-bearer': '=', referer: 'e', cookie: 'b', 'cookie-jar': 'c', insecure: 'k', cacert: '=', cert: 'E', key: '=',
    'max-time': 'm', 'connect-timeout': '=', retry: '=', 'retry-delay': '=', 'retry-connrefused': '', 'retry-all-errors': '',
    ipv4: '4', globoff: 'g', 'no-buffer': 'N', 'progress-bar': '#', 'no-progress-meter': '', compressed: '', basic: '', 'path-as-is': '', 'no-keepalive': '', 'http1.1': '', http2: '', 'tlsv1.2': '', 'tlsv1.3': '',
  },
  others: 'JFxCKPQrRtUyYz012356jlnpBMZah:',
  status: 2,
  refuse(run, option, lacksValue) {
    if (!lacksValue && NOT_SIMULATED.test(option)) return notSimulated(run, `curl ${option}`);
    return fail(run, `curl: option ${option}: ${lacksValue ? 'requires parameter' : 'is unknown'}\n${HELP}`, 2);
  },
}; // biome-ignore format: a row for each subject

const NUMBERS = ['-m', '--connect-timeout', '--retry', '--retry-delay'];
const DATA = ['d', 'data-raw', 'data-binary', 'data-urlencode', 'json'];

/** Debian's, or that of the image curlimages/curl. */
export const curlVersion = (run: ShellRun) => (hasCoreutils(run) ? '8.14.1' : '8.17.0');

/** @returns the exit status, after an error message, if they are invalid */
export function readCurlOptions(run: ShellRun, args: readonly string[]): ToolOptions | number {
  const options = readOptions(run, 'curl', args, CURL_OPTIONS);
  if (typeof options === 'number') return options;
  const source = options.get('interface');
  // Connections leave from this address anyway.
  if (source !== undefined && source !== 'eth0' && source !== run.io.ip)
    return notSimulated(run, `curl --interface ${source}`);
  const wrong = NUMBERS.find((name) => {
    const value = options.get(name.replace(/^-+/, '')) ?? '0';
    return !(value !== '' && Number(value) >= 0 && Number(value) <= MAX_SECONDS);
  });
  if (wrong === undefined) return options;
  return fail(run, `curl: option ${wrong}: expected a proper numerical parameter\n${HELP}`, 2);
}

/** A transfer for each URL. @returns the exit status, after an error message, if one cannot start */
export function transfersOf(run: ShellRun, options: ToolOptions): Transfer[] | number {
  const texts = [...options.rest, ...options.all('url')];
  if (texts.length === 0) return fail(run, `curl: (2) no URL specified\n${HELP}`, 2);
  const data = dataOf(run, options);
  if (typeof data === 'number') return data;
  const [query, body] = options.has('G') ? [data, undefined] : [undefined, data];
  const quiet = options.has('s') && !options.has('S');
  const [maxTimeMs = 0, connectTimeoutMs = 0] = ['m', 'connect-timeout'].map((name) =>
    Math.ceil(Number(options.get(name) ?? 0) * 1_000),
  );
  const lookupTimeoutMs = Math.min(maxTimeMs || connectTimeoutMs, connectTimeoutMs || maxTimeMs);
  const transfers: Transfer[] = [];
  for (const [i, base] of texts.entries()) {
    const text = query === undefined ? base : `${base}${base.includes('?') ? '&' : '?'}${query}`;
    const url = parseUrl(text);
    if (url === undefined) return curlError(run, quiet, urlProblem(text));
    const proxy = absentProxy(run, 'curl', url, options.get('noproxy'));
    if (proxy !== undefined) return notSimulated(run, proxy);
    const output = options.all('o')[i] ?? (options.has('O') ? fileNameOf(url) || 'curl_response' : '-');
    const problem = url.secure ? certificateProblem(run, options) : undefined;
    if (problem !== undefined) return curlError(run, quiet, problem);
    const directory = options.has('output-dir') ? `${options.get('output-dir')}/` : '';
    const given: Transfer['given'] = {
      request: requestOf(run, options, url, body),
      tls: tlsOf(run, options),
      limits: { maxTimeMs, connectTimeoutMs, lookupTimeoutMs },
      ip: givenAddress(options.all('resolve'), url),
      quiet,
      failOnError: options.has('f') || options.has('fail-with-body'),
      showsErrorBody: options.has('fail-with-body'),
      headersToo: options.has('I') || options.has('i') || options.get('X') === 'HEAD',
      bodyToo: !options.has('I') && options.get('X') !== 'HEAD',
      follows: options.has('L'),
      decompresses: options.has('compressed'),
      output: output === '-' ? '' : directory + output,
    };
    transfers.push({ text, url, given });
  }
  return transfers;
}

export type Problem = readonly [status: number, text: string];

export function curlError(run: ShellRun, isQuiet: boolean, [status, text]: Problem): number {
  return isQuiet ? status : fail(run, `curl: (${status}) ${text}`, status);
}

/** @param entries  values of `--resolve`: `host:port:address` */
export function givenAddress(entries: readonly string[], { host, port }: Url): string {
  const place = `${host}:${port}:`;
  return (entries.findLast((each) => each.startsWith(place)) ?? '').slice(place.length).replace(/[[\]]|,.*/g, '');
}

function urlProblem(text: string): Problem {
  const scheme = otherScheme(text);
  if (scheme !== undefined) return [1, `Protocol "${scheme}" not supported`];
  if (/^https?:\/*(:|$)/.test(text)) return [3, 'URL rejected: No host part in the URL'];
  const hasBadPort = /^(\w+:\/\/)?[^/:]+:[^/]/.test(text);
  const why = hasBadPort
    ? 'Port number was not a decimal number between 0 and 65535'
    : 'Malformed input to a URL function';
  return [3, `URL rejected: ${why}`];
}

/** Joins the values of all options that send data. @returns the exit status if a file is missing */
function dataOf(run: ShellRun, options: ToolOptions): string | undefined | number {
  let data: string | undefined;
  for (const [option, given] of options.inOrder) {
    if (!DATA.includes(option) && option !== 'T') continue;
    const value = option === 'T' ? `@${given}` : given;
    // `--data-urlencode` takes `name=text`, `=text`, `text`, `name@file` or `@file`; the others `text` or `@file`.
    const form = option === 'data-urlencode' ? /^([^=@]*)([=@])(.*)$/s : /^()(@)(.*)$/s;
    const [, name = '', mark = '', rest = value] = (option === 'data-raw' ? null : form.exec(value)) ?? [];
    const text = mark === '@' ? readText(run, rest === '-' ? '/dev/stdin' : rest) : rest;
    if (text === undefined) return fail(run, `curl: Failed to open ${rest}`, 26);
    const plain = option === 'd' && mark === '@' ? text.replace(/[\r\n]/g, '') : text;
    const piece = option === 'data-urlencode' ? `${name === '' ? '' : `${name}=`}${urlEncoded(text)}` : plain;
    data = data === undefined ? piece : `${data}${option === 'json' ? '' : '&'}${piece}`;
  }
  return data;
}

function urlEncoded(text: string): string {
  const escaped = (byte: number) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  return text.replace(/[^\w.~ -]+/g, (others) => Array.from(bytesOf(others), escaped).join('')).replaceAll(' ', '+');
}

function requestOf(run: ShellRun, options: ToolOptions, url: Url, body: string | undefined): AppRequest {
  const [user, token, referer] = [options.get('u') ?? url.user, options.get('oauth2-bearer'), options.get('e')];
  const cookies = options.all('b').filter((cookie) => cookie.includes('='));
  const type = options.has('json') ? 'application/json' : 'application/x-www-form-urlencoded';
  const usual = {
    Host: hostHeader(url),
    'User-Agent': options.get('A') ?? `curl/${curlVersion(run)}`,
    Accept: options.has('json') ? type : '*/*',
    ...(options.has('compressed') && { 'Accept-Encoding': 'deflate, gzip, br, zstd' }),
    ...(user !== undefined && { Authorization: `Basic ${encodeBase64(user)}` }),
    ...(token !== undefined && { Authorization: `Bearer ${token}` }),
    ...(referer !== undefined && { Referer: referer }),
    ...(cookies.length > 0 && { Cookie: cookies.join('; ') }),
    ...(body !== undefined && !options.has('T') && { 'Content-Type': type }),
  };
  const sending = options.has('T') ? 'PUT' : 'POST';
  const method = options.get('X') || (options.has('I') ? 'HEAD' : body === undefined ? 'GET' : sending);
  return { method, path: url.path, headers: withHeaders(usual, options.all('H')), body };
}

/** Without the password that may follow a colon. */
const certificateFile = (options: ToolOptions) => options.get('E')?.replace(/(.):.*$/, '$1');

function tlsOf(run: ShellRun, options: ToolOptions): ClientTls {
  const certificate = certificateFile(options);
  return {
    insecureSkipVerify: options.has('k'),
    trustsCommonName: true,
    ca: rootsOf(run, options.get('cacert')),
    ...(certificate !== undefined && {
      certificate: readText(run, certificate),
      key: readText(run, options.get('key') ?? certificate),
    }),
  };
}

function certificateProblem(run: ShellRun, options: ToolOptions): Problem | undefined {
  const [roots, certificate] = [options.get('cacert'), certificateFile(options)];
  const isReadable = (path: string) => parseCertificates(readText(run, path) ?? '').length > 0;
  if (roots !== undefined && !options.has('k') && !isReadable(roots))
    return [77, `error setting certificate file: ${roots}`];
  if (certificate === undefined || isReadable(certificate)) return undefined;
  return [
    58,
    `could not load PEM client certificate from ${certificate}, OpenSSL error error:80000002:system library::No such file or directory, (no key found, wrong pass phrase, or wrong file format?)`,
  ];
}
