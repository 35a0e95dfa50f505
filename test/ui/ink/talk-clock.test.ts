import { describe, expect, test } from 'vitest';
import { createTalkClock, isRehearsal, planFor } from '../../../src/ui/tutor/modes/talk/notes/talk-clock.ts';
import { lessons } from '../../lessons/all-lessons.ts';

const [enter, quorum] = ['press-enter', 'etcd-quorum'].map((id) => lessons.find((lesson) => lesson.id === id)!);

describe('the clock of a talk', () => {
  test('runs from the first keypress to the end, even after going back, another lesson and a crash', () => {
    let seconds = 1_000;
    const now = () => seconds * 1_000;
    const clock = createTalkClock(now);
    clock.enter('a', 0);
    seconds += 300;
    expect(clock.startedAtMs).toBeUndefined();
    clock.start();
    seconds += 20;
    clock.enter('a', 2);
    seconds += 10;
    clock.enter('a', 0);
    seconds += 5;
    clock.start();
    clock.enter('b', 0);
    seconds += 7;
    expect(clock.startedAtMs).toBe(1_300_000);
    expect(clock.spent()).toEqual({ a: [25, 0, 10], b: [7] });

    const after = createTalkClock(now, { startedAtMs: clock.startedAtMs, spent: clock.spent() });
    after.enter('b', 0);
    seconds += 3;
    after.start();
    expect(after.startedAtMs).toBe(1_300_000);
    expect(after.spent()).toEqual({ a: [25, 0, 10], b: [10] });
  });

  test('compares the time with the rehearsal, scaled to the length of the talk', () => {
    const rehearsed = [
      { lesson: enter!, rehearsedSeconds: [60, 30, 60, 60, 60, 30] },
      { lesson: quorum!, rehearsedSeconds: quorum!.steps.map(() => 300 / quorum!.steps.length) },
    ];
    const at = { lesson: 'press-enter', step: 2 };
    expect(planFor(rehearsed, undefined, at)).toEqual({
      beforeSeconds: 90,
      stepSeconds: 60,
      totalSeconds: 600,
      isStretched: false,
    });
    expect(planFor(rehearsed, 20, at)).toMatchObject({ beforeSeconds: 180, stepSeconds: 120, totalSeconds: 1_200 });
    expect(planFor(rehearsed, undefined, { lesson: 'etcd-quorum', step: 0 })?.beforeSeconds).toBe(300);
    const fresh = rehearsed.map(({ lesson }) => ({ lesson, rehearsedSeconds: [] }));
    expect(planFor(fresh, undefined, at)).toBeUndefined();
    expect(planFor(fresh, 25, at)?.totalSeconds).toBeCloseTo(1_500);
  });

  test('ignores a rehearsal that only clicked through', () => {
    expect(isRehearsal(enter!, 'en', [6, 6, 6, 6, 6, 6])).toBe(false);
    expect(isRehearsal(enter!, 'en', [60, 30, 60, 60, 60, 30])).toBe(true);
  });
});
