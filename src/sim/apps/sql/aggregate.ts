/** Aggregate functions, which compute one value from the rows of a group. */
import { calculate, type Decimal, decimalOf, quotientScale, rescale } from './decimal.ts';
import { mysqlError, postgresError } from './errors.ts';
import type { Expression, Value } from './parse/syntax.ts';
import type { Scope } from './scope.ts';
import { compare, isDecimal, sameKey, textOf, toBoolean, toDecimal, toNumber } from './values.ts';

export const AGGREGATES =
  /^(COUNT|SUM|AVG|MIN|MAX|GROUP_CONCAT|STRING_AGG|BOOL_AND|BOOL_OR|ARRAY_AGG|JSON_AGG|STDDEV|VARIANCE)$/;

type Call = Extract<Expression, { kind: 'call' }>;

export function aggregate(call: Call, scope: Scope, evaluate: (expression: Expression, scope: Scope) => Value): Value {
  const { name, args, isDistinct, hasStar, at } = call;
  const { group, session } = scope;
  const { dialect } = session.facts;
  if (group === undefined) {
    if (dialect === 'mysql') throw mysqlError(1111, 'HY000', 'Invalid use of group function');
    throw postgresError(
      `aggregate functions are not allowed in ${scope.clause === 'where clause' ? 'WHERE' : 'this clause'}`,
      { at },
    );
  }
  if (hasStar) return group.length;
  const [first = call, second] = args;
  let values = group.map((row) => evaluate(first, row)).filter((value) => value !== null);
  if (isDistinct) values = [...new Map(values.map((value) => [sameKey(value, dialect), value])).values()];
  if (name === 'COUNT') return values.length;
  if (values.length === 0) return null;
  switch (name) {
    case 'MIN':
      return values.reduce((best, value) => (compare(value, best, dialect) < 0 ? value : best));
    case 'MAX':
      return values.reduce((best, value) => (compare(value, best, dialect) > 0 ? value : best));
    case 'SUM':
    case 'AVG': {
      if (values.some((value) => typeof value === 'number' && !Number.isInteger(value))) {
        const sum = values.reduce<number>((all, value) => all + toNumber(value), 0);
        return name === 'SUM' ? sum : sum / values.length;
      }
      const sum = values.reduce<Decimal>((all, value) => calculate(all, '+', toDecimal(value), 0)!, decimalOf(0));
      // In PostgreSQL, the sum of integers is an integer.
      if (name === 'SUM') return dialect === 'postgres' && !values.some(isDecimal) ? toNumber(sum) : sum;
      const count = decimalOf(values.length);
      const scale = dialect === 'mysql' ? sum.scale + 4 : quotientScale(sum, count);
      return rescale(calculate(sum, '/', count, scale)!, scale);
    }
    case 'GROUP_CONCAT':
    case 'STRING_AGG': {
      const separator = second === undefined ? ',' : textOf(evaluate(second, scope), dialect);
      return values.map((value) => textOf(value, dialect)).join(separator);
    }
    case 'BOOL_AND':
      return values.every((value) => toBoolean(value) === true);
    case 'BOOL_OR':
      return values.some((value) => toBoolean(value) === true);
    default:
      throw mysqlError(1235, '42000', `not simulated: ${name}`);
  }
}

/** Whether an expression contains an aggregate function, outside of subqueries. */
export function hasAggregate(expression: Expression): boolean {
  return allParts(expression).some((part) => part.kind === 'call' && AGGREGATES.test(part.name));
}

/**
 * An expression with all others in it, in the order of the text, without those in subqueries.
 * @param skips  leaves an expression out, with its parts
 */
export function allParts(expression: Expression, skips?: (part: Expression) => boolean): Expression[] {
  const all: Expression[] = [];
  const open = [expression];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (skips?.(next) === true) continue;
    all.push(next);
    for (const part of partsOf(next).toReversed()) open.push(part);
  }
  return all;
}

/** Direct operands of an expression, without those in subqueries. */
function partsOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'call':
      return expression.args;
    case 'unary':
    case 'cast':
    case 'is':
      return [expression.operand];
    case 'binary':
      return [expression.left, expression.right];
    case 'in':
      return 'kind' in expression.list ? [expression.operand] : [expression.operand, ...expression.list];
    case 'interval':
      return [expression.amount];
    case 'case': {
      const { operand: of, whens, otherwise } = expression;
      return [...(of === undefined ? [] : [of]), ...whens.flat(), ...(otherwise === undefined ? [] : [otherwise])];
    }
    default:
      return [];
  }
}
