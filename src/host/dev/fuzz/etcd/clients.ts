/** Clients that read and write a few keys, one request at a time each, and record the results. */

import {
  type EtcdKeyValue,
  type EtcdRequest,
  type EtcdResponses,
  type EtcdResult,
  etcdErrors,
} from '../../../../sim/k8s/api/protocols/etcd.ts';
import { isOwnEvent, type ReplyEvent } from '../../../../sim/kernel/events.ts';
import type { KernelEvent } from '../../../../sim/kernel/queue.ts';
import { nextInt, type RandomStream } from '../../../../sim/kernel/random.ts';
import { isLinearizable, type Operation } from './linearizability.ts';
import { CLIENT, ipOf, type Members, positionOf, raftOf } from './members.ts';

const KEYS = ['a', 'b', 'c'] as const;

interface OpenRequest {
  readonly operation: Operation;
  readonly key: string;
  /** The reply must reflect at least this revision, which was returned before the request. */
  readonly floor: number;
}

/** A read of an old revision. */
interface HistoricalRead {
  readonly client: number;
  readonly key: string;
  readonly revision: number;
  /** Revision up to which the store was certainly compacted when the request was sent. */
  readonly compacted: number;
}

export interface Clients {
  readonly members: Members;
  readonly random: RandomStream;
  readonly byKey: Map<string, Operation[]>;
  /** By call. A request of `askOnce` has no client. */
  readonly open: Map<number, { readonly client: number | undefined; readonly asked: OpenRequest }>;
  readonly past: Map<number, HistoricalRead>;
  order: number;
  nextValue: number;
  /** The newest revision returned to any client. */
  known: number;
  resting: boolean;
}

type AskEvent = { readonly type: 'ASK'; readonly client: number };

const TIMEOUT_MS = 3_000;

export function createClients(members: Members, random: RandomStream, count: number): Clients {
  const byKey = new Map(KEYS.map((key): [string, Operation[]] => [key, []]));
  const clients = {
    members,
    random,
    byKey,
    open: new Map(),
    past: new Map(),
    order: 0,
    nextValue: 1,
    known: 0,
    resting: false,
  };
  for (let client = 0; client < count; client++) later(clients, client);
  return clients;
}

/** Sends a request to a member from the clients' machine. @returns the call */
export function askMember(
  { kernel, ...members }: Members,
  host: string,
  body: EtcdRequest,
  timeoutMs = TIMEOUT_MS,
): number {
  let call = 0;
  kernel.as(kernel.state.processes.get(`${CLIENT}/${CLIENT}`)!, (io) => {
    call = io.request(`${ipOf({ kernel, ...members }, host)}:2379`, body, { timeoutMs });
  });
  return call;
}

function later({ members, random }: Clients, client: number): void {
  const pause = nextInt(random, 1_000, 300_000);
  members.kernel.enqueue(pause, `${CLIENT}/${CLIENT}`, { type: 'ASK', client } satisfies AskEvent);
}

/** @returns true if the event belonged to these clients */
export function handleClientEvent(clients: Clients, event: KernelEvent): boolean {
  if (isOwnEvent<AskEvent>(event, 'ASK')) {
    if (!clients.resting) ask(clients, event.client);
    return true;
  }
  if (!isOwnEvent<ReplyEvent<undefined, EtcdResult>>(event, 'REPLY')) return false;
  const past = clients.past.get(event.call);
  if (past !== undefined) {
    clients.past.delete(event.call);
    // Only Range requests read the past.
    if (event.ok) checkOldRevision(clients.members, past, event.body as EtcdResult<'Range'>);
    later(clients, past.client);
    return true;
  }
  const open = clients.open.get(event.call);
  if (open === undefined) return false;
  clients.open.delete(event.call);
  if (event.ok) answered(clients, open.asked, event.body);
  else if (isRefused(event.error)) forget(clients, open.asked);
  if (open.client !== undefined) later(clients, open.client);
  return true;
}

function ask(clients: Clients, client: number): void {
  const { random, members } = clients;
  const key = KEYS[nextInt(random, 0, KEYS.length)]!;
  const host = members.hosts[nextInt(random, 0, members.hosts.length)]!;
  if (nextInt(random, 0, 8) === 0) {
    const { revision: newest, compactRevision: compacted } = members;
    const revision = nextInt(random, Math.max(1, compacted - 5), newest + 1);
    clients.past.set(askMember(members, host, { method: 'Range', key, revision }), {
      client,
      key,
      revision,
      compacted,
    });
    return;
  }
  const kind = (['get', 'get', 'put', 'put', 'delete', 'swap', 'swap'] as const)[nextInt(random, 0, 7)]!;
  send(clients, client, host, kind, key);
}

/** Sends one more request to a chosen member. Its reply is checked like all others. */
export function askOnce(clients: Clients, host: string, kind: Operation['kind']): void {
  send(clients, undefined, host, kind, KEYS[0]);
}

function send(clients: Clients, client: number | undefined, host: string, kind: Operation['kind'], key: string): void {
  const { random, members, byKey } = clients;
  const raft = raftOf(members, host);
  if (kind === 'get' && raft?.role === 'leader' && raft.term < members.checker.raft.committedInTerm)
    members.reached.add('read sent to a deposed leader');
  // Guesses the current value, so that about half of the swaps succeed.
  const expected = Math.max(1, clients.nextValue - nextInt(random, 1, 4));
  const value = clients.nextValue++;
  const operation: Operation = {
    kind,
    value,
    expected,
    asked: clients.order++,
    answered: Number.POSITIVE_INFINITY,
    observed: undefined,
  };
  byKey.get(key)!.push(operation);
  const call = askMember(members, host, requestFor(operation, key));
  clients.open.set(call, { client, asked: { operation, key, floor: clients.known } });
}

function requestFor({ kind, value, expected }: Operation, key: string): EtcdRequest {
  const put = { method: 'Put', key, value: String(value), prevKv: true } as const;
  const range = { method: 'Range', key } as const;
  switch (kind) {
    case 'get':
      return range;
    case 'put':
      return put;
    case 'delete':
      return { method: 'DeleteRange', key };
    case 'swap': {
      const compare = { key, target: 'VALUE', result: 'EQUAL', operand: String(expected) } as const;
      return { method: 'Txn', compare: [compare], success: [put], failure: [range] };
    }
  }
}

/** True if the request certainly had no effect because the connection failed; after any other error the result is unknown. */
function isRefused(error: string): boolean {
  return error.includes('connection refused') || error.includes('no route to host');
}

const notDone: ReadonlySet<string> = new Set([etcdErrors.learnerUnsupported.message, etcdErrors.noSpace.message]);

function answered(clients: Clients, asked: OpenRequest, result: EtcdResult): void {
  const { operation } = asked;
  if (!result.ok) {
    if (notDone.has(result.error.message) || operation.kind === 'get') forget(clients, asked);
    return;
  }
  const { members } = clients;
  const { revision } = result.body.header;
  operation.answered = clients.order++;
  operation.observed = seenIn(operation, result.body);
  if (members.hasLost) return;
  // E1 across all keys: revisions never go backwards for any client.
  if (revision < asked.floor)
    members.broken.push(
      `E1: ${operation.kind} ${asked.key} returned revision ${revision}, although a client had already seen ${asked.floor}`,
    );
  clients.known = Math.max(clients.known, revision);
  const isWritten =
    operation.kind === 'put' || (operation.kind === 'swap' && operation.observed === operation.expected);
  const change = members.history[positionOf(members, revision)];
  const isThere =
    change?.modRevision === revision && change.key === asked.key && change.value === String(operation.value);
  // E2, checked immediately: an acknowledged write is committed.
  if (isWritten && !isThere)
    members.broken.push(`E2: ${operation.kind} ${asked.key} ${operation.value} is not in revision ${revision}`);
}

function seenIn({ kind }: Operation, body: EtcdResponses[keyof EtcdResponses]): number | undefined {
  const numberIn = (kv: EtcdKeyValue | undefined) => Number(kv?.value ?? 0);
  if (kind === 'get') return numberIn((body as EtcdResponses['Range']).kvs[0]);
  if (kind === 'delete') return (body as EtcdResponses['DeleteRange']).deleted;
  if (kind === 'put') return undefined;
  const first = (body as EtcdResponses['Txn']).responses[0];
  return first?.method === 'Put'
    ? numberIn(first.prevKv)
    : first?.method === 'Range'
      ? numberIn(first.kvs[0])
      : undefined;
}

/** Removes an operation that had no effect. */
function forget({ byKey }: Clients, { key, operation }: OpenRequest): void {
  const operations = byKey.get(key)!;
  operations.splice(operations.indexOf(operation), 1);
}

/** E4: old revisions never change, and compacted ones cannot be read. */
function checkOldRevision(
  members: Members,
  { key, revision, compacted }: HistoricalRead,
  result: EtcdResult<'Range'>,
): void {
  const { history, broken, compactRevision, hasLost } = members;
  if (hasLost) return;
  if (!result.ok) {
    if (result.error.message === etcdErrors.compacted.message && revision >= compactRevision)
      broken.push(`E4: revision ${revision} is rejected as compacted, but the compaction ends at ${compactRevision}`);
    return;
  }
  if (revision < compacted)
    broken.push(`E4: revision ${revision} is readable, although the store is compacted up to ${compacted}`);
  const was = history.slice(0, positionOf(members, revision + 1)).findLast((change) => change.key === key);
  const expected = was === undefined || was.version === 0 ? undefined : was.modRevision;
  const shown = result.body.kvs[0]?.modRevision;
  if (shown !== expected)
    broken.push(`E4: ${key} has mod revision ${shown} in revision ${revision}, expected ${expected}`);
}

/** E1: the operations on each key are linearizable. */
export function checkHistories({ byKey, members }: Clients): void {
  if (members.hasLost) return;
  for (const [key, operations] of byKey)
    if (!isLinearizable(operations)) members.broken.push(`E1: the operations on ${key} are not linearizable`);
}
