/** Parses a statement. */
import { notSimulated } from '../errors.ts';
import { CONNECTION_LIMIT } from '../store.ts';
import { parseExpression, parseItem, parseQuery, parseTableName } from './parse-expression.ts';
import { parseAlter, parseColumns, parseIndex } from './parse-table.ts';
import { Reader } from './reader.ts';
import type { Account, Assignment, Dialect, GrantTarget, SelectItem, Statement } from './syntax.ts';

/** @returns undefined for only blanks and comments */
export function parseStatement(text: string, dialect: Dialect): Statement | undefined {
  const reader = new Reader(text.replace(/;\s*$/, ''), dialect);
  if (reader.isAtEnd()) return undefined;
  const statement = parseAny(reader);
  if (!reader.isAtEnd()) throw reader.error();
  return statement;
}

type Parse = (reader: Reader) => Statement;

/** First keyword → parser. */
const STATEMENTS: Readonly<Record<string, Parse>> = {
  ALTER: parseAlterAny,
  BEGIN: (reader) => transaction(reader, 'begin'),
  CHANGE: parseReplicate,
  COMMIT: (reader) => transaction(reader, 'commit'),
  CREATE: parseCreate,
  DELETE: parseDelete,
  DESC: parseDescribe,
  DESCRIBE: parseDescribe,
  DROP: parseDrop,
  END: (reader) => transaction(reader, 'commit'),
  EXPLAIN: parseDescribe,
  FLUSH: (reader) => skip(reader, 'FLUSH'),
  GRANT: (reader) => parseGrant(reader, false),
  INSERT: parseInsert,
  KILL: parseKill,
  LOCK: (reader) => skip(reader, 'LOCK TABLE'),
  REPLACE: parseInsert,
  RESET: (reader) => (reader.dialect === 'mysql' ? parseReplicate(reader) : skip(reader, 'RESET')),
  REVOKE: (reader) => parseGrant(reader, true),
  ROLLBACK: (reader) => transaction(reader, 'rollback'),
  SELECT: parseQuery,
  SET: (reader) => parseSet(reader),
  SHOW: parseShow,
  START: (reader) =>
    reader.ahead(1).text.toUpperCase() === 'TRANSACTION' ? transaction(reader, 'begin') : parseReplicate(reader),
  STOP: parseReplicate,
  TRUNCATE: parseTruncate,
  UNLOCK: (reader) => skip(reader, 'UNLOCK TABLES'),
  UPDATE: parseUpdate,
  USE: parseUse,
  WITH: parseQuery,
};

/** Statements that exist in MySQL or PostgreSQL, but are not simulated. */
const NOT_SIMULATED =
  /^(ANALYZE|CALL|CHECK|CLUSTER|COMMENT|COPY|DEALLOCATE|DECLARE|DELIMITER|DO|EXECUTE|HANDLER|IMPORT|INSTALL|LISTEN|LOAD|MERGE|NOTIFY|OPTIMIZE|PREPARE|PURGE|REFRESH|REINDEX|RELEASE|RENAME|REPAIR|SAVEPOINT|SOURCE|STATUS|TABLE|VACUUM|VALUES|XA)$/;

function parseAny(reader: Reader): Statement {
  const word = reader.token.kind === 'word' ? reader.token.text.toUpperCase() : '';
  if (Object.hasOwn(STATEMENTS, word)) return STATEMENTS[word]!(reader);
  if (NOT_SIMULATED.test(word)) throw notSimulated(word);
  throw reader.error();
}

function skipRest(reader: Reader): void {
  while (!reader.isAtEnd()) reader.next();
}

function skip(reader: Reader, tag: string): Statement {
  skipRest(reader);
  return { kind: 'nothing', tag };
}

function transaction(reader: Reader, kind: 'begin' | 'commit' | 'rollback'): Statement {
  if (reader.sees('ROLLBACK', 'TO')) throw notSimulated('SAVEPOINT');
  skipRest(reader);
  return { kind };
}

function returning(reader: Reader): readonly SelectItem[] {
  return reader.dialect === 'postgres' && reader.accept('RETURNING') ? reader.list(() => parseItem(reader)) : [];
}

function parseInsert(reader: Reader): Statement {
  let conflict: 'fail' | 'skip' | 'replace' = reader.next().text.toUpperCase() === 'REPLACE' ? 'replace' : 'fail';
  if (reader.accept('IGNORE')) conflict = 'skip';
  if (!reader.accept('INTO') && reader.dialect === 'postgres') throw reader.error();
  const table = parseTableName(reader);
  const named = reader.sees('(') && !/^SELECT$/i.test(reader.ahead(1).text);
  const columns = named
    ? reader.inBrackets(() => {
        const { at } = reader.token;
        return { name: reader.name(), at };
      })
    : [];
  const overridesIdentity = reader.accept('OVERRIDING', 'SYSTEM', 'VALUE');
  if (reader.accept('DEFAULT', 'VALUES'))
    return {
      kind: 'insert',
      table,
      columns,
      rows: [[]],
      conflict,
      updates: [],
      overridesIdentity,
      returning: returning(reader),
    };
  const hasRows = reader.acceptAny('VALUES', 'VALUE') !== undefined;
  if (!hasRows && !reader.sees('SELECT')) throw reader.error();
  const rows = hasRows
    ? reader.list(() => {
        if (!reader.accept('(', ')')) return reader.inBrackets(() => parseExpression(reader));
        return [];
      })
    : parseQuery(reader);
  let updates: readonly Assignment[] = [];
  let conflictKey: readonly string[] | string | undefined;
  if (reader.accept('ON', 'DUPLICATE', 'KEY', 'UPDATE')) updates = reader.list(() => parseAssignment(reader));
  else if (reader.accept('ON', 'CONFLICT')) {
    if (reader.sees('(')) conflictKey = reader.inBrackets(() => reader.name());
    else if (reader.accept('ON', 'CONSTRAINT')) conflictKey = reader.name();
    reader.expect('DO');
    if (reader.accept('NOTHING')) conflict = 'skip';
    else {
      reader.expect('UPDATE', 'SET');
      updates = reader.list(() => parseAssignment(reader));
    }
  }
  return {
    kind: 'insert',
    table,
    columns,
    rows,
    conflict,
    conflictKey,
    updates,
    overridesIdentity,
    returning: returning(reader),
  };
}

function parseAssignment(reader: Reader): Assignment {
  const { at } = reader.token;
  let column = reader.name();
  while (reader.accept('.')) column = reader.anyName();
  reader.expect('=');
  return { column, value: parseExpression(reader), at };
}

function parseUpdate(reader: Reader): Statement {
  reader.expect('UPDATE');
  const table = parseTableName(reader);
  const alias = reader.accept('AS') || reader.seesName() ? reader.name() : table.name;
  reader.expect('SET');
  const set = reader.list(() => parseAssignment(reader));
  if (reader.sees('FROM')) throw notSimulated('UPDATE … FROM');
  const where = reader.accept('WHERE') ? parseExpression(reader) : undefined;
  const limit = reader.accept('LIMIT') ? parseExpression(reader) : undefined;
  return { kind: 'update', table, alias, set, where, limit, returning: returning(reader) };
}

function parseDelete(reader: Reader): Statement {
  reader.expect('DELETE', 'FROM');
  const table = parseTableName(reader);
  const alias = reader.accept('AS') || reader.seesName() ? reader.name() : table.name;
  if (reader.sees('USING')) throw notSimulated('DELETE … USING');
  const where = reader.accept('WHERE') ? parseExpression(reader) : undefined;
  const limit = reader.accept('LIMIT') ? parseExpression(reader) : undefined;
  return { kind: 'delete', table, alias, where, limit, returning: returning(reader) };
}

function parseTruncate(reader: Reader): Statement {
  reader.expect('TRUNCATE');
  reader.accept('TABLE');
  const tables = reader.list(() => parseTableName(reader));
  const restarts = reader.acceptAny('RESTART IDENTITY', 'CONTINUE IDENTITY') === 'RESTART IDENTITY';
  const cascades = reader.acceptAny('CASCADE', 'RESTRICT') === 'CASCADE';
  return { kind: 'truncate', tables, restarts, cascades };
}

function parseUse(reader: Reader): Statement {
  reader.expect('USE');
  return { kind: 'use', database: reader.anyName() };
}

function acceptIfExists(reader: Reader): boolean {
  return reader.accept('IF', 'NOT', 'EXISTS') || reader.accept('IF', 'EXISTS');
}

function parseCreate(reader: Reader): Statement {
  reader.expect('CREATE');
  const kind = reader.acceptAny(
    'TABLE', 'TEMPORARY TABLE', 'TEMP TABLE', 'UNLOGGED TABLE', 'DATABASE', 'SCHEMA', 'USER', 'ROLE', 'UNIQUE INDEX', 'INDEX', 'EXTENSION',
  ); // biome-ignore format: a list of words reads best as running text
  const isMysql = reader.dialect === 'mysql';
  switch (kind) {
    case 'TABLE':
    case 'UNLOGGED TABLE': {
      const ifExists = acceptIfExists(reader);
      const table = parseTableName(reader);
      if (reader.sees('LIKE') || (reader.sees('(') && /^like$/i.test(reader.ahead(1).text)))
        throw notSimulated('CREATE TABLE … LIKE');
      const parts = reader.sees('(') ? parseColumns(reader) : { columns: [], keys: [], references: [], checks: [] };
      // Skips table options such as ENGINE=InnoDB and TABLESPACE.
      while (!reader.isAtEnd() && !reader.sees('AS') && !reader.sees('SELECT')) reader.next();
      const as = reader.accept('AS') || reader.sees('SELECT') ? parseQuery(reader) : undefined;
      if (as === undefined && parts.columns.length === 0 && isMysql) throw reader.error();
      return { kind: 'create table', table, ifExists, ...parts, as };
    }
    case 'SCHEMA':
      if (!isMysql) throw notSimulated('schemas other than public');
      return createDatabase(reader);
    case 'DATABASE':
      return createDatabase(reader);
    case 'USER':
    case 'ROLE':
      return parseUser(reader, true, kind === 'USER');
    case 'INDEX':
    case 'UNIQUE INDEX':
      return parseIndex(reader, kind === 'UNIQUE INDEX');
    case 'EXTENSION':
      throw notSimulated('extensions');
    default:
      if (/^(OR|VIEW|FUNCTION|PROCEDURE|TRIGGER|EVENT|SEQUENCE|TYPE|TEMP|MATERIALIZED|DOMAIN)/i.test(reader.token.text))
        throw notSimulated(`CREATE ${reader.token.text.toUpperCase()}`);
      if (kind !== undefined) throw notSimulated(`CREATE ${kind}`);
      throw reader.error();
  }
}

function createDatabase(reader: Reader): Statement {
  const ifExists = acceptIfExists(reader);
  const name = reader.name();
  let owner: string | undefined;
  while (!reader.isAtEnd()) {
    if (reader.accept('OWNER')) {
      reader.accept('=');
      owner = reader.name();
    } else if (reader.accept('CONNECTION', 'LIMIT')) {
      reader.accept('=');
      if (!reader.accept('-')) throw notSimulated('CONNECTION LIMIT for a database');
    } else reader.next();
  }
  return { kind: 'create database', name, ifExists, owner };
}

/** Parses a user name: `'app'@'%'`, `app`, `"App"`. */
function parseAccount(reader: Reader): Account {
  const name = reader.accept('CURRENT_USER') ? '' : reader.anyName();
  if (reader.token.kind === 'variable') return { name, host: reader.next().text.slice(1) };
  if (reader.accept('@')) return { name, host: reader.anyName() };
  return { name, host: '%' };
}

const ROLE_ATTRIBUTE = /^(NO)?(SUPERUSER|CREATEDB|CREATEROLE|INHERIT|LOGIN|REPLICATION|BYPASSRLS)$/i;
/** Options that say what holds anyway. */
const USUAL_OPTIONS = ['WITH', 'ENCRYPTED', 'ACCOUNT UNLOCK', 'PASSWORD EXPIRE NEVER', 'PASSWORD EXPIRE DEFAULT'];

/** An option may decide who is let in, so every unknown one is refused. */
function parseUser(reader: Reader, isNew: boolean, canLogIn: boolean): Statement {
  const ifExists = acceptIfExists(reader);
  const account = parseAccount(reader);
  if (!isNew && reader.acceptAny('SET', 'RESET')) return skip(reader, 'ALTER ROLE');
  const attributes: string[] = [];
  let password: string | undefined;
  while (!reader.isAtEnd()) {
    const { at } = reader.token;
    const refusal = () => notSimulated(`${reader.since(at).toUpperCase()} for a user`);
    if (reader.acceptAny(...USUAL_OPTIONS)) continue;
    if (reader.accept('IDENTIFIED')) {
      if (reader.accept('WITH') && !/_password$/i.test(reader.anyName())) throw refusal();
      if (reader.accept('BY')) password = reader.literal();
      else if (reader.accept('AS')) throw notSimulated('IDENTIFIED … AS');
    } else if (reader.accept('PASSWORD')) {
      if (reader.acceptAny('EXPIRE', 'HISTORY', 'REQUIRE', 'REUSE')) throw refusal();
      password = reader.accept('NULL') ? '' : reader.literal();
    } else if (reader.acceptAny('CONNECTION LIMIT', 'MAX_USER_CONNECTIONS'))
      attributes.push(`${CONNECTION_LIMIT}${reader.accept('-') ? '-' : ''}${reader.next().text}`);
    else if (reader.accept('REQUIRE', 'SSL')) attributes.push('SSL');
    else if (reader.accept('REQUIRE', 'NONE')) attributes.push('NOSSL');
    else if (reader.accept('COMMENT')) reader.literal();
    else if (reader.accept('VALID', 'UNTIL')) {
      if (reader.literal().toLowerCase() !== 'infinity') throw refusal();
    } else if (ROLE_ATTRIBUTE.test(reader.token.text)) attributes.push(reader.next().text.toUpperCase());
    else if (reader.sees(',')) throw notSimulated('several users in one statement');
    else {
      reader.acceptAny('ACCOUNT', 'REQUIRE', 'IN');
      reader.next();
      throw refusal();
    }
  }
  if (canLogIn && !attributes.includes('NOLOGIN')) attributes.unshift('LOGIN');
  return { kind: 'user', isNew, account, password, attributes, ifExists };
}

function parseDrop(reader: Reader): Statement {
  reader.expect('DROP');
  const kind = reader.acceptAny('TABLE', 'DATABASE', 'SCHEMA', 'USER', 'ROLE');
  if (kind === undefined) {
    if (
      /^(VIEW|INDEX|FUNCTION|PROCEDURE|TRIGGER|EVENT|SEQUENCE|TYPE|EXTENSION|OWNED|TEMPORARY)$/i.test(reader.token.text)
    )
      throw notSimulated(`DROP ${reader.token.text.toUpperCase()}`);
    throw reader.error();
  }
  const ifExists = acceptIfExists(reader);
  if (kind === 'USER' || kind === 'ROLE')
    return { kind: 'drop user', accounts: reader.list(() => parseAccount(reader)), ifExists };
  if (kind === 'TABLE') {
    const tables = reader.list(() => parseTableName(reader));
    const cascades = reader.acceptAny('CASCADE', 'RESTRICT') === 'CASCADE';
    return { kind: 'drop table', tables, ifExists, cascades };
  }
  if (kind === 'SCHEMA' && reader.dialect === 'postgres') throw notSimulated('DROP SCHEMA');
  const name = reader.name();
  if (reader.accept('WITH')) reader.inBrackets(() => reader.next());
  return { kind: 'drop database', name, ifExists };
}

function parseAlterAny(reader: Reader): Statement {
  reader.expect('ALTER');
  if (reader.accept('TABLE')) return parseAlter(reader);
  if (reader.dialect === 'postgres' && reader.accept('SYSTEM')) return parseAlterSystem(reader);
  const kind = reader.acceptAny('USER', 'ROLE');
  if (kind !== undefined) return parseUser(reader, false, false);
  throw notSimulated(`ALTER ${reader.token.text.toUpperCase()}`);
}

function parseGrant(reader: Reader, isTaken: boolean): Statement {
  reader.next();
  const privileges: string[] = [];
  do {
    let words = '';
    while (reader.token.kind === 'word' && !reader.sees('ON') && !reader.sees('TO') && !reader.sees('FROM'))
      words += `${words === '' ? '' : ' '}${reader.next().text.toUpperCase()}`;
    if (reader.sees('(')) throw notSimulated('privileges for columns');
    if (words === '') throw reader.error();
    privileges.push(words.replace(/^ALL PRIVILEGES$/, 'ALL'));
  } while (reader.accept(','));
  const on: GrantTarget = reader.accept('ON')
    ? parseTarget(reader)
    : { kind: 'role', database: '', table: '', at: reader.token.at };
  reader.expect(isTaken ? 'FROM' : 'TO');
  const to = reader.list(() => parseAccount(reader));
  if (reader.sees('IDENTIFIED')) throw reader.error();
  skipRest(reader);
  return { kind: 'grant', isRevoke: isTaken, privileges, on, to };
}

function parseTarget(reader: Reader): GrantTarget {
  const { at } = reader.token;
  const kind = reader.acceptAny(
    'DATABASE',
    'SCHEMA',
    'ALL TABLES IN SCHEMA',
    'ALL SEQUENCES IN SCHEMA',
    'SEQUENCE',
    'TABLE',
  );
  if (kind === 'DATABASE') return { kind: 'database', database: reader.name(), table: '', at };
  if (kind === 'SCHEMA') return { kind: 'schema', database: '', table: reader.name(), at };
  if (kind?.startsWith('ALL')) {
    reader.name();
    return { kind: 'everything', database: '', table: kind.startsWith('ALL TABLES') ? '*' : '', at };
  }
  const first = reader.accept('*') ? '*' : reader.name();
  if (!reader.accept('.')) return { kind: 'table', database: '', table: first, at };
  const second = reader.accept('*') ? '*' : reader.anyName();
  if (first === '*') return { kind: 'everything', database: '*', table: '*', at };
  return { kind: second === '*' ? 'database' : 'table', database: first.replaceAll('\\_', '_'), table: second, at };
}

function parseKill(reader: Reader): Statement {
  if (reader.dialect === 'postgres') throw reader.error();
  reader.expect('KILL');
  if (reader.sees('QUERY')) throw notSimulated('KILL QUERY');
  reader.accept('CONNECTION');
  if (!/^\d+$/.test(reader.token.text)) throw reader.error();
  return { kind: 'kill', id: Number(reader.next().text) };
}

function parseAlterSystem(reader: Reader): Statement {
  if (!reader.accept('RESET')) return parseSet(reader, 'PERSIST');
  const { at } = reader.token;
  if (reader.sees('ALL')) throw notSimulated('ALTER SYSTEM RESET ALL');
  return { kind: 'set', name: reader.name(), scope: 'persist', value: { kind: 'value', value: null, at } };
}

function parseSet(reader: Reader, implied?: 'PERSIST'): Statement {
  reader.expect('SET');
  const written = reader.acceptAny('GLOBAL', 'SESSION', 'LOCAL', 'PERSIST');
  const word = implied ?? written ?? /^@@(\w+)\./.exec(reader.token.text)?.[1]?.toUpperCase();
  const scope = word === 'GLOBAL' ? 'global' : word === 'PERSIST' ? 'persist' : 'session';
  if (reader.sees('NAMES') || reader.sees('TRANSACTION') || reader.sees('CHARACTER')) return skip(reader, 'SET');
  if (reader.sees('PASSWORD') || reader.sees('ROLE')) throw notSimulated(`SET ${reader.token.text.toUpperCase()}`);
  const { kind, text } = reader.token;
  const isUser = kind === 'variable' && !text.startsWith('@@');
  const name =
    kind === 'variable' ? reader.next().text.replace(/^@@?((global|persist|session|local)\.)?/i, '') : reader.name();
  if (!reader.accept('=') && !reader.accept(':=') && !reader.accept('TO')) throw reader.error();
  // In `SET search_path TO public`, the unquoted word is a string.
  const { at } = reader.token;
  const isWord = reader.token.kind === 'word' && !isUser;
  const value = isWord ? ({ kind: 'value', value: reader.next().text, at } as const) : parseExpression(reader);
  // Dumps set several variables in one statement; only the first is applied.
  if (reader.sees(',')) skipRest(reader);
  return { kind: 'set', name, scope: isUser ? 'user' : scope, value };
}

function parseShow(reader: Reader): Statement {
  reader.expect('SHOW');
  const show = { table: undefined, like: undefined, account: undefined, where: undefined };
  if (reader.dialect === 'postgres') {
    let what = '';
    while (!reader.isAtEnd()) what += reader.next().text.toLowerCase();
    return { kind: 'show', what, ...show };
  }
  reader.acceptAny('FULL', 'GLOBAL', 'SESSION');
  const what = reader.acceptAny(
    'DATABASES', 'SCHEMAS', 'TABLES', 'COLUMNS', 'FIELDS', 'VARIABLES', 'STATUS', 'GRANTS', 'PROCESSLIST', 'WARNINGS', 'ERRORS', 'ENGINES',
    'CREATE TABLE', 'CREATE DATABASE', 'INDEX', 'INDEXES', 'KEYS', 'SLAVE STATUS', 'REPLICA STATUS', 'MASTER STATUS', 'BINARY LOG STATUS',
    'TABLE STATUS', 'SLAVE HOSTS', 'REPLICAS', 'BINARY LOGS', 'PLUGINS', 'CHARACTER SET', 'COLLATION',
  ); // biome-ignore format: a list of words reads best as running text
  if (
    what === undefined &&
    /^(TRIGGERS|EVENTS|PROCEDURE|FUNCTION|CREATE|ENGINE|PRIVILEGES|PROFILES?|OPEN|BINLOG|RELAYLOG)$/i.test(
      reader.token.text,
    )
  )
    throw notSimulated(`SHOW ${reader.token.text.toUpperCase()}`);
  if (what === undefined) throw reader.error();
  if (what.startsWith('CREATE')) {
    acceptIfExists(reader);
    return { kind: 'show', what, ...show, table: parseTableName(reader) };
  }
  if (what === 'GRANTS')
    return { kind: 'show', what, ...show, account: reader.accept('FOR') ? parseAccount(reader) : undefined };
  let of = reader.acceptAny('FROM', 'IN') ? parseTableName(reader) : undefined;
  if (of !== undefined && reader.acceptAny('FROM', 'IN')) of = { ...of, database: reader.name() };
  const like = reader.accept('LIKE') ? reader.literal() : undefined;
  const where = reader.accept('WHERE') ? parseExpression(reader) : undefined;
  return { kind: 'show', what, table: of, like, account: undefined, where };
}

function parseDescribe(reader: Reader): Statement {
  const word = reader.next().text.toUpperCase();
  if (reader.dialect === 'postgres' || reader.sees('SELECT')) {
    if (word === 'EXPLAIN' || reader.dialect === 'mysql') throw notSimulated('EXPLAIN');
    throw reader.error();
  }
  return {
    kind: 'show',
    what: 'COLUMNS',
    table: parseTableName(reader),
    like: undefined,
    account: undefined,
    where: undefined,
  };
}

/** Parses `CHANGE MASTER TO MASTER_HOST='mysql-0'`, `START REPLICA` and similar statements. */
function parseReplicate(reader: Reader): Statement {
  const word = reader.next().text.toUpperCase();
  const what = reader.acceptAny(
    'MASTER TO',
    'REPLICATION SOURCE TO',
    'SLAVE',
    'REPLICA',
    'MASTER',
    'BINARY LOGS AND GTIDS',
  );
  if (what === undefined) throw reader.error();
  if (word === 'RESET' && what !== 'SLAVE' && what !== 'REPLICA') return skip(reader, 'RESET');
  const settings: Record<string, string> = {};
  if (word === 'CHANGE')
    reader.list(() => {
      const name = reader
        .anyName()
        .toUpperCase()
        .replace(/^MASTER_/, 'SOURCE_');
      reader.expect('=');
      settings[name] = reader.next().text;
    });
  skipRest(reader);
  const action = word === 'CHANGE' ? 'configure' : word === 'START' ? 'start' : word === 'STOP' ? 'stop' : 'reset';
  return { kind: 'replicate', action, settings };
}
