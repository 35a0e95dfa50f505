/** File systems that a host has mounted: directories of another machine, or of its own disk. They are lost at power-off. */

import { isWithin } from '../../lib/paths.ts';
import { isCut } from '../network/network.ts';
import type { Host, KernelState } from '../state.ts';

/** Frozen. */
export interface HostMount {
  /** The machine and directory that hold the files. */
  readonly host: string;
  readonly path: string;
  /** As in /proc/mounts: `192.168.56.21:/srv`. */
  readonly device: string;
  /** `ext4`, `nfs4` … */
  readonly type: string;
  readonly readOnly?: true;
  /** The server treats root as the user nobody. */
  readonly squashesRoot?: true;
  /** Size of the volume, if it is a disk of its own. */
  readonly sizeBytes?: number;
  /** The files have copies on other machines: they stay readable when this one is off. */
  readonly isReplicated?: true;
}

export type HostMounts = ReadonlyMap<string, HostMount>;

/** Name of the mounts in the state of a host's Linux kernel. */
export const MOUNTS = 'mounts';
const NONE: HostMounts = new Map();

export function mountsOf({ linux }: Host): HostMounts {
  return (linux.get(MOUNTS) as HostMounts | undefined) ?? NONE;
}

export function setMount(state: KernelState, host: Host, directory: string, mount: HostMount | undefined): void {
  if (mount?.sizeBytes !== undefined) state.hosts.get(mount.host)?.smallDisks.set(mount.path, mount.sizeBytes);
  const mounts = new Map(mountsOf(host));
  if (mount === undefined) mounts.delete(directory);
  else mounts.set(directory, Object.freeze(mount));
  host.linux.set(MOUNTS, mounts);
}

export interface MountedPlace {
  readonly host: Host;
  readonly path: string;
  readonly readOnly: boolean;
  readonly squashesRoot: boolean;
  /** The machine with the files cannot be reached. */
  readonly isLost: boolean;
  readonly isNfs?: boolean;
}

/**
 * Follows mounts from a path of a host to the machine and path that hold the file.
 * @param shown  the only mount points that the path can begin at
 */
export function throughMounts(state: KernelState, from: Host, path: string, shown?: readonly string[]): MountedPlace {
  let place: MountedPlace = { host: from, path, readOnly: false, squashesRoot: false, isLost: false };
  // A volume is mounted once for the node, and from there for each pod.
  for (let next = innermost(place, shown); next !== undefined; next = innermost(place)) {
    const [directory, mount] = next;
    const host = state.hosts.get(mount.host);
    if (host === undefined) return { ...place, isLost: true };
    const isReachable = host === from || (host.powered && !isCut(state.network, from.name, host.name));
    place = {
      host,
      path: mount.path + place.path.slice(directory.length),
      readOnly: place.readOnly || mount.readOnly === true,
      squashesRoot: place.squashesRoot || mount.squashesRoot === true,
      isLost: place.isLost || (!isReachable && mount.isReplicated !== true),
      isNfs: place.isNfs === true || mount.type === 'nfs4',
    };
    if (mount.host !== from.name) return place;
  }
  return place;
}

/** Whether a process of the machine, in a container or not, listens on the port of NFS. */
export function servesNfs({ listeners }: KernelState, { name }: Host): boolean {
  for (const [key, { process, isOpen }] of listeners)
    if (isOpen && process.host === name && key.endsWith(':2049')) return true;
  return false;
}

function innermost({ host, path }: MountedPlace, shown?: readonly string[]): readonly [string, HostMount] | undefined {
  let found: readonly [string, HostMount] | undefined;
  for (const entry of mountsOf(host))
    if (isWithin(path, entry[0]) && entry[0].length >= (found?.[0].length ?? 0) && shown?.includes(entry[0]) !== false)
      found = entry;
  return found;
}
