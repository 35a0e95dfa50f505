/**
 * hostPath volumes: mounts a path of the node, after checking its type.
 * @source pkg/volume/hostpath/host_path.go checkTypeInternal
 */

import type { Io } from '../../../kernel/io.ts';
import { CGROUP_ROOT, isKernelPath } from '../../../lib/linux/absent-files.ts';
import { SPECIAL_FILES, type SpecialKind, SYSTEM_FILES } from '../../../lib/linux/system-files.ts';
import { isWithin, parentOf } from '../../../lib/paths.ts';
import type { Volume } from '../../api/types.ts';

type FileKind = 'directory' | SpecialKind;

/** Directories that every node has, whether or not they have content here. */
const DIRECTORIES: ReadonlySet<string> = new Set([
  '/', '/boot', '/dev', '/dev/shm', '/etc', '/etc/ssl/certs', '/home', '/lib/modules', '/media', '/mnt', '/opt', '/proc', '/root', '/run',
  '/srv', '/sys', '/sys/fs', '/sys/fs/bpf', '/sys/fs/cgroup', '/tmp', '/usr', '/usr/share', '/var', '/var/lib', '/var/lib/kubelet', '/var/lib/kubelet/plugins',
  '/var/lib/kubelet/plugins_registry', '/var/lib/kubelet/pods', '/var/log', '/var/log/containers', '/var/log/pods', '/var/run', '/var/tmp',
]); // biome-ignore format: a list of names reads best as running text

const WANTED: Readonly<Record<string, FileKind>> = {
  Directory: 'directory',
  DirectoryOrCreate: 'directory',
  File: 'file',
  FileOrCreate: 'file',
  Socket: 'socket file',
  CharDevice: 'character device',
  BlockDevice: 'block device',
};

export function hostFileKind(io: Io, path: string): FileKind | undefined {
  if (io.readFile(path) !== undefined || SYSTEM_FILES.has(path)) return 'file';
  return io.isDirectory(path) || DIRECTORIES.has(path) ? 'directory' : SPECIAL_FILES.get(path);
}

export function withoutEndSlash(path: string): string {
  return path.replace(/(.)\/+$/, '$1');
}

/** Creates the path if the volume's type demands it. @returns why the volume cannot be used */
export function setUpHostPath(io: Io, { path, type = '' }: NonNullable<Volume['hostPath']>): string | undefined {
  const place = withoutEndSlash(path);
  const kind = hostFileKind(io, place);
  // The kernel provides these, so nothing is created. A container that reads one gets its content, or is told that it is not simulated.
  if (kind === undefined && (isKernelPath(place) || isWithin(place, CGROUP_ROOT))) return undefined;
  // Without a type, the container runtime creates a missing directory.
  if (kind === undefined && (type === 'DirectoryOrCreate' || type === '')) return makeDirectory(io, place, 0o755);
  if (kind === undefined && type === 'FileOrCreate') {
    if (hostFileKind(io, parentOf(place)) === undefined) return `open ${path}: no such file or directory`;
    return io.writeFile(place, '');
  }
  const wanted = WANTED[type];
  if (type === '' || kind === wanted) return undefined;
  return `hostPath type check failed: ${path} is not a ${wanted}`;
}

export function makeDirectory(io: Io, path: string, mode: number): string | undefined {
  return io.writeNode(path, { kind: 'directory', mode, uid: 0, gid: 0, target: '', modifiedMs: io.wallMs() });
}
