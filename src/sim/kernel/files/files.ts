/** The file system of a host as its processes see it through their mounts, its durable data, and its logs. */

import { isOfMachine, parameterAt, SYSCTL } from '../../lib/linux/kernel-parameters.ts';
import { baseName, isWithin, parentOf } from '../../lib/paths.ts';
import { hostOf, wallMs } from '../hosts.ts';
import type { Kernel } from '../kernel.ts';
import { meetLimit } from '../limits.ts';
import type { FileNode, Host, HostFile, LogLine, Process } from '../state.ts';
import { deleteFile, entriesOf, filesBelow, putFile, sizeOf } from './disk-files.ts';
import { type DiskSpace, diskSpace, isFull, memoryDirectories, sharedMemoryAt, tmpfsAt } from './disks.ts';
import { addHardLink, contentPath, removeHardLink, renameHardLink } from './hard-links.ts';
import { type HostMount, mountsOf, servesNfs, setMount, throughMounts } from './mounts.ts';
import { followLinks, mountedPath, putNode, sourceOf, within } from './resolve-path.ts';
import { rotateLog } from './rotate-log.ts';

export interface Files {
  read(process: Process, path: string): string | undefined;
  /** @param size  bytes used on disk, when more than the content */
  write(process: Process, path: string, content: string, size?: number): string | undefined;
  /** Bytes used on disk; 0 when there is no such file. */
  size(process: Process, path: string): number;
  /** Size and usage of the disk that holds a path. */
  space(process: Process, path: string): DiskSpace;
  remove(process: Process, path: string): void;
  removeTree(process: Process, directory: string): void;
  rename(process: Process, from: string, to: string): boolean;
  list(process: Process, directory: string): string[];
  node(process: Process, path: string): FileNode | undefined;
  setNode(process: Process, path: string, node: FileNode | undefined): string | undefined;
  /** Makes a hard link. Error text or undefined. */
  link(process: Process, path: string, name: string): string | undefined;
  touch(process: Process, path: string, modifiedMs: number): string | undefined;
  /** Inode number, the same for all hard links of a file. */
  inode(process: Process, path: string): number;
  names(process: Process, directory: string): string[];
  isDirectory(process: Process, path: string): boolean;
  modifiedMs(process: Process, path: string): number;
  watch(process: Process, path: string): void;
  /** Stops watching one path, or all paths of the process. */
  unwatch(process: Process, path?: string): void;
  disk<T>(host: string, path: string, fresh: () => T): T;
  /** Translates a path of the process to the path on the host's disk. */
  hostPath(process: Process, path: string): string;
  mountTmpfs(host: string, directory: string, bytes: number): void;
  tmpfsOf(process: Process, path: string): string | undefined;
  /** Whether files at this path are on a server that treats root as the user nobody. */
  squashesRoot(process: Process, path: string): boolean;
  /** Mounts a file system, or with undefined unmounts it. */
  mount(process: Process, directory: string, mount: HostMount | undefined): void;
  log(host: string, name: string, line: string, marks?: Pick<LogLine, 'isPartial' | 'isError'>): void;
  /** Writes by host path, for inputs from outside the simulation: an editor, a fault. */
  writeHost(host: string, path: string, content: string, size?: number, writer?: string): string | undefined;
  removeHost(host: string, path: string): void;
}

type FileLocation =
  | { readonly host: Host; readonly path: string; readonly readOnly?: boolean | undefined }
  | { readonly data: string | undefined; readonly readOnly: true; readonly problem?: string };

/** @source containerd pkg/oci/mounts.go */
const KERNEL_MOUNTS = `proc /proc proc rw,nosuid,nodev,noexec,relatime 0 0
sysfs /sys sysfs ro,nosuid,nodev,noexec,relatime 0 0
cgroup /sys/fs/cgroup cgroup2 ro,nosuid,nodev,noexec,relatime 0 0
`;

/** Mounts with which the runtime protects and hides files of the kernel. @source pkg/securitycontext/util.go */
const MASKS = [
  ...['bus', 'fs', 'irq', 'sys', 'sysrq-trigger'].map(
    (name) => `proc /proc/${name} proc ro,nosuid,nodev,noexec,relatime`,
  ),
  ...['interrupts', 'kcore', 'keys', 'timer_list'].map((name) => `tmpfs /proc/${name} tmpfs rw,nosuid,mode=755`),
  ...['/proc/acpi', '/sys/firmware'].map((path) => `tmpfs ${path} tmpfs ro,relatime`),
];

/** The kubelet keeps these volumes in memory. */
const SECRET_VOLUME = /\/volumes\/kubernetes\.io~(secret|projected|downward-api)\//;

/** /proc/mounts of a container. */
function mountTable(host: Host, mounts: NonNullable<Process['mounts']>): string {
  const access = mounts.find(({ path }) => path === '/')?.kernelFiles;
  const kernelMounts = access === 'writable' ? KERNEL_MOUNTS.replaceAll(' ro,', ' rw,') : KERNEL_MOUNTS;
  const masks = access === undefined ? MASKS.map((row) => `${row} 0 0\n`) : [];
  const rows = mounts.map(({ path, source = '', files, readOnly, isLink }) => {
    if (isLink === true) return '';
    // The root directory of another process is not a mount of this one.
    if (/^\/proc\/\d+\/root/.test(path)) return '';
    if (sharedMemoryAt(source) !== undefined)
      return `shm ${path} tmpfs rw,nosuid,nodev,noexec,relatime,size=65536k 0 0\n`;
    const isInMemory = files !== undefined || memoryDirectories(host).has(source) || SECRET_VOLUME.test(source);
    const mounted = mountsOf(host).get(source);
    const [device, type] =
      path === '/'
        ? ['overlay', 'overlay']
        : isInMemory
          ? ['tmpfs', 'tmpfs']
          : [mounted?.device ?? '/dev/vda1', mounted?.type ?? 'ext4'];
    const room = isInMemory ? host.smallDisks.get(source) : undefined;
    const isReadOnly = readOnly === true || files !== undefined || mounted?.readOnly === true;
    const options = [isReadOnly ? 'ro' : 'rw', 'relatime'];
    if (room !== undefined) options.push(`size=${Math.ceil(room / 1_024)}k`);
    return `${device} ${path} ${type} ${options.join()} 0 0\n${path === '/' ? kernelMounts : ''}`;
  });
  return [...rows, ...masks].join('');
}

export function createFiles(kernel: Kernel): Files {
  const { state } = kernel;

  /** Resolves symbolic links; the last path element only with `followLast`. A path in a loop of links is returned as it is. */
  function resolveLinks(process: Process, path: string, followLast: boolean): string {
    return followLinks(hostOf(state, process.host), path, followLast, process.mounts);
  }

  /** @param followLast  follow the last path element too: the file itself, through symbolic and hard links */
  function locate(process: Process, given: string, followLast = true): FileLocation | undefined {
    const found = locateName(process, given, followLast);
    if (!followLast || found === undefined || !('host' in found)) return found;
    const path = contentPath(found.host, found.path);
    return path === found.path ? found : { ...found, path };
  }

  function locateName(process: Process, given: string, followLast: boolean): FileLocation | undefined {
    const place = locateOnHost(process, given, followLast);
    if (place === undefined || !('host' in place) || mountsOf(place.host).size === 0) return place;
    const own = process.mounts && mountedPath(process.mounts, resolveLinks(process, given, followLast)).mount;
    const { host, path, readOnly, isLost, isNfs } = throughMounts(state, place.host, place.path, own?.shows);
    if (isLost) return { data: undefined, readOnly: true, problem: 'input/output error' };
    if (isNfs && !servesNfs(state, host))
      meetLimit(state, process, 'not simulated: waiting for an NFS server that has stopped; its files stay readable');
    return { host, path, readOnly: place.readOnly === true || readOnly };
  }

  function locateOnHost(process: Process, given: string, followLast: boolean): FileLocation | undefined {
    const host = hostOf(state, process.host);
    const { mounts } = process;
    const path = followLinks(host, given, followLast, mounts);
    if (mounts === undefined || (path.startsWith(SYSCTL) && isOfMachine(parameterAt(path)))) return { host, path };
    const { mount, rest, onHost } = mountedPath(mounts, path);
    if (mount?.files !== undefined) return { data: mount.files[rest], readOnly: true };
    if (onHost !== undefined) return { host, path: onHost, readOnly: mount?.readOnly };
    // Outside every mount is the container's writable layer, kept on the host under the process's name.
    return { host, path: `/var/lib/containerd/rootfs/${process.name}${path}` };
  }

  /** The mount that holds a path. Hard links and renames only work within one. */
  function deviceOf({ mounts = [] }: Process, path: string): string {
    return mountedPath(mounts, path).mount?.path ?? '/';
  }

  function changed(host: Host, path: string, writer?: string): void {
    for (const watch of host.fileWatches) {
      if (isWithin(path, watch.path))
        kernel.enqueue(1_000, watch.process, {
          type: 'FILE_CHANGED',
          path,
          ...(writer && tmpfsAt(host, path) && { writer }),
        });
    }
  }

  /** Replaces a symbolic link. Files read through it may now have other content, so their watchers are notified. */
  function setLink(host: Host, path: string, link: FileNode): void {
    const contentOf = (watched: string) => host.files.get(followLinks(host, watched, true))?.content;
    const directory = parentOf(path);
    const beside = host.fileWatches.filter((watch) => isWithin(watch.path, directory));
    const before = beside.map((watch) => contentOf(watch.path));
    deleteFile(host.files, path);
    putNode(host.nodes, path, link);
    for (const [index, watch] of beside.entries())
      if (watch.path === directory || contentOf(watch.path) !== before[index])
        kernel.enqueue(1_000, watch.process, { type: 'FILE_CHANGED', path: watch.path });
  }

  /** Lists the files of a mount whose content is given as data. */
  function listData({ mounts = [] }: Process, directory: string): string[] {
    const mount = mounts.find(({ path, files: data }) => data !== undefined && isWithin(directory, path));
    const paths = Object.keys(mount?.files ?? {}).map((name) => within(mount?.path ?? '', name));
    return paths.filter((path) => path !== directory && isWithin(path, directory)).sort();
  }

  const files: Files = {
    read(process, path) {
      if (path === '/proc/mounts' && process.mounts !== undefined) {
        return mountTable(hostOf(state, process.host), process.mounts);
      }
      // Containers see these files of the host.
      if (path === '/proc/cpuinfo' || path === '/proc/meminfo' || path === '/proc/swaps')
        return hostOf(state, process.host).files.get(path)?.content;
      const found = locate(process, path);
      if (found === undefined) return undefined;
      if (!('host' in found)) return found.data;
      const node = process.mounts && found.host.nodes.get(found.path);
      const limit = node?.kind === 'file' ? kernel.hooks.uncheckedRead?.(process, path, node) : undefined;
      if (limit !== undefined) meetLimit(state, process, limit);
      return found.host.files.get(found.path)?.content;
    },
    write(process, path, content, size) {
      const found = locate(process, path);
      if (found === undefined || found.readOnly === true || !('host' in found))
        return (found !== undefined && 'problem' in found ? found.problem : undefined) ?? 'read-only file system';
      return files.writeHost(found.host.name, found.path, content, size, process.id);
    },
    size(process, path) {
      const found = locate(process, path);
      const file = found !== undefined && 'host' in found ? found.host.files.get(found.path) : undefined;
      return file === undefined ? 0 : sizeOf(file);
    },
    space(process, path) {
      const found = locate(process, path);
      return found !== undefined && 'host' in found
        ? diskSpace(found.host, found.path)
        : diskSpace(hostOf(state, process.host), '/');
    },
    remove(process, path) {
      // Removes a symbolic link, not its target.
      const found = locate(process, path, false);
      if (found !== undefined && 'host' in found) files.removeHost(found.host.name, found.path);
    },
    removeTree(process, directory) {
      const found = locate(process, directory, false);
      if (found === undefined || !('host' in found) || found.readOnly === true) return;
      const { host } = found;
      for (const path of [found.path, ...nodesBelow(host, found.path)]) host.nodes.delete(path);
      for (const path of host.smallDisks.keys()) if (isWithin(path, found.path)) host.smallDisks.delete(path);
      for (const path of filesBelow(host.files, found.path)) files.removeHost(host.name, path);
    },
    node(process, path) {
      const found = locate(process, path, false);
      return found !== undefined && 'host' in found
        ? found.host.nodes.get(contentPath(found.host, found.path))
        : undefined;
    },
    setNode(process, path, node) {
      const found = locate(process, path, false);
      if (found === undefined || found.readOnly === true || !('host' in found)) return 'read-only file system';
      const { host } = found;
      if (node?.kind === 'file') {
        const keeper = contentPath(host, found.path);
        const { links } = host.nodes.get(keeper) ?? {};
        host.nodes.set(keeper, Object.freeze(links === undefined ? node : { ...node, links }));
        return undefined;
      }
      const isLinked = removeHardLink(host, found.path);
      if (node === undefined) host.nodes.delete(found.path);
      else if (node.kind === 'link') setLink(host, found.path, Object.freeze(node));
      else host.nodes.set(found.path, Object.freeze(node));
      if (isLinked) changed(host, found.path);
      return undefined;
    },
    link(process, path, name) {
      const [file, other] = [locate(process, path), locate(process, name, false)];
      if (file === undefined || other === undefined || !('host' in other) || other.readOnly === true)
        return 'read-only file system';
      if (!('host' in file) || deviceOf(process, path) !== deviceOf(process, name)) return 'invalid cross-device link';
      addHardLink(file.host, file.path, other.path);
      changed(file.host, other.path);
      return undefined;
    },
    inode(process, path) {
      const found = locate(process, path);
      return inodeAt(found !== undefined && 'host' in found ? found.path : files.hostPath(process, path));
    },
    touch(process, path, modifiedMs) {
      const found = locate(process, path);
      if (found === undefined || found.readOnly === true || !('host' in found)) return 'read-only file system';
      const { host } = found;
      const file = host.files.get(found.path);
      const node = host.nodes.get(found.path);
      if (file !== undefined) putFile(host.files, found.path, Object.freeze({ ...file, modifiedMs }));
      if (node !== undefined) host.nodes.set(found.path, Object.freeze({ ...node, modifiedMs }));
      return undefined;
    },
    names(process, directory) {
      const names = new Set<string>();
      const path = resolveLinks(process, directory, true);
      const found = locate(process, path);
      const add = (full: string, above: string) => {
        if (full === above || !isWithin(full, above)) return;
        const from = above === '/' ? 1 : above.length + 1;
        const end = full.indexOf('/', from);
        names.add(end < 0 ? full.slice(from) : full.slice(from, end));
      };
      if (found !== undefined && 'host' in found) {
        for (const entry of entriesOf(found.host.files, found.path)) names.add(baseName(entry));
        for (const node of nodesBelow(found.host, found.path))
          if (found.host.nodes.get(node)?.kind !== 'removed') add(node, found.path);
        for (const point of mountsOf(found.host).keys()) add(point, found.path);
      } else for (const file of files.list(process, path)) add(file, path);
      for (const mount of process.mounts ?? []) add(mount.path, path);
      return [...names].sort();
    },
    isDirectory(process, given) {
      const path = resolveLinks(process, given, true);
      const found = locate(process, path);
      if (found === undefined) return false;
      if ('host' in found) {
        const { files: known, nodes } = found.host;
        if (known.has(found.path)) return false;
        if (nodes.get(found.path)?.kind === 'directory') return true;
      } else if (found.data !== undefined) return false;
      if (process.mounts?.some((mount) => isWithin(mount.path, path)) === true) return true;
      if (!('host' in found)) return files.list(process, path).length > 0;
      if (entriesOf(found.host.files, found.path).size > 0) return true;
      for (const disk of found.host.disks.keys()) if (isWithin(disk, found.path)) return true;
      for (const point of mountsOf(found.host).keys()) if (isWithin(point, found.path)) return true;
      return false;
    },
    modifiedMs(process, path) {
      const found = locate(process, path);
      return found !== undefined && 'host' in found ? (found.host.files.get(found.path)?.modifiedMs ?? 0) : 0;
    },
    rename(process, from, to) {
      const [source, target] = [locateName(process, from, false), locateName(process, to, false)];
      if (source === undefined || target === undefined || !('host' in source) || !('host' in target)) return false;
      if (source.readOnly === true || deviceOf(process, from) !== deviceOf(process, to)) return false;
      const { host } = source;
      const keeper = contentPath(host, source.path);
      if (!host.files.has(keeper)) return false;
      // rename(2) does nothing when both are hard links to the same file.
      if (keeper === contentPath(host, target.path)) return true;
      removeHardLink(host, target.path);
      renameHardLink(host, source.path, target.path);
      changed(host, source.path);
      changed(host, target.path);
      return true;
    },
    list(process, directory) {
      const found = locate(process, directory);
      if (found === undefined || !('host' in found)) return listData(process, directory);
      const { host, path: top } = found;
      const names: string[] = [];
      const add = (path: string) => names.push(within(directory, path.slice(top.length)));
      for (const path of filesBelow(host.files, top)) if (path !== top) add(path);
      for (const path of nodesBelow(host, top)) {
        const { kind, target } = host.nodes.get(path)!;
        const isLink = kind === 'link' && host.files.has(contentPath(host, followLinks(host, path, true)));
        if (isLink || (kind === 'file' && target !== '')) add(path);
      }
      return names.sort();
    },
    watch(process, path) {
      hostOf(state, process.host).fileWatches.push({ path: files.hostPath(process, path), process: process.id });
    },
    unwatch(process, path) {
      const { fileWatches } = hostOf(state, process.host);
      const watched = path === undefined ? undefined : files.hostPath(process, path);
      for (let i = fileWatches.length - 1; i >= 0; i--) {
        const watch = fileWatches[i]!;
        if (watch.process === process.id && (watched === undefined || watch.path === watched)) fileWatches.splice(i, 1);
      }
    },
    hostPath: ({ mounts }, path) => sourceOf(mounts, path),
    disk<T>(hostName: string, path: string, fresh: () => T): T {
      const { disks } = hostOf(state, hostName);
      let data = disks.get(path) as T | undefined;
      if (data === undefined) {
        data = fresh();
        disks.set(path, data);
      }
      return data;
    },
    mountTmpfs(hostName, directory, bytes) {
      const host = hostOf(state, hostName);
      host.smallDisks.set(directory, bytes);
      memoryDirectories(host).add(directory);
    },
    tmpfsOf: (process, path) => tmpfsAt(hostOf(state, process.host), files.hostPath(process, path)),
    squashesRoot(process, path) {
      const host = hostOf(state, process.host);
      return mountsOf(host).size > 0 && throughMounts(state, host, files.hostPath(process, path)).squashesRoot;
    },
    mount(process, directory, mount) {
      setMount(state, hostOf(state, process.host), files.hostPath(process, directory), mount);
    },
    log(hostName, name, text, marks) {
      const host = hostOf(state, hostName);
      const { logs } = host;
      let lines = logs.get(name);
      if (lines === undefined) {
        lines = [];
        logs.set(name, lines);
      }
      const line: LogLine = { at: state.now, wallMs: wallMs(state, hostName), text, ...marks };
      lines.push(line);
      rotateLog(lines, state.now);
      // `kubectl logs -f` and the like watch a log as a file; systemd unit logs are not files.
      if (name.startsWith('/')) changed(host, name);
    },
    writeHost(hostName, path, content, size = 0, writer) {
      const host = hostOf(state, hostName);
      const file: HostFile = { content, modifiedMs: wallMs(state, hostName), ...(size > content.length && { size }) };
      if (isFull(host, path, sizeOf(file))) return 'no space left on device';
      const before = host.files.get(path);
      if (before?.content === content && before.size === file.size) return undefined;
      putFile(host.files, path, Object.freeze(file));
      changed(host, path, writer);
      return undefined;
    },
    removeHost(hostName, path) {
      const host = hostOf(state, hostName);
      if (removeHardLink(host, path)) {
        changed(host, path);
        return;
      }
      host.nodes.delete(path);
      if (deleteFile(host.files, path)) changed(host, path);
    },
  };
  return files;
}

/** Paths of the nodes in a directory and its subdirectories. */
function nodesBelow({ nodes }: Host, directory: string): string[] {
  const prefix = directory.endsWith('/') ? directory : `${directory}/`;
  const found: string[] = [];
  // Most paths begin alike, so the end of the prefix is compared first.
  for (const path of nodes.keys())
    if (path[prefix.length - 1] === '/' && path !== directory && path.startsWith(prefix)) found.push(path);
  return found;
}

/** The inode number of the file at a path of the host. */
export function inodeAt(path: string): number {
  let hash = 7;
  for (let at = 0; at < path.length; at++) hash = (Math.imul(hash, 31) + path.charCodeAt(at)) >>> 0;
  return 1_000_000 + (hash % 9_000_000);
}
