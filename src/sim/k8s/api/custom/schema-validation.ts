/**
 * Validates a custom resource against its OpenAPI schema, with the messages of Kubernetes' validator.
 * @source k8s.io/kube-openapi/pkg/validation/{validate,errors}, apiextensions-apiserver/pkg/apiserver/validation/validation.go
 */

import { goFloat } from '../../../lib/go-float.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import type { Failure, Part } from '../../../lib/json-schema/failure.ts';
import { validate } from '../../../lib/json-schema/validate.ts';
import { LimitError } from '../../../lib/limit.ts';
import { type FieldError, goJson, invalid, notSupported, required, tooLong, tooMany } from '../field-error.ts';
import { isUnchanged, oldField, oldItem } from './ratcheting.ts';
import { checkCount, isInteger, KUBERNETES, schemaTypeOf } from './schema-dialect.ts';
import { isKnownFormat } from './string-formats.ts';
import { fieldSchema, type Schema } from './structural-schema.ts';

/** The field of errors that are about no single field. */
export const NO_FIELD = '<nil>';

/** A value, and what is known about it. */
interface Subject {
  readonly schema: Schema;
  readonly value: unknown;
  readonly path: string;
  readonly old: unknown;
}

/**
 * All schema violations of a value, except those in parts that an update leaves unchanged.
 * @param path  `spec.size`; empty for the whole object
 * @param old   the value before the update
 */
export function validateValue(schema: Schema, value: unknown, path: string, old?: unknown): readonly FieldError[] {
  try {
    return errorsOf(validate(schema, value, KUBERNETES).causes, { schema, value, path, old });
  } catch (error) {
    if (error instanceof LimitError) return [typeError(NO_FIELD, '', error.message)];
    throw error;
  }
}

/** The order of Kubernetes' checks. */
const ORDER =
  `type anyOf oneOf allOf not maxLength minLength pattern format range multipleOf minimum exclusiveMinimum maximum
  exclusiveMaximum item minItems maxItems enum minProperties maxProperties additionalProperties field required`.split(
    /\s+/,
  );
const TEXT_CHECKS = ['maxLength', 'minLength', 'pattern'];

function checkOf(failure: Failure): string {
  if (failure.kind === 'part') return typeof failure.key === 'number' ? 'item' : 'field';
  return failure.kind === 'bound' ? failure.keyword : failure.kind;
}

function errorsOf(failures: readonly Failure[], subject: Subject): readonly FieldError[] {
  const { schema, value, old } = subject;
  if (failures.length === 0 || (old !== undefined && isUnchanged(schema, value, old))) return [];
  const nameOf = (failure: Failure) => (failure.kind === 'part' && typeof failure.key === 'string' ? failure.key : '');
  const sorted = failures.toSorted(
    (a, b) =>
      ORDER.indexOf(checkOf(a)) - ORDER.indexOf(checkOf(b)) ||
      Number(nameOf(a) > nameOf(b)) - Number(nameOf(a) < nameOf(b)),
  );
  // A text gets only the first of its errors.
  const [, ...hidden] = sorted.filter((failure) => TEXT_CHECKS.includes(checkOf(failure)));
  return sorted.flatMap((failure) => (hidden.includes(failure) ? [] : worded(failure, subject)));
}

const below = (path: string, name: string) => (path === '' ? name : `${path}.${name}`);

function worded(failure: Failure, subject: Subject): readonly FieldError[] {
  const { schema, value, path } = subject;
  switch (failure.kind) {
    case 'part':
      return errorsOf(failure.causes, partOf(subject, failure));
    case 'type':
      return [wrongType(subject, failure.types)];
    case 'format':
      return [notOfType(path, failure.format, String(value))];
    case 'range':
      return [invalid(NO_FIELD, '', `${failure.reason} in ${path}`)];
    case 'enum': {
      const choices = failure.choices.map((choice) => (typeof choice === 'string' ? choice : goJson(choice)));
      return [notSupported(path, value, choices)];
    }
    case 'pattern':
      return [invalid(path, value, `${path} in body should match '${failure.pattern}'`)];
    case 'bound':
      return [beyondBound(failure, subject)];
    case 'required':
      return failure.names.map((name) => required(below(path, name)));
    case 'additionalProperties':
      return failure.names.map((name) => invalid(path, name, `${path}.${name} in body is a forbidden property`));
    case 'not':
      return [must(path, 'not validate the schema (not)')];
    case 'allOf':
    case 'anyOf':
    case 'oneOf':
      return combinationErrors(failure, schema[failure.kind] ?? [], subject);
    default:
      // The other failures come from keywords that a definition cannot have.
      return [];
  }
}

function partOf({ schema, path, old }: Subject, { key = '', value }: Part): Subject {
  return typeof key === 'number'
    ? { schema: schema.items ?? {}, value, path: `${path}[${key}]`, old: oldItem(schema, value, old) }
    : { schema: fieldSchema(schema, key) ?? {}, value, path: below(path, key), old: oldField(old, key) };
}

/** A type error, which also makes the CEL rules be skipped. */
function typeError(field: string, value: unknown, detail: string): FieldError {
  return { ...invalid(field, value, detail), type: 'FieldValueTypeInvalid' };
}

function notOfType(path: string, type: string, actual: string): FieldError {
  return typeError(path, actual, `${path} in body must be of type ${type}: ${goQuote(actual)}`);
}

/** With a format, the message compares formats instead of types. */
function wrongType({ schema: { format = '', type }, value, path }: Subject, types: readonly string[]): FieldError {
  const namesFormat =
    isKnownFormat(format, type) && value !== null && typeof value !== 'string' && !Array.isArray(value);
  if (!namesFormat) return notOfType(path, types.join(','), schemaTypeOf(value));
  return notOfType(path, format, typeof value !== 'number' ? '' : isInteger(value) ? 'int64' : 'float64');
}

const COMPARISONS = {
  minimum: 'greater than or equal to',
  maximum: 'less than or equal to',
  exclusiveMinimum: 'greater than',
  exclusiveMaximum: 'less than',
  multipleOf: 'a multiple of',
};

function beyondBound(
  { keyword, actual, limit }: Extract<Failure, { kind: 'bound' }>,
  { value, path }: Subject,
): FieldError {
  const should = (shown: unknown, words: string) => invalid(path, shown, `${path} in body should ${words}`);
  switch (keyword) {
    case 'maxLength':
      return tooLong(path, limit);
    case 'minLength':
      return should(value, `be at least ${limit} chars long`);
    case 'maxItems':
    case 'maxProperties':
      return tooMany(path, actual, limit);
    case 'minItems':
    case 'minProperties':
      return should(actual, `have at least ${limit} ${keyword.slice(3).toLowerCase()}`);
    default: {
      const printed = (number: number) => (isInteger(actual) && isInteger(number) ? String(number) : goFloat(number));
      const isBadFactor = keyword === 'multipleOf' && limit <= 0;
      const detail = isBadFactor
        ? `factor MultipleOf declared for ${path} must be positive: ${printed(limit)}`
        : `${path} in body should be ${COMPARISONS[keyword]} ${printed(limit)}`;
      return { ...invalid(path, '', ''), body: `Invalid value: ${printed(isBadFactor ? limit : actual)}: ${detail}` };
    }
  }
}

function must(path: string, words: string): FieldError {
  return invalid(NO_FIELD, '', `${goQuote(path)} must ${words}`);
}

/** The alternatives get no old value, so they apply to unchanged fields of a changed value too. */
function combinationErrors(
  { kind, matched, parts }: Extract<Failure, { kind: 'allOf' | 'anyOf' | 'oneOf' }>,
  alternatives: readonly Schema[],
  { value, path }: Subject,
): readonly FieldError[] {
  const errorsOfPart = ({ schema, causes }: Part) =>
    errorsOf(causes, { schema: alternatives.find((each) => each === schema) ?? {}, value, path, old: undefined });
  if (kind === 'allOf') {
    const summary = must(path, `validate all the schemas (allOf)${matched.length === 0 ? '. None validated' : ''}`);
    return [...parts.flatMap(errorsOfPart), summary];
  }
  const found = matched.length === 0 ? 'none valid' : `${matched.length} valid alternatives`;
  const summary = kind === 'anyOf' ? 'at least one schema (anyOf)' : `one and only one schema (oneOf). Found ${found}`;
  const ranked = matched.length > 0 ? [] : parts.map((part) => ({ part, count: checkCount(part.schema, value) }));
  const [best] = ranked.sort((a, b) => b.count - a.count);
  return [must(path, `validate ${summary}`), ...(best === undefined ? [] : errorsOfPart(best.part))];
}
