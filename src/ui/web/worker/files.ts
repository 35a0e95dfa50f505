/** The tutor's files in a browser. They are in memory, because the tutor reads them synchronously; each change is stored afterwards. */
import type { Files } from '../../../platform/files.ts';
import { speakerFilesPath } from '../site/speaker-files.ts';
import { createBrowserSnapshots } from './snapshots.ts';
import type { StoredFile } from './storage.ts';

interface BrowserFiles extends Files {
  /** Takes over a change that another tab has stored. */
  take(path: string, file: StoredFile | undefined): void;
}

/**
 * @param onChange     gets undefined for a removed file
 * @param knownAssets  are not downloaded
 */
export function createBrowserFiles(
  stored: ReadonlyMap<string, StoredFile>,
  onChange: (path: string, file: StoredFile | undefined) => void,
  knownAssets: ReadonlyMap<string, string> = new Map(),
): BrowserFiles {
  const files = new Map(stored);
  const assets = new Map(knownAssets);
  const take = (path: string, file: StoredFile | undefined) => {
    if (file) files.set(path, file);
    else files.delete(path);
  };
  const change = (path: string, file: StoredFile | undefined) => {
    take(path, file);
    onChange(path, file);
  };
  const below = (folder: string) => [...files.keys()].filter((path) => path.startsWith(`${folder}/`));
  return {
    take,
    read: (path) => files.get(path)?.text,
    save: (path, text) => void change(path, { text, changedAtMs: Date.now() }),
    rename(from, to) {
      const file = files.get(from);
      if (!file) return false;
      change(to, file);
      change(from, undefined);
      return true;
    },
    remove(path) {
      for (const each of [path, ...below(path)]) if (files.has(each)) change(each, undefined);
    },
    stat(path) {
      const file = files.get(path);
      if (file) return { kind: 'file', bytes: file.text.length, changedAtMs: file.changedAtMs };
      return below(path).length > 0 ? { kind: 'folder', bytes: 0, changedAtMs: 0 } : undefined;
    },
    list(folder) {
      const names = below(folder).map((path) => path.slice(folder.length + 1).split('/')[0] ?? '');
      return names.length === 0 ? undefined : [...new Set(names)].sort();
    },
    asset(name) {
      if (!assets.has(name)) assets.set(name, download(name));
      return assets.get(name);
    },
    snapshots: createBrowserSnapshots(),
    lessonSources: undefined,
  };
}

/** @returns the lessons with their notes, by the names of their files; none if this is not the key of the room that serves the page */
export async function speakerFilesOf(key: string | undefined): Promise<ReadonlyMap<string, string>> {
  if (key === undefined) return new Map();
  const files: Record<string, string> = await fetch(`../${speakerFilesPath(key)}`)
    .then((response) => response.json())
    .catch(() => ({}));
  return new Map(Object.entries(files));
}

/** A Web Worker may wait for a response. @param name  of a file beside the worker's script */
function download(name: string): string {
  const request = new XMLHttpRequest();
  request.open('GET', name, false);
  request.send();
  if (request.status !== 200) throw new Error(`Failed to load ${name}: HTTP status ${request.status}`);
  return request.responseText;
}
