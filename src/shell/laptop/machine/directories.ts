/** The directories of a machine. Most exist only through what they contain: files, logs and etcd's data. */

import { etcdFoldersIn } from '../../../sim/cluster/observe/etcd-files.ts';
import { NETNS_DISK } from '../../../sim/k8s/client/pod-interfaces.ts';
import { ALWAYS, CREATED_BY, ON_NODES } from '../../../sim/kernel/files/base-directories.ts';
import { entriesOf } from '../../../sim/kernel/files/disk-files.ts';
import { mountsOf } from '../../../sim/kernel/files/mounts.ts';
import type { Host } from '../../../sim/kernel/state.ts';
import { parameterPath } from '../../../sim/lib/linux/kernel-parameters.ts';
import { baseName, isWithin } from '../../../sim/lib/paths.ts';
import { reservationPaths } from '../../../sim/linux/cni/reservation-files.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../../sim/linux/containerd/containerd-state.ts';
import { containerLogPaths, SYSLOG } from '../../../sim/linux/systemd/log-files.ts';
import { parameterNames } from './kernel-settings.ts';

const DEVICES = ['full', 'null', 'random', 'stderr', 'stdin', 'stdout', 'tty', 'urandom', 'zero'];
/** Where faults keep the files that they have replaced. */
const HIDDEN = '/.before-fault';

const isNode = ({ files }: Host) => files.has('/usr/lib/systemd/system/kubelet.service');

export const containerdOf = ({ disks }: Host) => disks.get(CONTAINERD_DISK) as ContainerdDisk | undefined;

function permanentDirectories(host: Host): string[] {
  return (isNode(host) ? [...ON_NODES, ...programDirectories(host)] : ALWAYS).filter(
    (path) => host.nodes.get(path)?.kind !== 'removed',
  );
}

function* emptyDirectories(host: Host): Generator<string> {
  yield* permanentDirectories(host);
  yield* mountsOf(host).keys();
  for (const disk of host.disks.keys()) yield* [disk, ...etcdFoldersIn(host, disk)];
}

/** The sign that a program has run lies outside the parent of its directories, so they do not vanish in the middle of `rm -r`. */
function* programDirectories(host: Host): Generator<string> {
  yield* CREATED_BY.debian;
  if (containerdOf(host) !== undefined) yield* CREATED_BY.containerd;
  if (host.files.has('/etc/kubernetes/kubelet.conf')) yield* CREATED_BY.kubelet;
  if (host.disks.has(NETNS_DISK)) yield* CREATED_BY.cni;
  if (host.files.has('/run/flannel/subnet.env')) yield '/var/lib/cni/flannel';
}

/** Paths that are not among the files of the disk. */
function* otherPaths(host: Host, directory: string): Generator<string> {
  for (const name of DEVICES) yield `/dev/${name}`;
  if (isNode(host)) yield SYSLOG;
  // The image's own files are not on the machine's disk, so a container's changes to them are not shown either.
  for (const [path, { kind }] of host.nodes)
    if (kind !== 'removed' && !path.startsWith('/var/lib/containerd/rootfs/')) yield path;
  if (isWithin(directory, '/var/log')) yield* containerLogPaths(host.logs, containerdOf(host));
  if (isWithin(directory, '/var/lib/cni')) yield* reservationPaths(host);
  if (isWithin(directory, '/proc')) yield* parameterNames(host).map(parameterPath);
}

export function isDirectory(host: Host, path: string): boolean {
  if (host.files.has(path)) return false;
  if (host.nodes.get(path)?.kind === 'directory' || entriesOf(host.files, path).size > 0) return true;
  for (const directory of emptyDirectories(host)) if (isWithin(directory, path)) return true;
  for (const other of otherPaths(host, path)) if (other !== path && isWithin(other, path)) return true;
  return false;
}

/** Whether the machine came with this directory, so that removing it needs a mark. */
export function isPermanent(host: Host, path: string): boolean {
  return permanentDirectories(host).includes(path);
}

export function namesIn(host: Host, directory: string): string[] {
  const names = new Set([...entriesOf(host.files, directory)].filter((path) => path !== HIDDEN).map(baseName));
  const above = directory === '/' ? '/' : `${directory}/`;
  for (const path of [...emptyDirectories(host), ...otherPaths(host, directory)])
    if (path.startsWith(above) && !isWithin(path, HIDDEN)) names.add(path.slice(above.length).split('/')[0] ?? '');
  return [...names].sort();
}
