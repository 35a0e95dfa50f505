/** Matches documents against a filter. @source https://www.mongodb.com/docs/manual/reference/operator/query */
import { validSteadyRegex } from '../../lib/regex/steady-regex.ts';
import { type Fields, isFields, type Value } from '../shared/javascript/values.ts';
import { compare, isDocument, valueAt } from './bson.ts';
import { MongoError, UnknownPart } from './errors.ts';

export function matches(document: Fields, filter: Fields): boolean {
  return Object.entries(filter).every(([name, wanted]) => {
    if (!name.startsWith('$')) return matchesValue(valueAt(document, name), wanted);
    const parts = (Array.isArray(wanted) ? wanted : []).filter(isFields);
    const isMatch = (part: Fields) => matches(document, part);
    if (name === '$and') return parts.every(isMatch);
    if (name === '$or') return parts.some(isMatch);
    if (name === '$nor') return !parts.some(isMatch);
    if (/^\$(expr|text|where|comment|jsonSchema)$/.test(name)) throw new UnknownPart(name);
    throw new MongoError(`unknown top level operator: ${name}. If you have a field name that starts with a '$' symbol, consider using $getField or $setField.`, 'BadValue'); // biome-ignore format: a message
  });
}

function matchesValue(value: Value, wanted: Value): boolean {
  const names = isDocument(wanted) ? Object.keys(wanted) : [];
  if (!isFields(wanted) || names[0]?.startsWith('$') !== true) return isEqualOrHas(value, wanted);
  return names.every((name) => matchesOperator(name, value, wanted[name], wanted));
}

/** An array also matches if one of its items does. */
function isEqualOrHas(value: Value, wanted: Value): boolean {
  return compare(value, wanted) === 0 || (Array.isArray(value) && value.some((item) => compare(item, wanted) === 0));
}

function matchesOperator(operator: string, value: Value, operand: Value, all: Fields): boolean {
  const someItem = (test: (item: Value) => boolean) => (Array.isArray(value) ? value.some(test) : test(value));
  /** Values of different types match no range operator, such as `$gt`. */
  const ordered = (test: (order: number) => boolean) =>
    someItem((item) => typeof item === typeof operand && item !== null && test(compare(item, operand)));
  const operands = Array.isArray(operand) ? operand : [operand];
  switch (operator) {
    case '$eq':
      return isEqualOrHas(value, operand);
    case '$ne':
      return !isEqualOrHas(value, operand);
    case '$gt':
      return ordered((order) => order > 0);
    case '$gte':
      return ordered((order) => order >= 0);
    case '$lt':
      return ordered((order) => order < 0);
    case '$lte':
      return ordered((order) => order <= 0);
    case '$in':
      return operands.some((one) => isEqualOrHas(value, one));
    case '$nin':
      return !operands.some((one) => isEqualOrHas(value, one));
    case '$all':
      return operands.every((one) => isEqualOrHas(value, one));
    case '$exists':
      return (value !== undefined) === Boolean(operand);
    case '$not':
      return !matchesValue(value, operand);
    case '$size':
      return Array.isArray(value) && value.length === operand;
    case '$elemMatch':
      return Array.isArray(value) && isFields(operand) && value.some((item) => matchesItem(item, operand));
    case '$regex': {
      const pattern = regexOf(String(operand), String(all['$options'] ?? ''));
      return someItem((item) => typeof item === 'string' && pattern.test(item));
    }
    case '$options':
      return true;
    default:
      if (/^\$(mod|type|bits(All|Any)(Set|Clear)|geoIntersects|geoWithin|near|nearSphere)$/.test(operator))
        throw new UnknownPart(operator);
      throw new MongoError(`unknown operator: ${operator}`, 'BadValue');
  }
}

/** The condition is about the item itself, as in `{ $gt: 1 }`, or about its fields. */
function matchesItem(item: Value, condition: Fields): boolean {
  const isAboutItem = /^\$(?!and|or|nor)/.test(Object.keys(condition)[0] ?? '');
  return isAboutItem ? matchesValue(item, condition) : isFields(item) && matches(item, condition);
}

function regexOf(source: string, flags: string): RegExp {
  const [unknown] = /[^imsux]/.exec(flags) ?? [];
  if (unknown !== undefined) throw new MongoError(`invalid flag in regex options: ${unknown}`, 'Location51108');
  const regex = validSteadyRegex(source, flags);
  if (regex === undefined) throw new MongoError(`Regular expression is invalid: /${source}/`, 'BadValue');
  return regex;
}
