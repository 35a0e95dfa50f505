/** The user's kubeconfigs have the text `REAL`, and that of the trial is `trial`. */
import { linkSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ownKubeconfigIn } from '../../../src/host/outside/surroundings.ts';
import { folderWith, writeInto } from '../../support/folders.ts';
import { has } from '../../support/tools.ts';
import { start } from './children.ts';

const configOf = (name: string) => `clusters: [{ name: ${name}, cluster: { server: 'https://127.0.0.1:1' } }]\n`;
const REAL = configOf('prod');

/** @param files  `@` in their texts, and in the values of variables, is the real home */
function newUser(files: Record<string, string> = {}, variables: Record<string, string> = {}) {
  const HOME = realpathSync(
    folderWith({ '.kube/config': REAL, 'clusters/prod.yaml': REAL, 'clusters/notes': 'notes\n', 'code/main.py': '' }),
  );
  const filled = (texts: Record<string, string>) =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, text.replaceAll('@', HOME)]));
  writeInto(HOME, filled(files));
  return { HOME, XDG_STATE_HOME: folderWith(), ...filled(variables) };
}

const outputOf = async (line: string, environment: Record<string, string>) => {
  const { stderr, stdout } = await start(line, { environment }).ended;
  return stdout + stderr;
};

describe.skipIf(!has('Unix commands'))(
  "a start-up file that sets KUBECONFIG runs, and the program still gets the trial's",
  () => {
    const SH = 'export SEEN=yes KUBECONFIG=@/clusters/prod.yaml\n';
    const SHELLS = ['bash', 'zsh', 'fish', 'tcsh'] as const;
    const SHOW = `'echo $SEEN; cat $KUBECONFIG'`;

    it.for<[string, Record<string, string>, Record<string, string>?]>([
      ['bash -lc', { '.bash_profile': SH }],
      ['bash -lc', { '.bash_login': SH, '.profile': 'SEEN=no' }],
      ['bash -lc', { '.profile': `${SH} export HOME=@; return` }],
      ['bash -lc', { '.bash_profile': '. @/more', more: SH }],
      ['bash -c', { more: SH }, { BASH_ENV: '@/more' }],
      [`bash -lc 'bash -c "$0"'`, { '.profile': 'export BASH_ENV=@/more', more: SH }],
      [`bash -c '. ~/.bashrc; eval "$0"'`, { '.bashrc': SH }],
      ['sh -lc', { '.profile': SH }],
      ['sh 2>/dev/null -ic', { more: SH }, { ENV: '@/more' }],
      ['sh 2>/dev/null -lic', { '.profile': 'export ENV=@/more', more: SH }],
      ['zsh -c', { '.zshenv': SH }],
      ['zsh -c', { '.zshenv': SH.replace('@', '$HOME') }],
      ['zsh -lc', { '.zshenv': 'export ZDOTDIR=@/zsh', 'zsh/.zprofile': SH }],
      ['zsh -lc', { '.zshenv': 'ZDOTDIR=$HOME', '.zlogin': SH }],
      ['zsh -c', { 'zsh/.zshenv': SH }, { ZDOTDIR: '@/zsh' }],
      [`zsh -c 'zsh -c "$0"'`, { '.zshenv': SH }],
      ['fish -c', { '.config/fish/conf.d/kube.fish': SH }],
      ['fish -c', { '.config/fish/config.fish': SH }, { XDG_CONFIG_HOME: '@/.config' }],
      ['tcsh -c', { '.cshrc': 'setenv SEEN yes\nsetenv KUBECONFIG @/clusters/prod.yaml\n' }],
    ])('%s with %j', async ([command, files, variables], { skip }) => {
      skip(!has(...SHELLS.filter((shell) => command.startsWith(shell))));
      expect(await outputOf(`${command} ${SHOW}`, newUser(files, variables))).toBe('yes\ntrial\n');
    });
  },
);

describe.skipIf(!has('Unix commands'))("in the program's home, a kubeconfig of the user is the trial's", () => {
  it.for<[Record<string, string>, Record<string, string>]>([
    [{}, { KUBECONFIG: '/missing:@/clusters/prod.yaml' }],
    [{}, { KUBECONFIG: '~/clusters/prod.yaml' }],
    [{}, { PROD_KUBECONFIG: '@/code/../clusters/prod.yaml' }],
    [{ '.zshrc': 'export KUBECONFIG="$HOME/clusters/prod.yaml"' }, {}],
    [{ '.bashrc': 'export KUBECONFIG=$(ls ~/clusters/*.yaml)' }, {}],
  ])('if %j or %j names it', async ([files, variables]) => {
    const line = 'cat ~/clusters/prod.yaml ~/clusters/notes';
    expect(await outputOf(line, newUser(files, variables))).toBe('trial\nnotes\n');
  });

  it('also through links and other variables', async () => {
    const user = newUser({ '.kube/other': REAL }, { KUBECONFIG: '@/code/k/prod.yaml', PROD: '@/clusters/prod.yaml' });
    const links = { 'code/k': '../clusters', prod: 'clusters/prod.yaml', kube: '.kube' };
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(user.HOME, name));
    const line = 'cat ~/code/k/prod.yaml ~/clusters/prod.yaml ~/prod ~/kube/config "$PROD"; ls ~/kube/';
    expect(await outputOf(line, user)).toBe(`${'trial\n'.repeat(5)}config\n`);
  });
});

describe('a command line', () => {
  const user = newUser(
    { 'my clusters/a': REAL, 'code/copy': configOf('k8s-descompuesto'), '.kubebuilder/bin': '' },
    { KUBECONFIG: '@/clusters/prod.yaml', CLUSTERS: '@/clusters' },
  );
  symlinkSync('../clusters/prod.yaml', join(user.HOME, 'code/link'));
  linkSync(join(user.HOME, '.kube/config'), join(user.HOME, 'code/hard'));
  const named = (line: string) => ownKubeconfigIn(line.replaceAll('@', user.HOME), join(user.HOME, 'code'), user);

  it.each([
    ['run --kubeconfig ../.kube/config', '.kube/config'],
    ['run --kubeconfig=@//clusters/./prod.yaml', 'clusters/prod.yaml'],
    ['run --kubeconfig link', 'clusters/prod.yaml'],
    ['run --kubeconfig hard', 'code/hard'],
    ['run --kubeconfig ~/code/../.kube/config', '.kube/config'],
    ['run --kubeconfig "$CLUSTERS"/prod.yaml', 'clusters/prod.yaml'],
    ['run --kubeconfig "$(pwd)/../.kube/config"', '.kube/config'],
    ['run --kubeconfig ../clu*/*.yaml', 'clusters/prod.yaml'],
    ['run --kubeconfig ~/my\\ clusters/a', 'my clusters/a'],
    ['KUBECONFIG=$KUBECONFIG:../clusters/prod.yaml run', 'clusters/prod.yaml'],
    ['(cd .. && cd clusters && run --kubeconfig prod.yaml)', 'clusters/prod.yaml'],
    [`bash -c 'run --kubeconfig "../my clusters/a"'`, 'my clusters/a'],
    ['docker run -v @/.kube:/root/.kube image', '.kube'],
  ])('is refused: %s', (line, path) => {
    expect(named(line)).toBe(join(user.HOME, path));
  });

  it.each([
    'run --kubeconfig "$KUBECONFIG"',
    'run --kubeconfig ~/.kube/config',
    'run --kubeconfig $HOME/clusters/prod.yaml',
    'cp "$KUBECONFIG" copy && run --kubeconfig copy',
    'cd ../clusters && python3 ../code/*.py notes',
    '@/.kubebuilder/bin',
  ])('is allowed: %s', (line) => {
    expect(named(line)).toBeUndefined();
  });
});
