/** Tells the files that `web --out` has written from those of the folder's owner. */

import { lstatSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../../nodejs/attempt.ts';
import { generator } from '../document.ts';
import { NOT_FOUND_PATH } from '../not-found-page.ts';
import { SNAPSHOTS_FOLDER } from '../site-snapshots.ts';
import { SITEMAP_PATH } from '../sitemap.ts';
import { checksumOf, hasChecksum, type WrittenList } from './written-list.ts';

const APP_PATH = /^app-[0-9a-f]{12}(\/|$)/;
const SNAPSHOT_NAME = /^\w+-[0-9a-f]{32}\.image$/;
/** A version's folder has these. */
const APP_FILE = /^(worker\.js|lesson\..+\.json)$/;

/** Whether the file can be a page or a sitemap, which have the program's mark. */
export const isMarkable = (path: string) => /\.(html|xml)$/.test(path);

/**
 * Whether a listed file is still the program's. One that is listed without a checksum is known by its name or its mark.
 * The list may be wrong, so a link and a path that leaves the folder never count.
 */
export function isStillOwn(folder: string, path: string, checksum: string): boolean {
  if (!isPlainFileIn(folder, path)) return false;
  if (isSnapshot(path) || (checksum === '' && APP_PATH.test(path))) return true;
  const content = attempt(() => readFileSync(join(folder, path)));
  if (content === undefined) return false;
  return checksum === '' ? isMarkable(path) && content.includes(generator) : hasChecksum(content, checksum);
}

/** Releases up to 1.4.0 kept no list. Their files are searched if there is none, or if one of them has written since. */
export function unlistedOwnFiles(folder: string, list: WrittenList | undefined): WrittenList {
  const apps = namesIn(folder, '')
    .filter((name) => APP_PATH.test(name))
    .map((name) => pathsIn(folder, `${name}/`))
    .filter((paths) => paths.some((path) => APP_FILE.test(path.replace(APP_PATH, ''))))
    .filter((paths) => !paths.some((path) => list?.has(path)));
  if (list !== undefined && apps.length === 0) return new Map();
  const isOwn = (path: string) => isStillOwn(folder, path, '');
  const pagesIn = (...folders: string[]) =>
    folders.flatMap((each) => pathsIn(folder, each)).filter((path) => path.endsWith('.html') && isOwn(path));
  const withPreview = pagesIn('en/', 'es/', 'en/learn/', 'es/learn/');
  const previews = withPreview.flatMap((page) => {
    const path = page.replace(/html$/, 'png');
    return attempt(() => [[path, checksumOf(readFileSync(join(folder, path)))] as const]) ?? [];
  });
  const others = [
    ...[...apps.flat(), ...pathsIn(folder, SNAPSHOTS_FOLDER), NOT_FOUND_PATH, SITEMAP_PATH].filter(isOwn),
    ...withPreview,
    ...pagesIn('docs/', ...namesIn(folder, 'docs').map((name) => `docs/${name}/`)),
  ];
  return new Map([...others.map((path) => [path, ''] as const), ...previews]);
}

export function isSnapshot(path: string): boolean {
  return path.startsWith(SNAPSHOTS_FOLDER) && SNAPSHOT_NAME.test(path.slice(SNAPSHOTS_FOLDER.length));
}

function isPlainFileIn(folder: string, path: string): boolean {
  if (path.split(/[\\/]/).includes('..')) return false;
  const file = join(folder, path);
  return attempt(() => lstatSync(file).isFile() && realpathSync(file) === join(realpathSync(folder), path)) === true;
}

function namesIn(folder: string, inner: string): string[] {
  return attempt(() => readdirSync(join(folder, inner))) ?? [];
}

/** @param inner  with its last slash */
function pathsIn(folder: string, inner: string): string[] {
  return namesIn(folder, inner).map((name) => inner + name);
}
