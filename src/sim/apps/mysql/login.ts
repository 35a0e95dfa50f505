/** Authentication of MySQL users. */

import { replicaLimit } from '../bitnami/bitnami.ts';
import type { DatabaseReply, DatabaseRequest } from '../shared/databases/protocol.ts';
import { type DatabaseServer, isAtOwnLimit, ownLimitOf, refuse } from '../shared/databases/server.ts';
import type { ServerRun } from '../shared/server.ts';
import type { Store } from '../sql/store.ts';
import { isLike } from '../sql/values.ts';

/** @returns the most specific matching account (`root@localhost` before `root@%`) if the password is correct */
export function authenticate(
  { users }: Store,
  { user, password = '' }: DatabaseRequest,
  from: string,
): string | undefined {
  const fitting = [...users]
    .filter(([, account]) => account.name === user && isLike(from, account.host))
    .sort(([, a], [, b]) => Number(a.host.includes('%')) - Number(b.host.includes('%')));
  const [found] = fitting;
  return found !== undefined && found[1].password === password ? found[0] : undefined;
}

/** @returns why a client with the right password is refused. Unless a client turns TLS off, it counts as encrypted. */
export function loginRefusal(
  run: ServerRun<DatabaseServer>,
  request: DatabaseRequest,
  account: string,
): DatabaseReply | undefined {
  const { facts, store } = run.state;
  const { tlsMode = '', isLocal, user: name } = request;
  const user = store.users.get(account);
  const isPlain = tlsMode === 'disabled' && !isLocal;
  if (isPlain && /^(on|1|true)$/i.test(facts.settings.get('require_secure_transport') ?? ''))
    return refuse(
      3159,
      'HY000',
      'Connections using insecure transport are prohibited while --require_secure_transport=ON.',
    );
  if (user !== undefined && isAtOwnLimit(run.state, request, user))
    return refuse(
      1226,
      '42000',
      `User '${name}' has exceeded the 'max_user_connections' resource (current value: ${ownLimitOf(run.state, user)})`,
    );
  const needsTls = tlsMode.startsWith('verify') || (isPlain && user?.attributes.includes('SSL'));
  const limit = needsTls
    ? `not simulated: TLS, with --ssl-mode=${tlsMode.toUpperCase()}`
    : replicaLimit(run, request.statements);
  return limit === undefined ? undefined : refuse(1235, '42000', limit);
}
