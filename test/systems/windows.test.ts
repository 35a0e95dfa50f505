/** The installed package on Node for Windows, under Wine. Wine's console is not Windows', so no test here draws a screen. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { bundleParent } from '../host/outside/bundle-parent.ts';
import { runReal } from '../host/serve/real-tools.ts';
import { copyLibraryUser, LIBRARY_USER_OUTPUT } from './library-user.ts';
import { newFolder, outputOf, patiently, start } from './processes.ts';
import { newestNode, packageBin } from './systems.ts';
import { PROJECT, sharedWindows } from './wine.ts';

const { cmd, pathOf } = sharedWindows();
const program = (words: string) => cmd(`node node_modules\\k8s-descompuesto\\bin\\k8s-descompuesto.cjs ${words}`);

it('doctor finds nothing wrong, and names the paths of Windows', async () => {
  const output = await outputOf(program('doctor'));
  expect(output).toMatch(/ C:\\users\\.*progress\.json/);
});

it('a saved session opens again, and has the same hash chain as on Linux', async () => {
  const script = 'kubectl create deployment web --image=nginx --replicas=2; kubectl rollout status deployment web';
  const onLinux = join(newFolder(), 'session.json');
  const hashOf = (file: string): string => JSON.parse(readFileSync(file, 'utf8')).hash;
  const printed = await outputOf(start(newestNode, [packageBin(), 'shell', '--state', onLinux, '-c', script]));

  expect(await outputOf(program(`shell --state "mi sesión.json" -c "${script}"`))).toBe(printed);
  expect(hashOf(pathOf(`${PROJECT}\\mi sesión.json`))).toBe(hashOf(onLinux));
  const again = program(`shell --state "${PROJECT}\\mi sesión.json" -c "kubectl get deployment web"`);
  expect(await outputOf(again)).toMatch(/^NAME .*\nweb +2\/2 .*\n$/);
});

it('the first lesson plays to its end', async () => {
  const output = await outputOf(program('learn first-look --auto'));
  expect(output).toContain('deployment.apps/web scaled');
  expect(output).toMatch(/✓ web has three ready pods[\s\S]*step 6 of 6/);
});

it('the library serves a client', async () => {
  copyLibraryUser(pathOf(PROJECT));
  expect(await outputOf(cmd('node use-library.mjs'))).toBe(LIBRARY_USER_OUTPUT);
});

it('serve answers the kubectl command that it suggests', async () => {
  const served = program('serve --cluster single --port 0');
  await expect.poll(served.output, patiently).toContain('Ctrl-C');
  const [, kubeconfig = ''] = /set "KUBECONFIG=(C:\\.*)"/.exec(served.output()) ?? [];
  const [, suggested = ''] = /^ +kubectl (.*)$/m.exec(served.output()) ?? [];
  const { stdout, stderr } = await runReal('kubectl', suggested.split(' '), pathOf(kubeconfig));
  expect(stdout + stderr).toMatch(/^node-1 +Ready/m);
});

describe('the command of --run', () => {
  const parentOf = (line: string) => cmd(`node parent.cjs "${line}" kubeconfig`);
  beforeAll(async () => {
    await bundleParent(pathOf(`${PROJECT}\\parent.cjs`));
    cpSync(join(import.meta.dirname, 'programs/process-tree.mjs'), pathOf(`${PROJECT}\\process-tree.mjs`));
    writeFileSync(pathOf(`${PROJECT}\\kubeconfig`), 'trial');
  });

  it('plays a trial with a program that talks to its cluster', async () => {
    cpSync(join(import.meta.dirname, '../host/outside/bare-client.mjs'), pathOf(`${PROJECT}\\bare-client.mjs`));
    writeFileSync(pathOf(`${PROJECT}\\once.mjs`), "import { get } from './bare-client.mjs'; await get('nodes');");
    const trial = program('try my-scheduler --lang en --run "node once.mjs"');
    expect(await trial.ended).toBe(1);
    expect(trial.output()).toMatch(/still has no node.*had ended with status 0.*GET \/api\/v1\/nodes → 200/s);
  });

  it.each([
    ['no-such-program', 127],
    ['node -e process.exitCode=3', 3],
  ])('%s ends with status %i', async (line, status) => {
    expect(await outputOf(parentOf(line))).toContain(`status ${status}\n`);
  });

  it.each([
    ['kill', 0],
    ['interrupt', 130],
  ])('leaves no process, junction or copy after: %s', async (wish, status) => {
    const parent = parentOf(`node process-tree.mjs start ${wish}`);
    expect(await parent.ended).toBe(status);
    expect(parent.output()).toContain('trial, please');
    expect(JSON.parse(await outputOf(cmd('node process-tree.mjs check')))).toEqual({ running: [], inHome: [] });
  });
});
