/**
 * Validation of a Job's podFailurePolicy and successPolicy.
 * @source pkg/apis/batch/validation/validation.go validatePodFailurePolicy, validateSuccessPolicy
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { duplicate, type FieldError, invalid, notSupported, required, tooLong } from '../field-error.ts';
import { pushComplaints, validateNonNegative } from '../metadata.ts';
import { isQualifiedName } from '../names.ts';
import type { Job } from '../types.ts';
import { CONDITION_STATUSES, validateCount } from './common-validation.ts';

type JobSpec = Job['spec'];

interface FailureRule {
  readonly action?: string;
  readonly onExitCodes?: {
    readonly containerName?: string;
    readonly operator?: string;
    readonly values?: readonly number[] | null;
  };
  readonly onPodConditions?: readonly { readonly type?: string; readonly status?: string }[];
}

const ACTIONS = ['Count', 'FailIndex', 'FailJob', 'Ignore'];
const OPERATORS = ['In', 'NotIn'];
const MAX_RULES = 20;
const MAX_CONDITIONS = 20;
const MAX_EXIT_CODES = 255;
const MAX_INDEXES_LENGTH = 65_536;

export function validateFailurePolicy(errors: FieldError[], spec: JobSpec, field: string): void {
  // The required list is null when it is missing.
  const rules = (spec['podFailurePolicy'] as { readonly rules: readonly FailureRule[] | null }).rules ?? [];
  validateCount(errors, rules, MAX_RULES, `${field}.rules`);
  rules.forEach((rule, i) => {
    const { action = '', onExitCodes, onPodConditions = [] } = rule;
    const path = `${field}.rules[${i}]`;
    if (action === 'FailIndex') {
      if (spec['backoffLimitPerIndex'] === undefined) {
        errors.push(invalid(`${path}.action`, action, 'requires the backoffLimitPerIndex to be set'));
      }
    } else validateOneOf(errors, action, ACTIONS, `${path}.action`);
    if (onExitCodes !== undefined) validateExitCodes(errors, onExitCodes, spec, `${path}.onExitCodes`);
    validateCount(errors, onPodConditions, MAX_CONDITIONS, `${path}.onPodConditions`);
    onPodConditions.forEach(({ type = '', status = '' }, j) => {
      const at = `${path}.onPodConditions[${j}]`;
      pushComplaints(errors, `${at}.type`, type, isQualifiedName(type));
      validateOneOf(errors, status, CONDITION_STATUSES, `${at}.status`);
    });
    if ((onExitCodes !== undefined) !== onPodConditions.length > 0) return;
    const detail =
      onExitCodes === undefined
        ? 'specifying one of OnExitCodes and OnPodConditions is required'
        : 'specifying both OnExitCodes and OnPodConditions is not supported';
    errors.push({ ...invalid(path, null, detail), body: `Invalid value: ${detail}` });
  });
}

function validateOneOf(errors: FieldError[], value: string, known: readonly string[], field: string): void {
  if (value === '') errors.push(required(field, `valid values: [${known.map((one) => `"${one}"`).join(' ')}]`));
  else if (!known.includes(value)) errors.push(notSupported(field, value, known));
}

function validateExitCodes(
  errors: FieldError[],
  { containerName, operator = '', values: given }: NonNullable<FailureRule['onExitCodes']>,
  spec: JobSpec,
  field: string,
): void {
  const values = given ?? [];
  validateOneOf(errors, operator, OPERATORS, `${field}.operator`);
  const { containers = [], initContainers = [] } = spec.template.spec;
  if (containerName !== undefined && ![...containers, ...initContainers].some(({ name }) => name === containerName)) {
    const detail = 'must be one of the container or initContainer names in the pod template';
    errors.push(invalid(`${field}.containerName`, containerName, detail));
  }
  if (values.length === 0) errors.push(invalid(`${field}.values`, given ?? null, 'at least one value is required'));
  validateCount(errors, values, MAX_EXIT_CODES, `${field}.values`);
  values.forEach((value, i) => {
    const at = `${field}.values[${i}]`;
    if (operator === 'In' && value === 0) errors.push(invalid(at, value, 'must not be 0 for the In operator'));
    if (values.indexOf(value) < i) errors.push(duplicate(at, value));
  });
  if (values.some((value, i) => value < (values[i - 1] ?? value))) {
    errors.push(invalid(`${field}.values`, values, 'must be ordered'));
  }
}

interface SuccessRule {
  readonly succeededIndexes?: string;
  readonly succeededCount?: number;
}

export function validateSuccessPolicy(errors: FieldError[], spec: JobSpec, field: string): void {
  const rules = (spec['successPolicy'] as { readonly rules: readonly SuccessRule[] | null }).rules ?? [];
  if (rules.length === 0) {
    errors.push(required(`${field}.rules`, 'at least one rules must be specified when the successPolicy is specified'));
  }
  validateCount(errors, rules, MAX_RULES, `${field}.rules`);
  const completions = spec.completions ?? 0;
  rules.forEach(({ succeededCount: count, succeededIndexes }, i) => {
    const path = `${field}.rules[${i}]`;
    if (count === undefined && succeededIndexes === undefined) {
      errors.push(required(path, 'at least one of succeededCount or succeededIndexes must be specified'));
    }
    if ((succeededIndexes?.length ?? 0) > MAX_INDEXES_LENGTH)
      errors.push(tooLong(`${path}.succeededIndexes`, MAX_INDEXES_LENGTH));
    const indexes = readIndexRanges(succeededIndexes ?? '', completions);
    if (typeof indexes === 'string') {
      const detail = `error parsing succeededIndexes: ${indexes}`;
      errors.push(invalid(`${path}.succeededIndexes`, succeededIndexes, detail));
    }
    if (count === undefined) return;
    validateNonNegative(errors, count, `${path}.succeededCount`);
    if (count > completions) {
      const detail = `must be less than or equal to ${completions} (the number of specified completions)`;
      errors.push(invalid(`${path}.succeededCount`, count, detail));
    }
    const listed = typeof indexes === 'string' ? 0 : indexes.reduce((sum, [from, to]) => sum + to - from + 1, 0);
    if (succeededIndexes === undefined || count <= listed) return;
    const detail = `must be less than or equal to ${listed} (the number of indexes in the specified succeededIndexes field)`;
    errors.push(invalid(`${path}.succeededCount`, count, detail));
  });
}

/** The ranges of a text such as `1,3-5`, or the error. */
export function readIndexRanges(
  text: string,
  completions: number,
): readonly (readonly [from: number, to: number])[] | string {
  const ranges: [number, number][] = [];
  for (const range of text === '' ? [] : text.split(',')) {
    const limits = range.split('-');
    if (limits.length > 2)
      return `the fragment ${goQuote(range)} violates the requirement that an index interval can have at most two parts separated by '-'`;
    for (const limit of limits) {
      if (!/^\+?\d+$/.test(limit)) return `cannot convert string to integer for index: ${goQuote(limit)}`;
      if (Number(limit) >= completions) return `too large index: "${limit}"`;
    }
    const [from = 0, to = from] = limits.map(Number);
    if (limits.length > 1 && from >= to) return `non-increasing order, previous: ${from}, current: ${to}`;
    const last = ranges.at(-1)?.[1] ?? -1;
    if (from <= last) return `non-increasing order, previous: ${last}, current: ${from}`;
    ranges.push([from, to]);
  }
  return ranges;
}
