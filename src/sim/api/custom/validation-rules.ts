/**
 * Validation rules of custom resources (`x-kubernetes-validations`): CEL expressions about a value.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go
 */
import { evaluateCel, NO_OVERLOAD } from '../cel/cel.ts';
import { optional } from '../cel/cel-values.ts';
import { COST_EXCEEDED } from '../cel/library/lists.ts';
import { type FieldError, type FieldErrorType, goValue, invalid } from '../field-error.ts';
import { celValue } from './rule-variables.ts';
import { isFields, type Schema, type ValidationRule } from './structural-schema.ts';

/** Whether the schema has any rule, at any depth. */
export function hasRules(schema: Schema): boolean {
  if ((schema['x-kubernetes-validations']?.length ?? 0) > 0) return true;
  const { properties = {}, items, additionalProperties } = schema;
  const inner = [...Object.values(properties), items, additionalProperties];
  return inner.some((part) => typeof part === 'object' && hasRules(part));
}

/** Errors of the rules that a value violates. @param old  the previous value, for transition rules */
export function validateRules(schema: Schema, value: unknown, old: unknown): readonly FieldError[] {
  const errors: FieldError[] = [];
  check(errors, schema, value, old, '');
  return errors;
}

function check(errors: FieldError[], schema: Schema, value: unknown, old: unknown, path: string): void {
  if (value === undefined || value === null) return;
  for (const rule of schema['x-kubernetes-validations'] ?? []) {
    const error = broken(schema, rule, value, old, path);
    if (error !== undefined) errors.push(error);
  }
  const { properties = {}, items, additionalProperties } = schema;
  if (Array.isArray(value)) {
    if (items === undefined) return;
    value.forEach((item: unknown, i) => {
      check(errors, items, item, counterpart(schema, item, old), `${path}[${i}]`);
    });
  } else if (isFields(value)) {
    for (const name of Object.keys(value)) {
      const inner = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
      if (typeof inner !== 'object') continue;
      check(errors, inner, value[name], isFields(old) ? old[name] : undefined, path === '' ? name : `${path}.${name}`);
    }
  }
}

/** The item with the same map keys in the old list; undefined for other list types, whose items cannot be matched. */
function counterpart(schema: Schema, item: unknown, old: unknown): unknown {
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  if (!Array.isArray(old) || schema['x-kubernetes-list-type'] !== 'map' || !isFields(item)) return undefined;
  return old.find((other: unknown) => isFields(other) && keys.every((key) => other[key] === item[key]));
}

const REASONS: Readonly<Record<string, FieldErrorType>> = {
  FieldValueForbidden: 'FieldValueForbidden',
  FieldValueRequired: 'FieldValueRequired',
  FieldValueDuplicate: 'FieldValueDuplicate',
};

function broken(
  schema: Schema,
  rule: ValidationRule,
  value: unknown,
  old: unknown,
  path: string,
): FieldError | undefined {
  const aboutChange = /\boldSelf\b/.test(rule.rule);
  if (aboutChange && old === undefined && rule.optionalOldSelf !== true) return undefined;
  const before = aboutChange ? celValue(schema, old) : undefined;
  const variables = {
    self: celValue(schema, value),
    oldSelf: rule.optionalOldSelf === true ? optional(before) : before,
  };
  const result = evaluateCel(rule.rule, variables);
  if (result.ok && result.value === true) return undefined;
  const field = `${path}${rule.fieldPath ?? ''}`.replace(/^\./, '') || '<nil>';
  const type = schema.type ?? 'object';
  if (!result.ok)
    return invalid(path || '<nil>', type, `${failureText(result.error)}: ${(rule.message || rule.rule).trim()}`);
  const written = rule.messageExpression === undefined ? undefined : evaluateCel(rule.messageExpression, variables);
  const own = written?.ok === true && typeof written.value === 'string' ? written.value : rule.message;
  const detail = own ?? `failed rule: ${rule.rule.trim()}`;
  // The message does not include objects and lists.
  const shown = type === 'object' || type === 'array' ? '' : `: ${goValue(value)}`;
  const reason = REASONS[rule.reason ?? ''] ?? 'FieldValueInvalid';
  const body = {
    FieldValueForbidden: `Forbidden: ${detail}`,
    FieldValueRequired: `Required value: ${detail}`,
    FieldValueDuplicate: `Duplicate value${shown}`,
  }[reason as string];
  return { type: reason, field, body: body ?? `Invalid value${shown}: ${detail}` };
}

function failureText(error: string): string {
  if (error === NO_OVERLOAD)
    return `'${error}': call arguments did not match a supported operator, function or macro signature for rule`;
  if (error === COST_EXCEEDED)
    return `'${error}': no further validation rules will be run due to call cost exceeds limit for rule`;
  return `${error} evaluating rule`;
}
