/** The folder of `--files` on the real disk. */
import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import type { FolderContent, FolderProblem, SharedFolder } from '../../../platform/shared-folder.ts';
import { createFolder } from '../save-file.ts';
import { isSystemError } from '../system-error.ts';
import { contentOf, type FolderMemory } from './read-folder.ts';
import { setAside, writeInto } from './write-folder.ts';

const CAUSES: Readonly<Record<string, FolderProblem['cause']>> = { ENOENT: 'missing', ENOTDIR: 'notFolder' };

export function openSharedFolder(given: string): SharedFolder {
  const root = resolve(given);
  const memory: FolderMemory = { readings: new Map(), gitSettings: new Map() };
  return {
    path: root,
    read: () => contentOrProblem(given, () => contentOf(realpathSync(root), memory)),
    open: (path) => openSharedFolder(resolve(root, path)),
    create: () => createFolder(root),
    write: (path, file, found) => writeInto(root, path, file, found),
    setAside: (path, how) => setAside(root, path, how),
  };
}

/** @param read  gives undefined if the folder is too large */
export function contentOrProblem(path: string, read: () => FolderContent | undefined): FolderContent | FolderProblem {
  try {
    return read() ?? { cause: 'tooLarge', path };
  } catch (error) {
    if (!isSystemError(error)) throw error;
    return { cause: CAUSES[error.code] ?? 'unreadable', path };
  }
}
