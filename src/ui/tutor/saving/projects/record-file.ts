/** Reads and writes `projects/ID.json`, which several tutors may share. */
import type { Files } from '../../../../platform/files.ts';
import { fileNameOf, joinPath } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { readOwnFile, setAside } from '../set-aside.ts';
import { emptyRecord, type ProjectRecord, projectFrom, projectToJson } from './project-file.ts';
import type { Notify } from './project-notices.ts';

/** @param directory  where the progress is kept */
export function recordedProjects(disk: Files, directory: string): string[] {
  return (disk.list(joinPath(directory, 'projects')) ?? []).flatMap((name) => /^(.*)\.json$/.exec(name)?.[1] ?? []);
}

export class RecordFile {
  readonly #disk: Files;
  readonly #path: string;
  readonly #notify: Notify;
  #text: string | undefined;
  #record = emptyRecord;
  #fault: 'damaged' | 'newer' | undefined;

  constructor(disk: Files, directory: string, id: string, notify: Notify = () => {}) {
    this.#disk = disk;
    this.#path = joinPath(directory, 'projects', `${id}.json`);
    this.#notify = notify;
  }

  /** Changes nothing on the disk. A damaged file is read from its backup, and one that has vanished keeps its last content. */
  read(): ProjectRecord {
    const text = readOwnFile(this.#disk, this.#path);
    if (text === this.#text) return this.#record;
    const parsed = text === undefined ? this.#record : this.#parse(text);
    const record = parsed === 'damaged' ? this.#parse(this.#disk.read(`${this.#path}.bak`) ?? '') : parsed;
    this.#text = text;
    this.#fault = typeof parsed === 'string' ? parsed : undefined;
    if (typeof record !== 'string') this.#record = record;
    return this.#record;
  }

  /** Other programs wait meanwhile. A file that cannot be opened is set aside first. */
  update(recipe: (record: ProjectRecord) => ProjectRecord): SaveProblem | undefined {
    const { whileLocked = (_, action) => action() } = this.#disk;
    return whileLocked(this.#path, () => {
      const before = this.read();
      const record = recipe(before);
      return record === before && this.#fault === undefined ? undefined : this.#write(record);
    });
  }

  #write(record: ProjectRecord): SaveProblem | undefined {
    const path = this.#path;
    if (this.#fault) {
      const keptAs = setAside(this.#disk, path, this.#fault);
      if (keptAs === fileNameOf(path)) return { path, cause: 'forbidden', detail: '' };
      this.#notify({ kind: this.#fault, keptAs });
    }
    const text = `${JSON.stringify(projectToJson(record), undefined, 2)}\n`;
    const problem = this.#disk.save(path, text, true);
    // If this fails, the earlier backup stays.
    if (!problem) this.#disk.save(`${path}.bak`, text, true);
    return problem;
  }

  #parse(text: string): ProjectRecord | 'damaged' | 'newer' {
    try {
      return projectFrom(JSON.parse(text), this.#disk.stat(this.#path)?.changedAtMs);
    } catch {
      return 'damaged';
    }
  }
}
