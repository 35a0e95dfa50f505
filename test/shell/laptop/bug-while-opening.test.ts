/** A whole session that does not open because of our bug is neither called damaged, nor renamed, nor replaced. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { SIMULATOR_ID } from '../../../src/sim/cluster/world.ts';
import { aboutArrival } from '../../../src/ui/tutor/modes/lesson/open/arrival.ts';
import { readTalk } from '../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { openTutor } from '../../ui/ink/open-tutor.ts';

const released = (name: string) =>
  String(gunzipSync(readFileSync(join(import.meta.dirname, '../../released/built-in', name))));
/** Opening this reads the user's key, which is where the test plants the bug. */
const withState = (session: string) =>
  JSON.stringify({
    ...JSON.parse(session),
    simulator: SIMULATOR_ID,
    exactState: { inputs: 0, signature: '', data: '' },
  });
const LESSON = withState(released('first-look.json.gz'));
const savedTalk = JSON.parse(released('talk.json.gz'));
const TALK = JSON.stringify({ ...savedTalk, session: withState(savedTalk.session) });
const platform = createNodePlatform({});

let home = '';
const state = (path = '') => join(home, 'k8s-descompuesto', path);

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'k8sd-bug-'));
  for (const folder of ['lessons', 'sandbox']) mkdirSync(state(folder), { recursive: true });
  const { read } = platform.files;
  vi.spyOn(platform.files, 'read').mockImplementation((path) => {
    if (path === state('session-key')) throw new TypeError('not iterable');
    return read(path);
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(home, { recursive: true });
});

test('a command passes the exception on to the report of bugs', async () => {
  writeFileSync(state('s.json'), LESSON);
  const output = { isTTY: false, write: () => {} };
  const context = { platform, environment: { XDG_STATE_HOME: home }, stdin: output, stdout: output, stderr: output };
  await expect(runWords(['shell', '--state', state('s.json'), '-c', 'true'], context)).rejects.toThrow('not iterable');
});

test('a lesson starts again, and does not save over the file', async () => {
  writeFileSync(state('lessons/first-look.json'), LESSON);
  const app = await openTutor(1, 'en', { lessonId: 'first-look' }, { XDG_STATE_HOME: home });
  onTestFinished(app.close);
  await app.sees('This is our bug');
  await app.run('kubectl create configmap a');
  app.tutor.options.lessons.keep();
  expect(aboutArrival(app.tutor.run!, 'en')).toContain('TypeError: not iterable');
  expect(readdirSync(state('lessons'))).toEqual(['first-look.json']);
  expect(readFileSync(state('lessons/first-look.json'), 'utf8')).toBe(LESSON);
});

test('a talk starts again, and does not save over the file', async () => {
  writeFileSync(state('talk.json'), TALK);
  const lessons = ['first-look'];
  const talk = { lessons, resumed: readTalk(platform.files, state(), lessons, 0) };
  const app = await openTutor(1, 'en', { lessonId: 'first-look', talk }, { XDG_STATE_HOME: home });
  onTestFinished(app.close);
  expect(app.tutor.options.message).toContain('This is our bug, sorry: TypeError: not iterable.');
  // Some slides come before the first command.
  const reachCommand = () => {
    if (!app.screen().includes('$ kubectl')) app.press(' ');
    expect(app.screen()).toContain('UP-TO-DATE');
  };
  await vi.waitFor(reachCommand, { interval: 300, timeout: 120_000 });
  await new Promise((resolve) => setTimeout(resolve, 300));
  expect(readFileSync(state('talk.json'), 'utf8')).toBe(TALK);
});
