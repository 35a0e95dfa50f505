/**
 * Validation of PersistentVolumes.
 * @source pkg/apis/core/validation/validation.go ValidatePersistentVolumeSpec
 */

import { record } from '../../../lib/fields.ts';
import { semanticEqual } from '../equal.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required, sortedMap } from '../field-error.ts';
import { FIELD_IMMUTABLE, pushComplaints, validateImmutable } from '../metadata.ts';
import { isDnsSubdomain, isQualifiedName } from '../names.ts';
import { canonicalQuantity, mustParseQuantity, quantityValue } from '../quantity.ts';
import type { PersistentVolume, Quantity } from '../types.ts';
import { type Fields, textIn } from './fields.ts';
import { internalDiff, internalStruct } from './internal-form.ts';
import { validateHostPath } from './pods/path-validation.ts';
import { validateNodeSelector } from './pods/placement-validation.ts';
import { LONG_ISCSI_NAME, validateSourceFields } from './pods/volume-source-validation.ts';

const ACCESS_MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
const RECLAIM_POLICIES = ['Delete', 'Recycle', 'Retain'];
export const ATTRIBUTES_CLASS = 'spec.volumeAttributesClassName';
/** In the order in which the server checks them. */
const SOURCES =
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'.split(
    ' ',
  );
export const BETA_MOUNT_OPTIONS = 'volume.beta.kubernetes.io/mount-options';
/** The sources that accept this annotation. */
const WITH_MOUNT_OPTIONS =
  'gcePersistentDisk awsElasticBlockStore glusterfs nfs rbd quobyte iscsi cinder cephfs azureFile vsphereVolume azureDisk photonPersistentDisk'.split(
    ' ',
  );
export const VOLUME_MODES = ['Block', 'Filesystem'];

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
  const { initiatorName, targetPortal } = record(spec['iscsi']);
  if (initiatorName !== undefined && `${metadata.name}:${targetPortal}`.length > 64)
    errors.push(invalid('spec.iscsi.targetportal', targetPortal, LONG_ISCSI_NAME));
  validateSources(errors, spec, 'spec');
  if (policy === 'Recycle' && /^\/[/.]*$/.test(textIn(record(spec['hostPath'])['path']))) {
    const detail = "may not be 'recycle' for a hostPath mount of '/'";
    errors.push(forbiddenField('spec.persistentVolumeReclaimPolicy', detail));
  }
  if (spec.storageClassName) {
    pushComplaints(errors, 'spec.storageClassName', spec.storageClassName, isDnsSubdomain(spec.storageClassName));
  }
  if (spec.volumeMode !== undefined && !VOLUME_MODES.includes(spec.volumeMode)) {
    errors.push(notSupported('spec.volumeMode', spec.volumeMode, VOLUME_MODES));
  }
  validateAttributesClass(errors, spec);
  if (metadata.annotations?.[BETA_MOUNT_OPTIONS] !== undefined && !WITH_MOUNT_OPTIONS.some((source) => spec[source]))
    errors.push(
      forbiddenField(
        `metadata.annotations.${BETA_MOUNT_OPTIONS}`,
        'may not specify mount options for this volume type',
      ),
    );
  return errors;
}

function validateAttributesClass(errors: FieldError[], { volumeAttributesClassName: name, csi }: Fields): void {
  if (typeof name !== 'string') return;
  if (name === '') errors.push(required(ATTRIBUTES_CLASS, 'an empty string is disallowed'));
  else pushComplaints(errors, ATTRIBUTES_CLASS, name, isDnsSubdomain(name));
  if (csi === undefined) errors.push(required('spec.csi', 'has to be specified when using volumeAttributesClassName'));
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
    const given = record(spec[source]);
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
  if (after['csi'] && before['csi'] && !record(before['csi'])['controllerExpandSecretRef'])
    after['csi'] = { ...record(after['csi']), controllerExpandSecretRef: undefined };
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
    const shown = affinity ? internalStruct('VolumeNodeAffinity', record(affinity)) : null;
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

export function validateSize(errors: FieldError[], size: Quantity, field: string): void {
  if (mustParseQuantity(size).nanos < 0n)
    errors.push(invalid(field, quantityValue(size), 'must be a valid resource quantity'));
}

export function validateAccessModes(errors: FieldError[], modes: readonly string[] | undefined, field: string): void {
  for (const mode of modes ?? [])
    if (!ACCESS_MODES.includes(mode)) errors.push(notSupported(field, mode, ACCESS_MODES));
  const others = (modes ?? []).some((mode) => mode !== 'ReadWriteOncePod' && ACCESS_MODES.includes(mode));
  if (others && modes?.includes('ReadWriteOncePod')) {
    errors.push(forbiddenField(field, 'may not use ReadWriteOncePod with other access modes'));
  }
}

/** @returns whether it added an error */
export function validatePositive(errors: FieldError[], value: Quantity, field: string): boolean {
  if (mustParseQuantity(value).nanos > 0n) return false;
  errors.push(invalid(field, canonicalQuantity(value), 'must be greater than zero'));
  return true;
}

/** Validates the name of a provisioner or driver: a qualified name in upper or lower case. */
export function validateProvisioner(errors: FieldError[], provisioner: string, field: string): void {
  if (provisioner === '') errors.push(required(field));
  else pushComplaints(errors, field, provisioner.toLowerCase(), isQualifiedName(provisioner.toLowerCase()));
}
