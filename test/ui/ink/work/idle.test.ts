/** An idle second builds no scene and no layout, and what changes with time alone still reaches the screen. */

import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { mountApp } from '../../../../src/ui/ink/mount.tsx';
import { workLayout } from '../../../../src/ui/ink/work/work-layout.ts';
import { DrawingMemo } from '../../../../src/ui/pictures/drawing-memo.ts';
import type { TutorOpening } from '../../../../src/ui/tutor/app/set-up.ts';
import { startClock } from '../../../../src/ui/tutor/app/start.ts';
import { openTutor } from '../open-tutor.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Opens a lesson, or else the sandbox, at 1× on a terminal, and counts its work while fake seconds pass. */
async function openCounted(opening: TutorOpening, lines: readonly string[] = []) {
  const played = await openTutor(1, 'en', opening);
  if (opening.lessonId === undefined) played.tutor.begin(undefined);
  await played.settled();
  expect(played.app.model().screen).toBe(opening.lessonId === undefined ? 'sandbox' : 'lesson');
  for (const line of lines) await played.run(line);
  played.close();
  let [scenes, written] = [0, ''];
  const { read } = DrawingMemo.prototype;
  vi.spyOn(DrawingMemo.prototype, 'read').mockImplementation(function (
    this: DrawingMemo<unknown>,
    world,
    inputs,
    make,
  ) {
    return read.call(this, world, inputs, () => {
      scenes++;
      return make();
    });
  });
  // The frame that was asked for last comes by a real timer.
  await new Promise((resolve) => setTimeout(resolve, 600));
  const realMs = performance.now();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout', 'performance'] });
  vi.advanceTimersByTime(realMs);
  const write = (text: string) => {
    written += text;
  };
  onTestFinished(
    mountApp({ width: 80, height: 24, write }, played.app, (bug) => expect.unreachable(String(bug))).close,
  );
  onTestFinished(startClock(played.tutor));
  return async (seconds: number) => {
    const layouts = new Set([workLayout(played.app.model())]);
    const before = played.tutor.cluster.second;
    [scenes, written] = [0, ''];
    const frames = played.tutor.actor.subscribe((snapshot) => layouts.add(workLayout(played.app.model(snapshot))));
    await vi.advanceTimersByTimeAsync(seconds * 1_000);
    frames.unsubscribe();
    return { seconds: played.tutor.cluster.second - before, scenes, layouts: layouts.size - 1, written };
  };
}

test.each([
  ['a lesson that is read', { lessonId: 'first-deployment' }, []],
  ['a lesson with a broken cluster', { lessonId: 'service-selector' }, []],
  ['an empty sandbox', {}, ['kubectl get nodes', 'sleep 60']],
  ['the sandbox', {}, ['kubectl create deployment web --image=nginx', 'sleep 20']],
])('%s costs nothing while nobody types', async (_, opening, lines) => {
  const pass = await openCounted(opening, lines);
  await pass(15);
  expect(await pass(10)).toEqual({ seconds: 10, scenes: 0, layouts: 0, written: '' });
});

test('the requests of a visitor still light their wires', async () => {
  const pass = await openCounted({ lessonId: 'first-probes' });
  await pass(2);
  expect((await pass(3)).written).toMatch(/━/);
});
