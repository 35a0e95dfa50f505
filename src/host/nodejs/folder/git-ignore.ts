/** Finds the patterns that git would apply to a folder. It runs no git, which may not be installed. */
import { existsSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve, sep } from 'node:path';
import { ignoreRules, isIgnored } from '../../../platform/ignore-rules.ts';
import { attempt } from '../attempt.ts';
import { readText } from '../read-text.ts';

/**
 * @param inner  the subfolders that have a `.gitignore`, outer ones first
 * @returns a test for paths below the root
 */
export function gitIgnoresIn(root: string, inner: readonly string[]): (path: string) => boolean {
  const outer = foldersDownTo(root);
  const [top = root] = outer;
  const gitFolder = gitFolderOf(top);
  const rules = [
    ...rulesIn(excludesFile(gitFolder), existsSync(gitFolder) ? top : root),
    ...rulesIn(join(gitFolder, 'info/exclude'), top),
    ...[...outer, ...inner].flatMap((folder) => rulesIn(join(folder, '.gitignore'), folder)),
  ];
  const prefix = prefixOf(root);
  return (path) => isIgnored(prefix + path, rules);
}

function rulesIn(file: string, folder: string) {
  const text = textIn(file);
  return text === '' ? [] : [ignoreRules(prefixOf(folder), text, process.platform !== 'linux')];
}

/** From the top of the repository; outside of a repository, from that of the disk. */
function foldersDownTo(folder: string): string[] {
  const isTop = existsSync(join(folder, '.git')) || dirname(folder) === folder;
  return isTop ? [folder] : [...foldersDownTo(dirname(folder)), folder];
}

/** In a worktree or a submodule, `.git` is a file that names the folder. */
function gitFolderOf(top: string): string {
  const own = resolve(top, /^gitdir: (.*)/.exec(textIn(join(top, '.git')))?.[1] ?? '.git');
  return resolve(own, textIn(join(own, 'commondir')).trim());
}

/** The user's patterns for all repositories: the setting `core.excludesFile`, or its default. */
function excludesFile(gitFolder: string): string {
  const folder = join(process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'git');
  const settings = [join(gitFolder, 'config'), join(homedir(), '.gitconfig'), join(folder, 'config')].map(textIn);
  const named = /^[ \t]*excludesfile *= *"?([^"#;\n]*)/im.exec(settings.join('\n'))?.[1];
  return named?.trim().replace(/^~/, homedir) ?? join(folder, 'ignore');
}

function prefixOf(folder: string): string {
  return join(folder, sep).replaceAll(sep, '/');
}

/** Reading a pipe would never end. */
function textIn(file: string): string {
  return attempt(() => (statSync(file).isFile() ? readText(file) : '')) ?? '';
}
