/** What a connection to redis remembers. Here each command is a request of its own, so the client sends this with it. */
import type { RedisReply } from './store.ts';
import { type Login, loginIn } from './users.ts';

export interface Connection extends Login {
  readonly database?: number | undefined;
  /** The process of a client at its prompt. */
  readonly prompt?: string | undefined;
}

/** `AUTH` and `SELECT` change the connection if they succeed. */
export function afterCommand(
  connection: Connection,
  [name = '', ...words]: readonly string[],
  reply: RedisReply,
): Connection {
  if (reply.k === 'error') return connection;
  if (/^select$/i.test(name)) return { ...connection, database: Number(words[0]) };
  return /^auth$/i.test(name) ? { ...connection, ...loginIn(words) } : connection;
}
