import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { cacheFolder } from '../../../src/host/nodejs/cache-folder.ts';
import { readCached, writeCached } from '../../../src/host/nodejs/snapshots/snapshot-cache.ts';
import { snapshotName } from '../../../src/platform/snapshot-name.ts';
import { has } from '../../support/tools.ts';

const text = JSON.stringify(Array.from({ length: 40 }, (_, index) => index * index));
const snapshot = gzipSync(text);
const name = snapshotName('a');
const newFolder = () => join(mkdtempSync(join(tmpdir(), 'k8sd-cache-')), 'snapshots');

function put(folder: string, file: string, unusedMinutes: number): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, file), snapshot);
  const seconds = Date.now() / 1_000 - 60 * unusedMinutes;
  utimesSync(join(folder, file), seconds, seconds);
}

test.each([
  [{ XDG_CACHE_HOME: '/c' }, 'darwin', '/c'],
  [{ XDG_CACHE_HOME: 'relative' }, 'linux', join(homedir(), '.cache')],
  [{}, 'darwin', join(homedir(), 'Library/Caches')],
  [{ LOCALAPPDATA: '/local' }, 'win32', '/local'],
  [{}, 'win32', undefined],
  [{ XDG_CACHE_HOME: '/c', K8SD_NO_CACHE: '1' }, 'linux', undefined],
] as const)('with %j on %s, the cache is in %s', (environment, system, caches) => {
  expect(cacheFolder(environment, system)).toBe(caches && join(caches, 'k8s-descompuesto/images'));
});

test('only its owner can read a snapshot', () => {
  const folder = newFolder();
  writeCached(folder, name, snapshot);
  expect(readCached(folder, name)?.text).toBe(text);
  expect([folder, join(folder, name)].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
});

test('a file that is cut off or has a changed bit never gives another text', () => {
  const folder = newFolder();
  put(folder, name, 0);
  const textOf = (bytes: Uint8Array) => {
    writeFileSync(join(folder, name), bytes);
    return readCached(folder, name)?.text;
  };
  for (let at = 0; at < snapshot.length; at++) {
    expect(textOf(snapshot.subarray(0, at))).toBeUndefined();
    expect(textOf(snapshot.map((byte, index) => (index === at ? byte ^ 1 : byte))) ?? text).toBe(text);
  }
});

test.for<[string, (path: string) => unknown]>([
  ['a pipe', (path) => execFileSync('mkfifo', [path])],
  ['a folder', (path) => mkdirSync(path)],
  ['a damaged read-only file', (path) => writeFileSync(path, 'x', { mode: 0o400 })],
])('%s in the place of a snapshot is ignored, then replaced', ([what, create], { skip }) => {
  skip(what === 'a pipe' && !has('Unix commands'));
  const folder = newFolder();
  mkdirSync(folder);
  create(join(folder, name));
  expect(readCached(folder, name)).toBeUndefined();
  writeCached(folder, name, snapshot);
  expect(readCached(folder, name)?.text).toBe(text);
});

test('a cache that cannot be created stays empty', () => {
  const file = newFolder();
  writeFileSync(file, '');
  writeCached(join(file, 'below'), name, snapshot);
  expect(readCached(join(file, 'below'), name)).toBeUndefined();
});

test('a full cache drops the snapshots that were used longest ago', () => {
  const folder = newFolder();
  put(folder, snapshotName('read again'), 30);
  put(folder, snapshotName('old'), 20);
  put(folder, snapshotName('recent'), 10);
  readCached(folder, snapshotName('read again'));
  writeCached(folder, name, snapshot, 3 * snapshot.length);
  expect(readdirSync(folder).sort()).toEqual(['a', 'read again', 'recent'].map(snapshotName).sort());
});

test('writing a snapshot removes old snapshots of other builds and old temporary files, and keeps unrelated files', () => {
  const folder = newFolder();
  const month = 30 * 24 * 60;
  const [ours, recent, old] = [snapshotName('b'), name.replace(/^\w+/, 'recent'), name.replace(/^\w+/, 'old')];
  for (const file of [ours, old, 'notes.txt']) put(folder, file, month);
  for (const file of [recent, `${ours}.12-abc.tmp`]) put(folder, file, 60);
  put(folder, `${recent}.13-abc.tmp`, 0);
  writeCached(folder, name, snapshot);
  expect(readdirSync(folder).sort()).toEqual([name, ours, recent, `${recent}.13-abc.tmp`, 'notes.txt'].sort());
});
