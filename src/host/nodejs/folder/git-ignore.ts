/** Finds the patterns that git applies to a folder, and to the repositories below it. */
import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { ignoreTest } from '../../../platform/ignore-rules.ts';
import { attempt } from '../attempt.ts';
import { textOfSmallFile } from '../read-text.ts';
import { type GitSettings, gitSettingsOf } from './git-settings.ts';

/** By the top folders of their repositories; undefined where git did not answer in time. */
export type KnownSettings = Map<string, GitSettings | undefined>;

/** Git will be asked again, except where that has taken too long. */
export function forgetAnswers(known: KnownSettings): void {
  for (const [top, settings] of known) if (settings) known.delete(top);
}

/**
 * A file is ignored if the folder's own repository ignores it, or a repository between the folder and the file.
 * A folder that is in no repository counts as the top of one.
 * @param paths  those of all files below the root, outer ones first
 * @param known  git is not asked again for these; it gets the new ones
 * @returns a test for paths below the root
 */
export function gitIgnoresIn(root: string, paths: readonly string[], known: KnownSettings): (path: string) => boolean {
  const outer = foldersFromRepositoryTo(root) ?? [root];
  const inner = [...new Set(paths.flatMap(foldersOf))].map((folder) => join(root, folder));
  const listed = new Set(paths.map((path) => join(root, path)));
  const withPatterns = [...outer, ...inner.filter((folder) => listed.has(join(folder, '.gitignore')))];
  const tests = [outer[0] ?? root, ...inner.filter(isRepository)].map((top) => {
    if (!known.has(top)) known.set(top, gitSettingsOf(top));
    return repositoryTest(top, known.get(top), withPatterns);
  });
  return (path) => tests.some((isIgnored) => isIgnored(join(root, path)));
}

/** @param folders  those that may have a `.gitignore` @returns a test for absolute paths */
function repositoryTest(
  top: string,
  settings: GitSettings | undefined,
  folders: readonly string[],
): (path: string) => boolean {
  const isInside = (path: string) => (path + sep).startsWith(join(top, sep));
  // Any of its files may be ignored.
  if (settings === undefined) return isInside;
  const fromTop = (path: string) => relative(top, path).replaceAll(sep, '/');
  const files = [
    ...settings.patternFiles.map((file) => ({ prefix: '', text: textOfSmallFile(file) })),
    ...folders.filter(isInside).map((folder) => ({
      prefix: folder === top ? '' : `${fromTop(folder)}/`,
      text: textOfSmallFile(join(folder, '.gitignore')),
    })),
  ];
  const isIgnored = ignoreTest(files, settings.ignoresCase);
  return (path) => isInside(path) && isIgnored(fromTop(path));
}

/** @returns undefined if the folder is in no repository */
function foldersFromRepositoryTo(folder: string): string[] | undefined {
  if (isRepository(folder)) return [folder];
  const above = dirname(folder) === folder ? undefined : foldersFromRepositoryTo(dirname(folder));
  return above && [...above, folder];
}

/** In a worktree or a submodule, `.git` is a file. */
function isRepository(folder: string): boolean {
  const path = join(folder, '.git');
  return existsSync(path) && (existsSync(join(path, 'HEAD')) || attempt(() => statSync(path).isFile()) === true);
}

/** `a/b/c` is in `a` and `a/b`. */
export function foldersOf(path: string): string[] {
  return [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
}
