/** What the tools that use the network share: starting a request, and reading its outcome. */
import { TCP_CONNECT_TIMEOUT_MS } from '../../../kernel/network/network.ts';
import { internetLimit } from '../../../lib/network/internet.ts';
import { readResolver } from '../../../lib/network/resolver.ts';
import { readText } from '../../files.ts';
import type { ShellRun } from '../../task.ts';
import { alpineRelease } from '../busybox-version.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, notSimulated } from '../options.ts';
import { type DnsSettings, type Fetch, type FetchOutcome, startFetch } from './http-client.ts';
import { type Url, urlOf } from './http-messages.ts';

export type FetchOptions = Partial<
  Omit<Fetch, 'tool' | 'host' | 'written' | 'port' | 'secure' | 'names' | 'tag' | 'result'>
>;

/** Starts a request. Extra fields of `given` are kept, so that a tool can use the request as its whole state. */
export function beginFetch<More extends FetchOptions>(
  run: ShellRun,
  tool: Fetch['tool'],
  { host, port = 0, written = host, secure = false, path = '/' }: Partial<Url> & Pick<Url, 'host'>,
  given: More,
): Fetch & Omit<More, keyof Fetch> {
  const usual: Omit<Fetch, keyof FetchTarget> = {
    tls: { insecureSkipVerify: true },
    request: { method: 'GET', path, headers: { Host: host } },
    timeoutMs: TCP_CONNECT_TIMEOUT_MS,
    redirects: 0,
    question: 'A',
    nameserver: '',
    dns: resolverSettings(run),
    ip: '',
    startedAt: run.io.now,
    sentAt: run.io.now,
  };
  const place: FetchTarget = { tool, host, written, port, secure, names: [], tag: run.task.pid, result: undefined };
  const fetch = { ...usual, ...given, ...place };
  startFetch(fetch, run.io);
  return fetch;
}

/** glibc waits for `timeout` after each query. musl and busybox send all their queries within that time. */
function resolverSettings(run: ShellRun): DnsSettings {
  const { attempts, timeoutMs } = readResolver(run.io.readFile);
  const isMusl = alpineRelease(run) !== undefined;
  return { tries: attempts, timeoutMs: hasCoreutils(run) ? timeoutMs : Math.ceil(timeoutMs / attempts), isMusl };
}

const SSH_PORT = 22;

type FetchTarget = Omit<Fetch, keyof FetchOptions>;

/** @returns undefined while the request is open */
export function outcomeOf(run: ShellRun, fetch: Fetch): FetchOutcome | undefined {
  // Older versions saved the text to print instead, so the request is sent again.
  if (fetch.result !== undefined && !Object.hasOwn(fetch.result, 'k')) restart(run, fetch);
  // curl and wget say it themselves after an unknown name.
  const isTold = (fetch.tool === 'curl' || fetch.tool === 'wget') && fetch.result?.k === 'lookedUp';
  const absent = isTold ? undefined : absentNetwork(fetch);
  if (absent !== undefined) run.io.meetLimit(`not simulated: ${absent}`);
  if (fetch.port === SSH_PORT && fetch.result?.k === 'failed' && fetch.result.kind === 'refused')
    run.io.meetLimit('not simulated: port 22 of a machine, except for ssh and scp');
  return fetch.result;
}

export function restart(run: ShellRun, fetch: Fetch): void {
  fetch.result = undefined;
  startFetch(fetch, run.io);
}

/** @returns the exit status, after a message, if the name was not resolved because the Internet is not simulated */
export function absentDownload(run: ShellRun, fetch: Fetch): number | undefined {
  const absent = run.io.web?.absent(urlOf({ ...fetch, written: fetch.host }));
  return absent === undefined ? undefined : notSimulated(run, absent);
}

/** Follows a tool's own error for an unknown name. @returns `status` */
export function noteInternet(run: ShellRun, fetch: Fetch, status: number): number {
  const absent = absentNetwork(fetch);
  return absent === undefined ? status : fail(run, `not simulated: ${absent}`, status);
}

/** The network that a failed request was meant for, if the simulator lacks it. */
function absentNetwork({ host, ip, nameserver, result }: Fetch): string | undefined {
  if (result?.k === 'lookedUp') return result.answer.code === 'NXDOMAIN' ? internetLimit(host) : undefined;
  if (result?.k === 'unanswered') return internetLimit(nameserver);
  if (result?.k !== 'failed' || (result.kind !== 'unconnected' && result.kind !== 'unreachable')) return undefined;
  return /^fe80:/i.test(ip) ? 'link-local IPv6 addresses' : internetLimit(ip);
}

export const MAX_SECONDS = 2 ** 31 - 1;

/** Parses a number of seconds as busybox does. @returns milliseconds; undefined after an error message */
export function millisecondsOf(run: ShellRun, tool: string, text = ''): number | undefined {
  if (!/^\d+$/.test(text)) {
    fail(run, `${tool}: invalid number '${text}'`);
    return undefined;
  }
  if (Number(text) <= MAX_SECONDS) return Number(text) * 1_000;
  fail(run, `${tool}: number ${text} is not in 1..${MAX_SECONDS} range`);
  return undefined;
}

/** Applies the `name: value` lines of `--header` and `-H` to a tool's own headers. An empty value removes one. */
export function withHeaders(usual: Readonly<Record<string, string>>, lines: readonly string[]): Record<string, string> {
  const headers = new Map(Object.entries(usual).map(([name, value]) => [name.toLowerCase(), { name, value }]));
  for (const line of lines) {
    const [name = '', value] = line.split(/:(.*)/s).map((part) => part.trim());
    const key = name.toLowerCase();
    const before = headers.get(key);
    // A repeated header is sent several times, which is equivalent to one comma-separated list.
    const list = before !== undefined && key.startsWith('impersonate-') ? `${before.value}, ` : '';
    if (value) headers.set(key, { name: before?.name ?? name, value: list + value });
    else headers.delete(key);
  }
  return Object.fromEntries([...headers.values()].map(({ name, value }) => [name, value]));
}

/** Certificate authorities that a client trusts: those of the given file, else the system's, which have signed nothing in a cluster. */
export function rootsOf(run: ShellRun, file: string | undefined): string {
  const { vars } = run.task;
  const path = file ?? vars.get('CURL_CA_BUNDLE') ?? vars.get('SSL_CERT_FILE') ?? '/etc/ssl/certs/ca-certificates.crt';
  return readText(run, path) ?? '';
}
