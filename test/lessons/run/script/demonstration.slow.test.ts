/** Plays lessons as a presenter does: texts, speaker notes and first solution together must repair the cluster. */
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import type { Lesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { loadLibrary } from '../../../../src/lessons/format/load/library.ts';
import type { LessonPlay } from '../../../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { demonstrationOf, readingSeconds } from '../../../../src/lessons/run/script/demonstration.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { VARIATION } from '../../../support/sweep.ts';

const SECOND = 1_000_000;
/** The longest back-off of a controller is 1000 s. */
const patienceSeconds = 1_200;
/** All lessons with `LESSONS=all`, otherwise a few, because each boots a cluster. */
const usual = ['first-rollout', 'press-enter', 'service-selector'];
const { lessons } = loadLibrary(nodeFiles);
const played = process.env['LESSONS'] === 'all' ? lessons : lessons.filter(({ id }) => usual.includes(id));

async function play(run: LessonPlay, lines: readonly string[]): Promise<string> {
  const { shell, world } = run.prepared;
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  for (const line of lines) {
    await shell.run(line, write, new AbortController().signal);
    world.advance(readingSeconds * SECOND);
  }
  return output;
}

/** @param pauseSeconds  after each step, as a learner waits for its goals */
async function playSteps(lesson: Lesson, count: number, pauseSeconds = 0) {
  const run = createRun(lesson, await prepare(lesson));
  const outputs: string[] = [];
  for (const lines of demonstrationOf(lesson, 'en').slice(0, count)) {
    if (outputs.length > 0) {
      run.prepared.world.advance(pauseSeconds * SECOND);
      run.next();
    }
    outputs.push(await play(run, lines));
  }
  return { run, outputs };
}

interface Presentation {
  readonly outputs: readonly string[];
  readonly unmet: readonly string[];
}

async function present(lesson: Lesson): Promise<Presentation> {
  const { run, outputs } = await playSteps(lesson, lesson.steps.length);
  run.next();
  for (let second = 0; second < patienceSeconds && !run.isFinished(); second++) {
    await run.observe();
    run.prepared.world.advance(SECOND);
  }
  const unmet = Object.entries(run.state.goals).flatMap(([id, { met, detail }]) => (met ? [] : [`${id}: ${detail}`]));
  return { outputs, unmet: run.isFinished() ? [] : unmet };
}

const presentations = new Map<Lesson, Promise<Presentation>>();

function presentOnce(lesson: Lesson): Promise<Presentation> {
  const presentation = presentations.get(lesson) ?? present(lesson);
  presentations.set(lesson, presentation);
  return presentation;
}

describe('a presentation ends with every goal met', () => {
  test.each(played.map((lesson) => [lesson.id, lesson] as const))(
    '%s',
    async (_, lesson) => {
      expect((await presentOnce(lesson)).unmet).toEqual([]);
    },
    120_000,
  );
});

test('commands of earlier steps are not repeated, and only one node is opened, as the notes say', () => {
  const lesson = lessons.find(({ id }) => id === 'press-enter')!;
  const repair = lesson.steps.findIndex(({ goals }) => goals.length > 0);
  expect(demonstrationOf(lesson, 'en')[repair]).toEqual(['kubectl get nodes', 'kubectl uncordon node-2']);
});

test('commands in the speaker notes run after those in the text', async () => {
  const lesson = lessons.find(({ id }) => id === 'first-rollout')!;
  const step = lesson.steps.findIndex(({ id }) => id === 'apply');
  expect(demonstrationOf(lesson, 'es')).toEqual(demonstrationOf(lesson, 'en'));
  // The website responds while the rollout is stuck.
  expect((await presentOnce(lesson)).outputs[step]).toMatch(/ErrImagePull|ImagePullBackOff[\s\S]*HTTP\/1\.1 200 OK/);
});

test.each([['grand-opening', 'night', /^(booked ){10}$/m]])(
  'in %s, no request fails during the rollout with a readiness probe',
  VARIATION,
  async (id, step, allAnswered) => {
    const lesson = lessons.find((each) => each.id === id)!;
    const index = lesson.steps.findIndex((each) => each.id === step);
    const { outputs } = await playSteps(lesson, index + 1, 30);
    expect(outputs[index]).toMatch(allAnswered);
  },
);

test('in rolling-update, the versions mix, and no visit fails, also with the broken version', async () => {
  const lesson = lessons.find(({ id }) => id === 'rolling-update')!;
  const { run } = await playSteps(lesson, lesson.steps.findIndex(({ id }) => id === 'back') + 1, 15);
  const visits = (await play(run, ['kubectl logs visitor'])).trim().split('\n');
  expect(visits.map((line) => /^Menu (\d)/.exec(line)?.[1] ?? '✗').join('')).toMatch(/^1+2+1[12]+2$/);
});

test('in first-probes, visits to the website fail only in the rollout without a probe', VARIATION, async () => {
  const lesson = lessons.find(({ id }) => id === 'first-probes')!;
  const { run } = await playSteps(lesson, lesson.steps.length, 15);
  // Its log begins before the lesson, while the website starts.
  const visits = (await play(run, ['kubectl logs customer'])).trim().split('\n');
  expect(visits.map((line) => (line === 'Cafe Luna' ? '■' : '✗')).join('')).toMatch(/^✗*■+✗{5,10}■+$/);
});

test('in first-gateway, a misplaced label and an early deletion each bring a hint at once', VARIATION, async () => {
  const lesson = lessons.find(({ id }) => id === 'first-gateway')!;
  const task = lesson.steps.findIndex(({ id }) => id === 'move');
  const { run } = await playSteps(lesson, task, 15);
  run.next();
  const remarksAfter = async (line: string) => {
    await play(run, [line]);
    await run.observe();
    return run.state.remarks;
  };
  expect(await remarksAfter('kubectl label httproute cakes -n bakery door=open')).toEqual(['misplaced']);
  expect(await remarksAfter('kubectl delete ingress cakes -n bakery')).toContain('early');
});
