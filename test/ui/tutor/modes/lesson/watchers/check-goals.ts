/** A tick of an open lesson without the setbacks and the watch of the timeline, which run copies of the cluster. */

import { vi } from 'vitest';
import { TimelineWatch } from '../../../../../../src/lessons/run/timeline-watch.ts';
import type { LessonRun } from '../../../../../../src/ui/tutor/modes/lesson/open/open-lesson.ts';
import { SetbackWatch } from '../../../../../../src/ui/tutor/modes/lesson/watchers/setback-watch.ts';

/** @returns whether the lesson has reported a change */
export async function checkGoals(run: LessonRun | undefined): Promise<boolean> {
  const aids = [vi.spyOn(SetbackWatch.prototype, 'tick'), vi.spyOn(TimelineWatch.prototype, 'tick')];
  for (const aid of aids) aid.mockResolvedValue();
  let hasChanged = false;
  // Each watcher gets its tick before this call returns.
  const ticked = run?.tick(() => (hasChanged = true));
  for (const aid of aids) aid.mockRestore();
  await ticked;
  return hasChanged;
}
