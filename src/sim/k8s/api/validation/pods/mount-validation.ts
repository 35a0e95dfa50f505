/**
 * Validation of a container's volumeMounts and volumeDevices.
 * @source pkg/apis/core/validation/validation.go ValidateVolumeMounts, ValidateVolumeDevices
 */

import { type FieldError, forbiddenField, invalid, notFoundField, notSupported, required } from '../../field-error.ts';
import type { Container, Volume } from '../../types.ts';
import type { Fields } from '../fields.ts';
import { hasBacksteps, validateDescendingPath } from './path-validation.ts';

type Volumes = ReadonlyMap<string, Volume>;

const PROPAGATIONS = ['Bidirectional', 'HostToContainer', 'None'];
const RECURSIVE_READ_ONLY = ['Disabled', 'Enabled', 'IfPossible'];

export function validateMounts(errors: FieldError[], container: Container, volumes: Volumes, path: string): void {
  const mounts = (container.volumeMounts ?? []) as readonly Fields[];
  const devices = (container['volumeDevices'] ?? []) as readonly Fields[];
  const field = `${path}.volumeMounts`;
  const taken = new Set<unknown>();
  mounts.forEach((mount, i) => {
    const { name = '', mountPath = '', subPath, subPathExpr } = mount;
    const at = `${field}[${i}]`;
    if (!name) errors.push(required(`${at}.name`));
    if (!volumes.has(String(name))) errors.push(notFoundField(`${at}.name`, name));
    if (!mountPath) errors.push(required(`${at}.mountPath`));
    if (taken.has(mountPath)) errors.push(invalid(`${at}.mountPath`, mountPath, 'must be unique'));
    taken.add(mountPath);
    if (devices.some((device) => device['name'] === name)) {
      errors.push(invalid(`${at}.name`, name, 'must not already exist in volumeDevices'));
    }
    if (devices.some((device) => device['devicePath'] === mountPath)) {
      errors.push(invalid(`${at}.mountPath`, mountPath, 'must not already exist as a path in volumeDevices'));
    }
    // From here on the real server's errors do not contain the index of the mount.
    if (subPath) validateDescendingPath(errors, String(subPath), `${field}.subPath`);
    if (subPathExpr) {
      if (subPath) {
        errors.push(invalid(`${at}.subPathExpr`, subPathExpr, 'subPathExpr and subPath are mutually exclusive'));
      }
      validateDescendingPath(errors, String(subPathExpr), `${field}.subPathExpr`);
    }
    validatePropagation(errors, mount, container.securityContext?.['privileged'] === true, field);
  });
  validateDevices(errors, devices, mounts, volumes, `${path}.volumeDevices`);
}

function validatePropagation(errors: FieldError[], mount: Fields, isPrivileged: boolean, field: string): void {
  const { mountPropagation: propagation, recursiveReadOnly } = mount;
  if (propagation !== undefined && !PROPAGATIONS.includes(String(propagation))) {
    errors.push(notSupported(`${field}.mountPropagation`, propagation, PROPAGATIONS));
  }
  if (propagation === 'Bidirectional' && !isPrivileged) {
    const detail = 'Bidirectional mount propagation is available only to privileged containers';
    errors.push(forbiddenField(`${field}.mountPropagation`, detail));
  }
  if (recursiveReadOnly === undefined || recursiveReadOnly === 'Disabled') return;
  const at = `${field}.recursiveReadOnly`;
  if (!RECURSIVE_READ_ONLY.includes(String(recursiveReadOnly))) {
    errors.push(notSupported(at, recursiveReadOnly, RECURSIVE_READ_ONLY));
    return;
  }
  if (mount['readOnly'] !== true) errors.push(forbiddenField(at, 'may only be specified when readOnly is true'));
  if (propagation !== undefined && propagation !== 'None') {
    errors.push(forbiddenField(at, 'may only be specified when mountPropagation is None or not specified'));
  }
}

function validateDevices(
  errors: FieldError[],
  devices: readonly Fields[],
  mounts: readonly Fields[],
  volumes: Volumes,
  field: string,
): void {
  const names = new Set<unknown>();
  const paths = new Set<unknown>();
  devices.forEach(({ name = '', devicePath = '' }, i) => {
    const [nameField, pathField] = [`${field}[${i}].name`, `${field}[${i}].devicePath`];
    const volume = volumes.get(String(name));
    if (!name) errors.push(required(nameField));
    if (names.has(name)) errors.push(invalid(nameField, name, 'must be unique'));
    if (volume === undefined) errors.push(notFoundField(nameField, name));
    else if (volume.persistentVolumeClaim === undefined && volume['ephemeral'] === undefined) {
      const detail = 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode';
      errors.push(invalid(nameField, name, detail));
    }
    if (!devicePath) errors.push(required(pathField));
    if (paths.has(devicePath)) errors.push(invalid(pathField, devicePath, 'must be unique'));
    if (hasBacksteps(String(devicePath))) {
      errors.push(invalid(pathField, devicePath, "can not contain backsteps ('..')"));
    } else paths.add(devicePath);
    if (mounts.some((mount) => mount['name'] === name)) {
      errors.push(invalid(nameField, name, 'must not already exist in volumeMounts'));
    }
    if (mounts.some((mount) => mount['mountPath'] === devicePath)) {
      errors.push(invalid(pathField, devicePath, 'must not already exist as a path in volumeMounts'));
    }
    if (name) names.add(name);
  });
}
