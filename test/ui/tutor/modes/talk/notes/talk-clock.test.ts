import { expect, test } from 'vitest';
import type { Presentation } from '../../../../../../src/ui/tutor/modes/talk/notes/board.ts';
import { notesClock } from '../../../../../../src/ui/tutor/modes/talk/notes/notes-clock.ts';
import { createTalkClock, isRehearsal, planFor } from '../../../../../../src/ui/tutor/modes/talk/notes/talk-clock.ts';
import { talkWords } from '../../../../../../src/ui/tutor/modes/talk/words.ts';
import { smallLesson } from '../small-lesson.ts';

test('the clock starts with the first key, and adds up the visits of each step', () => {
  let nowMs = 0;
  const clock = createTalkClock(() => nowMs);
  const after = (seconds: number, action: () => void) => {
    nowMs += seconds * 1_000;
    action();
  };
  clock.enter('a', 0);
  after(60, () => expect(clock.spent()).toEqual({}));
  clock.start();
  after(5, () => clock.enter('a', 2));
  after(3, () => clock.enter('a', 2));
  clock.start();
  expect([clock.startedAtMs, clock.stepAtMs]).toEqual([60_000, 65_000]);
  after(4, () => clock.enter('a', 0));
  after(1, () => clock.enter('b', 0));
  after(2, () => expect(clock.spent()).toEqual({ a: [6, 0, 7], b: [2] }));
});

test('an interrupted talk keeps its times', () => {
  const clock = createTalkClock(() => 9_000, { startedAtMs: 5, spent: { a: [4] } });
  clock.start();
  expect([clock.startedAtMs, clock.spent()]).toEqual([5, { a: [4] }]);
});

const lesson = smallLesson({ a: {}, b: {}, c: {} });

test.each([
  [[], [], undefined, undefined],
  [[10, 20, 30], [1, 2], undefined, [61, 2, 63, false]],
  [[10, 20, 30], [], undefined, [100, 40, 180, false]],
  [[], [], 2, [80, 20, 120, true]],
  [[0], [0], 2, [0, 0, 0, true]],
])(
  'rehearsals of %j and %j, with %s minutes, plan the second step of the second lesson as %j',
  (first, second, minutes, plan) => {
    const lessons = [
      { lesson: { ...lesson, id: 'first' }, rehearsedSeconds: first },
      { lesson, rehearsedSeconds: second },
    ];
    const [beforeSeconds, stepSeconds, totalSeconds, isStretched] = plan ?? [];
    expect(planFor(lessons, minutes, { lesson: lesson.id, step: 1 })).toEqual(
      plan && { beforeSeconds, stepSeconds, totalSeconds, isStretched },
    );
  },
);

test('a run that is faster than six words a second is no rehearsal', () => {
  expect([isRehearsal(lesson, 'en', [0.5, 0.5]), isRehearsal(lesson, 'en', [0.9])]).toEqual([true, false]);
});

const plan = { beforeSeconds: 50, stepSeconds: 30, totalSeconds: 120, isStretched: false };
const rehearsed = ['0:20 this step  rehearsed: 0:30', '1:15 all  rehearsed: 2:00'];

test.each([
  [{ startedAtMs: undefined }, ['The clock starts with the first key.']],
  [{ room: { followers: 3 } }, ['0:20 this step', '1:15 all', '3 in the room']],
  [{ room: { followers: 3, solved: 0 } }, ['0:20 this step', '1:15 all', '0 of 3 in the room have solved this step']],
  [{ plan }, [...rehearsed, '▲ 0:05 behind']],
  [{ plan: { ...plan, beforeSeconds: 55 } }, [...rehearsed, '● 0:00 ahead']],
  [{ plan: { ...plan, beforeSeconds: 65 } }, [...rehearsed, '● 0:10 ahead']],
  [
    { plan: { ...plan, stepSeconds: 10, isStretched: true } },
    ['0:20 this step  planned: 0:10', '1:15 all  planned: 2:00', '▲ 0:15 behind'],
  ],
])('the notes show the time for %j', (more, lines) => {
  const board = { startedAtMs: 1_000, stepAtMs: 61_000, stepSeconds: 5, ...more } as Presentation;
  expect(notesClock(board, 76_000, talkWords.en).map((line) => line.map(({ text }) => text).join(''))).toEqual(lines);
});
