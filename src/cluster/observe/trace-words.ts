/**
 * Describes the kernel's trace for the user: requests, stored objects, who reacted and how, and errors. Omits heartbeats, probes, leases
 * and reads by components, which repeat forever.
 */

import type { EtcdRequest, TxnRequest } from '../../k8s/api/protocols/etcd.ts';
import type { KernelState } from '../../kernel/state.ts';
import { type TraceRow as KernelRow, newestFirst, type Trace } from '../../kernel/trace.ts';
import { isRecord } from '../../lib/is-record.ts';

/** One message between two components. */
export interface TraceRow {
  readonly atUs: number;
  readonly from: string;
  readonly to: string;
  readonly what: string;
  readonly kind: 'call' | 'event' | 'fault' | 'input' | 'note' | 'state';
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
const frequentStates = /^(waiting|resting|checking|serving|idle|filtering|scoring|binding|running)$/;

/** Descriptions are cached, because rows never change and every frame reads thousands of them. */
const said = new WeakMap<KernelRow, TraceRow | null>();

/** @returns up to `count` rows worth showing, newest last. Consecutive equal rows become one, and so do equal errors wherever they are. */
export function traceRowsOf(world: Traced, count: number, lookBack = usualLookBack): TraceRow[] {
  const rows: TraceRow[] = [];
  const failures = new Map<string, { readonly index: number; readonly row: TraceRow; times: number }>();
  let looked = 0;
  let repeats = 1;
  for (const kernelRow of newestFirst(world.kernel.trace)) {
    if (rows.length > count || ++looked > lookBack) break;
    let row = said.get(kernelRow);
    if (row === undefined) {
      row = wordsFor(kernelRow, world.kernel.state) ?? null;
      said.set(kernelRow, row);
    }
    if (!row) continue;
    if (row.kind === 'fault') {
      const key = `${row.from}|${row.what}`;
      const known = failures.get(key);
      if (known === undefined) failures.set(key, { index: rows.length, row, times: 1 });
      else {
        known.times++;
        rows[known.index] = { ...known.row, what: `${row.what} ×${known.times}` };
        continue;
      }
    }
    const later = rows.at(-1);
    if (later && isSame(later, row, repeats)) {
      repeats++;
      rows[rows.length - 1] = { ...later, what: `${row.what} ×${repeats}` };
    } else {
      repeats = 1;
      rows.push(row);
    }
  }
  return rows.slice(0, count).reverse();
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
  const told = notes.map(noteWords).filter((note) => note !== '');
  if (told.length > 0) return alone('note', to, told.join('; '));
  switch (event.type) {
    case 'REQUEST': {
      const what = requestWords(event['body'], from);
      return what === '' ? undefined : { atUs: row.at, from, to, what, kind: from === 'you' ? 'input' : 'call' };
    }
    case 'STREAM': {
      const what = batchWords(event['item'], row.to);
      return what === '' ? undefined : { atUs: row.at, from, to, what, kind: 'event' };
    }
    case 'SPAWNED': {
      const who = String(event['process']);
      return isHelper(who) || after === '' ? undefined : alone('event', nameOf(who, state), 'starts');
    }
    case 'EXITED': {
      const who = String(event['process']);
      if (isHelper(who)) return undefined;
      const code = String(event['signal'] ?? event['exitCode'] ?? '');
      return alone(code === '0' ? 'event' : 'fault', nameOf(who, state), `ends (${code})`);
    }
    case 'REPLY': {
      if (event['ok'] === false) return alone('fault', to, String(event['error']));
      const what = to === 'you' ? answerWords(event['body']) : '';
      if (what !== '') return { atUs: row.at, from, to, what, kind: 'event' };
    }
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
  if (event.type === 'SPAWNED' || event.type === 'EXITED') return !isHelper(String(event['process']));
  if (before !== after || notes.some((note) => !renewal.test(note))) return true;
  switch (event.type) {
    case 'REQUEST': {
      const { method, path } = event['body'] as { readonly method?: string; readonly path?: string };
      if (cause === 0) return true;
      if (path === undefined) return runtimeWork.test(method ?? '');
      return method !== 'GET' && !(method === 'PUT' && path.includes('/leases/'));
    }
    case 'STREAM': {
      const { item } = event;
      const isOnNode = isKubelet(row.to);
      return Array.isArray(item) ? item.some((one) => isChange(one, isOnNode)) : isChange(item, isOnNode);
    }
    case 'REPLY': {
      const tag = event['tag'] as { readonly for?: string; readonly call?: EtcdRequest } | undefined;
      if (event['ok'] === false) return true;
      if (row.to.includes('/terminal')) return answerWords(event['body']) !== '';
      return tag?.for === 'request' && tag.call?.method === 'Txn' && !isOfLease(tag.call);
    }
    default:
      return false;
  }
}

const renewal = /^Revision \d+: put \/registry\/(master)?leases\//;

function isOfLease({ compare }: TxnRequest): boolean {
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
  const told = events.filter((event) => isChange(event, isOnNode));
  const first = told[0];
  if (!isRecord(first) || !isRecord(first['object'])) return '';
  const { kind, metadata } = first['object'];
  if (!isRecord(metadata) || kind === 'Lease' || kind === 'Event') return '';
  const more = told.length > 1 ? ` +${told.length - 1}` : '';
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
