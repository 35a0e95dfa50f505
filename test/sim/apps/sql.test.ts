/** Compares the SQL engine with recorded output of real servers; `record.py` records it. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { listingsFor } from '../../../src/sim/apps/sql/catalogue.ts';
import { postgresErrorText, reportOf } from '../../../src/sim/apps/sql/error-text.ts';
import { SqlError } from '../../../src/sim/apps/sql/errors.ts';
import { newMysqlStore, newPostgresStore } from '../../../src/sim/apps/sql/new-store.ts';
import type { Dialect } from '../../../src/sim/apps/sql/parse/syntax.ts';
import { splitStatements } from '../../../src/sim/apps/sql/parse/tokens.ts';
import { runStatement } from '../../../src/sim/apps/sql/run.ts';
import type { Session } from '../../../src/sim/apps/sql/session.ts';
import { MYSQL_SETTINGS, POSTGRES_SETTINGS } from '../../../src/sim/apps/sql/settings.ts';
import { mysqlTable, type PsqlFormat, psqlTable } from '../../../src/sim/apps/sql/text-table.ts';

function newSession(dialect: Dialect): Session {
  const isMysql = dialect === 'mysql';
  const store = isMysql ? newMysqlStore() : newPostgresStore('postgres', '');
  const database = { name: 'test', owner: isMysql ? 'root' : 'postgres', tables: new Map() };
  const full = { ...store, databases: new Map(store.databases).set('test', database) };
  return {
    id: 8,
    facts: {
      dialect,
      version: isMysql ? '9.6.0' : '18.6',
      hostname: 'db-0',
      settings: new Map(Object.entries(isMysql ? MYSQL_SETTINGS : POSTGRES_SETTINGS)),
      startedAtMs: 0,
      replica: new Map(),
    },
    user: isMysql ? 'root' : 'postgres',
    from: 'localhost',
    account: isMysql ? 'root@localhost' : 'postgres@%',
    database: 'test',
    store: full,
    base: full,
    before: undefined,
    hasFailed: false,
    variables: new Map(),
    lastId: 0,
    nowMs: 1_700_000_000_000,
    pauseMs: 0,
    steps: 0,
    seed: 1,
  };
}

const FORMAT: PsqlFormat = { isAligned: true, hasTitles: true, isExpanded: false, isCsv: false, separator: '|' };

/** Output of the client, and its errors. */
function ask(session: Session, text: string): { out: string; err: string } {
  let out = '';
  let err = '';
  const isMysql = session.facts.dialect === 'mysql';
  try {
    const [command = '', pattern = ''] = text.split(' ');
    if (text.startsWith('\\')) {
      for (const listing of listingsFor(session, command, pattern))
        out += psqlTable(listing, FORMAT, listing.heading, listing.footer);
      return { out, err };
    }
    for (const part of splitStatements(text, session.facts.dialect)) {
      const result = runStatement(session, part.text.trim(), () => {});
      if (result === undefined) continue;
      if (result.k === 'rows')
        out += isMysql ? mysqlTable(result) : psqlTable(result, FORMAT) + (result.tag === '' ? '' : `${result.tag}\n`);
      else if (!isMysql) {
        out += `${result.tag}\n`;
        if (result.notice !== '') err += `${result.notice.replace(/^/gm, 'NOTICE:  ')}\n`;
      }
    }
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    const report = reportOf(error, session.facts.dialect);
    if (text.startsWith('\\')) err += `${report.text}\n`;
    else
      err += isMysql
        ? `ERROR ${report.code} (${report.state}) at line 1: ${report.text}\n`
        : postgresErrorText(report, text);
  }
  return { out, err };
}

const marked = (text: string, prefix: string) => text.split('\n').slice(0, -1).map((line) => prefix + line); // biome-ignore format: one expression

describe.each(['mysql', 'postgres'] as const)('%s', (dialect) => {
  const table = readFileSync(new URL(`databases/${dialect}.txt`, import.meta.url), 'utf8');
  const session = newSession(dialect);
  const entries = `\n${table.trimEnd()}`.split(/\n\n*\$ /).slice(1);
  for (const entry of entries) {
    const statement = entry.split('\n')[0]!;
    it(statement.slice(0, 90), () => {
      const { out, err } = ask(session, statement);
      expect([statement, ...marked(out, ''), ...marked(err, '! ')].join('\n').trimEnd()).toBe(entry.trimEnd());
    });
  }
});

it.each([
  ['postgres', 'SELECT * FROM pg_stat_replication', 'the system table pg_catalog.pg_stat_replication'],
  ['postgres', 'SELECT * FROM information_schema.views', 'the system table information_schema.views'],
  ['mysql', 'SELECT * FROM performance_schema.threads', 'the system table performance_schema.threads'],
  ['mysql', 'SHOW TRIGGERS', 'SHOW TRIGGERS'],
  ['mysql', 'CREATE TABLE t (a INT NOT NULL); INSERT IGNORE INTO t VALUES (NULL)', 'INSERT IGNORE'],
] as const)('%s says that it does not simulate %s', (dialect, statement, what) => {
  expect(ask(newSession(dialect), statement).err).toContain(`not simulated: ${what}`);
});

it.each([
  ['mysql', "SET time_zone = '+00:00'", undefined],
  ['mysql', 'LOCK TABLES t WRITE', undefined],
  ['mysql', "SHOW STATUS LIKE 'Uptime'", undefined],
  ['mysql', 'SET autocommit = 0', 'autocommit'],
  ['mysql', 'FLUSH TABLES WITH READ LOCK', 'a lock for reading'],
  ['mysql', "SHOW STATUS LIKE 'Com_select'", 'incomplete'],
  ['postgres', 'BEGIN READ ONLY', 'read-only'],
  ['postgres', "ALTER ROLE postgres SET timezone TO 'Asia/Tokyo'", 'own settings'],
] as const)('%s runs %s, with a notice of %s', (dialect, statement, what) => {
  const notices: string[] = [];
  const note = (text: string) => notices.push(text);
  runStatement(newSession(dialect), statement, () => {}, note);
  expect(notices).toEqual(what === undefined ? [] : [expect.stringContaining(what)]);
});
