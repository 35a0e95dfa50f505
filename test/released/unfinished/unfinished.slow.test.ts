/**
 * An unfinished lesson and an interrupted talk, both of the lesson `half-done` and saved by the second release. They continue also after the
 * lesson was edited, and a file that cannot be opened is kept.
 */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { setUp } from '../../../src/host/cli/commands/tutor.ts';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { sessionFromJson } from '../../../src/shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../src/shell/laptop/sessions/try-session.ts';
import { objectNamed } from '../../../src/sim/cluster/observe/objects.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { aboutArrival } from '../../../src/ui/tutor/modes/lesson/open/arrival.ts';
import type { LessonRun } from '../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import { progressIn, stepsOfBeats } from '../../../src/ui/tutor/modes/talk/player/resume.ts';
import { readTalk } from '../../../src/ui/tutor/modes/talk/player/saved-talk.ts';
import { scriptOf } from '../../../src/ui/tutor/modes/talk/script/beats.ts';
import { builtPlatform } from '../../ui/tutor/built-platform.ts';

const unpacked = (name: string) => gunzipSync(readFileSync(join(import.meta.dirname, name))).toString();
const LESSON = unpacked('lesson.json.gz');
const TALK = unpacked('talk.json.gz');
const platform = builtPlatform({});

let home = '';
const state = (...path: string[]) => join(home, 'k8s-descompuesto', ...path);

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'k8sd-unfinished-'));
  cpSync(join(import.meta.dirname, 'half-done'), join(home, 'half-done'), { recursive: true });
  mkdirSync(state('lessons'), { recursive: true });
  writeFileSync(state('lessons/half-done.json'), LESSON);
});
afterEach(() => rmSync(home, { recursive: true }));

/** Replaces a text in all files of the lesson. */
function edit(from: RegExp, to: string): void {
  for (const name of readdirSync(join(home, 'half-done'))) {
    const path = join(home, 'half-done', name);
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  }
}

function addFirstStep(): void {
  edit(/^ {2}- { id: look }/m, '  - { id: intro }\n$&');
  edit(/^## look/m, '## intro\nIntro.\n\n$&');
}

function start(opening: TutorOpening = {}) {
  const environment = { XDG_STATE_HOME: home };
  const settings = { hasTerminal: true, hasAlternateScreen: true, isPlain: false, speed: 1 };
  const settled = { ok: true, language: 'en', lessonFolders: [join(home, 'half-done')], ...settings } as const;
  return setUp(settled, { environment, platform }, opening, createOutsideEditor(home, environment));
}

async function open(opening?: TutorOpening) {
  const tutor = await start(opening);
  const run = await tutor.lessons.start('half-done');
  if (!run) throw new Error(tutor.message);
  return { tutor, run, told: aboutArrival(run, 'en') };
}

async function type({ cluster }: LessonRun, line: string): Promise<string> {
  let output = '';
  await cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
  return output;
}

/** The file as a version would have saved it whose events differ, and in which a program ran that cannot continue. */
function ofOtherVersion(text: string): string {
  const session = JSON.parse(text);
  session.image.hosts.laptop.started = ['kubectl port-forward web 8080'];
  return JSON.stringify({ ...session, simulator: '0', hash: '0' });
}

async function hasConfigMap(path: string): Promise<boolean> {
  const opened = await tryToOpen(sessionFromJson(readFileSync(path, 'utf8')));
  return opened.ok && objectNamed(opened.world.kernel.state, 'configmap/mine') !== undefined;
}

describe('an unfinished lesson', { timeout: 60_000 }, () => {
  test('continues with its cluster after a manifest has changed, and says so', async () => {
    edit(/^kind: Deployment/m, '# a comment\n$&');
    const { run, told } = await open();
    expect(told).toMatch(/ The lesson has changed since; if the two no longer fit, `restart` starts it over\.$/);
    expect(run.view('en')).toMatchObject({ stepIndex: 3, hints: ['Use kubectl.'] });
    expect(await type(run, 'kubectl get configmap mine -o name; cat note.txt')).toBe('configmap/mine\nmine\n');
  });

  test('keeps its place and answer when steps are added and renamed, and forgets a hint that is gone', async () => {
    (await open()).tutor.lessons.keep();
    addFirstStep();
    edit(/(id: |## )guess\b/, '$1predict');
    edit(/(say: |## hint )where\b/, '$1tool');
    const { run } = await open();
    expect(run.view('en')).toMatchObject({ stepIndex: 4, text: 'Give the Deployment a pod.', hints: [] });
    run.back();
    run.back();
    expect(run.view('en').question?.chosen).toBe('one');
  });

  test('asks again when the chosen option is gone', async () => {
    edit(/(, |\*\*)one\b/, '$1two');
    const { run } = await open();
    run.back();
    run.back();
    expect(run.view('en').question).toMatchObject({ chosen: undefined, isOpen: true });
  });

  test('counts as solved when its step and its open goal were removed', async () => {
    edit(/^ {2}(- { id: (scale|debrief)|scaled:).*\n/gm, '');
    edit(/^## (scale|debrief|goal scaled)\n.*\n/gm, '');
    const { run } = await open();
    expect(run.view('en')).toMatchObject({ stepIndex: 2, isSolved: true });
    expect(JSON.parse(readFileSync(state('progress.json'), 'utf8')).lessons['half-done'].done).toBe(true);
  });

  test('continues after a rewind to before its start', async () => {
    const { tutor, run } = await open();
    await type(run, 'rewind 70s');
    tutor.lessons.keep();
    const { arrival, cluster } = (await open()).run;
    expect([arrival, cluster.moment()]).toEqual(['back', run.cluster.moment()]);
  });

  test('names what could not be carried over', async () => {
    writeFileSync(state('lessons/half-done.json'), ofOtherVersion(LESSON));
    expect((await open()).told).toMatch(/^Your cluster is back\..* Not carried over: kubectl port-forward web 8080/);
  });

  test.each([
    ['is cut off', LESSON.slice(0, 9_000), 'damaged', 'half-done.json.damaged-1.'],
    ['has no spec', LESSON.replace('"spec":', '"spic":'), 'damaged', 'half-done.json.damaged-1. Wrong: spec.'],
    ['is newer', LESSON.replace('"version":2', '"version":9'), 'newer', 'has its cluster as half-done.'],
  ])('whose file %s is set aside', async (_, text, why, ending) => {
    writeFileSync(state('lessons/half-done.json'), text);
    const { tutor, told } = await open();
    tutor.lessons.keep();
    expect(told.slice(-ending.length)).toBe(ending);
    expect(readFileSync(state(`lessons/half-done.json.${why}-1`), 'utf8')).toBe(text);
  });

  test('whose progress is damaged leaves its cluster to the sandbox', async () => {
    writeFileSync(state('lessons/half-done.json'), LESSON.replace('"stepIndex":3', '"stepIndex":-1'));
    const { told } = await open();
    expect(told).toMatch(/The sandbox \(S\) has its cluster as half-done\. Wrong: lesson\.run\.state\.stepIndex\.$/);
    expect(await hasConfigMap(state('sandbox/half-done.k8sd'))).toBe(true);
  });
});

describe('an interrupted talk', { timeout: 60_000 }, () => {
  const lessons = ['half-done'];
  const resume = (text: string) => {
    writeFileSync(state('talk.json'), text);
    return { talk: { lessons, resumed: readTalk(platform.files, state(), lessons, JSON.parse(TALK).keptAtMs) } };
  };
  const withSession = (change: (text: string) => string) =>
    JSON.stringify({ ...JSON.parse(TALK), session: change(JSON.parse(TALK).session) });

  test('continues with its cluster, and at the same beat after a step was added', async () => {
    const { tutor, run } = await open(resume(TALK));
    expect(await type(run, 'kubectl get configmap mine -o name')).toBe('configmap/mine\n');
    const before = scriptOf(tutor.talk!.lessonOf('half-done')!, 'en');
    const saved = tutor.talk!.resumed!;
    expect(progressIn(before, saved).beat).toBe(6);
    addFirstStep();
    const after = scriptOf((await start(resume(TALK))).talk!.lessonOf('half-done')!, 'en');
    const { beat, bookmarks } = progressIn(after, { ...saved, steps: stepsOfBeats(before) });
    expect(after.beats[beat]).toEqual({ ...before.beats[6], step: 3 });
    expect(bookmarks.slice(beat)).toEqual(saved.progress.bookmarks.slice(6));
  });

  test('names what could not be carried over, and cannot go back to before it', async () => {
    const { tutor, run } = await open(resume(withSession(ofOtherVersion)));
    expect(tutor.message).toContain('Not carried over: kubectl port-forward web 8080');
    for (const bookmark of tutor.talk!.resumed!.progress.bookmarks)
      expect(bookmark).toMatchObject(run.cluster.moment());
  });

  test('whose cluster is damaged is set aside, and the talk begins again', async () => {
    const text = withSession((session) => session.replace('"workers":1', '"workers":10000000'));
    const { message, talk } = await start(resume(text));
    expect(talk?.resumed).toBeUndefined();
    expect(message).toMatch(
      /^The interrupted talk cannot continue\..* talk\.json\.damaged-1\. Wrong: spec\.workers\.$/,
    );
    expect(readFileSync(state('talk.json.damaged-1'), 'utf8')).toBe(text);
  });

  test('whose beat is damaged leaves its cluster to the sandbox', async () => {
    const { message } = await start(resume(TALK.replace('"beat":6', '"beat":"6"')));
    expect(message).toMatch(/has its cluster as talk\. Wrong: progress\.beat\.$/);
    expect(await hasConfigMap(state('sandbox/talk.k8sd'))).toBe(true);
  });
});

test('an upgrade from 1.35 that 1.5.0 has saved goes on at its task, and its cluster can still be upgraded', async () => {
  const saved = brotliDecompressSync(readFileSync(join(import.meta.dirname, 'upgrade-day-1.5.0.json.br')));
  writeFileSync(state('lessons/upgrade-day.json'), saved);
  const run = (await (await start()).lessons.start('upgrade-day'))!;
  expect(run.arrivalNotes.movedTo).toBe('upgrade-day');
  expect(await type(run, 'kubectl version')).toContain('Server Version: v1.37.3');
  expect(await type(run, 'ssh node-1 bash < new-kubelet.sh')).toBe('Kubernetes v1.37.3\n');

  const old = await tryToOpen(sessionFromJson(readFileSync(state('sandbox/upgrade-day.k8sd'), 'utf8')));
  if (!old.ok) throw new Error(old.problem);
  const script = `ssh node-1 bash < new-kubelet.sh; sleep 15; kubectl get nodes -o jsonpath='{..kubeletVersion}'`;
  expect((await enter(old.world).shell.runScript(script)).stdout).toBe('Kubernetes v1.36.2\nv1.36.2 v1.36.2 v1.36.2');
});
