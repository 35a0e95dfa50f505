/**
 * Validation of HorizontalPodAutoscalers.
 * @source pkg/apis/autoscaling/validation/validation.go
 */

import { record } from '../../../lib/fields.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required } from '../field-error.ts';
import { pushComplaints, validateNonNegative } from '../metadata.ts';
import { isDnsLabel, isPathSegmentName } from '../names.ts';
import { mustParseQuantity } from '../quantity.ts';
import type { HorizontalPodAutoscaler, MetricSpec, MetricTarget, ScalingRules } from '../types.ts';
import { validateRequired } from './common-validation.ts';
import { type Fields, textIn } from './fields.ts';
import { validateContainerResourceName, validateResourceQuantity } from './pods/resource-validation.ts';

const METRIC_TYPES = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];
const SELECT_POLICIES = ['Disabled', 'Max', 'Min'];
/** In the order in which the server looks for the one to validate. */
const SOURCES: Readonly<Record<string, 'object' | 'pods' | 'resource' | 'containerResource' | 'external'>> = {
  Object: 'object',
  External: 'external',
  Pods: 'pods',
  Resource: 'resource',
  ContainerResource: 'containerResource',
};
const MAX_WINDOW_SECONDS = 3600;
const MAX_PERIOD_SECONDS = 1800;

export function validateAutoscaler({ spec }: HorizontalPodAutoscaler): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { minReplicas, maxReplicas = 0, scaleTargetRef } = spec;
  if (minReplicas !== undefined && maxReplicas < minReplicas) {
    errors.push(invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`'));
  }
  validateObjectReference(
    errors,
    record(scaleTargetRef),
    'spec.scaleTargetRef',
    scaleTargetRef?.kind !== 'ReplicationController',
  );
  spec.metrics?.forEach((metric, i) => {
    validateMetric(errors, metric, `spec.metrics[${i}]`);
  });
  if (minReplicas === 0 && !spec.metrics?.some(({ type }) => type === 'Object' || type === 'External')) {
    const detail = 'must specify at least one Object or External metric to support scaling to zero replicas';
    errors.push(forbiddenField('spec.metrics', detail));
  }
  validateRules(errors, spec.behavior?.scaleUp, 'spec.behavior.scaleUp');
  validateRules(errors, spec.behavior?.scaleDown, 'spec.behavior.scaleDown');
  return errors;
}

export function validateAutoscalerStatus({ status }: HorizontalPodAutoscaler): readonly FieldError[] {
  const errors: FieldError[] = [];
  status?.conditions?.forEach(({ observedGeneration }, i) => {
    validateNonNegative(errors, observedGeneration, `status.conditions[${i}].observedGeneration`);
  });
  validateNonNegative(errors, status?.currentReplicas, 'status.currentReplicas');
  validateNonNegative(errors, status?.desiredReplicas, 'status.desiredReplicas');
  return errors;
}

function validateObjectReference(errors: FieldError[], reference: Fields, field: string, needsGroup: boolean): void {
  for (const name of ['kind', 'name']) validateRequired(errors, reference[name], `${field}.${name}`, isPathSegmentName);
  const apiVersion = textIn(reference['apiVersion']);
  const refuse = (detail: string) => errors.push(invalid(`${field}.apiVersion`, apiVersion, detail));
  if (apiVersion.split('/').length > 2) refuse(`unexpected GroupVersion string: ${apiVersion}`);
  else if (needsGroup && apiVersion.indexOf('/') < 1) refuse('apiVersion must specify API group');
}

function validateMetric(errors: FieldError[], metric: MetricSpec, field: string): void {
  const wanted = Object.hasOwn(SOURCES, metric.type) ? SOURCES[metric.type] : undefined;
  if (!metric.type) errors.push(required(`${field}.type`, 'must specify a metric source type'));
  if (wanted === undefined) errors.push(notSupported(`${field}.type`, metric.type ?? '', METRIC_TYPES));
  const present = Object.values(SOURCES).filter((source) => metric[source] !== undefined);
  const [first] = present;
  if (first !== undefined) {
    validateMetricSource(errors, record(metric[first]), first, `${field}.${first}`);
    validateTarget(errors, metric[first]?.target, first, `${field}.${first}`);
  }
  if (wanted !== undefined && !present.includes(wanted))
    errors.push(required(`${field}.${wanted}`, 'must populate information for the given metric source'));
  for (const source of present.length > 1 ? present : [])
    if (source !== wanted)
      errors.push(forbiddenField(`${field}.${source}`, 'must populate the given metric source only'));
}

/** Validates the measured metric: a resource of pods or containers, or a named metric. */
function validateMetricSource(errors: FieldError[], given: Fields, source: string, field: string): void {
  const [name, container] = [textIn(given['name']), textIn(given['container'])];
  if (source === 'resource' || source === 'containerResource') {
    if (name === '') errors.push(required(`${field}.name`, 'must specify a resource name'));
    if (source === 'resource') return;
    if (name !== '') validateContainerResourceName(errors, name, `${field}.name`);
    if (container === '') errors.push(required(`${field}.container`, 'must specify a container'));
    else pushComplaints(errors, `${field}.container`, container, isDnsLabel(container));
    return;
  }
  if (source === 'object')
    validateObjectReference(errors, record(given['describedObject']), `${field}.describedObject`, false);
  const called = textIn(record(given['metric'])['name']);
  if (called === '') errors.push(required(`${field}.metric.name`, 'must specify a metric name'));
  else pushComplaints(errors, `${field}.metric.name`, called, isPathSegmentName(called));
}

function validateTarget(errors: FieldError[], target: MetricTarget | undefined, source: string, field: string): void {
  const { type = '', averageUtilization, averageValue, value } = target ?? {};
  if (type === '') errors.push(required(`${field}.target.type`, 'must specify a metric target type'));
  if (!['Utilization', 'Value', 'AverageValue'].includes(type)) {
    errors.push(invalid(`${field}.target.type`, type, 'must be either Utilization, Value, or AverageValue'));
  }
  for (const [name, quantity] of [
    ['value', value],
    ['averageValue', averageValue],
  ] as const) {
    if (quantity !== undefined && mustParseQuantity(quantity).nanos <= 0n) {
      errors.push(invalid(`${field}.target.${name}`, String(quantity), 'must be positive'));
    }
  }
  if (averageUtilization !== undefined && averageUtilization < 1) {
    errors.push(invalid(`${field}.target.averageUtilization`, averageUtilization, 'must be greater than 0'));
  }
  if (source === 'resource' || source === 'containerResource') {
    if (averageUtilization !== undefined && averageValue !== undefined) {
      const detail = 'may not set both a target raw value and a target utilization';
      errors.push(forbiddenField(`${field}.target.averageValue`, detail));
    }
    if (averageUtilization === undefined && averageValue === undefined) {
      const detail = 'must set either a target raw value or a target utilization';
      errors.push(required(`${field}.target.averageUtilization`, detail));
    }
  } else if (source === 'pods') {
    if (averageValue === undefined) {
      errors.push(required(`${field}.target.averageValue`, 'must specify a positive target averageValue'));
    }
  } else if (value === undefined && averageValue === undefined) {
    const alternatives = source === 'object' ? 'value or averageValue' : 'value for metric or a per-pod target';
    errors.push(required(`${field}.target.averageValue`, `must set either a target ${alternatives}`));
  } else if (source === 'external' && value !== undefined && averageValue !== undefined) {
    const detail = 'may not set both a target value for metric and a per-pod target';
    errors.push(forbiddenField(`${field}.target.value`, detail));
  }
}

function validateRules(errors: FieldError[], rules: ScalingRules | undefined, field: string): void {
  if (rules === undefined) return;
  const { stabilizationWindowSeconds: seconds, selectPolicy, policies = [] } = rules;
  if (seconds !== undefined && seconds < 0) {
    errors.push(invalid(`${field}.stabilizationWindowSeconds`, seconds, 'must be greater than or equal to zero'));
  }
  if (seconds !== undefined && seconds > MAX_WINDOW_SECONDS) {
    const detail = `must be less than or equal to ${MAX_WINDOW_SECONDS}`;
    errors.push(invalid(`${field}.stabilizationWindowSeconds`, seconds, detail));
  }
  if (selectPolicy !== undefined && !SELECT_POLICIES.includes(selectPolicy)) {
    errors.push(notSupported(`${field}.selectPolicy`, selectPolicy, SELECT_POLICIES));
  }
  if (rules.tolerance !== undefined) validateResourceQuantity(errors, '', rules.tolerance, `${field}.tolerance`);
  if (policies.length === 0) errors.push(required(`${field}.policies`, 'must specify at least one Policy'));
  policies.forEach(({ type, value, periodSeconds }, i) => {
    const path = `${field}.policies[${i}]`;
    if (type !== 'Pods' && type !== 'Percent') errors.push(notSupported(`${path}.type`, type, ['Percent', 'Pods']));
    if (!(value > 0)) errors.push(invalid(`${path}.value`, value ?? 0, 'must be greater than zero'));
    if (!(periodSeconds > 0)) {
      errors.push(invalid(`${path}.periodSeconds`, periodSeconds ?? 0, 'must be greater than zero'));
    } else if (periodSeconds > MAX_PERIOD_SECONDS) {
      const detail = `must be less than or equal to ${MAX_PERIOD_SECONDS}`;
      errors.push(invalid(`${path}.periodSeconds`, periodSeconds, detail));
    }
  });
}
