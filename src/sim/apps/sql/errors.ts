/**
 * Errors of statements, with the messages of MySQL and PostgreSQL.
 * @source mysql share/messages_to_clients.txt, postgres src/backend
 */

interface MysqlMessage {
  readonly code: number;
  readonly state: string;
  readonly text: string;
}

interface PostgresMessage {
  readonly text: string;
  readonly detail?: string | undefined;
  readonly hint?: string | undefined;
}

export class SqlError extends Error {
  readonly mysql: MysqlMessage;
  readonly postgres: PostgresMessage;
  /** Position in the statement that PostgreSQL marks. */
  readonly at: number | undefined;

  constructor(mysql: MysqlMessage, postgres: PostgresMessage, at?: number) {
    super(mysql.text);
    this.mysql = mysql;
    this.postgres = postgres;
    this.at = at;
  }
}

const mysqlMessage = (code: number, state: string, text: string): MysqlMessage => ({ code, state, text });

/** An error of only one server, or with the same message in both. */
function plain(code: number, state: string, text: string, at?: number): SqlError {
  return new SqlError(mysqlMessage(code, state, text), { text }, at);
}

export function notSimulated(what: string): SqlError {
  return plain(1235, '42000', `not simulated: ${what}`);
}

/**
 * @param at  start of the unexpected token
 * @param end  its end
 */
export function syntaxError(text: string, at: number, end: number): SqlError {
  const line = text.slice(0, at).split('\n').length;
  const near = text.slice(at, at + 80);
  const mysql = `You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${near}' at line ${line}`;
  const where = at >= text.length ? 'at end of input' : `at or near "${text.slice(at, end)}"`;
  return new SqlError(mysqlMessage(1064, '42000', mysql), { text: `syntax error ${where}` }, at);
}

export const noDatabase = () => plain(1046, '3D000', 'No database selected');

export const unknownDatabase = (name: string) =>
  new SqlError(mysqlMessage(1049, '42000', `Unknown database '${name}'`), {
    text: `database "${name}" does not exist`,
  });

export const databaseExists = (name: string) =>
  new SqlError(mysqlMessage(1007, 'HY000', `Can't create database '${name}'; database exists`), {
    text: `database "${name}" already exists`,
  });

export const databaseMissing = (name: string) =>
  new SqlError(mysqlMessage(1008, 'HY000', `Can't drop database '${name}'; database doesn't exist`), {
    text: `database "${name}" does not exist`,
  });

export const unknownTable = (database: string, name: string, at?: number) =>
  new SqlError(
    mysqlMessage(1146, '42S02', `Table '${database}.${name}' doesn't exist`),
    { text: `relation "${name}" does not exist` },
    at,
  );

export const tableMissing = (database: string, name: string) =>
  new SqlError(mysqlMessage(1051, '42S02', `Unknown table '${database}.${name}'`), {
    text: `table "${name}" does not exist`,
  });

export const tableExists = (name: string) =>
  new SqlError(mysqlMessage(1050, '42S01', `Table '${name}' already exists`), {
    text: `relation "${name}" already exists`,
  });

/** @param clause  MySQL's name of the part of the statement: `field list` */
export function unknownColumn(
  table: string | undefined,
  name: string,
  clause: string,
  at: number,
  similar?: string,
): SqlError {
  const full = table === undefined ? name : `${table}.${name}`;
  return new SqlError(
    mysqlMessage(1054, '42S22', `Unknown column '${full}' in '${clause}'`),
    {
      text: `column ${table === undefined ? `"${name}"` : full} does not exist`,
      hint: similar === undefined ? undefined : `Perhaps you meant to reference the column "${similar}".`,
    },
    at,
  );
}

export const unknownColumnOf = (table: string, name: string, at?: number) =>
  new SqlError(
    mysqlMessage(1054, '42S22', `Unknown column '${name}' in 'field list'`),
    { text: `column "${name}" of relation "${table}" does not exist` },
    at,
  );

export const unknownSource = (table: string, name: string, clause: string, at: number) =>
  new SqlError(
    mysqlMessage(1054, '42S22', `Unknown column '${table}.${name}' in '${clause}'`),
    { text: `missing FROM-clause entry for table "${table}"` },
    at,
  );

export const ambiguousColumn = (name: string, clause: string, at: number) =>
  new SqlError(
    mysqlMessage(1052, '23000', `Column '${name}' in ${clause} is ambiguous`),
    { text: `column reference "${name}" is ambiguous` },
    at,
  );

export const columnExists = (table: string, name: string) =>
  new SqlError(mysqlMessage(1060, '42S21', `Duplicate column name '${name}'`), {
    text: `column "${name}" of relation "${table}" already exists`,
  });

export const columnMissing = (table: string, name: string) =>
  new SqlError(mysqlMessage(1091, '42000', `Can't DROP '${name}'; check that column/key exists`), {
    text: `column "${name}" of relation "${table}" does not exist`,
  });

export const ungrouped = (column: string, index: number, at: number) =>
  new SqlError(
    mysqlMessage(
      1140,
      '42000',
      `In aggregated query without GROUP BY, expression #${index} of SELECT list contains nonaggregated column '${column}'; this is incompatible with sql_mode=only_full_group_by`,
    ),
    { text: `column "${column}" must appear in the GROUP BY clause or be used in an aggregate function` },
    at,
  );

export const wrongCount = (row: number, isMore: boolean, at: number) =>
  new SqlError(
    mysqlMessage(1136, '21S01', `Column count doesn't match value count at row ${row}`),
    { text: `INSERT has more ${isMore ? 'expressions than target columns' : 'target columns than expressions'}` },
    at,
  );

export function duplicateKey(
  table: string,
  key: string,
  columns: readonly string[],
  shown: readonly string[],
): SqlError {
  return new SqlError(mysqlMessage(1062, '23000', `Duplicate entry '${shown.join('-')}' for key '${table}.${key}'`), {
    text: `duplicate key value violates unique constraint "${key}"`,
    detail: `Key (${columns.join(', ')})=(${shown.join(', ')}) already exists.`,
  });
}

export function nullValue(table: string, column: string, row: readonly string[], hasDefault: boolean): SqlError {
  const mysql = hasDefault
    ? mysqlMessage(1048, '23000', `Column '${column}' cannot be null`)
    : mysqlMessage(1364, 'HY000', `Field '${column}' doesn't have a default value`);
  return new SqlError(mysql, {
    text: `null value in column "${column}" of relation "${table}" violates not-null constraint`,
    detail: `Failing row contains (${row.join(', ')}).`,
  });
}

/** @param type  PostgreSQL's name of the type */
export function wrongValue(
  shown: string,
  type: string,
  mysqlType: string,
  column: string,
  row: number,
  at?: number,
): SqlError {
  const isNumber = /integer|decimal|double|float/.test(mysqlType);
  const mysql = `Incorrect ${mysqlType} value: '${shown}' for column '${column}' at row ${row}`;
  return new SqlError(
    mysqlMessage(isNumber ? 1366 : 1292, isNumber ? 'HY000' : '22007', mysql),
    { text: `invalid input syntax for type ${type}: "${shown}"` },
    at,
  );
}

export const tooLong = (column: string, row: number, type: string) =>
  new SqlError(mysqlMessage(1406, '22001', `Data too long for column '${column}' at row ${row}`), {
    text: `value too long for type ${type}`,
  });

export const outOfRange = (column: string, row: number, type: string) =>
  new SqlError(mysqlMessage(1264, '22003', `Out of range value for column '${column}' at row ${row}`), {
    text: type.startsWith('numeric') ? 'numeric field overflow' : `${type} out of range`,
  });

export const divisionByZero = () => plain(1365, '22012', 'division by zero');

export function missingParent(database: string, table: string, key: ForeignKeyText, value: string): SqlError {
  return new SqlError(
    mysqlMessage(
      1452,
      '23000',
      `Cannot add or update a child row: a foreign key constraint fails (\`${database}\`.\`${table}\`, ${key.text})`,
    ),
    {
      text: `insert or update on table "${table}" violates foreign key constraint "${key.name}"`,
      detail: `Key (${key.columns.join(', ')})=(${value}) is not present in table "${key.table}".`,
    },
  );
}

export function hasChildren(database: string, table: string, key: ForeignKeyText, value: string): SqlError {
  return new SqlError(
    mysqlMessage(
      1451,
      '23000',
      `Cannot delete or update a parent row: a foreign key constraint fails (\`${database}\`.\`${table}\`, ${key.text})`,
    ),
    {
      text: `update or delete on table "${key.table}" violates foreign key constraint "${key.name}" on table "${table}"`,
      detail: `Key (${key.targets.join(', ')})=(${value}) is still referenced from table "${table}".`,
    },
  );
}

/** A foreign key as `SHOW CREATE TABLE` prints it, and its parts. */
export interface ForeignKeyText {
  readonly name: string;
  readonly text: string;
  readonly columns: readonly string[];
  readonly table: string;
  readonly targets: readonly string[];
}

export const hasDependents = (table: string, key: string, child: string) =>
  new SqlError(
    mysqlMessage(
      3730,
      'HY000',
      `Cannot drop table '${table}' referenced by a foreign key constraint '${key}' on table '${child}'.`,
    ),
    {
      text: `cannot drop table ${table} because other objects depend on it`,
      detail: `constraint ${key} on table ${child} depends on table ${table}`,
      hint: 'Use DROP ... CASCADE to drop the dependent objects too.',
    },
  );

export const unknownFunction = (database: string, name: string, types: string, at: number) =>
  new SqlError(
    mysqlMessage(1305, '42000', `FUNCTION ${database === '' ? '' : `${database}.`}${name} does not exist`),
    {
      text: `function ${name.toLowerCase()}(${types}) does not exist`,
      hint: 'No function matches the given name and argument types. You might need to add explicit type casts.',
    },
    at,
  );

/** The real servers have hundreds of settings more. Nearly all of their names have an underscore. */
export const unknownVariable = (name: string) =>
  name.includes('_')
    ? notSimulated(`the setting ${name}`)
    : new SqlError(mysqlMessage(1193, 'HY000', `Unknown system variable '${name}'`), {
        text: `unrecognized configuration parameter "${name}"`,
      });

export const userExists = (name: string, host: string) =>
  new SqlError(
    mysqlMessage(1396, 'HY000', `Operation CREATE USER failed for '${name}'@'${host}' (User account already exists)`),
    {
      text: `role "${name}" already exists`,
    },
  );

export const userMissing = (operation: string, name: string, host: string) =>
  new SqlError(
    mysqlMessage(1396, 'HY000', `Operation ${operation} failed for '${name}'@'${host}' (User account does not exist)`),
    { text: `role "${name}" does not exist` },
  );

export const granteeMissing = (name: string) =>
  new SqlError(mysqlMessage(1410, '42000', 'You are not allowed to create a user with GRANT'), {
    text: `role "${name}" does not exist`,
  });

/** @param user  in MySQL's form: `'app'@'%'` */
export const deniedDatabase = (user: string, database: string) =>
  new SqlError(mysqlMessage(1044, '42000', `Access denied for user ${user} to database '${database}'`), {
    text: `permission denied for database ${database}`,
  });

export const deniedCommand = (command: string, user: string, table: string) =>
  new SqlError(mysqlMessage(1142, '42000', `${command} command denied to user ${user} for table '${table}'`), {
    text: `permission denied for table ${table}`,
  });

export const deniedPrivilege = (privileges: string, postgres: string) =>
  new SqlError(
    mysqlMessage(
      1227,
      '42000',
      `Access denied; you need (at least one of) the ${privileges} privilege(s) for this operation`,
    ),
    { text: postgres },
  );

export const readOnlyServer = (option: string) =>
  plain(1290, 'HY000', `The MySQL server is running with the ${option} option so it cannot execute this statement`);

export const abortedTransaction = () =>
  plain(1105, 'HY000', 'current transaction is aborted, commands ignored until end of transaction block');

export const fullDisk = (path: string) =>
  new SqlError(
    mysqlMessage(
      1021,
      'HY000',
      `Disk full (${path}); waiting for someone to free some space... (errno: 28 "No space left on device")`,
    ),
    {
      text: `could not extend file "${path}": No space left on device`,
      hint: 'Check free disk space.',
    },
  );

/** An error that only MySQL has. */
export const mysqlError = (code: number, state: string, text: string) => plain(code, state, text);

export const postgresError = (text: string, more: { at?: number; detail?: string; hint?: string } = {}) =>
  new SqlError(mysqlMessage(1105, 'HY000', text), { text, detail: more.detail, hint: more.hint }, more.at);

export const violatedCheck = (table: string, check: string, row: readonly string[]) =>
  new SqlError(mysqlMessage(3819, 'HY000', `Check constraint '${check}' is violated.`), {
    text: `new row for relation "${table}" violates check constraint "${check}"`,
    detail: `Failing row contains (${row.join(', ')}).`,
  });

export const truncatesParent = (database: string, table: string, child: string, key: string) =>
  new SqlError(
    mysqlMessage(
      1701,
      '42000',
      `Cannot truncate a table referenced in a foreign key constraint (\`${database}\`.\`${child}\`, CONSTRAINT \`${key}\`)`,
    ),
    {
      text: 'cannot truncate a table referenced in a foreign key constraint',
      detail: `Table "${child}" references "${table}".`,
      hint: `Truncate table "${child}" at the same time, or use TRUNCATE ... CASCADE.`,
    },
  );

export function fixedIdentity(column: string, statement: 'insert' | 'update'): SqlError {
  const detail = `Column "${column}" is an identity column defined as GENERATED ALWAYS.`;
  return statement === 'update'
    ? postgresError(`column "${column}" can only be updated to DEFAULT`, { detail })
    : postgresError(`cannot insert a non-DEFAULT value into column "${column}"`, {
        detail,
        hint: 'Use OVERRIDING SYSTEM VALUE to override.',
      });
}

export const containsNull = (table: string, column: string) =>
  new SqlError(mysqlMessage(1138, '22004', 'Invalid use of NULL value'), {
    text: `column "${column}" of relation "${table}" contains null values`,
  });
