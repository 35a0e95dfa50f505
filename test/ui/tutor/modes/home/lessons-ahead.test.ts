import { expect, onTestFinished, test, vi } from 'vitest';
import { incidentId, planAfter } from '../../../../../src/lessons/incidents/plan.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { lessonsAhead, prepareAhead } from '../../../../../src/ui/tutor/modes/home/lessons-ahead.ts';
import type { HomeModel } from '../../../../../src/ui/tutor/modes/home/model.ts';
import { fakeLesson, fakeModel } from '../../../ink/fake-cluster.ts';
import { openTutor } from '../../../ink/open-tutor.ts';
import { inMode, inSeries } from '../lesson/in-mode.ts';

const ahead = (model: HomeModel, talk?: string[]) => lessonsAhead(model, (level) => `incident of ${level}`, talk);

test('the lessons to prepare are the recommended one, the marked one, and the one that follows the open one', async () => {
  const app = await openTutor(1);
  onTestFinished(app.close);
  const { tutor } = app;
  expect(ahead(tutor.model())).toEqual(['first-look']);
  app.press('tab', 'enter');
  expect(ahead(tutor.model())).toEqual(['first-look']);
  app.press('up');
  expect(ahead(tutor.model())).toEqual([]);
  tutor.begin('inside-a-pod');
  expect(ahead(tutor.model())).toEqual([]);
  await app.settled();
  expect(ahead(tutor.model())).toEqual(['inside-a-pod', 'first-manifest']);
  const talk = ['first-look', 'inside-a-pod', 'first-job'];
  expect(ahead({ ...tutor.model(), screen: 'talk', policy: POLICIES.talk }, talk)).toEqual([
    'inside-a-pod',
    'first-job',
  ]);
  const [model, plan] = [tutor.model(), { seed: 2, level: 1 }];
  const inIncident = (isSolved: boolean) =>
    ahead({ ...model, lesson: { ...model.lesson!, id: incidentId(plan), isSolved } });
  expect(inIncident(false)).toEqual([incidentId(plan)]);
  expect(inIncident(true)).toEqual([incidentId(planAfter(plan))]);
});

const exercise = { ...fakeLesson, ...inSeries({ place: { series: 'practice' } }) };
const withToday = { overview: () => ({ today: [{ minutes: 1 }] }) };

test.each<[string, object, object, string[]]>([
  ['the first screen with exercises', {}, withToday, ['etcd-quorum', 'practice']],
  ['its row for the sandbox', { homeRow: 5 }, withToday, ['practice']],
  ['an unfinished incident', {}, { unfinishedIncidents: [{ seed: 1, level: 2, isLatest: true }] }, ['incident of 2']],
  ['a demo', { arrangement: 'present' }, { ...withToday, screen: 'list', allLessons: [{ id: 'etcd' }] }, ['etcd']],
  ['an exercise', {}, { screen: 'lesson', lesson: exercise, following: { id: 'practice' } }, []],
  [
    'the end of a series',
    {},
    { screen: 'textPage', textPage: { series: 'practice' }, following: { id: 'etcd' } },
    ['etcd'],
  ],
  ['a review', {}, { screen: 'lesson', lesson: { ...fakeLesson, ...inMode('review') } }, []],
  ['the sandbox', {}, { screen: 'sandbox' }, []],
  ['a lesson', {}, { screen: 'lesson', lesson: fakeLesson }, [fakeLesson.id, 'etcd-quorum']],
  ["a talk's last lesson", {}, { screen: 'talk', lesson: fakeLesson }, [fakeLesson.id]],
])('what is prepared at %s', (_, state, model, ids) => {
  expect(ahead(fakeModel(state, model))).toEqual(ids);
});

test('a lesson is prepared once, when it has been the likely one at two looks', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const prepare = vi.fn();
  const rows = [5, 0, 0, 0];
  const model = () => fakeModel({ homeRow: rows.shift() ?? 5 });
  const stop = prepareAhead({ model } as never, { prepare } as never);
  vi.advanceTimersByTime(1_000);
  expect(prepare).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1_000);
  stop();
  vi.advanceTimersByTime(2_000);
  expect(prepare.mock.calls).toEqual([[['etcd-quorum']]]);
});
