import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { bin } from '../support/built-program.ts';
import { openTerminal, type TerminalUser } from './terminal.ts';

let person: TerminalUser | undefined;

afterEach(() => person?.stop());

function learn(lesson: string, ...flags: string[]): TerminalUser {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-e2e-'));
  person = openTerminal(process.execPath, [bin, 'learn', lesson, ...flags], {
    width: 100,
    height: 40,
    env: { XDG_CACHE_HOME: home, XDG_STATE_HOME: home },
  });
  return person;
}

test('the scene does not reveal the cause until the learner has answered and seen the evidence', async () => {
  const app = learn('static-pod-typo');
  await app.sees('1/6 · ', 30_000);
  expect(await app.sees('╰ scheduler')).not.toContain('✗');
  app.press('f6');
  await app.sees('2/6 · ');
  app.enters('4');
  expect(await app.sees('no output shows it yet')).not.toContain('✗');
  app.enters('kubectl describe pod -l app=web --show-events | grep -m 1 "Events:.*none"');
  await app.sees('Right: the scheduler');
  app.press('f6');
  await app.sees(/┗ ✗ scheduler[\s\S]*✗ its static pod/, 10_000);
}, 60_000);

test('a fix that grants too much keeps the goal open, and the screen says what is wrong with it', async () => {
  const app = learn('rbac-forbidden', '--lang', 'es');
  await app.sees('1/5 · ', 30_000);
  for (const step of [2, 3, 4]) {
    if (step > 2) app.enters('2');
    app.enters('siguiente');
    await app.sees(`${step}/5 · `);
  }
  await app.sees('robot no tiene el permiso list sobre pods en shop', 15_000);
  app.enters('kubectl create rolebinding views -n shop --clusterrole=view --serviceaccount=shop:robot');
  await app.sees(/○ Objetivo: [\s\S]*✗ El robot vuelve a contar/, 30_000);
  app.enters('deshacer');
  await app.sees(/^(?![\s\S]*El robot vuelve a contar)/, 30_000);
}, 90_000);
