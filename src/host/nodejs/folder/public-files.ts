/** Reads single files of a demo's folder for its audience. They do not enter the cluster, so a binary one may be as large as any other. */
import { lstatSync, readFileSync, realpathSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { isHidden, MAX_FILE_BYTES, type PublicFileReader } from '../../../platform/shared-folder.ts';
import { attempt } from '../attempt.ts';
import { foldersOf, gitIgnoresIn, type KnownSettings } from './git-ignore.ts';
import { entryAt, isLeftOut, isOwnersOnly } from './read-folder.ts';

export function openPublicFiles(folder: string): PublicFileReader {
  const root = attempt(() => realpathSync(folder)) ?? resolve(folder);
  const gitSettings: KnownSettings = new Map();
  const statusOf = (path: string) => attempt(() => lstatSync(join(root, path)));
  return (given) => {
    const path = relative(root, join(root, given)).replaceAll(sep, '/');
    if (/^\.\.(\/|$)/.test(path)) return 'outside';
    if (!statusOf(path)) return 'missing';
    if (isLeftOut(path)) return 'leftOut';
    const isBehindLink = foldersOf(path).some((each) => statusOf(each)?.isDirectory() !== true);
    const entry = isBehindLink ? undefined : attempt(() => entryAt(root, path));
    if (!entry) return 'link';
    if (!entry.status.isFile()) return 'missing';
    if (isOwnersOnly(entry.status) || [path, entry.target].some((each) => isPrivate(root, each, gitSettings)))
      return 'private';
    if (entry.status.size > MAX_FILE_BYTES) return 'large';
    return attempt(() => ({ path, base64: readFileSync(join(root, path), 'base64') })) ?? 'missing';
  };
}

function isPrivate(root: string, path: string, gitSettings: KnownSettings): boolean {
  const patterns = foldersOf(path).map((folder) => `${folder}/.gitignore`);
  return isHidden(path) || gitIgnoresIn(root, [...patterns, path], gitSettings)(path);
}
