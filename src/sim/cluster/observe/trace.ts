/**
 * Describes the kernel's trace for the user: requests, stored objects, who reacted and how, and errors. Omits heartbeats, probes, leases
 * and reads by components, which repeat forever.
 */

import type { TxnRequest } from '../../k8s/api/protocols/etcd.ts';
import type { EtcdTag } from '../../k8s/apiserver/store/etcd-connection.ts';
import type { EventOf, InternalEvent } from '../../kernel/events.ts';
import { hasTag, isEvent } from '../../kernel/events.ts';
import type { Note } from '../../kernel/note.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { KernelState } from '../../kernel/state.ts';
import { completeSince, isAfter, type TraceRow as KernelRow, newestFirst, type Trace } from '../../kernel/trace.ts';
import { isRecord } from '../../lib/is-record.ts';
import type { Language } from '../../lib/language.ts';
import { noteText } from './note-words.ts';

/** One message between two components. */
export interface TraceRow {
  readonly atUs: number;
  readonly from: string;
  readonly to: string;
  /** In English. `messageOf` gives it in either language. */
  readonly what: string;
  readonly kind: 'call' | 'event' | 'fault' | 'input' | 'note' | 'state';
  /** The notes of which `what` was made, if any. */
  readonly notes?: readonly Note[];
  /** Set if the row stands for several equal ones. */
  readonly times?: number;
}

export function messageOf({ notes, times, what }: TraceRow, language: Language): string {
  return notes ? `${joined(notes, language)}${times === undefined ? '' : ` ×${times}`}` : what;
}

/** The part of a world that is needed here. */
export interface Traced {
  readonly kernel: { readonly trace: Trace; readonly state: KernelState };
}

/** How many rows to search for ones worth showing: an idle cluster produces mostly heartbeats. */
const usualLookBack = 4_000;

const parts = new Set([
  'containerd',
  'etcd',
  'haproxy',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-proxy',
  'kube-scheduler',
  'kubelet',
  'systemd',
  'kubeadm',
]);

/** Requests from the kubelet to the container runtime that change something. */
const runtimeWork = /^(Run|Create|Start|Stop|Remove|Pull)/;

/** Transitions between these states happen constantly and are not shown. */
const frequentStates =
  /^(waiting|resting|checking|serving|idle|filtering|scoring|binding|running|throttled|syncingRules)$/;

/** Descriptions are cached, because rows never change and every frame reads thousands of them. */
const descriptions = new WeakMap<KernelRow, TraceRow | null>();

/** @returns up to `count` rows worth showing, newest last. Consecutive equal rows become one, and so do equal errors wherever they are. */
export function traceRowsOf(world: Traced, count: number, lookBack = usualLookBack): TraceRow[] {
  const rows: TraceRow[] = [];
  const failures = new Map<string, { readonly index: number; readonly row: TraceRow; times: number }>();
  let looked = 0;
  let repeats = 1;
  for (const kernelRow of newestFirst(world.kernel.trace)) {
    if (rows.length > count || ++looked > lookBack) break;
    let row = descriptions.get(kernelRow);
    if (row === undefined) {
      row = wordsFor(kernelRow, world.kernel.state) ?? null;
      descriptions.set(kernelRow, row);
    }
    if (!row) continue;
    if (row.kind === 'fault') {
      const key = `${row.from}|${row.what}`;
      const known = failures.get(key);
      if (known === undefined) failures.set(key, { index: rows.length, row, times: 1 });
      else {
        known.times++;
        rows[known.index] = repeated(known.row, row.what, known.times);
        continue;
      }
    }
    const later = rows.at(-1);
    if (later && isSame(later, row, repeats)) {
      repeats++;
      rows[rows.length - 1] = repeated(later, row.what, repeats);
    } else {
      repeats = 1;
      rows.push(row);
    }
  }
  return rows.slice(0, count).reverse();
}

function repeated(row: TraceRow, what: string, times: number): TraceRow {
  return { ...row, what: `${what} ×${times}`, times };
}

function joined(notes: readonly Note[], language: Language): string {
  return notes.map((note) => noteText(note, language)).join('; ');
}

/** @returns undefined for rows not worth showing */
export function wordsFor({ row, before, after, notes }: KernelRow, state: KernelState): TraceRow | undefined {
  const { event } = row;
  const from = nameOf(row.from, state);
  const to = nameOf(row.to, state);
  const alone = (kind: TraceRow['kind'], who: string, what: string): TraceRow => ({
    atUs: row.at,
    from: who,
    to: '',
    what,
    kind,
  });
  const noted = (kind: TraceRow['kind'], who: string, notes: readonly Note[]): TraceRow => ({
    ...alone(kind, who, joined(notes, 'en')),
    notes,
  });
  const shown = notes.map((note) => (typeof note === 'string' ? noteWords(note) : note)).filter((note) => note !== '');
  if (shown.length > 0) return noted('note', to, shown);
  if (isEvent(event, 'REQUEST')) {
    const what = requestWords(event.body, from);
    return what === '' ? undefined : { atUs: row.at, from, to, what, kind: from === 'you' ? 'input' : 'call' };
  }
  if (isEvent(event, 'STREAM')) {
    const what = batchWords(event.item, row.to);
    return what === '' ? undefined : { atUs: row.at, from, to, what, kind: 'event' };
  }
  if (isSpawned(event))
    return isHelper(event.process) || after === ''
      ? undefined
      : noted('event', nameOf(event.process, state), [{ kind: 'processStarted' }]);
  if (isEvent(event, 'EXITED')) {
    if (isHelper(event.process)) return undefined;
    const code = String(event.signal ?? event.exitCode);
    return noted(code === '0' ? 'event' : 'fault', nameOf(event.process, state), [{ kind: 'processEnded', how: code }]);
  }
  if (isEvent(event, 'REPLY')) {
    if (!event.ok) return alone('fault', to, event.error);
    const what = to === 'you' ? answerWords(event.body) : '';
    if (what !== '') return { atUs: row.at, from, to, what, kind: 'event' };
  }
  const isNews =
    !isHelper(row.to) &&
    before !== after &&
    before !== '' &&
    !(frequentStates.test(before) && frequentStates.test(after));
  return isNews ? alone('state', to, `${before} → ${after}`) : undefined;
}

/**
 * True for rows the trace keeps longer: those that may have a description (decided without creating it), and the revision of each write.
 * Lease renewals are excluded, because they would displace everything else.
 */
export function isWorthKeeping({ row, before, after, notes }: KernelRow): boolean {
  const { event, cause } = row;
  if (before === after && notes.length === 0 && !TELLING_EVENTS.has(event.type)) return false;
  if (isSpawned(event) || isEvent(event, 'EXITED')) return !isHelper(event.process);
  if (before !== after || notes.some((note) => typeof note !== 'string' || !renewal.test(note))) return true;
  if (isEvent(event, 'REQUEST')) return cause === 0 || isWrite(event.body);
  if (isEvent(event, 'STREAM')) {
    const { item } = event;
    const isOnNode = isKubelet(row.to);
    return Array.isArray(item) ? item.some((one) => isChange(one, isOnNode)) : isChange(item, isOnNode);
  }
  if (!isEvent(event, 'REPLY')) return false;
  if (!event.ok) return true;
  if (row.to.includes('/terminal')) return answerWords(event.body) !== '';
  if (!hasTag<EtcdTag>(event, 'tries')) return false;
  const call = event.tag.kind === 'request' ? event.tag.call : undefined;
  return call?.method === 'Txn' && !writesLease(call);
}

/** The only events that can be worth keeping without a note or a change of state. */
const TELLING_EVENTS: ReadonlySet<string> = new Set(['SPAWNED', 'EXITED', 'REQUEST', 'STREAM', 'REPLY']);

/** Whether a request to an API server or a container runtime changes something other than a lease. */
function isWrite(request: unknown): boolean {
  if (!isRecord(request)) return false;
  const { method, path } = request;
  if (typeof path !== 'string') return typeof method === 'string' && runtimeWork.test(method);
  return method !== 'GET' && !(method === 'PUT' && path.includes('/leases/'));
}

function isSpawned(event: KernelEvent): event is EventOf<InternalEvent, 'SPAWNED'> {
  return event.type === 'SPAWNED';
}

const renewal = /^Revision \d+: put \/registry\/(master)?leases\//;

function writesLease({ compare }: TxnRequest): boolean {
  return compare[0]?.key.startsWith('/registry/leases/') === true;
}

/** `kubelet@node-1`; for a container, the name of its pod. */
export function nameOf(processId: string, state: KernelState): string {
  if (processId === '') return '';
  const slash = processId.indexOf('/');
  const host = processId.slice(0, slash);
  const process = state.processes.get(processId);
  if (process?.program === 'external' || processId.includes('/terminal')) return 'you';
  const name = processId.slice(slash + 1);
  const program = process?.program ?? name;
  if (parts.has(program)) return `${program}@${host}`;
  const [namespace = '', pod = '', container] = name.split('/');
  if (container === undefined) return `${name}@${host}`;
  return `${namespace === 'default' ? '' : `${namespace}/`}${pod}@${host}`;
}

/** True for shims and short-lived commands such as probes, whose parent process reports the result. */
function isHelper(processId: string): boolean {
  return /\/(shim-|exec-|(ip6?tables|conntrack|ipset|nft)[^/]*$)/.test(processId);
}

/** Describes a write to etcd by key and revision; omits events and leases, of which there are too many. */
function noteWords(note: string): string {
  const stored = /^Revision (\d+): (put|delete) \/registry\/(.+)$/.exec(note);
  if (!stored) return note;
  const [, revision, verb, key = ''] = stored;
  if (/^(events|leases|masterleases)\//.test(key)) return '';
  return `${verb} ${key} (revision ${revision})`;
}

function requestWords(body: unknown, from: string): string {
  if (!isRecord(body)) return '';
  const { method, path } = body;
  if (typeof method !== 'string') return '';
  if (typeof path !== 'string') return runtimeWork.test(method) ? method : '';
  if (!/^\/api(s)?\//.test(path)) return from === 'you' ? `${method} ${path}` : '';
  if (/\/(leases|events)(\/|$)/.test(path) || /authentication|authorization\.k8s\.io/.test(path)) return '';
  if (method === 'GET' && from !== 'you') return '';
  const query = isRecord(body['query']) ? body['query'] : {};
  return `${query['watch'] === undefined ? method : 'WATCH'} ${shortPath(path)}`;
}

/** The reply of an API server to the user about one object: `201 Deployment default/web`. */
function answerWords(body: unknown): string {
  const { status, body: object } = isRecord(body) ? body : {};
  if (typeof status !== 'number' || !isRecord(object)) return '';
  const { kind, metadata, message } = object;
  if (status >= 400) return `${status === 404 ? '' : 'refused: '}${status} ${String(message ?? '')}`.trimEnd();
  if (!isRecord(metadata) || typeof metadata['name'] !== 'string') return '';
  return `${status} ${String(kind)} ${objectName(metadata)}`;
}

/** `/apis/apps/v1/namespaces/default/deployments/web/scale` → `deployments default/web scale`. */
function shortPath(path: string): string {
  const rest = path.replace(/^\/api\/v1\/?/, '').replace(/^\/apis\/[^/]+\/[^/]+\/?/, '');
  const [first = '', namespace = '', kind, name, ...sub] = rest.split('/');
  // Paths of namespaces and cluster-scoped objects are short enough.
  if (first !== 'namespaces' || kind === undefined || /^(status|finalize)$/.test(kind))
    return rest === '' ? path : rest;
  return [kind, name === undefined ? namespace : `${namespace}/${name}`, ...sub].join(' ');
}

/** A batch of watch events: `ADDED Pod default/web-x +2`. MODIFIED events are shown only for kubelets. */
function batchWords(item: unknown, to: string): string {
  const events: readonly unknown[] = Array.isArray(item) ? item : [item];
  const isOnNode = isKubelet(to);
  const changes = events.filter((event) => isChange(event, isOnNode));
  const first = changes[0];
  if (!isRecord(first) || !isRecord(first['object'])) return '';
  const { kind, metadata } = first['object'];
  if (!isRecord(metadata) || kind === 'Lease' || kind === 'Event') return '';
  const more = changes.length > 1 ? ` +${changes.length - 1}` : '';
  return `${String(first['type'])} ${String(kind ?? '')} ${objectName(metadata)}${more}`;
}

function objectName({ namespace, name }: Record<string, unknown>): string {
  return typeof namespace === 'string' ? `${namespace}/${String(name)}` : String(name);
}

function isKubelet(processId: string): boolean {
  return processId.endsWith('/kubelet');
}

function isChange(event: unknown, isOnNode: boolean): boolean {
  if (!isRecord(event)) return false;
  const { type } = event;
  return type === 'ADDED' || type === 'DELETED' || (isOnNode && type === 'MODIFIED');
}

function isSame(later: TraceRow, row: TraceRow, repeats: number): boolean {
  const what = repeats === 1 ? later.what : later.what.slice(0, later.what.lastIndexOf(' ×'));
  return later.from === row.from && later.to === row.to && what === row.what && later.kind === row.kind;
}

/** Reads a trace incrementally. Rows without information drop out of the trace early. */
export interface TraceReader {
  /** The rows since the last call, oldest first; at most the newest `limit`. */
  read(trace: Trace, limit?: number): KernelRow[];
  /** Skips to the newest row, when the earlier ones have been read or belong to another timeline. */
  skip(trace: Trace): void;
}

export function createTraceReader(): TraceReader {
  let last: KernelRow | undefined;
  return {
    read(trace, limit = Number.POSITIVE_INFINITY) {
      const fresh: KernelRow[] = [];
      for (const row of newestFirst(trace)) {
        if (!isAfter(row, last) || fresh.length >= limit) break;
        fresh.push(row);
      }
      last = fresh[0] ?? last;
      return fresh.reverse();
    },
    skip(trace) {
      last = trace.rows.at(-1);
    },
  };
}

/** The rows at or after a time, newest first. */
export function* rowsSince(trace: Trace, sinceUs: number): Generator<KernelRow> {
  for (const traced of newestFirst(trace)) {
    if (traced.row.at < sinceUs) return;
    yield traced;
  }
}

/** Whether a server has answered since that time, and only with 5xx. False if the trace is no longer complete that far back. */
export function hasOnlyFailed(trace: Trace, server: string | undefined, sinceUs: number): boolean {
  if (completeSince(trace) > sinceUs) return false;
  let hasFailed = false;
  for (const { row } of rowsSince(trace, sinceUs)) {
    const { from, event } = row;
    const status = from === server && isEvent(event, 'REPLY') && isRecord(event.body) && event.body['status'];
    if (typeof status !== 'number') continue;
    if (status < 500) return false;
    hasFailed = true;
  }
  return hasFailed;
}
