/** Tells why a container ran out of memory: its node had too little, or files have taken it. */

import type { Pod } from '../../k8s/api/types.ts';
import { diskSpace, sharedMemoryOf, tmpfsAt } from '../../kernel/files/disks.ts';
import { KERNEL_LOG } from '../../kernel/kernel-log.ts';
import type { Host, KernelState } from '../../kernel/state.ts';
import { isNodeKillOf } from '../../linux/cgroups/oom-report.ts';
import { storedContainer } from './machines.ts';

/**
 * Reads the kernel's log, because that outlasts a reboot and a saved session.
 * @param containerId  with or without `containerd://`
 */
export function wasKilledForNode(hosts: Iterable<Host>, containerId: string | null | undefined): boolean {
  const id = containerId?.replace('containerd://', '');
  return !!id && [...hosts].some(({ logs }) => logs.get(KERNEL_LOG)?.some(({ text }) => isNodeKillOf(text, id)));
}

/** The bytes on each tmpfs that a pod may write to, by the path at which one of its containers has it. */
export function filesInMemory(state: KernelState, hostName: string, { status }: Pod): ReadonlyMap<string, number> {
  const host = state.hosts.get(hostName);
  if (host === undefined) return new Map();
  const places = new Map<string, string>();
  for (const { containerID } of [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]) {
    const container = storedContainer(state, hostName, containerID ?? '');
    if (container === undefined) continue;
    places.set(sharedMemoryOf(container.sandboxId), '/dev/shm');
    for (const { hostPath, containerPath } of container.config.mounts) {
      const directory = tmpfsAt(host, hostPath);
      if (directory !== undefined) places.set(directory, containerPath);
    }
  }
  return new Map([...places].map(([directory, path]) => [path, diskSpace(host, directory).usedBytes]));
}
