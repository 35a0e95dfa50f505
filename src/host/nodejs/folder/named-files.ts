/**
 * Finds the files and folders that commands name, without listing the folder around them. It runs nothing: each word that is a path counts,
 * seen from the top or from a folder that another word has named. It also follows the words of scripts, kustomizations and charts.
 */
import { existsSync, lstatSync, readdirSync, type Stats } from 'node:fs';
import { join, posix } from 'node:path';
import { isLaptopsOwn, MAX_FILE_BYTES, type RefusedPath } from '../../../platform/shared-folder.ts';
import { attempt } from '../attempt.ts';
import { textOfSmallFile } from '../read-text.ts';
import { foldersOf } from './git-ignore.ts';
import { entryAt, isLeftOut } from './read-folder.ts';

/** The files through which a folder names others. */
const INDEXES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization', 'Chart.yaml'];
const CHART_FOLDERS = ['templates', 'charts', 'crds'];
/** A file that begins with `#!` is a script too. */
const SCRIPT_NAME = /\.(sh|bash|zsh|env)$|^[a-z][^.]*$/;
/** Each word is looked up in each named folder, so both have a limit. */
const MAX_LOOK_UPS = 50_000;
const MAX_PATH_LENGTH = 300;

interface NamingText {
  readonly text: string;
  /** The folders from which its paths may start. */
  readonly from: readonly string[];
}

export class NamedFiles {
  /** All paths are below the root. */
  readonly files = new Set<string>();
  readonly folders = new Set<string>();
  readonly refused = new Map<string, RefusedPath['cause']>();
  readonly #root: string;
  /** What `kubectl apply -k .` or `helm install x .` names. It is emptied when a command has that word. */
  readonly #topIndexes: NamingText[];
  #lookUpsLeft = 0;

  constructor(root: string) {
    this.#root = root;
    const indexes = INDEXES.map((name) => textOfSmallFile(join(root, name)));
    const ofChart = existsSync(join(root, 'Chart.yaml')) ? CHART_FOLDERS : [];
    this.#topIndexes = [{ text: [...indexes, ...ofChart].join('\n'), from: [''] }];
  }

  /** @returns the files that these commands name */
  add(commands: string): string[] {
    const found = new Set<string>();
    const texts: NamingText[] = [{ text: commands, from: ['', ...this.folders] }];
    this.#lookUpsLeft = MAX_LOOK_UPS;
    for (const { text, from } of texts) {
      const bases = new Set(from);
      for (const word of pathsIn(text.replace(/^[ \t]*#.*/gm, ''))) {
        if (this.#lookUpsLeft <= 0) break;
        const paths = new Set([...bases].map((base) => posix.join(base, word).replace(/\/$/, '')));
        const inside = [...paths].filter((path) => !/^\.\.(\/|$)/.test(path));
        if (paths.has('.')) texts.push(...this.#topIndexes.splice(0));
        const kinds = inside.map((path) => ({ path, kind: this.#kindOf(path) }));
        for (const { path, kind } of kinds) {
          if (kind === 'folder') bases.add(path);
          if (kind === undefined || found.has(path)) continue;
          found.add(path);
          const isKnown = this.files.has(path) || this.folders.has(path);
          this[kind === 'file' ? 'files' : 'folders'].add(path);
          if (!isKnown) texts.push(...(kind === 'file' ? this.#scriptAt(path, bases) : this.#indexesIn(path)));
        }
        const outside = [...paths].find((path) => !inside.includes(path) && /[^./]/.test(path));
        if (outside && kinds.every(({ kind }) => !kind) && this.#statusOf(outside))
          this.refused.set(outside, 'outside');
      }
    }
    return [...found].filter((path) => this.files.has(path));
  }

  #scriptAt(path: string, bases: ReadonlySet<string>): NamingText[] {
    if ((this.#statusOf(path)?.size ?? 0) > MAX_FILE_BYTES) return [];
    const text = textOfSmallFile(join(this.#root, path));
    const isScript = SCRIPT_NAME.test(posix.basename(path)) || text.startsWith('#!');
    return isScript ? [{ text, from: [...bases, posix.dirname(path)] }] : [];
  }

  /** It also notes the folder's links that lead out. */
  #indexesIn(folder: string): NamingText[] {
    const entries = attempt(() => readdirSync(join(this.#root, folder), { withFileTypes: true })) ?? [];
    for (const entry of entries) if (entry.isSymbolicLink()) this.#kindOf(`${folder}/${entry.name}`);
    return entries
      .filter((entry) => entry.isFile() && INDEXES.includes(entry.name))
      .map(({ name }) => ({ text: textOfSmallFile(join(this.#root, folder, name)), from: [folder] }));
  }

  /** @returns undefined if nothing is there that the laptop may get */
  #kindOf(path: string): 'file' | 'folder' | undefined {
    if (path === '.' || isLaptopsOwn(path) || !this.#statusOf(path)) return undefined;
    if (isLeftOut(path)) return void this.refused.set(path, 'leftOut');
    const isBehindLink = foldersOf(path).some((folder) => this.#statusOf(folder)?.isDirectory() !== true);
    const entry = isBehindLink ? undefined : attempt(() => entryAt(this.#root, path));
    if (!entry) return void this.refused.set(path, 'link');
    return entry.status.isFile() ? 'file' : entry.status.isDirectory() ? 'folder' : undefined;
  }

  #statusOf(path: string): Stats | undefined {
    this.#lookUpsLeft--;
    return attempt(() => lstatSync(join(this.#root, path), { throwIfNoEntry: false }));
  }
}

/** @returns the words that may be relative paths. Of `$dir/app.yaml` that is the end, and of `manifests/*.yaml` the folder */
function pathsIn(text: string): Set<string> {
  const quoted = (text.match(/"[^"\n]*"|'[^'\n]*'/g) ?? []).map((word) => word.slice(1, -1));
  const escaped = text.split(/(?<!\\)\s/).flatMap((word) => (word.includes('\\ ') ? word.replaceAll('\\ ', ' ') : []));
  const plain = text.replace(/["']/g, '').split(/[\s=@,;:|&<>()`[\]]+/);
  const paths = [...plain, ...quoted, ...escaped]
    .filter(({ length }) => length <= MAX_PATH_LENGTH)
    .map((word) => word.replace(/^(?:~|\/root|\$\w+|\$\{[^}]*\})?\/+/, '').replace(/[^/]*[*?${].*/, ''));
  // Windows would read a backslash as a separator.
  return new Set(paths.filter((path) => path !== '' && !path.includes('\\')));
}
