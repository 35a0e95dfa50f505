/** The files of a project that may leave their place: for an export, for an empty folder, or for a later project. */
import { type FileRule, ownFiles } from '../../../../lessons/projects/own-files.ts';
import { joinPath } from '../../../../platform/path.ts';
import type { TutorPlatform } from '../../../../platform/platform.ts';
import type { FolderContent, FolderProblem } from '../../../../platform/shared-folder.ts';
import { isWithin } from '../../../../sim/lib/paths.ts';
import { buildsOn, joinWork } from './join-work.ts';
import {
  type Ancestors,
  type ProjectRecord,
  type ProjectWork,
  STARTER_MS,
  type StoredFile,
  UNKNOWN_MS,
} from './project-file.ts';

export type FolderAccess = Pick<TutorPlatform, 'files' | 'openFolder'>;

interface PortableWork extends ProjectWork {
  /** The paths that the learner may expect among the files, and that stay behind. */
  readonly leftOut: readonly string[];
  /** The paths among the files that 1.2.0 took from a folder which is gone. Git may have ignored them. */
  readonly unchecked: readonly string[];
  /** Why the remembered folder cannot be read. */
  readonly problem?: FolderProblem;
}

/** Reads the remembered folder, if there is one. The stored work that the folder has never had, such as an import, is joined with it. */
export async function workOf(record: ProjectRecord, rule: FileRule, access: FolderAccess): Promise<PortableWork> {
  const remembered = record.folder;
  const folder = remembered && (await access.openFolder?.(remembered.path));
  const content = folder?.read();
  const stored = storedWork(record, rule, content);
  if (!remembered || !content) return stored;
  if ('cause' in content) return { ...stored, problem: content };
  const own = ownFiles(rule, content.files);
  const timeOf = (path: string, text: string) => {
    const original = record.files.get(path);
    // A file is no newer for having been copied into the folder.
    if (original?.text === text && buildsOn(remembered.ancestors, path, original)) return original.changedAtMs;
    if (rule.starters?.includes(text)) return STARTER_MS;
    return Math.floor(access.files.stat(joinPath(remembered.path, path))?.changedAtMs ?? UNKNOWN_MS);
  };
  const inFolder = new Map(
    [...own]
      .filter(([, { isPrivate }]) => !isPrivate)
      .map(([path, { mode, text }]) => [path, { text, mode, changedAtMs: timeOf(path, text) }]),
  );
  const isWork = ([path, { changedAtMs }]: [string, StoredFile]) => {
    const isOldCopy = record.files.get(path)?.isPrivate && changedAtMs === UNKNOWN_MS;
    return changedAtMs !== STARTER_MS && !isOldCopy && !content.files.get(path)?.isPrivate;
  };
  const { ancestors, files, removed } = joinWork(
    { files: inFolder, ancestors: remembered.ancestors },
    { files: new Map([...stored.files].filter(isWork)), ancestors: stored.ancestors },
  );
  const unread = [...content.large, ...content.unreadable];
  const others = [...content.files.keys(), ...unread].filter((path) => !inFolder.has(path));
  const expected = [...own.keys(), ...stored.leftOut, ...unread.filter((path) => rule.names.includes(path))];
  const leftOut = [...new Set(expected)].filter((path) => !files.has(path) && !removed.includes(path));
  return {
    files,
    ancestors: without(ancestors, others),
    leftOut,
    unchecked: stored.unchecked.filter((path) => files.has(path)),
  };
}

/**
 * All that the learner has written without a folder. Of the files that 1.2.0 took from one, only the project's.
 * @param origin  what the remembered folder holds, which tells whether git ignores them
 */
export function storedWork(
  { ancestors, files }: ProjectRecord,
  rule: FileRule,
  origin: FolderContent | FolderProblem | undefined,
): PortableWork {
  const adopted = [...ownFiles(rule, files)].flatMap(([path, { isPrivate }]) => (isPrivate ? path : []));
  const known = origin && 'files' in origin && origin.files.size > 0 ? origin.files : undefined;
  // Without its folder, the record may be all that is left of the learner's work.
  const allowed = known ? adopted.filter((path) => known.get(path)?.isPrivate === false) : adopted;
  const portable = new Map(
    [...files]
      .filter(([path, { isPrivate }]) => !isPrivate || allowed.includes(path))
      .map(([path, { isPrivate: _, ...file }]) => [path, file]),
  );
  const leftOut = [...files.keys()].filter((path) => !portable.has(path));
  return { files: portable, ancestors: without(ancestors, leftOut), leftOut, unchecked: known ? [] : adopted };
}

/** With its ancestors, a file that stays behind would look removed. */
function without(ancestors: Ancestors, paths: readonly string[]): Ancestors {
  return new Map([...ancestors].filter(([name]) => !paths.some((path) => isWithin(name, path))));
}
