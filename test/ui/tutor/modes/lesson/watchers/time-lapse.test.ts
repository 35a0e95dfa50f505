import { expect, test, vi } from 'vitest';
import { SECOND } from '../../../../../../src/sim/lib/units.ts';
import { speedOfWatch } from '../../../../../../src/ui/tutor/modes/lesson/watchers/time-lapse.ts';
import { fileExists, goalOf, type TinyStep, tinyLesson } from '../../../../../lessons/tiny-lesson.ts';
import { tinyTutor } from '../open/tiny-provider.ts';
import { checkGoals } from './check-goals.ts';

/** The main loop does not run, so only the watch lets time pass. */
async function atStep(commands: readonly string[], more: Partial<TinyStep> = {}, isTalk = false) {
  const lesson = tinyLesson([{ id: 'see', commands, ...more }, { id: 'end' }]);
  const open = await tinyTutor(lesson).open({ isTalk });
  const { run } = open;
  run.cluster.setPaused(true);
  const beganAtUs = run.cluster.clock().atUs;
  return {
    ...open,
    seconds: () => (run.cluster.clock().atUs - beganAtUs) / SECOND,
    async live(realMs: number) {
      for (let passedMs = 0; passedMs < realMs; passedMs += 100) {
        vi.advanceTimersByTime(100);
        await checkGoals(run);
      }
    },
  };
}

test.each([
  [3, 3],
  [9, 6],
  [36, 12],
  [600, 12],
])('a sleep of %d s is watched for %d s', (seconds, realSeconds) => {
  expect(seconds / speedOfWatch(seconds)).toBeCloseTo(realSeconds);
});

test('a sleep passes gradually and exactly, and then counts as done', async () => {
  const { live, run, seconds, view } = await atStep(['sleep 16']);
  expect(view().nextParts).toEqual([{ line: 'sleep 16', length: { seconds: 16 } }]);
  run.watch(0);
  await live(1_000);
  expect([seconds(), view().isWatching]).toEqual([2, true]);
  await live(9_000);
  expect([seconds(), view().isWatching, view().progress]).toEqual([16, false, [{ kind: 'ran' }]]);
  expect(run.prepareNext()).toBeUndefined();
});

test('the commands around a sleep are offered by themselves', async () => {
  const { run, type, view } = await atStep(['touch a; sleep 30; ls']);
  expect(view().nextParts).toEqual([{ line: 'touch a' }]);
  await type('touch a');
  expect(view().nextParts).toMatchObject([{ line: 'sleep 30' }]);
  run.watch(0);
  await run.skipWatch();
  expect(view()).toMatchObject({ nextParts: [undefined], progress: [{ kind: 'begun', rest: 'ls' }] });
  await type('ls');
  expect([view().progress, run.timeline.experiment]).toEqual([[{ kind: 'ran' }], undefined]);
});

test('a sleep within another command stays a part of it', async () => {
  const { view } = await atStep(['for i in 1 2; do ls; sleep 5; done', "sh -c 'ls; sleep 5; ls'"]);
  expect(view().nextParts).toEqual([undefined, undefined]);
});

test('a typed sleep does the same, and ends a watch', async () => {
  const { live, run, type, view } = await atStep(['sleep 16']);
  run.watch(0);
  await type('sleep 16');
  await live(100);
  expect(view()).toMatchObject({ isWatching: false, nextParts: [undefined] });
});

test('`waitFor` ends the last sleep of a step, in the place of its seconds', async () => {
  const { live, run, seconds, view } = await atStep(['sleep 2'], { waitFor: goalOf(fileExists('a'), 3) });
  run.watch(0);
  await live(5_000);
  expect([seconds(), view().isWatching]).toEqual([5, true]);
  run.timeline.shown.inject({ type: 'write-file', host: 'laptop', path: '/root/a', content: '' });
  await run.skipWatch();
  expect([seconds(), view().progress]).toEqual([9, [{ kind: 'ran' }]]);
});

test('a pause stops the watch, and another step ends it', async () => {
  const { live, run, seconds, view } = await atStep(['sleep 16']);
  run.cluster.setPaused(false);
  run.watch(0);
  run.cluster.setPaused(true);
  await live(1_000);
  expect([seconds(), view().isWatching]).toEqual([0, true]);
  run.next();
  expect(view().isWatching).toBe(false);
});

test('a talk types its sleep', async () => {
  expect((await atStep(['sleep 16'], {}, true)).view().nextParts).toBeUndefined();
});
