/** The clients of redis that keep a connection: pools, and those that wait in BLPOP or BRPOP. @source redis src/networking.c, src/blocked.c */

import type { CallId, Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import {
  clientPortOf,
  closeConnections,
  connectionsOf,
  dropEnded,
  type Holder,
  type Holders,
  heldCount,
  holdForPool,
  idsFrom,
  UNCOUNTED_PROMPT,
} from '../shared/databases/held-connections.ts';
import type { Connection } from './connection.ts';
import type { RedisReply, RedisStore } from './store.ts';

export interface RedisClients {
  readonly holders: Holders;
  /** The lists for which a blocked client waits. */
  readonly waiting: Map<CallId, readonly string[]>;
  nextId: number;
  rejected: number;
  /** The clients that have opened a prompt. Absent until the first one. */
  prompts?: Set<string>;
}

export const newClients = (): RedisClients => ({ holders: new Map(), waiting: new Map(), nextId: 3, rejected: 0 });

export const TOO_MANY: RedisReply = { k: 'error', text: 'ERR max number of clients reached' };

/** Replicas count too. */
export function freeConnections({ settings, replication }: RedisStore, { holders }: RedisClients, io: Io): number {
  dropEnded(io, holders, Number(settings.get('timeout')) * 1_000);
  return Number(settings.get('maxclients')) - heldCount(holders) - replication.followers.size;
}

/** A client, and its address. */
export interface Caller extends Connection {
  readonly from: string;
}

/** Gives a notice if other clients at a prompt belong in the answer to this command, or might have left no connection for it. */
export function tellOfPrompts(
  store: RedisStore,
  clients: RedisClients,
  io: Io,
  { prompt }: Caller,
  command: readonly string[],
): void {
  if (prompt !== undefined) clients.prompts = (clients.prompts ?? new Set<string>()).add(prompt);
  const others = (clients.prompts?.size ?? 0) - (prompt === undefined ? 0 : 1);
  if (others === 0) return;
  const isListing = /^(client (list|kill .*)|info( clients| all| everything| default)?)$/i.test(command.join(' '));
  if (isListing || others >= freeConnections(store, clients, io)) io.meetLimit(UNCOUNTED_PROMPT);
}

function holderOf(
  clients: RedisClients,
  io: Io,
  { from, user = 'default', database = 0 }: Caller,
  count: number,
  statement: string,
): Holder {
  const ids = idsFrom(clients.nextId, count);
  clients.nextId += count;
  return { ids, user, from, database: String(database), sinceMs: io.wallMs(), statement };
}

export function openPool(clients: RedisClients, io: Io, call: CallId, caller: Caller, count: number): void {
  holdForPool(io, clients.holders, call, holderOf(clients, io, caller, count, ''));
}

export const isBlocking = ([name = '']: readonly string[]) => /^b[lr]pop$/i.test(name);

/** Lets the client of `BLPOP key… seconds` wait. */
export function block(clients: RedisClients, io: Io, call: CallId, caller: Caller, command: readonly string[]): void {
  clients.holders.set(call, holderOf(clients, io, caller, 1, command[0]?.toLowerCase() ?? ''));
  clients.waiting.set(call, command);
  const waitUs = Math.ceil(Number(command.at(-1)) * SECOND);
  if (waitUs > 0) io.setTimer(`block ${call}`, waitUs, { type: 'UNBLOCK', waiter: call });
}

/** Runs the commands of the blocked clients again, the oldest first. */
export function serveBlocked(
  { waiting, holders }: RedisClients,
  io: Io,
  run: (database: number, command: readonly string[]) => RedisReply,
): void {
  for (const [call, command] of waiting) {
    const reply = io.isOpen(call) ? run(Number(holders.get(call)?.database ?? 0), command) : undefined;
    if (reply?.k === 'text') continue;
    if (reply !== undefined) io.reply(call, reply);
    waiting.delete(call);
  }
}

export function clientsInfo({ settings }: RedisStore, { holders, rejected }: RedisClients): readonly string[] {
  const blocked = [...holders.values()].filter(({ statement }) => statement !== '').length;
  return [
    `# Clients\nconnected_clients:${heldCount(holders) + 1}\nmaxclients:${settings.get('maxclients')}\nblocked_clients:${blocked}\n`,
    `# Stats\nrejected_connections:${rejected}\n`,
  ];
}

/** `CLIENT LIST`, and `CLIENT KILL` with ID, ADDR or TYPE. */
export function clientCommand(
  clients: RedisClients,
  io: Io,
  { from, user = 'default', database = 0 }: Caller,
  words: readonly string[],
): RedisReply {
  const [action = '', filter = '', value = '', ...more] = words.map((word) => word.toLowerCase());
  if (action === 'list' && filter === '') {
    const own = { id: clients.nextId++, from, user, database, sinceMs: io.wallMs(), statement: 'client|list' };
    const lines = [...connectionsOf(clients.holders), own].map(({ id, from, user, database, sinceMs, statement }) => {
      const age = Math.floor((io.wallMs() - sinceMs) / 1_000);
      const flags = isBlocking([statement]) ? 'b' : 'N';
      return `id=${id} addr=${from}:${clientPortOf(id)} name= age=${age} idle=${age} flags=${flags} db=${database} cmd=${statement || 'ping'} user=${user}`;
    });
    return { k: 'text', text: lines.join('\n') };
  }
  if (action !== 'kill' || !/^(id|addr|type)$/.test(filter) || value === '' || more.length > 0)
    return { k: 'error', text: `ERR not simulated: the command client ${words.join(' ').toLowerCase()}`.trim() };
  const isMeant = (id: number, holder: Holder) =>
    value === (filter === 'id' ? String(id) : filter === 'addr' ? `${holder.from}:${clientPortOf(id)}` : 'normal');
  return { k: 'number', number: closeConnections(clients.holders, isMeant) };
}
