/** GNU `wget`. It tries once unless `-t` is given; the real one tries 20 times after a timeout. */

import type { ClientTls } from '../../../kernel/io.ts';
import { encodeBase64 } from '../../../lib/base64.ts';
import { byteLength } from '../../../lib/bytes.ts';
import { parseCertificates } from '../../../lib/certificates/certificate.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { statusText } from '../../../lib/network/http.ts';
import { isAddress } from '../../../lib/network/resolver.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { SECOND } from '../../../lib/units.ts';
import { makeDirectory, readText, stat } from '../../files.ts';
import { write, writeText } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { fail, notSimulated, type OptionTable, readOptions, type ToolOptions } from '../options.ts';
import { gnuWgetProblem } from '../tls-problems.ts';
import { absentDownload, beginFetch, MAX_SECONDS, noteInternet, outcomeOf, rootsOf, withHeaders } from './fetching.ts';
import type { Fetch, FetchOutcome } from './http-client.ts';
import {
  type FetchFailure,
  fileNameOf,
  type HttpAnswer,
  headerOf,
  headOf,
  hostHeader,
  otherScheme,
  parseUrl,
  redirectOf,
  type Url,
  urlOf,
} from './http-messages.ts';
import { absentProxy } from './proxy-variables.ts';

interface Wget {
  /** The first one is in progress. */
  readonly downloads: { readonly url: Url; readonly request: AppRequest }[];
  readonly tls: ClientTls;
  /** `-T`; 0 for none. */
  readonly timeoutMs: number;
  readonly connectTimeoutMs?: number | undefined;
  readonly readTimeoutMs?: number | undefined;
  readonly verbosity: 'quiet' | 'brief' | 'verbose';
  readonly showsHeaders: boolean;
  readonly isSpider: boolean;
  /** `-O`: all answers go there; `-` is standard output. */
  readonly output: string | undefined;
  readonly directory: string;
  /** Replaces a file instead of numbering the new one. */
  readonly replaces: boolean;
  readonly tries: number;
  /** The real one would try again. */
  readonly skipsRetries?: boolean;
  readonly retriesRefused: boolean;
  tried: number;
  fetch: Fetch | undefined;
  status: number;
}

const VERSION = '1.25.0';
const USAGE = "Usage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.";
const MAX_REDIRECTS = 20;
const MAX_PAUSE_SECONDS = 10;
const [NETWORK_FAILURE, SERVER_ERROR] = [4, 8];

/** Prefixes of the real options that are not simulated. */
const NOT_SIMULATED =
  /^--(accept|adjust|append|ask|auth|back|base|bind|ca-dir|compress|config|content|convert|cut|debug|default|delete|dns|domains|exclude|execute|follow|force|ftp|http|ignore|include|inet6|input|keep|level|limit|load|local|max|mirror|no-|output-file|page|prefer|proxy|quota|random|recursive|referer|reject|relative|remote|restrict|retry|save|secure|span|start|trust|unlink|use|wait|warc)/;

const OPTIONS: OptionTable = {
  letters: 'qvSVcN4n:O:P:T:t:U:',
  long: {
    quiet: 'q', verbose: 'v', 'no-verbose': '', 'server-response': 'S', version: 'V', 'show-progress': '', progress: '=', spider: '', 'inet4-only': '4', 'no-proxy': '', 'no-cache': '',
    'output-document': 'O', 'directory-prefix': 'P', continue: 'c', timestamping: 'N', timeout: 'T', 'connect-timeout': '=', 'read-timeout': '=', tries: 't', 'retry-connrefused': '',
    header: '=', 'user-agent': 'U', user: '=', password: '=', method: '=', 'post-data': '=', 'post-file': '=', 'body-data': '=',
    'no-check-certificate': '', 'ca-certificate': '=', certificate: '=', 'private-key': '=',
  },
  others: 'hbeoadiFBwQ6xErlkKmpARDHLIX',
  refuse(run, option, lacksValue) {
    if (!lacksValue && NOT_SIMULATED.test(option)) return notSimulated(run, `wget ${option}`);
    const problem = option.startsWith('--') ? `unrecognized option '${option}'` : `invalid option -- '${option[1]}'`;
    return fail(run, `wget: ${lacksValue ? `option '${option}' requires an argument` : problem}\n${USAGE}`, 2);
  },
}; // biome-ignore format: a row for each subject

export const gnuWget: Tool<Wget> = {
  start(run, args) {
    const options = readOptions(run, 'wget', args, OPTIONS);
    if (typeof options === 'number') return options;
    if (options.has('V')) {
      write(run, `GNU Wget ${VERSION} built on linux-gnu.\n`);
      return 0;
    }
    const negated = options.all('n').find((letter) => letter !== 'v');
    if (negated !== undefined) return notSimulated(run, `wget -n${negated}`);
    const periodMs = (key: string) =>
      options.has(key) ? Math.ceil(Number(options.get(key)?.replace(/s$/, '')) * 1_000) : undefined;
    for (const key of ['T', 'connect-timeout', 'read-timeout']) {
      const ms = periodMs(key) ?? 0;
      if (!(ms >= 0 && ms <= MAX_SECONDS * 1_000))
        return fail(run, `wget: --${key === 'T' ? 'timeout' : key}: Invalid time period '${options.get(key)}'`, 2);
    }
    const downloads = downloadsOf(run, options);
    if (typeof downloads === 'number') return downloads;
    const output = options.get('O');
    const problem = output === undefined || output === '-' ? undefined : writeText(run, output, '');
    if (problem !== undefined) return fail(run, `${output}: ${problem}`);
    return {
      downloads,
      tls: tlsOf(run, options),
      timeoutMs: periodMs('T') ?? 0,
      connectTimeoutMs: periodMs('connect-timeout'),
      readTimeoutMs: periodMs('read-timeout'),
      verbosity: options.has('q') ? 'quiet' : options.has('n') || options.has('no-verbose') ? 'brief' : 'verbose',
      showsHeaders: options.has('S'),
      isSpider: options.has('spider'),
      output,
      directory: options.get('P')?.replace(/\/*$/, '/') ?? '',
      replaces: options.has('c') || options.has('N'),
      tries: Number(options.get('t')) || (options.has('retry-connrefused') ? 20 : 1),
      skipsRetries: !Number(options.get('t')) && !options.has('retry-connrefused'),
      retriesRefused: options.has('retry-connrefused'),
      tried: 0,
      fetch: undefined,
      status: 0,
    };
  },
  go(run, state) {
    for (let [download] = state.downloads; download !== undefined; [download] = state.downloads) {
      const fetch = state.fetch ?? send(run, state, download, 0);
      const outcome = outcomeOf(run, fetch);
      if (outcome === undefined) return { k: 'fetch', fetch };
      const next = outcome.k === 'answered' ? redirectOf(fetch, outcome.answer) : undefined;
      log(run, state, progressText(state, fetch, outcome));
      if (outcome.k === 'answered' && state.showsHeaders)
        write(run, headOf(outcome.answer).replace(/.+\n/g, '  $&').slice(0, -1), 2);
      if (next !== undefined && fetch.redirects < MAX_REDIRECTS) {
        log(run, state, `Location: ${urlOf({ ...next.url, request: next.request })} [following]\n`);
        send(run, state, next, fetch.redirects + 1);
        continue;
      }
      state.fetch = undefined;
      const status = report(run, state, download.url, fetch, outcome);
      if (outcome.k === 'failed' && isTransient(state, outcome) && ++state.tried < state.tries) {
        log(run, state, 'Retrying.\n\n');
        return { k: 'sleep', until: run.io.now + Math.min(state.tried, MAX_PAUSE_SECONDS) * SECOND };
      }
      if (outcome.k === 'failed' && isTransient(state, outcome) && state.skipsRetries === true)
        run.io.meetLimit('not simulated: the 19 further tries of GNU wget; -t 20 gives them, and -t 1 turns them off');
      state.status = status || state.status;
      state.tried = 0;
      state.downloads.shift();
    }
    return state.status;
  },
};

function downloadsOf(run: ShellRun, options: ToolOptions): Wget['downloads'] | number {
  if (options.rest.length === 0) return fail(run, `wget: missing URL\n${USAGE}`);
  const file = options.get('post-file');
  const body = file === undefined ? (options.get('post-data') ?? options.get('body-data')) : readText(run, file);
  if (file !== undefined && body === undefined)
    return fail(run, `BODY data file '${file}' missing: No such file or directory`, 3);
  const method = options.get('method') ?? (options.has('spider') ? 'HEAD' : body === undefined ? 'GET' : 'POST');
  const downloads: Wget['downloads'] = [];
  for (const text of options.rest) {
    const url = parseUrl(text);
    if (url === undefined)
      return fail(run, `${text}: ${otherScheme(text) ? 'Unsupported scheme' : 'Invalid host name'}.`);
    const proxy = options.has('no-proxy') ? undefined : absentProxy(run, 'wget', url);
    if (proxy !== undefined) return notSimulated(run, proxy);
    const user = options.has('user') ? `${options.get('user')}:${options.get('password') ?? ''}` : url.user;
    const usual = {
      Host: hostHeader(url),
      'User-Agent': options.get('U') ?? `Wget/${VERSION}`,
      ...(user !== undefined && { Authorization: `Basic ${encodeBase64(user)}` }),
      ...(body !== undefined && { 'Content-Type': 'application/x-www-form-urlencoded' }),
    };
    downloads.push({
      url,
      request: { method, path: url.path, headers: withHeaders(usual, options.all('header')), body },
    });
  }
  return downloads;
}

function tlsOf(run: ShellRun, options: ToolOptions): ClientTls {
  const certificate = options.get('certificate');
  return {
    ca: rootsOf(run, options.get('ca-certificate')),
    insecureSkipVerify: options.has('no-check-certificate'),
    trustsCommonName: true,
    ...(certificate !== undefined && {
      certificate: readText(run, certificate),
      key: readText(run, options.get('private-key') ?? certificate),
    }),
  };
}

const stamp = (run: ShellRun) => formatTime(run.io.wallMs()).replace('T', ' ').slice(0, -1);

function log(run: ShellRun, { verbosity }: Wget, text: string, brief = ''): void {
  write(run, { quiet: '', brief, verbose: text }[verbosity], 2);
}

function send(run: ShellRun, state: Wget, { url, request }: Wget['downloads'][number], redirects: number): Fetch {
  const { tls, timeoutMs, connectTimeoutMs = timeoutMs, readTimeoutMs = timeoutMs } = state;
  log(run, state, `--${stamp(run)}--  ${urlOf({ ...url, request })}\n`);
  const limits = { maxTimeMs: 0, lookupTimeoutMs: timeoutMs, connectTimeoutMs, readTimeoutMs };
  state.fetch = beginFetch(run, 'wget', url, { request, tls, redirects, limits });
  return state.fetch;
}

const isUnconnected = ({ kind }: FetchFailure) =>
  kind === 'refused' || kind === 'unreachable' || kind === 'unconnected';

function isTransient({ retriesRefused }: Wget, { kind }: FetchFailure): boolean {
  return kind === 'refused' ? retriesRefused : kind !== 'tls' && kind !== 'unreachable';
}

function lookupProblem(outcome: FetchOutcome): string {
  if (outcome.k !== 'unanswered') return 'Name or service not known';
  return outcome.why === 'out of time' ? 'Connection timed out' : 'Temporary failure in name resolution';
}

/** The steps from the name to the status of the answer. */
function progressText({ showsHeaders }: Wget, { host, ip, port }: Fetch, outcome: FetchOutcome): string {
  if (ip === '') return `Resolving ${host} (${host})... failed: ${lookupProblem(outcome)}.\n`;
  const named = `${host} (${host})`;
  const connecting = `${isAddress(host) ? `Connecting to ${host}` : `Resolving ${named}... ${ip}\nConnecting to ${named}|${ip}|`}:${port}... `;
  const sent = `${connecting}connected.\nHTTP request sent, awaiting response... `;
  if (outcome.k === 'answered')
    return `${sent}${showsHeaders ? '' : `${outcome.answer.status} ${statusText(outcome.answer.status)}`}\n`;
  if (outcome.k !== 'failed' || outcome.kind === 'tls') return `${connecting}connected.\n`;
  if (isUnconnected(outcome)) return `${connecting}failed: ${outcome.text}.\n`;
  return `${sent}${outcome.kind === 'closed' ? 'No data received.' : `Read error (${outcome.text}) in headers.`}\n`;
}

/** @returns the exit status */
function report(run: ShellRun, state: Wget, url: Url, fetch: Fetch, outcome: FetchOutcome): number {
  const failWith = (text: string, status: number, brief = text) => {
    log(run, state, text, brief);
    return status;
  };
  if (outcome.k === 'failed') {
    if (outcome.kind !== 'tls') return failWith('', NETWORK_FAILURE, `failed: ${outcome.text}.\n`);
    const { status, text } = gnuWgetProblem(
      outcome.error,
      fetch.host,
      parseCertificates(fetch.tls.ca ?? '').length > 0,
    );
    return failWith(`${text}\n`, status);
  }
  if (outcome.k !== 'answered')
    return (
      absentDownload(run, fetch) ??
      noteInternet(run, fetch, failWith(`wget: unable to resolve host address '${fetch.host}'\n`, NETWORK_FAILURE))
    );
  const { answer } = outcome;
  if (redirectOf(fetch, answer) !== undefined)
    return failWith(`${MAX_REDIRECTS} redirections exceeded.\n`, SERVER_ERROR);
  if (answer.status === 401) return failWith('\nUsername/Password Authentication Failed.\n', 6);
  const error = `${stamp(run)} ERROR ${answer.status}: ${statusText(answer.status)}.\n`;
  if (answer.status >= 400) return failWith(`${error}\n`, SERVER_ERROR, `${urlOf(fetch)}:\n${error}`);
  if (!state.isSpider) return save(run, state, state.output ?? freeName(run, state, url), fetch, answer);
  return failWith(
    'Remote file exists.\n\n',
    0,
    `${stamp(run)} URL: ${urlOf(fetch)} ${answer.status} ${statusText(answer.status)}\n`,
  );
}

function freeName(run: ShellRun, { directory, replaces }: Wget, url: Url): string {
  for (const { index } of directory.matchAll(/(?!^)\//g)) makeDirectory(run, directory.slice(0, index));
  const name = directory + (fileNameOf(url) || 'index.html');
  let free = name;
  for (let number = 1; !replaces && stat(run, free) !== undefined; number++) free = `${name}.${number}`;
  return free;
}

function save(run: ShellRun, state: Wget, name: string, fetch: Fetch, answer: HttpAnswer): number {
  const bytes = byteLength(answer.body);
  const type = headerOf(answer, 'Content-Type')?.split(';')[0] ?? 'text/plain';
  log(run, state, `Length: ${bytes} [${type}]\nSaving to: '${name === '-' ? 'STDOUT' : name}'\n\n`);
  if (name === '-') write(run, answer.body);
  else {
    const isAppended = state.output !== undefined && stat(run, name)?.kind === 'file';
    const problem = writeText(run, name, (isAppended ? (readText(run, name) ?? '') : '') + answer.body);
    if (problem !== undefined) return fail(run, `${name}: ${problem}`, 3);
  }
  const size = `[${bytes}/${bytes}]`;
  const end = name === '-' ? 'written to stdout' : `'${name}' saved`;
  log(
    run,
    state,
    `\n${stamp(run)} - ${end} ${size}\n\n`,
    `${stamp(run)} URL:${urlOf(fetch)} ${size} -> "${name}" [1]\n`,
  );
  return 0;
}
