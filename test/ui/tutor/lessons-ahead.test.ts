import { expect, onTestFinished, test } from 'vitest';
import { incidentId, planAfter } from '../../../src/lessons/incidents/plan.ts';
import { lessonsAhead } from '../../../src/ui/tutor/lessons/lessons-ahead.ts';
import { POLICIES } from '../../../src/ui/tutor/policy.ts';
import { openTutor } from '../ink/open-tutor.ts';

test('the lessons to prepare are the recommended one, the marked one, and the one that follows the open one', async () => {
  const app = await openTutor(1);
  onTestFinished(app.close);
  const { tutor } = app;
  expect(lessonsAhead(tutor.model())).toEqual(['first-look']);
  app.press('tab', 'enter');
  expect(lessonsAhead(tutor.model())).toEqual(['first-look']);
  app.press('up');
  expect(lessonsAhead(tutor.model())).toEqual([]);
  tutor.begin('inside-a-pod');
  expect(lessonsAhead(tutor.model())).toEqual([]);
  await app.settled();
  expect(lessonsAhead(tutor.model())).toEqual(['inside-a-pod', 'first-manifest']);
  const talk = ['first-look', 'inside-a-pod', 'first-job'];
  expect(lessonsAhead({ ...tutor.model(), screen: 'talk', policy: POLICIES.talk }, talk)).toEqual([
    'inside-a-pod',
    'first-job',
  ]);
  const [model, plan] = [tutor.model(), { seed: 2, level: 1 }];
  const inIncident = (isSolved: boolean) =>
    lessonsAhead({ ...model, lesson: { ...model.lesson!, id: incidentId(plan), isSolved } });
  expect(inIncident(false)).toEqual([incidentId(plan)]);
  expect(inIncident(true)).toEqual([incidentId(planAfter(plan))]);
});
