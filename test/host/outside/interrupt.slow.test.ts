import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { bin } from '../../support/built-program.ts';
import { folderWith, textsIn } from '../../support/folders.ts';
import { unpacked } from '../serve/real-tools.ts';
import { isRunning, PATH, patiently } from './children.ts';

it("try --run gives ~/.kube/config the trial's cluster, and Ctrl-C leaves no process and no keys", async () => {
  const cwd = folderWith();
  const env = {
    PATH,
    HOME: folderWith({ '.kube/config': 'real' }),
    TMPDIR: folderWith(),
    XDG_STATE_HOME: folderWith(),
    K8SD_NO_CACHE: '1',
    K8SD_TRUST_DIST: '1',
  };
  const line = `"${unpacked('kubectl')}" --kubeconfig ~/.kube/config get nodes > nodes; sleep 100 & echo $$ $! > ids; wait`;
  const program = spawn(process.execPath, [bin, 'try', 'my-scheduler', '--run', line], { cwd, env, stdio: 'ignore' });
  onTestFinished(() => void program.kill());
  const closed = once(program, 'close');
  const ids = () => textsIn(cwd)['ids']?.match(/\d+/g) ?? [];
  const ourFolders = () => readdirSync(env.TMPDIR).filter((name) => name.startsWith('k8s'));
  await expect.poll(ids, patiently).toHaveLength(2);
  expect(textsIn(cwd)['nodes']).toContain('node-1');
  expect(ourFolders()).toHaveLength(2);

  program.kill('SIGINT');
  expect(await closed).toEqual([130, null]);
  await expect.poll(() => ids().filter(isRunning), patiently).toEqual([]);
  expect(ourFolders()).toEqual([]);
  expect(Object.values(textsIn(env.XDG_STATE_HOME)).join()).not.toContain('client-key');
  expect(textsIn(env.HOME)['.kube/config']).toBe('real');
});
