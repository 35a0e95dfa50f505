/**
 * Validation of Events, in their stored form. The core group checks little; events.k8s.io is strict.
 * @source pkg/apis/core/validation/events.go
 */

import { type FieldError, invalid, required } from '../field-error.ts';
import { FIELD_IMMUTABLE, validateImmutable } from '../metadata.ts';
import { isDnsSubdomain, isQualifiedName } from '../names.ts';
import type { KubeEvent } from '../types.ts';
import { validateSameObject } from './internal-form.ts';

const MAX_WORD = 128;
const MAX_NOTE = 1_024;
const IMMUTABLE = [
  'involvedObject',
  'reason',
  'message',
  'source',
  'firstTimestamp',
  'lastTimestamp',
  'count',
  'type',
  'eventTime',
  'action',
  'related',
  'reportingComponent',
  'reportingInstance',
] as const;

const QUOTED_TYPES: Readonly<Record<string, string>> = {
  involvedObject: 'core.ObjectReference',
  related: 'core.ObjectReference',
  source: 'core.EventSource',
};

/** @param controllerField  the name of `reportingComponent` in the request's version */
export function validateEvent(event: KubeEvent, controllerField = 'reportingComponent'): FieldError[] {
  const errors: FieldError[] = [];
  const about = event.involvedObject?.namespace ?? '';
  const own = event.metadata.namespace ?? '';
  const isAtHome = event.eventTime
    ? about !== '' || own === 'default' || own === 'kube-system'
    : own === (about || 'default');
  if (!isAtHome) errors.push(invalid('involvedObject.namespace', about, 'does not match event.namespace'));
  if (!event.eventTime) return errors;
  const controller = event.reportingComponent ?? '';
  if (controller === '') errors.push(required(controllerField));
  for (const text of isQualifiedName(controller)) errors.push(invalid(controllerField, controller, text));
  for (const field of ['reportingInstance', 'action', 'reason'] as const) {
    const { length } = event[field] ?? '';
    if (length === 0) errors.push(required(field));
    if (length > MAX_WORD) errors.push(invalid(field, '', `can have at most ${MAX_WORD} characters`));
  }
  if ((event.message ?? '').length > MAX_NOTE)
    errors.push(invalid('message', '', `can have at most ${MAX_NOTE} characters`));
  return errors;
}

/** For events.k8s.io. */
export function validateNewEvent(event: KubeEvent): readonly FieldError[] {
  const errors = validateEvent(event, 'reportingController');
  const { name } = event.metadata;
  for (const text of name === '' ? [] : isDnsSubdomain(name)) errors.push(invalid('metadata.name', name, text));
  validateSeries(errors, event);
  if (!event.eventTime) errors.push(required('eventTime'));
  if (event.type !== 'Normal' && event.type !== 'Warning')
    errors.push(invalid('type', '', `has invalid value: ${event.type ?? ''}`));
  const { firstTimestamp, lastTimestamp, count, source } = event;
  const deprecated = { firstTimestamp, lastTimestamp, count, source: source?.component || source?.host };
  for (const [field, value] of Object.entries(deprecated))
    if (value) errors.push(invalid(field, '', 'needs to be unset'));
  return errors;
}

/** For events.k8s.io, which lets only the series and the metadata change. */
export function validateEventUpdate(event: KubeEvent, old: KubeEvent): readonly FieldError[] {
  const errors = validateEvent(event, 'reportingController');
  if (event.series !== old.series) validateSeries(errors, event);
  for (const field of IMMUTABLE) {
    const name = field === 'reportingComponent' ? 'reportingController' : field;
    const type = QUOTED_TYPES[field];
    if (type !== undefined) validateSameObject(errors, type, event[field], old[field], name);
    else if (field.includes('Time')) validateImmutable(errors, event[field], old[field], name);
    else if ((event[field] || '') !== (old[field] || ''))
      errors.push(invalid(name, event[field] ?? (field === 'count' ? 0 : ''), FIELD_IMMUTABLE));
  }
  return errors;
}

function validateSeries(errors: FieldError[], { series }: KubeEvent): void {
  if (series === undefined) return;
  if (!(series.count >= 2)) errors.push(invalid('series.count', '', 'should be at least 2'));
  if (!series.lastObservedTime) errors.push(required('series.lastObservedTime'));
}
