/** Reads the folder of `--files`, within limits. It reads a file again only when it has changed. */
import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, type Stats, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import {
  type FolderContent,
  fileOfText,
  isHidden,
  isLaptopsOwn,
  MAX_BINARY_BYTES,
  MAX_ENTRIES,
  MAX_FILE_BYTES,
  MAX_FOLDER_BYTES,
  REMOVED_FOLDER,
  type SharedFile,
} from '../../../platform/shared-folder.ts';
import { isBinary, textOf } from '../../../sim/lib/bytes.ts';
import { attempt } from '../attempt.ts';
import { isSystemError } from '../system-error.ts';
import { forgetAnswers, gitIgnoresIn, type KnownSettings } from './git-ignore.ts';

const LEFT_OUT: ReadonlySet<string> = new Set(['.git', 'node_modules', '.kube', '.ssh', REMOVED_FOLDER]);
/** So many of a file's first bytes tell whether it is binary. */
const SAMPLE_BYTES = 8_000;
const READ_BY_OTHERS = 0o044;

interface Reading {
  /** Changes whenever the file does. */
  readonly stamp: string;
  readonly file: SharedFile | 'large';
}

/** What earlier readings of a folder have found. */
export interface FolderMemory {
  /** By path. */
  readonly readings: Map<string, Reading>;
  readonly gitSettings: KnownSettings;
}

export interface Entry {
  readonly path: string;
  /** The path to which a link leads; otherwise the same as `path`. */
  readonly target: string;
  readonly status: Stats;
}

/** Such a path is neither read nor written. macOS and Windows ignore the case of a name. */
export function isLeftOut(path: string): boolean {
  return isLaptopsOwn(path) || path.split('/').some((name) => LEFT_OUT.has(name.toLowerCase()));
}

/** Tools write keys and credentials with such a mode. It says nothing if the umask gives it to every file. */
export function isOwnersOnly({ mode }: Stats): boolean {
  return process.platform !== 'win32' && (mode & READ_BY_OTHERS) === 0 && (~process.umask() & READ_BY_OTHERS) !== 0;
}

export function isTooLarge(bytes: Uint8Array): boolean {
  return (
    bytes.length > MAX_FILE_BYTES ||
    (bytes.length > MAX_BINARY_BYTES && isBinary(textOf(bytes.subarray(0, SAMPLE_BYTES))))
  );
}

/**
 * @param list  finds the files to read, with the `.gitignore` files above them
 * @returns undefined if the folder is too large
 */
export function contentOf(
  root: string,
  { gitSettings, readings }: FolderMemory,
  list: (root: string, unreadable: string[]) => readonly Entry[] | undefined = filesBelow,
): FolderContent | undefined {
  const files = new Map<string, SharedFile>();
  const large: string[] = [];
  const unreadable: string[] = [];
  const entries = list(root, unreadable);
  if (entries === undefined) return undefined;
  // The folder is read before every command, and starting git takes too long for that.
  if (entries.some(({ path, status }) => readings.get(path)?.stamp !== stampOf(status))) forgetAnswers(gitSettings);
  const paths = entries.map(({ path }) => path);
  const isIgnored = gitIgnoresIn(root, paths, gitSettings);
  let bytes = 0;
  for (const entry of entries) {
    const { path, status, target } = entry;
    const before = readings.get(path);
    // A file stays private, because switching to another git branch can take its pattern away.
    const wasPrivate = before?.file !== 'large' && before?.file.isPrivate === true;
    const isPrivate =
      wasPrivate ||
      isOwnersOnly(status) ||
      [...new Set([path, target])].some((each) => isHidden(each) || isIgnored(each));
    const reading = ifReadable(path, unreadable, () => readingOf(root, entry, isPrivate, before));
    if (reading === undefined) continue;
    readings.set(path, reading);
    if (reading.file === 'large') large.push(path);
    else {
      files.set(path, reading.file);
      bytes += status.size;
    }
    if (bytes > MAX_FOLDER_BYTES) return undefined;
  }
  return { files, large, unreadable };
}

/**
 * @param prefix  a folder below the root, with its slash
 * @returns those of outer folders first; undefined if they are too many
 */
export function filesBelow(root: string, unreadable: string[], prefix = '', most = MAX_ENTRIES): Entry[] | undefined {
  const files: Entry[] = [];
  const paths = pathsIn(root, prefix);
  for (const path of paths) {
    if (paths.length > most) return undefined;
    ifReadable(path, unreadable, () => {
      const entry = entryAt(root, path);
      if (entry?.status.isDirectory()) for (const inner of pathsIn(root, `${path}/`)) paths.push(inner);
      if (entry?.status.isFile()) files.push(entry);
    });
  }
  return files;
}

/** @param unreadable  gets the path if reading fails, unless the file has just been removed */
function ifReadable<Result>(path: string, unreadable: string[], read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.code !== 'ENOENT') unreadable.push(path);
    return undefined;
  }
}

export function pathsIn(root: string, prefix: string): string[] {
  const names = readdirSync(join(root, prefix));
  // macOS may list ñ as n and a tilde, and takes both spellings. The simulated Linux gets the one that a keyboard types.
  const typed = (name: string) => {
    const composed = name.normalize('NFC');
    return composed !== name && !names.includes(composed) && existsSync(join(root, prefix, composed)) ? composed : name;
  };
  return names
    .map((name) => prefix + typed(name))
    .filter((path) => !isLeftOut(path))
    .sort();
}

/** A link counts only if it leads to a file that is read too. */
export function entryAt(root: string, path: string): Entry | undefined {
  const own = lstatSync(join(root, path));
  if (!own.isSymbolicLink()) return { path, target: path, status: own };
  const real = attempt(() => realpathSync(join(root, path)));
  if (!real?.startsWith(root + sep)) return undefined;
  const target = relative(root, real).replaceAll(sep, '/');
  const status = statSync(real);
  return status.isFile() && !isLeftOut(target) ? { path, target, status } : undefined;
}

function stampOf({ ctimeMs, ino, mode, mtimeMs, size }: Stats): string {
  return `${ino} ${size} ${mtimeMs} ${ctimeMs} ${mode}`;
}

function readingOf(root: string, { path, status, target }: Entry, isPrivate: boolean, before?: Reading): Reading {
  const { mode, size } = status;
  const stamp = stampOf(status);
  if (before?.stamp === stamp && (before.file === 'large' || before.file.isPrivate === isPrivate)) return before;
  if (size > MAX_FILE_BYTES) return { stamp, file: 'large' };
  const bytes = readFileSync(join(root, path));
  if (isTooLarge(bytes)) return { stamp, file: 'large' };
  const text = textOf(bytes);
  // Windows has no executable bit.
  const file = process.platform === 'win32' ? fileOfText(text) : { text, mode: mode & 0o777 };
  return { stamp, file: { ...file, isPrivate, ...(path !== target && { isLink: true }) } };
}
