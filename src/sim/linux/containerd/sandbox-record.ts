/** A running sandbox as the node's kernel knows it. `ps`, `crictl inspect`, `lsns`, `/proc/PID/ns`, `ip` and `nsenter` all read this record. */

import { type HostLinks, NETWORK } from '../../k8s/client/netlink.ts';
import { netnsName } from '../../k8s/client/pod-interfaces.ts';
import type { ProcessInfo } from '../../kernel/io.ts';
import { pidOfLife } from '../../kernel/processes.ts';
import type { KernelState } from '../../kernel/state.ts';
import type { Namespaces } from '../../lib/linux/namespaces.ts';
import { podsOf } from '../network/connection-routing.ts';
import { CONTAINERD_DISK, type ContainerdDisk, type StoredSandbox } from './containerd-state.ts';

/** Inode numbers of the namespaces that the kernel creates at boot. */
export const HOST_NAMESPACES: Namespaces = {
  cgroup: 4_026_531_835,
  ipc: 4_026_531_839,
  mnt: 4_026_531_841,
  net: 4_026_531_840,
  pid: 4_026_531_836,
  time: 4_026_531_834,
  user: 4_026_531_837,
  uts: 4_026_531_838,
};

/** The part of the record that containers can see too. */
export interface Pause {
  /** The pause process is a child of the sandbox's shim. It does nothing, so it is no process of the simulation. */
  readonly pausePid: number;
  readonly startedAt: number;
  /** Inode numbers of the pause process's namespaces. Those that it shares with the node equal `HOST_NAMESPACES`. */
  readonly namespaces: Namespaces;
}

export interface SandboxRecord extends Pause {
  readonly sandbox: StoredSandbox;
  /** Name of its network namespace in /var/run/netns; undefined with `hostNetwork`. */
  readonly netns: string | undefined;
  /** Undefined with `hostNetwork`, and after somebody has deleted it. */
  readonly veth: Veth | undefined;
}

export interface Veth {
  /** Name and interface index of the node's end. */
  readonly name: string;
  readonly index: number;
  /** Interface index of `eth0` in the pod. */
  readonly peerIndex: number;
  /** The number by which the node's network namespace refers to the pod's. */
  readonly netnsId: number;
}

const FIRST_INODE = 4_026_532_000;
/** In the order in which runc creates them. */
const CREATED = ['user', 'net', 'mnt', 'uts', 'ipc', 'pid', 'cgroup'] as const;

/** Inode number of a namespace that was created for the process with this pid. */
export function namespaceInode(pid: number, kind: (typeof CREATED)[number]): number {
  return FIRST_INODE + (pid - pidOfLife(0)) * CREATED.length + CREATED.indexOf(kind);
}

/** The running sandboxes of a node, oldest first. */
export function sandboxRecords(state: KernelState, host: string): SandboxRecord[] {
  const machine = state.hosts.get(host);
  const disk = machine?.disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
  const pods = podsOf(state, host);
  const links = machine?.linux.get(NETWORK) as HostLinks | undefined;
  return [...(disk?.sandboxes.values() ?? [])].flatMap((sandbox): SandboxRecord[] => {
    const shim = state.processes.get(sandbox.shim);
    if (!sandbox.ready || shim === undefined) return [];
    const name = pods?.get(sandbox.ip)?.device ?? '';
    const device = links?.devices.get(name);
    return [
      {
        sandbox,
        ...pauseOf(sandbox, { pid: pidOfLife(shim.life), startedAt: shim.startedAt }),
        netns: sandbox.config.hostNetwork ? undefined : netnsName(name),
        veth: device?.peer && { name, index: device.index, peerIndex: device.peer.index, netnsId: device.peer.netnsId },
      },
    ];
  });
}

export function pauseOf(sandbox: StoredSandbox, shim: Pick<ProcessInfo, 'pid' | 'startedAt'>): Pause {
  const pausePid = shim.pid + 1;
  return { pausePid, startedAt: shim.startedAt, namespaces: namespacesOf(sandbox, pausePid) };
}

/** A pod in the node's network also has the node's host name. */
function namespacesOf({ config }: StoredSandbox, pid: number): Namespaces {
  return {
    ...HOST_NAMESPACES,
    mnt: namespaceInode(pid, 'mnt'),
    ...(!config.hostNetwork && { net: namespaceInode(pid, 'net'), uts: namespaceInode(pid, 'uts') }),
    ...(!config.hostIpc && { ipc: namespaceInode(pid, 'ipc') }),
    ...(!config.hostPid && { pid: namespaceInode(pid, 'pid') }),
  };
}
