/** The screens in a real terminal with a fake cluster, and restoring the terminal after every kind of exit. */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { bundleProgram } from '../../scripts/bundle.mjs';
import { root } from '../../scripts/changes.cjs';
import { WHERE_TO_REPORT } from '../../src/sim/lib/project-address.ts';
import { VARIATION } from '../support/sweep.ts';
import { openTerminal, type TerminalUser } from './terminal.ts';

const place = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
const env = { XDG_CACHE_HOME: join(place, 'cache'), XDG_STATE_HOME: join(place, 'state') };
let person: TerminalUser | undefined;

beforeAll(async () => {
  const ids = { build: 'fake', simulator: 'fake' };
  await bundleProgram({ outdir: place, ids, isDev: true, entries: { main: 'test/ui/ink/fake-tutor.ts' } });
  writeFileSync(join(place, 'package.json'), '{ "type": "module" }');
});

afterEach(() => person?.stop());

function open(size: { width?: number; height?: number } = {}, more: Record<string, string> = {}): TerminalUser {
  const options = { ...size, env: { ...env, ...more } };
  person = openTerminal(process.execPath, [join(root, 'scripts/dev-main.mjs'), place], options);
  return person;
}

const welcome = '▸ Continue';

test('the user can open a lesson, answer a question, use the shell and quit', async () => {
  const app = open({ width: 120, height: 40 });
  await app.sees(welcome);
  app.press('enter');
  await app.sees('What do you expect to be wrong?');
  app.enters('2');
  await app.sees('As you expected');
  app.enters('next');
  await app.sees('Find out why, and repair it.');
  app.press('enter');
  await app.sees('laptop:~$ kubectl get endpointslices');
  app.press('enter');
  await app.sees('you said kubectl get endpointslices');
  app.type('kubec');
  app.press('tab');
  app.enters('x');
  await app.sees('you said kubectl x');
  app.press('ctrl+r');
  app.type('endp');
  await app.sees("(search) 'endp': kubectl get endpointslices");
  app.press('enter');
  app.enters('xray etcd');
  await app.sees(/X-ray: cp-1\/etcd[\s\S]*follower.*candidate/);
  app.press('f2');
  await app.sees('Radiografía: cp-1/etcd');
  app.enters('lecciones');
  await app.sees('sigue aquí');
  app.press('q', 'q', 'q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
});

test('the mouse clicks until the word mouse leaves it to the terminal', async () => {
  const app = open();
  await app.sees(welcome);
  app.clicks('Sandbox');
  await app.sees('laptop:~$');
  expect(app.hasMouse).toBe(true);
  app.enters('mouse');
  await app.sees('The mouse now selects text');
  expect(app.hasMouse).toBe(false);
  app.enters('mouse');
  await app.sees('The mouse clicks');
  expect(app.hasMouse).toBe(true);
  app.enters('quit');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
});

test('each signal restores the terminal and gives its exit status', VARIATION, async () => {
  for (const [signal, status] of [
    ['SIGTERM', 143],
    ['SIGHUP', 129],
    ['SIGINT', 130],
    ['SIGQUIT', 131],
    ['SIGALRM', 142],
  ] as const) {
    const app = open();
    await app.sees(welcome);
    await expect.poll(() => app.hasMouse).toBe(true);
    process.kill(app.pid, signal);
    expect([signal, await app.ended()]).toEqual([signal, expect.objectContaining({ status, restored: true })]);
  }
});

test('a bug restores the terminal, prints how to report it and exits with status 70', async () => {
  const app = open();
  await app.sees(welcome);
  app.press('s');
  await app.sees('laptop:~$');
  app.type('crash');
  app.press('enter');
  const { status, restored, screen } = await app.ended();
  expect({ status, restored }).toEqual({ status: 70, restored: true });
  expect(screen).toContain('this is our bug');
  expect(screen).toContain('made up');
  expect(screen.replace(/\s/g, '')).toContain(`Please report it ${WHERE_TO_REPORT}`.replace(/\s/g, ''));
});

test('Ctrl-Z restores the terminal while suspended; SIGCONT redraws everything', async () => {
  const app = open();
  await app.sees(welcome);
  app.press('ctrl+z');
  await app.sees(/^(?![\s\S]*▸ Continue)/);
  expect(app.hasMouse).toBe(false);
  // The process stops itself shortly after restoring the terminal.
  const goesOn = () => {
    process.kill(app.pid, 'SIGCONT');
    return app.screen();
  };
  await expect.poll(goesOn, { interval: 200, timeout: 10_000 }).toContain(welcome);
  expect(app.hasMouse).toBe(true);
  app.press('q', 'q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
});

test('on Windows, which cannot stop a process, Ctrl-Z does nothing', VARIATION, async () => {
  const windows = 'data:text/javascript,Object.defineProperty(process,%22platform%22,{value:%22win32%22})';
  // Without Windows' TEMP, Node would write its cache into the working directory.
  const app = open({}, { NODE_OPTIONS: `--import=${windows}`, NODE_DISABLE_COMPILE_CACHE: '1' });
  await app.sees(welcome);
  app.press('ctrl+z', 's');
  await app.sees('laptop:~$');
  app.press('ctrl+q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
});

test('the screen adapts to every terminal size, even too small ones', async () => {
  const app = open({ width: 120, height: 40 });
  await app.sees(welcome);
  await app.resize(60, 16);
  await app.sees(/^.*k8s.*\n(?:.*\n){14}.*choose/);
  await app.resize(30, 8);
  await app.sees('too small');
  await app.resize(80, 24);
  // The first and the last of 24 rows, in one frame.
  await app.sees(/^.*k8s-descompuesto.*\n(?:.*\n){22}.*help/);
  app.press('ctrl+c', 'ctrl+c');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
});

test('a paste of 3 MB is refused with a message, and typing still works', VARIATION, async () => {
  const app = open();
  await app.sees(welcome);
  app.press('s');
  await app.sees('laptop:~$');
  app.type(`\x1b[200~${'x'.repeat(3_000_000)}\x1b[201~`);
  await app.sees('3.0 MB', 15_000);
  app.type('still here');
  app.press('enter');
  await app.sees('you said still here');
});

test('only changed rows are written', VARIATION, async () => {
  const app = open({ width: 120, height: 40 });
  await app.sees(welcome);
  app.press('down', 'enter');
  await app.sees('continue here');
  await new Promise((resolve) => setTimeout(resolve, 2_000));
  const before = app.written;
  app.press('down');
  await app.sees(/▸ .*(Electives|Glossary)/);
  await new Promise((resolve) => setTimeout(resolve, 20));
  // A full frame has 10 kB.
  expect(app.written - before).toBeLessThan(3_000);
});
