/** Disk size and usage of a host. */

import { isWithin } from '../../lib/paths.ts';
import type { Us } from '../../lib/units.ts';
import { linuxData } from '../hosts.ts';
import type { Host } from '../state.ts';
import { bytesOfAll, filesBelow, sizeOf } from './disk-files.ts';

export interface DiskSpace {
  readonly sizeBytes: number;
  readonly usedBytes: number;
}

const KB = 1_024;
/** Used by the operating system and installed programs. */
const SYSTEM_BYTES = 2_400_000 * KB;
const USUAL_BYTES = 62_914_560 * KB;
/** Smaller files never fill the host's disk, so that a write need not add up all files. */
const LARGE_FILE = 16 * KB * KB;

export const USUAL_FSYNC_US = 800;

/** Name of the tmpfs directories in the state of a host's Linux kernel. */
export const TMPFS = 'tmpfs';

/** Directories where a tmpfs is mounted: file systems of their own, held in memory. */
export function memoryDirectories(host: Host): Set<string> {
  return linuxData(host, TMPFS, () => new Set());
}

const SANDBOXES = '/run/containerd/io.containerd.grpc.v1.cri/sandboxes/';
const SHARED_MEMORY_BYTES = 64 * KB * KB;

/** The tmpfs that the containers of a pod share as `/dev/shm`. Its path says what it is, so that an unused one costs nothing. */
export function sharedMemoryOf(sandbox: string): string {
  return `${SANDBOXES}${sandbox}/shm`;
}

/** The directory of shared memory that holds a path, if any. */
export function sharedMemoryAt(path: string): string | undefined {
  return path.startsWith(SANDBOXES) ? sharedMemoryOf(path.slice(SANDBOXES.length).split('/')[0] ?? '') : undefined;
}

/** The directory of the tmpfs that holds a path, if any. */
export function tmpfsAt(host: Host, path: string): string | undefined {
  for (const directory of host.smallDisks.keys())
    if (isWithin(path, directory) && memoryDirectories(host).has(directory)) return directory;
  return sharedMemoryAt(path);
}

/** Size and usage of the disk that holds a path: a mounted one, or the host's. */
export function diskSpace(host: Host, path: string): DiskSpace {
  const shared = sharedMemoryAt(path);
  if (shared !== undefined) return { sizeBytes: SHARED_MEMORY_BYTES, usedBytes: bytesBelow(host, shared) };
  const mounted = [...host.smallDisks].filter(([directory]) => isWithin(path, directory));
  const [disk, sizeBytes] = mounted.sort(([a], [b]) => b.length - a.length)[0] ?? ['/', machineDisk(host)];
  if (disk === '/' && host.diskFull) return { sizeBytes, usedBytes: sizeBytes };
  const above = disk === '/' ? SYSTEM_BYTES + bytesOfAll(host.files) : bytesBelow(host, disk);
  const inside = [...host.smallDisks.keys()].filter((other) => other !== disk && isWithin(other, disk));
  const outermost = inside.filter((other) => !inside.some((outer) => outer !== other && isWithin(other, outer)));
  return { sizeBytes, usedBytes: outermost.reduce((bytes, other) => bytes - bytesBelow(host, other), above) };
}

function bytesBelow({ files }: Host, directory: string): number {
  return filesBelow(files, directory).reduce((bytes, path) => bytes + sizeOf(files.get(path)!), 0);
}

function machineDisk({ files }: Host): number {
  const blocks = /(\d+)\s+vda$/m.exec(files.get('/proc/partitions')?.content ?? '')?.[1];
  return blocks === undefined ? USUAL_BYTES : Number(blocks) * KB;
}

/** Whether writing a file of this size would exceed the disk it is on. */
export function isFull(host: Host, path: string, size: number): boolean {
  if (isOnMachineDisk(host, path) && (host.diskFull || size < LARGE_FILE)) return host.diskFull;
  const { sizeBytes, usedBytes } = diskSpace(host, path);
  const before = host.files.get(path);
  return usedBytes - (before === undefined ? 0 : sizeOf(before)) + size > sizeBytes;
}

/**
 * When the host's disk is slow, the disks that are mounted on it are not.
 * @param path  on the host; looked up only if the host's disk is slow
 */
export function fsyncLatency(host: Host, path: () => string): Us {
  return host.fsyncUs <= USUAL_FSYNC_US || isOnMachineDisk(host, path()) ? host.fsyncUs : USUAL_FSYNC_US;
}

function isOnMachineDisk({ smallDisks }: Host, path: string): boolean {
  return sharedMemoryAt(path) === undefined && ![...smallDisks.keys()].some((directory) => isWithin(path, directory));
}
