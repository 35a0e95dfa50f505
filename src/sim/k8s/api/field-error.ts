/**
 * Validation errors of one field, with the API server's messages.
 * @source staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go
 */

import { goQuote } from '../../lib/go-quote.ts';
import { goEscape } from '../../lib/json-text.ts';
export type FieldErrorType =
  | 'FieldValueNotFound'
  | 'FieldValueRequired'
  | 'FieldValueDuplicate'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'FieldValueTooFew'
  | 'FieldValueTypeInvalid'
  | 'FieldValueTooShort'
  | 'InternalError';

export interface FieldError {
  readonly type: FieldErrorType;
  /** `spec.containers[0].name` */
  readonly field: string;
  /** The text after the field: `Invalid value: "x": must be …`. */
  readonly body: string;
  /** Set by declarative validation for a text of the wrong format. */
  readonly isFormat?: true;
}

/** `Required value: detail` */
export function required(field: string, detail = ''): FieldError {
  return fieldError('FieldValueRequired', field, 'Required value', detail);
}

/** `Invalid value: <value>: detail`; objects print as JSON. */
export function invalid(field: string, value: unknown, detail: string): FieldError {
  return fieldError('FieldValueInvalid', field, `Invalid value: ${goValue(value)}`, detail);
}

/** `Invalid value: detail`, for a value that is too large to quote. */
export function invalidUnquoted(field: string, detail: string): FieldError {
  return fieldError('FieldValueInvalid', field, 'Invalid value', detail);
}

/** `Duplicate value: <value>` */
export function duplicate(field: string, value: unknown): FieldError {
  return fieldError('FieldValueDuplicate', field, `Duplicate value: ${goValue(value)}`, '');
}

/** `Not found: <value>` */
export function notFoundField(field: string, value: unknown): FieldError {
  return fieldError('FieldValueNotFound', field, `Not found: ${goValue(value)}`, '');
}

/** `Unsupported value: "x": supported values: "A", "B"` */
export function notSupported(field: string, value: unknown, supported: readonly string[]): FieldError {
  const detail = supported.length > 0 ? `supported values: ${supported.map(goQuote).join(', ')}` : '';
  return fieldError('FieldValueNotSupported', field, `Unsupported value: ${goValue(value)}`, detail);
}

/** Requires a value, and that it is one of those supported. */
export function validateChoice(
  errors: FieldError[],
  value: unknown,
  supported: readonly string[],
  field: string,
): void {
  if (value === undefined || value === '') errors.push(required(field));
  else if (!supported.includes(String(value))) errors.push(notSupported(field, value, supported));
}

/** `Forbidden: detail` */
export function forbiddenField(field: string, detail: string): FieldError {
  return fieldError('FieldValueForbidden', field, 'Forbidden', detail);
}

/** `Too long: may not be more than N bytes` */
export function tooLong(field: string, max: number, unit: 'byte' | 'character' = 'byte'): FieldError {
  return fieldError(
    'FieldValueTooLong',
    field,
    'Too long',
    `may not be more than ${max} ${unit}${max === 1 ? '' : 's'}`,
  );
}

/** `Too many: N: must have at most M items` */
export function tooMany(field: string, actual: number, max: number): FieldError {
  const items = max === 1 ? 'item' : 'items';
  return fieldError('FieldValueTooMany', field, `Too many: ${actual}`, `must have at most ${max} ${items}`);
}

/** `field: body`, as the message of a Status joins them. */
export function fieldErrorText(error: FieldError): string {
  return `${error.field}: ${error.body}`;
}

/** Go's aggregate error: one error as it is, several as `[a, b]`, duplicates once. */
export function aggregateText(texts: readonly string[]): string {
  const unique = [...new Set(texts)];
  return unique.length === 1 ? (unique[0] ?? '') : `[${unique.join(', ')}]`;
}

/** Formats a value as Go does in such errors: strings quoted, the rest as JSON. */
export function goValue(value: unknown): string {
  if (typeof value === 'string') return goQuote(value);
  if (value === undefined) return 'null';
  return goJson(value);
}

/** JSON as Go's encoder writes it: map keys sorted; `<`, `>` and `&` escaped. */
export function goJson(value: unknown): string {
  return goEscape(JSON.stringify(value, mapsSorted));
}

function mapsSorted(field: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  if (MAP_FIELD.test(field)) return sortedMap(value as Readonly<Record<string, unknown>>);
  // A label selector is a struct, in which matchLabels comes first.
  return 'matchExpressions' in value ? { matchLabels: undefined, ...value } : value;
}

/** Fields of any type that hold a map with user-defined keys. */
const MAP_FIELD = /^(matchLabels|labels|annotations|nodeSelector|limits|requests)$/i;

/** A copy with sorted keys, as Go prints maps. */
export function sortedMap<T>(map: Readonly<Record<string, T>>): Readonly<Record<string, T>> {
  const keys = Object.keys(map).sort();
  return Object.fromEntries(keys.map((key) => [key, map[key] as T]));
}

function fieldError(type: FieldErrorType, field: string, head: string, detail: string): FieldError {
  return { type, field, body: detail === '' ? head : `${head}: ${detail}` };
}
