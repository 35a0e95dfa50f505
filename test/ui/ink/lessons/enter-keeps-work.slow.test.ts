/** Enter, also pressed twice, keeps an unfinished exam and the sandbox's cluster. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bootedWorld } from '../../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import type { TutorOpening } from '../../../../src/ui/tutor/app/set-up.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';
import { openTutor } from '../open-tutor.ts';

const patience = { timeout: 300_000 };

async function open(opening: TutorOpening, home = mkdtempSync(join(tmpdir(), 'k8sd-enter-'))) {
  const app = await openTutor(1, 'en', opening, { XDG_STATE_HOME: home });
  onTestFinished(app.close);
  return { ...app, home, savedExam: () => app.tutor.options.exams?.refresh() };
}

async function leaveExam() {
  const app = await open({ exam: { certificate: 'CKAD', tasks: 2, seed: 1 } });
  app.press('enter');
  await app.sees('Cluster 1 · context');
  await app.run('kubectl create configmap kept');
  app.tutor.options.exams?.keep();
  app.close();
  return { home: app.home, id: app.savedExam()?.id };
}

test('Enter continues an unfinished exam, whatever the plan asks for', patience, async () => {
  const { home, id } = await leaveExam();
  const ways: readonly (readonly [TutorOpening, ...keys: string[]])[] = [
    [{ exam: { certificate: 'CKA', tasks: 16 } }, 'enter', 'enter'],
    [{ exam: { certificate: 'CKAD', tasks: 16 } }, 'r'],
    [{ exam: { certificate: 'CKAD', tasks: 2, seed: 2 } }, 'D', 'enter', 'enter'],
    [{}, 'E', 'C', '+', 'enter', 'enter'],
  ];
  for (const [opening, ...keys] of sweep(ways, oneIn(4))) {
    const app = await open(opening, home);
    app.press(...keys);
    await app.sees('Cluster 1 · context');
    await app.run('kubectl get configmap kept -o name');
    expect([app.tutor.shell?.terminal.lastOutput, app.savedExam()?.id]).toEqual(['configmap/kept\n', id]);
    app.close();
  }
});

test('D asks, and replaces the unfinished exam only if it is the next key too', patience, async () => {
  const { home, id } = await leaveExam();
  const app = await open({ exam: { certificate: 'CKA', tasks: 3 } }, home);
  expect(app.screen()).toMatch(/⏎ ▸ Continue the exam[\s\S]*D begins a new exam[\s\S]*⏎ continue /);
  app.press('D', '-', '-', 'D');
  expect([app.tutor.state.exam.phase, app.savedExam()?.id]).toEqual(['planning', id]);
  app.press('D');
  await app.sees('Task 1 of 1');
  app.tutor.options.exams?.keep();
  expect(app.savedExam()).toMatchObject({ certificate: 'CKA', tasks: [{}] });
});

test('the sandbox saves a changed cluster before the menu replaces it', patience, async () => {
  const app = await open({ world: await bootedWorld(NAMED_CLUSTERS.single, 1), isOld: true });
  const saved = () => app.tutor.sandbox.savedMoments();
  const choose = async (row: string) => {
    await app.run('menu');
    app.press('/', ...row, 'enter', 'enter');
    await app.settled();
    // The second Enter may have put a command into the prompt.
    app.press('ctrl+u');
  };
  await app.run('kubectl create configmap kept');
  await choose('cluster: single');
  await app.sees('Your previous cluster was kept as single:');
  expect(saved().map(({ path }) => readFileSync(path, 'utf8').includes('configmap kept'))).toEqual([true]);

  await app.run('kubectl create namespace other');
  await choose('Open: single ');
  await app.run('kubectl get configmap kept -o name');
  expect(app.tutor.shell?.terminal.lastOutput).toBe('configmap/kept\n');

  // A cluster without changes leaves no file.
  await choose('cluster: single');
  expect(saved()).toHaveLength(2);
});
