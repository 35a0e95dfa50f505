/** What passes between the simulation and a real editor, while it runs and when it ends. */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { viArguments } from '../../src/host/nodejs/editor/vi-arguments.ts';
import { createOutsideEditor } from '../../src/host/nodejs/outside-editor.ts';
import type { Edit } from '../../src/platform/edit.ts';
import { createGateway } from '../../src/shell/laptop/gateway/gateway.ts';
import { SharedSettings } from '../../src/shell/laptop/prompt/shared-settings.ts';
import { createShell } from '../../src/shell/laptop/prompt/shell.ts';
import { Editors } from '../../src/ui/tutor/prompt/text-editor/editors.ts';
import { openLaptop, say } from '../shell/laptop/transcript.ts';
import { has } from '../support/tools.ts';

const newFolder = () => mkdtempSync(join(tmpdir(), 'k8sd-edit-'));
const editorOf = (EDITOR: string) =>
  createOutsideEditor(newFolder(), { PATH: process.env['PATH'], HOME: newFolder(), EDITOR });
const { world } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 1 });
const shellWith = (edit: Edit) => createShell(createGateway(world.fork()), { edit });

function folderWithVi(script: string): string {
  const folder = newFolder();
  writeFileSync(join(folder, 'vi'), `#!/bin/sh\nfor file; do :; done\n${script}\n`, { mode: 0o755 });
  return folder;
}

test.each([
  [
    '" mine\r\n:se nu ts=2 " two | set list\r\n\r\nset noet | set shiftwidth:2\n  \\ ai',
    'number tabstop=2 noexpandtab shiftwidth=2 autoindent',
    [],
  ],
  ['set nu et\nset nonumber', 'expandtab nonumber', []],
  [
    'set ts=0 ts=$(id) nu=1 nots=2 sw et',
    'expandtab',
    ['set ts=0', 'set ts=$(id)', 'set nu=1', 'set nots=2', 'set sw'],
  ],
  ['set shell=a\\ nu modeline exrc', undefined, ['set shell=a\\ nu', 'set modeline', 'set exrc']],
  ['set nu | !date\nau FileType go set ai | set et', 'number', ['!date', 'au FileType go set ai | set et']],
  ['if 0\n  set nu\nendif\nset et', 'expandtab', ['if 0', '… set nu', 'endif']],
])('of the .vimrc %j, vim gets %s', (vimrc, options, named) => {
  const { flags, leftOut } = viArguments(vimrc, 'vim');
  expect([/ -c "set (.*)"$/.exec(flags)?.[1], leftOut]).toEqual([options, named]);
});

test('a small vi gets only the options that it knows', () => {
  expect(viArguments('set nu et', 'busybox')).toEqual({ flags: '-c "set expandtab"', leftOut: ['set nu'] });
  expect(viArguments('set nu et', 'classic')).toEqual({ flags: '-c "set number"', leftOut: ['set et'] });
});

test('the simulated .vimrc reaches vi, and what is left out is named once', async () => {
  const shell = shellWith(editorOf(join(folderWithVi('echo "$2" > "$file"'), 'vi')).edit);
  expect(await say(shell, 'printf "set nu\\nsyntax on\\n" > .vimrc; cd /tmp; vi a')).toContain('~/.vimrc: syntax on');
  expect((await say(shell, 'vi b; cat b')).trim()).toBe('set number');
});

test.skipIf(!has('vim'))('real vim ignores a modeline, whatever its own vimrc says', async () => {
  const own = join(newFolder(), 'vimrc');
  writeFileSync(own, 'set nocompatible modeline modelines=5\n');
  const { edit } = editorOf(`vim -es -u ${own} -c '%retab' -c wq`);
  const vimrc = { text: 'set et', onLeftOut: () => {} };
  expect(await edit('\ta\n# vim: ts=3\n', 'a', 'vi', undefined, vimrc)).toMatch(/^ {8}a/);
});

test.each([
  ['/root/.exrc', 'copy.exrc'],
  ['/root/_vimrc', 'copy_vimrc'],
  ['/root/año|b\\c.yaml', 'año_b_c.yaml'],
])('the copy of %s is named %s', async (path, name) => {
  expect(await editorOf(`sh -c 'echo * > "$0"'`).edit('', path)).toBe(`${name}\n`);
});

test.skipIf(!has('Unix commands'))('links, binary files and huge files stay outside, and are named', async () => {
  const outside = editorOf('ln -s a link; ln -s . loop; seq 200000 > huge; printf "text\\0" > binary; echo new >');
  const events: unknown[] = [];
  outside.tell = (problem, files) => events.push(problem, ...files.split(', ').map((file) => basename(file)));
  await outside.edit('', 'a', 'vi', (text, path) => void events.push([text, path]));
  expect(events).toEqual([['new\n', undefined], 'leftOut', 'binary', 'huge', 'link', 'loop']);
});

test.skipIf(!has('Unix commands')).each(['sh', 'LANG=C sh'])(
  'a save arrives while %s is open, and closing ends it without a further save',
  async (program) => {
    const outside = editorOf(
      `${program} -c 'trap "echo late > a; exit 0" TERM; echo $$ > a; while sleep 0.1; do :; done'`,
    );
    const saved: string[] = [];
    const editing = outside.edit('', 'a', 'vi', (text) => void saved.push(text));
    await expect.poll(() => saved, { timeout: 10_000 }).toHaveLength(1);
    outside.close();
    expect([await editing, saved.length]).toEqual([undefined, 1]);
    expect(() => process.kill(Number(saved[0]), 0)).toThrow('ESRCH');
  },
);

test("saving again under another name replaces only the editor's own text", async () => {
  const shell = shellWith(async (text, _path, _asked, save) => {
    for (const version of ['1\n', '2\n']) for (const path of ['new', 'old']) save(version, path);
    return text;
  });
  expect((await say(shell, 'echo 0 > old; vi a; grep . new* old*')).trim()).toBe(
    'old exists already, so your text is in old.mine-1.\nnew:2\nold:0\nold.mine-1:2',
  );
});

test('in an exam the default editor is vi, if there is one and the user has chosen no other', async () => {
  const PATH = folderWithVi('printf vi > "$file"');
  const opened = (environment: Record<string, string>, asked = 'editor') =>
    new Editors(async () => 'built-in', createOutsideEditor(newFolder(), environment)).editInExam(
      '',
      'a',
      asked,
      () => undefined,
    );
  expect(await opened({ PATH })).toBe('vi');
  expect(await opened({ PATH }, 'nano')).toBe('built-in');
  expect(await opened({ PATH: newFolder() })).toBe('built-in');
  expect(await opened({ PATH: `${PATH}:${process.env['PATH']}`, EDITOR: `sh -c 'printf own > "$0"'` })).toBe('own');
});

test('the next shell with the same settings gets the .vimrc, unless it has its own', async () => {
  const shared = new SharedSettings();
  const openTask = () => createShell(createGateway(world.fork()), { shared });
  const [first, second] = [openTask(), openTask()];
  await say(first, 'echo set nu > .vimrc');
  expect(await say(second, 'cat .vimrc; echo set et > .vimrc')).toContain('set nu');
  expect(await say(first, 'cat .vimrc')).toContain('set nu');
});
