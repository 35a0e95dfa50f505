/** The catalogue and the drafts that seeds give. No cluster runs; `verify --causes` proves the causes. */
import { expect, test } from 'vitest';
import { draftOf, solutionOf } from '../../../src/lessons/incidents/draft.ts';
import { AREAS, incidentId, planAfter, planOfId, seedOfDay } from '../../../src/lessons/incidents/plan.ts';
import { nextIncident } from '../../../src/ui/tutor/modes/incident/incident-choice.ts';
import { lessons } from '../all-lessons.ts';
import { wholeCatalogue as catalogue } from './fixed-catalogue.ts';

const seeds = Array.from({ length: 200 }, (_, seed) => seed);

test('there are three systems and at least 80 causes, several for each component of the talk', () => {
  expect(catalogue.systems).toHaveLength(3);
  expect(catalogue.causes.length).toBeGreaterThanOrEqual(80);
  for (const component of [
    'etcd',
    'kubelet',
    'kube-proxy',
    'kube-apiserver',
    'kube-scheduler',
    'kube-controller-manager',
  ])
    expect(catalogue.causes.filter(({ breaks }) => breaks.includes(component)).length, component).toBeGreaterThan(2);
});

test('each cause names a lesson that exists', () => {
  expect(catalogue.causes.filter(({ lesson }) => !lessons.some(({ id }) => id === lesson))).toEqual([]);
});

test('both languages of a cause name the same things', () => {
  const namesIn = (text = '') => [...new Set(text.match(/<\w+>/g))].sort();
  for (const { id, en, es, log } of catalogue.causes)
    expect([id, namesIn(es), namesIn(log?.es)]).toEqual([id, namesIn(en), namesIn(log?.en)]);
  expect(catalogue.causes.filter(({ en, es }) => en === es)).toEqual([]);
});

test('a draft has as many causes as its level, each with its own subject, and no placeholder', () => {
  for (const seed of seeds) {
    const level = 1 + (seed % 3);
    const draft = draftOf(catalogue, { seed, level }, 0)!;
    expect(new Set(draft.causes.map(({ subject }) => subject)).size).toBe(level);
    expect(JSON.stringify([draft.causes, draft.innocent, draft.changes])).not.toMatch(/<[a-z]\w*>/);
    expect(solutionOf(draft).join('\n')).not.toMatch(/^k /m);
  }
});

test('the same seed gives the same draft, and other seeds give others', () => {
  const drawn = (seed: number) => JSON.stringify(draftOf(catalogue, { seed, level: 2 }, 0)?.changes);
  expect(drawn(7)).toBe(drawn(7));
  expect(new Set(seeds.map(drawn)).size).toBe(seeds.length);
});

test.each(AREAS)('the area %s gives only its own causes', (area) => {
  const causes = seeds.slice(0, 20).flatMap((seed) => draftOf(catalogue, { seed, level: 3, area }, 0)!.causes);
  expect([...new Set(causes.map((cause) => cause.area))]).toEqual([area]);
});

test('an id names one plan, and other ids name none', () => {
  const plan = { seed: 20_261_229, level: 2, area: 'control-plane' } as const;
  expect(planOfId(incidentId(plan))).toEqual(plan);
  for (const id of [
    'first-look',
    'incident-1',
    'incident-01-1',
    'incident-1-4',
    'incident-1-1-../x',
    'incident-9999999999999999-1',
  ])
    expect(planOfId(id), id).toBeUndefined();
  expect(seedOfDay(Date.parse('2026-12-29T23:59:00Z'))).toBe(plan.seed);
});

test('a learner continues an unfinished incident, and gets a new one after a solved one', () => {
  const withOne = (done: boolean) =>
    ({ version: 1, lessons: { 'incident-5-2': { step: 1, done, unaided: [] } } }) as const;
  expect(nextIncident(withOne(false), undefined, 9)).toEqual({ seed: 5, level: 2 });
  expect(nextIncident(withOne(false), 1, 9)).toEqual(planAfter({ seed: 5, level: 1 }));
  expect(nextIncident({ version: 1, lessons: {} }, 1, 9)).toEqual({ seed: 9, level: 1 });
  expect(nextIncident(withOne(true), 2, 9)).toEqual(planAfter({ seed: 5, level: 2 }));
});
