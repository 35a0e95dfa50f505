/** The requests that some programs send, with their answers. A trial counts and quotes them. */

import { type HttpRequest, type HttpResponse, isOn } from '../../../sim/k8s/api/http.ts';
import { parseApiPath, type ResourcePath } from '../../../sim/k8s/api/path.ts';
import { serviceUnavailable } from '../../../sim/k8s/api/status.ts';
import type { CallResult } from '../../../sim/k8s/kubectl/connection.ts';
import { at, text } from '../../../sim/lib/fields.ts';
import { isLeaderLease, type LoggedRequest, type SentRequest } from '../gateway/logged-request.ts';
import { cleanText } from '../text/clean-text.ts';
import { RequestFaults } from './request-faults.ts';

const MAX_ENTRIES = 200;
const SELECTORS = ['labelSelector', 'fieldSelector'];
/** Client libraries write these beside the program's own work. */
const ROUTINE = ['events', 'leases'];
const UNAVAILABLE: HttpResponse = { status: 503, body: serviceUnavailable('the server cannot answer right now') };

/** A program has asked for a Lease again and again, and none of the programs has written one meanwhile. */
export interface LeaseWait {
  readonly sender: string;
  readonly lease: string;
  readonly sinceUs: number;
  readonly untilUs: number;
}

export class RequestLog {
  readonly faults: RequestFaults;
  /** Also those to etcd and to a container runtime, but not the discovery of the API. */
  count = 0;
  lastUs = 0;
  lastReadUs = 0;
  /** The programs set it, because they can also change a cluster without a request. */
  lastWriteUs = 0;
  /** The latest. */
  leaseWait: LeaseWait | undefined;
  /** Oldest first. A request takes the place of an equal one. */
  readonly #entries = new Map<string, LoggedRequest>();
  readonly #watches = new Set<LoggedRequest>();
  /** The first read of a Lease since one was written. */
  #leaseReadUs: number | undefined;

  /** @param isOfProcesses  the programs are real processes, and no scripts */
  constructor(isOfProcesses: boolean) {
    this.faults = new RequestFaults(isOfProcesses);
  }

  get entries(): LoggedRequest[] {
    return [...this.#entries.values()];
  }

  get isWatching(): boolean {
    return this.#watches.size > 0;
  }

  add(sender: string, body: unknown, nowUs: number): SentRequest {
    const path = isHttp(body) ? parseApiPath(body.path) : undefined;
    if (text(body, 'method') !== '' && path?.type !== 'nonResource') this.count++;
    this.lastUs = nowUs;
    if (!isHttp(body) || path === undefined || path.type === 'nonResource') return { dueUs: (us) => us, end() {} };
    const logged: LoggedRequest = {
      sender,
      kind: kindOf(body, path),
      method: body.method,
      path,
      line: lineOf(body),
      answer: undefined,
    };
    const end = (result?: CallResult) => {
      if (logged.answer !== undefined) return;
      logged.answer = answerOf(result);
      if (result?.ok) logged.status = statusOf(result.body);
      logged.hasSucceeded = logged.status !== undefined && logged.status < 300;
      this.#watches.delete(logged);
      if (logged.hasSucceeded && logged.kind === 'routine' && isLeaderLease(path)) this.#noteLease(logged, nowUs);
      if (result) this.#remember(logged);
    };
    // Until its answer is there, the answer to an equal request says more.
    if (logged.kind === 'watch' || !this.#entries.has(keyOf(logged))) this.#remember(logged);
    if (logged.kind === 'watch') this.#watches.add(logged);
    if (this.faults.accessOf(logged, body.query) === 'read') this.lastReadUs = nowUs;
    const sent = { logged, dueUs: (us: number) => this.faults.dueUs(logged, us), end };
    if (!this.faults.mustFail(logged, body.query)) return sent;
    end({ ok: true, body: UNAVAILABLE });
    return { ...sent, refusal: UNAVAILABLE };
  }

  #noteLease({ method, path, sender }: LoggedRequest, nowUs: number): void {
    if (method !== 'GET') this.#leaseReadUs = undefined;
    else if (this.#leaseReadUs === undefined) this.#leaseReadUs = nowUs;
    else if (path.name !== '')
      this.leaseWait = { sender, lease: path.name, sinceUs: this.#leaseReadUs, untilUs: nowUs };
  }

  #remember(request: LoggedRequest): void {
    this.#entries.delete(keyOf(request));
    this.#entries.set(keyOf(request), request);
    const [oldest = ''] = this.#entries.keys();
    if (this.#entries.size > MAX_ENTRIES) this.#entries.delete(oldest);
  }
}

/** Whether the text stands in `METHOD path`, or in the request as JSON. */
export function requestContains(body: unknown, wanted: string): boolean {
  return `${isHttp(body) ? lineOf(body) : ''} ${JSON.stringify(body)}`.includes(wanted);
}

function isHttp(body: unknown): body is HttpRequest {
  return text(body, 'method') !== '' && text(body, 'path') !== '';
}

function keyOf({ line, sender }: LoggedRequest): string {
  return `${sender} ${line}`;
}

function kindOf({ method, query }: HttpRequest, { resource, watch }: ResourcePath): LoggedRequest['kind'] {
  if (watch || isOn(query, 'watch')) return 'watch';
  if (ROUTINE.includes(resource)) return 'routine';
  return method === 'GET' ? 'read' : 'write';
}

function lineOf({ body, method, path, query }: HttpRequest): string {
  const selectors = SELECTORS.flatMap((name) => (query?.[name] ? `${name}=${query[name]}` : []));
  const shown = isOn(query, 'watch') ? ['watch=true', ...selectors] : selectors;
  const name = text(body, 'metadata', 'name');
  const created = method === 'POST' && !path.includes(`/${name}/`) && name !== '' ? ` (${name})` : '';
  return cleanText(`${method} ${path}${shown.length > 0 ? '?' : ''}${shown.join('&')}${created}`);
}

function statusOf(response: unknown): number {
  return Number(at(response, 'status') ?? 200);
}

function answerOf(result: CallResult | undefined): string {
  if (!result?.ok) return result?.error ?? '';
  const status = statusOf(result.body);
  return status < 400 ? String(status) : cleanText(`${status} ${text(result.body, 'body', 'message')}`).trim();
}
