import { expect, test } from 'vitest';
import { domainOf } from '../../src/lessons/exam/certificates.ts';
import { afterSuccess, daysUntilReview, isMastered, type Success } from '../../src/lessons/review.ts';

const day = 86_400_000;
const start = Date.parse('2026-03-01T09:00:00Z');

test('review intervals grow with each success and reset after a failure', () => {
  let known: Success | undefined;
  let now = start;
  const gaps: number[] = [];
  for (const seed of [7, 8, 9, 10]) {
    known = afterSuccess(known, seed, true, now);
    const days = daysUntilReview(known, now) ?? 0;
    gaps.push(days);
    now += days * day;
  }
  expect(gaps).toEqual([3, 8, 21, 55]);
  known = afterSuccess(known, 11, false, now);
  expect(daysUntilReview(known, now)).toBe(1);
});

test('a lesson is mastered after two unaided solutions on different clusters', () => {
  const once = afterSuccess(undefined, 7, true, start);
  expect(isMastered(once)).toBe(false);
  expect(isMastered(afterSuccess(once, 7, true, start))).toBe(false);
  expect(isMastered(afterSuccess(once, 8, false, start))).toBe(false);
  expect(isMastered(afterSuccess(once, 8, true, start))).toBe(true);
});

test('repeating a lesson on the same day does not postpone its review', () => {
  const once = afterSuccess(undefined, 7, true, start);
  expect(daysUntilReview(afterSuccess(once, 8, true, start + 60_000), start)).toBe(4);
});

test('a lesson that was never solved is not reviewed', () => {
  expect(daysUntilReview({ done: false, unaided: [] }, start)).toBeUndefined();
});

test('lessons are assigned to the domains of a certification', () => {
  expect(domainOf(['CKAD/security', 'CKA/rbac'], 'CKA')?.name).toBe(
    'Cluster Architecture, Installation & Configuration',
  );
  expect(domainOf(['CKA/something-new'], 'CKA')?.name).toBe('something-new');
  expect(domainOf(['CKA/services'], 'KCNA')).toBeUndefined();
});
