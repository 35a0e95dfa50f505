/** A machine's files for its shell: those on its disk, its logs and its kernel's settings. Every change is a logged input of the world. */

import {
  etcdDirectoryOf,
  etcdFileAt,
  etcdFilesAround,
  etcdFoldersIn,
} from '../../../sim/cluster/observe/etcd-files.ts';
import type { Input, TypedCommand } from '../../../sim/cluster/world.ts';
import { entriesOf, sizeOf } from '../../../sim/kernel/files/disk-files.ts';
import { diskSpace, fsyncLatency, isFull } from '../../../sim/kernel/files/disks.ts';
import { inodeAt } from '../../../sim/kernel/files/files.ts';
import { contentPath } from '../../../sim/kernel/files/hard-links.ts';
import { followLinks } from '../../../sim/kernel/files/resolve-path.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import { hostOf } from '../../../sim/kernel/hosts.ts';
import type { FileNode } from '../../../sim/kernel/state.ts';
import { parameterAt, SYSCTL } from '../../../sim/lib/linux/kernel-parameters.ts';
import { baseName, isWithin, parentOf } from '../../../sim/lib/paths.ts';
import { EPOCH_MS } from '../../../sim/lib/units.ts';
import { ipamAt, readReservation } from '../../../sim/linux/cni/reservation-files.ts';
import { FRESH, LOADED } from '../../../sim/linux/container/app-armor.ts';
import { installedName } from '../../../sim/linux/container/installed-program.ts';
import { containerLogTarget, containerLogText, SYSLOG, syslogText } from '../../../sim/linux/systemd/log-files.ts';
import { journal } from '../../../sim/linux/systemd/systemd-units.ts';
import { defaultMode } from '../../../sim/sh/files.ts';
import type { Disk } from '../../../sim/sh/host.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { PrivateFiles } from '../home/private-files.ts';
import { markAsRead } from '../home/real-files.ts';
import { PLAIN, PRIVATE, usualMode } from '../home/usual-mode.ts';
import { containerdOf, isDirectory, isPermanent, namesIn } from './directories.ts';
import { parameterChange, parameterOf } from './kernel-settings.ts';
import { commandOf } from './typed-commands.ts';

export interface MachineDisk extends Disk {
  /** Logs the writes that have been collected. Call it before anything else can see the world. */
  flush(command?: TypedCommand): void;
}

/** The user's real files on the laptop, see `LaptopHome`. */
interface UserFiles {
  readonly privateFiles: PrivateFiles;
  noteRead(path: string): void;
  noteWritten(path: string): void;
}

/** Successive writes to one file become one input, so that `command > file` is logged as one change. */
interface Unwritten {
  readonly path: string;
  content: string;
  size: number;
  /** What has been added, if the rest is unchanged. */
  added: string | undefined;
}

/** Size of a 2048-bit private key in PEM. */
const RSA_KEY_BYTES = 1_679;
/** Files of the kernel that have this content until something changes it. */
const KERNEL_FILES: ReadonlyMap<string, string> = new Map([
  [LOADED, FRESH],
  ['/sys/module/apparmor/parameters/enabled', 'Y\n'],
]);
export function createDisk(gateway: Gateway, host: string, home?: UserFiles): MachineDisk {
  const privateFiles = home?.privateFiles;
  let unwritten: Unwritten | undefined;
  // A rewind replaces the state.
  const machine = () => hostOf(gateway.world.kernel.state, host);
  const named = (path: string) => followLinks(machine(), merged(path), false);
  const real = (path: string) => contentPath(machine(), followLinks(machine(), merged(path), true));
  const privateAt = (path: string) => (unwritten?.path === path ? undefined : privateFiles?.fileAt(machine(), path));
  const etcdFile = (path: string) =>
    unwritten?.path === path ? undefined : etcdFileAt(gateway.world.kernel.state, machine(), path);

  function stored(path: string): { readonly content: string; readonly size?: number } | undefined {
    if (unwritten?.path === path) return unwritten;
    const data = etcdFile(path);
    return data ? { content: data.content(), size: data.sizeBytes } : (machine().files.get(path) ?? privateAt(path));
  }

  /** Call it before a file changes. If that file has etcd's data, the directory becomes stored files, and a running etcd no longer writes to it. */
  function takeFromEtcd(path: string, command?: TypedCommand): void {
    const file = etcdFile(path);
    if (file?.holdsData) change({ type: 'remove-disk', host, path: file.directory, leavesFiles: true }, command);
  }

  function noteRead(given: string): void {
    if (!home) return;
    const path = real(given);
    if (privateAt(path)) home.privateFiles.noteRead(path);
    else if (unwritten?.path !== path) {
      home.noteRead(path);
      if (machine().files.has(path)) markAsRead(gateway, path);
    }
  }

  /** The file no longer has a text of the user's folder that no command has seen. */
  function noteReplaced(path: string): void {
    if (!home) return;
    home.noteWritten(path);
    markAsRead(gateway, path);
  }

  /** Leaves the mark of a removal, which a rewind takes back. */
  function hidePrivate(path: string, command?: TypedCommand): void {
    if (privateFiles?.has(path)) change({ type: 'remove-directory', host, path }, command);
  }

  function flush(command?: TypedCommand): void {
    if (unwritten === undefined) return;
    const { path, content, size, added } = unwritten;
    unwritten = undefined;
    const { inject } = gateway.forCommand(command);
    if (added !== undefined) inject({ type: 'append-file', host, path, content: added });
    else if (inject({ type: 'write-file', host, path, content, ...(size > content.length && { size }) }).ok)
      noteReplaced(path);
  }

  function change(input: Input, command?: TypedCommand): string | undefined {
    flush();
    const result = gateway.forCommand(command).inject(input);
    return result.ok ? undefined : result.error;
  }

  function readFile(given: string): string | undefined {
    const path = real(given);
    const file = stored(path);
    if (path === SYSLOG && host !== 'laptop') {
      flush();
      const { logs, files } = machine();
      return (
        (file?.content ?? '') + syslogText(host, logs, journal(gateway.world.kernel, host), files.get(path)?.modifiedMs)
      );
    }
    if (file !== undefined) return file.content;
    if (path.startsWith('/var/log/')) return containerLogText(machine().logs, containerdOf(machine()), path);
    const setting = path.startsWith(SYSCTL) ? parameterOf(machine(), parameterAt(path)) : undefined;
    return setting === undefined ? (KERNEL_FILES.get(path) ?? readReservation(machine(), path)) : `${setting}\n`;
  }

  function write(given: string, content: string, size: number, added: string | undefined): string | undefined {
    const path = real(given);
    if (path.startsWith(SYSCTL)) {
      const [line = ''] = (added ?? content).split('\n');
      const input = content === '' ? undefined : parameterChange(machine(), parameterAt(path), line);
      return typeof input === 'object' ? change(input) : input;
    }
    if (isFull(machine(), path, Math.max(size, content.length))) return 'no space left on device';
    if (unwritten?.path !== path) flush();
    takeFromEtcd(path);
    // The file that takes the place of a private one keeps its mode.
    const mode = privateAt(path) && readNode(path)?.mode;
    if (mode !== undefined) change({ type: 'set-file-status', host, path, kind: 'file', mode, uid: 0, gid: 0 });
    const before = unwritten === undefined ? (machine().files.get(path)?.content ? '' : undefined) : unwritten.added;
    unwritten = {
      path,
      content,
      size,
      added: before === undefined || added === undefined ? undefined : before + added,
    };
    return undefined;
  }

  function readNode(given: string): FileNode | undefined {
    const path = contentPath(machine(), named(given));
    const node = machine().nodes.get(path);
    if (node?.kind === 'removed') return undefined;
    const target = containerLogTarget(containerdOf(machine()), path);
    if (target !== undefined) return { ...PLAIN, kind: 'link', mode: 0o777, target };
    const etcdMode = etcdFile(path)?.mode;
    if (etcdMode !== undefined) return node ?? { ...PLAIN, mode: etcdMode };
    if (node === undefined && isEtcdFolder(path)) return { ...PLAIN, kind: 'directory', mode: 0o700 };
    const content = node === undefined ? stored(path)?.content : undefined;
    if (content === undefined) return node;
    // A program that has been overwritten keeps its mode.
    if (path.startsWith('/usr/bin/') && installedName(content) !== undefined) return { ...PLAIN, mode: 0o755 };
    const outside = privateAt(path);
    return outside || PRIVATE.test(path) ? { ...PLAIN, mode: outside?.mode ?? usualMode(path) } : undefined;
  }

  function isEtcdFolder(path: string): boolean {
    const directory = etcdDirectoryOf(machine(), path) ?? path;
    const folders = etcdFoldersIn(machine(), directory);
    return folders.length > 0 && (path === directory || folders.includes(path));
  }

  function writeNode(given: string, node: FileNode | undefined): string | undefined {
    const path = named(given);
    if (node === undefined || node.kind === 'removed') return undefined;
    const { kind, mode, uid, gid, target, modifiedMs } = node;
    if (kind === 'link') {
      const isThere = readNode(path)?.target === target;
      return change({ type: 'link-file', host, path, target, ...(isThere && { status: { uid, gid, modifiedMs } }) });
    }
    if (kind === 'fifo') return change({ type: 'make-fifo', host, path, mode });
    if (kind === 'directory' && !isDirectory(machine(), path)) change({ type: 'set-directory', host, path, mode });
    // Devices and the kernel's files are not on the disk.
    const isStored = stored(real(path)) !== undefined;
    if (kind === 'file' && !isStored && !path.startsWith('/usr/bin/')) return undefined;
    const unsetMode = kind === 'directory' ? defaultMode(path) : isStored ? 0o644 : 0o755;
    const before = readNode(path) ?? { ...PLAIN, mode: unsetMode };
    if (before.mode === mode && before.uid === uid && before.gid === gid) return undefined;
    return change({ type: 'set-file-status', host, path, kind, mode, uid, gid });
  }

  function remove(given: string, command?: TypedCommand): string | undefined {
    flush();
    const path = named(given);
    takeFromEtcd(path, command);
    // A file that etcd can do without is only hidden.
    if (etcdFile(path) !== undefined) return change({ type: 'remove-directory', host, path }, command);
    const { disks, files, nodes } = machine();
    if (disks.has(path)) change({ type: 'remove-disk', host, path }, command);
    if (isPermanent(machine(), path)) return change({ type: 'remove-directory', host, path }, command);
    const isThere = files.has(path) || nodes.has(path) || readReservation(machine(), path) !== undefined;
    const problem = isThere ? change({ type: 'remove-file', host, path }, command) : undefined;
    hidePrivate(path, command);
    return problem;
  }

  /** A file that is private by its name must stay private under another name. */
  function keepMode(path: string): void {
    const { files, nodes } = machine();
    if (PRIVATE.test(path) && files.has(path) && !nodes.has(path))
      change({ type: 'set-file-status', host, path, kind: 'file', mode: usualMode(path), uid: 0, gid: 0 });
  }

  function renameFile(from: string, given: string): boolean {
    flush();
    const [path, to] = [named(from), named(given)];
    if (privateFiles?.has(path)) return false;
    if (!PRIVATE.test(to)) keepMode(path);
    if (machine().files.has(real(path))) {
      takeFromEtcd(to);
      noteRead(path);
      if (change({ type: 'rename-file', host, path, to }) !== undefined) return false;
      noteReplaced(to);
      return true;
    }
    if (!machine().disks.has(path) || isWithin(to, path) || isPermanent(machine(), path)) return false;
    // Reservations are copied file by file, and so is a directory that has more than the data.
    const { files, nodes } = machine();
    const hasMore = entriesOf(files, path).size > 0 || [...nodes.keys()].some((each) => each.startsWith(`${path}/`));
    if (hasMore || ipamAt(machine(), path) !== undefined) return false;
    change({ type: 'move-disk', host, path, to });
    remove(path);
    return true;
  }

  return {
    flush,
    readFile,
    noteRead,
    readNode,
    writeNode,
    renameFile,
    remove: (run, path) => remove(path, commandOf(run)),
    writeFile: (path, content, size = 0) => write(path, content, size, undefined),
    appendFile(path, text) {
      noteRead(path);
      const { content = '', size = 0 } = stored(real(path)) ?? {};
      return write(path, content + text, size > 0 ? size + text.length : 0, text);
    },
    fileSize(path) {
      const file = stored(real(path));
      return file === undefined ? 0 : Math.max(file.size ?? 0, sizeOf({ content: file.content, modifiedMs: 0 }));
    },
    // Here, programs and private keys contain little more than their names.
    listedSize(path) {
      const { content = '\u007fELF', size = 0 } = stored(real(path)) ?? {};
      if (content.startsWith('-----BEGIN RSA PRIVATE KEY')) return RSA_KEY_BYTES;
      const isProgram = content.startsWith('\u007fELF') && path.includes('bin/');
      return isProgram ? 2_000_000 + (hashText(baseName(path)) % 4_000_000) : size;
    },
    modifiedMs: (path) =>
      unwritten?.path === real(path) || etcdFile(real(path))?.isInUse
        ? gateway.now(host)
        : machine().files.get(real(path))?.modifiedMs || EPOCH_MS,
    isDirectory: (path) =>
      isDirectory(machine(), real(path)) || privateFiles?.isDirectory(machine(), real(path)) === true,
    listNames(path) {
      flush();
      const others = privateFiles?.namesIn(machine(), real(path)) ?? [];
      const data = etcdFilesAround(gateway.world.kernel.state, machine(), real(path))
        .filter((file) => parentOf(file.path) === real(path))
        .map((file) => baseName(file.path));
      return [...new Set([...namesIn(machine(), real(path)), ...others, ...data])].sort();
    },
    linkFile(target, path) {
      if (privateAt(real(target))) return 'invalid cross-device link';
      if (etcdFile(real(target))) return "not simulated: a hard link to one of etcd's files";
      noteRead(target);
      keepMode(real(target));
      return change({ type: 'hard-link', host, path, target });
    },
    touchFile: (path, modifiedMs) =>
      privateAt(real(path)) ? undefined : change({ type: 'touch-file', host, path, modifiedMs }),
    inodeOf: (path) => inodeAt(real(path)),
    diskSpace(path) {
      flush();
      return diskSpace(machine(), real(path));
    },
    fsyncLatency: (path) => fsyncLatency(machine(), () => real(path)),
    squashesRoot: () => false,
    // The driver looks at followed files regularly.
    watchFiles: () => {},
  };
}

/** In Debian, /lib is a link to /usr/lib. */
const merged = (path: string) => (isWithin(path, '/lib') ? `/usr${path}` : path);
