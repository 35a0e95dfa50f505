/**
 * Asks git for the settings that decide what it ignores. It runs only `git config` and `git rev-parse`, which read no index and no objects.
 * Other commands, also `git check-ignore`, run programs that a repository's own settings name, such as `core.fsmonitor`.
 */
import { spawnSync } from 'node:child_process';
import { dirname, join, resolve } from 'node:path';
import { findProgram } from '../find-program.ts';
import { homeFolder } from '../state-folder.ts';

/** A repository's settings can include a pipe, whose reading never ends. */
const TIME_LIMIT_MS = 3_000;

export interface GitSettings {
  /** The files with the user's patterns and with the repository's own, in this order. They need not exist. */
  readonly patternFiles: readonly string[];
  readonly ignoresCase: boolean;
}

/**
 * Without git, or if it fails, its defaults hold.
 * @param top  a repository's top folder; for another folder, the user's settings count
 * @returns undefined if git did not answer in time
 */
export function gitSettingsOf(top: string): GitSettings | undefined {
  const git = findGit();
  let isLate = false;
  function ask(...words: string[]): string | undefined {
    if (git === undefined || isLate) return undefined;
    // With --git-dir, git also answers for a repository that belongs to another user.
    const { signal, status, stdout } = spawnSync(git, [`--git-dir=${join(top, '.git')}`, ...words], {
      cwd: dirname(git),
      // GIT_CONFIG would replace all settings, but only for `git config`.
      env: { ...process.env, GIT_CONFIG: undefined },
      encoding: 'utf8',
      timeout: TIME_LIMIT_MS,
      windowsHide: true,
    });
    isLate = signal !== null;
    return status === 0 ? stdout.replace(/\r?\n$/, '') : undefined;
  }
  const userFolder = process.env['XDG_CONFIG_HOME'] || join(homeFolder() ?? '/', '.config');
  const patternFiles = [
    ask('config', '--path', '--get', 'core.excludesFile') ?? join(userFolder, 'git', 'ignore'),
    ask('rev-parse', '--git-path', 'info/exclude') ?? '.git/info/exclude',
  ].map((file) => resolve(top, file));
  // Where the disk ignores case, `git init` turns this setting on.
  const ignoreCase = ask('config', '--bool', '--get', 'core.ignoreCase') ?? String(process.platform !== 'linux');
  return isLate ? undefined : { patternFiles, ignoresCase: ignoreCase === 'true' };
}

function findGit(): string | undefined {
  const git = findProgram('git');
  // On a Mac without the developer tools, this git only opens a window that offers to install them.
  const isStub = process.platform === 'darwin' && git === '/usr/bin/git';
  return isStub && spawnSync('/usr/bin/xcode-select', ['-p']).status !== 0 ? undefined : git;
}
