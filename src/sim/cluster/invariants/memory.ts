/** The memory of a node, checked by what containerd and the kernel's processes show. */

import type { KernelState } from '../../kernel/state.ts';
import { MEMINFO, memoryOfHost } from '../../linux/cgroups/usage.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../linux/containerd/containerd-state.ts';
import type { Violation } from './violation.ts';

/** K23: the running containers of a node never use more memory than it has. */
export function checkMemoryFits({ hosts, processes }: KernelState): Violation[] {
  return [...hosts.values()].flatMap(({ name, disks, files }) => {
    const disk = disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
    const running = [...(disk?.containers.values() ?? [])].filter(
      ({ id, process }) => processes.get(process)?.tag === id,
    );
    const bytes = running.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
    const totalBytes = 1_024 * Number(/\d+/.exec(files.get(MEMINFO)?.content ?? '')?.[0]);
    const detail = `the containers of ${name} use ${bytes} bytes of memory, but it has only ${totalBytes}`;
    return bytes > totalBytes ? [{ invariant: 'K23', detail }] : [];
  });
}

/** K23: in an idle cluster, only running containers hold memory. */
export function checkMemoryFreed({ hosts, processes }: KernelState): Violation[] {
  return [...hosts.values()].flatMap((host) =>
    [...(memoryOfHost(host)?.pods.values() ?? [])]
      .flatMap(({ containers }) => [...containers.values()])
      .filter(({ id, process }) => processes.get(process)?.tag !== id)
      .map(({ process }) => ({ invariant: 'K23', detail: `${process} has ended, but still holds memory` })),
  );
}
