/**
 * Validation of the security contexts of pods and containers.
 * @source pkg/apis/core/validation/validation.go ValidateSecurityContext, validatePodSpecSecurityContext
 */

import { integer, list, record } from '../../../../lib/fields.ts';
import { isRecord } from '../../../../lib/is-record.ts';
import { steadyRegex } from '../../../../lib/regex/steady-regex.ts';
import { duplicate, type FieldError, invalid, notSupported, required, tooLong } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isUnixId } from '../../names.ts';
import type { PodSpec } from '../../types.ts';
import type { Fields } from '../fields.ts';
import { itemsIn, textIn } from '../fields.ts';
import { internalStruct } from '../internal-form.ts';
import { validateDescendingPath } from './path-validation.ts';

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
    const refuse = (what: string) =>
      errors.push(
        invalid(
          field,
          internalStruct('SecurityContext', context),
          `cannot set \`allowPrivilegeEscalation\` to false and ${what}`,
        ),
      );
    if (context['privileged'] === true) refuse('`privileged` to true');
    if (list(record(context['capabilities'])['add']).includes('CAP_SYS_ADMIN'))
      refuse('`capabilities.Add` CAP_SYS_ADMIN');
  }
  validateWindowsOptions(errors, context['windowsOptions'], `${field}.windowsOptions`);
  validateAppArmor(errors, context['appArmorProfile'], `${field}.appArmorProfile`);
}

export function validatePodSecurity(errors: FieldError[], spec: PodSpec, field: string): void {
  const context = spec.securityContext;
  if (context === undefined) return;
  for (const name of ['fsGroup', 'runAsUser', 'runAsGroup']) validateId(errors, context, name, field);
  for (const [i, group] of list(context['supplementalGroups']).entries())
    pushComplaints(errors, `${field}.supplementalGroups[${i}]`, group, isUnixId(integer(group)));
  validateSysctls(errors, context['sysctls'], spec, `${field}.sysctls`);
  validateOneOf(errors, context, 'fsGroupChangePolicy', ['Always', 'OnRootMismatch'], field);
  validateSeccomp(errors, context['seccompProfile'], `${field}.seccompProfile`);
  validateWindowsOptions(errors, context['windowsOptions'], `${field}.windowsOptions`);
  validateAppArmor(errors, context['appArmorProfile'], `${field}.appArmorProfile`);
  validateOneOf(errors, context, 'supplementalGroupsPolicy', ['Merge', 'Strict'], field);
  validateOneOf(errors, context, 'seLinuxChangePolicy', ['Recursive'], field);
}

export function validateProcessSharing(errors: FieldError[], spec: PodSpec, field: string): void {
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
  if (typeof id === 'number') pushComplaints(errors, `${field}.${name}`, id, isUnixId(id));
}

const SYSCTL_FORMAT = '^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$';
/** The sysctls that belong to a namespace, by the field that shares this namespace with the host. */
const NAMESPACED_SYSCTLS = {
  hostNetwork: /^net[./]/,
  hostIPC: /^(kernel[./](sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)$|fs[./]mqueue[./])/,
};

function validateSysctls(errors: FieldError[], sysctls: unknown, spec: PodSpec, field: string): void {
  const names = itemsIn(sysctls).map(({ name }) => textIn(name));
  names.forEach((name, i) => {
    const at = `${field}[${i}].name`;
    if (name === '') errors.push(required(at));
    else if (name.length > 253 || !steadyRegex(SYSCTL_FORMAT).test(name))
      errors.push(invalid(at, name, `must have at most 253 characters and match regex ${SYSCTL_FORMAT}`));
    else if (names.indexOf(name) < i) errors.push(duplicate(at, name));
    for (const [shared, pattern] of Object.entries(NAMESPACED_SYSCTLS))
      if (spec[shared] === true && pattern.test(name))
        errors.push(invalid(at, name, `may not be specified when '${shared}' is true`));
  });
}

const MAX_PROFILE_NAME = 4095;
const PROFILE_TYPES = ['Localhost', 'RuntimeDefault', 'Unconfined'];

function validateSeccomp(errors: FieldError[], profile: unknown, field: string): void {
  if (!isRecord(profile)) return;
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
  if (!isRecord(profile)) return;
  const { type, localhostProfile: name } = profile;
  const path = `${field}.localhostProfile`;
  if (!type) errors.push(required(`${field}.type`, 'type is required when appArmorProfile is set'));
  else if (!PROFILE_TYPES.includes(String(type))) errors.push(notSupported(`${field}.type`, type, PROFILE_TYPES));
  else if (type === 'Localhost') {
    if (!name) errors.push(required(path, 'must be set when AppArmor type is Localhost'));
    else if (String(name).trim() !== name) errors.push(invalid(path, name, 'must not be padded with whitespace'));
    if (textIn(name).length > MAX_PROFILE_NAME) errors.push(tooLong(path, MAX_PROFILE_NAME));
  } else if (name !== undefined) {
    errors.push(invalid(path, name, 'can only be set when AppArmor type is Localhost'));
  }
}

const MAX_WINDOWS_USER = 104;
const MAX_WINDOWS_DOMAIN = 256;
const NETBIOS_NAME = /^(?!\.)[^\\/:*?"<>|]{1,15}$/;

function validateWindowsOptions(errors: FieldError[], options: unknown, field: string): void {
  if (!isRecord(options)) return;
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
  else if (/\p{Cc}/u.test(name)) refuse('runAsUserName cannot contain control characters');
  else if (parts.length > 2) refuse('runAsUserName cannot contain more than one backslash');
  else {
    const domain = parts.at(-2);
    if (domain !== undefined && domain.length >= MAX_WINDOWS_DOMAIN)
      refuse(`runAsUserName's Domain length must be under ${MAX_WINDOWS_DOMAIN} characters`);
    const isDnsName = domain?.split('.').every((label) => isDnsLabel(label.toLowerCase()).length === 0);
    if (domain !== undefined && !isDnsName && !NETBIOS_NAME.test(domain))
      refuse("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
    if (user === '') refuse("runAsUserName's User cannot be empty");
    if (user.length > MAX_WINDOWS_USER)
      refuse(`runAsUserName's User length must not be longer than ${MAX_WINDOWS_USER} characters`);
    if (/^[. ]+$/.test(user)) refuse("runAsUserName's User cannot contain only periods or spaces");
    if (/["/\\:;|=,+*?<>@[\]]/.test(user)) {
      refuse(`runAsUserName's User cannot contain the following characters: "/\\:;|=,+*?<>@[]`);
    }
  }
}
