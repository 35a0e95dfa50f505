/** What an administrator sees of a server's clients, and how one is disconnected. */

import { clientPortOf, closeConnections, connectionsOf } from '../shared/databases/held-connections.ts';
import { isSuperuser } from './access.ts';
import { mysqlError, postgresError } from './errors.ts';
import type { Value } from './parse/syntax.ts';
import type { Session } from './session.ts';

/** The held connections and that of this session, by their numbers. */
export function clientsOf(session: Session) {
  const { facts, id, user, from, database, nowMs, statement = '' } = session;
  session.hasListedClients = true;
  const own = { id, user, from, database, sinceMs: nowMs, statement };
  return [...connectionsOf(facts.holders), own].sort((a, b) => a.id - b.id);
}

/** The rows of MySQL's PROCESSLIST. Only an administrator sees those of other users. */
export function processList(session: Session): readonly (readonly Value[])[] {
  return clientsOf(session)
    .filter(({ user }) => user === session.user || isSuperuser(session))
    .map(({ id, user, from, database, sinceMs, statement }) => [
      id,
      user,
      from === 'localhost' ? from : `${from}:${clientPortOf(id)}`,
      database || null,
      statement === '' ? 'Sleep' : 'Query',
      Math.floor((session.nowMs - sinceMs) / 1_000),
      statement === '' ? '' : id === session.id ? 'init' : 'User sleep',
      statement || null,
    ]);
}

/** @returns false if no other connection has this number */
export function disconnect(session: Session, id: number): boolean {
  const { holders, dialect } = session.facts;
  const owner = [...(holders?.values() ?? [])].find(({ ids }) => ids.includes(id));
  if (owner !== undefined && owner.user !== session.user && !isSuperuser(session))
    throw dialect === 'mysql'
      ? mysqlError(1095, 'HY000', `You are not owner of thread ${id}`)
      : postgresError('permission denied to terminate process');
  return closeConnections(holders, (each) => each === id) > 0;
}
