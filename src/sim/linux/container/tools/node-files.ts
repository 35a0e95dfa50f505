/** What a container sees through a hostPath volume besides the node's stored files: its logs, the files that it does not store and its empty directories. */

import { CREATED_BY, ON_NODES } from '../../../kernel/files/base-directories.ts';
import { sharedMemoryAt } from '../../../kernel/files/disks.ts';
import { SWAPS, SWAPS_HEADER } from '../../../kernel/files/swap.ts';
import type { Io } from '../../../kernel/io.ts';
import { isMachinePath, lacksNames } from '../../../lib/linux/absent-files.ts';
import { BOOT_MODULES, MODULES } from '../../../lib/linux/kernel-modules.ts';
import { SPECIAL_FILES, SYSTEM_FILES } from '../../../lib/linux/system-files.ts';
import { isWithin } from '../../../lib/paths.ts';
import { ShellError } from '../../../sh/task.ts';
import { isCgroupPath } from '../../cgroups/files.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../containerd/containerd-state.ts';
import {
  containerLogPaths,
  containerLogTarget,
  containerLogText,
  SYSLOG,
  syslogText,
} from '../../systemd/log-files.ts';
import { journalOf, type Logs } from '../../systemd/systemd-units.ts';
import type { ContainerContext } from '../container-run.ts';
import { SHARED_NAMES, sharedKernelFile } from './kernel-files.ts';

type Node = Pick<Io, 'host' | 'logNames' | 'machineDisk' | 'readLog' | 'sourceOf'>;

const logsOf = (io: Node): Logs => new Map(io.logNames().map((name) => [name, io.readLog(name)]));
const containerdOf = (io: Node) => io.machineDisk<ContainerdDisk>(CONTAINERD_DISK);

/** Files that a node has without storing them. */
const UNSTORED: ReadonlyMap<string, string> = new Map([
  ...SYSTEM_FILES,
  [MODULES, BOOT_MODULES],
  [SWAPS, SWAPS_HEADER],
]);
const UNSTORED_PATHS = [...UNSTORED.keys(), ...SHARED_NAMES.map((name) => `/proc/${name}`)];

/** A node that runs a container has all of these. */
const DIRECTORIES = [...ON_NODES, ...Object.values(CREATED_BY).flat()];

export function nodeFile(run: ContainerContext, path: string): string | undefined {
  const { io } = run;
  const source = io.sourceOf(path);
  if (source === '/dev/null') return '';
  if (!source.startsWith('/var/log/'))
    return isInContainer(run) ? (UNSTORED.get(source) ?? sharedKernelFile(run, source)) : undefined;
  const logs = logsOf(io);
  return source === SYSLOG
    ? syslogText(io.host, logs, journalOf(logs, undefined))
    : containerLogText(logs, containerdOf(io), source);
}

/** The target of a link in the node's /var/log/containers. It leads nowhere unless the container has /var/log/pods too. */
export function nodeLink({ io }: ContainerContext, path: string): string | undefined {
  return path.endsWith('.log') ? containerLogTarget(containerdOf(io), io.sourceOf(path)) : undefined;
}

/** The paths of a process outside of containers are not mounts of the node. */
function isInContainer({ me }: ContainerContext): boolean {
  return me.config !== undefined;
}

/** @throws ShellError if the path leads to a file or directory that only a real node has */
export function refuseAbsentNodeFile(run: ContainerContext, path: string): void {
  const source = run.io.sourceOf(path);
  if (sharedMemoryAt(source) !== undefined) return;
  const isAbsent = SPECIAL_FILES.has(source) || isMachinePath(source);
  if (isInContainer(run) && (isAbsent || /^\/proc\/(\d+|self|sys\/.*)$/.test(source)))
    throw new ShellError(`not simulated: ${source} of the node`, 64);
}

export function lacksNodeNames(run: ContainerContext, directory: string): boolean {
  const source = run.io.sourceOf(directory);
  // Only a machine's shell shows the reservations of host-local as files.
  return isInContainer(run) && (lacksNames(source) || source.startsWith('/var/lib/cni/networks'));
}

/** A mount point is a directory, unless the node has another kind of file there. */
export function isNodeFile(io: Node, path: string): boolean {
  const source = io.sourceOf(path);
  const isOfCgroup = isCgroupPath(source) && /\.(?!slice$|scope$)[^./]+$/.test(source);
  return isOfCgroup || SPECIAL_FILES.has(source) || UNSTORED_PATHS.includes(source);
}

/** The folder `member` of one of etcd's data directories, or a path in it. Only the node's own shell can look there. */
function isEtcdData(io: Node, source: string): boolean {
  const end = `${source}/`.lastIndexOf('/member/');
  const disk = end > 0 ? io.machineDisk<object>(source.slice(0, end)) : undefined;
  return disk !== undefined && 'wal' in disk;
}

/** @throws ShellError inside a data directory of etcd */
export function nodeNames(io: Node, directory: string): string[] {
  const source = io.sourceOf(directory);
  if (isEtcdData(io, source))
    throw new ShellError(`not simulated: etcd's files in ${source}, seen from a container`, 64);
  if (isEtcdData(io, `${source}/member`)) return ['member'];
  if (source.startsWith('/var/lib/kubelet/') || isWithin(source, CONTAINERD_DISK)) return [];
  const logs = isWithin(source, '/var/log') ? [SYSLOG, ...containerLogPaths(logsOf(io), containerdOf(io))] : [];
  const above = source === '/' ? '/' : `${source}/`;
  return [...DIRECTORIES, ...UNSTORED_PATHS, '/dev/null', ...logs]
    .filter((path) => path.startsWith(above))
    .map((path) => path.slice(above.length).split('/')[0] ?? '');
}

export function isNodeDirectory(io: Node, path: string): boolean {
  const source = io.sourceOf(path);
  if (source.endsWith('/member') && isEtcdData(io, source)) return true;
  return DIRECTORIES.includes(source) || nodeNames(io, path).length > 0;
}
