/** The files of `--files` that are private, compared with what the real git ignores. */
import { execSync, spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { openSharedFolder } from '../../../src/host/nodejs/folder/shared-folder.ts';
import { folderWith, writeInto } from '../../support/folders.ts';
import { has } from '../../support/tools.ts';

afterEach(() => void vi.unstubAllEnvs());

const withGit = test.skipIf(!has('git', 'Unix commands'));

const FILES = ['secret.yaml', 'web.yaml', 'build/a', 'sub/build/a', 'sub/secret.yaml', 'sub/web.yaml'];

/** Runs the script in the new repository `~/app`. `~/list` has the pattern secret.yaml. @returns the repository */
function setUp(script: string, variables: Record<string, string> = {}): string {
  const home = realpathSync(folderWith({ list: 'secret.yaml\n' }));
  const all = { HOME: home, XDG_CONFIG_HOME: '', GIT_CONFIG_NOSYSTEM: '1', ...variables };
  for (const [name, value] of Object.entries(all)) vi.stubEnv(name, value.replace('~', home));
  const folder = join(home, 'app');
  writeInto(folder, Object.fromEntries(FILES.map((path) => [path, ''])));
  execSync(`git init -q && ${script}`, { cwd: folder, stdio: 'pipe' });
  return folder;
}

function privateIn(folder: string, shared = openSharedFolder(folder)): string[] {
  const content = shared.read();
  return FILES.filter((path) => 'files' in content && content.files.get(path)?.isPrivate);
}

const SETTING = String.raw`printf '[core]\nexcludesFile = ~/list\n'`;

withGit.for<[string, string, Record<string, string>?]>([
  ['include', `${SETTING} > ~/more; git config --global include.path more`],
  ['includeIf', `${SETTING} > ~/more; git config --global includeIf.gitdir:~/app/.path more`],
  ['a setting that is given twice', `git config --global core.excludesFile none; ${SETTING} >> ~/.gitconfig`],
  ['GIT_CONFIG_GLOBAL', `${SETTING} > ~/more`, { GIT_CONFIG_GLOBAL: '~/more' }],
  ['GIT_CONFIG', `${SETTING} > ~/.gitconfig`, { GIT_CONFIG: '~/missing' }],
  ['a tab before =', String.raw`printf '[core]\nexcludesFile\t= ~/list\n' > ~/.gitconfig`],
  ['a relative path', 'git config core.excludesFile ../list'],
  ['the default list', 'mkdir -p ~/.config/git; cp ~/list ~/.config/git/ignore'],
  ['core.ignoreCase', 'git config core.ignoreCase true; echo SECRET.yaml > .gitignore'],
  ['a repository below', 'git init -q sub; cp ~/list sub/.git/info/exclude'],
  ['the setting of a repository below', 'git init -q sub; git -C sub config core.excludesFile ~/list'],
  ['a git folder elsewhere', 'git init -q --separate-git-dir ~/elsewhere; cp ~/list ~/elsewhere/info/exclude'],
  ['an empty .git below', 'mkdir sub/.git; cp ~/list .gitignore'],
  ['a folder that an inner file brings back', "echo build > .gitignore; echo '!build' > sub/.gitignore"],
  ['patterns of an inner file', String.raw`printf '/secret.yaml\nbuild/ \n#web.yaml\n' > sub/.gitignore`],
])('%s', ([, script, variables]) => {
  const folder = setUp(script, variables);
  const isIgnored = (path: string) =>
    spawnSync('git', ['check-ignore', basename(path)], { cwd: join(folder, dirname(path)) }).status === 0;
  const ignored = FILES.filter(isIgnored);
  expect(ignored).not.toEqual([]);
  expect(privateIn(folder)).toEqual(ignored);
});

withGit('outside a repository, only the .gitignore files of the folder itself hold', () => {
  const folder = setUp("rm -rf .git; echo '*' > ../.gitignore; echo /web.yaml > .gitignore");
  expect(privateIn(folder)).toEqual(['web.yaml']);
});

withGit('a new file is judged by the newest settings', () => {
  const folder = setUp('rm secret.yaml');
  const shared = openSharedFolder(folder);
  expect(privateIn(folder, shared)).toEqual([]);
  execSync('git config core.excludesFile ~/list; touch secret.yaml', { cwd: folder });
  expect(privateIn(folder, shared)).toEqual(['secret.yaml', 'sub/secret.yaml']);
});

withGit('without git, the .gitignore files hold', () => {
  const folder = setUp('cp ~/list sub/.gitignore; echo /web.yaml > .git/info/exclude');
  vi.stubEnv('PATH', folderWith());
  expect(privateIn(folder)).toEqual(['web.yaml', 'sub/secret.yaml']);
});

withGit('if git never answers, all files of that repository are private', () => {
  const folder = setUp('git init -q sub; mkfifo ~/pipe; git -C sub config include.path ~/pipe');
  expect(privateIn(folder)).toEqual(FILES.filter((path) => path.startsWith('sub/')));
});

withGit("a stranger's repository runs no program", () => {
  const program = String.raw`printf '#!/bin/sh\ntouch ~/ran\n' > git; chmod +x git; mkdir -p node_modules/.bin; cp git node_modules/.bin`;
  const settings = ['core.fsmonitor', 'core.pager', 'pager.config', 'pager.rev-parse'].map(
    (name) => `git config ${name} "$PWD/git"`,
  );
  const folder = setUp(['git add web.yaml', 'cp ~/list .gitignore', program, ...settings].join('; '));
  const path = process.env['PATH'];
  vi.stubEnv('PATH', `${folder}/node_modules/.bin:.:${path}`);
  expect(privateIn(folder)).toEqual(['secret.yaml', 'sub/secret.yaml']);
  expect(existsSync(join(folder, '../ran'))).toBe(false);

  vi.stubEnv('PATH', path);
  spawnSync('git', ['check-ignore', 'secret.yaml'], { cwd: folder });
  expect(existsSync(join(folder, '../ran'))).toBe(true);
});
