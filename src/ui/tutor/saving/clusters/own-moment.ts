/**
 * The file of one cluster in the sandbox's folder. A tutor replaces only a text that it has read or written itself. In every other case it takes
 * a free name, so no cluster replaces another.
 */
import type { Files } from '../../../../platform/files.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { freeMomentPath, momentPath } from './sandbox-files.ts';

export interface KnownFile {
  readonly path: string;
  readonly text: string;
}

export class OwnMoment {
  readonly #files: Files;
  readonly #directory: string;
  readonly #name: string;
  #known: KnownFile | undefined;

  /** @param known  the file from which the cluster was opened, if saving may replace it */
  constructor(files: Files, directory: string, name: string, known?: KnownFile) {
    this.#files = files;
    this.#directory = directory;
    this.#name = name;
    this.#known = known;
  }

  /** Undefined until it is saved. */
  get path(): string | undefined {
    return this.#known?.path;
  }

  /** Whether another tutor has changed or deleted the file. */
  isReplaced(): boolean {
    return this.#known !== undefined && this.#files.read(this.#known.path) !== this.#known.text;
  }

  /** @param text  a session. @returns the problem if saving failed */
  save(text: string): SaveProblem | undefined {
    const files = this.#files;
    const save = () => {
      const path = (!this.isReplaced() && this.path) || freeMomentPath(files, this.#directory, this.#name);
      const problem = files.save(path, text, true);
      if (!problem) this.#known = { path, text };
      return problem;
    };
    return files.whileLocked ? files.whileLocked(this.path ?? momentPath(this.#directory, this.#name), save) : save();
  }
}
