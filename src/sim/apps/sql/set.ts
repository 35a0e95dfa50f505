/** SET and ALTER SYSTEM. The server itself writes lasting settings to their file, and reads them again. */

import { isSuperuser, requireAdmin } from './access.ts';
import { done } from './define.ts';
import { mysqlError, notSimulated, postgresError, unknownVariable } from './errors.ts';
import { evaluate } from './evaluate.ts';
import type { Statement } from './parse/syntax.ts';
import type { SqlResult } from './result.ts';
import { scopeOf } from './select.ts';
import type { Session } from './session.ts';
import { CLIENT_SETTINGS, MYSQL_SETTINGS, mysqlLimit, postgresSettingProblem } from './settings.ts';
import { textOf } from './values.ts';

type SetStatement = Extract<Statement, { kind: 'set' }>;

export function set(session: Session, { name, scope, value }: SetStatement): SqlResult {
  const { dialect, settings } = session.facts;
  const found = value.kind === 'default' ? null : evaluate(value, scopeOf(session));
  const key = name.toLowerCase();
  const given = found === null ? undefined : textOf(found, dialect);
  const text = given?.toUpperCase() === 'DEFAULT' ? undefined : given;
  if (scope === 'user') session.variables.set(key, found);
  else if (dialect === 'postgres' && scope === 'persist') return alterSystem(session, key, text);
  else if (!settings.has(key)) throw unknownVariable(name);
  else if (dialect === 'mysql') setInMysql(session, key, scope, text);
  else if (CLIENT_SETTINGS.get(key)?.needsRestart === true)
    throw postgresError(`parameter "${key}" cannot be changed without restarting the server`);
  else if (key === 'timezone' && !/^((etc\/)?utc|gmt|local)$/i.test(text ?? 'UTC'))
    throw notSimulated('time zones other than UTC');
  return done('SET');
}

/** @param text  undefined: the default */
function setInMysql(session: Session, key: string, scope: SetStatement['scope'], text: string | undefined): void {
  if (scope === 'session') {
    if (key !== 'max_connections') return;
    throw mysqlError(1229, 'HY000', `Variable '${key}' is a GLOBAL variable and should be set with SET GLOBAL`);
  }
  requireAdmin(session, 'SUPER, SYSTEM_VARIABLES_ADMIN', '');
  const wanted = text ?? MYSQL_SETTINGS[key] ?? '';
  const value = mysqlLimit(key, /^(on|off)$/i.test(wanted) ? wanted.toUpperCase() : wanted);
  if (value === undefined) throw mysqlError(1232, '42000', `Incorrect argument type to variable '${key}'`);
  session.facts.settings.set(key, value);
  if (scope === 'persist') persist(session, key, value);
}

function alterSystem(session: Session, key: string, text: string | undefined): SqlResult {
  if (!CLIENT_SETTINGS.has(key)) throw notSimulated(`ALTER SYSTEM for ${key}`);
  if (!isSuperuser(session)) throw postgresError(`permission denied to set parameter "${key}"`);
  const problem = text === undefined ? undefined : postgresSettingProblem(key, text);
  if (problem !== undefined) throw postgresError(problem);
  persist(session, key, text);
  return done('ALTER SYSTEM');
}

function persist(session: Session, key: string, text: string | undefined): void {
  session.persists = [...(session.persists ?? []), [key, text]];
}
