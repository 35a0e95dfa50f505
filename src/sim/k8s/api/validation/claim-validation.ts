/**
 * Validation of PersistentVolumeClaims.
 * @source pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimSpec, ValidatePersistentVolumeClaimUpdate
 */

import { record } from '../../../lib/fields.ts';
import { semanticEqual } from '../equal.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required } from '../field-error.ts';
import { FIELD_IMMUTABLE, pushComplaints, validateImmutable, validateLabelSelector } from '../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isQualifiedName } from '../names.ts';
import { compareQuantities } from '../quantity.ts';
import type { PersistentVolumeClaim, Quantity, ResourceList } from '../types.ts';
import { BETA_CLASS } from '../volume-match.ts';
import { textIn } from './fields.ts';
import { internalDiff, internalStruct } from './internal-form.ts';
import { isNativeResource, validateResourceQuantity } from './pods/resource-validation.ts';
import {
  ATTRIBUTES_CLASS,
  VOLUME_MODES,
  validateAccessModes,
  validatePositive,
  validateSize,
} from './volume-validation.ts';

export function validateClaim({ spec }: PersistentVolumeClaim): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateClaimSpec(errors, spec, 'spec');
  return errors;
}

/** Validates the spec of a claim or of a volumeClaimTemplate. */
export function validateClaimSpec(errors: FieldError[], spec: PersistentVolumeClaim['spec'], field: string): void {
  if ((spec.accessModes?.length ?? 0) === 0) {
    errors.push(required(`${field}.accessModes`, 'at least 1 access mode is required'));
  }
  validateLabelSelector(errors, spec.selector, `${field}.selector`);
  validateAccessModes(errors, spec.accessModes, `${field}.accessModes`);
  const storage = spec.resources?.requests?.['storage'];
  const path = `${field}.resources[storage]`;
  if (storage === undefined) errors.push(required(path));
  else if (!validatePositive(errors, storage, path)) validateResourceQuantity(errors, 'storage', storage, path);
  if (spec.storageClassName) {
    pushComplaints(errors, `${field}.storageClassName`, spec.storageClassName, isDnsSubdomain(spec.storageClassName));
  }
  if (spec.volumeMode !== undefined && !VOLUME_MODES.includes(spec.volumeMode)) {
    errors.push(notSupported(`${field}.volumeMode`, spec.volumeMode, VOLUME_MODES));
  }
  for (const source of ['dataSource', 'dataSourceRef'] as const) {
    const given = spec[source];
    if (given !== undefined) validateDataSource(errors, given as DataSource, `${field}.${source}`);
  }
  const { dataSource, dataSourceRef } = spec;
  const namespace = textIn(record(dataSourceRef)['namespace']);
  if (namespace !== '') {
    pushComplaints(errors, `${field}.dataSourceRef.namespace`, namespace, isDnsLabel(namespace));
    if (dataSource !== undefined)
      errors.push(invalid(field, {}, 'may not be specified when dataSourceRef.namespace is specified'));
  } else if (
    dataSource !== undefined &&
    dataSourceRef !== undefined &&
    !semanticEqual(dataSource, { ...dataSourceRef, namespace: undefined })
  ) {
    errors.push(invalid(field, {}, 'must match dataSourceRef'));
  }
  const attributes = spec['volumeAttributesClassName'];
  if (typeof attributes === 'string' && attributes !== '') {
    pushComplaints(errors, `${field}.volumeAttributesClassName`, attributes, isDnsSubdomain(attributes));
  }
}

interface DataSource {
  readonly apiGroup?: string | null;
  readonly kind?: string;
  readonly name?: string;
}

function validateDataSource(errors: FieldError[], { apiGroup, kind = '', name }: DataSource, field: string): void {
  if (!name) errors.push(required(`${field}.name`));
  if (kind === '') errors.push(required(`${field}.kind`));
  if (apiGroup) pushComplaints(errors, `${field}.apiGroup`, apiGroup, isDnsSubdomain(apiGroup));
  else if (kind !== 'PersistentVolumeClaim') {
    errors.push(invalid(field, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup"));
  }
}

export function validateClaimUpdate(claim: PersistentVolumeClaim, old: PersistentVolumeClaim): readonly FieldError[] {
  const errors: FieldError[] = [];
  const bound = claim.status?.phase === 'Bound';
  const size = claim.spec.resources?.requests?.['storage'] ?? 0;
  const oldSize = old.spec.resources?.requests?.['storage'] ?? 0;
  const before = old.spec.volumeName ? old.spec : { ...old.spec, volumeName: claim.spec.volumeName };
  const [annotation, oldAnnotation] = [claim, old].map(({ metadata }) => metadata.annotations?.[BETA_CLASS]);
  // A claim without a class may get one, which must be that of its older annotation.
  const getsClass =
    old.spec.storageClassName === undefined &&
    (oldAnnotation === undefined || oldAnnotation === claim.spec.storageClassName);
  if ((annotation ?? '') !== (oldAnnotation ?? '') && !(getsClass && annotation === undefined))
    errors.push(invalid(`metadata.annotations.${BETA_CLASS}`, annotation ?? '', FIELD_IMMUTABLE));
  const named = getsClass ? { storageClassName: undefined } : {};
  const after = {
    ...claim.spec,
    ...named,
    ...(bound && { resources: withStorage(claim.spec.resources, oldSize) }),
    ...(bound && { volumeAttributesClassName: old.spec['volumeAttributesClassName'] }),
  };
  if (!semanticEqual(after, before) || !after.selector !== !before.selector) {
    const diff = internalDiff(
      internalStruct('PersistentVolumeClaimSpec', before),
      internalStruct('PersistentVolumeClaimSpec', after),
    );
    const detail = `spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n${diff}`;
    errors.push(forbiddenField('spec', detail));
  }
  const capacity = old.status?.['capacity'] as ResourceList | undefined;
  if (compareQuantities(size, oldSize) < 0 && compareQuantities(size, capacity?.['storage'] ?? 0) <= 0) {
    errors.push(forbiddenField('spec.resources.requests.storage', 'field can not be less than status.capacity'));
  }
  validateImmutable(errors, claim.spec.volumeMode, old.spec.volumeMode, 'volumeMode');
  const attributes = claim.spec['volumeAttributesClassName'];
  if (
    !attributes &&
    attributes !== old.spec['volumeAttributesClassName'] &&
    old.status?.['currentVolumeAttributesClassName'] !== undefined
  ) {
    const detail = `update to ${attributes === '' ? 'empty string' : 'nil'} is forbidden when status.currentVolumeAttributesClassName is not nil`;
    errors.push(forbiddenField(ATTRIBUTES_CLASS, detail));
  }
  return errors;
}

function withStorage(
  resources: PersistentVolumeClaim['spec']['resources'],
  storage: Quantity,
): PersistentVolumeClaim['spec']['resources'] {
  return resources?.requests ? { ...resources, requests: { ...resources.requests, storage } } : resources;
}

const RESIZE_STATUSES = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];

export function validateClaimStatus({ status = {} }: PersistentVolumeClaim): readonly FieldError[] {
  const errors: FieldError[] = [];
  const entries = (name: string) =>
    Object.entries(record(status[name])).map(([key, value]) => [key, textIn(value)] as const);
  const isResource = (name: string, field: string) => {
    const before = errors.length;
    pushComplaints(errors, field, name, isQualifiedName(name));
    if (errors.length === before && isNativeResource(name) && name !== 'storage')
      errors.push(notSupported(field, name, ['storage']));
    return errors.length === before;
  };
  for (const [name, size] of entries('capacity')) validateSize(errors, size, `status.capacity[${name}]`);
  for (const [name, state] of entries('allocatedResourceStatuses')) {
    isResource(name, 'status.allocatedResourceStatuses');
    if (!RESIZE_STATUSES.includes(state))
      errors.push(notSupported('status.allocatedResourceStatuses', name, RESIZE_STATUSES));
  }
  for (const [name, size] of entries('allocatedResources'))
    if (isResource(name, 'status.allocatedResources')) validateSize(errors, size, `status.allocatedResources[${name}]`);
  return errors;
}
