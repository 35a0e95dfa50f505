/** The interface through which a command reads and writes a machine's files. `machine/files.ts` implements it. */

export interface FileStatus {
  readonly isFile: boolean;
  readonly isDirectory: boolean;
  readonly mode: number;
}

export interface MachineFiles {
  exists(path: string): Promise<boolean>;
  stat(path: string): Promise<FileStatus>;
  readdir(path: string): Promise<readonly string[]>;
  readFile(path: string): Promise<string>;
  readFileBuffer(path: string): Promise<Uint8Array>;
  writeFile(path: string, content: string | Uint8Array): Promise<void>;
  /** For a key of an editor, which cannot wait. Creates missing directories. @returns why the file was not written */
  writeNow(path: string, text: string): string | undefined;
  /** @returns undefined unless it is a regular file */
  readNow(path: string): string | undefined;
  mkdir(path: string, options?: { readonly recursive: boolean }): Promise<void>;
  rm(path: string, options?: { readonly force: boolean }): Promise<void>;
  chmod(path: string, mode: number): Promise<void>;
}
