/** The mounted file systems, from /proc/mounts. */
import { isWithin } from '../../../lib/paths.ts';
import { absolute, readText, realPath } from '../../files.ts';
import type { ShellRun } from '../../task.ts';

export interface FileSystem {
  readonly device: string;
  /** Mount point. */
  readonly path: string;
  readonly type: string;
  readonly options: string;
}

const ROOT: FileSystem = { device: '/dev/vda1', path: '/', type: 'ext4', options: 'rw' };
const KERNEL_TYPES: ReadonlySet<string> = new Set(['proc', 'sysfs', 'cgroup2']);

export function fileSystems(run: ShellRun): FileSystem[] {
  const rows = (readText(run, '/proc/mounts') ?? '').split('\n').filter((row) => row !== '');
  const mounted = rows.map((row) => {
    const [device = '', path = '', type = '', options = ''] = row.split(' ');
    return { device, path, type, options };
  });
  return mounted.length === 0 ? [ROOT] : mounted;
}

/** The file system that holds a path. */
export function fileSystemOf(run: ShellRun, path: string, among = fileSystems(run)): FileSystem {
  const real = realPath(run, path) ?? path;
  return among.filter((system) => isWithin(real, system.path)).sort((a, b) => b.path.length - a.path.length)[0] ?? ROOT;
}

export function isMountPoint(run: ShellRun, path: string): boolean {
  const full = absolute(run, path);
  return fileSystems(run).some((system) => system.path === full);
}

export function spaceOf(run: ShellRun, { path, type, options }: FileSystem): { sizeBytes: number; usedBytes: number } {
  if (KERNEL_TYPES.has(type)) return { sizeBytes: 0, usedBytes: 0 };
  if (type === 'tmpfs' && !options.includes('size=')) return { sizeBytes: 64 * 1_048_576, usedBytes: 0 };
  const { sizeBytes, usedBytes } = run.io.diskSpace(path);
  return { sizeBytes, usedBytes: Math.min(usedBytes, sizeBytes) };
}

/** ext4 makes an inode for each 16 KiB. The used ones are an estimate. */
export function inodesIn({ sizeBytes, usedBytes }: { readonly sizeBytes: number; readonly usedBytes: number }) {
  return { all: Math.floor(sizeBytes / 16_384), used: Math.ceil(usedBytes / 65_536) };
}
