/** Files as commands see them: those on the host's disk, on top of its base files. */

import type { FileNode } from '../kernel/state.ts';
import { byteLength } from '../lib/bytes.ts';
import { checkLimit } from '../lib/limit.ts';
import { hasCapability } from '../lib/linux/capabilities.ts';
import { normalPath, parentOf } from '../lib/paths.ts';
import { wholeText } from './interpreter/pipes.ts';
import { noteFileInMemory } from './memory.ts';
import { ShellError, type Stream, type TaskContext } from './task.ts';

export interface FileInfo {
  readonly kind: 'file' | 'directory' | 'link' | 'device' | 'fifo';
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Content of a file, for its size; a command reads it with `readText`. The size is computed only on request (`fileSize`), because that reads the whole text. */
  readonly text: string;
  readonly modifiedMs: number;
  readonly target: string;
  /** The size to show, if the text is only the beginning of the file or a substitute for its real content. */
  readonly sizeOnDisk?: number;
  /** Number of hard links. */
  readonly links: number;
  /** On an NFS server that treats root as the user nobody. */
  readonly isSquashed?: true;
}

const DEVICES: ReadonlySet<string> = new Set(
  ['null', 'zero', 'full', 'random', 'urandom', 'stdin', 'stdout', 'stderr', 'tty', 'console'].map(
    (name) => `/dev/${name}`,
  ),
);
const MAX_LINKS = 40;
/** Every access looks at all directories of its path. */
const MAX_DIRECTORY_LEVELS = 200;
const ROOT = { uid: 0, gid: 0, groups: [0] };

/** Modification time of files from an image: 26 September 2025. */
const IMAGE_MS = 1_758_900_000_000;

export function absolute({ task }: Pick<TaskContext, 'task'>, path: string): string {
  if (path === '') return '';
  const full = normalPath(path.startsWith('/') ? path : `${task.cwd}/${path}`);
  return full.startsWith('/proc/') ? full.replace(OWN_ROOT, '') || '/' : full;
}

const OWN_ROOT = /^\/proc\/(self|thread-self)\/root(?=\/|$)/;

/** Resolves symbolic links. @returns undefined if they form a loop */
export function realPath(run: TaskContext, given: string): string | undefined {
  let done = '';
  let rest = absolute(run, given).split('/').slice(1);
  for (let links = 0; rest.length > 0 && rest[0] !== ''; ) {
    const [name = '', ...others] = rest;
    const target = targetOf(run, `${done}/${name}`, run.io.readNode(`${done}/${name}`));
    if (target === undefined) {
      done += `/${name}`;
      rest = others;
      continue;
    }
    if (++links > MAX_LINKS) return undefined;
    rest = normalPath(`${target.startsWith('/') ? '' : done}/${target}/${others.join('/')}`)
      .split('/')
      .slice(1);
    done = '';
  }
  return done === '' ? '/' : done;
}

/** @returns undefined unless the path is a symbolic link, on the disk or among the base files */
function targetOf(run: TaskContext, path: string, node: FileNode | undefined): string | undefined {
  if (node === undefined) return run.io.baseLink?.(run, path);
  return node.kind === 'link' ? node.target : undefined;
}

export function stat(run: TaskContext, given: string, follows = true): FileInfo | undefined {
  const found = statPlain(run, given, follows);
  const isSquashed = found !== undefined && run.io.squashesRoot(absolute(run, given));
  return isSquashed ? { ...found, isSquashed } : found;
}

function statPlain(run: TaskContext, given: string, follows: boolean): FileInfo | undefined {
  const { io } = run;
  const path = absolute(run, given);
  if (path === '') return undefined;
  const node = io.readNode(path);
  if (node?.kind === 'link' && !follows) return info(node, 'link', '', node.modifiedMs, 0o777);
  if (follows && targetOf(run, path, node) !== undefined) {
    const real = realPath(run, path);
    return real === undefined ? undefined : stat(run, real);
  }
  if (DEVICES.has(path)) return info(node, 'device', '', 0, 0o666);
  if (node?.kind === 'fifo') return info(node, 'fifo', '', node.modifiedMs, 0o644);
  const open = streamAt(run, path);
  if (open !== undefined) return open.k === 'file' ? stat(run, open.path) : info(undefined, 'fifo', '', 0, 0o600);
  const content = io.readFile(path);
  if (content !== undefined)
    return { ...info(node, 'file', content, io.modifiedMs(path) || IMAGE_MS, 0o644), sizeOnDisk: io.listedSize(path) };
  if (io.isDirectory(path)) return directoryInfo(run, path, node, node?.modifiedMs || io.modifiedMs(path) || IMAGE_MS);
  if (node?.kind === 'removed') return undefined;
  if (run.io.isBaseDirectory(run, path)) return directoryInfo(run, path, node, IMAGE_MS);
  const baseEntry = run.io.baseFile(run, path);
  if (baseEntry === undefined) return undefined;
  if (baseEntry.target !== undefined && !follows)
    return { ...info(node, 'link', '', IMAGE_MS, 0o777), target: baseEntry.target };
  return { ...info(node, 'file', baseEntry.text, IMAGE_MS, baseEntry.mode), sizeOnDisk: io.listedSize(path) };
}

function directoryInfo(run: TaskContext, path: string, node: FileNode | undefined, modifiedMs: number): FileInfo {
  const access = node === undefined ? run.io.baseDirectoryAccess?.(run, path) : undefined;
  return { ...info(node, 'directory', '', modifiedMs, defaultMode(path)), ...access };
}

/** Default mode of a directory. */
export function defaultMode(path: string): number {
  if (path === '/tmp' || path === '/var/tmp' || path === '/dev/shm') return 0o1777;
  return path === '/root' ? 0o700 : 0o755;
}

const NOBODY = { uid: 65_534, gid: 65_534, groups: [] as readonly number[] };

/** The user as the server of the files sees it. */
function userFor({ me }: TaskContext, isSquashed: true | undefined) {
  const user = me.config?.user;
  return isSquashed === true && (user?.uid ?? 0) === 0 ? NOBODY : user;
}

/** Whether the container's user may read (4), write (2) or search (1). */
export function allows(run: TaskContext, { mode, uid, gid, isSquashed }: FileInfo, bit: 4 | 2 | 1): boolean {
  const { config } = run.me;
  if (isSquashed !== true) {
    if (config?.user === undefined && config?.confinement === undefined) return true;
    if (hasCapability(config, 'DAC_OVERRIDE')) return true;
  }
  const user = userFor(run, isSquashed) ?? ROOT;
  if (user.uid === uid) return ((mode >> 6) & bit) > 0;
  const isInGroup = user.gid === gid || user.groups.includes(gid);
  return ((isInGroup ? mode >> 3 : mode) & bit) > 0;
}

function info(
  node: FileNode | undefined,
  kind: FileInfo['kind'],
  text: string,
  modifiedMs: number,
  mode: number,
): FileInfo {
  const { uid = 0, gid = 0, target = '', links = 1 } = node ?? {};
  return {
    kind,
    mode: node?.mode ?? mode,
    uid,
    gid,
    text,
    modifiedMs,
    target,
    links: kind === 'directory' ? 2 : links,
  };
}

export function fileSize({ kind, text, target, sizeOnDisk = 0 }: FileInfo): number {
  if (kind === 'directory') return 4_096;
  if (kind === 'link') return target.length;
  // A container lists an ordinary file with its number of characters.
  return sizeOnDisk === 0 || sizeOnDisk === text.length ? byteLength(text) : sizeOnDisk;
}

export function readText(run: TaskContext, given: string): string | undefined {
  const path = absolute(run, given);
  const open = streamAt(run, path === '/dev/stdin' ? '/dev/fd/0' : path);
  if (DEVICES.has(path) && open === undefined) return '';
  if (open?.k === 'pipe') return wholeText(run, open);
  if (open?.k === 'text') return open.text;
  if (open?.k === 'file') return readText(run, open.path);
  const other = otherStreamAt(run, path, true);
  if (typeof other === 'object' && other.k === 'file') return readText(run, other.path);
  run.io.noteRead?.(path);
  const written = run.io.readFile(path);
  if (written !== undefined) return written;
  const node = run.io.readNode(path);
  if (node?.kind === 'removed') return undefined;
  if (node?.kind === 'link') {
    const real = realPath(run, path);
    return real === undefined || real === path ? undefined : readText(run, real);
  }
  return run.io.baseFile(run, path)?.text;
}

/**
 * @param size   size on disk, if larger than the text
 * @param added  the end of the text, if the file already has the rest
 * @returns an error message, or undefined
 */
export function writeFile(
  run: TaskContext,
  given: string,
  text: string,
  size?: number,
  added?: string,
): string | undefined {
  const { io, task } = run;
  const path = realPath(run, given);
  if (path === undefined) return 'Too many levels of symbolic links';
  if (DEVICES.has(path)) return undefined;
  const isNew = io.readFile(path) === undefined;
  const refused = run.io.fileProblem(run, path, 'w', isNew ? 'mknod' : 'open');
  if (refused !== undefined) return refused;
  if (isNew) {
    const before = stat(run, path);
    if (before?.kind === 'directory') return 'Is a directory';
    const parent = parentOf(path);
    const above = stat(run, parent);
    if (above === undefined) return 'No such file or directory';
    if (above.kind !== 'directory') return 'Not a directory';
    if (!allows(run, above, 2)) return denied(run, path);
  } else if (run.me.config?.user !== undefined || run.me.config?.confinement !== undefined || io.squashesRoot(path)) {
    const before = stat(run, path);
    if (before !== undefined && !allows(run, before, 2)) return denied(run, path);
  }
  noteFileInMemory(run, path, size ?? text.length);
  const problem = added === undefined || isNew ? io.writeFile(path, text, size) : io.appendFile(path, added);
  if (problem !== undefined) return capitalized(problem);
  if (isNew) {
    keepDirectory(run, parentOf(path));
    const mode = 0o666 & ~task.umask;
    const { uid, gid } = owner(run, parentOf(path));
    if (io.readNode(path) !== undefined || mode !== 0o644 || uid !== 0 || gid !== 0)
      io.writeNode(path, { kind: 'file', mode, uid, gid, target: '', modifiedMs: 0 });
  }
  return undefined;
}

/** Asks seccomp about a call that changes a file, then AppArmor. @returns the error message of a refused call */
function changeProblem(run: TaskContext, call: string, path: string): string | undefined {
  return run.io.callProblem(run, call) ?? run.io.fileProblem(run, path, 'w', call);
}

/** Linux reports a read-only file system before missing permissions. */
function denied({ io }: TaskContext, path: string): string {
  // Writing the existing entry again changes nothing, but fails on a read-only file system.
  const problem = io.writeNode(path, io.readNode(path));
  return problem === undefined ? 'Permission denied' : capitalized(problem);
}

function capitalized(problem: string): string {
  return `${problem[0]!.toUpperCase()}${problem.slice(1)}`;
}

/** Owner of a new file; a directory with the setgid bit passes on its group. */
function owner(run: TaskContext, directory: string): { readonly uid: number; readonly gid: number } {
  const above = stat(run, directory);
  const user = userFor(run, above?.isSquashed);
  if (user === undefined) return { uid: 0, gid: 0 };
  return { uid: user.uid, gid: above !== undefined && (above.mode & 0o2000) > 0 ? above.gid : user.gid };
}

/** Stores a directory that exists only because of its files, so that it remains when the last one is removed. */
function keepDirectory(run: TaskContext, path: string): void {
  const { io } = run;
  if (
    path === '/' ||
    run.io.isBaseDirectory(run, path) ||
    io.readNode(path) !== undefined ||
    io.readFile(path) !== undefined
  )
    return;
  io.writeNode(path, {
    kind: 'directory',
    mode: defaultMode(path),
    uid: 0,
    gid: 0,
    target: '',
    modifiedMs: io.wallMs(),
  });
}

/** Names in a directory, sorted. */
export function listNames(run: TaskContext, given: string): string[] {
  const { io } = run;
  const path = realPath(run, given) ?? absolute(run, given);
  const written = io.listNames(path);
  const baseEntry = run.io
    .baseNames(run, path)
    .filter(
      (name) =>
        !written.includes(name) && io.readNode(path === '/' ? `/${name}` : `${path}/${name}`)?.kind !== 'removed',
    );
  return baseEntry.length === 0 ? written : [...written, ...baseEntry].sort();
}

export function makeDirectory(run: TaskContext, given: string, mode = 0o777 & ~run.task.umask): string | undefined {
  const path = absolute(run, given);
  const levels = path.split('/').length - 1;
  checkLimit(levels, MAX_DIRECTORY_LEVELS, 'levels of directories');
  if (stat(run, path, false) !== undefined) return 'File exists';
  const above = stat(run, parentOf(path));
  if (above === undefined) return 'No such file or directory';
  if (above.kind !== 'directory') return 'Not a directory';
  const refused = changeProblem(run, 'mkdir', path);
  if (refused !== undefined) return refused;
  if (!allows(run, above, 2)) return denied(run, path);
  const problem = run.io.writeNode(path, {
    kind: 'directory',
    mode,
    ...owner(run, parentOf(path)),
    target: '',
    modifiedMs: run.io.wallMs(),
  });
  return problem === undefined ? undefined : capitalized(problem);
}

export function makeLink(run: TaskContext, target: string, given: string): string | undefined {
  const path = absolute(run, given);
  if (stat(run, path, false) !== undefined) return 'File exists';
  if (stat(run, parentOf(path))?.kind !== 'directory') return 'No such file or directory';
  const refused = changeProblem(run, 'symlink', path);
  if (refused !== undefined) return refused;
  const problem = run.io.writeNode(path, {
    kind: 'link',
    mode: 0o777,
    ...owner(run, parentOf(path)),
    target,
    modifiedMs: run.io.wallMs(),
  });
  return problem === undefined ? undefined : capitalized(problem);
}

export function makeHardLink(run: TaskContext, given: string, name: string): string | undefined {
  const { io } = run;
  const info = stat(run, given, false);
  if (info === undefined) return 'No such file or directory';
  if (info.kind === 'directory') return 'Operation not permitted';
  if (stat(run, name, false) !== undefined) return 'File exists';
  // A hard link to a symbolic link becomes a second symbolic link.
  if (info.kind === 'link') return makeLink(run, info.target, name);
  const above = stat(run, parentOf(absolute(run, name)));
  if (above?.kind !== 'directory') return 'No such file or directory';
  const refused = changeProblem(run, 'link', absolute(run, name));
  if (refused !== undefined) return refused;
  if (!allows(run, above, 2)) return denied(run, absolute(run, name));
  const path = realPath(run, given) ?? given;
  // Files of the image are copied before they change.
  if (io.readFile(path) === undefined) io.writeFile(path, info.text);
  if (io.readNode(path) === undefined) changeNode(run, path, {});
  const problem = io.linkFile(path, realPath(run, name) ?? absolute(run, name));
  return problem === undefined ? undefined : capitalized(problem);
}

/** Number of hard links. A directory has two, plus one for each subdirectory. */
export function linksOf(run: TaskContext, path: string, { kind, links }: FileInfo): number {
  if (kind !== 'directory') return links;
  const base = path === '/' ? '' : path.replace(/\/+$/, '');
  return 2 + listNames(run, path).filter((name) => stat(run, `${base}/${name}`, false)?.kind === 'directory').length;
}

/** Renames a file. @returns false if that is only possible with a copy */
export function moveFile(run: TaskContext, from: string, to: string): boolean {
  const { io } = run;
  const [source, target] = [absolute(run, from), absolute(run, to)];
  const [above, other] = [stat(run, parentOf(source)), stat(run, parentOf(target))];
  const isLocked = (above?.mode ?? 0) & 0o1000 || (other?.mode ?? 0) & 0o1000;
  if (above === undefined || other?.kind !== 'directory' || (isLocked && run.me.config?.user !== undefined))
    return false;
  if (!allows(run, above, 2) || !allows(run, other, 2)) return false;
  if (run.io.baseFile(run, source) !== undefined || io.readNode(source)?.kind === 'link') return false;
  const isMoved = io.renameFile(source, target);
  if (isMoved) keepDirectory(run, parentOf(source));
  return isMoved;
}

/** Whether two paths lead to the same file. */
export function isSameFile(run: TaskContext, one: string, other: string): boolean {
  if (stat(run, one) === undefined || stat(run, other) === undefined) return false;
  const [a, b] = [realPath(run, one) ?? '', realPath(run, other) ?? ''];
  const node = run.io.readNode(a);
  return a === b || (node?.links !== undefined && node === run.io.readNode(b));
}

export function makeFifo(run: TaskContext, given: string, mode = 0o666 & ~run.task.umask): string | undefined {
  const path = absolute(run, given);
  if (stat(run, path, false) !== undefined) return 'File exists';
  const above = stat(run, parentOf(path));
  if (above?.kind !== 'directory') return 'No such file or directory';
  if (!allows(run, above, 2)) return denied(run, path);
  const problem = run.io.writeNode(path, {
    kind: 'fifo',
    mode,
    ...owner(run, parentOf(path)),
    target: '',
    modifiedMs: run.io.wallMs(),
  });
  if (problem === undefined) run.me.fifos.set(realPath(run, path) ?? path, { text: '', opened: { read: 0, write: 0 } });
  return problem === undefined ? undefined : capitalized(problem);
}

/** Removes a file, a link or an empty directory. @returns an error message, or undefined */
export function remove(run: TaskContext, given: string): string | undefined {
  const { io } = run;
  const path = absolute(run, given);
  const info = stat(run, path, false);
  if (info === undefined) return 'No such file or directory';
  if (info.kind === 'directory' && listNames(run, path).length > 0) return 'Directory not empty';
  const refused = changeProblem(run, info.kind === 'directory' ? 'rmdir' : 'unlink', path);
  if (refused !== undefined) return refused;
  const above = stat(run, parentOf(path));
  const { user } = run.me.config ?? {};
  if (above !== undefined && !allows(run, above, 2)) return denied(run, path);
  const isOthers = user !== undefined && user.uid !== info.uid && !hasCapability(run.me.config, 'FOWNER');
  if (above !== undefined && (above.mode & 0o1000) > 0 && isOthers) return 'Operation not permitted';
  const problem = io.remove(run, path);
  if (problem !== undefined) return capitalized(problem);
  keepDirectory(run, parentOf(path));
  return undefined;
}

/** Removes a directory whose entries have been removed. Some of a machine's cannot be, such as its logs; then it stays without an error. */
export function removeEmptied(run: TaskContext, path: string): string | undefined {
  return stat(run, path, false) === undefined || listNames(run, path).length > 0 ? undefined : remove(run, path);
}

export function changeNode(
  run: TaskContext,
  given: string,
  change: { readonly mode?: number; readonly uid?: number; readonly gid?: number },
): string | undefined {
  const path = realPath(run, given) ?? given;
  const before = stat(run, path);
  if (before === undefined) return 'No such file or directory';
  const isOwner = (userFor(run, before.isSquashed)?.uid ?? 0) === before.uid;
  const changesOwner = change.uid !== undefined || change.gid !== undefined;
  const refused = changeProblem(run, changesOwner ? 'chown' : 'chmod', path);
  if (refused !== undefined) return refused;
  const isPrivileged = before.isSquashed !== true && hasCapability(run.me.config, changesOwner ? 'CHOWN' : 'FOWNER');
  if (!isPrivileged && (changesOwner || !isOwner)) return 'Operation not permitted';
  const { mode, uid, gid, modifiedMs, kind } = before;
  const node = {
    kind: kind === 'directory' || kind === 'fifo' ? kind : 'file',
    mode,
    uid,
    gid,
    modifiedMs,
    target: '',
    ...change,
  } as const;
  const problem = run.io.writeNode(path, node);
  return problem === undefined ? undefined : capitalized(problem);
}

/** Changes the owner or time of a symbolic link itself. */
export function changeLink(
  run: TaskContext,
  given: string,
  change: { readonly uid?: number; readonly gid?: number; readonly modifiedMs?: number },
): string | undefined {
  const path = absolute(run, given);
  const node = run.io.readNode(path);
  if (node?.kind !== 'link') return 'No such file or directory';
  const changesOwner = (change.uid ?? node.uid) !== node.uid || (change.gid ?? node.gid) !== node.gid;
  if (!changesOwner && change.modifiedMs === undefined) return undefined;
  if (changesOwner && !hasCapability(run.me.config, 'CHOWN')) return 'Operation not permitted';
  const problem = run.io.writeNode(path, { ...node, ...change });
  return problem === undefined ? undefined : capitalized(problem);
}

export function changeTime(run: TaskContext, given: string, modifiedMs: number): string | undefined {
  const path = realPath(run, given) ?? given;
  const info = stat(run, path);
  if (info === undefined) return 'No such file or directory';
  const user = run.me.config?.user?.uid ?? 0;
  if (user !== 0 && user !== info.uid && !allows(run, info, 2)) return 'Permission denied';
  if (info.kind === 'file' && run.io.readFile(path) === undefined) run.io.writeFile(path, info.text);
  const problem = run.io.touchFile(path, modifiedMs);
  return problem === undefined ? undefined : capitalized(problem);
}

/** The open file behind a path such as `/dev/fd/63`. */
export function streamAt({ task }: Pick<TaskContext, 'task'>, path: string): Stream | undefined {
  const fd = descriptorOf(path);
  return fd === undefined ? undefined : task.files[fd];
}

/** The open file of any process, behind a path such as `/proc/1/fd/1`. @returns an error message if it cannot be opened */
export function otherStreamAt(run: TaskContext, path: string, isForReading: boolean): Stream | string | undefined {
  const stream = path.startsWith('/proc/') ? run.io.openDescriptor?.(run, path) : undefined;
  if (isForReading && typeof stream === 'object' && stream.k === 'log')
    throw new ShellError(`not simulated: reading ${path}; use kubectl logs`, 64);
  return stream;
}

export function descriptorOf(path: string): number | undefined {
  const number = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  return number === undefined ? undefined : Number(number);
}
