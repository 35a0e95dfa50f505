import { expect, test } from 'vitest';
import { headOf } from '../../../src/lessons/lesson.ts';
import { listLessons } from '../../../src/ui/tutor/lessons/lesson-list.ts';
import { TODAY } from '../../../src/ui/tutor/practice/ids.ts';
import { overviewOf } from '../../../src/ui/tutor/practice/overview.ts';
import { plannedSeries } from '../../../src/ui/tutor/practice/plans.ts';
import { lessons } from '../../lessons/all-lessons.ts';
import { NO_PROGRESS, skills, timeOf } from '../../lessons/skills/scripted-learner.ts';

test("after the day's practice, a begun project is offered at its stage, and is not called a lesson", () => {
  const progress = {
    ...NO_PROGRESS,
    lessons: { 'my-scheduler': { step: 2, done: false, unaided: [], passed: ['bind'] } },
  };
  const series = plannedSeries(TODAY, {
    list: (language) => listLessons(lessons.map(headOf), progress, language),
    overview: () => overviewOf(progress, skills, timeOf(1)),
    progress: () => progress,
  });
  const { following, paragraphs } = series.lastPage([])('en');
  expect(following).toEqual({ id: 'my-scheduler', title: 'My scheduler, stage 2' });
  expect(paragraphs.join()).not.toContain('lesson');
});
