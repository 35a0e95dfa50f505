import { expect, test } from 'vitest';
import { ReadingClock } from '../../../../../src/ui/tutor/modes/lesson/reading-clock.ts';
import { fakeProvider } from '../../../ink/fake-cluster.ts';

test.each([
  ['hold', true, true],
  ['hold release', false, false],
  ['pause hold', true, false],
  ['pause hold release', true, false],
  ['hold resume', false, false],
  ['hold resume hold', false, false],
  ['hold release pause', true, false],
])('after "%s" the cluster is paused (%s) and held (%s)', (actions, isPaused, isHeld) => {
  const cluster = fakeProvider();
  const clock = new ReadingClock(cluster);
  for (const action of actions.split(' ')) {
    if (action === 'pause' || action === 'resume') cluster.setPaused(action === 'pause');
    else clock.hold(action === 'hold');
  }
  expect([cluster.clock().isPaused, clock.isHeld]).toEqual([isPaused, isHeld]);
});
