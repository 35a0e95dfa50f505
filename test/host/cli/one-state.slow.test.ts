/** Several processes of `shell` with one `--state`. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { holdFile } from '../../../src/host/nodejs/hold-file.ts';
import { bin } from '../../support/built-program.ts';
import { folderWith } from '../../support/folders.ts';

test('runs take turns, one that is ended saves its changes, and one that is killed blocks nobody', async () => {
  const folder = folderWith();
  const env = { ...process.env, XDG_STATE_HOME: folderWith() };
  symlinkSync('s.json', join(folder, 'link.json'));
  const start = (script: string, state = 's.json') => {
    const words = ['shell', '--cluster', 'single', '--state', state, '-c', script];
    const child = spawn(process.execPath, [bin, ...words], { cwd: folder, env });
    onTestFinished(() => void child.kill('SIGKILL'));
    return child;
  };
  const both = [start('kubectl create cm a'), start('kubectl create cm b', 'link.json')];
  expect(await Promise.all(both.map(({ stdout }) => text(stdout)))).toEqual(
    ['a', 'b'].map((name) => `configmap/${name} created\n`),
  );
  for (const signal of ['SIGHUP', 'SIGKILL'] as const) {
    const child = start(`kubectl create cm ${signal.toLowerCase()}; sleep infinity`);
    await once(child.stdout, 'data');
    expect(await holdFile(join(folder, 's.json'), { limitMs: 50, onWait() {} })).toBe(child.pid);
    child.kill(signal);
    await once(child, 'exit');
  }
  // The id of a killed process may belong to another one by now.
  if (process.platform === 'linux') writeFileSync(join(folder, `s.json.${process.pid}-1.lock`), '');
  expect(await text(start('kubectl get cm -o name | grep -v root-ca').stdout)).toBe(
    'configmap/a\nconfigmap/b\nconfigmap/sighup\n',
  );
  expect(readdirSync(folder).sort()).toEqual(['link.json', 's.json']);
}, 120_000);
