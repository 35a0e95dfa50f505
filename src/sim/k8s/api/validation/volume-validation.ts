/**
 * Validation of PersistentVolumes and PersistentVolumeClaims.
 * @source pkg/apis/core/validation/validation.go ValidatePersistentVolumeSpec, ValidatePersistentVolumeClaimSpec
 */

import { semanticEqual } from '../equal.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required, sortedMap } from '../field-error.ts';
import { FIELD_IMMUTABLE, pushComplaints, validateImmutable, validateLabelSelector } from '../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isQualifiedName } from '../names.ts';
import { canonicalQuantity, compareQuantities, mustParseQuantity, quantityValue } from '../quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim, Quantity, ResourceList } from '../types.ts';
import { type Fields, fieldsIn, textIn } from './fields.ts';
import { internalDiff, internalStruct } from './internal-form.ts';
import { validateHostPath } from './pods/path-validation.ts';
import { validateNodeSelector } from './pods/placement-validation.ts';
import { isNativeResource, validateResourceQuantity } from './pods/resource-validation.ts';
import { LONG_ISCSI_NAME, validateSourceFields } from './pods/volume-source-validation.ts';

const ACCESS_MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
const RECLAIM_POLICIES = ['Delete', 'Recycle', 'Retain'];
const ATTRIBUTES_CLASS = 'spec.volumeAttributesClassName';
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';
/** In the order in which the server checks them. */
const SOURCES =
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'.split(
    ' ',
  );
const VOLUME_MODES = ['Block', 'Filesystem'];

export function validatePersistentVolume({ metadata, spec }: PersistentVolume): readonly FieldError[] {
  const errors: FieldError[] = [];
  if ((spec.accessModes?.length ?? 0) === 0) errors.push(required('spec.accessModes'));
  validateAccessModes(errors, spec.accessModes, 'spec.accessModes');
  const capacity = spec.capacity ?? {};
  const names = Object.keys(capacity);
  if (names.length === 0) errors.push(required('spec.capacity'));
  if (capacity['storage'] === undefined || names.length > 1) {
    errors.push(notSupported('spec.capacity', spec.capacity ? sortedMap(spec.capacity) : null, ['storage']));
  }
  for (const [name, size] of Object.entries(capacity)) {
    validateSize(errors, size, `spec.capacity[${name}]`);
    validatePositive(errors, size, `spec.capacity[${name}]`);
  }
  const policy = spec.persistentVolumeReclaimPolicy;
  if (policy && !RECLAIM_POLICIES.includes(policy)) {
    errors.push(notSupported('spec.persistentVolumeReclaimPolicy', policy, RECLAIM_POLICIES));
  }
  const affinity = spec.nodeAffinity?.required;
  if (spec.nodeAffinity !== undefined && affinity === undefined) {
    errors.push(required('spec.nodeAffinity.required', 'must specify required node constraints'));
  } else if (affinity !== undefined) {
    validateNodeSelector(errors, affinity.nodeSelectorTerms, 'spec.nodeAffinity.required');
  }
  validateSources(errors, spec, 'spec');
  const { initiatorName, targetPortal } = fieldsIn(spec['iscsi']);
  if (initiatorName !== undefined && `${metadata.name}:${targetPortal}`.length > 64)
    errors.push(invalid('spec.iscsi.targetportal', targetPortal, LONG_ISCSI_NAME));
  if (policy === 'Recycle' && /^\/[/.]*$/.test(textIn(fieldsIn(spec['hostPath'])['path']))) {
    const detail = "may not be 'recycle' for a hostPath mount of '/'";
    errors.push(forbiddenField('spec.persistentVolumeReclaimPolicy', detail));
  }
  if (spec.storageClassName) {
    pushComplaints(errors, 'spec.storageClassName', spec.storageClassName, isDnsSubdomain(spec.storageClassName));
  }
  if (spec.volumeMode !== undefined && !VOLUME_MODES.includes(spec.volumeMode)) {
    errors.push(notSupported('spec.volumeMode', spec.volumeMode, VOLUME_MODES));
  }
  const attributes = spec['volumeAttributesClassName'];
  if (typeof attributes !== 'string') return errors;
  if (attributes === '') errors.push(required(ATTRIBUTES_CLASS, 'an empty string is disallowed'));
  else pushComplaints(errors, ATTRIBUTES_CLASS, attributes, isDnsSubdomain(attributes));
  if (spec['csi'] === undefined)
    errors.push(required('spec.csi', 'has to be specified when using volumeAttributesClassName'));
  return errors;
}

/** Validates the volume that a VolumeAttachment describes itself. */
export function validateInlineVolume(errors: FieldError[], spec: PersistentVolume['spec'], field: string): void {
  const refuse = (name: string, rule: string) =>
    errors.push(forbiddenField(`${field}.${name}`, `${rule} in the context of inline volumes`));
  for (const name of ['claimRef', 'capacity', 'nodeAffinity', 'storageClassName'])
    if (spec[name]) refuse(name, 'may not be specified');
  if (!spec['csi']) errors.push(required(`${field}.csi`, 'has to be specified in the context of inline volumes'));
  if ((spec.accessModes?.length ?? 0) === 0) errors.push(required(`${field}.accessModes`));
  validateAccessModes(errors, spec.accessModes, `${field}.accessModes`);
  if ((spec.persistentVolumeReclaimPolicy || 'Retain') !== 'Retain')
    refuse('persistentVolumeReclaimPolicy', 'may only be Retain');
  validateSources(errors, { ...spec, nodeAffinity: undefined }, field);
  if ((spec.volumeMode ?? 'Filesystem') !== 'Filesystem')
    refuse('volumeMode', 'may not specify volumeMode other than Filesystem');
}

function validateSources(errors: FieldError[], spec: Fields, path: string): void {
  const sources = SOURCES.filter((source) => spec[source] !== undefined);
  if (sources.length === 0) errors.push(required(path, 'must specify a volume type'));
  sources.forEach((source, i) => {
    const given = fieldsIn(spec[source]);
    const field = `${path}.${source}`;
    // The real server forgets to refuse a flexVolume beside another source.
    if (i > 0 && source !== 'flexVolume')
      errors.push(forbiddenField(field.replace('cephfs', 'cephFS'), 'may not specify more than 1 volume type'));
    else if (source === 'hostPath') validateHostPath(errors, given, field);
    else {
      validateSourceFields(errors, source, given, path, true);
      if (source === 'local' && spec['nodeAffinity'] === undefined) {
        errors.push(required(`${path}.nodeAffinity`, 'Local volume requires node affinity'));
      }
    }
  });
}

export function validatePersistentVolumeUpdate(volume: PersistentVolume, old: PersistentVolume): readonly FieldError[] {
  const errors: FieldError[] = [];
  const [after, before] = [sourceOf(volume.spec), sourceOf(old.spec)];
  // The Secret for expansion may be added later.
  if (after['csi'] && before['csi'] && !fieldsIn(before['csi'])['controllerExpandSecretRef'])
    after['csi'] = { ...fieldsIn(after['csi']), controllerExpandSecretRef: undefined };
  // Only the internal form tells an empty struct from an absent one.
  const diff = SOURCES.every((source) => after[source] === before[source])
    ? ''
    : internalDiff(internalStruct('PersistentVolumeSource', before), internalStruct('PersistentVolumeSource', after));
  if (diff !== '') {
    const detail = `spec.persistentvolumesource is immutable after creation\n${diff}`;
    errors.push(forbiddenField('spec.persistentvolumesource', detail));
  }
  validateImmutable(errors, volume.spec.volumeMode, old.spec.volumeMode, 'volumeMode');
  const [affinity, had] = [volume.spec['nodeAffinity'], old.spec['nodeAffinity']];
  if (had && !semanticEqual(affinity, had) && !onlyRenamesLabels(volume.spec, old.spec)) {
    const shown = affinity ? internalStruct('VolumeNodeAffinity', affinity as Readonly<Record<string, unknown>>) : null;
    errors.push(invalid('nodeAffinity', shown, `${FIELD_IMMUTABLE}, except for updating from beta label to GA`));
  }
  if (old.spec['volumeAttributesClassName'] !== undefined && volume.spec['volumeAttributesClassName'] === undefined)
    errors.push(forbiddenField(ATTRIBUTES_CLASS, 'update from non-nil value to nil is forbidden'));
  return errors;
}

const GA_LABELS: ReadonlyMap<string, string> = new Map([
  ['failure-domain.beta.kubernetes.io/zone', 'topology.kubernetes.io/zone'],
  ['failure-domain.beta.kubernetes.io/region', 'topology.kubernetes.io/region'],
  ['beta.kubernetes.io/os', 'kubernetes.io/os'],
  ['beta.kubernetes.io/arch', 'kubernetes.io/arch'],
  ['beta.kubernetes.io/instance-type', 'node.kubernetes.io/instance-type'],
]);

/** Whether the node affinity only replaces beta labels by their successors. For the real server, the successor of any other label is the empty key. */
function onlyRenamesLabels(spec: PersistentVolume['spec'], old: PersistentVolume['spec']): boolean {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const renamed = old.nodeAffinity?.required?.nodeSelectorTerms?.map((term, i) => {
    const rename = (list: 'matchExpressions' | 'matchFields') =>
      term[list]?.map((requirement, j) => {
        const key = GA_LABELS.get(requirement.key) ?? '';
        return key === terms[i]?.[list]?.[j]?.key ? { ...requirement, key } : requirement;
      });
    return { matchExpressions: rename('matchExpressions'), matchFields: rename('matchFields') };
  });
  return semanticEqual(terms, renamed);
}

function sourceOf(spec: PersistentVolume['spec']): Record<string, unknown> {
  return Object.fromEntries(SOURCES.map((source) => [source, spec[source]]));
}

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
  const namespace = textIn(fieldsIn(dataSourceRef)['namespace']);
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
  const [annotation, oldAnnotation] = [claim, old].map(({ metadata }) => metadata.annotations?.[CLASS_ANNOTATION]);
  // A claim without a class may get one, which must be that of its older annotation.
  const getsClass =
    old.spec.storageClassName === undefined &&
    (oldAnnotation === undefined || oldAnnotation === claim.spec.storageClassName);
  if ((annotation ?? '') !== (oldAnnotation ?? '') && !(getsClass && annotation === undefined))
    errors.push(invalid(`metadata.annotations.${CLASS_ANNOTATION}`, annotation ?? '', FIELD_IMMUTABLE));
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
    Object.entries(fieldsIn(status[name])).map(([key, value]) => [key, textIn(value)] as const);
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

function validateSize(errors: FieldError[], size: Quantity, field: string): void {
  if (mustParseQuantity(size).nanos < 0n)
    errors.push(invalid(field, quantityValue(size), 'must be a valid resource quantity'));
}

function validateAccessModes(errors: FieldError[], modes: readonly string[] | undefined, field: string): void {
  for (const mode of modes ?? [])
    if (!ACCESS_MODES.includes(mode)) errors.push(notSupported(field, mode, ACCESS_MODES));
  const others = (modes ?? []).some((mode) => mode !== 'ReadWriteOncePod' && ACCESS_MODES.includes(mode));
  if (others && modes?.includes('ReadWriteOncePod')) {
    errors.push(forbiddenField(field, 'may not use ReadWriteOncePod with other access modes'));
  }
}

/** @returns whether it added an error */
function validatePositive(errors: FieldError[], value: Quantity, field: string): boolean {
  if (mustParseQuantity(value).nanos > 0n) return false;
  errors.push(invalid(field, canonicalQuantity(value), 'must be greater than zero'));
  return true;
}

/** Validates the name of a provisioner or driver: a qualified name in upper or lower case. */
export function validateProvisioner(errors: FieldError[], provisioner: string, field: string): void {
  if (provisioner === '') errors.push(required(field));
  else pushComplaints(errors, field, provisioner.toLowerCase(), isQualifiedName(provisioner.toLowerCase()));
}
