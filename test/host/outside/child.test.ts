import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { childEnvironment } from '../../../src/host/outside/child-environment.ts';
import { ownKubeconfigs } from '../../../src/host/outside/own-kubeconfigs.ts';
import { treeIn } from '../../../src/host/outside/windows-tree.ts';
import { folderWith, textsIn } from '../../support/folders.ts';
import { has } from '../../support/tools.ts';
import { bundleParent } from './bundle-parent.ts';
import { isRunning, PATH, patiently, start } from './children.ts';

const HOME_FILES = { '.kube/config': 'real\n', '.npmrc': 'settings\n', 'bin/program': '#!/bin/sh\necho mine\n' };
/** Prints three ids: of the shell, of a child without our environment, and of an orphan in another process group. Signals are ignored. */
const TREE = `trap '' INT TERM HUP; env -i sleep 100 & echo $$ $! $(bash -c 'set -m; sleep 100 >/dev/null & echo $!')`;
const IDS = /^\d+ \d+ \d+\n/;

async function expectEnded(output: string): Promise<void> {
  expect(output).toMatch(IDS);
  await expect.poll(() => output.match(/\d+/g)?.filter(isRunning), patiently).toEqual([]);
}

describe.skipIf(!has('bash', 'Unix commands'))('a child', () => {
  it('runs in its folder without input, and ends after its last output', async () => {
    const long = '€'.repeat(100_000);
    const folder = realpathSync(folderWith({ long }));
    const seen = await start('cat; pwd >&2; cat long; exit 3', { folder }).ended;
    expect(seen).toEqual({ stdout: long, stderr: `${folder}\n`, statuses: [3] });
  });

  it('runs in bash, which has the command that activates a virtual environment', async () => {
    const folder = folderWith({ '.venv/bin/activate': 'export VIRTUAL_ENV=on' });
    expect((await start('source .venv/bin/activate && printenv VIRTUAL_ENV', { folder }).ended).stdout).toBe('on\n');
  });

  it.each([
    ['no-such-program', {}, 127],
    ['./text', { folder: folderWith({ text: '' }) }, 126],
    ['echo \0', {}, 126],
    ['true', { folder: join(folderWith(), 'missing') }, 126],
    ['true', { kubeconfig: join(folderWith(), 'missing') }, 126],
    ['true', { environment: { HOME: join(folderWith(), 'missing') } }, 0],
    ['kill $$', {}, 143],
  ])('reports the status of %j (case %#)', async (line, options, status) => {
    expect((await start(line, options).ended).statuses).toEqual([status]);
  });
});

describe('the environment', () => {
  const environmentOf = (user: Record<string, string>) =>
    childEnvironment(
      { HOME: '/real', ...user },
      { home: '/new', temporaryFolder: '/temporary', kubeconfig: '/trial' },
      ownKubeconfigs({ HOME: '/real' }),
    );

  it('has no variable that names another cluster', () => {
    const names = [
      'KUBERNETES_MASTER',
      'kubernetes_master',
      'KUBE_HOST',
      'HELM_KUBEAPISERVER',
      'K8S_AUTH_HOST',
      'MY_KUBECONFIG',
    ];
    expect(names.filter((name) => name in environmentOf({ [name]: 'real' }))).toEqual([]);
  });

  it('has no proxy for loopback', () => {
    expect(Object.values(environmentOf({ HTTPS_PROXY: 'proxy', http_proxy: 'proxy' }))).not.toContain('proxy');
    const list = '.example,127.0.0.1,localhost';
    expect(environmentOf({ no_proxy: '.example' })).toMatchObject({
      NO_PROXY: list,
      no_proxy: list,
    });
    expect(environmentOf({ NO_PROXY: '*' })).toMatchObject({ NO_PROXY: '*' });
  });

  it('keeps the caches where they are', () => {
    expect(environmentOf({ CARGO_HOME: '/own' })).toMatchObject({
      CARGO_HOME: '/own',
      GOPATH: '/real/go',
      XDG_CACHE_HOME: '/real/.cache',
    });
    expect(environmentOf({ GOENV: join(folderWith({ env: 'GOPATH=/own\n' }), 'env') })).not.toHaveProperty('GOPATH');
  });
});

describe.skipIf(!has('bash', 'Unix commands'))('no process is left', () => {
  const parentFile = join(folderWith(), 'parent.cjs');
  beforeAll(() => bundleParent(parentFile));

  it('after kill, which reports no exit and spares another child', async () => {
    const [killed, spared] = [start(`${TREE}; wait`), start(`${TREE}; wait`)];
    for (const { seen } of [killed, spared]) await expect.poll(() => seen.stdout, patiently).toMatch(IDS);
    killed.kill();
    await expectEnded(killed.seen.stdout);
    await start('true').ended;
    expect(killed.seen.statuses).toEqual([]);
    expect(spared.seen.stdout.match(/\d+/g)?.filter(isRunning)).toHaveLength(3);
  });

  it('after the shell has ended', async () => {
    await expectEnded((await start(TREE).ended).stdout);
  });

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
    ['SIGHUP', 129],
    ['SIGKILL', null],
    ['crash', 1],
  ] as const)('after a %s of ours', async (end, status) => {
    const env = { PATH, HOME: folderWith(HOME_FILES), TMPDIR: folderWith(), XDG_STATE_HOME: folderWith() };
    const keys = folderWith({ kubeconfig: '' });
    const parent = spawn(
      process.execPath,
      [parentFile, `${TREE}; echo please ${end}; wait`, join(keys, 'kubeconfig')],
      { env },
    );
    onTestFinished(() => void parent.kill());
    const closed = once(parent, 'close');
    const [output] = await once(parent.stdout.setEncoding('utf8'), 'data');
    if (end !== 'crash') parent.kill(end);
    expect((await closed)[0]).toBe(status);
    await expectEnded(output);
    // In the other cases, the endpoint removes its own folder.
    if (end === 'SIGKILL') await expect.poll(() => existsSync(keys), patiently).toBe(false);
    expect(readdirSync(env.TMPDIR)).toEqual([]);
    expect(textsIn(env.HOME)).toEqual(HOME_FILES);
  });
});

it('on Windows, the child of an earlier process with the same id is no part of the tree', () => {
  expect(treeIn('ParentProcessId  ProcessId\r\n20  8\r\n4  20\r\n20  12\r\n8  16\r\n12  24\r\n', 20)).toEqual([
    20, 12, 24,
  ]);
});
