/**
 * Validation of a pod's volumes: each needs a name and exactly one source.
 * @source pkg/apis/core/validation/validation.go ValidateVolumes, validateVolumeSource
 */

import { record } from '../../../../lib/fields.ts';
import { goQuote } from '../../../../lib/go-quote.ts';
import { duplicate, type FieldError, forbiddenField, invalid, required } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain } from '../../names.ts';
import { mustParseQuantity } from '../../quantity.ts';
import type { PersistentVolumeClaim, Volume } from '../../types.ts';
import { validateClaimSpec } from '../claim-validation.ts';
import { validateTemplateMetadata } from '../common-validation.ts';
import type { Fields } from '../fields.ts';
import { validateCertificateSources } from './certificate-source-validation.ts';
import { validatePullPolicy } from './container-validation.ts';
import { validateFieldRef, validateResourceFieldRef } from './environment-validation.ts';
import { validateDescendingPath, validateHostPath } from './path-validation.ts';
import { LONG_ISCSI_NAME, validateSourceFields } from './volume-source-validation.ts';

/** In the order in which the server checks them: the first source is used, every other one is an error. */
const SOURCES = [
  'emptyDir',
  'hostPath',
  'gitRepo',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'secret',
  'nfs',
  'iscsi',
  'glusterfs',
  'flocker',
  'persistentVolumeClaim',
  'rbd',
  'cinder',
  'cephfs',
  'quobyte',
  'downwardAPI',
  'fc',
  'flexVolume',
  'configMap',
  'azureFile',
  'vsphereVolume',
  'photonPersistentDisk',
  'portworxVolume',
  'azureDisk',
  'storageos',
  'projected',
  'scaleIO',
  'csi',
  'ephemeral',
  'image',
];
/** Names as misspelt by the server in the error for a second source. */
const MISSPELT: Readonly<Record<string, string>> = { cephfs: 'cephFS', downwardAPI: 'downwarAPI' };
const VOLUME_FIELDS = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
];
const MODE_WRONG = 'must be a number between 0 and 0777 (octal), both inclusive';

/** @returns the valid volumes by name, for checking the mounts */
export function validateVolumes(
  errors: FieldError[],
  volumes: readonly Volume[] | undefined,
  field: string,
): ReadonlyMap<string, Volume> {
  const names = new Map<string, Volume>();
  volumes?.forEach((volume, i) => {
    const path = `${field}[${i}]`;
    const own: FieldError[] = [];
    validateVolumeSource(own, volume, path);
    if (!volume.name) own.push(required(`${path}.name`));
    else pushComplaints(own, `${path}.name`, volume.name, isDnsLabel(volume.name));
    if (names.has(volume.name)) own.push(duplicate(`${path}.name`, volume.name));
    if (own.length === 0) names.set(volume.name, volume);
    else errors.push(...own);
  });
  return names;
}

function validateVolumeSource(errors: FieldError[], volume: Volume, path: string): void {
  // The defaults make a volume without a source an emptyDir.
  const sources = SOURCES.filter((source) => volume[source] !== undefined);
  const { initiatorName, targetPortal } = record(volume['iscsi']);
  if (initiatorName !== undefined && `${volume.name}:${targetPortal}`.length > 64)
    errors.push(invalid(`${path}.name`, volume.name, LONG_ISCSI_NAME));
  sources.forEach((source, i) => {
    const called = MISSPELT[source] ?? source;
    if (i > 0) errors.push(forbiddenField(`${path}.${called}`, 'may not specify more than 1 volume type'));
    else validateSource(errors, source, record(volume[source]), path);
  });
}

function validateSource(errors: FieldError[], source: string, given: Fields, path: string): void {
  const field = `${path}.${source}`;
  switch (source) {
    case 'emptyDir': {
      const limit = given['sizeLimit'];
      if ((typeof limit === 'string' || typeof limit === 'number') && mustParseQuantity(limit).nanos < 0n) {
        errors.push(forbiddenField(`${field}.sizeLimit`, 'SizeLimit field must be a valid resource quantity'));
      }
      return;
    }
    case 'hostPath':
      validateHostPath(errors, given, field);
      return;
    case 'secret':
    case 'configMap':
      if (!given[source === 'secret' ? 'secretName' : 'name']) {
        errors.push(required(`${field}.${source === 'secret' ? 'secretName' : 'name'}`));
      }
      validateMode(errors, given['defaultMode'], `${field}.defaultMode`);
      validateItems(errors, given['items'], `${field}.items`);
      return;
    case 'downwardAPI':
      validateMode(errors, given['defaultMode'], `${field}.defaultMode`);
      validateDownwardFiles(errors, given['items'], field);
      return;
    case 'projected':
      validateMode(errors, given['defaultMode'], `${field}.defaultMode`);
      validateProjections(errors, given['sources'], field);
      return;
    case 'image':
      if (!given['reference']) errors.push(required(`${field}.reference`));
      validatePullPolicy(errors, given['pullPolicy'], `${field}.pullPolicy`);
      return;
    case 'ephemeral':
      validateEphemeral(errors, given['volumeClaimTemplate'], `${field}.volumeClaimTemplate`);
      return;
    default:
      validateSourceFields(errors, source, given, path, false);
  }
}

function validateMode(errors: FieldError[], mode: unknown, field: string): void {
  if (typeof mode === 'number' && (mode > 0o777 || mode < 0)) errors.push(invalid(field, mode, MODE_WRONG));
}

function validateItems(errors: FieldError[], items: unknown, field: string): void {
  if (!Array.isArray(items)) return;
  (items as readonly Fields[]).forEach((item, i) => {
    const path = String(item['path'] ?? '');
    if (!item['key']) errors.push(required(`${field}[${i}].key`));
    if (path === '') errors.push(required(`${field}[${i}].path`));
    validateLocalPath(errors, path, `${field}[${i}].path`);
    validateMode(errors, item['mode'], `${field}[${i}].mode`);
  });
}

function validateLocalPath(errors: FieldError[], path: string, field: string): void {
  validateDescendingPath(errors, path, field);
  if (path.startsWith('..') && !path.startsWith('../')) errors.push(invalid(field, path, "must not start with '..'"));
}

function validateDownwardFiles(errors: FieldError[], items: unknown, field: string): void {
  if (!Array.isArray(items)) return;
  for (const item of items as readonly Fields[]) {
    const path = String(item['path'] ?? '');
    if (path === '') errors.push(required(`${field}.path`));
    validateLocalPath(errors, path, `${field}.path`);
    const fieldRef = item['fieldRef'] as { apiVersion?: string; fieldPath?: string } | undefined;
    const resourceRef = item['resourceFieldRef'] as { resource?: string; containerName?: string } | undefined;
    if (fieldRef !== undefined) {
      validateFieldRef(errors, fieldRef, VOLUME_FIELDS, `${field}.fieldRef`);
      if (resourceRef !== undefined) {
        const detail = 'fieldRef and resourceFieldRef can not be specified simultaneously';
        errors.push(invalid(field, 'resource', detail));
      }
    } else if (resourceRef !== undefined) {
      validateResourceFieldRef(errors, resourceRef, true, `${field}.resourceFieldRef`);
    } else {
      errors.push(required(field, 'one of fieldRef and resourceFieldRef is required'));
    }
    validateMode(errors, item['mode'], `${field}.mode`);
  }
}

const TEN_MINUTES = 600;

/** Validates expirationSeconds of a service-account token. */
export function validateTokenExpiration(errors: FieldError[], seconds: number, field: string): void {
  if (seconds < TEN_MINUTES) errors.push(invalid(field, seconds, 'may not specify a duration less than 10 minutes'));
  else if (seconds > 2 ** 32) {
    errors.push(invalid(field, seconds, 'may not specify a duration larger than 2^32 seconds'));
  }
}

function validateProjections(errors: FieldError[], sources: unknown, field: string): void {
  if (!Array.isArray(sources)) return;
  const paths = new Set<string>();
  (sources as readonly Readonly<Record<string, Fields | undefined>>[]).forEach((source, i) => {
    const at = `${field}.sources[${i}]`;
    for (const type of ['secret', 'configMap'] as const) {
      const given = source[type];
      if (given === undefined) continue;
      if (!given['name']) errors.push(required(`${at}.${type}.name`));
      validateItems(errors, given['items'], `${at}.${type}.items`);
      for (const item of (given['items'] as readonly Fields[] | undefined) ?? []) take(item['path'], given['name']);
    }
    const { downwardAPI, serviceAccountToken } = source;
    if (downwardAPI !== undefined) {
      validateDownwardFiles(errors, downwardAPI['items'], `${at}.downwardAPI`);
      for (const item of (downwardAPI['items'] as readonly Fields[] | undefined) ?? [])
        take(item['path'], item['path']);
    }
    if (serviceAccountToken !== undefined) {
      const seconds = Number(serviceAccountToken['expirationSeconds'] ?? 0);
      validateTokenExpiration(errors, seconds, `${at}.serviceAccountToken.expirationSeconds`);
      const path = String(serviceAccountToken['path'] ?? '');
      if (path === '') errors.push(required(`${field}.path`));
      else validateLocalPath(errors, path, `${field}.path`);
    }
    validateCertificateSources(errors, source, at, (path, pathField) => {
      validateLocalPath(errors, path, pathField);
      take(path, path);
    });
    if (Object.keys(source).length > 1) {
      errors.push(forbiddenField(at, 'may not specify more than 1 volume type per source'));
    }
  });

  function take(path: unknown, name: unknown): void {
    if (typeof path !== 'string' || path === '') return;
    if (paths.has(path)) errors.push(invalid(field, name, 'conflicting duplicate paths'));
    paths.add(path);
  }
}

function validateEphemeral(errors: FieldError[], template: unknown, field: string): void {
  if (template === undefined || template === null) {
    errors.push(required(field));
    return;
  }
  const { metadata, spec } = template as Partial<PersistentVolumeClaim>;
  validateTemplateMetadata(errors, metadata, `${field}.metadata`);
  validateClaimSpec(errors, spec ?? {}, `${field}.spec`);
}

/** The claim of an ephemeral volume is named after the pod and the volume, and no other volume may use it. */
export function validateEphemeralClaims(
  errors: FieldError[],
  volumes: readonly Volume[],
  podName: string,
  field: string,
): void {
  const created = volumes.flatMap(({ name, ephemeral }) => (ephemeral === undefined ? [] : `${podName}-${name}`));
  if (created.length === 0) return;
  volumes.forEach((volume, i) => {
    const { name, persistentVolumeClaim } = volume;
    const isEphemeral = SOURCES.find((source) => volume[source] !== undefined) === 'ephemeral';
    const own = `${podName}-${name}`;
    for (const complaint of isEphemeral && name !== '' ? isDnsSubdomain(own) : [])
      errors.push(invalid(`${field}[${i}].name`, name, `PVC name ${goQuote(own)}: ${complaint}`));
    if (persistentVolumeClaim === undefined || !created.includes(persistentVolumeClaim.claimName)) return;
    const detail = 'must not reference a PVC that gets created for an ephemeral volume';
    errors.push(invalid(`${field}[${i}].persistentVolumeClaim.claimName`, persistentVolumeClaim.claimName, detail));
  });
}
