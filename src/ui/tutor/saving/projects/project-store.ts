/**
 * The one owner of the learner's files of a project. They exist in up to three places: on the simulated laptop, beside the progress, and in the
 * folder of `--files`. Each `sync` merges all three, so a second tutor or an outside editor loses nothing.
 */
import { filesIn } from '../../../../lessons/projects/files.ts';
import type { ProjectFiles } from '../../../../lessons/projects/project.ts';
import type { Files } from '../../../../platform/files.ts';
import { fileNameOf } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { FolderProblem, SharedFolder } from '../../../../platform/shared-folder.ts';
import { readOwnFile, setAside } from '../set-aside.ts';
import { areSameFiles, type Conflict, mergeFiles } from './merge-files.ts';
import { type ProjectRecord, parseProject, projectPath, projectVersion } from './project-file.ts';
import { writeFolder } from './project-folder.ts';

/** What the learner must be told. */
export type ProjectNotice =
  | ({ readonly kind: 'conflict' } & Conflict)
  | { readonly kind: 'damaged' | 'newer'; readonly keptAs: string }
  | { readonly kind: 'unread'; readonly problem: FolderProblem }
  | { readonly kind: 'unsaved'; readonly problem: SaveProblem };

const copyPath = (path: string) => `${path}.bak`;

/** For commands that only look. A damaged file is read from its copy. @returns undefined if nothing can be read */
export function readProject(disk: Files, directory: string, id: string): ProjectRecord | undefined {
  const path = projectPath(directory, id);
  const text = readOwnFile(disk, path);
  const parsed = text === undefined ? undefined : parseProject(text);
  const record = parsed === 'damaged' ? parseProject(disk.read(copyPath(path)) ?? '') : parsed;
  return typeof record === 'string' ? undefined : record;
}

export class ProjectStore {
  readonly #disk: Files;
  readonly #directory: string;
  readonly #id: string;
  readonly #folder: SharedFolder | undefined;
  #files: ProjectFiles = {};
  /** The files in the kept file when it was last read or written. */
  #kept: ProjectFiles = {};
  /** The files in the folder at that time. While this is undefined, the record of the folder in the kept file is used. */
  #inFolder: ProjectFiles | undefined;
  #isFolderUnread = false;
  #problem: SaveProblem | undefined;
  readonly #notices: ProjectNotice[] = [];

  /** @param directory  where the progress is kept */
  constructor(disk: Files, directory: string, id: string, folder?: SharedFolder) {
    this.#disk = disk;
    this.#directory = directory;
    this.#id = id;
    this.#folder = folder;
    this.sync();
  }

  /** As of the last `sync`. The same object until something changes. */
  get files(): ProjectFiles {
    return this.#files;
  }

  /** Set while changes are not written. The next `sync` tries again. */
  get problem(): SaveProblem | undefined {
    return this.#problem;
  }

  /**
   * Saves the learner's changes, and takes in those of another tutor and of the folder.
   * @param own  the files of the last `sync`, with the learner's changes since then
   * @returns the files that the laptop must hold from now on
   */
  sync(own: ProjectFiles = this.#files): ProjectFiles {
    const { whileLocked = (_, action) => action() } = this.#disk;
    whileLocked(projectPath(this.#directory, this.#id), () => this.#mergeAndWrite(own));
    return this.#files;
  }

  /** Adds the files of another machine. Where both have a file, ours keeps its name. */
  join(other: ProjectFiles): void {
    this.sync(this.#merge({}, this.sync(), other));
  }

  /** @returns the notices since the last call */
  takeNotices(): readonly ProjectNotice[] {
    return this.#notices.splice(0);
  }

  #mergeAndWrite(own: ProjectFiles): void {
    const record = readProject(this.#disk, this.#directory, this.#id);
    let files = this.#merge(this.#kept, own, record?.files ?? this.#kept);
    this.#kept = record?.files ?? this.#kept;
    let folder = record?.folder;
    let folderProblem: SaveProblem | undefined;
    const found = this.#readFolder();
    if (this.#folder && found) {
      const { path } = this.#folder;
      const known = this.#inFolder ?? (folder?.path === path ? folder.files : {});
      // An empty folder is a new one, and no order to remove all files.
      files = this.#merge(Object.keys(found).length === 0 ? {} : known, found, files);
      const written = writeFolder(this.#disk, this.#folder, found, files);
      [this.#inFolder, folder, folderProblem] = [written.files, { path, files: written.files }, written.problem];
    }
    if (!areSameFiles(files, this.#files)) this.#files = files;
    const problem = this.#write({ version: projectVersion, files, folder }) ?? folderProblem;
    if (problem && problem.path !== this.#problem?.path) this.#notices.push({ kind: 'unsaved', problem });
    this.#problem = problem;
  }

  #readFolder(): ProjectFiles | undefined {
    const found = this.#folder && filesIn(this.#folder);
    if (found === undefined) return undefined;
    if ('cause' in found && !this.#isFolderUnread) this.#notices.push({ kind: 'unread', problem: found });
    this.#isFolderUnread = 'cause' in found;
    return 'cause' in found ? undefined : found.files;
  }

  #merge(base: ProjectFiles, own: ProjectFiles, other: ProjectFiles): ProjectFiles {
    const { conflicts, files } = mergeFiles(base, own, other);
    this.#notices.push(...conflicts.map((conflict) => ({ kind: 'conflict' as const, ...conflict })));
    return files;
  }

  #write(record: ProjectRecord): SaveProblem | undefined {
    const [disk, path] = [this.#disk, projectPath(this.#directory, this.#id)];
    const [before, text] = [readOwnFile(disk, path), `${JSON.stringify(record, undefined, 2)}\n`];
    if (before === text || (before === undefined && Object.keys(record.files).length === 0)) return undefined;
    const kind = before === undefined ? undefined : parseProject(before);
    if (typeof kind === 'string') {
      const keptAs = setAside(disk, path, kind);
      if (keptAs === fileNameOf(path)) return { path, cause: 'forbidden', detail: '' };
      this.#notices.push({ kind, keptAs });
    }
    const problem = disk.save(path, text, true);
    if (problem) return problem;
    this.#kept = record.files;
    // If this fails, the earlier copy stays.
    disk.save(copyPath(path), text, true);
    return undefined;
  }
}
