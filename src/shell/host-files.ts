/**
 * A machine's file system for bash: files on its disk, plus directories, programs, logs and some devices that are derived from the machine's state.
 * Every change is a logged input of the world.
 */

import type { FsStat, IFileSystem } from 'just-bash';
import { byteLength, bytesOf } from '../sim/api/bytes.ts';
import { criLogLine } from '../sim/api/cri.ts';
import { followLinks } from '../sim/kernel/files.ts';
import { hashText } from '../sim/kernel/hash.ts';
import { isWithin, parentOf } from '../sim/kernel/paths.ts';
import { EPOCH_MS } from '../sim/kernel/units.ts';
import { FRESH, LOADED } from '../sim/runtime/app-armor.ts';
import { decodeContent, type FileContent, fsError, readable, resolvePath } from './file-content.ts';
import { nameOfId, setFileStatus } from './file-owners.ts';
import type { Gateway } from './gateway.ts';
import { cachedListing, type Listing } from './host-listing.ts';
import { SYSLOG, syslogSince } from './syslog.ts';

/** Output of /dev/stdout, /dev/stderr and /dev/tty. */
export interface Devices {
  out(text: string): void;
  err(text: string): void;
}

/** Files by path that running commands are still writing and that are not in the world yet. */
export type UnwrittenFiles = Map<string, () => string>;

export interface HostFilesOptions {
  readonly gateway: Gateway;
  readonly host: string;
  readonly unwritten: UnwrittenFiles;
  /** Names of the commands in /usr/bin. */
  readonly programs: () => ReadonlySet<string>;
  readonly devices: Devices;
}

/** Size of a 2048-bit private key in PEM. */
const RSA_KEY_BYTES = 1_679;
/** Content of every program file. */
const BINARY = '\u007fELF\n';
/** How much commands get of an endless device or of a huge file of zeros. The shell refuses a result that needs more. */
const DEVICE_BYTES = 2 * 1024 * 1024;
const ENDLESS_DEVICES = ['/dev/zero', '/dev/random', '/dev/urandom'];
const DEVICES = ['/dev/null', '/dev/tty', '/dev/stdout', '/dev/stderr'];
const SYSCTL = '/proc/sys/';
/** Files of the kernel that have this content until something changes it. */
const KERNEL_FILES: Readonly<Record<string, string>> = {
  [LOADED]: FRESH,
  '/sys/module/apparmor/parameters/enabled': 'Y\n',
};
/** Where bash stores the output of `<(command)` until it is read. */
const PIPES = '/dev/fd/';

/** Random bytes that differ at each moment, but are the same in a replay. */
function noise(seed: number): string {
  let state = (seed % 0x7fffffff) + 1;
  const bytes = Buffer.alloc(DEVICE_BYTES);
  for (let i = 0; i < DEVICE_BYTES; i++) {
    state = (state * 48_271) % 0x7fffffff;
    bytes[i] = state & 0x7f;
  }
  return bytes.toString('latin1');
}

export function createHostFiles(options: HostFilesOptions): IFileSystem {
  const { gateway, host, unwritten, programs, devices } = options;
  const pipes = new Map<string, string>();
  const state = () => gateway.world.kernel.state;
  const hostState = () => state().hosts.get(host);

  const listing = (): Listing => cachedListing(gateway.world.kernel.state, host, programs());

  /** Resolves symbolic links. */
  function real(path: string): string {
    const machine = hostState();
    return machine === undefined ? path : followLinks(machine, path, true);
  }

  function contentOf(given: string, isStored = false): string | undefined {
    const path = real(given);
    const file = hostState()?.files.get(path);
    const pending = isStored ? undefined : unwritten.get(path);
    if (path === SYSLOG && host !== 'laptop')
      return (file?.content ?? '') + syslogSince(gateway.world, host, file?.modifiedMs ?? 0);
    if (file !== undefined) return pending === undefined ? file.content : file.content + pending();
    if (DEVICES.includes(path)) return '';
    if (Object.hasOwn(KERNEL_FILES, path)) return KERNEL_FILES[path];
    if (path === '/dev/zero') return '\0'.repeat(DEVICE_BYTES);
    if (path === '/dev/urandom' || path === '/dev/random') return noise(gateway.world.now);
    const log = path.startsWith('/var/log/') ? hostState()?.logs.get(path) : undefined;
    if (log !== undefined) return log.map(criLogLine).join('');
    if (path.startsWith(SYSCTL)) {
      const value = sysctl(path);
      if (value !== undefined) return `${value}\n`;
    }
    if (path.startsWith(PIPES)) return pipes.get(path);
    const name = programOf(path);
    return name !== undefined && programs().has(name) ? BINARY : undefined;
  }

  function sysctl(path: string): number | undefined {
    const network = hostState()?.linux.get('network');
    if (typeof network !== 'object' || network === null || !('sysctls' in network)) return undefined;
    const { sysctls } = network;
    return sysctls instanceof Map ? sysctls.get(path.slice(SYSCTL.length).replaceAll('/', '.')) : undefined;
  }

  const isDirectory = (path: string): boolean => listing().directories.has(real(path));

  /** Length of a file that has only a size, as `fallocate` and `dd` make them; 0 for other files. */
  function zerosIn(path: string): number {
    const file = hostState()?.files.get(real(path));
    return file?.content === '' ? (file.size ?? 0) : 0;
  }

  const readWithZeros = (path: string): string => read(path) || '\0'.repeat(Math.min(zerosIn(path), DEVICE_BYTES));

  function read(path: string, verb = 'open'): string {
    const content = contentOf(path);
    if (content !== undefined) return content;
    if (isDirectory(path)) throw fsError('EISDIR', 'illegal operation on a directory', 'read', path);
    throw fsError('ENOENT', 'no such file or directory', verb, path);
  }

  /** @param size  size on disk, if larger than the content */
  function write(given: string, content: string, size?: number): void {
    const path = real(given);
    if (path === '/dev/null') return;
    if (path === '/dev/tty' || path === '/dev/stdout') {
      devices.out(content);
      return;
    }
    if (path === '/dev/stderr') {
      devices.err(content);
      return;
    }
    if (path.startsWith(PIPES)) {
      pipes.set(path, content);
      return;
    }
    if (isDirectory(path)) throw fsError('EISDIR', 'illegal operation on a directory', 'open', path);
    if (!isDirectory(parentOf(path))) throw fsError('ENOENT', 'no such file or directory', 'open', path);
    if (path.startsWith(SYSCTL)) {
      const name = path.slice(SYSCTL.length).replaceAll('/', '.');
      gateway.inject({ type: 'run', host, program: 'sysctl', args: ['-w', `${name}=${content.trim()}`], stdin: '' });
      return;
    }
    const result = gateway.inject({ type: 'write-file', host, path, content, ...(size !== undefined && { size }) });
    if (!result.ok) throw fsError('ENOSPC', result.error, 'write', path);
  }

  function remove(path: string): void {
    if (pipes.delete(path)) return;
    gateway.inject({ type: 'remove-file', host, path });
  }

  function makeDirectory(path: string): void {
    gateway.inject({ type: 'set-directory', host, path: real(path), mode: 0o755 });
  }

  /** Most directories exist only through what they contain, so the one that lost its last entry has to be recorded. */
  function keepParent(path: string): void {
    if (!path.startsWith(PIPES) && !isDirectory(parentOf(path))) makeDirectory(parentOf(path));
  }

  function stat(given: string): FsStat {
    const path = real(given);
    const content = contentOf(path);
    const node = hostState()?.nodes.get(path);
    const { modifiedMs = 0, size } = hostState()?.files.get(path) ?? {};
    const mtime = new Date(modifiedMs === 0 ? EPOCH_MS : modifiedMs);
    const { uid = 0, gid = 0 } = node ?? {};
    const owner = { uid, gid, user: nameOfId('user', uid), group: nameOfId('group', gid) };
    const base = { isSymbolicLink: false, mtime, ...(host !== 'laptop' && { owner }) };
    if (content !== undefined) {
      const isProgram = content === BINARY;
      const mode = node?.mode ?? (isProgram ? 0o755 : /\.(key|conf)$|\.kube\/config$/.test(path) ? 0o600 : 0o644);
      return { ...base, isFile: true, isDirectory: false, mode, size: size ?? diskBytes(path, content) };
    }
    if (isDirectory(path)) {
      const changed = node?.modifiedMs ?? 0;
      const when = changed === 0 ? mtime : new Date(changed);
      const mode = node?.mode ?? 0o755;
      return { ...base, isFile: false, isDirectory: true, mode, size: 4_096, mtime: when };
    }
    throw fsError('ENOENT', 'no such file or directory', 'stat', path);
  }

  function linkStat(path: string): FsStat | undefined {
    const node = hostState()?.nodes.get(path);
    if (node?.kind !== 'link') return undefined;
    const { mode, target, modifiedMs } = node;
    const mtime = new Date(modifiedMs);
    return { isFile: false, isDirectory: false, isSymbolicLink: true, mode, size: target.length, mtime };
  }

  /** Gives the copy of a file or directory the modes and owners of the original. */
  function copyStatus(from: string, to: string): void {
    for (const [path, node] of [...(hostState()?.nodes ?? [])]) {
      if ((node.kind === 'file' || node.kind === 'directory') && isWithin(path, from))
        setFileStatus(gateway, host, to + path.slice(from.length), node.kind === 'directory', node);
    }
  }

  function removeTree(path: string): void {
    const below = `${path}/`;
    for (const node of [...(hostState()?.nodes.keys() ?? [])])
      if (node === path || node.startsWith(below)) remove(node);
    for (const file of [...(hostState()?.files.keys() ?? [])]) if (file.startsWith(below)) remove(file);
    for (const disk of [...(hostState()?.disks.keys() ?? [])]) {
      if (disk === path || disk.startsWith(below) || path.startsWith(`${disk}/`))
        gateway.inject({ type: 'remove-disk', host, path: disk });
    }
  }

  const names = (path: string): string[] => [...(listing().directories.get(real(path)) ?? [])].sort();

  const files: IFileSystem = {
    readFile: async (path) => readable(readWithZeros(path)),
    readFileBuffer: async (path) => bytesOf(readWithZeros(path)),
    isEndless: (path) => ENDLESS_DEVICES.includes(real(path)) || zerosIn(path) > DEVICE_BYTES,
    async writeFile(path, content: FileContent, encoding) {
      write(path, decodeContent(content, encoding));
    },
    showUnwritten(given, pending) {
      const path = real(given);
      unwritten.set(path, () => decodeContent(pending(), 'binary'));
      return () => unwritten.delete(path);
    },
    async appendFile(path, content: FileContent, encoding) {
      const isDevice = DEVICES.includes(path);
      const added = decodeContent(content, encoding);
      const size = hostState()?.files.get(path)?.size;
      write(
        path,
        (isDevice ? '' : (contentOf(path, true) ?? '')) + added,
        size === undefined ? undefined : size + added.length,
      );
    },
    exists: async (path) => contentOf(path) !== undefined || isDirectory(path),
    // `mv` and `cp` compare identities to detect that two paths are the same file; the path without links serves as the inode.
    stat: async (path) => ({ ...stat(path), identity: `${host}:${real(path)}` }),
    lstat: async (path) => ({ ...(linkStat(path) ?? stat(path)), identity: `${host}:${path}` }),
    async mkdir(path, flags) {
      if (isDirectory(path) || contentOf(path) !== undefined) {
        if (flags?.recursive === true && isDirectory(path)) return;
        throw fsError('EEXIST', 'file already exists', 'mkdir', path);
      }
      if (!isDirectory(parentOf(path))) {
        if (flags?.recursive !== true) throw fsError('ENOENT', 'no such file or directory', 'mkdir', path);
        await files.mkdir(parentOf(path), flags);
      }
      makeDirectory(path);
    },
    async readdir(path) {
      if (isDirectory(path)) return names(path);
      if (contentOf(path) !== undefined) throw fsError('ENOTDIR', 'not a directory', 'scandir', path);
      throw fsError('ENOENT', 'no such file or directory', 'scandir', path);
    },
    async rm(path, flags) {
      if (linkStat(path) !== undefined || contentOf(path) !== undefined) {
        remove(path);
        keepParent(path);
      } else if (!isDirectory(path)) {
        if (flags?.force !== true) throw fsError('ENOENT', 'no such file or directory', 'rm', path);
      } else if (names(path).length > 0 && flags?.recursive !== true) {
        throw fsError('ENOTEMPTY', 'directory not empty', 'rm', path);
      } else {
        removeTree(path);
        keepParent(path);
      }
    },
    async cp(from, to, flags) {
      if (contentOf(from) !== undefined) {
        write(to, read(from), hostState()?.files.get(from)?.size);
        return;
      }
      if (!isDirectory(from)) throw fsError('ENOENT', 'no such file or directory', 'cp', from);
      if (flags?.recursive !== true) throw fsError('EISDIR', 'is a directory', 'cp', from);
      await files.mkdir(to, { recursive: true });
      for (const name of names(from)) await files.cp(`${from}/${name}`, `${to}/${name}`, flags);
    },
    async mv(from, to) {
      if (linkStat(from) !== undefined) {
        const target = await files.readlink(from);
        await files.rm(to, { force: true });
        await files.symlink(target, to);
        await files.rm(from);
        return;
      }
      if (hostState()?.disks.has(from) === true) {
        gateway.inject({ type: 'move-disk', host, path: from, to });
        if (hostState()?.nodes.has(from) === true) remove(from);
        keepParent(from);
        return;
      }
      await files.cp(from, to, { recursive: true });
      // The file that is replaced does not pass on its mode.
      if (hostState()?.nodes.get(real(to))?.kind === 'file') await files.chmod(to, stat(from).mode);
      copyStatus(real(from), real(to));
      await files.rm(from, { recursive: true });
    },
    resolvePath,
    getAllPaths: () => [...(hostState()?.files.keys() ?? []), ...listing().directories.keys()],
    async chmod(path, mode) {
      const { isDirectory: isFolder, owner } = stat(path);
      setFileStatus(gateway, host, real(path), isFolder, { uid: 0, gid: 0, ...owner, mode });
    },
    async symlink(target, path) {
      if (linkStat(path) !== undefined || contentOf(path) !== undefined || isDirectory(path))
        throw fsError('EEXIST', 'file already exists', 'symlink', path);
      if (!isDirectory(parentOf(path))) throw fsError('ENOENT', 'no such file or directory', 'symlink', path);
      gateway.inject({
        type: 'link-file',
        host,
        path: real(parentOf(path)) + path.slice(parentOf(path).length),
        target,
      });
    },
    async link(from, to) {
      write(to, read(from));
    },
    async readlink(path) {
      const node = hostState()?.nodes.get(path);
      if (node?.kind === 'link') return node.target;
      stat(path);
      throw fsError('EINVAL', 'invalid argument', 'readlink', path);
    },
    async realpath(path) {
      stat(path);
      return resolvePath('/', real(path));
    },
    async utimes(path, _accessed, modified) {
      const modifiedMs = modified.getTime();
      if (stat(path).mtime.getTime() !== modifiedMs) gateway.inject({ type: 'touch-file', host, path, modifiedMs });
    },
  };
  return files;
}

/** Size of the real file: here, programs and private keys contain little more than their names. */
function diskBytes(path: string, content: string): number {
  if (content === BINARY) return 2_000_000 + (hashText(path.slice(path.lastIndexOf('/') + 1)) % 4_000_000);
  return content.startsWith('-----BEGIN RSA PRIVATE KEY') ? RSA_KEY_BYTES : byteLength(content);
}

/** Name of the command at a path: `/usr/bin/kubectl` is kubectl. */
export function programOf(path: string): string | undefined {
  return /^\/(?:usr\/)?bin\/([^/]+)$/.exec(path)?.[1];
}
