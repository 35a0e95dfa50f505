/** The temporary folder in which a real editor works. What is saved there goes back into the simulation. */
import { lstatSync, readdirSync, readFileSync, type Stats } from 'node:fs';
import { join, posix } from 'node:path';
import { decodeCharacters, decodeText } from '../../../platform/decode-text.ts';
import type { SaveEdited } from '../../../platform/edit.ts';
import { MAX_FILE_BYTES, MAX_FOLDER_BYTES } from '../../../platform/shared-folder.ts';
import { attempt } from '../attempt.ts';

export interface EditedFile {
  /** On the simulated machine. */
  readonly path: string;
  readonly text: string;
  readonly save: SaveEdited;
}

/** The swap files, locks, backups and undo files of editors. */
const EDITORS_OWN = /^(\..*)?\.sw[a-px]$|~$|^#.*#$|^\.#|^\.netrwhist$/;
const MAX_PATHS = 100;

export class CopyFolder {
  /** The real path of the copy. */
  readonly file: string;
  /** Its text when it was last read. */
  saved: string;
  /** By real path: why a file is not in the simulation. */
  readonly problems = new Map<string, 'leftOut' | 'refused'>();
  readonly #folder: string;
  readonly #name: string;
  readonly #edited: EditedFile;
  /** By path: a stamp of the file when it was last seen, and when it was last read. */
  readonly #seen = new Map<string, string>();
  readonly #read = new Map<string, string>();
  /** By path: the text that the simulation has. */
  readonly #taken = new Map<string, string>();

  constructor(folder: string, edited: EditedFile) {
    this.#folder = folder;
    this.#edited = edited;
    this.#name = harmlessName(edited.path);
    this.#taken.set(this.#name, edited.text);
    this.file = join(folder, this.#name);
    this.saved = edited.text;
  }

  /** Takes the files that have not changed since the last call. The editor may still be writing the others. */
  takeSettled(): void {
    for (const [path, status] of this.#files()) {
      const stamp = `${status.ino} ${status.size} ${status.mtimeMs}`;
      if (this.#seen.get(path) === stamp && this.#read.get(path) !== stamp) {
        this.#read.set(path, stamp);
        this.#take(path, status);
      }
      this.#seen.set(path, stamp);
    }
  }

  takeAll(): void {
    this.problems.clear();
    for (const [path, status] of this.#files()) this.#take(path, status);
  }

  #take(path: string, status: Stats): void {
    const file = join(this.#folder, path);
    const isCopy = path === this.#name;
    const maxBytes = isCopy ? MAX_FOLDER_BYTES : MAX_FILE_BYTES;
    // An editor may change the encoding and the line endings; carriage returns that were there before stay.
    const decode = this.#edited.text.includes('\r') ? decodeCharacters : decodeText;
    const text = status.isFile() && status.size <= maxBytes ? attempt(() => decode(readFileSync(file))) : undefined;
    if (text === undefined || (!isCopy && text.includes('\0'))) {
      this.problems.set(file, 'leftOut');
      return;
    }
    if (isCopy) this.saved = text;
    if (text === this.#taken.get(path)) return;
    if (this.#edited.save(text, isCopy ? undefined : path) === undefined) this.#taken.set(path, text);
    else this.problems.set(file, 'refused');
  }

  /** Everything but folders, with the copy first. Links are not followed. */
  *#files(): Generator<readonly [path: string, status: Stats]> {
    const pathsIn = (folder: string) =>
      (attempt(() => readdirSync(join(this.#folder, folder))) ?? [])
        .filter((name) => !EDITORS_OWN.test(name))
        .map((name) => posix.join(folder, name));
    const paths = new Set([this.#name, ...pathsIn('')]);
    let count = 0;
    for (const path of paths) {
      if (++count > MAX_PATHS) {
        this.problems.set(this.#folder, 'leftOut');
        return;
      }
      const status = attempt(() => lstatSync(join(this.#folder, path)));
      if (status?.isDirectory()) for (const inner of pathsIn(path)) paths.add(inner);
      else if (status) yield [path, status];
    }
  }
}

/** An editor may run a `.exrc`, `_vimrc` or `.nvim.lua` in the folder where it starts, and its plugins may pass the name to a shell. */
function harmlessName(path: string): string {
  return (posix.basename(path) || 'object.yaml').replace(/[^\p{L}\p{N}.-]/gu, '_').replace(/^[._-]/, 'copy$&');
}
