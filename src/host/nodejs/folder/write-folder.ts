/** Writes a project's changes to the folder of `--files`. It replaces only files that were just read there, and deletes no file. */
import { chmodSync, lstatSync, mkdirSync, readFileSync, renameSync, rmdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type SaveProblem, saveProblem } from '../../../platform/save-problem.ts';
import { type FolderRefusal, REMOVED_FOLDER, type SharedFile } from '../../../platform/shared-folder.ts';
import { bytesOf } from '../../../sim/lib/bytes.ts';
import { attempt } from '../attempt.ts';
import { statusOf } from '../file-status.ts';
import { createFolder, saveFile } from '../save-file.ts';
import { isLeftOut, isTooLarge } from './read-folder.ts';

/** A new file with this mode is left to the user's umask. */
const USUAL_MODE = 0o644;
/** Windows reads a backslash as a separator, and a colon as a drive or a stream. */
const UNPORTABLE = /[\\:]/;

export function writeInto(
  root: string,
  path: string,
  { mode, text }: SharedFile,
  found: SharedFile | undefined,
): SaveProblem | FolderRefusal | undefined {
  const file = join(root, path);
  if (isLeftOut(path)) return 'leftOut';
  if (!found && UNPORTABLE.test(path)) return 'name';
  if (hasLink(root, path)) return 'link';
  if (!found && statusOf(file)) return 'notRead';
  if (found && isTooLarge(bytesOf(text))) return 'large';
  const hasNewMode = mode !== (found?.mode ?? USUAL_MODE) && process.platform !== 'win32';
  try {
    // One command line may both edit a file and change whether it is read-only.
    if (found && hasNewMode) chmodSync(file, mode | 0o200);
    const problem = text === found?.text ? undefined : (createFolder(dirname(file)) ?? saveFile(file, text, { mode }));
    if (!problem && hasNewMode) chmodSync(file, mode);
    return problem;
  } catch (error) {
    return saveProblem(file, error);
  }
}

export function setAside(root: string, path: string, how: 'move' | 'copy'): string | SaveProblem {
  let number = 1;
  while (statusOf(join(root, REMOVED_FOLDER, `${path}.${number}`))) number++;
  const keptAs = `${REMOVED_FOLDER}/${path}.${number}`;
  const from = join(root, path);
  const to = join(root, keptAs);
  if (hasLink(root, keptAs)) return { path: to, cause: 'other', detail: 'a part of this path is a symbolic link' };
  try {
    mkdirSync(dirname(to), { recursive: true, mode: 0o700 });
    // Under its new name, a secret no longer matches the learner's own patterns.
    const patterns = join(root, REMOVED_FOLDER, '.gitignore');
    const problem = statusOf(patterns) ? undefined : saveFile(patterns, '*\n');
    if (problem) return problem;
    if (how === 'copy') return saveFile(to, readFileSync(from), { mode: lstatSync(from).mode & 0o777 }) ?? keptAs;
    renameSync(from, to);
  } catch (error) {
    return saveProblem(from, error);
  }
  removeEmptyFolders(root, dirname(path));
  return keptAs;
}

/** As git does, because a project keeps only files. */
function removeEmptyFolders(root: string, folder: string): void {
  const isRemoved = folder !== '.' && attempt(() => rmdirSync(join(root, folder)) ?? true);
  if (isRemoved) removeEmptyFolders(root, dirname(folder));
}

function hasLink(root: string, path: string): boolean {
  return path !== '.' && (statusOf(join(root, path))?.isSymbolicLink() === true || hasLink(root, dirname(path)));
}
