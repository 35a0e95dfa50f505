/** The folder of a real program. It may hold packages and binaries, or be the home, so only files with known names are looked at. */
import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Projects } from '../../../lessons/format/lesson/project.ts';
import { mainFilesOf } from '../../../lessons/projects/project-folder.ts';
import type { FolderProblem } from '../../../platform/shared-folder.ts';
import { isSystemError } from '../../nodejs/system-error.ts';

export function folderProblem(path: string): FolderProblem | undefined {
  try {
    if (!statSync(path).isDirectory()) return { cause: 'notFolder', path };
    accessSync(path, constants.X_OK);
    return undefined;
  } catch (error) {
    if (!isSystemError(error)) throw error;
    return { cause: error.code === 'EACCES' ? 'unreadable' : 'missing', path };
  }
}

/**
 * @param given  the value of `--files`
 * @returns the project's subfolder in a series, unless the command names a file in the given folder, or a folder that is only there
 */
export function folderToRunIn(given: string | undefined, id: string, line: string): string {
  if (given === undefined) return resolve();
  const subfolder = resolve(given, id);
  const isAbove = (word: string) => existsSync(join(given, word)) && folderProblem(join(subfolder, word)) !== undefined;
  return folderProblem(subfolder) || line.split(/[\s"']+/).some(isAbove) ? resolve(given) : subfolder;
}

/** A starter stays out of another project's folder, because that project would apply its manifests. The folder may not exist yet. */
export function folderForStarter(given: string | undefined, id: string, file: string, projects: Projects): string {
  if (given === undefined) return resolve();
  const has = (name: string) => existsSync(join(given, name));
  const holds = (project: string) => mainFilesOf(projects.get(project)).some(has);
  const isTaken = !has(file) && !holds(id) && projects.ids.some(holds);
  return isTaken ? resolve(given, id) : folderToRunIn(given, id, file);
}
