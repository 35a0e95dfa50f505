/** Finds the editors of the real computer. */
import { statSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { attempt } from '../attempt.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** @returns the command in KUBE_EDITOR or EDITOR */
export function chosenEditor(environment: Environment): string | undefined {
  // npm and npx set EDITOR to vi, or on Windows to Notepad, if the user has not set it.
  const isFromNpm =
    /^vi$|\\notepad\.exe$/.test(environment['EDITOR'] ?? '') && environment['npm_execpath'] !== undefined;
  return environment['KUBE_EDITOR'] || (isFromNpm ? undefined : environment['EDITOR']) || undefined;
}

export function installedVi(environment: Environment): string | undefined {
  return firstInstalled(['vi', 'vim', 'nvim'], environment);
}

/** @returns the editor for a shell that has no built-in one; undefined if the computer has none */
export function defaultEditor(environment: Environment): string | undefined {
  const other = process.platform === 'win32' ? 'notepad' : firstInstalled(['nano'], environment);
  return chosenEditor(environment) ?? installedVi(environment) ?? other;
}

export function firstInstalled(programs: readonly string[], environment: Environment): string | undefined {
  const folders = (environment['PATH'] ?? environment['Path'] ?? '').split(delimiter).filter(isAbsolute);
  return programs.find((program) => folders.some((folder) => isProgram(join(folder, program))));
}

function isProgram(path: string): boolean {
  const isWindows = process.platform === 'win32';
  const status = attempt(() => statSync(isWindows ? `${path}.exe` : path));
  return status?.isFile() === true && (isWindows || (status.mode & 0o111) !== 0);
}
