/**
 * Where Kubernetes' validator departs from JSON Schema.
 * @source k8s.io/kube-openapi/pkg/validation/validate, apiextensions-apiserver/pkg/apiserver/validation/{validation,formats}.go
 */
import { at, list, sameValue, text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import type { Failure } from '../../../lib/json-schema/failure.ts';
import { type Dialect, typeOf } from '../../../lib/json-schema/validate.ts';
import { goRegexProblem } from '../../../lib/regex/go-regex.ts';
import { hasFormat, isKnownFormat } from './string-formats.ts';

/** A definition is refused if it has another keyword of draft 4, and loses the keywords of later drafts when it is decoded. */
export const KUBERNETES: Dialect = {
  stopsAtMismatch: false,
  keywords(schema) {
    const type = schema['x-kubernetes-int-or-string'] === true ? ['integer', 'string'] : text(schema, 'type');
    const [format, pattern] = [text(schema, 'format'), text(schema, 'pattern')];
    return {
      ...schema,
      // `format` alone also checks the type.
      type: type === '' && !isKnownFormat(format) ? undefined : type,
      format: isKnownFormat(format, typeof type === 'string' ? type : '') ? format : undefined,
      enum: list(schema, 'enum').length > 0 ? schema['enum'] : undefined,
      // A definition with an invalid pattern or `patternProperties` is refused, but its defaults are validated first.
      pattern: pattern !== '' && goRegexProblem(pattern) === undefined ? pattern : undefined,
      patternProperties: undefined,
    };
  },
  adapt(schema, value, failures) {
    if (value === null)
      return { type: schema['nullable'] === true ? undefined : schema['type'] || undefined, enum: schema['enum'] };
    return typeof value === 'number' ? forNumber(schema, value, failures) : schema;
  },
  hasType(types, value, { format }) {
    const isNumeric = types.includes('integer') || types.includes('number');
    if (format !== undefined && !isNumeric && (typeof value === 'string' || Array.isArray(value))) return true;
    return types.includes(schemaTypeOf(value)) || (typeof value === 'number' && types.includes('number'));
  },
  // Go converts the value to the type of the choice, which drops a fraction.
  isChoice: (choice, value) =>
    value !== null && sameValue(choice, typeof value === 'number' && isInteger(choice) ? Math.trunc(value) : value),
  isMultiple(value, factor) {
    if (isInteger(value) && isInteger(factor)) return value % factor === 0;
    const times = factor < 1 ? (1 / factor) * value : value / factor;
    return Math.abs(times - Math.round(times)) <= Math.abs(Math.round(times)) * 1e-9;
  },
  formatProblem: (format, value) => (hasFormat(format, value) ? undefined : 'invalid'),
};

const MAX_INT32 = 2_147_483_647;
const MAX_INT64 = Number(1n << 63n);
const MAX_FLOAT32 = 3.4028235e38;

/** Whether Go decodes the value as an int64. */
export function isInteger(value: unknown): boolean {
  return Number.isInteger(value) && Math.abs(Number(value)) <= MAX_INT64;
}

export function schemaTypeOf(value: unknown): string {
  return isInteger(value) ? 'integer' : typeOf(value);
}

const LIMITS = { multipleOf: 'MultipleOf', minimum: 'Minimum boundary', maximum: 'Maximum boundary' };

/** The value and the limits must fit the format. For an integer, the limits lose their fractions. */
function forNumber(schema: JsonObject, value: number, failures: Failure[]): JsonObject {
  const { type, format } = schema;
  const check = (number: number, name: string) => {
    const fits =
      type === 'integer'
        ? isInteger(number) && (format !== 'int32' || (number >= -MAX_INT32 - 1 && number <= MAX_INT32))
        : format !== 'float' || Math.abs(number) <= MAX_FLOAT32;
    const form = format === undefined ? '(default format)' : `with format ${format}`;
    if (!fits) failures.push({ kind: 'range', reason: `${name} value must be of type ${type} ${form}` });
    return fits;
  };
  check(value, 'Checked');
  let adapted = schema;
  for (const [keyword, name] of Object.entries(LIMITS)) {
    const limit = schema[keyword];
    if (typeof limit === 'number' && check(limit, name) && isInteger(value) && !Number.isInteger(limit))
      adapted = { ...adapted, [keyword]: Math.trunc(limit) };
  }
  return adapted;
}

/** Roughly how many checks a schema makes of a value. If no alternative fits, the errors shown are those of the one with the most. */
export function checkCount(schema: unknown, value: unknown): number {
  if (!isRecord(schema)) return 0;
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  const inPlace = (keyword: string) => list(schema, keyword).map((each) => checkCount(each, value));
  const { properties, items } = schema;
  const fields = isRecord(value) && isRecord(properties) ? Object.entries(value) : [];
  return sum([
    5 + (typeof value === 'number' || Array.isArray(value) ? 1 : 0),
    isKnownFormat(text(schema, 'format')) ? (typeof value === 'string' ? 3 : 1) : 0,
    sum(inPlace('allOf')),
    ...['anyOf', 'oneOf'].map((keyword) => inPlace(keyword).reduce((most, count) => Math.max(most, count), 0)),
    sum(fields.map(([name, field]) => checkCount(at(properties, name), field))),
    sum(Array.isArray(value) ? value.map((item) => checkCount(items, item)) : []),
  ]);
}
