/** Runs one statement in a session. */

import { checkDepth, isStackOverflow } from '../../lib/engine/stack-overflow.ts';
import { LimitError } from '../../lib/limit.ts';
import { isSuperuser, requireAdmin } from './access.ts';
import { disconnect } from './clients.ts';
import { alterUser, createDatabase, createUser, done, dropDatabase, dropUser, grant, use } from './define.ts';
import { abortedTransaction, mysqlError, notSimulated, readOnlyServer } from './errors.ts';
import { MAX_DEPTH } from './limits.ts';
import { parseStatement } from './parse/parse.ts';
import type { Statement } from './parse/syntax.ts';
import type { SqlResult } from './result.ts';
import { select } from './select.ts';
import { isInTransaction, type Session } from './session.ts';
import { set } from './set.ts';
import { show } from './show.ts';
import { alterTable } from './tables/alter-table.ts';
import { insert, remove, truncate, update } from './tables/change.ts';
import { createIndex, createTable, dropTable } from './tables/define-table.ts';
import { textOf } from './values.ts';
import { partWithoutEffect } from './without-effect.ts';

/** Replication statements, which the server handles itself because they need the network. */
export type Replicate = (statement: Extract<Statement, { kind: 'replicate' }>) => void;

/**
 * @param meetLimit  gives the user a notice
 * @returns undefined for an empty statement. Throws `SqlError` after undoing the statement's changes.
 */
export function runStatement(
  session: Session,
  text: string,
  replicate: Replicate,
  meetLimit?: (text: string) => void,
): SqlResult | undefined {
  const { store } = session;
  session.steps = 0;
  session.statement = text;
  try {
    const statement = parseStatement(text, session.facts.dialect);
    if (statement === undefined) return undefined;
    // A table keeps the expressions of its definition, and they are copied with it.
    checkDepth(statement, MAX_DEPTH, undefined, /^(select|insert|update|delete)$/.test(statement.kind) ? CHAINS : []);
    requireWritable(session, statement);
    if (session.hasFailed && statement.kind !== 'rollback' && statement.kind !== 'commit') throw abortedTransaction();
    const result = run(session, statement, replicate);
    const part = partWithoutEffect(session, statement, result);
    if (part !== undefined) meetLimit?.(`not simulated: ${part}`);
    return result;
  } catch (error) {
    session.store = store;
    session.hasFailed = session.facts.dialect === 'postgres' && isInTransaction(session);
    if (isStackOverflow(error)) throw notSimulated('so much data or nesting in one statement');
    throw error instanceof LimitError ? notSimulated(error.what) : error;
  }
}

/** The fields through which operators and UNIONs form chains of any length. */
const CHAINS = ['left', 'union', 'query'];

const READS = /^(select|show|use|set|kill|begin|commit|rollback|nothing|replicate)$/;

/** Throws if the server is read-only, as replicas are. */
function requireWritable(session: Session, { kind }: Statement): void {
  const { settings } = session.facts;
  if (READS.test(kind) || session.facts.dialect === 'postgres') return;
  if (settings.get('super_read_only') === 'ON') throw readOnlyServer('--super-read-only');
  if (settings.get('read_only') === 'ON' && !isSuperuser(session)) throw readOnlyServer('--read-only');
}

function run(session: Session, statement: Statement, replicate: Replicate): SqlResult {
  switch (statement.kind) {
    case 'select': {
      const { columns, rows } = select(session, statement);
      const { dialect } = session.facts;
      const cells = rows.map((row) => row.map((value) => (value === null ? null : textOf(value, dialect))));
      return { k: 'rows', columns, rows: cells, tag: '' };
    }
    case 'insert':
      return insert(session, statement);
    case 'update':
      return update(session, statement);
    case 'delete':
      return remove(session, statement);
    case 'truncate':
      return truncate(session, statement);
    case 'create table':
      return createTable(session, statement);
    case 'drop table':
      return dropTable(session, statement);
    case 'alter table':
      return alterTable(session, statement);
    case 'create index':
      return createIndex(session, statement);
    case 'create database':
      return createDatabase(session, statement);
    case 'drop database':
      return dropDatabase(session, statement);
    case 'use':
      return use(session, statement);
    case 'user':
      return statement.isNew ? createUser(session, statement) : alterUser(session, statement);
    case 'drop user':
      return dropUser(session, statement);
    case 'grant':
      return grant(session, statement);
    case 'begin':
      session.before ??= session.store;
      return done('BEGIN');
    case 'commit':
    case 'rollback': {
      const isUndone = statement.kind === 'rollback' || session.hasFailed;
      if (isUndone && session.before !== undefined) session.store = session.before;
      session.before = undefined;
      session.hasFailed = false;
      return done(isUndone ? 'ROLLBACK' : 'COMMIT');
    }
    case 'set':
      return set(session, statement);
    case 'kill':
      if (!disconnect(session, statement.id)) throw mysqlError(1094, 'HY000', `Unknown thread id: ${statement.id}`);
      return done('');
    case 'show':
      return show(session, statement);
    case 'replicate':
      requireAdmin(session, 'SUPER, REPLICATION_SLAVE_ADMIN', '');
      replicate(statement);
      return done('');
    case 'nothing':
      return done(statement.tag);
  }
}
