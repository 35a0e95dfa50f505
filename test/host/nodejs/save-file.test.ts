import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveFile } from '../../../src/host/nodejs/save-file.ts';
import { explainSaveProblem } from '../../../src/platform/save-problem.ts';
import { has } from '../../support/tools.ts';

const newFolder = () => mkdtempSync(join(tmpdir(), 'k8sd-'));

test('replaces a file atomically, keeps its permissions and leaves no temporary file', () => {
  const folder = newFolder();
  const path = join(folder, 'notes');
  expect(saveFile(path, 'old', { mode: 0o600 })).toBeUndefined();
  expect(statSync(path).mode & 0o777).toBe(0o600);
  chmodSync(path, 0o664);
  expect(saveFile(path, 'new', { mode: 0o600 })).toBeUndefined();
  expect(readFileSync(path, 'utf8')).toBe('new');
  expect(statSync(path).mode & 0o777).toBe(0o664);
  expect(readdirSync(folder)).toEqual(['notes']);
});

test('a symbolic link is kept, even if its target does not exist yet', () => {
  const folder = newFolder();
  mkdirSync(join(folder, 'dotfiles'));
  symlinkSync('dotfiles', join(folder, 'linked-folder'));
  symlinkSync('../dotfiles/real', join(folder, 'dotfiles', 'next'));
  symlinkSync('linked-folder/next', join(folder, 'link'));
  for (const text of ['first', 'second']) {
    expect(saveFile(join(folder, 'link'), text)).toBeUndefined();
    expect(lstatSync(join(folder, 'link')).isSymbolicLink()).toBe(true);
    expect(readFileSync(join(folder, 'dotfiles', 'real'), 'utf8')).toBe(text);
  }
});

test('creates missing folders only on request, with permissions matching the file', () => {
  const folder = newFolder();
  const path = join(folder, 'a', 'b', 'file');
  expect(saveFile(path, 'x')).toMatchObject({ path, cause: 'noFolder' });
  const modeOfFolder = (name: string, mode: number) => {
    expect(saveFile(join(folder, name, 'b', 'file'), 'x', { makesFolders: true, mode })).toBeUndefined();
    return statSync(join(folder, name)).mode & 0o777;
  };
  expect(modeOfFolder('private', 0o600)).toBe(0o700);
  expect(modeOfFolder('open', 0o644)).toBe(0o755 & ~process.umask());
});

function sentence(path: string): string | undefined {
  const problem = saveFile(path, 'x', { makesFolders: true });
  return problem && explainSaveProblem(problem);
}

test.skipIf(!has('/dev/full'))('a save to a full disk says so', () => {
  expect(sentence('/dev/full')).toBe('/dev/full cannot be saved: the disk is full; free some space and try again.');
});

test('a failed save gives one sentence with file, cause and advice', () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'plain'), '');
  expect(sentence(folder)).toBe(`${folder} cannot be saved: it is a folder; choose the name of a file.`);
  const below = join(folder, 'plain', 'state', 'file');
  expect(sentence(below)).toMatch(/^\S+ cannot be saved: a part of this path is a file, not a folder; /);
  expect(existsSync(join(folder, 'plain'))).toBe(true);
});
