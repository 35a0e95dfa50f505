/** The sandbox: faults, `why`, the timeline, forks, and sharing a cluster. */
import { mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { VARIATION } from '../support/sweep.ts';
import { openProgram, type TerminalUser } from './terminal.ts';

const open = (args: readonly string[], home: string) => openProgram(home, { width: 100, height: 30 }, ...args);

/** The sandbox boots in real time, so increase the speed. */
async function boot(app: TerminalUser): Promise<void> {
  await app.sees('kubectl get', 20_000);
  app.enters('speed 10');
  await app.sees(/▸ 0:0[1-9]:[\s\S]*API server .* etcd /, 60_000);
}

test('a fault can be injected from the menu, explained, rewound, forked and shared', async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
  const app = open(['--cluster', 'single'], home);
  await boot(app);

  app.enters('faults');
  await app.sees('a machine loses power');
  for (let i = 0; i < 3; i++) app.press('down');
  app.press('enter');
  await app.sees('On which machine?');
  app.press('down');
  app.press('enter');
  await app.sees('power node-1 (fault heal 1 repairs it)', 15_000);

  app.enters('trace');
  app.type('>');
  await app.sees('node-1 Ready → NotReady', 60_000);
  app.type('w');
  await app.sees('somebody injected the fault “power node-1”');
  app.press('enter');
  await app.sees('The cluster as it was at');
  app.type('\x1b[D');
  app.type('d');
  await app.sees('powered true → false');
  app.type('g');
  await app.sees('What came after is kept');
  app.press('q');
  app.enters('xray node/node-1');
  await app.sees('node/node-1  ● Ready');

  app.enters('menu');
  await app.sees('Save this moment');
  app.press('enter');
  await app.sees('Name: single-0-');
  app.press('enter');
  await app.sees('Saved in');
  app.press('ctrl+q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });

  const sandbox = join(home, 'k8s-descompuesto/sandbox');
  const saved = readdirSync(sandbox).find((name) => name.startsWith('single-0-')) ?? '';
  const again = open(['--lang', 'es', '--state', join(sandbox, saved)], home);
  await again.sees('parado', 60_000);
  again.enters('radiografía node/node-1');
  await again.sees('node/node-1  ● Ready');
  again.press('ctrl+q');
  expect(await again.ended()).toMatchObject({ status: 0, restored: true });
}, 240_000);

test('after quitting, the cluster is offered in the menu at the next start', {
  ...VARIATION,
  timeout: 120_000,
}, async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
  const app = open(['--cluster', 'single'], home);
  await boot(app);
  app.type('kubectl create configmap mine --from-literal=a=b\r');
  await app.sees('configmap/mine created', 20_000);
  app.press('ctrl+q');
  expect((await app.ended()).status).toBe(0);

  const again = open([], home);
  await again.sees('Sandbox', 60_000);
  again.type('s');
  await again.sees('Your earlier clusters are kept', 20_000);
  again.enters('menu');
  await again.sees(/Open: single +\w{3} \d+, \d{4}/);
  for (let i = 0; i < 12; i++) again.press('down');
  again.press('enter');
  await again.sees('This is your cluster, as you left it', 60_000);
  again.type('kubectl get configmap mine\r');
  await again.sees(/mine +1 /, 20_000);
});
