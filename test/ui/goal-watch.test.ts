/** Changes of goals are reported on any page of a lesson. */
import { expect, test } from 'vitest';
import { textFor } from '../../src/tutor/text/language.ts';
import { createGoalWatch, describeGoals } from '../../src/ui/goal-watch.ts';
import { isTextInSight } from '../../src/ui/lesson-layout.ts';
import { fakeLesson, fakeState } from './fake-cluster.ts';

const goal = { text: 'Three pods of `web` are Ready.', detail: '' };
const withGoal = (state: 'holding' | 'met' | 'open', more = {}) => ({
  ...fakeLesson,
  goals: [{ ...goal, state }],
  ...more,
});

test('each change of a goal is reported once, and a page change is not reported', () => {
  const watch = createGoalWatch();
  expect(watch(withGoal('open'))).toBeUndefined();
  expect(watch(withGoal('holding'))).toBe('goals');
  expect(watch(withGoal('holding'))).toBeUndefined();
  expect(watch(withGoal('holding', { stepIndex: 3, kind: 'read' }))).toBeUndefined();
  expect(watch({ ...withGoal('met', { stepIndex: 3, kind: 'read' }), goals: [], isSolved: true })).toBe('solved');
});

test('if only one pane fits, a sentence gives the state of the goals', () => {
  const at = (focus: 'lesson' | 'shell', width: number, height: number) =>
    isTextInSight(fakeState({ screen: 'lesson', focus, width, height }));
  expect([at('shell', 60, 16), at('lesson', 60, 16), at('shell', 80, 24)]).toEqual([false, true, true]);
  expect(describeGoals(withGoal('met'), textFor('en'))).toBe('Three pods of web are Ready. (met)');
});
