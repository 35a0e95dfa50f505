/** Reads the folder of `--files` again and again, for the sandbox and for projects, and reports once what it cannot read. */

import {
  describeFolderProblem,
  type FolderProblem,
  MAX_BINARY_BYTES,
  MAX_FILE_BYTES,
  type ReadOnlyFolder,
  type SharedFiles,
} from '../../../platform/shared-folder.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { isWithin } from '../../../sim/lib/paths.ts';
import { nameList } from '../text/name-list.ts';

export type FolderNotice =
  | { readonly kind: 'unread'; readonly problem: FolderProblem }
  | { readonly kind: 'large' | 'unreadable'; readonly paths: readonly string[] };

const MAX_NAMED = 3;
const LARGE = {
  en: (names: string) =>
    `--files leaves out files over ${MAX_FILE_BYTES / 2 ** 20} MiB and binary ones over ${MAX_BINARY_BYTES / 2 ** 10} KiB: ${names}.`,
  es: (names: string) =>
    `--files omite los archivos de más de ${MAX_FILE_BYTES / 2 ** 20} MiB y los binarios de más de ${MAX_BINARY_BYTES / 2 ** 10} KiB: ${names}.`,
};

export function describeFolderNotice(notice: FolderNotice, language: Language): string {
  if (notice.kind === 'unread') return describeFolderProblem(notice.problem, language);
  const path = nameList(notice.paths, language, MAX_NAMED);
  return notice.kind === 'large'
    ? LARGE[language](path)
    : describeFolderProblem({ cause: 'unreadable', path }, language);
}

export class FolderReader {
  /** Set while the whole folder cannot be read. */
  problem: FolderProblem | undefined;
  readonly #folder: ReadOnlyFolder;
  readonly #notify: (notice: FolderNotice) => void;
  #files: SharedFiles = new Map();
  #reported: ReadonlySet<string> = new Set();

  constructor(folder: ReadOnlyFolder, notify: (notice: FolderNotice) => void) {
    this.#folder = folder;
    this.#notify = notify;
  }

  /** A file that cannot be read now keeps its last text. */
  read(): SharedFiles {
    const content = this.#folder.read();
    if ('cause' in content) {
      if (content.cause !== this.problem?.cause) this.#notify({ kind: 'unread', problem: content });
      this.problem = content;
      return this.#files;
    }
    for (const kind of ['unreadable', 'large'] as const) {
      const paths = content[kind].filter((path) => !this.#reported.has(path));
      if (paths.length > 0) this.#notify({ kind, paths });
    }
    const earlier = [...this.#files].filter(([name]) => content.unreadable.some((path) => isWithin(name, path)));
    this.problem = undefined;
    this.#reported = new Set([...content.unreadable, ...content.large]);
    this.#files = new Map([...earlier, ...content.files]);
    return this.#files;
  }
}
