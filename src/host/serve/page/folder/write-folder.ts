/** Writes a site into a folder, and removes what only earlier runs have written there. */

import { lstatSync, readFileSync, rmdirSync, unlinkSync } from 'node:fs';
import { join, posix } from 'node:path';
import { explainSaveProblem, systemReason } from '../../../../platform/save-problem.ts';
import { attempt } from '../../../nodejs/attempt.ts';
import { saveFile } from '../../../nodejs/save-file.ts';
import { isOwnPage } from '../document.ts';
import { NOT_FOUND_PATH } from '../not-found-page.ts';
import { contentOf, type Site } from '../site.ts';
import { SITEMAP_PATH } from '../sitemap.ts';
import { isMarkable, isSnapshot, isStillOwn, unlistedOwnFiles } from './own-files.ts';
import { checksumOf, hasChecksum, readWrittenList, saveWrittenList, type WrittenList } from './written-list.ts';

const IMAGE = /\.(?:png|svg|gif|jpe?g|webp)$/;

interface Removal {
  /** Paths in the site. */
  readonly removed: readonly string[];
  /** An earlier run wrote these paths, but another file or a link has taken their place. */
  readonly replaced: readonly string[];
  /** The system's reason for each file that could not be removed. */
  readonly failed: ReadonlyMap<string, string>;
}

export interface WrittenFolder extends Removal {
  readonly count: number;
}

/**
 * The old files go last, so that a failure leaves a site that works. Until then the list has both, so that the next run finds all of them.
 * @param snapshots  paths of the snapshots that the caller writes afterwards
 * @returns          a sentence if the site could not be written
 */
export function writeFolder(site: Site, snapshots: readonly string[], folder: string): WrittenFolder | string {
  const listed = readWrittenList(folder);
  const unlisted = unlistedOwnFiles(folder, listed);
  const known: WrittenList = new Map([...(listed ?? []), ...unlisted]);
  const isForeign = (path: string) => {
    const content = attempt(() => readFileSync(join(folder, path)));
    if (content === undefined || (known.has(path) && isSnapshot(path))) return false;
    // Not all files of a release without a list can be recognised, and such a release may have written over listed ones.
    const checksum = unlisted.size === 0 ? listed?.get(path) : '';
    if (checksum) return !hasChecksum(content, checksum);
    return isMarkable(path) ? !isOwnPage(String(content)) : checksum === undefined;
  };
  const all = [...site.keys()].map((path) => [path, contentOf(site, path) ?? ''] as const);
  const foreign = all.filter(([path]) => isForeign(path));
  // An old page or script would name files that are gone. A host may have its own page for wrong addresses, and its own sitemap.
  const [blocking] =
    foreign.find(([path, content]) => {
      const mayStay = known.has(path) && (IMAGE.test(path) || known.get(path) === checksumOf(content));
      return !mayStay && ![NOT_FOUND_PATH, SITEMAP_PATH].includes(path);
    }) ?? [];
  if (blocking !== undefined)
    return known.has(blocking)
      ? `${join(folder, blocking)} was changed after an earlier run wrote it, and the site needs a new one: move it away, or name an empty folder.`
      : `${join(folder, blocking)} is another ${isMarkable(blocking) ? 'page' : 'file'} and stays as it is: name an empty folder.`;

  const contents = all.filter((each) => !foreign.includes(each));
  const own: WrittenList = new Map([
    ...snapshots.map((path) => [path, ''] as const),
    ...contents.map(([path, content]) => [path, checksumOf(content)] as const),
  ]);
  const earlier = [...known].filter(([path]) => !own.has(path));
  let problem = saveWrittenList(folder, withBothChecksums(known, own));
  for (const [path, content] of contents) problem ??= saveFile(join(folder, path), content, { makesFolders: true });
  if (problem) return explainSaveProblem(problem);

  const removal = removeFiles(folder, new Map(earlier));
  // A replaced file stays listed, so that the next run knows why it is there.
  const left = earlier.filter(([path]) => removal.failed.has(path) || removal.replaced.includes(path));
  problem = saveWrittenList(folder, new Map([...own, ...left]));
  return problem ? explainSaveProblem(problem) : { count: contents.length, ...removal };
}

/** Gives files that `writeFolder` has written another content, but not those of the owner. @returns a sentence if that has failed */
export function replaceFiles(files: ReadonlyMap<string, Uint8Array>, folder: string): string | undefined {
  const listed: WrittenList = readWrittenList(folder) ?? new Map();
  const contents = [...files].filter(([path]) => isStillOwn(folder, path, listed.get(path) ?? ''));
  const own = new Map(contents.map(([path, content]) => [path, checksumOf(content)]));
  let problem = saveWrittenList(folder, withBothChecksums(listed, own));
  for (const [path, content] of contents) problem ??= saveFile(join(folder, path), content);
  problem ??= saveWrittenList(folder, new Map([...listed, ...own]));
  return problem && explainSaveProblem(problem);
}

/** A file that was listed without a checksum stays so until it is written. */
function withBothChecksums(before: WrittenList, after: WrittenList): WrittenList {
  const both = [...after].map(([path, checksum]) => {
    const old = before.get(path);
    return [path, old === undefined ? checksum : old && `${old} ${checksum}`] as const;
  });
  return new Map([...before, ...both]);
}

function removeFiles(folder: string, files: WrittenList): Removal {
  const [removed, replaced]: [string[], string[]] = [[], []];
  const failed = new Map<string, string>();
  for (const [path, checksum] of files) {
    const file = join(folder, path);
    if (!isStillOwn(folder, path, checksum)) {
      if (attempt(() => lstatSync(file)) !== undefined) replaced.push(path);
      continue;
    }
    try {
      unlinkSync(file);
      removed.push(path);
    } catch (error) {
      failed.set(path, systemReason(error));
    }
  }
  for (const path of removed) removeEmptyFolders(folder, posix.dirname(path));
  return { removed, replaced, failed };
}

/** The system refuses to remove a folder that still has a file. */
function removeEmptyFolders(folder: string, inner: string): void {
  if (inner === posix.dirname(inner)) return;
  attempt(() => rmdirSync(join(folder, inner)));
  removeEmptyFolders(folder, posix.dirname(inner));
}
