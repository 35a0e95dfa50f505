/**
 * Validation of what lets claims share a device or wait for it: counters, request policies and binding conditions.
 * @source pkg/apis/resource/validation/validation.go
 */

import { list, record } from '../../../../lib/fields.ts';
import { type FieldError, forbiddenField, invalid, required } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isQualifiedName } from '../../names.ts';
import { addQuantities, canonicalQuantity, compareQuantities, quantityValue } from '../../quantity.ts';
import { validateCount, validateRequired, validateUnique } from '../common-validation.ts';
import { type Fields, itemsIn, textsIn } from '../fields.ts';

const MAX_COUNTERS = 32;
const MAX_CONDITIONS = 4;
const MAX_OPTIONS = 10;

/** Validates the counter sets that a slice offers (by `name`) or that a device consumes (by `counterSet`). */
export function validateCounterSets(
  errors: FieldError[],
  given: unknown,
  key: 'name' | 'counterSet',
  field: string,
): void {
  const sets = itemsIn(given);
  if (!validateCount(errors, sets, key === 'name' ? 8 : 2, field)) return;
  for (const [i, set] of sets.entries()) {
    validateRequired(errors, set[key], `${field}[${i}].${key}`, isDnsLabel);
    const [names, at] = [Object.keys(record(set['counters'])), `${field}[${i}].counters`];
    if (names.length === 0) errors.push(required(at));
    else if (validateCount(errors, names, MAX_COUNTERS, at))
      for (const name of names) pushComplaints(errors, at, name, isDnsLabel(name));
  }
  validateUnique(
    errors,
    sets.map((set) => set[key]),
    (i) => `${field}[${i}]`,
  );
}

export function validateBindingConditions(errors: FieldError[], device: Fields, field: string): void {
  const [ready, failed] = ['bindingConditions', 'bindingFailureConditions'];
  for (const [name, other] of [
    [ready, failed],
    [failed, ready],
  ] as const) {
    const [own, others, at] = [textsIn(device[name]), textsIn(device[other]), `${field}.${name}`];
    if (validateCount(errors, own, MAX_CONDITIONS, at))
      for (const [i, type] of own.entries()) pushComplaints(errors, `${at}[${i}]`, type, isQualifiedName(type));
    validateUnique(errors, own, (i) => `${at}[${i}]`);
    for (const [i, type] of own.entries())
      if (name === failed && others.includes(type))
        errors.push(invalid(`${at}[${i}]`, type, `${failed} must not overlap with ${ready}`));
    if (own.length === 0 && others.length > 0) errors.push(invalid(at, null, `${name} are required to use ${other}`));
  }
}

const amountIn = (value: unknown) =>
  typeof value === 'string' || typeof value === 'number' ? canonicalQuantity(value) : undefined;
const exceeds = (left: string, right: string) => compareQuantities(left, right) > 0;

export function validateRequestPolicy(errors: FieldError[], { value, requestPolicy }: Fields, field: string): void {
  const { default: given, validValues, validRange } = record(requestPolicy);
  const options = list(validValues).map((option) => amountIn(option) ?? '0');
  const [capacity, defaultValue] = [amountIn(value) ?? '0', amountIn(given)];
  if (options.length === 0 && !validRange) return;
  if (options.length > 0 && validRange) {
    const both = 'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time';
    errors.push(forbiddenField(field, both));
  } else if (defaultValue === undefined)
    errors.push(required(`${field}.default`, `required when ${validRange ? 'validRange' : 'validValues'} is defined`));
  else if (validRange) validateRange(errors, record(validRange), defaultValue, capacity, `${field}.validRange`);
  else validateOptions(errors, options, defaultValue, capacity, `${field}.validValues`);
}

function validateOptions(
  errors: FieldError[],
  options: readonly string[],
  defaultValue: string,
  capacity: string,
  field: string,
): void {
  for (const [i, option] of options.entries())
    if (exceeds(options[i - 1] ?? option, option))
      errors.push(invalid(`${field}[${i}]`, option, 'values must be sorted in ascending order'));
  const checked = validateCount(errors, options, MAX_OPTIONS, field) ? options : [];
  for (const [i, option] of checked.entries())
    if (exceeds(option, capacity))
      errors.push(invalid(`${field}[${i}]`, option, `option is larger than capacity value: ${capacity}`));
  validateUnique(
    errors,
    checked.map((option) => `${quantityValue(option)}`),
    (i) => `${field}[${i}]`,
  );
  if (!checked.some((option) => compareQuantities(option, defaultValue) === 0))
    errors.push(invalid(field, defaultValue, 'default value is not valid according to the requestPolicy'));
}

function validateRange(
  errors: FieldError[],
  range: Fields,
  defaultValue: string,
  capacity: string,
  field: string,
): void {
  const [min, max, step] = [range['min'], range['max'], range['step']].map(amountIn);
  const refuse = (name: string, value: string, detail: string) =>
    errors.push(invalid(`${field}.${name}`, value, detail));
  if (min === undefined) {
    errors.push(required(`${field}.min`, 'required when validRange is defined'));
    return;
  }
  const tooLarge = `is larger than capacity value: ${capacity}`;
  if (exceeds(min, capacity)) refuse('min', min, `min ${tooLarge}`);
  if (exceeds(min, defaultValue)) refuse('default', defaultValue, `default is less than min: ${min}`);
  if (max !== undefined) {
    if (exceeds(min, max)) refuse('max', min, `min is larger than max: ${max}`);
    if (exceeds(max, capacity)) refuse('max', max, `max ${tooLarge}`);
    if (exceeds(defaultValue, max)) refuse('default', defaultValue, `default is more than max: ${max}`);
  }
  if (step === undefined) return;
  if (!exceeds(step, '0')) {
    refuse('step', step, 'must be greater than zero');
    return;
  }
  const next = addQuantities(min, step);
  if (exceeds(next, capacity)) refuse('step', step, `one step ${next} ${tooLarge}`);
  const negative = Object.entries({ default: defaultValue, min, max }).filter(([, value = '0']) => exceeds('0', value));
  for (const [name, value = ''] of negative) refuse(name, value, 'must be greater than or equal to 0');
  for (const value of negative.length > 0 ? [] : [defaultValue, max])
    if (value !== undefined && (quantityValue(value) - quantityValue(min)) % quantityValue(step) !== 0)
      refuse('step', value, `value is not a multiple of a given step (${step}) from (${min})`);
}
