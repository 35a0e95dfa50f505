/** The paths that a tool is given: looking them up, and walking below them. */
import { isWithin, parentOf } from '../../lib/paths.ts';
import { absolute, type FileInfo, listNames, realPath, stat } from '../files.ts';
import type { ShellRun } from '../task.ts';
import { NO_FILE } from './files/file-messages.ts';

/** Calls `act` for each operand. @returns the highest exit status */
export function forEach(operands: readonly string[], act: (operand: string) => number): number {
  return operands.reduce((status, operand) => Math.max(status, act(operand)), 0);
}

/** Looks up a path that the user gave: with a slash at its end, it must lead to a directory. */
export function statOperand(run: ShellRun, path: string, follows = true): FileInfo | undefined {
  if (!/\/\.?$/.test(path)) return stat(run, path, follows);
  const info = stat(run, path);
  return info?.kind === 'directory' ? info : undefined;
}

/** Why a path leads to no file. */
export function whyMissing(run: ShellRun, path: string): string {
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
export function pathsIn(run: ShellRun, directory: string): string[] {
  return listNames(run, directory).map((name) => inside(directory, name));
}

/** For a tool that lists a directory. The user gets a notice after the command, so its output and status stay as they are. */
export function noteMissingNames(run: ShellRun, given: string): void {
  const directory = realPath(run, given) ?? given;
  if (run.io.lacksNames(run, directory))
    run.io.meetLimit(`not simulated: some files in ${directory}, so its list is incomplete`);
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
export function isLoop(run: ShellRun, path: string): boolean {
  const real = stat(run, path, false)?.kind === 'link' ? realPath(run, path) : undefined;
  for (let at = path; real !== undefined && at !== directoryOf(at); at = directoryOf(at))
    if (isWithin(realPath(run, directoryOf(at)) ?? '', real)) return true;
  return false;
}
