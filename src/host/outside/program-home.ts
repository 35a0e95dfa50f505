/**
 * The home of the learner's program. Its entries link to those of the real home, so that installed packages and settings are found,
 * but each path to one of the user's kubeconfigs leads to the trial's.
 *
 * The home and its links outlast the program, because tools such as rbenv write its path into real files. What the program creates in it stays too.
 * Nothing here follows a link when it writes or removes, so the real home is never changed.
 */
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmdirSync,
  statSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { attempt } from '../nodejs/attempt.ts';
import { statusOf } from '../nodejs/file-status.ts';
import { type OwnKubeconfigs, realPathOf } from './own-kubeconfigs.ts';
import { removeTree } from './remove-tree.ts';
import { START_UP_FOLDER, startUpFiles } from './start-up-files.ts';
import { isWindows } from './user-environment.ts';

export const KUBECONFIG = join('.kube', 'config');
/** They describe a cluster that ends with its trial. */
const OF_ONE_START = [KUBECONFIG, START_UP_FOLDER, join('.kube', 'cache'), join('.kube', 'http-cache')];
/** Each run of `go` counts its use there, and no setting moves that folder. It changes no trial, so no verdict should name it. */
const GO_COUNTERS = ['.config', join('.config', 'go'), join('.config', 'go', 'telemetry')] as const;

/** A name in this class is a path below both homes; the empty name is the home itself. */
export class ProgramHome {
  readonly path: string;
  readonly #realHome: string;
  readonly #own: OwnKubeconfigs;
  /** The files that we have written, by their names. One that the program changes becomes its own. */
  readonly #written = new Map<string, Buffer>();

  constructor(path: string, realHome: string, own: OwnKubeconfigs) {
    this.path = path;
    this.#realHome = resolve(realHome);
    this.#own = own;
  }

  /** @param kubeconfig  the text of the trial's */
  fill(kubeconfig: string): void {
    this.#clear(true);
    this.#write(KUBECONFIG, Buffer.from(kubeconfig));
    for (const [name, text] of startUpFiles(this.#realHome, this.path)) this.#write(name, Buffer.from(text));
    this.#linkEntries('', []);
  }

  /** Call it after the program has ended. @returns the names of the files and folders that it has left, in this start or an earlier one */
  tidy(): string[] {
    // On Windows some tools delete what a junction leads to, so none may stay.
    return this.#clear(isWindows());
  }

  /** As `tidy`, but the links go too. */
  empty(): string[] {
    return this.#clear(true);
  }

  #clear(removesLinks: boolean): string[] {
    if (!this.#isFolder('')) return [];
    if (this.#isFolder('.kube')) for (const name of OF_ONE_START) removeTree(join(this.path, name));
    this.#removeGoCounters();
    return this.#clearFolder('', removesLinks);
  }

  #removeGoCounters(): void {
    // Through a link, they would be the user's own.
    if (!GO_COUNTERS.every((name) => this.#isFolder(name))) return;
    const [settings, go, counters] = GO_COUNTERS;
    removeTree(join(this.path, counters));
    for (const name of [go, settings]) attempt(() => rmdirSync(join(this.path, name)));
  }

  #clearFolder(folder: string, removesLinks: boolean): string[] {
    return namesIn(this.path, folder).flatMap((name) => {
      const path = join(this.path, name);
      if (this.#isOurLink(name)) {
        if (removesLinks) attempt(() => unlinkSync(path));
      } else if (this.#isAsWritten(name)) attempt(() => unlinkSync(path));
      else if (this.#isFolder(name) && this.#mirrorsFolder(name)) {
        const left = this.#clearFolder(name, removesLinks);
        // It fails unless the folder is empty.
        attempt(() => rmdirSync(path));
        return left;
      } else return [name];
      return [];
    });
  }

  /** @param above  the real paths of the folders above this one, because links can form a circle */
  #linkEntries(folder: string, above: readonly (string | undefined)[]): void {
    const walked = [...above, realPathOf(join(this.#realHome, folder))];
    const isInKubeFolder = walked.includes(this.#own.kubeFolder);
    for (const name of namesIn(this.#realHome, folder)) {
      const source = join(this.#realHome, name);
      const real = realPathOf(source);
      if (real === undefined || this.#written.has(name)) continue;
      // An entry that is locked or unreadable is no reason to stop a trial.
      attempt(() => {
        if (this.#own.files.has(real) && !isFolder(source)) this.#link(name, join(this.path, KUBECONFIG));
        else if (isFolder(source) && !walked.includes(real) && (this.#own.folders.has(real) || this.#isFolder(name))) {
          this.#makeFolder(name);
          this.#linkEntries(name, walked);
        } else if (!isInKubeFolder) this.#link(name, source);
      });
    }
  }

  /** On Windows an ordinary user can link only folders, as junctions. So kubeconfigs and files with settings, such as `_vimrc`, are copied. */
  #link(name: string, target: string): void {
    if (!isWindows() || isFolder(target)) symlinkSync(target, join(this.path, name), 'junction');
    else if (/^[._]/.test(name) || target.startsWith(this.path + sep)) this.#write(name, readFileSync(target));
  }

  /** A file that is there already stays: it is the program's, or ours from a start that was not tidied. */
  #write(name: string, bytes: Buffer): void {
    this.#makeFolder(dirname(name));
    this.#written.set(name, bytes);
    const path = join(this.path, name);
    if (!statusOf(path)) writeFileSync(path, bytes, { flag: 'wx', mode: 0o600 });
  }

  #makeFolder(name: string): void {
    if (name !== '.') this.#makeFolder(dirname(name));
    const path = join(this.path, name);
    if (statusOf(path)?.isSymbolicLink()) unlinkSync(path);
    mkdirSync(path, { recursive: true, mode: 0o700 });
  }

  /** Also if the user has removed the real folder since. */
  #mirrorsFolder(name: string): boolean {
    if (name === '.kube' || isFolder(join(this.#realHome, name))) return true;
    return namesIn(this.path, name).some((inner) => this.#isOurLink(inner));
  }

  #isOurLink(name: string): boolean {
    const target = attempt(() => resolve(readlinkSync(join(this.path, name))));
    return target === join(this.#realHome, name) || target === join(this.path, KUBECONFIG);
  }

  #isAsWritten(name: string): boolean {
    const [path, bytes] = [join(this.path, name), this.#written.get(name)];
    return bytes !== undefined && attempt(() => statusOf(path)?.isFile() && bytes.equals(readFileSync(path))) === true;
  }

  /** A link to a folder is none. */
  #isFolder(name: string): boolean {
    return statusOf(join(this.path, name))?.isDirectory() === true;
  }
}

function namesIn(home: string, folder: string): string[] {
  return (attempt(() => readdirSync(join(home, folder))) ?? []).sort().map((name) => join(folder, name));
}

function isFolder(path: string): boolean {
  return attempt(() => statSync(path).isDirectory()) === true;
}
