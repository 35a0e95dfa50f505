/** Saving when the process is killed, the disk is full or the folder is not writable. */

import { type SpawnSyncReturns, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { saveFile } from '../../../src/host/nodejs/save-file.ts';
import { bin } from '../../support/built-program.ts';
import { VARIATION } from '../../support/sweep.ts';
import { canMount, unshare } from '../../support/tools.ts';
import { isWhole } from './numbered-content.ts';

const kills = 50;
const newFolder = () => mkdtempSync(join(tmpdir(), 'k8sd-'));
const program = buildSync({
  entryPoints: [fileURLToPath(new URL('saving-process.ts', import.meta.url))],
  bundle: true,
  platform: 'node',
  format: 'cjs',
  write: false,
}).outputFiles[0]!.text;

const title = `after kill -9 at any moment the old or the new file is there, whole (${kills} times)`;
test(title, { ...VARIATION, timeout: 60_000 + kills * 2_000 }, async () => {
  const folder = newFolder();
  const script = join(newFolder(), 'saving.cjs');
  writeFileSync(script, program);
  const path = join(folder, 'session');
  let interrupted = 0;
  for (let kill = 0; kill < kills; kill++) {
    const saving = spawn(process.execPath, [script, 'forever', path], { stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = once(saving, 'exit');
    await once(saving.stdout, 'data');
    await wait(Math.random() * 20);
    saving.kill('SIGKILL');
    expect(await ended).toEqual([null, 'SIGKILL']);
    expect(isWhole(readFileSync(path, 'utf8'))).toBe(true);
    const left = readdirSync(folder).length - 1;
    // Each process deletes the temporary files of the one before.
    expect(left).toBeLessThanOrEqual(1);
    interrupted += left;
  }
  // Otherwise no kill hit during a save, and the test proves nothing.
  expect(interrupted).toBeGreaterThan(0);
  expect(saveFile(path, 'at last')).toBeUndefined();
  expect(readdirSync(folder)).toEqual(['session']);
});

/** The error that the process printed. */
const problemOf = ({ stdout, stderr }: SpawnSyncReturns<string>): unknown => {
  expect(stderr).toBe('');
  return JSON.parse(stdout);
};

test.skipIf(!canMount())('a full disk leaves the old file intact and no temporary file', () => {
  const folder = newFolder();
  const result = spawnSync(
    'unshare',
    [
      ...unshare,
      'sh',
      '-c',
      `mount -t tmpfs -o size=64k tmpfs "$1" && printf old >"$1/file" && "$2" - once "$1/file" 200000 && cat "$1"/* >&2 && ls -A "$1" >&2`,
      'sh',
      folder,
      process.execPath,
    ],
    { input: program, encoding: 'utf8' },
  );
  expect(JSON.parse(result.stdout)).toMatchObject({ cause: 'full', path: join(folder, 'file') });
  expect(result.stderr).toBe('oldfile\n');
});

test('output to a full disk is reported as an error', () => {
  const result = spawnSync('sh', ['-c', '"$0" "$1" progress export >/dev/full', process.execPath, bin], {
    env: { ...process.env, XDG_STATE_HOME: newFolder() },
    encoding: 'utf8',
  });
  expect(result).toMatchObject({
    status: 1,
    stderr: 'k8s-descompuesto: the output cannot be saved: the disk is full; free some space and try again.\n',
  });
});

test('serve exits with a one-sentence error if it can save its keys neither at home nor in the temporary folder', () => {
  const file = join(newFolder(), 'file');
  writeFileSync(file, '');
  const { status, stderr } = spawnSync(process.execPath, [bin, 'serve', '--cluster', 'single', '--port', '0'], {
    env: { ...process.env, XDG_STATE_HOME: join(file, 'state'), TMPDIR: join(file, 'temporary') },
    encoding: 'utf8',
  });
  expect(stderr).toMatch(/^k8s-descompuesto: \S+ca\.crt cannot be saved: a part of this path is a file, .+\.\n$/);
  expect(status).toBe(1);
});

test('without write permission the old file stays, with an error', () => {
  const folder = newFolder();
  const path = join(folder, 'file');
  writeFileSync(path, 'old');
  // Root may write everywhere.
  const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};
  const save = () =>
    problemOf(
      spawnSync(process.execPath, ['-', 'once', path, '9'], { ...user, cwd: '/', input: program, encoding: 'utf8' }),
    );
  chmodSync(folder, 0o555);
  chmodSync(path, 0o666);
  expect(save()).toMatchObject({ cause: 'forbidden', path });
  chmodSync(folder, 0o777);
  chmodSync(path, 0o444);
  expect(save()).toMatchObject({ cause: 'forbidden', path });
  expect(readFileSync(path, 'utf8')).toBe('old');
  expect(readdirSync(folder)).toEqual(['file']);
  chmodSync(path, 0o666);
  expect(save()).toBeNull();
});
