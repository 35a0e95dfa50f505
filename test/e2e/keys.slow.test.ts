/** Typing in a lesson without having read a manual. */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { textFor } from '../../src/ui/tutor/app/text/text.ts';
import { bin } from '../support/built-program.ts';
import { VARIATION } from '../support/sweep.ts';
import { digitOf, openTerminal, type TerminalUser } from './terminal.ts';

/** Long timeout for a busy machine. */
const timeoutMs = 60_000;
let person: TerminalUser | undefined;
afterEach(() => person?.stop());

async function openLesson(id: string, language: 'en' | 'es', env: Record<string, string> = {}): Promise<TerminalUser> {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-keys-'));
  person = openTerminal(process.execPath, [bin, 'learn', id, '--lang', language], {
    env: { XDG_CACHE_HOME: home, XDG_STATE_HOME: home, ...env },
  });
  await person.sees(/ 1\/\d+ · /, timeoutMs);
  return person;
}

test('a new user can type the shown command, answer with a digit and go on with Enter, without leaving the prompt', async () => {
  const app = await openLesson('first-look', 'en');
  app.enters('kubectl get deployment web');
  await app.sees('Enter ▸ next step', timeoutMs);
  app.press('enter');
  app.enters(digitOf(await app.sees('2/6 · '), 'nobody asked'));
  await app.sees('Right: nobody asked for pods');
  app.type('ls');
  await app.sees('laptop:~$ ls');
  await app.escape();
  app.type('n');
  await app.sees('laptop:~$ lsn');
  expect(app.screen()).toContain('2/6 · ');
  app.press('ctrl+q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
}, 180_000);

test('Enter offers each command of a step once, even while one is running', VARIATION, async () => {
  const app = await openLesson('service-selector', 'es');
  app.press('enter', 'enter', 'enter', 'enter');
  await app.sees(/Connection refused[\s\S]*Enter ▸ cambios recientes/, timeoutMs);
  app.press('f7');
  await app.sees(textFor('es').lesson.noCommand);
});

test('a wide table is not wrapped, and the pager shows the rest', VARIATION, async () => {
  const app = await openLesson('etcd-farewell', 'en');
  app.type('ssh cp-1 etcdctl endpoint status -w table\r');
  await app.sees(/more columns.*\| +ENDPOINT +\| +ID +\|/s, timeoutMs);
  for (let press = 0; press < 9; press++) app.type('\x1b[1;2C');
  await app.sees('DOWNGRADE ENABLED');
  expect(app.screen()).not.toContain('ENDPOINT');
});

test('less takes the whole screen, finds a word, and gives the screen back', async () => {
  const app = await openLesson('first-look', 'en');
  app.enters('kubectl describe node node-1 | less');
  await app.sees(/^Name: +node-1/, timeoutMs);
  app.type('/^Allocatable\r');
  await app.sees(/^Allocatable:/);
  app.type('q');
  await app.sees('$ kubectl describe node node-1 | less');
  expect(app.screen()).not.toContain('Allocatable');
}, 180_000);

test('the shell explains how to leave vi before it opens', VARIATION, async () => {
  const programs = mkdtempSync(join(tmpdir(), 'k8sd-editor-'));
  writeFileSync(join(programs, 'vi'), '#!/bin/sh\n', { mode: 0o755 });
  const PATH = `${programs}:${process.env['PATH']}`;
  const app = await openLesson('first-look', 'en', { KUBE_EDITOR: '', EDITOR: '', PATH });
  app.enters('vi web.yaml');
  await app.sees('Esc, then :q! and Enter', timeoutMs);
  expect(app.hasMouse).toBe(false);
});

test("the user's own editor gets the terminal without mouse reports, and gives it back", async () => {
  const editor = join(mkdtempSync(join(tmpdir(), 'k8sd-editor-')), 'editor');
  writeFileSync(editor, '#!/bin/sh\necho my editor; read line; sed -i "s/replicas: 0/replicas: $line/" "$1"\n', {
    mode: 0o755,
  });
  const app = await openLesson('first-look', 'en', { KUBE_EDITOR: editor });
  app.enters('kubectl edit deployment web');
  await app.sees('my editor', timeoutMs);
  expect(app.hasMouse).toBe(false);
  app.enters('2');
  await app.sees('deployment.apps/web edited', timeoutMs);
  expect(app.hasMouse).toBe(true);
  app.enters('quit');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
}, 180_000);
