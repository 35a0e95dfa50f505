/**
 * Files that release 1.4.0 saved for lessons that have been rewritten since: `first-look` at its prediction, `first-manifest` and `rolling-update`
 * at their first task, each with the file `note.txt`, and a talk of `rolling-update`.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { setUp } from '../../../src/host/cli/commands/tutor.ts';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';
import { followedCommandsAt } from '../../../src/lessons/run/script/demonstration.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../src/shell/laptop/sessions/try-session.ts';
import { fileOn } from '../../../src/sim/cluster/observe/machines.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { readTalk } from '../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { builtPlatform } from '../../ui/tutor/built-platform.ts';

const platform = builtPlatform({});
const fixture = (name: string) => readFileSync(join(import.meta.dirname, name));

/** @param files  for each path in the tutor's folder, its content */
async function startWith(files: Readonly<Record<string, Buffer>>, opening = (_folder: string): TutorOpening => ({})) {
  const environment = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-first-steps-')) };
  onTestFinished(() => rmSync(environment.XDG_STATE_HOME, { recursive: true }));
  const folder = join(environment.XDG_STATE_HOME, 'k8s-descompuesto');
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const screen = { hasTerminal: true, hasAlternateScreen: true, isPlain: false, speed: 1 };
  const settled = { ok: true, language: 'en', lessonFolders: [], ...screen } as const;
  const editor = createOutsideEditor(folder, environment);
  return { folder, tutor: await setUp(settled, { environment, platform }, opening(folder), editor) };
}

test.each(['first-look', 'first-manifest', 'rolling-update'])(
  '%s continues with its files, loses no cluster, and can be finished by its steps',
  { timeout: 120_000 },
  async (id) => {
    const saved = brotliDecompressSync(fixture(`${id}.json.br`));
    const { folder, tutor } = await startWith({
      'progress.json': fixture('progress.json'),
      [`lessons/${id}.json`]: saved,
    });
    const [run, lesson] = [(await tutor.lessons.start(id))!, lessons.find((each) => each.id === id)!];
    const type = async (line: string) => {
      let output = '';
      await run.cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
      await run.tick(() => {});
      return output;
    };
    expect(run.view('en')).toMatchObject({ isSolved: false });
    expect(run.view('en').stepIndex).toBeGreaterThan(0);
    expect(await type('cat note.txt')).toBe('mine\n');

    const { movedTo } = run.arrivalNotes;
    const holder = movedTo === undefined ? `lessons/${id}.json` : `sandbox/${movedTo}.k8sd`;
    const old = await tryToOpen(sessionFromJson(readFileSync(join(folder, holder), 'utf8')));
    expect(old.ok && fileOn(old.world.kernel.state, 'laptop', '/root/note.txt')).toBe('mine\n');

    for (let step = run.view('en').stepIndex; step < lesson.steps.length - 1; step++) {
      for (const line of followedCommandsAt(lesson, step)) await type(`${line}\nadvance 5s`);
      const hasTask = lesson.steps[step]?.goals.length !== 0;
      const isDone = () => type('advance 5s').then(() => !hasTask || run.view('en').isStepDone);
      await expect.poll(isDone, { message: lesson.steps[step]!.id, timeout: 40_000 }).toBe(true);
      run.next();
    }
    expect(run.view('en')).toMatchObject({ isSolved: true, isFinished: true });
  },
);

test('a talk whose cluster no longer fits continues in a new one, and the sandbox gets the old one', async () => {
  const talk = brotliDecompressSync(fixture('talk.json.br'));
  const ids = ['rolling-update'];
  const { folder, tutor } = await startWith({ 'talk.json': talk }, (directory) => ({
    talk: { lessons: ids, resumed: readTalk(platform.files, directory, ids, JSON.parse(String(talk)).keptAtMs) },
  }));
  expect(tutor.message).toMatch(/^This lesson has changed, .* as talk\.$/);
  expect(tutor.talk?.resumed?.progress).toMatchObject({ beat: JSON.parse(String(talk)).progress.beat, bookmarks: [] });
  expect(readdirSync(join(folder, 'sandbox'))).toEqual(['talk.k8sd']);
}, 120_000);
