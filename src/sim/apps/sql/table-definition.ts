/** Formats parts of table definitions as the servers print them. */
import type { ForeignKeyText } from './errors.ts';
import type { ColumnDefinition, ColumnType, Dialect, Reference } from './parse/syntax.ts';
import type { Table } from './store.ts';

const quoted = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');

/** ` ON DELETE CASCADE ON UPDATE SET NULL`; PostgreSQL names the update first. */
export function actionsText({ onDelete, onUpdate }: Reference, dialect: Dialect): string {
  const actions = [onDelete ? ` ON DELETE ${onDelete}` : '', onUpdate ? ` ON UPDATE ${onUpdate}` : ''];
  return (dialect === 'mysql' ? actions : actions.toReversed()).join('');
}

export function foreignKeyText(reference: Reference): ForeignKeyText {
  const { name, columns, table, targets } = reference;
  const end = actionsText(reference, 'mysql');
  const text = `CONSTRAINT \`${name}\` FOREIGN KEY (${quoted(columns)}) REFERENCES \`${table}\` (${quoted(targets)})${end}`;
  return { name, text, columns, table, targets };
}

/** A column's default, without quotes. */
export function bareDefault({ default: fallback }: ColumnDefinition): string | null {
  if (fallback === undefined || /^null$/i.test(fallback)) return null;
  if (/^(true|false)$/i.test(fallback)) return /^true$/i.test(fallback) ? '1' : '0';
  if (isNow(fallback)) return 'CURRENT_TIMESTAMP';
  return fallback.replace(/^(['"])([\s\S]*)\1$/, '$2');
}

export function isNow(fallback: string): boolean {
  return /^(now\(\)|current_timestamp(\(\))?|localtimestamp)$/i.test(fallback);
}

/** Display widths of integer types, signed and unsigned, which MariaDB and older versions of MySQL print. */
const WIDTHS: Readonly<Record<string, readonly [number, number]>> = {
  tinyint: [4, 3],
  smallint: [6, 5],
  mediumint: [9, 8],
  int: [11, 10],
  bigint: [20, 20],
};

/** @param version  of the server */
export function typeText(type: ColumnType, version: string): string {
  const [, word = '', rest = ''] = /^(\w+)( unsigned)?$/.exec(type.name) ?? [];
  const isOld = version.includes('MariaDB') || version.startsWith('5.');
  if (!isOld || !Object.hasOwn(WIDTHS, word)) return type.name;
  return `${word}(${WIDTHS[word]![rest === '' ? 0 : 1]})${rest}`;
}

/** Result of MySQL's `SHOW CREATE TABLE`. */
export function createStatement({ name, columns, keys, references, checks, counter }: Table, version: string): string {
  const charset = 'utf8mb4 COLLATE=utf8mb4_0900_ai_ci';
  const lines = columns.map((column) => {
    const fallback = bareDefault(column);
    const isText = column.type.kind === 'text' && !/^(varchar|char|enum|set)/.test(column.type.name);
    const value =
      fallback === null
        ? 'NULL'
        : isNow(fallback) || fallback === 'CURRENT_TIMESTAMP'
          ? fallback
          : `'${fallback.replaceAll("'", "''")}'`;
    const written = column.isCounted
      ? ' AUTO_INCREMENT'
      : fallback === null && (column.isRequired || isText)
        ? ''
        : ` DEFAULT ${value}`;
    return `\`${column.name}\` ${typeText(column.type, version)}${column.isRequired ? ' NOT NULL' : column.type.name === 'timestamp' ? ' NULL' : ''}${written}`;
  });
  for (const key of keys) {
    const start =
      key.kind === 'primary' ? 'PRIMARY KEY' : `${key.kind === 'unique' ? 'UNIQUE ' : ''}KEY \`${key.name}\``;
    lines.push(`${start} (${quoted(key.columns).replaceAll(', ', ',')})`);
  }
  for (const reference of references) lines.push(foreignKeyText(reference).text);
  for (const check of checks) lines.push(`CONSTRAINT \`${check.name}\` CHECK ((${check.condition}))`);
  const next = columns.some(({ isCounted }) => isCounted) && counter.next > 1 ? ` AUTO_INCREMENT=${counter.next}` : '';
  return `CREATE TABLE \`${name}\` (\n  ${lines.join(',\n  ')}\n) ENGINE=InnoDB${next} DEFAULT CHARSET=${charset}`;
}
