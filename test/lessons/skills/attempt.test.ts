/** The list of attempts in the saved progress. */
import { expect, test } from 'vitest';
import { attemptsIn, joinAttempts, withAttempts, withoutFutureAttempts } from '../../../src/lessons/skills/attempt.ts';
import { attempt, msOn, timeOn } from './small-skills.ts';

const saved = (...attempts: unknown[]) => ({ learner: { attempts } });
const [older, newer] = [attempt('a1', -2), attempt('a2', -1)];

test.each([
  { id: 1 },
  { kind: 'quiz' },
  { outcome: 'fine' },
  { skills: ['a', 1] },
  { at: 5 },
  { at: 'May 5' },
  { at: '2027-13-45' },
  { clockAt: 5 },
  { minutes: '2' },
  { minutes: -1 },
])('an entry with %j is no attempt, but stays in the file', (change) => {
  const progress = withAttempts(saved({ ...older, ...change }), [newer]);
  expect(attemptsIn(progress)).toEqual([newer]);
  expect(progress.learner.attempts).toContainEqual({ ...older, ...change });
});

test('attempts are kept and read in the order of their times', () => {
  expect(attemptsIn(saved(newer, older))).toEqual([older, newer]);
  expect(withAttempts(saved(newer), [older])).toEqual(saved(older, newer));
  expect(withAttempts({}, [])).toEqual({});
});

test('of two copies of an attempt, the one with more answers and the earlier time count', () => {
  const answered = { ...older, outcome: 'wrong', answers: { task: { option: 'no' } } } as const;
  const corrected = { ...older, at: timeOn(-5), clockAt: older.at };
  const joined = saved({ ...answered, at: corrected.at, clockAt: older.at });
  expect(withAttempts(saved(answered), [corrected])).toEqual(joined);
  expect(withAttempts(saved(corrected), [answered])).toEqual(joined);
  expect(withAttempts(saved(older), [{ ...older, outcome: 'hint' }])).toEqual(saved({ ...older, outcome: 'hint' }));
});

test('beyond 30 attempts at a skill, only those stay that no later one repeats', () => {
  const repeats = Array.from({ length: 32 }, (_, day) => attempt('a1', day));
  const rare = [attempt('b1', -4), attempt('b1', -3), attempt('a1', -2, 'wrong'), newer];
  expect(attemptsIn(withAttempts({}, [...rare, ...repeats]))).toEqual([...rare, ...repeats.slice(2)]);
});

test.each([
  [undefined, { attempts: [older], mine: 1 }],
  [null, { attempts: [older], mine: 1 }],
  [7, { attempts: [older], mine: 1, unknown: 7 }],
  [{ attempts: 3 }, { attempts: [older], mine: 1, unknown: 3 }],
  [
    { attempts: [newer], mine: 2, theirs: 3 },
    { attempts: [older, newer], mine: 1, theirs: 3 },
  ],
])('joining the learner %j loses nothing', (learner, expected) => {
  expect(joinAttempts({ learner: { attempts: [older], mine: 1 } }, { learner })).toEqual({ learner: expected });
});

test('attempts from the future move back, keep their distances, and stay after the others', () => {
  const future = [attempt('a3', 10), attempt('a4', 19), attempt('a5', 20)];
  const moved = (days: number[]) =>
    future.map((each, index) => ({ ...each, at: timeOn(days[index]!), clockAt: each.at }));
  expect(withoutFutureAttempts(saved(...future), msOn(0))).toEqual(saved(...moved([-10, -1, 0])));
  expect(withoutFutureAttempts(saved(older, ...future), msOn(1), msOn(0))).toEqual(saved(older, ...moved([-2, -1, 0])));
  expect(withoutFutureAttempts(saved(...future), msOn(20))).toEqual(saved(...future));
});
