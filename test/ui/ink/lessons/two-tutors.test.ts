/** Two tutors with one state folder, on the same lesson or both in the sandbox. */
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { bootedWorld } from '../../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import type { TutorOpening } from '../../../../src/ui/tutor/app/set-up.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

let home = '';
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'k8sd-two-'));
});
afterEach(() => vi.restoreAllMocks());

const read = (path: string) => readFileSync(join(home, 'k8s-descompuesto', path), 'utf8');
const copies = () => readdirSync(join(home, 'k8s-descompuesto/sandbox'));
const keep = (app: OpenTutor) => app.tutor.options.lessons.keep();

async function open(opening: TutorOpening = { lessonId: 'first-look' }) {
  const app = await openTutor(1, 'en', opening, { XDG_STATE_HOME: home });
  onTestFinished(app.close);
  await app.settled();
  return app;
}

test("a forgotten tutor leaves the other's cluster and step, says so, and can continue with them", async () => {
  const [first, forgotten] = [await open(), await open()];
  await first.run('kubectl create configmap from-a');
  await first.run('next');
  keep(first);
  await forgotten.run('kubectl create configmap from-b');
  await forgotten.sees('Another tutor has continued this lesson');
  forgotten.tutor.run?.next();
  forgotten.tutor.run?.next();
  keep(forgotten);

  expect(read('lessons/first-look.json')).toContain('from-a');
  expect(JSON.parse(read('progress.json')).lessons['first-look'].step).toBe(1);
  expect(copies()).toEqual(['first-look-experiment.k8sd', 'first-look.k8sd']);
  expect(read('sandbox/first-look-experiment.k8sd')).toContain('from-b');

  forgotten.tutor.workspaces.leave();
  forgotten.tutor.begin('first-look');
  await forgotten.settled();
  await forgotten.run('undo');
  await forgotten.run('kubectl get configmaps -o name');
  expect(forgotten.tutor.shell?.terminal.lastOutput).toContain('configmap/from-a');
}, 60_000);

test('a tutor that has only looked at the cluster does not take the lesson from the other', async () => {
  const [looking, working] = [await open(), await open()];
  await looking.run('kubectl get nodes');
  keep(looking);
  await working.run('kubectl create configmap from-b');
  keep(working);
  expect(read('lessons/first-look.json')).toContain('from-b');
  keep(looking);
  expect(read('lessons/first-look.json')).toContain('from-b');
}, 60_000);

test('both sandboxes are kept, each in a file of its own', async () => {
  const openSandbox = async () => open({ world: await bootedWorld(NAMED_CLUSTERS.single, 1), isOld: true });
  const [a, b] = [await openSandbox(), await openSandbox()];
  await a.run('kubectl create configmap from-a');
  await b.run('kubectl create configmap from-b');
  a.tutor.keepAtExit();
  b.tutor.keepAtExit();
  expect(read('sandbox/single.k8sd')).toContain('from-a');
  expect(read('sandbox/single-2.k8sd')).toContain('from-b');
}, 60_000);
