/** busybox's `wget`. */

import { TCP_CONNECT_TIMEOUT_MS } from '../../../kernel/network/network.ts';
import { joinHostPort } from '../../../lib/address.ts';
import { statusText } from '../../../lib/network/http.ts';
import { stat } from '../../files.ts';
import { write, writeText } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { fail, notSimulated, type OptionTable, readOptions, usage } from '../options.ts';
import { alpineWgetProblem } from '../tls-problems.ts';
import { beginFetch, millisecondsOf, noteInternet, outcomeOf, rootsOf, withHeaders } from './fetching.ts';
import type { Fetch } from './http-client.ts';
import { type FetchFailure, fileNameOf, type HttpAnswer, headOf, parseUrl, redirectOf } from './http-messages.ts';
import { absentProxy } from './proxy-variables.ts';

interface Download extends Fetch {
  /** Alpine's has a TLS helper, which checks certificates. */
  readonly wget: 'busybox' | 'alpine';
  readonly quiet: boolean;
  /** `-` is standard output. */
  readonly output: string;
  /** The output file exists already, which wget only notices when the answer arrives. */
  readonly existing: boolean;
  readonly headersToo: boolean;
  readonly bodyToo: boolean;
}

const MAX_REDIRECTS = 20;

export const WGET_OPTIONS: OptionTable = {
  letters: 'qSO:T:t:U:P:Y:n:vp:h:kC:',
  others: 'co',
  long: {
    quiet: 'q', 'output-document': 'O', timeout: 'T', tries: 't', 'user-agent': 'U', spider: 's', 'post-data': 'p', header: 'h', 'no-check-certificate': 'k', 'ca-certificate': 'C',
    'no-verbose': 'q', 'server-response': 'S', 'directory-prefix': 'P',
  },
}; // biome-ignore format: a table reads best as running text

export const busyboxWget: Tool<Download> = {
  start(run, args) {
    const options = readOptions(run, 'wget', args, WGET_OPTIONS);
    if (typeof options === 'number') return options;
    const [target] = options.rest;
    if (target === undefined) return usage(run, 'wget');
    const timeoutMs = options.has('T') ? millisecondsOf(run, 'wget', options.get('T')) : TCP_CONNECT_TIMEOUT_MS;
    if (timeoutMs === undefined) return 1;
    const url = parseUrl(target);
    if (url === undefined)
      return fail(run, /:[^/\d]*$/.test(target) ? "wget: bad port ''" : `wget: bad address '${target}'`);
    const proxy = options.get('Y') === 'off' ? undefined : absentProxy(run, 'busybox', url);
    if (proxy !== undefined) return notSimulated(run, proxy);
    const directory = options.has('P') ? `${options.get('P')}/` : '';
    const output = options.get('O') ?? directory + (fileNameOf(url) || 'index.html');
    const body = options.get('p');
    const headers = withHeaders({ Host: url.written, 'User-Agent': options.get('U') ?? 'Wget' }, options.all('h'));
    const wget = stat(run, '/etc/alpine-release') === undefined ? 'busybox' : 'alpine';
    const ca = options.has('k') ? undefined : rootsOf(run, options.get('C'));
    return beginFetch(run, 'wget', url, {
      wget,
      // Alpine's busybox tries only the first address, and musl puts that of IPv6 first.
      ...(wget === 'alpine' && url.host === 'localhost' && { ip: '::1' }),
      tls: { ca, insecureSkipVerify: ca === undefined || wget === 'busybox' },
      quiet: options.has('q'),
      output,
      existing: !options.has('O') && !options.has('s') && stat(run, output) !== undefined,
      headersToo: options.has('S'),
      bodyToo: !options.has('s'),
      timeoutMs,
      request: { method: body === undefined ? 'GET' : 'POST', path: url.path, headers, body },
    } as const);
  },
  go(run, download) {
    for (;;) {
      const outcome = outcomeOf(run, download);
      if (outcome === undefined) return { k: 'fetch', fetch: download };
      if (outcome.k === 'failed') return fail(run, problemOf(download, outcome));
      if (outcome.k !== 'answered')
        return noteInternet(run, download, fail(run, `wget: bad address '${download.written}'`));
      const next = download.redirects < MAX_REDIRECTS ? redirectOf(download, outcome.answer) : undefined;
      if (next === undefined) return save(run, download, outcome.answer);
      const { tls, timeoutMs, redirects } = download;
      Object.assign(
        download,
        beginFetch(run, 'wget', next.url, { tls, timeoutMs, request: next.request, redirects: redirects + 1 }),
      );
    }
  },
};

function connecting({ wget, secure, tls, quiet, written, ip, port }: Download): string {
  const isUnchecked = wget === 'busybox' && secure && tls.ca !== undefined;
  const note = isUnchecked ? 'wget: note: TLS certificate validation not implemented\n' : '';
  return `${quiet ? '' : `Connecting to ${written} (${joinHostPort(ip, port)})\n`}${note}`;
}

function problemOf(download: Download, { kind, text, error }: FetchFailure): string {
  const isTimeout = kind === 'timeout' || kind === 'unconnected';
  if (isTimeout && download.timeoutMs > 0 && download.timeoutMs < TCP_CONNECT_TIMEOUT_MS)
    return 'wget: download timed out';
  if (kind === 'tls') return connecting(download) + alpineWgetProblem(error);
  if (kind === 'closed' || kind === 'malformed' || kind === 'reset')
    return `${connecting(download)}wget: error getting response${kind === 'reset' ? `: ${text}` : ''}`;
  const why = isTimeout ? 'Operation timed out' : text;
  return `${connecting(download)}wget: can't connect to remote host (${download.ip}): ${why}`;
}

function save(run: ShellRun, download: Download, answer: HttpAnswer): number {
  const { output, quiet, headersToo, bodyToo, existing } = download;
  const { status, body } = answer;
  const say = (text: string) => write(run, quiet ? '' : text, 2);
  write(run, connecting(download) + (headersToo ? headOf(answer).replace(/.*\n/g, '  $&') : ''), 2);
  if (status >= 400) return fail(run, `wget: server returned error: HTTP/1.1 ${status} ${statusText(status)}`);
  if (!bodyToo) {
    say('remote file exists\n');
    return 0;
  }
  if (existing) return fail(run, `wget: can't open '${output}': File exists`);
  say(output === '-' ? 'writing to stdout\n' : `saving to '${output}'\n`);
  if (output === '-') write(run, body);
  const problem = output === '-' ? undefined : writeText(run, output, body);
  if (problem !== undefined) return fail(run, `wget: can't open '${output}': ${problem}`);
  const name = output.slice(output.lastIndexOf('/') + 1).slice(0, 20);
  say(`${name.padEnd(20)} 100% |${'*'.repeat(32)}| ${String(body.length).padStart(5)}  0:00:00 ETA\n`);
  say(output === '-' ? 'written to stdout\n' : `'${output}' saved\n`);
  return 0;
}
