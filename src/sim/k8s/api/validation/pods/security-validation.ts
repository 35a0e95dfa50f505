/**
 * Validation of the security contexts of pods and containers.
 * @source pkg/apis/core/validation/validation.go ValidateSecurityContext, validatePodSpecSecurityContext
 */

import { steadyRegex } from '../../../../lib/regex/steady-regex.ts';
import { duplicate, type FieldError, invalid, notSupported, required } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsSubdomain, isInRange } from '../../names.ts';
import type { PodSpec } from '../../types.ts';
import { internalStruct, internalText } from '../internal-form.ts';
import { validateDescendingPath } from './path-validation.ts';

type Fields = Readonly<Record<string, unknown>>;

const MAX_ID = 2_147_483_647;

export function validateContainerSecurity(
  errors: FieldError[],
  context: Fields,
  field: string,
  hostUsers: boolean,
): void {
  validateId(errors, context, 'runAsUser', field);
  validateId(errors, context, 'runAsGroup', field);
  const procMount = context['procMount'];
  if (procMount !== undefined && procMount !== 'Default' && procMount !== 'Unmasked') {
    errors.push(notSupported(`${field}.procMount`, procMount, ['Default', 'Unmasked']));
  }
  if (hostUsers && procMount === 'Unmasked') {
    errors.push(invalid(`${field}.procMount`, procMount, '`hostUsers` must be false to use `Unmasked`'));
  }
  validateSeccomp(errors, context['seccompProfile'], `${field}.seccompProfile`);
  if (context['allowPrivilegeEscalation'] === false) {
    if (context['privileged'] === true) {
      const detail = 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true';
      errors.push({ ...invalid(field, null, detail), body: internalBody(context, detail) });
    }
    const added = isFields(context['capabilities']) ? context['capabilities']['add'] : undefined;
    if (Array.isArray(added) && added.includes('CAP_SYS_ADMIN')) {
      const detail = 'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN';
      errors.push({ ...invalid(field, null, detail), body: internalBody(context, detail) });
    }
  }
  validateWindowsOptions(errors, context['windowsOptions'], `${field}.windowsOptions`);
  validateAppArmor(errors, context['appArmorProfile'], `${field}.appArmorProfile`);
}

function internalBody(context: Fields, detail: string): string {
  return `Invalid value: ${internalText('SecurityContext', context)}: ${detail}`;
}

export function validatePodSecurity(errors: FieldError[], spec: PodSpec, field: string): void {
  const context = spec.securityContext;
  if (context === undefined) return;
  for (const _some in context) {
    validateId(errors, context, 'fsGroup', field);
    validateId(errors, context, 'runAsUser', field);
    validateId(errors, context, 'runAsGroup', field);
    const groups = context['supplementalGroups'];
    if (Array.isArray(groups)) {
      groups.forEach((group: unknown, i) => {
        pushComplaints(errors, `${field}.supplementalGroups[${i}]`, group, isInRange(Number(group), 0, MAX_ID));
      });
    }
    validateProcessSharing(errors, spec, field);
    validateSysctls(errors, context['sysctls'], spec, `${field}.sysctls`);
    validateOneOf(errors, context, 'fsGroupChangePolicy', ['Always', 'OnRootMismatch'], field);
    validateSeccomp(errors, context['seccompProfile'], `${field}.seccompProfile`);
    validateWindowsOptions(errors, context['windowsOptions'], `${field}.windowsOptions`);
    validateAppArmor(errors, context['appArmorProfile'], `${field}.appArmorProfile`);
    validateOneOf(errors, context, 'supplementalGroupsPolicy', ['Merge', 'Strict'], field);
    validateOneOf(errors, context, 'seLinuxChangePolicy', ['Recursive'], field);
    return;
  }
  validateProcessSharing(errors, spec, field);
}

function validateProcessSharing(errors: FieldError[], spec: PodSpec, field: string): void {
  if (spec['shareProcessNamespace'] !== true || spec['hostPID'] !== true) return;
  const detail = 'ShareProcessNamespace and HostPID cannot both be enabled';
  errors.push(invalid(`${field}.shareProcessNamespace`, true, detail));
}

function validateOneOf(
  errors: FieldError[],
  context: Fields,
  name: string,
  supported: readonly string[],
  field: string,
): void {
  const value = context[name];
  if (value === undefined || supported.includes(String(value))) return;
  errors.push(notSupported(`${field}.${name}`, value, supported));
}

function validateId(errors: FieldError[], context: Fields, name: string, field: string): void {
  const id = context[name];
  if (typeof id === 'number') pushComplaints(errors, `${field}.${name}`, id, isInRange(id, 0, MAX_ID));
}

function validateSysctls(errors: FieldError[], sysctls: unknown, spec: PodSpec, field: string): void {
  if (!Array.isArray(sysctls)) return;
  const names = new Set<string>();
  (sysctls as readonly { readonly name?: string }[]).forEach(({ name = '' }, i) => {
    const format = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
    if (name === '') errors.push(required(`${field}[${i}].name`));
    else if (name.length > 253 || !steadyRegex(`^(${format}[\\./])*${format}$`).test(name)) {
      const rule = `^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$`;
      errors.push(invalid(`${field}[${i}].name`, name, `must have at most 253 characters and match regex ${rule}`));
    } else if (names.has(name)) {
      errors.push(duplicate(`${field}[${i}].name`, name));
    }
    if (spec.hostNetwork === true && name.startsWith('net.')) {
      errors.push(invalid(`${field}[${i}].name`, name, "may not be specified when 'hostNetwork' is true"));
    }
    if (
      spec['hostIPC'] === true &&
      /^(kernel\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)$|fs\.mqueue\.)/.test(name)
    ) {
      errors.push(invalid(`${field}[${i}].name`, name, "may not be specified when 'hostIPC' is true"));
    }
    names.add(name);
  });
}

const PROFILE_TYPES = ['Localhost', 'RuntimeDefault', 'Unconfined'];

function validateSeccomp(errors: FieldError[], profile: unknown, field: string): void {
  if (!isFields(profile)) return;
  const { type, localhostProfile } = profile;
  const path = `${field}.localhostProfile`;
  if (!type) errors.push(required(`${field}.type`, 'type is required when seccompProfile is set'));
  else if (!PROFILE_TYPES.includes(String(type))) errors.push(notSupported(`${field}.type`, type, PROFILE_TYPES));
  if (type === 'Localhost') {
    if (localhostProfile === undefined) errors.push(required(path, 'must be set when seccomp type is Localhost'));
    else validateDescendingPath(errors, String(localhostProfile), path);
  } else if (localhostProfile !== undefined) {
    errors.push(
      invalid(path, internalStruct('SeccompProfile', profile), 'can only be set when seccomp type is Localhost'),
    );
  }
}

function validateAppArmor(errors: FieldError[], profile: unknown, field: string): void {
  if (!isFields(profile)) return;
  const { type, localhostProfile: name } = profile;
  const path = `${field}.localhostProfile`;
  if (!type) errors.push(required(`${field}.type`, 'type is required when appArmorProfile is set'));
  else if (!PROFILE_TYPES.includes(String(type))) errors.push(notSupported(`${field}.type`, type, PROFILE_TYPES));
  else if (type === 'Localhost') {
    if (!name) errors.push(required(path, 'must be set when AppArmor type is Localhost'));
    else if (String(name).trim() !== name) errors.push(invalid(path, name, 'must not be padded with whitespace'));
  } else if (name !== undefined) {
    errors.push(invalid(path, name, 'can only be set when AppArmor type is Localhost'));
  }
}

const MAX_WINDOWS_USER = 104;

/** The domain of a Windows user is not checked. */
function validateWindowsOptions(errors: FieldError[], options: unknown, field: string): void {
  if (!isFields(options)) return;
  const { runAsUserName: name, gmsaCredentialSpecName: credentials } = options;
  if (typeof credentials === 'string') {
    pushComplaints(errors, `${field}.gmsaCredentialSpecName`, credentials, isDnsSubdomain(credentials));
  }
  if (options['gmsaCredentialSpec'] === '')
    errors.push(invalid(`${field}.gmsaCredentialSpec`, '', 'gmsaCredentialSpec cannot be an empty string'));
  if (typeof name !== 'string') return;
  const refuse = (detail: string): unknown => errors.push(invalid(`${field}.runAsUserName`, name, detail));
  const parts = name.split('\\');
  const user = parts.at(-1) ?? '';
  if (name === '') refuse('runAsUserName cannot be an empty string');
  else if (parts.length > 2) refuse('runAsUserName cannot contain more than one backslash');
  else {
    if (user === '') refuse("runAsUserName's User cannot be empty");
    if (user.length > MAX_WINDOWS_USER)
      refuse(`runAsUserName's User length must not be longer than ${MAX_WINDOWS_USER} characters`);
    if (/^[. ]+$/.test(user)) refuse("runAsUserName's User cannot contain only periods or spaces");
    if (/["/\\:;|=,+*?<>@[\]]/.test(user)) {
      refuse(`runAsUserName's User cannot contain the following characters: "/\\:;|=,+*?<>@[]`);
    }
  }
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
