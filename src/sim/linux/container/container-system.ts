/** The user, kernel and ports that a container's tools see. */

import type { Io, OpenPort } from '../../kernel/io.ts';
import { ringBuffer } from '../../kernel/kernel-log.ts';
import { hasCapability } from '../../lib/linux/capabilities.ts';
import type { ListeningPort, System } from '../../sh/host.ts';
import { processUsage } from '../cgroups/usage.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../containerd/containerd-state.ts';
import { networkOfProcess } from '../network/connection-routing.ts';
import { tunnelPorts } from '../network/encapsulation.ts';
import { UPLINK } from '../network/host.ts';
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
    listeningPorts: () => containerPorts(io),
    namespacesOf: ({ me }: ContainerContext, row) => visibleNamespaces(io, me, row),
    namedNetwork: () => undefined,
    packages: CONTAINER_PACKAGES,
  };
}

function containerPorts(io: Io): ListeningPort[] {
  const network = networkOfProcess(io);
  const ofTunnels = io.ip === network.interfaces.get(UPLINK) ? tunnelPorts(network) : [];
  return [...podPorts(io.openPorts(), io.self), ...ofTunnels];
}

/** In a pod, a server on all addresses is listed for IPv4. @param self  the shell that asks, if it runs in the pod */
export function podPorts(ports: readonly OpenPort[], self?: string): ListeningPort[] {
  return ports.map((open) => ({
    ...open,
    address: open.address === '*' ? '0.0.0.0' : open.address,
    process: open.process === self ? undefined : open.process,
  }));
}
