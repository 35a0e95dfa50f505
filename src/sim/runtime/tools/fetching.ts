/** What the tools that send requests share: starting one, and printing its result. */
import { readText } from '../shell/files.ts';
import { write, writeText } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import { type Fetch, type FetchResult, startFetch, type UrlParts } from './http-client.ts';
import { fail } from './options.ts';

export type Given = Partial<Omit<Fetch, 'host' | 'port' | 'secure' | 'names' | 'tag'>>;

export function settled(
  run: Run,
  { tool, output }: Fetch,
  { status, err = '', out = '', late = '', body }: FetchResult,
): number {
  write(run, err, 2);
  if (body !== undefined) {
    const problem = writeText(run, output, body);
    if (problem !== undefined && tool === 'curl')
      return fail(run, `curl: (23) client returned ERROR on write of ${body.length} bytes`, 23);
    if (problem !== undefined) return fail(run, `wget: can't open '${output}': ${problem}`);
  }
  write(run, out);
  write(run, late, 2);
  return status;
}

export function begin(run: Run, tool: Fetch['tool'], url: UrlParts, options: Given): Fetch {
  const fetch: Fetch = {
    tool,
    host: url.host,
    written: url.written,
    port: url.port,
    secure: url.secure,
    tls: { insecureSkipVerify: true },
    wget: 'busybox',
    request: { method: 'GET', path: url.path, headers: { Host: url.host } },
    timeoutMs: 130_000,
    quiet: false,
    output: '',
    headersToo: false,
    bodyToo: true,
    redirects: 0,
    before: '',
    failOnError: false,
    question: 'A',
    nameserver: '',
    ip: '',
    startedAt: run.io.now,
    trips: [],
    count: 0,
    sentAt: 0,
    result: undefined,
    ...options,
    names: [],
    tag: run.task.pid,
  };
  startFetch(fetch, run.io);
  return fetch;
}

export const LONGEST_SECONDS = 2 ** 31 - 1;

/** Parses the `name: value` lines of `--header` and `-H`. */
export function headersOf(lines: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    lines.map((line) => [line.slice(0, line.indexOf(':')), line.slice(line.indexOf(':') + 1).trim()]),
  );
}

/** Certificate authorities that a client trusts: those of the given file, else the system's, which have signed nothing in a cluster. */
export function rootsOf(run: Run, file: string | undefined): string {
  const { vars } = run.task;
  const path = file ?? vars.get('CURL_CA_BUNDLE') ?? vars.get('SSL_CERT_FILE') ?? '/etc/ssl/certs/ca-certificates.crt';
  return readText(run, path) ?? '';
}
