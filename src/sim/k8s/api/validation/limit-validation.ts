/**
 * Validation of ResourceQuotas and LimitRanges.
 * @source pkg/apis/core/validation/validation.go ValidateResourceQuotaSpec, ValidateLimitRange
 */

import { duplicate, type FieldError, forbiddenField, invalid, required } from '../field-error.ts';
import { pushComplaints } from '../metadata.ts';
import { isQualifiedName } from '../names.ts';
import { canonicalQuantity, compareQuantities, quantityMilliValue } from '../quantity.ts';
import type { LimitRange, LimitRangeItem, Quantity, ResourceList, ResourceQuota } from '../types.ts';
import { internalObject } from './internal-form.ts';
import {
  isStandardResource,
  mayOvercommit,
  validateContainerResourceName,
  validateResourceName,
  validateResourceQuantity,
} from './pods/resource-validation.ts';

const SCOPES = [
  'BestEffort',
  'CrossNamespacePodAffinity',
  'NotBestEffort',
  'NotTerminating',
  'PriorityClass',
  'Terminating',
  'VolumeAttributesClass',
];

export function validateQuotaStatus({ status }: ResourceQuota): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateAmounts(errors, status?.hard, 'status.hard');
  validateAmounts(errors, status?.used, 'status.used');
  return errors;
}

function validateAmounts(errors: FieldError[], amounts: ResourceList | undefined, list: string): void {
  for (const name in amounts) {
    const field = `${list}[${name}]`;
    validateQuotaName(errors, name, field);
    validateResourceQuantity(errors, name, amounts[name] ?? 0, field);
  }
}

export function validateResourceQuota(quota: ResourceQuota): readonly FieldError[] {
  const errors: FieldError[] = [];
  const hard = quota.spec?.hard ?? {};
  validateAmounts(errors, hard, 'spec.hard');
  const scopes = quota.spec?.scopes ?? [];
  for (const scope of scopes) {
    if (!SCOPES.includes(scope)) errors.push(invalid('spec.scopes', scopes, 'unsupported scope'));
    for (const name in hard)
      if (!counts(scope, name)) errors.push(invalid('spec.scopes', scopes, 'unsupported scope applied to resource'));
  }
  refuseConflicts(errors, quota, scopes, 'spec.scopes');
  const expressions = quota.spec?.scopeSelector?.matchExpressions ?? [];
  for (const expression of expressions) validateScope(errors, expression, quota);
  const named = expressions.map(({ scopeName }) => scopeName);
  refuseConflicts(errors, quota, named, 'spec.scopeSelector.matchExpressions');
  return errors;
}

/** Like the real server, always quotes `spec.scopes`, even if the conflict is in the scopeSelector. */
function refuseConflicts(errors: FieldError[], { spec }: ResourceQuota, named: readonly string[], field: string): void {
  for (const scope of ['BestEffort', 'Terminating']) {
    if (!named.includes(scope) || !named.includes(`Not${scope}`)) continue;
    errors.push(invalid(field, spec?.scopes ?? null, 'conflicting scopes'));
  }
}

/** Whether a scope applies to a standard resource; true for other resources and unknown scopes, which are not checked. */
function counts(scope: string, resource: string): boolean {
  if (!SCOPES.includes(scope) || resource === 'storage' || !isStandardResource(resource)) return true;
  if (scope === 'VolumeAttributesClass') return /^(persistentvolumeclaims|requests\.storage)$/.test(resource);
  return resource === 'pods' || (scope !== 'BestEffort' && /^((requests|limits)\.)?(cpu|memory)$/.test(resource));
}

/** Like the real server, does not report the index of the wrong expression. */
function validateScope(
  errors: FieldError[],
  { scopeName, operator, values = [] }: { scopeName: string; operator: string; values?: readonly string[] | undefined },
  { spec }: ResourceQuota,
): void {
  const field = 'spec.scopeSelector.matchExpressions';
  if (!SCOPES.includes(scopeName)) errors.push(invalid(`${field}.scopeName`, scopeName, 'unsupported scope'));
  for (const name in spec?.hard) {
    if (counts(scopeName, name)) continue;
    const shown = internalObject('core.ScopeSelector', spec?.scopeSelector);
    errors.push(invalid(field, shown, 'unsupported scope applied to resource'));
  }
  const byValue = scopeName === 'PriorityClass' || scopeName === 'VolumeAttributesClass' || !SCOPES.includes(scopeName);
  if (!byValue && operator !== 'Exists') {
    const scopes = 'ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort';
    const detail = `must be 'Exists' when scope is any of ${scopes}, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity`;
    errors.push(invalid(`${field}.operator`, operator, detail));
  }
  if (operator === 'In' || operator === 'NotIn') {
    if (values.length > 0) return;
    const detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
    errors.push(required(`${field}.values`, detail));
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (values.length === 0) return;
    const detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
    errors.push(invalid(`${field}.values`, values, detail));
  } else errors.push(invalid(`${field}.operator`, operator, 'not a valid selector operator'));
}

function validateQuotaName(errors: FieldError[], name: string, field: string): void {
  validateResourceName(errors, name, field);
  if (!name.includes('/') && (name === 'storage' || !isStandardResource(name))) {
    errors.push(invalid(field, name, 'must be a standard resource for quota'));
  }
}

const LIMIT_TYPES = ['Pod', 'Container', 'PersistentVolumeClaim'];

export function validateLimitRange(range: LimitRange): readonly FieldError[] {
  const errors: FieldError[] = [];
  const types = new Set<string>();
  range.spec.limits.forEach((item, i) => {
    const field = `spec.limits[${i}]`;
    const wrong = isQualifiedName(item.type ?? '');
    if (wrong.length > 0 || !(item.type.includes('/') || LIMIT_TYPES.includes(item.type))) {
      const complaints = wrong.length > 0 ? wrong : ['must be a standard limit type or fully qualified'];
      pushComplaints(errors, `${field}.type`, item.type ?? '', complaints);
    }
    if (types.has(item.type)) errors.push(duplicate(`${field}.type`, item.type));
    types.add(item.type);
    validateItem(errors, item, field);
  });
  return errors;
}

const LISTS = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

function validateItem(errors: FieldError[], item: LimitRangeItem, field: string): void {
  const ofPods = item.type === 'Pod' || item.type === 'Container';
  const names = new Set<string>();
  for (const list of LISTS) {
    const amounts = item[list];
    if (amounts === undefined) continue;
    if (item.type === 'Pod' && (list === 'default' || list === 'defaultRequest')) {
      errors.push(forbiddenField(`${field}.${list}`, "may not be specified when `type` is 'Pod'"));
      continue;
    }
    for (const name in amounts) {
      const validate = ofPods ? validateContainerResourceName : validateResourceName;
      validate(errors, name, `${field}.${list}[${name}]`);
      names.add(name);
    }
  }
  const noStorage = item.min?.['storage'] === undefined && item.max?.['storage'] === undefined;
  if (item.type === 'PersistentVolumeClaim' && noStorage) {
    const detail = 'either minimum or maximum storage value is required, but neither was provided';
    errors.push(required(`${field}.limits`, detail));
  }
  for (const name of names) validateBounds(errors, item, name, field);
}

function validateBounds(errors: FieldError[], item: LimitRangeItem, name: string, field: string): void {
  const [min, max] = [item.min?.[name], item.max?.[name]];
  const plain = item.type !== 'Pod';
  const limit = plain ? item.default?.[name] : undefined;
  const request = plain ? item.defaultRequest?.[name] : undefined;
  const greater = (a: Quantity | undefined, b: Quantity | undefined): boolean =>
    a !== undefined && b !== undefined && compareQuantities(a, b) > 0;
  const say = (list: string, shown: Quantity | undefined, detail: string): void => {
    errors.push(invalid(`${field}.${list}[${name}]`, text(shown), detail));
  };
  if (greater(min, max)) say('min', min, `min value ${text(min)} is greater than max value ${text(max)}`);
  if (greater(min, request)) {
    say('defaultRequest', request, `min value ${text(min)} is greater than default request value ${text(request)}`);
  }
  if (greater(request, max)) {
    say('defaultRequest', request, `default request value ${text(request)} is greater than max value ${text(max)}`);
  }
  if (greater(request, limit)) {
    const detail = `default request value ${text(request)} is greater than default limit value ${text(limit)}`;
    say('defaultRequest', request, detail);
  }
  if (greater(min, limit)) say('default', min, `min value ${text(min)} is greater than default value ${text(limit)}`);
  if (greater(limit, max)) say('default', max, `default value ${text(limit)} is greater than max value ${text(max)}`);
  if (!mayOvercommit(name) && (greater(limit, request) || greater(request, limit)))
    say(
      'defaultRequest',
      request,
      `default value ${text(limit)} must equal to defaultRequest value ${text(request)} in ${name}`,
    );
  const ratio = item.maxLimitRequestRatio?.[name];
  if (ratio === undefined) return;
  if (compareQuantities(ratio, '1') < 0) say('maxLimitRequestRatio', ratio, `ratio ${text(ratio)} is less than 1`);
  if (min === undefined || max === undefined) return;
  const most = quantityMilliValue(max) / quantityMilliValue(min);
  if (quantityMilliValue(ratio) / 1000 > most) {
    say('maxLimitRequestRatio', ratio, `ratio ${text(ratio)} is greater than max/min = ${most.toFixed(6)}`);
  }
}

function text(value: Quantity | undefined): string {
  return canonicalQuantity(value ?? 0);
}
