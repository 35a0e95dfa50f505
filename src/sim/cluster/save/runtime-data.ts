/** Converts the state of containerd and of the pod network on a node to its saved form and back. */

import type { SandboxConfig } from '../../k8s/api/protocols/cri.ts';
import { NETNS_DISK, type NetworkNamespaces, type PodInterface } from '../../k8s/client/pod-interfaces.ts';
import { podDirectory } from '../../k8s/kubelet/volumes/volumes.ts';
import { entriesOf, putFile } from '../../kernel/files/disk-files.ts';
import { mountsOf } from '../../kernel/files/mounts.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Host } from '../../kernel/state.ts';
import { hostDevice } from '../../linux/cni/bridge.ts';
import { IPAM_DISK, type IpamState, ipamDisk } from '../../linux/cni/host-local.ts';
import type { Disk } from '../../linux/container/scripts.ts';
import { CONTAINERD_DISK, type ContainerdDisk, rootfs } from '../../linux/containerd/containerd-state.ts';
import { imageRegistry } from '../../linux/containerd/images.ts';
import { sandboxResolvConf } from '../../linux/containerd/sandbox-files.ts';
import { shimName } from '../../linux/containerd/sandboxes.ts';
import { taskSpec } from '../../linux/containerd/task-spec.ts';
import type { PulledImage, SavedContainer, SavedExec, SavedRuntime, SavedSandbox } from './saved-state.ts';

type HostNamespaces = Pick<SandboxConfig, 'hostPid' | 'hostIpc'>;

/** Bridge, MTU and network of pods on machines that were created with a pod network. */
const USUAL = 'cni0 1500 podnet';

/** Undefined when no container has ever run. */
export function savedRuntime({ name: hostName, disks }: Host): SavedRuntime | undefined {
  const disk = disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
  if (disk === undefined) return undefined;
  const images: Record<string, PulledImage> = {};
  for (const { id, tags, digest, repository, sizeBytes, name, pinned } of disk.images.values())
    images[id] = { tags: [...tags], digest, repository, sizeBytes, name, ...(pinned && { isPinned: true }) };
  const sandboxes: Record<string, SavedSandbox> = {};
  for (const { id, config, ready, ip, additionalIps, hasHostPorts, createdAtMs } of disk.sandboxes.values())
    sandboxes[id] = {
      config,
      isReady: ready,
      ip,
      createdAtMs,
      ...(additionalIps !== undefined && { additionalIps }),
      ...(hasHostPorts && { hasHostPorts }),
    };
  const containers: Record<string, SavedContainer> = {};
  for (const container of disk.containers.values()) {
    const { id, sandboxId, config, state, createdAtMs, startedAtMs, finishedAtMs, exitCode, reason, message } =
      container;
    containers[id] = {
      sandbox: sandboxId,
      config,
      state,
      createdAtMs,
      startedAtMs,
      finishedAtMs,
      exitCode,
      reason,
      message,
      process: container.process.slice(hostName.length + 1),
      ...(container.user && { user: container.user }),
      ...(container.notSimulated !== undefined && { notSimulated: container.notSimulated }),
    };
  }
  const addresses = disks.get(IPAM_DISK) as IpamState | undefined;
  const pods = [...((disks.get(NETNS_DISK) as NetworkNamespaces | undefined)?.pods ?? [])];
  const unusual = pods.filter(
    ([, { bridge, mtu, network, addresses }]) => addresses !== undefined || `${bridge} ${mtu} ${network}` !== USUAL,
  );
  return {
    images,
    sandboxes,
    containers,
    lastAddress: addresses?.last ?? 0,
    addresses: Object.fromEntries(addresses?.reserved ?? []),
    hairpins: pods.flatMap(([ip, { hairpin }]) => (hairpin ? [ip] : [])),
    ...(unusual.length > 0 && { interfaces: Object.fromEntries(unusual) }),
  };
}

/** Restores the state that containerd reads when it starts. */
export function restoreRuntime({ name: hostName, disks, files }: Host, image: SavedRuntime): void {
  const disk: ContainerdDisk = {
    images: new Map(),
    sandboxes: new Map(),
    containers: new Map(),
    bySandbox: new Map(),
    byPod: new Map(),
  };
  for (const [id, { tags, isPinned = false, ...pulled }] of Object.entries(image.images))
    disk.images.set(id, { id, tags: [...tags], ...pulled, pinned: isPinned });
  const shared = hostNamespacesOf(Object.values(image.containers));
  for (const [id, { config: saved, isReady, ip, createdAtMs, ...more }] of Object.entries(image.sandboxes)) {
    const config = { ...saved, ...shared.get(id) };
    const shim = `${hostName}/${shimName(id)}`;
    disk.sandboxes.set(id, { id, config: Object.freeze(config), ready: isReady, ip, createdAtMs, shim, ...more });
    addTo(disk.byPod, config.uid, id);
    // In states of earlier releases, the pod's resolv.conf is among the files of the kubelet.
    const resolvConf = files.get(`${podDirectory(config.uid)}/resolv.conf`);
    if (resolvConf !== undefined && config.dns === undefined) putFile(files, sandboxResolvConf(id), resolvConf);
  }
  for (const [id, { sandbox, config, process, ...rest }] of Object.entries(image.containers)) {
    disk.containers.set(id, {
      id,
      sandboxId: sandbox,
      podUid: disk.sandboxes.get(sandbox)?.config.uid ?? '',
      config: Object.freeze(config),
      ...rest,
      process: process === '' ? '' : `${hostName}/${process}`,
      memoryBytes: 0,
    });
    addTo(disk.bySandbox, sandbox, id);
  }
  disks.set(CONTAINERD_DISK, disk);
  const reserved = new Map(Object.entries(image.addresses));
  disks.set(IPAM_DISK, { last: image.lastAddress, reserved } satisfies IpamState);
  const pods = new Map(
    [...reserved].map(([ip, sandbox]): [string, PodInterface] => {
      const hairpin = image.hairpins.includes(ip);
      return [ip, { device: hostDevice(sandbox), bridge: 'cni0', hairpin, mtu: 1_500, network: 'podnet' }];
    }),
  );
  for (const [ip, found] of Object.entries(image.interfaces ?? {})) {
    pods.set(ip, found);
    const sandbox = [...disk.sandboxes.values()].find((each) => each.ip === (found.addresses?.[0] ?? ip));
    if (sandbox !== undefined) networkReservations(disks, found.network).set(ip, sandbox.id);
  }
  disks.set(NETNS_DISK, { pods } satisfies NetworkNamespaces);
}

/** By sandbox. Up to 1.3.0, only the containers told that their pod has `hostPID` or `hostIPC`. */
function hostNamespacesOf(containers: readonly SavedContainer[]): Map<string, HostNamespaces> {
  const found = new Map<string, HostNamespaces>();
  for (const { sandbox, config } of containers) {
    // A container of crictl chooses for itself.
    if (config.labels['io.kubernetes.pod.uid'] === undefined) continue;
    const hasHostMemory = config.mounts.some(
      (each) => each.containerPath === '/dev/shm' && each.hostPath === '/dev/shm',
    );
    found.set(sandbox, { ...(config.pids === 'NODE' && { hostPid: true }), ...(hasHostMemory && { hostIpc: true }) });
  }
  return found;
}

function networkReservations(disks: Host['disks'], network: string): IpamState['reserved'] {
  const path = ipamDisk(network);
  const state = (disks.get(path) as IpamState | undefined) ?? { last: 0, reserved: new Map() };
  disks.set(path, state);
  return state.reserved;
}

/**
 * Starts the shims, containers and commands that were running; to containerd and the kubelet they never stopped.
 * @param wanted  selects them by process name
 * @returns containers that cannot run here because their image is unknown
 */
export function startContainers(
  kernel: Kernel,
  host: Host,
  execs: readonly SavedExec[],
  wanted: (process: string) => boolean,
): readonly string[] {
  const disk = host.disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
  const lost: string[] = [];
  for (const sandbox of disk?.sandboxes.values() ?? []) {
    if (disk === undefined || !sandbox.ready) continue;
    const containers = [...(disk.bySandbox.get(sandbox.id) ?? [])].flatMap((id) => disk.containers.get(id) ?? []);
    const running = containers.filter(({ state }) => state === 'CONTAINER_RUNNING');
    if (!wanted(running[0]?.process ?? '')) continue;
    const tasks = running.flatMap((container) => {
      const files: Disk = {
        readFile: (path) => host.files.get(path)?.content,
        readNode: (path) => host.nodes.get(path),
      };
      const spec = taskSpec(
        { ...files, mounts: () => mountsOf(host) },
        disk,
        container,
        sandbox,
        imageRegistry(kernel.io),
      );
      if (typeof spec !== 'string') {
        container.memoryBytes = spec.memoryBytes;
        // Up to 1.2.0, /run and /var/run were two directories. A link between them must not hide the files of one.
        const mounts = spec.mounts.filter(
          ({ isLink, path }) => !isLink || entriesOf(host.files, rootfs(container.id) + path).size === 0,
        );
        return [Object.freeze({ ...spec, mounts, names: [container.process.slice(host.name.length + 1)] })];
      }
      lost.push(`${sandbox.config.namespace}/${sandbox.config.name}/${container.config.name}`);
      Object.assign(container, { state: 'CONTAINER_EXITED', exitCode: 128, reason: 'StartError', message: spec });
      return [];
    });
    const { id, ip } = sandbox;
    const runningExecs = execs.filter(({ container }) => disk.containers.get(container)?.sandboxId === id);
    kernel.processes.spawn(host.name, {
      name: shimName(id),
      program: 'containerd-shim',
      args: ['-namespace', 'k8s.io', '-id', id],
      log: 'containerd.service',
      config: Object.freeze({ sandbox: id, containerd: `${host.name}/containerd`, ip, running: tasks, runningExecs }),
      ...(ip === '' ? {} : { ip }),
    });
  }
  return lost;
}

function addTo(sets: Map<string, Set<string>>, key: string, value: string): void {
  const known = sets.get(key);
  if (known === undefined) sets.set(key, new Set([value]));
  else known.add(value);
}
