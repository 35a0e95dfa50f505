/** Writes a project's files to the folder of `--files`. Replaces only files that it has just read there, and deletes nothing. */
import type { ProjectFiles } from '../../../../lessons/projects/project.ts';
import type { Files } from '../../../../platform/files.ts';
import { joinPath } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { SharedFolder } from '../../../../platform/shared-folder.ts';

/** A file that the learner removes on the simulated laptop is moved here, because `rm -r` there must not destroy anything real. */
const removedFolder = '.k8s-descompuesto-removed';

export interface Written {
  /** What the folder holds now. */
  readonly files: ProjectFiles;
  readonly problem: SaveProblem | undefined;
}

/** @param found  the files that were just read there */
export function writeFolder(disk: Files, folder: SharedFolder, found: ProjectFiles, wanted: ProjectFiles): Written {
  const held = new Map(Object.entries(found));
  let problem: SaveProblem | undefined;
  for (const [path, text] of held) {
    if (Object.hasOwn(wanted, path)) continue;
    const failure = moveAside(disk, folder, path, text);
    if (!failure) held.delete(path);
    problem ??= failure;
  }
  for (const [path, text] of Object.entries(wanted)) {
    if (held.get(path) === text) continue;
    const failure = refusalOf(disk, folder, path, held.has(path)) ?? disk.save(joinPath(folder.path, path), text);
    if (!failure) held.set(path, text);
    problem ??= failure;
  }
  return { files: Object.fromEntries(held), problem };
}

function moveAside(disk: Files, folder: SharedFolder, path: string, text: string): SaveProblem | undefined {
  let number = 1;
  const kept = () => `${removedFolder}/${path}.${number}`;
  while (disk.stat(joinPath(folder.path, kept()))) number++;
  const [from, to] = [joinPath(folder.path, path), joinPath(folder.path, kept())];
  // Saving creates the folders. Renaming then keeps the file's own bytes and mode.
  const failure = refusalOf(disk, folder, path, true) ?? refusalOf(disk, folder, kept(), false) ?? disk.save(to, text);
  if (failure || disk.rename(from, to)) return failure;
  disk.remove(to);
  return { path: from, cause: 'forbidden', detail: '' };
}

/** A link may lead outside, and a file that was not read, such as an image, is not the project's. */
function refusalOf(disk: Files, folder: SharedFolder, path: string, wasRead: boolean): SaveProblem | undefined {
  const names = path.split('/');
  const kinds = names.map((_, depth) => disk.stat(joinPath(folder.path, ...names.slice(0, depth + 1)))?.kind);
  const own = kinds.pop();
  const isFree = own === undefined || (wasRead && own === 'file');
  // Windows reads a backslash as a separator, and a colon as a drive or a stream.
  const isSafe = isFree && !/[\\:]/.test(path) && kinds.every((kind) => kind === undefined || kind === 'folder');
  return isSafe ? undefined : { path: joinPath(folder.path, path), cause: 'forbidden', detail: '' };
}
