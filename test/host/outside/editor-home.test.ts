/** The user's editor keeps their settings and their files, but has no way to their clusters. */
import { existsSync, readdirSync, readFileSync, realpathSync, utimesSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';
import { openEditorHome } from '../../../src/host/outside/editor-home.ts';
import { folderWith, writeInto } from '../../support/folders.ts';
import { has } from '../../support/tools.ts';

const REAL = "clusters: [{ name: prod, cluster: { server: 'https://127.0.0.1:1' } }]\n";

function newUser(files: Record<string, string> = {}) {
  const HOME = realpathSync(folderWith({ '.kube/config': REAL, 'clusters/prod.yaml': REAL, ...files }));
  const KUBECONFIG = join(HOME, 'clusters/prod.yaml');
  writeInto(HOME, { '.profile': `export KUBECONFIG=${KUBECONFIG}\n` });
  const environment = { HOME, KUBECONFIG, KUBERNETES_MASTER: 'prod', PATH: process.env['PATH'] };
  const state = folderWith();
  return {
    environment,
    state,
    textOf: (name: string) => readFileSync(join(HOME, name), 'utf8'),
    edit: (EDITOR: string, more = {}) => createOutsideEditor(state, { ...environment, ...more, EDITOR }).edit('', 'a'),
  };
}

describe.skipIf(!has('Unix commands'))('in the editor', () => {
  test.each(['cat "$KUBECONFIG"', 'cat ~/.kube/config', 'cat ~/clusters/prod.yaml', `sh -lc 'cat "$KUBECONFIG"'`])(
    '%s has a server on which nothing can listen',
    async (line) => {
      expect((await newUser().edit(`${line} >`))?.match(/server: .*/g)).toEqual(['server: https://127.0.0.1:0']);
    },
  );

  test("no variable names a cluster, and the proxy, the temporary folder and VS Code's settings are the user's", async () => {
    const line = 'echo $KUBERNETES_MASTER $HTTPS_PROXY $TMPDIR "$(cat "$VSCODE_APPDATA/Code/settings.json")" >';
    const user = newUser({
      '.config/Code/settings.json': '{}',
      'Library/Application Support/Code/settings.json': '{}',
    });
    expect(await user.edit(line, { HTTPS_PROXY: 'proxy', TMPDIR: '/mine' })).toBe('proxy /mine {}\n');
  });

  test('files that are created or replaced in ~ reach the real home, but replace no kubeconfig or start-up file', async () => {
    const user = newUser({ old: '1\n' });
    const profile = user.textOf('.profile');
    await user.edit(
      'cd; for name in new old .profile .kube/config clusters/prod.yaml; do echo 2 > t; mv t $name; done; :',
    );
    const names = ['new', 'old', '.profile', '.kube/config', 'clusters/prod.yaml', 'clusters/prod.yaml.mine-1'];
    expect(names.map(user.textOf)).toEqual(['2\n', '2\n', profile, REAL, REAL, '2\n']);
  });

  test('a window that stays open keeps its home, and what it writes later replaces no newer file', () => {
    const { environment, state, textOf } = newUser();
    const first = openEditorHome(environment, state);
    const { HOME = '', KUBECONFIG = '' } = first.environment;
    first.close(true);
    expect(existsSync(KUBECONFIG)).toBe(true);
    writeInto(HOME, { late: 'editor' });
    utimesSync(join(HOME, 'late'), 1, 1);
    writeInto(environment.HOME, { late: 'newer' });
    openEditorHome(environment, state).close(false);
    expect([textOf('late'), textOf('late.mine-1'), readdirSync(HOME)]).toEqual(['newer', 'editor', []]);
  });
});

test.skipIf(!has('vim'))("real vim reads the user's vimrc, and reads and writes their viminfo", async () => {
  const user = newUser({ '.vimrc': 'set nocompatible\nlet g:mine = "vimrc"\n' });
  const vim = (command: string) => user.edit(`vim --not-a-term -c '${command}' -c wq >/dev/null </dev/null`);
  await vim('let @a = g:mine');
  await vim('let @b = @a . "-again"');
  expect(user.textOf('.viminfo')).toContain('vimrc-again');
  const home = await vim('call setline(1, $HOME)');
  expect([dirname(home ?? ''), readdirSync(home?.trim() ?? '')]).toEqual([join(user.state, 'homes'), []]);
});
