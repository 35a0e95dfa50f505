/**
 * Validation of environment variables and their sources.
 * @source pkg/apis/core/validation/validation.go ValidateEnv, ValidateEnvFrom
 */

import { type FieldError, invalid, notFoundField, notSupported, required } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import {
  isConfigMapKey,
  isDnsLabel,
  isDnsSubdomain,
  isEnvironmentName,
  isQualifiedName,
  nameIsDnsSubdomain,
} from '../../names.ts';
import { canonicalQuantity } from '../../quantity.ts';
import type { Container, EnvVar, PodSpec, Quantity } from '../../types.ts';
import { validateRequired } from '../common-validation.ts';
import { validateNoBacksteps } from './path-validation.ts';

const ENVIRONMENT_FIELDS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
/** Pod fields supported by the downward API; variables and volumes each support only some of them. */
const DOWNWARD_FIELDS = new Set([
  ...ENVIRONMENT_FIELDS,
  'metadata.annotations',
  'metadata.labels',
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]);
const RESOURCE_FIELDS = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];
const BYTE_DIVISORS = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

export function validateEnvironment(errors: FieldError[], container: Container, path: string): void {
  container.env?.forEach((variable, i) => {
    const field = `${path}.env[${i}]`;
    if (!variable.name) errors.push(required(`${field}.name`));
    else pushComplaints(errors, `${field}.name`, variable.name, isEnvironmentName(variable.name));
    if (variable.valueFrom !== undefined) validateValueFrom(errors, variable, `${field}.valueFrom`);
  });
  container.envFrom?.forEach(({ prefix, configMapRef, secretRef }, i) => {
    const field = `${path}.envFrom[${i}]`;
    if (prefix) pushComplaints(errors, `${field}.prefix`, prefix, isEnvironmentName(prefix));
    if (configMapRef !== undefined) validateReference(errors, configMapRef.name, `${field}.configMapRef.name`);
    if (secretRef !== undefined) validateReference(errors, secretRef.name, `${field}.secretRef.name`);
    if (configMapRef === undefined && secretRef === undefined) {
      errors.push(invalid(`${path}.envFrom`, '', 'must specify one of: `configMapRef` or `secretRef`'));
    } else if (configMapRef !== undefined && secretRef !== undefined) {
      errors.push(invalid(`${path}.envFrom`, '', 'may not have more than one field specified at a time'));
    }
  });
}

function validateReference(errors: FieldError[], name: string | undefined, field: string): void {
  if (!name) errors.push(required(field));
  else pushComplaints(errors, field, name, nameIsDnsSubdomain(name, true));
}

/** A variable can be read only from a file in an emptyDir. */
export function validateFileVolumes(
  errors: FieldError[],
  { env }: Container,
  { volumes }: PodSpec,
  path: string,
): void {
  env?.forEach(({ valueFrom }, i) => {
    if (valueFrom?.fileKeyRef === undefined) return;
    const { volumeName } = valueFrom.fileKeyRef;
    const field = `${path}.env[${i}].valueFrom.fileKeyRef.volumeName`;
    const volume = volumes?.findLast(({ name }) => name === volumeName);
    if (volume === undefined) errors.push(notFoundField(field, volumeName));
    else if (volume.emptyDir === undefined)
      errors.push(invalid(field, volumeName, 'referenced volume must be of type emptyDir'));
  });
}

function validateValueFrom(errors: FieldError[], variable: EnvVar, field: string): void {
  const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef } = variable.valueFrom ?? {};
  let sources = 0;
  if (fieldRef !== undefined) {
    sources++;
    validateFieldRef(errors, fieldRef, ENVIRONMENT_FIELDS, `${field}.fieldRef`);
  }
  if (resourceFieldRef !== undefined) {
    sources++;
    validateResourceFieldRef(errors, resourceFieldRef, false, `${field}.resourceFieldRef`);
  }
  for (const [name, reference] of [
    ['configMapKeyRef', configMapKeyRef],
    ['secretKeyRef', secretKeyRef],
  ] as const) {
    if (reference === undefined) continue;
    sources++;
    const object = reference.name ?? '';
    pushComplaints(errors, `${field}.${name}.name`, object, isDnsSubdomain(object));
    if (!reference.key) errors.push(required(`${field}.${name}.key`));
    else pushComplaints(errors, `${field}.${name}.key`, reference.key, isConfigMapKey(reference.key));
  }
  if (fileKeyRef !== undefined) {
    sources++;
    validateRequired(errors, fileKeyRef.key, `${field}.fileKeyRef.key`, isEnvironmentName);
    validateRequired(errors, fileKeyRef.volumeName, `${field}.fileKeyRef.volumeName`, isDnsLabel);
    if (!fileKeyRef.path) errors.push(required(`${field}.fileKeyRef.path`));
    else validateNoBacksteps(errors, fileKeyRef.path, `${field}.fileKeyRef.path`);
  }
  if (sources === 0) {
    const names = '`fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`';
    errors.push(invalid(field, '', `must specify one of: ${names}`));
  } else if (variable.value) {
    errors.push(invalid(field, '', 'may not be specified when `value` is not empty'));
  } else if (sources > 1) {
    errors.push(invalid(field, '', 'may not have more than one field specified at a time'));
  }
}

/** Validates a reference to a pod field, in a variable or a downward API file. */
export function validateFieldRef(
  errors: FieldError[],
  reference: { readonly apiVersion?: string | undefined; readonly fieldPath?: string | undefined },
  offered: readonly string[],
  field: string,
): void {
  const { apiVersion, fieldPath } = reference;
  if (!fieldPath) {
    errors.push(required(`${field}.fieldPath`));
    return;
  }
  const [, name = fieldPath, subscript] = /^([^[]+)\['(.*)'\]$/.exec(fieldPath) ?? [];
  const refuse = (reason: string) =>
    errors.push(invalid(`${field}.fieldPath`, fieldPath, `error converting fieldPath: ${reason}`));
  if (apiVersion !== 'v1') refuse(`unsupported pod version: ${apiVersion}`);
  else if (subscript === undefined) {
    if (!DOWNWARD_FIELDS.has(name)) refuse(`field label not supported: ${name}`);
    else if (!offered.includes(name)) errors.push(notSupported(`${field}.fieldPath`, name, offered));
  } else if (name === 'metadata.annotations' || name === 'metadata.labels') {
    const key = name === 'metadata.labels' ? subscript : subscript.toLowerCase();
    pushComplaints(errors, field, key, isQualifiedName(key));
  } else refuse(`field label does not support subscript: ${fieldPath}`);
}

/** Validates a reference to a container's request or limit, with its divisor. */
export function validateResourceFieldRef(
  errors: FieldError[],
  reference: {
    readonly resource?: string | undefined;
    readonly containerName?: string | undefined;
    readonly divisor?: Quantity | undefined;
  },
  inVolume: boolean,
  field: string,
): void {
  const { resource = '', containerName, divisor } = reference;
  if (inVolume && !containerName) errors.push(required(`${field}.containerName`));
  else if (resource === '') errors.push(required(`${field}.resource`));
  else if (!RESOURCE_FIELDS.includes(resource) && !/^(requests|limits)\.hugepages-/.test(resource)) {
    errors.push(notSupported(`${field}.resource`, resource, RESOURCE_FIELDS));
  }
  if (divisor === undefined || canonicalQuantity(divisor) === '0') return;
  const [, kind] = /^(?:requests|limits)\.(cpu$|memory$|ephemeral-storage$|hugepages(?=-))/.exec(resource) ?? [];
  if (kind === undefined || (kind === 'cpu' ? ['1m', '1'] : BYTE_DIVISORS).includes(canonicalQuantity(divisor))) return;
  const values = kind === 'cpu' ? '1m and 1' : BYTE_DIVISORS.join(', ');
  const called = kind === 'ephemeral-storage' ? 'local ephemeral storage' : kind;
  errors.push(
    invalid(`${field}.divisor`, resource, `only divisor's values ${values} are supported with the ${called} resource`),
  );
}
