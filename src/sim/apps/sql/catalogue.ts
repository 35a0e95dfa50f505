/** Listings of psql: `\d`, `\dt`, `\l`, `\du`. @source postgres src/bin/psql/describe.c */

import { matchesGlob } from '../../lib/regex/glob.ts';
import { postgresError } from './errors.ts';
import type { ColumnDefinition } from './parse/syntax.ts';
import type { SqlResult } from './result.ts';
import type { Session } from './session.ts';
import { rowsOf } from './show.ts';
import type { Table, User } from './store.ts';
import { actionsText } from './table-definition.ts';

type Rows = Extract<SqlResult, { k: 'rows' }>;

/** A table with a title, and a footer or the number of rows. */
export interface Listing extends Rows {
  readonly heading: string;
  readonly footer?: readonly string[];
}

const listing = (
  heading: string,
  titles: string,
  rows: readonly (readonly (string | null)[])[],
  footer?: readonly string[],
): Listing => ({
  ...(rowsOf(titles, rows) as Rows),
  heading,
  ...(footer === undefined ? {} : { footer }),
});

/** Whether a name matches a pattern of psql with `*` and `?`. */
function matchesPattern(name: string, pattern: string): boolean {
  return pattern === '' || matchesGlob(pattern.replace(/^public\./, ''), name);
}

export function listingsFor(session: Session, command: string, pattern: string): readonly Listing[] {
  const tables = [...(session.store.databases.get(session.database)?.tables.values() ?? [])].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  );
  const found = tables.filter(({ name }) => matchesPattern(name, pattern));
  switch (command.replace(/\+$/, '')) {
    case '\\d':
      if (pattern === '') return [relations(tables)];
      if (found.length === 0) throw postgresError(`Did not find any relation named "${pattern}".`);
      return found.map((table) => describeTable(table, tables));
    case '\\dt':
      if (found.length === 0)
        throw postgresError(
          pattern === '' ? 'Did not find any tables.' : `Did not find any tables named "${pattern}".`,
        );
      return [
        listing(
          'List of tables',
          'Schema|Name|Type|Owner',
          found.map(({ name, owner }) => ['public', name, 'table', owner]),
        ),
      ];
    case '\\l':
      return [databases(session, pattern)];
    case '\\du':
    case '\\dg':
      return [
        listing(
          'List of roles',
          'Role name|Attributes',
          users(session).filter(([name = '']) => matchesPattern(name, pattern)),
          [],
        ),
      ];
    case '\\dn':
      return [listing('List of schemas', 'Name|Owner', [['public', 'pg_database_owner']])];
    default:
      throw postgresError(`not simulated: ${command}`);
  }
}

function relations(tables: readonly Table[]): Listing {
  const rows = tables.flatMap(({ name, owner, columns }) => [
    ['public', name, 'table', owner],
    ...columns
      .filter(({ isCounted }) => isCounted)
      .map((column) => ['public', `${name}_${column.name}_seq`, 'sequence', owner]),
  ]);
  if (rows.length === 0) throw postgresError('Did not find any relations.');
  return listing(
    'List of relations',
    'Schema|Name|Type|Owner',
    rows.sort(([, a = ''], [, b = '']) => (a < b ? -1 : 1)),
  );
}

function defaultText(table: string, { name, type, isCounted, identity, default: fallback }: ColumnDefinition): string {
  if (identity !== '') return identity;
  if (isCounted) return `nextval('${table}_${name}_seq'::regclass)`;
  if (fallback === undefined) return '';
  if (/^current_timestamp$/i.test(fallback)) return 'CURRENT_TIMESTAMP';
  return fallback.startsWith("'") && !fallback.includes('::')
    ? `${fallback}::${type.name.replace(/\(.*/, '')}`
    : fallback.toLowerCase();
}

function describeTable({ name, columns, keys, references, checks }: Table, all: readonly Table[]): Listing {
  const rows = columns.map((column) => [
    column.name,
    column.type.name,
    '',
    column.isRequired ? 'not null' : '',
    defaultText(name, column),
  ]);
  const footer: string[] = [];
  const kinds = { primary: 'PRIMARY KEY, ', unique: 'UNIQUE CONSTRAINT, ', index: '' };
  const section = (title: string, lines: readonly string[]) => {
    if (lines.length > 0) footer.push(title, ...lines.map((line) => `    ${line}`));
  };
  section(
    'Indexes:',
    keys.map((key) => `"${key.name}" ${kinds[key.kind]}btree (${key.columns.join(', ')})`),
  );
  section(
    'Check constraints:',
    checks.map((check) => `"${check.name}" CHECK (${check.condition})`),
  );
  const words = (item: Table['references'][number]) =>
    `CONSTRAINT "${item.name}" FOREIGN KEY (${item.columns.join(', ')}) REFERENCES ${item.table}(${item.targets.join(', ')})${actionsText(item, 'postgres')}`;
  section(
    'Foreign-key constraints:',
    references.map((item) => words(item).replace(/^CONSTRAINT /, '')),
  );
  const children = all.flatMap((child) =>
    child.references.filter(({ table }) => table === name).map((item) => `TABLE "${child.name}" ${words(item)}`),
  );
  section('Referenced by:', children);
  return listing(`Table "public.${name}"`, 'Column|Type|Collation|Nullable|Default', rows, footer);
}

function databases({ store }: Session, pattern: string): Listing {
  const rows = [...store.databases.values()]
    .filter(({ name }) => matchesPattern(name, pattern))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, owner }) => {
      const granted = [...store.users.values()].filter((user) =>
        user.grants.some((grant) => grant.database === name && grant.table === ''),
      );
      const rights = [
        ...(name.startsWith('template') ? [`=c/${owner}`, `${owner}=CTc/${owner}`] : []),
        ...(granted.length > 0
          ? [`=Tc/${owner}`, `${owner}=CTc/${owner}`, ...granted.map((user) => `${user.name}=CTc/${owner}`)]
          : []),
      ];
      return [name, owner, 'UTF8', 'libc', 'en_US.utf8', 'en_US.utf8', '', '', rights.join('\n')];
    });
  return listing(
    'List of databases',
    'Name|Owner|Encoding|Locale Provider|Collate|Ctype|Locale|ICU Rules|Access privileges',
    rows,
  );
}

const ATTRIBUTES = [
  ['SUPERUSER', 'Superuser'],
  ['CREATEROLE', 'Create role'],
  ['CREATEDB', 'Create DB'],
  ['REPLICATION', 'Replication'],
  ['BYPASSRLS', 'Bypass RLS'],
] as const;

function users({ store }: Session): string[][] {
  const described = ({ attributes }: User) => [
    ...ATTRIBUTES.filter(([word]) => attributes.includes(word)).map(([, text]) => text),
    ...(attributes.includes('LOGIN') ? [] : ['Cannot login']),
  ];
  return [...store.users.values()]
    .map((user) => [user.name, described(user).join(', ')])
    .sort(([a = ''], [b = '']) => (a < b ? -1 : 1));
}
