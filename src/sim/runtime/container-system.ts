/** What a container's tools learn about their user and their node. */
import { SYSTEM_BYTES } from '../api/cri.ts';
import type { Io } from '../kernel/io.ts';
import { hasCapability } from './capabilities.ts';
import type { ContainerContext } from './container-run.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from './containerd-state.ts';
import type { System } from './shell/host.ts';
import { containerOf } from './tools/container-image.ts';
import { CONTAINER_PACKAGES } from './tools/package-managers.ts';

export function containerSystem(io: Io): System {
  const disk = () => io.machineDisk<ContainerdDisk>(CONTAINERD_DISK);
  return {
    account: ({ me }) => me.config?.user ?? { uid: 0, gid: 0 },
    bootedAt: () => 0,
    usedMemoryBytes: () => usedMemoryBytes(disk()),
    kernelMessages(run: ContainerContext) {
      // gVisor has a kernel of its own, whose messages everybody may read.
      if (disk()?.sandboxes.get(containerOf(run)?.sandboxId ?? '')?.config.runtimeHandler === 'runsc')
        return [
          { at: 0, wallMs: io.wallMs(), text: 'Starting gVisor...' },
          { at: 581_270, wallMs: io.wallMs(), text: 'Ready!' },
        ];
      return hasCapability(run.me.config, 'SYSLOG') ? io.readLog('dmesg') : undefined;
    },
    packages: CONTAINER_PACKAGES,
  };
}

/** The memory that a machine's system and its running containers use. */
export function usedMemoryBytes(disk: ContainerdDisk | undefined): number {
  const running = [...(disk?.containers.values() ?? [])].filter(({ state }) => state === 'CONTAINER_RUNNING');
  return running.reduce((sum, { memoryBytes }) => sum + memoryBytes, SYSTEM_BYTES);
}
