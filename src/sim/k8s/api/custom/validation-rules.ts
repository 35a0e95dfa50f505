/**
 * Validation rules of custom resources (`x-kubernetes-validations`): CEL expressions about a value.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go
 */
import { evaluateCel } from '../cel/cel.lazy.ts';
import type { Bill } from '../cel/cel-meter.ts';
import { optional } from '../cel/cel-values.ts';
import { COST_BUDGET, COST_EXCEEDED, NO_OVERLOAD, OUT_OF_BUDGET } from '../cel/cel-words.ts';
import { type FieldError, type FieldErrorType, fieldErrorText, goValue, invalid } from '../field-error.ts';
import { isUnchanged, oldField, oldItem } from './ratcheting.ts';
import { celValue } from './rule-variables.ts';
import { NO_FIELD } from './schema-validation.ts';
import {
  type Fields,
  fieldPath,
  fieldSchema,
  isFields,
  type Schema,
  type ValidationRule,
} from './structural-schema.ts';

/** Whether the schema has any rule, at any depth. */
export function hasRules(schema: Schema): boolean {
  if ((schema['x-kubernetes-validations']?.length ?? 0) > 0) return true;
  const { properties = {}, items, additionalProperties } = schema;
  const inner = [...Object.values(properties), items, additionalProperties];
  return inner.some((part) => typeof part === 'object' && hasRules(part));
}

/** A value in an object. */
interface Part {
  readonly schema: Schema;
  readonly value: unknown;
  /** Undefined if the value is new, or cannot be matched with an old one. */
  readonly old: unknown;
  readonly path: string;
  readonly parent?: Part;
}

/**
 * Errors of the rules that a value violates.
 * @param old   the value before the update
 * @param warn  receives the violations in parts that the update leaves unchanged, which are no errors
 */
export function validateRules(
  schema: Schema,
  value: unknown,
  old: unknown,
  warn?: (text: string) => void,
): readonly FieldError[] {
  const bill = { cost: 0 };
  const check = (part: Part): readonly FieldError[] => {
    if (part.value === undefined || part.value === null) return [];
    const own = (part.schema['x-kubernetes-validations'] ?? []).flatMap((rule) => {
      if (bill.cost > COST_BUDGET) return [];
      const error = broken(rule, part, bill, warn);
      return bill.cost > COST_BUDGET
        ? invalid(part.path || NO_FIELD, part.schema.type ?? 'object', OUT_OF_BUDGET)
        : (error ?? []);
    });
    return [...own, ...partsOf(part).flatMap(check)];
  };
  return check({ schema, value, old, path: '' });
}

function partsOf(parent: Part): readonly Part[] {
  const { schema, value, old, path } = parent;
  const { items } = schema;
  if (Array.isArray(value) && items !== undefined)
    return value.map((item: unknown, i) => ({
      schema: items,
      value: item,
      old: oldItem(schema, item, old),
      path: `${path}[${i}]`,
      parent,
    }));
  return (isFields(value) ? Object.entries(value) : []).flatMap(([name, field]) => {
    const inner = fieldSchema(schema, name);
    return inner
      ? [{ schema: inner, value: field, old: oldField(old, name), path: fieldPath(schema, path, name), parent }]
      : [];
  });
}

/** An item of a list without keys has no old value; it is kept if the whole list is. */
function isKept({ schema, value, old, parent }: Part): boolean {
  return old === undefined ? parent !== undefined && isKept(parent) : isUnchanged(schema, value, old);
}

const REASONS: Readonly<Record<string, FieldErrorType>> = {
  FieldValueForbidden: 'FieldValueForbidden',
  FieldValueRequired: 'FieldValueRequired',
  FieldValueDuplicate: 'FieldValueDuplicate',
};

/** Ratcheting excuses neither a transition rule nor a rule that cannot be evaluated. */
function broken(rule: ValidationRule, part: Part, bill: Bill, warn?: (text: string) => void): FieldError | undefined {
  const { schema, value, path } = part;
  const old = part.old ?? undefined;
  const aboutChange = /\boldSelf\b/.test(rule.rule);
  if (aboutChange && old === undefined && rule.optionalOldSelf !== true) return undefined;
  const before = aboutChange ? celValue(schema, old) : undefined;
  const variables = {
    self: celValue(schema, value),
    oldSelf: rule.optionalOldSelf === true ? optional(before) : before,
  };
  const result = evaluateCel(rule.rule, variables, bill);
  if (result.ok && result.value === true) return undefined;
  if (!result.ok) {
    const detail = `${failureText(result.error)}: ${(rule.message || rule.rule).trim()}`;
    return invalid(path || NO_FIELD, schema.type ?? 'object', detail);
  }
  const error = violation(rule, part, messageOf(rule, variables));
  if (aboutChange || !isKept(part)) return error;
  warn?.(fieldErrorText(error));
  return undefined;
}

const MAX_MESSAGE_LENGTH = 5 * 1024;

/** The result of `messageExpression` counts only if it is one line of text. */
function messageOf({ rule, message, messageExpression }: ValidationRule, variables: Fields): string {
  const result = messageExpression === undefined ? undefined : evaluateCel(messageExpression, variables);
  const written = result?.ok === true && typeof result.value === 'string' ? result.value.trim() : '';
  if (written !== '' && !written.includes('\n') && written.length <= MAX_MESSAGE_LENGTH) return written;
  return message?.trim() || `failed rule: ${rule.trim()}`;
}

function violation(rule: ValidationRule, { schema, value, path }: Part, detail: string): FieldError {
  const field = `${path}${rule.fieldPath ?? ''}`.replace(/^\./, '') || NO_FIELD;
  const type = schema.type ?? 'object';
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
  if (error.startsWith(NO_OVERLOAD))
    return `'${error}': call arguments did not match a supported operator, function or macro signature for rule`;
  if (error === COST_EXCEEDED)
    return `'${error}': no further validation rules will be run due to call cost exceeds limit for rule`;
  return `${error} evaluating rule`;
}
