import { expect, test } from 'vitest';
import { incidentId, planAfter } from '../../../../../src/lessons/incidents/plan.ts';
import {
  nextIncident,
  solvedCounts,
  unfinishedIncident,
  unfinishedIncidents,
} from '../../../../../src/ui/tutor/modes/incident/incident-choice.ts';
import type { Progress } from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';

/** @param lessons  whether each is done, in the order of the visits */
const progressOf = (lessons: Record<string, boolean>): Progress => ({
  version: 1,
  lessons: Object.fromEntries(Object.entries(lessons).map(([id, done]) => [id, { step: 0, done, unaided: [] }])),
});
const played = progressOf({
  'incident-1-1': false,
  'incident-2-1': true,
  'incident-3-2-network': false,
  'incident-4-3': false,
});

test.each([
  [{}, 4],
  [{ level: 1 }, undefined],
  [{ level: 2 }, 3],
  [{ area: 'network' }, 3],
  [{ level: 3, area: 'network' }, undefined],
] as const)('the unfinished incident of %j has the seed %s', (wanted, seed) => {
  expect(unfinishedIncident(played, wanted)?.seed).toBe(seed);
});

test('each level has at most one unfinished incident, and only the last visit is the latest', () => {
  expect(unfinishedIncidents(played)).toEqual([
    { seed: 3, level: 2, area: 'network', isLatest: false },
    { seed: 4, level: 3, isLatest: true },
  ]);
});

test('the next incident is the unfinished one, or the successor of the last that was not played yet', () => {
  const first = { seed: 2, level: 1 };
  const second = planAfter(first);
  expect([
    nextIncident(progressOf({ lesson: true }), undefined, 9),
    nextIncident(played, undefined, 9),
    nextIncident(played, 1, 9),
    nextIncident(progressOf({ [incidentId(second)]: true, [incidentId(first)]: true }), 1, 9),
  ]).toEqual([{ seed: 9, level: 1 }, { seed: 4, level: 3 }, planAfter({ seed: 4, level: 1 }), planAfter(second)]);
});

test('a solved incident counts once, also if only its attempt is left', () => {
  const attempt = (id: string, kind: string) => ({ id, kind, skills: [], outcome: 'hint', at: '2027-01-04T09:00:00Z' });
  const attempts = [
    attempt('incident-2-1', 'incident'),
    attempt('incident-5-1', 'incident'),
    attempt('incident-6-1', 'lesson'),
    attempt('incident-7-1', 'lesson'),
  ];
  const progress = {
    ...progressOf({ a: true, b: true, c: true, d: false, 'incident-2-1': true }),
    learner: { attempts },
  };
  expect(solvedCounts(progress)).toEqual({ lessons: 3, incidents: 2 });
});
