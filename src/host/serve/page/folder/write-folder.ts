/** Writes a site into a folder, and removes what only earlier runs have written there. */

import { lstatSync, readFileSync, rmdirSync, unlinkSync } from 'node:fs';
import { join, posix } from 'node:path';
import { explainSaveProblem, type SaveProblem, systemReason } from '../../../../platform/save-problem.ts';
import { attempt } from '../../../nodejs/attempt.ts';
import { saveFile } from '../../../nodejs/save-file.ts';
import { isOwnPage } from '../document.ts';
import { NOT_FOUND_PATH } from '../not-found-page.ts';
import { contentOf, type Site } from '../site.ts';
import { SITEMAP_PATH } from '../sitemap.ts';
import { isMarkable, isStillOwn, unlistedOwnFiles } from './own-files.ts';
import { checksumOf, readWrittenList, saveWrittenList, type WrittenList } from './written-list.ts';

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
  const isForeign = (path: string) => {
    const content = attempt(() => readFileSync(join(folder, path)));
    if (content === undefined) return false;
    // Not all files of a release without a list can be recognised.
    return isMarkable(path) ? !isOwnPage(String(content)) : unlisted.size === 0 && !listed?.has(path);
  };
  // A host may have its own page for wrong addresses, and its own sitemap.
  const paths = [...site.keys()].filter((path) => ![NOT_FOUND_PATH, SITEMAP_PATH].includes(path) || !isForeign(path));
  const foreign = paths.find(isForeign);
  if (foreign !== undefined)
    return `${join(folder, foreign)} is another ${isMarkable(foreign) ? 'page' : 'file'} and stays as it is: name an empty folder.`;

  const contents = paths.map((path) => [path, contentOf(site, path) ?? ''] as const);
  const own: WrittenList = new Map([
    ...snapshots.map((path) => [path, ''] as const),
    ...contents.map(([path, content]) => [path, checksumOf(content)] as const),
  ]);
  const earlier = [...unlisted, ...(listed ?? [])].filter(([path]) => !own.has(path));
  let problem = saveWrittenList(folder, new Map([...own, ...earlier]));
  for (const [path, content] of contents) problem ??= saveFile(join(folder, path), content, { makesFolders: true });
  if (problem) return explainSaveProblem(problem);

  const removal = removeFiles(folder, new Map(earlier));
  problem = saveWrittenList(folder, new Map([...own, ...earlier.filter(([path]) => removal.failed.has(path))]));
  return problem ? explainSaveProblem(problem) : { count: paths.length, ...removal };
}

/** Gives files that `writeFolder` has written another content. @returns a sentence if that has failed */
export function replaceFiles(files: ReadonlyMap<string, Uint8Array>, folder: string): string | undefined {
  const list = new Map(readWrittenList(folder));
  let problem: SaveProblem | undefined;
  for (const [path, content] of files) {
    problem ??= saveFile(join(folder, path), content);
    if (!problem) list.set(path, checksumOf(content));
  }
  const ofList = saveWrittenList(folder, list);
  problem ??= ofList;
  return problem && explainSaveProblem(problem);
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
