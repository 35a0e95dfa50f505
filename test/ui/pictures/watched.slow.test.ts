/** Plays the course, and lets time pass in each step. The scene that was kept must be the one that would be made anew. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { DrawingMemo } from '../../../src/ui/pictures/drawing-memo.ts';
import type { WorldProvider } from '../../../src/ui/tutor/live-cluster/provider.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { sweep } from '../../support/sweep.ts';
import { openTutor } from '../ink/open-tutor.ts';

const IN_CI = ['first-service'];
/** Most things in a picture last ten seconds, and a request two minutes. */
const pauses = [...Array(14).fill(1), 20, 40, 50];

/** The next step runs the other commands. */
const endsSoon = (line: string) =>
  /^(curl|kubectl (apply|create|exec|get|label|scale|set)) /.test(line) && !/ (-it|-w|--watch)\b|\n/.test(line);

for (const lesson of sweep(
  lessons.filter(({ project }) => !project),
  ({ id }) => IN_CI.includes(id),
))
  test(`${lesson.id}: a kept scene is never out of date`, { timeout: 600_000 }, async () => {
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => {
      vi.useRealTimers();
      vi.restoreAllMocks();
    });
    const played = await openTutor(100, 'en', { lessonId: lesson.id });
    played.close();
    // The clock stands, so a command that waits needs time from here.
    const waiting = setInterval(
      () => played.tutor.shell?.terminal.isBusy && played.tutor.cluster.pass(100, 100),
      1_000,
    );
    onTestFinished(() => clearInterval(waiting));
    await played.settled();
    const { read } = DrawingMemo.prototype;
    for (const { id } of lesson.steps.slice(0, -1)) {
      for (const line of played.app.model().lesson!.commands) if (endsSoon(line)) await played.run(line);
      const cluster = played.tutor.cluster as WorldProvider;
      cluster.slowly.stop();
      for (const [index, seconds] of pauses.entries()) {
        cluster.scene('en');
        cluster.world.advance(seconds * SECOND);
        const kept = cluster.scene('en');
        const spy = vi
          .spyOn(DrawingMemo.prototype, 'read')
          .mockImplementation((...all) => read.apply(new DrawingMemo(), all));
        const fresh = cluster.scene('en');
        spy.mockRestore();
        expect(kept, `step ${id}, pause ${index}`).toEqual(fresh);
      }
      await played.nextStep();
    }
    expect(played.bug()).toBeUndefined();
  });
