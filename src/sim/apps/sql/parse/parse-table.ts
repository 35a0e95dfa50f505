/** Parses columns, keys and constraints in CREATE TABLE and ALTER TABLE. */
import { notSimulated } from '../errors.ts';
import { parseExpression, parseTableName } from './parse-expression.ts';
import { isSerial, parseType } from './parse-type.ts';
import type { Reader } from './reader.ts';
import type { Check, ColumnDefinition, Key, Reference, Statement, TableChange } from './syntax.ts';

export interface TableParts {
  readonly columns: ColumnDefinition[];
  readonly keys: Key[];
  readonly references: Reference[];
  readonly checks: Check[];
}

export function parseColumns(reader: Reader): TableParts {
  const parts: TableParts = { columns: [], keys: [], references: [], checks: [] };
  reader.inBrackets(() => {
    if (!parseConstraint(reader, parts)) parseColumn(reader, parts);
  });
  return parts;
}

const names = (reader: Reader) =>
  reader.inBrackets(() => {
    const name = reader.name();
    // Skips the prefix length and the sort order of an index column.
    if (reader.sees('(')) reader.inBrackets(() => reader.next());
    reader.acceptAny('ASC', 'DESC');
    return name;
  });

/** @returns false if a column follows instead */
function parseConstraint(reader: Reader, { keys, references, checks }: TableParts): boolean {
  let name = reader.accept('CONSTRAINT') ? reader.name() : '';
  if (reader.accept('PRIMARY', 'KEY')) {
    keys.push({ kind: 'primary', name, columns: names(reader) });
    return true;
  }
  if (reader.accept('UNIQUE')) {
    reader.acceptAny('KEY', 'INDEX');
    if (reader.seesName()) name = reader.name();
    keys.push({ kind: 'unique', name, columns: names(reader) });
    return true;
  }
  if (reader.accept('FOREIGN', 'KEY')) {
    if (reader.seesName()) reader.name();
    references.push(parseReference(reader, name, names(reader)));
    return true;
  }
  if (reader.accept('CHECK')) {
    checks.push({ name, condition: parseCondition(reader), column: '' });
    return true;
  }
  if (reader.dialect === 'mysql' && reader.acceptAny('KEY', 'INDEX') !== undefined) {
    if (reader.seesName()) name = reader.name();
    keys.push({ kind: 'index', name, columns: names(reader) });
    return true;
  }
  if (name !== '') throw reader.error();
  return false;
}

/** Parses a condition in parentheses: `(age > 17)`. */
function parseCondition(reader: Reader): string {
  reader.expect('(');
  const { at } = reader.token;
  parseExpression(reader);
  const condition = reader.since(at);
  reader.expect(')');
  return condition;
}

function parseReference(reader: Reader, name: string, columns: readonly string[]): Reference {
  reader.expect('REFERENCES');
  const table = parseTableName(reader).name;
  const targets = reader.sees('(') ? names(reader) : [];
  let reference: Reference = { name, columns, table, targets, onDelete: '' };
  while (reader.accept('ON')) {
    const event = reader.next().text.toUpperCase() === 'DELETE' ? 'onDelete' : 'onUpdate';
    const action = reader.acceptAny('CASCADE', 'SET NULL', 'RESTRICT', 'NO ACTION', 'SET DEFAULT');
    // InnoDB does not have SET DEFAULT.
    if (action === 'CASCADE' || action === 'SET NULL' || (action === 'SET DEFAULT' && reader.dialect === 'postgres'))
      reference = { ...reference, [event]: action };
  }
  return reference;
}

export function parseColumn(reader: Reader, { columns, keys, references, checks }: TableParts): void {
  const name = reader.name();
  const isCountedType = isSerial(reader.token.text);
  const type = parseType(reader);
  let isRequired = isCountedType;
  let isCounted = isCountedType;
  let identity = '';
  let fallback: ColumnDefinition['default'];
  for (;;) {
    if (reader.accept('NOT', 'NULL')) isRequired = true;
    else if (reader.accept('NULL')) continue;
    else if (reader.accept('PRIMARY', 'KEY')) {
      keys.push({ kind: 'primary', name: '', columns: [name] });
      isRequired = true;
    } else if (reader.accept('UNIQUE')) {
      reader.accept('KEY');
      keys.push({ kind: 'unique', name: '', columns: [name] });
    } else if (reader.acceptAny('AUTO_INCREMENT', 'AUTOINCREMENT') !== undefined) {
      isCounted = true;
      isRequired = true;
    } else if (reader.accept('DEFAULT')) {
      const { at } = reader.token;
      parseExpression(reader, 5);
      fallback = reader.since(at);
    } else if (reader.accept('GENERATED')) {
      const when = reader.acceptAny('ALWAYS', 'BY DEFAULT');
      reader.expect('AS');
      if (!reader.accept('IDENTITY')) throw notSimulated('generated columns');
      if (reader.sees('(')) reader.inBrackets(() => reader.next());
      identity = `generated ${when?.toLowerCase()} as identity`;
      isCounted = true;
      isRequired = true;
    } else if (reader.sees('REFERENCES')) references.push(parseReference(reader, '', [name]));
    else if (reader.accept('COMMENT')) reader.literal();
    else if (reader.accept('COLLATE')) reader.anyName();
    else if (reader.accept('ON', 'UPDATE')) parseExpression(reader, 5);
    else if (reader.accept('CHECK')) checks.push({ name: '', condition: parseCondition(reader), column: name });
    else break;
  }
  columns.push({ name, type, isRequired, default: fallback, isCounted, identity });
}

export function parseIndex(reader: Reader, isUnique: boolean): Statement {
  reader.accept('CONCURRENTLY');
  const ifExists = reader.accept('IF', 'NOT', 'EXISTS');
  const name = reader.sees('ON') ? '' : reader.name();
  reader.expect('ON');
  const table = parseTableName(reader);
  if (reader.accept('USING')) reader.name();
  return {
    kind: 'create index',
    table,
    key: { kind: isUnique ? 'unique' : 'index', name, columns: names(reader) },
    ifExists,
  };
}

export function parseAlter(reader: Reader): Statement {
  reader.accept('IF', 'EXISTS');
  reader.accept('ONLY');
  const table = parseTableName(reader);
  const changes = reader.list(() => parseChange(reader)).flat();
  return { kind: 'alter table', table, changes };
}

function parseChange(reader: Reader): TableChange[] {
  if (reader.accept('ADD')) {
    const parts: TableParts = { columns: [], keys: [], references: [], checks: [] };
    if (parseConstraint(reader, parts))
      return [
        ...parts.keys.map((key): TableChange => ({ kind: 'add key', key })),
        ...parts.references.map((reference): TableChange => ({ kind: 'add reference', reference })),
        ...parts.checks.map((check): TableChange => ({ kind: 'add check', check })),
      ];
    reader.accept('COLUMN');
    const ifExists = reader.accept('IF', 'NOT', 'EXISTS');
    parseColumn(reader, parts);
    if (reader.accept('AFTER')) reader.name();
    else reader.accept('FIRST');
    const { columns, ...constraints } = parts;
    return [{ kind: 'add column', column: columns[0]!, ...constraints, ifExists }];
  }
  if (reader.accept('DROP')) {
    if (reader.acceptAny('CONSTRAINT', 'PRIMARY', 'INDEX', 'KEY', 'FOREIGN')) throw notSimulated('dropping keys');
    reader.accept('COLUMN');
    const ifExists = reader.accept('IF', 'EXISTS');
    const name = reader.name();
    return [{ kind: 'drop column', name, ifExists, cascades: reader.accept('CASCADE') }];
  }
  if (reader.accept('OWNER', 'TO')) return [{ kind: 'owner', to: reader.name() }];
  if (reader.accept('RENAME')) {
    if (reader.acceptAny('TO', 'AS')) return [{ kind: 'rename', to: reader.name() }];
    reader.accept('COLUMN');
    const from = reader.name();
    reader.expect('TO');
    return [{ kind: 'rename column', from, to: reader.name() }];
  }
  throw notSimulated(`ALTER TABLE … ${reader.token.text.toUpperCase()}`);
}
