import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { bootedWorld } from '../../src/shell/boot/booted-world.ts';
import { kubeadmFiles } from '../../src/sim/cluster/bootstrap/files.ts';
import { NAMED_CLUSTERS, readBootSnapshot } from '../../src/sim/cluster/world.ts';
import { hashPlain } from '../../src/sim/kernel/hash.ts';
import { bin, dist } from '../support/built-program.ts';
import { VARIATION } from '../support/sweep.ts';
import { digitOf, openTerminal, type TerminalUser } from './terminal.ts';

let person: TerminalUser | undefined;

afterEach(() => person?.stop());

function open(
  args: readonly string[],
  home: string,
  size = { width: 100, height: 40 },
  env: Record<string, string> = {},
): TerminalUser {
  person = openTerminal(process.execPath, [bin, ...args], {
    ...size,
    env: { XDG_CACHE_HOME: home, XDG_STATE_HOME: home, ...env },
  });
  return person;
}

test('data precomputed by the build is up to date', async () => {
  const files = JSON.parse(readFileSync(join(dist, 'small-cluster.json'), 'utf8'));
  expect(files).toEqual(Object.fromEntries(kubeadmFiles({ ...NAMED_CLUSTERS.small })));
  const image = readBootSnapshot(readFileSync(join(dist, 'small-booted.json'), 'utf8'));
  expect(hashPlain(image.state)).toBe((await bootedWorld(NAMED_CLUSTERS.small, 1)).hashState());
});

test('the learner fixes the first lesson, and progress is saved', async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
  const app = open([], home);
  await app.sees(/▸ Start +Fix your first/);
  await app.sees(/Service web[\s\S]*node-3/);
  app.press('enter');
  await app.sees('1/6 · ', 30_000);
  app.enters('next');
  app.enters(digitOf(await app.sees('2/6 · '), 'nobody asked'));
  await app.sees('no output shows it yet');
  app.enters('kubectl get deployment web');
  await app.sees(/web +0\/0[\s\S]*Right: /, 15_000);
  app.press('enter');
  await app.sees('3/6 · ');
  app.press('enter');
  await app.sees('~$ kubectl scale deployment web --replicas=3');
  app.press('enter');
  await app.sees('deployment.apps/web scaled', 15_000);
  await app.sees('✓ Solved', 30_000);
  app.press('enter');
  app.clicks(`${digitOf(await app.sees('4/6 · '), 'the control')}  the control plane`);
  await app.sees('As you expected');
  app.press('enter');
  await app.sees('5/6 · ');
  app.press('enter');
  await app.sees('~$ slowly');
  app.press('enter');
  await app.sees('You ask the control plane to scale Deployment web.', 30_000);
  await app.escape();
  await app.sees('Enter ▸ next step');
  app.press('enter');
  await app.sees('6/6 · ');
  await app.sees(/web +3\/3[\s\S]*Enter ▸ see what you have learned/);
  app.press('enter');
  await app.sees(/You declare how many pods[\s\S]*Enter ▸ next lesson/);
  app.enters('timeline');
  await app.sees('web has three ready pods.');
  app.type('q');
  await app.sees('Lesson complete');
  app.enters('lessons');
  await app.sees(/1 of 59[\s\S]*First steps .* 1 of 21/);
  app.press('q', 'q', 'q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
  const { lessons } = JSON.parse(readFileSync(join(home, 'k8s-descompuesto/progress.json'), 'utf8'));
  expect(lessons['first-look']).toMatchObject({ done: true, unaided: [] });
}, 120_000);

test('in the sandbox, a component can be inspected, and time paused, stepped and rewound', {
  ...VARIATION,
  timeout: 90_000,
}, async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
  mkdirSync(join(home, 'k8s-descompuesto'));
  writeFileSync(join(home, 'k8s-descompuesto/progress.json'), '{"version":');
  const app = open(['--lang', 'es'], home, { width: 100, height: 30 });
  await app.sees('progress.json.damaged-1');
  app.press('x');
  await app.sees('$ fault inject power node-', 30_000);
  app.press('s');
  await app.sees('kubernetes-admin@laptop:~$');
  app.type('echo hola | tr a-z A-Z');
  app.press('enter');
  await app.sees('HOLA', 30_000);
  app.enters('kubectl get nodes,services -o name | xargs');
  await app.sees(/node\/node-3 service\/kubernetes *$/m, 15_000);
  app.enters('radiografía etcd');
  await app.sees(/cp-1\/etcd +● leader[\s\S]*★ cp-1 líder/);
  app.enters('pausa');
  await app.sees('parado');
  app.enters('traza');
  app.type('.');
  app.type(',');
  await app.sees('Retrocediste');
  app.press('ctrl+q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
});

test('a talk in plain lines opens as a lesson, which Enter can turn', { ...VARIATION, timeout: 60_000 }, async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
  const app = open(['learn', 'descomponiendo', '--present', '--screen-reader'], home, { width: 100, height: 40 });
  await app.sees('opens as an ordinary lesson');
  await app.sees('kubernetes-admin@laptop:~$', 30_000);
  app.press('enter');
  await app.sees('step 2 of');
  app.enters(':quit');
  expect(await app.ended()).toMatchObject({ status: 0 });
});

test('a lesson works in plain lines, for a screen reader', async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
  const app = open(['--screen-reader'], home, { width: 100, height: 40 });
  await app.sees('1. Start.');
  app.enters('x');
  await app.sees(/\$ fault inject power node-[\s\S]*Type x to switch node-\d on again/, 30_000);
  app.type('s');
  app.press('enter');
  await app.sees('kubernetes-admin@laptop:~$');
  app.type(':cluster');
  app.press('enter');
  await app.sees(/Node node-3(:| is)/);
  expect(app.screen()).not.toMatch(/[│╭●]/);
  await app.sees(/coredns.*Running/, 60_000);
  app.type('kubectl get nodes -w\r');
  await app.sees('node-3   Ready');
  app.press('ctrl+c');
  app.type('echo -n ha; echo lf | tr -d "\\n"\r');
  await app.sees(/half\n/);
  app.type(':quit');
  app.press('enter');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
}, 120_000);
