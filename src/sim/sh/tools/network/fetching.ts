/** What the tools that use the network share: starting a request, and reading its outcome. */
import { TCP_CONNECT_TIMEOUT_MS } from '../../../kernel/network/network.ts';
import { readResolver } from '../../../lib/network/resolver.ts';
import { readText } from '../../files.ts';
import type { ShellRun } from '../../task.ts';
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
  return { tries: attempts, timeoutMs: hasCoreutils(run) ? timeoutMs : Math.ceil(timeoutMs / attempts) };
}

type FetchTarget = Omit<Fetch, keyof FetchOptions>;

/** @returns undefined while the request is open */
export function outcomeOf(run: ShellRun, fetch: Fetch): FetchOutcome | undefined {
  // Older versions saved the text to print instead, so the request is sent again.
  if (fetch.result !== undefined && !Object.hasOwn(fetch.result, 'k')) restart(run, fetch);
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

/** Names below the common domains of the Internet, but not the made-up names below example.com. */
const PUBLIC_NAME =
  /((?<!\bexample)|^(www\.)?example)\.(com|org|net|edu|gov|io|dev|sh|ai|co|me|info|ar|br|ch|cl|de|es|fr|mx|uk)\.?$/;

/** Follows a tool's own error for an unknown name, which would otherwise pass for a fault of the cluster. @returns `status` */
export function noteInternet(run: ShellRun, { host, result }: Fetch, status: number): number {
  const isPublic = result?.k === 'lookedUp' && PUBLIC_NAME.test(host);
  return isPublic ? fail(run, `not simulated: the Internet, in case you expect ${host} there`, status) : status;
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
