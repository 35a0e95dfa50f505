/**
 * Validation of the CEL rules in a schema: their fields, their types, and their estimated cost.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/{validation,cel_validation}.go
 */
import { compileCel, estimateCost } from '../../cel/cel.lazy.ts';
import type { Compiled } from '../../cel/cel-errors.ts';
import { celType } from '../../cel/cel-types.ts';
import { REQUEST_BYTES, type SchemaType, typeOfSchema } from '../../custom/rule-variables.ts';
import { type Schema, schemaAt, type ValidationRule } from '../../custom/structural-schema.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required } from '../../field-error.ts';

const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];
const RULE_BUDGET = 10_000_000;
const SCHEMA_BUDGET = 100_000_000;

export function validateRuleFields(errors: FieldError[], schema: Schema, given: ValidationRule, field: string): void {
  const { rule = '', message = '', messageExpression = '', reason, fieldPath = '' } = given;
  const hasLines = (text: string) => /[\r\n]/.test(text.trim());
  if (rule.trim() === '') errors.push(required(`${field}.rule`, 'rule is not specified'));
  else if (message !== '' && message.trim() === '')
    errors.push(invalid(`${field}.message`, message, 'must be non-empty if specified'));
  else if (hasLines(message)) errors.push(invalid(`${field}.message`, message, 'must not contain line breaks'));
  else if (hasLines(rule) && message === '')
    errors.push(required(`${field}.message`, 'message must be specified if rule contains line breaks'));
  if (messageExpression !== '' && messageExpression.trim() === '')
    errors.push(required(`${field}.messageExpression`, 'messageExpression must be non-empty if specified'));
  if (reason !== undefined && !REASONS.includes(reason)) errors.push(notSupported(`${field}.reason`, reason, REASONS));
  if (fieldPath !== '' && fieldPath.trim() === '')
    errors.push(invalid(`${field}.fieldPath`, fieldPath, 'must be non-empty if specified'));
  if (/[\r\n]/.test(fieldPath)) errors.push(invalid(`${field}.fieldPath`, fieldPath, 'must not contain line breaks'));
  if (typeof schemaAt(schema, fieldPath) === 'string')
    errors.push(invalid(`${field}.fieldPath`, fieldPath, 'must be a valid path'));
}

interface SchemaPosition {
  readonly field: string;
  /** How often a value can occur here in one object; undefined if the schema sets no limit. */
  readonly count: number | undefined;
  /** The outermost list whose items cannot be matched with those of the old object. */
  readonly unmatched: string | undefined;
}

interface Findings {
  readonly errors: FieldError[];
  readonly costs: { readonly field: string; readonly cost: number }[];
  readonly root: Schema;
}

/** @param root  a schema without other errors */
export function compileRules(errors: FieldError[], root: Schema, field: string): void {
  const costs: Findings['costs'] = [];
  compileBelow({ errors, costs, root }, root, { field, count: 1, unmatched: undefined });
  const total = costs.reduce((sum, { cost }) => sum + cost, 0);
  if (total <= SCHEMA_BUDGET) return;
  const largest = costs.filter(({ cost }) => cost >= SCHEMA_BUDGET / 100).sort((a, b) => b.cost - a.cost);
  for (const rule of largest.slice(0, 4))
    errors.push(
      forbiddenField(
        rule.field,
        'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
      ),
    );
  const name = 'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema';
  errors.push(forbiddenField(field, overBudget(name, total / SCHEMA_BUDGET)));
}

function compileBelow(findings: Findings, schema: Schema, position: SchemaPosition): void {
  const { properties = {}, items, additionalProperties, 'x-kubernetes-validations': rules = [] } = schema;
  const { field, count, unmatched } = position;
  const times = (most: number | undefined) => (count === undefined || most === undefined ? undefined : count * most);
  if (typeof additionalProperties === 'object')
    compileBelow(findings, additionalProperties, {
      field: `${field}.additionalProperties`,
      count: times(schema.maxProperties),
      unmatched,
    });
  for (const name of Object.keys(properties).sort())
    compileBelow(findings, properties[name] ?? {}, { ...position, field: `${field}.properties[${name}]` });
  if (items) {
    const outermost = unmatched ?? (schema['x-kubernetes-list-type'] === 'map' ? undefined : field);
    compileBelow(findings, items, { field: `${field}.items`, count: times(schema.maxItems), unmatched: outermost });
  }
  if (rules.length === 0) return;
  const type = typeOfSchema(schema, schema === findings.root);
  const at = `${field}.x-kubernetes-validations`;
  if (type === undefined)
    findings.errors.push({ type: 'InternalError', field: at, body: `Internal error: ${UNTYPED}` });
  else rules.forEach((rule, i) => void compileRule(findings, rule, type, { ...position, field: `${at}[${i}]` }));
}

const UNTYPED =
  'internal error: failed to construct type information for x-kubernetes-validations rules: unable to convert structural schema to CEL declarations';

function compileRule(
  findings: Findings,
  given: ValidationRule,
  self: SchemaType,
  { field, count, unmatched }: SchemaPosition,
): void {
  const { errors } = findings;
  const { rule, messageExpression, optionalOldSelf } = given;
  const variables = new Map([
    ['self', self],
    ['oldSelf', optionalOldSelf === true ? celType('optional', self) : self],
  ]);
  const refuse = (name: string, detail: string) =>
    void errors.push(invalid(`${field}.${name}`, inGoForm(given), detail));
  const compiled = ofType(compileCel(rule, variables), 'bool', 'cel expression must evaluate to a bool');
  if (typeof compiled === 'string') refuse('rule', compiled);
  else {
    const runs = count ?? Math.floor(REQUEST_BYTES / (self.minBytes + 1));
    charge(findings, field, 'rule', estimateCost(compiled, self) * runs);
    const message = messageExpression
      ? ofType(compileCel(messageExpression, variables), 'string', 'must evaluate to a string')
      : undefined;
    if (typeof message === 'string') refuse('messageExpression', `messageExpression ${message}`);
    else if (message !== undefined) charge(findings, field, 'messageExpression', estimateCost(message, self));
  }
  if (typeof compiled === 'string' || !compiled.used.has('oldSelf')) {
    if (optionalOldSelf !== undefined)
      errors.push(
        invalid(`${field}.optionalOldSelf`, optionalOldSelf, 'may not be set if oldSelf is not used in rule'),
      );
  } else if (unmatched !== undefined)
    errors.push(
      invalid(
        `${field}.rule`,
        rule,
        `oldSelf cannot be used on the uncorrelatable portion of the schema within ${unmatched}`,
      ),
    );
}

function ofType(compiled: Compiled | string, type: string, complaint: string): Compiled | string {
  return typeof compiled === 'string' || compiled.type.name === type ? compiled : complaint;
}

function charge({ errors, costs }: Findings, rule: string, name: string, cost: number): void {
  const field = `${rule}.${name}`;
  costs.push({ field, cost });
  if (cost > RULE_BUDGET) errors.push(forbiddenField(field, overBudget(`estimated ${name} cost`, cost / RULE_BUDGET)));
}

function overBudget(name: string, factor: number): string {
  const shown = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  const advice =
    'try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared';
  return `${name} exceeds budget by factor of ${shown}x (${advice})`;
}

function inGoForm(given: ValidationRule): object {
  return {
    Rule: given.rule,
    Message: given.message ?? '',
    MessageExpression: given.messageExpression ?? '',
    Reason: given.reason ?? null,
    FieldPath: given.fieldPath ?? '',
    OptionalOldSelf: given.optionalOldSelf ?? null,
  };
}
