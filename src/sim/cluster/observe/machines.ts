/** A machine's files, disks, units and pod network. */

import type { Pod } from '../../k8s/api/types.ts';
import { configFromKubeconfig } from '../../k8s/client/api-client.ts';
import { podDirectory } from '../../k8s/kubelet/volumes/volumes.ts';
import { filesBelow } from '../../kernel/files/disk-files.ts';
import { isFull } from '../../kernel/files/disks.ts';
import { contentPath } from '../../kernel/files/hard-links.ts';
import { followLinks } from '../../kernel/files/resolve-path.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Host, KernelState } from '../../kernel/state.ts';
import { objects, text } from '../../lib/fields.ts';
import { loadYaml } from '../../lib/yaml/load.ts';
import { CNI_DIRECTORY } from '../../linux/cni/configuration.ts';
import { checkReservations } from '../../linux/cni/reservation-files.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../linux/containerd/containerd-state.ts';
import { resolvConfOf, sandboxResolvConf } from '../../linux/containerd/sandbox-files.ts';
import { networkOf } from '../../linux/network/connection-routing.ts';
import { unitStatus } from '../../linux/systemd/systemd-units.ts';
import { objectsOf } from './objects.ts';

/** @returns undefined if there is no such machine or file */
export function fileOn(state: KernelState, host: string, path: string): string | undefined {
  return state.hosts.get(host)?.files.get(path)?.content;
}

/** Like `fileOn`, but it follows symbolic and hard links. */
export function linkedFileOn(machine: Host, path: string): string | undefined {
  return machine.files.get(contentPath(machine, followLinks(machine, path, true)))?.content;
}

/** The paths of a machine's files in a directory and below it. */
export function pathsOn(state: KernelState, host: string, directory: string): string[] {
  const files = state.hosts.get(host)?.files;
  return files === undefined ? [] : filesBelow(files, directory);
}

/** The places to which a path leads on the machines of the cluster, through their symbolic links. */
export function realPathsOf({ hosts }: KernelState, path: string): string[] {
  const machines = [...hosts.values()].filter(({ name }) => name !== 'laptop');
  return [...new Set(machines.map((machine) => followLinks(machine, path, true)))];
}

/** The `/etc/hosts` or `/etc/resolv.conf` of a pod; for other paths, the node's file. */
export function fileOfPod(state: KernelState, { metadata: { uid = '' }, spec }: Pod, path: string): string | undefined {
  const host = spec.nodeName ?? '';
  if (path !== '/etc/resolv.conf')
    return fileOn(state, host, path === '/etc/hosts' ? `${podDirectory(uid)}/etc-hosts` : path);
  const disk = containerdOn(state, host);
  const sandbox = disk?.sandboxes.get([...(disk.byPod.get(uid) ?? [])].at(-1) ?? '');
  const dns = sandbox?.config.dns;
  return sandbox && (fileOn(state, host, sandboxResolvConf(sandbox.id)) ?? (dns && resolvConfOf(dns)));
}

function containerdOn(state: KernelState, host: string) {
  return state.hosts.get(host)?.disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;
}

/** What containerd knows of a container, also after its end. @param id  as in a pod's status */
export function storedContainer(state: KernelState, host: string, id: string) {
  return containerdOn(state, host)?.containers.get(id.replace('containerd://', ''));
}

/** The server and credentials in a kubeconfig, or why it cannot be used. */
export function parseKubeconfig(text: string | undefined, path: string) {
  const parsed = configFromKubeconfig(text, path, '');
  return parsed.ok ? { ok: parsed.ok, server: parsed.config.server, tls: parsed.config.tls } : parsed;
}

/** The namespace of the current context on the laptop; undefined if its kubeconfig is no YAML. */
export function currentNamespace(state: KernelState): string | undefined {
  const config = loadYaml(fileOn(state, 'laptop', '/root/.kube/config') ?? '{}');
  if (!config.ok) return undefined;
  const name = text(config.value, 'current-context');
  const context = objects(config.value, 'contexts').find((each) => text(each, 'name') === name);
  return text(context, 'context', 'namespace') || 'default';
}

/** Whether a new file of this size fits into a directory. */
export function hasRoom(state: KernelState, host: string, directory: string, bytes: number): boolean {
  const machine = state.hosts.get(host);
  return machine !== undefined && !isFull(machine, `${directory}/.room`, bytes);
}

/** Whether a systemd unit has been started, and not been stopped: it runs, restarts or has failed. */
export function isUnitStarted(kernel: Kernel, host: string, unit: string): boolean {
  return unitStatus(kernel, host, unit)?.active.startsWith('inactive') === false;
}

/** The subnet in the machine's CNI configuration. */
export function podRangeOf(state: KernelState, host: string): string | undefined {
  const files = state.hosts.get(host)?.files;
  const [path = ''] = files === undefined ? [] : filesBelow(files, CNI_DIRECTORY).sort();
  return /"subnet": *"([^"]+)"/.exec(files?.get(path)?.content ?? '')?.[1];
}

/** Whether the machine has a route to exactly this range through another machine. */
export function hasRouteTo(state: KernelState, host: string, range: string): boolean {
  return networkOf(state, host).routes.some(({ to, via }) => to === range && via !== undefined);
}

/** The number of pod addresses that are reserved but not in use, and in use but not reserved. */
export function wrongReservationsOn(state: KernelState, host: string) {
  const machine = state.hosts.get(host);
  const found = machine && checkReservations(machine);
  return found && { leaked: found.leaked.length, unreserved: found.unreserved.length };
}

/** Whether nothing would start `HOST/PROGRAM`: it has no static pod's manifest, no started unit and no pod on that node. */
export function isRemoved(kernel: Kernel, part: string): boolean {
  const [host = '', program = ''] = part.split('/');
  const files = kernel.state.hosts.get(host)?.files;
  if (!files || isUnitStarted(kernel, host, program)) return false;
  if (filesBelow(files, '/etc/kubernetes/manifests').some((path) => path.includes(program))) return false;
  // The API keeps the mirror of a static pod while the kubelet cannot reach it.
  const isOwn = ({ name, deletionTimestamp }: Pod['metadata']) =>
    name.startsWith(program) && name !== `${program}-${host}` && deletionTimestamp === undefined;
  const pods = objectsOf(kernel.state, 'pods', 'kube-system') as Pod[];
  return !pods.some(({ metadata, spec }) => spec.nodeName === host && isOwn(metadata));
}

/** The pods that have a running container, whatever the API says, by `NODE pod/NAMESPACE/NAME`. */
export function podsThatRun(state: KernelState) {
  const pods = new Map<string, Readonly<Record<'name' | 'namespace' | 'node', string>>>();
  for (const { exitCode, host: node, log } of state.processes.values()) {
    if (exitCode !== undefined || !log.startsWith('/var/log/pods/')) continue;
    const [namespace = '', name = ''] = log.slice('/var/log/pods/'.length).split('_');
    pods.set(`${node} pod/${namespace}/${name}`, { name, namespace, node });
  }
  return pods;
}
