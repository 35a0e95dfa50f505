/** Decides whether PostgreSQL lets a client in. @source postgres src/backend/libpq/hba.c, src/backend/utils/init/postinit.c */
import { replicaLimit } from '../bitnami/bitnami.ts';
import { isInRange } from '../shared/address-range.ts';
import type { DatabaseRequest } from '../shared/databases/protocol.ts';
import { connectionsBeside, type DatabaseServer, isAtOwnLimit } from '../shared/databases/server.ts';
import type { ServerRun } from '../shared/server.ts';
import { limitsOf } from './config.ts';

type PostgresRun = ServerRun<DatabaseServer>;

/** The client reports these itself, so the server logs nothing. */
const NO_PASSWORD = 'fe_sendauth: no password supplied';
const NO_TLS = 'server does not support SSL, but SSL was required';

export const isFromClient = (refusal: string) =>
  refusal === NO_PASSWORD || refusal === NO_TLS || refusal.startsWith('not simulated');

/** The last connections are reserved for superusers. */
export function limitFor(state: DatabaseServer, user: string): number {
  const { most, reserved } = limitsOf(state);
  return state.store.users.get(`${user}@%`)?.attributes.includes('SUPERUSER') === true ? most : most - reserved;
}

export function refusalOf(run: PostgresRun, request: DatabaseRequest, fromIp: string): string | undefined {
  const { io, state, me } = run;
  const { user, password, database, isLocal, tlsMode = 'prefer' } = request;
  const hasTls = !isLocal && tlsMode !== 'disable' && /^(on|true|yes|1)$/i.test(state.facts.settings.get('ssl') ?? '');
  if (!isLocal && /^(require|verify)/.test(tlsMode) && !hasTls) return NO_TLS;
  if (hasTls && tlsMode.startsWith('verify')) return `not simulated: sslmode=${tlsMode}`;
  const known = state.store.users.get(`${user}@%`);
  const { most, idleMs } = limitsOf(state);
  const others = connectionsBeside(state, io, request, idleMs);
  if (others >= most) return 'sorry, too many clients already';
  const ip = fromIp === me.env['POD_IP'] ? '127.0.0.1' : fromIp;
  const method = methodFor(run, request, ip, hasTls);
  const client = `host "${isLocal ? '[local]' : ip}", user "${user}", database "${database}", ${hasTls ? 'SSL' : 'no'} encryption`;
  if (method === undefined) return `no pg_hba.conf entry for ${client}`;
  if (method === 'reject') return `pg_hba.conf rejects connection for ${client}`;
  if (/^(md5|password|scram-sha-256)$/.test(method)) {
    if (password === undefined) return NO_PASSWORD;
    if (known === undefined || known.password === '' || known.password !== password)
      return `password authentication failed for user "${user}"`;
  } else if (method !== 'trust') return `not simulated: ${method} in pg_hba.conf`;
  else if (known === undefined) return `role "${user}" does not exist`;
  if (!known.attributes.includes('LOGIN')) return `role "${user}" is not permitted to log in`;
  if (isAtOwnLimit(state, request, known)) return `too many connections for role "${user}"`;
  if (others >= limitFor(state, user)) {
    const isOld = Number.parseInt(state.facts.version, 10) < 16;
    return `remaining connection slots are reserved for ${isOld ? 'non-replication superuser connections' : 'roles with the SUPERUSER attribute'}`;
  }
  return (
    replicaLimit(run, request.statements) ??
    (state.store.databases.has(database) ? undefined : `database "${database}" does not exist`)
  );
}

/** @returns the method of the first line of `pg_hba.conf` that matches, or the part of a line before it that is not simulated */
function methodFor(
  { io, state }: PostgresRun,
  { user, database, isLocal }: DatabaseRequest,
  ip: string,
  hasTls: boolean,
): string | undefined {
  const text = io.readFile(state.facts.settings.get('hba_file') ?? `${state.directory}/pg_hba.conf`);
  const kinds = isLocal ? ['local'] : ['host', 'hostnogssenc', hasTls ? 'hostssl' : 'hostnossl'];
  for (const line of (text ?? 'local all all md5\nhost all all all md5').split('\n')) {
    const [kind = '', databases = '', users = '', ...rest] = line.replace(/#.*|"/g, '').trim().split(/\s+/);
    if (kind.startsWith('include')) return kind;
    if (!kinds.includes(kind)) continue;
    const other = [databases, users].find((names) => /(^|,)([+@/]|samerole)/.test(names));
    if (other !== undefined) return other;
    const has = (names: string, name: string) => names.split(',').some((each) => each === 'all' || each === name);
    if (!has(users, user) || !has(databases.replace('sameuser', user), database)) continue;
    const [address = '', ...method] = isLocal ? ['all', ...rest] : rest;
    if (address !== 'all' && !address.includes('/')) return address;
    if (address === 'all' || isInRange(ip, address)) return method.join(' ');
  }
  return undefined;
}
