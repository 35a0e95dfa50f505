/** Puts the user's files into the laptop's home, for the sandbox and for projects. Ordinary files enter the world as logged inputs; private ones stay outside. */
import { isLaptopsOwn, type SharedFile, type SharedFiles } from '../../../platform/shared-folder.ts';
import type { Input, World } from '../../../sim/cluster/world.ts';
import { contentPath } from '../../../sim/kernel/files/hard-links.ts';
import { hostOf } from '../../../sim/kernel/hosts.ts';
import type { Host } from '../../../sim/kernel/state.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { BlockFiles } from './block-files.ts';
import { PrivateFiles } from './private-files.ts';
import { addToList, HOME, injectCopy, isFolderCopy, isListed, markAsUnread } from './real-files.ts';
import { usualMode } from './usual-mode.ts';

const host = 'laptop';

interface Copy {
  /** Undefined if it was removed. */
  readonly file: SharedFile | undefined;
  /** The number of the world's inputs after the copy. */
  readonly inputs: number;
}

export interface HomeContent {
  readonly files: SharedFiles;
  /** The paths of links, pipes, and large files of which only the size is simulated. */
  readonly special: readonly string[];
}

export class LaptopHome {
  readonly privateFiles = new PrivateFiles((path) => this.noteUsed(path.slice(HOME.length)));
  readonly blocks: BlockFiles;
  /** The copied files that a command has read or moved while they had their real text. */
  readonly read = new Set<string>();
  /** Set by the source of the files. `rewind` calls it before and after going back, because the rest of its line may use them. */
  sync: () => void = () => {};
  /** Gets the text of each file that is copied, and of each private file that is used. */
  onText: (text: string) => void = () => {};
  /** Gets the laptop's text of a file, before the folder's replaces it or the file is removed. */
  onReplace: (name: string, text: string) => void = () => {};
  /** Whether it shows a folder: that of `--files`, of a project or of a demo. */
  hasFolder = false;
  readonly #gateway: Gateway;
  readonly #copies = new Map<string, Copy>();
  /** The paths that commands have written since the last copy. */
  readonly #written = new Set<string>();
  /** The private files that commands have used. A rewind shortens the world's list of them, but a variable of the shell may still hold a secret. */
  readonly used = new Set<string>();
  /** A rewind replaces it. */
  #kernel: World['kernel'];

  constructor(gateway: Gateway) {
    this.#gateway = gateway;
    this.#kernel = gateway.world.kernel;
    this.blocks = new BlockFiles(gateway, this);
  }

  isFromFolder(name: string): boolean {
    return this.#copies.get(name)?.file !== undefined;
  }

  /** Copies the files that have changed since the last call. So an edit on the laptop stays in its place until its file changes. */
  copyChanged(files: SharedFiles): void {
    const { world } = this.#gateway;
    const isLost = ({ inputs }: Copy) => {
      if (world.kernel === this.#kernel || inputs <= (world.forgotten?.count ?? 0)) return false;
      const [last] = inputs > world.inputCount ? [] : world.inputsSince(inputs - 1, inputs);
      return last === undefined || !isFolderCopy(last);
    };
    this.#copy(files, (name) => {
      const copy = this.#copies.get(name);
      return copy === undefined || copy.file !== files.get(name) || isLost(copy);
    });
  }

  /** An earlier shell may have copied these files into the world. What commands have done to them since then stays. */
  takeOverCopies(files: SharedFiles): void {
    const { inputCount, inputs } = this.#gateway.world;
    for (const [index, logged] of inputs.entries()) {
      const { input } = logged;
      if (input.type !== 'write-file' || !isFolderCopy(logged)) continue;
      const name = input.path.slice(HOME.length);
      const file = files.get(name);
      const isSame = file?.text === input.content && !file.isPrivate;
      const copy = { file: isSame ? file : undefined, inputs: inputCount - inputs.length + index + 1 };
      this.#copies.set(name, copy);
    }
  }

  /** Call it when a command gets the text of a file on the laptop. @param path  absolute */
  noteRead(path: string): void {
    const name = path.slice(HOME.length);
    const file = path.startsWith(HOME) ? this.#copies.get(name)?.file : undefined;
    if (file && !file.isPrivate && this.#fileAt(path)?.text === file.text) this.read.add(name);
  }

  /** Call it when a command has replaced the text of a file on the laptop. @param path  absolute */
  noteWritten(path: string): void {
    if (this.hasFolder) this.#written.add(path);
  }

  /** Also replaces the edits on the laptop. @param line  the user's command that has changed the files, if one has */
  copyAll(files: SharedFiles, line?: string): void {
    this.#copy(files, () => true, line);
  }

  /** Call it when the text of a private file may have got into the world. */
  noteUsed(name: string): void {
    if (this.used.has(name)) return;
    this.used.add(name);
    this.onText(this.#copies.get(name)?.file?.text ?? '');
    addToList(this.#gateway, 'used', [name]);
  }

  /** @returns what the home holds now, without the laptop's own files */
  content(): HomeContent {
    const laptop = this.#laptop;
    const files = new Map<string, SharedFile>();
    const special: string[] = [];
    for (const path of new Set([...laptop.files.keys(), ...laptop.nodes.keys(), ...this.privateFiles.paths()])) {
      const name = path.slice(HOME.length);
      if (!path.startsWith(HOME) || isLaptopsOwn(name)) continue;
      const kind = laptop.nodes.get(path)?.kind;
      const file = this.#fileAt(path);
      if (kind === 'link' || kind === 'fifo' || laptop.files.get(path)?.size !== undefined) special.push(name);
      else if (file) files.set(name, file);
    }
    return { files, special };
  }

  get #laptop(): Host {
    return hostOf(this.#gateway.world.kernel.state, host);
  }

  #fileAt(given: string): SharedFile | undefined {
    const laptop = this.#laptop;
    const path = contentPath(laptop, given);
    const outside = this.privateFiles.fileAt(laptop, path);
    const file = outside ?? laptop.files.get(path);
    const node = laptop.nodes.get(path);
    const mode = node?.kind === 'file' ? node.mode & 0o777 : (outside?.mode ?? usualMode(path));
    return file && { text: file.content, mode };
  }

  #copy(files: SharedFiles, isDue: (name: string) => boolean, line?: string): void {
    this.hasFolder = true;
    const { world } = this.#gateway;
    const removed = [...this.#copies.keys()].filter((name) => !files.has(name));
    const due = [...removed, ...files.keys()].filter(isDue);
    const copied = due.filter((name) => files.has(name) && !files.get(name)?.isPrivate);
    const changed = new Set(copied.filter((name) => this.#fileAt(HOME + name)?.text !== files.get(name)?.text));
    // A project saves a new file of a command in its folder, and gets it back from there.
    const own = copied.filter(
      (name) => !changed.has(name) && this.#written.has(HOME + name) && !isListed(world, 'copied', name),
    );
    this.#written.clear();
    for (const name of due.filter((each) => changed.has(each) || !files.has(each))) {
      const old = this.#laptop.files.get(HOME + name);
      if (old) this.onReplace(name, old.content);
    }
    addToList(this.#gateway, 'copied', copied);
    addToList(this.#gateway, 'read', own);
    markAsUnread(this.#gateway, [...changed]);
    addToList(this.#gateway, 'used', [...this.used]);
    for (const name of due) {
      const file = files.get(name);
      this.#put(name, file, (input) => injectCopy(this.#gateway, input, line));
      this.#copies.set(name, { file, inputs: world.inputCount });
    }
    this.#kernel = world.kernel;
  }

  #put(name: string, file: SharedFile | undefined, inject: (input: Input) => void): void {
    const path = HOME + name;
    const { files, nodes } = this.#laptop;
    const kind = nodes.get(path)?.kind;
    this.privateFiles.set(path, file?.isPrivate ? file : undefined);
    if (file === undefined) {
      if (files.has(path) || kind === 'file') inject({ type: 'remove-file', host, path });
    } else if (file.isPrivate) {
      // A command has written it, or git did not ignore it before. Its text stays in the world's history.
      if (files.has(path)) this.noteUsed(name);
      if (this.used.has(name)) this.onText(file.text);
      if (files.has(path) || kind !== undefined) inject({ type: 'remove-file', host, path });
    } else {
      const { mode, text } = file;
      if (kind !== undefined && kind !== 'file') inject({ type: 'remove-file', host, path });
      if (this.#fileAt(path)?.text !== text) {
        // Real files are never hard links of each other, so the other names must keep their text.
        if (nodes.has(path)) inject({ type: 'remove-file', host, path });
        inject({ type: 'write-file', host, path, content: text });
      }
      if (this.#fileAt(path)?.mode !== mode)
        inject({ type: 'set-file-status', host, path, kind: 'file', mode, uid: 0, gid: 0 });
      this.onText(text);
    }
  }
}
