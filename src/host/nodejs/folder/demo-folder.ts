/** The folder of a demo on the real disk. A small one is read as a whole; of a large one, such as a home folder, only what the commands name. */
import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  isHidden,
  MAX_ENTRIES,
  MAX_FILE_BYTES,
  MAX_FOLDER_BYTES,
  type ReadOnlyFolder,
} from '../../../platform/shared-folder.ts';
import { attempt } from '../attempt.ts';
import { foldersOf } from './git-ignore.ts';
import { NamedFiles } from './named-files.ts';
import { contentOf, type Entry, entryAt, type FolderMemory, filesBelow, pathsIn } from './read-folder.ts';
import { contentOrProblem } from './shared-folder.ts';

/** Below the limits of `--files`, because a talk is saved with its files at every beat. */
const MAX_WHOLE_ENTRIES = 1_000;
const MAX_WHOLE_BYTES = 2 * 2 ** 20;

export function openDemoFolder(given: string): ReadOnlyFolder {
  const root = attempt(() => realpathSync(given)) ?? resolve(given);
  const memory: FolderMemory = { readings: new Map(), gitSettings: new Map() };
  const named = new NamedFiles(root);
  /** Counting their entries again before every command would take too long. */
  const largeFolders = new Set<string>();
  const large = new Set<string>();
  let lastNamed: readonly string[] = [];

  function wholeOf(prefix: string, bytes: number): Entry[] | undefined {
    const entries = largeFolders.has(prefix) ? undefined : filesBelow(root, [], prefix, MAX_WHOLE_ENTRIES);
    if (entries && sizeOf(entries) <= bytes) return entries;
    largeFolders.add(prefix);
    return undefined;
  }

  function namedEntries(): Entry[] {
    const folders = [...named.folders].map(
      (path) => attempt(() => wholeOf(`${path}/`, MAX_FOLDER_BYTES / 2) ?? filesIn(root, `${path}/`)) ?? [],
    );
    // `ls` and `kubectl apply -f .` name no file.
    const beside = filesIn(root, '');
    const groups = [
      ...filesAt(root, [...named.files]).map((entry) => [entry]),
      ...folders.sort((a, b) => sizeOf(a) - sizeOf(b)),
      sizeOf(beside) <= MAX_WHOLE_BYTES ? beside : beside.filter(({ path }) => /\.(ya?ml|json|sh)$/.test(path)),
    ];
    const entries = withinLimits(groups);
    const above = new Set(entries.flatMap(({ path, target }) => [...foldersOf(path), ...foldersOf(target)]));
    const patterns = [...above].map((folder) => `${folder}/.gitignore`);
    const depthOf = ({ path }: Entry) => path.split('/').length;
    return [...entries, ...filesAt(root, patterns)].sort((a, b) => depthOf(a) - depthOf(b));
  }

  return {
    expect(commands) {
      lastNamed = named.add(commands);
    },
    read() {
      const content = contentOrProblem(given, () =>
        contentOf(root, memory, () => wholeOf('', MAX_WHOLE_BYTES) ?? namedEntries()),
      );
      if ('cause' in content) return content;
      for (const path of content.large) large.add(path);
      // Slides and photos lie beside many talks, and are worth no notice.
      return { ...content, large: content.large.filter((path) => lastNamed.includes(path)) };
    },
    refused: () => [
      ...[...named.refused].map(([path, cause]) => ({ path, cause })),
      ...[...large].filter((path) => named.files.has(path)).map((path) => ({ path, cause: 'large' as const })),
    ],
  };
}

/** @returns the visible files directly in a folder; of very many, only the manifests */
function filesIn(root: string, prefix: string): Entry[] {
  const paths = pathsIn(root, prefix).filter((path) => !isHidden(path.slice(prefix.length)));
  const chosen = paths.length <= MAX_WHOLE_ENTRIES ? paths : paths.filter((path) => /\.ya?ml$/.test(path));
  return chosen.length <= MAX_WHOLE_ENTRIES ? filesAt(root, chosen) : [];
}

function filesAt(root: string, paths: readonly string[]): Entry[] {
  return paths.flatMap((path) => attempt(() => entryAt(root, path)) ?? []).filter(({ status }) => status.isFile());
}

/** Takes each group as a whole or not at all, because half of a chart would mislead. It leaves room for the `.gitignore` files. */
function withinLimits(groups: readonly (readonly Entry[])[]): Entry[] {
  const taken = new Map<string, Entry>();
  let bytes = MAX_FILE_BYTES;
  for (const group of groups) {
    const added = group.filter(({ path }) => !taken.has(path));
    if (taken.size + added.length > MAX_ENTRIES || bytes + sizeOf(added) > MAX_FOLDER_BYTES) continue;
    bytes += sizeOf(added);
    for (const entry of added) taken.set(entry.path, entry);
  }
  return [...taken.values()];
}

/** Larger files are never read. */
function sizeOf(entries: readonly Entry[]): number {
  return entries.reduce((sum, { status: { size } }) => sum + (size > MAX_FILE_BYTES ? 0 : size), 0);
}
