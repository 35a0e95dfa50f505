/** File access through Node's file system API. */

import { lstatSync, readdirSync, readFileSync, renameSync, watch } from 'node:fs';
import { join, resolve } from 'node:path';
import type { FileInfo, Files } from '../../platform/files.ts';
import { attempt } from './attempt.ts';
import { openPublicFiles } from './folder/public-files.ts';
import { whileLocked } from './hold-file.ts';
import { lessonSourcesAbove } from './lesson-sources.ts';
import { programFolder } from './program-folder.ts';
import { readText } from './read-text.ts';
import { remove } from './remove.ts';
import { saveFile } from './save-file.ts';

/** The first frame and the default cluster do not need this code. */
const snapshots = () => import('./snapshots/snapshots.ts');

export const nodeFiles: Files = {
  read: (path) => attempt(() => readText(path)),
  save: (path, text, isPrivate = false) =>
    saveFile(path, text, { mode: isPrivate ? 0o600 : 0o666, makesFolders: true }),
  whileLocked,
  rename: (from, to) => attempt(() => renameSync(from, to) ?? true) ?? false,
  remove,
  stat: (path) => attempt(() => infoOf(path)),
  list: (folder) => attempt(() => readdirSync(folder).sort()),
  watch: (folder, onChange) => void watch(folder, onChange),
  absolutePath: resolve,
  openDemoFolder: async (path) => (await import('./folder/demo-folder.ts')).openDemoFolder(path),
  openPublicFiles,
  asset: (name) => attempt(() => readFileSync(join(programFolder, name), 'utf8')),
  snapshots: {
    read: async (recipe) => (await snapshots()).read(recipe),
    cached: async (recipe) => (await snapshots()).cached(recipe),
    make: async (recipe) => (await snapshots()).make(recipe),
    keep: async (recipe, text, later) => (await snapshots()).keep(recipe, text, later),
    prepare: async (recipes) => (await snapshots()).prepare(recipes),
  },
  get lessonSources() {
    return lessonSourcesAbove(programFolder);
  },
};

function infoOf(path: string): FileInfo {
  const found = lstatSync(path);
  const kind = found.isFile() ? 'file' : found.isDirectory() ? 'folder' : 'other';
  return { kind, bytes: found.size, changedAtMs: found.mtimeMs };
}
