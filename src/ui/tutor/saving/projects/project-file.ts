/** The format of `projects/ID.json`, which holds what this computer knows of one project. An exported progress has the same records, without `folder` and `unsaved`. */

import type { ProjectFiles } from '../../../../lessons/format/lesson/project.ts';
import { textsOf } from '../../../../lessons/projects/files.ts';
import { fileOfText, isHidden, type SharedFile } from '../../../../platform/shared-folder.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';
import type { FileChange } from './changes.ts';

const projectVersion = 1;

/** The time of a starter that the learner has not changed. All work is newer. */
export const STARTER_MS = 0;
/** 1.2.0 recorded no times. */
export const UNKNOWN_MS = 1;

/** It is private if 1.2.0 may have taken it from a real folder. */
export interface StoredFile extends SharedFile {
  readonly changedAtMs: number;
}

/** By path, the ids of earlier versions on which the present files build. A computer that still has such a version is behind. */
export type Ancestors = ReadonlyMap<string, readonly string[]>;

export interface ProjectWork {
  readonly files: ReadonlyMap<string, StoredFile>;
  readonly ancestors: Ancestors;
}

export interface RememberedFolder {
  /** Where the project's files are. */
  readonly path: string;
  /** The folder of `--files`: the same, or the one above it. */
  readonly given: string;
  /** The learner knows about the stored files up to this time that the folder lacks. */
  readonly toldUntilMs: number;
  /** Those of the project's `FileRule`, because an export may not know the project's pack. */
  readonly names: readonly string[];
  /** The stored files with which the folder began. */
  readonly ancestors: Ancestors;
}

export interface UnsavedChange extends FileChange {
  readonly folder: string;
}

/** Its files are those that the learner has made without a folder. */
export interface ProjectRecord extends ProjectWork {
  readonly folder?: RememberedFolder | undefined;
  /** Edits that a folder could not take, for example because its disk was full. The next tutor in that folder writes them. */
  readonly unsaved?: readonly UnsavedChange[] | undefined;
}

export const emptyRecord: ProjectRecord = { files: new Map(), ancestors: new Map() };

export const isProjectId = (id: string): boolean => /^[a-z][a-z0-9-]*$/.test(id);

export function projectToJson({ ancestors, files, folder, unsaved = [] }: ProjectRecord): object {
  return {
    version: projectVersion,
    files: textsOf(files),
    details: Object.fromEntries([...files].map(([path, { text: _, ...details }]) => [path, details])),
    ...(ancestors.size > 0 && { ancestors: Object.fromEntries(ancestors) }),
    ...(folder && { folder: { ...folder, ancestors: Object.fromEntries(folder.ancestors) } }),
    ...(unsaved.length > 0 && { unsaved }),
  };
}

/** @param savedAtMs  the time of the file that holds the record */
export function projectFrom(value: unknown, savedAtMs = UNKNOWN_MS): ProjectRecord | 'damaged' | 'newer' {
  if (!isRecord(value) || typeof value['version'] !== 'number') return 'damaged';
  if (value['version'] > projectVersion) return 'newer';
  const { ancestors, details, files, folder, unsaved } = value;
  if (!areFiles(files)) return 'damaged';
  const { files: adopted } = fieldsOf(folder);
  const fileOf = (path: string, text: string): StoredFile => {
    // 1.2.0 stored a copy of the whole folder. A text that differs from it has not reached the folder.
    if (!areFiles(adopted)) return storedFileFrom(text, fieldsOf(details)[path]);
    const changedAtMs = adopted[path] === text ? UNKNOWN_MS : savedAtMs;
    return storedFileFrom(text, { changedAtMs, isPrivate: Object.hasOwn(adopted, path) });
  };
  return {
    files: new Map(Object.entries(files).map(([path, text]) => [path, fileOf(path, text)])),
    ancestors: ancestorsFrom(ancestors),
    folder: folderFrom(folder),
    unsaved: Array.isArray(unsaved) ? unsaved.filter(isUnsavedChange) : [],
  };
}

function storedFileFrom(text: string, details: unknown): StoredFile {
  const { changedAtMs, isPrivate, mode } = fieldsOf(details);
  return {
    text,
    mode: typeof mode === 'number' ? mode & 0o777 : fileOfText(text).mode,
    changedAtMs: typeof changedAtMs === 'number' ? changedAtMs : UNKNOWN_MS,
    ...(isPrivate === true && { isPrivate }),
  };
}

function folderFrom(value: unknown): RememberedFolder | undefined {
  const { ancestors, given, names, toldUntilMs, path } = fieldsOf(value);
  if (typeof path !== 'string') return undefined;
  return {
    path,
    given: typeof given === 'string' ? given : path,
    toldUntilMs: typeof toldUntilMs === 'number' ? toldUntilMs : UNKNOWN_MS,
    names: textsIn(names),
    ancestors: ancestorsFrom(ancestors),
  };
}

function ancestorsFrom(value: unknown): Ancestors {
  return new Map(Object.entries(fieldsOf(value)).map(([path, ids]) => [path, textsIn(ids)]));
}

function isUnsavedChange(value: unknown): value is UnsavedChange {
  const { after, before, folder, path } = fieldsOf(value);
  const isFile = (file: unknown) =>
    typeof fieldsOf(file)['text'] === 'string' && typeof fieldsOf(file)['mode'] === 'number';
  const hasFiles = [before, after].every((file) => file === undefined || isFile(file));
  return typeof folder === 'string' && typeof path === 'string' && !path.split('/').includes('..') && hasFiles;
}

/** No path leads out of the project, or into a hidden folder. */
function areFiles(value: unknown): value is ProjectFiles {
  const isInside = (path: string) => !isHidden(path) && !path.split('/').includes('');
  return isRecord(value) && Object.entries(value).every(([path, text]) => typeof text === 'string' && isInside(path));
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return isRecord(value) ? value : {};
}

function textsIn(value: unknown): string[] {
  return Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];
}
