/** Keeps the list of targets up to date, and asks each of them for its metrics regularly. @source scrape/{manager,scrape}.go of prometheus/prometheus */

import type { HttpResponse } from '../../../k8s/api/http.ts';
import { hasTag } from '../../../kernel/events.ts';
import { hashText } from '../../../kernel/hash.ts';
import type { ClientTls, Io } from '../../../kernel/io.ts';
import type { KernelEvent } from '../../../kernel/queue.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { statusText } from '../../../lib/network/http.ts';
import { goClientError } from '../../../lib/network/tls-errors.ts';
import { MILLISECOND, SECOND } from '../../../lib/units.ts';
import type { TargetConfig } from '../config.ts';
import type { Prometheus } from '../memory.ts';
import type { Labels } from '../promql/values.ts';
import { addBlock, endSource, RETENTION_MS } from '../samples.ts';
import { discover } from './discovery.ts';
import { readScrape } from './exposition.ts';
import { clusterOf } from './informers.ts';
import { type Target, targetsOf, urlOf } from './targets.ts';

export const SCRAPE = 'SCRAPE';
export type ScrapeEvent = { readonly type: typeof SCRAPE; readonly target: string };
const ACCEPT = 'application/openmetrics-text;version=1.0.0;q=0.5,text/plain;version=0.0.4;q=0.3,*/*;q=0.1';

/** All label sets that the discoveries of a configuration find. */
export function discovered(me: Prometheus, io: Io, { statics, kubernetes }: TargetConfig): readonly Labels[] {
  return [
    ...statics.flatMap(({ targets, labels }) => targets.map((address) => ({ __address__: address, ...labels }))),
    ...kubernetes.flatMap((discovery) => discover(discovery, clusterOf(me.caches, discovery, io))),
  ];
}

export function syncTargets(me: Prometheus, io: Io): void {
  const next = new Map<string, Target>();
  me.dropped = [];
  for (const scrape of me.config?.scrapes ?? []) {
    const { targets, dropped } = targetsOf(scrape, discovered(me, io, scrape));
    me.dropped.push(...dropped.map((labels) => ({ job: scrape.jobName, labels })));
    for (const target of targets) {
      const known = me.targets.get(target.key);
      next.set(target.key, known ?? target);
      if (known === undefined) scrapeLater(io, target.key, hashText(target.key) % scrape.intervalMs);
    }
  }
  const nowMs = io.wallMs();
  for (const [key, { source }] of me.targets) {
    if (next.has(key)) continue;
    io.clearTimer(`scrape:${key}`);
    endSource(source, nowMs);
    me.ended.push(source);
  }
  me.ended = me.ended.filter((source) => (source.at(-1)?.atMs ?? 0) > nowMs - RETENTION_MS);
  me.targets = next;
}

function scrapeLater(io: Io, target: string, delayMs: number): void {
  io.setTimer(`scrape:${target}`, Math.max(1, delayMs) * MILLISECOND, { type: SCRAPE, target } satisfies ScrapeEvent);
}

interface Tag {
  readonly scraped: string;
  readonly since: number;
}

export function scrape(me: Prometheus, io: Io, key: string): void {
  const target = me.targets.get(key);
  const config = me.config?.scrapes.find(({ jobName }) => jobName === target?.job);
  if (target === undefined || config === undefined) return;
  scrapeLater(io, key, config.intervalMs);
  const access = accessOf(io, config);
  if (typeof access === 'string') {
    failed(io, target, access, 0);
    return;
  }
  const headers = { ...access.headers, Accept: ACCEPT, 'User-Agent': 'Prometheus/3.14.0' };
  const request: AppRequest = { method: 'GET', path: target.path, headers };
  const tag: Tag = { scraped: key, since: io.now };
  const { tls } = access;
  const isSecure = target.scheme === 'https';
  const hasPort = /:\d+$/.test(target.address);
  const address = hasPort ? target.address : `${target.address}:${isSecure ? 443 : 80}`;
  io.request(address, request, { tag, timeoutMs: config.timeoutMs, ...(isSecure && { tls }) });
}

export interface Access {
  readonly headers: Readonly<Record<string, string>>;
  readonly tls: ClientTls;
}

/** Credentials for a target, or the error if a file is missing. */
export function accessOf(io: Io, { tls, authorization, tokenFile }: TargetConfig): Access | string {
  const missing = (path: string) => path !== '' && io.readFile(path) === undefined;
  if (missing(tls.caFile))
    return `unable to read CA cert: unable to read file ${tls.caFile}: open ${tls.caFile}: no such file or directory`;
  if (missing(tokenFile)) {
    return `unable to read authorization credentials: unable to read file ${tokenFile}: open ${tokenFile}: no such file or directory`;
  }
  const token = tokenFile === '' ? '' : `Bearer ${io.readFile(tokenFile)?.trim()}`;
  const header = authorization || token;
  return {
    headers: header === '' ? {} : { Authorization: header },
    tls: {
      ca: tls.caFile === '' ? undefined : io.readFile(tls.caFile),
      certificate: tls.certFile === '' ? undefined : io.readFile(tls.certFile),
      key: tls.keyFile === '' ? undefined : io.readFile(tls.keyFile),
      serverName: tls.serverName || undefined,
      insecureSkipVerify: tls.insecureSkipVerify,
      isStrict: true,
    },
  };
}

/** True if the event was the answer of a target. */
export function scrapeEvent(me: Prometheus, io: Io, event: KernelEvent): boolean {
  if (!hasTag<Tag, HttpResponse>(event, 'scraped') || event.type !== 'REPLY') return false;
  const { tag } = event;
  const target = me.targets.get(tag.scraped);
  if (target === undefined) return true;
  const seconds = (io.now - tag.since) / SECOND;
  if (!event.ok) {
    // Go's HTTP client reports the end of the scrape, whatever it was waiting for.
    const error = goClientError(event.error).replace(
      /^.*(i\/o timeout|deadline exceeded).*$/,
      'context deadline exceeded',
    );
    failed(io, target, `Get "${urlOf(target)}": ${error}`, seconds);
    return true;
  }
  const { status, body, headers = {} } = event.body;
  const type = Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
  if (status !== 200) {
    failed(io, target, `server returned HTTP status ${status} ${statusText(status)}`.trim(), seconds);
  } else if (typeof body !== 'string' || /html|json/.test(type)) {
    const problem = `received unsupported Content-Type "${type || 'application/json'}" and no fallback_scrape_protocol specified for target`;
    failed(io, target, problem, seconds);
  } else succeeded(me, io, target, body, seconds);
  return true;
}

function succeeded(me: Prometheus, io: Io, target: Target, text: string, seconds: number): void {
  const config = me.config?.scrapes.find(({ jobName }) => jobName === target.job);
  if (config === undefined) return;
  const naming = { target: target.labels, honorLabels: config.honorLabels, rules: config.metricRelabel };
  const result = readScrape(text, lastLayout(target), naming, (scraped) => ({
    up: 1,
    scrape_duration_seconds: seconds,
    scrape_samples_scraped: scraped,
  }));
  if (typeof result === 'string') failed(io, target, result, seconds);
  else if (config.sampleLimit > 0 && result.kept > config.sampleLimit)
    failed(io, target, 'sample limit exceeded', seconds);
  else {
    addBlock(target.source, io.wallMs(), result.layout, result.values);
    Object.assign(target, { health: 'up', lastError: '', lastScrapeMs: io.wallMs(), lastSeconds: seconds });
  }
}

/** The layout of the last successful scrape. */
function lastLayout({ source }: Target) {
  return source.findLast(({ values }) => values.length > OWN_WHEN_DOWN)?.layout;
}

const OWN_WHEN_DOWN = 3;

/** All series of the target end; only `up` and the other metrics about the scrape continue. */
function failed(io: Io, target: Target, error: string, seconds: number): void {
  const naming = { target: target.labels, honorLabels: false, rules: [] };
  const own = () => ({ up: 0, scrape_duration_seconds: seconds, scrape_samples_scraped: 0 });
  const last = target.source.at(-1)?.layout;
  const result = readScrape('', last?.keys.length === OWN_WHEN_DOWN ? last : undefined, naming, own);
  if (typeof result !== 'string') addBlock(target.source, io.wallMs(), result.layout, result.values);
  Object.assign(target, { health: 'down', lastError: error, lastScrapeMs: io.wallMs(), lastSeconds: seconds });
}
