/**
 * Validation of a pod's operating system, user namespace (hostUsers) and host name.
 * @source pkg/apis/core/validation/validation.go validateOS, validateLinux, validateWindows, validateHostUsers, validatePodHostName
 */

import { record } from '../../../../lib/fields.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required, tooLong } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsSubdomain } from '../../names.ts';
import type { Container, PodSpec } from '../../types.ts';
import type { Fields } from '../fields.ts';

const SYSTEMS = ['linux', 'windows'];
/** Fields that Windows pods may not set, in the order of the server's errors; a leading dot means a field of the security context. */
const NOT_ON_WINDOWS =
  '.appArmorProfile .seLinuxOptions .seccompProfile .fsGroup .fsGroupChangePolicy .sysctls .runAsUser .runAsGroup .supplementalGroups .supplementalGroupsPolicy .seLinuxChangePolicy hostUsers hostPID hostIPC shareProcessNamespace';
const NOT_IN_WINDOWS_CONTAINERS =
  'appArmorProfile seLinuxOptions seccompProfile capabilities readOnlyRootFilesystem privileged allowPrivilegeEscalation procMount runAsUser runAsGroup';

export function validateSystem(errors: FieldError[], spec: PodSpec, field: string): void {
  const name = spec.os?.name;
  if (!name) errors.push(required(`${field}.os.name`));
  else if (!SYSTEMS.includes(name)) errors.push(notSupported(`${field}.os`, name, SYSTEMS));
  else if (name === 'linux') validateLinux(errors, spec, field);
  else validateWindows(errors, spec, field);
}

function validateLinux(errors: FieldError[], spec: PodSpec, field: string): void {
  const refuse = (context: Fields | undefined, path: string): void => {
    if (context?.['windowsOptions'] === undefined) return;
    errors.push(
      forbiddenField(`${path}.securityContext.windowsOptions`, 'windows options cannot be set for a linux pod'),
    );
  };
  refuse(spec.securityContext, field);
  visitContainers(spec, field, ({ securityContext }, path) => refuse(securityContext, path));
}

function validateWindows(errors: FieldError[], spec: PodSpec, field: string): void {
  const detail = 'cannot be set for a windows pod';
  for (const name of NOT_ON_WINDOWS.split(' ')) {
    const value = name.startsWith('.') ? spec.securityContext?.[name.slice(1)] : spec[name];
    const path = name.startsWith('.') ? `${field}.securityContext${name}` : `${field}.${name}`;
    if (value !== undefined && (value !== false || name === 'hostUsers' || name === 'shareProcessNamespace')) {
      errors.push(forbiddenField(path, detail));
    }
  }
  visitContainers(spec, field, ({ securityContext }, path) => {
    for (const name of NOT_IN_WINDOWS_CONTAINERS.split(' ')) {
      if (securityContext?.[name] !== undefined) errors.push(forbiddenField(`${path}.securityContext.${name}`, detail));
    }
  });
}

/** A pod with its own user namespace may not share other namespaces with the host. */
export function validateHostUsers(errors: FieldError[], spec: PodSpec, field: string): void {
  if (spec['hostUsers'] !== false) return;
  const detail = 'when `hostUsers` is false';
  if (spec.hostNetwork === true) errors.push(forbiddenField(`${field}.hostNetwork`, detail));
  if (spec['hostPID'] === true) errors.push(forbiddenField(`${field}.HostPID`, detail));
  if (spec['hostIPC'] === true) errors.push(forbiddenField(`${field}.HostIPC`, detail));
  visitContainers(spec, field, (container, path) => {
    const devices = container['volumeDevices'];
    if (Array.isArray(devices) && devices.length > 0) errors.push(forbiddenField(`${path}.volumeDevices`, detail));
  });
}

/** Either all containers of a Windows pod run as processes of the host, or none. */
export function validateHostProcess(errors: FieldError[], spec: PodSpec, field: string): void {
  const hostProcessOf = (context: Fields | undefined) => record(context?.['windowsOptions'])['hostProcess'];
  const ofPod = hostProcessOf(spec.securityContext);
  let [onHost, others] = [0, 0];
  visitContainers(spec, field, ({ securityContext }, path) => {
    const own = hostProcessOf(securityContext) ?? ofPod;
    if (ofPod !== undefined && own !== ofPod) {
      const detail = `pod hostProcess value must be identical if both are specified, was ${ofPod}`;
      errors.push(invalid(`${path}.securityContext.windowsOptions.hostProcess`, own, detail));
    }
    if (own === true) onHost++;
    else others++;
  });
  if (onHost === 0) return;
  if (others > 0)
    errors.push(
      invalid(
        field,
        '',
        'If pod contains any hostProcess containers then all containers must be HostProcess containers',
      ),
    );
  if (spec.hostNetwork !== true)
    errors.push(
      invalid(`${field}.hostNetwork`, false, 'hostNetwork must be true if pod contains any hostProcess containers'),
    );
}

const MAX_HOSTNAME = 64;

export function validateHostnameOverride(errors: FieldError[], spec: PodSpec, field: string): void {
  const name = spec['hostnameOverride'];
  if (typeof name !== 'string') return;
  const path = `${field}.hostnameOverride`;
  if (spec['setHostnameAsFQDN'] === true) {
    errors.push(forbiddenField(path, 'may not be specified when setHostnameAsFQDN is true'));
  }
  if (spec.hostNetwork === true) errors.push(forbiddenField(path, 'may not be specified when hostNetwork is true'));
  if (name.length > MAX_HOSTNAME) errors.push(tooLong(path, MAX_HOSTNAME));
  pushComplaints(errors, path, name, isDnsSubdomain(name));
}

export function visitContainers(
  spec: PodSpec,
  field: string,
  visit: (container: Container, path: string) => void,
): void {
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const) {
    const containers = (spec[list] ?? []) as readonly Container[];
    for (let i = 0; i < containers.length; i++) visit(containers[i]!, `${field}.${list}[${i}]`);
  }
}
