/** The user, kernel and ports that a container's tools see. */

import type { Io, ProcessInfo } from '../../kernel/io.ts';
import { ringBuffer } from '../../kernel/kernel-log.ts';
import { hasCapability } from '../../lib/linux/capabilities.ts';
import type { ListeningPort, System } from '../../sh/host.ts';
import { processUsage } from '../cgroups/usage.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../containerd/containerd-state.ts';
import { visibleNamespaces } from './container-processes.ts';
import type { ContainerContext } from './container-run.ts';
import { containerOf } from './tools/container-image.ts';
import { CONTAINER_PACKAGES } from './tools/package-managers.ts';
import { setSysctlValue, sysctlValue, USUAL_SYSCTLS } from './tools/sysctl-values.ts';

export function containerSystem(io: Io): System {
  const disk = () => io.machineDisk<ContainerdDisk>(CONTAINERD_DISK);
  return {
    account: ({ me }) => me.config?.user ?? { uid: 0, gid: 0 },
    bootedAt: () => io.processes().find(({ program }) => program === 'systemd')?.startedAt ?? 0,
    processUsage: () => ({ self: io.self, byId: processUsage({ containerd: disk(), processes: io.processes }) }),
    kernelMessages(run: ContainerContext) {
      // gVisor has a kernel of its own, whose messages everybody may read.
      if (disk()?.sandboxes.get(containerOf(run)?.sandboxId ?? '')?.config.runtimeHandler === 'runsc')
        return [
          { at: 0, wallMs: io.wallMs(), text: 'Starting gVisor...' },
          { at: 581_270, wallMs: io.wallMs(), text: 'Ready!' },
        ];
      return hasCapability(run.me.config, 'SYSLOG') ? ringBuffer(io.readLog) : undefined;
    },
    sysctlNames: () => [...USUAL_SYSCTLS.keys()].sort(),
    sysctl: sysctlValue,
    setSysctl: setSysctlValue,
    listeningPorts: () => portsAt(io.processes(), io.ip, io.self),
    namespacesOf: ({ me }: ContainerContext, row) => visibleNamespaces(io, me, row),
    namedNetwork: () => undefined,
    packages: CONTAINER_PACKAGES,
  };
}

/** The ports of all processes that share a pod's network. @param self  the shell that asks, if it is one of them */
export function portsAt(processes: readonly ProcessInfo[], podIp: string, self?: string): ListeningPort[] {
  return processes
    .filter(({ ip }) => ip === podIp)
    .flatMap(({ id, ports }) => {
      const numbers = [...ports].map((key) => Number(key.slice(key.lastIndexOf(':') + 1)));
      return [...new Set(numbers)]
        .sort((a, b) => a - b)
        .map((port) => {
          const isLocal = [...ports].every((key) => !key.endsWith(`:${port}`) || key.endsWith(`@127.0.0.1:${port}`));
          return { address: isLocal ? '127.0.0.1' : '0.0.0.0', port, process: id === self ? undefined : id };
        });
    });
}
