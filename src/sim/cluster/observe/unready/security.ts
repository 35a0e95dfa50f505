/** Finds the setting of a security context, or the read-only mount, that has refused a container something. */

import type { Pod } from '../../../k8s/api/types.ts';
import { at, text, texts } from '../../../lib/fields.ts';
import { capabilitiesOf } from '../../../lib/linux/capabilities.ts';
import { type FieldPath, fieldOf, type Mistake, type PlacedContainer, wrongValue } from './cause.ts';

/** Words in error messages, and the capability that the refused call needs. */
const REQUIRED_CAPABILITIES: readonly (readonly [RegExp, string])[] = [
  [/chown|changing ownership/i, 'CHOWN'],
  [/setgid|set groups|setgroups/i, 'SETGID'],
  [/setuid/i, 'SETUID'],
  [/bind|listen/i, 'NET_BIND_SERVICE'],
  [/chroot/i, 'SYS_CHROOT'],
];

/** Errors of the kubelet and the runtime, and the setting that each is about. */
const SETTINGS: readonly (readonly [RegExp, string])[] = [
  [/runAsUser breaks non-root policy/, 'runAsUser'],
  [/has runAsNonRoot/, 'runAsNonRoot'],
  [/seccomp profile/, 'seccompProfile'],
  [/apparmor profile not found/, 'appArmorProfile'],
];

/** @param error  why the container could not be created */
export function settingMistake(pod: Pod, container: PlacedContainer, error: string): Mistake | undefined {
  const name = SETTINGS.find(([words]) => words.test(error))?.[1];
  return name === undefined ? undefined : wrongValue(settingOf(pod, container, name).field);
}

/** @param error  of the container's program, or why it could not start */
export function refusalMistake(pod: Pod, container: PlacedContainer, error: string): Mistake | undefined {
  const { securityContext, volumeMounts = [] } = container.spec;
  // A volume has its own owner and modes, and those of ConfigMaps and Secrets are read-only by themselves.
  const mount = volumeMounts
    .filter(({ mountPath }) => error.includes(`${mountPath.replace(/\/$/, '')}/`))
    .sort((a, b) => b.mountPath.length - a.mountPath.length)[0];
  const isInVolume = mount !== undefined;
  const isReadOnly = /read-only file system/i.test(error);
  const volume = pod.spec.volumes?.find(({ name }) => name === mount?.name);
  if (isReadOnly && mount?.readOnly === true && !(volume?.configMap ?? volume?.secret ?? volume?.projected))
    return wrongValue(fieldOf(container, 'volumeMounts', volumeMounts.indexOf(mount), 'readOnly'));
  if (isReadOnly && securityContext?.['readOnlyRootFilesystem'] === true && !isInVolume)
    return { kind: 'readOnlyRoot', field: fieldOf(container, 'securityContext', 'readOnlyRootFilesystem') };
  if (!/not permitted|permission denied|EACCES|cannot start a stopped process/i.test(error)) return undefined;
  const user = settingOf(pod, container, 'runAsUser');
  const isUsersFault = Number(user.value) > 0 && !isInVolume && /permission denied|EACCES/i.test(error);
  return (
    capabilityMistake(container, error) ??
    profileMistake(pod, container, error) ??
    (isUsersFault ? wrongValue(user.field) : undefined)
  );
}

function capabilityMistake(container: PlacedContainer, error: string): Mistake | undefined {
  const capability = REQUIRED_CAPABILITIES.find(([words]) => words.test(error))?.[1];
  const given = container.spec.securityContext?.['capabilities'];
  const held = capabilitiesOf({ addCapabilities: texts(given, 'add'), dropCapabilities: texts(given, 'drop') });
  if (capability === undefined || held?.includes(capability) !== false) return undefined;
  return { kind: 'capability', capability, field: fieldOf(container, 'securityContext', 'capabilities', 'drop') };
}

/** The kernel says `Permission denied` for AppArmor, and `Operation not permitted` for seccomp. */
function profileMistake(pod: Pod, container: PlacedContainer, error: string): Mistake | undefined {
  const type = /permission denied|EACCES/i.test(error) ? 'appArmorProfile' : 'seccompProfile';
  const { field, value } = settingOf(pod, container, type);
  if (text(value, 'type') !== 'Localhost') return undefined;
  return { kind: 'profile', type, profile: text(value, 'localhostProfile'), field };
}

/** A container's own setting replaces that of its pod. */
function settingOf({ spec }: Pod, container: PlacedContainer, name: string): { field: FieldPath; value: unknown } {
  const own = at(container.spec, 'securityContext', name);
  return own === undefined
    ? { field: ['securityContext', name], value: at(spec, 'securityContext', name) }
    : { field: fieldOf(container, 'securityContext', name), value: own };
}
