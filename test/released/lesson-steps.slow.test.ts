/** The releases saved the number of a step. The lessons have other steps now. */
import { expect, test } from 'vitest';
import { formerStepsOf, stepInPlaceOf } from '../../src/lessons/format/lesson/former-steps.ts';
import { plainStep } from '../../src/lessons/format/lesson/lesson.ts';
import { releasedStepIds, savedStep } from '../../src/lessons/format/lesson/step-after-edit.ts';
import { hasGoals } from '../../src/lessons/format/lesson/tasks.ts';
import releasedSteps from '../../src/shell/released/lesson-steps.json' with { type: 'json' };
import { lessons } from '../lessons/all-lessons.ts';

test('every released lesson keeps its id', () => {
  expect(Object.keys(releasedSteps).filter((id) => !lessons.some((lesson) => lesson.id === id))).toEqual([]);
});

test('saved progress continues at the same step, or at one between its neighbours, and never skips the task', () => {
  for (const lesson of lessons) {
    const before = releasedStepIds(lesson) ?? [];
    const task = lesson.steps.findIndex(hasGoals);
    const places = before.map((_, step) => savedStep(lesson, { step }));
    expect(places, lesson.id).toEqual(places.toSorted((a, b) => a - b));
    for (const [step, id] of before.entries()) {
      const same = lesson.steps.findIndex((each) => each.id === id);
      if (same >= 0) expect(places[step], `${lesson.id} ${id}`).toBe(same);
      if (step <= before.indexOf(lesson.steps[task]?.id ?? ''))
        expect(places[step], lesson.id).toBeLessThanOrEqual(task);
    }
    if (before.length > 0) expect(before, lesson.id).toContain(lesson.steps[task]?.id);
  }
});

test('a link of release 1.4.0 finds a step by its id or its number, also in a lesson that has lost it', () => {
  for (const lesson of lessons)
    for (const [index, id] of formerStepsOf(lesson)?.ids.entries() ?? [])
      expect(lesson.steps[stepInPlaceOf(lesson, id) ?? -1], `${lesson.id} ${index} ${id}`).toBeDefined();
  const whole = lessons.find(({ id }) => id === 'first-manifest')!;
  const cut = { ...whole, steps: ['read', 'write', 'fix', 'debrief'].map((id) => plainStep(id)) };
  const found = ['apply', 'sam', '7', '8', '0', 'never'].map((step) => stepInPlaceOf(cut, step));
  expect(found).toEqual([1, 2, 3, undefined, undefined, undefined]);
});

test('the fifth of six steps of behind-the-first is still its task', () => {
  const lesson = lessons.find(({ id }) => id === 'behind-the-first')!;
  expect(lesson.steps[savedStep(lesson, { step: 4 })]?.id).toBe('fix');
  expect(savedStep(lesson, { step: 4, stepId: 'page' })).toBe(0);
});

test('progress at a step that frozen-manager has lost continues at its task', () => {
  const lesson = lessons.find(({ id }) => id === 'frozen-manager')!;
  expect(lesson.steps[savedStep(lesson, { step: 3, stepId: 'evidence' })]?.id).toBe('fix');
});
