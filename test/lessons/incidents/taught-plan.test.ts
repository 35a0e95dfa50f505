import { expect, test } from 'vitest';
import { draftOf } from '../../../src/lessons/incidents/draft.ts';
import type { IncidentPlan } from '../../../src/lessons/incidents/plan.ts';
import { taughtPlan } from '../../../src/lessons/incidents/taught-plan.ts';
import { wholeCatalogue as catalogue } from './fixed-catalogue.ts';

const lessonsOf = (plan: IncidentPlan) => draftOf(catalogue, plan, 0)?.causes.map(({ lesson }) => lesson);

test.each<[IncidentPlan, string[]]>([
  [{ seed: 65, level: 1 }, ['first-look', 'first-pod']],
  [{ seed: 999_999, level: 1, area: 'network' }, ['first-rollout', 'wrong-door']],
  [{ seed: 65, level: 2 }, ['first-rollout', 'wrong-door', 'exit-137', 'too-open']],
])('from %j on, a seed is found whose causes %j have taught', (fresh, done) => {
  const plan = taughtPlan(catalogue, fresh, done);
  expect({ ...plan, seed: fresh.seed }).toEqual(fresh);
  expect(lessonsOf(plan)?.map((lesson) => done.includes(lesson))).toEqual(Array(fresh.level).fill(true));
  expect(taughtPlan(catalogue, plan, done)).toEqual(plan);
});

test.each<[IncidentPlan, string[]]>([
  [{ seed: 65, level: 1 }, ['first-pod']],
  [{ seed: 65, level: 1, area: 'nodes' }, ['first-look']],
])('%j stays if %j have taught none of its causes', (fresh, done) => {
  expect(taughtPlan(catalogue, fresh, done)).toBe(fresh);
});
