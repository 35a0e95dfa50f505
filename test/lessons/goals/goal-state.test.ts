/** How a goal's state follows its checks, and when those are due. */
import { describe, expect, test } from 'vitest';
import { CheckSchedule } from '../../../src/lessons/goals/check-schedule.ts';
import { type GoalState, rewoundGoal, unseen, updatedGoal } from '../../../src/lessons/goals/goal-state.ts';
import { MET } from '../../../src/lessons/goals/lack.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { both } from '../../support/both-languages.ts';

const OPEN = { met: false, detail: both('broken'), passed: 1 };
const open = updatedGoal(unseen, OPEN, 0, 5);

test('a goal is met once it has held for long enough', () => {
  const holding = updatedGoal(open, MET, 10 * SECOND, 5);
  expect(holding).toEqual({ since: 10 * SECOND, detail: MET.detail, met: false, wasOpen: true, passedAtFirst: 1 });
  expect(updatedGoal(holding, MET, 15 * SECOND - 1, 5)).toBe(holding);
  expect(updatedGoal(holding, MET, 15 * SECOND, 5)).toEqual({ ...holding, met: true });
  expect(updatedGoal(holding, OPEN, 15 * SECOND, 5)).toEqual(open);
  expect(updatedGoal(unseen, MET, 0, 0)).toMatchObject({ met: true, wasOpen: false });
});

test.each([{ found: both('a') }, { passed: 2 }, { outcome: 503 }])('an open goal takes over %j', (change) => {
  expect(updatedGoal(open, OPEN, SECOND, 5)).toBe(open);
  expect(updatedGoal(open, { ...OPEN, ...change }, SECOND, 5)).toEqual({ ...open, ...change });
});

test('a predicted time is dropped when it has come', () => {
  const expectedAt = (now: number) => updatedGoal({ ...open, expectedAt: 9 }, OPEN, now, 5).expectedAt;
  expect([8, 9].map(expectedAt)).toEqual([9, undefined]);
});

test('a rewind keeps only that a goal was open, and since when it held before that moment', () => {
  const met = { ...open, met: true, since: 5 };
  expect([6, 5].map((atUs) => rewoundGoal(met, atUs))).toEqual([
    { ...unseen, wasOpen: true, since: 5 },
    { ...unseen, wasOpen: true },
  ]);
});

describe('the schedule', () => {
  test('has a check each second, after a change, and on demand', () => {
    const schedule = new CheckSchedule();
    schedule.begin(SECOND, 0);
    expect([schedule.isDue(2 * SECOND - 1, 0), schedule.isDue(2 * SECOND, 0), schedule.isDue(SECOND, 1)]).toEqual([
      false,
      true,
      true,
    ]);
    schedule.checkAgain();
    expect(schedule.isDue(SECOND, 0)).toBe(true);
  });

  test('drops a check that a later one has overtaken, or that was discarded', () => {
    const schedule = new CheckSchedule();
    const checks = [schedule.begin(0, 0), schedule.begin(0, 0)];
    schedule.apply(checks[1]!);
    expect(checks.map((check) => schedule.isOutdated(check))).toEqual([true, false]);
    schedule.discardRunning();
    expect([...checks, schedule.begin(0, 0)].map((check) => schedule.isOutdated(check))).toEqual([true, true, false]);
  });

  const met: GoalState = { ...unseen, since: 0, met: true };

  test.each<[string, number | undefined, object, boolean]>([
    ['at first', undefined, { isGraded: false }, true],
    ['not before the task', 0, { isGraded: false }, false],
    ['not while idle', 91, {}, false],
    ['every ten seconds', 90, {}, true],
    ['soon after a change', 99, { changedAtUs: 71 * SECOND }, true],
    ['not half a minute after it', 99, { changedAtUs: 70 * SECOND }, false],
    ['after a change that no request has seen', 0, { isSolved: true, goals: [met] }, true],
    ['while a goal is being confirmed', 99, { goals: [met, { ...met, met: false }] }, true],
    ['just before a predicted time', 99, { goals: [{ ...open, expectedAt: 101 * SECOND }] }, true],
    ['not earlier', 99, { goals: [{ ...open, expectedAt: 102 * SECOND }] }, false],
    ['not in a solved lesson', 1, { isSolved: true, goals: [met] }, false],
    ['when that is broken again', 1, { isSolved: true, goals: [met, open] }, true],
    ['when its goals are met, but it is not solved', 1, { goals: [met] }, true],
  ])('sends requests %s', (_, requestedAtSeconds, grading, expected) => {
    const schedule = new CheckSchedule();
    if (requestedAtSeconds !== undefined) schedule.requested(requestedAtSeconds * SECOND);
    const usual = { changedAtUs: 0, goals: [open], isGraded: true, isSolved: false };
    expect(schedule.mayRequest(100 * SECOND, { ...usual, ...grading })).toBe(expected);
  });
});
