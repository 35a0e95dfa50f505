/** Predicts when a correct repair takes effect, if it does so only later. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import type { LessonPlay } from '../../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { sweep } from '../../support/sweep.ts';

const second = 1_000_000;

async function begin(track: string, id: string): Promise<LessonPlay> {
  const { lessons } = loadLessons(nodeFiles, [
    fileURLToPath(new URL(`../../../lessons-content/${track}`, import.meta.url)),
  ]);
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const run = createRun(lesson, await prepare(lesson));
  while (viewOf(run, 0, 'en').kind !== 'do') run.next();
  return run;
}

async function type(run: LessonPlay, lines: readonly string[] = []): Promise<void> {
  for (const line of lines) await run.prepared.shell.run(line, () => {}, new AbortController().signal);
  await run.observe();
}

const comesIn = (run: LessonPlay) => viewOf(run, 0, 'en').goals.map(({ comesInSeconds }) => comesInSeconds);

const REPAIRS = [
  ['apiserver', 'expired-certificates', 0],
  ['controllers', 'frozen-manager', 1],
] as const;

describe.each(sweep(REPAIRS, ([track]) => track === 'controllers'))('%s/%s', (track, id, solution) => {
  test('predicts when a correct repair takes effect', async () => {
    const run = await begin(track, id);
    await type(run, run.lesson.solutions[solution]);
    if (viewOf(run, 0, 'en').goals.every(({ state }) => state !== 'open')) run.next();
    await run.lookAhead(() => true);
    const longest = Math.max(...comesIn(run).map((seconds) => seconds ?? 0));
    expect(longest).toBeGreaterThan(10);
    for (let passed = 0; passed < longest + 2; passed++) {
      run.prepared.world.advance(second);
      await run.observe();
    }
    expect(viewOf(run, 0, 'en').goals.map(({ state }) => state)).not.toContain('open');
  });

  test('predicts nothing after a wrong repair', async () => {
    const run = await begin(track, id);
    await type(run, run.lesson.decoys?.[0]);
    await run.lookAhead(() => true);
    expect(comesIn(run)).toContain(undefined);
  });
});
