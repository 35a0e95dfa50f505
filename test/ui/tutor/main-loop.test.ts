import { expect, onTestFinished, test, vi } from 'vitest';
import { passEveryMs, startClock } from '../../../src/ui/tutor/main-loop.ts';
import { openFake } from '../ink/open-fake.ts';

test('a cluster stands still while the view hides it', () => {
  const { close, tutor } = openFake();
  close();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  Object.assign(tutor.view, { hidesCluster: () => tutor.model().screen === 'list' });
  const pass = vi.spyOn(tutor.cluster, 'pass');
  const stop = startClock(tutor);
  vi.advanceTimersByTime(passEveryMs);
  tutor.give('list');
  vi.advanceTimersByTime(3 * passEveryMs);
  stop();
  expect(pass).toHaveBeenCalledTimes(1);
});
