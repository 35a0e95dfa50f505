import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith, textsIn } from '../../support/folders.ts';
import { has } from '../../support/tools.ts';
import { patiently, start } from './children.ts';

const withCommands = it.skipIf(!has('Unix commands'));

const FILES = {
  '.kube/config': 'real\n',
  '.npmrc': 'settings\n',
  '.profile': 'export FROM_PROFILE=yes\n',
  'bin/program': '#!/bin/sh\necho mine\n',
  'docs/a': 'text\n',
};

/** A user whose starts share a real home and a state folder. */
function newUser() {
  const environment = { HOME: folderWith(FILES), XDG_STATE_HOME: folderWith() };
  const begin = (line: string) => start(line, { environment });
  async function run(line: string) {
    const { ended, left } = begin(line);
    return { ...(await ended), ...left };
  }
  return { realHome: environment.HOME, begin, run };
}

withCommands(
  'has all of the real home but .kube, and its temporary files are removed without touching that',
  async () => {
    const { realHome, run } = newUser();
    chmodSync(join(realHome, 'bin/program'), 0o755);
    const litter =
      'cd "$TMPDIR"; mkdir new; ln -s ~/bin/ new/link; chmod 500 new; mkdir ~/.kube/cache; echo x > ~/.kube/config';
    const { home, names, stderr, stdout } = await run(`~/bin/program; cat ~/.npmrc ~/.kube/config; ${litter}; pwd >&2`);
    expect([stdout, names]).toEqual(['mine\nsettings\ntrial\n', []]);
    expect([stderr.trim(), join(home, '.kube')].map(existsSync)).toEqual([false, false]);
    expect(textsIn(realHome)).toEqual(FILES);
  },
);

withCommands('keeps what the program leaves, and names it after every start that can see it', async () => {
  const { realHome, run } = newUser();
  const changes =
    'echo hello > ~/sched.log; mkdir -p ~/.m2/repository; mv ~/docs/a ~/a.old; echo "# more" >> ~/.profile';
  const names = ['.kube/notes', '.m2', '.profile', 'a.old', 'sched.log'];
  expect(await run(`${changes}; touch ~/.kube/notes`)).toMatchObject({ names });
  expect(await run('cat ~/sched.log ~/a.old; tail -n 1 ~/.profile')).toMatchObject({
    stdout: 'hello\ntext\n# more\n',
    names,
  });
  expect(readFileSync(join(realHome, '.profile'), 'utf8')).toBe(FILES['.profile']);
});

withCommands("a folder that the program has made does not hide the user's later one", async () => {
  const { realHome, run } = newUser();
  await run('mkdir ~/.m2; touch ~/.m2/downloaded');
  execFileSync('sh', ['-c', 'mkdir .m2; touch .m2/settings.xml'], { cwd: realHome });
  expect(await run('ls ~/.m2')).toMatchObject({ stdout: 'downloaded\nsettings.xml\n', names: ['.m2/downloaded'] });
});

withCommands('a path that a tool has written into a real file works afterwards', async () => {
  const { realHome, run } = newUser();
  await run('echo "cat \\"$HOME/docs/a\\"" > ~/bin/shim');
  expect(execFileSync('sh', [join(realHome, 'bin/shim')], { encoding: 'utf8' })).toBe('text\n');
});

withCommands(
  'two copies have two homes, and a later one has the first again, also if its tutor was killed',
  async () => {
    const { begin, run } = newUser();
    const first = begin('echo ~; sleep 100');
    await expect.poll(() => first.seen.stdout, patiently).toContain('\n');
    const second = await run('true');
    first.kill();
    expect(second.home).not.toBe(first.left.home);
    const endedId = execFileSync('sh', ['-c', 'echo $$'], { encoding: 'utf8' }).trim();
    writeFileSync(`${first.left.home}.claimed-by-${endedId}`, '');
    expect((await run('true')).home).toBe(first.left.home);
    expect(readdirSync(dirname(second.home))).toHaveLength(2);
  },
);

withCommands.each(['rm -r ~/.kube; ln -s REAL/.kube ~/.kube', 'rm -r ~; ln -s REAL ~'])(
  'after `%s`, tidying and the next start leave the real home alone',
  async (line) => {
    const { realHome, run } = newUser();
    await run(line.replace('REAL', realHome));
    expect((await run('cat ~/.kube/config')).stdout).toBe('trial\n');
    expect(textsIn(realHome)).toEqual(FILES);
  },
);

withCommands('a link that leads back to the home does not keep the program from starting', async () => {
  const { realHome, run } = newUser();
  symlinkSync(realHome, join(realHome, 'here'));
  expect((await run('cat ~/here/docs/a')).stdout).toBe('text\n');
});
