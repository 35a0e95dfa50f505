/** Evaluates expressions. */

import { AGGREGATES, aggregate } from './aggregate.ts';
import { calculate, quotientScale } from './decimal.ts';
import {
  divisionByZero,
  notSimulated,
  postgresError,
  SqlError,
  unknownFunction,
  unknownVariable,
  wrongValue,
} from './errors.ts';
import { functionOf, shiftTime } from './functions.ts';
import { chargeValue } from './limits.ts';
import { type Binary, type ColumnType, chainOf, type Expression, type Value } from './parse/syntax.ts';
import { findColumn, missingColumn, type Scope } from './scope.ts';
import {
  compare,
  fromStored,
  isDecimal,
  isLike,
  isNumeric,
  textOf,
  toBoolean,
  toDecimal,
  toNumber,
  toStored,
} from './values.ts';

export function evaluate(expression: Expression, scope: Scope): Value {
  return chargeValue(scope.session, compute(expression, scope));
}

function compute(expression: Expression, scope: Scope): Value {
  const { dialect } = scope.session.facts;
  switch (expression.kind) {
    case 'value':
      return typeof expression.value === 'boolean' ? booleanValue(expression.value, scope) : expression.value;
    case 'column':
      return columnValue(expression, scope);
    case 'call':
      return call(expression, scope);
    case 'unary': {
      const value = evaluate(expression.operand, scope);
      if (value === null) return null;
      if (expression.operator === 'NOT') return booleanValue(toBoolean(value) === false, scope);
      const { units, scale } = toDecimal(value);
      return isDecimal(value) ? { units: -units, scale } : -toNumber(value);
    }
    case 'binary': {
      const [first, operations] = chainOf(expression);
      let left = evaluate(first, scope);
      for (const operation of operations.slice(0, -1))
        left = chargeValue(scope.session, binary(left, operation, scope));
      return binary(left, expression, scope);
    }
    case 'is': {
      const value = evaluate(expression.operand, scope);
      const holds = expression.what === null ? value === null : value !== null && toBoolean(value) === expression.what;
      return booleanValue(holds !== expression.isNegated, scope);
    }
    case 'case': {
      const { operand: of, whens, otherwise } = expression;
      const wanted = of === undefined ? true : evaluate(of, scope);
      for (const [when, then] of whens) {
        const value = evaluate(when, scope);
        const holds = of === undefined ? toBoolean(value) === true : isEqual(wanted, value, scope, expression.at);
        if (holds) return evaluate(then, scope);
      }
      return otherwise === undefined ? null : evaluate(otherwise, scope);
    }
    case 'in': {
      const value = evaluate(expression.operand, scope);
      const { list } = expression;
      const values =
        'kind' in list
          ? scope.ask(list, scope).map(([first = null]) => first)
          : list.map((item) => evaluate(item, scope));
      if (value === null) return null;
      if (values.some((one) => isEqual(value, one, scope, expression.at))) return booleanValue(true, scope);
      return values.includes(null) ? null : booleanValue(false, scope);
    }
    case 'cast':
      return castTo(evaluate(expression.operand, scope), expression.type, scope, expression.operand.at);
    case 'query': {
      const rows = scope.ask(expression.query, scope);
      if (rows.length > 1)
        throw new SqlError(
          { code: 1242, state: '21000', text: 'Subquery returns more than 1 row' },
          { text: 'more than one row returned by a subquery used as an expression' },
        );
      return rows[0]?.[0] ?? null;
    }
    case 'exists':
      return booleanValue(scope.ask(expression.query, scope).length > 0, scope);
    case 'variable':
      return variable(expression.name, expression.isSystem, scope);
    case 'interval':
    case 'default':
      throw dialect === 'mysql'
        ? notSimulated(`${expression.kind} here`)
        : postgresError(`${expression.kind.toUpperCase()} is not allowed in this context`, { at: expression.at });
  }
}

/** MySQL has no booleans, only 1 and 0. */
export function booleanValue(value: boolean, { session }: Scope): Value {
  return session.facts.dialect === 'mysql' ? Number(value) : value;
}

function columnValue(column: Extract<Expression, { kind: 'column' }>, scope: Scope): Value {
  const alias = column.table === undefined ? scope.aliases.get(column.name.toLowerCase()) : undefined;
  const found = findColumn(scope, column);
  if (found !== undefined) return found.value;
  if (alias !== undefined && alias !== column) return evaluate(alias, { ...scope, aliases: new Map() });
  throw missingColumn(scope, column);
}

function call(expression: Extract<Expression, { kind: 'call' }>, scope: Scope): Value {
  const { name, args, at } = expression;
  const { session } = scope;
  if (AGGREGATES.test(name)) return aggregate(expression, scope, evaluate);
  const [date, interval] = args;
  if (/^(DATE_ADD|DATE_SUB|ADDDATE|SUBDATE)$/.test(name) && interval?.kind === 'interval')
    return shifted(evaluate(date!, scope), interval, /SUB/.test(name) ? -1 : 1, scope);
  const run = functionOf(name, session.facts.dialect);
  const values = args.map((arg) => evaluate(arg, scope));
  if (run === undefined)
    throw unknownFunction(session.database, name.toLowerCase(), values.map(typeName).join(', '), at);
  return run(values, session);
}

export function typeName(value: Value): string {
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'double precision';
  return isDecimal(value) ? 'numeric' : typeof value === 'boolean' ? 'boolean' : 'unknown';
}

function shifted(
  date: Value,
  { amount, unit }: Extract<Expression, { kind: 'interval' }>,
  sign: 1 | -1,
  scope: Scope,
): Value {
  const count = evaluate(amount, scope);
  return date === null || count === null
    ? null
    : shiftTime(date, toNumber(count) * sign, unit, scope.session.facts.dialect);
}

/** @param a  the value of the left operand */
function binary(a: Value, expression: Binary, scope: Scope): Value {
  const { operator, left, right, at } = expression;
  const { dialect } = scope.session.facts;
  if (operator === 'AND' || operator === '&&' || operator === 'OR') {
    const decides = operator === 'OR';
    const truth = toBoolean(a);
    if (truth === decides) return booleanValue(decides, scope);
    const b = toBoolean(evaluate(right, scope));
    if (b === decides) return booleanValue(decides, scope);
    return truth === undefined || b === undefined ? null : booleanValue(!decides, scope);
  }
  if (right.kind === 'interval') return shifted(a, right, operator === '-' ? -1 : 1, scope);
  const b = evaluate(right, scope);
  if (operator === '<=>') return booleanValue(a === null || b === null ? a === b : isEqual(a, b, scope, at), scope);
  if (a === null || b === null) return null;
  switch (operator) {
    case '=':
      return booleanValue(compareCoerced(a, b, scope, left.at, right.at) === 0, scope);
    case '<>':
    case '!=':
      return booleanValue(compareCoerced(a, b, scope, left.at, right.at) !== 0, scope);
    case '<':
      return booleanValue(compareCoerced(a, b, scope, left.at, right.at) < 0, scope);
    case '<=':
      return booleanValue(compareCoerced(a, b, scope, left.at, right.at) <= 0, scope);
    case '>':
      return booleanValue(compareCoerced(a, b, scope, left.at, right.at) > 0, scope);
    case '>=':
      return booleanValue(compareCoerced(a, b, scope, left.at, right.at) >= 0, scope);
    case 'XOR':
      return booleanValue(toBoolean(a) !== toBoolean(b), scope);
    case '||':
      return textOf(a, dialect) + textOf(b, dialect);
    case 'LIKE':
    case 'ILIKE': {
      const folds = dialect === 'mysql' || operator === 'ILIKE';
      const [text, pattern] = [textOf(a, dialect), textOf(b, dialect)];
      return booleanValue(folds ? isLike(text.toLowerCase(), pattern.toLowerCase()) : isLike(text, pattern), scope);
    }
    case 'REGEXP':
    case 'RLIKE':
    case '~':
    case '~*':
    case '!~':
      throw notSimulated('regular expressions in SQL');
    default:
      return arithmetic(a, operator, b, scope, expression);
  }
}

function isEqual(a: Value, b: Value, scope: Scope, at: number): boolean {
  return a !== null && b !== null && compareCoerced(a, b, scope, at, at) === 0;
}

/** PostgreSQL converts a string to the type of the value it is compared with. */
function compareCoerced(a: Value, b: Value, scope: Scope, leftAt: number, rightAt: number): number {
  const { dialect } = scope.session.facts;
  if (dialect === 'mysql') return compare(a, b, dialect);
  const like = (text: Value, other: Value, at: number): Value => {
    if (typeof text !== 'string' || typeof other === 'string') return text;
    return castTo(text, typeof other === 'boolean' ? BOOLEAN : Number.isInteger(other) ? INTEGER : NUMERIC, scope, at);
  };
  return compare(like(a, b, leftAt), like(b, a, rightAt), dialect);
}

const type = (kind: ColumnType['kind'], name: string): ColumnType => ({
  kind,
  name,
  most: Number.MAX_SAFE_INTEGER,
  scale: -1,
  values: [],
});
const BOOLEAN = type('boolean', 'boolean');
const INTEGER = type('integer', 'integer');
const NUMERIC = type('decimal', 'numeric');

export function castTo(value: Value, wanted: ColumnType, { session }: Scope, at: number): Value {
  const { dialect } = session.facts;
  const given =
    dialect === 'mysql' && typeof value === 'string' && /^(integer|decimal)$/.test(wanted.kind)
      ? toDecimal(value)
      : value;
  const stored = toStored(given, wanted, dialect);
  if (stored.ok) return fromStored(stored.value, wanted);
  const text = textOf(value, dialect);
  if (stored.why === 'length') return [...text].slice(0, wanted.most).join('');
  if (dialect === 'mysql') return null;
  throw stored.why === 'range'
    ? postgresError(`${wanted.name} out of range`)
    : wrongValue(text, wanted.name, wanted.name, '', 1, at);
}

function arithmetic(a: Value, operator: string, b: Value, scope: Scope, { at, left, right }: Binary): Value {
  const { dialect } = scope.session.facts;
  if (dialect === 'postgres') {
    const [x, y] = [isNumeric(a) ? a : undefined, isNumeric(b) ? b : undefined];
    if (x === undefined && left.kind !== 'value')
      throw postgresError(
        `operator does not exist: ${typeName(a) === 'unknown' ? 'text' : typeName(a)} ${operator} ${typeName(b)}`,
        { at },
      );
    if (y === undefined && right.kind === 'value' && typeof b === 'string')
      return arithmetic(a, operator, castTo(b, INTEGER, scope, right.at), scope, {
        kind: 'binary',
        operator,
        left,
        right,
        at,
      });
  }
  if ((typeof a === 'number' && !Number.isInteger(a)) || (typeof b === 'number' && !Number.isInteger(b)))
    return floating(toNumber(a), operator, toNumber(b), dialect === 'postgres');
  const [x, y] = [toDecimal(a), toDecimal(b)];
  const areWhole = !isDecimal(a) && !isDecimal(b);
  if (operator === 'DIV' || (operator === '/' && areWhole && dialect === 'postgres')) {
    if (y.units === 0n) return divided(undefined, dialect === 'postgres');
    const quotient = (x.units * 10n ** BigInt(y.scale)) / (y.units * 10n ** BigInt(x.scale));
    return toNumber({ units: quotient, scale: 0 });
  }
  const scale = dialect === 'mysql' ? x.scale + 4 : quotientScale(x, y);
  const result = calculate(x, operator === 'MOD' ? '%' : operator, y, scale);
  if (result === undefined) return divided(result, dialect === 'postgres');
  return areWhole && operator !== '/' ? toNumber(result) : result;
}

function divided(result: Value | undefined, complains: boolean): Value {
  if (result === undefined && complains) throw divisionByZero();
  return result ?? null;
}

function floating(a: number, operator: string, b: number, complains: boolean): Value {
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '%':
    case 'MOD':
      return b === 0 ? divided(undefined, complains) : a % b;
    case 'DIV':
      return b === 0 ? null : Math.trunc(a / b);
    default:
      return b === 0 ? divided(undefined, complains) : a / b;
  }
}

function variable(name: string, isSystem: boolean, { session }: Scope): Value {
  if (!isSystem) return session.variables.get(name.toLowerCase()) ?? null;
  const value = session.facts.settings.get(name.toLowerCase());
  if (value === undefined) throw unknownVariable(name);
  if (/^(ON|OFF)$/.test(value)) return Number(value === 'ON');
  return /^\d{1,15}$/.test(value) ? Number(value) : value;
}
