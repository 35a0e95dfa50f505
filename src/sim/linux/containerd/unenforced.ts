/** Tells of the settings of a container that would stop its program on a real node, and that the simulation does not enforce. */

import type { Io } from '../../kernel/io.ts';
import type { FileNode, Process } from '../../kernel/state.ts';
import { uncheckedNetwork } from '../container/app-armor.ts';
import { mayListen } from '../container/confinement.ts';
import { containerConfigOf } from '../container/container-process.ts';
import { uncheckedCalls } from '../container/seccomp.ts';
import { uncheckedSysctl } from '../container/tools/sysctl-values.ts';
import type { StoredContainer, StoredSandbox } from './containerd-state.ts';
import type { TaskSpec } from './shim.machine.ts';

export function tellUnenforced(io: Io, sandbox: StoredSandbox, { config }: StoredContainer, spec: TaskSpec): void {
  const { sysctls = {}, firstHostUser } = config.security ?? {};
  const limits = [
    uncheckedCalls(spec.confinement?.seccomp),
    uncheckedNetwork(spec.confinement?.appArmor, 'denied'),
    ...Object.entries(sysctls).map(([name, value]) => uncheckedSysctl(name, value)),
    firstHostUser === undefined ? undefined : USER_NAMESPACE,
  ];
  const { namespace, name, uid } = sandbox.config;
  for (const text of limits)
    if (text !== undefined) io.meetLimit(text, { object: { kind: 'Pod', namespace, name, uid } });
}

const USER_NAMESPACE =
  'not simulated: the effects of hostUsers: false; on the node, the pod keeps its own user IDs and rights';

/** For `KernelHooks`. nginx and busybox check this themselves, before they listen. */
export function uncheckedPort({ config }: Process, port: number): string | undefined {
  const own = containerConfigOf(config);
  // A pod that keeps only this capability has a program that takes it, as CoreDNS does.
  return mayListen(own, port) || own?.confinement?.capabilities?.join() === 'NET_BIND_SERVICE'
    ? undefined
    : `not simulated: the refusal of port ${port} to a program without NET_BIND_SERVICE`;
}

/** They check the permissions of the files that they read. */
const CHECKING_PROGRAMS = ['busybox', 'httpd', 'nginx', 'node', 'python'];

/** For `KernelHooks`. */
export function uncheckedRead({ program, config }: Process, path: string, node: FileNode): string | undefined {
  const user = containerConfigOf(config)?.user;
  if (user === undefined || user.uid === 0 || CHECKING_PROGRAMS.includes(program)) return undefined;
  const { mode = 0o644, uid = 0, gid = 0 } = node;
  const mayRead = (mode & (uid === user.uid ? 0o400 : user.groups.includes(gid) ? 0o040 : 0o004)) !== 0;
  return mayRead ? undefined : `not simulated: the refusal of ${path}, which the user ${user.uid} may not read`;
}
