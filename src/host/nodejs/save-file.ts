/** Saves user files atomically: at any time either the old or the new file is there, complete. */

import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type SaveProblem, saveProblem } from '../../platform/save-problem.ts';
import { bytesOf } from '../../sim/lib/bytes.ts';
import { isRunning } from './is-running.ts';

export interface SaveOptions {
  /** Permissions of a file that does not exist yet; an existing one keeps its own. Default 0o666, less the umask. */
  readonly mode?: number;
  /** Creates missing folders, readable by whoever may read the file. */
  readonly makesFolders?: boolean;
}

/**
 * Writes a temporary file beside the target, flushes it and renames it over the target. A symbolic link stays one: the file it leads to is
 * replaced. Devices and pipes, such as /dev/stdout, are written to directly.
 * @returns undefined when saved, else the problem; then the old file is unchanged. Never throws
 */
export function saveFile(
  path: string,
  given: string | Uint8Array,
  { mode = 0o666, makesFolders = false }: SaveOptions = {},
): SaveProblem | undefined {
  // A text that was read as bytes, such as a project's file in UTF-16, gets the same bytes back.
  const content = typeof given === 'string' && /\p{Cs}/u.test(given) ? bytesOf(given) : given;
  try {
    if (makesFolders) makeFolder(dirname(path), mode | ((mode & 0o444) >> 2));
    const old = statSync(path, { throwIfNoEntry: false });
    if (old !== undefined && !old.isFile()) writeFileSync(path, content);
    else replace(realTarget(path), content, old, mode);
    return undefined;
  } catch (error) {
    return saveProblem(path, error);
  }
}

/** The file that saving replaces or creates, after all symbolic links. */
export function realTarget(path: string): string {
  return existsSync(path) ? realpathSync(path) : linkedPath(path);
}

/** @returns undefined if the folder exists now */
export function createFolder(path: string): SaveProblem | undefined {
  try {
    makeFolder(path, 0o777);
    return undefined;
  } catch (error) {
    return saveProblem(path, error);
  }
}

function replace(path: string, content: string | Uint8Array, old: Stats | undefined, mode: number): void {
  // Renaming would also replace a file that its owner has made read-only.
  if (old) accessSync(path, constants.W_OK);
  clearLeftovers(path);
  const temporary = `${path}.${process.pid}-${Math.random().toString(36).slice(2, 8)}.tmp`;
  // Private until it has the permissions of the old file.
  const file = openSync(temporary, 'wx', old ? 0o600 : mode);
  try {
    try {
      writeFileSync(file, content);
      if (old) keepOwnerAndMode(file, old);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameWhenFree(() => renameSync(temporary, path));
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

const RETRY_AFTER_MS = [5, 10, 20, 40, 80, 160, 320];
const IN_USE: readonly unknown[] = ['EPERM', 'EACCES', 'EBUSY'];

/** Windows refuses to replace a file while another program, such as a virus scanner, has it open. */
export function renameWhenFree(rename: () => void, system = process.platform): void {
  for (const delayMs of system === 'win32' ? RETRY_AFTER_MS : []) {
    try {
      rename();
      return;
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && IN_USE.includes(error.code))) throw error;
      sleep(delayMs);
    }
  }
  rename();
}

/** Blocks the thread, because saving is synchronous. */
export function sleep(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

function keepOwnerAndMode(file: number, old: Stats): void {
  try {
    // Matters under sudo, where the file would otherwise belong to root.
    fchownSync(file, old.uid, old.gid);
  } catch {
    // Only root may change the owner.
  }
  fchmodSync(file, old.mode & 0o7777);
}

/** Removes the temporary files of processes that were killed while they saved this file. */
function clearLeftovers(path: string): void {
  const folder = dirname(path);
  const start = `${basename(path)}.`;
  try {
    for (const name of readdirSync(folder)) {
      const [, pid] = name.startsWith(start) ? (/^(\d+)(?:-\w+)?\.tmp$/.exec(name.slice(start.length)) ?? []) : [];
      if (pid !== undefined && !isOtherProcessRunning(Number(pid))) rmSync(join(folder, name), { force: true });
    }
  } catch {
    // Not essential: the leftovers may belong to another user, or the folder may not be readable.
  }
}

function isOtherProcessRunning(pid: number): boolean {
  // Saves never overlap within a process, so our own id is that of an earlier process.
  return pid !== process.pid && isRunning(pid);
}

/** The target of a symbolic link whose file does not exist yet; other paths are returned unchanged. */
function linkedPath(path: string): string {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  return linkedPath(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}

/** Replaces Node's recursive mkdir, which hangs if the system reports "no such file" when creating a folder, as in /proc. */
export function makeFolder(path: string, mode: number): void {
  if (existsSync(path)) return;
  makeFolder(dirname(path), mode);
  mkdirSync(path, { mode });
}
