/** What the file tools share: their two dialects, and the way they name and look up the files that they are given. */
import { isWithin, parentOf } from '../../kernel/paths.ts';
import { absolute, type FileInfo, listNames, realPath, stat } from '../shell/files.ts';
import { write } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import { hasCoreutils } from './coreutils.ts';
import type { Known } from './options.ts';

export const NO_FILE = 'No such file or directory';

/** The options that both dialects have, and with GNU's tools its further ones. */
export function inDialect(run: Run, both: Known, gnu: Partial<Known>): Known {
  if (!hasCoreutils(run)) return both;
  return { ...both, ...gnu, letters: both.letters + (gnu.letters ?? ''), long: { ...both.long, ...gnu.long } };
}

/** Prints an error in the words of GNU or busybox. @returns the exit status 1 */
export function report(run: Run, tool: string, gnu: string, busybox = gnu): number {
  write(run, `${tool}: ${hasCoreutils(run) ? gnu : busybox}\n`, 2);
  return 1;
}

/** Calls `act` for each operand. @returns the highest exit status */
export function forEach(operands: readonly string[], act: (operand: string) => number): number {
  return operands.reduce((status, operand) => Math.max(status, act(operand)), 0);
}

/** GNU's quotation marks for what is not meant to be pasted into a shell. They depend on the locale. */
export function cited({ task: { vars } }: Run, text: string): string {
  return /utf-?8/i.test(vars.get('LC_ALL') || vars.get('LC_CTYPE') || vars.get('LANG') || '')
    ? `‘${text}’`
    : `'${text}'`;
}

/** A file name that can be pasted into a shell, in quotes only if it needs them. */
export function pastable(name: string): string {
  if (!/[\s!"$&'()*;<=>?[\\^`|]|^[#~]|^$/.test(name)) return name;
  return name.includes("'") && !/["$`\\!]/.test(name) ? `"${name}"` : `'${name.replaceAll("'", "'\\''")}'`;
}

/** Looks up a path that the user gave: with a slash at its end, it must lead to a directory. */
export function statGiven(run: Run, path: string, follows = true): FileInfo | undefined {
  if (!/\/\.?$/.test(path)) return stat(run, path, follows);
  const info = stat(run, path);
  return info?.kind === 'directory' ? info : undefined;
}

/** Why a path leads to no file. */
export function whyMissing(run: Run, path: string): string {
  if (path === '') return NO_FILE;
  if (realPath(run, path) === undefined) return 'Too many levels of symbolic links';
  let above = absolute(run, path);
  while (above !== '/' && stat(run, above) === undefined) above = parentOf(above);
  return stat(run, above)?.kind === 'directory' ? NO_FILE : 'Not a directory';
}

export function inside(directory: string, name: string): string {
  return directory.endsWith('/') ? directory + name : `${directory}/${name}`;
}

/** Paths of the entries of a directory. */
export function pathsIn(run: Run, directory: string): string[] {
  return listNames(run, directory).map((name) => inside(directory, name));
}

/** The path without its last element, as `dirname` prints it. */
export function directoryOf(path: string): string {
  const parts = path.split('/');
  while (parts.at(-1) === '') parts.pop();
  parts.pop();
  while (parts.at(-1) === '') parts.pop();
  return parts.join('/') || (path.startsWith('/') ? '/' : '.');
}

/** Whether a path is a symbolic link to a directory that it has come through, so that following it would never end. */
export function isLoop(run: Run, path: string): boolean {
  const real = stat(run, path, false)?.kind === 'link' ? realPath(run, path) : undefined;
  for (let at = path; real !== undefined && at !== directoryOf(at); at = directoryOf(at))
    if (isWithin(realPath(run, directoryOf(at)) ?? '', real)) return true;
  return false;
}

/** The kind of a file as `stat` and `rm -i` name it. */
export function kindText({ kind, text, sizeOnDisk = 0 }: FileInfo): string {
  if (kind === 'file') return text === '' && sizeOnDisk === 0 ? 'regular empty file' : 'regular file';
  return { directory: 'directory', link: 'symbolic link', device: 'character special file', fifo: 'fifo' }[kind];
}
