/** Tells of the settings of a container that would stop its program on a real node, and that the simulation does not enforce. */

import type { ContainerUser } from '../../k8s/api/protocols/cri.ts';
import type { Io } from '../../kernel/io.ts';
import { uncheckedNetwork } from '../container/app-armor.ts';
import { mayListen } from '../container/confinement.ts';
import { uncheckedCalls } from '../container/seccomp.ts';
import { uncheckedSysctl } from '../container/tools/sysctl-values.ts';
import { isStandIn } from './command.ts';
import type { StoredContainer, StoredSandbox } from './containerd-state.ts';
import type { TaskSpec } from './shim.machine.ts';

export function tellUnenforced(io: Io, sandbox: StoredSandbox, { config }: StoredContainer, spec: TaskSpec): void {
  const { sysctls = {}, firstHostUser, addCapabilities = [] } = config.security ?? {};
  const limits = [
    uncheckedCalls(spec.confinement?.seccomp),
    uncheckedNetwork(spec.confinement?.appArmor, 'denied'),
    ...Object.entries(sysctls).map(([name, value]) => uncheckedSysctl(name, value)),
    firstHostUser === undefined ? undefined : USER_NAMESPACE,
    // A pod that adds the capability has a program that takes it, as CoreDNS does.
    addCapabilities.includes('NET_BIND_SERVICE') ? undefined : guardedPort(spec),
    forbiddenFile(io, spec),
  ];
  const { namespace, name, uid } = sandbox.config;
  for (const text of limits)
    if (text !== undefined) io.meetLimit(text, { object: { kind: 'Pod', namespace, name, uid } });
}

const USER_NAMESPACE =
  'not simulated: the effects of hostUsers: false; on the node, the pod keeps its own user IDs and rights';

function guardedPort(spec: TaskSpec): string | undefined {
  const isChecked = spec.program === 'nginx' || spec.program === 'busybox';
  const port = isChecked ? undefined : spec.expected?.ports.find((number) => !mayListen(spec, number));
  return port === undefined
    ? undefined
    : `not simulated: the refusal of port ${port} to a program without NET_BIND_SERVICE`;
}

/** They check the permissions of the files that they read. */
const CHECKING_PROGRAMS = ['busybox', 'httpd', 'nginx', 'node', 'python'];
const PROJECTED_VOLUME = /\/volumes\/kubernetes\.io~(configmap|secret|projected)\//;

function forbiddenFile(io: Io, { program, user, mounts }: TaskSpec): string | undefined {
  if (user === undefined || user.uid === 0 || isStandIn(program) || CHECKING_PROGRAMS.includes(program))
    return undefined;
  const mount = mounts.find(
    ({ source = '' }) => PROJECTED_VOLUME.test(source) && io.listFiles(source).some((path) => !mayRead(io, user, path)),
  );
  return mount && `not simulated: the refusal of the files in ${mount.path}, which the user ${user.uid} may not read`;
}

function mayRead(io: Io, user: ContainerUser, path: string): boolean {
  const { mode = 0o644, uid = 0, gid = 0 } = io.readNode(path) ?? {};
  return (mode & (uid === user.uid ? 0o400 : user.groups.includes(gid) ? 0o040 : 0o004)) !== 0;
}
