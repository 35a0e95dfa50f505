/**
 * Files that the second release saved for its own lessons, whose texts and commands have changed since: `service-selector` at step 4, `first-look`
 * at step 3 with a right answer at step 2, and a talk of `first-look` at the text of step 4. Release 1.2.0 saved `zero-of-four` at its task,
 * and `one-node-full` at its first step.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { readTalk } from '../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { openTutor } from '../../ui/ink/open-tutor.ts';
import { playByScreen } from '../../ui/ink/screen-player.ts';
import { activityOf } from '../../ui/tutor/modes/talk/talk-activity.ts';

/** @param files  for each path in the tutor's folder, its saved file */
async function openWith(files: Readonly<Record<string, string>>, opening: (folder: string) => TutorOpening) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-built-in-'));
  const folder = join(home, 'k8s-descompuesto');
  for (const [path, name] of Object.entries(files)) {
    const saved = readFileSync(join(import.meta.dirname, name));
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), name.endsWith('.gz') ? gunzipSync(saved) : saved);
  }
  const app = await openTutor(1, 'en', opening(folder), { XDG_STATE_HOME: home });
  onTestFinished(() => {
    app.close();
    rmSync(home, { recursive: true });
  });
  return app;
}

test('saved progress continues at the same step', async () => {
  const app = await openWith({ 'progress.json': 'progress.json' }, () => ({ lessonId: 'service-selector' }));
  await app.sees('4/5 · ');
});

test('Enter on the first screen continues an unfinished lesson at its step, with its answer', async () => {
  const files = { 'progress.json': 'progress.json', 'lessons/first-look.json': 'first-look.json.gz' };
  const app = await openWith(files, () => ({}));
  await app.sees(/Continue +Nobody home/);
  app.press('enter');
  await app.sees('3/6 · ');
  expect(app.tutor.run?.arrival).toBe('back');
  await app.run('back');
  expect(app.screen()).toMatch(/[▸✓] \d {2}nobody asked for pods/);
});

test('an interrupted talk continues at its step, and plays the rewritten steps before it in a new cluster', async () => {
  const lessons = ['first-look'];
  const app = await openWith({ 'talk.json': 'talk.json.gz', 'presentation.json': 'presentation.json' }, (folder) => ({
    lessonId: 'first-look',
    talk: { lessons, resumed: readTalk(nodeFiles, folder, lessons, 0) },
  }));
  await expect.poll(() => activityOf(app.tutor), { timeout: 120_000 }).toBe('resting');
  expect(app.tutor.state.lesson?.stepIndex).toBe(2);
  expect(app.tutor.shell?.terminal.scrollback.lines.join('\n')).toMatch(/web +0\/0/);
  app.press(' ');
  await app.sees('$ kubectl scale deployment web --replicas=3');
});

test('a case that the course has rewritten continues at its task, and can be finished in its old cluster', async () => {
  const files = { 'progress.json': 'progress-1.2.0.json', 'lessons/zero-of-four.json': 'zero-of-four.json.gz' };
  const app = await openWith(files, () => ({ lessonId: 'zero-of-four' }));
  await app.sees('Your cluster is as you left it.');
  expect(app.tutor.state.lesson?.kind).toBe('do');
  await app.run('speed 100');
  app.close();
  await playByScreen(app, 'en', () => {});
  expect(app.tutor.state.lesson).toMatchObject({ isFinished: true, isSolved: true });
});

test('an old cluster gets the file that its lesson has gained, and the lesson can be finished', async () => {
  const files = { 'lessons/one-node-full.json': 'one-node-full.json.gz' };
  const app = await openWith(files, () => ({ lessonId: 'one-node-full' }));
  await app.sees('Your cluster is as you left it.');
  await app.run('tail -5 cart.yaml');
  await app.sees('podAntiAffinity');
  await app.run('speed 100');
  app.close();
  await playByScreen(app, 'en', () => {});
  expect(app.tutor.state.lesson).toMatchObject({ isFinished: true, isSolved: true });
});
