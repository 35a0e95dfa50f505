import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { whileLocked } from '../../../src/host/nodejs/hold-file.ts';

const newPath = () => join(mkdtempSync(join(tmpdir(), 'k8sd-lock-')), 'file');

/** Starts a process that has a lock on the file, and runs the script. */
async function holder(path: string, script: string) {
  const child = spawn(process.execPath, ['-e', script]);
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child, 'spawn');
  const start =
    process.platform === 'linux' ? readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(') ')[1]!.split(' ')[19] : 0;
  const lock = `${path}.${child.pid}-${start}.lock`;
  writeFileSync(lock, '');
  child.stdin.end(lock);
  return child;
}

test('a save has a lock while it runs, also in a new folder', () => {
  const path = join(newPath(), 'below');
  const locks = () => readdirSync(dirname(path)).length;
  expect([whileLocked(path, locks), locks()]).toEqual([1, 0]);
});

test('a save waits for a living process, also when that takes two seconds', async () => {
  const path = newPath();
  await holder(
    path,
    `const lock = fs.readFileSync(0, 'utf8');
    setTimeout(() => { fs.writeFileSync(${JSON.stringify(path)}, 'theirs'); fs.rmSync(lock); }, 2000)`,
  );
  await new Promise((resolve) => setImmediate(resolve));
  expect(whileLocked(path, () => readFileSync(path, 'utf8'))).toBe('theirs');
});

test('the lock of a killed process is removed', async () => {
  const path = newPath();
  const child = await holder(path, 'setInterval(() => {}, 1000)');
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(whileLocked(path, () => readdirSync(dirname(path)))).toEqual([expect.stringContaining(`.${process.pid}-`)]);
});
