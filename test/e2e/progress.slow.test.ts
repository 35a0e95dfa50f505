import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { bin } from '../support/built-program.ts';
import { VARIATION } from '../support/sweep.ts';
import { openTerminal, type TerminalUser } from './terminal.ts';

/** Long timeout for a busy machine. */
const timeoutMs = 60_000;
let home = '';
let person: TerminalUser | undefined;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'k8sd-progress-'));
});

afterEach(() => person?.stop());

function open(...args: readonly string[]): TerminalUser {
  person = openTerminal(process.execPath, [bin, ...args], {
    width: 100,
    height: 40,
    env: { XDG_CACHE_HOME: home, XDG_STATE_HOME: home },
  });
  return person;
}

const progressOf = (id: string) =>
  JSON.parse(readFileSync(join(home, 'k8s-descompuesto/progress.json'), 'utf8')).lessons[id];

test('a lesson is solved even if the learner continues before the goal has held long enough', VARIATION, async () => {
  const app = open('learn', 'service-selector');
  await app.sees('1/5 · ', timeoutMs);
  app.press('f6');
  await app.sees('2/5 · ');
  app.press('f6');
  await app.sees('You have not answered yet');
  app.press('f6');
  await app.sees('3/5 · ');
  app.press('f6');
  await app.sees(/3\/5 · [\s\S]*You have not answered yet/);
  app.press('f6');
  await app.sees('4/5 · ');
  app.press('f6');
  await app.sees('The task is still open');
  app.type('kubectl set selector service web app=web');
  app.press('enter');
  await app.sees('checking', timeoutMs);
  app.press('f6');
  await app.sees('5/5 · ');
  await app.sees('Lesson complete', timeoutMs);
  expect(progressOf('service-selector')).toMatchObject({ done: true });
});

test('the cluster is restored after quitting and after the program was killed', async () => {
  const app = open('learn', 'first-look', '--lang', 'es');
  await app.sees('1/6 · ', timeoutMs);
  app.type('kubectl create namespace mine');
  app.press('enter');
  await app.sees('namespace/mine created', timeoutMs);
  app.press('ctrl+q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
  expect(app.screen().replaceAll('\n', '')).toMatch(/Siguiente: .*Para volver: node .*--lang ?es/);

  const back = open('learn', 'first-look');
  await back.sees('Your cluster is as you left it.', timeoutMs);
  back.type('kubectl create namespace yours');
  back.press('enter');
  await back.sees('namespace/yours created', timeoutMs);
  const saved = join(home, 'k8s-descompuesto/lessons/first-look.json');
  await vi.waitFor(() => expect(readFileSync(saved, 'utf8').includes('namespace yours')).toBe(true), timeoutMs);
  process.kill(back.pid, 'SIGKILL');
  await back.stop();

  const again = open('learn', 'first-look');
  await again.sees('Your cluster is as you left it.', timeoutMs);
  again.type('kubectl get namespaces');
  again.press('enter');
  await again.sees(/mine +Active[\s\S]*yours +Active/, timeoutMs);
}, 240_000);

test('the lesson runs a skipped command that later steps need', VARIATION, async () => {
  const app = open('learn', 'press-enter');
  await app.sees('1/6 · ', timeoutMs);
  app.press('f6');
  await app.sees(/2\/6 · .*the part that you skipped/s, timeoutMs);
  app.enters('kubectl get deployments -o name');
  await app.sees('deployment.apps/web', timeoutMs);
});

test('a single wrong word or key neither restarts the lesson, reveals the answer nor quits', VARIATION, async () => {
  const app = open('learn', 'first-look');
  await app.sees('1/6 · ', timeoutMs);
  app.enters('restart');
  await app.sees('This throws your cluster away');
  app.enters('solution');
  await app.sees('does not count as unaided');
  expect(app.screen()).not.toContain('kubectl scale');
  app.type('\x04');
  await app.sees('Ctrl-D again quits');
  app.enters('lessons');
  await app.sees(/First steps .* 0 of 21/);
  app.type('qq');
  await app.sees('q again quits');
  expect(app.hasEnded).toBe(false);
  app.type('q');
  expect(await app.ended()).toMatchObject({ status: 0, restored: true });
});
