/**
 * The user's private files stay outside the world, so nothing that saves or shares a world can contain them. The laptop's disk shows them below its
 * own files, as a container shows those of its image: a file of the world hides one, and so does the mark of a removal.
 */
import type { SharedFile } from '../../../platform/shared-folder.ts';
import { deleteFile, entriesOf, putFile } from '../../../sim/kernel/files/disk-files.ts';
import type { Host, HostFile } from '../../../sim/kernel/state.ts';
import { baseName } from '../../../sim/lib/paths.ts';

interface PrivateFile extends HostFile {
  readonly mode: number;
}

/** All paths are absolute. */
export class PrivateFiles {
  /** Call it when a command gets the text of a file. */
  readonly noteRead: (path: string) => void;
  readonly #files = new Map<string, PrivateFile>();

  constructor(noteRead: (path: string) => void) {
    this.noteRead = noteRead;
  }

  paths(): Iterable<string> {
    return this.#files.keys();
  }

  /** Also true if the world hides the file. */
  has(path: string): boolean {
    return this.#files.has(path);
  }

  set(path: string, file: SharedFile | undefined): void {
    const stored = file && { content: file.text, mode: file.mode, modifiedMs: 0 };
    if (stored) putFile(this.#files, path, stored);
    else deleteFile(this.#files, path);
  }

  /** @returns undefined if the world hides it. A new mode does not */
  fileAt({ files, nodes }: Host, path: string): PrivateFile | undefined {
    const node = nodes.get(path);
    const isHidden = files.has(path) || (node !== undefined && (node.kind !== 'file' || node.target !== ''));
    return isHidden ? undefined : this.#files.get(path);
  }

  isDirectory(laptop: Host, directory: string): boolean {
    for (const path of entriesOf(this.#files, directory)) if (this.#exists(laptop, path)) return true;
    return false;
  }

  namesIn(laptop: Host, directory: string): string[] {
    return [...entriesOf(this.#files, directory)].filter((path) => this.#exists(laptop, path)).map(baseName);
  }

  #exists(laptop: Host, path: string): boolean {
    return this.fileAt(laptop, path) !== undefined || this.isDirectory(laptop, path);
  }
}
