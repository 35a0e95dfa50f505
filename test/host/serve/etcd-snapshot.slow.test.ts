import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { say } from '../../shell/laptop/transcript.ts';
import { serveCluster } from './served-cluster.ts';

const [etcd = '', etcdctl = ''] = [findProgram('etcd'), findProgram('etcdctl')];

function run(words: string, env: Readonly<Record<string, string>>, cwd: string): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(etcdctl, words.split(' '), { env, cwd }, (error, stdout, stderr) =>
      error === null ? resolve(stdout) : reject(new Error(stderr)),
    );
  });
}

async function freeUrl(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  return `http://127.0.0.1:${typeof address === 'object' ? address?.port : 0}`;
}

it.skipIf(etcd === '' || etcdctl === '')(
  'saves snapshots that a real etcd can restore, with users and roles (skipped if etcd-server is not installed)',
  async () => {
    const { directory, etcd: served, end } = await serveCluster('single', { etcd: true });
    const ours = (words: string) => run(words, served?.settings ?? {}, directory);
    await ours('put shop open');
    await ours('put gone x');
    await ours('del gone');
    const wanted = await ours('get /registry/clusterroles --prefix');
    for (const line of [
      'user add root:sésame',
      'user add ana:pw',
      'role add shop',
      'role grant-permission shop read shop',
      'user grant-role ana shop',
      'auth enable',
    ])
      await ours(line);
    await ours('snapshot save saved.db --user root:sésame');
    expect(wanted.length).toBeGreaterThan(10_000);
    await run('snapshot restore saved.db --data-dir restored', { ETCDCTL_API: '3' }, directory);

    const [clients, peers] = [await freeUrl(), await freeUrl()];
    const flags = { 'listen-client-urls': clients, 'advertise-client-urls': clients, 'listen-peer-urls': peers };
    const words = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    const real = spawn(etcd, [`--data-dir=${join(directory, 'restored')}`, ...words], { stdio: 'ignore' });
    onTestFinished(() => void real.kill('SIGKILL'));
    const theirs = (line: string, user = 'root:sésame') =>
      run(line, { ETCDCTL_API: '3', ETCDCTL_ENDPOINTS: clients, ...(user && { ETCDCTL_USER: user }) }, directory);
    expect(await theirs('get shop')).toBe('shop\nopen\n');
    expect(await theirs('get gone')).toBe('');
    expect(await theirs('get /registry/clusterroles --prefix')).toBe(wanted);
    expect(await theirs('put shop closed')).toBe('OK\n');
    expect(await theirs('get shop', 'ana:pw')).toBe('shop\nclosed\n');
    await expect(theirs('put shop x', 'ana:pw')).rejects.toThrow('permission denied');
    await expect(theirs('get shop', 'ana:wrong')).rejects.toThrow('authentication failed');
    await expect(theirs('get shop', '')).rejects.toThrow('user name is empty');
    real.kill('SIGKILL');
    await once(real, 'exit');
    end();
  },
);

it.skipIf(etcdctl === '')(
  'refuses a snapshot that would lack a password (skipped if etcd-client is not installed)',
  async () => {
    const { directory, etcd: served, end, world } = await serveCluster('single', { etcd: true });
    onTestFinished(end);
    await say(createShell(createGateway(world)), 'ssh cp-1 etcdctl user add ana:pw');
    await expect(run('snapshot save saved.db', served?.settings ?? {}, directory)).rejects.toThrow(
      /not simulated: .* ana/,
    );
  },
);
