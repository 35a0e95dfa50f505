/** File access for lessons and UI. */

import type { Language } from '../sim/lib/language.ts';
import type { SaveProblem } from './save-problem.ts';
import type { PublicFileReader, ReadOnlyFolder } from './shared-folder.ts';
import type { Snapshots } from './snapshots.ts';

export interface Files {
  /** @returns the text, see `decodeText`; undefined if the file does not exist or cannot be read */
  read(path: string): string | undefined;
  /**
   * Saves a file atomically and creates missing folders.
   * @param isPrivate  a new file is readable only by its owner
   * @returns undefined on success
   */
  save(path: string, text: string, isPrivate?: boolean): SaveProblem | undefined;
  /** Runs an action that reads and then saves this file, while other programs wait with theirs. Undefined where no other program changes files. */
  readonly whileLocked?: <Result>(path: string, action: () => Result) => Result;
  /** Stores again what could not be stored. Only on a platform where `save` returns before the file is stored. @returns whether all files are stored */
  readonly flush?: () => Promise<boolean>;
  /** @returns true on success */
  rename(from: string, to: string): boolean;
  /** Deletes a file, or a folder with its contents. Errors are ignored. */
  remove(path: string): void;
  /** @returns undefined if nothing exists there. Does not follow links */
  stat(path: string): FileInfo | undefined;
  /** @returns sorted names; undefined if the folder does not exist */
  list(folder: string): readonly string[] | undefined;
  /** Calls `onChange` when something in the folder changes. Undefined on platforms where no other program changes files. */
  readonly watch?: (folder: string, onChange: () => void) => void;
  /** Undefined in a browser, which has no current folder. */
  readonly absolutePath?: (path: string) => string;
  /** Opens the folder whose files the commands of a demo use. Undefined in a browser, where the demo brings its files. */
  readonly openDemoFolder?: (path: string, demoFile: string) => Promise<ReadOnlyFolder>;
  readonly demoFlags?: DemoFlags;
  /** Opens the folder that has the images and the helper scripts of a demo. Undefined in a browser, where the demo brings them. */
  readonly openPublicFiles?: (folder: string) => PublicFileReader;
  /** @returns a file that the build ships with the program; undefined in the source tree */
  asset(name: string): string | undefined;
  readonly snapshots?: Snapshots;
  /** Folder `lessons-content` of the source tree; undefined in the package. */
  readonly lessonSources: string | undefined;
}

/** What the command line says about all demos that it names. */
export interface DemoFlags {
  /** A name, or the text of a cluster file. It overrides the front matter. */
  readonly cluster?: string | undefined;
  /** The folder that their commands read, instead of that of each file. */
  readonly folder?: string | undefined;
  /** Of the reason why one cannot be loaded. */
  readonly language?: Language | undefined;
}

export interface FileInfo {
  /** `other`: a link, a device, … */
  readonly kind: 'file' | 'folder' | 'other';
  readonly bytes: number;
  /** Epoch milliseconds. */
  readonly changedAtMs: number;
}
