/**
 * The connections that count towards a server's limit on clients. A call that stays open holds them: a statement that waits holds one, and a
 * client's pool holds any number with one call, so that their cost does not grow with their number.
 */
import type { CallId, Io } from '../../../kernel/io.ts';
import { isRecord } from '../../../lib/is-record.ts';

export interface Holder {
  /** The server's numbers of the connections. */
  ids: readonly number[];
  readonly user: string;
  /** `localhost`, `10.244.1.5` */
  readonly from: string;
  readonly database: string;
  readonly sinceMs: number;
  /** The statement that it runs; '' for the idle connections of a pool. */
  readonly statement: string;
  /** An administrator has closed some of them, and the client does not know yet. */
  hasLost?: boolean;
}

/** A client at its prompt keeps no call open, so its server does not learn when it leaves. */
export const UNCOUNTED_PROMPT = 'not simulated: counting a client that waits at its prompt, in case one is still open';

export type Holders = Map<CallId, Holder>;

/** Asks for idle connections. The server streams how many the call holds, or replies with its refusal. */
export interface PoolRequest<Login = unknown> {
  readonly holds: number;
  /** A request in the server's protocol. */
  readonly login: Login;
}

export function isPoolRequest(body: unknown): body is PoolRequest {
  return isRecord(body) && typeof body['holds'] === 'number';
}

/** Whether a request is sent on a connection of its client's pool, and so needs no new one. */
export function isPooled(body: unknown): boolean {
  return isRecord(body) && body['isPooled'] === true;
}

/**
 * Forgets the clients that have gone, and closes idle connections. A server calls it before it counts, so that it needs no timer.
 * @param idleLimitMs  0: none
 */
export function dropEnded(io: Io, holders: Holders | undefined, idleLimitMs: number): void {
  for (const [call, { statement, sinceMs }] of holders ?? []) {
    if (statement === '' && idleLimitMs > 0 && io.wallMs() - sinceMs >= idleLimitMs) io.cancel(call, 'EOF');
    else if (io.isOpen(call)) continue;
    holders?.delete(call);
  }
}

export function heldCount(holders: Holders | undefined): number {
  let count = 0;
  for (const { ids } of holders?.values() ?? []) count += ids.length;
  return count;
}

/** One entry for each connection. */
export function connectionsOf(holders: Holders | undefined): (Omit<Holder, 'ids'> & { readonly id: number })[] {
  return [...(holders?.values() ?? [])].flatMap(({ ids, ...holder }) => ids.map((id) => ({ ...holder, id })));
}

export function idsFrom(first: number, count: number): readonly number[] {
  return Object.freeze(Array.from({ length: count }, (_, index) => first + index));
}

export function holdForPool(io: Io, holders: Holders, call: CallId, holder: Holder): void {
  holders.set(call, holder);
  io.push(call, holder.ids.length);
}

/** @returns how many it has closed. `tellLosses` tells their clients. */
export function closeConnections(
  holders: Holders | undefined,
  isMeant: (id: number, holder: Holder) => boolean,
): number {
  let closed = 0;
  for (const holder of holders?.values() ?? []) {
    const kept = holder.ids.filter((id) => !isMeant(id, holder));
    if (kept.length === holder.ids.length) continue;
    closed += holder.ids.length - kept.length;
    holder.ids = Object.freeze(kept);
    holder.hasLost = true;
  }
  return closed;
}

/** @param farewell  the reply to a call that has lost its last connection */
export function tellLosses(io: Io, holders: Holders | undefined, farewell: unknown): void {
  for (const [call, holder] of holders ?? []) {
    if (holder.hasLost !== true) continue;
    holder.hasLost = false;
    if (holder.ids.length > 0) io.push(call, holder.ids.length);
    else io.reply(call, farewell);
  }
}

/** The client's port of a connection, which only has to differ from that of the others. */
export function clientPortOf(id: number): number {
  return 32_768 + ((id * 2) % 28_000);
}
