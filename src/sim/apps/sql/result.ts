/** Results of statements, with titles and types of their columns. */
import { AGGREGATES } from './aggregate.ts';
import { NUMERIC_FUNCTIONS } from './functions.ts';
import { chainOf, type Dialect, type Expression, type SelectItem } from './parse/syntax.ts';
import { tokensOf } from './parse/tokens.ts';
import { findColumn, type Scope } from './scope.ts';
import { isNumeric as isNumber } from './values.ts';

export interface ResultColumn {
  readonly title: string;
  /** Numeric columns are right-aligned. */
  readonly isNumeric: boolean;
  /** MySQL's client reserves the width of `NULL` for these columns. */
  readonly isNullable: boolean;
}

/** Tagged by `k`, because saved sessions contain it. */
export type SqlResult =
  | {
      readonly k: 'rows';
      readonly columns: readonly ResultColumn[];
      readonly rows: readonly (readonly (string | null)[])[];
      /** PostgreSQL's command tag, such as `INSERT 0 1`, printed after the rows of RETURNING. */
      readonly tag: string;
      readonly heading?: string;
    }
  /** `tag`: PostgreSQL's command tag; `changed`: number of rows. */
  | {
      readonly k: 'done';
      readonly tag: string;
      readonly changed: number;
      readonly info: string;
      readonly notice: string;
    };

/** Type → PostgreSQL's title of a column that is only a cast. */
const CAST_TITLES: Readonly<Record<string, string>> = {
  integer: 'int4', bigint: 'int8', smallint: 'int2', 'double precision': 'float8', real: 'float4', boolean: 'bool', 'character varying': 'varchar',
  character: 'bpchar', 'timestamp without time zone': 'timestamp', 'timestamp with time zone': 'timestamptz',
}; // biome-ignore format: a table

export function describe({ alias, expression, text }: SelectItem, scope: Scope, dialect: Dialect): ResultColumn {
  const title = alias ?? (dialect === 'mysql' ? mysqlTitle(expression, text) : postgresTitle(expression));
  return { title, isNumeric: isNumeric(expression, scope), isNullable: isNullable(expression, scope) };
}

function mysqlTitle(expression: Expression, text: string): string {
  if (expression.kind === 'column') return expression.name;
  // For adjacent string literals, the title is the first one.
  return expression.kind === 'value' && typeof expression.value === 'string' ? tokensOf(text, 'mysql')[0]!.text : text;
}

function postgresTitle(expression: Expression): string {
  switch (expression.kind) {
    case 'column':
      return expression.name;
    case 'call':
      return expression.name.toLowerCase();
    case 'case':
      return 'case';
    case 'exists':
      return 'exists';
    case 'cast': {
      const inner = postgresTitle(expression.operand);
      const type = expression.type.name.replace(/\(.*/, '');
      return inner === '?column?' ? (CAST_TITLES[type] ?? type) : inner;
    }
    case 'query': {
      const [item] = expression.query.items;
      return item === undefined ? '?column?' : (item.alias ?? postgresTitle(item.expression));
    }
    default:
      return '?column?';
  }
}

function isNumeric(expression: Expression, scope: Scope): boolean {
  switch (expression.kind) {
    case 'value':
      return (
        isNumber(expression.value) || (typeof expression.value === 'boolean' && scope.session.facts.dialect === 'mysql')
      );
    case 'column':
      return findColumn(scope, expression)?.field.isNumeric === true;
    case 'call':
      if (/^(MIN|MAX|COALESCE|GREATEST|LEAST|IFNULL|NULLIF)$/.test(expression.name))
        return expression.args[0] !== undefined && isNumeric(expression.args[0], scope);
      return NUMERIC_FUNCTIONS.test(expression.name);
    case 'cast':
      return /^(integer|decimal|float)$/.test(expression.type.kind);
    case 'case': {
      const [, then] = expression.whens[0]!;
      return isNumeric(then, scope);
    }
    case 'query': {
      const [row = []] = scope.ask(expression.query, scope);
      return isNumber(row[0] ?? null);
    }
    case 'variable': {
      const { session } = scope;
      const value = expression.isSystem ? session.facts.settings.get(expression.name.toLowerCase()) : undefined;
      return value === undefined
        ? isNumber(session.variables.get(expression.name.toLowerCase()) ?? null)
        : /^(\d+|ON|OFF)$/.test(value);
    }
    case 'binary': {
      if (/^[-+*/%]$|^(DIV|MOD)$/.test(expression.operator)) return expression.right.kind !== 'interval';
      return scope.session.facts.dialect === 'mysql' && expression.operator !== '||';
    }
    case 'unary':
      return expression.operator === '-' || scope.session.facts.dialect === 'mysql';
    default:
      return scope.session.facts.dialect === 'mysql';
  }
}

function isNullable(expression: Expression, scope: Scope): boolean {
  const any = (parts: readonly Expression[]) => parts.some((part) => isNullable(part, scope));
  switch (expression.kind) {
    case 'value':
      return expression.value === null;
    case 'column':
      return findColumn(scope, expression)?.field.isNullable !== false;
    case 'call':
      if (/^(COUNT|NOW|VERSION|USER|CURRENT_USER|CURDATE|UUID|CURRENT_TIMESTAMP|CONNECTION_ID)$/.test(expression.name))
        return false;
      if (/^(COALESCE|IFNULL)$/.test(expression.name)) return expression.args.every((arg) => isNullable(arg, scope));
      return AGGREGATES.test(expression.name) || expression.args.length === 0 || any(expression.args);
    case 'unary':
    case 'cast':
      return isNullable(expression.operand, scope);
    case 'binary': {
      const [first, operations] = chainOf(expression);
      return operations.reduce(
        (left, { operator, right }) =>
          /^(\/|%|DIV|MOD)$/.test(operator) || (operator !== '<=>' && (left || isNullable(right, scope))),
        isNullable(first, scope),
      );
    }
    case 'is':
    case 'exists':
      return false;
    case 'in':
      return isNullable(expression.operand, scope);
    case 'case':
      return (
        expression.otherwise === undefined || any([expression.otherwise, ...expression.whens.map(([, then]) => then)])
      );
    case 'variable':
      return !expression.isSystem;
    default:
      return true;
  }
}
