/** Syntax trees of statements. `at` is a position in the statement's text, which PostgreSQL marks in error messages. */
import type { Decimal } from '../decimal.ts';

export type Dialect = 'mysql' | 'postgres';

export type Value = null | number | string | boolean | Decimal;

export type Expression =
  | { readonly k: 'value'; readonly value: Value; readonly at: number }
  | { readonly k: 'column'; readonly table: string | undefined; readonly name: string; readonly at: number }
  | {
      readonly k: 'call';
      readonly name: string;
      readonly args: readonly Expression[];
      readonly isDistinct: boolean;
      readonly hasStar: boolean;
      readonly at: number;
    }
  | { readonly k: 'unary'; readonly operator: 'NOT' | '-'; readonly of: Expression; readonly at: number }
  | {
      readonly k: 'binary';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
      readonly at: number;
    }
  | {
      readonly k: 'is';
      readonly of: Expression;
      readonly what: null | boolean;
      readonly isNot: boolean;
      readonly at: number;
    }
  | {
      readonly k: 'case';
      readonly of: Expression | undefined;
      readonly whens: readonly (readonly [Expression, Expression])[];
      readonly otherwise: Expression | undefined;
      readonly at: number;
    }
  | { readonly k: 'in'; readonly of: Expression; readonly list: readonly Expression[] | Query; readonly at: number }
  | { readonly k: 'cast'; readonly of: Expression; readonly type: ColumnType; readonly at: number }
  | { readonly k: 'query'; readonly query: Query; readonly at: number }
  | { readonly k: 'exists'; readonly query: Query; readonly at: number }
  /** `@counted`, `@@hostname` */
  | { readonly k: 'variable'; readonly name: string; readonly isSystem: boolean; readonly at: number }
  | { readonly k: 'interval'; readonly amount: Expression; readonly unit: string; readonly at: number }
  /** The keyword DEFAULT in VALUES and SET. */
  | { readonly k: 'default'; readonly at: number };

export interface SelectItem {
  /** `*` or `people.*` */
  readonly star: { readonly table: string | undefined } | undefined;
  readonly expression: Expression;
  readonly alias: string | undefined;
  /** The expression as typed, which is the column's title in MySQL. */
  readonly text: string;
}

export interface Source {
  readonly from: TableName | Query | { readonly k: 'series'; readonly args: readonly Expression[] };
  readonly alias: string;
  readonly join: 'first' | 'inner' | 'left' | 'right';
  readonly on: Expression | undefined;
  readonly using: readonly string[];
}

export interface TableName {
  readonly k: 'table';
  readonly database: string | undefined;
  readonly name: string;
  readonly at: number;
}

export interface Query {
  readonly k: 'select';
  readonly isDistinct: boolean;
  readonly items: readonly SelectItem[];
  readonly sources: readonly Source[];
  readonly where: Expression | undefined;
  readonly groupBy: readonly Expression[];
  readonly having: Expression | undefined;
  readonly orderBy: readonly Order[];
  readonly limit: Expression | undefined;
  readonly offset: Expression | undefined;
  /** Second query of a UNION. */
  readonly union: { readonly query: Query; readonly isAll: boolean } | undefined;
}

export interface Order {
  readonly by: Expression;
  readonly isDescending: boolean;
  readonly nullsFirst: boolean | undefined;
}

export interface ColumnType {
  readonly kind: 'integer' | 'decimal' | 'float' | 'text' | 'boolean' | 'date' | 'timestamp' | 'time';
  /** The server's name for the type: `varchar(50)`, `character varying(50)`. */
  readonly name: string;
  /** Maximum length of a string, or largest integer. */
  readonly most: number;
  readonly scale: number;
  /** Values of an ENUM. */
  readonly values: readonly string[];
}

export interface ColumnDefinition {
  readonly name: string;
  readonly type: ColumnType;
  readonly isRequired: boolean;
  /** Text of the expression. */
  readonly default: string | undefined;
  /** AUTO_INCREMENT, SERIAL or an identity column. */
  readonly isCounted: boolean;
  /** `GENERATED ALWAYS AS IDENTITY` and similar clauses, for `\d`. */
  readonly identity: string;
}

export interface Key {
  readonly kind: 'primary' | 'unique' | 'index';
  readonly name: string;
  readonly columns: readonly string[];
}

/** A CHECK constraint. */
export interface Check {
  readonly name: string;
  /** Text of the condition. */
  readonly condition: string;
  /** Column to which the constraint belongs; empty for a constraint of the table. */
  readonly column: string;
}

export interface Reference {
  readonly name: string;
  readonly columns: readonly string[];
  readonly table: string;
  readonly targets: readonly string[];
  readonly onDelete: '' | 'CASCADE' | 'SET NULL';
}

export type Change =
  | {
      readonly k: 'add column';
      readonly column: ColumnDefinition;
      readonly keys: readonly Key[];
      readonly references: readonly Reference[];
      readonly isLenient: boolean;
    }
  | { readonly k: 'drop column'; readonly name: string; readonly isLenient: boolean }
  | { readonly k: 'add key'; readonly key: Key }
  | { readonly k: 'add reference'; readonly reference: Reference }
  | { readonly k: 'add check'; readonly check: Check }
  | { readonly k: 'rename column'; readonly from: string; readonly to: string }
  | { readonly k: 'rename'; readonly to: string }
  | { readonly k: 'owner'; readonly to: string };

export interface Account {
  readonly name: string;
  /** Host part of MySQL's accounts. */
  readonly host: string;
}

export type Statement =
  | Query
  | {
      readonly k: 'insert';
      readonly table: TableName;
      readonly columns: readonly { readonly name: string; readonly at: number }[];
      readonly rows: readonly (readonly Expression[])[] | Query;
      readonly conflict: 'fail' | 'skip' | 'replace';
      readonly updates: readonly Assignment[];
      readonly returning: readonly SelectItem[];
    }
  | {
      readonly k: 'update';
      readonly table: TableName;
      readonly alias: string;
      readonly set: readonly Assignment[];
      readonly where: Expression | undefined;
      readonly limit: Expression | undefined;
      readonly returning: readonly SelectItem[];
    }
  | {
      readonly k: 'delete';
      readonly table: TableName;
      readonly alias: string;
      readonly where: Expression | undefined;
      readonly limit: Expression | undefined;
      readonly returning: readonly SelectItem[];
    }
  | { readonly k: 'truncate'; readonly tables: readonly TableName[] }
  | {
      readonly k: 'create table';
      readonly table: TableName;
      readonly isLenient: boolean;
      readonly columns: readonly ColumnDefinition[];
      readonly keys: readonly Key[];
      readonly references: readonly Reference[];
      readonly checks: readonly Check[];
      readonly as: Query | undefined;
    }
  | {
      readonly k: 'drop table';
      readonly tables: readonly TableName[];
      readonly isLenient: boolean;
      readonly cascades: boolean;
    }
  | { readonly k: 'alter table'; readonly table: TableName; readonly changes: readonly Change[] }
  | { readonly k: 'create index'; readonly table: TableName; readonly key: Key; readonly isLenient: boolean }
  | {
      readonly k: 'create database';
      readonly name: string;
      readonly isLenient: boolean;
      readonly owner: string | undefined;
    }
  | { readonly k: 'drop database'; readonly name: string; readonly isLenient: boolean }
  | { readonly k: 'use'; readonly database: string }
  | {
      readonly k: 'user';
      readonly isNew: boolean;
      readonly account: Account;
      readonly password: string | undefined;
      /** Attributes of PostgreSQL's roles: LOGIN, SUPERUSER, CREATEDB … */
      readonly attributes: readonly string[];
      readonly isLenient: boolean;
    }
  | { readonly k: 'drop user'; readonly accounts: readonly Account[]; readonly isLenient: boolean }
  | {
      readonly k: 'grant';
      readonly isTaken: boolean;
      /** `ALL PRIVILEGES` is `ALL`. */
      readonly privileges: readonly string[];
      readonly on: GrantTarget;
      readonly to: readonly Account[];
    }
  | { readonly k: 'begin' | 'commit' | 'rollback' }
  /** `SET @a = 1`, `SET GLOBAL max_connections = 5`, `SET search_path TO x` */
  | {
      readonly k: 'set';
      readonly name: string;
      readonly scope: 'user' | 'session' | 'global';
      readonly value: Expression;
    }
  | {
      readonly k: 'show';
      readonly what: string;
      readonly of: TableName | undefined;
      readonly like: string | undefined;
      readonly account: Account | undefined;
      readonly where: Expression | undefined;
    }
  | {
      readonly k: 'replicate';
      readonly action: 'configure' | 'start' | 'stop' | 'reset';
      readonly settings: Readonly<Record<string, string>>;
    }
  /** Accepted without effect: `FLUSH PRIVILEGES`, `LOCK TABLES`. */
  | { readonly k: 'nothing'; readonly tag: string };

export interface GrantTarget {
  readonly kind: 'database' | 'table' | 'schema' | 'everything' | 'role';
  readonly database: string;
  readonly table: string;
  readonly at: number;
}

export interface Assignment {
  readonly column: string;
  readonly value: Expression;
  readonly at: number;
}
