/**
 * The security context of a container: its own fields, which take precedence over those of the pod.
 * @source pkg/kubelet/kuberuntime/security_context.go, pkg/securitycontext/util.go
 */

import { fnv32a } from '../../../lib/fnv.ts';
import type { ContainerConfig, CriImage, SecurityConfig } from '../../api/protocols/cri.ts';
import type { Container, Pod, StringMap } from '../../api/types.ts';
import { sysctlsOf } from '../pods/sysctls.ts';

/** @param seccompDefault  of the kubelet: containers without a profile get that of the runtime @param volumeGroups  that its PersistentVolumes add */
export function securityFields(
  pod: Pod,
  container: Container,
  seccompDefault: boolean,
  volumeGroups: readonly number[],
): Pick<ContainerConfig, 'user' | 'seccompProfile' | 'security' | 'readOnlyRoot'> {
  return {
    ...seccompOf(pod, container),
    ...securityOf(pod, container, seccompDefault),
    ...userOf(pod, container, volumeGroups),
    ...(container.securityContext?.['readOnlyRootFilesystem'] === true && { readOnlyRoot: true }),
  };
}

function userOf(
  { spec }: Pod,
  { securityContext: own }: Container,
  volumeGroups: readonly number[],
): Pick<ContainerConfig, 'user'> {
  const { runAsUser, runAsGroup, fsGroup, supplementalGroups, supplementalGroupsPolicy } = {
    ...spec.securityContext,
    ...own,
  };
  const given = runAsUser ?? runAsGroup ?? fsGroup ?? supplementalGroups ?? supplementalGroupsPolicy ?? volumeGroups[0];
  if (given === undefined) return {};
  const groups = [
    ...((supplementalGroups as number[] | undefined) ?? []),
    ...(fsGroup === undefined ? [] : [Number(fsGroup)]),
    ...volumeGroups,
  ];
  return {
    user: {
      ...(runAsUser !== undefined && { uid: Number(runAsUser) }),
      ...(runAsGroup !== undefined && { gid: Number(runAsGroup) }),
      groups,
      ...(supplementalGroupsPolicy === 'Strict' && { isStrict: true }),
    },
  };
}

/** Why a container that must not run as root cannot be created. */
export function rootProblem(
  { metadata, spec }: Pod,
  { name, securityContext: own }: Container,
  image: CriImage | undefined,
): string | undefined {
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...own };
  if (runAsNonRoot !== true) return undefined;
  const user = image?.user ?? '';
  const why =
    runAsUser !== undefined
      ? Number(runAsUser) === 0 && "container's runAsUser breaks non-root policy"
      : user === '' || user === '0'
        ? 'container has runAsNonRoot and image will run as root'
        : !/^\d+$/.test(user) &&
          `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root`;
  return why === false
    ? undefined
    : `${why} (pod: "${metadata.name}_${metadata.namespace}(${metadata.uid})", container: ${name})`;
}

function seccompOf({ spec }: Pod, { securityContext: own }: Container): Pick<ContainerConfig, 'seccompProfile'> {
  const profile = (own?.['seccompProfile'] ?? spec.securityContext?.['seccompProfile']) as StringMap | undefined;
  if (profile?.['type'] !== 'Localhost' || own?.['privileged'] === true) return {};
  return { seccompProfile: `/var/lib/kubelet/seccomp/${profile['localhostProfile']}` };
}

/** Each pod with a user namespace has 65,536 users of the node, in a random range above those of the node itself. */
function firstHostUserOf({ metadata }: Pod): number {
  return 65_536 * (1 + (fnv32a(metadata.uid ?? '') % 65_000));
}

function securityOf(
  pod: Pod,
  { securityContext: own }: Container,
  seccompDefault: boolean,
): Pick<ContainerConfig, 'security'> {
  const { spec } = pod;
  const { seccompProfile, appArmorProfile } = { ...spec.securityContext, ...own } as Readonly<
    Record<string, StringMap | undefined>
  >;
  const isPrivileged = own?.['privileged'] === true;
  const seccomp = seccompProfile?.['type'] ?? (seccompDefault ? 'RuntimeDefault' : 'Unconfined');
  const { add = [], drop = [] } = (own?.['capabilities'] ?? {}) as Readonly<Record<string, readonly string[]>>;
  const sysctls = sysctlsOf(pod);
  const isOnHost = spec.hostNetwork === true;
  const { type, localhostProfile } = appArmorProfile ?? {};
  const appArmor = type === 'Unconfined' ? 'unconfined' : type === 'Localhost' ? localhostProfile : undefined;
  const security: SecurityConfig = {
    ...(isPrivileged && { privileged: true }),
    ...(own?.['procMount'] === 'Unmasked' && { isProcUnmasked: true }),
    ...(add.length > 0 && { addCapabilities: add }),
    ...(drop.length > 0 && { dropCapabilities: drop }),
    ...(own?.['allowPrivilegeEscalation'] === false && { noNewPrivs: true }),
    ...(seccomp === 'RuntimeDefault' && !isPrivileged && { hasDefaultSeccomp: true }),
    ...(appArmor !== undefined && { appArmorProfile: appArmor }),
    ...((isOnHost || Number(sysctls['net.ipv4.ip_unprivileged_port_start'] ?? 0) > 0) && { guardsPorts: true }),
    ...((isOnHost || /^1\s+0$/.test(sysctls['net.ipv4.ping_group_range'] ?? '')) && { guardsPings: true }),
    ...(Object.keys(sysctls).length > 0 && { sysctls }),
    ...(spec['hostUsers'] === false && { firstHostUser: firstHostUserOf(pod) }),
  };
  return Object.keys(security).length === 0 ? {} : { security };
}
