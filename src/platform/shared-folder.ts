/** The user's folder that `--files` names, or in which a demo lies. */
import type { Language } from '../sim/lib/language.ts';
import type { SaveProblem } from './save-problem.ts';

export const MAX_ENTRIES = 5_000;
export const MAX_FOLDER_BYTES = 16 * 2 ** 20;
export const MAX_FILE_BYTES = 2 ** 20;
/** Courses have many pictures, and every saved session would hold them. */
export const MAX_BINARY_BYTES = 32 * 2 ** 10;

/** A file that the learner removes in a project is moved here, because `rm -r` on the simulated laptop must not destroy anything real. */
export const REMOVED_FOLDER = '.k8s-descompuesto-removed';

export interface SharedFile {
  /** It keeps the file's bytes, with its line ends and its byte order mark. */
  readonly text: string;
  /** Its permissions, such as 0o644. */
  readonly mode: number;
  /** It is hidden, git ignores it, or only its owner may read it. It may hold a secret, so it stays out of everything that is shared. */
  readonly isPrivate?: boolean | undefined;
  /** It is private because it holds a speaker's notes. */
  readonly hasNotes?: boolean | undefined;
  /** It is a symbolic link on the real disk. The laptop shows it as a file. */
  readonly isLink?: boolean | undefined;
}

/** By their paths below the folder, which are also their paths below the laptop's home. */
export type SharedFiles = ReadonlyMap<string, SharedFile>;

export interface FolderProblem {
  readonly cause: 'missing' | 'notFolder' | 'unreadable' | 'tooLarge';
  readonly path: string;
}

export interface FolderContent {
  /** Each is the same object while it is unchanged. */
  readonly files: SharedFiles;
  /** The paths of the files that are left out for their size. */
  readonly large: readonly string[];
  /** The paths of the files and folders that cannot be read now. */
  readonly unreadable: readonly string[];
}

/** Why a file is never written. */
export type FolderRefusal =
  /** Windows would misread its name. */
  | 'name'
  | 'link'
  | 'leftOut'
  /** Something is there that was not read. */
  | 'notRead'
  /** It would replace a file, and could not be read back for `undo`. */
  | 'large';

export interface ReadOnlyFolder {
  read(): FolderContent | FolderProblem;
  /** Gets commands before they run. A folder that is too large to be read as a whole has the files that they name. */
  expect?(commands: string): void;
  /** @returns what those commands name, but the laptop never gets */
  refused?(): readonly RefusedPath[];
}

export interface RefusedPath {
  readonly path: string;
  /** `leftOut`: it is in a folder such as `.git`. */
  readonly cause: 'link' | 'outside' | 'large' | 'leftOut';
}

/** Reads a file that other people may get, by its path from a folder. @returns its plain path and its bytes, or why they do not get it */
export type PublicFileReader = (
  path: string,
) => { readonly path: string; readonly base64: string } | RefusedPath['cause'] | 'private' | 'missing';

export interface SharedFolder extends ReadOnlyFolder {
  /** Absolute. */
  readonly path: string;
  /** @param path  absolute, or relative to this folder */
  open(path: string): SharedFolder;
  create(): SaveProblem | undefined;
  /** @param found  the file that was just read at this path. No other file is replaced */
  write(path: string, file: SharedFile, found: SharedFile | undefined): SaveProblem | FolderRefusal | undefined;
  /** Puts a file that was just read into `REMOVED_FOLDER`. @returns its path there */
  setAside(path: string, how: 'move' | 'copy'): string | SaveProblem;
}

export function isHidden(path: string): boolean {
  return /(^|\/)\./.test(path);
}

/** The simulated kubectl, ssh and helm keep their own files here. They are never exchanged with real ones. */
export function isLaptopsOwn(path: string): boolean {
  return /^\.(kube|ssh|(cache|config|local\/share)\/helm)(\/|$)/i.test(path);
}

/** For a text whose mode is unknown, such as a starter or a file on Windows. */
export function fileOfText(text: string): SharedFile {
  return { text, mode: text.startsWith('#!') ? 0o755 : 0o644 };
}

const english = {
  missing: (path: string) => `${path} does not exist; --files takes the folder with your files.`,
  notFolder: (path: string) => `${path} is not a folder; --files takes the folder with your files.`,
  unreadable: (path: string) => `${path} cannot be read; check its permissions.`,
  tooLarge: (path: string) =>
    `${path} holds more than ${MAX_ENTRIES} files or ${MAX_FOLDER_BYTES / 2 ** 20} MiB; give --files a smaller folder.`,
};

const spanish: typeof english = {
  missing: (path) => `${path} no existe; --files recibe la carpeta con tus archivos.`,
  notFolder: (path) => `${path} no es una carpeta; --files recibe la carpeta con tus archivos.`,
  unreadable: (path) => `No se puede leer ${path}; revisa sus permisos.`,
  tooLarge: (path) =>
    `${path} tiene más de ${MAX_ENTRIES} archivos o de ${MAX_FOLDER_BYTES / 2 ** 20} MiB; dale a --files una carpeta más pequeña.`,
};

export function describeFolderProblem({ cause, path }: FolderProblem, language: Language): string {
  return { en: english, es: spanish }[language][cause](path);
}
