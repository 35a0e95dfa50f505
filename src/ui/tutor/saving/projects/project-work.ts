/** The files of a project that may leave their place: for an export, for an empty folder, or for a later project. */
import { type FileRule, ownFiles } from '../../../../lessons/projects/own-files.ts';
import { joinPath } from '../../../../platform/path.ts';
import type { TutorPlatform } from '../../../../platform/platform.ts';
import type { FolderProblem, SharedFolder } from '../../../../platform/shared-folder.ts';
import { isWithin } from '../../../../sim/lib/paths.ts';
import { joinWork } from './join-work.ts';
import { type Ancestors, type ProjectRecord, type ProjectWork, STARTER_MS, UNKNOWN_MS } from './project-file.ts';

export type FolderAccess = Pick<TutorPlatform, 'files' | 'openFolder'>;

export interface PortableWork extends ProjectWork {
  /** The paths that the learner may expect among the files, and that stay behind. */
  readonly leftOut: readonly string[];
  /** Why the remembered folder cannot be read. */
  readonly problem?: FolderProblem;
}

/** Reads the remembered folder, if there is one. What the learner has done without it since then is added. */
export async function workOf(record: ProjectRecord, rule: FileRule, access: FolderAccess): Promise<PortableWork> {
  const remembered = record.folder;
  const folder = remembered && (await access.openFolder?.(remembered.path));
  const stored = storedWork(record, rule, folder);
  if (!remembered || !folder) return stored;
  const content = folder.read();
  if ('cause' in content) return { ...stored, problem: content };
  const own = ownFiles(rule, content.files);
  const timeOf = (path: string, text: string) => {
    const original = record.files.get(path);
    // A file is no newer for having been copied into the folder.
    if (original?.text === text && remembered.ancestors.has(path)) return original.changedAtMs;
    return Math.floor(access.files.stat(joinPath(folder.path, path))?.changedAtMs ?? UNKNOWN_MS);
  };
  const inFolder = new Map(
    [...own]
      .filter(([, { isPrivate }]) => !isPrivate)
      .map(([path, { mode, text }]) => [path, { text, mode, changedAtMs: timeOf(path, text) }]),
  );
  const later = new Map([...stored.files].filter(([, { changedAtMs }]) => changedAtMs > remembered.openedAtMs));
  const { files } = joinWork({ files: inFolder, ancestors: new Map() }, { files: later, ancestors: new Map() });
  const unread = [...content.large, ...content.unreadable];
  const others = [...content.files.keys(), ...unread].filter((path) => !inFolder.has(path));
  const neverCopied = [...stored.files].flatMap(([path, { changedAtMs }]) =>
    changedAtMs === STARTER_MS || remembered.ancestors.has(path) ? [] : path,
  );
  const expected = [...own.keys(), ...neverCopied, ...unread.filter((path) => rule.names.includes(path))];
  const leftOut = [...new Set(expected)].filter((path) => !files.has(path));
  return { files, ancestors: without(remembered.ancestors, others), leftOut };
}

/**
 * All that the learner has written without a folder. Of the files that 1.2.0 took from one, only the project's.
 * @param origin  the remembered folder, which tells whether git ignores them
 */
export function storedWork(
  { ancestors, files }: ProjectRecord,
  rule: FileRule,
  origin: SharedFolder | undefined,
): PortableWork {
  const own = ownFiles(rule, files);
  const content = origin?.read();
  const isIgnored = (path: string) => content && !('cause' in content) && content.files.get(path)?.isPrivate;
  const portable = new Map(
    [...files]
      .filter(([path, { isPrivate }]) => !isPrivate || (own.has(path) && !isIgnored(path)))
      .map(([path, { isPrivate: _, ...file }]) => [path, file]),
  );
  const leftOut = [...files.keys()].filter((path) => !portable.has(path));
  return { files: portable, ancestors: without(ancestors, leftOut), leftOut };
}

/** With its ancestors, a file that stays behind would look removed. */
function without(ancestors: Ancestors, paths: readonly string[]): Ancestors {
  return new Map([...ancestors].filter(([name]) => !paths.some((path) => isWithin(name, path))));
}
